//! The carets for a leader's `Match` and `Next` above a follower's log, with their labels.

use crate::bands::{MIN_LABELLED_CARET_BAND, ProgressLayout};
use crate::context::DiagramContext;
use crate::label::{Align, Draft, LabelStyle, LabelVm, Line};
use crate::progress::{ShownProgress, column_line, progress_text};
use crate::style::hue;
use crate::subject::Layer;
use crate::{Extent, HopsVm, Layout, ProgressCaretsVm};
use analysis::why::Variable;

/// Half the width of a caret.
pub(super) const CARET_REACH: i32 = 6;
/// The space on each side of a caret's number.
const NUMBER_PADDING: i32 = 1;
/// How far the number of a `Match` of 0 reaches into the head.
const HEAD_OVERLAP: i32 = 8;

/// Returns the names of the two carets in the current view.
pub(crate) fn caret_names(context: &DiagramContext) -> [&'static str; 2] {
    if context.is_etcd_view() { ["Match", "Next"] } else { ["matchIndex", "nextIndex"] }
}

/// Returns whether only the carets have the numbers of `Match` and `Next`.
pub(super) fn are_numbered(layout: &Layout) -> bool {
    matches!(layout.geometry.progress, ProgressLayout::Column | ProgressLayout::UnderRole)
}

/// Returns the line of the carets and their labels.
pub(super) fn line(layout: &Layout) -> Line {
    layout.line(layout.geometry.caret().centre().max(MIN_LABELLED_CARET_BAND / 2), 0)
}

fn caret_extent(x: i32) -> Extent {
    Extent { x: x - CARET_REACH, width: 2 * CARET_REACH }
}

impl ShownProgress<'_> {
    /// Returns whether the subject has `Match` and `Next` of this follower.
    fn is_named(&self, context: &DiagramContext) -> bool {
        let is_follower =
            |id| id != self.leader.id && DiagramContext::progress_of(self.leader, id).is_some();
        let is_subject = context.subject.is_about(self.now.follower, is_follower);
        is_subject && context.subject.layers.has(Layer::Progress)
    }

    /// Returns the values that the subject names, if neither a label nor the `carets` have the
    /// name.
    pub(super) fn named_values(
        &self,
        layout: &Layout,
        carets: Option<&ProgressCaretsVm>,
    ) -> Vec<(Draft, i32)> {
        let labels = carets.map_or(&[][..], |carets| &carets.labels);
        let mut values = Vec::new();
        for (at, number) in [self.matched(), self.next()].into_iter().enumerate() {
            let name = caret_names(layout.context)[at];
            if self.is_named(layout.context)
                && !layout.context.is_etcd_view()
                && labels.iter().all(|it| it.text != name)
            {
                let draft = number.named(name, LabelStyle::Leader(hue(self.leader.term)));
                values.push((draft, layout.columns.centre(number.now)));
            }
        }
        values
    }

    /// To stay simple, the Paper view has carets only for the selected node and for the subject.
    pub(super) fn has_carets(&self, layout: &Layout) -> bool {
        let (context, follower) = (layout.context, self.now.follower);
        let is_narrated = context.subject.nodes.contains(&follower)
            && context.evidence.repair(follower).is_some();
        let matters = context.selected == Some(follower) || is_narrated || self.is_named(context);
        !layout.geometry.is_low()
            && (context.is_etcd_view() || matters && layout.shows(Layer::Progress))
    }

    /// Returns the carets above the follower's log, except those that a hop's cross would cover.
    pub(super) fn carets(&self, layout: &Layout, hops: Option<&HopsVm>) -> ProgressCaretsVm {
        let obstacles = hops.map(HopsVm::obstacles).unwrap_or_default();
        let is_free = |x: &i32| !obstacles.iter().any(|it| it.overlaps(caret_extent(*x)));
        let place = |index| Some(layout.columns.centre(index)).filter(is_free);
        let mut carets = ProgressCaretsVm {
            hue: hue(self.leader.term),
            matched: place(self.now.matched),
            next: place(self.now.next),
            watches: [Variable::Match, Variable::Next].map(|it| self.watch(it)),
            labels: Vec::new(),
            title: progress_text(layout.context, self.leader, self.now),
        };
        if are_numbered(layout) {
            carets.labels = self.numbers(layout, &carets, hops);
        } else if layout.geometry.labels_carets() && obstacles.is_empty() {
            // Among hops, the names would run through the arcs.
            let name = |at: usize| {
                let text = caret_names(layout.context)[at].to_owned();
                Draft::new(LabelStyle::Leader(carets.hue), [text]).watching(carets.watches[at])
            };
            let labels = beside_carets(line(layout), &carets, [0, 1].map(name), None);
            carets.labels = labels.into_iter().flatten().collect();
        }
        carets
    }

    /// Returns the numbers of the carets, which have their names in a lane that is in focus.
    fn numbers(
        &self,
        layout: &Layout,
        carets: &ProgressCaretsVm,
        hops: Option<&HopsVm>,
    ) -> Vec<LabelVm> {
        let (context, geometry) = (layout.context, layout.geometry);
        let draft = |at: usize| {
            let number = [self.matched(), self.next()][at];
            let mut draft = number.bare(LabelStyle::Leader(carets.hue));
            if layout.has_words(self.now.follower) || self.is_named(context) {
                draft.texts.insert(0, format!("{} {}", caret_names(context)[at], number.now));
            }
            Draft { padding: NUMBER_PADDING, ..draft }
        };
        let mut line = Line { left: -HEAD_OVERLAP, ..line(layout) };
        if geometry.progress == ProgressLayout::Column {
            let near = self.labels(layout).into_iter().filter(|it| it.y - line.y <= line.font);
            let left = near.map(|it| it.extent.right()).fold(column_line(layout, 0).left, i32::max);
            line.left = left - geometry.head_width;
        }
        let drafts = [0, 1].map(draft);
        // A long text for one caret can take the only place of the other's number.
        let last_texts = |count: usize| {
            drafts.clone().map(|mut draft| {
                draft.texts.drain(..draft.texts.len().saturating_sub(count));
                draft
            })
        };
        let both = |count| match beside_carets(line, carets, last_texts(count), hops) {
            [Some(matched), Some(next)] => Some(vec![matched, next]),
            _ => None,
        };
        let labels = (1..=drafts[0].texts.len().max(drafts[1].texts.len())).rev().find_map(both);
        let line = Line { right: geometry.log_width, ..line };
        let centred = |label| LabelVm { align: Align::Centre, ..label };
        labels
            .unwrap_or_else(|| together(line, carets, last_texts(1)))
            .into_iter()
            .map(centred)
            .collect()
    }
}

/// Places each label beside its caret, with the longest text that covers nothing.
fn beside_carets(
    line: Line,
    carets: &ProgressCaretsVm,
    [matched, next]: [Draft; 2],
    hops: Option<&HopsVm>,
) -> [Option<LabelVm>; 2] {
    let hops = hops.filter(|it| it.has_carets);
    let mut taken = Vec::from_iter(carets.matched.into_iter().chain(carets.next).map(caret_extent));
    taken.extend(hops.iter().flat_map(|it| &it.labels).map(|label| label.extent));
    let mut place = |x: Option<i32>, draft: &Draft, sides: [Align; 2]| {
        let x = x?;
        let candidates = (0..draft.texts.len()).flat_map(|choice| {
            sides.map(|side| {
                let edge = if side == Align::Start { x + CARET_REACH } else { x - CARET_REACH };
                draft.clone().at(side, edge).place(choice, line.y, line.font)
            })
        });
        let is_free = |LabelVm { extent, .. }: &LabelVm| {
            extent.x >= line.left
                && extent.right() <= line.right
                && !taken.iter().any(|other| other.overlaps(*extent))
        };
        let label = Vec::from_iter(candidates).into_iter().find(is_free)?;
        taken.push(label.extent);
        Some(label)
    };
    // An arc arrives from the right.
    let sides =
        if hops.is_some() { [Align::End, Align::Start] } else { [Align::Start, Align::End] };
    let next = place(carets.next, &next, sides);
    [place(carets.matched, &matched, [Align::End, Align::Start]), next]
}

/// Places both numbers on one side of two carets that are too close for a number between them.
fn together(line: Line, carets: &ProgressCaretsVm, drafts: [Draft; 2]) -> Vec<LabelVm> {
    let [matched, next] = [carets.matched, carets.next].map(Option::unwrap_or_default);
    let line = Line { gap: CARET_REACH / 2, ..line };
    let before = Line { right: matched - CARET_REACH, ..line };
    let after = Line { left: next + CARET_REACH, ..line };
    let line = if before.right - before.left > after.right - after.left { before } else { after };
    line.pack(&drafts.map(|draft| draft.at(Align::Start, matched)))
}
