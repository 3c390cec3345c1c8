//! The timeline, which is also a slider. It has a lane for each node's roles, lines for the
//! messages between nodes, and markers for important events. Steps with only routine events, such
//! as ticks and heartbeats, take no space on its axis.
mod axis;
mod drawing;
mod exchange;
mod marks;
mod requests;
pub mod slider;
mod targets;
mod terms;
#[cfg(test)]
mod tests;
pub mod tracks;

use crate::i18n::{Locale, args, keys};
use crate::store::base::prefs::Depth;
use crate::store::run::playback::Playback;
use crate::store::run::selection::Selection;
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::view_model::Scene;
pub use axis::Axis;
use cluster::input::MessageId;
use diagram::Drawing;
use diagram::style::{Hue, RoleStyle};
pub use drawing::markers::marker_samples;
use exchange::Exchange;
use narration::Matter;
use std::rc::Rc;
pub use targets::MessageTarget;
pub use terms::TermLabelVm;
use timeline::{EventFilter, Timeline};

/// The content of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineVm {
    /// The drawing, which changes only when the run grows or the visible window moves.
    pub drawing: Rc<DrawingVm>,
    /// The x coordinate of the current position.
    pub cursor: i32,
    /// In a lesson, the x coordinate from which the rest of the run is hidden.
    pub hidden_from_x: Option<i32>,
    /// The path of the selected message's line, if the sequence diagram has it.
    pub selected_line: Option<String>,
    /// The current position.
    pub position: usize,
    /// The last position that can be selected.
    pub end: usize,
    /// The slider's value as text, such as `step 12 of 40, at 1,234 ms`.
    pub value: String,
    /// The label of the slider.
    pub label: String,
}

/// The static part of the timeline, in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawingVm {
    pub width: i32,
    pub height: i32,
    /// A lane for each node, ordered by id.
    pub lanes: Vec<LaneVm>,
    /// The lines for messages.
    pub messages: Vec<PathVm>,
    /// The arrows and labels of the sequence diagram's exchange. `messages` has the other messages.
    pub exchange: Option<Drawing>,
    /// The term labels on the lanes, because colour alone would not identify a term.
    pub term_labels: Vec<TermLabelVm>,
    /// The messages that can be clicked; empty unless the timeline is a sequence diagram.
    pub message_targets: Vec<MessageTarget>,
    /// The bars for client requests.
    pub requests: Vec<PathVm>,
    /// The lane of client requests, if it is shown.
    pub client_lane: Option<ClientLaneVm>,
    /// The markers for important events.
    pub markers: Vec<PathVm>,
    /// The periods of leadership in the overview of the whole run.
    pub overview_bands: Vec<BandVm>,
    /// A note that not all messages are drawn.
    pub omission_note: Option<String>,
    pub axis: Axis,
}

/// All shapes of one style, combined into a single SVG path.
#[derive(Clone, Debug, PartialEq)]
pub struct PathVm {
    /// The value of the `class` attribute.
    pub class: &'static str,
    /// The value of the `d` attribute.
    pub data: String,
}

impl PathVm {
    fn empty(class: &'static str) -> Self {
        Self { class, data: String::new() }
    }
}

/// The lane of client requests.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientLaneVm {
    pub name: String,
    /// The vertical centre.
    pub y: i32,
}

/// A coloured segment of a lane, for a period in which a node's role and term did not change.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BandVm {
    pub left: i32,
    pub right: i32,
    pub role: RoleStyle,
    pub hue: Hue,
    pub term: u64,
}

/// The history of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneVm {
    /// The vertical centre.
    pub y: i32,
    /// The height of a leader's band.
    pub height: i32,
    /// The node's name, such as `n1`; empty if there is no room.
    pub name: String,
    pub bands: Vec<BandVm>,
}

/// Builds the timeline for a pane of `width` × `height` pixels, leaving room for the lines of the
/// branches under it.
pub fn timeline(
    scene: Scene,
    playback: &Playback,
    selection: &Selection,
    study: &StudyState,
    view: &ViewState,
    width: f64,
    height: f64,
) -> TimelineVm {
    let presentation = &view.presentation;
    let tall = presentation.tall_timeline;
    let subject = if tall {
        playback.narrated_step(scene.run, scene.shown).subject.clone()
    } else {
        Default::default()
    };
    let options = TimelineOptions {
        zoom: presentation.timeline_zoom,
        // The filter belongs to another panel, and would show a leader without its votes.
        event_filter: if tall { None } else { playback.event_filter },
        tall,
        matter: subject.matter,
        message: selection.message.map(MessageId).or(subject.message),
        hides_effects: !scene.reveals_outcomes,
        depth: scene.depth,
        hides_overview: scene.question.is_some(),
        visible_to: study.lesson.as_ref().map(|lesson| {
            let position = scene.position();
            position.max(lesson.pictured().position)
        }),
    };
    let height = height as i32 - tracks::height(scene, view);
    let size = (width as i32, height.max(MIN_HEIGHT));
    // The steps after a question are not drawn at all, because they contain its answer.
    let past = scene.question.map(|_| {
        let mut past = scene.run.timeline.clone();
        past.branch_off();
        past
    });
    let timeline = past.as_ref().unwrap_or(&scene.run.timeline);
    let vm = from_timeline(timeline, size, scene.locale, options);
    let mut targets = vm.drawing.message_targets.iter();
    let selected = targets.find(|target| selection.message == Some(target.id));
    TimelineVm { selected_line: selected.map(MessageTarget::path), ..vm }
}

/// The minimum height of the timeline, however many branches there are.
const MIN_HEIGHT: i32 = 36;

/// Display options of the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct TimelineOptions {
    /// The zoom level. Each level doubles the scale. Only the sequence diagram has negative ones.
    pub zoom: i8,
    /// The kind of event to show; `None` shows all.
    pub event_filter: Option<EventFilter>,
    /// Whether the timeline is enlarged into the sequence diagram, which adds the lane of client
    /// requests.
    pub tall: bool,
    /// Whether the labels of messages use the paper's names or etcd's.
    pub depth: Depth,
    /// The last visible position; `None` shows the whole run.
    pub visible_to: Option<usize>,
    pub hides_overview: bool,
    /// What the headline is about, and its message or the selected one. They choose the exchange.
    pub matter: Matter,
    pub message: Option<MessageId>,
    /// Whether the effects of messages are left out, because they can be answers.
    pub hides_effects: bool,
}

/// Lays out a timeline of `size` (width and height) pixels.
pub fn from_timeline(
    timeline: &Timeline,
    size: (i32, i32),
    locale: Locale,
    options: TimelineOptions,
) -> TimelineVm {
    let exchange = if options.tall { Exchange::find(timeline, options) } else { None };
    let axis = Axis::new(timeline, size, options, exchange.as_ref().map(|it| &it.positions));
    let hidden_after = options.visible_to.filter(|last| *last < timeline.len());
    TimelineVm {
        cursor: axis.x(timeline.position()),
        selected_line: None,
        position: timeline.position(),
        end: hidden_after.unwrap_or(timeline.len()),
        hidden_from_x: hidden_after.map(|last| axis.x(last)),
        value: value_text(timeline, locale),
        label: locale.get(keys::PICTURE_STRIP_LABEL).into_owned(),
        drawing: Rc::new(drawing::draw(timeline, &axis, exchange.as_ref(), size, locale, options)),
    }
}

/// Describes the current position for screen readers.
pub(crate) fn value_text(timeline: &Timeline, locale: Locale) -> String {
    let (position, all, ms) = (timeline.position(), timeline.len(), timeline.lab().now_ms());
    locale.format(keys::PICTURE_STRIP_VALUE, args![position, all, ms])
}
