//! Opens everything that earlier releases made. `released/README.md` describes the files.
#![cfg(not(target_arch = "wasm32"))]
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

type Checked = Result<(), String>;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The names in a folder, in order; none if there is no such folder.
fn names(folder: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    let mut names: Vec<String> = names.collect();
    names.sort();
    names
}

#[test]
fn what_earlier_releases_made_still_works() {
    let folder = root().join("released");
    let mut problems = Vec::new();
    for release in names(&folder) {
        let folder = folder.join(&release);
        if !folder.is_dir() {
            continue;
        }
        let expected = Expected(read(&folder.join("expected.txt")));
        let mut note = |place: String, checked: Checked| {
            problems.extend(checked.err().map(|why| format!("{release}/{place}: {why}")));
        };
        for name in names(&folder) {
            let path = folder.join(&name);
            match &*name {
                "expected.txt" => note(name, expected.names_only_files_in(&folder)),
                "learned.txt" => note(name, progress(&read(&path), &expected)),
                "addresses.txt" => lines(&name, &read(&path), address, &mut note),
                "cards.txt" => lines(&name, &read(&path), cards, &mut note),
                "links.txt" => lines(&name, &read(&path), link, &mut note),
                "results.txt" => lines(&name, &read(&path), result, &mut note),
                "paths.txt" => lines(&name, &read(&path), path_cards, &mut note),
                // The tests of the CLI compare these files.
                "json" => {}
                _ => {
                    for file in names(&path) {
                        let place = format!("{name}/{file}");
                        let path = path.join(&file);
                        let checked = match &*name {
                            "scripts" | "traces" => script(&read(&path)).and_then(|timeline| {
                                expected.check(&place, |condition| holds(condition, &timeline))
                            }),
                            "runs" => run(&read(&path)).and_then(|store| {
                                expected.check(&place, |state| shows(&store, state))
                            }),
                            "progress" => {
                                expected.check(&place, |line| resumes_path(&read(&path), line))
                            }
                            "lessons" => folder_of_lesson(&path),
                            _ => Err("released/README.md does not know this folder".to_owned()),
                        };
                        note(place, checked);
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

/// What has to come out of the files that cannot say it themselves: lines of a file and a condition.
struct Expected(String);

impl Expected {
    fn of<'a>(&'a self, file: &'a str) -> impl Iterator<Item = &'a str> {
        let lines = self.0.lines().filter_map(|line| line.split_once(' '));
        lines.filter_map(move |(name, text)| (name == file).then_some(text.trim()))
    }

    fn check(&self, file: &str, check: impl Fn(&str) -> Checked) -> Checked {
        let mut conditions = self.of(file).peekable();
        if conditions.peek().is_none() {
            return Err("expected.txt does not say what has to come out".to_owned());
        }
        conditions.try_for_each(check)
    }

    fn names_only_files_in(&self, folder: &Path) -> Checked {
        let named = self.0.lines().filter_map(|line| line.split(' ').next());
        let missing = named.into_iter().find(|name| !folder.join(name).exists());
        missing.map_or(Ok(()), |name| Err(format!("there is no {name}")))
    }
}

fn require(is_so: bool, problem: String) -> Checked {
    is_so.then_some(()).ok_or(problem)
}

fn holds(condition: &str, timeline: &Timeline) -> Checked {
    let predicate = Predicate::parse(condition).map_err(|error| error.to_string())?;
    let (lab, marks) = (timeline.lab(), timeline.names());
    let readings = predicate.readings(lab, marks);
    let problem = format!("{condition} does not hold: {readings:?}");
    require(predicate.holds(lab, marks), problem)
}

/// Checks each line: what was made, a space, and what has to come out.
fn lines(
    file: &str,
    text: &str,
    check: fn(&str, &str) -> Checked,
    note: &mut impl FnMut(String, Checked),
) {
    for (at, line) in text.lines().enumerate() {
        let checked = match line.split_once(' ') {
            Some((made, expected)) => check(made, expected.trim()),
            None => Err("expected a space, and what has to come out".to_owned()),
        };
        note(format!("{file}:{}", at + 1), checked);
    }
}

/// Reads the files of a lesson or a challenge.
fn lesson_files(id: &str, kind: Kind, folder: &Path) -> LessonFiles {
    let texts = names(folder).into_iter().filter_map(|name| {
        let tag = name.strip_suffix(".md")?.to_owned();
        Some((tag, read(&folder.join(name))))
    });
    LessonFiles {
        id: id.to_owned(),
        kind,
        script: read(&folder.join(kind.script())),
        texts: texts.collect(),
        is_built_in: true,
    }
}

/// Fetches the lesson that the page asked for.
fn fetch(store: &mut Store) {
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
            let files = lesson_files(id, kind, &root().join(parent).join(id));
            store.reduce(Study::Start(Box::new(files)));
        }
    }
}

/// Opens the page with a query. Only a number that means another lesson today may be remarked on.
fn open(query: &str) -> Result<Store, String> {
    open_with_progress(query, LessonProgress::default())
}

/// Opens the page with a query, for a visitor with stored progress.
fn open_with_progress(query: &str, progress: LessonProgress) -> Result<Store, String> {
    let words = query.trim_start_matches('?').split('&');
    let entries = words.map(|word| {
        let (name, value) = word.split_once('=').unwrap_or((word, ""));
        (name.to_owned(), value.replace('+', " "))
    });
    let store = Store::new(Options::parse(entries), Prefs::default(), Motion::Reduced);
    let mut store = store.with_saved_state(progress, None);
    fetch(&mut store);
    let notices = store.view.notices.list().iter();
    let mut complaints = notices.filter(|notice| notice.key != keys::NOTICE_EARLIER_LESSON);
    match complaints.next() {
        None => Ok(store),
        Some(notice) => Err(format!("{query}: {:?} {:?}", notice.key, notice.args)),
    }
}

/// A query opens the card of a lesson, `LESSON/CARD`, or a run in which a condition holds.
fn address(query: &str, expected: &str) -> Checked {
    shows(&open(query)?, expected)
}

/// Checks that the page shows `expected`: a card as `LESSON/CARD`, or a run in which a condition
/// holds.
fn shows(store: &Store, expected: &str) -> Checked {
    if !expected.contains('/') {
        return holds(expected, &store.run.timeline);
    }
    let lesson = store.study.lesson.as_ref().ok_or("no lesson is open")?;
    let opened = format!("{}/{}", lesson.id, lesson.anchor().name);
    require(opened == expected, format!("{opened} is not {expected}"))
}

/// Checks that a path still shows its cards in order. `expected` has a `LESSON/CARD,CARD,…` for
/// each step. The path may have gained steps and cards.
fn path_cards(query: &str, expected: &str) -> Checked {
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
        for card in cards.split(',').map(|card| format!("{lesson}/{card}")) {
            let is_shown = shown.any(|other| other == card);
            require(is_shown, format!("{card} is missing or out of order"))?;
        }
    }
    Ok(())
}

/// Checks that stored progress is kept in full and resumes a path. `expected` is the query of the
/// path and the lesson that it opens.
fn resumes_path(stored: &str, expected: &str) -> Checked {
    let (query, expected) = expected.split_once(' ').ok_or("expected QUERY LESSON")?;
    let progress = LessonProgress::parse(stored);
    require(progress.serialize() == stored, "it is not kept".to_owned())?;
    let store = open_with_progress(query, progress)?;
    let opened = store.study.lesson.ok_or("no lesson is open")?.id;
    require(opened == expected, format!("{opened} is not {expected}"))
}

/// A lesson has its cards, those with another name today as `THEN=TODAY`.
fn cards(id: &str, names: &str) -> Checked {
    let store = open(&format!("?lesson={id}"))?;
    let lesson = store.study.lesson.as_ref().ok_or("it does not open")?;
    let leads_astray = |word: &&str| {
        let (then, today) = word.split_once('=').unwrap_or((word, word));
        let found = lesson.find_card(then).map(|at| &lesson.anchors[at]);
        found.is_none_or(|place| place.name != today)
    };
    match names.split(' ').find(leads_astray) {
        None => Ok(()),
        Some(word) => Err(format!("{id} has no card {word}")),
    }
}

fn link(text: &str, expected: &str) -> Checked {
    let link = Link::parse(text).map_err(|error| error.to_string())?;
    let run = link.open().map_err(|errors| errors[0].to_string())?;
    holds(expected, &run.timeline)
}

/// The result of a challenge counts, with as many inputs as then.
fn result(text: &str, inputs: &str) -> Checked {
    let link = Link::parse(text).map_err(|error| error.to_string())?;
    let id = challenge_id(&link).ok_or("it names no challenge")?;
    let script = read(&root().join("challenges").join(id).join("challenge.raft"));
    let challenge = Challenge::read(id, &script).map_err(|errors| errors[0].to_string())?;
    let verdict = challenge.judge(&link).map_err(|error| error.to_string())?;
    match verdict.reached.is_some() && verdict.inputs.to_string() == inputs {
        true => Ok(()),
        false => Err(format!("{id}: {verdict:?}, expected {inputs} inputs")),
    }
}

fn script(text: &str) -> Result<Timeline, String> {
    let run = script::play(text, &OpenOptions::default());
    let mut timeline = run.map_err(|errors| errors[0].to_string())?.timeline;
    while timeline.lab().recording().is_some() && timeline.step() {}
    Ok(timeline)
}

/// A saved run goes on. That of a tab has the address of its page in front.
fn run(text: &str) -> Result<Store, String> {
    let (address, rest) = text.split_once('\n').unwrap_or_default();
    let text = if address.contains("://") { rest } else { text };
    let mut store = Store::new(Options::default(), Prefs::default(), Motion::Reduced);
    if !store.resume(text) {
        return Err("it cannot be read".to_owned());
    }
    fetch(&mut store);
    Ok(store)
}

fn folder_of_lesson(folder: &Path) -> Checked {
    let kinds = [Kind::Lesson, Kind::Challenge].into_iter();
    let mut kinds = kinds.filter(|kind| folder.join(kind.script()).exists());
    let kind = kinds.next().ok_or("there is no script")?;
    let files = lesson_files("", kind, folder);
    let texts = files.texts.into_iter();
    let texts: Vec<_> = texts.map(|(tag, text)| (tag + ".md", text)).collect();
    let report = lesson::check(kind, &files.script, &texts);
    match report.problems.first() {
        None => Ok(()),
        Some(problem) => Err(problem.to_string()),
    }
}

/// The stored progress finishes the expected lessons and challenges, and is written back without a loss.
fn progress(text: &str, expected: &Expected) -> Checked {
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
        .of("learned.txt")
        .flat_map(|ids| ids.split(' '))
        .collect();
    let differing = &finished ^ &expected;
    require(differing.is_empty(), format!("these differ: {differing:?}"))
}
