//! The `disk` command, which sets the initial persisted state of a node.
use super::{NODE, arg, named, spec};
use crate::command::Args;
use crate::lex::{ParseResult, SyntaxError};
use crate::spec::{ArgSyntax, ArgType, CommandSpec};
use crate::value::Value;
use cluster::{ClusterConfig, Disk};
use raft_core::raftpb::{IntoConfChangeEntry, conf_changes_from_str};
use raft_core::{ConfChangeV2, ConfState, Entry, HardState, Index, SnapshotMetadata, Term};

const TERM: ArgType = ArgType::Number("a term");
const INDEX: ArgType = ArgType::Number("an index");

/// Maximum snapshot index. It leaves enough room that a growing log cannot overflow.
const MAX_SNAPSHOT: Index = 1 << 62;

/// The number of keys that default commands use, `a` to `z`.
const LETTERS: Term = 26;

const EXPECTED_MEMBER: &str = "a voter or learner, because any other node starts with an empty \
    disk (to load this disk, move `voters=` and `learners=` from `cluster` to a `disk` line for \
    every node)";

pub(super) const DISK: CommandSpec = spec(
    "disk",
    &[
        NODE,
        arg("entries", ArgType::Entry, ArgSyntax::Variadic, Some("none"))
            .describe("the [log entries](#values)"),
        named("term", TERM, "the term of the last entry").describe("the node's current term"),
        named("vote", ArgType::Node, "no vote")
            .describe("the candidate that the node voted for in this term"),
        named("commit", INDEX, "the snapshot index").describe("the commit index"),
        named("snapshot", INDEX, "0")
            .describe("the last index that the snapshot covers; the log starts after it"),
        named("snapshot-term", TERM, "0").describe("the term of the entry at the snapshot index"),
        named("voters", ArgType::Nodes, "the voters in `cluster`")
            .describe("the voters at the start of the log"),
        named(
            "learners",
            ArgType::Nodes,
            "the learners in `cluster`, or none if `voters` is given",
        )
        .describe("the learners at the start of the log"),
    ],
    |args| {
        Err(args.invalid(
            "node",
            "`disk` directly after `cluster`, because it sets a node's initial state",
        ))
    },
)
.describe("sets a node's initial persisted state; must directly follow `cluster` or another `disk`")
.example("disk 1 1: 1:x=1 2+v4 \"2:x=a b\" term=3 vote=1 commit=2");

/// Adds the disk that a `disk` statement describes to the initial configuration.
pub(crate) fn add_disk(args: &Args<'_>, config: &mut ClusterConfig) -> ParseResult<()> {
    let number = |name| args.number(name).unwrap_or(0);
    let index = number("snapshot");
    if index > MAX_SNAPSHOT {
        return Err(args.invalid("snapshot", format!("an index of at most {MAX_SNAPSHOT}")));
    }
    let texts = args.statement.all("entries").iter().zip(0..);
    let entries = texts.map(|(text, position)| {
        let invalid = || {
            SyntaxError::new(
                args.statement.value_offset("entries", position),
                ArgType::Entry.expected(),
            )
        };
        let Value::Text(text) = text else {
            return Err(invalid());
        };
        parse_entry(text, index + 1 + position as Index).ok_or_else(invalid)
    });
    let entries: Vec<Entry> = entries.collect::<ParseResult<_>>()?;
    let mut previous = number("snapshot-term").max(1);
    for (position, entry) in entries.iter().enumerate() {
        if entry.term < previous {
            let offset = args.statement.value_offset("entries", position);
            let expected = "terms that are at least 1 and never decrease";
            return Err(SyntaxError::new(offset, expected));
        }
        previous = entry.term;
    }
    let last_term = entries.last().map_or(number("snapshot-term"), |entry| entry.term);
    let (voters, learners) = if args.has("voters") {
        (args.nodes("voters"), args.nodes("learners"))
    } else if args.has("learners") {
        let (mut voters, learners) = (config.voters.clone(), args.nodes("learners"));
        voters.retain(|node| !learners.contains(node));
        (voters, learners)
    } else {
        (config.voters.clone(), config.learners.clone())
    };
    let disk = Disk {
        node: args.node("node"),
        state: HardState {
            term: args.number("term").unwrap_or(last_term),
            vote: args.node("vote"),
            commit: args.number("commit").unwrap_or(index),
        },
        snapshot: SnapshotMetadata {
            conf_state: ConfState { learners, ..ConfState::from_voters(voters) },
            index,
            term: number("snapshot-term"),
        },
        entries,
        text: args.statement.to_string().into(),
    };
    disk.check().map_err(|(name, expected)| args.invalid(name, expected))?;
    if !config.voters.contains(&disk.node) && !config.learners.contains(&disk.node) {
        args.scope.object(args.invalid("node", EXPECTED_MEMBER));
    }
    if config.disks.iter().any(|earlier| earlier.node == disk.node) {
        args.scope.object(args.invalid("node", "a node without an earlier `disk` line"));
    }
    config.disks.push(disk);
    Ok(())
}

/// Returns the command of an entry that is given only by its term, such as `b=3` for term 2 at
/// index 3. It is the same in every log, and it keeps the entry from looking like a no-op.
fn default_command(term: Term, index: Index) -> String {
    let key = char::from(b'a' + (term.saturating_sub(1) % LETTERS) as u8);
    format!("{key}={index}")
}

/// Parses `TERM`, `TERM:COMMAND` or `TERM+CHANGES` into the log entry at `index`.
fn parse_entry(text: &str, index: Index) -> Option<Entry> {
    let (term, content) = text.split_at(text.find([':', '+']).unwrap_or(text.len()));
    let term = term.parse().ok()?;
    let entry = match content.strip_prefix('+') {
        None if content.is_empty() => Entry::normal(default_command(term, index).as_bytes()),
        None => Entry::normal(&content.as_bytes()[1..]),
        Some(changes) => {
            let changes = conf_changes_from_str(changes).ok()?;
            let (kind, data) = ConfChangeV2 { changes, ..ConfChangeV2::default() }.into_entry();
            Entry::with_type(kind, data)
        }
    };
    Some(Entry { term, index, ..entry })
}
