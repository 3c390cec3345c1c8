//! Tests that keys reach their field even if they arrive faster than the page can draw.

use crate::app::App;
use e2e::{Result, Size};

/// Imitates a slow device without depending on this one's speed. All work seems to take longer
/// than a frame, and no timer fires until `catchUp` is called.
const FALL_BEHIND: &str = "const [now, setTimer, held] = [Date.now, window.setTimeout, []];
    let lag = 0;
    Date.now = () => now() + (lag += 20);
    window.setTimeout = (run, ms, ...rest) => (ms ? setTimer(run, ms, ...rest) : -held.push(run));
    window.catchUp = () => {
      [Date.now, window.setTimeout] = [now, setTimer];
      for (const run of held) setTimeout(run);
    };";

/// The code point by which WebDriver names the Enter key.
const ENTER: char = '\u{e007}';

/// Opens the start page with n1 selected, so that a stray `c` would crash it.
async fn open() -> Result<App> {
    let app = App::open(Size::DESKTOP, "?depth=etcd").await?;
    app.keys("1").await?;
    app.until(|view| view.lane(1).selected).await?;
    Ok(app)
}

async fn type_ahead(app: &App, text: &str) -> Result {
    app.page.js(FALL_BEHIND).await?;
    app.page.type_text(text).await?;
    app.page.js("catchUp()").await.map(drop)
}

#[tokio::test]
async fn letters_after_a_shortcut_reach_its_field() -> Result {
    for (keys, field, text) in [
        ("/commit", "search", "commit"),
        ("ocluster", "script-text", "cluster"),
        ("picolor=red", "value", "color=red"),
    ] {
        let app = open().await?;
        type_ahead(&app, keys).await?;
        app.until(|view| view.text(field) == text).await?;
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn enter_opens_the_result_that_is_found_after_it() -> Result {
    let app = open().await?;
    type_ahead(&app, &format!("/becomeLeader{ENTER}")).await?;
    app.wait_for_text("source-title", "become_leader").await?;
    app.page.wait_for_element(".source__lines:focus").await?;
    app.finish().await
}

#[tokio::test]
async fn i_leaves_the_source_to_edit_the_value() -> Result {
    let app = open().await?;
    let position = app.view().await?.position();
    app.keys("/ Escape").await?;
    type_ahead(&app, "icolor=red").await?;
    let view = app.until(|view| view.text("value") == "color=red").await?;
    assert_eq!(view.position(), position, "nothing is proposed");
    app.finish().await
}

#[tokio::test]
async fn a_field_keeps_the_focus_after_enter() -> Result {
    let app = open().await?;
    app.page.type_text(&format!("ia=5{ENTER}color=red{ENTER}crash")).await?;
    app.until(|view| view.text("value") == "crash").await?;
    app.keys("Escape q").await?;
    app.wait_for_text("request-1", "a=5").await?;
    app.wait_for_text("request-2", "color=red").await?;
    app.finish().await
}

#[tokio::test]
async fn text_goes_to_the_field_of_the_open_panel() -> Result {
    let app = open().await?;
    let position = app.view().await?.position();
    for (button, field, text) in
        [("learn", "library-search", "Probe Snapshot"), ("more", "changes", "r3 v4")]
    {
        app.click(button).await?;
        app.page.type_text(text).await?;
        app.until(|view| view.text(field) == text).await?;
        app.keys("Escape").await?;
    }
    app.keys("q").await?;
    app.page.type_text("color").await?;
    let view = app.until(|view| view.text("request-key").contains("color")).await?;
    assert_eq!(view.position(), position, "nothing has happened to the cluster");
    app.finish().await
}
