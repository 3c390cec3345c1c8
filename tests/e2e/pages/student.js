// @ts-check
// Works through lesson cards and practice sets. It runs in the page, because a round trip per click would be slow.

/** How long `until` waits, in milliseconds. */
const TIMEOUT = 15_000;

const tick = () => new Promise((resolve) => { setTimeout(resolve, 5); });

/**
 * Waits until `condition` returns a truthy value, and returns that value.
 * @template T
 * @param {() => T} condition
 * @param {() => string} [describe] Says what was awaited, if the wait fails.
 */
export const until = async (condition, describe = () => `${condition}`) => {
  for (const start = Date.now(); Date.now() - start < TIMEOUT; await tick()) {
    const value = condition();
    if (value) return value;
  }
  throw new Error(`never true: ${describe()}`);
};

export class Student {
  /** @param {Document | ShadowRoot} root */
  constructor(root) {
    this.root = root;
  }

  /**
   * @param {string} name
   * @returns {HTMLElement | null}
   */
  find(name) {
    return this.root.querySelector(`[data-name=${name}]`);
  }

  /** @param {string} name */
  text(name) {
    return this.find(name)?.textContent ?? '';
  }

  /** @param {string} css */
  async click(css) {
    const describe = () => `${css} is on the card “${this.text('lesson')}”`;
    /** @type {HTMLElement} */ (await until(() => this.root.querySelector(css), describe)).click();
    await tick();
  }

  isOnLastCard() {
    const [number, count] = this.text('lesson-step').match(/\d+/g)?.slice(-2) ?? [];
    return number === count;
  }

  isAsked() {
    return Boolean(this.find('question') && this.find('solution'));
  }

  async turnCard() {
    const before = this.text('lesson');
    // A goal has to be reached before the next card.
    if (!this.find('card-next')) await this.click('[data-name=solution]');
    await this.click('[data-name=card-next]');
    await until(() => this.text('lesson') !== before && !this.root.querySelector('.card.is-leaving'));
  }

  /**
   * Answers the next open question, and returns the card's title afterwards.
   * @param {string | null} [given] `null` clicks "Show me". The default is the first choice, or 1.
   */
  async answer(given) {
    while (!this.isAsked()) await this.turnCard();
    /** @type {HTMLElement | null} */ (this.root.querySelector('.card-states input'))?.click();
    if (this.root.querySelector('.choices .answer')) {
      await this.click('.choices .answer');
      // A choice either answers the question or adds a field, which a busy page draws late.
      await until(() => !this.isAsked() || this.root.querySelector('.choices .answer[aria-pressed=true]'));
    }
    await tick();
    const field = /** @type {HTMLInputElement | null} */ (this.find('answer'));
    if (given === null) {
      await this.click('[data-name=solution]');
    } else if (field) {
      field.value = given ?? '1';
      field.dispatchEvent(new InputEvent('input', { bubbles: true, composed: true }));
      field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, composed: true }));
    } else if (given && this.find('send')) {
      for (const node of given.split(',')) {
        await this.click(`[data-answer="${node}"]`);
        // The button sends the nodes that were selected when it was drawn.
        await until(() => this.root.querySelector(`[data-answer="${node}"][aria-pressed=true]`));
      }
      await this.click('[data-name=send]');
    } else {
      await this.click(given ? `[data-answer="${given}"]` : '[data-answer]');
      // An answer that a host page records has to be confirmed.
      await until(() => !this.isAsked() || this.root.querySelector('[data-answer][aria-pressed=true]'));
      if (this.isAsked()) await this.click('.card-actions [data-name=send]');
    }
    await until(() => !this.isAsked());
    return this.text('card-title');
  }

  /** Turns to the last card of a lesson. */
  async finish() {
    while (!this.isOnLastCard()) await this.turnCard();
  }
}
