//! The page header, which names the open lesson or scenario.

use super::labels::Choice;
use crate::action::Panel;
use crate::i18n::{self, Locale, args, keys};
use crate::store::Store;
use crate::store::setup::{DEFAULT_SCENARIO, Source};
use crate::store::{catalogue, path};

/// The content of the header.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HeaderVm {
    pub title: String,
    /// For example `Lesson 7`, or `Raft in an hour 2/8` on a path. Empty outside the course.
    pub subtitle: String,
    /// A warning that lists the disabled Raft rules; `None` if Raft is unmodified.
    pub disabled_rules_warning: Option<String>,
    /// Whether a lesson is open, in which case the header has fewer links.
    pub in_lesson: bool,
    pub open_panel: Option<Panel>,
    /// The language that the language button switches to.
    pub other_locale: Locale,
    /// The Paper and etcd views. Empty in a lesson, and if the switch fits under the logs.
    pub view_choices: Vec<Choice>,
}

/// Builds the header.
pub(crate) fn header(store: &Store) -> HeaderVm {
    let lesson = store.study.lesson.as_ref();
    let number = lesson.and_then(|lesson| catalogue::number(&lesson.id));
    let position = lesson.and_then(|lesson| lesson.path_position.as_ref());
    let position = position.map(|position| path_progress(store.locale(), position));
    HeaderVm {
        title: title(store),
        subtitle: match (number, lesson.map(|lesson| lesson.kind)) {
            _ if position.is_some() => position.unwrap_or_default(),
            (Some(number), Some(course::lesson::Kind::Lesson)) => {
                store.fill(keys::HEADER_LESSON, args![number])
            }
            (Some(_), Some(_)) => store.text(keys::HEADER_CHALLENGE),
            _ => String::new(),
        },
        disabled_rules_warning: super::settings::disabled_rules_warning(store),
        in_lesson: lesson.is_some(),
        open_panel: store.view.panel,
        other_locale: Locale::all()
            .find(|locale| *locale != store.locale())
            .unwrap_or_default(),
        view_choices: if store.view.is_small() && lesson.is_none() {
            super::menu::view_choices(store)
        } else {
            Vec::new()
        },
    }
}

/// Returns the name of a learning path and the current step, such as `Raft in an hour 2/8`.
fn path_progress(locale: Locale, position: &path::PathPosition) -> String {
    let named = path::names().find(|name| *name == position.path);
    let name = named.map(|name| i18n::path_title(locale, name));
    let count = path::steps(&position.path).map_or(0, |steps| steps.len());
    format!(
        "{} {}/{count}",
        name.unwrap_or_default(),
        position.step_index + 1
    )
}

/// Returns the title of the open lesson or scenario, or the size of the default cluster.
pub(crate) fn title(store: &Store) -> String {
    let locale = store.locale();
    let lesson = store.study.lesson.as_ref();
    if let Some(text) = lesson.and_then(|lesson| lesson.text(locale)) {
        return text.title.clone();
    }
    match &store.run.setup.source {
        Source::Custom(_) if store.lab().recording().is_some() => store.text(keys::SCENARIO_TRACE),
        source => run_name(locale, source, store.lab().nodes().len()),
    }
}

/// Returns the name of a run. The default scenario is named after its number of nodes.
pub(crate) fn run_name(locale: Locale, source: &Source, nodes: usize) -> String {
    match source {
        Source::BuiltIn(id) if id == DEFAULT_SCENARIO => {
            let names = locale.get(keys::HEADER_CLUSTERS);
            let name = names.split('|').nth(nodes.saturating_sub(1));
            name.unwrap_or_default().to_owned()
        }
        Source::BuiltIn(id) => i18n::scenario_title(locale, id),
        Source::Custom(_) => locale.get(keys::SCENARIO_OWN).into_owned(),
    }
}
