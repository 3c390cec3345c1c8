//! The part of the screen's state that says what a slide's diagram illustrates.
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::selection::Selection;
use crate::subject::{Layer, Layers, Subject};
use activity::lecture::Mark;
use causes::evidence::{Kind, Query};
use diagram::Request;
use diagram::request::composition::Composition;
use diagram::request::moment::Earlier;
use diagram::request::room::Fit;
use raft_core::{Index, NodeId};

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
    Layer::Commands,
];
/// The layers that a lesson's slide has unless they are hidden, because earlier releases had them.
pub(in crate::store) const UNLISTED: [Layer; 4] =
    [Layer::Unstable, Layer::HardState, Layer::Evidence, Layer::Code];
/// No pane has this many columns, so a composition with more is damaged.
const MAX_COLUMNS: Index = 500;

/// What a diagram illustrates, as far as that follows from a lesson or from the marks of a run.
#[derive(Clone, Default)]
pub(in crate::store) struct Illustrated {
    /// The position from which the evidence is gathered.
    pub since: Option<usize>,
    pub is_summary: bool,
    pub follows_headline: bool,
    pub has_voters: bool,
    pub entry: Option<Index>,
    /// The shown layers and the subject of a lesson's card.
    pub lesson: Option<(Layers, Subject)>,
    pub drawing: Option<TabDrawing>,
    /// That of the lanes on the screen.
    pub composition: Option<Composition>,
}

/// Reads the lines of a captioned step, in the form of any release.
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

    pub(in crate::store) fn line(self) -> String {
        Illustrated { drawing: Some(self), ..Illustrated::default() }.to_lines().concat()
    }
}

impl Illustrated {
    /// Returns what a slide of a log repair shows: only the logs, the `Progress` strips and the
    /// backoff.
    pub(super) fn of_repair() -> Self {
        let layers = Layers::from_iter([Layer::Progress]);
        let lesson = Some((layers, Subject { layers, ..Subject::default() }));
        Illustrated { is_summary: true, lesson, ..Illustrated::default() }
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        lines.numbers("since", self.since.map(|it| it as u64).as_slice());
        let flags = [
            ("summary", self.is_summary),
            ("headline", self.follows_headline),
            ("voters", self.has_voters),
        ];
        for (name, is_set) in flags {
            lines.numbers(name, is_set.then_some(1).as_slice());
        }
        lines.numbers("entry", self.entry.as_slice());
        if let Some((layers, subject)) = &self.lesson {
            lines.numbers("layers", &layer_numbers(*layers));
            lines.numbers("about", &layer_numbers(subject.layers));
            lines.numbers("nodes", &subject.nodes);
            lines.numbers("follower", subject.follower.as_slice());
            lines.numbers("mentioned", &subject.mentioned);
            lines.numbers("indexes", &subject.indexes);
            lines.numbers("entries", &subject.entries);
        }
        if let Some(Composition { thin, folds, placed }) = &self.composition {
            lines.flag("composed", true);
            lines.numbers("thin", thin);
            lines.numbers("folds", &Vec::from_iter(folds.iter().flat_map(|it| [it.0, it.1])));
            lines.layers("placed", *placed);
        }
        match self.drawing {
            Some(TabDrawing::States(node)) => lines.value("states", &node),
            Some(TabDrawing::Inside(node)) => lines.value("inside", &node),
            Some(TabDrawing::Network) => lines.value("network", &1),
            Some(TabDrawing::Chart) => lines.value("chart", &1),
            None => {}
        }
    }

    pub(super) fn to_lines(&self) -> Vec<String> {
        let mut lines = LineWriter::default();
        self.write(&mut lines);
        lines.into_list()
    }
}

fn layer_numbers(layers: Layers) -> Vec<u64> {
    (0..).zip(LAYERS).filter(|(_, layer)| layers.has(**layer)).map(|(at, _)| at).collect()
}

/// Reads the composition of logs up to the index `longest`.
fn composition(lines: Lines, longest: Index) -> Option<Composition> {
    let ends = lines.numbers("folds");
    let folds = Vec::from_iter(ends.as_chunks().0.iter().map(|&[first, last]| (first, last)));
    let is_ordered = ends.is_sorted()
        && ends.first() != Some(&0)
        && folds.windows(2).all(|pair| pair[0].1 < pair[1].0);
    if !lines.flag("composed") || !is_ordered {
        return None;
    }
    let folded: Index =
        folds.iter().map(|(first, last)| (longest.min(*last) + 1).saturating_sub(*first)).sum();
    let (thin, placed) = (lines.numbers("thin"), lines.layers("placed"));
    (longest - folded <= MAX_COLUMNS).then_some(Composition { thin, folds, placed })
}

impl<'a> StoredView<'a> {
    pub(in crate::store) fn of(mark: &'a Mark) -> Option<Self> {
        let drawings = usize::from(TabDrawing::of(mark).is_some());
        (mark.picture.len() > drawings).then_some(StoredView(&mark.picture))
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
        self.number("layers").map(|_| self.layers("layers").union(Layers::of(UNLISTED)))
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

    /// Restores the stored subject, selection and composition. The user's `current` selection takes
    /// precedence.
    pub(crate) fn restore(self, request: &mut Request, current: &Selection) {
        let members = request.run.lab().node_summaries();
        let exists = |id: &NodeId| members.iter().any(|node| node.id == *id);
        let nodes = |name| {
            let mut ids = self.numbers(name);
            ids.retain(exists);
            ids
        };
        if request.earlier == Earlier::Reserved && !self.follows_headline() {
            request.earlier = Earlier::Drawn;
        }
        if self.lesson_layers().is_some() {
            // A card's picture sums up an interval, and its last step is not the subject.
            request.narrated.is_step &= !request.evidence.is_summary;
            request.subject = Subject {
                nodes: nodes("nodes"),
                follower: nodes("follower").pop(),
                mentioned: nodes("mentioned"),
                indexes: self.numbers("indexes"),
                entries: self.numbers("entries"),
                layers: self.layers("about"),
                ..std::mem::take(&mut request.subject)
            };
        }
        let text = self.0.join("\n");
        let selection = Selection::read(Lines(&text));
        let is_unchanged = current.diagram == selection.diagram
            && current.expanded.is_none()
            && request.selection.shown_nodes.is_none();
        let longest = members.iter().map(|node| node.log.last).max().unwrap_or(0);
        if is_unchanged && let Some(composition) = composition(Lines(&text), longest) {
            request.room.fit = Fit::Composed(composition);
        }
        request.selection.message = request.selection.message.or(selection.message);
        if !current.is_user_selected {
            let node = selection.node.filter(exists);
            request.selection.preferred_leader = if selection.has_acted { None } else { node };
        }
        request.selection.expanded = request.selection.expanded.take().or(selection.expanded);
    }
}
