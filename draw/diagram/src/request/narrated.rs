//! What the words beside a picture name.
use cluster::input::MessageId;
use narration::{StepReports, StepSubject};
use raft_core::{Index, NodeId};

/// What the headline, the card or the question is about.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Narrated {
    /// Most important first.
    pub nodes: Vec<NodeId>,
    /// The index of the entry whose command the headline quotes.
    pub entry: Option<Index>,
    /// A node that has that entry, if the logs can differ at its index.
    pub holder: Option<NodeId>,
    /// All indexes that the headline names.
    pub indexes: Vec<Index>,
    /// The message that the headline is about.
    pub message: Option<MessageId>,
    /// Whether the headline is about the events of the current step.
    pub is_step: bool,
    /// Whether the headline alone decides which lanes are tinted and which message is labelled. If
    /// not, the picture illustrates an author's text and sums up the steps that led to it.
    pub is_leading: bool,
    /// Whether the explanation on screen has a letter for each part of the backoff.
    pub has_letters: bool,
}

impl Narrated {
    /// Returns the subject of a step's headline, with `is_leading` set.
    pub fn of_headline(step: &StepReports) -> Self {
        let StepSubject { nodes, entry, indexes, message, .. } = step.subject.clone();
        Narrated {
            nodes,
            entry,
            holder: None,
            indexes,
            message,
            is_step: step.is_event,
            is_leading: true,
            has_letters: false,
        }
    }
}
