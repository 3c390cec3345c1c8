//! What the diagram shows beyond the state of the run, recorded so that a slide can show it again.
use crate::subject::{Layer, Layers, Subject};
use activity::lecture::Mark;
use analysis::evidence::{Kind, Query};
use diagram::context::DiagramContext;

/// Links refer to these by their index, so add a new layer at the end.
const LAYERS: &[Layer] = &[
    Layer::Committed,
    Layer::Applied,
    Layer::StateMachine,
    Layer::Voters,
    Layer::Election,
    Layer::Progress,
    Layer::Ready,
    Layer::Storage,
    Layer::Clients,
    Layer::Traffic,
    Layer::Timeline,
    Layer::Legend,
    Layer::Pace,
    Layer::SequenceDiagram,
];

/// The parts of a mark's picture. Each is a name and its numbers, as in `opened 1 3`.
#[derive(Clone, Copy)]
pub(crate) struct Picture<'a>(&'a [String]);

pub(in crate::store) fn layer_numbers(layers: Layers) -> Vec<u64> {
    (0..).zip(LAYERS).filter(|(_, layer)| layers.has(**layer)).map(|(at, _)| at).collect()
}

pub(in crate::store) fn part(name: &str, numbers: &[u64]) -> String {
    numbers.iter().fold(name.to_owned(), |part, it| format!("{part} {it}"))
}

impl<'a> Picture<'a> {
    pub(in crate::store) fn of(mark: &'a Mark) -> Option<Self> {
        (!mark.picture.is_empty()).then_some(Picture(&mark.picture))
    }

    /// Returns the parts of a picture that has only the logs, and the strips with their backoff.
    pub(super) fn of_repair() -> Vec<String> {
        let strips = layer_numbers(Layers::from_iter([Layer::Progress]));
        vec![part("summary", &[1]), part("layers", &strips), part("about", &strips)]
    }

    fn numbers(self, name: &str) -> Vec<u64> {
        let part = self.0.iter().find_map(|part| part.strip_prefix(name)?.strip_prefix(' '));
        let words = part.unwrap_or_default().split(' ');
        words.filter_map(|word| word.parse::<u32>().ok()).map(u64::from).collect()
    }

    fn number(self, name: &str) -> Option<u64> {
        self.numbers(name).pop()
    }

    fn layers(self, name: &str) -> Layers {
        self.numbers(name).iter().filter_map(|at| LAYERS.get(*at as usize).copied()).collect()
    }

    /// Returns whether the picture followed its headline. That of a card or an author's mark did
    /// not, and neither did any that was stored without this part, so those keep their older marks.
    pub(in crate::store) fn follows_headline(self) -> bool {
        self.number("headline").is_some()
    }

    /// Returns the layers that the lesson showed, if the step was added in one.
    pub(crate) fn lesson_layers(self) -> Option<Layers> {
        self.number("layers").map(|_| self.layers("layers"))
    }

    /// Returns the query for the slide's evidence, given the one for the headline of its step.
    pub(in crate::store) fn query(self, of_headline: Query) -> Query {
        Query {
            since: of_headline.told_at.min(self.number("since").unwrap_or(0) as usize),
            is_summary: self.number("summary").is_some(),
            shown: Vec::from_iter(self.number("voters").map(|_| Kind::Voters)),
            has_idle_timers: self.lesson_layers().is_none_or(|it| it.has(Layer::Election)),
            entry: self.number("entry"),
            ..of_headline
        }
    }

    /// Restores the subject and the selection. What the user selects on the slide comes first.
    pub(crate) fn restore(self, context: &mut DiagramContext, has_selected_node: bool) {
        let nodes = |name| {
            let mut ids = self.numbers(name);
            ids.retain(|id| context.run.nodes.iter().any(|node| node.id == *id));
            ids
        };
        context.run.recent.is_drawn |= !self.follows_headline();
        if self.lesson_layers().is_some() {
            context.lesson.is_open = true;
            // A card's picture sums up an interval, and its last step is not the subject.
            context.narrated.is_step &= !context.run.evidence.is_summary;
            context.subject = Subject {
                nodes: nodes("nodes"),
                follower: nodes("follower").pop(),
                mentioned: nodes("mentioned"),
                indexes: self.numbers("indexes"),
                entries: self.numbers("entries"),
                layers: self.layers("about"),
                ..std::mem::take(&mut context.subject)
            };
        }
        context.subject.opened.extend(nodes("opened"));
        context.selection.message = context.selection.message.or(self.number("message"));
        if !has_selected_node {
            context.selection.preferred_leader = nodes("leader").pop();
        }
        if let [first, last] = self.numbers("expanded")[..] {
            context.selection.expanded.get_or_insert(first..=last);
        }
    }
}
