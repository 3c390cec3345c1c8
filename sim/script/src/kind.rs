//! Detects whether a script is a scenario or one of the kinds of etcd test script.
use super::{SEPARATOR, commands};
use etcd_scripts::interaction;
use etcd_scripts::{Directive, closest_match};
use std::iter;

/// The kind of a script, which determines how it is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptKind {
    /// A Raftglass scenario, which runs a simulated cluster.
    Scenario,
    /// An etcd interaction test, which drives complete nodes.
    Interaction,
    /// An etcd quorum test, which computes commit indexes and vote results.
    Quorum,
    /// An etcd confchange test, which applies membership changes to a configuration.
    ConfChange,
    /// A script without any known command.
    Unknown,
}

/// Returns the kind that most commands belong to, preferring the first known command on a tie.
///
/// If the first known command belongs only to scenarios, the script is always a scenario, because
/// scenarios share many command names with etcd's tests.
pub fn kind_of(directives: &[Directive]) -> ScriptKind {
    let kinds: Vec<ScriptKind> = directives.iter().filter_map(kind_of_command).collect();
    let Some(&first) = kinds.first() else {
        return ScriptKind::Unknown;
    };
    if first == ScriptKind::Scenario {
        return first;
    }
    let count = |kind: ScriptKind| kinds.iter().filter(|other| **other == kind).count();
    let others = [ScriptKind::Interaction, ScriptKind::Quorum, ScriptKind::ConfChange];
    others.into_iter().fold(first, |best, kind| if count(kind) > count(best) { kind } else { best })
}

/// Returns the kind of script that a command indicates, or `None` for an unknown command. A name
/// that scenarios share with interaction tests indicates an interaction test.
fn kind_of_command(directive: &Directive) -> Option<ScriptKind> {
    match directive.command.as_str() {
        "cluster" => Some(ScriptKind::Scenario),
        "committed" | "vote" => Some(ScriptKind::Quorum),
        "simple" | "enter-joint" | "leave-joint" => Some(ScriptKind::ConfChange),
        name if interaction::is_command(name) => Some(ScriptKind::Interaction),
        _ if is_add_nodes(&directive.text) => Some(ScriptKind::Interaction),
        name if commands::find(name).is_some() => Some(ScriptKind::Scenario),
        _ => None,
    }
}

/// Returns whether a text is meant to be a scenario, even if it is invalid.
///
/// That is the case if it starts with `cluster`. It is also the case if the text has a scenario
/// command but neither recorded outputs nor `add-nodes`, which indicate an etcd test script.
pub fn is_scenario(source: &str) -> bool {
    let is_command = |line: &str| {
        let word = line.split_whitespace().next().unwrap_or_default();
        !line.trim_start().starts_with('#') && commands::find(word).is_some()
    };
    let is_etcd_syntax = |line: &str| {
        let line = line.trim();
        line == SEPARATOR || line.starts_with("add-nodes") || is_add_nodes(line)
    };
    match first_word(source) {
        Some(word) if word.eq_ignore_ascii_case("cluster") => true,
        Some(_) => source.lines().any(is_command) && !source.lines().any(is_etcd_syntax),
        None => false,
    }
}

/// Returns whether a line is etcd's `add-nodes COUNT`, possibly misspelled. The count distinguishes
/// it from the scenario command `add-node`, which has no arguments.
fn is_add_nodes(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let name = words.next().unwrap_or_default();
    let count = words.next().unwrap_or_default();
    count.parse::<i64>().is_ok() && closest_match(name, iter::once("add-nodes")).is_some()
}

/// Returns the first word that is not in a comment.
pub(super) fn first_word(source: &str) -> Option<&str> {
    let mut lines = source.lines().map(str::trim);
    let first = lines.find(|line| !line.is_empty() && !line.starts_with('#'))?;
    first.split(char::is_whitespace).next()
}
