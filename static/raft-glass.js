// `<raft-glass>` embeds Raftglass in any page. See docs/embedding.md; `raft-glass.d.ts` has the types.
//
// All elements of a page share one compiled module. An element loads when it comes near the viewport, and pauses while it is
// out of view. Until it has loaded, it shows its own child nodes, if any.
import { ContentHeight } from './content-height.js';
import { BASE, keepKeys, load, poster, trouble } from './load.js';

const STYLES = ['app.css', 'element.css'];
// Style sheets in a shadow tree cannot define fonts. Browsers load these on first use.
for (const [family, file] of [['Raftglass Sans', 'inter'], ['Raftglass Mono', 'jetbrains-mono']]) {
  document.fonts.add(new FontFace(family, `url("${BASE}fonts/${file}.woff2")`, { weight: '400 720', display: 'swap' }));
}
/** Attributes that are passed to the page as options. */
export const NAMES = ['lesson', 'path', 'scenario', 'src', 'link', 'mark', 'step', 'seed', 'nodes', 'probe', 'depth', 'panes',
  'controls', 'theme', 'locale', 'autoplay', 'speed', 'readonly', 'tab', 'call', 'field', 'diagram', 'focus-nodes', 'hide', 'predict', 'question', 'practice', 'v', 'attempt', 'answers', 'state', 'slide',
  'figure', 'caption'];
/** Attributes that select the run: `load` replaces all of them. */
const RUN_ATTRIBUTES = ['lesson', 'path', 'scenario', 'src', 'link', 'mark', 'step', 'seed', 'nodes', 'probe', 'call', 'field', 'diagram', 'focus-nodes', 'hide',
  'predict', 'question', 'practice', 'v', 'attempt', 'answers', 'state', 'slide', 'figure', 'caption'];
const CALLS = ['play', 'pause', 'step', 'back', 'seek', 'input', 'state', 'link', 'export'];
/** Distance from the viewport at which an element starts to load. */
const MARGIN = '300px';

/** The height of an element, px, if the host page sets none and its content needs no more. */
const HEIGHT = 640;
/** The same, if its attributes leave out panes or controls. */
const REDUCED_HEIGHT = 480;
/** The height of a puzzle, px, until its page reports one. */
const PUZZLE_HEIGHT = 720;
/** The longest URL that is printed in full. Nobody would type a longer one. */
const PRINTED_URL = 100;
/** The height that a tab's drawing takes from the logs on paper, px, beyond that of the hidden controls. */
const PRINTED_DRAWING = 110;

// The element needs a size and shows its title before its style sheets are there. Browsers before 2023 have to wait for them.
const BLOCK = 'adoptedStyleSheets' in document ? [new CSSStyleSheet()] : [];
for (const sheet of BLOCK) {
  sheet.replaceSync(`:host(:not([hidden])) { display: block; position: relative; }
    :where(.raftglass-poster) { position: absolute; inset: 0; display: block; }
    :where(.raftglass-poster p) { margin: 16px; font: 15px/1.4 system-ui, sans-serif; text-align: center; }
    :where(.raftglass-poster :is(img, progress, span)) { display: none; }`);
}

/** Whether an element is on a dark ground: its text is light there. Every generator of pages sets that, however it switches themes. */
const isOnDark = (element) => {
  const pixel = document.createElement('canvas').getContext('2d'); // understands every notation
  pixel.fillStyle = getComputedStyle(element).color;
  pixel.fillRect(0, 0, 1, 1);
  const [red, green, blue] = pixel.getImageData(0, 0, 1, 1).data;
  return red + green + blue > 382;
};

const failure = (code, message) => ({ ok: false, error: { code, message } });
const GONE = failure('gone', 'the element was removed from the page');
/** Errors after which the run that was asked for is shown. */
const STILL_SHOWN = ['option-wrong', 'link-of-another-engine'];

export class RaftGlass extends HTMLElement {
  static observedAttributes = [...NAMES, 'loading', 'puzzle'];

  #root = this.attachShadow({ mode: 'open' });
  #handle;
  #started = false;
  #hasFailed = false;
  #changed = false;
  #observer;
  /** Ends the listeners of a connected element. */
  #left;
  #isVisible = false;
  #ready = deferred();
  /** The `resolve` function of each unfinished call, with the `#ready` that the call belongs to. */
  #calls = new Map();
  #progress = Object.assign(document.createElement('progress'), { max: 1 });
  #pressKept = () => {};
  /** The number of the newest `load`, and why its run cannot be shown. */
  #load = 0;
  #problem;
  /** The error that came with the last `ready` event. A `load` of the same run fails with it. */
  #openingProblem;
  #isOpening = false;
  #contentHeight = new ContentHeight();
  #figureHeight;
  #measureRequest = 0;
  /** The position of the step that is drawn, once the app has reported one. */
  #position;
  #extra = {};
  #api;

  connectedCallback() {
    if (this.#observer) return;
    this.#left = new AbortController();
    this.#draw();
    this.#observer = new IntersectionObserver((entries) => {
      this.#isVisible = entries.at(-1).isIntersecting;
      if (this.#isVisible) this.#start();
      this.#rest();
    }, { rootMargin: MARGIN });
    this.#observer.observe(this);
    const { signal } = this.#left;
    document.addEventListener('visibilitychange', () => this.#rest(), { signal });
    document.fonts.addEventListener('loadingdone', () => this.#measure('font'), { signal });
    const changes = new MutationObserver(() => this.#measureSoon());
    changes.observe(this.#root, { subtree: true, childList: true, characterData: true });
    const size = new ResizeObserver(() => this.#measureSoon());
    size.observe(this);
    signal.addEventListener('abort', () => {
      changes.disconnect();
      size.disconnect();
    });
    addEventListener('beforeprint', () => this.#labelForPrint(), { signal });
    addEventListener('message', (event) => this.#onPuzzleMessage(event), { signal });
    if (this.getAttribute('loading') === 'eager') this.#start();
  }

  disconnectedCallback() {
    // A moved element is connected again by then.
    queueMicrotask(() => this.isConnected || this.#unmount());
  }

  attributeChangedCallback(name, before, now) {
    if (before === now) return;
    if (name === 'puzzle' || (this.hasAttribute('puzzle') && ['theme', 'locale'].includes(name))) {
      if (!this.#observer) return;
      this.#unmount();
      this.connectedCallback();
      return;
    }
    if (name === 'loading') {
      if (now === 'eager' && this.isConnected) this.#start();
      return;
    }
    if (!this.#handle || this.#changed) return;
    this.#changed = true;
    queueMicrotask(() => {
      if (this.#changed && this.#handle) this.#update();
    });
  }

  /** Additional options, used by `embed.html`, so that the page can report unknown ones. */
  set extra(options) {
    this.#extra = { ...options };
  }

  /** The interface, version 1. */
  glass(version) {
    if (version !== 1) {
      const unsupported = async () => failure('version-unknown', `version ${version} is not supported: expected version 1`);
      return Object.freeze({ version, ready: unsupported(), load: unsupported, ...Object.fromEntries(CALLS.map((name) => [name, unsupported])) });
    }
    const ready = () => this.#ready.promise;
    this.#api ??= Object.freeze({
      version: 1,
      get ready() { return ready(); },
      load: (options) => this.#show(options),
      ...Object.fromEntries(CALLS.map((name) => [name, (argument) => this.#call(name, argument)])),
    });
    return this.#api;
  }

  #draw() {
    const styles = STYLES.map((name) => {
      const link = document.createElement('link');
      link.rel = 'stylesheet';
      link.href = BASE + name;
      link.onload = () => this.#measure('style');
      return link;
    });
    if (BLOCK.length > 0) this.#root.adoptedStyleSheets = BLOCK;
    this.#progress.setAttribute('aria-label', 'Raftglass');
    // It gives the element its height, unless the host page does.
    const room = document.createElement('div');
    room.className = 'raftglass-room';
    const stage = document.createElement('div');
    stage.className = 'raftglass-stage';
    // The colour of the page's text has changed, at once or in a transition.
    for (const change of ['transitionrun', 'transitionend']) {
      stage.addEventListener(change, ({ target }) => { if (target === stage) this.#follow(); });
    }
    // Whitespace, `<noscript>` and a link are for pages where this script does not run.
    const own = [...this.childNodes].some((node) => !['NOSCRIPT', 'A'].includes(node.nodeName) && (node.nodeType === 1 || node.data?.trim()));
    const waiting = document.createElement(own ? 'slot' : 'div');
    waiting.className = 'raftglass-poster';
    waiting.hidden = true; // until its style sheet is there
    waiting.tabIndex = -1; // a press on it gives it the keys
    if (!own) waiting.append(...this.#poster(), this.#progress);
    const printed = document.createElement('p');
    printed.className = 'raftglass-printed';
    printed.hidden = true; // except on paper
    this.#root.replaceChildren(...styles, printed, room, waiting, stage);
    this.#figureHeight = undefined;
    this.#setHeight(this.hasAttribute('puzzle') ? PUZZLE_HEIGHT : this.#initialHeight());
    this.#labelForPrint();
    this.#pressKept = keepKeys(waiting);
  }

  #initialHeight() {
    const isReduced = this.hasAttribute('panes') || this.hasAttribute('figure') || this.getAttribute('controls') === 'mini';
    return isReduced ? REDUCED_HEIGHT : HEIGHT;
  }

  /** In a top-level page, the reader must be able to see the whole element at once. The height of a frame can depend on ours. */
  #setHeight(height) {
    const viewport = CSS.supports('height', '1svh') ? '100svh' : '100vh';
    this.#root.querySelector('.raftglass-room').style.height = window.top === window ? `min(${height}px, ${viewport})` : `${height}px`;
  }

  #title() {
    return this.querySelector('a')?.textContent || 'Raftglass';
  }

  /** The page that shows the same as this element. */
  #fullPageUrl() {
    const { base, home, keys, theme, state, link = '', ...options } = this.#options();
    if (this.hasAttribute('puzzle')) return new URL(`puzzle.html#logs=${encodeURIComponent(this.getAttribute('puzzle'))}`, home).href;
    return `${home}?${new URLSearchParams(options)}${link}`;
  }

  /** The title from Share names the embedded step, which the reader may have left. */
  #printedTitle() {
    if (!this.#handle || this.#position === undefined) return this.#title();
    return this.#title().replace(/(, step |，第 )\d+/, (_, words) => words + this.#position);
  }

  /** On paper, the element has its title and a link, whether or not it has loaded. */
  #labelForPrint() {
    const url = this.#fullPageUrl();
    const title = Object.assign(document.createElement('b'), { textContent: this.#printedTitle() });
    const text = url.length > PRINTED_URL ? `${url.split(/[?#]/)[0]}…` : url;
    const link = Object.assign(document.createElement('a'), { href: url, textContent: text });
    this.#root.querySelector('.raftglass-printed')?.replaceChildren(title, ' ', link);
  }

  /** The drawings of the diagram differ in width, but must shrink to the paper by one factor. */
  #fitForPrint() {
    const pane = this.#root.querySelector('.logs-pane');
    if (!pane) return;
    const { offsetWidth, offsetHeight } = pane.querySelector('.logs');
    for (const drawing of pane.querySelectorAll('svg[width]')) drawing.style.setProperty('--width-share', drawing.width.baseVal.value / offsetWidth);
    // A frame keeps its height on paper, where its lanes cannot scroll.
    if (window.top === window) return;
    const bench = pane.closest('.bench') ?? pane;
    const drawing = bench.querySelector('.tabs :is(.states, .inside)') ? PRINTED_DRAWING : 0;
    const room = bench.querySelector(':scope > .tabs') ? bench.clientHeight - drawing : pane.clientHeight;
    this.#stage().style.setProperty('--print-zoom', Math.min(1, room / offsetHeight));
  }

  /** The theme asked for, or else that of the page around the element. */
  #theme() {
    const theme = this.getAttribute('theme') ?? 'auto';
    if (theme !== 'auto') return theme;
    return isOnDark(this) ? 'dark' : 'light';
  }

  #follow() {
    const picture = this.#root.querySelector('.raftglass-poster img');
    if (picture) picture.style.colorScheme = this.#theme() === 'dark' ? 'dark' : 'light';
    if (this.#handle) this.#update();
  }

  /** The title from the fallback link, and the poster for these options if there is one. */
  #poster() {
    const attributes = NAMES.filter((name) => this.hasAttribute(name)).map((name) => [name, this.getAttribute(name)]);
    const src = poster(Object.fromEntries(attributes), this.#chinese());
    const words = document.createElement('p');
    const title = document.createElement('b');
    title.textContent = this.#title();
    words.append(title, Object.assign(document.createElement('span'), { textContent: this.#chinese() ? '正在加载…' : 'Loading…' }));
    if (!src || this.hasAttribute('puzzle')) return [words];
    const picture = new Image();
    picture.alt = '';
    picture.loading = 'lazy';
    picture.style.colorScheme = this.#theme() === 'dark' ? 'dark' : 'light';
    // For an unknown lesson there is none. The page reports that once it has loaded.
    picture.onerror = () => picture.remove();
    picture.onload = () => words.classList.add('has-picture');
    picture.src = src;
    return [words, picture];
  }

  #stage() {
    return this.#root.querySelector('.raftglass-stage');
  }

  #chinese() {
    const tag = this.getAttribute('locale') ?? this.closest('[lang]')?.lang ?? '';
    return tag.toLowerCase().startsWith('zh');
  }

  #options() {
    const options = { ...this.#extra, base: BASE, home: new URL('../index.html', BASE).href, keys: 'inside' };
    options.locale = this.#chinese() ? 'zh' : 'en';
    for (const name of NAMES) {
      const value = this.getAttribute(name);
      if (value !== null) options[name] = value;
    }
    options.theme = this.#theme();
    if (options.src) {
      try {
        options.src = new URL(options.src, document.baseURI).href;
      } catch { /* the page reports the error */ }
    }
    return options;
  }

  async #start() {
    if (this.#started) return;
    this.#started = true;
    if (this.hasAttribute('puzzle')) return this.#showPuzzle();
    if (this.#hasFailed) {
      this.#hasFailed = false;
      this.#draw();
      this.#ready = deferred();
    }
    try {
      const onProgress = (share) => { if (share <= 1) this.#progress.value = share; };
      let program;
      let options;
      do { // attributes may have changed meanwhile
        options = this.#options();
        program = await load(options, onProgress);
      } while (JSON.stringify(this.#options()) !== JSON.stringify(options));
      if (!this.isConnected) this.#started = false; // starts again when it is connected
      if (!this.#started || this.#handle || this.hasAttribute('puzzle')) return;
      this.#handle = program.mount(this.#stage(), options, (name, detail) => this.#emit(name, detail));
      this.#rest();
    } catch (error) {
      if (!this.isConnected) {
        this.#started = false;
        return;
      }
      const reason = await trouble(error, this.#chinese());
      this.#fail(reason);
      this.#ready.resolve(failure(reason.code, reason.message));
      this.#hasFailed = true;
      this.#started = false;
    }
  }

  /** Shows the puzzle page in an iframe. It is a separate module, so the app is not loaded. */
  #showPuzzle() {
    const url = new URL('../puzzle.html', BASE);
    url.search = `embed&${new URLSearchParams({ locale: this.#chinese() ? 'zh' : 'en', theme: this.#theme() })}`;
    url.hash = `logs=${encodeURIComponent(this.getAttribute('puzzle'))}`;
    const frame = document.createElement('iframe');
    frame.title = this.#chinese() ? 'Raftglass：日志谜题' : 'Raftglass: log puzzle';
    frame.allow = 'clipboard-write';
    frame.src = url.href;
    this.#pressKept();
    this.#root.querySelector('.raftglass-poster')?.remove();
    this.#stage().replaceChildren(frame);
  }

  /** Forwards the `ready` event of the puzzle page, and follows the height that it reports. */
  #onPuzzleMessage({ source, data }) {
    if (!source || source !== this.#root.querySelector('iframe')?.contentWindow) return;
    if (data?.type === 'event' && data.name === 'ready') this.#emit('ready', data.detail);
    if (data?.type !== 'resize' || !Number.isFinite(data.height)) return;
    this.#setHeight(data.height);
    this.#emit('resize', { height: data.height });
  }

  /** What was asked for is there: takes the poster away, and carries out the keys that were pressed on it. */
  #reveal() {
    const page = this.#stage().querySelector('.raftglass');
    const waiting = this.#root.querySelector('.raftglass-poster');
    if (!page || !waiting) return;
    if (this.#root.activeElement === waiting) page.focus({ preventScroll: true });
    waiting.remove();
    this.#pressKept(page);
  }

  /** Shows an error below the poster, with a way to the page itself, and reports it to the host page. */
  #fail(reason) {
    this.#pressKept();
    this.#progress.remove();
    this.#root.querySelector('.raftglass-poster p')?.remove();
    this.#root.querySelector('.raftglass-poster')?.classList.add('has-failed');
    const line = document.createElement('p');
    line.className = 'boot';
    line.setAttribute('role', 'alert');
    line.textContent = `${reason.message} `;
    // There, neither helps: opened from a file, and no WebAssembly.
    if (!['file', 'wasm'].includes(reason.code)) {
      const way = document.createElement('a');
      way.href = this.#fullPageUrl();
      way.target = '_blank';
      way.textContent = this.#chinese() ? '在新标签页中打开' : 'Open in a new tab';
      line.append(way);
    }
    this.#stage()?.replaceChildren(line);
    this.#emit('error', reason);
  }

  /** A change of the height while the browser notifies its resize observers would raise an error on the host page. */
  #measureSoon() {
    cancelAnimationFrame(this.#measureRequest);
    this.#measureRequest = requestAnimationFrame(() => this.#measure());
  }

  /**
   * Makes room for all that is shown, and tells the host page how high that is. It does not depend on the present height. Less text leaves
   * the height as it is: a page that moves with every card cannot be read.
   */
  #measure(cause = 'content') {
    const page = this.#root.querySelector('.part');
    const width = this.clientWidth;
    if (!page || width === 0) return;
    const figure = page.querySelector('.is-figure > .figure');
    if (figure) return this.#fitFigure(figure.offsetTop + figure.offsetHeight);
    this.#figureHeight = undefined;
    const height = this.#contentHeight.update(this.#stage(), page, width, cause);
    if (height === undefined) return;
    // A deck scales its slides, and has centred this one by now. A taller element would leave the screen.
    const isOnSlide = Math.abs(this.getBoundingClientRect().width - this.offsetWidth) > 1;
    this.#setHeight(isOnSlide ? this.#initialHeight() : Math.max(this.#initialHeight(), height));
    this.#emit('resize', { height });
  }

  /** A figure takes the height of its content, even in a lower window, because nothing in it scrolls. */
  #fitFigure(height) {
    if (height === this.#figureHeight) return;
    this.#figureHeight = height;
    this.#contentHeight.forget();
    this.#root.querySelector('.raftglass-room').style.height = `${height}px`;
    this.#emit('resize', { height });
  }

  #update() {
    this.#changed = false;
    this.#handle.update(this.#options());
  }

  #rest() {
    this.#handle?.rest(!this.#isVisible || document.hidden);
  }

  /** Frees everything. An element that is connected again starts over. */
  #unmount() {
    this.#observer?.disconnect();
    this.#observer = undefined;
    this.#left?.abort();
    if (this.#handle) {
      this.#handle.unmount();
      this.#handle.free();
      this.#handle = undefined;
      this.#ready = deferred();
      this.#api = undefined;
    }
    if (this.#root.querySelector('iframe')) this.#ready = deferred();
    this.#started = false;
    this.#endLostCalls();
    this.#root.replaceChildren();
  }

  /** Resolves the calls that can no longer finish. It waits for the end of the task, so that a reply or a move can complete. */
  #endLostCalls() {
    setTimeout(() => {
      for (const [resolve, ready] of this.#calls) {
        if (this.isConnected && ready === this.#ready) continue;
        this.#calls.delete(resolve);
        resolve(GONE);
      }
    });
  }

  #emit(name, detail) {
    if (name === 'error' && !STILL_SHOWN.includes(detail.code)) this.#problem = detail;
    if (name === 'error' && !STILL_SHOWN.includes(detail.code) && this.#isOpening) this.#openingProblem = detail;
    if (name === 'step') this.#position = detail.position;
    if (name === 'ready') {
      this.#isOpening = true;
      this.#openingProblem = undefined;
    }
    // Not synchronously: listeners may call the page.
    queueMicrotask(() => {
      if (name === 'ready') {
        this.#isOpening = false;
        this.#reveal();
        // This listener must follow the app's, which can redraw the logs for the paper.
        addEventListener('beforeprint', () => this.#fitForPrint(), { signal: this.#left.signal });
        this.#contentHeight.forget();
        this.#measure();
        this.#ready.resolve({ ok: true, value: detail });
      }
      this.dispatchEvent(new CustomEvent(`raftglass-${name}`, { detail, bubbles: true, composed: true }));
    });
  }

  #call(name, argument) {
    // Before the first connection, `#left` is not set and the call waits.
    if (this.#left && !this.isConnected) this.#endLostCalls();
    return new Promise((resolve, reject) => {
      this.#calls.set(resolve, this.#ready);
      this.#send(name, argument, () => this.#calls.has(resolve)).then(resolve, reject).then(() => this.#calls.delete(resolve));
    });
  }

  async #send(name, argument, isPending) {
    const ready = await this.#ready.promise;
    if (!ready.ok) return ready;
    if (this.hasAttribute('puzzle')) return failure('no-run', `${name}: the element shows a puzzle, not a run`);
    if (!this.#handle || !isPending()) return GONE;
    return this.#handle.call(name, argument);
  }

  /** Shows another run: these options replace all attributes that select one. */
  async #show(options) {
    if (typeof options !== 'object' || options === null) return failure('argument-wrong', 'load: expected an object of options');
    const unknown = Object.keys(options).find((name) => !NAMES.includes(name));
    if (unknown !== undefined) return failure('argument-wrong', `load: unknown option ${unknown.slice(0, 40)}: expected one of ${NAMES.join(', ')}`);
    const load = this.#load += 1;
    this.#problem = undefined;
    this.removeAttribute('puzzle');
    for (const name of RUN_ATTRIBUTES) if (!(name in options)) this.removeAttribute(name);
    for (const [name, value] of Object.entries(options)) {
      if (value === false || value === null || value === undefined) this.removeAttribute(name);
      else this.setAttribute(name, value === true ? '' : String(value));
    }
    // Even if no attribute changed, and before the microtask that handles changes.
    if (this.#handle) this.#update();
    else this.#start();
    // Calls wait for the new run.
    const { ok, error } = await this.#call('state');
    if (load !== this.#load) return failure('replaced', 'load: a later call requested a different run');
    const problem = this.#problem ?? this.#openingProblem;
    return ok && !problem ? { ok, value: null } : { ok: false, error: error ?? problem };
  }
}

function deferred() {
  const parts = {};
  parts.promise = new Promise((resolve) => { parts.resolve = resolve; });
  return parts;
}

// The page may contain two copies of the script.
if (!customElements.get('raft-glass')) customElements.define('raft-glass', RaftGlass);
