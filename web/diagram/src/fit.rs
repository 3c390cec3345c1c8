//! Divides the height of the pane among the ruler, the lanes and the foot. Only a history takes
//! height from the lanes of a single step. Everything else is reserved for a whole run or lesson.

use crate::bands::{LOW_RULER, TWO_LINE_RULER};
use crate::context::DiagramContext;
use crate::geometry::{Geometry, NO_ZOOM, PaneSize, ZoomRange};
use crate::rows::Rows;
use crate::{COMPACT_LANES, head, history, room, slide};

/// The height of a ruler with two lines if the pane has a foot.
const TALL_RULER: i32 = 36;
/// The height of a foot with the results of the counts.
const FOOT_HEIGHT: i32 = 38;
/// The lanes give up height for a foot and for headroom only as long as they keep this much.
const MIN_LANE_WITH_FOOT: i32 = 70;
const MIN_LANE_WITH_HEADROOM: i32 = 50;
/// Only a cluster of more nodes has bystanders, whose lanes can give up their notes for headroom.
const MAX_FEW_LANES: usize = 5;
/// Hops still fit above struck entries with this part of their headroom.
const MIN_HEADROOM_PERCENT: i32 = 68;
/// A slide shrinks to this zoom at most to make headroom.
const MIN_SLIDE_ZOOM: i32 = 110;

/// The vertical layout of the pane.
pub(super) struct Fit {
    pub geometry: Geometry,
    /// The additional height above the log in each row.
    pub headroom: Vec<i32>,
    /// The height of the rows without headroom, if they have only their logs.
    pub low_height: Option<i32>,
    pub scrolls: bool,
}

impl Fit {
    pub(super) fn new(context: &DiagramContext, rows: &Rows, pane: PaneSize) -> Self {
        let history_height = history_height(context, rows, pane);
        let size = pane.less(history_height);
        let geometry = choose_geometry(context, rows, size);
        let scrolls = geometry.scrolls(size, rows.nodes.len());
        let mut fit =
            Fit { geometry, headroom: vec![0; rows.nodes.len()], low_height: None, scrolls };
        if context.shown_nodes.is_none() {
            let wanted = wanted_headroom(context, rows);
            let rest = fit.add_headroom(context, &wanted, size);
            let low = rest.is_none().then(|| fit.with_low_bystanders(context, &wanted, size));
            if let Some(low) = low.flatten() {
                return low;
            }
            fit.add_captions(context, rest.unwrap_or(size));
        }
        if history_height > 0 {
            fit.geometry.foot_height = history_height * 100 / fit.geometry.zoom;
        }
        fit.with_low_lanes(context, pane).unwrap_or(fit)
    }

    /// A history is the subject, so the lanes of the Paper view get lower before they scroll or a
    /// slide shrinks.
    fn with_low_lanes(&self, context: &DiagramContext, pane: PaneSize) -> Option<Self> {
        let history = context.evidence.history.as_ref().filter(|_| !context.is_etcd_view())?;
        let (count, (least, _)) = (self.headroom.len(), history::heights(context, history, pane));
        let larger = slide::legible_zooms(context.depth, pane)
            .take_while(|it| context.is_presenting && *it > self.geometry.zoom);
        let mut zooms = larger.chain(self.scrolls.then_some(NO_ZOOM));
        let geometry = zooms.find_map(|zoom| low_lanes(context, count, pane, least, zoom))?;
        Some(Fit { geometry, headroom: vec![0; count], low_height: None, scrolls: false })
    }

    /// Returns the dimensions of the lanes if they give up `height`, and the size left to them.
    fn without(
        &self,
        height: i32,
        context: &DiagramContext,
        size: PaneSize,
    ) -> Option<(Geometry, PaneSize)> {
        let Geometry { zoom, lanes, .. } = self.geometry;
        let size = size.less((height * zoom + 99) / 100);
        let geometry = Geometry::at_zoom(zoom, size, lanes, context.depth);
        (!geometry.scrolls(size, lanes)).then_some((geometry, size))
    }

    /// Returns the size that is left to the lanes, or `None` if the headroom does not fit.
    fn add_headroom(
        &mut self,
        context: &DiagramContext,
        wanted: &[i32],
        size: PaneSize,
    ) -> Option<PaneSize> {
        if wanted.iter().all(|height| *height == 0) {
            return Some(size);
        }
        let rest = self.without(wanted.iter().sum(), context, size);
        let (geometry, size) = rest.filter(|(it, _)| it.lane_height >= MIN_LANE_WITH_HEADROOM)?;
        (self.geometry, self.headroom) = (geometry, wanted.to_vec());
        Some(size)
    }

    /// Finds the headroom in the lanes that never have evidence, and on a slide in its zoom.
    fn with_low_bystanders(
        &self,
        context: &DiagramContext,
        wanted: &[i32],
        size: PaneSize,
    ) -> Option<Self> {
        let tall = wanted.iter().filter(|it| **it > 0).count() as i32;
        let low = wanted.len() as i32 - tall;
        let at_zoom = |zoom: i32| {
            let geometry = Geometry::at_zoom(
                zoom,
                PaneSize { height: 0.0, ..size },
                wanted.len(),
                context.depth,
            );
            let lanes = tall * geometry.lane_height + low * head::MIN_TWO_LINE_LANE;
            let spare = size.height as i32 * 100 / zoom - geometry.ruler_height - lanes;
            let percent = (100 * spare / wanted.iter().sum::<i32>()).min(100);
            let headroom = Vec::from_iter(wanted.iter().map(|it| it * percent / 100));
            let rest = spare - headroom.iter().sum::<i32>();
            let low_height = Some(head::MIN_TWO_LINE_LANE + rest / low.max(1));
            (percent >= MIN_HEADROOM_PERCENT).then_some(Fit {
                geometry,
                headroom,
                low_height,
                scrolls: false,
            })
        };
        let least = if context.is_presenting { MIN_SLIDE_ZOOM } else { NO_ZOOM };
        let zooms = (least..=self.geometry.zoom).rev().step_by(slide::ZOOM_STEP);
        zooms.filter(|_| low > 0 && wanted.len() > MAX_FEW_LANES).find_map(at_zoom)
    }

    /// Makes room for the headings and the results of counts, unless the lanes of the etcd view
    /// would lose a label. The Paper view moves its few labels to the band of notes.
    fn add_captions(&mut self, context: &DiagramContext, size: PaneSize) {
        if self.geometry.ruler_height >= TWO_LINE_RULER {
            return;
        }
        let labels = |it: &Geometry| (it.markers, it.progress, it.labels_carets(), it.has_timer);
        // Lower lanes can have a lower ruler.
        let own_ruler = if context.is_etcd_view() { self.geometry.ruler_height } else { LOW_RULER };
        let reserve = |ruler_height: i32, foot_height: i32| {
            let height = ruler_height - own_ruler + foot_height;
            let (geometry, _) = self.without(height, context, size)?;
            (!context.is_etcd_view() || labels(&geometry) == labels(&self.geometry))
                .then_some(Geometry { ruler_height, foot_height, ..geometry })
        };
        let may_have_foot = !context.is_etcd_view() && context.evidence.history.is_none();
        let with_foot = reserve(TALL_RULER, FOOT_HEIGHT)
            .filter(|it| may_have_foot && !it.is_slim() && it.lane_height >= MIN_LANE_WITH_FOOT);
        self.geometry = with_foot.or_else(|| reserve(TWO_LINE_RULER, 0)).unwrap_or(self.geometry);
    }
}

/// Returns the headroom that each row needs. The etcd view has its brackets in that place.
fn wanted_headroom(context: &DiagramContext, rows: &Rows) -> Vec<i32> {
    let has_place = !context.is_etcd_view() && context.evidence.history.is_none();
    let of_node =
        |id| context.lesson_plan.headroom.get(&(rows.nodes.len(), id)).filter(|_| has_place);
    rows.nodes.iter().map(|node| of_node(node.id).map_or(0, |it| it.height())).collect()
}

/// Returns the dimensions in which all lanes are as low as a history of this height needs.
fn low_lanes(
    context: &DiagramContext,
    count: usize,
    size: PaneSize,
    history: i32,
    zoom: i32,
) -> Option<Geometry> {
    let pane = Geometry::at_zoom(zoom, size.less(history * zoom / 100), count, context.depth);
    let extra = (head::ONE_LINE_WIDTH - pane.name_width).max(0);
    let pane = Geometry {
        name_width: pane.name_width + extra,
        head_width: pane.head_width + extra,
        width: pane.width - extra,
        log_width: pane.log_width - extra,
        foot_height: history,
        ..pane
    };
    let height =
        (size.height as i32 * 100 / zoom - pane.ruler_height - history) / count.max(1) as i32;
    Some(pane.low(height)).filter(|low| low.lane_height == height)
}

/// Returns the height of the history in CSS pixels, or 0 if there is none.
fn history_height(context: &DiagramContext, rows: &Rows, pane: PaneSize) -> i32 {
    let Some(history) = &context.evidence.history else {
        return 0;
    };
    let (least, wanted) = history::heights(context, history, pane);
    let geometry = choose_geometry(context, rows, pane.less(wanted));
    wanted.max(least * geometry.zoom / 100)
}

fn choose_geometry(context: &DiagramContext, rows: &Rows, size: PaneSize) -> Geometry {
    let is_compact = context.shown_nodes.is_some();
    if context.is_presenting && !is_compact {
        return slide::geometry(context, rows, size);
    }
    let lanes = if is_compact { COMPACT_LANES } else { rows.nodes.len() };
    let is_large = context.large_type || context.is_presenting;
    let zooms = if is_large { ZoomRange::LARGE_TYPE } else { ZoomRange::NORMAL };
    Geometry::new(size, lanes, context.depth, zooms, room::wanted_width(context))
}
