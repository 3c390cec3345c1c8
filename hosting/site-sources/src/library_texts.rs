//! Collects the text of the lessons, challenges and scenarios for the library's search.

use std::{collections::BTreeMap, fs, io, path::Path};

/// Returns the texts in one language. A card has the key `ID PLACE NAME`, and a scenario the key
/// `ID`. The first line of a value is the card's title.
pub fn collect(root: &Path, language: &str) -> io::Result<BTreeMap<String, String>> {
    let mut texts = BTreeMap::new();
    for kind in ["lessons", "challenges"] {
        for entry in fs::read_dir(root.join(kind))? {
            let entry = entry?;
            let Ok(text) = fs::read_to_string(entry.path().join(format!("{language}.md"))) else {
                continue;
            };
            let id = entry.file_name().to_string_lossy().into_owned();
            // A search must not show the answers of an exam or the hints of a challenge.
            let has_spoilers = kind == "challenges" || id.starts_with("exam-");
            for (place, card) in text.split("\n## ").skip(1).enumerate() {
                let (name, card) = card.split_once(':').unwrap_or_default();
                texts.insert(format!("{id} {place:03} {name}"), card_text(card, has_spoilers));
            }
        }
    }
    for path in user_files::list(root.join("sim/scenarios"))? {
        if path.extension().is_some_and(|it| it == "raft") {
            let id = path.file_stem().unwrap_or_default().to_string_lossy();
            texts.insert(id.into_owned(), captions(&fs::read_to_string(&path)?, language));
        }
    }
    Ok(texts)
}

/// Returns a card's title and its text, without the markup.
fn card_text(card: &str, has_spoilers: bool) -> String {
    let (title, rest) = card.split_once('\n').unwrap_or((card, ""));
    let mut sections = rest.split("\n### ");
    let mut text = sections.next().unwrap_or_default().to_owned();
    for (heading, body) in sections.filter_map(|section| section.split_once('\n')) {
        // Only the speaker sees the notes, and what a goal is missing is filled in from a run.
        if !has_spoilers && heading.trim() != "Notes" && !heading.starts_with("Missing") {
            text += body;
        }
    }
    let mut parts = text.split("](");
    let mut text = parts.next().unwrap_or_default().to_owned();
    text.extend(parts.map(|part| part.split_once(')').map_or(part, |(_, rest)| rest)));
    let words = Vec::from_iter(text.split_whitespace()).join(" ");
    format!("{}\n{words}", title.trim()).replace(['*', '`', '['], "")
}

/// Returns a script's comments in one language, after an empty title.
fn captions(script: &str, language: &str) -> String {
    let comments = script.lines().filter_map(|line| line.strip_prefix("# "));
    let in_language = comments.filter_map(|comment| match comment.strip_prefix("zh: ") {
        Some(chinese) => (language == "zh").then_some(chinese),
        None => (language == "en").then_some(comment),
    });
    format!("\n{}", Vec::from_iter(in_language).join(" "))
}
