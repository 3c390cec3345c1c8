//! How a lesson's card or a Predict question affects the picture.
use crate::content::demand::Demand;
use crate::content::disclosure::{Disclosure, Quiz};
use crate::content::highlights::LessonHighlights;
use crate::content::inspected::Inspected;
use crate::content::subject::Layers;
use raft_core::{Index, NodeId};
use std::rc::Rc;

/// What a picture's content is chosen for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// The headline of the current step.
    FreePlay,
    /// The text of a lesson's card, or a question.
    Card,
}

/// The facts about a goal that keep its layout fixed while the student acts.
#[derive(Clone, Debug)]
pub struct Goal {
    /// The nodes that the goal's text or condition names. If the pane is not tall enough, the other
    /// nodes become thin lines.
    pub nodes: Vec<NodeId>,
    /// The length of the longest log at the start of the goal. It decides the scale.
    pub entries: Index,
}

/// Where the run is on a slide with a step of the lecturer's own run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnStep {
    Shown,
    /// The presenter has stepped or acted, and the slide's text column is still beside the logs.
    Left,
}

pub struct LessonContext {
    pub mode: Mode,
    /// Whether a lesson is open.
    pub is_open: bool,
    /// The demand of each card in the current stretch. These cards share one scale.
    pub stretch: Rc<[Demand]>,
    /// Whether the stretch's cards show a function's source or the inspector's tabs under the
    /// diagram.
    pub shares_pane: bool,
    /// Whether the card uses the etcd view only because it shows one field from the inspector.
    pub is_for_field: bool,
    /// The demand of the card that the run is playing towards, or of the card from which a
    /// presenter has continued the run. The picture keeps that card's layout.
    pub destination: Option<Demand>,
    pub own_step: Option<OwnStep>,
    /// Whether the picture is a stop of a figure. Its `destination` is the demand of all stops.
    pub is_figure: bool,
    pub goal: Option<Goal>,
    pub disclosure: Disclosure,
    /// The message that a question of Predict is about.
    pub asked_message: Option<u64>,
    /// The nodes that a question in a small pane is about. If the pane would otherwise scroll, the
    /// other nodes become thin lines.
    pub asked_nodes: Option<Vec<NodeId>>,
    /// The columns reach at least this index, so that their width is the same for a question and
    /// its outcome.
    pub min_last_index: Index,
    /// The highlights of a lesson.
    pub highlights: LessonHighlights,
    /// The entries and values that a card, the inspector field on it, or its answer refers to.
    pub named: Inspected,
}

impl LessonContext {
    /// Returns the context without a lesson or a question, which hides nothing.
    pub fn free_play() -> Self {
        LessonContext {
            mode: Mode::FreePlay,
            is_open: false,
            stretch: Rc::default(),
            is_for_field: false,
            shares_pane: false,
            destination: None,
            own_step: None,
            is_figure: false,
            goal: None,
            disclosure: Disclosure::new(Quiz::None, Layers::ALL),
            asked_message: None,
            asked_nodes: None,
            min_last_index: 0,
            highlights: LessonHighlights::default(),
            named: Inspected::default(),
        }
    }
}
