// Measures the function on a card or in the Source layout. `source_cards.rs` has the rules.

const root = document.querySelector('raft-glass')?.shadowRoot ?? document;
const all = (css) => [...root.querySelectorAll(css)];
const frame = () => new Promise(requestAnimationFrame);

/** Returns the boxes of the text in an element. */
function textBoxes(element) {
  const range = document.createRange();
  range.selectNodeContents(element);
  return [...range.getClientRects()];
}

globalThis.measureSource = async () => {
  while (!root.querySelector('.source__line.is-cursor')) await frame();
  await document.fonts.ready;
  await frame();
  await frame();
  const [pane] = all('.excerpt__lines, .source__lines');
  const box = pane.getBoundingClientRect();
  const [left, right] = [Math.max(box.left, 0), Math.min(box.left + pane.clientWidth, innerWidth)];
  const isClipped = (it) => textBoxes(it).some((text) => text.left < left - 1 || text.right > right + 1);
  const isInPane = (it) => {
    const { top, bottom } = it.getBoundingClientRect();
    return top >= box.top - 1 && bottom <= box.bottom + 1;
  };
  const lines = all('.source__line').filter((it) => it.clientHeight > 0);
  const parts = all('.source__text > *, .source__collapsed, .excerpt__head > *');
  const paths = all('.excerpt__path').filter((it) => it.scrollWidth > it.clientWidth);
  return {
    clipped: [...parts.filter(isClipped), ...paths].map((it) => it.textContent),
    lines: lines.filter(isInPane).length,
    isWhole: lines.every(isInPane) && all('.source__line[data-omitted]').length === 0,
    showsCursor: lines.some((it) => it.matches('.is-cursor') && isInPane(it)),
    fontSize: parseFloat(getComputedStyle(lines[0]).fontSize),
  };
};
