//! Client commands, with their encoding in a log entry and their text form.
//!
//! The entry's data consists of [`COMMAND_PREFIX`], a letter for the kind of command, the client id
//! and the sequence number (both LEB128), and the length-prefixed key and values. The prefix never
//! occurs in UTF-8, so a plain proposal cannot be mistaken for a command. Malformed data is treated
//! as a plain proposal.
use super::bytes::{Reader, put_number, put_text};
use crate::observe::escape_control_chars;
use std::fmt;
use std::sync::Arc;

/// The first byte of an encoded client command.
pub(super) const COMMAND_PREFIX: u8 = 0xff;

// The second byte of an encoded command gives its kind.
const KIND_PUT: u8 = b'p';
const KIND_DELETE: u8 = b'd';
const KIND_CAS_IF_ABSENT: u8 = b'n';
const KIND_CAS_IF_EQUAL: u8 = b'c';

/// Identifies a client request. A command that is proposed twice with the same tag is applied once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tag {
    /// The id of the client.
    pub client: u64,
    /// The sequence number of the client's request, counting from 1.
    pub sequence: u64,
}

/// A write to the key-value store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Command {
    /// Sets a key.
    Put {
        /// The key to set.
        key: Arc<str>,
        /// The new value.
        value: Arc<str>,
    },
    /// Removes a key.
    Delete {
        /// The key to remove.
        key: Arc<str>,
    },
    /// Sets a key if it has the expected value (compare-and-set).
    Cas {
        /// The key to compare and set.
        key: Arc<str>,
        /// The required current value, or `None` if the key must not exist.
        expected: Option<Arc<str>>,
        /// The new value.
        value: Arc<str>,
    },
}

impl Command {
    /// Returns whether `bytes` start with the prefix of a client command.
    pub(crate) fn is_tagged(bytes: &[u8]) -> bool {
        bytes.first() == Some(&COMMAND_PREFIX)
    }

    /// Encodes the command as the data of an entry.
    pub fn encode(&self, tag: Tag) -> Vec<u8> {
        let kind = match self {
            Self::Put { .. } => KIND_PUT,
            Self::Delete { .. } => KIND_DELETE,
            Self::Cas { expected: None, .. } => KIND_CAS_IF_ABSENT,
            Self::Cas { .. } => KIND_CAS_IF_EQUAL,
        };
        let mut bytes = vec![COMMAND_PREFIX, kind];
        put_number(&mut bytes, tag.client);
        put_number(&mut bytes, tag.sequence);
        put_text(&mut bytes, self.key());
        if let Self::Cas { expected, .. } = self {
            expected.iter().for_each(|text| put_text(&mut bytes, text));
        }
        if let Self::Put { value, .. } | Self::Cas { value, .. } = self {
            put_text(&mut bytes, value);
        }
        bytes
    }

    /// Decodes the data of an entry, or returns `None` if it is not a client command.
    pub fn decode(bytes: &[u8]) -> Option<(Tag, Self)> {
        let (&[COMMAND_PREFIX, kind], rest) = bytes.split_first_chunk::<2>()? else {
            return None;
        };
        let mut reader = Reader(rest);
        let tag = Tag {
            client: reader.number()?,
            sequence: reader.number()?,
        };
        let key = reader.text()?;
        let command = match kind {
            KIND_PUT => Self::Put {
                key,
                value: reader.text()?,
            },
            KIND_DELETE => Self::Delete { key },
            KIND_CAS_IF_ABSENT => Self::Cas {
                key,
                expected: None,
                value: reader.text()?,
            },
            KIND_CAS_IF_EQUAL => Self::Cas {
                key,
                expected: Some(reader.text()?),
                value: reader.text()?,
            },
            _ => return None,
        };
        reader.is_empty().then_some((tag, command))
    }

    /// Returns the key that the command writes.
    pub fn key(&self) -> &Arc<str> {
        match self {
            Self::Put { key, .. } | Self::Delete { key } | Self::Cas { key, .. } => key,
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            // An empty value is shown like a plain proposal without `=`.
            Self::Put { key, value } if value.is_empty() => key.to_string(),
            Self::Put { key, value } => format!("{key}={value}"),
            Self::Delete { key } => format!("del {key}"),
            Self::Cas {
                key,
                expected,
                value,
            } => {
                let expected = expected.as_deref().unwrap_or("none");
                format!("cas {key} {expected}->{value}")
            }
        };
        f.write_str(&escape_control_chars(text.into()))
    }
}
