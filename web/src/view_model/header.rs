//! The header: what is open.

use crate::action::Dialog;
use crate::i18n::{Locale, args};
use crate::store::Store;
use crate::store::setup::{OPENING, Source};
use crate::store::{catalogue, path};

#[derive(Clone, Debug, PartialEq)]
pub struct HeaderVm {
    pub name: String,
    /// `Lesson 7`; on a path `Raft in an hour 2/8`; or empty.
    pub kind: String,
    /// The rules that are off; always visible.
    pub modified: Option<String>,
    /// In a lesson the only link is the way out.
    pub in_lesson: bool,
    pub open: Option<Dialog>,
}

pub fn header(store: &Store) -> HeaderVm {
    let lesson = store.study.lesson.as_ref();
    let number = lesson.and_then(|lesson| catalogue::number(&lesson.id));
    let plan = lesson.and_then(|lesson| lesson.plan.as_ref());
    let plan = plan.map(|plan| place(store.locale(), plan));
    HeaderVm {
        name: name(store),
        kind: match (number, lesson.map(|lesson| lesson.kind)) {
            (Some(_), _) if plan.is_some() => plan.unwrap_or_default(),
            (Some(number), Some(course::lesson::Kind::Lesson)) => {
                store.fill("header.lesson", args![number])
            }
            (Some(_), Some(_)) => store.text("header.challenge"),
            _ => String::new(),
        },
        modified: super::settings::modified(store),
        in_lesson: lesson.is_some(),
        open: store.view.dialog,
    }
}

/// How far a path was followed.
fn place(locale: Locale, plan: &path::Plan) -> String {
    let named = path::names().find(|name| *name == plan.path);
    let name = named.map(|name| locale.text(&format!("path.{name}")));
    let count = path::steps(&plan.path).map_or(0, |steps| steps.len());
    format!("{} {}/{count}", name.unwrap_or_default(), plan.at + 1)
}

/// The name of what is open: a lesson, a scenario, or the number of nodes.
pub fn name(store: &Store) -> String {
    let locale = store.locale();
    let lesson = store.study.lesson.as_ref();
    if let Some(text) = lesson.and_then(|lesson| lesson.text(locale)) {
        return text.title.clone();
    }
    match &store.run.setup.source {
        Source::Own(_) if store.lab().recording().is_some() => store.text("scenario.trace"),
        source => run_name(locale, source, store.lab().nodes().len()),
    }
}

/// The name of a run by its source and its number of nodes.
pub fn run_name(locale: Locale, source: &Source, nodes: usize) -> String {
    match source {
        Source::BuiltIn(id) if id == OPENING => {
            let names = locale.text("header.clusters");
            let name = names.split('|').nth(nodes.saturating_sub(1));
            name.unwrap_or_default().to_owned()
        }
        Source::BuiltIn(id) => locale.text(&format!("scenario.{id}")).into_owned(),
        Source::Own(_) => locale.text("scenario.own").into_owned(),
    }
}
