//! The comparison panel. It compares the current run with a branch at the same position, or with
//! one setting changed.
pub mod mini_log;
pub mod setting;

use super::labels::{self, Choice, time};
use crate::action::{Action, Run, Time};
use crate::i18n::{Locale, args, keys};
use crate::store::screen::Screen;
use crate::view_model::Scene;
use crate::view_model::menu::branch_name;
use ::narration::events;
use cluster::view::NodeView;
use mini_log::{IndexWindow, MiniLogVm};
use timeline::{Timeline, diff};

/// The content of the comparison panel.
#[derive(Clone, Debug, PartialEq)]
pub struct CompareVm {
    /// A choice for no branch, followed by a choice for each branch.
    pub branches: Vec<Choice>,
    /// The comparison with the selected branch.
    pub branch: Option<BranchVm>,
    pub setting: Option<setting::SettingVm>,
}

/// The current run and a branch at the same position.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchVm {
    /// A sentence that describes the first difference between the runs.
    pub divergence: String,
    /// Seeks to the first difference; `None` if there is none.
    pub seek: Option<Action>,
    /// The virtual time of the current run.
    pub current_time: String,
    /// The virtual time of the branch.
    pub other_run_time: String,
    pub window: IndexWindow,
    pub rows: Vec<NodeComparisonVm>,
}

/// One node in both runs.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeComparisonVm {
    pub node: String,
    /// The node's state in the current run.
    pub current: String,
    /// The node's state in the branch.
    pub other_run: String,
    pub differs: bool,
    /// The node's log in the current run and in the branch.
    pub logs: [MiniLogVm; 2],
}

/// Builds the comparison panel.
pub fn compare(scene: Scene, screen: Screen) -> CompareVm {
    let comparison = &scene.run.panels.comparison;
    let compared = comparison.branch.as_ref();
    let selected_branch = compared.map(|branch| branch.index);
    let none = Choice {
        label: scene.text(keys::COMPARE_NONE),
        selected: selected_branch.is_none(),
        action: Action::Run(Run::CompareBranch(None)),
    };
    let branches = scene.run.timeline.branches().iter().enumerate();
    let branches = branches.map(|(number, branch)| Choice {
        label: branch_name(scene, branch),
        selected: selected_branch == Some(number),
        action: Action::Run(Run::CompareBranch(Some(number))),
    });
    CompareVm {
        branches: std::iter::once(none).chain(branches).collect(),
        branch: compared.map(|branch| compare_with_branch(scene, &branch.timeline)),
        setting: setting::setting(scene, screen.chart_width()),
    }
}

/// Compares the current run with `branch`, node by node.
fn compare_with_branch(scene: Scene, branch: &Timeline) -> BranchVm {
    let locale = scene.locale;
    let (current, other_run) = (scene.lab(), branch.lab());
    let mut rows: Vec<NodeComparisonVm> = Vec::new();
    let (nodes, others) = (current.nodes(), other_run.nodes());
    let window = IndexWindow::covering(nodes.iter().chain(&others));
    for node in nodes {
        let other = others.iter().find(|other| other.id == node.id);
        let left = describe_node(locale, &node);
        let right = other.map_or_else(|| "–".to_owned(), |other| describe_node(locale, other));
        rows.push(NodeComparisonVm {
            node: labels::node(node.id),
            differs: left != right,
            current: left,
            other_run: right,
            logs: mini_log::mini_logs([(current, Some(&node)), (other_run, other)], window),
        });
    }
    let first = diff::first_difference(&scene.run.timeline, branch);
    let sentence = |events: &[cluster::event::Event]| {
        let sentence = events::describe_events(locale, events).into_iter().next();
        sentence.map_or_else(|| "–".to_owned(), |sentence| sentence.text)
    };
    let divergence = match &first {
        None => scene.text(keys::COMPARE_SAME),
        Some(first) => {
            let position = first.position;
            let (current, other_run) = (sentence(&first.left), sentence(&first.right));
            scene.fill(keys::COMPARE_PARTS, args![position, here = current, there = other_run])
        }
    };
    BranchVm {
        divergence,
        seek: first.map(|first| Action::Time(Time::Seek(first.position))),
        current_time: time(current.now_ms()),
        other_run_time: time(other_run.now_ms()),
        window,
        rows,
    }
}

/// Returns one line with a node's role, term, last index and commit index.
fn describe_node(locale: Locale, node: &NodeView) -> String {
    format!(
        "{} · t{} · {} {} · {} {}",
        labels::role(locale, node),
        node.term,
        locale.get(keys::COMPARE_LAST),
        node.log.last,
        locale.get(keys::TEXT_COMMITTED),
        node.log.committed,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Client;
    use crate::store::Store;
    use cluster::input::{Input, NodeInput};

    #[test]
    fn names_the_first_difference_and_highlights_differing_nodes() {
        let mut store = Store::fresh();
        let fork = store.position();
        store.reduce(Client::ProposeDraft);
        store.reduce(Time::Step);
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        store.reduce(Run::CompareBranch(Some(0)));
        let shown =
            compare(store.scene(), store.screen()).branch.expect("a branch is being compared");
        assert!(shown.divergence.contains("n2 crashes"), "{}", shown.divergence);
        assert_eq!(shown.seek, Some(Action::Time(Time::Seek(fork + 1))));
        assert!(shown.rows[1].differs, "{:?}", shown.rows);
        store.repeat(30, Time::Step);
        let shown =
            compare(store.scene(), store.screen()).branch.expect("a branch is being compared");
        let mut logs = shown.rows.into_iter().map(|row| row.logs.map(|log| log.cells));
        let only_in_branch = logs.find(|[current, other_run]| other_run.len() > current.len());
        let [current, other_run] = only_in_branch.expect("the proposal is in the other run only");
        assert!(
            other_run.iter().any(|cell| cell.differs) && current.iter().all(|cell| !cell.differs)
        );
    }
}
