//! A column for each set of voters that a decision counts, with a tick for each voter's part.
mod wording;

pub(super) use wording::{Column, describe, groups};

use super::GAP;
use super::heading::{heading_labels, joined};
use crate::label::{Align, LabelStyle, LabelVm, Line};
use crate::style::Hue;
use crate::{Extent, Layout, Point, Rect, labels};
use analysis::evidence::Tick;
use cluster::view::NodeView;
use i18n::{args, keys};
use raft_core::NodeId;

/// The least width of the columns of the first count, and of each further column.
pub(super) const MIN_FIRST_WIDTH: i32 = 44;
pub(super) const MIN_WIDTH: i32 = 46;
/// The width of a column whose captions are all whole.
pub(super) const FULL_WIDTH: i32 = 140;
/// The width before the first column that its remarks can use.
pub(super) const REMARK_LEAD: i32 = 52;
const MAX_RADIUS: i32 = 11;
/// The space around a tick, in which the joining line bends.
const PADDING: i32 = 6;

/// The counts, relative to the first lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CountsVm {
    pub columns: Vec<CountVm>,
    /// The highlights of the nodes that two majorities share.
    pub shared: Vec<Rect>,
    pub labels: Vec<LabelVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CountVm {
    pub ink: Ink,
    /// From top to bottom.
    pub voters: Vec<VoterVm>,
    /// Whether a line joins the counted voters, because they have decided.
    pub is_joined: bool,
    /// The tooltip.
    pub title: String,
}

/// The colour of a count's ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    Neutral,
    Term(Hue),
    Committed,
    /// Dashed, because nothing has happened.
    Example,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct VoterVm {
    pub node: NodeId,
    pub at: Point,
    pub radius: i32,
    pub tick: Tick,
    pub is_down: bool,
}

/// The columns that have room, and their place.
pub(super) struct Counts {
    pub columns: Vec<Column>,
    pub extent: Extent,
    /// The left edge of the first column's remarks.
    pub left: i32,
    /// Whether the columns are clear of the lines under the logs, so that a line can join ticks.
    pub spans_lanes: bool,
}

impl Counts {
    fn placed(&self) -> impl Iterator<Item = (&Column, Extent)> {
        let (x, width) = (self.extent.x, self.extent.width / self.columns.len() as i32);
        (0..).zip(&self.columns).map(move |(at, it)| (it, Extent { x: x + at * width, width }))
    }

    pub(super) fn left_of_ticks(&self) -> i32 {
        self.placed().next().map_or(self.extent.x, |(_, first)| first.centre() - MAX_RADIUS)
    }

    pub(super) fn vm(&self, layout: &Layout) -> CountsVm {
        let count = |(column, extent): (&Column, Extent)| CountVm {
            ink: column.ink,
            voters: voters(layout, column, extent),
            is_joined: column.has_decided && self.spans_lanes,
            title: describe(layout.context, column),
        };
        let mut vm = CountsVm { columns: self.placed().map(count).collect(), ..Default::default() };
        if layout.context.shows_verdicts() {
            vm.add_shared_nodes(layout);
            vm.labels.extend(self.remarks(layout, &vm.columns));
        }
        vm
    }

    /// Returns the words to the left of the ticks that need an explanation.
    fn remarks(&self, layout: &Layout, counts: &[CountVm]) -> Vec<LabelVm> {
        let (mut left, mut labels) = (self.left, Vec::new());
        for (column, count) in self.columns.iter().zip(counts) {
            let unshared = |it: &&VoterVm| !layout.context.evidence.shared.contains(&it.node);
            for voter in count.voters.iter().filter(unshared) {
                let right = voter.at.x - voter.radius - PADDING / 2;
                let line = Line { left, right, y: voter.at.y, font: layout.geometry.font, gap: 0 };
                let texts = column.remark(layout.context, voter);
                labels.extend(line.first_fitting(LabelStyle::Caption, &texts, Align::End));
            }
            left = count.voters.first().map_or(left, |it| it.at.x + it.radius + 2 * PADDING);
        }
        labels
    }

    /// Returns the headings on the ruler. Without a foot, they also have the results.
    pub(super) fn headings(&self, layout: &Layout) -> Vec<LabelVm> {
        let has_foot = has_foot(layout);
        let heading = |(column, extent): (&Column, Extent)| {
            let names = joined(&column.titles, " · ", &column.subtitles);
            let result = column.result.as_ref().filter(|_| !has_foot);
            let (two_lines, one_line) = match result {
                Some(result) => {
                    let texts = [
                        joined(&result.texts[..1], ", ", &result.details),
                        result.texts.clone(),
                        result.totals.clone(),
                    ];
                    let one_line = [joined(&names, ": ", &result.texts), names.clone()].concat();
                    ([(LabelStyle::Caption, names), (result.style, texts.concat())], one_line)
                }
                None => {
                    let subtitles = (LabelStyle::Caption, column.subtitles.clone());
                    ([(LabelStyle::Strong, column.titles.clone()), subtitles], names)
                }
            };
            heading_labels(layout, inner(extent), Align::Centre, &two_lines, &one_line)
        };
        self.placed().flat_map(heading).collect()
    }

    /// Returns the results, relative to the foot.
    pub(super) fn results(&self, layout: &Layout) -> Vec<LabelVm> {
        let (font, middle) = (layout.geometry.font, layout.geometry.foot_height / 2);
        let mut labels = Vec::new();
        for (column, extent) in self.placed().filter(|_| has_foot(layout)) {
            let Some(result) = &column.result else { continue };
            let (left, right) = (inner(extent).x, inner(extent).right());
            let line = |y| Line { left, right, y, font, gap: 0 };
            let (upper, lower) = (line(middle - font / 2 - 1), line(middle + font / 2 + 2));
            labels.extend(upper.first_fitting(result.style, &result.texts, Align::Centre));
            labels.extend(lower.first_fitting(LabelStyle::Caption, &result.details, Align::Centre));
        }
        labels
    }
}

fn has_foot(layout: &Layout) -> bool {
    layout.geometry.foot_height > 0 && layout.context.evidence.history.is_none()
}

/// Returns the part of a column that its captions can use without touching their neighbours.
fn inner(column: Extent) -> Extent {
    Extent { x: column.x + GAP / 6, width: column.width - GAP / 3 }
}

fn voters(layout: &Layout, column: &Column, extent: Extent) -> Vec<VoterVm> {
    let voter = |(row, node): (usize, &&NodeView)| {
        let &(_, tick) = column.ticks.iter().find(|(voter, _)| *voter == node.id)?;
        let frame = layout.frames[row];
        let radius = MAX_RADIUS.min(extent.width / 2 - PADDING / 2).min(frame.cells.height / 2 + 1);
        let at = Point { x: extent.centre(), y: frame.cells.centre() };
        Some(VoterVm { node: node.id, at, radius, tick, is_down: !node.up })
    };
    layout.rows.nodes.iter().enumerate().filter_map(voter).collect()
}

impl CountsVm {
    fn add_shared_nodes(&mut self, layout: &Layout) {
        for &node in &layout.context.evidence.shared {
            let voters = self.columns.iter().flat_map(|it| &it.voters);
            let ticks = Vec::from_iter(voters.filter(|it| it.node == node));
            let [first, between @ .., last] = &ticks[..] else { continue };
            let (Point { x, y }, reach) = (first.at, first.radius + PADDING);
            self.shared.push(Rect { x, y, width: last.at.x - x, height: 0 }.grown(reach));
            let text =
                layout.context.fill(keys::PICTURE_COUNT_SHARED, args![node = labels::node(node)]);
            let (left, right) = (x + reach, last.at.x - reach);
            let line = Line { left, right, y, font: layout.geometry.font, gap: 0 };
            let label = line.first_fitting(LabelStyle::Strong, &[text], Align::Centre);
            self.labels.extend(label.filter(|_| between.is_empty()));
        }
    }
}
