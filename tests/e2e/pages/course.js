// Helpers for the tests: records events, key presses and messages, and adds elements.
window.events = [];
for (const name of ['ready', 'step', 'answer', 'goal', 'violation', 'error']) {
  document.addEventListener(`raftglass-${name}`, (event) => events.push([name, event.detail, event.target.id]));
}
window.keys = [];
addEventListener('keydown', (event) => keys.push(event.key));
window.messages = [];
addEventListener('message', (event) => event.data?.raftglass === 1 && messages.push(event.data));

window.put = (tag, attributes, place = document.getElementById('place')) => {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  place.append(element);
  return element;
};
let calls = 0;
// Calls a frame, and resolves to its reply.
window.ask = (frame, type, ...args) => new Promise((resolve) => {
  const id = `call-${calls += 1}`;
  const onReply = (event) => {
    if (event.source !== frame.contentWindow || event.data?.id !== id) return;
    removeEventListener('message', onReply);
    resolve(event.data);
  };
  addEventListener('message', onReply);
  frame.contentWindow.postMessage({ raftglass: 1, id, type, args }, '*');
});
