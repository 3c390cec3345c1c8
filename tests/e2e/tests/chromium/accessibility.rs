//! Tests the criteria of WCAG 2.2 that axe-core cannot judge. See `docs/accessibility.md`.

use crate::app::App;
use crate::host_page::{open_host_page_with, wait_inside};
use e2e::{Result, Size};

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

/// A query, and the keys that lead on from there, for each kind of screen.
const SCREENS: [(&str, &str); 7] = [
    ("?", ""),
    ("?lesson=01&step=6", ""),
    ("?lesson=07&step=7", ""),
    ("?lesson=01&mark=leaves-out", ""),
    ("?lesson=02", "u"),
    ("?practice=1", ""),
    ("?scenario=stale-tail", "/ m a y b e _ a p Enter"),
];

async fn expect_everything_in_reach(size: Size, script: &str) -> Result {
    let app = App::open(size, "?nodes=3").await?;
    for (query, keys) in SCREENS {
        app.visit(query).await?;
        app.page.js(script).await?;
        app.keys(keys).await?;
        app.wait_for_layout().await?;
        let hidden: Vec<String> = app.page.read(OUT_OF_REACH).await?;
        assert!(hidden.is_empty(), "{query} {keys}: {hidden:#?}");
    }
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
    expect_everything_in_reach(ZOOMED, "").await
}

#[tokio::test]
async fn wider_text_spacing_hides_no_control() -> Result {
    expect_everything_in_reach(Size::new(320, 568), WIDEN_SPACING).await
}

#[tokio::test]
async fn wider_text_spacing_hides_no_label_of_the_diagram() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07&step=7").await?;
    let widths = "return [...document.querySelectorAll('.logs svg text')].map((it) => it.getComputedTextLength())";
    app.wait_for_layout().await?;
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
    app.page
        .expect("document.activeElement === document.body", false)
        .await?;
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
    app.wait_for_layout().await?;
    let before = app.view().await?;
    app.keys("c p b 2 ?").await?;
    assert_eq!(app.view().await?, before);
    app.keys("Left").await?;
    app.until(|view| view.position() < before.position())
        .await?;
    app.finish().await
}

#[tokio::test]
async fn neither_page_down_nor_a_digit_in_the_header_ends_a_question() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=01&step=4").await?;
    app.keys("PageDown").await?;
    app.focus("present").await?;
    app.keys("3").await?;
    let view = app.view().await?;
    assert!(view.has("question") && !view.has("lesson-verdict"));
    app.finish().await
}

#[tokio::test]
async fn the_page_has_the_title_and_the_language_of_its_lesson() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07").await?;
    let (title, lang) = ("document.title", "document.documentElement.lang");
    app.page
        .expect(title, "When logs disagree · Raftglass")
        .await?;
    app.page.expect(lang, "en").await?;
    app.click("language").await?;
    app.page
        .until(&format!("{lang} === 'zh-Hans' && {title}.includes('日志')"))
        .await?;
    app.finish().await
}

#[tokio::test]
async fn rows_are_at_least_24_pixels_high() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07&step=7").await?;
    for tab in ["tab-calls", "tab-node"] {
        app.click(tab).await?;
        app.page.wait_for_element("[role=treeitem]").await?;
        let lowest = "return Math.min(...[...document.querySelectorAll('[role=treeitem]')].map((row) => row.offsetHeight))";
        let lowest: u32 = app.page.read(lowest).await?;
        assert!(lowest >= 24, "{tab}: {lowest}");
    }
    app.finish().await
}

#[tokio::test]
async fn autoplay_can_be_paused_in_an_embed_without_controls() -> Result {
    let attributes = "{ scenario: 'election', step: '0', autoplay: '', controls: 'none' }";
    let (_site, page) = open_host_page_with(attributes).await?;
    wait_inside(&page, "[data-name=play]").await?;
    page.finish().await
}
