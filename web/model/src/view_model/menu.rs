//! The menu panel (`⋯`), with the options of the current run and the appearance of the page.

use super::labels::Choice;
use crate::action::{Action, Run, View};
use crate::i18n::{Key, Locale, args, keys};
use crate::store::Store;
use crate::store::prefs::{Depth, Theme};
use crate::store::setup::{DEFAULT_SCENARIO, NODE_COUNTS, Source};
use raft_core::ProbeStrategy;
use timeline::Branch;

/// The content of the menu panel.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuVm {
    /// The sizes of a new cluster. One is selected only if the run is such a cluster.
    pub nodes: Vec<Choice>,
    pub seed: u64,
    pub probes: Vec<Choice>,
    /// Whether the page is too small for some links of the header, which the menu then has.
    pub is_small: bool,
    pub themes: Vec<Choice>,
    pub locales: Vec<Choice>,
}

/// Builds the menu panel.
pub fn menu(store: &Store) -> MenuVm {
    let prefs = store.view.prefs;
    let locale = prefs.locale;
    MenuVm {
        nodes: node_count_choices(store),
        seed: store.run.setup.seed,
        probes: probe_choices(store, |probe| Run::SetProbe(probe).into()),
        is_small: store.view.is_small(),
        themes: Theme::ALL
            .map(|theme| Choice {
                label: locale.get(theme_key(theme)).into_owned(),
                selected: theme == prefs.theme,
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
pub fn view_choices(store: &Store) -> Vec<Choice> {
    let choice = |depth, key| Choice {
        label: store.text(key),
        selected: depth == store.screen().depth(),
        action: View::Depth(depth).into(),
    };
    vec![
        choice(Depth::Paper, keys::DEPTH_PAPER),
        choice(Depth::Etcd, keys::DEPTH_ETCD),
    ]
}

fn node_count_choices(store: &Store) -> Vec<Choice> {
    let current = store.lab().nodes().len() as u64;
    let is_new_cluster =
        matches!(&store.run.setup.source, Source::BuiltIn(id) if id == DEFAULT_SCENARIO);
    let count = |nodes: u64| {
        let key = if nodes == 1 {
            keys::MENU_ONE_NODE
        } else {
            keys::MENU_NODES
        };
        Choice {
            label: store.fill(key, args![count = nodes]),
            selected: is_new_cluster && nodes == current,
            action: Action::Run(Run::SetNodes(nodes)),
        }
    };
    NODE_COUNTS.map(count).collect()
}

/// Returns a choice for each probe strategy. `choose` creates the action that selects one.
pub fn probe_choices(store: &Store, choose: fn(ProbeStrategy) -> Action) -> Vec<Choice> {
    let choice = |probe| Choice {
        label: store.text(::story::probe_strategy_key(probe)),
        selected: probe == store.lab().probe(),
        action: choose(probe),
    };
    ProbeStrategy::ALL.map(choice).to_vec()
}

/// Returns a choice for each branch that the user can switch to.
pub fn branch_choices(store: &Store) -> Vec<Choice> {
    let branches = store.run.timeline.branches().iter().enumerate();
    let choice = |(number, branch): (usize, &Branch)| Choice {
        label: branch_name(store, branch),
        selected: false,
        action: Action::Run(Run::SwitchBranch(number)),
    };
    branches.map(choice).collect()
}

/// Names a branch after the event at which it forks and after its first input.
pub fn branch_name(store: &Store, branch: &Branch) -> String {
    let at = store.run.timeline.summary_at(branch.at).ordinal;
    match branch.first_action() {
        Some(input) => store.fill(
            keys::TIME_BRANCH,
            args![at, input = script::command_text(input)],
        ),
        None => store.fill(keys::TIME_BRANCH_QUIET, args![at]),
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
