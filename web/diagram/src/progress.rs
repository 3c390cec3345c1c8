//! A leader's `Progress` for a follower, drawn in the head of the follower's lane. If there are
//! several leaders, only one leader's `Progress` is shown.

use super::Layout;
use super::bands::ProgressLayout;
use super::geometry::{MIN_BLOCK_HEIGHT, block_height};
use super::label::{Align, Draft, LABEL_PADDING, LabelStyle, LabelVm, Line, Number};
use crate::context::DiagramContext;
use crate::inspected::{Inspected, Target};
use crate::labels::progress_state;
use crate::style::hue;
use analysis::why::{Variable, Watch};
use cluster::event::LogEvent;
use cluster::view::{NodeView, ProgressView};
use i18n::{args, keys};
use raft_core::{NodeId, ProgressState};

/// The centre of each line of the `Progress` block at its minimum height, measured from its top.
const BLOCK_LINES: [i32; 4] = [7, 26, 46, 62];
/// The space between two fields on one line.
const FIELD_GAP: i32 = 4;
/// The space on each side of the text in a pill.
const PILL_PADDING: i32 = 6;

/// The `Progress` that is shown in a follower's lane.
pub(super) struct ShownProgress<'m> {
    pub leader: &'m NodeView,
    pub now: &'m ProgressView,
    /// The `Progress` before this step, if it changed.
    before: Option<&'m ProgressView>,
    inspected: &'m Inspected,
    offers_why: bool,
}

/// Returns the leader whose `Progress` is shown: the selected one, or else the one with the highest
/// term.
pub(super) fn shown_leader<'m>(context: &'m DiagramContext) -> Option<&'m NodeView> {
    let leaders = context.leaders();
    let selected = leaders.iter().find(|leader| context.selected == Some(leader.id));
    selected.or(leaders.first()).copied()
}

/// Returns the centre of each line of the block under the role and the term.
pub(super) fn block_lines(layout: &Layout) -> [Line; 4] {
    let geometry = layout.geometry;
    let height = block_height(geometry.lane_height);
    let top = (geometry.disc.y + geometry.disc_rim()).min(geometry.lane_height - height);
    BLOCK_LINES.map(|y| Line {
        left: geometry.name_x - LABEL_PADDING,
        right: geometry.head_width,
        y: top + y * height / MIN_BLOCK_HEIGHT,
        font: geometry.font,
        gap: FIELD_GAP,
    })
}

impl<'m> ShownProgress<'m> {
    /// Returns `None` if there is no leader, if `node` is that leader, or if the leader has no
    /// `Progress` for it.
    pub(super) fn new(layout: &Layout<'m>, node: &NodeView) -> Option<Self> {
        let leader = layout.leader.filter(|leader| leader.id != node.id)?;
        let now = DiagramContext::progress_of(leader, node.id)?;
        let before = layout.context.log_events().find_map(|event| match event {
            LogEvent::ProgressChanged { leader: id, follower, before, .. }
                if (*id, *follower) == (leader.id, node.id) =>
            {
                Some(before)
            }
            _ => None,
        });
        Some(ShownProgress {
            leader,
            now,
            before,
            inspected: &layout.context.inspected,
            offers_why: layout.context.offers_why,
        })
    }

    fn is_inspected(&self, target: Target) -> bool {
        self.inspected.has(self.now.follower, target)
    }

    fn number(&self, target: Target, field: fn(&ProgressView) -> u64) -> Number {
        Number::new(field(self.now), self.before.map(field)).inspected(self.is_inspected(target))
    }

    pub(super) fn watch(&self, variable: fn(NodeId) -> Variable) -> Option<Watch> {
        self.offers_why
            .then(|| Watch { node: self.leader.id, variable: variable(self.now.follower) })
    }

    pub(super) fn matched(&self) -> Number {
        let number = self.number(Target::Match, |progress| progress.matched);
        number.watching(self.watch(Variable::Match))
    }

    pub(super) fn next(&self) -> Number {
        let number = self.number(Target::Next, |progress| progress.next);
        number.watching(self.watch(Variable::Next))
    }

    /// Returns the label of the state, which also says whether the leader has paused sending.
    fn state(&self, context: &DiagramContext, style: LabelStyle) -> Draft {
        let state = progress_state(self.now.state);
        let texts = if self.now.paused {
            vec![context.fill(keys::PICTURE_PROGRESS_PAUSED, args![state]), format!("{state} ‖")]
        } else {
            vec![state.to_owned()]
        };
        let is_different = |before: &ProgressView| {
            (before.state, before.paused) != (self.now.state, self.now.paused)
        };
        Draft::new(style, texts)
            .changed(self.before.is_some_and(is_different))
            .watching(self.watch(Variable::State))
    }

    /// Returns a label such as `Inflights 1/8`. `prefix` is empty or ends with a space.
    fn inflights(&self, prefix: &str) -> Draft {
        let count =
            self.number(Target::Inflights, |progress| progress.inflights.slots.len() as u64);
        let (now, limit) = (count.now, self.now.inflights.limit);
        let texts = [format!("{prefix}{now}/{limit}"), format!("{prefix}{now}")];
        Draft::new(LabelStyle::Value, texts)
            .changed(count.before.is_some())
            .inspected(self.is_inspected(Target::Inflights))
    }

    /// Returns the labels of `Match` and `Next` with their names.
    fn named_indexes(&self) -> [Draft; 2] {
        [
            self.matched().named("Match", LabelStyle::Value),
            self.next().named("Next", LabelStyle::Value),
        ]
    }

    /// Lays out the `Progress` as a block of four lines, with the `state` in a pill.
    fn block_labels(&self, layout: &Layout, state: Draft) -> Vec<LabelVm> {
        let (context, geometry) = (layout.context, layout.geometry);
        let (leader, follower) = (self.leader.id, self.now.follower);
        let heading = [
            context.fill(keys::PICTURE_PROGRESS_FOR, args![leader, follower]),
            context.fill(keys::PICTURE_PROGRESS_OF, args![leader]),
        ];
        let style = match self.now.state {
            ProgressState::Replicate => LabelStyle::SolidPill(hue(self.leader.term)),
            _ => LabelStyle::HollowPill(hue(self.leader.term)),
        };
        let pill =
            Draft { style, padding: PILL_PADDING, ..state }.at(Align::Start, geometry.name_x);
        let [first, second, third, fourth] = block_lines(layout);
        let mut labels = first.pack(&[Draft::new(LabelStyle::Caption, heading)]);
        labels.extend(second.pack(&[pill]));
        labels.extend(third.pack(&self.named_indexes()));
        labels.extend(fourth.pack(&[self.inflights("Inflights ")]));
        labels
    }

    /// Returns the labels of the `Progress`, relative to the lane's head.
    pub(super) fn labels(&self, layout: &Layout) -> Vec<LabelVm> {
        let (context, geometry) = (layout.context, layout.geometry);
        let hue = hue(self.leader.term);
        let state = self.state(context, LabelStyle::Leader(hue));
        let lines = match geometry.progress {
            ProgressLayout::Block => return self.block_labels(layout, state),
            ProgressLayout::Hidden => return Vec::new(),
            ProgressLayout::Column => geometry.text_lines(),
            ProgressLayout::UnderRole => {
                let [.., third, fourth] = geometry.text_lines::<4>();
                [third, fourth]
            }
        };
        let [first, second] = lines.map(|y| column_line(layout, y));
        let inflights = self.inflights("").at(Align::Start, second.left);
        first.align(&state, Align::Start).into_iter().chain(second.pack(&[inflights])).collect()
    }
}

/// Returns a line of the column that has the state and `Inflights`.
pub(super) fn column_line(layout: &Layout, y: i32) -> Line {
    let geometry = layout.geometry;
    let x = match geometry.progress {
        ProgressLayout::Column => geometry.name_x + geometry.name_width,
        _ => geometry.name_x,
    };
    Line { left: x - LABEL_PADDING, right: geometry.head_width, y, font: geometry.font, gap: 0 }
}

/// Explains why a leader has paused sending to a follower.
fn pause_reason(context: &DiagramContext, progress: &ProgressView) -> String {
    let key = match progress.state {
        ProgressState::Probe => keys::PICTURE_PAUSED_PROBE,
        ProgressState::Replicate if progress.inflights.full => keys::PICTURE_PAUSED_FULL,
        ProgressState::Replicate => keys::PICTURE_PAUSED_REPLICATE,
        ProgressState::Snapshot => keys::PICTURE_PAUSED_SNAPSHOT,
    };
    let (limit, index) = (progress.inflights.limit, progress.pending_snapshot);
    context.fill(key, args![limit, index])
}

/// Describes a `Progress` in full, for tooltips and screen readers.
pub(super) fn progress_text(
    context: &DiagramContext,
    leader: &NodeView,
    progress: &ProgressView,
) -> String {
    let mut text = context.fill(
        keys::PICTURE_BELIEF_TITLE,
        args![
            leader = leader.id,
            follower = progress.follower,
            state = progress_state(progress.state),
            matched = progress.matched,
            next = progress.next
        ],
    );
    if progress.state == ProgressState::Replicate {
        let (count, limit) = (progress.inflights.slots.len(), progress.inflights.limit);
        text.push_str(&context.fill(keys::PICTURE_BELIEF_INFLIGHTS, args![count, limit]));
    }
    if progress.paused {
        let cause = pause_reason(context, progress);
        text.push_str(&context.fill(keys::PICTURE_BELIEF_PAUSED, args![cause]));
    }
    text
}
