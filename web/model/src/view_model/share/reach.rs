//! Finds the optional parts of the site that the open activity's SCORM package must include. A part
//! is a built-in lesson or challenge, the scenarios, the puzzle page or the logs page.
//! `xtask/src/scorm_files.rs` lists the files of each part, and the lessons that a built-in text
//! links to.
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::base::catalogue::{CHALLENGES, LESSONS};
use ::script::InitialLogs;
use course::legacy_names;

/// The puzzle page, whose module also checks the `disk` lines of an author's script.
const PUZZLE: &str = "puzzle";
const LOGS: &str = "logs";
/// The lessons that the explanations of a practice set link to.
const PRACTICE: &str = "practice";
const SCENARIOS: &str = "scenarios";

/// Returns the path that the open lesson or the current slide belongs to.
pub(super) fn open_path(store: &Store) -> Option<&str> {
    if let Some(position) = store.study.lesson.as_ref().and_then(|it| it.path_position.as_ref()) {
        return Some(&position.path);
    }
    let (lecture, _) = store.current_slide()?;
    Some(lecture.link.path.as_str()).filter(|path| !path.is_empty())
}

/// Returns the names of the parts of the site that the open activity needs, possibly with
/// duplicates.
pub(super) fn parts(store: &Store) -> Vec<&'static str> {
    if store.study.practice.is_some() {
        return vec![PRACTICE];
    }
    if let Some(path) = open_path(store) {
        return path_lessons(path).unwrap_or_default();
    }
    let Some(lesson) = &store.study.lesson else {
        return Vec::new();
    };
    let Some(files) = &lesson.custom_files else {
        return Vec::from_iter(catalogue::lesson(&lesson.id).map(|entry| entry.id));
    };
    let targets = files.texts.iter().flat_map(|(_, text)| link_targets(text));
    let mut parts = Vec::from_iter(targets.flat_map(linked_parts));
    if matches!(store.run.log_check.logs, InitialLogs::Puzzle(_)) {
        parts.push(PUZZLE);
    }
    parts
}

/// Returns the target of each link in a Markdown text.
fn link_targets(text: &str) -> impl Iterator<Item = &str> {
    let rests = text.split("](").skip(1);
    rests.filter_map(|rest| Some(rest.split_once(')')?.0.trim()))
}

/// Returns the parts that a link opens.
fn linked_parts(target: &str) -> Vec<&'static str> {
    let (url, fragment) = target.split_once('#').unwrap_or((target, ""));
    let (page, query) = url.split_once('?').unwrap_or((url, ""));
    match page.trim_start_matches("./") {
        "puzzle.html" => vec![PUZZLE],
        // The findings on the logs page link to lessons, so all lessons are included.
        "logs.html" => Vec::from_iter(LESSONS.iter().map(|entry| entry.id).chain([LOGS])),
        // If the query does not name the lessons, or there is a fragment, the link could open any
        // lesson, challenge or scenario.
        "" | "index.html" => match named_parts(query) {
            Some(lessons) if fragment.is_empty() => lessons,
            _ => Vec::from_iter(
                LESSONS.iter().chain(CHALLENGES).map(|entry| entry.id).chain([SCENARIOS]),
            ),
        },
        _ => Vec::new(),
    }
}

/// Returns the parts that a query opens, or `None` if the query alone does not determine them.
fn named_parts(query: &str) -> Option<Vec<&'static str>> {
    let mut lessons = Vec::new();
    for (name, value) in query.split('&').filter_map(|pair| pair.split_once('=')) {
        match name {
            // A lesson's former name or number can open one of several lessons, depending on the
            // card, so all of them are included.
            "lesson" => {
                let former = legacy_names::lesson(value).into_iter();
                lessons.extend(former.flat_map(|lesson| lesson.lessons()));
                lessons.extend(catalogue::locate(value).map(|location| location.id));
            }
            "path" => lessons.extend(path_lessons(value)?),
            "practice" => lessons.push(PRACTICE),
            "scenario" => lessons.push(SCENARIOS),
            "src" | "link" => return None,
            _ => {}
        }
    }
    Some(lessons)
}

/// Returns the IDs of a path's lessons, or `None` if the path is invalid or one of its steps is a
/// URL.
pub(super) fn path_lessons(path: &str) -> Option<Vec<&'static str>> {
    let steps = catalogue::path_steps(path).ok()?;
    let id = |target| Some(catalogue::lesson(target)?.id);
    steps.iter().map(|step| id(&step.target)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Study;
    use crate::store::fixture::lesson_files;

    #[test]
    fn a_link_needs_the_parts_that_it_opens() {
        for (target, parts) in [
            ("?lesson=exam-heart&mark=end", &["exam-heart"][..]),
            ("./index.html?locale=zh&lesson=27", &["27-who-may-win"]),
            ("?path=26,27", &["26-how-many-may-fail", "27-who-may-win"]),
            ("puzzle.html#exercise=7", &[PUZZLE]),
            ("?scenario=figure-8", &[SCENARIOS]),
            ("https://example.org/?lesson=27", &[]),
        ] {
            assert_eq!(linked_parts(target), parts, "{target}");
        }
        let logs = linked_parts("logs.html");
        assert!(logs.contains(&LOGS) && logs.contains(&"02-an-election"));
        let renumbered = linked_parts("?lesson=09-snapshots-and-compaction");
        assert!(renumbered.contains(&"11-snapshots-and-compaction"));
        for target in ["#r1.abc", "?src=lessons/02-an-election/"] {
            assert_eq!(linked_parts(target).len(), LESSONS.len() + CHALLENGES.len() + 1);
        }
    }

    #[test]
    fn an_authors_lesson_needs_its_links_and_the_solver_for_its_disk_lines() {
        let mut files = lesson_files("02-an-election");
        let mut store = Store::fresh();
        store.reduce(Study::Start(Box::new(files.clone())));
        assert_eq!(parts(&store), ["02-an-election"]);

        files.is_built_in = false;
        files.script = "cluster nodes=3\ndisk 1 1 1\nmark start\n".to_owned();
        let text = "# Logs\n\n## start: Start\n\nSee [the exam](?lesson=exam-etcd).\n";
        files.texts = vec![("en".to_owned(), text.to_owned())];
        store.reduce(Study::Start(Box::new(files)));
        assert_eq!(parts(&store), ["exam-etcd", PUZZLE]);
    }
}
