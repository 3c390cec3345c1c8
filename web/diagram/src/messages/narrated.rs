//! The label of the narrated message, which stays beside one of its ends.

use super::{MARKER_GAP, MessageVm, Placed, style};
use crate::curve::Track;
use crate::label::{Draft, LabelStyle};
use crate::marker::MarkerVm;
use crate::style::hue;
use crate::wording::Wording;
use crate::{Layout, Rect, Size};

/// With this many nodes, the full label may cover the start of another curve at its own node.
const MAX_FEW_NODES: usize = 3;
/// The space between the full label and the line through the centre of its disc.
const LABEL_OFFSET: i32 = 8;
/// The space on each side of a label on one line.
const ONE_LINE_PADDING: i32 = 12;

/// Returns the fullest label of the narrated message that fits above or under the line of its disc
/// without covering another row or curve.
pub(super) fn full_label(layout: &Layout, narrated: &Placed, all: &[Placed]) -> Option<MessageVm> {
    let (transit, row) = (&narrated.transit, narrated.label_row());
    let (gutter, lane) = (narrated.link.track(Size::default()).area, layout.frames[row].lane);
    // The ruler has nothing above the gutter, if the pane has a table.
    let has_free_ruler = row == 0 && layout.geometry.table().is_some();
    let top = if has_free_ruler { MARKER_GAP - layout.geometry.ruler_height } else { lane.top };
    let disc = layout.disc(row).y;
    let is_curve_below = narrated.rows.0.max(narrated.rows.1) > row;
    let places = |marker: MarkerVm| {
        let Size { width, height } = marker.size;
        let (above, under) = (disc - LABEL_OFFSET - height, disc + LABEL_OFFSET);
        let ys = if is_curve_below { [above, under] } else { [under, above] };
        let area = move |y: i32| {
            let y = y.min(lane.bottom() - height).max(top);
            Rect { x: gutter.right() - width, y, width, height }
        };
        ys.map(|y| (marker.clone(), area(y)))
    };
    let others = all.iter().filter(|it| it.rows != narrated.rows && !it.is_heartbeat());
    let is_clear = |area: Rect, spares_own: bool| {
        let is_spared = |it: &Placed| spares_own && (it.rows.0 == row || it.rows.1 == row);
        area.bottom() <= lane.bottom()
            && others.clone().all(|it| is_spared(it) || !it.link.curve.crosses(area))
    };
    let labels = Wording::new(layout, transit).full(gutter.width);
    let mut candidates = labels.into_iter().flat_map(places);
    let is_few = layout.rows.nodes.len() <= MAX_FEW_NODES;
    let clear = candidates.clone().find(|(_, area)| is_clear(*area, false));
    let (marker, area) = clear.or_else(|| candidates.find(|it| is_few && is_clear(it.1, true)))?;
    let track = Track { area, ..narrated.link.track(marker.size) };
    Some(MessageVm {
        schedule: None,
        progress: 0.0,
        is_routine: false,
        marker: Some(marker),
        ..MessageVm::small(layout.context, transit, track)
    })
}

/// Returns the label of a message on one line, and the row whose lane shows it.
pub(super) fn one_line_label(layout: &Layout, placed: &Placed) -> (usize, Draft) {
    let message = placed.transit.message;
    let style = LabelStyle::Message(style(layout.context, message), hue(message.term));
    let draft = Draft::new(style, Wording::new(layout, &placed.transit).one_line());
    (placed.label_row(), Draft { padding: ONE_LINE_PADDING, ..draft })
}
