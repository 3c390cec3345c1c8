// Measures the visible page: number of controls and words, smallest font size, labels that are cut off, scrolling elements.
const isVisible = (element) => {
  const box = element.getBoundingClientRect();
  const inSight = box.width > 2 && box.height > 2 && box.top < innerHeight && box.left < innerWidth;
  return inSight && element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest('.hidden');
};
const visible = [...document.querySelectorAll('.raftglass, .raftglass *')].filter(isVisible);
const ownText = (element) => [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.textContent).join(' ');
const texts = visible.filter((element) => ownText(element).trim() && element.tagName !== 'OPTION');
const fontSize = (element) => {
  const svg = element.ownerSVGElement;
  const scale = svg?.viewBox.baseVal?.width ? svg.getBoundingClientRect().width / svg.viewBox.baseVal.width : 1;
  return parseFloat(getComputedStyle(element).fontSize) * scale;
};
const pen = document.createElement('canvas').getContext('2d');
const isCut = (element) => {
  const style = getComputedStyle(element);
  if (element.tagName !== 'SELECT') return element.scrollWidth > element.clientWidth + 1 && style.overflowX !== 'visible';
  pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  const room = element.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - 14;
  return pen.measureText(element.selectedOptions[0]?.textContent.trim() ?? '').width > room;
};
const scrolls = (element) => ['auto', 'scroll'].includes(getComputedStyle(element).overflowY) && element.scrollHeight > element.clientHeight + 2;
// The Calls tab is a debugger: its code and its scrolling panes are exempt from the limits on amounts.
const isOutsideCalls = (element) => !element.closest('.calls') && !(element.matches('.tab-panel') && element.querySelector('.calls'));
// The rows of History grow with the run and scroll, so they are exempt too.
const limited = visible.filter(isOutsideCalls).filter((element) => !element.closest('.history-list, .recent-rows'));
// The switch between the diagrams is one control.
const controls = limited.filter((element) => element.matches('button, select, input, a[href], summary') && !element.matches('[data-name=diagram] > button + button'));
return {
  controls: controls.length,
  words: texts.filter((element) => limited.includes(element) && !element.ownerSVGElement).flatMap((element) => ownText(element).split(/\s+/).filter(Boolean)).length,
  smallest: Math.min(...texts.map(fontSize)),
  cut: visible.filter((element) => element.matches('button, select, label, summary, a, .name') && isCut(element)).map((element) => element.textContent.trim().slice(0, 30)),
  scrolling: limited.filter(scrolls).map((element) => element.className),
};
