//! Learn: lessons, challenges, scenarios by topic, and saved runs.
pub mod lesson;
pub mod predict;
mod saved_run;
pub mod search;
pub mod thumbnail;

use crate::action::Deletion;
use crate::i18n::{self, Key, args, keys};
use crate::store::base::catalogue;
use crate::store::base::catalogue::{CHALLENGES, CatalogueEntry, LESSONS};
use crate::store::run::setup::Source;
use crate::store::storage::saved_run::SavedRun;
use crate::store::study::part::Part;
use crate::store::study::{StudyState, path};
use crate::view_model::Scene;
use crate::view_model::lecture::saved::SavedLectureVm;
use ::predict::Kinds;
use activity::path::{Lecture, PathStep};
pub use saved_run::saved_run;

/// The title of each topic, with the ids of its scenarios.
static TOPICS: [(Key, &[&str]); 11] = [
    (keys::LIBRARY_ELECTIONS, &["first-light", "election", "split-vote"]),
    (
        keys::LIBRARY_REPLICATION,
        &["life-of-an-entry", "inflights", "stale-tail", "figure-7", "figure-8"],
    ),
    (keys::LOAD_LABEL, &["pipelining", "slow-node", "failover"]),
    (
        keys::LIBRARY_STORAGE,
        &[
            "lost-tail",
            "crash-at",
            "torn-tail",
            "restart",
            "lost-disk",
            "stalled-disk",
            "async-writes",
            "etcd-server",
        ],
    ),
    (keys::LIBRARY_SNAPSHOTS, &["compaction", "follower-into-snapshot", "progress-transitions"]),
    (
        keys::LIBRARY_FAULTS,
        &["two-leaders", "partition", "prevote", "check-quorum", "flaky-network", "pause"],
    ),
    (
        keys::LIBRARY_CLIENTS,
        &["stale-leader", "stale-read", "lease-read", "unknown-answer", "retry-once"],
    ),
    (keys::LIBRARY_MEMBERS, &["first-start", "membership", "joint-auto-leave", "demotion"]),
    (keys::LIBRARY_HANDOVER, &["transfer", "transfer-lagging", "forget-leader"]),
    (keys::LIBRARY_RULES, script::library::STORIES),
    (
        keys::LIBRARY_INCIDENTS,
        &[
            "partial-switch-failure",
            "three-of-four",
            "lagging-candidate",
            "unreported-snapshot",
            "disruptive-server",
            "empty-folder",
            "deaf-candidate",
        ],
    ),
];

/// A lesson, challenge or scenario in a list.
#[derive(Clone, Debug, PartialEq)]
pub struct ItemVm {
    /// The directory name of a lesson or challenge, or the id of a scenario.
    pub id: String,
    pub title: String,
    /// The duration, the learner's progress, or what to watch for.
    pub note: String,
    /// Whether a lesson is finished, or whether a scenario is currently open.
    pub done: bool,
}

/// A learning path, which is a sequence of lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct PathVm {
    pub name: &'static str,
    pub title: String,
    /// The audience and the duration.
    pub description: String,
    pub thumbnail: Vec<thumbnail::ThumbnailRowVm>,
    pub steps: Vec<ItemVm>,
}

/// The thumbnail above each path, in the format that [`thumbnail::parse`] reads.
const PATH_THUMBNAILS: [&str; 3] = ["*12455 o1245 o1245", "o11 *122 x11", "*1122b o1122 o11"];

/// A prepared lecture.
#[derive(Clone, Debug, PartialEq)]
pub struct LectureVm {
    pub title: String,
    pub duration: String,
    /// The URL that presents the lecture, which a lecturer can bookmark.
    pub url: String,
    /// The URL of the lecture's plan in the manual, if the site includes the manual.
    pub plan: Option<String>,
}

/// A saved run or a typed script.
#[derive(Clone, Debug, PartialEq)]
pub struct RunVm {
    /// The run's key in browser storage.
    pub name: String,
    /// The name of the run's scenario, such as `Three nodes`.
    pub title: String,
    /// How long ago the run was saved, and its size if it is large.
    pub note: String,
    pub delete_label: String,
    pub thumbnail: Vec<thumbnail::ThumbnailRowVm>,
    /// The first lines of a typed script, which take the place of the thumbnail.
    pub excerpt: Option<String>,
}

/// A group of related scenarios.
#[derive(Clone, Debug, PartialEq)]
pub struct TopicVm {
    /// The key of the title, by which a link names the topic.
    pub key: Key,
    pub title: String,
    pub scenarios: Vec<ItemVm>,
}

/// The content of the library.
#[derive(Clone, Debug, PartialEq)]
pub struct LibraryVm {
    /// The label and the question kinds of each practice set. The set for the current view is
    /// first.
    pub practice_sets: Vec<(String, Kinds)>,
    /// The URL of the puzzle page, if the mode has that page.
    pub puzzle_url: Option<String>,
    /// The text in the search field.
    pub query: String,
    /// The results, which replace the lists unless the query is blank.
    pub found: Option<search::FoundVm>,
    /// The progress in the course, and the next lesson.
    pub headline: String,
    /// What to watch for in the next lesson.
    pub watch: String,
    /// The name of the path that the main button starts or continues.
    pub start_path: &'static str,
    /// The label of the main button.
    pub start_label: String,
    pub paths: Vec<PathVm>,
    pub lectures: Vec<LectureVm>,
    /// The user's saved lectures; `None` if the current mode does not offer them.
    pub my_lectures: Option<Vec<SavedLectureVm>>,
    /// The lessons that are on no path.
    pub lessons: Vec<ItemVm>,
    pub runs: Vec<RunVm>,
    pub challenges: Vec<ItemVm>,
    pub topics: Vec<TopicVm>,
    pub open_topic: Option<Key>,
    /// Whether there is progress or a saved run that could be deleted.
    pub has_saved_data: bool,
    pub delete_label: String,
}

impl LibraryVm {
    /// Returns whether the user has any work to export.
    pub fn can_export(&self) -> bool {
        self.has_saved_data || self.my_lectures.as_ref().is_some_and(|it| !it.is_empty())
    }
}

/// Returns the name of the path to continue, and its next step. Among the unfinished paths it
/// prefers the one being followed, then one that was started, then the first. If all are finished,
/// it returns the first path and its first step.
pub(crate) fn next_lesson(study: &StudyState) -> (&'static str, Option<PathStep>) {
    let progress = &study.lesson_progress;
    let unfinished = path::names().filter_map(|name| {
        let steps = catalogue::path_steps(name).ok()?;
        Some((name, steps.get(path::next_step(progress, name, &steps)?).cloned()))
    });
    let unfinished: Vec<_> = unfinished.collect();
    let position = study.path_position.as_ref();
    let is_current = |name| position.is_some_and(|position| position.path == name);
    let found = unfinished.iter().find(|(name, _)| is_current(*name));
    let found =
        found.or_else(|| unfinished.iter().find(|(name, _)| path::is_started(progress, name)));
    found.or(unfinished.first()).cloned().unwrap_or_else(|| {
        let first = path::names().next().unwrap_or("");
        (first, catalogue::path_steps(first).unwrap_or_default().into_iter().next())
    })
}

/// Builds the library.
pub fn library(
    scene: Scene,
    study: &StudyState,
    saved_runs: &[SavedRun],
    query: &str,
    has_manual: bool,
) -> LibraryVm {
    let (path, step) = next_lesson(study);
    let next = step.and_then(|step| catalogue::lesson(&step.target));
    let (title, watch) =
        next.map_or(("", ""), |it| (it.title(scene.locale), it.watch(scene.locale)));
    let minutes = next.map_or(0, |entry| entry.minutes);
    let topic = |(key, ids): &(Key, &[&str])| TopicVm {
        key: *key,
        title: scene.text(*key),
        scenarios: ids.iter().map(|id| scenario_item(scene, id)).collect(),
    };
    let is_confirming = study.unconfirmed_deletion == Some(Deletion::Progress);
    let delete_key = if is_confirming { keys::LIBRARY_FORGET_SURE } else { keys::LIBRARY_FORGET };
    let paths: Vec<PathVm> = path::names()
        .zip(PATH_THUMBNAILS)
        .map(|(name, thumbnail)| self::path(scene, study, name, thumbnail))
        .collect();
    let is_on_path = |entry: &CatalogueEntry| {
        let mut steps = paths.iter().flat_map(|path| &path.steps);
        steps.any(|step| step.id == entry.id)
    };
    let others = LESSONS.iter().filter(|entry| !is_on_path(entry));
    LibraryVm {
        practice_sets: practice_sets(scene),
        puzzle_url: None,
        query: query.to_owned(),
        found: search::search(scene, query),
        headline: headline(scene, study, &paths, title),
        watch: watch.to_owned(),
        start_path: path,
        start_label: if study.lesson_progress.is_empty() {
            scene.fill(keys::LIBRARY_START, args![minutes])
        } else {
            scene.fill(keys::LIBRARY_CONTINUE, args![minutes])
        },
        lessons: others.map(|entry| lesson_item(scene, study, entry)).collect(),
        paths,
        lectures: lectures(scene, has_manual),
        my_lectures: None,
        runs: saved_runs.iter().map(|saved| saved_run(scene, study, saved)).collect(),
        challenges: CHALLENGES.iter().map(|entry| lesson_item(scene, study, entry)).collect(),
        topics: TOPICS.iter().map(topic).collect(),
        open_topic: None,
        has_saved_data: !study.lesson_progress.is_empty()
            || !saved_runs.is_empty()
            || study.has_stored_items,
        delete_label: scene.text(delete_key),
    }
}

/// Returns the number of lessons that have a tick, and the `title` of the next one. A lesson also
/// has a tick if the learner has finished the part of it that is on a path.
fn headline(scene: Scene, study: &StudyState, paths: &[PathVm], title: &str) -> String {
    let steps = || paths.iter().flat_map(|path| &path.steps);
    let has_tick = |entry: &&CatalogueEntry| {
        study.lesson_progress.is_done(entry) || steps().any(|it| it.done && it.id == entry.id)
    };
    let count = LESSONS.iter().filter(has_tick).count();
    let key = match count {
        0 => keys::LIBRARY_FIRST,
        1 => keys::LIBRARY_ONE_DONE,
        _ if count == LESSONS.len() && steps().all(|step| step.done) => keys::LIBRARY_ALL_DONE,
        _ => keys::LIBRARY_SOME_DONE,
    };
    scene.fill(key, args![count, title])
}

/// Returns whether Learn lists a scenario. One that has a successor opens only from old links.
fn is_listed(id: &str) -> bool {
    TOPICS.iter().any(|(_, ids)| ids.contains(&id))
}

fn lectures(scene: Scene, has_manual: bool) -> Vec<LectureVm> {
    let lecture = |Lecture { name, minutes, .. }| LectureVm {
        title: i18n::path_title(scene.locale, name),
        duration: scene.fill(keys::LESSON_MINUTES, args![minutes]),
        url: format!("?present&path={name}&locale={}", scene.locale.tag()),
        plan: has_manual.then(|| {
            format!("{}#{name}", crate::view_model::menu::manual_page(scene.locale, "lectures"))
        }),
    };
    path::lectures().map(lecture).collect()
}

/// Builds a learning path.
fn path(scene: Scene, study: &StudyState, name: &'static str, thumbnail: &str) -> PathVm {
    let steps = catalogue::path_steps(name).unwrap_or_default();
    let progress = &study.lesson_progress;
    let attempt = path::attempt(progress, name);
    let steps = steps.iter().enumerate().filter_map(|(at, step)| {
        let (entry, part) = (catalogue::lesson(&step.target)?, Part::of_step(step)?);
        let done = path::is_step_finished(progress, name, at, step);
        let note = match (done, attempt.and_then(|_| part.first_open_question(attempt))) {
            (false, _) => unfinished_note(scene, study, entry, &part),
            (true, Some(_)) => scene.text(keys::LIBRARY_STILL_ASKED),
            (true, None) => String::new(),
        };
        let title = entry.title(scene.locale).to_owned();
        Some(ItemVm { id: entry.id.to_owned(), title, note, done })
    });
    PathVm {
        name,
        title: i18n::path_title(scene.locale, name),
        description: i18n::path_description(scene.locale, name),
        thumbnail: thumbnail::parse(thumbnail),
        steps: steps.collect(),
    }
}

fn lesson_item(scene: Scene, study: &StudyState, entry: &CatalogueEntry) -> ItemVm {
    let progress = &study.lesson_progress;
    let is_challenge = CHALLENGES.iter().any(|it| it.id == entry.id);
    let done = progress.is_done(entry);
    let note = match progress.get(entry.id).and_then(|record| record.fewest_inputs) {
        Some(inputs) if is_challenge => scene.fill(keys::LIBRARY_REACHED, args![inputs]),
        _ if done => entry.watch(scene.locale).to_owned(),
        _ => unfinished_note(scene, study, entry, &Part::whole(entry)),
    };
    ItemVm { id: entry.id.to_owned(), title: entry.title(scene.locale).to_owned(), note, done }
}

/// Returns the card that the learner has reached, or else the duration of the lesson.
fn unfinished_note(
    scene: Scene,
    study: &StudyState,
    entry: &CatalogueEntry,
    part: &Part,
) -> String {
    let reading = study.lesson_progress.reading(part);
    if reading.is_under_way() {
        scene.fill(keys::LESSON_STEP, args![at = reading.card, all = reading.card_count])
    } else {
        scene.fill(keys::LESSON_MINUTES, args![minutes = entry.minutes])
    }
}

fn scenario_item(scene: Scene, id: &str) -> ItemVm {
    ItemVm {
        id: id.to_owned(),
        title: i18n::scenario_title(scene.locale, id),
        note: i18n::scenario_hint(scene.locale, id),
        done: scene.run.setup.source == Source::BuiltIn(id.to_owned()),
    }
}

fn practice_sets(scene: Scene) -> Vec<(String, Kinds)> {
    let mut sets = [(keys::PRACTICE_PAPER, Kinds::PAPER), (keys::PRACTICE_ETCD, Kinds::ALL)];
    if scene.depth == ::predict::Depth::Etcd {
        sets.reverse();
    }
    let set = |(key, kinds): (Key, Kinds)| {
        let count = kinds.misconceptions().len();
        (scene.fill(key, args![count]), kinds)
    };
    sets.map(set).to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Direction, Study};
    use crate::i18n::Locale;
    use crate::store::Store;
    use crate::store::base::catalogue::{LessonLocation, locate};
    use crate::store::fixture::lesson_files;
    use crate::test_support::{for_each_method, sources};
    use std::collections::{BTreeMap, BTreeSet};
    use std::path::Path;

    fn directories(name: &str) -> Vec<String> {
        let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(name);
        let entries = std::fs::read_dir(directory).expect("the directory exists").flatten();
        let directories = entries.filter(|entry| entry.path().is_dir());
        let mut names: Vec<String> =
            directories.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
        names.sort();
        names
    }

    #[test]
    fn every_lesson_and_challenge_is_listed_in_every_language() {
        let store = Store::fresh();
        let library = library(store.scene(), &store.study, &store.saved_runs, "", false);
        for (name, listed) in [
            ("lessons", {
                let on_paths = library.paths.into_iter().flat_map(|path| path.steps);
                let all = on_paths.chain(library.lessons);
                let all: BTreeMap<_, _> = all.map(|entry| (entry.id.clone(), entry)).collect();
                all.into_values().collect()
            }),
            ("challenges", library.challenges),
        ] {
            let listed: Vec<ItemVm> = listed;
            let ids: Vec<String> = listed.iter().map(|item| item.id.clone()).collect();
            assert_eq!(ids, directories(name));
            for item in &listed {
                let LessonLocation { directory, languages: tags, .. } =
                    locate(&item.id).expect("the lesson is in the catalogue");
                assert_eq!(directory, name);
                assert!(Locale::all().all(|locale| tags.contains(&locale.tag())), "{item:?}");
                assert!(!item.note.is_empty());
            }
        }
    }

    #[test]
    fn the_headline_counts_the_part_of_a_lesson_that_has_a_tick() {
        let mut store = Store::fresh();
        store.reduce(Study::OpenPath { path: "hour".to_owned(), step: Some(5) });
        store.reduce(Study::Start(Box::new(lesson_files("07-when-logs-disagree"))));
        for _ in 0..30 {
            store.reduce(Study::Answer("1".to_owned()));
            store.reduce(Study::TurnCard(Direction::Next));
        }
        let library = library(store.scene(), &store.study, &[], "", false);
        let steps = library.paths.iter().flat_map(|path| &path.steps);
        assert_eq!(steps.filter(|it| it.done).count(), 1);
        assert!(library.headline.starts_with("One lesson done"), "{}", library.headline);
    }

    #[test]
    fn every_scenario_has_one_topic_and_a_text() {
        let listed = TOPICS.map(|(_, ids)| ids).concat();
        let all = BTreeSet::from_iter([script::library::ALL, script::library::STORIES].concat());
        let replaced = ["half-a-switch", "eager-laggard", "removed-member"];
        let known = [&listed[..], &replaced].concat();
        assert_eq!((BTreeSet::from_iter(known.clone()), known.len()), (all.clone(), all.len()));
        for id in all {
            for locale in Locale::all() {
                for text in [i18n::scenario_title(locale, id), i18n::scenario_hint(locale, id)] {
                    assert!(!text.ends_with(&format!(".{id}")), "{} lacks {text}", locale.tag());
                }
            }
        }
    }

    #[test]
    fn every_path_has_a_title_and_a_description_in_every_language() {
        for name in path::names() {
            for locale in Locale::all() {
                for key in [format!("path.{name}"), format!("path.{name}_about")] {
                    assert!(locale.lookup(&key).is_some(), "{} lacks {key}", locale.tag());
                }
            }
        }
    }

    #[test]
    fn every_function_that_a_lesson_names_exists_in_raft_core() {
        let mut known = BTreeSet::new();
        let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../raft-core/src");
        for (_, text) in sources(&core) {
            for_each_method(&text, |name| {
                known.insert(name);
            });
        }
        for name in ["lessons", "challenges"] {
            for directory in directories(name) {
                let path = format!("{}/../../{name}/{directory}/en.md", env!("CARGO_MANIFEST_DIR"));
                let text = std::fs::read_to_string(path).expect("the lesson has an English text");
                let line = text
                    .lines()
                    .find_map(|line| line.strip_prefix("functions:"))
                    .expect("the text has a `functions:` line");
                for function in line.split(',').map(str::trim) {
                    assert!(known.contains(function), "{directory} names {function}");
                }
            }
        }
    }
}
