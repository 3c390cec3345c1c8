//! Stores the diagram's subject, layers and selection with a slide, so that the slide looks as the
//! screen did when it was added.
use crate::store::base::lines::Lines;
use crate::store::run::selection::Selection;
use crate::subject::{Layer, Layers, Subject};
use activity::lecture::Mark;
use causes::evidence::{Kind, Query};
use diagram::context::DiagramContext;
use raft_core::NodeId;

/// Lecture links refer to layers by their index in this list, so add new layers at the end.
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

/// The diagram settings stored with a captioned step. Each part is a name followed by numbers, such
/// as `opened 1 3`.
#[derive(Clone, Copy)]
pub(crate) struct StoredView<'a>(&'a [String]);

/// The drawing of the tab that was open when a slide was added.
#[derive(Clone, Copy)]
pub(crate) enum TabDrawing {
    /// The state diagram of `Progress`. Of two leaders, it shows this node.
    States(NodeId),
    Inside(NodeId),
    Network,
    Chart,
}

impl TabDrawing {
    pub(in crate::store) fn of(mark: &Mark) -> Option<Self> {
        let node = |name| StoredView(&mark.picture).number(name);
        let of_node = node("states").map(Self::States).or_else(|| node("inside").map(Self::Inside));
        let of_run = node("network").map(|_| Self::Network).or(node("chart").map(|_| Self::Chart));
        of_node.or(of_run)
    }

    pub(in crate::store) fn part(self) -> String {
        match self {
            Self::States(node) => part("states", &[node]),
            Self::Inside(node) => part("inside", &[node]),
            Self::Network => part("network", &[1]),
            Self::Chart => part("chart", &[1]),
        }
    }
}

pub(in crate::store) fn layer_numbers(layers: Layers) -> Vec<u64> {
    (0..).zip(LAYERS).filter(|(_, layer)| layers.has(**layer)).map(|(at, _)| at).collect()
}

pub(in crate::store) fn part(name: &str, numbers: &[u64]) -> String {
    numbers.iter().fold(name.to_owned(), |part, it| format!("{part} {it}"))
}

impl<'a> StoredView<'a> {
    pub(in crate::store) fn of(mark: &'a Mark) -> Option<Self> {
        let drawings = usize::from(TabDrawing::of(mark).is_some());
        (mark.picture.len() > drawings).then_some(StoredView(&mark.picture))
    }

    /// Returns the parts for a log repair slide: only the logs, the `Progress` strips and the
    /// backoff.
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

    /// Returns whether the picture was about its step's headline. It was not if it came from a card
    /// or an author's mark, or was stored before this part existed. Such a picture sums up several
    /// steps, so it also draws the recent backoffs and deleted entries.
    pub(in crate::store) fn follows_headline(self) -> bool {
        self.number("headline").is_some()
    }

    /// Returns the layers that the lesson showed, if the step was added in one.
    pub(crate) fn lesson_layers(self) -> Option<Layers> {
        self.number("layers").map(|_| self.layers("layers"))
    }

    /// Returns the query for the slide's evidence, based on the query for its step's headline.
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

    /// Restores the stored subject and selection. The user's current selection takes precedence.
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
        let selection = Selection::read(Lines(&self.0.join("\n")));
        let exists = |id: &u64| context.run.nodes.iter().any(|node| node.id == *id);
        context.selection.message = context.selection.message.or(selection.message);
        if !has_selected_node {
            let node = selection.node.filter(exists);
            context.selection.preferred_leader = if selection.has_acted { None } else { node };
        }
        context.selection.expanded = context.selection.expanded.take().or(selection.expanded);
    }
}
