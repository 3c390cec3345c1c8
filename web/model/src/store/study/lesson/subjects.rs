//! Decides what the diagram shows on each card of a lesson. That depends on the run, on the
//! script's `look` commands, and on the nodes, commands and fields that the card's text names.
mod named;
mod outcome;
mod stretches;
mod view;

pub(super) use stretches::Stretch;
pub(super) use view::CardView;

use super::picture::details_in_lesson;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::prefs::Depth;
use crate::subject::{Diagram, Layer, Layers, Subject, add_names, add_operands, plain_text};
use causes::evidence::{Evidence, Kind, Query, last_delivery, next_to_arrive};
use cluster::view::NodeView;
use course::lesson::{CardAnchor, GOAL, LEAVES_OUT, Text};
use diagram::request::details::Details;
use diagram::request::disclosure::Disclosure;
use diagram::request::highlights::Highlights;
use diagram::request::look::Look;
use diagram::request::moment::Earlier;
use diagram::request::narrated::Narrated;
use diagram::request::room::{Anchor, Fit, Room};
use diagram::{Demand, PaneSize, Request};
use script::{AnswerKind, Question, Run, SubjectCues};

/// The nodes that have changed since the previous card join a card's subject only if there are at
/// most this many.
const MAX_CHANGED_NODES: usize = 2;

/// The diagram settings of one card, or of a question's outcome. They are the same in every
/// language.
#[derive(Clone, Debug)]
pub(super) struct Cues {
    pub anchor: CardAnchor,
    /// Which evidence the card shows.
    pub query: Query,
    pub view: CardView,
    layers: Layers,
    pub choice: DiagramChoice,
    subject: Subject,
    /// What the diagram needs room for. A goal has none, because it is laid out like free play.
    pub demand: Option<Demand>,
    pub goal: Option<Anchor>,
    /// The cards that have the same scale as this card and its outcome.
    pub stretch: Stretch,
    /// The picture after the card's question is answered. A hypothetical question
    /// (`about=supposition`) has none.
    pub outcome: Option<Box<Cues>>,
    /// Whether this is the outcome of a question, and the right answer is true in the state shown.
    pub shows_answer: bool,
}

/// The subject of a card, extended by the nodes, commands and fields that its text names.
#[derive(Clone, Debug)]
pub(super) struct CardSubject {
    pub card: String,
    /// The subject until the card's question is answered, if it has one.
    pub asked: Subject,
    /// The subject of the outcome, extended by the names in the explanations of the answers.
    pub answered: Subject,
}

/// Computes the `Cues` of a lesson's cards, in order.
struct Director<'d> {
    run: &'d mut Run,
    anchors: &'d [CardAnchor],
    subjects: &'d SubjectCues,
    /// The line and the position of the previous card, and the nodes there.
    line: usize,
    position: usize,
    nodes: Vec<NodeView>,
    /// The position at which the steps that the previous card summarizes begin.
    since: usize,
    /// The layers that the lesson has not introduced yet. `None` before the first card.
    held: Option<Layers>,
}

/// Returns the diagram settings of each card, and leaves `run` at an unspecified position. `text`
/// can be in any language, because all translations name the same nodes, commands and fields.
pub(super) fn cues(
    subjects: &SubjectCues,
    run: &mut Run,
    anchors: &[CardAnchor],
    text: &Text,
    view: &dyn Fn(&CardAnchor) -> CardView,
) -> Vec<Cues> {
    let position = anchors.first().map_or(0, |it| it.position);
    let mut director = Director {
        subjects,
        run,
        anchors,
        line: 0,
        position,
        nodes: Vec::new(),
        since: position,
        held: None,
    };
    let mut cards = Vec::new();
    for anchor in anchors {
        let mut cues = director.direct_card(anchor, view(anchor));
        let subject = with_names(&cues, text);
        if anchor.name == GOAL {
            cues.goal = Some(director.goal(subject));
        } else {
            let question = director.question(anchor);
            cues.demand = Some(director.demand(&cues, subject, question));
        }
        cards.push((cues, director.held));
    }
    let mut cards = director.with_outcomes(&cards, text, view);
    stretches::divide(&mut cards);
    cards
}

impl Director<'_> {
    /// Computes the settings of the next card from the `look` commands since the previous card,
    /// except for those with `outcome=`.
    fn direct_card(&mut self, anchor: &CardAnchor, view: CardView) -> Cues {
        // A card at the same position as the previous card summarizes the same steps.
        if anchor.position != self.position {
            self.since = std::mem::replace(&mut self.position, anchor.position);
        }
        let mut lines = Vec::from_iter(self.line + 1..anchor.line);
        let looks = &self.subjects.looks;
        lines.retain(|line| !looks.iter().any(|it| it.line == *line && it.outcome.is_some()));
        self.line = anchor.line;
        self.direct(anchor, &lines, view)
    }

    /// Computes the settings of a picture from the `look` commands on these script lines, and
    /// leaves the run at `anchor`.
    fn direct(&mut self, anchor: &CardAnchor, lines: &[usize], view: CardView) -> Cues {
        let looks =
            Vec::from_iter(self.subjects.diagram.iter().filter(|it| lines.contains(&it.line)));
        let shown = Vec::from_iter(looks.iter().flat_map(|look| &look.shown).copied());
        let hidden = Vec::from_iter(looks.iter().flat_map(|look| &look.hidden).copied());
        let earlier = looks.iter().rev().find_map(|look| look.since.as_deref());
        let earlier = earlier.and_then(|name| self.anchors.iter().find(|it| it.name == name));
        let since = earlier.map_or(self.since, |it| it.position);
        // Only the etcd view has separate rows for `unstable`, `Storage` and the WAL.
        let depth = if layers(&shown).has(Layer::Storage) { Depth::Etcd } else { view.depth };
        let mut choice = DiagramChoice::of_cues(looks.iter().copied()).unwrap_or_default();
        let subject = Subject { layers: layers(&shown), ..Subject::default() };
        let mut cues = Cues {
            view: CardView { depth, ..view },
            query: Query {
                shown: kinds(&shown),
                hidden: kinds(&hidden),
                ..self.query(anchor, since)
            },
            layers: self.layers(anchor, layers(&shown), layers(&hidden)),
            subject: self.subject(anchor, lines, subject, &mut choice, depth),
            choice,
            anchor: anchor.clone(),
            demand: None,
            goal: None,
            stretch: Stretch::default(),
            outcome: None,
            shows_answer: false,
        };
        for look in self.subjects.looks.iter().filter(|it| lines.contains(&it.line)) {
            cues.follow(look, &mut self.run.timeline);
        }
        // A card that requests a count shows it, even if the lesson has not introduced that layer
        // yet.
        if cues.query.shown.iter().any(|kind| kind.has_columns()) {
            cues.layers.insert(Layer::Voters);
        }
        if anchor.name == LEAVES_OUT {
            cues.make_quiet();
        }
        cues
    }

    /// Returns what the diagram needs room for at the run's current position. `question` is the
    /// unanswered question in that picture, if any.
    fn demand(&self, cues: &Cues, subject: Subject, question: Option<&Question>) -> Demand {
        let (run, DiagramChoice { diagram, focus, .. }) = (&self.run.timeline, cues.choice.clone());
        let withheld = Layers::ALL.without(cues.shown_layers());
        let look = Look { diagram, focus, withheld, ..Look::of_logs(cues.view.depth) };
        Demand::of(&Request {
            room: Room { fit: Fit::Tight, ..Room::default() },
            narrated: Narrated { nodes: subject.nodes.clone(), ..Narrated::default() },
            evidence: Evidence::find(run, &cues.query),
            earlier: Earlier::Ignored,
            details: Details {
                keeps_paper_values: cues.view.is_for_field,
                ..details_in_lesson(true)
            },
            disclosure: if question.is_some() { Disclosure::NO_VERDICTS } else { Disclosure::ALL },
            highlights: Highlights {
                focus: focused_entry(&cues.anchor),
                asks_index: question.is_some_and(|it| it.kind == AnswerKind::Index),
                named: subject.values.clone(),
                ..Highlights::default()
            },
            subject,
            ..Request::new(run, look, PaneSize::default())
        })
    }

    /// Returns the nodes and the log length that the goal card's diagram keeps in view. The run
    /// must be at that card. The worked solution is ignored, because the layout would give it away.
    fn goal(&self, subject: Subject) -> Anchor {
        let mut nodes = subject.mentioned;
        nodes.extend(self.run.goals.iter().take(1).flat_map(|goal| goal.condition.nodes()));
        Anchor { nodes, entries: self.nodes.iter().map(|node| node.log.last).max().unwrap_or(0) }
    }

    /// Returns the query for the evidence of a card, and leaves the run at that card.
    fn query(&mut self, anchor: &CardAnchor, since: usize) -> Query {
        let delivered = last_delivery(&mut self.run.timeline, since, anchor.position);
        let is_question = self.question(anchor).is_some();
        let awaited = is_question.then(|| next_to_arrive(&self.run.timeline)).flatten();
        let message = awaited.or(delivered);
        Query { since, is_summary: true, has_idle_timers: true, message, ..Query::default() }
    }

    /// Returns the layers of the next picture. A layer that the first card hides stays hidden until
    /// a card shows it, or until the goal. The network stays hidden until a card shows it.
    fn layers(&mut self, anchor: &CardAnchor, shown: Layers, hidden: Layers) -> Layers {
        let network = Layers::from_iter([Layer::Network]);
        let held = self.held.unwrap_or(hidden.union(network)).without(with_prerequisites(shown));
        let held =
            if anchor.name == GOAL { held.without(Layers::ALL.without(network)) } else { held };
        self.held = Some(held);
        Layers::ALL.without(held.union(hidden))
    }

    /// Completes the subject that a picture's own `look` commands, on these lines, have `named`.
    /// The Storage diagram gets a focus if it has none.
    fn subject(
        &mut self,
        anchor: &CardAnchor,
        lines: &[usize],
        named: Subject,
        choice: &mut DiagramChoice,
        depth: Depth,
    ) -> Subject {
        let before = std::mem::replace(&mut self.nodes, self.run.timeline.lab().node_summaries());
        let changes = Subject::of_changes(&before, &self.nodes);
        let follower = anchor.look.and_then(|look| look.follower);
        let mut subject = Subject { follower, ..named };
        let index = anchor.look.and_then(|look| look.index);
        (subject.indexes, subject.entries) = (Vec::from_iter(index), Vec::from_iter(index));
        if let Some(goal) = self.run.goals.first().filter(|_| anchor.name == GOAL) {
            add_operands(&mut subject, &goal.condition);
        }
        let looked_at =
            anchor.look.iter().flat_map(|look| look.follower.into_iter().chain([look.node]));
        // The last `look` can be many cards old. Its nodes are then listed after the nodes that
        // have changed.
        let is_recent =
            anchor.look.is_some_and(|it| lines.contains(&it.line) || it.follower.is_some());
        if is_recent {
            subject.add_nodes(looked_at.clone());
        }
        if changes.nodes.len() <= MAX_CHANGED_NODES {
            subject.add_nodes(changes.nodes);
        }
        subject.add_nodes(looked_at.clone());
        subject.indexes.extend(changes.indexes);

        if choice.diagram == Diagram::Storage && choice.focus.is_empty() {
            let node = anchor.look.map(|look| look.node).or(subject.nodes.first().copied());
            choice.focus.extend(node);
        }
        // In the etcd view, the lanes are crowded, so a `look` keeps the other nodes as thin lines
        // until the next `look`.
        let names_nodes = is_recent || anchor.look.is_some() && depth == Depth::Etcd;
        if names_nodes && anchor.name != GOAL && !self.asks_for_node(anchor) {
            let has_focus = !choice.focus.is_empty();
            subject.featured =
                Some(if has_focus { looked_at.collect() } else { subject.nodes.clone() });
        }
        subject
    }

    /// Returns whether the card's question is answered with nodes. All nodes then keep their full
    /// lanes, because thin lines would hint at the answer.
    fn asks_for_node(&self, anchor: &CardAnchor) -> bool {
        self.question(anchor).is_some_and(takes_nodes)
    }

    /// Returns the question that is asked at an anchor.
    fn question(&self, anchor: &CardAnchor) -> Option<&Question> {
        self.run.asks.iter().find(|it| *it.id == *anchor.name && it.line == anchor.line)
    }
}

impl Cues {
    /// Returns the layers that the card shows. The etcd view always includes `committed` and
    /// `applied`.
    pub(super) fn shown_layers(&self) -> Layers {
        match self.view.depth {
            Depth::Paper => self.layers,
            Depth::Etcd => self.layers.union(Layers::from_iter([Layer::Committed, Layer::Applied])),
        }
    }

    /// Removes the evidence and the subject of the latest steps, because the summary card is about
    /// the whole lesson.
    fn make_quiet(&mut self) {
        self.query =
            Query { hidden: Kind::AUTOMATIC.to_vec(), is_summary: true, ..Query::default() };
        self.layers = self.layers.without(Layers::from_iter([Layer::Clients, Layer::Traffic]));
        // The `Progress` strips of all followers would crowd the picture.
        if self.subject.follower.is_none() {
            self.layers = self.layers.without(Layers::from_iter([Layer::Progress]));
        }
        self.subject = Subject { follower: self.subject.follower, ..Subject::default() };
    }
}

/// Returns the node and the index of the entry that a card is about. The summary card has none.
pub(crate) fn focused_entry(anchor: &CardAnchor) -> Option<(u64, u64)> {
    if anchor.name == LEAVES_OUT {
        return None;
    }
    anchor.look.and_then(|look| Some((look.node, look.index?)))
}

pub(crate) fn takes_nodes(question: &Question) -> bool {
    question.kind == AnswerKind::Node || question.takes_set()
}

fn kinds(words: &[&str]) -> Vec<Kind> {
    words.iter().filter_map(|word| Kind::from_word(word)).collect()
}

fn layers(words: &[&str]) -> Layers {
    words.iter().filter_map(|word| Layer::from_word(word)).collect()
}

/// Returns the subject of each card that occurs in `text`.
pub(super) fn read(cues: &[Cues], text: &Text) -> Vec<CardSubject> {
    cues.iter().filter_map(|cues| card_subject(cues, text)).collect()
}

fn card_subject(cues: &Cues, text: &Text) -> Option<CardSubject> {
    let card = text.card(&cues.anchor.name)?;
    let asked = with_names(cues, text);
    let answered = match &cues.outcome {
        Some(outcome) => with_explanations(outcome, &card.name, text),
        None => asked.clone(),
    };
    Some(CardSubject { card: card.name.clone(), asked, answered })
}

/// Returns the subject of a picture, extended by the nodes, commands and fields that the title and
/// the body of its card name.
fn with_names(cues: &Cues, text: &Text) -> Subject {
    let mut subject = cues.subject.clone();
    if let Some(card) = text.card(&cues.anchor.name) {
        add_names(&mut subject, &format!("{}\n{}", card.title, plain_text(&card.body)));
    }
    if let (Some(featured), []) = (&mut subject.featured, &cues.choice.focus[..]) {
        featured.extend(&subject.mentioned);
    }
    subject
}

/// Like [`with_names`], but also with the names in the explanations of a question.
fn with_explanations(outcome: &Cues, question: &str, text: &Text) -> Subject {
    let mut subject = with_names(outcome, text);
    let answers = text.card(question).into_iter().flat_map(|card| &card.answers);
    add_names(&mut subject, &plain_text(answers.flat_map(|answer| &answer.text)));
    subject
}

/// Adds the layers that the given layers depend on. For example, `Applied` needs `Committed`.
fn with_prerequisites(mut layers: Layers) -> Layers {
    use Layer::{Applied, Committed, SequenceDiagram, StateMachine, Timeline};
    for (layer, needed) in
        [(Applied, Committed), (Applied, StateMachine), (SequenceDiagram, Timeline)]
    {
        if layers.has(layer) {
            layers.insert(needed);
        }
    }
    layers
}
