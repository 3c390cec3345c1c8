//! The confchange suite: `simple`, `enter-joint` and `leave-joint`. Each command applies to the
//! result of the last successful one.
//!
//! Source: `confchange/datadriven_test.go`.
use crate::args::Args;
use crate::{CommandOutput, Directive, ScriptError, UNKNOWN_COMMAND};
use raft_core::confchange::Changer;
use raft_core::{Index, ProgressTracker, conf_changes_from_str};

/// Maximum number of messages in flight per member, as in etcd's test.
const MAX_INFLIGHT: usize = 10;

/// The commands of the suite.
const COMMAND_NAMES: [&str; 3] = ["simple", "enter-joint", "leave-joint"];

/// Runs all commands in order, starting from an empty configuration.
pub(super) fn run_all(directives: &[Directive]) -> Result<Vec<CommandOutput>, ScriptError> {
    let mut tracker = ProgressTracker::new(MAX_INFLIGHT, 0);
    // The leader's log grows by an entry with every command, even a failed one.
    let rounds = directives.iter().zip(0..);
    let outputs = rounds.map(|(directive, last_index)| run(directive, &mut tracker, last_index));
    outputs.collect()
}

/// Runs one command and, if it succeeds, stores the new configuration in `tracker`.
///
/// The operations are parsed first, because etcd reports a mistake in them whatever the command is.
/// As in etcd, arguments of `simple` and `leave-joint` are ignored.
fn run(
    directive: &Directive,
    tracker: &mut ProgressTracker,
    last_index: Index,
) -> Result<CommandOutput, ScriptError> {
    let mistake = |text: &str| Ok(CommandOutput::error(directive, text, &COMMAND_NAMES));
    let changes = match conf_changes_from_str(&directive.input) {
        Ok(changes) => changes,
        Err(error) => return mistake(&error.to_string()),
    };
    let changer = Changer { tracker, last_index };
    let changed = match directive.command.as_str() {
        "simple" => changer.simple(&changes),
        "enter-joint" => changer.enter_joint(parse_auto_leave(Args::new(directive))?, &changes),
        "leave-joint" if changes.is_empty() => changer.leave_joint(),
        "leave-joint" => return mistake("this command takes no input"),
        _ => return mistake(UNKNOWN_COMMAND),
    };
    Ok(CommandOutput::ok(match changed {
        Ok((config, progress)) => {
            let text = format!("{config}\n{progress}");
            tracker.set_config(config, progress);
            text
        }
        Err(error) => error.to_string(),
    }))
}

/// Parses `autoleave=`, which is required if there are any arguments. Other arguments are ignored.
fn parse_auto_leave(args: Args<'_>) -> Result<bool, ScriptError> {
    let expected = "autoleave=true or autoleave=false";
    let Some(first) = args.all().first() else {
        return Ok(false);
    };
    let named = args.all().iter().find(|arg| arg.key == "autoleave");
    let arg = named.ok_or_else(|| args.wrong(first, expected))?;
    match &arg.vals[..] {
        [value] => args.boolean(arg, value),
        _ => Err(args.wrong(arg, expected)),
    }
}
