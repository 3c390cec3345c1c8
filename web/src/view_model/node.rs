//! The selected node: its state, the possible actions, its host, disk and data.
mod actions;
mod buttons;
mod disk;
mod stages;

pub(crate) use actions::ActionVm;
pub(crate) use disk::{DiskVm, RecordVm};
pub(crate) use stages::{StageProgress, StageVm, ThreadRowVm};

use super::labels::{self, Field, node_or_none};
use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::prefs::Depth;
use cluster::view::{MessageView, NodeView};
use raft_core::StateType;

/// Number of listed key-value pairs.
const MAX_PAIRS: usize = 12;

/// The bar that names the selected node and offers its most common actions.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NodeVm {
    /// The name of the selection and, for an inactive node, the reason. `None` if nothing is
    /// selected.
    pub title: Option<(String, String)>,
    pub actions: Vec<ActionVm>,
    /// Whether the node panel offers more actions.
    pub has_more: bool,
    /// The hint that is shown if nothing is selected.
    pub help: String,
}

/// The node panel, which has the less common actions.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NodePanelVm {
    pub name: String,
    /// Actions on the node's machine and on its Raft instance.
    pub machine: Vec<ActionVm>,
    /// A sentence about the node's role in the configuration.
    pub membership: String,
    /// The possible membership changes.
    pub members: Vec<ActionVm>,
}

/// The internals of a node: its host, its disk and its state machine.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HostVm {
    /// The stages of the host, with a row for each thread.
    pub threads: Vec<ThreadRowVm>,
    /// Whether clicking a stage crashes the node after that stage, instead of running up to it.
    pub crash_mode: bool,
    /// Whether the stages can be clicked.
    pub accepts_input: bool,
    /// Messages that are waiting for a disk write.
    pub outbox: Vec<String>,
    /// Messages that are waiting for a paused process.
    pub inbox: Vec<String>,
    /// `None` in the Paper view, which has neither a host nor a WAL.
    pub disk: Option<DiskVm>,
    /// The key-value pairs in the state machine.
    pub pairs: Vec<Field>,
    /// A text that names the last applied entry.
    pub applied: String,
    /// Number of pairs beyond the listed ones.
    pub more_pairs: usize,
    /// The `HardState` and other fields of the Raft instance.
    pub state: Vec<Field>,
}

/// Builds the action bar for the highlighted node.
pub(crate) fn node(store: &Store) -> NodeVm {
    let no_selection = NodeVm {
        title: None,
        actions: Vec::new(),
        has_more: false,
        help: store.text(keys::NODE_NONE),
    };
    match store.highlighted_node().and_then(|id| store.node(id)) {
        None => no_selection,
        Some(view) => NodeVm {
            title: Some((
                labels::node(view.id),
                inactivity_reason(store.locale(), &view),
            )),
            actions: actions::primary(store, &view),
            has_more: store.accepts_input() && store.has_node_toolbar(),
            ..no_selection
        },
    }
}

/// Explains that a node has panicked, is down or is paused. The text is empty if it is running.
fn inactivity_reason(locale: Locale, view: &NodeView) -> String {
    match &view.host.panic {
        Some(reason) => locale.format(keys::NODE_PANICKED, args![reason]),
        None if !view.up => locale.get(keys::NODE_IS_DOWN).into_owned(),
        None if view.paused => locale.get(keys::NODE_IS_PAUSED).into_owned(),
        None => String::new(),
    }
}

/// Builds the node panel. Returns `None` if no node is selected.
pub(crate) fn node_panel(store: &Store) -> Option<NodePanelVm> {
    let view = store.selection.node.and_then(|id| store.node(id))?;
    Some(NodePanelVm {
        name: labels::node(view.id),
        machine: actions::secondary(store, &view),
        membership: actions::describe_membership(store, &view),
        members: actions::membership_changes(store, &view),
    })
}

/// Returns the node that the Node tab shows: the selected one or, if there is none, the leader.
pub(super) fn inspected(store: &Store) -> Option<NodeView> {
    store.node(store.selection.node.or_else(|| store.leader())?)
}

/// Builds the Node tab.
pub(crate) fn host(store: &Store) -> Option<HostVm> {
    let view = inspected(store)?;
    let is_etcd_view = store.depth() == Depth::Etcd;
    let labels = |messages: &[MessageView]| {
        let shown = messages.iter().filter(|_| is_etcd_view);
        shown.map(message_label).collect()
    };
    Some(HostVm {
        threads: if view.up && is_etcd_view {
            stages::thread_rows(store, &view)
        } else {
            Vec::new()
        },
        crash_mode: store.view.crash_mode,
        accepts_input: store.accepts_input(),
        outbox: labels(&view.host.outbox),
        inbox: labels(&view.host.inbox),
        disk: is_etcd_view.then(|| disk::disk(store, &view)),
        pairs: view
            .kv
            .iter()
            .take(MAX_PAIRS)
            .map(|(key, value)| Field::new(key.as_ref(), value))
            .collect(),
        applied: store.fill(keys::NODE_AFTER, args![index = view.log.machine]),
        more_pairs: view.kv.len().saturating_sub(MAX_PAIRS),
        state: if is_etcd_view {
            raft_fields(store.locale(), &view)
        } else {
            paper_fields(&view)
        },
    })
}

/// Returns a message's type and receiver, such as `MsgApp → n2`.
fn message_label(message: &MessageView) -> String {
    format!("{:?} → {}", message.kind, labels::node(message.to))
}

/// Lists the state that the paper's Figure 2 gives every server.
fn paper_fields(view: &NodeView) -> Vec<Field> {
    vec![
        Field::new("currentTerm", view.term),
        Field::new("votedFor", node_or_none(view.vote)),
        Field::new("commitIndex", view.log.committed),
        Field::new("lastApplied", view.log.machine),
    ]
}

/// Lists a node's term, vote, log indexes, fsynced `HardState` and unstable range. A running node
/// also has its leader and, unless it is the leader, its election timer.
fn raft_fields(locale: Locale, view: &NodeView) -> Vec<Field> {
    let mut fields = vec![
        Field::new("Term", view.term),
        Field::new("Vote", node_or_none(view.vote)),
        Field::new("committed", view.log.committed),
        Field::new("applied", view.log.machine),
        Field::new("lastIndex", view.log.last),
    ];
    if view.up {
        fields.push(Field::new("Lead", node_or_none(view.lead)));
    }
    let (offset, last) = (view.log.unstable_offset, view.log.last);
    let unstable = (offset <= last).then_some((offset, last));
    fields.push(Field::new("unstable", labels::index_list(unstable)));
    let timers = view.timers;
    let is_waiting = view.up && view.role != StateType::Leader;
    if is_waiting && timers.randomized_election_timeout > 0 {
        let value = format!(
            "{} / {}",
            timers.election_elapsed, timers.randomized_election_timeout
        );
        fields.push(Field::new("electionElapsed", value));
    }
    let (term, vote, commit) = view.host.synced_hard_state;
    let disk = format!("{term} / {} / {commit}", node_or_none(vote));
    fields.push(Field::new(locale.get(keys::FIELD_HARD_STATE), disk));
    fields
}
