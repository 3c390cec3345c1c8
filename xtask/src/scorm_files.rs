//! Lists the site's files that go into a SCORM package, for `static/scorm-package.js`. A browser
//! cannot list a directory.

use std::{collections::BTreeSet, fs, path::Path};

use anyhow::Result;

use crate::page::{APP, MODULE, PUZZLE, files_in};

/// The name of the list, in the directory of the assets.
const LIST: &str = "scorm-files.json";

/// The files at the top level that a package needs. Result links and proofs open these pages.
const TOP_LEVEL: [&str; 5] = [
    "index.html",
    "puzzle.html",
    "speaker.html",
    "icon.svg",
    "icon-maskable-512.png",
];

/// How the names of the assets start that no activity loads.
const UNUSED: [&str; 7] = [
    "logs",
    "raftglass-logs",
    "posters/",
    "embed.",
    "frame.js",
    "raft-glass.js",
    "element.css",
];

/// Writes the list into the site `dir`. Each path is relative to the directory of the assets, whose
/// name can still change.
pub(crate) fn write(dir: &Path) -> Result<()> {
    let list = serde_json::to_string(&select(&files_in(dir)?))?;
    Ok(fs::write(dir.join(APP).join(LIST), list)?)
}

fn select(site: &[String]) -> BTreeSet<String> {
    let packaged = site.iter().filter_map(|name| match name.split_once('/') {
        Some((APP, asset)) => {
            let is_used = !UNUSED.iter().any(|start| asset.starts_with(start));
            is_used.then(|| asset.to_owned())
        }
        _ => {
            let is_needed =
                TOP_LEVEL.contains(&&**name) || crate::licenses::FILES.contains(&&**name);
            is_needed.then(|| format!("../{name}"))
        }
    });
    // `cargo xtask serve` writes the list before it has compiled every module.
    let modules = [MODULE, PUZZLE].map(|name| [format!("{name}.js"), format!("{name}_bg.wasm")]);
    let generated = modules.into_iter().flatten().chain([LIST.to_owned()]);
    packaged.chain(generated).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_has_the_modules_and_licences_but_no_logs_page_or_service_worker() {
        let site = [
            "LICENSE.txt",
            "app/lessons/01/en.txt",
            "app/logs.js",
            "app/raftglass-logs_bg.wasm",
            "app/raftglass-web.js",
            "logs.html",
            "sw.js",
        ];
        let expected = [
            "../LICENSE.txt",
            "lessons/01/en.txt",
            "raftglass-puzzle.js",
            "raftglass-puzzle_bg.wasm",
            "raftglass-web.js",
            "raftglass-web_bg.wasm",
            "scorm-files.json",
        ];
        assert_eq!(Vec::from_iter(select(&site.map(String::from))), expected);
    }
}
