//! The chart of the History tab: the figures of the writes, the time to each response, and a row
//! for each node. Its axis is virtual time.

mod axis;
mod drawing;
mod faults;
mod nodes;
mod responses;
#[cfg(test)]
mod tests;

pub use axis::Axis;
pub use drawing::{DrawingVm, Form, LayerVm, TextVm};

use super::labels::Choice;
use super::share::slides::NETWORK_BELOW_TEXT;
use super::{Scene, load};
use crate::action::{Panel, View};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::screen::sizes::Size;
use diagram::Font;
use drawing::LINE;
use outline::history::measurements::{Figures, Measurements, Period, duration_text};
use std::rc::Rc;

/// The number of faults, from the latest back, that the list of periods offers.
const MAX_PERIODS: usize = 12;

/// The enlargement in a presentation, which makes the text 18 px.
const PROJECTED_ZOOM: f64 = 1.5;

/// The height of the plot of responses. The pane scrolls if the least does not fit.
const MIN_PLOT_HEIGHT: i32 = 56;
const MAX_PLOT_HEIGHT: i32 = 200;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChartVm {
    /// The periods to which the figures can be restricted.
    pub periods: Vec<Choice>,
    pub skip: Option<String>,
    pub can_compare: bool,
    pub drawing: Option<Rc<DrawingVm>>,
    /// The name and the value of each figure, for screen readers.
    pub table: Vec<(String, String)>,
    /// Says why there is no drawing.
    pub note: Option<String>,
}

pub fn chart(store: &Store) -> ChartVm {
    let (scene, pane) = (store.scene(), store.view.sizes.chart);
    let is_projected = scene.offers.lecture.is_projected;
    let zoom = if is_projected { PROJECTED_ZOOM } else { store.view.type_scale() };
    let with_note = |key| ChartVm { note: Some(scene.text(key)), ..ChartVm::default() };
    // The author of a card can decide that the chart gives nothing away.
    let is_named = store.study.lesson.as_ref().is_some_and(|it| it.named_tab() == Some(Tab::Chart));
    let content = scene.run.with_history(scene.depth, |history| {
        let measurements = &history.measurements;
        match measurements.period() {
            _ if !scene.reveals_outcomes && !is_named => with_note(keys::CHART_HIDDEN),
            None => with_note(keys::CHART_EMPTY),
            Some(whole) => {
                let figures = measurements.figures(scene.run.panels.chart_period.unwrap_or(whole));
                let size = Size::new(pane.width / zoom, pane.height / zoom);
                ChartVm {
                    periods: periods(scene, measurements),
                    can_compare: scene.offers.panels.offered.has(Panel::Compare),
                    drawing: draw(scene, measurements, figures, size).map(Rc::new),
                    table: table(scene, figures),
                    ..ChartVm::default()
                }
            }
        }
    });
    ChartVm {
        skip: load::skip_label(scene, &store.playback),
        ..content.unwrap_or_else(|| with_note(keys::HISTORY_READING))
    }
}

/// Draws the chart below the text of a slide. An export cannot wait for a long run to be read.
pub(super) fn of_slide(scene: Scene) -> Option<DrawingVm> {
    scene.run.with_whole_history(scene.depth, |history| {
        let measurements = &history.measurements;
        let period = scene.run.panels.chart_period.or(measurements.period())?;
        draw(scene, measurements, measurements.figures(period), NETWORK_BELOW_TEXT)
    })
}

fn draw(
    scene: Scene,
    measurements: &Measurements,
    figures: Figures,
    size: Size,
) -> Option<DrawingVm> {
    let whole = measurements.period()?;
    let mut drawing = DrawingVm::new(size.width as i32, whole);
    let phrases = figures.phrases(scene.locale);
    drawing.description = phrases.join(&scene.text(keys::WORD_LIST));
    let (counts, others) = phrases.split_at(3);
    for (phrases, font) in [(counts, Font::BOLD), (others, Font::PLAIN)] {
        drawing.write_flowing(phrases.iter().map(|it| (None, it.clone())), font);
    }
    let mut legend = DrawingVm::new(drawing.width, whole);
    nodes::draw_legend(scene, &mut legend, &measurements.slices);

    let fault_rows = if measurements.faults.is_empty() { 0 } else { faults::ROWS };
    let fixed = drawing.height + (fault_rows + 3) * LINE + responses::HEAD_HEIGHT + legend.height;
    let (room, count) = (size.height as i32 - fixed, nodes::count(&measurements.slices) as i32);
    let row_height = (room / 2 / count).clamp(nodes::MIN_ROW_HEIGHT, nodes::MAX_ROW_HEIGHT);
    let plot_height = (room - count * row_height).clamp(MIN_PLOT_HEIGHT, MAX_PLOT_HEIGHT);

    let node = client_node(scene, measurements);
    drawing.write_heading(scene.fill(keys::CHART_RESPONSES_FROM, args![node]));
    faults::draw_labels(scene, &mut drawing, measurements);
    let top_ms = responses::top_ms(measurements);
    let plot = responses::draw(scene, &mut drawing, measurements, top_ms, plot_height);
    drawing.write_heading(
        scene.fill(keys::CHART_UNAPPLIED, args![count = nodes::peak(&measurements.slices)]),
    );
    let rows = nodes::draw(scene, &mut drawing, &measurements.slices, row_height);
    for band in [plot, rows] {
        faults::draw_lines(&mut drawing, measurements, band);
        if let Some((from_ms, to_ms)) = scene.run.panels.chart_period {
            drawing.shade((from_ms, to_ms.min(whole.1)), band);
        }
        if scene.lab().now_ms() >= whole.0 {
            drawing.draw_time("chart__now", scene.lab().now_ms(), band);
        }
    }
    drawing.write_axis();
    nodes::draw_legend(scene, &mut drawing, &measurements.slices);
    Some(drawing)
}

/// Draws the responses of some runs below each other, on one scale.
pub(super) fn draw_compared(
    scene: Scene,
    runs: &[(String, &Measurements)],
    width: f64,
) -> Option<DrawingVm> {
    let periods = runs.iter().filter_map(|(_, it)| it.period());
    let whole = periods.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)))?;
    let top_ms = runs.iter().map(|(_, it)| responses::top_ms(it)).max()?;
    let mut drawing = DrawingVm::new(width as i32, whole);
    drawing.description = scene.text(keys::CHART_RESPONSES);
    for (name, measurements) in runs {
        drawing.write_heading(
            scene.fill(keys::WORD_LABELLED, args![name = drawing.description, text = name]),
        );
        let band = responses::draw(scene, &mut drawing, measurements, top_ms, MIN_PLOT_HEIGHT);
        faults::draw_lines(&mut drawing, measurements, band);
    }
    drawing.write_axis();
    Some(drawing)
}

/// Returns the node of the latest write up to the current step, or else of the first.
fn client_node(scene: Scene, measurements: &Measurements) -> u64 {
    let latest = measurements.writes.iter().rfind(|it| it.sent_ms <= scene.lab().now_ms());
    latest.or(measurements.writes.front()).map_or(0, |it| it.node)
}

/// Returns the name and the value of each figure.
pub(super) fn table(scene: Scene, figures: Figures) -> Vec<(String, String)> {
    let time = |ms: Option<u64>| ms.map_or_else(|| "–".to_owned(), duration_text);
    let Figures { committed, sent, .. } = figures;
    let rows = [
        (keys::CHART_COMMITTED, scene.fill(keys::CHART_PART, args![committed, sent])),
        (keys::CHART_FAILED, figures.failed.to_string()),
        (keys::CHART_WAITING, figures.waiting.to_string()),
        (keys::CHART_MEDIAN, time(figures.median_ms)),
        (keys::CHART_SLOWEST, time(figures.slowest_ms)),
        (keys::CHART_LEADER_CHANGES, figures.leader_changes.to_string()),
        (keys::CHART_GAP, duration_text(figures.longest_gap_ms)),
    ];
    rows.map(|(name, value)| (scene.text(name), value)).into()
}

fn periods(scene: Scene, measurements: &Measurements) -> Vec<Choice> {
    let chosen = scene.run.panels.chart_period;
    let choice = |label, period: Option<Period>| Choice {
        label,
        selected: period == chosen,
        action: View::ChartPeriod(period).into(),
    };
    let mut choices = vec![choice(scene.text(keys::CHART_WHOLE_RUN), None)];
    if let Some((first_ms, _)) = measurements.faults.front() {
        choices.push(choice(scene.text(keys::CHART_BEFORE_FAULTS), Some((0, *first_ms))));
    }
    let older = measurements.faults.len().saturating_sub(MAX_PERIODS);
    for (at_ms, input) in measurements.faults.iter().skip(older) {
        let args = args![fault = faults::label(scene, input), time = axis::seconds(*at_ms)];
        choices.push(choice(scene.fill(keys::CHART_SINCE, args), Some((*at_ms, u64::MAX))));
    }
    if let Some((from_ms, to_ms)) = chosen
        && choices.iter().all(|it| !it.selected)
    {
        let end_ms = measurements.period().map_or(to_ms, |(_, end_ms)| end_ms.min(to_ms));
        choices.push(choice(
            format!("{} – {}", axis::seconds(from_ms), axis::seconds(end_ms)),
            chosen,
        ));
    }
    choices
}
