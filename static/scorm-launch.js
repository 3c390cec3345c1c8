// @ts-check
// Starts the activity of a SCORM package, and records its results. Only the launch page of a package describes an
// activity, so this script does nothing on other pages.
import { BASE, load, loadPuzzleModule, trouble } from './load.js';
import { Session } from './scorm-session.js';

/** @typedef {import('./scorm-package.js').Activity} Activity */
/** @typedef {import('./raft-glass.d.ts').ActivityResult} ActivityResult */

/** The notes above the activity, in English and Chinese. */
const NOTES = {
  saved: ['', ''],
  'no-lms': [
    'Your score is not recorded, because this page is not connected to a learning management system. Open it from your course.',
    '此页面未连接到学习管理系统，因此不会记录你的成绩。请从课程中打开。',
  ],
  failed: [
    'Your course did not save your latest answer. Check your connection, then open this activity from the course again.',
    '课程未能保存你最近的作答。请检查网络连接，然后从课程中重新打开此活动。',
  ],
  left: [
    'This is not the assigned activity, so nothing more is recorded. Open the activity from your course again.',
    '这不是布置给你的活动，因此不再记录成绩。请从课程中重新打开该活动。',
  ],
  'too-long': [
    'Your score is recorded, but this run is too long to save. If you leave, you will resume from an earlier step.',
    '你的成绩已记录，但这次运行太长，无法保存。离开后将从较早的一步继续。',
  ],
};

/** Seeds are short enough to read aloud, and too short to identify a student. */
const SEEDS = 100_000;

/**
 * Returns a seed from 1 to `SEEDS`, using the 32-bit FNV-1a hash.
 * @param {string} text
 */
const seedFrom = (text) => {
  const hash = new TextEncoder().encode(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5);
  return ((hash >>> 0) % SEEDS) + 1;
};

/**
 * Returns the options for a student. The seed also depends on the activity, so that next week's package has new tasks.
 * @param {Activity} activity
 * @param {string | undefined} studentId
 */
const optionsFor = ({ options, seeded }, studentId) =>
  (seeded && studentId ? { ...options, [seeded]: seedFrom(JSON.stringify([studentId, options])) } : options);

/**
 * Shows an activity of one kind.
 * @callback Show
 * @param {HTMLElement} root
 * @param {Activity} activity
 * @param {string} state
 * @param {{ onResult: (result: ActivityResult) => void, onLeave: () => void }} listeners
 * @returns {Promise<void>}
 */

/** @type {Show} */
const showExercise = async (root, { options, locale }, state, { onResult }) => {
  const { mount } = await loadPuzzleModule();
  const parameters = Object.entries(options).map(([name, value]) => `${name}=${value}`);
  history.replaceState(null, '', `?embed&locale=${locale}#${parameters.join('&')}`);
  mount(root, state, onResult);
};

/** @type {Show} */
const showRun = async (root, { title, options, locale, seeded }, state, { onResult, onLeave }) => {
  // `home` selects the layout of an embed. A challenge can need the panel for links and partitions, which embeds lack.
  const layout = seeded === 'seed' ? {} : { home: new URL('../index.html', BASE).href };
  const all = { ...options, ...layout, locale, state, keys: 'inside' };
  const { mount } = await load(all);
  root.replaceChildren();
  // A path has several lessons, but its layout has no way to another activity except a dropped file.
  root.addEventListener('drop', (event) => {
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
  const lessons = new Set();
  /** @type {(name: string, detail: ActivityResult) => Promise<void>} */
  const onEvent = async (name, detail) => {
    if (name !== 'result') return;
    await undefined; // the app cannot be called from its own event
    lessons.add((await app.call('state')).value.lesson);
    // Coming back does not help, because the app has forgotten the first answers by then.
    if (lessons.size > 1 && !('path' in options)) onLeave();
    else onResult(detail);
  };
  const app = mount(root, all, onEvent);
  // An embed leaves the main heading to its host page.
  if ('home' in layout) root.prepend(Object.assign(document.createElement('h1'), { className: 'scorm-title', textContent: title }));
};

/**
 * @param {HTMLElement} root
 * @param {Activity} activity
 */
const launch = async (root, activity) => {
  const isChinese = activity.locale.startsWith('zh');
  document.documentElement.lang = activity.locale;
  document.documentElement.classList.add('scorm');
  document.title = activity.title;
  const note = document.createElement('p');
  note.className = 'scorm-note';
  note.setAttribute('role', 'status');
  root.before(note);
  /** @param {keyof NOTES} name */
  const showNote = (name) => {
    const text = NOTES[name][isChinese ? 1 : 0];
    // A screen reader would repeat the note after every answer.
    if (note.textContent !== text) note.textContent = text;
  };

  const session = Session.start();
  if (!session) showNote('no-lms');
  const show = activity.seeded === 'exercise' ? showExercise : showRun;
  const options = optionsFor(activity, session?.studentId);
  try {
    await show(root, { ...activity, options }, session?.state ?? '', {
      onResult: (result) => session && showNote(session.record(result)),
      onLeave: () => showNote('left'),
    });
  } catch (error) {
    note.textContent = (await trouble(error, isChinese)).message;
    root.replaceChildren();
    throw error;
  }
};

const root = document.getElementById('app');
const activity = document.querySelector('meta[name=activity]')?.getAttribute('content');
if (root && activity) {
  // A challenge's links lead to the page that shows it, but only the full app can open them.
  if (location.hash.startsWith('#r1.')) location.replace(`index.html${location.search}${location.hash}`);
  else await launch(root, JSON.parse(activity));
}
