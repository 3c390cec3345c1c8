//! Records what the diagram shows beyond the state of the run, so that a slide can show it again.
use crate::store::playback::Playback;
use crate::store::screen::Screen;
use crate::subject::{Layer, Layers, Subject};
use activity::lecture::{Mark, Slide};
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

impl<'a> Screen<'a> {
    /// Returns the recorded picture of the slide, while the run is at its step.
    pub(crate) fn slide_picture(&self) -> Option<Picture<'a>> {
        let (lecture, index) = self.study.current_slide(self.run)?;
        let Slide::Step(_, mark) = &lecture.slides()[index] else {
            return None;
        };
        let is_there = mark.position == self.run.position() && !self.study.has_left_card(self.run);
        if is_there { Picture::of(mark) } else { None }
    }
}

fn layer_numbers(layers: Layers) -> Vec<u64> {
    (0..).zip(LAYERS).filter(|(_, layer)| layers.has(**layer)).map(|(at, _)| at).collect()
}

fn part(name: &str, numbers: &[u64]) -> String {
    numbers.iter().fold(name.to_owned(), |part, it| format!("{part} {it}"))
}

impl<'a> Picture<'a> {
    pub(super) fn of(mark: &'a Mark) -> Option<Self> {
        (!mark.picture.is_empty()).then_some(Picture(&mark.picture))
    }

    /// Returns the parts of a picture that has only the logs, and the strips with their backoff.
    pub(super) fn of_repair() -> Vec<String> {
        let strips = layer_numbers(Layers::from_iter([Layer::Progress]));
        vec![part("summary", &[1]), part("layers", &strips), part("about", &strips)]
    }

    /// Returns the parts that describe the diagram on screen.
    pub(super) fn record(screen: Screen, playback: &Playback) -> Vec<String> {
        let mut parts = Vec::new();
        let mut add = |name: &str, numbers: &[u64]| {
            if !numbers.is_empty() {
                parts.push(part(name, numbers));
            }
        };
        let (query, subject, selection) =
            (screen.evidence_query(playback), screen.subject(), screen.selection);
        add("since", &[query.since as u64]);
        add("summary", query.is_summary.then_some(1).as_slice());
        let is_card = screen.in_lesson() && query.is_summary;
        add("headline", (screen.follows_headline() && !is_card).then_some(1).as_slice());
        add("voters", query.shown.contains(&Kind::Voters).then_some(1).as_slice());
        add("entry", query.entry.as_slice());
        add("message", selection.message.as_slice());
        add("opened", &Vec::from_iter(subject.opened.iter().chain(&selection.opened).copied()));
        if let Some(range) = &selection.expanded {
            add("expanded", &[*range.start(), *range.end()]);
        }
        if !selection.has_acted {
            add("leader", screen.highlighted_node().as_slice());
        }
        // The slide has no lesson, which would hold back layers and name the subject.
        if screen.in_lesson() {
            add("layers", &layer_numbers(screen.shown_layers()));
            add("about", &layer_numbers(subject.layers));
            add("nodes", &subject.nodes);
            add("follower", subject.follower.as_slice());
            add("mentioned", &subject.mentioned);
            add("indexes", &subject.indexes);
            add("entries", &subject.entries);
        }
        parts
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
