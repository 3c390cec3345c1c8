//! Client sessions, which ensure that a retried command is applied only once (paper, section 8;
//! thesis, section 6.3).
//!
//! A session keeps the replies for the client's last [`WINDOW`] sequence numbers, counting back
//! from the highest one seen. A command with an older sequence number is not applied, because it
//! might have been applied before. It gets no reply, so the client's request times out.
use super::{Index, Tag};
use crate::observe::escape_control_chars;
use litemap::LiteMap;
use serde::Serialize;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The number of sequence numbers whose replies a client session keeps.
pub const WINDOW: u64 = 256;

/// The result of a client request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum Reply {
    /// The key was set.
    Put,
    /// A delete was applied.
    Deleted {
        /// Whether the key existed before the delete.
        existed: bool,
    },
    /// A compare-and-set was applied.
    Swapped {
        /// Whether the key had the expected value and was set.
        swapped: bool,
    },
    /// A key was read.
    Value(
        /// The value, or `None` if the key does not exist.
        Option<Arc<str>>,
    ),
}

impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Put => "ok",
            Self::Deleted { existed: true } => "deleted",
            Self::Deleted { existed: false } => "not there",
            Self::Swapped { swapped: true } => "swapped",
            Self::Swapped { swapped: false } => "not swapped",
            Self::Value(None) => "none",
            Self::Value(Some(value)) => return f.write_str(&escape_control_chars(value.clone())),
        })
    }
}

/// The session of each client, by client id. Clones share a session until one of them changes it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Sessions(LiteMap<u64, Arc<Replies>>);

/// The entry index and the reply of each applied command, by sequence number.
type Replies = LiteMap<u64, (Index, Reply)>;

impl Sessions {
    /// Returns the entry index and the reply of a request, if it was applied and is still in the
    /// window.
    pub(super) fn reply(&self, tag: Tag) -> Option<&(Index, Reply)> {
        self.0.get(&tag.client)?.get(&tag.sequence)
    }

    /// Returns the range from the lowest to the highest sequence number that has a reply.
    pub(super) fn window(&self, client: u64) -> Option<RangeInclusive<u64>> {
        let replies = self.0.get(&client)?;
        Some(*replies.first()?.0..=*replies.last()?.0)
    }

    /// Returns whether a command is within the window and has not been applied yet.
    pub(super) fn is_new(&self, tag: Tag) -> bool {
        let Some(replies) = self.0.get(&tag.client) else {
            return true;
        };
        let highest = replies.keys().next_back().copied().unwrap_or(0);
        tag.sequence.saturating_add(WINDOW) > highest && !replies.contains_key(&tag.sequence)
    }

    /// Stores a reply, and discards the replies that fall out of the window.
    pub(super) fn remember(&mut self, tag: Tag, index: Index, reply: Reply) {
        let replies = Arc::make_mut(self.0.entry(tag.client).or_default());
        replies.insert(tag.sequence, (index, reply));
        let highest = replies.keys().next_back().copied().unwrap_or(0);
        replies.retain(|sequence, _| sequence.saturating_add(WINDOW) > highest);
    }

    /// Returns all replies, sorted by client and sequence number.
    pub(super) fn iter(&self) -> impl Iterator<Item = (Tag, &(Index, Reply))> {
        self.0.iter().flat_map(|(client, replies)| {
            replies.iter().map(|(sequence, reply)| {
                let tag = Tag {
                    client: *client,
                    sequence: *sequence,
                };
                (tag, reply)
            })
        })
    }
}
