//! Tests the timeline: branches, comparing two runs, and message animations.

use crate::app::App;
use e2e::{Result, Size};

#[tokio::test]
async fn a_branch_is_selected_by_keyboard_and_compared() -> Result {
    let app = App::open(Size::PROJECTOR, "?nodes=3").await?;
    // Step back and crash a node, which starts a branch.
    app.keys("p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight [ [ 2 c z").await?;
    app.until(|view| view.has("track-0")).await?;
    app.until(|view| view.lane(2).role == "Down").await?;
    app.focus("track-0").await?;
    app.keys("Enter").await?;
    app.until(|view| view.has("track-0") && view.lane(2).role != "Down").await?;
    app.expect_accessible().await?;
    app.keys("w").await?;
    let kept = app.page.texts("select[data-name=compare-branch] option").await?;
    app.choose("compare-branch", &kept[1]).await?;
    app.keys("ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight").await?;
    assert_eq!(app.page.count(".mini-log").await?, 6);
    assert!(app.page.count(".branch-comparison .differs").await? > 0);
    assert!(app.page.count(".track.is-compared").await? > 0);
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn every_panel_can_be_opened_on_a_phone() -> Result {
    let app = App::open(Size::PHONE, "?nodes=3").await?;
    app.click("begin-propose").await?;
    for (name, dialog) in [
        ("settings", "settings-dialog"),
        ("compare", "compare-dialog"),
        ("script", "script-dialog"),
        ("presenting", "present-dialog"),
        ("requests", "requests-dialog"),
        ("marks-all", "marks-dialog"),
        ("library-open", "library"),
        ("sharing", "share-dialog"),
        ("pacing", "pace-dialog"),
    ] {
        app.click("menu").await?;
        app.click(name).await?;
        app.until(|view| view.has(dialog)).await?;
        app.click("close").await?;
        app.until(|view| !view.has(dialog)).await?;
    }
    app.click("more").await?;
    app.click_css("[data-name=node-dialog] [data-name=partition]").await?;
    app.click("divide").await?;
    app.click("heal").await?;
    app.until(|view| !view.has("heal")).await?;
    app.click("more").await?;
    app.until(|view| view.has("node-dialog")).await?;
    app.finish().await
}

#[tokio::test]
async fn a_message_travels_with_the_virtual_time_and_stands_still_with_reduced_motion() -> Result {
    /// Records where the marker of an append is in each frame, until it is delivered.
    const RECORD: &str = "window.places = [];
        const record = () => {
          const marker = document.querySelector('.message-marker.is-request[title^=AppendEntries]');
          if (marker && (window.watched ??= marker) === marker) places.push(marker.style.transform + getComputedStyle(marker).transform);
          window.hasArrived = window.watched !== undefined && watched !== marker;
          if (!hasArrived) requestAnimationFrame(record);
        };
        record()";
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    let page = &app.page;
    for (motion, moves) in [("no-preference", true), ("reduce", false)] {
        page.emulate_media(&[("prefers-reduced-motion", motion)]).await?;
        app.visit(&format!("?nodes=3&tab=history&speed=1/32&seed={}", motion.len())).await?;
        page.js(RECORD).await?;
        // End skips the time for reading the proposal's sentence.
        app.keys("p End Space").await?;
        page.until("hasArrived").await?;
        // A redraw sets the first part of a place, and the browser's animation the second.
        let count = |part| format!("new Set(places.map((it) => it.split('matrix')[{part}])).size");
        page.expect(&format!("{} > {}", count(1), count(0)), moves).await?;
    }
    app.finish().await
}

#[tokio::test]
async fn a_step_back_paints_its_headline_first_and_then_the_logs() -> Result {
    const PAGE: &str = "['[data-name=headline]', '.logs__lanes', '[data-name=diagram-text]'].map((css) => document.querySelector(css).textContent)";
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    let page = &app.page;
    app.keys("p Space").await?;
    let start = page.js(&format!("return {PAGE}")).await?;
    app.keys("p Space").await?;
    page.until(&format!("{PAGE}[2] !== {}", start[2])).await?;
    // Record the page at the end of each frame, which is when resize observers run.
    page.js(&format!(
        "window.shown = [];
         const record = () => new ResizeObserver((_, observer) => {{
           observer.disconnect();
           shown.push({PAGE});
           requestAnimationFrame(record);
         }}).observe(document.body);
         record()"
    ))
    .await?;
    app.keys("ArrowLeft").await?;
    page.until(&format!("JSON.stringify(shown.at(-1)) === JSON.stringify({start})")).await?;
    let frames: Vec<Vec<String>> = page.read("return shown").await?;
    let first_frame = |part: usize| frames.iter().position(|it| start[part] == it[part]);
    assert!(first_frame(0) < first_frame(1), "{frames:?}");
    app.finish().await
}

#[tokio::test]
async fn playback_shows_every_headline_that_it_pauses_for() -> Result {
    let app = App::open(Size::DESKTOP, "?speed=0.25").await?;
    let page = &app.page;
    page.js(
        "window.said = '';
         const live = document.querySelector('[data-name=live]');
         new MutationObserver(() => { said += live.textContent; }).observe(live, { subtree: true, childList: true, characterData: true })",
    )
    .await?;
    app.keys("p End Space").await?;
    page.until("said.includes('applied on every node')").await?;
    let announced: String = page.read("return said").await?;
    for headline in
        ["n3 sends x=1", "x=1 is committed: a quorum", "n3 knows that x=1", "the response to x=1"]
    {
        assert!(announced.contains(headline), "{headline}: {announced}");
    }
    app.finish().await
}
