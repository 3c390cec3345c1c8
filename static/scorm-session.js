// @ts-check
// A student's session with an LMS, as in the SCORM 1.2 Run-Time Environment.
//
// An LMS tells a window nothing about other windows, and gets nothing from a window that closes offline. So the browser
// keeps a backup of the student's latest result, and each new window takes the activity over from there.

/**
 * @typedef {object} Result
 * @property {number} score From 0 to 1.
 * @property {boolean} complete
 * @property {string} state It is empty if a challenge's run is too long even for a link.
 * @property {string | null} [link] The URL to hand in.
 * @property {boolean} [isAnswered] Whether the student has answered a question, which a score of 0 does not show.
 */

/** @typedef {'unscored' | 'saved' | 'final' | 'too-long' | 'offline' | 'failed' | 'elsewhere'} Status What the LMS has. */

/**
 * @typedef {object} Backup
 * @property {Result} [result]
 * @property {number[]} known The hashes of the states that the result continues, one of which the LMS should have.
 */

/**
 * Is called after each try to store a result, and when another window takes over.
 * @callback OnStatus
 * @param {Status} status
 * @param {Result} [result]
 * @returns {void}
 */

/**
 * The API adapter of the LMS. Calls return the strings `true` and `false`, or in some players booleans.
 * @typedef {object} Api
 * @property {(empty: '') => unknown} LMSInitialize
 * @property {(name: string) => unknown} LMSGetValue
 * @property {(name: string, value: string) => unknown} LMSSetValue
 * @property {(empty: '') => unknown} LMSCommit
 * @property {(empty: '') => unknown} LMSFinish
 */

/** The most characters in `cmi.suspend_data`. */
const STATE_LIMIT = 4096;
const MAX_SCORE = 100;
/** How long the server has to respond, and how long to wait before the next try, in milliseconds. */
const RETRY_TIME = 10_000;

/** @param {unknown} reply */
const succeeded = (reply) => String(reply) === 'true';

/**
 * Returns the 32-bit FNV-1a hash of a text.
 * @param {string} text
 */
export const hash = (text) => new TextEncoder().encode(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5) >>> 0;

/**
 * Finds the adapter in a window or its ancestors, or else in the window that opened them.
 * @param {Window | null} frame
 * @param {Set<Window>} searched Windows can be each other's opener.
 * @returns {Api | undefined}
 */
const findApi = (frame, searched = new Set()) => {
  if (!frame || searched.has(frame)) return undefined;
  searched.add(frame);
  try {
    const api = Reflect.get(frame, 'API');
    if (api?.LMSInitialize) return api;
  } catch { /* this window has another origin, but a later one might not */ }
  return findApi(frame.parent, searched) ?? findApi(frame.opener, searched);
};

/** Returns whether the server responds at all. `navigator.onLine` is also true in a network that leads nowhere. */
const isServerReachable = () => {
  const signal = AbortSignal.timeout?.(RETRY_TIME);
  return fetch(import.meta.url, { method: 'HEAD', cache: 'no-store', redirect: 'manual', signal }).then(() => true, () => false);
};

/**
 * Formats a duration as a `CMITimespan`, such as `0001:02:03`.
 * @param {number} milliseconds
 */
const timespan = (milliseconds) => {
  const seconds = Math.ceil(milliseconds / 1000);
  /** @type {(value: number, digits: number) => string} */
  const pad = (value, digits) => String(Math.floor(value)).padStart(digits, '0');
  return `${pad(seconds / 3600, 4)}:${pad((seconds / 60) % 60, 2)}:${pad(seconds % 60, 2)}`;
};

export class Session {
  #api;
  #onStatus;
  #startTime = performance.now();
  /** The key of the backup. It is empty if the LMS does not say who the student is. */
  #key;
  /** @type {Backup} */
  #backup;
  /** Whether the result in the backup has yet to be passed to the LMS. */
  #isUnsent;
  #isFinished = false;
  #isOffline = false;
  /** Moodle never resends a value whose commit failed, so a later successful commit proves nothing. */
  #hasFailed = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;

  /**
   * Starts a session that ends with the page. Returns `undefined` if there is no LMS, or if it rejects the session.
   * @param {OnStatus} onStatus
   * @param {unknown} activity Tells apart the packages that an LMS has served from one URL.
   */
  static start(onStatus, activity) {
    const api = findApi(window);
    return api && succeeded(api.LMSInitialize('')) ? new Session(api, onStatus, activity) : undefined;
  }

  /**
   * @param {Api} api
   * @param {OnStatus} onStatus
   * @param {unknown} activity
   */
  constructor(api, onStatus, activity) {
    this.#api = api;
    this.#onStatus = onStatus;
    this.studentId = this.#get('cmi.core.student_id');
    this.#key = this.studentId && `raftglass.scorm.1 ${JSON.stringify([this.studentId, location.pathname, activity])}`;
    const state = this.#get('cmi.suspend_data');
    // If the backup does not know the state of the LMS, the student went on in another browser or has a new attempt.
    const backup = this.#useStorage(() => JSON.parse(localStorage[this.#key]));
    this.#backup = backup?.known?.includes(hash(state)) ? backup : { known: [hash(state)] };
    this.#isUnsent = Boolean(this.#backup.result);
    /** The state to resume from, which is empty on the first visit. */
    this.state = this.#backup.result?.state || state;
    this.#saveBackup();

    addEventListener('storage', ({ key, newValue }) => {
      if (key !== this.#key || !newValue) return;
      this.#finish();
      onStatus('elsewhere');
    });
    addEventListener('online', () => this.#sendIfOnline());
    addEventListener('beforeunload', (event) => {
      if (this.#isOffline) event.preventDefault();
    });
    addEventListener('pagehide', () => {
      // What is sent only now might not arrive.
      if (!this.#isUnsent && !this.#hasFailed && !this.#isFinished) this.#useStorage(() => localStorage.removeItem(this.#key));
      this.#send();
      this.#finish();
      // The page can return from the back/forward cache, but a finished session cannot.
      addEventListener('pageshow', () => location.reload());
    });
  }

  /**
   * Stores a result now, or as soon as the server can be reached.
   * @param {Result} result
   */
  async record(result) {
    if (this.#isFinished) return;
    // A student can solve a challenge and then start it again before anything is sent.
    const { score = 0, complete = false, isAnswered = false } = this.#backup.result ?? {};
    this.#backup.result = {
      ...result,
      score: Math.max(score, result.score),
      complete: complete || result.complete,
      isAnswered: isAnswered || result.isAnswered,
    };
    this.#isUnsent = true;
    this.#saveBackup();
    await this.#sendIfOnline();
  }

  /** Without a connection, Moodle reports success and never sends those values again. So it must not get them yet. */
  async #sendIfOnline() {
    if (!this.#isUnsent) return;
    const isReachable = await isServerReachable();
    clearTimeout(this.#retry);
    if (isReachable) {
      this.#send(true);
    } else if (this.#isUnsent) {
      this.#isOffline = true;
      this.#onStatus('offline', this.#backup.result);
      this.#retry = setTimeout(() => this.#sendIfOnline(), RETRY_TIME);
    }
  }

  #send(isReachable = false) {
    const { result, known } = this.#backup;
    if (!result || !this.#isUnsent) return;
    this.#isUnsent = false;
    this.#isOffline = false;
    this.#onStatus(this.#store(result), result);
    // Once the LMS has a state, it has none again only in a new attempt.
    const hasState = isReachable && !this.#hasFailed;
    this.#backup.known = [...known, hash(result.state)].filter((it) => !hasState || it !== hash(''));
    this.#saveBackup();
  }

  #finish() {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#isUnsent = false;
    this.#isOffline = false;
    this.#commit({});
    this.#api.LMSFinish('');
  }

  /** The time of the window makes the value a new one, because other windows hear only of changes. */
  #saveBackup() {
    this.#useStorage(() => localStorage.setItem(this.#key, JSON.stringify({ ...this.#backup, window: performance.timeOrigin })));
  }

  /**
   * Returns the result of `use`, or nothing if the storage is blocked or full, or lacks the backup.
   * @template T
   * @param {() => T} use
   */
  #useStorage(use) {
    try {
      return this.#key ? use() : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * If the state is too long, the last state that fitted stays, and with it the student's card. Resuming from there must
   * not take back a score or a completion, so neither is ever lowered.
   * @param {Result} result
   * @returns {Status}
   */
  #store({ score, complete, state, isAnswered }) {
    const recorded = this.#get('cmi.core.score.raw');
    // An LMS with a mastery score replaces `completed` with `passed` or `failed`.
    const isComplete = complete || ['completed', 'passed', 'failed'].includes(this.#get('cmi.core.lesson_status'));
    const hasScore = isAnswered || score > 0 || isComplete || recorded !== '';
    const fits = state !== '' && state.length <= STATE_LIMIT;
    if (hasScore) {
      // The range is optional in SCORM 1.2, so an LMS that rejects it has not failed.
      this.#api.LMSSetValue('cmi.core.score.min', '0');
      this.#api.LMSSetValue('cmi.core.score.max', String(MAX_SCORE));
    }
    this.#commit({
      ...(hasScore && { 'cmi.core.score.raw': Math.max(Number(recorded) || 0, Number((score * MAX_SCORE).toFixed(2))) }),
      'cmi.core.lesson_status': isComplete ? 'completed' : 'incomplete',
      ...(fits && { 'cmi.suspend_data': state }),
    });
    if (this.#hasFailed) return 'failed';
    if (!fits) return 'too-long';
    if (isComplete) return 'final';
    return hasScore ? 'saved' : 'unscored';
  }

  /** @param {Record<string, string | number>} values */
  #commit(values) {
    // These cannot wait for `pagehide`, where browsers block the synchronous requests of many players.
    const session = { 'cmi.core.exit': 'suspend', 'cmi.core.session_time': timespan(performance.now() - this.#startTime) };
    const replies = Object.entries({ ...values, ...session }).map(([name, value]) => this.#api.LMSSetValue(name, String(value)));
    replies.push(this.#api.LMSCommit(''));
    this.#hasFailed ||= !replies.every(succeeded);
  }

  /** @param {string} name */
  #get(name) {
    return String(this.#api.LMSGetValue(name) ?? '');
  }
}
