//! The comparison panel: strategies on the same logs, and this run with a branch, moment by moment.
pub mod pair;

use super::narration;
use super::words::{self, Choice, time};
use crate::action::{Action, Run, Time};
use crate::i18n::{Locale, args};
use crate::store::Store;
use crate::view_model::menu::branch_name;
use cluster::view::NodeView;
use pair::{LineVm, Window};
use timeline::Timeline;
use timeline::diff;

#[derive(Clone, Debug, PartialEq)]
pub struct CompareVm {
    /// Branches to choose from, and none.
    pub branches: Vec<Choice>,
    pub branch: Option<BranchVm>,
    /// Empty until requested.
    pub repairs: Vec<RepairVm>,
}

/// This run and a branch at the same position.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchVm {
    pub divergence: String,
    pub seek: Option<Action>,
    pub times: (String, String),
    pub window: Window,
    pub rows: Vec<RowVm>,
}

/// A node in both runs.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    pub node: String,
    /// Its state in this run.
    pub here: String,
    /// Its state in the branch.
    pub there: String,
    pub differs: bool,
    /// Its log in this run, and in the branch.
    pub logs: [LineVm; 2],
}

#[derive(Clone, Debug, PartialEq)]
pub struct RepairVm {
    pub name: String,
    pub rejections: u64,
    pub appends: u64,
    pub time: String,
    /// The length of its bar, in percent of the longest.
    pub bar: u64,
}

pub fn compare(store: &Store) -> CompareVm {
    let comparison = &store.run.comparison;
    let compared = comparison.branch.as_ref();
    let chosen = compared.map(|(number, _)| *number);
    let none = Choice {
        label: store.text("compare.none"),
        selected: chosen.is_none(),
        action: Action::Run(Run::CompareBranch(None)),
    };
    let branches = store.run.timeline.branches().iter().enumerate();
    let branches = branches.map(|(number, branch)| Choice {
        label: branch_name(store, branch),
        selected: chosen == Some(number),
        action: Action::Run(Run::CompareBranch(Some(number))),
    });
    let repairs = comparison.repairs.iter();
    let most = repairs.clone().map(|repair| repair.rejections).max();
    let repairs = repairs.map(|repair| RepairVm {
        name: store.text(::story::probe_key(repair.probe)),
        rejections: repair.rejections,
        appends: repair.appends,
        time: repair.ms.map_or_else(|| store.text("compare.never"), time),
        bar: repair.rejections * 100 / most.unwrap_or(1).max(1),
    });
    CompareVm {
        branches: std::iter::once(none).chain(branches).collect(),
        branch: compared.map(|(_, timeline)| branch(store, timeline)),
        repairs: repairs.collect(),
    }
}

fn branch(store: &Store, branch: &Timeline) -> BranchVm {
    let locale = store.locale();
    let (here, there) = (store.lab(), branch.lab());
    let mut rows: Vec<RowVm> = Vec::new();
    let (nodes, others) = (here.nodes(), there.nodes());
    let window = Window::of(nodes.iter().chain(&others));
    for node in nodes {
        let other = others.iter().find(|other| other.id == node.id);
        let left = state(locale, &node);
        let right = other.map_or_else(|| "–".to_owned(), |other| state(locale, other));
        rows.push(RowVm {
            node: words::node(node.id),
            differs: left != right,
            here: left,
            there: right,
            logs: pair::pair([(here, Some(&node)), (there, other)], window),
        });
    }
    let first = diff::runs(&store.run.timeline, branch);
    let sentence = |events: &[cluster::event::Event]| {
        let sentence = narration::step(locale, events).into_iter().next();
        sentence.map_or_else(|| "–".to_owned(), |sentence| sentence.text)
    };
    let divergence = match &first {
        None => store.text("compare.same"),
        Some(first) => {
            let event = store.run.timeline.mark_at(first.position).ordinal;
            let (here, there) = (sentence(&first.left), sentence(&first.right));
            store.fill("compare.parts", args![event, here, there])
        }
    };
    BranchVm {
        divergence,
        seek: first.map(|first| Action::Time(Time::Seek(first.position))),
        times: (time(here.now_ms()), time(there.now_ms())),
        window,
        rows,
    }
}

/// The state of a node in a line: role, term, last entry, commit and applied.
fn state(locale: Locale, node: &NodeView) -> String {
    format!(
        "{} · t{} · {} {} · {} {}",
        words::role(locale, node),
        node.term,
        locale.text("compare.last"),
        node.log.last,
        locale.text("text.committed"),
        node.log.committed,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Client;
    use cluster::input::{Input, NodeInput};

    #[test]
    fn names_the_first_difference_and_marks_differing_nodes() {
        let mut store = Store::fresh();
        let fork = store.position();
        store.reduce(Client::ProposeDraft);
        store.reduce(Time::Step);
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        store.reduce(Run::CompareBranch(Some(0)));
        let shown = compare(&store).branch.expect("it stands beside");
        assert!(
            shown.divergence.contains("n2 crashes"),
            "{}",
            shown.divergence
        );
        assert_eq!(shown.seek, Some(Action::Time(Time::Seek(fork + 1))));
        assert!(shown.rows[1].differs, "{:?}", shown.rows);
        store.repeat(30, Time::Step);
        let shown = compare(&store).branch.expect("it stands beside");
        let mut logs = shown
            .rows
            .into_iter()
            .map(|row| row.logs.map(|log| log.cells));
        let only_there = logs.find(|[here, there]| there.len() > here.len());
        let [here, there] = only_there.expect("the proposal is in the other run only");
        assert!(there.iter().any(|cell| cell.differs) && here.iter().all(|cell| !cell.differs));
    }
}
