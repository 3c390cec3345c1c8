//! Types and values of expressions.
use crate::{keywords, lex, list};
use cluster::units;
use raft_core::{Index, NodeId, Term};
use std::fmt;
use std::sync::Arc;

/// The type of an expression.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    /// A boolean.
    Truth,
    /// A number: a term, an index, a count.
    Number,
    /// A node id, where 0 means no node.
    Node,
    /// A set of node ids.
    Nodes,
    /// Virtual time.
    Time,
    /// The Raft role of a node.
    Role,
    /// The state of a `Progress`.
    State,
    /// The next stage of a host.
    Stage,
    /// How far a log entry is on its way to stable storage.
    Durability,
    /// A string.
    Text,
    /// The indexes and terms of a node's log.
    Log,
}

impl Type {
    /// Returns the keywords of an enumerated type, or an empty slice for other types.
    pub(crate) fn keywords(self) -> &'static [&'static str] {
        match self {
            Self::Role => &keywords::ROLES,
            Self::State => &keywords::STATES,
            Self::Stage => &keywords::NEXT_STAGES,
            Self::Durability => &keywords::DURABILITIES,
            _ => &[],
        }
    }

    /// Returns the phrase that describes this type in error messages.
    pub fn expected(self) -> String {
        match self {
            Self::Truth => "true or false".to_string(),
            Self::Number => "a number".to_string(),
            Self::Node => "a node".to_string(),
            Self::Nodes => "nodes such as (1,3)".to_string(),
            Self::Time => "a time such as 500ms or 2s".to_string(),
            Self::Role => format!("a role ({})", self.keywords().join(", ")),
            Self::State => format!("a Progress state ({})", self.keywords().join(", ")),
            Self::Stage => format!("a stage ({})", self.keywords().join(", ")),
            Self::Durability => format!("a durability level ({})", self.keywords().join(", ")),
            Self::Text => "a string such as \"1\"".to_string(),
            Self::Log => "a log such as log(1)".to_string(),
        }
    }

    /// Returns whether values of this type support `<`, `>`, `+` and `-`.
    pub(super) fn is_ordered(self) -> bool {
        matches!(self, Self::Number | Self::Time)
    }
}

/// The value of an expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Datum {
    /// A boolean.
    Truth(bool),
    /// A term, an index or a count.
    Number(u64),
    /// A node id, where 0 means no node.
    Node(NodeId),
    /// Node ids in ascending order.
    Nodes(Vec<NodeId>),
    /// Virtual time in milliseconds.
    Time(u64),
    /// A keyword of an enumerated type.
    Word(&'static str),
    /// A string.
    Text(Arc<str>),
    /// The indexes and terms of a node's log.
    Log(Terms),
}

/// A log without the data of its entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Terms {
    /// The index and term of the last entry that the snapshot covers, or (0, 0) without a snapshot.
    pub before: (Index, Term),
    /// The index and term of each entry, in order.
    pub entries: Vec<(Index, Term)>,
}

impl Terms {
    /// Returns the index and term of the last entry, or those of the snapshot if there are no
    /// entries.
    fn last(&self) -> (Index, Term) {
        self.entries.last().copied().unwrap_or(self.before)
    }

    /// Returns whether both logs end with the same entry and agree wherever neither is compacted.
    /// Compacted entries are committed, so they cannot differ.
    fn equivalent(&self, other: &Self) -> bool {
        let first = |log: &Self| log.entries.first().map_or(Index::MAX, |(index, _)| *index);
        let shared = first(self).max(first(other));
        let tail = |log: &Self| {
            let from = log.entries.partition_point(|(index, _)| *index < shared);
            log.entries[from..].to_vec()
        };
        self.last() == other.last() && tail(self) == tail(other)
    }
}

impl Datum {
    /// Creates a [`Datum::Nodes`] with the ids in ascending order.
    pub(super) fn nodes(nodes: &[NodeId]) -> Self {
        let mut nodes = nodes.to_vec();
        nodes.sort_unstable();
        Self::Nodes(nodes)
    }

    /// Implements the `==` of conditions, which ignores compaction when it compares logs.
    pub(super) fn equivalent(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Log(left), Self::Log(right)) => left.equivalent(right),
            _ => self == other,
        }
    }

    /// Returns the numeric value of a number or a time.
    pub(super) fn as_number(&self) -> Option<u64> {
        match self {
            Self::Number(number) | Self::Time(number) => Some(*number),
            _ => None,
        }
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Truth(truth) => write!(f, "{truth}"),
            Self::Number(number) | Self::Node(number) => write!(f, "{number}"),
            Self::Nodes(nodes) if nodes.is_empty() => f.write_str("nobody"),
            Self::Nodes(nodes) => f.write_str(&list::format_list(nodes)),
            Self::Time(ms) => f.write_str(&units::millis(*ms)),
            Self::Word(word) => f.write_str(word),
            Self::Text(text) => f.write_str(&lex::quote(text)),
            Self::Log(log) => {
                let terms = log.entries.iter().map(|(_, term)| term.to_string());
                let terms: Vec<_> = terms.collect();
                match (log.entries.first(), log.before) {
                    (Some((first, _)), _) => {
                        write!(f, "terms {} from index {first}", terms.join(" "))
                    }
                    (None, (0, _)) => f.write_str("no entries"),
                    (None, (index, term)) => write!(f, "a snapshot at {index}/{term}"),
                }
            }
        }
    }
}
