//! A figure: a run, a diagram, a focus and the stops of a range of steps, a backoff or a call.

mod range;

pub(super) use range::episode_of_step;

use super::Screen;
use crate::i18n::{Key, args, keys};
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::notice::{NoticeKind, NoticeText};
use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::selection::calls::SelectedCall;
use crate::store::run::setup::Setup;
use crate::store::run::undo::record::RunRecord;
use causes::calls::Reach;
use diagram::request::layers::Layers;
use diagram::request::look::Diagram;
use raft_core::{NodeId, StateType};
use std::ops::RangeInclusive;
use std::rc::Rc;
use stops::Shown;
use timeline::Timeline;
use what_if::strategies::BackoffComparison;

/// The most stops that a figure has.
pub(crate) const MAX_STOPS: usize = 100;
/// The most steps that are searched for stops, which an idle cluster never has.
const MAX_STEPS: usize = 20_000;

/// A figure never changes, and has its own copy of the run.
pub struct Figure {
    setup: Setup,
    timeline: Timeline,
    record: RunRecord,
    pub(crate) depth: Depth,
    /// Its focus is empty if all nodes are shown.
    pub(crate) choice: DiagramChoice,
    pub(crate) call: Option<SelectedCall>,
    /// There is at least one.
    pub(crate) stops: Vec<FigureStop>,
    /// The position at which the run of its link ends. It is `None` for the figure of an embed,
    /// whose page has the whole run anyway.
    pub(crate) link_end: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct FigureStop {
    pub position: usize,
    pub kind: StopKind,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum StopKind {
    Step,
    /// The probe of a backoff that has this number.
    Probe(usize),
    /// How far the figure's call has run.
    Line(Reach),
}

/// What the author of a figure has asked for.
#[derive(Clone)]
pub(in crate::store) struct FigureRequest {
    /// Without them, the figure has the write, the election or the repair of the current step.
    pub steps: Option<RangeInclusive<usize>>,
    pub choice: DiagramChoice,
    pub call: Option<SelectedCall>,
    /// Whether it is made in Share, where a figure without a focus gets the nodes that take part,
    /// and must not reveal what a lesson or a question still hides.
    pub is_preview: bool,
}

/// The figure on the screen: the whole page, or the preview in Share.
pub struct ShownFigure {
    pub(crate) figure: Rc<Figure>,
    pub(crate) is_preview: bool,
    pub(crate) caption: String,
    /// Whether the author has asked for a link to the run in the file.
    pub(crate) has_link: bool,
    /// The index of the stop.
    pub(crate) stop: usize,
    pub(crate) is_playing: bool,
    /// Why the last change in the form was not made.
    pub(crate) problem: Option<NoticeText>,
}

impl ShownFigure {
    pub(in crate::store) fn new(figure: Figure, is_preview: bool, caption: String) -> Self {
        ShownFigure {
            figure: Rc::new(figure),
            is_preview,
            caption,
            has_link: false,
            stop: 0,
            is_playing: false,
            problem: None,
        }
    }
}

impl Figure {
    pub(crate) fn steps(&self) -> RangeInclusive<usize> {
        self.stops[0].position..=self.stops[self.stops.len() - 1].position
    }

    /// Returns whether its stops are steps of the run, and not probes or lines.
    pub(crate) fn has_range(&self) -> bool {
        self.stops[0].kind == StopKind::Step
    }

    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        self.timeline.chronicle().nodes().collect()
    }

    pub(in crate::store) fn run(&self) -> RunState {
        let mut run = RunState::new(self.setup.clone(), self.timeline.clone());
        run.set_record(self.record.clone());
        run
    }

    /// Returns the position of the stop before or after `position`, if the figure had it.
    pub(in crate::store) fn adjacent_stop(&self, position: usize, is_later: bool) -> Option<usize> {
        let mut run = self.run();
        range::adjacent_stop(
            &mut run,
            position,
            is_later,
            stops_of(&self.choice, self.depth),
            &self.choice.focus,
        )
    }
}

impl Screen<'_> {
    /// Returns the figure, or the reason why there can be none.
    pub(in crate::store) fn figure(&self, request: FigureRequest) -> Result<Figure, NoticeText> {
        let FigureRequest { steps, mut choice, call, is_preview } = request;
        let depth = if call.is_some() { Depth::Etcd } else { self.depth() };
        let horizon = self.horizon().filter(|_| is_preview);
        let mut run = self.run.until(horizon.unwrap_or(usize::MAX));
        // A backoff can start after the position from which it is shown.
        let mut backoff_start = 0;
        let stops = match &call {
            Some(call) => lines_of(call, &run, &mut choice),
            None if choice.diagram == Diagram::Backoff => {
                run.timeline.play_to(steps.map_or(run.position(), |it| *it.start()));
                let backoff = run.backoff(&choice.focus, horizon.is_some(), depth);
                let backoff = backoff.ok_or_else(|| refusal(keys::PROBES_NONE, &[]))?;
                backoff_start = backoff.position;
                probes_of(&backoff, run.position(), &mut choice)
            }
            None => {
                let shown = stops_of(&choice, depth);
                let steps = steps.unwrap_or_else(|| range::of_current_step(&mut run, shown));
                let end = horizon.map_or(*steps.end(), |it| it.min(*steps.end()));
                let steps = end.min(*steps.start())..=end;
                choose_focus(&mut run, &steps, &mut choice, is_preview, shown);
                steps_of(&mut run, &steps, &choice.focus, shown)?
            }
        };
        let (first, last) = (stops[0].position, stops[stops.len() - 1].position);
        if stops.len() > MAX_STOPS {
            return Err(too_long(&(first..=last)));
        }
        let link_end = is_preview.then_some(last.max(backoff_start));
        let (RunState { setup, timeline, .. }, record) = (run, self.run.record());
        Ok(Figure { setup, timeline, record, depth, choice, call, stops, link_end })
    }
}

/// Without hidden layers, a figure has the stops of Logs. A published one must keep its stops.
fn stops_of(choice: &DiagramChoice, depth: Depth) -> Shown {
    if choice.hidden == Layers::NONE { Shown::logs(depth) } else { choice.shown_in(depth) }
}

/// A leader's call also needs the follower whose `Progress` it works with.
fn lines_of(call: &SelectedCall, run: &RunState, choice: &mut DiagramChoice) -> Vec<FigureStop> {
    let (node, calls) = (call.call().node, &call.step.calls);
    let is_leader = run.node(node).is_some_and(|it| it.role == StateType::Leader);
    if choice.focus.is_empty() && is_leader {
        choice.focus.extend(calls.peer(call.index));
    }
    choice.focus.retain(|it| *it != node);
    choice.focus.insert(0, node);
    choice.diagram = Diagram::Logs;
    let position = call.step.position;
    let stop = |reach| FigureStop { position, kind: StopKind::Line(reach) };
    calls.reaches(call.index).into_iter().map(stop).collect()
}

fn probes_of(
    backoff: &BackoffComparison,
    position: usize,
    choice: &mut DiagramChoice,
) -> Vec<FigureStop> {
    (choice.focus, choice.probe) = (vec![backoff.leader, backoff.follower], None);
    let stop = |probe| FigureStop { position, kind: StopKind::Probe(probe) };
    (1..=backoff.probe_count()).map(stop).collect()
}

/// Storage has room for two nodes, which must be the same at every stop. Network needs them all,
/// because its votes and its majority would otherwise not add up.
fn choose_focus(
    run: &mut RunState,
    steps: &RangeInclusive<usize>,
    choice: &mut DiagramChoice,
    is_preview: bool,
    shown: Shown,
) {
    if choice.diagram == Diagram::Network {
        choice.focus.clear();
    } else if choice.focus.is_empty() && (is_preview || choice.diagram == Diagram::Storage) {
        choice.focus = range::nodes_taking_part(run, steps, shown);
        // A leader's log alone would lack its `Progress`, which is drawn at the followers.
        if choice.diagram == Diagram::Logs && choice.focus.len() == 1 {
            choice.focus.clear();
        }
        choice.switch_to(choice.diagram);
    }
}

/// Returns the first step, and the stops after it that concern the focus.
fn steps_of(
    run: &mut RunState,
    steps: &RangeInclusive<usize>,
    focus: &[NodeId],
    shown: Shown,
) -> Result<Vec<FigureStop>, NoticeText> {
    let (first, last) = (*steps.start(), *steps.end());
    if last - first > MAX_STEPS || first > run.timeline.len() + MAX_STEPS {
        return Err(too_long(steps));
    }
    run.timeline.play_to(first);
    let mut positions = vec![first];
    while run.position() < last && run.timeline.step() {
        if range::is_stop(run, shown, focus) {
            positions.push(run.position());
        }
        if positions.len() > MAX_STOPS {
            return Err(too_long(steps));
        }
    }
    if run.position() < last {
        let value = range_text(steps);
        return Err(refusal(keys::FIGURE_PAST_END, args![value, last = run.position()]));
    }
    let stop = |position| FigureStop { position, kind: StopKind::Step };
    Ok(positions.into_iter().map(stop).collect())
}

/// Returns the value of the option `figure`.
pub(crate) fn range_text(steps: &RangeInclusive<usize>) -> String {
    format!("{}..{}", steps.start(), steps.end())
}

fn too_long(steps: &RangeInclusive<usize>) -> NoticeText {
    refusal(keys::FIGURE_TOO_LONG, args![value = range_text(steps), limit = MAX_STOPS])
}

fn refusal(key: Key, args: &[(&'static str, String)]) -> NoticeText {
    NoticeText::new(NoticeKind::InvalidOption, key, args.to_vec())
}
