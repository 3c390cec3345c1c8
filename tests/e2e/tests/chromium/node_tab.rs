//! Tests the tree of the Node tab with the mouse and the keyboard.

use crate::app::App;
use e2e::{Result, Size};

/// Returns the CSS selector of the row with this path.
fn row(path: &str) -> String {
    format!("[data-field=\"{path}\"]")
}

#[tokio::test]
async fn the_tree_shows_changes_explains_fields_and_follows_the_keyboard() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("p Space").await?;
    app.inspect("Node").await?;
    app.wait_for_text("inside", "raftLog").await?;
    let changed = format!("{} .is-changed", row("raftLog.unstable.entries"));
    assert_eq!(app.page.text(&changed).await?, "[] → [2]");
    let hidden_change = format!("{} .field-row__dot", row("raft"));
    assert_eq!(app.page.count(&hidden_change).await?, 1);

    app.click_css(&row("raftLog.committed")).await?;
    app.wait_for_text("field-help", "commitIndex in the paper").await?;
    app.page.until("document.querySelector('.lane .is-inspected') !== null").await?;

    let position = app.view().await?.position();
    let first_row = "document.querySelector('[role=treeitem]')";
    app.page.js(&format!("{first_row}.focus()")).await?;
    app.keys("ArrowRight ArrowRight ArrowDown").await?;
    let focused = "document.activeElement.dataset.field";
    app.page.expect(focused, "raft.Term").await?;
    app.wait_for_text("field-help", "currentTerm in the paper").await?;
    app.keys("ArrowLeft ArrowLeft").await?;
    app.page.expect(focused, "raft").await?;
    let is_expanded = format!("{first_row}.getAttribute('aria-expanded')");
    app.page.expect(&is_expanded, "false").await?;
    assert_eq!(app.view().await?.position(), position, "the keys did not step");
    app.expect_accessible().await?;
    app.finish().await
}
