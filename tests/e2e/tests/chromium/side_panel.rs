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
        if !app.labels(".message-label").await?.contains("MsgApp") {
            app.click("step").await?;
        }
    }
    app.wait_for_label(".message-label", "x=1").await?;
    assert!(!app.view().await?.has("inspector"));
    app.click_css(".message-marker[title^='MsgApp ']").await?;
    app.wait_for_text("inspector", "MsgApp").await?;
    for (field, value) in
        [("Term", "1"), ("Index", "1"), ("LogTerm", "1"), ("Commit", "1"), ("Entries", "[2")]
    {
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
        for name in ["tab-history", "tab-inspect", "menu", "settings", "more"] {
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

/// Returns a JavaScript expression that is true if nothing hides the top or the bottom of an
/// element.
fn is_uncovered(css: &str) -> String {
    format!(
        "(() => {{
          const element = document.querySelector('{css}');
          const box = element?.getBoundingClientRect();
          const isHit = (y) => element.contains(document.elementFromPoint(box.left + box.width / 2, y));
          return !!element && isHit(box.top + 2) && isHit(box.bottom - 2);
        }})()"
    )
}

#[tokio::test]
async fn a_step_without_calls_shows_its_events_without_scrolling() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("c Space").await?;
    app.inspect("Calls").await?;
    app.wait_for_text("facts", "crashes").await?;
    app.page.until(&is_uncovered(".facts li")).await?;
    app.finish().await
}

#[tokio::test]
async fn a_panel_that_is_opened_from_the_end_of_the_menu_shows_its_title() -> Result {
    let app = App::open(Size::PROJECTOR, "?scenario=figure-7").await?;
    app.click("menu").await?;
    app.page.wait_for_element("[data-name=links]").await?;
    app.page.eval_on(".open-panel", "scrollTop = 9999").await?;
    app.click("links").await?;
    let title = is_uncovered(".panel:not(.menu) .panel-head");
    app.page.until(&title).await?;
    app.finish().await
}

#[tokio::test]
async fn a_linked_field_and_a_linked_line_of_source_are_visible_in_a_low_window() -> Result {
    let field = "?scenario=joint-auto-leave&step=81&field=n1.trk.Config.Voters";
    let app = App::open(Size::PROJECTOR, field).await?;
    let row = is_uncovered(".field-row[aria-selected=true]");
    app.page.until(&row).await?;
    app.visit("?scenario=figure-7&call=MaybeDecrTo").await?;
    let line = is_uncovered(".source__line.is-cursor");
    app.page.until(&line).await?;
    // A text or a font that loads late changes the layout without another rendering.
    for change in [
        "document.querySelector('.source__head').style.minHeight = '80px'",
        "document.querySelector('.source__signature + .source__line').style.minHeight = '200px'",
    ] {
        app.page.js(change).await?;
        app.page.until(&line).await?;
    }
    app.finish().await
}

#[tokio::test]
async fn the_keyboard_goes_through_the_history_and_the_tabs_stay_in_place() -> Result {
    let script = include_str!("../../../../explain/history/tests/history/split.raft");
    let app = App::open(Size::new(1366, 768), "?depth=etcd").await?;
    app.drop_files(&[("split.raft", script)]).await?;
    app.page.until("document.querySelector('.script-text')?.value").await?;
    app.click("open-script").await?;
    app.wait_for_text("headline", "x=5 was lost with n1, but x=4 survived").await?;
    app.click("tab-history").await?;
    for height in [768, 600, 768] {
        // A scroll event that is still pending at the resize would count as the user's.
        app.page.js("await new Promise(requestAnimationFrame)").await?;
        app.page.resize(Size::new(1366, height)).await?;
        app.page.until(&is_uncovered(".history-row[aria-current]")).await?;
    }

    let tab = "document.querySelector('.tab-panel').getBoundingClientRect()";
    app.page.js(&format!("window.tabTop = {tab}.top")).await?;
    app.page.eval_on(".history-row[aria-current]", "focus()").await?;
    for (rows_up, headline) in
        [(1, "n4 becomes the leader"), (6, "n3 discards x=1"), (8, "Two leaders")]
    {
        app.keys(&format!("{}Enter", "ArrowUp ".repeat(rows_up))).await?;
        app.wait_for_text("headline", headline).await?;
        app.page.expect(&format!("{tab}.top === tabTop && {tab}.height >= 340"), true).await?;
    }
    app.wait_for_text("fates", "1 undecided").await?;
    app.expect_accessible().await?;
    app.click_css("[data-name=history-lists] [aria-pressed=false]").await?;
    app.wait_for_text("history-list", "It is in the logs of n2, n3").await?;
    app.expect_accessible().await?;
    app.finish().await
}
