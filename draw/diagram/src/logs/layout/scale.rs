//! Chooses the scale of the lanes. It is the same on all cards of a stretch, and at all steps of
//! free play.
use super::Layout;
use super::arrangement::{Arrangement, LaneForm};
use crate::demand::Demand;
use crate::demand::index_set::Span;
use crate::demand::rules::Rules;
use crate::geometry::PaneSize;
use crate::geometry::scale::Scale;
use crate::request::Audience;
use raft_core::Index;

/// Largest first. At 117%, the smallest text is 14 px.
const SCALES: [Scale; 9] = [
    Scale(300),
    Scale(250),
    Scale(225),
    Scale(200),
    Scale(175),
    Scale(150),
    Scale(125),
    Scale(117),
    Scale::ONE,
];
/// A composition can give up nothing, so that of a larger pane gets one of these.
const REDUCED_SCALES: [Scale; 7] =
    [Scale::ONE, Scale(90), Scale(80), Scale(70), Scale(60), Scale(50), Scale(40)];
/// At this scale, the smallest text is 19 px. The Storage diagram has it on a projector.
const STORAGE_IN_ROOM: i32 = 160;
/// The Storage diagram is enlarged only to this width, which has seven entries and a side panel.
const MIN_ENLARGED_STORAGE_WIDTH: i32 = 870;
/// Cards are enlarged in steps of this many percent.
const CARD_STEP: usize = 5;
/// Up to this scale, enlarging a card may fold settled entries. Otherwise a single log that barely
/// fits would keep all cards of its stretch small.
const FOLDING_SCALE: Scale = Scale(125);
/// A slide of more full lanes than this has a smaller scale.
pub const MAX_LARGE_LANES: usize = 5;
/// A slide whose pane is at least this tall is on a large screen, and gets 1.5 times the scale.
const LARGE_SCREEN_HEIGHT: f64 = 880.0;
/// In free play, the scale is chosen for logs of these lengths and not for the actual logs. At the
/// minimum scale, the shortest must fit without folds.
const SAMPLE_LOGS: [Index; 3] = [5, 8, 12];

impl Scale {
    /// Returns the audience's minimum scale, or a smaller one if the pane would otherwise scroll or
    /// fold an unsettled entry.
    pub(crate) fn least(own: &Demand, size: PaneSize, audience: Audience) -> Self {
        if !size.is_wide() {
            return Scale::ONE;
        }
        let sample = if own.rules.is_tight { own } else { &own.with_entries(SAMPLE_LOGS[0]) };
        let (least, _) = limits(audience, own, size);
        let is_whole = |scale: &Scale| Layout::new(sample, size, *scale, None).is_whole(sample);
        let smaller = SCALES.into_iter().filter(|it| *it < least);
        let enlarged = [least].into_iter().chain(smaller).filter(|it| Scale::ONE < *it);
        let reduced = if own.composition.is_some() { &REDUCED_SCALES[..] } else { &[] };
        let has_commands = |scale: &Scale| {
            own.cells.prefer_commands
                && is_whole(scale)
                && Layout::new(sample, size, *scale, None).arrangement.cell.has_command()
        };
        let with_commands = enlarged.clone().find(has_commands);
        with_commands
            .or_else(|| enlarged.chain(reduced.iter().copied()).find(is_whole))
            .unwrap_or(Scale::ONE)
    }

    /// Starts from `Scale::least`, and returns the largest scale that changes no arrangement, side
    /// panel or fold (but see `FOLDING_SCALE`). `own` is the current picture, and `cards` are the
    /// cards of its stretch.
    pub(crate) fn choose(
        own: &Demand,
        size: PaneSize,
        audience: Audience,
        cards: &[Demand],
    ) -> Self {
        let base = Scale::least(own, size, audience);
        let (least, most) = limits(audience, own, size);
        if !size.is_wide() || base < least {
            return base;
        }
        match own.rules {
            Rules { keeps_own_size: true, .. } => Scale::ONE,
            Rules { is_storage: true, .. } if own.composition.is_none() => {
                largest_for_storage(own, size, (base, most))
            }
            Rules { is_tight: true, .. } => {
                let limited_by = |most, card| largest_for_tight(card, size, (base, most));
                cards.iter().chain([own]).fold(most, limited_by)
            }
            Rules { anchored_entries: Some(entries), .. } => {
                largest_for_tight(&own.with_entries(entries), size, (base, most))
            }
            _ => largest_for_steady(own, size, (base, most)),
        }
    }
}

fn limits(audience: Audience, own: &Demand, size: PaneSize) -> (Scale, Scale) {
    let has_few_lanes = own.full_lane_count() <= MAX_LARGE_LANES;
    let (least, most) = match (audience, size.height >= LARGE_SCREEN_HEIGHT) {
        (Audience::Desk, _) if own.is_bare() => (100, 200),
        (Audience::Desk, _) => (100, 150),
        (Audience::LargeType, _) => (117, 150),
        (Audience::Room, false) if own.rules.is_storage => (STORAGE_IN_ROOM, 200),
        (Audience::Room, false) => (if has_few_lanes { 150 } else { 117 }, 200),
        (Audience::Room, true) => (if has_few_lanes { 225 } else { 175 }, 300),
    };
    (Scale(least), Scale(most))
}

fn largest_for_steady(own: &Demand, size: PaneSize, (base, most): (Scale, Scale)) -> Scale {
    // A user who has hidden all values wants large cells more than room for a long log.
    let lengths = if own.is_bare() { &SAMPLE_LOGS[..2] } else { &SAMPLE_LOGS };
    let samples = Vec::from_iter(lengths.iter().map(|entries| own.with_entries(*entries)));
    let changes_nothing = |scale: &Scale| {
        samples.iter().all(|it| Look::new(it, size, *scale) == Look::new(it, size, base))
    };
    let mut larger = SCALES.into_iter().filter(|it| Scale(125).max(base) <= *it && *it <= most);
    larger.find(changes_nothing).unwrap_or(base)
}

fn largest_for_storage(own: &Demand, size: PaneSize, (base, most): (Scale, Scale)) -> Scale {
    let frame = |scale| Look::new(&own.with_entries(SAMPLE_LOGS[0]), size, scale).frame;
    let is_wide = |scale: &Scale| scale.undo(size.width) >= MIN_ENLARGED_STORAGE_WIDTH;
    let mut larger = SCALES.into_iter().filter(|it| base < *it && *it <= most && is_wide(it));
    larger.find(|scale| frame(*scale) == frame(base)).unwrap_or(base)
}

fn largest_for_tight(card: &Demand, size: PaneSize, (base, most): (Scale, Scale)) -> Scale {
    let mut wanted = Look::new(card, size, base);
    if base < FOLDING_SCALE && FOLDING_SCALE < most {
        wanted.folds = Look::new(card, size, FOLDING_SCALE).folds;
    }
    let changes_nothing = |scale: &Scale| {
        let look = Look::new(card, size, *scale);
        look.frame == wanted.frame && (*scale <= FOLDING_SCALE || look.folds == wanted.folds)
    };
    let mut larger = (base.0 + 1..=most.0).rev().step_by(CARD_STEP).map(Scale);
    larger.find(changes_nothing).unwrap_or(base)
}

/// The properties of a layout that a larger scale must not change.
#[derive(PartialEq)]
struct Look {
    /// The arrangement, whether the pane scrolls, the number of side panel columns, and the gap.
    frame: (Arrangement, bool, usize, i32),
    folds: Vec<Span>,
}

impl Look {
    fn new(demand: &Demand, size: PaneSize, scale: Scale) -> Self {
        let layout = Layout::new(demand, size, scale, None);
        // A fold of compacted indexes hides no entry.
        let folds = layout.columns.folds().iter().filter(|(_, last)| *last > demand.log.compacted);
        let mut arrangement = layout.arrangement;
        // A goal may lose its optional rows in return for a larger scale, so ignore them here. The
        // etcd view is excluded because one of those rows shows the Ready line.
        if demand.rules.anchored_entries.is_some() && !demand.is_etcd && !layout.is_narrow() {
            (arrangement.lane, arrangement.has_deleted_row) = (LaneForm::Low, false);
        }
        Look {
            frame: (arrangement, layout.scrolls, layout.sides, layout.gap),
            folds: folds.copied().collect(),
        }
    }
}
