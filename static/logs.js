// The page about the logs of etcd: shows what the worker renders, and sends it the user's actions. Files stay in the browser.
import { cacheLater, translate } from './load.js';

const policy = globalThis.trustedTypes?.createPolicy('raftglass-logs', { createHTML: (text) => text, createScriptURL: (url) => url })
  ?? { createHTML: (text) => text, createScriptURL: (url) => url };
const urlOf = (name) => new URL(name, import.meta.url).href;

/** Changes only what differs, so that focus, open details and scroll positions are kept. */
const patch = (current, next) => {
  if (current.nodeName !== next.nodeName) return current.replaceWith(next);
  if (current.nodeType === Node.TEXT_NODE) {
    if (current.data !== next.data) current.data = next.data;
    return undefined;
  }
  for (const { name } of [...current.attributes]) if (!next.hasAttribute(name) && name !== 'open') current.removeAttribute(name);
  for (const { name, value } of next.attributes) if (current.getAttribute(name) !== value) current.setAttribute(name, value);
  const children = [...next.childNodes];
  // In the picture, nearly everything changes, and nothing has the focus.
  if (current.nodeName === 'svg') return current.replaceChildren(...children);
  while (current.childNodes.length > children.length) current.lastChild.remove();
  children.forEach((child, at) => { if (current.childNodes[at]) patch(current.childNodes[at], child); else current.append(child); });
  return undefined;
};

/** Files with their paths: those of a list, or if folders were dropped, everything in them. */
export const filesOf = async (entries, list) => {
  if (entries.some((entry) => entry?.isDirectory)) return (await Promise.all(entries.filter(Boolean).map(filesBelow))).flat();
  return list.map((file) => [file.webkitRelativePath || file.name, file]);
};

const filesBelow = async (entry) => {
  if (entry.isFile) return [[entry.fullPath.slice(1), await new Promise((done, fail) => { entry.file(done, fail); })]];
  const reader = entry.createReader();
  const found = [];
  for (;;) {
    const part = await new Promise((done, fail) => { reader.readEntries(done, fail); });
    if (part.length === 0) return found;
    for (const child of part) found.push(...await filesBelow(child));
  }
};

/** Text that only etcd writes, also within the format of a journal or a container. Lessons and documents are archives, too. */
const ETCD = /^(\x1f\ufffd|PK\x03\x04(?![^]*(\.raft|\[Content_Types\]|mimetype))|\ufffd7zXZ)|member\/(wal|snap)\/.*ustar|etcdserver|etcdmain|rafthttp|"logger":"raft"|etcd\[\d+\]:/;

/** Whether files are logs of etcd, judged by the beginning of the first ones. Compressed files can be nothing else here. */
export const areLogs = async (files) => {
  if (files.some(([name]) => name.endsWith('.wal'))) return true;
  const starts = await Promise.all(files.slice(0, 20).map(([, file]) => file.slice(0, 1 << 16).text().catch(() => '')));
  // Windows writes two bytes for each letter.
  return starts.some((start) => !start.startsWith('raftglass-learned ') && ETCD.test(start.replaceAll('\0', '')));
};

/** Theme and language: from the URL, from the preferences of the main page, or from the browser. */
const preferences = () => {
  const query = new URLSearchParams(location.search);
  let saved = [];
  try {
    saved = (localStorage.getItem('raftglass.prefs.1') ?? '').split(' ');
  } catch { /* storage may be forbidden */ }
  return { theme: query.get('theme') ?? (saved[0] || 'auto'), language: query.get('locale') ?? (saved[1] || navigator.language) };
};

const pasted = (text) => [['pasted', new File([text], 'pasted')]];

const copy = (text) => {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // Pages without TLS have no clipboard, but may fill in the event of a copy.
  document.addEventListener('copy', (event) => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
  }, { once: true });
  return document.execCommand('copy');
};

const EXAMPLE = ['m1', 'm2', 'm3'];
const example = (chinese) => Promise.all(EXAMPLE.map(async (member) => {
  const [name, file] = [`${member}.log`, urlOf(`logs-example/${member}.bin`)];
  const response = await fetch(file).catch(() => { throw new Error(translate('network', chinese, { file })); });
  // Some servers send their index.html in place of a missing file.
  const isMissing = !response.ok || response.headers.get('content-type')?.startsWith('text/html');
  if (isMissing) throw new Error(translate('missing', chinese, { file }));
  return [name, new File([await response.blob()], name)];
}));

/** Shows the page in an element, with files if there are any. */
export const show = (container, files) => {
  const { theme, language } = preferences();
  if (!document.querySelector('link[href$="logs.css"]')) {
    document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: urlOf('logs.css') }));
  }
  const root = document.createElement('div');
  root.className = 'raftglass etcd-logs no-network';
  root.dataset.theme = theme;
  const worker = new Worker(policy.createScriptURL(urlOf('logs-worker.js')), { type: 'module' });
  // Collect actions while the worker renders: a wheel fires faster than that.
  let acts = [];
  let busy = false;
  const send = (message) => { busy = true; worker.postMessage({ language, ...message }); };
  const act = (...action) => {
    acts.push(action);
    if (!busy) send({ acts: acts.splice(0) });
  };
  const read = (given) => { if (given.length > 0) send({ read: given }); };
  const readInstead = (given, isExample) => send({ read: given, replaces: true, isExample });

  const reveal = (element) => element?.scrollIntoView({ block: 'nearest' });
  // After a press on a line that proves a finding, the lines around it are shown.
  let showsProof = false;
  let finding;
  const revealNews = () => {
    const events = root.querySelector('[data-name=events]');
    if (showsProof && events) {
      events.parentElement.open = true;
      reveal(events.querySelector('[aria-current]'));
    }
    showsProof = false;
    const open = root.querySelector('.logs-head [aria-expanded=true]');
    if (finding && open && open.dataset.first !== finding) reveal(open.closest('article'));
    finding = open?.dataset.first ?? finding;
  };

  const sizes = new ResizeObserver(([{ contentRect: { width, height } }]) => act('size', Math.floor(width), Math.floor(height)));
  let measured;
  worker.addEventListener('message', ({ data: { html } }) => {
    busy = false;
    if (html.includes('<raft-glass')) import('./raft-glass.js');
    const template = document.createElement('template');
    template.innerHTML = policy.createHTML(html);
    const box = template.content.firstChild;
    for (const name of ['class', 'data-theme']) box.setAttribute(name, root.getAttribute(name));
    const wasStart = root.querySelector('.logs-start');
    const hadFocus = root.contains(document.activeElement);
    box.tabIndex = -1;
    patch(root, box);
    // The elements are reused, so the result would inherit the scroll position of the start screen.
    if (wasStart && !root.querySelector('.logs-start')) for (const element of [root, ...root.children]) element.scrollTop = 0;
    // The focused control may be gone, or may have been reused as a different one.
    const isReplaced = Boolean(wasStart) !== Boolean(root.querySelector('.logs-start'));
    if (hadFocus && (isReplaced || !root.contains(document.activeElement))) root.focus({ preventScroll: true });
    if (!root.isConnected) {
      container.replaceChildren(root);
      act('letter', parseFloat(getComputedStyle(root).fontSize));
    }
    revealNews();
    const picture = root.querySelector('.logs-picture');
    if (picture !== measured) {
      sizes.disconnect();
      if (picture) sizes.observe(picture);
      measured = picture;
    }
    if (acts.length > 0) send({ acts: acts.splice(0) });
  });
  worker.addEventListener('error', ({ message }) => {
    const alert = document.createElement('p');
    alert.className = 'boot';
    alert.setAttribute('role', 'alert');
    alert.textContent = `Raftglass: ${message ?? 'the log reader could not start'}`;
    container.replaceChildren(alert);
  });
  if (files) read(files);
  else act('');

  root.addEventListener('click', async ({ target }) => {
    const button = target.closest('[data-act], [data-copy]');
    if (button?.dataset.copy) {
      const text = button.dataset.copy;
      await copy(text.startsWith('./#') ? new URL(text, document.baseURI).href : text);
      button.textContent = button.dataset.done;
    } else if (button) {
      showsProof = button.dataset.act === 'proof';
      act(button.dataset.act, Number(button.dataset.first ?? 0), -1);
    } else if (target.closest('[data-name=stop]')) worker.postMessage({ stop: true });
    else if (target.closest('[data-name=example]')) {
      example(language.startsWith('zh')).then((given) => readInstead(given, true), ({ message }) => {
        const problem = root.querySelector('.logs-start .problem');
        problem.textContent = message;
        reveal(problem);
      });
    }
  });
  root.addEventListener('change', async ({ target }) => {
    if (target.type !== 'file') return;
    const chosen = [...target.files];
    // Otherwise, choosing a newer copy of the same file would not count as a change.
    target.value = '';
    read(await filesOf([], chosen));
  });
  // Typed text is read after a pause.
  let pause;
  root.addEventListener('input', ({ target }) => {
    clearTimeout(pause);
    if (target.type === 'textarea' && target.value) pause = setTimeout(() => readInstead(pasted(target.value)), 700);
  });
  root.addEventListener('toggle', ({ target }) => {
    if (target.open) reveal(target.querySelector('[aria-current]') ?? target);
  }, true);
  const whole = document.documentElement;
  whole.addEventListener('dragover', (event) => event.preventDefault());
  whole.addEventListener('drop', async (event) => {
    event.preventDefault();
    const { items, files: list } = event.dataTransfer;
    read(await filesOf([...items].map((item) => item.webkitGetAsEntry()), [...list]));
  });
  whole.addEventListener('paste', async (event) => {
    event.preventDefault();
    const { clipboardData } = event;
    const text = clipboardData.getData('text');
    read(text ? pasted(text) : await filesOf([], [...clipboardData.files]));
  });

  // In the picture, a click sets the cursor, a double click zooms to a gap, dragging moves the time, and the wheel zooms.
  const inPicture = ({ target }) => target.closest('.logs-picture');
  const x = (event) => event.clientX - measured.getBoundingClientRect().left;
  let from = null;
  let dragged = false;
  root.addEventListener('pointerdown', (event) => {
    if (!inPicture(event)) return;
    [from, dragged] = [event.clientX, false];
  });
  root.addEventListener('pointermove', (event) => {
    if (from === null || (!dragged && Math.abs(event.clientX - from) < 5)) return;
    if (!dragged) measured.setPointerCapture(event.pointerId);
    dragged = true;
    act('move', from - event.clientX);
    from = event.clientX;
  });
  root.addEventListener('pointerup', (event) => {
    if (from !== null && !dragged) act('point', x(event));
    from = null;
  });
  root.addEventListener('dblclick', (event) => { if (inPicture(event)) act('gap', x(event)); });
  root.addEventListener('pointercancel', () => { from = null; });
  root.addEventListener('wheel', (event) => {
    if (!inPicture(event)) return;
    event.preventDefault();
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) act('move', event.deltaX);
    else act('zoom', Math.exp(-event.deltaY / 400), x(event));
  }, { passive: false });

  const KEYS = { ArrowLeft: ['step', -1], ArrowRight: ['step', 1], '+': ['zoom', 2, -1], '=': ['zoom', 2, -1], '-': ['zoom', 0.5, -1], 0: ['whole'] };
  // Outside of the picture, these keys scroll.
  const PICTURE_KEYS = { ArrowDown: ['step', -1], ArrowUp: ['step', 1], PageDown: ['step', -10], PageUp: ['step', 10], Home: ['step', -1e9], End: ['step', 1e9] };
  document.addEventListener('keydown', (event) => {
    const action = KEYS[event.key] ?? (inPicture(event) && PICTURE_KEYS[event.key]);
    if (!action || event.ctrlKey || event.metaKey || event.altKey || event.target.closest('textarea, input')) return;
    event.preventDefault();
    if (event.shiftKey && event.key.startsWith('Arrow')) act('move', action[1] * 80);
    else act(...action);
  });
};

const own = document.querySelector('#app[data-page=logs]');
if (own) {
  show(own);
  cacheLater();
}
