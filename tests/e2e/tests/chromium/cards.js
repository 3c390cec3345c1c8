// Walks through the cards of the open lesson. `cards.rs` has the rules.

const root = document.querySelector('raft-glass')?.shadowRoot ?? document;
const find = (css) => root.querySelector(css);
const all = (css) => [...root.querySelectorAll(css)];
const frame = () => new Promise(requestAnimationFrame);
const pen = document.createElement('canvas').getContext('2d');
/** The outlines by font and text. Most texts repeat in every lane and on every card. */
const inks = new Map();

/** Waits until the layout has been the same for two frames. */
async function settle() {
  const diagram = () => find('.logs, .logs-pane > .ring');
  const layout = () => `${find('.logs-pane').clientHeight} ${diagram().innerHTML.length} ${diagram().offsetHeight}`;
  for (let same = 0, before; same < 2; ) {
    await frame();
    const now = layout();
    same = now === before ? same + 1 : 0;
    before = now;
  }
}

/**
 * Measures the glyphs of a text, in the units of the diagram.
 * @param {SVGTextElement} element
 */
function glyphs(element) {
  const { fontSize, fontWeight, fontFamily } = getComputedStyle(element);
  // A large sample keeps the browser from rounding the outlines to whole pixels.
  const enlargement = 10;
  const font = `${fontWeight} ${enlargement * parseFloat(fontSize)}px ${fontFamily}`;
  const key = `${font} ${element.textContent}`;
  if (!inks.has(key)) {
    pen.font = font;
    inks.set(key, pen.measureText(element.textContent));
  }
  const ink = inks.get(key);
  return {
    words: element.textContent,
    size: parseFloat(fontSize),
    isBold: Number(fontWeight) > 500,
    width: element.getComputedTextLength(),
    ascent: ink.actualBoundingBoxAscent / enlargement,
    descent: ink.actualBoundingBoxDescent / enlargement,
  };
}

/** @param {Element} element */
function isOnPage(element) {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  return left >= -1 && right <= innerWidth + 1 && top >= -2 && bottom <= innerHeight + 2;
}

/** Returns what is wrong with the text of a slide, which must be whole and as large as its column allows. */
function slideFault() {
  const text = find('.slide-column .card-text');
  if (!text) return null;
  const size = Math.round(parseFloat(getComputedStyle(text).fontSize));
  if (text.scrollHeight > text.clientHeight) return `the text is clipped at ${size} px`;
  if (size < 18 || size > 28) return `the text has ${size} px`;
  const last = find('.slide-column :is(.named-field, .ring)') ?? text.lastElementChild;
  const spare = find('.card-actions').getBoundingClientRect().top - last.getBoundingClientRect().bottom;
  const couldGrow = size < 28 && spare > innerHeight / 3 && !text.querySelector('pre');
  return couldGrow ? `the text has only ${size} px` : null;
}

/** Returns whether the top and the bottom of an element are neither scrolled away nor covered. */
function isInView(element) {
  const { x, width, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(root.elementFromPoint(x + width / 2, y)));
}

/** Returns what is wrong with an open question on a phone. */
function questionFault() {
  if (!find('.narrow .is-asking')) return null;
  const options = all('.question :is(button, [data-name=answer], .card-states label)');
  const boxes = options.map((it) => it.getBoundingClientRect());
  if (boxes.some((box) => box.height < 44)) return 'has a low option';
  const showMe = find('[data-name=solution]')?.getBoundingClientRect();
  if (showMe && boxes.some((box) => box.bottom > showMe.top)) return 'has Show me above an option';
  return [find('.card .big-title'), ...options].every(isInView) ? null : 'scrolls';
}

/** Returns whether a phone hides the last line of a card's text. A question has its own check. */
function hidesLastLine() {
  if (!find('.narrow .card:not(.is-asking)')) return false;
  const last = all('.card-text > :is(p, ul, ol, pre)').filter((it) => it.offsetHeight > 0).at(-1);
  const { x, width, bottom } = (last ?? find('.card .big-title')).getBoundingClientRect();
  return !find('.card-text').contains(root.elementFromPoint(x + width / 2, bottom - 3));
}

function measure() {
  const buttons = all('.card-actions button, .goal-tools button');
  return {
    questionFault: questionFault(),
    hidesLastLine: hidesLastLine(),
    texts: all('.logs svg text, .logs-pane > .ring text').map(glyphs),
    slideFault: slideFault(),
    unreachable: buttons.filter((it) => !isOnPage(it)).map((it) => it.textContent),
  };
}

/** Returns the measurements of all cards. It leaves each question open until it has been measured. */
globalThis.measureCards = async () => {
  await document.fonts.ready;
  const views = [];
  for (;;) {
    await settle();
    const step = find('[data-name=lesson-step]').textContent;
    // The minutes that are left can follow.
    const [at, count] = step.match(/\d+/g).slice(0, 2).map(Number).sort((a, b) => a - b);
    views.push(measure());
    if (at === count) return views;
    if (find('[data-name=question]')) find('[data-name=solution]')?.click();
    while (!find('[data-name=card-next]')) await frame();
    if (find('.slide-column .card-verdict')) {
      await settle();
      views[views.length - 1].slideFault ??= slideFault();
    }
    find('[data-name=card-next]').click();
    while (find('[data-name=lesson-step]').textContent === step) await frame();
  }
};
