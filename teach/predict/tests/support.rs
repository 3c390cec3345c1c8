//! Helpers that play scripts and find their questions.
use predict::{Answer, Depth, Item, Kind, Question, questions};
use script::OpenOptions;
use std::fs;
use std::path::{Path, PathBuf};
use timeline::Timeline;

#[track_caller]
pub(crate) fn open(script: &str) -> Timeline {
    script::open(script, &OpenOptions::default()).expect("the script runs")
}

#[track_caller]
pub(crate) fn answer(text: &str) -> Answer {
    text.parse().expect("the text is an answer")
}

/// Returns the directory of the built-in scenarios.
pub(crate) fn scenario_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../sim/scenarios")
}

pub(crate) fn scenario(name: &str) -> String {
    fs::read_to_string(scenario_dir().join(format!("{name}.raft"))).expect("the scenario exists")
}

/// Returns every question of a script's run, each with the position after its step.
pub(crate) fn all_questions(script: &str, view: Depth) -> Vec<(usize, Question)> {
    let mut timeline = open(script);
    let mut found = Vec::new();
    for step in 1..=timeline.len() {
        timeline.seek(step);
        found.extend(questions(&timeline, view).into_iter().map(|it| (step, it)));
    }
    found
}

pub(crate) fn questions_of(kind: Kind, script: &str, view: Depth) -> Vec<Question> {
    let all = all_questions(script, view).into_iter();
    all.map(|(_, it)| it).filter(|it| it.kind == kind).collect()
}

/// Returns the run of a practice item, at the position before its deciding step.
pub(crate) fn before(item: &Item) -> Timeline {
    let mut timeline = open(&item.script);
    timeline.seek(item.step - 1);
    timeline
}

/// Describes a question as in `append n3 with n1: accept7, always-truncates accept6`.
pub(crate) fn describe(question: &Question) -> String {
    let mut text = format!("{} n{}", question.kind.name(), question.node);
    if let Some(peer) = question.peer {
        text += &format!(" with n{peer}");
    }
    text += &format!(": {}", question.answer);
    for (misconception, answer) in &question.misconceptions {
        text += &format!(", {} {answer}", misconception.name());
    }
    text
}
