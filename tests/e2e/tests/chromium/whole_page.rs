//! Tests properties of the whole page: sizes, idleness, languages and focus.

use crate::app::App;
use e2e::{Page, Result, Site, Size};
use test_support::sweep;

#[tokio::test]
async fn seven_logs_fit_above_the_time_controls_except_on_a_small_phone() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=7").await?;
    // The exceptions: seven lanes are higher than a phone's viewport, and at a width of 340
    // `Progress` needs a line of its own. A narrower window scrolls as a whole.
    let tall_phone = Size { height: 844, ..Size::PHONE };
    let scrolling = [Size::PHONE, Size { width: 340, ..tall_phone }];
    for size in Size::ALL.into_iter().chain([tall_phone, scrolling[1]]) {
        app.page.resize(size).await?;
        app.visit("?nodes=7").await?;
        app.page.wait_for_layout().await?;
        let last = app.page.find(".lane:last-child").await?.rect().await?;
        let time = app.page.find(".time").await?.rect().await?;
        let pane = app.page.find(".logs-pane").await?.rect().await?;
        assert!(pane.y + pane.height <= time.y, "{size:?}: {pane:?} {time:?}");
        let fits = last.y + last.height <= time.y;
        assert_eq!(fits, !scrolling.contains(&size), "{size:?}: {last:?} {time:?}");
        assert!((time.y + time.height - f64::from(size.height)).abs() < 2.0, "{size:?}: {time:?}");
        app
            .page
            .until("document.scrollingElement.scrollHeight <= innerHeight && document.scrollingElement.scrollWidth <= innerWidth")
            .await?;
    }
    app.finish().await
}

#[tokio::test]
async fn playing_advances_time_and_a_paused_page_does_nothing() -> Result {
    let app = App::open(Size::DESKTOP, "?speed=2").await?;
    let before = app.view().await?.position();
    app.keys("Space").await?;
    app.until(|view| view.position() > before).await?;
    app.keys("Space").await?;
    let frames = app
        .page
        .js("await new Promise(done => setTimeout(done, 400));
             let asked = 0;
             const real = window.requestAnimationFrame;
             window.requestAnimationFrame = f => { asked += 1; return real(f); };
             const changed = [];
             new MutationObserver(m => changed.push(m.length)).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
             await new Promise(done => setTimeout(done, 700));
             return [asked, changed.length];")
        .await?;
    assert_eq!(frames, serde_json::json!([0, 0]));
    app.finish().await
}

#[tokio::test]
async fn playback_updates_the_timers_and_the_timeline_in_different_frames() -> Result {
    // At higher speeds, a whole number of heartbeats can pass between two redraws, and the timers
    // then look the same in each.
    let app = App::open(Size::DESKTOP, "?speed=0.25").await?;
    app.keys("Space").await?;
    app.page
        .js("let frame = 0;
             requestAnimationFrame(function count() { frame += 1; requestAnimationFrame(count); });
             const watch = (css) => {
               const frames = new Set();
               const observer = new MutationObserver(() => frames.add(frame));
               for (const part of document.querySelectorAll(css)) observer.observe(part, { subtree: true, attributes: true });
               return frames;
             };
             window.heads = watch('.logs__overlay');
             window.timeline = watch('.timeline');")
        .await?;
    app.page.until("heads.size >= 4 && timeline.size >= 4").await?;
    // The key itself is drawn at once, which may be the first change that is seen.
    let shared = "[...heads].slice(1).filter((frame) => timeline.has(frame)).length";
    app.page.expect(shared, 0).await?;
    app.finish().await
}

#[tokio::test]
async fn language_and_theme_are_saved_for_the_next_visit() -> Result {
    let app = App::open_page(Size::DESKTOP, "").await?;
    app.click("menu").await?;
    app.choose("theme", "Dark colours").await?;
    app.click_css(".segment[data-name=locale] button:last-child").await?;
    let kept = "document.querySelector('.raftglass').lang === 'zh-Hans' && document.querySelector('.raftglass').dataset.theme === 'dark'";
    app.page.until(kept).await?;
    app.page.visit(&app.site.url("")).await?;
    app.page.until(kept).await?;
    assert!(app.view().await?.text_contains("welcome", "单步观察"));
    app.finish().await
}

#[tokio::test]
async fn letters_typed_in_a_field_are_not_shortcuts() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.keys("p i").await?;
    assert_eq!(app.page.focused().await?, r#"input "Value""#);
    app.page.type_text("crash=1").await?;
    let typed = app.view().await?;
    assert!(typed.leader().is_some(), "letters in the field are letters");
    app.keys("Escape c").await?;
    app.wait_for_text("node-title", "is down").await?;
    app.keys("?").await?;
    app.wait_for_text("keys-dialog", "Crash the selected node").await?;
    app.keys("Escape").await?;
    app.until(|view| !view.has("keys-dialog")).await?;
    app.finish().await
}

/// Checks only the light theme, unless the sweep is full.
#[tokio::test]
async fn sampled_themes_are_accessible_with_open_panels_and_dialogs() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    for theme in sweep::one_in(3, ["light", "dark", "projector"]) {
        app.visit(&format!("?theme={theme}&colour=1&depth=etcd")).await?;
        app.expect_accessible().await?;
        app.keys(
            "p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight m",
        )
        .await?;
        app.until(|view| view.has("deliver")).await?;
        for tab in ["tab-history", "tab-network"] {
            app.click(tab).await?;
            app.expect_accessible().await?;
        }
        for tab in ["Calls", "Progress", "Node", "Quorum", "Safety"] {
            app.inspect(tab).await?;
            app.expect_accessible().await?;
        }
        for key in ["o", "?", "l", "u", "e"] {
            app.keys(key).await?;
            app.expect_accessible().await?;
        }
    }
    app.finish().await
}

#[tokio::test]
async fn messages_can_be_selected_delivered_and_dropped() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    app.keys("p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight m").await?;
    app.until(|view| view.has("deliver")).await?;
    app.click("drop").await?;
    app.wait_for_text("headline", "does not reach").await?;
    app.keys("m d").await?;
    app.until(|view| !view.has("deliver")).await?;
    app.finish().await
}

#[tokio::test]
async fn an_error_at_startup_is_shown() -> Result {
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    page.block("*_bg.wasm").await?;
    page.goto(&site.url("?locale=en")).await?;
    page.until("document.querySelector('[role=alert]')?.textContent.startsWith('Raftglass could not start')").await?;
    page.close().await
}

/// A demo often starts with the mouse and continues with a presentation clicker.
#[tokio::test]
async fn space_plays_after_a_click_and_enter_leaves_a_field() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    // Without a step, the click would start playback itself.
    app.keys("p ArrowRight").await?;
    app.click("propose").await?;
    app.click_css(".lane:first-child .lane__head").await?;
    let before = app.view().await?;
    app.keys("Space").await?;
    let playing = app.until(|view| view.position() > before.position()).await?;
    app.keys("Space").await?;
    let leader = playing.leader().expect("there is a leader");
    assert_eq!(
        playing.lane(leader).entries.len(),
        before.lane(leader).entries.len(),
        "Space plays"
    );
    app.click("menu").await?;
    app.page.fill("[data-name=seed]", "7").await?;
    app.keys("Enter").await?;
    app.page.wait_for_element("[data-name=seed]:focus").await?;
    app.finish().await
}
