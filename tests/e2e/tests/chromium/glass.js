// Returns the visible content of the page as JSON. The body of an async function.
// Right after a reload nothing is mounted yet: the view is empty then.
const root = document.querySelector('.raftglass') ?? document.querySelector('raft-glass')?.shadowRoot ?? document;
const text = (element) => element?.textContent.trim() ?? '';
const inks = { 'cell--unstable': 'Unstable', 'cell--written': 'Written', 'cell--stored': 'Stored' };
const inkOf = (cell) => inks[Object.keys(inks).find((name) => cell.classList.contains(name))];
// A small cell has its command only in its tooltip.
const commandOf = (cell) => text(cell.querySelector('.cell__text')) || (/term \d+, ([^,]*)/.exec(text(cell.querySelector('title')))?.[1] ?? '');
const number = (words, what) => Number(new RegExp(`${what} (\\d+)`).exec(words)?.[1] ?? 0);
const rows = [...root.querySelectorAll('.lane__head')].map(text);
const lanes = [...root.querySelectorAll('.lane')].map((lane, at) => ({
  role: text(lane.querySelector('.head-word text')),
  selected: lane.classList.contains('is-selected'),
  entries: [...lane.querySelectorAll('.cell')].map((cell) => [commandOf(cell), inkOf(cell)]),
  committed: number(rows[at], 'Committed up to'),
  applied: number(rows[at], 'Applied up to'),
}));
const named = [...root.querySelectorAll('[data-name]')].filter((part) => part.checkVisibility());
return {
  lanes,
  has_network_diagram: root.querySelector('.logs-pane .ring') !== null,
  parts: Object.fromEntries(named.reverse().map((part) => [part.dataset.name, part.matches('input, select, textarea') ? part.value : text(part)])),
  notices: [...root.querySelectorAll('[data-name=notice] > span')].map(text),
};
