//! The values that a call can note, and how this crate's types convert to them.

use super::probe;
use crate::quorum::VoteResult;
use crate::raft::{CampaignType, StepError, StepErrorKind};
use crate::tracker::{Tally, TrackerConfig};
use crate::{
    ConfChangeError, ConfChangeSingle, ConfChangeV2, Config, ConfigError, Entries, Entry, EntryId,
    Error, HardState, Index, Malformed, Message, MessageType, NodeId, Progress, ProgressState,
    Raft, RawNode, Ready, Snapshot, StateType, StorageError, Term, conf_changes_to_string,
};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The number of characters of a key, a value or a command that are recorded.
const MAX_TEXT_CHARS: usize = 40;

/// A recorded value. `Some(x)` and `Ok(x)` are recorded as `x`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Value {
    /// A boolean.
    Bool(bool),
    /// A count, a size, or a number whose meaning the source does not declare.
    Number(u64),
    /// A node id, which may be [`NONE`](crate::NONE) or a storage thread.
    Node(NodeId),
    /// A log index.
    Index(Index),
    /// A term.
    Term(Term),
    /// The term and index of an entry.
    EntryId(EntryId),
    /// The indexes of consecutive entries; an empty range if there are none. Proposed entries have
    /// no index yet, so their range starts at 0.
    Entries(RangeInclusive<Index>),
    /// A snapshot, identified by its last entry.
    Snapshot(EntryId),
    /// A message.
    Message(Box<Message>),
    /// Several values, such as the three results of `poll`.
    Tuple(Vec<Value>),
    /// A list of values of one type, such as the messages to send.
    List(Vec<Value>),
    /// The main fields of a struct, under etcd's names.
    Struct(Vec<(&'static str, Value)>),
    /// The name of an enum variant, a configuration or a membership change, as etcd prints it, or
    /// an application's text in quotes.
    Text(String),
    /// An `Option` without a value.
    None,
    /// An error: [`Value::PROPOSAL_DROPPED`], or the text of any other error.
    Error(String),
}

impl Value {
    /// The text of the [`Value::Error`] for a dropped proposal.
    pub const PROPOSAL_DROPPED: &str = "ErrProposalDropped";

    /// Returns the number in a `Number`, `Node`, `Index` or `Term`.
    pub fn number(&self) -> Option<u64> {
        match *self {
            Self::Number(number) | Self::Node(number) => Some(number),
            Self::Index(number) | Self::Term(number) => Some(number),
            _ => None,
        }
    }
}

/// A type whose values a traced function records.
pub trait ToValue {
    /// Returns the value to record.
    fn to_value(&self) -> Value;

    #[doc(hidden)]
    #[inline(always)]
    fn note(&self, site: u32) {
        probe::note(site, self);
    }
}

/// A type that belongs to one node. A call has the node of its `self` or its first argument.
pub trait OnNode {
    /// Returns the node's id.
    fn node(&self) -> NodeId;
}

impl<S> OnNode for Raft<S> {
    fn node(&self) -> NodeId {
        self.id
    }
}

impl<S: crate::Storage> OnNode for RawNode<S> {
    fn node(&self) -> NodeId {
        self.raft().id
    }
}

impl OnNode for Config {
    fn node(&self) -> NodeId {
        self.id
    }
}

/// Forwards both traits through pointers.
macro_rules! forward {
    ($($pointer:ty),*) => {$(
        impl<T: ToValue + ?Sized> ToValue for $pointer {
            fn to_value(&self) -> Value {
                T::to_value(self)
            }

            #[inline(always)]
            fn note(&self, site: u32) {
                T::note(self, site);
            }
        }

        impl<T: OnNode + ?Sized> OnNode for $pointer {
            fn node(&self) -> NodeId {
                T::node(self)
            }
        }
    )*};
}

forward!(&T, &mut T, Box<T>);

/// Implements [`ToValue`] for small types. They are noted by value, because a variable whose
/// address is taken cannot stay in a register.
macro_rules! copied {
    ($($type:ty),* => |$value:ident| $conversion:expr) => {$(
        impl ToValue for $type {
            fn to_value(&self) -> Value {
                let $value = *self;
                $conversion
            }

            #[inline(always)]
            fn note(&self, site: u32) {
                probe::note(site, *self);
            }
        }
    )*};
}

copied!(bool => |value| Value::Bool(value));
copied!(u64 => |number| Value::Number(number));
copied!(usize => |number| Value::Number(number as u64));
copied!(EntryId => |id| Value::EntryId(id));
copied!(MessageType, ProgressState, StateType, VoteResult => |name| Value::Text(name.to_string()));
copied!(CampaignType => |name| Value::Text(format!("Campaign{name:?}")));

/// Implements [`ToValue`] for types that are noted by reference.
macro_rules! borrowed {
    ($($type:ty),* => |$value:ident| $conversion:expr) => {$(
        impl ToValue for $type {
            fn to_value(&self) -> Value {
                let $value = self;
                $conversion
            }
        }
    )*};
}

borrowed!(Entry => |entry| Value::EntryId(entry.id()));
borrowed!(Entries, Vec<Entry> => |entries| entries[..].to_value());
borrowed!(Snapshot => |snapshot| Value::Snapshot(snapshot.id()));
borrowed!(Message => |message| Value::Message(Box::new(message.clone())));
borrowed!([Message], Vec<Message> => |messages| {
    Value::List(messages.iter().map(Message::to_value).collect())
});
borrowed!(TrackerConfig => |config| Value::Text(config.to_string()));
borrowed!(ConfChangeV2 => |change| Value::Text(conf_changes_to_string(&change.changes)));
borrowed!([ConfChangeSingle] => |changes| Value::Text(conf_changes_to_string(changes)));
borrowed!(Malformed, ConfChangeError, ConfigError, StorageError => |error| {
    Value::Error(error.to_string())
});

impl ToValue for Arc<str> {
    fn to_value(&self) -> Value {
        Value::Text(match self.char_indices().nth(MAX_TEXT_CHARS) {
            Some((end, _)) => format!("\"{}…\"", &self[..end]),
            None => format!("\"{self}\""),
        })
    }
}

impl ToValue for () {
    fn to_value(&self) -> Value {
        Value::Tuple(Vec::new())
    }

    #[inline(always)]
    fn note(&self, _site: u32) {}
}

impl<A: ToValue, B: ToValue> ToValue for (A, B) {
    fn to_value(&self) -> Value {
        Value::Tuple(vec![self.0.to_value(), self.1.to_value()])
    }
}

impl<T: ToValue> ToValue for Option<T> {
    fn to_value(&self) -> Value {
        self.as_ref().map_or(Value::None, T::to_value)
    }
}

impl<T: ToValue, E: ToValue> ToValue for Result<T, E> {
    fn to_value(&self) -> Value {
        self.as_ref().map_or_else(E::to_value, T::to_value)
    }
}

impl ToValue for Error {
    fn to_value(&self) -> Value {
        Value::Error(match self {
            Self::ProposalDropped(_) => Value::PROPOSAL_DROPPED.to_owned(),
            error => error.to_string(),
        })
    }
}

impl ToValue for StepError {
    fn to_value(&self) -> Value {
        match &*self.0 {
            StepErrorKind::Error(error) => error.to_value(),
            StepErrorKind::Malformed(reason) => reason.to_value(),
        }
    }
}

impl ToValue for [Entry] {
    fn to_value(&self) -> Value {
        let first = self.first().map_or(1, |entry| entry.index);
        let last = first.wrapping_add(self.len() as u64).wrapping_sub(1);
        Value::Entries(first..=last)
    }
}

impl ToValue for Tally {
    fn to_value(&self) -> Value {
        let (granted, rejected) = (self.granted.to_value(), self.rejected.to_value());
        Value::Tuple(vec![granted, rejected, self.result.to_value()])
    }
}

impl ToValue for HardState {
    fn to_value(&self) -> Value {
        Value::Struct(vec![
            ("Term", Value::Term(self.term)),
            ("Vote", Value::Node(self.vote)),
            ("Commit", Value::Index(self.commit)),
        ])
    }
}

impl ToValue for Progress {
    fn to_value(&self) -> Value {
        Value::Struct(vec![
            ("State", self.state.to_value()),
            ("Match", Value::Index(self.matched)),
            ("Next", Value::Index(self.next)),
        ])
    }
}

impl ToValue for Ready {
    /// Lists the fields that hold work. The messages are only counted.
    fn to_value(&self) -> Value {
        let mut fields = vec![
            ("HardState", self.hard_state.to_value()),
            ("Snapshot", self.snapshot.to_value()),
            ("Entries", self.entries.to_value()),
            ("CommittedEntries", self.committed_entries.to_value()),
            ("Messages", self.messages.len().to_value()),
            ("ReadStates", self.read_states.len().to_value()),
            ("MustSync", self.must_sync.to_value()),
        ];
        fields.retain(|(_, value)| match value {
            Value::None | Value::Number(0) | Value::Bool(false) => false,
            Value::Entries(indexes) => !indexes.is_empty(),
            _ => true,
        });
        Value::Struct(fields)
    }
}
