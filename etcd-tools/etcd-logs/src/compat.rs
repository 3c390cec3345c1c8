//! Deprecated aliases for renamed public items.
use crate::analysis::{Analysis, Leadership};
use crate::event::LineLocation;
use crate::finding::Finding;
use crate::reader::{ReadProgress, Reader};
use crate::text::Explanation;
use crate::unpack::Unreadable;
use etcd_text::Language;

#[deprecated(note = "renamed to `VoteOutcome`")]
pub use crate::event::VoteOutcome as Answer;
#[deprecated(note = "renamed to `FindingKind`")]
pub use crate::finding::FindingKind as Kind;

/// The former name of [`Analysis`].
#[deprecated(note = "renamed to `Analysis`")]
pub type Story = Analysis;

/// The former name of [`Leadership`].
#[deprecated(note = "renamed to `Leadership`")]
pub type Lead = Leadership;

/// The former name of [`LineLocation`].
#[deprecated(note = "renamed to `LineLocation`")]
pub type Place = LineLocation;

/// The former name of [`ReadProgress`].
#[deprecated(note = "renamed to `ReadProgress`")]
pub type Progress = ReadProgress;

impl Unreadable {
    /// The former name of [`describe`](Self::describe).
    #[deprecated(note = "renamed to `describe`")]
    pub fn say(self, language: Language) -> &'static str {
        self.describe(language)
    }
}

impl Reader {
    /// The former name of [`analysis`](Self::analysis).
    #[deprecated(note = "renamed to `analysis`")]
    pub fn story(&self) -> Analysis {
        self.analysis()
    }
}

impl Analysis {
    /// The former name of [`explain`](Self::explain).
    #[deprecated(note = "renamed to `explain`")]
    pub fn say(&self, finding: &Finding, language: Language) -> Explanation {
        self.explain(finding, language)
    }

    /// The former name of [`format_location`](Self::format_location).
    #[deprecated(note = "renamed to `format_location`")]
    pub fn place(&self, place: LineLocation) -> String {
        self.format_location(place)
    }
}
