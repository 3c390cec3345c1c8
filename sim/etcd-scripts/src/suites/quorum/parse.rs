//! Parses the arguments of the quorum suite's commands.
use crate::args::Args;
use crate::{Arg, Directive, ScriptError, missing_separator};
use raft_core::{Index, NodeId};

/// Maximum number of voters in a command. The table that `committed` prints grows with the square
/// of this number.
const MAX_VOTERS: usize = 1000;

/// The arguments of a command, as written. Indexes and votes belong to the voters in order of first
/// appearance, and `None` means unknown.
#[derive(Default)]
pub(super) struct Query {
    /// Voters of `cfg`.
    pub(super) incoming: Vec<NodeId>,
    /// Voters of `cfgj`.
    pub(super) outgoing: Vec<NodeId>,
    /// Whether `cfgj` is given, so that the rules of a joint configuration apply even if it is
    /// empty.
    pub(super) joint: bool,
    pub(super) indexes: Vec<Option<Index>>,
    pub(super) votes: Vec<Option<bool>>,
}

/// Parses a command's arguments. A mistake that would abort etcd's test is an error.
pub(super) fn query(directive: &Directive) -> Result<Query, ScriptError> {
    if let Some(missing) = missing_separator(directive, 0) {
        return Err(missing);
    }
    let args = Args::new(directive);
    let mut parsed = Query::default();
    for arg in args.all() {
        for value in &arg.vals {
            parsed.add_value(args, arg, value)?;
        }
        let voters = parsed.incoming.len() + parsed.outgoing.len();
        if voters > MAX_VOTERS {
            let expected = format!("at most {MAX_VOTERS} voters");
            return Err(args.wrong_value(arg, &voters.to_string(), &expected));
        }
    }
    Ok(parsed)
}

impl Query {
    /// Adds one value of an argument to the query.
    fn add_value(&mut self, args: Args<'_>, arg: &Arg, value: &str) -> Result<(), ScriptError> {
        match arg.key.as_str() {
            "cfg" => self.incoming.push(args.parse(arg, value, "a voter id")?),
            "cfgj" => {
                self.joint = true;
                if value != "zero" {
                    let expected = "a voter id, or cfgj=zero";
                    self.outgoing.push(args.parse(arg, value, expected)?);
                } else if arg.vals.len() > 1 {
                    return Err(args.wrong(arg, "`zero` without other voters"));
                }
            }
            "idx" => self.indexes.push(parse_index(args, arg, value)?),
            "votes" => self.votes.push(parse_vote(args, arg, value)?),
            _ => return Err(args.wrong(arg, "cfg=, cfgj=, idx= or votes=")),
        }
        Ok(())
    }
}

/// Parses an index, or `_` for an unknown one. 0 is not allowed.
fn parse_index(args: Args<'_>, arg: &Arg, value: &str) -> Result<Option<Index>, ScriptError> {
    let expected = "an index above 0, or `_`";
    if value == "_" {
        return Ok(None);
    }
    match args.parse(arg, value, expected)? {
        0 => Err(args.wrong_value(arg, value, expected)),
        index => Ok(Some(index)),
    }
}

/// Parses a vote: `y`, `n`, or `_` for an unknown one.
fn parse_vote(args: Args<'_>, arg: &Arg, value: &str) -> Result<Option<bool>, ScriptError> {
    match value {
        "y" => Ok(Some(true)),
        "n" => Ok(Some(false)),
        "_" => Ok(None),
        _ => Err(args.wrong_value(arg, value, "a vote: y, n or `_`")),
    }
}
