//! Tests the Why panel with the mouse and with the keyboard.

use crate::app::App;
use e2e::{Result, Size};

const AFTER_COMMIT: &str = "?scenario=life-of-an-entry&step=90&depth=etcd";

#[tokio::test]
async fn each_kind_of_value_in_the_diagram_answers_why() -> Result {
    let app = App::open(Size::DESKTOP, AFTER_COMMIT).await?;
    for (css, title) in [
        ("[data-why='1 Role']", "Why is the role Leader?"),
        ("[data-why='2 Term']", "Why is the term 1?"),
        ("[data-lane='2'] .cell[data-index='2']", "Why is entry 2 from term 1?"),
        (".log-value[data-why='2 Committed']", "Why is committed 2?"),
        (".log-value[data-why='1 Applied']", "Why is applied 2?"),
        (".prefix-bar[data-why='2 Committed']", "Why is committed 2?"),
        (".prefix-bar[data-why='1 Applied']", "Why is applied 2?"),
        (".strip-word[data-why='1 State(2)']", "Why is State Replicate?"),
        (".strip-word[data-why='1 Match(2)']", "Why is Match 2?"),
        (".strip-word[data-why='1 Next(2)']", "Why is Next 3?"),
        (".caret[data-why='1 Match(2)']", "Why is Match 2?"),
        (".caret[data-why='1 Next(2)']", "Why is Next 3?"),
    ] {
        app.page.click(css).await?;
        app.wait_for_text("why-title", title).await?;
    }
    assert_eq!(app.page.count("[data-name=causes]").await?, 0);
    app.expect_accessible().await?;
    app.click("why-chain").await?;
    app.wait_for_text("why-next", "Step").await?;
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn the_keyboard_asks_from_the_node_tab_and_follows_a_cause_into_the_source() -> Result {
    let app =
        App::open(Size::DESKTOP, &format!("{AFTER_COMMIT}&field=n2.raftLog.committed")).await?;
    let focus = "document.querySelector('[data-field=\"raftLog.committed\"]').focus()";
    app.page.js(focus).await?;
    app.keys("Tab Enter").await?;
    app.wait_for_text("why-answer", "committed").await?;
    // Close, the list of values, Earlier and Later come before the button for the chain.
    app.keys("Tab Tab Tab Tab Tab Enter").await?;
    app.wait_for_text("causes", "n1 appends x=1").await?;
    app.keys("Tab Enter Enter").await?;
    app.wait_for_text("source-title", "RaftLog::maybe_append").await?;
    app.keys("Escape").await?;
    app.wait_for_text("why-title", "Why is committed 2?").await?;
    app.finish().await
}

#[tokio::test]
async fn a_phone_shows_the_answer_and_the_route_in_chinese() -> Result {
    let app = App::open(Size::PHONE, &format!("{AFTER_COMMIT}&locale=zh")).await?;
    app.page.click(".log-value[data-why='2 Committed']").await?;
    app.wait_for_text("why-title", "committed 为什么是 2？").await?;
    app.click("why-chain").await?;
    app.wait_for_text("route", "Ready").await?;
    app.expect_accessible().await?;
    app.finish().await
}
