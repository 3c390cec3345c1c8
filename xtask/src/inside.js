// The page in one file: serves the embedded files. Other requests go to the network, where the policy blocks them.
const embedded = (id) => document.getElementById(id).textContent;
const href = (address) => new URL(address, document.baseURI).href;
const files = new Map(Object.entries(JSON.parse(embedded('raftglass-files'))).map(([name, text]) => [href(name), text]));
const { fetch: originalFetch, open: originalOpen } = window;

window.fetch = async (request, options) => {
  const text = files.get(href(request.url ?? request));
  return text === undefined ? originalFetch.call(window, request, options) : new Response(text);
};

// The speaker's window is a separate page, which is not embedded. Behave as if the browser had blocked it.
window.open = (address, ...rest) => String(address).startsWith('speaker.html') ? null : originalOpen.call(window, address, ...rest);

// Replaces the exports of `load.js`.
const BASE = '';
const load = async (options) => {
  await __wbg_init({ module_or_path: Uint8Array.from(atob(embedded('raftglass-module')), (c) => c.charCodeAt(0)) });
  for (const name of needs(options)) learn(name, files.get(href(name)));
  return { mount };
};
const cacheLater = () => {};
const keepKeys = () => () => {};
const lessonTitle = async () => undefined;
const poster = () => null;
const trouble = async (error) => ({ message: `Raftglass: ${error?.message ?? error}` });

// The puzzle page is not embedded.
addEventListener('click', (event) => {
  const link = event.target.closest?.('a[href^="puzzle.html"]');
  if (!link) return;
  event.preventDefault();
  alert(chinese
    ? '单文件版本无法编辑日志。请通过 Web 服务器打开 Raftglass，或运行：raftglass solve FILE'
    : 'The single-file version cannot edit logs. Open Raftglass from a web server, or run: raftglass solve FILE');
});

// The page about logs is not embedded.
addEventListener('click', (event) => {
  const link = event.target.closest?.('a[href="logs.html"]');
  if (!link) return;
  event.preventDefault();
  link.textContent = chinese
    ? '单文件版本无法读取日志。请通过 Web 服务器打开 Raftglass，或运行：raftglass logs FILE…'
    : 'The single-file version cannot read logs. Open Raftglass from a web server, or run: raftglass logs FILE…';
});
