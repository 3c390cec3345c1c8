// @ts-check
// The messages that an iframe exchanges with its parent page: our own, SPLICE and `lti.frameResize`.
// See docs/embedding.md.

/** @typedef {import('./raft-glass.d.ts').ActivityResult} ActivityResult */

/** How long results wait for the parent's saved state, in milliseconds. SPLICE allows a parent not to reply. */
const STATE_TIMEOUT = 5_000;
/** The most characters in a saved state. */
const STATE_LIMIT = 1_000_000;

/** The only origin that can control this page and receive its results. */
const origin = (() => {
  try {
    return new URL(new URLSearchParams(location.search).get('origin') ?? location.origin).origin;
  } catch {
    return location.origin;
  }
})();

/**
 * @param {object} message
 * @param {string} to
 */
const send = (message, to) => {
  // A sandboxed frame has the origin "null", which is not a valid target.
  if (parent !== window && to !== 'null') parent.postMessage(message, to);
};

/**
 * Sends a message in the format of LTI, which SPLICE shares, and returns its ID.
 * @param {string} subject
 * @param {object} fields
 */
const sendSubject = (subject, fields = {}, to = origin) => {
  // `crypto.randomUUID` needs HTTPS.
  const id = crypto.getRandomValues(new Uint32Array(4)).join('-');
  send({ subject, message_id: id, ...fields }, to);
  return id;
};

/**
 * Sends one of our own messages.
 * @param {object} message
 */
export const post = (message, to = origin) => send({ raftglass: 1, ...message }, to);

/**
 * Calls `listener` with the data of each message from the parent, if the parent has the expected origin.
 * @param {(data: any) => void} listener
 */
export const listen = (listener) => addEventListener('message', (event) => {
  if (parent !== window && event.source === parent && event.origin === origin) listener(event.data);
});

/**
 * Reports the height of the content in px. It reveals nothing, so every parent gets it.
 * @param {number} height
 */
export const reportHeight = (height) => {
  post({ type: 'resize', height }, '*');
  sendSubject('lti.frameResize', { height }, '*');
};

/**
 * Asks the parent for the saved state, and returns the function that reports a result. The activity starts without
 * waiting, and `restore` gets the state if the parent replies.
 * @param {(state: string) => void} restore
 * @returns {(result: ActivityResult) => void}
 */
export const connectResults = (restore) => {
  const request = sendSubject('SPLICE.getState');
  let isWaiting = true;
  let canRestore = true;
  /** An activity reports a result when it opens. Sending that one could replace a saved score with 0. */
  let isOpening = true;
  /** @type {ActivityResult | undefined} */
  let unsent;

  const flush = () => {
    if (isWaiting || !unsent) return;
    sendSubject('SPLICE.reportScoreAndState', { score: unsent.score, state: { raftglass: unsent.state } });
    unsent = undefined;
    canRestore = false;
  };
  const stopWaiting = () => {
    isWaiting = false;
    flush();
  };
  setTimeout(stopWaiting, STATE_TIMEOUT);

  listen((data) => {
    if (!canRestore || data?.subject !== 'SPLICE.getState.response' || data.message_id !== request) return;
    canRestore = false;
    const saved = data.state?.raftglass;
    const state = typeof saved === 'string' && saved.length <= STATE_LIMIT ? saved : '';
    // Saved answers came first, so they replace any that were given meanwhile.
    if (state) {
      unsent = undefined;
      isOpening = true;
    }
    if (!unsent) restore(state);
    stopWaiting();
  });

  return (result) => {
    post({ type: 'event', name: 'result', detail: result });
    if (!isOpening) unsent = result;
    isOpening = false;
    flush();
  };
};
