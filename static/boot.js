// Starts the page. Query parameters are passed on as options, so that the page can report unknown ones.
import { BASE, cacheLater, keepKeys, lessonTitle, load, poster, trouble } from './load.js';

const app = document.getElementById('app');
const query = Object.fromEntries(new URLSearchParams(location.search));
// Only the element sets `home`. From a URL, it would point shared links and "Open full" at any site.
delete query.home;
const chinese = (query.locale ?? navigator.language).startsWith('zh');
// Mirrors `Options::opens_start_page`, except that an unknown parameter gets the default poster.
const isStartPage = Object.keys(query).every((name) => ['locale', 'theme'].includes(name));
const element = (name, properties) => Object.assign(document.createElement(name), properties);

// Only published builds have this element, which names the service worker.
const worker = document.querySelector('meta[name=offline]')?.content;

/** Whether to show a poster. Links and restored runs have none, and a page from the service worker's cache loads fast enough. */
const hasPicture = () => {
  if (!worker || location.hash.length > 1) return false;
  try {
    if (navigator.serviceWorker?.controller) return false;
    return !sessionStorage.getItem('raftglass.here.1')?.startsWith(`${location.href}\n`);
  } catch {
    return true; // a browser that forbids workers, or a frame that may store nothing
  }
};

/** A line of text with a role. Browsers before 2024 set `role` only as an attribute. */
const line = (text, role) => {
  const made = element('p', { textContent: text });
  made.setAttribute('role', role);
  return made;
};

/** Puts the title of a built-in lesson above the poster. */
const showTitle = async (box) => {
  const title = query.lesson && await lessonTitle(query.lesson, chinese);
  if (title) box.prepend(element('h1', { textContent: title }));
};

/** Shows the poster and a progress bar, and returns the function that updates the bar. */
const showProgress = () => {
  const box = element('div', { className: 'boot' });
  const picture = hasPicture() ? poster(isStartPage ? { scenario: 'stale-tail' } : query, chinese) : null;
  if (picture) box.append(element('img', { src: picture, alt: '', onerror: (event) => event.target.remove() }));
  const progress = element('progress', { max: 1 });
  const message = chinese ? '正在载入 Raftglass……' : 'Raftglass is loading…';
  // Orca would take the bar for a control, and then stop reading the page with the arrow keys.
  progress.setAttribute('aria-hidden', 'true');
  box.append(progress, line(message, 'status'));
  app.replaceChildren(box);
  showTitle(box).catch(() => {}); // `load` reports texts that do not arrive.
  return (share) => { if (share <= 1) progress.value = share; };
};

// Switches to the page about logs when logs of etcd are dropped or chosen.
const fileListeners = new AbortController();
const openLogs = (page) => async ({ target, dataTransfer }) => {
  // `dataTransfer` is only valid during the event.
  const entries = [...dataTransfer?.items ?? []].map((item) => item.webkitGetAsEntry());
  const list = [...(dataTransfer ?? target).files ?? []];
  if (list.length === 0 || location.protocol === 'file:') return;
  const { areLogs, filesOf, show } = await import('./logs.js');
  const files = await filesOf(entries, list).catch(() => []); // The app reports an unreadable file.
  if (!await areLogs(files)) return;
  fileListeners.abort();
  page.unmount();
  history.pushState(null, '', 'logs.html');
  addEventListener('popstate', () => location.reload());
  show(app, files);
};

addEventListener('hashchange', () => location.reload());
const pressKept = keepKeys(document);
try {
  const options = { keys: 'page', ...query, base: BASE, ...(location.hash.length > 1 && { link: location.hash }) };
  const { mount } = await load(options, showProgress());
  app.replaceChildren();
  const page = mount(app, options, (name) => {
    if (name === 'ready') queueMicrotask(() => pressKept(app.querySelector('.raftglass')));
  });
  for (const kind of ['drop', 'change']) app.addEventListener(kind, openLogs(page), { capture: true, signal: fileListeners.signal });
  document.documentElement.dataset.ready = 'true';
  cacheLater();
} catch (error) {
  pressKept();
  const { message } = await trouble(error, chinese);
  const reason = line(message, 'alert');
  reason.className = 'boot';
  app.replaceChildren(reason);
  throw error;
}
