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
        ("en.md", include_str!("../../../../lessons/02-an-election/en.md")),
        ("lesson.raft", include_str!("../../../../lessons/02-an-election/lesson.raft")),
    ])
    .await?;
    let view = app.until(|view| view.text_contains("name", "Leader election")).await?;
    assert_eq!(view.notices.len(), 0);
    app.page.reload().await?;
    app.until(|view| view.text_contains("name", "Leader election")).await?;

    app.drop_files(&[("n1.jsonl", TRACE), ("n2.jsonl", OTHER)]).await?;
    let view = app.until(|view| view.has("trace")).await?;
    assert!(view.lanes.len() == 2 && !view.has_notice("Opened "));
    app.page.reload().await?;
    app.until(|view| view.has("trace")).await?;

    let mixed = [("a.png", IMAGE), ("notes.md", "# Ours"), ("run.jsonl", TRACE)];
    app.drop_files(&mixed).await?;
    let view = app.until(|view| view.has_notice("Opened run.jsonl")).await?;
    assert_eq!(view.lanes.len(), 1);

    app.drop_files(&[("a.raft", SCRIPT), ("b.raft", SCRIPT)]).await?;
    let view = app.until(|view| view.has_notice("Opened a.raft")).await?;
    assert!(view.has("script-dialog"));

    app.drop_files(&[("mine.zip", "PK\u{3}\u{4}\0mine/lesson.raft")]).await?;
    app.until(|view| view.has_notice("Extract it")).await?;
    app.drop_files(&[(".DS_Store", "")]).await?;
    app.wait_for_notice("None of these files").await?;
    app.finish().await
}

#[tokio::test]
async fn too_many_files_and_an_empty_or_unreadable_one_are_refused() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.drop_files(&vec![("n1.jsonl", TRACE); 2_001]).await?;
    app.wait_for_notice("more than 2,000 files").await?;
    app.drop_files(&[("mine.raft", "")]).await?;
    app.wait_for_notice("mine.raft is empty").await?;
    app.drop_files(&[("n1.jsonl", TRACE), ("n2.jsonl", "\n")]).await?;
    app.wait_for_notice("n2.jsonl is empty").await?;

    app.page.js("File.prototype.arrayBuffer = () => Promise.reject(new Error('gone'))").await?;
    app.drop_files(&[("gone.raft", SCRIPT)]).await?;
    let view = app.until(|view| view.has_notice("cannot read gone.raft")).await?;
    assert!(!view.has("trace") && !view.has("script-dialog"));
    app.finish().await
}

#[tokio::test]
async fn a_script_that_is_loaded_by_url_can_be_utf_16() -> Result {
    let dir = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("utf-16");
    let units = "\u{feff}cluster nodes=5\r\n".encode_utf16();
    let bytes: Vec<u8> = units.flat_map(u16::to_le_bytes).collect();
    std::fs::create_dir_all(&dir).expect("the directory can be created");
    std::fs::write(dir.join("five.raft"), bytes).expect("the file can be written");
    let site = e2e::Site::course(&dir, true).await?;
    let page = e2e::Page::open_url(&site.url("raftglass/?src=/five.raft")).await?;
    page.wait_for_lanes(5).await?;
    page.close().await
}

#[tokio::test]
async fn a_dropped_lesson_keeps_its_advice_after_its_text_and_travels_in_its_link() -> Result {
    let script = "cluster nodes=3\nmark start\n";
    let text = "# Mine\n\n## start: My card\n\nMy text.\n";
    let app = App::open(Size::DESKTOP, "?").await?;
    app.drop_files(&[("lesson.raft.txt", script), ("en.md.txt", text)]).await?;
    app.wait_for_notice("Rename lesson.raft.txt").await?;
    app.drop_files(&[("Lesson.RAFT", script), ("EN.md.txt", text)]).await?;
    app.click_css("[data-name=lesson-advice] summary").await?;
    app.wait_for_text("lesson-advice", "goal").await?;
    assert_eq!(app.page.count("[data-name=lesson-warnings]").await?, 0);
    app.expect_accessible().await?;
    app.click("share").await?;
    app.page.wait_for_element("[data-name=share-link]").await?;
    let link = app.page.eval_on("[data-name=share-link]", "value").await?;
    let other = e2e::Page::open_url(link.as_str().expect("the link is text")).await?;
    other.wait_for_text("[data-name=card-title]", "My card").await?;
    assert_eq!(other.count("[data-name=lesson-advice]").await?, 0);
    other.finish().await?;
    app.finish().await
}
