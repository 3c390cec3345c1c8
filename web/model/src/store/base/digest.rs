//! A short fingerprint of a text.

/// Identifies a text without keeping a copy of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Digest(pub u64);

impl Digest {
    /// Computes FNV-1a, because the standard library's hash can change between releases.
    pub fn new(text: &str) -> Self {
        Digest(text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        }))
    }
}
