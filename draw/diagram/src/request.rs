//! The input of every picture. It is plain data, and says what to draw but not for whom.
pub mod backoff;
pub mod composition;
pub mod details;
pub mod disclosure;
pub mod highlights;
pub mod inspected;
pub mod layers;
pub mod look;
pub mod moment;
pub mod narrated;
pub mod network;
pub mod room;
pub mod selection;
pub mod subject;

use crate::geometry::PaneSize;
use backoff::BackoffChoices;
use causes::evidence::{Evidence, Query};
use cluster::event::{Event, NetworkEvent};
use details::Details;
use disclosure::Disclosure;
use highlights::Highlights;
use i18n::Locale;
use inspected::Inspected;
use look::{Diagram, Look};
use moment::{Call, Clock, Earlier, Moment};
use narrated::Narrated;
use network::NetworkChoices;
use room::Room;
use selection::Selection;
use subject::Subject;
use timeline::Timeline;

#[derive(Clone)]
pub struct Request<'a> {
    /// It is at the position to draw.
    pub run: &'a Timeline,
    pub moment: Moment<'a>,
    pub clock: Clock,
    pub look: Look,
    pub size: PaneSize,
    pub room: Room,
    pub locale: Locale,
    pub audience: Audience,
    pub subject: Subject,
    pub narrated: Narrated,
    /// The earlier events that the subject needs, such as the votes of an election.
    pub evidence: Evidence,
    pub earlier: Earlier,
    pub details: Details,
    pub disclosure: Disclosure,
    pub highlights: Highlights,
    pub selection: Selection,
    pub network: NetworkChoices,
    /// What the Backoff diagram compares. The caller keeps it, because finding it plays copies of
    /// the run.
    pub backoff: Option<BackoffChoices>,
}

/// From how far away the diagram is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    Desk,
    /// The user has asked for large type, or for the projector theme.
    LargeType,
    /// A presentation, or an embed with the projector theme.
    Room,
}

impl<'a> Request<'a> {
    /// Returns the request for the picture that illustrates the headline of the current step, in
    /// English and with nothing selected.
    pub fn new(run: &'a Timeline, look: Look, size: PaneSize) -> Self {
        let step = narration::describe_step(run.lab(), run.events(), look.depth);
        Request {
            run,
            moment: Moment::AfterStep,
            clock: Clock { display_ms: run.lab().now_ms() as f64, is_running: false },
            look,
            size,
            room: Room::default(),
            locale: Locale::EN,
            audience: Audience::Desk,
            subject: Subject::default(),
            narrated: Narrated::of_headline(&step),
            evidence: Evidence::find(run, &Query::of_step(run, &step.subject)),
            earlier: Earlier::Reserved,
            details: Details::default(),
            disclosure: Disclosure::ALL,
            highlights: Highlights::default(),
            selection: Selection { read_only: !run.lab().is_interactive(), ..Selection::default() },
            network: NetworkChoices::default(),
            backoff: None,
        }
    }

    /// Returns the request for the state within a call of this request's step, with an outline
    /// around the `inspected` entries. It shows nothing else that this or an earlier step has done.
    pub fn within(self, call: Call<'a>, inspected: Inspected) -> Self {
        let node = call.state.left.view.id;
        let message = match call.delivery(self.run.events()) {
            Some(Event::Network(NetworkEvent::Delivered { message })) => Some(message.id),
            _ => None,
        };
        let is_about_storage =
            causes::function::works_on_unstable_or_storage(&call.calls[call.reach.call]);
        let storage = Look { diagram: Diagram::Storage, focus: vec![node], ..self.look };
        // All fields are listed, so that a new one cannot get into the picture of a call unnoticed.
        Request {
            run: self.run,
            moment: Moment::Call(call),
            clock: self.clock,
            look: if is_about_storage { storage } else { self.look },
            size: self.size,
            room: self.room,
            locale: self.locale,
            audience: self.audience,
            subject: self.subject,
            narrated: Narrated {
                nodes: vec![node],
                message,
                is_leading: true,
                ..Narrated::default()
            },
            evidence: Evidence::default(),
            earlier: Earlier::Ignored,
            details: self.details,
            disclosure: self.disclosure,
            highlights: Highlights { named: Inspected::default(), ..self.highlights },
            selection: Selection {
                node: Some(node),
                preferred_leader: Some(node),
                inspected,
                ..self.selection
            },
            network: self.network,
            backoff: None,
        }
    }
}
