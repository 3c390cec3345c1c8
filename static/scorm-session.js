// @ts-check
// A student's session with an LMS, as in the SCORM 1.2 Run-Time Environment.

/** @typedef {import('./raft-glass.d.ts').ActivityResult} ActivityResult */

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

export class Session {
  #api;

  /** Starts a session that ends with the page. Returns `undefined` if there is no LMS, or if it rejects the session. */
  static start() {
    const api = findApi(window);
    if (!api || !succeeded(api.LMSInitialize(''))) return undefined;
    addEventListener('pagehide', () => {
      api.LMSFinish('');
      // The page can return from the back/forward cache, but a finished session cannot.
      addEventListener('pageshow', () => location.reload());
    });
    return new Session(api);
  }

  /** @param {Api} api */
  constructor(api) {
    this.#api = api;
  }

  get studentId() {
    return this.#get('cmi.core.student_id');
  }

  /** The state to resume from, which is empty on the first visit. */
  get state() {
    return this.#get('cmi.suspend_data');
  }

  /**
   * Stores a result. If its state is too long, the last state that fitted stays, and with it the student's card.
   * Resuming from there must not take back a score or a completion, so neither is ever lowered.
   * @param {ActivityResult} result
   * @returns {'saved' | 'too-long' | 'failed'}
   */
  record({ score, complete, state }) {
    const recorded = Number(this.#get('cmi.core.score.raw')) || 0;
    const status = this.#get('cmi.core.lesson_status');
    const fits = state.length <= STATE_LIMIT;
    const values = {
      'cmi.core.score.min': 0,
      'cmi.core.score.max': MAX_SCORE,
      'cmi.core.score.raw': Math.max(recorded, Number((score * MAX_SCORE).toFixed(2))),
      // An LMS with a mastery score replaces `completed` with `passed` or `failed`.
      'cmi.core.lesson_status': complete || ['completed', 'passed', 'failed'].includes(status) ? 'completed' : 'incomplete',
      // This cannot wait for `pagehide`, where browsers block the synchronous requests of many players.
      'cmi.core.exit': 'suspend',
      ...(fits && { 'cmi.suspend_data': state }),
    };
    const replies = Object.entries(values).map(([name, value]) => this.#api.LMSSetValue(name, String(value)));
    replies.push(this.#api.LMSCommit(''));
    if (!replies.every(succeeded)) return 'failed';
    return fits ? 'saved' : 'too-long';
  }

  /** @param {string} name */
  #get(name) {
    return String(this.#api.LMSGetValue(name) ?? '');
  }
}
