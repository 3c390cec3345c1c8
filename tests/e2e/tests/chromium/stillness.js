// Defines `stopsAfter` for the test of stillness.
const app = document.querySelector('.raftglass');
const all = (css) => [...app.querySelectorAll(css)];
const frame = () => new Promise(requestAnimationFrame);
const numbers = (element) => element.querySelector('text').textContent.split('–').map(Number);
const centre = (element) => {
  const box = element.getBoundingClientRect();
  return [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
};
const scrolled = () => app.querySelector('.logs-pane').scrollTop;
// These pairs take turns in one place.
const SAME = { restart: 'crash', reconnect: 'isolate' };
const controls = () => all('button, select, input, summary')
  .filter((it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest('.logs, .recent-rows, .notices'))
  .map((it) => {
    const owner = it.closest('[data-name]');
    const name = owner === it ? it.dataset.name : `${owner?.dataset.name} ${[...it.parentElement.children].indexOf(it)}`;
    const { left, top } = it.getBoundingClientRect();
    return [SAME[name] ?? name, [left, top + (it.closest('.logs-pane') ? scrolled() : 0)].map(Math.round)];
  });

// Presses `keys` one after another, and returns the places of the nodes, the columns and the controls after each.
globalThis.stopsAfter = async (keys) => {
  const stops = [];
  for (const key of keys) {
    app.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    // The page is drawn in stages, and then measures its panes.
    let changes;
    const observer = new MutationObserver(() => { changes = true; });
    observer.observe(app, { subtree: true, childList: true, attributes: true, characterData: true });
    do {
      changes = false;
      await frame();
      await frame();
    } while (changes);
    observer.disconnect();
    stops.push({
      position: Number(app.querySelector('[data-name=position]').textContent.match(/\d+/)),
      headline: app.querySelector('[data-name=headline]').textContent,
      lanes: all('.lane').map((it) => [Number(it.dataset.lane), Math.round(it.getBoundingClientRect().top + scrolled())]),
      scrolled: Math.round(scrolled()),
      ring: Object.fromEntries(all('.badge[data-ring-node]').map((it) => [it.dataset.ringNode, centre(it.querySelector('circle'))])),
      columns: all('.ruler :is(.ruler__index, .fold)').map((it) => [numbers(it)[0], numbers(it).at(-1), centre(it.querySelector('text'))[0]]),
      controls: Object.fromEntries(controls()),
    });
  }
  return stops;
};
