//! The election timers as bars on one scale: frozen at an expiry, or else running.

use super::heading::{heading_labels, joined};
use crate::context::DiagramContext;
use crate::label::{Align, LabelStyle, LabelVm, Line};
use crate::{Extent, Layout, Rect, labels};
use analysis::evidence::{Timer, Timers};
use i18n::{args, keys};
use raft_core::NodeId;

/// In less width than this, only the rings show the timers.
pub(super) const MIN_WIDTH: i32 = 76;
pub(super) const FULL_WIDTH: i32 = 280;
/// The width of a timeout such as `1900 ms` after its bar. A narrow column has it under the bar.
const LABEL_WIDTH: i32 = 62;
const MIN_WIDTH_FOR_LABEL_AFTER: i32 = 140;
const HEIGHT: i32 = 8;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimersVm {
    pub bars: Vec<TimerVm>,
    pub labels: Vec<LabelVm>,
}

/// An election timer. Its length is the node's timeout.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimerVm {
    pub node: NodeId,
    pub area: Rect,
    pub elapsed_width: i32,
    pub has_expired: bool,
}

pub(super) fn timers(layout: &Layout, timers: &Timers, extent: Extent) -> TimersVm {
    let (context, font, mut vm) = (layout.context, layout.geometry.font, TimersVm::default());
    let is_wide = extent.width >= MIN_WIDTH_FOR_LABEL_AFTER;
    let room = if is_wide { extent.width - LABEL_WIDTH } else { extent.width };
    // The scale has room for the longest possible timeout, so that no bar changes with another.
    let tick_ms = context.nodes.iter().map(|node| node.timers.tick_ms).min().unwrap_or(0);
    let timeouts = timers.timers.iter().map(|timer| timer.timeout_ms);
    let longest = timeouts.fold(2 * context.election_tick * tick_ms, u64::max).max(1);
    for timer in &timers.timers {
        let Some(row) = layout.rows.row_of(timer.node) else { continue };
        let (y, has_expired) =
            (layout.frames[row].cells.centre(), timers.expired == Some(timer.node));
        let width = (room as u64 * timer.timeout_ms / longest) as i32;
        let area = Rect { x: extent.x, y: y - HEIGHT / 2, width, height: HEIGHT };
        let elapsed_width = width * elapsed_percent(context, timers, timer) / 100;
        vm.bars.push(TimerVm { node: timer.node, area, elapsed_width, has_expired });

        let left = if is_wide { area.right() + HEIGHT / 2 } else { extent.x };
        let mut texts = vec![format!("{} ms", timer.timeout_ms)];
        texts.extend(has_expired.then(|| context.text(keys::PICTURE_TIMERS_EXPIRED)));
        let style = if has_expired { LabelStyle::Strong } else { LabelStyle::Caption };
        let lines = (i32::from(!is_wide)..).map(|line| y + line * (font + 1));
        for (text, y) in texts.into_iter().zip(lines) {
            let line = Line { left, right: extent.right(), y, font, gap: 0 };
            if y + font / 2 <= layout.frames[row].lane.bottom() {
                vm.labels.extend(line.first_fitting(style, &[text], Align::Start));
            }
        }
    }
    vm
}

fn elapsed_percent(context: &DiagramContext, timers: &Timers, timer: &Timer) -> i32 {
    let node = context.nodes.iter().find(|it| it.id == timer.node && timers.expired.is_none());
    let running = node.and_then(|node| context.election_timer_percent(node));
    running.unwrap_or((timer.elapsed_ms * 100 / timer.timeout_ms.max(1)) as i32)
}

fn titles(context: &DiagramContext, timers: &Timers) -> (Vec<String>, Vec<String>) {
    let titles = [keys::PICTURE_TIMERS, keys::PICTURE_TIMERS_SHORT].map(|key| context.text(key));
    let subtitles = match timers.expired {
        Some(node) => [keys::PICTURE_TIMERS_FROZEN, keys::PICTURE_TIMERS_FROZEN_SHORT]
            .map(|key| context.fill(key, args![node = labels::node(node)]))
            .to_vec(),
        None => vec![context.text(keys::PICTURE_TIMERS_NOW)],
    };
    (titles.to_vec(), subtitles)
}

pub(super) fn headings(layout: &Layout, timers: &Timers, extent: Extent) -> Vec<LabelVm> {
    let (titles, subtitles) = titles(layout.context, timers);
    let one_line = [joined(&titles, " ", &subtitles), titles.clone()].concat();
    let two_lines = [(LabelStyle::Strong, titles), (LabelStyle::Caption, subtitles)];
    heading_labels(layout, extent, Align::Start, &two_lines, &one_line)
}

/// Describes frozen timers. The table of nodes has the present ones.
pub(super) fn describe(context: &DiagramContext, timers: &Timers) -> Option<String> {
    let node = labels::node(timers.expired?);
    let describe = |timer: &Timer| {
        let (elapsed, timeout) = (timer.elapsed_ms, timer.timeout_ms);
        let time = context.fill(keys::PICTURE_TIMER_MS, args![elapsed, timeout]);
        format!("{} {time}", labels::node(timer.node))
    };
    let list =
        Vec::from_iter(timers.timers.iter().map(describe)).join(&context.text(keys::WORD_LIST));
    Some(context.fill(keys::SPOKEN_FROZEN_TIMERS, args![node, list]))
}
