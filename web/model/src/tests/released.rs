//! Checks that scripts, links and stored data from earlier releases still open.
//! `tests/released/README.md` describes the files.
use crate::action::Study;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::catalogue::{CHALLENGES, LESSONS, LessonLocation};
use crate::store::effect::Effect;
use crate::store::lesson::LessonFiles;
use crate::store::lesson_progress::LessonProgress;
use crate::store::options::Options;
use crate::store::prefs::{Motion, Prefs};
use course::challenge::{Challenge, challenge_id};
use course::lesson::{self, Kind};
use course::link::Link;
use script::{OpenOptions, Predicate};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use timeline::Timeline;

/// The result of one check. The error describes the problem.
type CheckResult = Result<(), String>;

fn repository_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the sorted names of the entries in a directory, or nothing if it is not a directory.
fn file_names(directory: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
    let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    let mut names: Vec<String> = names.collect();
    names.sort();
    names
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
            problems.extend(
                result
                    .err()
                    .map(|problem| format!("{release}/{location}: {problem}")),
            );
        };
        for name in file_names(&directory) {
            let path = directory.join(&name);
            match &*name {
                "expected.txt" => record(name, expected.check_files_exist(&directory)),
                "learned.txt" => record(name, check_progress(&read(&path), &expected)),
                "addresses.txt" => check_lines(&name, &read(&path), check_query, &mut record),
                "cards.txt" => check_lines(&name, &read(&path), check_card_names, &mut record),
                "links.txt" => check_lines(&name, &read(&path), check_link, &mut record),
                "results.txt" => {
                    check_lines(&name, &read(&path), check_challenge_result, &mut record)
                }
                "paths.txt" => check_lines(&name, &read(&path), check_path_cards, &mut record),
                // The tests of the CLI and of the puzzle page open these files.
                "json" | "worksheet" | "puzzles.txt" => {}
                _ => {
                    for file in file_names(&path) {
                        let location = format!("{name}/{file}");
                        let path = path.join(&file);
                        let result = match &*name {
                            "scripts" | "traces" => {
                                play_script(&read(&path)).and_then(|timeline| {
                                    expected.check(&location, |condition| {
                                        check_condition(condition, &timeline)
                                    })
                                })
                            }
                            "runs" => resume_run(&read(&path)).and_then(|store| {
                                expected.check(&location, |state| check_shown(&store, state))
                            }),
                            "progress" => expected
                                .check(&location, |line| check_path_resumes(&read(&path), line)),
                            "lessons" => check_lesson_directory(&path),
                            _ => Err("tests/released/README.md does not describe this directory"
                                .to_owned()),
                        };
                        record(location, result);
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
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

/// Checks that a condition in the script language holds at the current position.
fn check_condition(condition: &str, timeline: &Timeline) -> CheckResult {
    let predicate = Predicate::parse(condition).map_err(|error| error.to_string())?;
    let (lab, marks) = (timeline.lab(), timeline.names());
    let readings = predicate.readings(lab, marks);
    let problem = format!("{condition} does not hold: {readings:?}");
    require(predicate.holds(lab, marks), problem)
}

/// Runs `check` on each line, which has an input, a space and the expected result. Passes each
/// result to `record` with its file and line number.
fn check_lines(
    file: &str,
    text: &str,
    check: fn(&str, &str) -> CheckResult,
    record: &mut impl FnMut(String, CheckResult),
) {
    for (index, line) in text.lines().enumerate() {
        let result = match line.split_once(' ') {
            Some((input, expected)) => check(input, expected.trim()),
            None => Err("expected a space and the expected result".to_owned()),
        };
        record(format!("{file}:{}", index + 1), result);
    }
}

/// Reads the files of a lesson or a challenge.
fn lesson_files(id: &str, kind: Kind, directory: &Path) -> LessonFiles {
    let texts = file_names(directory).into_iter().filter_map(|name| {
        let tag = name.strip_suffix(".md")?.to_owned();
        Some((tag, read(&directory.join(name))))
    });
    LessonFiles {
        id: id.to_owned(),
        kind,
        script: read(&directory.join(kind.script())),
        texts: texts.collect(),
        is_built_in: true,
    }
}

/// Fetches the lessons that the store has requested.
fn fetch_pending_lessons(store: &mut Store) {
    let effects = store.take_effects();
    fetch_lessons(store, effects);
}

/// Performs the effects that fetch a lesson, as the browser would.
fn fetch_lessons(store: &mut Store, effects: Vec<Effect>) {
    for effect in effects {
        if let Effect::FetchLesson(LessonLocation {
            id,
            directory: parent,
            kind,
            ..
        }) = effect
        {
            let files = lesson_files(id, kind, &repository_root().join(parent).join(id));
            store.reduce(Study::Start(Box::new(files)));
        }
    }
}

/// Opens the web app with a query string. Fails on any notice except the one about renumbered
/// lessons.
fn open(query: &str) -> Result<Store, String> {
    open_with_progress(query, LessonProgress::default())
}

/// Like [`open`], for a visitor with stored progress.
fn open_with_progress(query: &str, progress: LessonProgress) -> Result<Store, String> {
    let parameters = query.trim_start_matches('?').split('&');
    let entries = parameters.map(|parameter| {
        let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
        (name.to_owned(), value.replace('+', " "))
    });
    let store = Store::new(Options::parse(entries), Prefs::default(), Motion::Reduced);
    let mut store = store.with_saved_state(progress, Vec::new(), None);
    fetch_pending_lessons(&mut store);
    let notices = store.view.notices.list().iter();
    let mut unexpected = notices.filter(|notice| notice.key != keys::NOTICE_EARLIER_LESSON);
    match unexpected.next() {
        None => Ok(store),
        Some(notice) => Err(format!("{query}: {:?} {:?}", notice.key, notice.args)),
    }
}

/// Checks that a query string opens `expected`, in the format of [`check_shown`].
fn check_query(query: &str, expected: &str) -> CheckResult {
    check_shown(&open(query)?, expected)
}

/// Checks that the page shows `expected`: a card as `LESSON/CARD`, or a run in which a condition
/// holds.
fn check_shown(store: &Store, expected: &str) -> CheckResult {
    let Some((id, card)) = expected.split_once('/') else {
        return check_condition(expected, &store.run.timeline);
    };
    let expected = format!("{id}/{}", current_card(id, card));
    let lesson = store.study.lesson.as_ref().ok_or("no lesson is open")?;
    let opened = format!("{}/{}", lesson.id, lesson.anchor().name);
    require(opened == expected, format!("{opened} is not {expected}"))
}

/// Checks that a path still shows its cards in order. `expected` has a `LESSON/CARD,CARD,…` for
/// each step. The path may have gained steps and cards.
fn check_path_cards(query: &str, expected: &str) -> CheckResult {
    let mut store = open(query)?;
    let path = store
        .study
        .path_position
        .clone()
        .ok_or("no path is open")?
        .path;
    let mut shown = Vec::new();
    for step in 0..crate::store::path::steps(&path)?.len() {
        let effects = store.reduce(Study::OpenPath {
            path: path.clone(),
            step: Some(step),
        });
        fetch_lessons(&mut store, effects);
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
    let store = open_with_progress(query, progress)?;
    let opened = store.study.lesson.ok_or("no lesson is open")?.id;
    require(opened == expected, format!("{opened} is not {expected}"))
}

/// Checks that a lesson still has the cards in `names`. A renamed card is listed as
/// `FORMER=CURRENT`.
fn check_card_names(id: &str, names: &str) -> CheckResult {
    let store = open(&format!("?lesson={id}"))?;
    let lesson = store
        .study
        .lesson
        .as_ref()
        .ok_or("the lesson does not open")?;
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

/// Checks that a result link still solves its challenge, with the same number of inputs.
fn check_challenge_result(text: &str, inputs: &str) -> CheckResult {
    let link = Link::parse(text).map_err(|error| error.to_string())?;
    let id = challenge_id(&link).ok_or("the link names no challenge")?;
    let script = read(
        &repository_root()
            .join("challenges")
            .join(id)
            .join("challenge.raft"),
    );
    let challenge = Challenge::read(id, &script).map_err(|errors| errors[0].to_string())?;
    let verdict = challenge.judge(&link).map_err(|error| error.to_string())?;
    let is_accepted = verdict.reached.is_some() && verdict.inputs.to_string() == inputs;
    require(
        is_accepted,
        format!("{id}: {verdict:?}, expected {inputs} inputs"),
    )
}

/// Plays a script or a trace to its end.
fn play_script(text: &str) -> Result<Timeline, String> {
    let run = script::play(text, &OpenOptions::default());
    let mut timeline = run.map_err(|errors| errors[0].to_string())?.timeline;
    while timeline.lab().recording().is_some() && timeline.step() {}
    Ok(timeline)
}

/// Resumes a saved run. If the run was saved for one tab, its first line is the page's URL.
fn resume_run(text: &str) -> Result<Store, String> {
    let (url, rest) = text.split_once('\n').unwrap_or_default();
    let text = if url.contains("://") { rest } else { text };
    let mut store = Store::new(Options::default(), Prefs::default(), Motion::Reduced);
    if !store.resume(text) {
        return Err("the saved run cannot be read".to_owned());
    }
    fetch_pending_lessons(&mut store);
    Ok(store)
}

/// Checks that the lesson or challenge in `directory` has no problems.
fn check_lesson_directory(directory: &Path) -> CheckResult {
    let kinds = [Kind::Lesson, Kind::Challenge].into_iter();
    let mut kinds = kinds.filter(|kind| directory.join(kind.script()).exists());
    let kind = kinds.next().ok_or("there is no script")?;
    let files = lesson_files("", kind, directory);
    let texts = files.texts.into_iter();
    let texts: Vec<_> = texts.map(|(tag, text)| (tag + ".md", text)).collect();
    let report = lesson::check(kind, &files.script, &texts);
    match report.problems.first() {
        None => Ok(()),
        Some(problem) => Err(problem.to_string()),
    }
}

/// Checks that stored progress is written back without loss, and that exactly the expected lessons
/// and challenges are finished.
fn check_progress(text: &str, expected: &Expectations) -> CheckResult {
    let progress = LessonProgress::parse(text);
    let written = progress.serialize();
    for line in text.lines() {
        let is_kept = written.lines().any(|other| other == line);
        require(is_kept, format!("{line} is not written back"))?;
    }
    let all = LESSONS.iter().chain(CHALLENGES).map(|entry| entry.id);
    let is_finished = |id: &&str| progress.get(id).is_some_and(|record| record.is_finished());
    let finished: BTreeSet<&str> = all.filter(is_finished).collect();
    let expected: BTreeSet<&str> = expected
        .lines_for("learned.txt")
        .flat_map(|ids| ids.split(' '))
        .collect();
    let differing = &finished ^ &expected;
    require(
        differing.is_empty(),
        format!("finished lessons differ from expected.txt: {differing:?}"),
    )
}

/// Returns the name that a released card has now. Only exam questions have been replaced since.
fn current_card<'a>(lesson: &str, name: &'a str) -> &'a str {
    let replacement = course::legacy_names::card(lesson, name);
    replacement
        .filter(|_| lesson.starts_with("exam-"))
        .unwrap_or(name)
}
