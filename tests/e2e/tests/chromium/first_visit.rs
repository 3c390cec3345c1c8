//! Tests what a new user can reach from the start page without the manual.

use crate::app::App;
use e2e::{Result, Size};

#[tokio::test]
async fn a_story_opens_at_its_first_mark_survives_a_reload_and_offers_the_rule() -> Result {
    let app = App::open(Size::DESKTOP, "?locale=en").await?;
    app.click("begin-rules").await?;
    app.click_css(".topic[open] li:nth-child(2) button").await?;
    app.page.wait_for_text(".story", "a crash erases the vote").await?;
    let step = app.wait_for_text("headline", "1/5").await?.position();
    let query = format!("scenario=without-persist-vote&seed=1&step={step}&");
    app.page.until(&format!("location.search.includes('{query}')")).await?;
    app.page.reload().await?;
    app.wait_for_text("headline", "1/5").await?;
    app.keys("End").await?;
    app.expect_accessible().await?;
    app.click("turn-rule-on").await?;
    app.wait_for_text("headline", "n2 denies n3 its vote").await?;
    app.keys("End").await?;
    app.wait_for_text("headline", "With the rule on, n2 remembers").await?;
    app.finish().await
}

#[tokio::test]
async fn the_pointer_and_the_keyboard_reach_the_definitions_and_the_actions_of_a_node() -> Result {
    let app = App::open(Size::DESKTOP, "?locale=en").await?;
    app.click_css("[data-lane='1'] [data-define$=Unstable] text").await?;
    app.wait_for_text("why-meaning", "unstable is").await?;
    app.expect_accessible().await?;
    app.keys("Escape").await?;

    let right_click = "document.querySelector('[data-node=\"2\"]').dispatchEvent(
        new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX: 99, clientY: 300 }))";
    app.page.js(right_click).await?;
    app.until(|view| view.has("crash-in-menu")).await?;
    app.expect_accessible().await?;
    app.keys("Escape").await?;
    app.until(|view| !view.has("crash-in-menu")).await?;
    app.page.js(right_click).await?;
    app.until(|view| view.has("crash-in-menu")).await?;
    app.keys("ArrowUp ArrowUp Enter").await?;
    app.wait_for_text("why-title", "Follower").await?;
    app.choose("why-value", "Storage").await?;
    app.wait_for_text("why-meaning", "Storage is").await?;

    app.click("legend-link").await?;
    app.until(|view| view.has("marks-dialog")).await?;
    app.finish().await
}

#[tokio::test]
async fn the_projector_theme_keeps_the_main_actions_in_the_toolbar() -> Result {
    let size = Size { width: 1280, height: 720, ..Size::DESKTOP };
    let app = App::open(size, "?locale=en&theme=projector").await?;
    app.click("crash").await?;
    let names = ["restart", "partition", "cause-rejection", "load", "undo"];
    app.until(|view| names.iter().all(|name| view.has(name))).await?;
    let overflow = "(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector('.sheet-bar'))";
    app.page.expect(overflow, 0).await?;
    app.finish().await
}
