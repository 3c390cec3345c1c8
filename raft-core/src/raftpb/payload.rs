//! Shared immutable bytes for proposals, contexts and snapshot data.

use std::fmt;
use std::sync::Arc;

/// Immutable, reference-counted bytes. A clone costs one increment, whatever the size. The type is
/// one word wide, to keep entries and messages cheap to move.
///
/// As in etcd, nil differs from empty: only nil bytes are omitted from the encoding.
#[derive(Clone, Default)]
pub struct Payload(Option<Arc<Bytes>>);

/// Maximum number of bytes that are stored without a second allocation.
const INLINE_CAPACITY: usize = 30;

/// The storage of a payload's bytes.
enum Bytes {
    /// The first `len` bytes of the array.
    Inline {
        len: u8,
        bytes: [u8; INLINE_CAPACITY],
    },
    /// More than [`INLINE_CAPACITY`] bytes, in their own allocation.
    Heap(Box<[u8]>),
}

impl Bytes {
    fn as_slice(&self) -> &[u8] {
        match self {
            Self::Inline { len, bytes } => &bytes[..usize::from(*len)],
            Self::Heap(bytes) => bytes,
        }
    }

    fn len(&self) -> usize {
        match self {
            Self::Inline { len, .. } => usize::from(*len),
            Self::Heap(bytes) => bytes.len(),
        }
    }
}

impl From<&[u8]> for Bytes {
    fn from(source: &[u8]) -> Self {
        let mut bytes = [0; INLINE_CAPACITY];
        match bytes.get_mut(..source.len()) {
            None => Self::Heap(source.into()),
            Some(prefix) => {
                prefix.copy_from_slice(source);
                let len = source.len() as u8;
                Self::Inline { len, bytes }
            }
        }
    }
}

impl Payload {
    /// Returns the nil payload, which is also the default.
    pub const fn nil() -> Self {
        Self(None)
    }

    /// Returns whether this is [`Payload::nil`]. An empty payload is not necessarily nil.
    pub fn is_nil(&self) -> bool {
        self.0.is_none()
    }

    /// Returns whether the payload is nil or has no bytes.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the number of bytes, which is 0 for nil.
    pub fn len(&self) -> usize {
        match &self.0 {
            None => 0,
            Some(bytes) => bytes.len(),
        }
    }

    /// Returns the bytes, or an empty slice for nil.
    pub fn as_slice(&self) -> &[u8] {
        match &self.0 {
            None => &[],
            Some(bytes) => bytes.as_slice(),
        }
    }
}

impl PartialEq for Payload {
    fn eq(&self, other: &Self) -> bool {
        let same_allocation = match (&self.0, &other.0) {
            (Some(a), Some(b)) => Arc::ptr_eq(a, b),
            _ => false,
        };
        same_allocation || (self.is_nil() == other.is_nil() && self.as_slice() == other.as_slice())
    }
}

impl Eq for Payload {}

impl AsRef<[u8]> for Payload {
    fn as_ref(&self) -> &[u8] {
        self.as_slice()
    }
}

impl fmt::Debug for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            None => f.write_str("nil"),
            Some(bytes) => write!(f, "b\"{}\"", bytes.as_slice().escape_ascii()),
        }
    }
}

impl From<Vec<u8>> for Payload {
    fn from(bytes: Vec<u8>) -> Self {
        Self(Some(Arc::new(match bytes.len() {
            0..=INLINE_CAPACITY => bytes.as_slice().into(),
            _ => Bytes::Heap(bytes.into()),
        })))
    }
}

impl From<String> for Payload {
    fn from(text: String) -> Self {
        text.into_bytes().into()
    }
}

impl From<&[u8]> for Payload {
    fn from(bytes: &[u8]) -> Self {
        Self(Some(Arc::new(bytes.into())))
    }
}

impl<const N: usize> From<[u8; N]> for Payload {
    fn from(bytes: [u8; N]) -> Self {
        bytes.as_slice().into()
    }
}

impl<const N: usize> From<&[u8; N]> for Payload {
    fn from(bytes: &[u8; N]) -> Self {
        bytes.as_slice().into()
    }
}

impl From<&str> for Payload {
    fn from(text: &str) -> Self {
        text.as_bytes().into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nil_and_empty_hold_no_bytes_and_differ() {
        let (nil, empty) = (Payload::nil(), Payload::from(""));
        assert_eq!((nil.len(), empty.len()), (0, 0));
        assert!(nil.is_nil() && !empty.is_nil());
        assert_ne!(nil, empty);
        assert_eq!(nil, Payload::default());
    }

    #[test]
    fn a_clone_shares_the_bytes() {
        for len in [3, 300] {
            let payload = Payload::from(vec![1; len]);
            let copy = payload.clone();
            assert_eq!(payload.as_slice().as_ptr(), copy.as_slice().as_ptr());
        }
    }

    #[test]
    fn inline_and_heap_payloads_behave_alike() {
        for len in [
            0,
            1,
            INLINE_CAPACITY,
            INLINE_CAPACITY + 1,
            5 * INLINE_CAPACITY,
        ] {
            let bytes: Vec<u8> = (0..len as u8).collect();
            let (moved, copied) = (Payload::from(bytes.clone()), Payload::from(&bytes[..]));
            assert_eq!((moved.as_slice(), moved.len()), (&bytes[..], len));
            assert_eq!(moved, copied);
            assert_ne!(moved, Payload::from(vec![255; len + 1]));
        }
    }
}
