//! The menu panel (`⋯`), with the options of the current run and the appearance of the page.

pub mod puzzle;
pub mod script;
pub mod settings;
pub mod trace;

use super::labels::Choice;
use crate::action::{Action, Run, View};
use crate::i18n::{Key, Locale, args, keys};
use crate::mode::PanelSet;
use crate::store::base::prefs::{Depth, Theme};
use crate::store::run::undo::action_name::ActionName;
use crate::store::screen::Screen;
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;
use raft_core::ProbeStrategy;
use timeline::Branch;

/// The content of the menu panel.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuVm {
    pub seed: u64,
    pub probes: Vec<Choice>,
    /// Whether Predict is on. `None` if it cannot be switched.
    pub predicts: Option<bool>,
    /// Whether the menu shows the links for which the header of a small page has no room.
    pub has_header_links: bool,
    /// The panels that can be opened.
    pub panels: PanelSet,
    pub has_manual: bool,
    pub themes: Vec<Choice>,
    pub locales: Vec<Choice>,
}

/// Returns the URL of a page of the manual that exists in both languages.
pub fn manual_page(locale: Locale, name: &str) -> String {
    format!("manual/{name}{}.html", if locale == Locale::ZH { ".zh" } else { "" })
}

/// Builds the menu panel.
pub fn menu(scene: Scene, screen: Screen, view: &ViewState) -> MenuVm {
    let locale = view.prefs.locale;
    MenuVm {
        seed: scene.run.setup.seed,
        probes: probe_choices(scene, |probe| Run::SetProbe(probe).into()),
        predicts: screen.predict_toggle(),
        has_header_links: scene.offers.page.has_links_in_menu,
        panels: scene.offers.panels.offered,
        has_manual: view.has_manual(),
        themes: Theme::ALL
            .map(|theme| Choice {
                label: locale.get(theme_key(theme)).into_owned(),
                selected: theme == view.prefs.theme,
                action: Action::View(View::Theme(theme)),
            })
            .to_vec(),
        locales: Locale::all()
            .map(|option| Choice {
                label: option.name(),
                selected: option == locale,
                action: Action::View(View::Locale(option)),
            })
            .collect(),
    }
}

/// Returns the choices between the Paper view and the etcd view.
pub(super) fn view_choices(scene: Scene) -> Vec<Choice> {
    let choice = |depth, key| Choice {
        label: scene.text(key),
        selected: depth == scene.depth,
        action: View::Depth(depth).into(),
    };
    vec![choice(Depth::Paper, keys::DEPTH_PAPER), choice(Depth::Etcd, keys::DEPTH_ETCD)]
}

/// Returns a choice for each probe strategy. `choose` creates the action that selects one.
pub(crate) fn probe_choices(scene: Scene, choose: fn(ProbeStrategy) -> Action) -> Vec<Choice> {
    let choice = |probe| Choice {
        label: scene.text(narration::probe_strategy_key(probe)),
        selected: probe == scene.lab().probe(),
        action: choose(probe),
    };
    ProbeStrategy::ALL.map(choice).to_vec()
}

/// Returns a choice for each branch that the user can switch to.
pub(crate) fn branch_choices(scene: Scene) -> Vec<Choice> {
    let branches = scene.run.timeline.branches().iter().enumerate();
    let choice = |(number, branch): (usize, &Branch)| Choice {
        label: branch_name(scene, branch),
        selected: false,
        action: Action::Run(Run::SwitchBranch(number)),
    };
    branches.map(choice).collect()
}

/// Names a branch after its start. If another branch starts alike, adds its name in the timeline.
pub(crate) fn branch_name(scene: Scene, branch: &Branch) -> String {
    let start = branch_start(scene, branch);
    let mut others = scene.run.timeline.branches().iter().filter(|it| it.name != branch.name);
    if others.any(|it| branch_start(scene, it) == start) {
        return format!("{start} · {}", branch.name);
    }
    start
}

/// Describes the step at which a branch forks, and its first input.
fn branch_start(scene: Scene, branch: &Branch) -> String {
    let at = branch.at;
    match branch.first_action() {
        Some(input) => {
            let input = ActionName::of_input(input).text(scene.locale);
            scene.fill(keys::TIME_BRANCH, args![at, input])
        }
        None => scene.fill(keys::TIME_BRANCH_QUIET, args![at]),
    }
}

fn theme_key(theme: Theme) -> Key {
    match theme {
        Theme::Auto => keys::THEME_AUTO,
        Theme::Light => keys::THEME_LIGHT,
        Theme::Dark => keys::THEME_DARK,
        Theme::Projector => keys::THEME_PROJECTOR,
    }
}
