//! Several files dropped at once.

use crate::glass::Glass;
use e2e::{Result, Size};

const TRACE: &str = r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#;
const OTHER: &str = r#"{"node":2,"term":1,"what":"role","role":"StateFollower"}"#;
const SCRIPT: &str = "cluster nodes=5 seed=1\n";
const PICTURE: &str = "\u{89}PNG\0\0\0\rIHDR";

#[tokio::test]
async fn files_that_are_dropped_together_are_one_thing_or_named() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass
        .drop_files(&[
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
    let view = glass
        .until(|view| view.part_contains("name", "An election"))
        .await?;
    assert_eq!(view.notices.len(), 0);
    glass.page.driver().refresh().await?;
    glass
        .until(|view| view.part_contains("name", "An election"))
        .await?;

    glass
        .drop_files(&[("n1.jsonl", TRACE), ("n2.jsonl", OTHER)])
        .await?;
    let view = glass.until(|view| view.has("trace")).await?;
    assert!(view.lanes.len() == 2 && !view.has_notice("Read:"));
    glass.page.driver().refresh().await?;
    glass.until(|view| view.has("trace")).await?;

    let alone = [
        ("a.png", PICTURE),
        ("notes.md", "# Ours"),
        ("run.jsonl", TRACE),
    ];
    glass.drop_files(&alone).await?;
    let view = glass
        .until(|view| view.has_notice("Read: run.jsonl"))
        .await?;
    assert_eq!(view.lanes.len(), 1);

    glass
        .drop_files(&[("a.raft", SCRIPT), ("b.raft", SCRIPT)])
        .await?;
    let view = glass.until(|view| view.has_notice("Read: a.raft")).await?;
    assert!(view.has("script-dialog"));

    glass
        .drop_files(&[("mine.zip", "PK\u{3}\u{4}\0mine/lesson.raft")])
        .await?;
    glass.until(|view| view.has_notice("unpack it")).await?;
    glass.drop_files(&[(".DS_Store", "")]).await?;
    glass.notice("There is no file").await?;
    glass.finish().await
}
