//! What each card of a lesson is about, and which layers the learner has met by then.
use crate::subject::{Layer, Layers, Subject, add_layers, add_names, add_operands, plain_text};
use analysis::evidence::{Evidence, Kind, Query, last_delivery, next_to_arrive};
use course::lesson::{CardAnchor, GOAL, LEAVES_OUT, Text};
use diagram::plan::LessonPlan;
use script::{DiagramCue, Run};

/// What the script says about a card. It is the same in every language.
#[derive(Clone, Debug)]
pub(super) struct Cues {
    pub anchor: CardAnchor,
    /// The words of `look show=`.
    shown: Vec<&'static str>,
    /// Which evidence the card shows.
    pub query: Query,
    goal: Option<script::Predicate>,
    /// What has changed since the previous card.
    changes: Subject,
}

/// The subject of a card in one language.
#[derive(Clone, Debug)]
pub(super) struct CardSubject {
    pub card: String,
    /// The subject until the card's question is answered, if it has one.
    pub asked: Subject,
    /// The subject together with that of the explanations.
    pub answered: Subject,
    /// The layers that this card or an earlier one needs.
    pub introduced: Layers,
}

/// Returns the cues of each card, and the room for their evidence. `run` is the run of `script`,
/// and is left at the last card.
pub(super) fn cues(script: &str, run: &mut Run, anchors: &[CardAnchor]) -> (Vec<Cues>, LessonPlan) {
    let looks = script::diagram_cues(script, run);
    let (mut line, mut nodes, mut plan) = (0, Vec::new(), LessonPlan::default());
    let (mut since, mut position) = anchors.first().map_or((0, 0), |it| (it.position, it.position));
    let of_card = |anchor: &CardAnchor| {
        // A card without events keeps the interval of the one before it.
        if anchor.position != position {
            since = std::mem::replace(&mut position, anchor.position);
        }
        let lines = std::mem::replace(&mut line, anchor.line)..anchor.line;
        let looks = Vec::from_iter(looks.iter().filter(|look| lines.contains(&look.line)));
        let earlier = looks.iter().rev().find_map(|look| look.since.as_deref());
        let earlier = earlier.and_then(|name| anchors.iter().find(|it| it.name == name));
        let query = query(run, anchor, earlier.map_or(since, |it| it.position), &looks);
        let before = std::mem::replace(&mut nodes, run.timeline.lab().node_summaries());
        let goal = run.goals.first().filter(|_| anchor.name == GOAL);
        plan.include(&Evidence::find(&run.timeline, &query));
        Cues {
            anchor: anchor.clone(),
            shown: looks.iter().flat_map(|look| &look.shown).copied().collect(),
            query,
            goal: goal.map(|goal| goal.condition.clone()),
            changes: Subject::of_changes(&before, &nodes),
        }
    };
    (anchors.iter().map(of_card).collect(), plan)
}

/// Returns the query for the evidence of a card, and leaves the run at that card.
fn query(run: &mut Run, anchor: &CardAnchor, since: usize, looks: &[&DiagramCue]) -> Query {
    let kinds = |words: fn(&DiagramCue) -> &[&'static str]| {
        Vec::from_iter(
            looks.iter().flat_map(|look| words(look)).filter_map(|it| Kind::from_word(it)),
        )
    };
    let delivered = last_delivery(&mut run.timeline, since, anchor.position);
    let is_question = run.asks.iter().any(|question| *question.id == *anchor.name);
    let awaited = is_question.then(|| next_to_arrive(&run.timeline)).flatten();
    Query {
        since,
        is_summary: true,
        shown: kinds(|look| &look.shown),
        hidden: kinds(|look| &look.hidden),
        has_idle_timers: true,
        message: awaited.or(delivered),
    }
}

/// Returns the subject of each card that `text` has.
pub(super) fn read(cues: &[Cues], text: &Text) -> Vec<CardSubject> {
    let mut known = Layers::default();
    let subject = |cues: &Cues| {
        let card = text.card(&cues.anchor.name)?;
        let question = format!("{}\n{}", card.title, plain_text(&card.body));
        let explanations = plain_text(card.answers.iter().flat_map(|answer| &answer.text));
        let asked = cues.subject(&question);
        let answered = cues.subject(&(question + &explanations));
        let introduced = if cues.goal.is_some() {
            Layers::ALL
        } else {
            with_prerequisites(known.union(asked.layers))
        };
        known = introduced;
        Some(CardSubject { card: card.name.clone(), asked, answered, introduced })
    };
    cues.iter().filter_map(subject).collect()
}

impl Cues {
    fn subject(&self, text: &str) -> Subject {
        let (mut subject, look) = (Subject::default(), self.anchor.look);
        if let Some((leader, follower)) = look.and_then(|look| Some((look.node, look.follower?))) {
            subject.add_nodes([follower, leader]);
        }
        subject.indexes.extend(look.and_then(|look| look.index));
        add_names(&mut subject, text);
        // A `look` can be many cards old, so its node comes after those of the text.
        subject.add_nodes(look.map(|look| look.node));
        self.shown.iter().for_each(|word| add_layers(&mut subject, word));
        self.goal.iter().for_each(|goal| add_operands(&mut subject, goal));
        // The summary recalls the whole lesson, and not what the diagram shows.
        if self.anchor.name == LEAVES_OUT {
            subject.layers = Layers::default();
        }
        if subject == Subject::default() { self.changes.clone() } else { subject }
    }
}

/// Adds the layers without which the others cannot be read.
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
