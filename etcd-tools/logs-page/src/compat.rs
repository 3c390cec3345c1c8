//! Deprecated aliases for renamed public items.
use crate::Page;
use etcd_logs::{Analysis, ReadProgress};

impl Page {
    /// The former name of [`show_analysis`](Self::show_analysis).
    #[deprecated(note = "renamed to `show_analysis`")]
    pub fn show_story(&mut self, analysis: Analysis, progress: ReadProgress) {
        self.show_analysis(analysis, progress);
    }
}
