//! Tests dropping several files at once.

use crate::app::App;
use e2e::{Result, Size};

const TRACE: &str = r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#;
const OTHER: &str = r#"{"node":2,"term":1,"what":"role","role":"StateFollower"}"#;
const SCRIPT: &str = "cluster nodes=5 seed=1\n";
const IMAGE: &str = "\u{89}PNG\0\0\0\rIHDR";

#[tokio::test]
async fn dropped_files_are_combined_or_the_opened_one_is_named() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.drop_files(&[
        (".DS_Store", "\0\0\0\u{1}Bud1"),
        ("Thumbs.db", "\u{d0}\0"),
        (
            "en.md",
            include_str!("../../../lessons/02-an-election/en.md"),
        ),
        (
            "lesson.raft",
            include_str!("../../../lessons/02-an-election/lesson.raft"),
        ),
    ])
    .await?;
    let view = app
        .until(|view| view.text_contains("name", "Leader election"))
        .await?;
    assert_eq!(view.notices.len(), 0);
    app.page.driver().refresh().await?;
    app.until(|view| view.text_contains("name", "Leader election"))
        .await?;

    app.drop_files(&[("n1.jsonl", TRACE), ("n2.jsonl", OTHER)])
        .await?;
    let view = app.until(|view| view.has("trace")).await?;
    assert!(view.lanes.len() == 2 && !view.has_notice("Opened "));
    app.page.driver().refresh().await?;
    app.until(|view| view.has("trace")).await?;

    let mixed = [
        ("a.png", IMAGE),
        ("notes.md", "# Ours"),
        ("run.jsonl", TRACE),
    ];
    app.drop_files(&mixed).await?;
    let view = app
        .until(|view| view.has_notice("Opened run.jsonl"))
        .await?;
    assert_eq!(view.lanes.len(), 1);

    app.drop_files(&[("a.raft", SCRIPT), ("b.raft", SCRIPT)])
        .await?;
    let view = app.until(|view| view.has_notice("Opened a.raft")).await?;
    assert!(view.has("script-dialog"));

    app.drop_files(&[("mine.zip", "PK\u{3}\u{4}\0mine/lesson.raft")])
        .await?;
    app.until(|view| view.has_notice("Extract it")).await?;
    app.drop_files(&[(".DS_Store", "")]).await?;
    app.wait_for_notice("None of these files").await?;
    app.finish().await
}
