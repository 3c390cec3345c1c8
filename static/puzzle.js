// Starts the puzzle page. Site generators may add this script to other pages, where it does nothing.
import init, { mount } from './raftglass-puzzle.js';

const root = document.querySelector('[data-page=puzzle]');
if (root) {
  addEventListener('hashchange', () => location.reload());
  try {
    await init();
    mount(root);
    document.documentElement.dataset.ready = 'true';
  } catch (error) {
    const message = root.querySelector('.boot');
    message?.setAttribute('role', 'alert');
    message?.replaceChildren(`Raftglass could not be loaded. Reload the page. 无法加载 Raftglass，请刷新页面。(${error})`);
    throw error;
  }
}
