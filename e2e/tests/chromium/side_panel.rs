//! Tests the narration and the tabs of the side panel with the mouse.

use crate::app::App;
use e2e::{Result, Size};

/// A JavaScript expression that is true if the headline is in the viewport and nothing covers it.
const HEADLINE_IS_VISIBLE: &str = "(() => {
    const headline = document.querySelector('[data-name=headline]');
    const { left, top, height } = headline.getBoundingClientRect();
    return headline.contains(document.elementFromPoint(left + 4, top + Math.min(height, 20) / 2));
  })()";

#[tokio::test]
async fn clicking_a_message_shows_its_fields() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.click("propose").await?;
    for _ in 0..5 {
        if !app.labels(".message-marker").await?.contains("MsgApp") {
            app.click("step").await?;
        }
    }
    app.wait_for_label(".message-marker", "x=1").await?;
    assert!(!app.view().await?.has("inspector"));
    let message = "[...document.querySelectorAll('.message-marker')].find((it) => it.textContent.includes('x=1'))";
    app.page.js(&format!("{message}.id = 'append'")).await?;
    app.click_css("#append").await?;
    app.wait_for_text("inspector", "MsgApp").await?;
    for (field, value) in [
        ("Term", "1"),
        ("Index", "1"),
        ("LogTerm", "1"),
        ("Commit", "1"),
        ("Entries", "[2"),
    ] {
        let shown = app.page.text(&format!("[data-field={field}] dd")).await?;
        assert!(shown.contains(value), "{field}: {shown}");
    }
    app.page.expect(HEADLINE_IS_VISIBLE, true).await?;
    app.finish().await
}

#[tokio::test]
async fn the_narration_stays_visible_above_tabs_and_panels() -> Result {
    for size in [Size::DESKTOP, Size::OLD_PROJECTOR] {
        let app = App::open(size, "?nodes=3&depth=etcd").await?;
        app.click("propose").await?;
        for name in ["tab-node", "tab-safety", "menu", "settings", "more"] {
            app.click(name).await?;
            assert!(app.view().await?.headline_contains("x=1"), "{name}");
            app.page.expect(HEADLINE_IS_VISIBLE, true).await?;
        }
        app.click("crash").await?;
        app.wait_for_text("headline", "crashes").await?;
        app.page.expect(HEADLINE_IS_VISIBLE, true).await?;
        app.finish().await?;
    }
    Ok(())
}
