//! Checks that scripts, links and stored data from earlier releases still open.
//! `tests/released/README.md` describes the files.
mod activities;
mod browser;
mod export;
mod lecture;
mod outcome;

use crate::action::{Direction, Study};
use crate::i18n::Locale;
use crate::store::base::catalogue::{CHALLENGES, LESSONS};
use crate::store::base::prefs::{Depth, Prefs};
use crate::store::study::lesson::{LessonFiles, Verdict};
use crate::store::study::lesson_progress::LessonProgress;
use activities::{
    check_activity_link, check_attempt, check_host_state, check_practice_set, check_question_link,
    check_tab,
};
use browser::{act, lesson_files, open, open_with_progress, resume_run};
use course::challenge::{Challenge, challenge_id};
use course::lesson::{self, Kind};
use course::link::Link;
use export::check_export;
use lecture::check_stored_lecture;
use outcome::{check_condition, check_shown, current_card};
use script::OpenOptions;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use test_support::sweep;
use timeline::Timeline;

/// The result of one check. The error describes the problem.
type CheckResult = Result<(), String>;

/// Checks the input on a line against the rest of that line.
type LineCheck = fn(&str, &str) -> CheckResult;

const UNDESCRIBED: &str = "no test opens this file; see tests/released/README.md";

fn repository_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the sorted names of the entries in a directory, or nothing if it is not a directory.
fn file_names(directory: &Path) -> Vec<String> {
    let paths = user_files::list(directory).unwrap_or_default();
    let names = paths.iter().filter_map(|path| path.file_name());
    names.map(|name| name.to_string_lossy().into_owned()).collect()
}

#[test]
fn data_from_earlier_releases_still_opens() {
    let releases = repository_root().join("tests/released");
    let mut problems = Vec::new();
    for release in file_names(&releases) {
        let directory = releases.join(&release);
        if !directory.is_dir() {
            continue;
        }
        let expected = Expectations(read(&directory.join("expected.txt")));
        let mut record = |location: String, result: CheckResult| {
            problems.extend(result.err().map(|problem| format!("{release}/{location}: {problem}")));
        };
        for name in file_names(&directory) {
            let path = directory.join(&name);
            if let Some(check) = line_check(&name) {
                check_lines(&name, &read(&path), check, &mut record);
                continue;
            }
            match &*name {
                "expected.txt" => record(name, expected.check_files_exist(&directory)),
                "learned.txt" => record(name, check_progress(&read(&path), &expected)),
                // The tests of the CLI, the puzzle page and raft-core open these files.
                "json" | "worksheet" | "gradebooks" | "grades.txt" | "puzzles.txt"
                | "exercises.txt" | "raft-core.txt" | "raft-core.jsonl" => {}
                _ if path.is_file() => record(name, Err(UNDESCRIBED.to_owned())),
                _ => {
                    let files = Vec::from_iter(sweep::sample(file_names(&path)));
                    let results =
                        sweep::map(&files, |file| check_file(&directory, &name, file, &expected));
                    for (file, result) in files.iter().zip(results) {
                        record(format!("{name}/{file}"), result);
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

/// Returns the check for a file that has one sample on each line.
fn line_check(file: &str) -> Option<LineCheck> {
    Some(match file {
        "activities.txt" => check_activity_link,
        "addresses.txt" => check_query,
        "cards.txt" => check_card_names,
        "links.txt" => check_link,
        "paths.txt" => check_path_cards,
        "practice.txt" => check_practice_set,
        "questions.txt" => check_question_link,
        "results.txt" => check_challenge_result,
        "states.txt" => check_host_state,
        _ => return None,
    })
}

/// The scripts with a line that was silently misread. They get an error, and the changelog's
/// upgrade step restores their runs.
const NEED_UPGRADE: [&str; 2] = ["as-many-voters-as-nodes.raft", "one-disk-and-all-links.raft"];

/// The scenarios in which a write now waits for a leader, with the step at which each ended. A URL
/// without a step opens today's scenario, and one with a step the earlier run.
const CHANGED_SCENARIOS: [(&str, usize); 3] = [
    ("?scenario=failover", 1135),
    ("?scenario=lagging-candidate", 357),
    ("?scenario=partial-switch-failure", 693),
];

/// Checks the sample `file` in the subdirectory `kind` of a release's directory.
fn check_file(release: &Path, kind: &str, file: &str, expected: &Expectations) -> CheckResult {
    let location = format!("{kind}/{file}");
    let path = release.join(&location);
    match kind {
        "scripts" | "traces" => {
            let mut text = read(&path);
            if NEED_UPGRADE.contains(&file) {
                assert!(play_script(&text).is_err(), "{file}");
                text = script::pin_to_version(&text, cluster::SimulatorVersion::V4);
            }
            let timeline = play_script(&text)?;
            expected.check(&location, |condition| check_condition(condition, &timeline))
        }
        "runs" => {
            let store = resume_run(&read(&path))?;
            expected.check(&location, |outcome| check_shown(&store, outcome))
        }
        "tabs" => {
            let progress = std::fs::read_to_string(release.join("attempts").join(file));
            let progress = progress.unwrap_or_default();
            expected.check(&location, |outcome| check_tab(&read(&path), &progress, outcome))
        }
        "attempts" => expected.check(&location, |line| check_attempt(&read(&path), line)),
        "progress" => expected.check(&location, |line| check_path_resumes(&read(&path), line)),
        "preferences" => expected.check(&location, |line| check_preferences(&read(&path), line)),
        "lectures" => expected.check(&location, |line| check_stored_lecture(&read(&path), line)),
        "exports" => expected.check(&location, |line| check_export(&read(&path), line)),
        "lessons" => {
            let files = check_lesson_directory(&path)?;
            expected.lines_for(&location).try_for_each(|line| check_lesson_card(&files, line))
        }
        _ => Err(UNDESCRIBED.to_owned()),
    }
}

/// The contents of a release's `expected.txt`. Each line has a file name, a space and an expected
/// result.
struct Expectations(String);

impl Expectations {
    /// Returns the expected results of `file`.
    fn lines_for<'a>(&'a self, file: &'a str) -> impl Iterator<Item = &'a str> {
        let lines = self.0.lines().filter_map(|line| line.split_once(' '));
        lines.filter_map(move |(name, text)| (name == file).then_some(text.trim()))
    }

    /// Runs `check` on each expected result of `file`. Fails if there is none.
    fn check(&self, file: &str, check: impl Fn(&str) -> CheckResult) -> CheckResult {
        let mut conditions = self.lines_for(file).peekable();
        if conditions.peek().is_none() {
            return Err("expected.txt has no line for this file".to_owned());
        }
        conditions.try_for_each(check)
    }

    /// Checks that every file that has an expected result exists in `directory`.
    fn check_files_exist(&self, directory: &Path) -> CheckResult {
        let mut named = self.0.lines().filter_map(|line| line.split(' ').next());
        let missing = named.find(|name| !directory.join(name).exists());
        missing.map_or(Ok(()), |name| Err(format!("there is no {name}")))
    }
}

fn require(condition: bool, problem: String) -> CheckResult {
    condition.then_some(()).ok_or(problem)
}

/// Runs `check` on each line, which has an input, a space and the expected result. Passes each
/// result to `record` with its file and line number.
fn check_lines(
    file: &str,
    text: &str,
    check: LineCheck,
    record: &mut impl FnMut(String, CheckResult),
) {
    let results = sweep::map(sweep::sample((1..).zip(text.lines())), |(number, line)| {
        let result = match line.split_once(' ') {
            Some((input, expected)) => check(input, expected.trim()),
            None => Err("expected a space and the expected result".to_owned()),
        };
        (format!("{file}:{number}"), result)
    });
    for (location, result) in results {
        record(location, result);
    }
}

/// Checks that a query string opens `expected`, in the format of [`check_shown`].
fn check_query(query: &str, expected: &str) -> CheckResult {
    let Some((_, end)) = CHANGED_SCENARIOS.iter().find(|(url, _)| *url == query) else {
        return check_shown(&open(query)?, expected);
    };
    open(query)?;
    check_shown(&open(&format!("{query}&step={end}"))?, expected)
}

/// Checks that a path still shows its cards in order. `expected` has a `LESSON/CARD,CARD,…` for
/// each step. The path may have gained steps and cards.
fn check_path_cards(query: &str, expected: &str) -> CheckResult {
    let mut store = open(query)?;
    let path = store.study.path_position.clone().ok_or("no path is open")?.path;
    let mut shown = Vec::new();
    for step in 0..crate::store::base::catalogue::path_steps(&path)?.len() {
        let (path, step) = (path.clone(), Some(step));
        act(&mut store, Study::OpenPath { path, step });
        let lesson = store.study.lesson.as_ref().ok_or("a step does not open")?;
        let names = lesson.anchors.iter().map(|card| &card.name);
        shown.extend(names.map(|name| format!("{}/{name}", lesson.id)));
    }
    let mut shown = shown.into_iter();
    for step in expected.split(' ') {
        let (lesson, cards) = step.split_once('/').ok_or("expected LESSON/CARD")?;
        for card in cards.split(',') {
            let card = format!("{lesson}/{}", current_card(lesson, card));
            let is_shown = shown.any(|other| other == card);
            require(is_shown, format!("{card} is missing or out of order"))?;
        }
    }
    Ok(())
}

/// Checks that stored progress is kept in full and resumes a path. `expected` is the query of the
/// path and the lesson that it opens.
fn check_path_resumes(stored: &str, expected: &str) -> CheckResult {
    let (query, expected) = expected.split_once(' ').ok_or("expected QUERY LESSON")?;
    let progress = LessonProgress::parse(stored);
    require(
        progress.serialize() == stored,
        "the progress is not written back unchanged".to_owned(),
    )?;
    let store = open_with_progress(query, stored)?;
    let opened = store.study.lesson.ok_or("no lesson is open")?.id;
    require(opened == expected, format!("{opened} is not {expected}"))
}

/// Checks that stored preferences have the settings in `expected`, and are written back in full.
fn check_preferences(stored: &str, expected: &str) -> CheckResult {
    let stored = stored.trim_end();
    let prefs = Prefs::decode(stored, Locale::EN, Depth::Etcd);
    let settings = [
        format!("theme {:?}", prefs.theme),
        format!("locale {}", prefs.locale.tag()),
        format!("view {:?}", prefs.depth),
        format!("step {:?}", prefs.stop),
        format!("large-text {}", prefs.large_text),
        format!("tab {:?}", prefs.tabs.chosen()),
        format!("panel-width {:?}", prefs.panel_width),
        format!("character-keys {}", !prefs.ignores_characters),
    ];
    let found = settings.join("; ");
    require(found == expected, format!("expected {expected}, found {found}"))?;
    // Only the prefix is compared, because a later release can append new settings.
    require(prefs.encode().starts_with(stored), format!("{stored} is not written back"))
}

/// Checks that a lesson still has the cards in `names`. A renamed card is listed as
/// `FORMER=CURRENT`.
fn check_card_names(id: &str, names: &str) -> CheckResult {
    let store = open(&format!("?lesson={id}"))?;
    let lesson = store.study.lesson.as_ref().ok_or("the lesson does not open")?;
    let is_misdirected = |item: &&str| {
        let (former, current) = item.split_once('=').unwrap_or((item, item));
        let found = lesson.find_card(former).map(|index| &lesson.anchors[index]);
        found.is_none_or(|anchor| anchor.name != current_card(id, current))
    };
    match names.split(' ').find(is_misdirected) {
        None => Ok(()),
        Some(item) => Err(format!("{id} has no card {item}")),
    }
}

/// Checks that a link opens a run in which the condition `expected` holds.
fn check_link(text: &str, expected: &str) -> CheckResult {
    let link = Link::parse(text).map_err(|error| error.to_string())?;
    let run = link.open().map_err(|errors| errors[0].to_string())?;
    check_condition(expected, &run.timeline)
}

/// Checks that a result link still solves its challenge, with the same number of inputs, and
/// that the app says so.
fn check_challenge_result(text: &str, inputs: &str) -> CheckResult {
    let link = Link::parse(text).map_err(|error| error.to_string())?;
    let id = challenge_id(&link).ok_or("the link names no challenge")?;
    let script = read(&repository_root().join("challenges").join(id).join("challenge.raft"));
    let challenge = Challenge::read(id, &script).map_err(|errors| errors[0].to_string())?;
    let verdict = challenge.judge(&link).map_err(|error| error.to_string())?;
    let is_accepted = verdict.reached.is_some() && verdict.inputs.to_string() == inputs;
    require(is_accepted, format!("{id}: {verdict:?}, expected {inputs} inputs"))?;
    let shown = open(text)?.study.lesson.and_then(|lesson| lesson.verdict);
    let expected = Verdict::Reached { inputs: verdict.inputs };
    require(shown == Some(expected), format!("{id}: the app shows {shown:?}"))
}

/// Plays a script or a trace to its end.
fn play_script(text: &str) -> Result<Timeline, String> {
    let run = script::play(text, &OpenOptions::default());
    let mut timeline = run.map_err(|errors| errors[0].to_string())?.timeline;
    while timeline.lab().recording().is_some() && timeline.step() {}
    Ok(timeline)
}

/// Checks that the lesson or challenge in `directory` has no problems, and returns its files.
fn check_lesson_directory(directory: &Path) -> Result<LessonFiles, String> {
    let kinds = [Kind::Lesson, Kind::Challenge].into_iter();
    let mut kinds = kinds.filter(|kind| directory.join(kind.script()).exists());
    let kind = kinds.next().ok_or("there is no script")?;
    let files = lesson_files("", kind, directory);
    let texts = files.texts.iter().cloned();
    let texts: Vec<_> = texts.map(|(tag, text)| (tag + ".md", text)).collect();
    let report = lesson::check(kind, &files.script, &texts);
    match report.problems.first() {
        None => Ok(files),
        Some(problem) => Err(problem.to_string()),
    }
}

/// Checks one card of a custom lesson. `line` has `CARD` or `CARD:answered`, and the outcome.
fn check_lesson_card(files: &LessonFiles, line: &str) -> CheckResult {
    let (place, expected) = line.split_once(' ').ok_or("expected CARD OUTCOME")?;
    let answered_card = place.strip_suffix(":answered");
    let card = answered_card.unwrap_or(place);
    let mut store = open("?nodes=3")?;
    act(&mut store, Study::Start(Box::new(files.clone())));
    let lesson = store.study.lesson.as_ref().ok_or("the lesson does not open")?;
    let index = lesson.find_card(card).ok_or(format!("there is no card {card}"))?;
    for _ in 0..index {
        act(&mut store, Study::ShowSolution);
        act(&mut store, Study::TurnCard(Direction::Next));
    }
    if answered_card.is_some() {
        act(&mut store, Study::ShowSolution);
    }
    check_shown(&store, &format!("/{card}; {expected}")).map_err(|why| format!("{card}: {why}"))
}

/// Checks that stored progress is written back without loss, and that exactly the expected lessons
/// and challenges are finished.
fn check_progress(text: &str, expected: &Expectations) -> CheckResult {
    let progress = LessonProgress::parse(text);
    check_written_back(text)?;
    let done = LESSONS.iter().chain(CHALLENGES).filter(|entry| progress.is_done(entry));
    let finished: BTreeSet<&str> = done.map(|entry| entry.id).collect();
    let expected: BTreeSet<&str> =
        expected.lines_for("learned.txt").flat_map(|ids| ids.split(' ')).collect();
    let differing = &finished ^ &expected;
    require(
        differing.is_empty(),
        format!("finished lessons differ from expected.txt: {differing:?}"),
    )
}

/// Checks that reading and writing stored progress loses no line.
fn check_written_back(progress: &str) -> CheckResult {
    let written = LessonProgress::parse(progress).serialize();
    progress.lines().try_for_each(|line| {
        let is_kept = written.lines().any(|other| other == line);
        require(is_kept, format!("{line} is not written back"))
    })
}
