//! A value after each step that has changed it.

use std::sync::Arc;

/// The versions in one chunk. A clone shares all chunks, and copies the last one when it changes.
const CHUNK: usize = 256;

/// Each version comes with the position of its step. No chunk is empty.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Versions<T>(Vec<Arc<Vec<(usize, T)>>>);

impl<T> Default for Versions<T> {
    fn default() -> Self {
        Versions(Vec::new())
    }
}

impl<T: Clone> Versions<T> {
    /// Returns the last version that is not after `position`.
    pub(crate) fn at(&self, position: usize) -> Option<&T> {
        let count = self.0.partition_point(|chunk| chunk[0].0 <= position);
        let chunk = &self.0[count.checked_sub(1)?];
        Some(&chunk[chunk.partition_point(|(changed_at, _)| *changed_at <= position) - 1].1)
    }

    pub(crate) fn push(&mut self, position: usize, value: T) {
        match self.0.last_mut().filter(|chunk| chunk.len() < CHUNK) {
            Some(chunk) => Arc::make_mut(chunk).push((position, value)),
            None => self.0.push(Arc::new(vec![(position, value)])),
        }
    }
}
