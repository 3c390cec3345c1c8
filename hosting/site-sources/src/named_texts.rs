//! The texts that the web app finds by a name that it builds at run time. Every other text is found
//! by its position, so the site leaves its key out.

use std::{collections::BTreeMap, fs, io, path::Path};

/// The groups whose keys are derived from data: the names of scenarios, paths, and Predict's kinds
/// and misconceptions.
const DERIVED_GROUPS: [&str; 11] = [
    "scenario",
    "watch",
    "path",
    "misconception",
    "predict_answer",
    "predict_field",
    "predict_fact",
    "predict_prompt",
    "predict_rule",
    "predict_slip",
    "predict_title",
];

/// Returns whether the app builds this key of a locale file at run time.
pub fn is_derived(key: &str) -> bool {
    key.split_once('.').is_some_and(|(group, _)| DERIVED_GROUPS.contains(&group))
}

/// Returns the title of each lesson and challenge as `lesson_title.ID`, and what to watch for as
/// `lesson_watch.ID`. A lesson without a text in `language` has its English one.
pub fn of_lessons(root: &Path, language: &str) -> io::Result<BTreeMap<String, String>> {
    let mut texts = BTreeMap::new();
    for kind in ["lessons", "challenges"] {
        for directory in user_files::list(root.join(kind))? {
            let read = |language| fs::read_to_string(directory.join(format!("{language}.md")));
            let Ok(text) = read(language).or_else(|_| read("en")) else {
                continue;
            };
            let id = directory.file_name().unwrap_or_default().to_string_lossy();
            for (group, prefix) in [("lesson_title", "# "), ("lesson_watch", "watch:")] {
                let value = text.lines().find_map(|line| line.strip_prefix(prefix));
                texts.insert(format!("{group}.{id}"), value.unwrap_or("").trim().to_owned());
            }
        }
    }
    Ok(texts)
}
