//! Lists the site's files that go into a SCORM package, for `static/scorm-package.js`. A browser
//! cannot list a directory.
//!
//! The files are grouped into parts. Every package has the part [`COMMON`], the parts that its
//! activity names, and the parts that these link to.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use anyhow::Result;
use serde_json::{Value, json};

use crate::page::{APP, LOGS, MODULE, PUZZLE, files_in};

/// The name of the list, in the directory of the assets.
const LIST: &str = "scorm-files.json";

const COMMON: &str = "common";

/// The part with all built-in scenarios, for the links in an author's lesson.
const SCENARIOS: &str = "scenarios";

/// The files at the top level that every package needs. Links to results, proofs and lessons open
/// `index.html`.
const TOP_LEVEL: [&str; 3] = ["index.html", "speaker.html", "icon.svg"];

/// The other pages that a package can have, each with the starts of the names of its files.
const PAGES: [(&str, &[&str]); 2] = [
    ("puzzle", &["puzzle.", PUZZLE, "host-page.js"]),
    (
        "logs",
        &[
            "logs",
            LOGS,
            "raft-glass.js",
            "content-height.js",
            "element.css",
            "base.css",
            "components.css",
            "panels.css",
            "pictures.css",
        ],
    ),
];

/// How the names of the assets start that nothing in a package loads.
const UNUSED: [&str; 15] = [
    "posters/",
    // `THIRD-PARTY-LICENSES.txt` has the same text.
    "fonts/OFL.txt",
    "embed.",
    "figure",
    "frame.js",
    "inspector/examples.",
    "inspector/library.",
    "lessons/lectures.txt",
    "lessons/paths.txt",
    "lessons/repair.raft",
    "scenarios/modified/",
    "scenarios/without-",
    "scorm-package.js",
    "zip.js",
    LIST,
];

/// The part of a practice set. It has no files, and links to [`PREDICT_LESSONS`].
const PRACTICE: &str = "practice";

/// The numbers of the lessons that Predict links to.
const PREDICT_LESSONS: [u32; 6] = [6, 7, 8, 10, 13, 27];

/// Files that a package contains either all or none of.
#[derive(Debug, Default)]
struct Part {
    /// The paths relative to the directory of the assets, whose name can still change.
    files: BTreeSet<String>,
    /// The names of the parts that this part leads to.
    links: BTreeSet<String>,
}

/// Writes the list into the site `dir`.
pub(crate) fn write(dir: &Path) -> Result<()> {
    let parts = group(files_in(dir)?, |name| Ok(fs::read_to_string(dir.join(name))?))?;
    let entry = |(name, Part { files, links })| (name, json!({ "files": files, "links": links }));
    let list = Value::from_iter(parts.into_iter().map(entry));
    Ok(fs::write(dir.join(APP).join(LIST), list.to_string())?)
}

/// Groups the files of a site into parts. `read` returns the text of a file.
fn group(
    mut site: Vec<String>,
    read: impl Fn(&str) -> Result<String>,
) -> Result<BTreeMap<String, Part>> {
    // `cargo xtask serve` writes the list before it has compiled every module.
    for module in [MODULE, PUZZLE, LOGS] {
        site.extend([".js", "_bg.wasm"].map(|end| format!("{APP}/{module}{end}")));
    }
    let mut parts: BTreeMap<String, Part> = BTreeMap::new();
    for name in &site {
        let asset = name.strip_prefix(&format!("{APP}/"));
        let Some(part) = asset.map_or_else(|| part_of_top_level(name), part_of_asset) else {
            continue;
        };
        let part = parts.entry(part.to_owned()).or_default();
        part.files.insert(asset.map_or_else(|| format!("../{name}"), str::to_owned));
        if asset.and_then(lesson_of).is_some() {
            let text = read(name)?;
            part.links.extend(linked(&text, "lesson"));
            part.files.extend(linked_scenario_files(&text));
        }
    }
    let is_for_predict = |name: &&String| {
        let starts = PREDICT_LESSONS.map(|number| format!("lessons/{number:02}-"));
        let is_in_lesson = |file: &String| starts.iter().any(|start| file.starts_with(start));
        parts[*name].files.iter().any(is_in_lesson)
    };
    let links = parts.keys().filter(is_for_predict).cloned().collect();
    parts.entry(PRACTICE.to_owned()).or_default().links = links;
    Ok(parts)
}

fn part_of_top_level(name: &str) -> Option<&str> {
    let is_common = TOP_LEVEL.contains(&name) || crate::licenses::FILES.contains(&name);
    let page = page_of(name).filter(|_| name.ends_with(".html"));
    is_common.then_some(COMMON).or(page)
}

fn part_of_asset(name: &str) -> Option<&str> {
    let is_used = !UNUSED.iter().any(|start| name.starts_with(start));
    let is_scenario = name.starts_with("scenarios/");
    let part = lesson_of(name).or(page_of(name)).or(is_scenario.then_some(SCENARIOS));
    is_used.then(|| part.unwrap_or(COMMON))
}

fn page_of(name: &str) -> Option<&'static str> {
    let mut pages = PAGES.into_iter();
    let found = pages.find(|(_, starts)| starts.iter().any(|start| name.starts_with(start)));
    found.map(|(page, _)| page)
}

/// Returns the ID of the lesson or challenge that an asset belongs to.
fn lesson_of(name: &str) -> Option<&str> {
    let rest = name.strip_prefix("lessons/").or(name.strip_prefix("challenges/"))?;
    Some(rest.split_once('/')?.0)
}

/// Returns the values of the URL parameter `name` that the links of a built-in text start with.
fn linked(text: &str, name: &str) -> Vec<String> {
    let start = format!("](?{name}=");
    let rests = text.split(&start).skip(1);
    rests.filter_map(|rest| Some(rest.split_once(['&', ')'])?.0.to_owned())).collect()
}

/// Returns the files of the scenarios that a built-in text links to. They join the lesson's part,
/// because all of [`SCENARIOS`] would take the largest packages over their size limit.
fn linked_scenario_files(text: &str) -> Vec<String> {
    linked(text, "scenario").iter().map(|id| format!("scenarios/{id}.raft")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::root;

    #[test]
    fn lessons_and_other_pages_are_parts_of_their_own() -> Result<()> {
        let site = [
            "LICENSE.txt",
            "app/challenges/07-walk/en.txt",
            "app/lessons/07-logs/en.txt",
            "app/posters/01.svg",
            "embed.html",
            "puzzle.html",
            "sw.js",
        ];
        let text = "[a](?lesson=01-a&mark=b), [c](?lesson=exam-c), [d](?scenario=d)";
        let parts = group(site.map(String::from).into(), |_| Ok(text.to_owned()))?;
        let files = |part: &str| Vec::from_iter(&parts[part].files);
        let links = |part: &str| Vec::from_iter(&parts[part].links);
        let common = ["../LICENSE.txt", "raftglass-web.js", "raftglass-web_bg.wasm"];
        assert_eq!(files(COMMON), common);
        assert_eq!(links(PRACTICE), ["07-logs"]);
        assert_eq!(files("puzzle")[..2], ["../puzzle.html", "raftglass-puzzle.js"]);
        assert_eq!(files("07-logs"), ["lessons/07-logs/en.txt", "scenarios/d.raft"]);
        assert_eq!(links("07-walk"), ["01-a", "exam-c"]);
        Ok(())
    }

    /// A link in another form would lead to a file that the package lacks.
    #[test]
    fn every_relative_link_of_a_built_in_text_names_a_lesson_or_a_scenario() -> Result<()> {
        for dir in ["lessons", "challenges"].map(|name| root().join(name)) {
            for name in files_in(&dir)?.iter().filter(|name| name.ends_with(".md")) {
                let text = fs::read_to_string(dir.join(name))?;
                let relative = text.matches("](").count() - text.matches("](http").count();
                let lessons = linked(&text, "lesson").into_iter().map(|id| format!("lessons/{id}"));
                let scenarios =
                    linked_scenario_files(&text).into_iter().map(|file| format!("sim/{file}"));
                let targets = lessons.chain(scenarios);
                let found = targets.filter(|path| root().join(path).exists());
                assert_eq!(found.count(), relative, "{name}");
            }
        }
        Ok(())
    }

    #[test]
    fn a_practice_set_has_the_lessons_that_predict_links_to() {
        let lessons = |kind: predict::Kind| [kind.lesson(true), kind.lesson(false)];
        let linked = BTreeSet::from_iter(predict::Kind::ALL.into_iter().flat_map(lessons));
        assert_eq!(linked, PREDICT_LESSONS.into());
    }
}
