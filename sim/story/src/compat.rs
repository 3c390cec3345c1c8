//! Deprecated names and signatures of public items.
#![allow(deprecated)]

use crate::format::{Depth, rename_message_types};
use crate::i18n::Locale;
use crate::narration::{DETAIL_THRESHOLD, EventDescription, describe_event, describe_events};
use crate::rich_text::{OptionalParts, RichText};
use crate::{NotableHeadline, running_nodes_by_term};
use cluster::event::Event;
use cluster::view::NodeView;
use raft_core::StateType;

#[doc(hidden)]
pub use crate::{format as words, i18n as texts, rich_text as prose};

#[deprecated(note = "renamed to `Segment`")]
pub use crate::rich_text::Segment as Piece;

/// The former name of [`RichText`].
#[deprecated(note = "renamed to `RichText`")]
pub type Prose = RichText;

/// The former name of [`OptionalParts`].
#[deprecated(note = "renamed to `OptionalParts`")]
pub type Shown = OptionalParts;

/// The former name of [`NotableHeadline`].
#[deprecated(note = "renamed to `NotableHeadline`")]
pub type News = NotableHeadline;

/// The former name of [`EventDescription`].
#[deprecated(note = "renamed to `EventDescription`")]
pub type Sentence = EventDescription;

/// The former name of [`DETAIL_THRESHOLD`].
#[deprecated(note = "renamed to `DETAIL_THRESHOLD`")]
pub const DETAIL: u8 = DETAIL_THRESHOLD;

/// The former name of [`describe_event`].
#[deprecated(note = "renamed to `describe_event`")]
pub fn sentence(locale: Locale, event: &Event) -> EventDescription {
    describe_event(locale, event)
}

/// The former name of [`describe_events`].
#[deprecated(note = "renamed to `describe_events`")]
pub fn step(locale: Locale, events: &[Event]) -> Vec<EventDescription> {
    describe_events(locale, events)
}

/// The former name of [`running_nodes_by_term`].
#[deprecated(note = "renamed to `running_nodes_by_term`")]
pub fn latest(nodes: &[NodeView], has_role: fn(StateType) -> bool) -> Vec<&NodeView> {
    running_nodes_by_term(nodes, has_role)
}

/// The former name of [`rename_message_types`].
#[deprecated(note = "renamed to `rename_message_types`")]
pub fn with_messages(depth: Depth, text: &str) -> String {
    rename_message_types(depth, text)
}
