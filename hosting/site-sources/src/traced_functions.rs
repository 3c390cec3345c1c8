//! Cuts the text of every traced function out of the Rust source, for the source view.
//!
//! A recorded call refers to lines and columns, so the text has to come from the same build as the
//! module.

use std::{collections::BTreeMap, fs, io, path::Path};

/// The directories that contain traced functions.
pub const DIRECTORIES: [&str; 2] = ["raft-core/src", "sim/cluster/src"];

/// Maps the etcd name of each traced function in the workspace at `root`, or else its Rust name, to
/// its text. The text starts with a line such as `Raft::step raft-core/src/raft/step.rs 24`.
pub fn collect(root: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut functions = BTreeMap::new();
    let mut pending = Vec::from(DIRECTORIES.map(String::from));
    while let Some(name) = pending.pop() {
        let path = root.join(&name);
        if path.is_dir() {
            for entry in user_files::list(path)? {
                pending.push(format!("{name}/{}", entry.file_name().unwrap_or_default().display()));
            }
        } else if name.ends_with(".rs") && !name.contains("tests") {
            functions.extend(cut(&name, &fs::read_to_string(path)?));
        }
    }
    Ok(functions)
}

/// Returns the name and the text of each traced function in a file that rustfmt has formatted.
fn cut(file: &str, source: &str) -> Vec<(String, String)> {
    let lines: Vec<&str> = source.lines().collect();
    let (mut functions, mut owner, mut attribute) = (Vec::new(), None, None);
    for (at, line) in lines.iter().enumerate() {
        let code = line.trim_start();
        if line.starts_with("impl") {
            owner = line.trim_end_matches(" {").rsplit(' ').next();
        } else if *line == "}" {
            owner = None;
        }
        if code.starts_with("traced") || code.starts_with("#[") && code.contains("traced") {
            attribute = Some(at);
        }
        let Some(name) = function_name(code) else {
            continue;
        };
        let Some(attribute) = attribute.take() else {
            continue;
        };
        let etcd_name = lines[attribute..at]
            .iter()
            .find_map(|line| line.split_once("etcd = ")?.1.split([',', ')']).next());
        let qualified = match owner.and_then(|owner| owner.split('<').next()) {
            Some(owner) => format!("{owner}::{name}"),
            None => name.to_owned(),
        };
        let end = format!("{}}}", &line[..line.len() - code.len()]);
        let length = lines[at..].iter().position(|line| *line == end);
        let body = lines[at..=at + length.unwrap_or(0)].join("\n");
        let text = format!("{qualified} {file} {}\n{body}", at + 1);
        functions.push((etcd_name.unwrap_or(name).replace("::", "."), text));
    }
    functions
}

/// Extracts `step` from the line `pub(crate) fn step(&mut self)`.
fn function_name(code: &str) -> Option<&str> {
    let (qualifiers, rest) = code.split_once("fn ")?;
    let is_definition = qualifiers.is_empty() || qualifiers.starts_with("pub");
    rest.split(['(', '<']).next().filter(|_| is_definition)
}
