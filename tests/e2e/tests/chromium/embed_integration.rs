//! Tests how an embed cooperates with its host page: height, focus, keys, and errors at startup.

use crate::app::App;
use crate::host_page::{add_element, open_host_page, open_host_page_with, wait_inside};
use e2e::{Page, Result, Site, Size, dist_dir, workspace};
use serde_json::json;

const CARD: &str = "el.shadowRoot.querySelector('.card')";

/// The host page follows docs/embedding.md: it gives the iframe the height that the iframe
/// requests.
#[tokio::test]
async fn a_frame_settles_at_the_height_that_shows_its_card() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js(
        "window.heights = new Map();
         addEventListener('message', ({ source, data }) => {
           const frame = [...document.querySelectorAll('iframe')].find((each) => each.contentWindow === source);
           if (data.type !== 'resize') return;
           frame.style.height = `${data.height}px`;
           heights.set(frame, [...heights.get(frame) ?? [], data.height]);
         });
         for (const height of [96, 480, 900]) {
           const frame = put('iframe', { src: 'raftglass/embed.html?lesson=07&controls=mini', title: String(height) });
           frame.style.width = '375px';
           frame.style.height = `${height}px`;
         }",
    )
    .await?;
    page.until("messages.filter(({ name }) => name === 'ready').length === 3").await?;
    let settled: Vec<(f64, bool, u32)> = page
        .read("await new Promise((done) => setTimeout(done, 700));
             return [...heights].map(([frame, told]) => {
               const text = frame.contentDocument.querySelector('raft-glass').shadowRoot.querySelector('.card-text');
               return [told.at(-1), text.getBoundingClientRect().bottom <= told.at(-1) && text.scrollHeight <= text.clientHeight, told.length];
             });")
        .await?;
    assert_eq!(settled.len(), 3, "{settled:?}");
    for &(height, is_seen, changes) in &settled {
        assert_eq!(height, settled[0].0, "whatever the first height");
        assert!(is_seen, "the card is seen: {settled:?}");
        assert!(changes < 5, "it does not creep: {settled:?}");
    }
    page.finish().await
}

#[tokio::test]
async fn an_element_grows_with_its_card_unless_the_page_sets_its_height() -> Result {
    let (_site, page) = open_host_page().await?;
    page.eval_on("#place", "style.width = '375px'").await?;
    let question = "{ lesson: '08', mark: 'committed-yet', controls: 'mini' }";
    add_element(&page, question).await?;
    // The host page's style sheet sets the height to 460 px.
    let hidden = format!(
        "return (() => {{
           const [box, text] = [el, {CARD}].map((each) => each.getBoundingClientRect());
           return Math.max(0, Math.round(text.bottom - box.bottom));
         }})()"
    );
    page.expect("el.offsetHeight", 460).await?;
    page.js("el.style.height = '360px'").await?;
    assert_ne!(page.js(&hidden).await?, 0);
    page.js(&format!(
        "el.shadowRoot.querySelector('.bench').scrollTop = 1000;
         window.last = {CARD}.querySelector('.answer:last-of-type').getBoundingClientRect().bottom"
    ))
    .await?;
    page.until("last <= el.getBoundingClientRect().bottom").await?;
    page.js("el.style.height = 'auto'").await?;
    page.until("el.offsetHeight > 480").await?;
    assert_eq!(page.js(&hidden).await?, 0);
    page.screenshot("guest-grown").await?;
    page.finish().await
}

#[tokio::test]
async fn load_resolves_when_its_run_is_shown_and_the_last_one_wins() -> Result {
    let (_site, page) = open_host_page_with("{ scenario: 'two-leaders' }").await?;
    let found = page
        .js("const glass = el.glass(1);
             const loaded = await glass.load({ scenario: 'figure-8' });
             const sought = await glass.seek('b');
             const quick = await Promise.all([glass.load({ lesson: '07' }), glass.load({ scenario: 'figure-7', mark: 'nowhere' }), glass.load({ lesson: '02' })]);
             const { value } = await glass.state();
             const missing = await glass.load({ lesson: 'no-such-lesson' });
             return [loaded.ok, sought.ok, quick.map(({ ok, error }) => error?.code ?? ok), value.lesson, missing.error?.code];")
        .await?;
    let quick = json!(["replaced", "replaced", true]);
    let expected = json!([true, true, quick, "02-an-election", "lesson-missing"]);
    assert_eq!(found, expected);
    page.finish().await
}

#[tokio::test]
async fn a_clicked_element_captures_its_keys() -> Result {
    let (_site, page) = open_host_page_with("{ scenario: 'figure-8', mark: 'b' }").await?;
    page.js(
        "window.heard = [];
         for (const kind of ['keydown', 'keyup']) document.addEventListener(kind, ({ key }) => heard.push(key));
         document.addEventListener('keydown', ({ key }) => heard.push(`capturing ${key}`), true);
         const { x, y, width, height } = el.shadowRoot.querySelector('[data-name=step]').getBoundingClientRect();
         window.middle = { x: x + width / 2, y: y + height / 2 };",
    )
    .await?;
    let middle = page.js("return middle").await?;
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "button": "left", "clickCount": 1, "x": middle["x"], "y": middle["y"] });
        page.cdp("Input.dispatchMouseEvent", event).await?;
    }
    page.expect("document.activeElement === el", true).await?;
    let position = "el.glass(1).state().then(({ value }) => value.position)";
    let before = page.js(&format!("return {position}")).await?;
    page.keys("ArrowRight").await?;
    page.until(&format!("{position}.then((now) => now > {before})")).await?;
    page.expect("heard", json!([])).await?;
    // The element does not handle the settings key, so the host page receives it.
    page.keys("s").await?;
    page.expect("heard", json!(["capturing s", "s", "s"])).await?;
    // A deck keeps its clicker, and gets the arrow keys back after Escape.
    page.keys("PageDown Escape ArrowLeft").await?;
    page.expect("keys", json!(["s", "PageDown", "ArrowLeft"])).await?;
    page.finish().await
}

/// A script that delays the WebAssembly module until the test calls `go()`.
const DELAY_MODULE: &str = "{
    const original = window.fetch;
    const wait = new Promise((go) => { window.go = go; });
    window.fetch = async (address, options) => {
      if (String(address).endsWith('.wasm')) await wait;
      return original(address, options);
    };
  }";

#[tokio::test]
async fn keys_pressed_while_the_module_loads_are_handled_afterwards() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js(DELAY_MODULE).await?;
    page.js("window.el = put('raft-glass', { lesson: '08' })").await?;
    page.until("el.shadowRoot.querySelector('.raftglass-poster img')?.clientWidth > 100").await?;
    page.click("raft-glass").await?;
    page.keys("Enter").await?;
    page.js("go()").await?;
    page.until("el.glass(1).state().then(({ value }) => value.card.number === 2)").await?;
    page.finish().await?;
    // The standalone page also queues keys.
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    page.add_init_script(DELAY_MODULE).await?;
    page.goto(&site.url("?locale=en&lesson=08")).await?;
    page.wait_for_element("#app progress").await?;
    page.keys("Enter").await?;
    page.js("go()").await?;
    page.until("document.querySelector('[data-name=lesson-step]')?.textContent.startsWith('2 of')")
        .await?;
    page.finish().await
}

#[tokio::test]
async fn an_element_that_cannot_start_shows_the_error_below_its_poster() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js("window.fetch = async () => { throw new Error('no network'); }; window.el = put('raft-glass', { lesson: '07' })")
        .await?;
    wait_inside(&page, "[role=alert]").await?;
    let found = page
        .js("const [text, picture] = ['[role=alert]', '.raftglass-poster'].map((css) => el.shadowRoot.querySelector(css));
             return [text.getBoundingClientRect().top >= picture.getBoundingClientRect().bottom, text.querySelector('a').href.split('/').pop()]")
        .await?;
    assert_eq!(found, json!([true, "index.html?locale=en&lesson=07"]));
    page.close().await?;
    // A sandboxed iframe has no origin, and this server does not allow it to load modules.
    let site = Site::without_policy(&dist_dir()).await?;
    let page = Page::open_url(&site.url("package.json")).await?;
    page.js("const frame = document.createElement('iframe'); frame.sandbox = 'allow-scripts'; frame.src = 'embed.html?lesson=07'; document.body.append(frame)")
        .await?;
    let frame = page.find("iframe").await?;
    frame.enter_frame().await?;
    page.until(
        "document.querySelector('[role=alert]')?.textContent.includes('embed.html') === false",
    )
    .await?;
    let text = page.text("[role=alert]").await?;
    assert!(text.contains("allow-same-origin") && text.ends_with("index.html?lesson=07"), "{text}");
    page.close().await
}

#[tokio::test]
async fn copying_works_without_the_clipboard_api() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    let page = &app.page;
    let permissions = json!({ "permissions": ["clipboardReadWrite"] });
    page.cdp("Browser.grantPermissions", permissions).await?;
    page.js("window.clipboard = navigator.clipboard; Object.defineProperty(navigator, 'clipboard', { value: undefined })")
        .await?;
    app.keys("u").await?;
    app.click("copy-link").await?;
    app.wait_for_notice("Copied").await?;
    let copied = page.js("return clipboard.readText()").await?;
    let link = page.eval_on("[data-name=share-link]", "value").await?;
    assert_eq!(copied, link);
    app.finish().await
}

/// Runs with animations, because reduced motion skips the steps between two cards.
#[tokio::test]
async fn a_screen_reader_gets_each_card_once() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en&lesson=08&step=4&speed=8").await?;
    let page = &app.page;
    page.js(
        "window.said = [];
         const live = '[role=status], [role=alert], [aria-live]';
         new MutationObserver((changes) => {
           const regions = changes.map(({ target }) => (target.closest ? target : target.parentElement)?.closest(live));
           for (const region of new Set(regions)) {
             if (region?.textContent.trim()) said.push(region.textContent.trim());
           }
         }).observe(document.body, { subtree: true, childList: true, characterData: true });",
    )
    .await?;
    page.keys("Enter").await?;
    page.wait_for_element(".answer").await?;
    assert_eq!(page.focused().await?, "h2 \"Three of five\"");
    // The steps between the cards are not announced.
    page.expect("said", json!([])).await?;
    page.keys("Tab").await?;
    let first = "document.activeElement === document.querySelector('.answer')";
    page.expect(first, true).await?;
    page.keys("Enter").await?;
    page.until("said.length > 0").await?;
    let [announced]: [String; 1] = page.read("return said").await?;
    assert!(announced.contains("can still be elected"), "{announced}");
    assert_ne!(page.focused().await?, "body \"\"");
    app.finish().await
}

/// Compares the computed styles of two elements, one of them in a container that sets inherited
/// properties and every variable that the element's style sheets use.
#[tokio::test]
async fn an_element_ignores_inherited_styles() -> Result {
    const FIND_DIFFERENCES: &str = r#"
        const sheets = [...plain.shadowRoot.querySelectorAll('link')].map(async ({ href }) => (await fetch(href)).text());
        const variables = (await Promise.all(sheets)).join().matchAll(/var\((--[\w-]+)/g);
        el.style.cssText = `text-align: center; letter-spacing: 3px; word-spacing: 9px; text-indent: 2em; direction: rtl;
          text-transform: uppercase; white-space: pre; text-shadow: 1px 1px red; font: italic 30px/3 serif; cursor: wait;
          list-style: square; word-break: break-all; stroke: red; text-anchor: end; -webkit-text-fill-color: red`;
        for (const [, name] of variables) el.style.setProperty(name, '37px');
        const names = [...[...el.style].filter((name) => !name.startsWith('--')), 'width', 'height', 'color', 'fill'];
        await document.fonts.ready;
        await new Promise((done) => setTimeout(done, 500));
        const [expected, found] = [plain, el].map((host) => [...host.shadowRoot.querySelectorAll('.raftglass, .raftglass *')]);
        const value = (part, name) => getComputedStyle(part).getPropertyValue(name);
        if (expected.length < 50 || expected.length !== found.length) return ['the number of elements'];
        return names.filter((name) => expected.some((part, at) => value(part, name) !== value(found[at], name)));"#;
    let attributes = "{ lesson: '07', theme: 'light', loading: 'eager' }";
    let (_site, page) = open_host_page_with(attributes).await?;
    page.js("window.plain = el").await?;
    add_element(&page, attributes).await?;
    assert_eq!(page.js(FIND_DIFFERENCES).await?, json!([]));
    // Slide decks hide slides this way.
    page.js("el.style.visibility = 'hidden'").await?;
    page.until(&format!("getComputedStyle({CARD}).visibility === 'hidden'")).await?;
    page.finish().await
}

#[tokio::test]
async fn the_home_parameter_cannot_point_links_at_another_page() -> Result {
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    page.add_init_script("window.open = (url) => { window.opened = url; return window; }").await?;
    let query = format!("?scenario=figure-8&controls=mini&home={}", site.url("other"));
    for name in ["index.html", "embed.html"] {
        page.goto(&site.url(&format!("{name}{query}"))).await?;
        page.until("window.button = (document.querySelector('raft-glass')?.shadowRoot ?? document).querySelector('[data-name=open-whole]'), !!button")
            .await?;
        page.js("button.click()").await?;
        let opened = page.until("window.opened?.split(/[?#]/)[0]").await?;
        assert_eq!(opened, site.url("index.html"), "{name}");
    }
    page.finish().await
}

#[tokio::test]
async fn a_frame_replies_to_unknown_calls_and_versions() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js("window.frame = put('iframe', { src: 'raftglass/embed.html', title: 'A run' })")
        .await?;
    page.until("messages.some(({ name }) => name === 'ready')").await?;
    let replies = page
        .js("const calls = [[1, 'dance'], [1, 'constructor'], [1, 'version'], [1], [2, 'step'], [1, 'ready'], [1, 'reply']];
             calls.forEach(([raftglass, type], id) => frame.contentWindow.postMessage({ raftglass, id, type }, location.origin));
             await ask(frame, 'state');
             return calls.map((_, at) => messages.find(({ id }) => id === at)).map((reply) => reply?.error?.code ?? reply?.ok ?? null);")
        .await?;
    let unknown = "call-unknown";
    let expected = json!([unknown, unknown, unknown, unknown, "version-unknown", true, null]);
    assert_eq!(replies, expected);
    page.finish().await
}

/// Checks what docs/embedding.md says about iframes without an origin.
#[tokio::test]
async fn a_sandboxed_frame_accepts_calls_if_its_server_allows_all_origins() -> Result {
    let site = Site::course(&workspace().join("tests/e2e/pages"), false).await?;
    let page = Page::open_url(&site.url("course.html")).await?;
    page.until("!!window.put").await?;
    page.js("addEventListener('message', ({ origin }) => { window.sender = origin; });
         window.frame = put('iframe', { sandbox: 'allow-scripts', src: 'raftglass/embed.html?nodes=5', title: 'A run' })")
        .await?;
    page.until("messages.some(({ name }) => name === 'ready')").await?;
    let found = page.js("return [(await ask(frame, 'state')).value.nodes.length, sender]").await?;
    assert_eq!(found, json!([5, "null"]));
    page.close().await
}
