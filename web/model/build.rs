//! Generates the list of built-in lessons and challenges that `store/base/catalogue.rs` includes.
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let here = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("Cargo sets this variable"));
    let out = PathBuf::from(env::var("OUT_DIR").expect("Cargo sets this variable"));
    for (kind, script) in [("lessons", "lesson.raft"), ("challenges", "challenge.raft")] {
        let directory = here.join("../..").join(kind);
        println!("cargo:rerun-if-changed={}", directory.display());
        fs::write(out.join(format!("{kind}.rs")), catalogue(&directory, script))
            .expect("OUT_DIR is writable");
    }
    fs::write(out.join("lesson_texts.rs"), lesson_texts(&here.join("../..")))
        .expect("OUT_DIR is writable");
}

/// Returns Rust code for a slice with the language, the name and the text of each title and
/// summary. Only tests use it, because the app has these texts in its locale file.
fn lesson_texts(root: &Path) -> String {
    let mut rows = Vec::new();
    for language in ["en", "zh"] {
        let texts = site_sources::named_texts::of_lessons(root, language);
        let texts = texts.expect("the lessons are readable");
        rows.extend(texts.into_iter().map(|(name, text)| (language, name, text)));
    }
    format!("&{rows:?}")
}

/// Returns Rust code for a slice with one `CatalogueEntry` per subdirectory that contains a file
/// named `script`. It does not validate the lessons, because `raftglass check` does.
fn catalogue(directory: &Path, script: &str) -> String {
    let directories = user_files::list(directory).expect("the lessons directory is readable");
    let mut code = String::from("&[\n");
    for directory in directories.iter().filter(|path| path.join(script).is_file()) {
        let id = directory.file_name().unwrap_or_default().to_string_lossy();
        let files = user_files::list(directory).expect("the lesson directory is readable");
        let (mut minutes, mut languages) = (0, Vec::new());
        for file in files.iter().filter(|file| file.extension().is_some_and(|kind| kind == "md")) {
            let text = fs::read_to_string(file).expect("the lesson text is readable");
            let duration = text.lines().find_map(|line| line.strip_prefix("minutes:"));
            minutes = duration.and_then(|it| it.trim().parse().ok()).unwrap_or(minutes);
            languages.push(file.file_stem().unwrap_or_default().to_string_lossy());
        }
        let script = fs::read_to_string(directory.join(script)).expect("the script is readable");
        let cards = cards(&script);
        let _ = writeln!(
            code,
            "    CatalogueEntry {{ id: {id:?}, minutes: {minutes}, languages: &{languages:?}, cards: &{cards:?} }},"
        );
    }
    code.push_str("]\n");
    code
}

/// Returns the name of each card that a script defines, and whether the card has a question. This
/// only scans the lines, so a test compares the result with the cards of the script's real run.
fn cards(script: &str) -> Vec<(&str, bool)> {
    let mut cards = Vec::new();
    for line in script.lines() {
        match line.split_whitespace().take(2).collect::<Vec<_>>()[..] {
            ["mark", name] => cards.push((name, false)),
            ["ask", name] => cards.push((name, true)),
            ["goal", _] if !cards.contains(&("goal", false)) => cards.push(("goal", false)),
            _ => {}
        }
    }
    cards.push(("leaves-out", false));
    cards
}
