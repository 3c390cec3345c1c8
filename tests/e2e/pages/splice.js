// @ts-check
// A learning system, written from the "SPLICE iframe Protocol: Specification". It knows nothing about Raftglass.
import { Student, until } from './student.js';

const system = {
  /** @type {{ score?: number, state: unknown }} */
  record: { state: null },
  /** @type {any[]} */
  messages: [],
  /** The reply to `SPLICE.getState` waits for this promise. */
  database: Promise.resolve(),
};

addEventListener('message', async ({ source, data }) => {
  const frame = document.querySelector('iframe');
  if (!frame || source !== frame.contentWindow) return;
  system.messages.push(data);
  if (data.subject === 'lti.frameResize') frame.height = data.height;
  if (data.subject === 'SPLICE.reportScoreAndState') system.record = { score: data.score, state: JSON.parse(JSON.stringify(data.state)) };
  if (data.subject === 'SPLICE.getState') {
    await system.database;
    source?.postMessage({ subject: 'SPLICE.getState.response', message_id: data.message_id, state: system.record.state }, { targetOrigin: '*' });
  }
});

/**
 * Replaces the activity.
 * @param {string} src
 */
const show = (src) => {
  const frame = Object.assign(document.createElement('iframe'), { src, title: 'Activity', width: '700', height: '200' });
  document.body.replaceChildren(frame);
  return frame;
};

/**
 * Shows an activity of this origin, and returns a student in front of it.
 * @param {string} src
 */
const visit = async (src) => {
  const frame = show(src);
  const root = () => frame.contentDocument?.querySelector('raft-glass')?.shadowRoot ?? frame.contentDocument;
  await until(() => root()?.querySelector('[data-name=lesson], .puzzle'));
  return new Student(/** @type {Document | ShadowRoot} */ (root()));
};

Object.assign(window, { system, show, visit, until });
