//! Tests how an embed cooperates with its host page: height, focus, keys, and errors at startup.

use crate::app::App;
use crate::host_page::{add_element, open_host_page, open_host_page_with, wait_inside};
use e2e::{Page, Result, Site, Size, dist_dir};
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
    page.until("messages.filter(({ name }) => name === 'ready').length === 3")
        .await?;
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
    assert_ne!(page.js(&hidden).await?, 0);
    page.js(&format!(
        "el.shadowRoot.querySelector('.bench').scrollTop = 1000;
         window.last = {CARD}.querySelector('.answer:last-of-type').getBoundingClientRect().bottom"
    ))
    .await?;
    page.until("last <= el.getBoundingClientRect().bottom")
        .await?;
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
    page.until(&format!("{position}.then((now) => now > {before})"))
        .await?;
    page.expect("heard", json!([])).await?;
    // The element does not handle the settings key, so the host page receives it.
    page.keys("s").await?;
    page.expect("heard", json!(["capturing s", "s", "s"]))
        .await?;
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
    page.js("window.el = put('raft-glass', { lesson: '08' })")
        .await?;
    page.until("el.shadowRoot.querySelector('.raftglass-poster img')?.clientWidth > 100")
        .await?;
    page.click("raft-glass").await?;
    page.keys("Enter").await?;
    page.js("go()").await?;
    page.until("el.glass(1).state().then(({ value }) => value.card.number === 2)")
        .await?;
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
    assert!(
        text.contains("allow-same-origin") && text.ends_with("index.html?lesson=07"),
        "{text}"
    );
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
           for (const { target } of changes) {
             const region = (target.closest ?? target.parentElement.closest).call(target.closest ? target : target.parentElement, live);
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
