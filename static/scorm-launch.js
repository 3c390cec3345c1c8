// @ts-check
// Starts the activity of a SCORM package, and records its results. Only the launch page of a package describes an
// activity, so this script does nothing on other pages.
import { BASE, load, loadPuzzleModule, trouble } from './load.js';
import { Session, hash } from './scorm-session.js';

/** @typedef {import('./scorm-package.js').Activity} Activity */
/** @typedef {import('./scorm-session.js').Result} Result */

/** The notes above the activity, in English and Chinese. */
const NOTES = {
  connecting: ['Connecting to your course…', '正在连接课程……'],
  unscored: ['Your course has no score for you yet.', '课程中还没有你的成绩。'],
  saved: ['Your course has saved your score so far.', '课程已保存你目前的成绩。'],
  final: ['Your course has saved your final score.', '课程已保存你的最终成绩。'],
  offline: [
    'You are offline, so your course does not have your latest work. Keep this page open until you are online again.',
    '网络已断开，课程尚未收到你最近的作答。请保持此页面打开，直到网络恢复。',
  ],
  elsewhere: [
    'This activity is now open in another window. Continue there, or open this activity from the course again.',
    '此活动已在另一个窗口中打开。请在那里继续，或从课程中重新打开此活动。',
  ],
  'no-lms': [
    'Your score is not recorded, because this page is not connected to a learning management system. Open it from your course.',
    '此页面未连接到学习管理系统，因此不会记录你的成绩。请从课程中打开。',
  ],
  failed: [
    'Your course did not save all of your work. Check your connection, then open this activity from the course again.',
    '课程未能保存你的全部作答。请检查网络连接，然后从课程中重新打开此活动。',
  ],
  'too-long': [
    'This run is too long to save, but your course still gets your score. If you leave, you will resume from an earlier step.',
    '这次运行太长，无法保存，但课程仍会记录你的成绩。离开后将从较早的一步继续。',
  ],
};

/** The link to work that the course does not have. */
const WORK_LINK = ['Keep this link to your latest work.', '请保存这个链接，其中有你最新的作答。'];

/** Seeds are short enough to read aloud, and too short to identify a student. */
const SEEDS = 100_000;

/**
 * Returns the options for a student. The seed also depends on the activity, so that next week's package has new tasks.
 * @param {Activity} activity
 * @param {string | undefined} studentId
 */
const optionsFor = ({ options, seeded }, studentId) =>
  (seeded && studentId ? { ...options, [seeded]: (hash(JSON.stringify([studentId, options])) % SEEDS) + 1 } : options);

/**
 * Returns the URL that opens a result in the package's full app, unless the run is too long for a link.
 * @param {Result} result
 */
const urlOf = ({ link, state }) => link ?? (state.startsWith('#r1.') ? new URL(`../index.html${state}`, BASE).href : undefined);

/**
 * Shows an activity of one kind.
 * @callback Show
 * @param {HTMLElement} root
 * @param {Activity} activity
 * @param {string} state
 * @param {(result: Result) => void} onResult
 * @param {() => void} onNoResult Is called if the activity opens with nothing to record, as on a lecturer's own slide.
 * @returns {Promise<void>}
 */

/** @type {Show} */
const showExercise = async (root, { options, locale }, state, onResult) => {
  const { mount } = await loadPuzzleModule();
  const parameters = Object.entries(options).map(([name, value]) => `${name}=${value}`);
  history.replaceState(null, '', `?embed&locale=${locale}#${parameters.join('&')}`);
  mount(root, state, onResult);
};

/** @type {Show} */
const showRun = async (root, { title, options, locale, seeded }, state, onResult, onNoResult) => {
  // `home` selects the layout of an embed. A challenge is open-ended, so it gets the tabs and panels of the full app.
  const layout = seeded === 'seed' ? {} : { home: new URL('../index.html', BASE).href };
  const all = { ...options, ...layout, locale, state, keys: 'inside' };
  const { mount } = await load(all);
  root.replaceChildren();
  let isAnswered = false;
  let hasResult = false;
  /** @type {(name: string, detail: Result & { lesson?: string }) => void} */
  const onEvent = (name, detail) => {
    // Predict asks about a free run, which is not part of the activity.
    isAnswered ||= name === 'answer' && detail.lesson !== 'predict';
    hasResult ||= name === 'result';
    // The first result directly follows this event.
    if (name === 'ready') queueMicrotask(() => hasResult || onNoResult());
    if (name === 'result') onResult({ ...detail, isAnswered });
  };
  mount(root, all, onEvent);
  // An embed leaves the main heading to its host page.
  if ('home' in layout) root.prepend(Object.assign(document.createElement('h1'), { className: 'scorm-title', textContent: title }));
};

/** If less than this many CSS pixels of the frame are in view, the student has to scroll in any case. */
const MIN_HEIGHT = 440;

/**
 * Limits the page to the part of its frame that is in view before the student scrolls. Moodle's frame is almost as
 * high as the window but starts below the course's header, which would hide the buttons at the bottom.
 */
const fitToWindow = () => {
  // This is null in a window of its own, and in a frame of another origin.
  const frame = window.frameElement;
  if (!frame) return;
  const fit = () => {
    const visible = parent.innerHeight - frame.getBoundingClientRect().top - parent.scrollY;
    document.body.style.maxHeight = visible < MIN_HEIGHT ? '' : `${visible}px`;
  };
  fit();
  addEventListener('resize', fit);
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
  fitToWindow();
  const language = isChinese ? 1 : 0;
  const workLink = Object.assign(document.createElement('a'), { target: '_blank', textContent: WORK_LINK[language] });
  /**
   * @param {keyof typeof NOTES} name
   * @param {Result} [result]
   */
  const showNote = (name, result) => {
    // A screen reader would repeat the note after every answer.
    if (note.dataset.status !== name) note.textContent = NOTES[name][language];
    note.dataset.status = name;
    note.hidden = false;
    if (name === 'elsewhere') root.remove();
    const url = result && ['too-long', 'failed'].includes(name) ? urlOf(result) : undefined;
    if (url) workLink.href = url;
    if (!url) workLink.remove();
    else if (!workLink.isConnected) note.append(workLink);
  };

  const session = Session.start(showNote, activity.options);
  showNote(session ? 'connecting' : 'no-lms');
  const show = activity.seeded === 'exercise' ? showExercise : showRun;
  const options = optionsFor(activity, session?.studentId);
  try {
    await show(root, { ...activity, options }, session?.state ?? '', (result) => session?.record(result), () => { note.hidden = true; });
  } catch (error) {
    note.dataset.status = 'failed';
    note.textContent = (await trouble(error, isChinese)).message;
    root.replaceChildren();
    throw error;
  }
};

/** The parameters with which a link selects a run. An LMS can add other parameters to the URL of the launch page. */
const RUN_PARAMETERS = ['lesson', 'path', 'scenario', 'src', 'link', 'practice', 'nodes'];

const root = document.getElementById('app');
const description = document.querySelector('meta[name=activity]')?.getAttribute('content');
if (root && description) {
  /** @type {Activity} */
  const activity = JSON.parse(description);
  const query = new URLSearchParams(location.search);
  // Links to lessons and results lead to the page that shows them, but only the full app can open them.
  if (location.hash.startsWith('#r1.') || RUN_PARAMETERS.some((name) => query.has(name))) {
    if (!query.has('locale')) query.set('locale', activity.locale);
    location.replace(`index.html?${query}${location.hash}`);
  } else {
    await launch(root, activity);
  }
}
