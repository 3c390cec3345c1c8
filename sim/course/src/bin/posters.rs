//! Writes an SVG poster of the initial state of every lesson, challenge and scenario to the
//! directory given as the argument. The web app shows a poster while its WebAssembly module loads.
#![forbid(unsafe_code)]

use course::earlier;
use course::lesson::{self, Kind};
use course::poster;
use script::ScriptError;
use script::library;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, io};

fn main() -> ExitCode {
    let Some(folder) = env::args_os().nth(1) else {
        eprintln!("usage: posters FOLDER");
        return ExitCode::from(2);
    };
    match write(Path::new(&folder)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("posters: {reason}");
            ExitCode::FAILURE
        }
    }
}

fn write(folder: &Path) -> Result<(), String> {
    fs::create_dir_all(folder).map_err(with_path(folder))?;
    for (name, picture) in all()? {
        let path = folder.join(format!("{name}.svg"));
        fs::write(&path, picture).map_err(with_path(&path))?;
    }
    Ok(())
}

fn with_path(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}

/// Returns the name and SVG of every poster. A lesson also appears under its number and its legacy
/// names.
fn all() -> Result<Vec<(String, String)>, String> {
    let mut posters = Vec::new();
    for id in library::ALL {
        posters.push(((*id).to_owned(), scenario_poster(id)?));
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for (parent, kind) in [("lessons", Kind::Lesson), ("challenges", Kind::Challenge)] {
        for (name, folder) in folders(&root.join(parent))? {
            let path = folder.join(kind.script());
            let source = fs::read_to_string(&path).map_err(with_path(&path))?;
            let picture = lesson_poster(&name, &source)?;
            if let (Kind::Lesson, Some((number, _))) = (kind, name.split_once('-')) {
                let is_own = number.parse::<u32>().is_ok() && earlier::lesson(number).is_none();
                posters.extend(is_own.then(|| (number.to_owned(), picture.clone())));
            }
            for earlier in earlier::all().filter(|earlier| earlier.lessons().next() == Some(&name))
            {
                for name in [earlier.name, &earlier.name[..2]] {
                    posters.push((name.to_owned(), picture.clone()));
                }
            }
            posters.push((name, picture));
        }
    }
    Ok(posters)
}

/// Draws the state in which the web app opens a scenario.
fn scenario_poster(id: &str) -> Result<String, String> {
    let source = library::source(id).unwrap_or_default();
    let run = script::play(source, &library::opening(id)).map_err(join_errors(id))?;
    Ok(poster::svg(run.timeline.lab(), id))
}

/// Draws the state at the first card of a lesson or challenge.
fn lesson_poster(name: &str, source: &str) -> Result<String, String> {
    let mut run = lesson::run(source).map_err(join_errors(name))?;
    if let Some(first) = lesson::places(&run).first() {
        run.timeline.seek(first.position);
    }
    Ok(poster::svg(run.timeline.lab(), name))
}

fn join_errors(name: &str) -> impl Fn(Vec<ScriptError>) -> String {
    move |errors| {
        let lines: Vec<String> = errors.iter().map(ToString::to_string).collect();
        format!("{name}: {}", lines.join("\n"))
    }
}

/// Returns the name and path of each subdirectory, sorted by name.
fn folders(parent: &Path) -> Result<Vec<(String, PathBuf)>, String> {
    let mut folders = Vec::new();
    for entry in fs::read_dir(parent).map_err(with_path(parent))? {
        let entry = entry.map_err(with_path(parent))?;
        if entry.path().is_dir() {
            let name = entry.file_name().to_string_lossy().into_owned();
            folders.push((name, entry.path()));
        }
    }
    folders.sort();
    Ok(folders)
}
