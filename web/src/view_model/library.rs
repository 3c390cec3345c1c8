//! The library: lessons, challenges, scenarios by topic, and saved runs.
pub mod thumb;

use crate::i18n::{Locale, args};
use crate::store::catalogue::{CHALLENGES, CatalogueEntry, LESSONS};
use crate::store::lesson_progress::Record;
use crate::store::saved_run::{SavedRun, SavedText};
use crate::store::setup::{Source, is_builtin};
use crate::store::{Store, path};
use crate::view_model::header;

const TOPICS: [(&str, &[&str]); 9] = [
    (
        "library.elections",
        &["first-light", "election", "split-vote"],
    ),
    (
        "library.replication",
        &["life-of-an-entry", "inflights", "figure-7", "figure-8"],
    ),
    (
        "library.storage",
        &[
            "lost-tail",
            "crash-at",
            "torn-tail",
            "restart",
            "lost-disk",
            "stalled-disk",
            "async-writes",
        ],
    ),
    (
        "library.snapshots",
        &["compaction", "follower-into-snapshot"],
    ),
    (
        "library.faults",
        &[
            "two-leaders",
            "partition",
            "prevote",
            "check-quorum",
            "flaky-network",
            "pause",
        ],
    ),
    (
        "library.clients",
        &[
            "stale-leader",
            "stale-read",
            "lease-read",
            "unknown-answer",
            "retry-once",
        ],
    ),
    (
        "library.members",
        &["membership", "joint-auto-leave", "demotion"],
    ),
    (
        "library.handover",
        &["transfer", "transfer-lagging", "forget-leader"],
    ),
    (
        "library.incidents",
        &[
            "half-a-switch",
            "three-of-four",
            "eager-laggard",
            "unreported-snapshot",
            "removed-member",
            "empty-folder",
            "deaf-candidate",
        ],
    ),
];

#[derive(Clone, Debug, PartialEq)]
pub struct ChoiceVm {
    /// Its folder, or the id of a scenario.
    pub id: String,
    /// `One leader, one log`.
    pub title: String,
    /// The duration, or the progress.
    pub note: String,
    pub done: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PathVm {
    pub name: &'static str,
    pub title: String,
    /// For whom it is, and how long it takes.
    pub about: String,
    /// A thumbnail of some logs.
    pub picture: Vec<thumb::RowVm>,
    pub steps: Vec<ChoiceVm>,
}

/// The logs that stand above each path.
const PICTURES: [&str; 3] = ["*12455 o1245 o1245", "o11 *122 x11", "*1122b o1122 o11"];

#[derive(Clone, Debug, PartialEq)]
pub struct RunVm {
    /// Its key in the storage.
    pub name: String,
    /// Its scenario: `Three nodes`.
    pub title: String,
    /// Its age.
    pub note: String,
    /// A thumbnail of its logs.
    pub picture: Vec<thumb::RowVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TopicVm {
    pub title: String,
    pub scenarios: Vec<ChoiceVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LibraryVm {
    /// The progress in the course, and the next lesson.
    pub headline: String,
    /// What to watch for in the next lesson.
    pub watch: String,
    /// The path that goes on, and the label of its button.
    pub start: (&'static str, String),
    pub paths: Vec<PathVm>,
    /// The lessons that are on no path.
    pub lessons: Vec<ChoiceVm>,
    pub runs: Vec<RunVm>,
    pub challenges: Vec<ChoiceVm>,
    pub topics: Vec<TopicVm>,
    /// Whether there is progress that could be exported or deleted.
    pub lesson_progress: bool,
    pub delete_label: String,
}

const MAX_RUNS: usize = 6;

/// The path on which the learner goes on, and its next lesson: that of this visit, or else the first that was begun and is not finished.
pub fn next(store: &Store) -> (&'static str, Option<&'static CatalogueEntry>) {
    let progress = &store.study.lesson_progress;
    let open = path::names().filter_map(|name| {
        let steps = path::steps(name).ok()?;
        let step = &steps[path::next_step(progress, name, &steps)?];
        Some((name, LESSONS.iter().find(|one| one.0 == step.what)))
    });
    let open: Vec<_> = open.collect();
    let plan = store.study.plan.as_ref();
    let is_here = |name| plan.is_some_and(|plan| plan.path == name);
    let is_begun = |name| progress.of(&path::record_name(name)).is_some();
    let found = open.iter().find(|(name, _)| is_here(*name));
    let found = found.or_else(|| open.iter().find(|(name, _)| is_begun(name)));
    let first = || (path::names().next().unwrap_or(""), LESSONS.first());
    found.or(open.first()).copied().unwrap_or_else(first)
}

pub fn run(store: &Store, run: &SavedRun) -> RunVm {
    let saved = SavedText::parse(&run.text);
    let value = |name| saved.as_ref().and_then(|saved| saved.value(name));
    let source = match value("source") {
        Some(id) if is_builtin(id) => Source::BuiltIn(id.to_owned()),
        _ => Source::Own(String::new()),
    };
    let nodes = value("nodes").and_then(|nodes| nodes.parse().ok());
    let age = run.minutes.map(|minutes| match minutes {
        ..60 => ("library.minutes_ago", minutes),
        60..2_880 => ("library.hours_ago", minutes / 60),
        _ => ("library.days_ago", minutes / 1_440),
    });
    RunVm {
        name: run.name.clone(),
        title: header::run_name(store.locale(), &source, nodes.unwrap_or(0)),
        note: age.map_or_else(String::new, |(key, count)| store.fill(key, args![count])),
        // The first release kept no picture.
        picture: thumb::parse(value("picture").unwrap_or("o o o")),
    }
}

pub fn library(store: &Store) -> LibraryVm {
    let done = |one: &&CatalogueEntry| is_done(store, one.0);
    let (path, next) = next(store);
    let count = LESSONS.iter().filter(done).count();
    let (title, watch) = next.map_or(("", ""), |one| title_and_watch(store.locale(), one));
    let minutes = next.map_or(0, |one| one.1);
    let topic = |(key, ids): &(&str, &[&str])| TopicVm {
        title: store.text(key),
        scenarios: ids.iter().map(|id| scenario(store, id)).collect(),
    };
    let headline = match count {
        0 => store.fill("library.first", args![title]),
        1 => store.fill("library.one_done", args![title]),
        _ if count == LESSONS.len() => store.text("library.all_done"),
        _ => store.fill("library.some_done", args![count, title]),
    };
    let delete_key = match store.study.confirm_delete {
        true => "library.forget_sure",
        false => "library.forget",
    };
    let paths: Vec<PathVm> = path::names()
        .zip(PICTURES)
        .map(|(name, picture)| self::path(store, name, picture))
        .collect();
    let is_on_path = |one: &CatalogueEntry| {
        let mut steps = paths.iter().flat_map(|path| &path.steps);
        steps.any(|step| step.id == one.0)
    };
    let others = LESSONS.iter().filter(|one| !is_on_path(one));
    LibraryVm {
        headline,
        watch: watch.to_owned(),
        start: (
            path,
            match store.study.lesson_progress.is_empty() {
                true => store.fill("library.start", args![minutes]),
                false => store.fill("library.continue", args![minutes]),
            },
        ),
        lessons: others.map(|one| choice(store, one)).collect(),
        paths,
        runs: store
            .saved_runs
            .iter()
            .take(MAX_RUNS)
            .map(|saved| run(store, saved))
            .collect(),
        challenges: CHALLENGES.iter().map(|one| choice(store, one)).collect(),
        topics: TOPICS.iter().map(topic).collect(),
        lesson_progress: !store.study.lesson_progress.is_empty() || !store.saved_runs.is_empty(),
        delete_label: store.text(delete_key),
    }
}

fn path(store: &Store, name: &'static str, picture: &str) -> PathVm {
    let steps = path::steps(name).unwrap_or_default();
    let record = store.study.lesson_progress.of(&path::record_name(name));
    let opened = record.map_or(0, |record| record.cards.0);
    let steps = steps.iter().enumerate().filter_map(|(at, step)| {
        let choice = choice(store, LESSONS.iter().find(|one| one.0 == step.what)?);
        let done = choice.done || !step.cards.is_empty() && at + 1 < opened;
        let note = if done { String::new() } else { choice.note };
        Some(ChoiceVm {
            done,
            note,
            ..choice
        })
    });
    PathVm {
        name,
        title: store.text(&format!("path.{name}")),
        about: store.text(&format!("path.{name}_about")),
        picture: thumb::parse(picture),
        steps: steps.collect(),
    }
}

/// The title of a lesson and what to watch for, in the language of the page or else the first available.
fn title_and_watch(locale: Locale, (_, _, texts): &CatalogueEntry) -> (&'static str, &'static str) {
    let own = texts.iter().find(|(tag, ..)| *tag == locale.tag());
    own.or(texts.first())
        .map_or(("", ""), |(_, title, watch)| (*title, *watch))
}

fn is_done(store: &Store, id: &str) -> bool {
    let record = store.study.lesson_progress.of(id);
    record.is_some_and(Record::is_finished)
}

fn choice(store: &Store, one: &CatalogueEntry) -> ChoiceVm {
    let (id, minutes, _) = one;
    let (title, watch) = title_and_watch(store.locale(), one);
    let record = store.study.lesson_progress.of(id);
    let done = is_done(store, id);
    let is_challenge =
        id.starts_with(|c: char| c.is_ascii_digit()) && CHALLENGES.iter().any(|c| c.0 == *id);
    let note = match record.map(|record| (record.inputs, record.cards)) {
        Some((Some(inputs), _)) if is_challenge => store.fill("library.reached", args![inputs]),
        _ if done => watch.to_owned(),
        Some((_, (at @ 1.., all))) => store.fill("lesson.step", args![at, all]),
        _ => store.fill("lesson.minutes", args![minutes]),
    };
    ChoiceVm {
        id: (*id).to_owned(),
        title: title.to_owned(),
        note,
        done,
    }
}

fn scenario(store: &Store, id: &str) -> ChoiceVm {
    ChoiceVm {
        id: id.to_owned(),
        title: store.text(&format!("scenario.{id}")),
        note: store.text(&format!("watch.{id}")),
        done: store.run.setup.source == Source::BuiltIn(id.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::catalogue::files;
    use crate::view_model::source::tests::{functions, sources};
    use std::collections::{BTreeMap, BTreeSet};
    use std::path::Path;

    fn folders(name: &str) -> Vec<String> {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(name);
        let entries = std::fs::read_dir(folder)
            .expect("the folder is there")
            .flatten();
        let folders = entries.filter(|entry| entry.path().is_dir());
        let mut names: Vec<String> = folders
            .map(|entry| entry.file_name().to_string_lossy().into_owned())
            .collect();
        names.sort();
        names
    }

    #[test]
    fn every_lesson_and_challenge_is_listed_in_every_language() {
        let store = Store::fresh();
        let library = library(&store);
        for (name, listed) in [
            ("lessons", {
                let on_paths = library.paths.into_iter().flat_map(|path| path.steps);
                let all = on_paths.chain(library.lessons);
                let all: BTreeMap<_, _> = all.map(|one| (one.id.clone(), one)).collect();
                all.into_values().collect()
            }),
            ("challenges", library.challenges),
        ] {
            let listed: Vec<ChoiceVm> = listed;
            let ids: Vec<String> = listed.iter().map(|choice| choice.id.clone()).collect();
            assert_eq!(ids, folders(name));
            for choice in &listed {
                let (_, (folder, _, tags)) = files(&choice.id).expect("it is listed");
                assert_eq!(folder, name);
                assert!(
                    Locale::all().all(|locale| tags.contains(&locale.tag())),
                    "{choice:?}"
                );
                assert!(!choice.note.is_empty());
            }
        }
    }

    #[test]
    fn every_scenario_has_one_topic_and_a_text() {
        let listed = TOPICS.map(|(_, ids)| ids).concat();
        let all: BTreeSet<&str> = script::library::ALL.iter().copied().collect();
        assert_eq!(listed.iter().copied().collect::<BTreeSet<_>>(), all);
        assert_eq!(listed.len(), all.len());
        for id in listed {
            for locale in Locale::all() {
                let key = format!("watch.{id}");
                assert_ne!(locale.text(&key), key);
            }
        }
    }

    #[test]
    fn every_function_that_a_lesson_names_exists_in_raft_core() {
        let mut known = BTreeSet::new();
        let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("../raft-core/src");
        for (_, text) in sources(&core) {
            functions(&text, |name, _| {
                known.insert(name);
            });
        }
        for name in ["lessons", "challenges"] {
            for folder in folders(name) {
                let path = format!("{}/../{name}/{folder}/en.md", env!("CARGO_MANIFEST_DIR"));
                let text = std::fs::read_to_string(path).expect("a text");
                let line = text
                    .lines()
                    .find_map(|line| line.strip_prefix("functions:"))
                    .expect("a line of functions");
                for function in line.split(',').map(str::trim) {
                    assert!(known.contains(function), "{folder} names {function}");
                }
            }
        }
    }
}
