//! The entries that were removed from a log, struck through at their indexes and with the cause.

use crate::bands::{Band, MarkerLayout};
use crate::context::DiagramContext;
use crate::label::{Align, Draft, LabelStyle, LabelVm, Line};
use crate::lane::removed_entry;
use crate::notes::Note;
use crate::{Extent, Geometry, HopsVm, Layout, RemovedEntryVm, hops, labels};
use analysis::evidence::Removal;
use cluster::event::TruncateReason;
use cluster::view::NodeView;
use i18n::{Key, args, keys};

/// The least and the most height of the cells above a log.
const HEIGHTS: (i32, i32) = (16, 24);
/// The space between those cells and the log.
const GAP: i32 = 3;
/// The space between those cells and the top of the lane.
const TOP_MARGIN: i32 = 2;

/// Where the struck entries are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StruckPlace {
    /// In the log, because nothing has replaced them.
    InPlace,
    Above,
    /// In the band of notes, because there is no room above the log.
    Under,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StruckVm {
    pub place: StruckPlace,
    pub band: Band,
    /// There is at least one.
    pub cells: Vec<RemovedEntryVm>,
    /// Whether the first cell is a record that has reached the disk only in part.
    pub is_torn: bool,
}

impl StruckVm {
    pub(super) fn new(layout: &Layout, node: &NodeView) -> Option<Self> {
        let (context, geometry) = (layout.context, layout.geometry);
        let removal = &context.evidence.struck(node.id)?.removal;
        let first = removal.entries.first()?.index;
        let for_hops = context.evidence.repair(node.id).map_or(0, |_| hops::MIN_OWN_HEIGHT);
        let height = (geometry.cell_top - GAP - for_hops.max(TOP_MARGIN)).min(HEIGHTS.1);
        let (place, band) = if first > node.log.last {
            (StruckPlace::InPlace, geometry.bands.cells)
        } else if geometry.is_low() {
            return None;
        } else if height >= HEIGHTS.0 && !context.is_etcd_view() {
            (StruckPlace::Above, Band { top: geometry.cell_top - GAP - height, height })
        } else {
            (StruckPlace::Under, geometry.bands.notes)
        };
        let low = Geometry { cell_height: band.height, ..*geometry };
        let shown = removal.entries.iter().filter(|entry| layout.columns.shows(entry.index));
        let cells = Vec::from_iter(shown.map(|entry| removed_entry(entry, layout.columns, &low)));
        let is_torn = removal.is_torn && layout.columns.shows(first);
        (!cells.is_empty()).then_some(StruckVm { place, band, cells, is_torn })
    }

    pub(super) fn extent(&self) -> Extent {
        extent_of(&self.cells)
    }

    /// Returns the cause: as labels beside or under the cells if there is room, and else as notes.
    pub(super) fn cause(
        &self,
        layout: &Layout,
        node: &NodeView,
        hops: Option<&HopsVm>,
    ) -> (Vec<LabelVm>, Vec<Note>) {
        let context = layout.context;
        let Some(struck) = context.evidence.struck(node.id).filter(|_| context.shows_verdicts())
        else {
            return Default::default();
        };
        let texts = cause(context, &struck.removal);
        let note = |draft: Draft| Note::at(draft.clone(), draft.x);
        let (torn, others) = self.cells.split_at(usize::from(self.is_torn));
        let parts = [(torn, torn_texts(context)), (others, texts.clone())]
            .into_iter()
            .filter(|(cells, _)| !cells.is_empty());
        let parts = parts.map(|(cells, texts)| {
            Draft::new(LabelStyle::Rejection, texts).at(Align::Centre, extent_of(cells).centre())
        });
        // In the Paper view, a node that is down has no bars.
        let is_clear_under =
            !node.up && !context.is_etcd_view() && layout.geometry.markers == MarkerLayout::Inline;
        match self.place {
            StruckPlace::Above => {
                (Vec::from_iter(self.label_beside(layout, &texts, hops)), Vec::new())
            }
            StruckPlace::InPlace if is_clear_under => {
                (self.labels_under(layout, &Vec::from_iter(parts)), Vec::new())
            }
            StruckPlace::InPlace => (Vec::new(), parts.map(note).collect()),
            StruckPlace::Under => {
                let draft = Draft::new(LabelStyle::Rejection, texts);
                let (before, after) = (self.extent().x, self.extent().right());
                // The notes are on the wider side of the entries.
                let is_before = before > layout.right_under_log() - after;
                let draft = if is_before {
                    draft.at(Align::End, before)
                } else {
                    draft.at(Align::Start, after)
                };
                (Vec::new(), vec![note(draft)])
            }
        }
    }

    /// The label is on the left if the hops have a gap on the right.
    fn label_beside(
        &self,
        layout: &Layout,
        cause: &[String],
        hops: Option<&HopsVm>,
    ) -> Option<LabelVm> {
        let (extent, line) = (self.extent(), layout.line(self.band.centre(), 0));
        let Some(hops) = hops.filter(|it| it.gap.is_some()) else {
            return Line { left: extent.right(), ..line }.first_fitting(
                LabelStyle::Rejection,
                cause,
                Align::Start,
            );
        };
        let texts = [keys::PICTURE_STRUCK_OLD, keys::PICTURE_STRUCK_DELETED]
            .map(|key| layout.context.text(key));
        let right = hops.matched.unwrap_or(extent.x).min(extent.x) - GAP;
        Line { left: hops::leftmost(layout), right, ..line }.first_fitting(
            LabelStyle::Caption,
            &texts,
            Align::End,
        )
    }

    /// Puts what has happened on one line, and the reason on the next.
    fn labels_under(&self, layout: &Layout, parts: &[Draft]) -> Vec<LabelVm> {
        let font = layout.geometry.font;
        let line = |(at, style): (usize, LabelStyle)| {
            let draft = |part: &Draft| {
                let text = part.texts[0].split([':', '：']).nth(at)?.trim().to_owned();
                Some(Draft { texts: vec![text], style, ..part.clone() })
            };
            let y = self.band.bottom() + (at as i32 + 1) * (font + GAP) + GAP / 2;
            layout.line(y, 0).pack(&Vec::from_iter(parts.iter().filter_map(draft)))
        };
        [LabelStyle::Rejection, LabelStyle::Caption]
            .into_iter()
            .enumerate()
            .flat_map(line)
            .collect()
    }
}

fn extent_of(cells: &[RemovedEntryVm]) -> Extent {
    let x = cells.first().map_or(0, |first| first.x);
    Extent { x, width: cells.last().map_or(0, |last| last.x + last.width - x) }
}

pub(super) fn torn_texts(context: &DiagramContext) -> Vec<String> {
    [keys::PICTURE_STRUCK_TORN, keys::PICTURE_STRUCK_TORN_SHORT]
        .map(|key| context.text(key))
        .to_vec()
}

/// Says why entries were removed, longest text first.
pub(super) fn cause(context: &DiagramContext, removal: &Removal) -> Vec<String> {
    let texts = |keys: &[Key]| keys.iter().map(|key| context.text(*key)).collect();
    match removal.reason {
        TruncateReason::Conflict { leader, index, .. } => vec![
            context
                .fill(keys::PICTURE_STRUCK_CONFLICT, args![leader = labels::node(leader), index]),
            context.text(keys::PICTURE_STRUCK_DELETED),
        ],
        TruncateReason::Crash => texts(&[keys::PICTURE_STRUCK_UNSYNCED, keys::MARKS_LOST]),
        TruncateReason::DiskLost => texts(&[keys::PICTURE_STRUCK_DISK, keys::MARKS_LOST]),
        TruncateReason::Snapshot { .. } => {
            texts(&[keys::PICTURE_STRUCK_SNAPSHOT, keys::PICTURE_MARKER_REPLACED])
        }
        TruncateReason::Unrecorded => texts(&[keys::PICTURE_STRUCK_DELETED]),
    }
}
