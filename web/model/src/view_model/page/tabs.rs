//! The tabs of the side panel, and the summary lines at the top of each.

use crate::action::View;
use crate::i18n::{Key, args, keys};
use crate::mode::Tabs;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::base::tabs::TabChoices;
use crate::store::screen::Screen;
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::labels::Choice;
use ::narration::running_nodes_by_term;
use ::trace::recording::Liveness;
use cluster::view::{NodeView, RequestOutcome, RequestView};
use diagram::style::Tone;
use raft_core::StateType;

/// The row of tabs.
#[derive(Clone, Debug, PartialEq)]
pub struct TabListVm {
    pub tabs: Vec<TabVm>,
    /// The tabs that Inspect holds. Empty unless Inspect is open.
    pub inspectors: Vec<Choice>,
}

/// A tab in the tab list.
#[derive(Clone, Debug, PartialEq)]
pub struct TabVm {
    /// The `data-name` attribute, without its prefix.
    pub name: &'static str,
    pub label: String,
    /// The tab that a click opens.
    pub opens: Tab,
    pub is_open: bool,
    /// Whether the tab reports a violation, which must be visible even while it is closed.
    pub has_alert: bool,
}

/// A line that summarizes the content of a tab.
#[derive(Clone, Debug, PartialEq)]
pub struct SummaryVm {
    /// The subject, such as `n1’s quorum`.
    pub title: String,
    /// The summary, such as `committed up to 2`.
    pub text: String,
    pub tone: Tone,
}

impl SummaryVm {
    fn neutral(title: String, text: String) -> Self {
        SummaryVm { title, text, tone: Tone::Neutral }
    }
}

/// Builds the tab list, which has the same tabs at every step.
pub fn tabs(scene: Scene, screen: Screen, choices: TabChoices) -> TabListVm {
    let (shown, is_on_card) = (screen.tab(), scene.offers.page.tabs == Tabs::OfCard);
    let has_violation = !scene.lab().violations().is_empty();
    let tab = |tab: Tab| {
        let is_open = tab == shown.listed();
        TabVm {
            name: tab.as_str(),
            // A card that asks for the requests or for a message gives their tab that name.
            label: scene
                .text(label_key(if is_on_card && is_open { shown } else { tab }, scene.depth)),
            opens: match tab {
                Tab::History if !is_on_card => choices.in_history(screen.needs_chart_tab()),
                tab => tab,
            },
            is_open,
            has_alert: tab == Tab::Safety && has_violation,
        }
    };
    let mut list =
        TabListVm { tabs: [Tab::Network, Tab::History].map(tab).into(), inspectors: Vec::new() };
    let inspectors = Tab::INSPECTORS.map(tab);
    // The text of a card names these tabs, and a reader of the source switches between them often.
    if is_on_card || screen.source_layout().is_some() {
        list.tabs.extend(inspectors);
        return list;
    }
    let is_open = Tab::INSPECTORS.contains(&shown);
    list.tabs.push(TabVm {
        name: "inspect",
        label: scene.text(keys::TAB_INSPECT),
        opens: if has_violation && !is_open { Tab::Safety } else { choices.in_inspect() },
        is_open,
        has_alert: has_violation,
    });
    if is_open {
        list.inspectors.extend(inspectors.map(|it| Choice {
            label: if it.has_alert { format!("{}!", it.label) } else { it.label },
            selected: it.is_open,
            action: View::OpenTab(it.opens).into(),
        }));
    }
    list
}

pub(crate) fn label_key(tab: Tab, depth: Depth) -> Key {
    match (tab, depth) {
        (Tab::Network, _) => keys::APP_NETWORK,
        (Tab::History, _) => keys::TAB_HISTORY,
        (Tab::Calls, _) => keys::TAB_CALLS,
        (Tab::Message, _) => keys::TAB_MESSAGE,
        (Tab::Progress, Depth::Etcd) => keys::TAB_PROGRESS,
        (Tab::Progress, Depth::Paper) => keys::TAB_FOLLOWERS,
        (Tab::Node, _) => keys::TAB_NODE,
        (Tab::Quorum, Depth::Etcd) => keys::TAB_QUORUM,
        (Tab::Quorum, Depth::Paper) => keys::TAB_MAJORITY,
        (Tab::Clients, _) => keys::TAB_CLIENTS,
        (Tab::Chart, _) => keys::CHART_TITLE,
        (Tab::Safety, _) => keys::TAB_SAFETY,
    }
}

/// Returns the lines at the top of a tab. History, Progress and Node have their own, and Network
/// and Calls need none.
pub fn summaries(scene: Scene, tab: Tab) -> Vec<SummaryVm> {
    match tab {
        Tab::Network
        | Tab::History
        | Tab::Chart
        | Tab::Calls
        | Tab::Message
        | Tab::Progress
        | Tab::Node => Vec::new(),
        Tab::Clients if scene.offers.page.tabs != Tabs::OfCard => Vec::new(),
        Tab::Quorum => quorum_summaries(scene),
        Tab::Clients
            if scene.lab().finished_request_count() == 0
                && scene.lab().open_requests().is_empty() =>
        {
            Vec::new()
        }
        Tab::Clients => {
            let text = clients_summary(scene, &scene.lab().open_requests());
            vec![SummaryVm::neutral(scene.text(keys::FOLD_CLIENTS), text)]
        }
        Tab::Safety => vec![safety_summary(scene)],
    }
}

/// Returns a line for each leader and candidate.
fn quorum_summaries(scene: Scene) -> Vec<SummaryVm> {
    let key = match scene.depth {
        Depth::Etcd => keys::TAB_QUORUM_OF,
        Depth::Paper => keys::FOLD_MAJORITY_OF,
    };
    let line = |node: &NodeView| {
        let title = scene.fill(key, args![node = labels::node(node.id)]);
        SummaryVm::neutral(title, quorum_summary(scene, node))
    };
    let nodes = scene.lab().nodes();
    let leaders_and_candidates = running_nodes_by_term(&nodes, |role| role != StateType::Follower);
    leaders_and_candidates.into_iter().map(line).collect()
}

fn safety_summary(scene: Scene) -> SummaryVm {
    let lab = scene.lab();
    let is_doubtful = lab.recording().is_some_and(|trace| trace.has_likely_typos());
    let is_stalled = lab.recording().is_some_and(|trace| trace.liveness() != Liveness::Live);
    let (key, count, tone) = match (
        crate::view_model::inspect::safety::first_violations(lab).len(),
        lab.checked_invariants().len(),
    ) {
        (0, _) if scene.run.log_check.has_failed() => (keys::FOLD_IMPOSSIBLE, 0, Tone::Bad),
        (0, _) if is_doubtful => (keys::FOLD_DOUBTFUL, 0, Tone::Neutral),
        (0, _) if is_stalled => (keys::FOLD_NO_PROGRESS, 0, Tone::Neutral),
        (0, 0) => (keys::FOLD_NOT_CHECKED, 0, Tone::Neutral),
        (0, checked) => (keys::FOLD_ALL_HOLD, checked, Tone::Good),
        (violations, _) => (keys::FOLD_BROKEN, violations, Tone::Bad),
    };
    SummaryVm { title: scene.text(keys::FOLD_RULES), text: scene.fill(key, args![count]), tone }
}

/// Counts a candidate's votes, or says whether a leader is waiting for acknowledgements. Like the
/// rest of the tab, it uses only the node's own state, and not the disks of other nodes.
fn quorum_summary(scene: Scene, node: &NodeView) -> String {
    if node.role != StateType::Leader {
        return labels::votes(scene.locale, scene.depth, node);
    }
    let log = &node.log;
    if log.last == log.committed {
        return scene.fill(keys::FOLD_ALL_COMMITTED, args![index = log.last]);
    }
    scene.text(keys::FOLD_ACKNOWLEDGEMENTS)
}

/// Summarizes the pending requests or, if there are none, the finished ones.
fn clients_summary(scene: Scene, open: &[RequestView]) -> String {
    match open {
        [] => match unanswered_count(scene) {
            0 => scene.text(keys::FOLD_ANSWERED),
            count => scene.fill(keys::FOLD_UNANSWERED, args![count]),
        },
        [one] => scene.fill(keys::FOLD_ONE_WAITS, args![request = one.request]),
        _ => scene.fill(keys::FOLD_WAITING, args![count = open.len()]),
    }
}

/// Counts the requests that timed out or whose node crashed before it responded.
fn unanswered_count(scene: Scene) -> usize {
    let finished = scene.lab().finished_requests(usize::MAX);
    let outcomes = finished.iter().filter_map(|request| request.ending.as_ref());
    outcomes.filter(|ending| matches!(ending.outcome, RequestOutcome::Unknown { .. })).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Code, Run, Time};
    use crate::store::Store;

    fn list(store: &Store) -> TabListVm {
        tabs(store.scene(), store.screen(), store.view.prefs.tabs)
    }

    fn labels(store: &Store) -> String {
        let TabListVm { tabs, inspectors } = list(store);
        let all =
            tabs.into_iter().map(|it| it.label).chain(inspectors.into_iter().map(|it| it.label));
        Vec::from_iter(all).join(" ")
    }

    /// Returns the tab that is shown after the click.
    fn click(store: &mut Store, name: &str) -> Tab {
        let tab = list(store).tabs.into_iter().find(|it| it.name == name).unwrap();
        store.reduce(View::OpenTab(tab.opens));
        store.screen().tab()
    }

    #[test]
    fn inspect_holds_five_tabs_under_the_names_of_the_view_except_beside_the_source() {
        let mut store = Store::fresh();
        store.reduce(Time::Step);
        assert_eq!(labels(&store), "Network History Inspect");
        click(&mut store, "inspect");
        assert_eq!(labels(&store), "Network History Inspect Calls Progress Node Quorum Safety");
        store.reduce(View::Depth(Depth::Paper));
        assert_eq!(labels(&store), "Network History Inspect Calls Followers Node Majority Safety");
        store.reduce(Code::Search(Some(String::new())));
        assert_eq!(labels(&store), "Network History Calls Followers Node Majority Safety");
    }

    #[test]
    fn history_and_inspect_remember_what_they_have_shown() {
        let mut store = Store::fresh();
        store.reduce(Run::LetItRun);
        assert_eq!(click(&mut store, "network"), Tab::Network);
        assert_eq!(click(&mut store, "history"), Tab::History);
        store.reduce(View::OpenTab(Tab::Clients));
        store.reduce(View::OpenTab(Tab::Node));
        assert_eq!(click(&mut store, "history"), Tab::Clients);
        assert_eq!(click(&mut store, "inspect"), Tab::Node);
    }

    #[test]
    fn a_violation_shows_on_inspect_which_then_opens_safety() {
        let mut store = Store::with_scenario("without-quorum-size");
        store.reduce(Time::End);
        assert_eq!(
            Vec::from_iter(list(&store).tabs.iter().map(|it| it.has_alert)),
            [false, false, true]
        );
        assert_eq!(click(&mut store, "inspect"), Tab::Safety);
    }
}
