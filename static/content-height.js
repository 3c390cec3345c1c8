// @ts-check
// Measures the height that the content of a `<raft-glass>` element needs.

/**
 * For which width, layout and texts a height was measured.
 * @typedef {{ width: number, layout: string, texts: string, height: number, hasSource: boolean }} Measurement
 */

/** A change of the width up to this one, px, is a scroll bar of the host page that comes or goes. */
const SCROLL_BAR = 20;
/** What the reader opens beside or over the diagram. It has to fit into the height that the element already has. */
const PANELS = '.bench > :is(.tabs, .why-pane), .open-panel, .message-pane';

/**
 * Returns the height of a pane's lanes. Just after a panel has closed, they are still drawn for the narrower pane, and
 * count as 0.
 * @param {Element} pane
 */
const lanesHeight = (pane) => {
  const logs = /** @type {HTMLElement | null} */ (pane.querySelector('.logs'));
  return logs && logs.offsetWidth >= pane.clientWidth - SCROLL_BAR ? logs.offsetHeight : 0;
};

/**
 * Returns the height of the stage when nothing limits it, with the `lanes` of an overflowing `pane` in view.
 * @param {HTMLElement} stage
 * @param {Element | null} pane
 * @param {number} lanes
 */
const neededHeight = (stage, pane, lanes) => {
  const scrolled = Array.from(stage.querySelectorAll('*'), (part) => ({ part, top: part.scrollTop })).filter(({ top }) => top > 0);
  stage.classList.add('is-measured');
  const needed = stage.offsetHeight + (pane ? Math.max(0, lanes - pane.clientHeight) : 0);
  stage.classList.remove('is-measured');
  for (const { part, top } of scrolled) part.scrollTop = top;
  return needed;
};

export class ContentHeight {
  /** @type {Measurement} */
  #measured = { width: 0, layout: '', texts: '', height: 0, hasSource: false };
  /**
   * What was measured before the reader opened a panel or the source.
   * @type {Measurement | undefined}
   */
  #measuredWithoutPanel;

  /** Lets the next measurement start from scratch, for another run. */
  forget() {
    this.#measured = { ...this.#measured, width: 0 };
    this.#measuredWithoutPanel = undefined;
  }

  /**
   * Returns the needed height in px, if it has changed.
   * @param {HTMLElement} stage
   * @param {HTMLElement} page The root of the app on that stage.
   * @param {number} width
   * @param {'content' | 'font' | 'style'} cause
   */
  update(stage, page, width, cause) {
    const parts = Array.from(page.querySelectorAll('.notices, .card, .caption, .no-logs .sentence, .beliefs, .impossible-logs, .source-tools'));
    // Only a pane that scrolls can take the focus. Its lanes are then as low as they can be.
    const overflowing = page.querySelector('.logs-pane[tabindex]');
    const lanes = overflowing ? lanesHeight(overflowing) : 0;
    const texts = [lanes, page.dataset.lanes, ...parts.map((part) => part.textContent)].join('\n');
    const previous = this.#measured;
    const hasSource = page.classList.contains('has-source');
    const hasPanel = hasSource || page.querySelector(PANELS) !== null;
    // When the source or the last panel closes, whatever was measured with it no longer counts.
    const hasClosed = !hasPanel || (previous.hasSource && !hasSource);
    const before = hasClosed ? this.#measuredWithoutPanel ?? previous : previous;
    this.#measuredWithoutPanel = hasPanel ? this.#measuredWithoutPanel ?? previous : undefined;
    // The app chooses its layout only after the element has been resized.
    const layout = ['narrow', 'explains'].filter((name) => page.classList.contains(name)).join();
    const isWider = Math.abs(width - before.width) > SCROLL_BAR || layout !== before.layout;
    const mayGrow = hasSource || !hasPanel;
    const isChanged = cause === 'style' || (mayGrow && (cause === 'font' || texts !== before.texts));
    if (isWider || isChanged) {
      const needed = neededHeight(stage, overflowing, lanes);
      const height = isWider ? needed : Math.max(needed, before.height);
      this.#measured = { width: isWider ? width : before.width, layout, texts, height, hasSource };
    } else {
      this.#measured = before;
    }
    const { height } = this.#measured;
    return height === previous.height ? undefined : height;
  }
}
