//! Describes individual events for the detail view. Each event gets a present-tense sentence, its
//! fields, and references to the Raft paper and to `raft-core`.

/// Builds the arguments of [`EventDescription::new`]. The names before the semicolon are references
/// to node ids. The rest uses the syntax of [`args`](crate::args).
macro_rules! about {
    ($($node:ident),* $(; $($rest:tt)*)?) => {
        [
            $crate::args![$($node = $crate::words::node(*$node)),*],
            $($crate::args![$($rest)*])?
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

pub use client::reply_text;
pub use network::message_fields;

use crate::texts::Locale;
use crate::words::Field;
use cluster::event::{Event, LogEvent};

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
pub struct Sentence {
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
pub const DETAIL: u8 = 30;

impl Sentence {
    fn of(locale: Locale, weight: u8, key: &str, args: Vec<(&'static str, String)>) -> Self {
        Sentence {
            text: locale.fill(key, &args),
            weight,
            fields: Vec::new(),
            source: None,
        }
    }

    fn from(self, section: &'static str, function: &'static str) -> Self {
        let source = Some(Source { section, function });
        Sentence { source, ..self }
    }

    fn field(mut self, name: impl Into<String>, value: impl ToString) -> Self {
        self.fields.push(Field::new(name, value));
        self
    }

    fn fields(self, fields: Vec<Field>) -> Self {
        Sentence { fields, ..self }
    }
}

/// Describes one event.
pub fn sentence(locale: Locale, event: &Event) -> Sentence {
    match event {
        Event::Node(event) => node::sentence(locale, event),
        Event::Log(event) => log::sentence(locale, event),
        Event::Machine(event) => machine::sentence(locale, event),
        Event::Network(event) => network::sentence(locale, event),
        Event::Client(event) => client::sentence(locale, event),
        Event::Lab(event) => lab::sentence(locale, event),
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

/// Describes the events of a step. The most important event comes first, and the others keep their
/// order.
pub fn step(locale: Locale, events: &[Event]) -> Vec<Sentence> {
    let sentences = events.iter().filter(|event| !is_redundant(event, events));
    let mut sentences: Vec<Sentence> = sentences.map(|event| sentence(locale, event)).collect();
    let weights = sentences.iter().map(|sentence| sentence.weight).enumerate();
    // Reversed, because `max_by_key` returns the last of equal weights and the first is wanted.
    if let Some((headline, _)) = weights.rev().max_by_key(|(_, weight)| *weight) {
        sentences[..=headline].rotate_right(1);
    }
    sentences
}
