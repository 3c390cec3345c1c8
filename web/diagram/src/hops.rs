//! The hops of a repair above a follower's log: a cross at each rejected index, an arc to the next
//! one, and a tick at the match.

use crate::bands::Band;
use crate::carets::{self, CARET_REACH, caret_names};
use crate::context::DiagramContext;
use crate::label::{Align, Draft, LabelStyle, LabelVm, Line};
use crate::notes::Note;
use crate::struck::{StruckPlace, StruckVm};
use crate::{ArcVm, Extent, Layout};
use analysis::evidence::Repair;
use i18n::{args, keys};
use raft_core::ProbeStrategy;

/// The height in which the hops have words, if they share it with nothing else.
pub(super) const MIN_OWN_HEIGHT: i32 = 15;
/// The least and the most radius of a cross.
const RADII: (i32, i32) = (4, 7);
/// The most height of the crosses together with their arcs.
const MAX_HEIGHT: i32 = 38;
/// How much larger the font of the total is. `pictures.css` has the same number.
const TOTAL_GROWTH: i32 = 4;
/// The space between a word and a cross or a line.
const GAP: i32 = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct HopsVm {
    pub band: Band,
    pub radius: i32,
    /// The x coordinate of each rejected index, oldest first.
    pub crosses: Vec<i32>,
    pub arcs: Vec<ArcVm>,
    /// The x coordinate of the index at which the logs have matched.
    pub matched: Option<i32>,
    /// The rejected indexes that the follower lacked, and the y coordinate of their dotted line.
    pub gap: Option<(Extent, i32)>,
    /// Whether the carets are among the hops instead of under them.
    pub has_carets: bool,
    pub labels: Vec<LabelVm>,
}

impl HopsVm {
    /// Lays out the hops above the struck entries, or above the carets if there is room. Returns
    /// the total as a note if it has no room beside them.
    pub(super) fn new(
        layout: &Layout,
        repair: &Repair,
        struck: Option<&StruckVm>,
        has_carets: bool,
    ) -> (Self, Option<Note>) {
        let (geometry, columns) = (layout.geometry, layout.columns);
        let above = struck.filter(|it| it.place == StruckPlace::Above);
        let above_carets = geometry.caret().centre() - geometry.font / 2 - 1;
        let is_lifted = has_carets && above_carets >= MIN_OWN_HEIGHT && geometry.table().is_none();
        if has_carets && !is_lifted && carets::are_numbered(layout) {
            return Self::between_carets(layout, repair);
        }
        let bottom = match above {
            Some(struck) => struck.band.top,
            None if is_lifted => above_carets,
            None => geometry.bands.carets.bottom(),
        };
        let height = bottom.min(MAX_HEIGHT);
        let rejected = Vec::from_iter(repair.rejections.iter().map(|it| it.index));
        let stops = Vec::from_iter(rejected.iter().copied().chain(repair.end()));
        let arc =
            |pair: &[u64]| ArcVm { from: columns.centre(pair[0]), to: columns.centre(pair[1]) };
        let shown = rejected.iter().filter(|index| columns.shows(**index));
        let first = repair.first();
        let lacked = first.log_end.map(|last| columns.extent(last + 1, first.index));
        let mut hops = HopsVm {
            band: Band { top: bottom - height, height },
            radius: (height / 3).min(columns.column_width / 3).clamp(RADII.0, RADII.1),
            crosses: shown.map(|index| columns.centre(*index)).collect(),
            arcs: stops.windows(2).map(arc).filter(|it| it.from - it.to > RADII.1).collect(),
            matched: repair.matched.map(|index| columns.centre(index)),
            gap: lacked.zip(above.map(|it| it.band.centre())),
            has_carets: has_carets && !is_lifted,
            labels: Vec::new(),
        };
        let note =
            layout.context.shows_verdicts().then(|| hops.add_words(layout, repair)).flatten();
        (hops, note)
    }

    /// Draws only arcs, from each earlier place of the caret for `Next` to the following one.
    fn between_carets(layout: &Layout, repair: &Repair) -> (Self, Option<Note>) {
        let (context, columns) = (layout.context, layout.columns);
        let start = repair.next.map_or(repair.first().index + 1, |(from, _)| from);
        let probed = repair.rejections[1..].iter().map(|it| it.index).chain(repair.end());
        let stops = [start].into_iter().chain(probed.map(|index| index + 1));
        let stops = Vec::from_iter(stops.map(|index| columns.centre(index)));
        let arcs = stops.windows(2).map(|pair| ArcVm { from: pair[0], to: pair[1] });
        let mut hops = HopsVm {
            band: layout.geometry.bands.carets,
            radius: CARET_REACH,
            crosses: Vec::new(),
            arcs: arcs.filter(|it| it.from - it.to > RADII.1).collect(),
            matched: None,
            gap: None,
            has_carets: true,
            labels: Vec::new(),
        };
        if !layout.has_words(repair.follower) || !context.shows_verdicts() {
            return (hops, None);
        }
        let progress =
            layout.leader.and_then(|it| DiagramContext::progress_of(it, repair.follower));
        if repair.next.zip(progress).is_some_and(|((_, to), now)| to == now.next && to < start) {
            let text = context.fill(keys::PICTURE_HOPS_WAS, args![index = start]);
            let line = Line { left: stops[0] - CARET_REACH, ..carets::line(layout) };
            hops.labels.extend(line.first_fitting(LabelStyle::Rejection, &[text], Align::Start));
        }
        // Until then, the arc, the carets and the notes of the rejection say all of it.
        let has_total = repair.rejections.len() > 1 || repair.matched.is_some();
        (hops, has_total.then(|| summary(layout, repair)))
    }

    /// Returns the centre line of the crosses.
    pub fn y(&self) -> i32 {
        (self.band.bottom() - self.radius - 1).max(self.band.top + self.radius)
    }

    /// Returns the extents that the carets and their names must leave free.
    pub(super) fn obstacles(&self) -> Vec<Extent> {
        let points = self.crosses.iter().chain(&self.matched).filter(|_| self.has_carets);
        points.map(|x| Extent { x: x - self.radius, width: 2 * self.radius }).collect()
    }

    fn add_words(&mut self, layout: &Layout, repair: &Repair) -> Option<Note> {
        let (context, font) = (layout.context, layout.geometry.font);
        let has_room = !self.has_carets && self.band.height >= MIN_OWN_HEIGHT;
        let line = layout.line(self.y().min(self.band.bottom() - font / 2 - 2), 0);
        if let Some((x, index)) = self.matched.zip(repair.matched).filter(|_| has_room) {
            let keys = [keys::PICTURE_HOPS_MATCH, keys::PICTURE_HOPS_MATCH_SHORT];
            let texts = keys.map(|key| context.fill(key, args![index]));
            let line = Line { left: leftmost(layout), right: x - self.radius - GAP, ..line };
            self.labels.extend(line.first_fitting(LabelStyle::Strong, &texts, Align::End));
        }
        if let Some((extent, y)) = self.gap {
            let line = Line { left: extent.x, right: extent.right(), y, ..line };
            let texts = [context.text(keys::PICTURE_HOPS_NO_ENTRIES)];
            let label = line.first_fitting(LabelStyle::Caption, &texts, Align::Centre);
            self.labels.extend(label.map(|label| LabelVm { has_backdrop: true, ..label }));
        }
        let left = layout.columns.right(repair.first().index) + GAP;
        let (total, details) = (total(context, repair), details(context, repair));
        let summary = summary(layout, repair);
        let line = Line { left, ..line };
        // Beside the line of the struck entries, the words have two lines and the total is large.
        let line = Line { y: self.gap.map_or(line.y, |(_, y)| y), ..line };
        let upper = Line { y: line.y - font - TOTAL_GROWTH, font: font + TOTAL_GROWTH, ..line };
        let lines = [
            upper.first_fitting(LabelStyle::Total, &[total], Align::Start),
            line.first_fitting(
                LabelStyle::Caption,
                &one_line(&details.join(" · "), &[]),
                Align::Start,
            ),
        ];
        match (
            lines,
            line.first_fitting(LabelStyle::Rejection, &summary.draft.texts[..1], Align::Start),
        ) {
            ([Some(total), Some(hint)], _) if has_room && total.y >= upper.font / 2 => {
                self.labels.extend([total, hint])
            }
            (_, Some(label)) if has_room => self.labels.push(label),
            _ => return Some(summary),
        }
        None
    }
}

/// Sums up a repair in a note at its first rejected index.
fn summary(layout: &Layout, repair: &Repair) -> Note {
    let (total, details) = (total(layout.context, repair), details(layout.context, repair));
    let mut texts = one_line(&total, &details);
    // The hops already show the total, but only words name the hint and the jump.
    if details.len() > 1 {
        texts.insert(1, details.join(" · "));
    }
    texts.push(format!("{} ✗", repair.rejections.len()));
    let x = layout.columns.centre(repair.first().index);
    Note::at(Draft::new(LabelStyle::Rejection, texts).at(Align::Start, x), x)
}

/// Returns the left edge of the words above a log. With headroom they can be above the role.
pub(super) fn leftmost(layout: &Layout) -> i32 {
    let geometry = layout.geometry;
    if geometry.headroom > 0 { -geometry.name_width } else { 0 }
}

/// Returns `first` with all `details`, followed by texts with ever fewer of them.
fn one_line(first: &str, details: &[String]) -> Vec<String> {
    let text = |count| [&[first.to_owned()], &details[..count]].concat().join(" · ");
    (0..=details.len()).rev().map(text).collect()
}

fn total(context: &DiagramContext, repair: &Repair) -> String {
    context.fill(keys::PICTURE_HOPS_TOTAL, args![count = repair.rejections.len()])
}

/// Names the hint that has shortened the repair, and in the etcd view the jump of `Next`.
fn details(context: &DiagramContext, repair: &Repair) -> Vec<String> {
    let (first, mut details) = (repair.first(), Vec::new());
    let (index, term) = (first.hint.index, first.hint.term);
    details.extend(first.strategy.map(|strategy| match strategy {
        ProbeStrategy::Decrement => context.text(keys::PICTURE_HOPS_NO_HINT),
        _ if context.is_etcd_view() => format!("RejectHint {index}"),
        ProbeStrategy::LastIndex => context.fill(keys::PICTURE_HOPS_LAST_INDEX, args![index]),
        ProbeStrategy::TermHint => context.fill(keys::PICTURE_HOPS_TERM_HINT, args![index, term]),
    }));
    let jump = repair.next.filter(|_| context.is_etcd_view());
    details.extend(jump.map(|(from, to)| format!("Next {from} → {to}")));
    details
}

/// Describes a repair for screen readers.
pub(super) fn describe(context: &DiagramContext, repair: &Repair) -> Vec<String> {
    let indexes = Vec::from_iter(repair.rejections.iter().map(|it| it.index.to_string()));
    let list = indexes.join(&context.text(keys::WORD_LIST));
    let mut sentences = vec![context.fill(keys::SPOKEN_REJECTED_AT, args![list])];
    sentences.extend(repair.matched.map(|index| context.fill(keys::SPOKEN_MATCHED, args![index])));
    if context.shows_verdicts() {
        let mut words = [vec![total(context, repair)], details(context, repair)].concat();
        let [_, name] = caret_names(context);
        let jump = repair.next.filter(|_| !context.is_etcd_view());
        words.extend(jump.map(|(from, to)| format!("{name} {from} → {to}")));
        sentences.push(context.sentence(&words));
    }
    sentences
}
