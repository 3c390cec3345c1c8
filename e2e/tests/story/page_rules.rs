//! Rules for the whole page: sizes, no needless work, languages, focus.

use crate::glass::Glass;
use e2e::{Page, Result, Site, Size, some_of};

#[tokio::test]
async fn seven_logs_fit_every_size_above_the_time_controls() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?nodes=7").await?;
    for size in Size::ALL.into_iter().chain([Size {
        width: 320,
        ..Size::PHONE
    }]) {
        glass.page.resize(size).await?;
        glass.visit("?nodes=7").await?;
        glass.wait_for_layout().await?;
        let last = glass.page.find(".lane:last-child").await?.rect().await?;
        let time = glass.page.find(".time").await?.rect().await?;
        assert!(
            last.y + last.height <= time.y,
            "{size:?}: {last:?} {time:?}"
        );
        assert!(
            (time.y + time.height - f64::from(size.height)).abs() < 2.0,
            "{size:?}: {time:?}"
        );
        glass
            .page
            .until("document.scrollingElement.scrollHeight <= innerHeight && document.scrollingElement.scrollWidth <= innerWidth")
            .await?;
    }
    glass.finish().await
}

#[tokio::test]
async fn playing_advances_time_and_a_paused_page_does_nothing() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?speed=2").await?;
    let before = glass.view().await?.text("now").to_owned();
    glass.keys("Space").await?;
    glass.until(|view| view.text("now") != before).await?;
    glass.keys("Space").await?;
    let frames = glass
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
    glass.finish().await
}

#[tokio::test]
async fn language_and_theme_are_saved_for_the_next_visit() -> Result {
    let glass = Glass::open_page(Size::DESKTOP, "").await?;
    glass.press("menu").await?;
    glass.choose("theme", "Dark colours").await?;
    glass
        .press_css(".segment[data-name=locale] button:last-child")
        .await?;
    let kept = "document.querySelector('.raftglass').lang === 'zh-Hans' && document.querySelector('.raftglass').dataset.theme === 'dark'";
    glass.page.until(kept).await?;
    glass.page.visit(&glass.site.url("")).await?;
    glass.page.until(kept).await?;
    assert!(glass.view().await?.part_contains("welcome", "三台机器"));
    glass.finish().await
}

#[tokio::test]
async fn letters_in_a_field_are_no_shortcuts() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass.keys("p i").await?;
    assert_eq!(glass.page.focused().await?, r#"input "Value""#);
    glass.page.type_text("crash=1").await?;
    let typed = glass.view().await?;
    assert!(typed.leader().is_some(), "letters in the field are letters");
    glass.keys("Escape c").await?;
    glass.says("node-title", "is down").await?;
    glass.keys("?").await?;
    glass.says("keys-dialog", "Crash the selected node").await?;
    glass.keys("Escape").await?;
    glass.until(|view| !view.has("keys-dialog")).await?;
    glass.finish().await
}

#[tokio::test]
async fn every_theme_is_accessible_with_open_panels_and_dialogs() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    for theme in some_of(&["light", "dark", "projector"], 3) {
        glass
            .visit(&format!("?theme={theme}&colour=1&depth=etcd"))
            .await?;
        glass.is_accessible().await?;
        glass
            .keys(
                "p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight m",
            )
            .await?;
        glass.until(|view| view.has("deliver")).await?;
        for name in [
            "fold-source",
            "fold-majority",
            "fold-beliefs",
            "fold-inside",
            "fold-messages",
            "fold-rules",
        ] {
            glass.press(name).await?;
        }
        glass.is_accessible().await?;
        for key in ["o", "?", "l", "u", "e"] {
            glass.keys(key).await?;
            glass.is_accessible().await?;
        }
    }
    glass.finish().await
}

#[tokio::test]
async fn messages_can_be_selected_delivered_and_dropped() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass
        .keys("p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight m")
        .await?;
    glass.until(|view| view.has("deliver")).await?;
    glass.press("drop").await?;
    glass.says("headline", "does not reach").await?;
    glass.keys("m d").await?;
    glass.until(|view| !view.has("deliver")).await?;
    glass.finish().await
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

/// As in a demo that begins with the mouse and continues with a remote.
#[tokio::test]
async fn keys_work_after_using_the_mouse() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass.press("begin-propose").await?;
    glass.press("propose").await?;
    glass.press_css(".lane:first-child .lane__head").await?;
    let before = glass.view().await?;
    glass.keys("Space").await?;
    let playing = glass
        .until(|view| view.position() > before.position())
        .await?;
    glass.keys("Space").await?;
    let leader = playing.leader().expect("there is a leader");
    assert_eq!(
        playing.lane(leader).entries.len(),
        before.lane(leader).entries.len(),
        "Space plays"
    );
    glass.press("menu").await?;
    glass.page.fill("[data-name=seed]", "7").await?;
    glass.keys("Enter").await?;
    assert_eq!(
        glass.page.focused().await?,
        r#"body """#,
        "Enter leaves the field"
    );
    glass.finish().await
}
