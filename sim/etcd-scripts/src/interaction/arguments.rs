//! The arguments that each command reads, used to report those that etcd's harness would silently
//! ignore.
use crate::{Directive, ScriptError, args, closest_match, suggest};

/// The arguments that one command reads.
struct Signature {
    command: &'static str,
    /// The number of arguments without a value.
    positional: usize,
    /// The names of the arguments that have a value.
    named: &'static [&'static str],
}

impl Signature {
    const fn new(command: &'static str, positional: usize, named: &'static [&'static str]) -> Self {
        Self { command, positional, named }
    }
}

/// The number of positional arguments of a command that takes any number of nodes.
const ANY_NUMBER: usize = usize::MAX;

const SIGNATURES: [Signature; 27] = [
    Signature::new("_breakpoint", ANY_NUMBER, &[]),
    Signature::new("add-nodes", 1, ADD_NODES),
    Signature::new("campaign", 1, &[]),
    Signature::new("compact", 2, &[]),
    Signature::new("deliver-msgs", ANY_NUMBER, &["drop", "type"]),
    Signature::new("process-ready", ANY_NUMBER, &[]),
    Signature::new("process-append-thread", ANY_NUMBER, &[]),
    Signature::new("process-apply-thread", ANY_NUMBER, &[]),
    Signature::new("log-level", 1, &[]),
    Signature::new("raft-log", 1, &[]),
    Signature::new("raft-state", 0, &[]),
    Signature::new("set-randomized-election-timeout", 1, &["timeout"]),
    Signature::new("stabilize", ANY_NUMBER, &["log-level"]),
    Signature::new("status", 1, &[]),
    Signature::new("tick-election", 1, &[]),
    Signature::new("tick-heartbeat", 1, &[]),
    Signature::new("transfer-leadership", 0, &["from", "to"]),
    Signature::new("forget-leader", 1, &[]),
    Signature::new("send-snapshot", 2, &[]),
    Signature::new("propose", 2, &[]),
    Signature::new("propose-conf-change", 1, &["v1", "transition"]),
    Signature::new("report-unreachable", 2, &[]),
    Signature::new("ext-config", 0, &[]),
    Signature::new("read-index", 2, &[]),
    Signature::new("report-snapshot", 3, &[]),
    Signature::new("restart", 1, &[]),
    Signature::new("subtest", ANY_NUMBER, &[]),
];

/// The named arguments of `add-nodes`.
const ADD_NODES: &[&str] = &[
    "voters",
    "learners",
    "index",
    "inflight",
    "async-storage-writes",
    "prevote",
    "checkquorum",
    "step-down-on-removal",
    "disable-conf-change-validation",
    "max-committed-size-per-ready",
    "read-only",
];

/// Returns the names of all commands, including those of etcd's quorum and confchange suites,
/// because a misspelled command might belong to either.
pub fn command_names() -> Vec<&'static str> {
    let others = ["committed", "vote", "simple", "enter-joint", "leave-joint"];
    let names = SIGNATURES.iter().map(|signature| signature.command);
    names.chain(others).collect()
}

/// Returns whether `name` is a command of the interaction tests.
pub fn is_command(name: &str) -> bool {
    SIGNATURES.iter().any(|signature| signature.command == name)
}

/// Returns an error for the first argument that etcd's harness would ignore. `propose` and
/// `read-index` are exempt because their data can have any form, and `ext-config` because it is not
/// an etcd command.
pub(super) fn ignored_argument_error(directive: &Directive) -> Option<ScriptError> {
    let command = directive.command.as_str();
    if matches!(command, "propose" | "read-index" | "ext-config") {
        return None;
    }
    let Signature { positional, named, .. } =
        SIGNATURES.iter().find(|known| known.command == command)?;
    let mut positional_seen = 0;
    let is_ignored = |arg: &&crate::Arg| {
        positional_seen += usize::from(arg.vals.is_empty());
        if arg.vals.is_empty() {
            positional_seen > *positional
        } else {
            !named.contains(&arg.key.as_str())
        }
    };
    let arg = directive.args.iter().find(is_ignored)?;
    let similar = closest_match(&arg.key, named.iter().copied());
    let expected = match named {
        [] => "the end of the command".to_string(),
        _ => suggest(&format!("{}=", named.join("=, ")), similar.as_deref()),
    };
    Some(args::Args::new(directive).wrong(arg, &expected))
}
