//! Checks the shipped lessons and the example in `docs/lessons.md`.
//! `UPDATE_EXPECT=1 cargo test -p raftglass lessons` updates the example.
use crate::docs::regenerate;
use crate::support::{TestDir, assert_like, repo_path};
use course::lesson::{Kind, check};
use expect_test::expect_file;
use std::fs;

const PAGE: &str = include_str!("../../../docs/lessons.md");

#[test]
fn the_guide_is_up_to_date() {
    let page = regenerate(PAGE, &TestDir::new("guide"), ".");
    expect_file!["../../../docs/lessons.md"].assert_eq(&page);
}

#[test]
fn every_lesson_and_challenge_is_well_formed() {
    for (kind, name) in [(Kind::Lesson, "lessons"), (Kind::Challenge, "challenges")] {
        let entries = fs::read_dir(repo_path(name)).expect("the directory exists");
        let paths = entries.flatten().map(|entry| entry.path());
        let found: Vec<_> = paths.filter(|path| path.is_dir()).collect();
        assert!(found.len() >= 12, "{found:?}");
        for dir in found.into_iter().map(TestDir) {
            let texts = ["en.md", "zh.md"].map(|name| (name.to_owned(), dir.read(name)));
            let report = check(kind, &dir.read(kind.script()), &texts);
            assert_eq!(report.problems, [], "{:?}", dir.0);
            assert_eq!(report.remarks, [], "{:?}", dir.0);
            let has_questions = kind == Kind::Challenge || report.questions >= 2;
            assert!(has_questions, "{:?}", dir.0);
        }
    }
}

#[test]
fn a_quote_must_be_in_the_function_that_the_card_calls() {
    let lesson = TestDir(repo_path("lessons/07-when-logs-disagree"));
    let (dir, script) = (TestDir::new("quoted-line"), lesson.read("lesson.raft"));
    dir.write("en.md", lesson.read("en.md"));
    dir.write("lesson.raft", &script);
    dir.exits(0, "check .");
    // The function `MaybeDecrTo` has this text, and another card calls it.
    let changed = script.replace("our_term <= term", "self.next");
    for file in ["lesson.raft", "scenario.raft"] {
        dir.write(file, &changed);
        let error = format!("…{file}:…: no line of `findConflictByTerm` contains `self.next`: …");
        assert_like(&dir.exits(1, &format!("check {file}")).out, &error);
    }
}

#[test]
fn a_text_can_be_a_txt_file_but_markdown_takes_precedence() {
    let lesson = TestDir(repo_path("lessons/01-one-leader-one-log"));
    let dir = TestDir::new("txt-lesson");
    dir.write("lesson.raft", lesson.read("lesson.raft"));
    dir.write("en.txt", lesson.read("en.md"));
    dir.write("log.txt", "Notes that are not a translation.\n");
    assert_like(&dir.exits(0, "check .").out, "… words in en.txt\n…");
    dir.write("en.md", lesson.read("en.md"));
    assert_like(&dir.exits(0, "check .").out, "… words in en.md\n…");
}

#[test]
fn a_script_in_a_directory_is_found_whatever_the_case_of_its_extension() {
    let dir = TestDir::new("upper-case-extension");
    dir.write("Mine.RAFT", "cluster nodes=3\n");
    dir.write("NOTES.TXT", "Not a script.\n");
    assert_like(&dir.exits(0, "check .").out, "./Mine.RAFT: …");
}
