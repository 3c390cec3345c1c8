//! The input of the diagrams: the run, the selection and the lesson.
mod entry_source;
mod lesson;
mod network;
mod run;
mod selection;

pub use super::call::CallChanges;
pub use entry_source::EntrySource;
pub use lesson::{Goal, LessonContext, Mode, OwnStep};
pub use network::{NetworkContext, NetworkShare};
pub(crate) use run::link_settings;
pub use run::{Impairments, LastSent, RunContext, RunKind, latest_requests, logs_before_advance};
pub use selection::{Hover, SelectionContext};

use super::chosen;
use super::inspected::Target;
use super::policy::Policy;
use super::subject::{Diagram, Subject};
use causes::evidence::{Count, Kind, Outcome};
use causes::why::{Variable, Watch};
use cluster::input::MessageId;
use cluster::view::{NodeView, ProgressView};
use i18n::{Key, Locale, args, keys};
use narration::format::Depth;
use narration::{StepReports, StepSubject};
use raft_core::{Index, NodeId};
use timeline::Timeline;
use timeline::journal::RepairScope;

/// From how far away the diagram is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    Desk,
    /// The user has asked for large type, or for the projector theme.
    LargeType,
    /// A presentation, or an embed with the projector theme.
    Room,
}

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

/// Everything that the logs pane and the network diagram are drawn from.
pub struct DiagramContext<'a> {
    pub run: RunContext<'a>,
    pub selection: SelectionContext,
    pub network: NetworkContext,
    pub lesson: LessonContext,
    pub subject: Subject,
    pub narrated: Narrated,
    pub locale: Locale,
    pub depth: Depth,
    pub audience: Audience,
}

impl<'a> DiagramContext<'a> {
    /// Returns the context for the current position of a run, in English and in the etcd view.
    pub fn of_run(run: &'a Timeline) -> Self {
        DiagramContext::in_view(run, Depth::Etcd)
    }

    /// Like [`of_run`](Self::of_run), in either view.
    pub fn in_view(run: &'a Timeline, depth: Depth) -> Self {
        let read_only = !run.lab().is_interactive();
        let step = narration::describe_step(run.lab(), run.events(), depth);
        DiagramContext {
            run: RunContext::new(run, &step.subject),
            selection: SelectionContext { read_only, ..SelectionContext::default() },
            network: NetworkContext::default(),
            lesson: LessonContext::free_play(),
            subject: Subject::default(),
            narrated: Narrated::of_headline(&step),
            locale: Locale::EN,
            depth,
            audience: Audience::Desk,
        }
    }

    /// Returns the query that a click on a node's variable opens in the Why panel, or `None` if
    /// that panel is not offered.
    pub(crate) fn watch(&self, node: NodeId, variable: Variable) -> Option<Watch> {
        self.selection.offers_why.then_some(Watch { node, variable })
    }

    /// Returns whether the picture shows a card itself, and not a step while the run plays to it.
    pub(crate) fn is_at_card(&self) -> bool {
        self.lesson.mode == Mode::Card && self.lesson.destination.is_none()
    }

    /// Returns whether this is the Storage diagram itself, in which every lane is either opened or
    /// thin. A card can also open a lane, and a run without WALs has nothing to open.
    pub(crate) fn is_storage_diagram(&self) -> bool {
        self.subject.diagram == Diagram::Storage
            && chosen::are_exclusive(self)
            && self.run.nodes.first().is_some_and(|node| super::places::has_rows(self, node))
    }

    pub(crate) fn policy(&self) -> Policy {
        Policy::of(self)
    }

    /// Returns the repairs for which the layout is fixed.
    pub(crate) fn repair_scope(&self) -> Option<&RepairScope> {
        if self.policy() == Policy::Repair { self.run.recent.scope.as_deref() } else { None }
    }

    /// Returns whether the timers and the votes are only in the drawing of the network. The text of
    /// a lesson, a script or a question can refer to their column.
    pub(crate) fn leaves_elections_to_network(&self) -> bool {
        let is_about_headline = !self.run.evidence.is_summary && self.lesson.disclosure.forecasts;
        self.network.share == NetworkShare::Messages && !self.lesson.is_open && is_about_headline
    }

    /// Returns whether the picture is a lecturer's slide about the votes of an election, on which
    /// an earlier leader would only distract.
    pub fn is_slide_about_votes(&self) -> bool {
        let is_open_election =
            |count: &Count| count.decision.kind() == Kind::Votes && count.outcome == Outcome::Open;
        self.lesson.own_step == Some(OwnStep::Shown)
            && self.narrated.is_leading
            && self.run.evidence.counts.iter().any(is_open_election)
    }

    /// Returns whether a value is highlighted in yellow. If the card names any values, only those
    /// are. Otherwise changed values are, except during a card's question, where the highlight
    /// would look like the answer.
    pub(crate) fn is_lit(&self, node: NodeId, target: Target, has_changed: bool) -> bool {
        if self.lesson.named.0.is_empty() {
            has_changed && (self.lesson.disclosure.verdicts || !self.is_at_card())
        } else {
            self.lesson.named.has(node, target)
        }
    }

    /// Returns the translation of `key`.
    pub fn text(&self, key: Key) -> String {
        self.locale.get(key).into_owned()
    }

    /// Returns the translation of `key` with its placeholders filled in.
    pub fn fill(&self, key: Key, args: &[(&str, String)]) -> String {
        self.locale.format(key, args)
    }

    /// Joins some labels into a sentence.
    pub(crate) fn sentence(&self, labels: &[String]) -> String {
        self.fill(keys::SPOKEN_SENTENCE, args![text = labels.join(&self.text(keys::SPOKEN_COMMA))])
    }

    /// Prefixes `text` with the entry that it is about, as in `entry 3: on disk`.
    pub(crate) fn about_entry(&self, index: Index, text: &str) -> String {
        let name = self.fill(keys::WORD_ENTRY, args![index]);
        self.fill(keys::WORD_LABELLED, args![name, text])
    }

    /// Returns whether the etcd view is selected rather than the Paper view.
    pub fn is_etcd_view(&self) -> bool {
        self.depth == Depth::Etcd
    }

    /// Returns a leader's `Progress` for a follower.
    pub fn progress_of(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
        leader.progress.iter().find(|progress| progress.follower == follower)
    }

    /// Returns the highest index at which a node has a committed entry without knowing that it is
    /// committed. Returns 0 if there is no such entry above the node's commit index.
    pub fn last_unknowingly_committed_index(&self, node: &NodeView) -> Index {
        if !self.lesson.disclosure.forecasts {
            return 0;
        }
        let last = node.log.last.min(self.run.entries.committed());
        let is_committed = |index: &Index| {
            let term = self.run.term_at(node.id, *index);
            term.is_some() && term == self.run.entries.committed_term(*index)
        };
        let known_elsewhere = (node.log.committed + 1..=last).rev().find(is_committed);
        let known_nowhere = self.run.last_on_quorum().filter(|(index, term)| {
            *index > node.log.committed && self.run.term_at(node.id, *index) == Some(*term)
        });
        known_nowhere.map(|(index, _)| index).or(known_elsewhere).unwrap_or(0)
    }
}
