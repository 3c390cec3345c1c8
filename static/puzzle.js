// @ts-check
// Starts the puzzle page. Site generators may add this script to other pages, where it does nothing.
import { connectResults, reportHeight } from './host-page.js';
import { PACKAGE_PARTS, cacheLater, downloadPackage, loadPuzzleModule, measurePackage } from './load.js';
import init, { mount, version } from './raftglass-puzzle.js';

/** @type {HTMLElement | null} */
const root = document.querySelector('[data-page=puzzle]');
if (root) {
  addEventListener('hashchange', () => location.reload());
  const query = new URLSearchParams(location.search);
  const isEmbedded = parent !== window && query.has('embed');
  // Reports the height of the content to a host page, as `embed.js` does.
  if (isEmbedded) {
    root.classList.add('is-framed');
    new ResizeObserver(() => {
      if (root.querySelector('.puzzle')) reportHeight(root.offsetHeight);
    }).observe(root);
  }
  let state = query.get('state') ?? undefined;
  /** @type {ReturnType<typeof mount> | undefined} */
  let page;
  /** @param {string} saved */
  const restore = (saved) => {
    state = saved || (state ?? '');
    page?.resume(state);
  };
  const isExercise = new URLSearchParams(location.hash.slice(1)).has('exercise');
  const report = isEmbedded && isExercise ? connectResults(restore) : undefined;
  try {
    // An LMS can serve the module with any content type.
    await (PACKAGE_PARTS ? loadPuzzleModule() : init());
    page = PACKAGE_PARTS ? mount(root, state, report) : mount(root, state, report, downloadPackage, measurePackage);
    document.documentElement.dataset.ready = 'true';
    if (isEmbedded) parent.postMessage({ raftglass: 1, type: 'event', name: 'ready', detail: { version: version() } }, '*');
    cacheLater();
  } catch (error) {
    const message = root.querySelector('.boot');
    message?.setAttribute('role', 'alert');
    message?.replaceChildren(`Raftglass could not be loaded. Reload the page. 无法加载 Raftglass，请刷新页面。(${error})`);
    throw error;
  }
}
