// The speaker's window: shows the state that the page sends, and sends commands. It has no engine and no texts of its own.
export {}; // A module, so that site generators that add all scripts to their pages do not run it.

const NAME = location.hash.slice(1) || 'raftglass';
const UNCLAIMED = 'raftglass.speaker.1'; // tells the next tab of the app that this window waits for it
let channel;
const STARTED = 'raftglass.speaker.started'; // a reload does not stop the clock
const started = Number(sessionStorage.getItem(STARTED)) || Date.now();
sessionStorage.setItem(STARTED, started);
const KEYS = { ArrowRight: 'right', PageDown: 'remote', ArrowLeft: 'left', PageUp: 'remote-back', j: 'remote', k: 'remote-back', ' ': 'play', ']': 'next', Home: 'home', b: 'black', B: 'black', '.': 'black' };

const element = (id) => document.getElementById(id);
const ask = (name) => channel.postMessage({ ask: name });

/**
 * Shows the slide list. The buttons are reused, so that the focused one keeps the focus.
 * @param {{ title: string, is_title: boolean, is_current: boolean }[]} slides
 */
const showSlides = (slides) => {
  const list = element('slides');
  element('slide_list').hidden = slides.length === 0;
  element('upcoming').hidden = slides.length > 0;
  document.body.classList.toggle('has-slides', slides.length > 0);
  while (list.children.length > slides.length) list.lastChild.remove();
  slides.forEach((slide, index) => {
    if (index === list.children.length) {
      const added = list.appendChild(document.createElement('li')).appendChild(document.createElement('button'));
      added.type = 'button';
      added.addEventListener('click', () => ask(`slide-${index}`));
    }
    const button = list.children[index].firstChild;
    const wasCurrent = button.getAttribute('aria-current') === 'true';
    button.textContent = slide.title;
    button.classList.toggle('is-title', slide.is_title);
    button.setAttribute('aria-current', slide.is_current);
    if (slide.is_current && !wasCurrent) requestAnimationFrame(() => button.scrollIntoView({ block: 'center' }));
  });
};

const stopWaiting = () => {
  if (localStorage.getItem(UNCLAIMED) === NAME) localStorage.removeItem(UNCLAIMED);
};

let lost = '';
const show = (state) => {
  lost = state.lost;
  stopWaiting();
  document.body.classList.remove('is-lost');
  document.documentElement.lang = state.lang;
  document.title = state.title;
  for (const id of ['title', 'place', 'now', 'card', 'slides_title', 'notes_title', 'notes', 'next_title', 'clock_title']) {
    element(id).textContent = state[id];
  }
  showSlides(state.slides);
  element('picture').hidden = !state.picture;
  element('picture').src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(state.picture)}`;
  element('next').replaceChildren(...state.next.map(([time, text]) => {
    const line = document.createElement('li');
    const at = document.createElement('time');
    at.textContent = time;
    line.append(at, ' ', text);
    return line;
  }));
  const names = state.buttons.map(([name]) => name).join();
  if (element('buttons').dataset.names !== names) {
    element('buttons').dataset.names = names;
    element('buttons').replaceChildren(...state.buttons.map(([name]) => {
      const button = document.createElement('button');
      button.type = 'button';
      button.dataset.name = name;
      button.addEventListener('click', () => ask(name));
      return button;
    }));
  }
  state.buttons.forEach(([, text], at) => { element('buttons').children[at].textContent = text; });
  document.documentElement.dataset.ready = 'true';
};

const showLost = () => {
  document.body.classList.add('is-lost');
  if (lost) element('now').textContent = lost;
  try {
    localStorage.setItem(UNCLAIMED, NAME);
  } catch { /* the storage is full, and the text says what to do */ }
};

/** Browsers separate the channels of a frame on another site from those of a window, so this uses the frame's class. */
const channelClass = () => {
  try {
    if (opener && !opener.closed && opener !== opener.top) return opener.BroadcastChannel;
  } catch { /* the frame has gone to another origin */ }
  return BroadcastChannel;
};

const connect = () => {
  channel?.close();
  channel = new (channelClass())(NAME);
  channel.addEventListener('message', ({ data }) => {
    if (data?.show) show(data.show);
    if (data?.back) ask('hello'); // the page was reloaded
    if (data?.gone) showLost();
  });
  showLost(); // until the page responds
  ask('hello');
};

addEventListener('keydown', (event) => {
  const name = KEYS[event.key];
  const own = event.target instanceof HTMLButtonElement && event.key === ' ';
  if (name && !own && !event.ctrlKey && !event.altKey && !event.metaKey) {
    event.preventDefault();
    ask(name);
  }
});
addEventListener('pagehide', () => {
  ask('bye');
  stopWaiting();
});
setInterval(() => {
  if (!(channel instanceof channelClass())) connect(); // a frame's channel ends with its document
  const seconds = Math.floor((Date.now() - started) / 1000);
  element('clock').textContent = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}, 1000);
connect();
