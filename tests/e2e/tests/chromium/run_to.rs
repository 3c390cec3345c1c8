//! Tests *Run to a function*, and links and lesson cards that select a call.

use crate::app::App;
use e2e::{Result, Size};

const SELECTED_CALL: &str = "[data-name=call-tree] [aria-selected=true]";

#[tokio::test]
async fn a_call_that_run_to_finds_can_be_shared_and_shown_by_a_card() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd&tab=calls").await?;
    app.click("propose").await?;
    app.choose("run-to-function", "maybeAppend").await?;
    app.choose("run-to-node", "n2").await?;
    app.click("run-to-next").await?;
    app.page.wait_for_text(SELECTED_CALL, "maybeAppend").await?;
    let position = app.page.text("[data-name=position]").await?;

    app.choose("run-to-function", "handleSnapshot").await?;
    app.click("run-to-next").await?;
    app.wait_for_notice("handleSnapshot on n2 is not called in the rest")
        .await?;
    assert_eq!(app.page.text("[data-name=position]").await?, position);

    app.click("share").await?;
    app.page.wait_for_element("[data-name=share-link]").await?;
    let link = app.page.eval_on("[data-name=share-link]", "value").await?;
    let link = link.as_str().expect("the link is text");
    let query = &link[link.find('?').expect("the link has a query")..];
    assert!(query.contains("&call=maybeAppend#"), "{query}");
    app.visit(query).await?;
    app.page.wait_for_text(SELECTED_CALL, "maybeAppend").await?;

    app.visit("?lesson=28-one-write-through-the-source&mark=leader")
        .await?;
    app.wait_for_text("card-title", "appends the entry").await?;
    app.page.wait_for_text(SELECTED_CALL, "appendEntry").await?;
    app.finish().await
}
