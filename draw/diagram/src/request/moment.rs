//! Which state a picture shows, of those at one position of a run.
use causes::calls::{AtCall, Calls, Reach};
use cluster::event::{Event, NetworkEvent};
use cluster::view::NodeView;
use timeline::lab::Lab;

#[derive(Clone, Default)]
pub enum Moment<'a> {
    /// The state after the step, with its messages and all its changes.
    #[default]
    AfterStep,
    /// The same without the changes that only a replay finds, which is too slow for every frame.
    Passing,
    /// The state and the messages, without the changes of the step, which would only flicker.
    Streaming,
    /// The state alone.
    Still,
    /// A decision that a node is about to make, or has just made. Everything else would distract.
    Decision {
        /// The ID of the message that leads to it.
        message: Option<u64>,
        outcome: Option<Outcome<'a>>,
    },
    /// The state within a call of the step.
    Call(Call<'a>),
}

/// The state after a decision.
#[derive(Clone)]
pub struct Outcome<'a> {
    pub lab: &'a Lab,
    pub nodes: Vec<NodeView>,
    /// The events whose changes the diagram highlights.
    pub events: &'a [Event],
}

/// A call that has run up to some point.
#[derive(Clone, Copy)]
pub struct Call<'a> {
    /// All calls of its step.
    pub calls: &'a Calls,
    pub reach: Reach,
    /// The nodes as the call finds them, or as they are at that point.
    pub state: &'a AtCall<'a>,
}

/// What a picture does with the backoffs and the deleted entries since the latest action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Earlier {
    Ignored,
    /// Their room is kept, so that the cells do not grow and shrink while a run plays.
    Reserved,
    Drawn,
}

/// The virtual time of a picture.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    /// During playback, it can be between two steps.
    pub display_ms: f64,
    /// Whether the browser moves the messages until the next picture.
    pub is_running: bool,
}

impl Call<'_> {
    /// Returns the event in `events` that has delivered the message that the call handles.
    pub(crate) fn delivery<'e>(&self, events: &'e [Event]) -> Option<&'e Event> {
        let handled = self.calls.handled_message(self.reach.call);
        events.iter().find(|event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => {
                Some(message.text.message()) == handled
            }
            _ => false,
        })
    }
}
