//! Tests the files, options and output of earlier releases. The `released` test of the web crate
//! opens the other files in `tests/released/`.
use crate::support::{TestDir, assert_like, exits, repo_path, stderr};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use test_support::sweep;

const RELEASED: &str = "tests/released/5858931";

#[test]
fn scripts_of_the_first_release_pass_unless_a_line_was_misread() {
    let printed = exits(1, &format!("check {RELEASED}/scripts"));
    let errors = "…as-many-voters-as-nodes.raft:2:9: expected nodes=3 or more…\
                  one-disk-and-all-links.raft:3:22: expected only fsync= or tick=…21 passed, 2 failed…";
    assert_like(&printed.out, errors);
    let warnings = printed.err;
    for expected in [
        "nothing-matches.raft:5: warning: nothing to deliver",
        "after-a-panic.raft:11: warning: `tick 3` is not possible",
        "a-learner-beside-the-nodes.raft:2:9: warning: expected nodes=4 or more",
    ] {
        assert!(warnings.contains(expected), "{expected}: {warnings}");
    }
}

#[test]
fn events_that_are_not_checked_are_named() {
    let warnings = exits(0, &format!("check {RELEASED}/traces/late-commit.jsonl")).err;
    let unknown = "the event \"input\" is unknown: skipped and not checked (3 times)";
    assert_like(&warnings, "…late-commit.jsonl:2: warning: …");
    assert!(warnings.contains(unknown), "{warnings}");
}

#[test]
fn a_link_reports_where_its_run_diverges() {
    let links = fs::read_to_string(format!("../{RELEASED}/links.txt")).expect("the file exists");
    let condition = "!leader && reached(after)";
    let line = links.lines().find(|line| line.ends_with(condition));
    let link = line.and_then(|line| line.split(' ').next());
    // An expectation fails.
    let out = exits(1, &format!("check {}", link.expect("the link exists"))).out;
    let report = "…2 marks…the replay diverges: line 7: `count(running) == 3` does not hold…";
    assert_like(&out, report);
}

#[test]
fn other_text_files_are_ignored_in_a_directory_but_fail_when_named() {
    let course = TestDir::new("course");
    course.write("requirements.txt", "mkdocs==1.6.1\n");
    course.write("one.raft", "cluster\nrun until leader\n");
    assert_like(&course.exits(0, "check .").out, "…\n1 passed, 0 failed\n");
    let named = course.exits(1, "check requirements.txt").out;
    assert_like(&named, "…\n0 passed, 1 failed\n");
}

/// Asserts that `current` has every field of `released` with the same value. It may have more.
fn assert_extends(current: &Value, released: &Value, path: &str) {
    match (current, released) {
        (Value::Object(current), Value::Object(released)) => {
            for (name, value) in released {
                let path = format!("{path}.{name}");
                assert_extends(current.get(name).expect(&path), value, &path);
            }
        }
        (Value::Array(current), Value::Array(released)) => {
            assert_eq!(current.len(), released.len(), "{path}");
            for (index, (current, released)) in current.iter().zip(released).enumerate() {
                assert_extends(current, released, &format!("{path}[{index}]"));
            }
        }
        _ => assert_eq!(current, released, "{path}"),
    }
}

#[test]
fn json_output_keeps_the_fields_and_values_of_every_release() {
    let parse = |text: &str| serde_json::from_str::<Value>(text).expect("valid JSON");
    let mut compared = 0;
    let releases = fs::read_dir(repo_path("tests/released")).expect("tests/released/ exists");
    for release in releases.flatten().filter(|entry| entry.path().is_dir()) {
        let release = TestDir(release.path());
        let expected = release.read("expected.txt");
        let lines = expected.lines().filter_map(|line| line.split_once(' '));
        for (file, command) in lines.filter(|(file, _)| file.starts_with("json/")) {
            let current = parse(&exits(0, command).out);
            assert_extends(&current, &parse(&release.read(file)), file);
            compared += 1;
        }
    }
    assert!(compared >= 6, "only {compared} files were compared");
}

#[test]
fn answers_to_a_released_worksheet_get_the_same_grades() {
    let dir = TestDir(repo_path("tests/released/61b4281e/worksheet"));
    let grades = dir.exits(1, "check --links answers.txt --csv").out;
    // Later releases can append columns.
    let released = dir.read("grades.csv");
    assert_eq!(grades.lines().count(), released.lines().count());
    for (line, released) in grades.lines().zip(released.lines()) {
        assert!(line.starts_with(&format!("{released},")), "{line}");
    }
}

/// Grades one link with the custom lessons of its release. Returns the columns `result`, `inputs`,
/// `score` and `points`, separated by commas.
fn grade(class: &TestDir, link: &str, release: &Path) -> String {
    class.write("links.txt", format!("Ada https://courses.example/raft/{link}\n"));
    let mut command = class.command("check --links links.txt --csv");
    let lessons = release.join("lessons");
    if lessons.is_dir() {
        command.arg("--challenges").arg(lessons);
    }
    let output = command.output().expect("the binary runs");
    let mut rows = csv::Reader::from_reader(&*output.stdout).into_deserialize();
    let row = rows.next().unwrap_or_else(|| panic!("{link}: {}", stderr(&output)));
    let row: BTreeMap<String, String> = row.expect("the output is CSV");
    ["result", "inputs", "score", "points"].map(|column| &*row[column]).join(",")
}

#[test]
fn result_links_of_every_release_get_the_same_grades() {
    let releases = fs::read_dir(repo_path("tests/released")).expect("tests/released/ exists");
    let mut graded = 0;
    for release in releases.flatten().map(|entry| entry.path()) {
        let grades = fs::read_to_string(release.join("grades.txt")).unwrap_or_default();
        let lines = Vec::from_iter(sweep::sample(grades.lines()));
        graded += lines.len();
        sweep::for_each(lines.into_iter().enumerate(), |(number, line)| {
            let (link, expected) = line.split_once(' ').expect("a link and its grade");
            let class = TestDir::new(&format!("released-grades-{number}"));
            assert_eq!(grade(&class, link, &release), expected, "{link}");
        });
    }
    assert!(graded > 0, "no release has grades");
}

#[test]
fn clean_class_lists_give_the_gradebook_files_of_every_release() {
    let releases = fs::read_dir(repo_path("tests/released")).expect("tests/released/ exists");
    let mut compared = 0;
    for release in releases.flatten().filter(|entry| entry.path().is_dir()) {
        let lists = TestDir(release.path().join("gradebooks"));
        let expected = TestDir(release.path()).read("expected.txt");
        let lines = expected.lines().filter_map(|line| line.strip_prefix("gradebooks/"));
        for (file, command) in lines.filter_map(|line| line.split_once(' ')) {
            // Each list has a wrong answer.
            assert_eq!(lists.exits(1, command).out, lists.read(file), "{file}");
            compared += 1;
        }
    }
    assert!(compared > 0, "no release has a gradebook file");
}
