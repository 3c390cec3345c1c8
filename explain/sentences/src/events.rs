//! Describes individual events for the detail view. Each event gets a present-tense sentence, its
//! fields, and references to the Raft paper and to `raft-core`.

/// Builds the arguments of [`EventDescription::new`]. The names before the semicolon are references
/// to node ids. The rest uses the syntax of [`args`](i18n::args).
macro_rules! node_args {
    ($($node:ident),* $(; $($rest:tt)*)?) => {
        [
            i18n::args![$($node = $crate::format::node(*$node)),*],
            $(i18n::args![$($rest)*])?
        ]
        .concat()
    };
}

mod client;
mod lab;
mod log;
mod machine;
mod network;
mod node;
#[cfg(test)]
mod tests;

pub(crate) use client::parse_read;
pub use client::{reply_text, request_text};
pub(crate) use client::{short_reply_text, short_request_text};
pub use log::change_text;
pub use network::message_fields;

use crate::format::Field;
use cluster::event::{Event, LogEvent};
use i18n::Locale;
use i18n::keys::Key;

/// Where the behaviour behind an event is specified and implemented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Source {
    /// The section of the Raft paper, or `""` if there is none.
    pub section: &'static str,
    /// The responsible function in `raft-core`, or `""` if there is none.
    pub function: &'static str,
}

/// The description of one event in one language.
#[derive(Clone, Debug, PartialEq)]
pub struct EventDescription {
    /// The sentence, without markup.
    pub text: String,
    /// The importance of the event within its step, from 1 to 100. Events below
    /// [`DETAIL_THRESHOLD`] are shown only in the etcd view.
    pub weight: u8,
    /// The values that are listed with the sentence, such as a message's `Term`.
    pub fields: Vec<Field>,
    /// References to the Raft paper and to `raft-core`, if there are any.
    pub source: Option<Source>,
}

/// The weight below which an event is an implementation detail.
pub const DETAIL_THRESHOLD: u8 = 30;

impl EventDescription {
    /// Creates a description from the text of `key`, without fields or a source.
    fn new(locale: Locale, weight: u8, key: Key, args: Vec<(&'static str, String)>) -> Self {
        EventDescription {
            text: locale.format(key, &args),
            weight,
            fields: Vec::new(),
            source: None,
        }
    }

    /// Sets the section of the Raft paper and the function in `raft-core`. Either can be `""`.
    fn with_source(self, section: &'static str, function: &'static str) -> Self {
        let source = Some(Source { section, function });
        EventDescription { source, ..self }
    }

    fn with_field(mut self, name: impl Into<String>, value: impl ToString) -> Self {
        self.fields.push(Field::new(name, value));
        self
    }

    /// Replaces all fields.
    fn with_fields(self, fields: Vec<Field>) -> Self {
        EventDescription { fields, ..self }
    }
}

/// Describes one event.
pub fn describe_event(locale: Locale, event: &Event) -> EventDescription {
    match event {
        Event::Node(event) => node::describe(locale, event),
        Event::Log(event) => log::describe(locale, event),
        Event::Machine(event) => machine::describe(locale, event),
        Event::Network(event) => network::describe(locale, event),
        Event::Client(event) => client::describe(locale, event),
        Event::Lab(event) => lab::describe(locale, event),
    }
}

/// Returns whether `event` applies a membership change, which another of the step's `events`
/// describes already.
fn is_redundant(event: &Event, events: &[Event]) -> bool {
    let Event::Log(LogEvent::Applied { index: applied, .. }) = event else {
        return false;
    };
    events.iter().any(|other| {
        matches!(other, Event::Log(LogEvent::ConfChanged { index, .. }) if index == applied)
    })
}

/// Describes the events of a step in the order in which they happened. The `Applied` event of a
/// membership change is left out, because `ConfChanged` covers it.
pub fn describe_events_in_order(locale: Locale, events: &[Event]) -> Vec<EventDescription> {
    let listed = events.iter().filter(|event| !is_redundant(event, events));
    listed.map(|event| describe_event(locale, event)).collect()
}

/// Returns the position of the most important description, or of the first of several such.
pub fn main_event(descriptions: &[EventDescription]) -> Option<usize> {
    // Reversed, because `max_by_key` returns the last of equal weights.
    let positions = (0..descriptions.len()).rev();
    positions.max_by_key(|at| descriptions[*at].weight)
}

/// Like [`describe_events_in_order`], but moves the most important event to the front.
pub fn describe_events(locale: Locale, events: &[Event]) -> Vec<EventDescription> {
    let mut descriptions = describe_events_in_order(locale, events);
    if let Some(main) = main_event(&descriptions) {
        descriptions[..=main].rotate_right(1);
    }
    descriptions
}
