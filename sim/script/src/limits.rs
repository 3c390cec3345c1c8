//! The limits that keep the time and memory of any scenario bounded, however short its text is.
use super::command::{Args, Command};
use super::lex::ParseResult;
use super::scope::Scope;
use super::value::Value;
use cluster::event::{Event, LogEvent};
use cluster::input::Input;
use timeline::Timeline;

/// Maximum number of marks in one run.
pub(crate) const MARK_LIMIT: usize = 1_000;

/// Maximum count of one `repeat`.
pub(super) const REPEAT_LIMIT: u64 = 10_000;

/// Maximum size of all `repeat` commands of a script when they are written out, in megabytes.
const REPEATED_MB: usize = 16;

/// The size that a shorter repeated command counts as, because every command takes memory.
const MIN_COMMAND_BYTES: usize = 32;

/// Maximum size of the output of the printing commands, in megabytes.
pub(super) const OUTPUT_MB: usize = 16;

pub(super) const MEGABYTE: usize = 1_000_000;

/// Maximum work of a run. One operation is an event, or a message, entry or request that a command
/// or a condition examines. The limit on steps is not enough, because a single step, such as a
/// restart, can process a whole log.
pub(super) const OPERATION_LIMIT: usize = 50_000_000;

/// The operations that a resent entry counts as, because its copy can stay in memory.
const OPERATIONS_PER_RESENT_ENTRY: usize = 4;

/// The resent entries that count as one operation if the previous message shares them.
const SHARED_ENTRIES_PER_OPERATION: usize = 64;

/// Adds the written-out size of a `repeat` to the `total` of a script, before it is expanded. Other
/// commands add nothing, and neither does an invalid count, which has its own error.
pub(super) fn add_repeated_bytes(total: usize, args: &Args<'_>) -> ParseResult<usize> {
    let Some(Value::Command(text)) = args.statement.get("do") else {
        return Ok(total);
    };
    let times = args.number("times").filter(|times| *times <= REPEAT_LIMIT);
    let bytes = text.len().max(MIN_COMMAND_BYTES);
    let total = total.saturating_add(bytes.saturating_mul(times.unwrap_or(0) as usize));
    if total > REPEATED_MB * MEGABYTE {
        let expected = format!("no more than {REPEATED_MB} MB of repeated commands in a script");
        return Err(args.invalid("times", expected));
    }
    Ok(total)
}

/// Returns the number of actions that a command applies in any state of the cluster.
pub(super) fn certain_actions(command: &Command) -> u64 {
    match command {
        Command::Inputs { inputs, times } => {
            let actions = inputs.iter().filter(|input| **input != Input::Next);
            times.saturating_mul(actions.count() as u64)
        }
        Command::Sequence(commands) => {
            let counts = commands.iter().map(certain_actions);
            counts.fold(0, u64::saturating_add)
        }
        Command::NeedsLeader { statement, nodes } => {
            let scope = &Scope::new(*nodes);
            let unresolved = (statement.spec.compile)(&Args { statement, scope });
            unresolved.map_or(0, |command| certain_actions(&command))
        }
        Command::StageTo { .. } => 1,
        _ => 0,
    }
}

/// Returns the number of operations in the step that led to the timeline's position.
pub(super) fn step_operations(timeline: &Timeline) -> usize {
    let operations = |event: &Event| match event {
        Event::Log(LogEvent::Resumed { leader, .. } | LogEvent::RejectHandled { leader, .. }) => {
            1 + match timeline.lab().outgoing(*leader) {
                [.., previous, resent] if previous.entries.as_ptr() == resent.entries.as_ptr() => {
                    resent.entries.len() / SHARED_ENTRIES_PER_OPERATION
                }
                [.., resent] => OPERATIONS_PER_RESENT_ENTRY * resent.entries.len(),
                [] => 0,
            }
        }
        Event::Log(LogEvent::Truncated { removed, .. }) => 1 + removed.len(),
        _ => 1,
    };
    timeline.events().iter().map(operations).sum()
}
