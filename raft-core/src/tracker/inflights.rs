//! The sliding window of unacknowledged `MsgApp` messages, used for flow control.

use std::collections::VecDeque;

/// One `MsgApp` in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Inflight {
    /// Index of the last entry in the message.
    pub index: u64,
    /// Total payload size of the message's entries.
    pub bytes: u64,
}

/// The `MsgApp` messages in flight to one follower (etcd `Inflights`).
#[derive(Clone, Debug, Default, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Inflights {
    /// The messages, oldest first. Invariant: their indexes never decrease.
    window: VecDeque<Inflight>,
    /// Sum of `bytes` over the window.
    bytes: u64,
    /// Maximum number of messages.
    size: usize,
    /// The payload size at which the window is full; 0 means no limit.
    max_bytes: u64,
}

impl Inflights {
    /// Creates an empty window for up to `size` messages and `max_bytes` payload bytes, where 0
    /// bytes means no limit. The byte limit is soft: the message that crosses it is still sent.
    pub fn new(size: usize, max_bytes: u64) -> Self {
        Self {
            size,
            max_bytes,
            ..Self::default()
        }
    }

    /// Adds a message whose last entry has `index`. The window must not be full.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = Inflights::Add))]
    pub fn add(&mut self, index: u64, bytes: u64) {
        assert!(
            !self.full(),
            "cannot add into a full window of {} messages",
            self.size
        );
        debug_assert!(self.window.back().is_none_or(|m| m.index <= index));
        self.window.push_back(Inflight { index, bytes });
        self.bytes = self.bytes.saturating_add(bytes);
    }

    /// Removes the messages whose last entry is at or before `to` (etcd `FreeLE`).
    #[cfg_attr(feature = "calls", traced(etcd = Inflights::FreeLE))]
    pub fn free_le(&mut self, to: u64) {
        while let Some(&Inflight { index, bytes }) = self.window.front() {
            if index > to {
                break;
            }
            self.bytes = self.bytes.saturating_sub(bytes);
            self.window.pop_front();
        }
    }

    /// Returns whether the window has reached its message limit or its byte limit.
    pub fn full(&self) -> bool {
        self.window.len() >= self.size || (self.max_bytes != 0 && self.bytes >= self.max_bytes)
    }

    /// Returns the number of messages in flight.
    pub fn count(&self) -> usize {
        self.window.len()
    }

    /// Returns the maximum number of messages in flight.
    pub fn size(&self) -> usize {
        self.size
    }

    /// Returns the total payload size in flight.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Returns the payload size at which the window is full; 0 means no limit.
    pub fn max_bytes(&self) -> u64 {
        self.max_bytes
    }

    /// Iterates over the messages in flight, oldest first.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = Inflight> + '_ {
        self.window.iter().copied()
    }

    pub(crate) fn reset(&mut self) {
        self.window.clear();
        self.bytes = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a window that holds `messages`, given as `(index, bytes)`.
    fn filled(size: usize, max_bytes: u64, messages: &[(u64, u64)]) -> Inflights {
        let mut inflights = Inflights::new(size, max_bytes);
        messages
            .iter()
            .for_each(|&(index, bytes)| inflights.add(index, bytes));
        inflights
    }

    #[test]
    fn the_window_is_full_at_its_count() {
        let window = filled(3, 0, &[(1, 10), (2, 10)]);
        assert!(!window.full());
        assert!(filled(3, 0, &[(1, 10), (2, 10), (3, 10)]).full());
    }

    #[test]
    fn the_byte_limit_is_soft_and_zero_means_unlimited() {
        assert!(!filled(9, 100, &[(1, 99)]).full());
        assert!(filled(9, 100, &[(1, 99), (2, 400)]).full());
        assert!(!filled(9, 0, &[(1, u64::MAX), (2, 1)]).full());
    }

    #[test]
    #[should_panic(expected = "full window of 1 messages")]
    fn adding_to_a_full_window_panics() {
        filled(1, 0, &[(1, 1), (2, 1)]);
    }

    #[test]
    fn freeing_removes_a_prefix_and_its_bytes() {
        let mut window = filled(10, 0, &[(1, 1), (3, 2), (5, 4), (7, 8)]);
        window.free_le(0);
        assert_eq!((window.count(), window.bytes()), (4, 15));
        window.free_le(4);
        assert_eq!(
            window.iter().map(|slot| slot.index).collect::<Vec<_>>(),
            [5, 7]
        );
        assert_eq!(window.bytes(), 12);
        window.free_le(9);
        assert_eq!((window.count(), window.bytes()), (0, 0));
        window.add(8, 1);
        assert_eq!(window.count(), 1);
    }
}
