//! Cuts the text of every traced function out of the Rust source, for the Calls tab.
//!
//! A recorded call refers to lines and columns, so the text has to come from the same build as the
//! module.

use std::{collections::BTreeMap, fs, io, path::Path};

/// The directories that contain traced functions.
const DIRECTORIES: [&str; 2] = ["raft-core/src", "sim/cluster/src"];

/// Maps `FILE:LINE` of each traced function in the workspace at `root` to its text. The first line
/// of the text is the function's qualified name, such as `Raft::step`.
pub fn collect(root: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut functions = BTreeMap::new();
    let mut pending = Vec::from(DIRECTORIES.map(String::from));
    while let Some(name) = pending.pop() {
        let path = root.join(&name);
        if path.is_dir() {
            for entry in fs::read_dir(path)? {
                pending.push(format!("{name}/{}", entry?.file_name().to_string_lossy()));
            }
        } else if name.ends_with(".rs") && !name.contains("tests") {
            for (line, text) in cut(&fs::read_to_string(path)?) {
                functions.insert(format!("{name}:{line}"), text);
            }
        }
    }
    Ok(functions)
}

/// Returns the line number of `fn` and the text of each traced function in a file that rustfmt has
/// formatted.
fn cut(source: &str) -> Vec<(usize, String)> {
    let lines: Vec<&str> = source.lines().collect();
    let (mut functions, mut owner, mut is_traced) = (Vec::new(), None, false);
    for (at, line) in lines.iter().enumerate() {
        let code = line.trim_start();
        if line.starts_with("impl") {
            owner = line.trim_end_matches(" {").rsplit(' ').next();
        } else if *line == "}" {
            owner = None;
        }
        is_traced |=
            code.starts_with("traced") || code.starts_with("#[") && code.contains("traced");
        let Some(name) = function_name(code).filter(|_| is_traced) else {
            continue;
        };
        is_traced = false;
        let end = format!("{}}}", &line[..line.len() - code.len()]);
        let length = lines[at..].iter().position(|line| *line == end);
        let body = lines[at..=at + length.unwrap_or(0)].join("\n");
        let text = match owner.and_then(|owner| owner.split('<').next()) {
            Some(owner) => format!("{owner}::{name}\n{body}"),
            None => format!("{name}\n{body}"),
        };
        functions.push((at + 1, text));
    }
    functions
}

/// Extracts `step` from the line `pub(crate) fn step(&mut self)`.
fn function_name(code: &str) -> Option<&str> {
    let (qualifiers, rest) = code.split_once("fn ")?;
    let is_definition = qualifiers.is_empty() || qualifiers.starts_with("pub");
    rest.split(['(', '<']).next().filter(|_| is_definition)
}
