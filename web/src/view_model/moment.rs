//! A moment of the laboratory, with the state of the page: everything that the pictures depend on.
use crate::action::Hover;
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::prefs::{Depth, Theme};
use crate::view_model::pins::Pins;
use ::story::latest;
use cluster::event::{Event, LogEvent};
use cluster::view::{CellView, MessageView, NodeView, ProgressView};
use raft_core::{Index, NodeId, StateType, Term};
use std::ops::RangeInclusive;
use timeline::lab::Lab;

/// Access to log entries. Pictures read only the few that they show.
pub trait Entries {
    /// The entries of a node's log within `range`, in order.
    fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<CellView>;

    /// The highest committed index.
    fn committed(&self) -> Index {
        0
    }

    /// The term of the entry that was committed at an index.
    fn chosen_term(&self, _: Index) -> Option<Term> {
        None
    }
}

impl Entries for Lab {
    fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<CellView> {
        Lab::cells(self, node, range)
    }

    fn committed(&self) -> Index {
        Lab::committed(self).unwrap_or(0)
    }

    fn chosen_term(&self, index: Index) -> Option<Term> {
        self.chosen(index).map(|(term, _)| term)
    }
}

/// Nodes are in order of id.
pub struct Moment<'a> {
    pub nodes: Vec<NodeView>,
    /// In order of sending.
    pub messages: Vec<MessageView>,
    /// Directed links.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// The events of the last step.
    pub events: &'a [Event],
    pub entries: &'a dyn Entries,
    /// The shown virtual time. While playing it lies between two steps.
    pub display_ms: f64,
    /// Whether a script of etcd's controls the run, so that no input is possible.
    pub scripted: bool,
    pub selected: Option<NodeId>,
    pub message: Option<u64>,
    pub hovered: Option<Hover>,
    pub locale: Locale,
    pub depth: Depth,
    /// Larger type, for a projector.
    pub big: bool,
    pub presenting: bool,
    /// The highlights of a lesson.
    pub pins: Pins,
}

impl<'a> Moment<'a> {
    pub fn of(store: &'a Store) -> Self {
        let lab = store.lab();
        // The first picture is a calm one.
        let (messages, events) = match store.is_first_visit() {
            true => Default::default(),
            false => (lab.messages(), store.run.timeline.events()),
        };
        Moment {
            nodes: lab.nodes(),
            messages,
            cuts: lab.cuts(),
            events,
            entries: lab,
            display_ms: store.display_ms(),
            scripted: !store.may_act(),
            selected: store.shown_selection(),
            message: store.selection.message,
            hovered: store.selection.hovered,
            locale: store.locale(),
            depth: store.depth(),
            big: store.view.prefs.big || store.view.prefs.theme == Theme::Projector,
            presenting: store.view.presentation.presenting,
            pins: Pins::of(store),
        }
    }

    pub fn text(&self, key: &str) -> String {
        self.locale.text(key).into_owned()
    }

    pub fn fill(&self, key: &str, args: &[(&str, String)]) -> String {
        self.locale.fill(key, args)
    }

    /// Whether etcd's details are shown.
    pub fn is_deep(&self) -> bool {
        self.depth == Depth::Etcd
    }

    /// The nodes at these positions: `n1, n3`.
    pub fn names(&self, positions: &[usize]) -> String {
        let ids: Vec<NodeId> = positions.iter().map(|at| self.nodes[*at].id).collect();
        super::words::nodes(self.locale, &ids)
    }

    /// What the last step did to logs.
    pub fn log_events(&self) -> impl DoubleEndedIterator<Item = &LogEvent> {
        self.events.iter().filter_map(|event| match event {
            Event::Log(event) => Some(event),
            _ => None,
        })
    }

    /// Running leaders, latest term first. An isolated old leader is one of them.
    pub fn leaders(&self) -> Vec<&NodeView> {
        latest(&self.nodes, |role| role == StateType::Leader)
    }

    /// A leader's Progress of a follower.
    pub fn belief(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
        leader
            .progress
            .iter()
            .find(|progress| progress.follower == follower)
    }

    /// The election timer in percent of its timeout; `None` without one. While time runs it also grows between two ticks.
    pub fn timer(&self, node: &NodeView) -> Option<i32> {
        let timers = node.timers;
        if !node.up || node.role == StateType::Leader || timers.randomized_election_timeout == 0 {
            return None;
        }
        let tick = timers.tick_ms.max(1) as f64;
        let part_of_tick = timers.last_tick_ms.map_or(0.0, |last| {
            ((self.display_ms - last as f64) / tick).clamp(0.0, 1.0)
        });
        let elapsed = timers.election_elapsed as f64 + part_of_tick;
        let fraction = elapsed / timers.randomized_election_timeout as f64;
        Some((fraction.min(1.0) * 100.0).round() as i32)
    }

    /// Up to which index a node has the committed entries, whether or not it knows that they are committed.
    pub fn holds_committed_to(&self, node: &NodeView) -> Index {
        let last = node.log.last.min(self.entries.committed());
        let is_held = |index: &Index| {
            let term = self.term_at(node.id, *index);
            term.is_some() && term == self.entries.chosen_term(*index)
        };
        (node.log.committed + 1..=last)
            .rev()
            .find(is_held)
            .unwrap_or(0)
    }

    pub fn term_at(&self, node: NodeId, index: Index) -> Option<u64> {
        Some(self.entries.cells(node, index..=index).first()?.term)
    }
}
