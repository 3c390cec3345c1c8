// Loads the program, reports the progress, and explains errors to the user.

/** The folder of the program and of its texts. */
export const BASE = new URL('.', import.meta.url).href;

/** The names of the parts of the site that this SCORM package contains. Undefined outside a package. */
export const PACKAGE_PARTS = document.querySelector('meta[name=raftglass-package]')?.content.split(' ');

/** Options with which the page does not open in the state that the posters show. */
const WITHOUT_POSTER = ['path', 'src', 'link', 'step', 'seed', 'nodes', 'probe', 'practice', 'figure'];

/** The address of the poster for these options, or null. The fragment selects the poster's Chinese words. */
export const poster = (options, chinese) => {
  const name = options.lesson ?? options.scenario ?? 'first-light';
  const isAtStart = !('mark' in options) || ('lesson' in options && options.mark === 'start');
  const exists = isAtStart && /^[a-z0-9-]{1,60}$/.test(name) && !WITHOUT_POSTER.some((other) => other in options);
  return exists ? `${BASE}posters/${name}.svg${chinese ? '#zh' : ''}` : null;
};

let program;
const listeners = new Set();

/** The file with the texts of a language. */
const localeFile = (chinese) => `locales/${chinese ? 'zh' : 'en'}.json`;

/** The files that these options probably need, to fetch them in parallel with the program. */
const likely = (options) => [
  localeFile((options.locale ?? navigator.language).startsWith('zh')),
  ...(/^[a-z0-9-]+$/.test(options.scenario ?? '') ? [`scenarios/${options.scenario}.raft`] : []),
];

/** How long the download of the program may stall, and that of a text may take, ms. */
const TIMEOUT = 15_000;

const texts = new Map();

/** The text of a file of the page, fetched once. */
const text = (name) => {
  const fetched = texts.get(name) ?? fetch(BASE + name, { signal: AbortSignal.timeout?.(TIMEOUT) }).then((response) => {
    if (response.ok) return response.text();
    throw new Error(`${response.url}: ${response.status}`);
  });
  texts.set(name, fetched);
  fetched.catch(() => texts.delete(name));
  return fetched;
};

/** The title of a built-in lesson, from the texts that the program needs anyway. */
export const lessonTitle = async (id, chinese) => {
  const key = `lesson_title.${id}\t`;
  return JSON.parse(await text(localeFile(chinese))).find((entry) => entry.startsWith(key))?.slice(key.length);
};

/**
 * Loads the program and the texts that these options need, once for all elements on a page. `onProgress` gets the loaded share
 * of the program, from 0 to 1.
 */
export const load = async (options, onProgress = () => {}) => {
  listeners.add(onProgress);
  for (const name of likely(options)) text(name).catch(() => {});
  // Retry once: a change of the network breaks the download, sometimes without an error.
  program ??= start().catch(start);
  try {
    const { mount, needs, learn } = await program;
    await Promise.all(needs(options).map(async (name) => learn(name, await text(name))));
    // Without `base`, the app would look for the inspector's texts beside the host page.
    const withBase = (given) => ({ base: BASE, ...packageOptions(), ...(typeof given === 'object' && given) });
    return { mount: (place, given, onEvent) => mount(place, withBase(given), onEvent) };
  } catch (error) {
    program = undefined; // allow another attempt
    throw error;
  } finally {
    listeners.delete(onProgress);
  }
};

/** With a `state`, a lesson or a practice set does not lead on to the next one, which a package lacks. */
const packageOptions = () => PACKAGE_PARTS && { packaged: true, state: '' };

// A dropped file could need any part of the site. The logs page reads its files by itself.
if (PACKAGE_PARTS && !document.querySelector('[data-page=logs]')) {
  addEventListener('drop', (event) => {
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
}

const start = async () => {
  const stalled = new AbortController();
  let timer;
  const restartTimer = () => {
    clearTimeout(timer);
    timer = setTimeout(() => stalled.abort(new Error('the download stalled')), TIMEOUT);
  };
  restartTimer();
  const [{ default: init, mount, needs, learn, setSolver, setPackager, length }, response] = await Promise.all([
    import(`${BASE}raftglass-web.js`),
    fetch(`${BASE}raftglass-web_bg.wasm`, { signal: stalled.signal }),
  ]);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  let received = 0;
  const reader = response.body.getReader();
  const counted = new ReadableStream({ // Firefox got TransformStream later
    async pull(rest) {
      const { done, value } = await reader.read();
      if (done) return rest.close();
      restartTimer();
      received += value.byteLength;
      for (const onProgress of listeners) onProgress(received / length);
      return rest.enqueue(value);
    },
  });
  // Set the type ourselves: some servers send the module as text.
  await init({ module_or_path: new Response(counted, { headers: { 'Content-Type': 'application/wasm' } }) });
  clearTimeout(timer);
  if (PACKAGE_PARTS?.includes('puzzle') ?? true) setSolver(checkLogs);
  if (!PACKAGE_PARTS) setPackager(downloadPackage, measurePackage, archiveFiles);
  return { mount, needs, learn };
};

/** Loads and starts the module of the puzzle page. Unlike a response, bytes compile whichever type the server sends. */
export const loadPuzzleModule = async () => {
  const [module, response] = await Promise.all([import(`${BASE}raftglass-puzzle.js`), fetch(`${BASE}raftglass-puzzle_bg.wasm`)]);
  await module.default({ module_or_path: await response.arrayBuffer() });
  return module;
};

let solver;

/** Resolves to the reason why Raft cannot produce a puzzle's logs, or to ''. The first call loads the puzzle page's module. */
const checkLogs = async (logs, locale) => {
  solver ??= loadPuzzleModule();
  solver.catch(() => { solver = undefined; }); // allow another attempt
  return (await solver).checkLogs(logs, locale);
};

/** Starts the download of the SCORM package for an activity in JSON. The first call loads the code that builds it. */
export const downloadPackage = async (activity) => (await import(`${BASE}scorm-package.js`)).download(JSON.parse(activity));

/** Resolves to the size of that package in bytes. */
export const measurePackage = async (activity) => (await import(`${BASE}scorm-package.js`)).measure(JSON.parse(activity));

/** Resolves to a zip archive of pairs of a path and a content. The first call loads the code that writes it. */
const archiveFiles = async (files) => (await import(`${BASE}zip.js`)).archive(files);

/** When the service worker caches all files, in milliseconds after the start. Earlier, it would compete with the first steps. */
const OFFLINE_AFTER = 10_000;

/** Registers the service worker for offline use after a delay, except in frames. Only published builds name a worker. */
export const cacheLater = () => setTimeout(async () => {
  const worker = document.querySelector('meta[name=offline]')?.content;
  try {
    if (!worker || window.top !== window || !location.protocol.startsWith('http')) return;
    const policy = globalThis.trustedTypes?.createPolicy('raftglass-offline', { createScriptURL: (url) => url });
    await navigator.serviceWorker.register(policy?.createScriptURL(worker) ?? worker);
  } catch { /* the page still works online */ }
}, OFFLINE_AFTER);

/** The keys that are kept: those that a page has a use for, and that the browser has none for outside of it. */
const KEPT = /^(.|Enter|Home|End|Arrow\w+|Page\w+)$/;

/**
 * Keeps the keys that are pressed in `place` before the program is there. Returns the function that ends this, and presses them again in
 * an element of the page.
 */
export const keepKeys = (place) => {
  const kept = [];
  const keep = (event) => {
    if (event.ctrlKey || event.altKey || event.metaKey || !KEPT.test(event.key)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!event.repeat) kept.push(event);
  };
  place.addEventListener('keydown', keep, true);
  return (page) => {
    place.removeEventListener('keydown', keep, true);
    for (const event of kept.splice(0)) page?.dispatchEvent(new KeyboardEvent('keydown', event));
  };
};

const MESSAGES = {
  file: [
    'The browser cannot load Raftglass from a file:// URL. Open it from a web server, or use the single-file version (raftglass.html).',
    '浏览器无法从 file:// URL 加载 Raftglass。请通过 Web 服务器打开，或使用单文件版本（raftglass.html）。',
  ],
  wasm: [
    'Raftglass needs WebAssembly, which is unsupported or disabled in this browser.',
    'Raftglass 需要 WebAssembly，但此浏览器不支持或已禁用它。',
  ],
  policy: [
    "The page's Content-Security-Policy blocks Raftglass. Allow 'self' and 'wasm-unsafe-eval' in script-src, and 'self' in connect-src and style-src. If the policy already allows these, update your browser.",
    "网页的 Content-Security-Policy 不允许 Raftglass 运行。script-src 需要 'self' 和 'wasm-unsafe-eval'，connect-src 和 style-src 需要 'self'。如果策略已经允许这些来源，请升级浏览器。",
  ],
  missing: [
    'The server does not have this file: {file}. Copy the whole Raftglass directory to the server.',
    '服务器上没有此文件：{file}。请把 Raftglass 的整个目录复制到服务器。',
  ],
  network: [
    'Could not download {file}. Check your network connection and try again.',
    '无法下载 {file}。请检查网络连接后重试。',
  ],
  type: [
    'The server sends {file} with the content type {type}. Configure it to send scripts as text/javascript.',
    '服务器返回的 {file} 的内容类型是 {type}。请把脚本的内容类型配置为 text/javascript。',
  ],
  other: ['Raftglass could not start: {message}', 'Raftglass 无法启动：{message}'],
};

/** Returns one of `MESSAGES` with its placeholders filled in. */
export const translate = (name, chinese, values = {}) =>
  MESSAGES[name][chinese ? 1 : 0].replace(/\{(\w+)\}/g, (_, key) => values[key] ?? '');

// Whether the page's policy blocked a script or a request.
let violated = false;
addEventListener('securitypolicyviolation', (event) => {
  violated ||= /script-src|connect-src|default-src/.test(event.effectiveDirective);
});

/** Explains why the program did not start: `{code, message}`. */
export const trouble = async (error, chinese) => {
  const reason = (code, values) => ({ code, message: translate(code, chinese, values) });
  if (location.protocol === 'file:') return reason('file');
  if (typeof WebAssembly === 'undefined') return reason('wasm');
  if (violated || /Content.Security.Policy|unsafe-eval/i.test(error?.message ?? '')) return reason('policy');
  for (const name of ['raftglass-web.js', 'raftglass-web_bg.wasm', localeFile(chinese)]) {
    const file = BASE + name;
    const response = await fetch(file, { method: 'HEAD' }).catch(() => null);
    if (response && !response.ok) return reason('missing', { file });
    const type = response?.headers.get('content-type') ?? '';
    if (response && name.endsWith('.js') && !/javascript/.test(type)) return reason('type', { file, type: type || '?' });
  }
  return reason('other', { message: String(error?.message ?? error) });
};
