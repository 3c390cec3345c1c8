//! Tests opening a trace of another Raft implementation.

use crate::app::App;
use e2e::{Result, Size};

const PAGE: &str = include_str!("../../../../docs/your-own.md");

/// Returns the example trace with this file name from `docs/your-own.md`.
fn example(name: &str) -> &'static str {
    let (_, from) =
        PAGE.split_once(&format!("```jsonl {name}\n")).expect("the page has this example");
    from.split_once("```").expect("the code block is closed").0
}

#[tokio::test]
async fn a_dropped_trace_is_opened_with_its_findings() -> Result {
    let app = App::open(Size::PROJECTOR, "?").await?;
    app.drop_files(&[("double-vote.jsonl", example("double-vote.jsonl"))]).await?;
    app.until(|view| view.has("trace")).await?;
    assert_eq!(app.page.count(".finding").await?, 2);
    app.keys("ArrowRight ArrowRight").await?;
    app.inspect("Safety").await?;
    assert_eq!(app.page.count(".checks .broken").await?, 0);
    app.click_css(".finding").await?;
    assert_eq!(app.page.count(".finding[aria-current]").await?, 1);
    let written = app.page.text(".trace .problem-lines").await?;
    assert!(written.contains("MsgVoteResp") && written.contains("18"), "{written}");
    assert!(app.page.count(".checks .broken").await? > 0);
    app.expect_accessible().await?;
    app.finish().await
}
