//! Client commands: their encoding in an entry, and their text.
//!
//! The data of such an entry is the byte [`MARK`], a letter for the kind, the client and the sequence of its request
//! (LEB128), and the texts, each with its length in front (LEB128). `MARK` never occurs in UTF-8, so that no proposed
//! text is taken for a command; malformed data is plain text like any other.
use super::bytes::{Reader, put_number, put_text};
use crate::observe::visible;
use std::fmt;
use std::sync::Arc;

/// The first byte of a client's command.
pub(super) const MARK: u8 = 0xff;

/// Identifies the request of a client: a command that is proposed twice with the same tag is applied once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tag {
    pub client: u64,
    /// The number of its request, from 1.
    pub sequence: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Command {
    Put {
        key: Arc<str>,
        value: Arc<str>,
    },
    Delete {
        key: Arc<str>,
    },
    /// Sets a key if it has the expected value.
    Cas {
        key: Arc<str>,
        /// The required value; `None`: the key must not exist.
        expected: Option<Arc<str>>,
        value: Arc<str>,
    },
}

impl Command {
    /// Whether the first byte is that of a client's command.
    pub fn is_tagged(bytes: &[u8]) -> bool {
        bytes.first() == Some(&MARK)
    }

    /// Encodes the command as the data of an entry.
    pub fn encode(&self, tag: Tag) -> Vec<u8> {
        let kind = match self {
            Self::Put { .. } => b'p',
            Self::Delete { .. } => b'd',
            Self::Cas { expected: None, .. } => b'n',
            Self::Cas { .. } => b'c',
        };
        let mut bytes = vec![MARK, kind];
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

    /// Decodes the data of an entry; `None` when it is not a client's command.
    pub fn decode(bytes: &[u8]) -> Option<(Tag, Self)> {
        let (&[MARK, kind], rest) = bytes.split_first_chunk::<2>()? else {
            return None;
        };
        let mut reader = Reader(rest);
        let tag = Tag {
            client: reader.number()?,
            sequence: reader.number()?,
        };
        let key = reader.text()?;
        let command = match kind {
            b'p' => Self::Put {
                key,
                value: reader.text()?,
            },
            b'd' => Self::Delete { key },
            b'n' => Self::Cas {
                key,
                expected: None,
                value: reader.text()?,
            },
            b'c' => Self::Cas {
                key,
                expected: Some(reader.text()?),
                value: reader.text()?,
            },
            _ => return None,
        };
        reader.is_empty().then_some((tag, command))
    }

    pub fn key(&self) -> &Arc<str> {
        match self {
            Self::Put { key, .. } | Self::Delete { key } | Self::Cas { key, .. } => key,
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            // Like a proposed text without `=`.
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
        f.write_str(&visible(text.into()))
    }
}
