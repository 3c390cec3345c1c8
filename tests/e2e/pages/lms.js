// @ts-check
// A SCORM 1.2 player around scorm-again. Its gradebook keeps only what was committed, as a server would.
import { Student, until } from './student.js';

/** scorm-again accepts longer values than SCORM 1.2 does. */
const SUSPEND_DATA_LIMIT = 4096;

const Scorm12API = Reflect.get(window, 'Scorm12API');

/** @type {Record<string, any>} The committed `cmi` of each student. */
const gradebook = {};

/** @param {string} id */
const startRuntime = (id) => {
  const api = new Scorm12API({ logLevel: 5 });
  const { suspend_data = '', core: { score, lesson_status } = { score: {}, lesson_status: 'not attempted' } } = gradebook[id] ?? {};
  api.loadFromJSON({ cmi: { suspend_data, core: { student_id: id, score, lesson_status } } });
  api.on('LMSCommit', () => { gradebook[id] = api.renderCMIToJSONObject().cmi; });
  // The tests fail on every error in the console.
  api.on('LMSSetValue', (/** @type {string} */ name, /** @type {string} */ value) => {
    if (api.lastErrorCode !== '0') console.error(`${name}: the runtime rejects ${value}`);
    if (name === 'cmi.suspend_data' && value.length > SUSPEND_DATA_LIMIT) console.error(`${name}: ${value.length} characters`);
  });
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
  await until(() => content.document.querySelector('[data-name=lesson], .puzzle'));
  const close = async () => {
    content.location.replace('about:blank');
    await until(() => api.isTerminated());
    if (popUp) player.close();
    else player.frameElement?.remove();
    const { core, suspend_data } = gradebook[id];
    return { ...core.score, status: core.lesson_status, exit: core.exit, state: suspend_data };
  };
  return Object.assign(new Student(content.document), { close });
};

Object.assign(window, { launch, startRuntime, gradebook, until });
