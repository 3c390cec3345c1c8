//! The element as a guest of another page: room, focus, keys, and what it says when it cannot run.

use crate::course::{course, course_with, inside, put};
use crate::glass::Glass;
use e2e::{Page, Result, Site, Size, dist_dir};
use serde_json::json;

const CARD: &str = "el.shadowRoot.querySelector('.card')";

/// A host page as in the guide: it gives the frame the height that the frame asks for.
#[tokio::test]
async fn a_frame_settles_at_the_height_that_shows_its_card() -> Result {
    let (_site, page) = course().await?;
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
    let (_site, page) = course().await?;
    page.of("#place", "style.width = '375px'").await?;
    let question = "{ lesson: '08', mark: 'committed-yet', controls: 'mini' }";
    put(&page, question).await?;
    // The style sheet of the page says 460 px.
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
    let (_site, page) = course_with("{ scenario: 'two-leaders' }").await?;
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
async fn keys_stay_in_an_element_that_was_pressed() -> Result {
    let (_site, page) = course_with("{ scenario: 'figure-8', mark: 'b' }").await?;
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
    // The element has no settings: this key is for the page.
    page.keys("s").await?;
    page.expect("heard", json!(["capturing s", "s", "s"]))
        .await?;
    page.finish().await
}

/// The program comes when the test says so.
const SLOW: &str = "{
    const original = window.fetch;
    const wait = new Promise((go) => { window.go = go; });
    window.fetch = async (address, options) => {
      if (String(address).endsWith('.wasm')) await wait;
      return original(address, options);
    };
  }";

#[tokio::test]
async fn keys_that_are_pressed_while_the_program_loads_are_carried_out() -> Result {
    let (_site, page) = course().await?;
    page.js(SLOW).await?;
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
    // The page itself.
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    page.run_first(SLOW).await?;
    page.goto(&site.url("?locale=en&lesson=08")).await?;
    page.shows("#app progress").await?;
    page.keys("Enter").await?;
    page.js("go()").await?;
    page.until("document.querySelector('[data-name=lesson-step]')?.textContent.startsWith('2 of')")
        .await?;
    page.finish().await
}

#[tokio::test]
async fn an_element_that_cannot_start_says_why_beside_its_poster() -> Result {
    let (_site, page) = course().await?;
    page.js("window.fetch = async () => { throw new Error('no network'); }; window.el = put('raft-glass', { lesson: '07' })")
        .await?;
    inside(&page, "[role=alert]").await?;
    let found = page
        .js("const [text, picture] = ['[role=alert]', '.raftglass-poster'].map((css) => el.shadowRoot.querySelector(css));
             return [text.getBoundingClientRect().top >= picture.getBoundingClientRect().bottom, text.querySelector('a').href.split('/').pop()]")
        .await?;
    assert_eq!(found, json!([true, "index.html?locale=en&lesson=07"]));
    page.close().await?;
    // A frame without an origin, on a server that does not let it load modules.
    let site = Site::open_folder(&dist_dir()).await?;
    let page = Page::at(&site.url("package.json")).await?;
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
        text.contains("no origin of its own") && text.ends_with("index.html?lesson=07"),
        "{text}"
    );
    page.close().await
}

#[tokio::test]
async fn copying_works_without_the_clipboard_of_secure_pages() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    let page = &glass.page;
    let permissions = json!({ "permissions": ["clipboardReadWrite"] });
    page.cdp("Browser.grantPermissions", permissions).await?;
    page.js("window.clipboard = navigator.clipboard; Object.defineProperty(navigator, 'clipboard', { value: undefined })")
        .await?;
    glass.keys("u").await?;
    glass.press("copy-link").await?;
    glass.notice("Copied").await?;
    let copied = page.js("return clipboard.readText()").await?;
    let link = page.of("[data-name=share-link]", "value").await?;
    assert_eq!(copied, link);
    glass.finish().await
}

/// With the steps between two cards, which reduced motion leaves out.
#[tokio::test]
async fn a_screen_reader_gets_each_card_once() -> Result {
    let glass = Glass::open_page(Size::DESKTOP, "?locale=en&lesson=08&step=4&speed=8").await?;
    let page = &glass.page;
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
    page.shows(".answer").await?;
    assert_eq!(page.focused().await?, "h2 \"Three of five\"");
    // The way is silent.
    page.expect("said", json!([])).await?;
    page.keys("Tab").await?;
    let first = "document.activeElement === document.querySelector('.answer')";
    page.expect(first, true).await?;
    page.keys("Enter").await?;
    page.until("said.length > 0").await?;
    let [said]: [String; 1] = page.read("return said").await?;
    assert!(said.contains("n5 can still win"), "{said}");
    assert_ne!(page.focused().await?, "body \"\"");
    glass.finish().await
}
