// @ts-check
// Turns the list of stops in a figure's file into a figure with controls. Each file contains this script.

/** The figure has its wide layout from this width on, px. `MIN_WIDE_WIDTH` in the model has the same value. */
const MIN_WIDE_WIDTH = 640;

/** The number of stops by which each key moves. */
const MOVES = new Map([['ArrowLeft', -1], ['ArrowRight', 1], ['Home', -Infinity], ['End', Infinity]]);

export class FigurePlayer {
  /** @type {HTMLElement} */
  #figure;
  /** @type {HTMLElement[]} */
  #stops;
  /** @type {HTMLInputElement} */
  #slider;
  /** @type {number | undefined} */
  #timer;

  /** @param {HTMLElement} figure */
  constructor(figure) {
    this.#figure = figure;
    this.#stops = Array.from(figure.querySelectorAll('li'));
    this.#slider = /** @type {HTMLInputElement} */ (this.#part('input'));
    this.#slider.oninput = () => this.#show(this.#stop);
    this.#button('back').onclick = () => this.#show(this.#stop - 1);
    this.#button('step').onclick = () => this.#show(this.#stop + 1);
    this.#button('play').onclick = () => this.#show(this.#stop === this.#stops.length - 1 ? 0 : this.#stop, true);
    this.#button('pause').onclick = () => this.#show(this.#stop);
    addEventListener('keydown', (event) => this.#onKey(event));
    addEventListener('resize', () => this.#chooseLayout());
    this.#part('.figure__controls').hidden = false;
    figure.classList.add('is-live');
    this.#chooseLayout();
    this.#show(0);
  }

  get #stop() {
    return this.#slider.valueAsNumber;
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.#figure.querySelector(selector));
  }

  /** @param {string} name */
  #button(name) {
    return this.#part(`[data-name=${name}]`);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const move = MOVES.get(event.key);
    if (move === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.#show(this.#stop + move);
  }

  #chooseLayout() {
    const isNarrow = this.#figure.offsetWidth < MIN_WIDE_WIDTH;
    for (const stop of this.#stops) {
      const [wide, narrow] = stop.querySelectorAll('.figure__layout');
      wide.toggleAttribute('hidden', isNarrow);
      narrow.toggleAttribute('hidden', !isNarrow);
    }
  }

  /**
   * Shows a stop, or the nearest one. Playback ends at the last.
   * @param {number} wanted
   * @param {boolean} plays
   */
  #show(wanted, plays = false) {
    const last = this.#stops.length - 1;
    const stop = Math.max(0, Math.min(last, wanted));
    for (const [at, item] of this.#stops.entries()) item.hidden = at !== stop;
    const { counter = '', announcement = '', ms } = this.#stops[stop].dataset;
    this.#slider.valueAsNumber = stop;
    this.#slider.setAttribute('aria-valuetext', counter);
    this.#part('.figure__counter').textContent = counter;
    this.#part('.figure__announcement').textContent = announcement;

    const continues = plays && stop < last;
    clearTimeout(this.#timer);
    if (continues) this.#timer = window.setTimeout(() => this.#show(stop + 1, true), Number(ms));
    const [shown, other] = (continues ? ['pause', 'play'] : ['play', 'pause']).map((name) => this.#button(name));
    shown.hidden = false;
    if (document.activeElement === other) shown.focus();
    other.hidden = true;
  }
}

// Some site generators add every script that they find to all of their pages.
const figure = document.querySelector('.raftglass-figure .figure');
if (figure instanceof HTMLElement) new FigurePlayer(figure);
