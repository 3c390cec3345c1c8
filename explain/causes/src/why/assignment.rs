//! Finds the call and the line that changed a variable in a step.

use super::watch::{Reading, Watch};
use crate::calls::{Calls, Change};
use crate::function;
use i18n::keys;
use raft_core::NodeId;
use raft_core::calls::{Call, Value};
use timeline::Variable;

/// The target of the assignment that replaces a whole `Progress`.
const WHOLE_PROGRESS: &str = "*pr";

/// The functions that do what their caller has decided, without a condition of their own.
const SETTERS: [function::Name; 16] = [
    function::append,
    function::appliedTo,
    function::BecomeProbe,
    function::BecomeReplicate,
    function::BecomeSnapshot,
    function::becomeCandidate,
    function::becomeFollower,
    function::becomeLeader,
    function::becomePreCandidate,
    function::commitTo,
    function::raftLog::appliedTo,
    function::raftLog::restore,
    function::reset,
    function::ResetState,
    function::SentEntries,
    function::truncateAndAppend,
];

/// A line that assigned a variable.
#[derive(Clone, Debug, PartialEq)]
pub struct Assignment {
    pub line: u32,
    /// The values before and after, unless the line replaced a whole struct.
    pub values: Option<[Value; 2]>,
}

/// Returns the index of the last call that gave a variable its new value, with the line that did if
/// it is an assignment.
pub(super) fn writer(
    calls: &Calls,
    watch: Watch,
    new: &Reading,
) -> Option<(usize, Option<Assignment>)> {
    let mut own = (0..calls.len()).rev().filter(|at| calls[*at].node == watch.node);
    let assigned = own.clone().find_map(|at| Some((at, Some(assignment(calls, at, watch, new)?))));
    assigned.or_else(|| Some((own.find(|at| writes_otherwise(&calls[*at], watch, new))?, None)))
}

/// Returns the innermost call around `writer` that is not a setter, and the line on which it called
/// one. In a restart, no condition decides, so that is `writer` itself.
pub(super) fn deciding_call(calls: &Calls, writer: usize) -> (usize, Option<u32>) {
    let mut line = None;
    for at in std::iter::once(writer).chain(calls.callers(writer)) {
        match calls[at].name() {
            function::newRaft => break,
            name if SETTERS.contains(&name) => {
                line = calls[at].details().site.map(|it| it.name.line)
            }
            _ => return (at, line),
        }
    }
    (writer, None)
}

fn assignment(calls: &Calls, index: usize, watch: Watch, new: &Reading) -> Option<Assignment> {
    let call = &calls[index];
    let is_progress = call.function.file.ends_with("progress.rs");
    let (targets, field): (&[&str], _) = match watch.variable {
        Variable::Role if !is_progress => (&["self.state"], ""),
        Variable::Term => (&["self.term"], ""),
        Variable::Committed => {
            (&["self.committed", "self.log.committed", "self.raft.log.committed"], "")
        }
        Variable::Applied => (&["self.applied"], ""),
        Variable::Match(_) => (&["self.matched", "pr.matched"], "Match"),
        Variable::Next(_) => (&["self.next"], "Next"),
        Variable::State(_) => (&["self.state"], "State"),
        Variable::Role | Variable::Entry(_) | Variable::LastApplied => return None,
    };
    if is_progress && progress_owner(calls, index) != watch.follower() {
        return None;
    }
    Change::all(&call.notes).rev().find_map(|Change { before, after }| {
        let (target, line) = (call.target(after)?, after.line);
        if let (WHOLE_PROGRESS, Value::Struct(fields)) = (target, &after.value) {
            let is_set = fields.iter().any(|(name, value)| *name == field && is(value, new));
            return is_set.then_some(Assignment { line, values: None });
        }
        let is_set =
            targets.contains(&target) && before.value != after.value && is(&after.value, new);
        is_set
            .then(|| Assignment { line, values: Some([before.value.clone(), after.value.clone()]) })
    })
}

/// Returns whether a recorded value is a reading.
fn is(value: &Value, reading: &Reading) -> bool {
    match reading {
        Reading::Number(number) => value.number() == Some(*number),
        Reading::State(state) => *value == Value::Text(state.to_string()),
        // The name of a role also depends on the configuration.
        Reading::Role(_) => true,
        Reading::Absent | Reading::Entry(_) | Reading::Compacted => false,
    }
}

/// Returns the node whose `Progress` a call works on, which only its callers name.
fn progress_owner(calls: &Calls, index: usize) -> Option<NodeId> {
    calls.callers(index).find_map(|at| match calls[at].arguments().next() {
        _ if calls[at].name() == function::becomeLeader => Some(calls[at].node),
        Some(Value::Node(node)) => Some(*node),
        Some(Value::Message(message)) => Some(message.from),
        _ => None,
    })
}

/// Returns whether a call changes a variable by other means than a recorded assignment.
fn writes_otherwise(call: &Call, watch: Watch, new: &Reading) -> bool {
    match (watch.variable, call.name(), call.arguments().next()) {
        (Variable::Entry(index), function::truncateAndAppend, Some(Value::Entries(range))) => {
            *range.start() <= index
        }
        (Variable::Entry(_), function::raftLog::restore | function::raftStorage::Compact, _)
        | (
            Variable::LastApplied,
            function::publishEntries
            | function::publishSnapshot
            | function::MemoryStorage::ApplySnapshot,
            _,
        ) => true,
        // A restart can read the value that a new node has anyway.
        (Variable::Term | Variable::Committed, function::loadState, _)
        | (
            Variable::Entry(_) | Variable::Applied | Variable::LastApplied,
            function::replayWAL,
            _,
        )
        | (Variable::Role, function::switchToConfig, _) => true,
        // A node starts as a follower, so its restart assigns the role that it already has.
        (Variable::Role, function::becomeFollower, _) => *new == Reading::Role(keys::ROLE_FOLLOWER),
        (_, function::switchToConfig, _) => watch.follower().is_some(),
        (_, function::becomeFollower, _) => watch.follower().is_some() && *new == Reading::Absent,
        _ => false,
    }
}
