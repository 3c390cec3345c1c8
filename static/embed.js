// The element in a frame. Query parameters become its attributes. The host page can control it by messages if it has the origin
// in the parameter `origin`, which defaults to the origin of the frame's URL. See docs/embedding.md.
import { connectResults, listen, post, reportHeight } from './host-page.js';
import { NAMES } from './raft-glass.js';

const query = new URLSearchParams(location.search);
const element = document.createElement('raft-glass');
element.setAttribute('loading', 'eager');
const extra = {};
for (const [name, value] of query) {
  if (NAMES.includes(name)) element.setAttribute(name, value);
  else if (name === 'title') element.append(Object.assign(document.createElement('a'), { textContent: value }));
  else if (name !== 'origin' && name !== 'loading') extra[name] = value;
}
if (location.hash.length > 1) element.setAttribute('link', location.hash);
element.extra = extra;
document.documentElement.lang = (query.get('locale') ?? navigator.language).startsWith('zh') ? 'zh-CN' : 'en';
// The element takes its theme from the colour of the text around it. A page of another origin does not tell its own.
if (window.frameElement) document.documentElement.style.color = getComputedStyle(window.frameElement).color;
document.querySelector('.raftglass-title')?.remove();
document.body.append(element);

for (const name of ['ready', 'step', 'answer', 'goal', 'violation', 'error']) {
  element.addEventListener(`raftglass-${name}`, ({ detail }) => post({ type: 'event', name, detail }));
}
element.addEventListener('raftglass-resize', ({ detail }) => reportHeight(detail.height));
const report = connectResults((state) => {
  if (state || !element.hasAttribute('state')) element.setAttribute('state', state);
});
element.addEventListener('raftglass-result', ({ detail }) => report(detail));

const api = element.glass(1);
// A host page that echoes messages must not start an endless exchange of replies.
const isCall = (data) =>
  typeof data?.raftglass === 'number' && ['string', 'number'].includes(typeof data.id) && data.type !== 'reply';
const call = ({ raftglass: version, type, args }) => {
  if (version !== 1) return element.glass(version).ready;
  if (type === 'ready') return api.ready;
  const calls = Object.keys(api).filter((name) => name !== 'version');
  if (calls.includes(type)) return api[type](Array.isArray(args) ? args[0] : undefined);
  const found = typeof type === 'string' ? type.slice(0, 40) : 'no name';
  return { ok: false, error: { code: 'call-unknown', message: `type: expected one of ${calls.join(', ')}, found ${found}` } };
};
listen(async (data) => {
  if (isCall(data)) post({ id: data.id, type: 'reply', ...await call(data) });
});
