//! The arguments that each command reads, used to report those that etcd's harness would silently
//! ignore.
use datadriven::{Directive, ScriptError, args, similar, suggest};

/// The arguments that one command reads.
struct Signature(&'static str, usize, &'static [&'static str]);

/// The number of positional arguments of a command that takes any number of nodes.
const NODES: usize = usize::MAX;

const SIGNATURES: [Signature; 27] = [
    Signature("_breakpoint", NODES, &[]),
    Signature("add-nodes", 1, ADD_NODES),
    Signature("campaign", 1, &[]),
    Signature("compact", 2, &[]),
    Signature("deliver-msgs", NODES, &["drop", "type"]),
    Signature("process-ready", NODES, &[]),
    Signature("process-append-thread", NODES, &[]),
    Signature("process-apply-thread", NODES, &[]),
    Signature("log-level", 1, &[]),
    Signature("raft-log", 1, &[]),
    Signature("raft-state", 0, &[]),
    Signature("set-randomized-election-timeout", 1, &["timeout"]),
    Signature("stabilize", NODES, &["log-level"]),
    Signature("status", 1, &[]),
    Signature("tick-election", 1, &[]),
    Signature("tick-heartbeat", 1, &[]),
    Signature("transfer-leadership", 0, &["from", "to"]),
    Signature("forget-leader", 1, &[]),
    Signature("send-snapshot", 2, &[]),
    Signature("propose", 2, &[]),
    Signature("propose-conf-change", 1, &["v1", "transition"]),
    Signature("report-unreachable", 2, &[]),
    Signature("ext-config", 0, &[]),
    Signature("read-index", 2, &[]),
    Signature("report-snapshot", 3, &[]),
    Signature("restart", 1, &[]),
    Signature("subtest", NODES, &[]),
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
pub fn names() -> Vec<&'static str> {
    let others = ["committed", "vote", "simple", "enter-joint", "leave-joint"];
    let names = SIGNATURES.iter().map(|signature| signature.0);
    names.chain(others).collect()
}

/// Returns whether `name` is a command of the interaction tests.
pub fn is_command(name: &str) -> bool {
    SIGNATURES.iter().any(|signature| signature.0 == name)
}

/// Returns an error for the first argument that etcd's harness would ignore. `propose` and
/// `read-index` are exempt because their data can have any form, and `ext-config` because it is not
/// an etcd command.
pub(super) fn ignored(directive: &Directive) -> Option<ScriptError> {
    let command = directive.command.as_str();
    if matches!(command, "propose" | "read-index" | "ext-config") {
        return None;
    }
    let Signature(_, plain, named) = SIGNATURES.iter().find(|known| known.0 == command)?;
    let mut place = 0;
    let is_ignored = |arg: &&datadriven::Arg| {
        place += usize::from(arg.vals.is_empty());
        if arg.vals.is_empty() {
            place > *plain
        } else {
            !named.contains(&arg.key.as_str())
        }
    };
    let arg = directive.args.iter().find(is_ignored)?;
    let similar = similar(&arg.key, named.iter().copied());
    let expected = match named {
        [] => "the end of the command".to_string(),
        _ => suggest(&format!("{}=", named.join("=, ")), similar.as_deref()),
    };
    Some(args::Args::of(directive).wrong(arg, &expected))
}
