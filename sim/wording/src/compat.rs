//! Deprecated names of the items that `story` exports.

use crate::format::{Depth, rename_message_types};
use crate::narration::{DETAIL_THRESHOLD, EventDescription, describe_event, describe_events};
use cluster::event::Event;
use i18n::Locale;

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

/// The former name of [`rename_message_types`].
#[deprecated(note = "renamed to `rename_message_types`")]
pub fn with_messages(depth: Depth, text: &str) -> String {
    rename_message_types(depth, text)
}
