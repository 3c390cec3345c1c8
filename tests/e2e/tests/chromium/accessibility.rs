//! Tests the criteria of WCAG 2.2 that axe-core cannot judge. See `docs/accessibility.md`.

use crate::app::App;
use crate::host_page::{open_host_page_with, wait_inside};
use e2e::{Result, Size};
use test_support::sweep;

/// A window of 1280 × 1024 at 400% zoom.
const ZOOMED: Size = Size::new(320, 256);

/// Applies the spacing of criterion 1.4.12.
const WIDEN_SPACING: &str = "const sheet = new CSSStyleSheet();
    sheet.replaceSync(`* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }
        p { margin-bottom: 2em !important }`);
    document.adoptedStyleSheets = [sheet];";

/// Lists the controls and paragraphs that vertical scrolling does not bring into view.
const OUT_OF_REACH: &str = "const app = document.querySelector('.raftglass');
    const parts = [...app.querySelectorAll('button, input, select, .card-text p, .say')];
    const hidden = parts.filter((part) => {
      if (!part.checkVisibility({ visibilityProperty: true }) || part.closest('.hidden, .source__lines')) return false;
      part.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { left, right, top, bottom } = part.getBoundingClientRect();
      return left < 0 || right > innerWidth || !part.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
    });
    return [...hidden.map((part) => part.outerHTML), ...app.scrollWidth > app.clientWidth ? ['the app is too wide'] : []];";

/// Focuses each control, forwards and then backwards, and lists those that are entirely hidden.
/// Content that arrives late can move a control in the frame after its focus, so a hidden control
/// gets the focus once more after the layout has settled.
const FOCUS_OBSCURED: &str = "const css = ':is(button, a, input, select, summary, [tabindex]):not([tabindex=\"-1\"])';
    const controls = [...document.querySelector('.raftglass').querySelectorAll(css)];
    const isHiddenWithFocus = async (control) => {
      control.focus();
      await new Promise(requestAnimationFrame);
      if (document.activeElement !== control) return false;
      const shown = control.closest('label') ?? control;
      const { left, top, width, height } = shown.getBoundingClientRect();
      const shares = Array.from({ length: 20 }, (_, at) => (at + .5) / 20);
      const isSeen = (x, y) => shown.contains(document.elementFromPoint(left + x * width, top + y * height));
      return !shares.some((x) => shares.some((y) => isSeen(x, y)));
    };
    const hidden = [];
    for (const control of [...controls, ...controls.toReversed()]) {
      if (!await isHiddenWithFocus(control)) continue;
      await new Promise((done) => setTimeout(done, 500));
      control.blur();
      if (await isHiddenWithFocus(control)) hidden.push(control.outerHTML);
    }
    return hidden;";

/// Lists the controls below 24 × 24 pixels, also those that axe-core skips because they are
/// scrolled out of view. A name in a line of the source is exempt, like a link in a sentence.
const SMALL_TARGETS: &str = "const css = 'button:not(.token--link), select, [role=treeitem]';
    return [...document.querySelector('.raftglass').querySelectorAll(css)]
      .filter((control) => control.checkVisibility() && Math.min(control.offsetWidth, control.offsetHeight) < 24)
      .map((control) => control.outerHTML);";

/// A query, and the keys that lead on from there, for each kind of screen.
const SCREENS: [(&str, &str); 12] = [
    ("?", ""),
    ("?lesson=01&step=6", ""),
    ("?lesson=07&step=7", ""),
    ("?lesson=01&mark=leaves-out", ""),
    ("?lesson=02", "u"),
    ("?lesson=07&mark=hint", "f"),
    ("?practice=1", ""),
    ("?scenario=stale-tail", "/ m a y b e _ a p Enter"),
    ("?scenario=stale-tail&depth=etcd&tab=node", ""),
    ("?nodes=7&depth=etcd&tab=progress", ""),
    ("?nodes=3", "n"),
    ("?nodes=5", "e"),
];

/// Runs `setup` and then `check` on each screen, and fails if `check` lists anything. A sample has
/// every third screen, from the one at `first`.
async fn expect_none_on_screens(first: usize, size: Size, setup: &str, check: &str) -> Result {
    let mut screens = SCREENS;
    screens.rotate_left(first);
    let app = App::open(size, "?nodes=3").await?;
    let mut found = Vec::new();
    for (query, keys) in sweep::one_in(3, screens) {
        app.visit(query).await?;
        app.page.js(setup).await?;
        app.keys(keys).await?;
        app.page.wait_for_layout().await?;
        let listed: Vec<String> = app.page.read(check).await?;
        found.extend(listed.iter().map(|it| format!("{query} {keys}: {it}")));
    }
    assert!(found.is_empty(), "{size:?}: {found:#?}");
    app.finish().await
}

/// Activates a control with the keyboard.
async fn activate(app: &App, name: &str) -> Result {
    app.until(|view| view.has(name)).await?;
    // After a key press, the browser treats the focus as that of a keyboard user.
    app.keys("Tab").await?;
    app.focus(name).await?;
    app.keys("Enter").await
}

async fn wait_for_focus(app: &App, name: &str) -> Result {
    let has_focus = format!("document.activeElement.dataset.name === {name:?}");
    app.page.until(&has_focus).await.map(drop)
}

#[tokio::test]
async fn every_screen_reflows_at_400_percent() -> Result {
    expect_none_on_screens(0, ZOOMED, "", OUT_OF_REACH).await
}

#[tokio::test]
async fn wider_text_spacing_hides_no_control() -> Result {
    expect_none_on_screens(1, Size::new(320, 568), WIDEN_SPACING, OUT_OF_REACH).await
}

#[tokio::test]
async fn a_focused_control_is_never_hidden() -> Result {
    expect_none_on_screens(0, Size::DESKTOP, "", FOCUS_OBSCURED).await?;
    expect_none_on_screens(1, Size::PHONE, "", FOCUS_OBSCURED).await
}

#[tokio::test]
async fn no_control_is_lost_at_200_percent() -> Result {
    expect_none_on_screens(2, Size::new(640, 360), "", FOCUS_OBSCURED).await
}

#[tokio::test]
async fn controls_are_at_least_24_pixels_wide_and_high() -> Result {
    expect_none_on_screens(2, Size::DESKTOP, "", SMALL_TARGETS).await?;
    expect_none_on_screens(0, Size::PHONE, "", SMALL_TARGETS).await
}

#[tokio::test]
async fn wider_text_spacing_hides_no_label_of_the_diagram() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07&step=7").await?;
    let widths = "return [...document.querySelectorAll('.logs svg text')].map((it) => it.getComputedTextLength())";
    app.page.wait_for_layout().await?;
    let before = app.page.js(widths).await?;
    app.page.js(WIDEN_SPACING).await?;
    assert_eq!(app.page.js(widths).await?, before);
    app.finish().await
}

#[tokio::test]
async fn the_focus_survives_the_removal_of_its_control() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    for (query, keys, controls) in [
        ("?nodes=3", "", "crash restart isolate heal present"),
        ("?", "", "start-follow home-page begin-learn"),
        ("?lesson=09&step=10", "p Right Right m", "hold drop"),
        ("?nodes=3&depth=etcd", "p Right Right / Escape m", "drop"),
        ("?lesson=09&step=10&", "p Right Right m", "deliver"),
        ("?lesson=exam-heart&step=2", "5", "answer card-next"),
    ] {
        app.visit(query).await?;
        app.keys(keys).await?;
        for name in controls.split(' ') {
            activate(&app, name).await?;
            let has_focus = format!("document.activeElement !== document.body /* {name} */");
            app.page.until(&has_focus).await?;
        }
    }
    app.finish().await
}

#[tokio::test]
async fn the_logs_page_keeps_the_focus_when_it_shows_a_result() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.page.goto(&app.site.url("logs.html")).await?;
    activate(&app, "example").await?;
    app.page.wait_for_element(".logs-picture").await?;
    app.page.expect("document.activeElement === document.body", false).await?;
    app.finish().await
}

#[tokio::test]
async fn a_panel_takes_the_focus_shows_its_start_and_gives_the_focus_back() -> Result {
    for size in [Size::DESKTOP, ZOOMED] {
        let app = App::open(size, "?nodes=3").await?;
        for (button, panel) in [("menu", "menu-dialog"), ("more", "node-dialog")] {
            activate(&app, button).await?;
            wait_for_focus(&app, panel).await?;
            let css = format!("[data-name={button}]");
            assert_eq!(app.page.eval_on(&css, "ariaExpanded").await?, "true");
            let top = "document.activeElement.getBoundingClientRect().top";
            let is_in_view = format!("{top} > -1 && {top} < innerHeight");
            app.page.expect(&is_in_view, true).await?;
            app.keys("Escape").await?;
            wait_for_focus(&app, button).await?;
        }
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn the_selected_search_result_stays_in_view() -> Result {
    let app = App::open(Size::new(640, 360), "?scenario=stale-tail").await?;
    app.keys("/ m a y").await?;
    app.page.wait_for_element(".search__row").await?;
    app.keys(&"Down ".repeat(8)).await?;
    let is_in_view = "const row = document.querySelector('.search__row[aria-selected=true]');
        return row.getBoundingClientRect().bottom <= row.closest('.search__results').getBoundingClientRect().bottom;";
    assert_eq!(app.page.js(is_in_view).await?, true);
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn character_shortcuts_can_be_turned_off_for_good() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    for name in ["menu", "keys", "character-keys"] {
        app.click(name).await?;
    }
    app.visit("?nodes=5").await?;
    app.page.wait_for_layout().await?;
    let before = app.view().await?;
    app.keys("c p b 2 ?").await?;
    assert_eq!(app.view().await?, before);
    app.keys("Left").await?;
    app.until(|view| view.position() < before.position()).await?;
    app.finish().await
}

#[tokio::test]
async fn no_navigation_key_and_no_digit_in_the_header_ends_a_question() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    let mut keys = ["PageDown", "PageUp", "End", "Home", "Right", "Left", "Down", "Up", "Space"];
    for query in ["?lesson=01&step=4", "?lesson=exam-heart&step=3", "?practice=1"] {
        keys.rotate_left(1);
        for key in sweep::one_in(3, keys) {
            app.visit(query).await?;
            app.until(|view| view.has("question")).await?;
            app.keys(&format!("{key} {key}")).await?;
            app.focus("present").await?;
            app.keys("1").await?;
            let view = app.view().await?;
            assert!(view.has("solution") && !view.has("lesson-verdict"), "{query} {key}");
        }
    }
    app.finish().await
}

#[tokio::test]
async fn enter_goes_on_from_an_answered_option() -> Result {
    // This wrong option keeps the focus. After the right one, the focus moves to the heading.
    let app = App::open(Size::DESKTOP, "?lesson=01&step=4").await?;
    app.page.wait_for_element("[data-answer='3']").await?;
    app.page.js("document.querySelector(\"[data-answer='3']\").focus()").await?;
    app.keys("Enter").await?;
    app.until(|view| view.has("lesson-verdict")).await?;
    app.keys("Enter").await?;
    app.until(|view| !view.has("question")).await?;
    app.finish().await
}

#[tokio::test]
async fn an_english_error_in_a_chinese_page_has_its_own_language() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    app.click("language").await?;
    app.click("menu").await?;
    app.click("script").await?;
    app.page.fill("[data-name=script-text]", "cluster nodes=3\nbogus").await?;
    app.click("open-script").await?;
    let english = "[data-name=problem] p [lang=en]";
    app.page.wait_for_element(english).await?;
    let text = app.page.eval_on(english, "textContent").await?;
    assert_eq!(text, "unknown command `bogus`");
    app.finish().await
}

#[tokio::test]
async fn the_page_has_the_title_and_the_language_of_its_lesson() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07").await?;
    let (title, lang) = ("document.title", "document.documentElement.lang");
    app.page.expect(title, "When logs disagree · Raftglass").await?;
    app.page.expect(lang, "en").await?;
    app.click("language").await?;
    app.page.until(&format!("{lang} === 'zh-Hans' && {title}.includes('日志')")).await?;
    app.finish().await
}

#[tokio::test]
async fn autoplay_can_be_paused_in_an_embed_without_controls() -> Result {
    let attributes = "{ scenario: 'election', step: '0', autoplay: '', controls: 'none' }";
    let (_site, page) = open_host_page_with(attributes).await?;
    wait_inside(&page, "[data-name=play]").await?;
    page.finish().await
}

#[tokio::test]
async fn the_list_of_nodes_keeps_the_focus_when_a_card_reveals_their_actions() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07&mark=takes").await?;
    app.until(|view| view.has("card-title")).await?;
    app.page.js("document.querySelector('.lane__head').focus()").await?;
    app.keys("ArrowDown").await?;
    app.page.wait_for_element(".node-actions").await?;
    app.keys("ArrowDown").await?;
    app.page.expect("document.activeElement.dataset.node", "3").await?;
    app.finish().await
}
