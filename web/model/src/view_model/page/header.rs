//! The page header, which names the open lesson or scenario.

use super::notices::{NoticeVm, notices};
use crate::action::{Panel, Run};
use crate::i18n::{self, Key, Locale, args, keys};
use crate::store::base::catalogue;
use crate::store::base::scenarios::{DEFAULT_SCENARIO, NODE_COUNTS};
use crate::store::run::setup::Source;
use crate::store::screen::Screen;
use crate::store::screen::view::ViewState;
use crate::store::study::{StudyState, path};
use crate::view_model::Scene;
use crate::view_model::labels::Choice;
use crate::view_model::lecture;
use course::lesson::Kind;

/// The content of the header.
#[derive(Clone, Debug, PartialEq)]
pub struct HeaderVm {
    pub title: String,
    /// For example `Lesson 7`, or `Raft in an hour 2/8` on a path. Empty outside the course.
    pub subtitle: String,
    /// A warning that lists the disabled Raft rules; `None` if Raft is unmodified.
    pub disabled_rules_warning: Option<String>,
    /// The label of the button that leaves the open lesson or challenge, if there is one. The
    /// header then has fewer links.
    pub leave: Option<Key>,
    /// Whether the header has the logo and the links to the rest of the site.
    pub leads_to_site: bool,
    pub open_panel: Option<Panel>,
    /// They take the free room of the header, where they move nothing.
    pub notices: Vec<NoticeVm>,
    /// The language that the language button switches to.
    pub other_locale: Locale,
    /// The Paper and etcd views. Empty in a lesson, which chooses its own view.
    pub view_choices: Vec<Choice>,
    /// `None` unless the user is playing freely.
    pub nodes: Option<NodeCountVm>,
}

/// The list that shows the number of nodes, and starts a new cluster of another size.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeCountVm {
    pub current: String,
    /// The cluster sizes. The current size is selected only if the run is the default scenario.
    pub choices: Vec<Choice>,
}

fn node_count(scene: Scene) -> NodeCountVm {
    let current = scene.lab().node_summaries().len() as u64;
    let is_new_cluster =
        matches!(&scene.run.setup.source, Source::BuiltIn(id) if id == DEFAULT_SCENARIO);
    let label = |count: u64| {
        let key = if count == 1 { keys::MENU_ONE_NODE } else { keys::MENU_NODES };
        scene.fill(key, args![count])
    };
    let choice = |count: u64| Choice {
        label: label(count),
        selected: is_new_cluster && count == current,
        action: Run::SetNodes(count).into(),
    };
    NodeCountVm { current: label(current), choices: NODE_COUNTS.map(choice).collect() }
}

/// Builds the header.
pub fn header(scene: Scene, study: &StudyState, view: &ViewState) -> HeaderVm {
    let lesson = study.lesson.as_ref().filter(|_| !study.shows_title_slide());
    let practice = scene.practice;
    let number = lesson.and_then(|lesson| catalogue::number(&lesson.id));
    let position = lesson.and_then(|lesson| lesson.path_position.as_ref());
    let position = position.map(|position| path_progress(scene.locale, position));
    let page = scene.offers.page;
    HeaderVm {
        title: title(scene, study),
        subtitle: match (number, lesson.map(|lesson| lesson.kind)) {
            _ if study.own_slide.is_some() => String::new(),
            _ if scene.slide.is_some() => lecture_name(scene),
            _ if position.is_some() => position.unwrap_or_default(),
            (Some(number), Some(Kind::Lesson)) => scene.fill(keys::HEADER_LESSON, args![number]),
            (Some(_), Some(_)) => scene.text(keys::HEADER_CHALLENGE),
            _ => practice.map_or_else(String::new, |practice| {
                scene.fill(keys::PRACTICE_SET, args![seed = practice.set.seed])
            }),
        },
        disabled_rules_warning: crate::view_model::menu::settings::disabled_rules_warning(scene),
        leave: match lesson.map(|lesson| lesson.kind) {
            Some(Kind::Challenge) => Some(keys::LESSON_LEAVE_CHALLENGE),
            Some(Kind::Lesson) => Some(keys::LESSON_LEAVE),
            None => practice.map(|_| keys::PRACTICE_LEAVE),
        },
        leads_to_site: page.leads_to_site,
        open_panel: view.panel,
        notices: notices(scene, view),
        other_locale: Locale::all().find(|locale| *locale != scene.locale).unwrap_or_default(),
        view_choices: if page.has_view_switch {
            crate::view_model::menu::view_choices(scene)
        } else {
            Vec::new()
        },
        nodes: page.has_node_count.then(|| node_count(scene)),
    }
}

fn lecture_name(scene: Scene) -> String {
    lecture::name(scene.slide.map(|(lecture, _)| lecture), scene.locale)
}

/// Returns the title of a built-in path or a prepared lecture.
pub(crate) fn path_name(locale: Locale, path: &str) -> Option<String> {
    let named = path::names().chain(path::lectures().map(|it| it.name)).find(|name| *name == path);
    named.map(|name| i18n::path_title(locale, name))
}

/// Returns the name of a learning path and the current step, such as `Raft in an hour 2/8`.
fn path_progress(locale: Locale, position: &path::PathPosition) -> String {
    let name = path_name(locale, &position.path);
    let count = catalogue::path_steps(&position.path).map_or(0, |steps| steps.len());
    format!("{} {}/{count}", name.unwrap_or_default(), position.step_index + 1)
}

/// Returns the title of the lecture, lesson or scenario, or the size of the default cluster.
pub fn title(scene: Scene, study: &StudyState) -> String {
    let locale = scene.locale;
    if study.own_slide.is_some() {
        return lecture_name(scene);
    }
    let lesson = study.lesson.as_ref();
    if let Some(text) = lesson.and_then(|lesson| lesson.text(locale)) {
        return text.title.clone();
    }
    if let Some(rule) = scene.run.origin.telling.varied_story {
        return i18n::scenario_title(locale, &crate::store::base::stories::id(rule));
    }
    if let Some(change) = scene.run.origin.telling.changed_setting {
        let name = crate::view_model::compare::setting::name(scene, change);
        return scene.fill(keys::COMPARE_OTHER_RUN, &[("name", name)]);
    }
    match &scene.run.setup.source {
        _ if scene.practice.is_some() => scene.text(keys::PRACTICE_TITLE),
        Source::Custom(_) if scene.run.origin.example.is_some() => {
            scene.text(keys::SOURCE_EXAMPLE_TITLE)
        }
        Source::Custom(_) if scene.lab().recording().is_some() => scene.text(keys::SCENARIO_TRACE),
        source => run_name(locale, source, scene.lab().nodes().len()),
    }
}

/// Returns the title of the browser tab.
pub fn page_title(scene: Scene, screen: Screen, study: &StudyState, is_printing: bool) -> String {
    let name = scene.text(keys::APP_NAME);
    if screen.offers.page.has_start_page {
        return name;
    }
    // A lecture that is being printed always uses its name, because the browser names the printout
    // after the tab.
    match scene.slide.filter(|(it, _)| is_printing || !it.deck.name.is_empty()) {
        Some(_) => format!("{} · {name}", lecture_name(scene)),
        None => format!("{} · {name}", title(scene, study)),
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Study;
    use crate::store::Store;
    use crate::store::fixture::lesson_files;

    #[test]
    fn a_lesson_on_a_path_shows_its_position_and_not_its_number() {
        let mut store = Store::fresh();
        store.reduce(Study::OpenPath { path: "hour".to_owned(), step: Some(1) });
        store.reduce(Study::Start(Box::new(lesson_files("26-how-many-may-fail"))));
        let subtitle = header(store.scene(), &store.study, &store.view).subtitle;
        assert_eq!(subtitle, "Raft in an hour 2/8");
    }

    #[test]
    fn the_leave_button_names_a_lesson_or_a_challenge() {
        let mut store = Store::fresh();
        assert_eq!(header(store.scene(), &store.study, &store.view).leave, None);
        store.reduce(Study::Start(Box::new(lesson_files("02-an-election"))));
        assert_eq!(
            header(store.scene(), &store.study, &store.view).leave,
            Some(keys::LESSON_LEAVE)
        );
        store.study.lesson.as_mut().expect("it is open").kind = Kind::Challenge;
        assert_eq!(
            header(store.scene(), &store.study, &store.view).leave,
            Some(keys::LESSON_LEAVE_CHALLENGE)
        );
    }
}
