//! Deprecated names and signatures of public items.
#![allow(deprecated)]

use crate::format::Depth;
use crate::i18n::Locale;
use crate::report::StepReports;
use crate::rich_text::{self, RichText};
use crate::{
    NotableHeadline, StepDescription, describe_step, keys, probe_strategy_key,
    running_nodes_by_term,
};
use cluster::event::Event;
use cluster::view::NodeView;
use raft_core::{Index, ProbeStrategy, StateType};
use timeline::lab::Lab;

/// The former names of modules. They are kept apart because `prose` also names a function.
pub(crate) mod modules {
    pub use crate::{format as words, i18n as texts, rich_text as prose};
}

/// The former name of [`NotableHeadline`].
#[deprecated(note = "renamed to `NotableHeadline`")]
pub type News = NotableHeadline;

/// The former name of [`running_nodes_by_term`].
#[deprecated(note = "renamed to `running_nodes_by_term`")]
pub fn latest(nodes: &[NodeView], has_role: fn(StateType) -> bool) -> Vec<&NodeView> {
    running_nodes_by_term(nodes, has_role)
}

/// Like [`probe_strategy_key`], but returns the key as a string.
#[deprecated(note = "use `probe_strategy_key`, which returns a `Key`")]
pub fn probe_key(probe: ProbeStrategy) -> &'static str {
    probe_strategy_key(probe).as_str()
}

/// Like [`describe_step`], but identifies the sentences by string keys.
#[deprecated(note = "use `describe_step`")]
pub fn tell(lab: &Lab, events: &[Event], depth: Depth) -> Told {
    let description = describe_step(lab, events, depth);
    let key = |sentence: keys::Sentence| sentence.key().as_str();
    let mut why: Vec<_> = description.keys().map(keys::Key::as_str).collect();
    Told {
        headline: why.remove(0),
        why,
        next: description.suggestion.map(key),
        forward: description.suggests_step,
        bad: description.is_violation,
        is_event: description.is_event,
        description,
    }
}

/// A [`StepDescription`] that identifies its sentences by string keys.
#[deprecated(note = "use `StepDescription`")]
#[derive(Clone, Debug, PartialEq)]
pub struct Told {
    /// The key of [`StepDescription::headline`].
    pub headline: &'static str,
    /// The keys of [`StepDescription::reasons`].
    pub why: Vec<&'static str>,
    /// The key of [`StepDescription::suggestion`].
    pub next: Option<&'static str>,
    /// Whether the suggestion is to step forward.
    pub forward: bool,
    /// Whether the headline reports a violated invariant.
    pub bad: bool,
    /// Whether the headline is about an event. Otherwise it describes the state of the cluster.
    pub is_event: bool,
    description: StepDescription,
}

impl Told {
    /// Like [`StepDescription::render`], but takes the key as a string.
    pub fn prose(&self, locale: Locale, key: &str) -> RichText {
        self.description.render_template(locale, &locale.text(key))
    }

    /// The former name of [`StepDescription::headline_text`].
    pub fn text(&self, locale: Locale) -> String {
        rich_text::plain(&self.prose(locale, self.headline))
    }

    /// The same as [`StepDescription::values`].
    pub fn values(&self, locale: Locale) -> Vec<(&'static str, String)> {
        self.description.values(locale)
    }

    /// The former name of [`StepDescription::render_reasons`].
    pub fn reasons(&self, locale: Locale) -> RichText {
        rich_text::join_sentences(locale, self.why.iter().map(|key| self.prose(locale, key)))
    }

    /// The former name of [`StepDescription::belongs_in_history`].
    pub fn matters(&self) -> bool {
        self.current_description().belongs_in_history()
    }

    /// The former name of [`StepDescription::notable_headline`].
    pub fn news(&self) -> Option<NotableHeadline> {
        self.current_description().notable_headline()
    }

    /// Returns the description with the caller's changes to `headline` and `is_event`.
    fn current_description(&self) -> StepDescription {
        let mut description = self.description.clone();
        let mut sentences = keys::Sentence::ALL.iter();
        if let Some(headline) = sentences.find(|sentence| sentence.key().as_str() == self.headline)
        {
            description.headline = *headline;
        }
        description.is_event = self.is_event;
        description
    }
}

impl StepDescription {
    #[doc(hidden)]
    #[must_use]
    #[deprecated(note = "a report is the same at every later step")]
    pub fn in_retrospect(self) -> Self {
        self
    }

    #[doc(hidden)]
    #[deprecated(note = "use `Narrator::join`, which also checks that the result is still true")]
    pub fn join(&mut self, next: &Self) -> bool {
        let mut reports = StepReports::from(self.clone());
        let is_joined = reports.all[reports.main].join(&next.clone().into(), None);
        *self = reports.into();
        is_joined
    }

    #[doc(hidden)]
    #[must_use]
    #[deprecated(note = "use `Narrator::sum_up`, which also checks that the result is still true")]
    pub fn after_series(self, skipped: &[StepDescription]) -> Self {
        let mut reports = StepReports::from(self);
        reports.sum_up(skipped.iter().cloned().map(StepReports::from).collect(), None);
        reports.into()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `subject().entry`")]
    pub fn entry_index(&self) -> Option<Index> {
        self.subject().entry
    }

    #[doc(hidden)]
    #[deprecated(note = "use `subject().indexes`")]
    pub fn named_indexes(&self, _: Locale) -> Vec<Index> {
        self.subject().indexes.clone()
    }
}
