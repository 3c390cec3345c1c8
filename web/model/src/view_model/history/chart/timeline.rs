//! The chart in the timeline's place, with the figures of the whole run.

use super::drawing::{DrawingVm, LINE};
use super::{draw_responses, periods, responses};
use crate::action::Panel;
use crate::i18n::keys;
use crate::store::Store;
use crate::view_model::playback::timeline;
use crate::view_model::toolbar::steady_writes;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct ChartTimelineVm {
    /// The counts of the writes, and the other figures.
    pub figures: [String; 2],
    pub skip: Option<String>,
    pub can_compare: bool,
    pub drawing: Rc<DrawingVm>,
    /// The x coordinate of the current step.
    pub cursor: i32,
    /// The edges and the first step of each bad period that does not have the current step.
    other_periods: Vec<((i32, i32), usize)>,
    pub position: usize,
    pub end: usize,
    /// The slider's value as text.
    pub value: String,
}

impl ChartTimelineVm {
    /// Returns the start of the bad period at `x`. Within the current one, a click seeks as usual.
    pub fn period_start_at(&self, x: i32) -> Option<usize> {
        let mut periods = self.other_periods.iter();
        periods.find(|((left, right), _)| (*left..=*right).contains(&x)).map(|(_, start)| *start)
    }
}

/// Returns `None` while a long run is still being read.
pub fn chart_timeline(store: &Store) -> Option<ChartTimelineVm> {
    let (scene, pane, zoom) = (store.scene(), store.view.sizes.timeline, store.view.type_scale());
    let (run, now_ms) = (&scene.run.timeline, scene.lab().now_ms());
    scene.run.with_history(scene.depth, |history| {
        let measurements = &history.measurements;
        let whole = measurements.period().unwrap_or((now_ms, now_ms));
        let mut drawing = DrawingVm::new((pane.width / zoom) as i32, whole);
        let plot_height = (pane.height / zoom) as i32 - 2 * LINE - responses::HEAD_HEIGHT;
        let top_ms = responses::top_ms(measurements);
        draw_responses(scene, &mut drawing, measurements, top_ms, plot_height.max(1));
        drawing.write_axis();

        let others =
            measurements.periods.all().filter(|it| !(it.sent.0..=it.sent.1).contains(&now_ms));
        let phrases = measurements.figures(whole).phrases(scene.locale);
        ChartTimelineVm {
            figures: phrases.map(|it| it.join(&scene.text(keys::WORD_LIST))),
            skip: steady_writes::skip_label(scene, &store.playback),
            can_compare: scene.offers.panels.offered.has(Panel::Compare),
            cursor: drawing.axis.x(now_ms),
            other_periods: others.map(|it| (periods::edges(drawing.axis, it), it.start)).collect(),
            drawing: Rc::new(drawing),
            position: run.position(),
            end: run.len(),
            value: timeline::value_text(run, scene.locale),
        }
    })
}
