//! What has happened since the latest action, that is, since a user or a script last did more than
//! let the cluster run. Free play reserves room for all of it until the next action, so that the
//! cells do not grow and shrink while a run plays.
use crate::request::moment::Earlier;
use causes::evidence::{Evidence, Kind, Query, Repair, Struck};
use cluster::input::Input;
use raft_core::{Index, MessageType, NodeId};
use std::sync::Arc;
use timeline::journal::{Fact, RepairScope, Topic};
use timeline::{Flight, MessageOutcome, Timeline};

/// The most messages that are searched for an append.
const MAX_SEARCHED: usize = 256;

#[derive(Clone, Debug, Default)]
pub struct Recent {
    /// The highest index that a leader had committed at the time of the action.
    pub(crate) committed: Index,
    /// The highest index that any log has reached so far, or by the start of `scope`.
    pub(crate) longest: Index,
    pub(crate) repairs: Vec<Repair>,
    pub(crate) struck: Vec<Struck>,
    /// The node to which the action was applied.
    pub(crate) acted_on: Option<NodeId>,
    /// The follower that the latest write has reached first. The narration follows it there.
    pub(crate) first_receiver: Option<NodeId>,
    /// The repairs that are in progress.
    pub(crate) scope: Option<Arc<RepairScope>>,
    /// Whether the backoffs and the deleted entries are drawn, as they are at a script's mark.
    /// Otherwise only their room is reserved.
    pub(crate) is_drawn: bool,
    /// Whether steady writes are on. Too much then happens to reserve room for any of it.
    pub(crate) is_under_load: bool,
}

impl Recent {
    pub(crate) fn new(run: &Timeline, earlier: Earlier) -> Self {
        if status::has_load(run.lab()) {
            return Recent { is_under_load: true, ..Recent::default() };
        }
        let journal = run.journal();
        // A recording has no actions, so its key steps take their place.
        let topic = if run.lab().is_interactive() { Topic::Action } else { Topic::KeyStep };
        let action = journal.latest(topic, run.position()).unwrap_or(0);
        let committed_by = |node| match &journal.until(Topic::Commit(node), action).next()?.fact {
            Fact::Committed(commit) => Some(commit.entry.index),
            _ => None,
        };
        let is_ignored = earlier == Earlier::Ignored;
        let Evidence { repairs, struck, .. } =
            if is_ignored { Evidence::default() } else { marks_since(run, action) };
        let scope = journal.repair_scope(run.position()).cloned();
        let measured_at = scope.as_ref().map_or(run.position(), |it| it.start());
        Recent {
            longest: run.chronicle().longest_log_until(measured_at),
            committed: run.chronicle().nodes().filter_map(committed_by).max().unwrap_or(0),
            repairs,
            struck,
            acted_on: match action.checked_sub(1).and_then(|at| run.inputs().get(at)) {
                Some(Input::Node(node, _)) => Some(node),
                _ => None,
            },
            first_receiver: first_receiver(run, topic),
            scope: scope.filter(|_| !is_ignored),
            is_drawn: earlier == Earlier::Drawn,
            is_under_load: false,
        }
    }
}

/// Returns the backoffs and the deleted entries from the step of an action on.
fn marks_since(run: &Timeline, action: usize) -> Evidence {
    let mut hidden = Kind::AUTOMATIC.to_vec();
    hidden.retain(|kind| !matches!(kind, Kind::Rejections | Kind::Removed));
    let query =
        Query { since: action.saturating_sub(1), is_summary: true, hidden, ..Query::default() };
    Evidence::find(run, &query)
}

/// Finds the latest action after which an append was sent and delivered, and returns the receiver
/// of the first delivery. `actions` is the topic of the actions.
fn first_receiver(run: &Timeline, actions: Topic) -> Option<NodeId> {
    let (journal, flights) = (run.journal(), run.chronicle().flights());
    let delivery = |flight: Flight| match flight.end {
        Some((at, MessageOutcome::Delivered))
            if flight.kind == MessageType::MsgApp && at <= run.position() =>
        {
            Some((at, flight))
        }
        _ => None,
    };
    // An idle cluster sends any number of heartbeats after its last entries.
    let replicated = journal.latest(Topic::Replication, run.position())?;
    let end = flights.partition_point(|it| it.sent <= replicated);
    let (_, latest) = flights.range(0..end).rev().take(MAX_SEARCHED).find_map(delivery)?;
    let action = journal.latest(actions, latest.sent).unwrap_or(0);
    let since_action = flights.range(flights.partition_point(|it| it.sent < action)..end);
    let first = since_action.take(MAX_SEARCHED).filter_map(delivery).min_by_key(|(at, _)| *at);
    first.map(|(_, flight)| flight.to)
}
