// @ts-check
// A SCORM 1.2 player around scorm-again. Its gradebook keeps only what was committed, as a server would.
// Like Moodle, it sends only changed values, and reports success even if they are lost on the way.
import { Student, until } from './student.js';

/** scorm-again accepts longer values than SCORM 1.2 does. */
const SUSPEND_DATA_LIMIT = 4096;

const Scorm12API = Reflect.get(window, 'Scorm12API');

/** @type {Record<string, any>} The committed `cmi` of each student. */
const gradebook = {};

/** While `isDown`, commits are lost even though the browser is online. */
const network = { isDown: false };

/** @type {Set<string>} The optional elements that the player rejects. */
const unsupported = new Set();

/**
 * Copies the values of `now` that differ from those of `before` into `record`.
 * @param {any} record
 * @param {any} before
 * @param {any} now
 */
const copyChanges = (record, before, now) => {
  for (const [name, value] of Object.entries(now)) {
    if (typeof value === 'object') copyChanges(record[name] ??= {}, before[name] ?? {}, value);
    else if (value !== before[name]) record[name] = value;
  }
};

/** @param {string} id */
const startRuntime = (id) => {
  const api = new Scorm12API({ logLevel: 5 });
  const { suspend_data = '', core: { score, lesson_status } = { score: {}, lesson_status: 'not attempted' } } = gradebook[id] ?? {};
  api.loadFromJSON({ cmi: { suspend_data, core: { student_id: id, score, lesson_status } } });
  let sent = api.renderCMIToJSONObject().cmi;
  gradebook[id] = structuredClone(sent);
  api.on('LMSCommit', () => {
    const { cmi } = api.renderCMIToJSONObject();
    if (navigator.onLine && !network.isDown) copyChanges(gradebook[id], sent, cmi);
    sent = cmi;
  });
  // The tests fail on every error in the console.
  api.on('LMSSetValue', (/** @type {string} */ name, /** @type {string} */ value) => {
    if (api.lastErrorCode !== '0') console.error(`${name}: the runtime rejects ${value}`);
    if (name === 'cmi.suspend_data' && value.length > SUSPEND_DATA_LIMIT) console.error(`${name}: ${value.length} characters`);
  });
  const setValue = api.LMSSetValue;
  api.LMSSetValue = (/** @type {string} */ name, /** @type {string} */ value) =>
    (unsupported.has(name) ? 'false' : setValue.call(api, name, value));
  return Object.assign(window, { API: api }).API;
};

/**
 * @param {Window} place
 * @param {string} src
 */
const addFrame = (place, src) => {
  const frame = Object.assign(place.document.createElement('iframe'), { src, title: 'Activity' });
  frame.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; border: 0';
  place.document.body.append(frame);
  return /** @type {Window} */ (frame.contentWindow);
};

/**
 * Opens a package for a student, in a frame of a frame or of a pop-up. `close` returns the student's record.
 * @param {string} url
 * @param {string} id
 */
const launch = async (url, id, { popUp = false } = {}) => {
  const api = startRuntime(id);
  const player = /** @type {Window} */ (popUp ? open('', '', 'width=1200,height=800') : addFrame(window, 'about:blank'));
  const content = addFrame(player, url);
  await until(() => content.document.querySelector('[data-name=lesson], .title-slide, .puzzle'));
  const close = async () => {
    content.location.replace('about:blank');
    await until(() => api.isTerminated());
    if (popUp) player.close();
    else player.frameElement?.remove();
    const { core, suspend_data } = gradebook[id];
    return { ...core.score, status: core.lesson_status, exit: core.exit, time: core.session_time, state: suspend_data };
  };
  /** @param {string} status */
  const expectNote = (status) => until(() => content.document.querySelector(`.scorm-note[data-status=${status}]`));
  return Object.assign(new Student(content.document), { close, expectNote });
};

Object.assign(window, { launch, startRuntime, gradebook, network, unsupported, until });
