//! Writes an SVG poster of the initial state of every lesson, challenge and scenario to the
//! directory given as the argument. The web app shows a poster while its WebAssembly module loads.
#![forbid(unsafe_code)]

use course::legacy_names;
use course::lesson::{self, CardAnchor, Kind};
use i18n::Depth;
use script::library;
use script::{Run, ScriptError};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, io};

/// The scenario of the start page, which opens in the etcd view.
const START_PAGE: &str = "stale-tail";

fn main() -> ExitCode {
    let Some(directory) = env::args_os().nth(1) else {
        eprintln!("usage: posters DIRECTORY");
        return ExitCode::from(2);
    };
    match write_posters(Path::new(&directory)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("posters: {reason}");
            ExitCode::FAILURE
        }
    }
}

fn write_posters(directory: &Path) -> Result<(), String> {
    fs::create_dir_all(directory).map_err(with_path(directory))?;
    for (name, svg) in all_posters()? {
        let path = directory.join(format!("{name}.svg"));
        fs::write(&path, svg).map_err(with_path(&path))?;
    }
    Ok(())
}

/// Returns a function that formats an I/O error with `path` in front.
fn with_path(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}

/// Returns the name and SVG of every poster. A lesson also appears under its number and its legacy
/// names.
fn all_posters() -> Result<Vec<(String, String)>, String> {
    let mut posters = Vec::new();
    for id in library::ALL.iter().chain(library::STORIES) {
        posters.push(((*id).to_owned(), scenario_poster(id)?));
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for (parent, kind) in [("lessons", Kind::Lesson), ("challenges", Kind::Challenge)] {
        for (name, directory) in subdirectories(&root.join(parent))? {
            let path = directory.join(kind.script());
            let source = fs::read_to_string(&path).map_err(with_path(&path))?;
            let path = directory.join("en.md");
            let text = fs::read_to_string(&path).map_err(with_path(&path))?;
            let svg = lesson_poster(&name, &source, &text)?;
            if let (Kind::Lesson, Some((number, _))) = (kind, name.split_once('-')) {
                let is_current_number =
                    number.parse::<u32>().is_ok() && legacy_names::lesson(number).is_none();
                posters.extend(is_current_number.then(|| (number.to_owned(), svg.clone())));
            }
            for legacy in
                legacy_names::all().filter(|legacy| legacy.lessons().next() == Some(&name))
            {
                let number = &legacy.name[..2];
                for name in [legacy.name, number] {
                    posters.push((name.to_owned(), svg.clone()));
                }
            }
            posters.push((name, svg));
        }
    }
    Ok(posters)
}

/// Draws the state in which the web app opens a scenario.
fn scenario_poster(id: &str) -> Result<String, String> {
    let source = library::source(id).unwrap_or_default();
    let run = script::play(source, &library::default_options(id)).map_err(join_errors(id))?;
    let view = if id == START_PAGE { Depth::Etcd } else { Depth::Paper };
    Ok(poster::draw(&run.timeline, view, &[]))
}

/// Draws the first card of a lesson or challenge, without the layers that this card hides.
fn lesson_poster(name: &str, source: &str, text: &str) -> Result<String, String> {
    let mut run = lesson::run(source).map_err(join_errors(name))?;
    let cards = lesson::card_anchors(&run);
    let first = cards.first().ok_or_else(|| format!("{name}: expected a card, found none"))?;
    run.timeline.seek(first.position);
    let cues = script::diagram_cues(source, &run).into_iter();
    let hidden = cues.filter(|cue| cue.line < first.line).flat_map(|cue| cue.hidden);
    let view = first_view(source, text, &run, &cards);
    Ok(poster::draw(&run.timeline, view, &Vec::from_iter(hidden)))
}

/// Returns the view of the first card, by the rules in `docs/lessons.md`.
fn first_view(source: &str, text: &str, run: &Run, cards: &[CardAnchor]) -> Depth {
    let cues = script::inspector_cues(source, run);
    let is_etcd = match lesson::chosen_view(text) {
        Some(lesson::ViewRule::Always(Depth::Etcd)) => true,
        Some(lesson::ViewRule::Always(Depth::Paper)) => false,
        Some(lesson::ViewRule::PerCard) => {
            let cue = cues.iter().rfind(|cue| cue.line < cards[0].line);
            cue.is_some_and(|cue| cue.tab.is_some())
        }
        None => {
            let mut looks = cards.iter().filter_map(|card| card.look);
            !cues.is_empty() || looks.any(|look| look.follower.is_some())
        }
    };
    if is_etcd { Depth::Etcd } else { Depth::Paper }
}

/// Returns a function that formats script errors, one per line, with `name` in front of the first.
fn join_errors(name: &str) -> impl Fn(Vec<ScriptError>) -> String {
    move |errors| {
        let lines: Vec<String> = errors.iter().map(ToString::to_string).collect();
        format!("{name}: {}", lines.join("\n"))
    }
}

/// Returns the name and path of each subdirectory, sorted by name.
fn subdirectories(parent: &Path) -> Result<Vec<(String, PathBuf)>, String> {
    let mut subdirectories = Vec::new();
    for entry in fs::read_dir(parent).map_err(with_path(parent))? {
        let entry = entry.map_err(with_path(parent))?;
        if entry.path().is_dir() {
            let name = entry.file_name().to_string_lossy().into_owned();
            subdirectories.push((name, entry.path()));
        }
    }
    subdirectories.sort();
    Ok(subdirectories)
}
