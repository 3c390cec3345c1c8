// @ts-check
// A student's session with an LMS, as in the SCORM 1.2 Run-Time Environment.

/**
 * @typedef {object} Result
 * @property {number} score From 0 to 1.
 * @property {boolean} complete
 * @property {string} state It is empty if a challenge's run is too long even for a link.
 * @property {string | null} [link] The URL to hand in.
 * @property {boolean} [isAnswered] Whether the student has answered a question, which a score of 0 does not show.
 */

/** @typedef {'unscored' | 'saved' | 'final' | 'too-long' | 'offline' | 'failed'} Status What the LMS has. */

/**
 * Is called after each try to store a result.
 * @callback OnStatus
 * @param {Status} status
 * @param {Result} result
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
  /** @type {Result | undefined} The latest result, until it is passed to the LMS. */
  #unsent;
  #isOffline = false;
  /** Moodle never resends a value whose commit failed, so a later successful commit proves nothing. */
  #hasFailed = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;

  /**
   * Starts a session that ends with the page. Returns `undefined` if there is no LMS, or if it rejects the session.
   * @param {OnStatus} onStatus
   */
  static start(onStatus) {
    const api = findApi(window);
    return api && succeeded(api.LMSInitialize('')) ? new Session(api, onStatus) : undefined;
  }

  /**
   * @param {Api} api
   * @param {OnStatus} onStatus
   */
  constructor(api, onStatus) {
    this.#api = api;
    this.#onStatus = onStatus;
    addEventListener('online', () => this.#sendIfOnline());
    addEventListener('beforeunload', (event) => {
      if (this.#isOffline) event.preventDefault();
    });
    addEventListener('pagehide', () => {
      this.#send();
      this.#commit({});
      api.LMSFinish('');
      // The page can return from the back/forward cache, but a finished session cannot.
      addEventListener('pageshow', () => location.reload());
    });
  }

  get studentId() {
    return this.#get('cmi.core.student_id');
  }

  /** The state to resume from, which is empty on the first visit. */
  get state() {
    return this.#get('cmi.suspend_data');
  }

  /**
   * Stores a result now, or as soon as the server can be reached.
   * @param {Result} result
   */
  record(result) {
    // A student can solve a challenge and then start it again before anything is sent.
    const { score = 0, complete = false } = this.#unsent ?? {};
    this.#unsent = { ...result, score: Math.max(score, result.score), complete: complete || result.complete };
    return this.#sendIfOnline();
  }

  /** Without a connection, Moodle reports success and never sends those values again. So it must not get them yet. */
  async #sendIfOnline() {
    if (!this.#unsent) return;
    const isReachable = await isServerReachable();
    clearTimeout(this.#retry);
    if (isReachable) {
      this.#send();
    } else if (this.#unsent) {
      this.#isOffline = true;
      this.#onStatus('offline', this.#unsent);
      this.#retry = setTimeout(() => this.#sendIfOnline(), RETRY_TIME);
    }
  }

  #send() {
    const result = this.#unsent;
    this.#unsent = undefined;
    this.#isOffline = false;
    if (result) this.#onStatus(this.#store(result), result);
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
