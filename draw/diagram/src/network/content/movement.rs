//! The parts of the network that move with the clock: the messages and the election timers.
use super::chip::{Chip, ChipWriter};
use crate::content::message_look::title;
use crate::content::palette::Palette;
use crate::content::style::RoleStyle;
use crate::content::transit::most_important;
use crate::context::Context;
use crate::context::timer::Timer;
use crate::context::traffic::MAX_IN_NETWORK;
use crate::context::traffic::MessageState;
use crate::context::traffic::Schedule;
use crate::context::traffic::Traffic;
use crate::context::traffic::Transit;
use crate::request::layers::Layer;
use crate::request::look::Look;
use cluster::view::NodeView;
use i18n::Locale;
use raft_core::{MessageType, NodeId};
use timeline::Timeline;

/// The messages and the timers at one step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Movement {
    pub(crate) flights: Vec<Flight>,
    pub(crate) timers: Vec<(NodeId, Timer)>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Flight {
    pub id: u64,
    pub from: NodeId,
    pub to: NodeId,
    pub state: MessageState,
    pub chip: Chip,
    pub is_narrated: bool,
    /// The tooltip. A moving message has none.
    pub title: String,
    /// Whether every write has such a message.
    is_replication: bool,
    progress: f64,
    schedule: Option<Schedule>,
}

impl Movement {
    /// Returns the movement at the current step of a playing run. Unlike a whole diagram, it is
    /// cheap enough for every frame.
    pub fn of_playing_run(run: &Timeline, locale: Locale, look: &Look) -> Self {
        let lab = run.lab();
        let (nodes, messages) = (lab.node_summaries(), lab.messages());
        let traffic = Traffic { is_moving: true, ..Traffic::new(run) };
        let writer = ChipWriter {
            locale,
            nodes: &nodes,
            palette: &Palette::of_logs(&nodes, lab, []),
            probe: lab.probe(),
            shows_commands: look.shows(Layer::Commands),
        };
        let (heartbeats, others): (Vec<_>, Vec<_>) =
            messages.iter().partition(|it| it.kind.is_heartbeat());
        let mut drawn = [others, heartbeats].concat();
        drawn.truncate(MAX_IN_NETWORK);
        let mut transits = traffic.transits(&drawn);
        transits.retain(|_| !look.hidden.has(Layer::Traffic));
        let has_timer = |node: &&NodeView| look.shows(Layer::Election) && !node.is_learner;
        Movement {
            flights: transits.iter().map(|it| Flight::new(it, &traffic, &writer)).collect(),
            timers: timers(nodes.iter().filter(has_timer)),
        }
    }

    pub fn with_replication_as_dots(mut self) -> Self {
        for flight in &mut self.flights {
            flight.chip.is_routine |= flight.is_replication;
        }
        self
    }

    pub(super) fn of_context(context: &Context, palette: &Palette) -> Self {
        let run = &context.run;
        let writer = ChipWriter {
            locale: context.locale,
            nodes: &run.nodes,
            palette,
            probe: run.probe,
            shows_commands: context.shows(Layer::Commands),
        };
        let mut transits = most_important(context, MAX_IN_NETWORK);
        transits.retain(|it| it.is_narrated || it.state != MessageState::Delivered);
        let flight = |transit: &Transit| {
            let mut flight = Flight::new(transit, &run.traffic, &writer);
            if transit.schedule.is_none() {
                flight.title = title(context, transit);
            }
            flight
        };
        let has_timer = |node: &&NodeView| {
            context.shows(Layer::Election) && context.role_style(node) != RoleStyle::Learner
        };
        Movement {
            flights: transits.iter().map(flight).collect(),
            timers: timers(run.nodes.iter().filter(has_timer)),
        }
    }
}

fn timers<'n>(nodes: impl Iterator<Item = &'n NodeView>) -> Vec<(NodeId, Timer)> {
    nodes.filter_map(|node| Some((node.id, Timer::of(node)?))).collect()
}

impl Flight {
    fn new(transit: &Transit, traffic: &Traffic, writer: &ChipWriter) -> Self {
        let Transit { message, state, is_narrated, .. } = *transit;
        let (progress, schedule) = match state {
            MessageState::Delivered => (1.0, None),
            MessageState::Lost(reason) => (traffic.place_of_loss(message, reason), None),
            MessageState::InFlight | MessageState::Held => (transit.progress, transit.schedule),
        };
        Flight {
            id: message.id.0,
            from: message.from,
            to: message.to,
            state,
            chip: writer.chip(message, state),
            is_narrated,
            title: String::new(),
            is_replication: !message.reject
                && matches!(
                    message.kind,
                    MessageType::MsgProp | MessageType::MsgApp | MessageType::MsgAppResp
                ),
            progress,
            schedule,
        }
    }

    pub(crate) fn is_lost(&self) -> bool {
        matches!(self.state, MessageState::Lost(_))
    }

    /// Returns how far the message has come at a virtual time, from 0 to 1.
    pub(crate) fn progress(&self, at_ms: f64) -> f64 {
        self.schedule.map_or(self.progress, |it| it.progress(at_ms))
    }
}
