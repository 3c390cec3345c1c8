//! Packs the band under a log, which holds notes about the current step. A note about an index is
//! at that index, or else it is left out.

use super::bands::ProgressLayout;
use super::geometry::EDGE_MARGIN;
use super::head::name_places;
use super::label::{Align, Draft, LabelVm, Line};
use super::{Layout, PointerVm, RemovedEntryVm};

/// The space between two labels.
const GAP: i32 = 4;
/// A pointer starts at least this far from the ends of its label.
pub(super) const POINTER_INSET: i32 = 5;
/// A note ends at most this far from its index.
pub(crate) const MAX_DISTANCE: i32 = 20;

/// A label that explains the current step.
#[derive(Clone)]
pub(super) struct Note {
    pub draft: Draft,
    /// The x coordinate of the index that the note is about.
    index_x: Option<i32>,
    has_pointer: bool,
}

impl Note {
    /// Returns a note about the whole node.
    pub(super) fn anywhere(draft: Draft) -> Self {
        Note { draft, index_x: None, has_pointer: false }
    }

    pub(super) fn at(draft: Draft, x: i32) -> Self {
        Note { draft, index_x: Some(x), has_pointer: false }
    }

    pub(super) fn pointing_at(draft: Draft, x: i32) -> Self {
        Note { has_pointer: true, ..Note::at(draft, x) }
    }

    fn is_in_place(&self, LabelVm { extent, .. }: &LabelVm) -> bool {
        let reach = extent.x - MAX_DISTANCE..=extent.right() + MAX_DISTANCE;
        self.index_x.is_none_or(|x| reach.contains(&x))
    }
}

/// What competes for the band, in the order in which it gets room.
#[derive(Default)]
pub(super) struct Notes {
    /// The label of a message that the gutter has no room for.
    pub message: Option<Draft>,
    pub notes: Vec<Note>,
    /// These take only the room that is left, so they never move a note.
    pub remarks: Vec<Note>,
}

/// The content of a lane's band of notes.
#[derive(Default)]
pub(super) struct NoteBand {
    pub labels: Vec<LabelVm>,
    pub pointers: Vec<PointerVm>,
}

impl Notes {
    /// Lays out the band next to the `stale` entries.
    pub(super) fn pack(
        self,
        layout: &Layout,
        stale: &[RemovedEntryVm],
        has_progress: bool,
    ) -> NoteBand {
        if layout.geometry.is_low() {
            return NoteBand::default();
        }
        let right = layout.right_under_log() - EDGE_MARGIN;
        let head = leftmost(layout, has_progress);
        // In a slim pane, the notes need the room under the head too.
        let left = if layout.geometry.is_slim() { head } else { 0 };
        let band = Line { left, right, ..layout.line(layout.geometry.bands.notes.centre(), GAP) };
        let (line, before_stale) = beside(band, stale);
        let start = Line { left: head, ..before_stale };
        // The message keeps its shortest text while the notes are placed, and then grows.
        let shortest = self.message.as_ref().and_then(|draft| {
            let texts = draft.texts[draft.texts.len() - 1..].to_vec();
            start.align(&Draft { texts, ..draft.clone() }, Align::Start)
        });
        let left = shortest.map_or(line.left, |it| line.left.max(it.extent.right() + GAP));
        let (notes, mut labels) = place_notes(Line { left, ..line }, self.notes);
        let pointers =
            notes.iter().zip(&labels).filter_map(|(it, label)| pointer(layout, it, label));
        let pointers = pointers.collect();
        let right = labels.iter().map(|it| it.extent.x - GAP).fold(start.right, i32::min);
        labels.extend(self.message.and_then(|it| Line { right, ..start }.align(&it, Align::Start)));
        for remark in &self.remarks {
            labels.extend(place_in_gap(line, &labels, remark));
        }
        NoteBand { labels, pointers }
    }
}

/// Returns the left edge of the band: under the role, unless the head has text there.
fn leftmost(layout: &Layout, has_progress: bool) -> i32 {
    let geometry = layout.geometry;
    let [_, term] = name_places(geometry, has_progress);
    let is_taken = match geometry.progress {
        ProgressLayout::Block => true,
        ProgressLayout::UnderRole if has_progress => {
            geometry.bands.notes.centre() - geometry.text_lines::<4>()[3] <= geometry.font + 1
        }
        _ => geometry.bands.notes.centre() - term.y <= geometry.font + 1,
    };
    let is_under_disc = geometry.bands.notes.top >= geometry.disc.y + geometry.disc_rim();
    match (is_taken, is_under_disc && geometry.is_slim()) {
        (true, _) => 0,
        (false, true) => geometry.gutter - geometry.head_width,
        (false, false) => geometry.name_x - geometry.head_width,
    }
}

/// Returns the wider side of the `stale` entries, and the side before them.
fn beside(band: Line, stale: &[RemovedEntryVm]) -> (Line, Line) {
    let Some((first, last)) = stale.first().zip(stale.last()) else {
        return (band, band);
    };
    let (before, after) =
        (Line { right: first.x, ..band }, Line { left: last.x + last.width, ..band });
    (if before.right - before.left > after.right - after.left { before } else { after }, before)
}

/// Shortens the notes, and then leaves out the last ones, until all are at their indexes.
fn place_notes(line: Line, mut notes: Vec<Note>) -> (Vec<Note>, Vec<LabelVm>) {
    // A note that cannot be at its index even alone must not displace the others.
    let alone = |note: &Note| line.pack(std::slice::from_ref(&note.draft));
    notes.retain(|note| alone(note).iter().any(|it| note.is_in_place(it)));
    loop {
        let labels = line.pack(&Vec::from_iter(notes.iter().map(|note| note.draft.clone())));
        if notes.iter().zip(&labels).all(|(note, label)| note.is_in_place(label)) {
            return (notes, labels);
        }
        let placed = notes.iter_mut().zip(&labels);
        let longer = placed.filter(|(note, label)| note.draft.texts.last() != Some(&label.text));
        match longer.max_by_key(|(_, label)| label.extent.width) {
            Some((note, _)) => drop(note.draft.texts.remove(0)),
            None => notes.truncate(labels.len() - 1),
        }
    }
}

/// Places a remark in the gap between `labels` that is closest to its preferred position.
fn place_in_gap(line: Line, labels: &[LabelVm], remark: &Note) -> Option<LabelVm> {
    let starts = labels.iter().map(|label| line.left.max(label.extent.right() + line.gap));
    let placed = starts.chain([line.left]).filter_map(|left| {
        let ends = labels
            .iter()
            .filter(|label| label.extent.right() > left)
            .map(|label| label.extent.x - line.gap);
        let right = ends.fold(line.right, i32::min);
        Line { left, right, ..line }.pack(std::slice::from_ref(&remark.draft)).pop()
    });
    let in_place = placed.filter(|label| remark.is_in_place(label));
    in_place.min_by_key(|label| (label.extent.centre() - remark.draft.x).abs())
}

/// Returns a pointer from the label of a note up to its column.
fn pointer(layout: &Layout, note: &Note, label: &LabelVm) -> Option<PointerVm> {
    let to = note.index_x.filter(|_| note.has_pointer)?;
    let from = to.min(label.extent.right() - POINTER_INSET).max(label.extent.x + POINTER_INSET);
    let tip_y = layout.geometry.bands.cells.bottom() + 2;
    Some(PointerVm { from, to, tip_y, style: label.style })
}
