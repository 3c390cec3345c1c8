//! What a lesson's card or a question of Predict asks of the picture.
use crate::content::demand::{Demand, Mode};
use crate::content::disclosure::{Disclosure, Quiz};
use crate::content::highlights::LessonHighlights;
use crate::content::inspected::Inspected;
use crate::content::subject::Layers;
use raft_core::{Index, NodeId};
use std::rc::Rc;

/// What the picture of a goal keeps to while the student acts.
#[derive(Clone, Debug)]
pub struct Goal {
    /// The nodes that its text or its condition names. If the pane is too low, the others become
    /// thin lines.
    pub nodes: Vec<NodeId>,
    /// The length of the longest log at its start, which decides the scale.
    pub entries: Index,
}

pub struct LessonContext {
    pub mode: Mode,
    /// Whether a lesson is open.
    pub is_open: bool,
    /// What each card of the current stretch needs. All of them have one scale.
    pub stretch: Rc<[Demand]>,
    /// Whether those cards share the pane with a function.
    pub shares_pane: bool,
    /// Whether the card has the etcd view only for the sake of a field's row.
    pub is_for_field: bool,
    /// What the card needs that the run is playing to, or that a presenter has left.
    pub destination: Option<Demand>,
    /// What the consecutive steps of a lecture's run need. All of them have the same columns.
    pub steps: Option<Demand>,
    pub goal: Option<Goal>,
    pub disclosure: Disclosure,
    /// The message that a question of Predict is about.
    pub asked_message: Option<u64>,
    /// The nodes of a question in a small pane. The others become thin lines before it scrolls.
    pub asked_nodes: Option<Vec<NodeId>>,
    /// The columns cover at least this index, so that a question's outcome keeps their width.
    pub min_last_index: Index,
    /// The highlights of a lesson.
    pub highlights: LessonHighlights,
    /// The entries and values that a card, its field or its answer names.
    pub named: Inspected,
}

impl LessonContext {
    /// Returns the context without a lesson or a question, which holds nothing back.
    pub fn free_play() -> Self {
        LessonContext {
            mode: Mode::FreePlay,
            is_open: false,
            stretch: Rc::default(),
            is_for_field: false,
            shares_pane: false,
            destination: None,
            steps: None,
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
