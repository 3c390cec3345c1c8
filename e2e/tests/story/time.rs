//! The timeline: alternative futures, comparing two runs, and moving messages.

use crate::glass::Glass;
use e2e::{Result, Size};

#[tokio::test]
async fn an_alternative_future_is_selected_by_keyboard_and_compared() -> Result {
    let glass = Glass::open(Size::PROJECTOR, "?nodes=3").await?;
    // Go back and do something else.
    glass
        .keys("p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight [ [ 2 c z")
        .await?;
    glass.until(|view| view.has("track-0")).await?;
    glass.until(|view| view.lane(2).role == "Down").await?;
    glass.focus("track-0").await?;
    glass.keys("Enter").await?;
    glass
        .until(|view| view.has("track-0") && view.lane(2).role != "Down")
        .await?;
    glass.is_accessible().await?;
    glass.keys("w").await?;
    let kept = glass
        .page
        .texts("select[data-name=compare-branch] option")
        .await?;
    glass.choose("compare-branch", &kept[1]).await?;
    glass
        .keys("ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight")
        .await?;
    assert_eq!(glass.page.count(".pair").await?, 6);
    assert!(glass.page.count(".besides .differs").await? > 0);
    assert!(glass.page.count(".track.is-beside").await? > 0);
    glass.is_accessible().await?;
    glass.finish().await
}

#[tokio::test]
async fn every_panel_can_be_opened_on_a_phone() -> Result {
    let glass = Glass::open(Size::PHONE, "?nodes=3").await?;
    glass.press("begin-propose").await?;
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
        glass.press("menu").await?;
        glass.press(name).await?;
        glass.until(|view| view.has(dialog)).await?;
        glass.press("close").await?;
        glass.until(|view| !view.has(dialog)).await?;
    }
    glass.press("more").await?;
    glass.press("network").await?;
    glass.press("side-n3").await?;
    glass.press("divide").await?;
    glass.press("close").await?;
    glass.press("heal").await?;
    glass.until(|view| !view.has("cuts")).await?;
    glass.press("more").await?;
    glass.until(|view| view.has("node-dialog")).await?;
    glass.finish().await
}

#[tokio::test]
async fn an_entry_flies_to_its_place_and_back_in_time_nothing_moves() -> Result {
    const COPIES: &str =
        "[...document.querySelectorAll('.letter')].filter((it) => it.textContent.includes('x=1'))";
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    let page = &glass.page;
    page.emulate_media(&[("prefers-reduced-motion", "no-preference")])
        .await?;
    glass.visit("?").await?;
    // Nothing can be missed: the test counts what has begun to move.
    page.js(
        "window.moved = 0;
         const animate = Element.prototype.animate;
         Element.prototype.animate = function (...how) { moved += 1; return animate.apply(this, how); }",
    )
    .await?;
    glass.keys("p").await?;
    while page.js(&format!("return {COPIES}.length")).await? != 2 {
        glass.keys("ArrowRight").await?;
    }
    page.until(&format!(
        "moved >= 2 && {COPIES}.every((it) => !it.getAnimations().length)"
    ))
    .await?;
    let column = "(it) => it.getBoundingClientRect().left";
    let apart: Vec<f64> = page.read(&format!(
            "const places = {COPIES}.map({column});
             const entry = [...document.querySelectorAll('.cell')].find((it) => it.textContent.includes('x=1'));
             return places.map((place) => Math.abs(place - ({column})(entry.querySelector('.cell__box'))))"
        ))
        .await?;
    assert!(apart.iter().all(|pixels| *pixels < 2.0), "{apart:?}");
    let moved = page.js("return moved").await?;
    glass.keys("ArrowLeft").await?;
    page.expect("moved", moved).await?;
    glass.finish().await
}

#[tokio::test]
async fn every_sentence_for_which_time_waits_is_drawn() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?speed=0.25").await?;
    let page = &glass.page;
    page.js(
        "window.said = '';
         const live = document.querySelector('[data-name=live]');
         new MutationObserver(() => { said += live.textContent; }).observe(live, { subtree: true, childList: true, characterData: true })",
    )
    .await?;
    glass.keys("p Space").await?;
    page.until("said.includes('All quiet')").await?;
    let said: String = page.read("return said").await?;
    for news in [
        "n3 sends x=1",
        "x=1 is committed: it is on 2",
        "n3 knows that x=1",
        "x=1 is done",
    ] {
        assert!(said.contains(news), "{news}: {said}");
    }
    glass.finish().await
}
