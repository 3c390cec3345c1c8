//! The selected node: its state, the possible actions, its host, disk and data.
mod actions;
mod disk;
mod stages;

pub use actions::ActionVm;
pub use disk::{DiskVm, RecordVm};
pub use stages::{RowVm, StageProgress, StageVm};

use super::message;
use super::words::{self, Field, node_or_none};
use crate::i18n::{Locale, args};
use crate::store::Store;
use cluster::view::{MessageView, NodeView};
use raft_core::StateType;

/// Number of listed key-value pairs.
const MAX_PAIRS: usize = 12;

/// The selected message or node, and what can be done to it.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeVm {
    /// Its name and state: `n1`, `leads term 1`.
    pub title: Option<(String, String)>,
    pub actions: Vec<ActionVm>,
    /// Whether there are more actions, in a panel.
    pub has_more: bool,
    /// In place of a selection.
    pub help: String,
}

/// The rarer actions on a node.
#[derive(Clone, Debug, PartialEq)]
pub struct MoreVm {
    pub name: String,
    /// Actions on its machine and on raft.
    pub machine: Vec<ActionVm>,
    /// Its role in the configuration.
    pub membership: String,
    /// Membership changes.
    pub members: Vec<ActionVm>,
}

/// The host of a node, its disk and its data.
#[derive(Clone, Debug, PartialEq)]
pub struct InsideVm {
    /// The stages of the host with the current one.
    pub stages: Vec<RowVm>,
    /// Whether clicking a stage crashes the node after it, rather than running until it is completed.
    pub crash_mode: bool,
    /// Whether a stage can be clicked.
    pub open: bool,
    /// Messages that wait for the disk.
    pub outbox: Vec<String>,
    /// Messages that wait for a paused process.
    pub inbox: Vec<String>,
    pub disk: DiskVm,
    pub pairs: Vec<Field>,
    /// The last applied entry.
    pub applied: String,
    /// Number of pairs beyond the listed ones.
    pub more_pairs: usize,
    /// HardState and other fields of raft.
    pub state: Vec<Field>,
}

pub fn node(store: &Store) -> NodeVm {
    let help = match store.is_first_visit() {
        true => "welcome.network",
        false => "node.none",
    };
    let nothing = NodeVm {
        title: None,
        actions: Vec::new(),
        has_more: false,
        help: store.text(help),
    };
    let messages = store.lab().messages();
    let message = messages
        .iter()
        .find(|message| store.selection.message == Some(message.id.0));
    if let Some(message) = message.filter(|_| store.may_act()) {
        return NodeVm {
            title: Some((message::label(store.depth(), message), String::new())),
            actions: message::actions(store, message)[0].clone(),
            ..nothing
        };
    }
    match store.shown_selection().and_then(|id| store.node(id)) {
        None => nothing,
        Some(view) => NodeVm {
            title: Some((words::node(view.id), state_text(store.locale(), &view))),
            actions: actions::usual(store, &view),
            has_more: store.may_act() && store.has_bar(),
            ..nothing
        },
    }
}

/// Why a node does nothing.
fn state_text(locale: Locale, view: &NodeView) -> String {
    match &view.host.panic {
        Some(reason) => locale.fill("node.panicked", args![reason]),
        None if !view.up => locale.text("node.is_down").into_owned(),
        None if view.paused => locale.text("node.is_paused").into_owned(),
        None => String::new(),
    }
}

/// The rarer actions on the selected node.
pub fn more(store: &Store) -> Option<MoreVm> {
    let view = store.selection.node.and_then(|id| store.node(id))?;
    Some(MoreVm {
        name: words::node(view.id),
        machine: actions::more(store, &view),
        membership: actions::membership(store, &view),
        members: actions::members(store, &view),
    })
}

/// The inside of the selected node, or else of the leader.
pub fn inside(store: &Store) -> Option<InsideVm> {
    let id = store.selection.node.or_else(|| store.leader())?;
    let view = store.node(id)?;
    Some(InsideVm {
        stages: match view.up {
            true => stages::rows(store, &view),
            false => Vec::new(),
        },
        crash_mode: store.view.crash_mode,
        open: store.may_act(),
        outbox: view.host.outbox.iter().map(short).collect(),
        inbox: view.host.inbox.iter().map(short).collect(),
        disk: disk::disk(store, &view),
        pairs: view
            .kv
            .iter()
            .take(MAX_PAIRS)
            .map(|(key, value)| Field::new(key.as_ref(), value))
            .collect(),
        applied: store.fill("node.after", args![index = view.log.machine]),
        more_pairs: view.kv.len().saturating_sub(MAX_PAIRS),
        state: state(store.locale(), &view),
    })
}

fn short(message: &MessageView) -> String {
    format!("{:?} → {}", message.kind, words::node(message.to))
}

fn state(locale: Locale, view: &NodeView) -> Vec<Field> {
    let mut fields = vec![
        Field::new("Term", view.term),
        Field::new("Vote", node_or_none(view.vote)),
        Field::new("Commit", view.log.committed),
        Field::new("Applied", view.log.machine),
        Field::new("Last", view.log.last),
    ];
    if view.up {
        fields.push(Field::new("Lead", node_or_none(view.lead)));
    }
    let (term, vote, commit) = view.host.synced_hard_state;
    let disk = format!("{term} / {} / {commit}", node_or_none(vote));
    fields.push(Field::new(locale.text("field.hard_state"), disk));
    let unstable = if view.log.unstable_offset > view.log.last {
        "–".to_owned()
    } else {
        words::range((view.log.unstable_offset, view.log.last))
    };
    fields.push(Field::new("unstable", unstable));
    let timers = view.timers;
    let is_waiting = view.up && view.role != StateType::Leader;
    if is_waiting && timers.randomized_election_timeout > 0 {
        let value = format!(
            "{} / {}",
            timers.election_elapsed, timers.randomized_election_timeout
        );
        fields.push(Field::new("electionElapsed", value));
    }
    fields
}
