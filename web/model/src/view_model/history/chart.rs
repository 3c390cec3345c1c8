//! The chart: the figures of the writes, the time to each response with the bad periods, and a row
//! for each node. Its axis is virtual time.

mod axis;
mod drawing;
mod faults;
mod nodes;
pub(crate) mod periods;
mod responses;
#[cfg(test)]
mod tests;
pub mod timeline;

pub use axis::Axis;
pub use drawing::{DrawingVm, FaultVm};

use crate::action::{Panel, View};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::screen::sizes::Size;
use crate::view_model::Scene;
use crate::view_model::labels::Choice;
use crate::view_model::share::slides::NETWORK_BELOW_TEXT;
use crate::view_model::toolbar::steady_writes;
use diagram::Font;
use drawing::{Band, LINE};
use history::Period;
use history::measurements::{Figures, Measurements, duration_text};
use std::rc::Rc;

/// The number of faults, from the latest back, that the list of periods offers.
const MAX_PERIODS: usize = 12;

/// The enlargement in a presentation, which makes the text 18 px.
const PROJECTED_ZOOM: f64 = 1.5;

/// The height of the plot of responses. The pane scrolls if the least does not fit.
const MIN_PLOT_HEIGHT: i32 = 56;
const MAX_PLOT_HEIGHT: i32 = 200;
const COMPARED_PLOT_HEIGHT: i32 = 36;

/// What a chart has below its figures.
#[derive(Clone, Copy, PartialEq)]
enum Parts {
    All,
    /// A presentation has no room for the rows of the nodes.
    Responses,
    /// The responses are in the timeline's place.
    Nodes,
}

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
    let parts = if store.screen().has_chart_as_timeline() {
        Parts::Nodes
    } else if store.screen().presents_chart() {
        Parts::Responses
    } else {
        Parts::All
    };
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
                    periods: if parts == Parts::Responses {
                        Vec::new()
                    } else {
                        period_choices(scene, measurements)
                    },
                    can_compare: parts != Parts::Nodes
                        && scene.offers.panels.offered.has(Panel::Compare),
                    drawing: draw(scene, measurements, figures, size, parts).map(Rc::new),
                    table: table(scene, figures),
                    ..ChartVm::default()
                }
            }
        }
    });
    ChartVm {
        skip: if parts == Parts::Nodes {
            None
        } else {
            steady_writes::skip_label(scene, &store.playback)
        },
        ..content.unwrap_or_else(|| with_note(keys::HISTORY_READING))
    }
}

/// Draws the chart below the text of a slide. An export cannot wait for a long run to be read.
pub(crate) fn of_slide(scene: Scene) -> Option<DrawingVm> {
    scene.run.with_whole_history(scene.depth, |history| {
        let measurements = &history.measurements;
        let period = scene.run.panels.chart_period.or(measurements.period())?;
        draw(scene, measurements, measurements.figures(period), NETWORK_BELOW_TEXT, Parts::All)
    })
}

fn draw(
    scene: Scene,
    measurements: &Measurements,
    figures: Figures,
    size: Size,
    parts: Parts,
) -> Option<DrawingVm> {
    let whole = measurements.period()?;
    let mut drawing = DrawingVm::new(size.width as i32, whole);
    let [counts, others] = figures.phrases(scene.locale);
    drawing.description = [&counts[..], &others].concat().join(&scene.text(keys::WORD_LIST));
    for (phrases, font) in [(counts, Font::BOLD), (others, Font::PLAIN)] {
        drawing.write_flowing(phrases.into_iter().map(|it| (None, it)), font);
    }
    let (slices, mut bands) = (&measurements.slices, Vec::new());
    let (row_height, plot_height) = heights(scene, &drawing, measurements, size, parts);
    if parts != Parts::Nodes {
        let node = client_node(scene, measurements);
        drawing.write_heading(scene.fill(keys::CHART_RESPONSES_FROM, args![node]));
        let top_ms = responses::top_ms(measurements);
        bands.push(draw_responses(scene, &mut drawing, measurements, top_ms, plot_height));
    }
    if parts != Parts::Responses {
        drawing
            .write_heading(scene.fill(keys::CHART_UNAPPLIED, args![count = nodes::peak(slices)]));
        let rows = nodes::draw(scene, &mut drawing, slices, row_height);
        periods::shade(&mut drawing, measurements, rows);
        drawing.extend_plot(rows);
        bands.push(rows);
    }
    for band in bands {
        if let Some((from_ms, to_ms)) = scene.run.panels.chart_period {
            let edges = (drawing.axis.x(from_ms), drawing.axis.x(to_ms.min(whole.1)) + 1);
            drawing.shade("chart__period", edges, band);
        }
        if scene.lab().now_ms() >= whole.0 {
            drawing.draw_time("chart__now", scene.lab().now_ms(), band);
        }
    }
    drawing.write_axis();
    if parts != Parts::Responses {
        nodes::draw_legend(scene, &mut drawing, slices);
    }
    Some(drawing)
}

/// Divides the room below the `figures`. Returns the height of a node's row and that of the plot.
fn heights(
    scene: Scene,
    figures: &DrawingVm,
    measurements: &Measurements,
    size: Size,
    parts: Parts,
) -> (i32, i32) {
    let mut legend = DrawingVm::new(figures.width, (0, 0));
    nodes::draw_legend(scene, &mut legend, &measurements.slices);
    let (around_rows, around_plot) = (LINE + legend.height, 2 * LINE + responses::HEAD_HEIGHT);
    let room = size.height as i32 - figures.height - LINE;
    let count = nodes::count(&measurements.slices) as i32;
    let row = |room: i32| (room / count).clamp(nodes::MIN_ROW_HEIGHT, nodes::MAX_ROW_HEIGHT);
    match parts {
        Parts::Nodes => (row(room - around_rows), 0),
        Parts::Responses => (0, (room - around_plot).clamp(LINE, MAX_PLOT_HEIGHT)),
        Parts::All => {
            let room = room - around_rows - around_plot;
            let row_height = row(room / 2);
            (row_height, (room - count * row_height).clamp(MIN_PLOT_HEIGHT, MAX_PLOT_HEIGHT))
        }
    }
}

/// Draws the plot of the responses, with the bad periods and the ticks of the faults.
fn draw_responses(
    scene: Scene,
    drawing: &mut DrawingVm,
    measurements: &Measurements,
    top_ms: u64,
    height: i32,
) -> Band {
    let labels_top = drawing.height;
    drawing.height += LINE;
    let band = responses::draw(scene, drawing, measurements, top_ms, height);
    periods::label(scene, drawing, measurements, labels_top);
    periods::shade(drawing, measurements, band);
    faults::draw(scene, drawing, measurements);
    drawing.extend_plot((labels_top, band.1));
    band
}

/// Draws the responses of some runs below each other, on one scale.
pub(crate) fn draw_compared(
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
        draw_responses(scene, &mut drawing, measurements, top_ms, COMPARED_PLOT_HEIGHT);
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
pub(crate) fn table(scene: Scene, figures: Figures) -> Vec<(String, String)> {
    let or_dash = |text: Option<String>| text.unwrap_or_else(|| "–".to_owned());
    let rows = [
        (keys::CHART_SUCCEEDED, figures.succeeded.to_string()),
        (keys::CHART_FAILED, figures.failed.to_string()),
        (keys::CHART_WAITING, figures.waiting.to_string()),
        (keys::CHART_MEDIAN, or_dash(figures.median_ms.map(duration_text))),
        (keys::CHART_BAD, or_dash(figures.bad_percent().map(|it| format!("{it}%")))),
        (keys::CHART_ELECTIONS, figures.elections.to_string()),
    ];
    rows.map(|(name, value)| (scene.text(name), value)).into()
}

fn period_choices(scene: Scene, measurements: &Measurements) -> Vec<Choice> {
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
    let mut changes = Vec::from_iter(&measurements.faults);
    changes.dedup_by_key(|(at_ms, _)| *at_ms);
    for (at_ms, input) in &changes[changes.len().saturating_sub(MAX_PERIODS)..] {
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
