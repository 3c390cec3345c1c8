//! The `disk` command, which sets the initial persisted state of a node.
use super::{NODE, arg, named, row};
use crate::command::Args;
use crate::lex::{Parsed, SyntaxError};
use crate::table::{Form, Kind, Row};
use crate::value::Value;
use cluster::{ClusterConfig, Disk};
use raft_core::raftpb::{IntoConfChangeEntry, conf_changes_from_str};
use raft_core::{ConfChangeV2, ConfState, Entry, HardState, Index, SnapshotMetadata};

const TERM: Kind = Kind::Number("a term");
const INDEX: Kind = Kind::Number("an index");

/// Maximum snapshot index. It leaves enough room that a growing log cannot overflow.
const MAX_SNAPSHOT: Index = 1 << 62;

pub(super) const DISK: Row = row(
    "disk",
    &[
        NODE,
        arg("entries", Kind::Entry, Form::Rest, Some("none")).means(
            "its log: a term, and behind `:` a command or behind `+` a change of the members",
        ),
        named("term", TERM, "that of the last entry").means("its term"),
        named("vote", Kind::Node, "nobody").means("whom it voted for in this term"),
        named("commit", INDEX, "that of the snapshot")
            .means("up to where it knows the log to be committed"),
        named("snapshot", INDEX, "0").means("the log begins behind a snapshot up to here"),
        named("snapshot-term", TERM, "0").means("the term of the entry there"),
        named("voters", Kind::Nodes, "those of `cluster`")
            .means("the members that vote, where the log begins"),
        named(
            "learners",
            Kind::Nodes,
            "those of `cluster`, or none with `voters`",
        )
        .means("the members that do not vote, where the log begins"),
    ],
    |args| Err(args.wrong("node", "`disk` right behind `cluster`: nodes begin with it")),
)
.means("a node begins with this on its disk; right behind `cluster`")
.example("disk 1 1: 1:x=1 2+v4 \"2:x=a b\" term=3 vote=1 commit=2");

/// Adds the disk that a `disk` statement describes to the initial configuration.
pub(crate) fn add(args: &Args<'_>, config: &mut ClusterConfig) -> Parsed<()> {
    let number = |name| args.number(name).unwrap_or(0);
    let index = number("snapshot");
    if index > MAX_SNAPSHOT {
        return Err(args.wrong("snapshot", format!("an index of at most {MAX_SNAPSHOT}")));
    }
    let texts = args.statement.all("entries").iter().zip(0..);
    let entries = texts.map(|(text, at)| {
        let wrong =
            || SyntaxError::new(args.statement.place("entries", at), Kind::Entry.expected());
        let Value::Text(text) = text else {
            return Err(wrong());
        };
        entry(text, index + 1 + at as Index).ok_or_else(wrong)
    });
    let entries: Vec<Entry> = entries.collect::<Parsed<_>>()?;
    let last = entries
        .last()
        .map_or(number("snapshot-term"), |entry| entry.term);
    let (voters, learners) = match args.has("voters") {
        true => (args.nodes("voters"), args.nodes("learners")),
        false if args.has("learners") => {
            let (mut voters, learners) = (config.voters.clone(), args.nodes("learners"));
            voters.retain(|node| !learners.contains(node));
            (voters, learners)
        }
        false => (config.voters.clone(), config.learners.clone()),
    };
    let disk = Disk {
        node: args.node("node"),
        state: HardState {
            term: args.number("term").unwrap_or(last),
            vote: args.node("vote"),
            commit: args.number("commit").unwrap_or(index),
        },
        snapshot: SnapshotMetadata {
            conf_state: ConfState {
                learners,
                ..ConfState::from_voters(voters)
            },
            index,
            term: number("snapshot-term"),
        },
        entries,
        text: args.statement.to_string().into(),
    };
    disk.check()
        .map_err(|(name, expected)| args.wrong(name, expected))?;
    config.disks.push(disk);
    Ok(())
}

/// Parses `TERM:COMMAND` or `TERM+CHANGES` into the log entry at `index`.
fn entry(text: &str, index: Index) -> Option<Entry> {
    let (term, what) = text.split_at(text.find([':', '+'])?);
    let entry = match what.strip_prefix('+') {
        None => Entry::normal(&what.as_bytes()[1..]),
        Some(changes) => {
            let changes = conf_changes_from_str(changes).ok()?;
            let (kind, data) = ConfChangeV2 {
                changes,
                ..ConfChangeV2::default()
            }
            .into_entry();
            Entry::with_type(kind, data)
        }
    };
    Some(Entry {
        term: term.parse().ok()?,
        index,
        ..entry
    })
}
