// Measures every card of the open lesson. `cards.rs` has the rules.

/** The names of each field in the Paper view and in the etcd view. */
const FIELDS = [
  ['commitIndex', 'committed'], ['lastApplied', 'applied'], ['matchIndex', 'Match'], ['nextIndex', 'Next'],
  [null, 'Inflights'], [null, 'unstable'], [null, 'Storage'],
];
const root = document.querySelector('raft-glass')?.shadowRoot ?? document;
const find = (css) => root.querySelector(css);
const all = (css) => [...root.querySelectorAll(css)];
const frame = () => new Promise(requestAnimationFrame);

/** Waits until the layout has been the same for two frames. */
async function settle() {
  const layout = () => `${find('.logs-pane').clientHeight} ${find('.logs').innerHTML.length} ${find('.logs').offsetHeight}`;
  for (let same = 0, before; same < 2; ) {
    await frame();
    same = layout() === before ? same + 1 : 0;
    before = layout();
  }
}

function isInside(inner, outer) {
  return inner.left >= outer.left - 1 && inner.right <= outer.right + 1 && inner.top >= outer.top - 2 && inner.bottom <= outer.bottom + 2;
}

/** Returns each text of the diagram with its size, its node, and the box of its letters. */
function texts() {
  return all('.logs svg text').filter((it) => it.textContent.trim() && it.checkVisibility()).map((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const size = parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().d;
    const middle = (top + bottom) / 2;
    const node = element.closest('.lane')?.querySelector('[data-node]').dataset.node;
    // The ruler leaves the gutter free for the label of a message.
    const isOnRuler = !!element.closest('.logs__ruler, .message-marker');
    return { text: element.textContent, size, node, isOnRuler, box: { left, right, top: middle - size * 0.35, bottom: middle + size * 0.35 } };
  });
}

function overlaps(labels) {
  const meet = (a, b, start, end) => Math.min(a.box[end], b.box[end]) - Math.max(a.box[start], b.box[start]) > 1;
  const pairs = labels.flatMap((a, at) => labels.slice(at + 1).map((b) => [a, b]));
  return pairs.filter(([a, b]) => meet(a, b, 'left', 'right') && meet(a, b, 'top', 'bottom')).map(([a, b]) => `${a.text} / ${b.text}`);
}

function measure(isLast) {
  const prose = all('.card-text > :is(h2, p, ul, ol, pre)').map((it) => it.textContent).join('\n');
  const isEtcd = !!find('.etcd-view');
  const hasLeader = !!find('.lane.is-leader');
  const isProgress = (name) => /^(match|next|inflights)/i.test(name);
  const named = FIELDS.filter((names) => names.slice(0, isEtcd ? 2 : 1).some((name) => name && new RegExp(`\\b${name}\\b`).test(prose)));
  const pane = find('.logs-pane').getBoundingClientRect();
  const labels = texts();
  // Lanes scroll under the ruler.
  const field = { ...pane.toJSON(), top: find('.logs__ruler').getBoundingClientRect().bottom };
  const seen = labels.filter(({ box, isOnRuler }) => isInside(box, isOnRuler ? pane : field));
  const buttons = all('.card-actions button, .goal-tools button');
  const page = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  return {
    commands: prose.match(/\b\w+=\w+/g) ?? [],
    indexes: [...prose.matchAll(/\bentry (\d+)/gi)].map((it) => it[1]),
    nodes: [...prose.matchAll(/\bn(\d+)\b/g)].map((it) => it[1]),
    fields: isLast ? [] : named.map((names) => names[+isEtcd]).filter((name) => hasLeader || !isProgress(name)),
    hasQuestion: !!find('[data-name=question]'),
    isEtcd,
    lanes: all('.lane').length,
    pane: [pane.width, pane.height],
    entries: all('.logs .cell').map((cell) => [cell.querySelector('title').textContent, [...cell.querySelectorAll('.cell__text')].map((it) => it.textContent).join(' ')]),
    labels: seen.map(({ text, size, node }) => [text, size, node ?? '']),
    hidden: labels.length - seen.length,
    overlaps: overlaps(seen),
    unreachable: buttons.filter((it) => !isInside(it.getBoundingClientRect(), page)).map((it) => it.textContent),
  };
}

/** Returns the measurements of all cards. It leaves each question open until it has been measured. */
globalThis.measureCards = async () => {
  await document.fonts.ready;
  const views = [];
  for (;;) {
    await settle();
    const step = find('[data-name=lesson-step]').textContent;
    const [at, count] = step.match(/\d+/g);
    views.push(measure(at === count));
    if (at === count) return views;
    if (find('[data-name=question]')) find('[data-name=solution]')?.click();
    while (!find('[data-name=card-next]')) await frame();
    find('[data-name=card-next]').click();
    while (find('[data-name=lesson-step]').textContent === step) await frame();
  }
};
