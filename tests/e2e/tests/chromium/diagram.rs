//! Tests what the mouse does in the log diagram, and that a step keeps its elements.

use crate::app::App;
use e2e::tour::lane;
use e2e::{Result, Size};

const AFTER_COMMIT: &str = "?scenario=life-of-an-entry&step=90&depth=etcd";

#[tokio::test]
async fn a_click_on_a_disc_or_on_a_mark_without_a_target_selects_the_node() -> Result {
    let app = App::open(Size::DESKTOP, AFTER_COMMIT).await?;
    app.click_css("[data-node='2']").await?;
    app.until(|view| view.lane(2).selected).await?;
    app.click_css(&format!("{} .strip rect:last-child", lane(3))).await?;
    app.until(|view| view.lane(3).selected && !view.lane(2).selected).await?;
    app.finish().await
}

#[tokio::test]
async fn a_click_on_a_label_opens_its_message() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("p").await?;
    app.keys_until("ArrowRight", |view| view.headline_contains("sends x=1")).await?;
    app.wait_for_label(".message-label", "MsgApp").await?;
    app.click_css(".message-label").await?;
    app.wait_for_text("inspector", "MsgApp").await?;
    app.finish().await
}

#[tokio::test]
async fn the_node_tab_outlines_the_entries_and_the_value_of_a_field() -> Result {
    let app = App::open(Size::DESKTOP, "?scenario=stale-tail&mark=opening&depth=etcd").await?;
    assert_eq!(app.page.count(".logs .is-inspected").await?, 0);
    app.visit("?scenario=stale-tail&mark=opening&field=n1.raftLog.unstable.entries").await?;
    app.page.wait_for_element(&format!("{} .inspected", lane(1))).await?;
    let (outline, cell) =
        (app.page.find(".inspected").await?, app.page.find(".cell--unstable").await?);
    let (outline, cell) = (outline.rect().await?, cell.rect().await?);
    assert!((outline.x - cell.x).abs() < 4.0 && (outline.width - cell.width).abs() < 8.0);
    app.click_css("[data-field='raftLog.committed']").await?;
    app.page.wait_for_text(".log-value:has(.is-inspected)", "committed 6").await?;
    app.finish().await
}

#[tokio::test]
async fn a_click_on_a_fold_shows_its_entries() -> Result {
    let app = App::open(Size::PHONE, "?scenario=figure-7&mark=elected").await?;
    assert_eq!(app.page.count(".cell[data-index='1']").await?, 0);
    app.click("expand").await?;
    app.page.wait_for_element(".cell[data-index='1']").await?;
    app.finish().await
}

#[tokio::test]
async fn a_step_keeps_the_elements_of_the_cells_and_the_values() -> Result {
    let app = App::open(Size::DESKTOP, "?scenario=figure-7&mark=elected&depth=etcd").await?;
    let kept = "document.querySelectorAll('.cell[data-index=\"1\"] *, .log-value text')";
    app.page.js(&format!("window.kept = [...{kept}]")).await?;
    app.page.expect("kept.length > 40", true).await?;
    let start = app.view().await?.position();
    app.keys(&"ArrowRight ".repeat(20)).await?;
    app.keys("ArrowLeft").await?;
    app.until(|view| view.position() > start).await?;
    app.page
        .expect("kept.filter((it) => !it.isConnected).map((it) => it.outerHTML).join()", "")
        .await?;
    app.finish().await
}
