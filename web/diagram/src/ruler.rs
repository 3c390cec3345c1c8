//! The ruler above the lanes: the indexes, and the headings of the other columns.

use super::bands::MarkerLayout;
use super::carets::{are_numbered, caret_names};
use super::columns::{Columns, LEFT_MARGIN};
use super::label::{Align, Draft, LABEL_PADDING, LabelStyle, LabelVm, Line};
use super::lane::fold_label;
use super::progress::column_line;
use super::{
    CellText, Extent, FoldLabelVm, HighlightVm, Layout, RulerVm, TickVm, rejection, table,
};
use crate::context::DiagramContext;
use crate::context::Hover;
use crate::style::{hue, text_width};
use cluster::view::NodeView;
use i18n::{args, keys};
use raft_core::Index;

/// The minimum space between two indexes.
const TICK_SPACING: i32 = 3;

/// Builds the ruler. If the columns are too narrow for their indexes, only every n-th is labelled.
pub(super) fn ruler(layout: &Layout) -> RulerVm {
    let (context, columns) = (layout.context, layout.columns);
    let highlighted = highlighted_index(context);
    let label_width =
        text_width(&columns.last_covered_index().to_string(), layout.geometry.font) + TICK_SPACING;
    let stride = ((label_width + columns.column_width - 1) / columns.column_width).max(1) as Index;
    // The highlighted index replaces the labels that it would touch.
    let is_labelled = |index: &Index| match highlighted {
        Some(highlighted) if highlighted.abs_diff(*index) < stride => highlighted == *index,
        _ => index.is_multiple_of(stride),
    };
    let ticks = columns.expanded().flat_map(|span| span.first..=span.last).filter(is_labelled);
    let ticks = ticks.filter(|index| layout.has_slot(*index));
    let ticks = ticks.map(|index| TickVm {
        x: columns.centre(index),
        text: index.to_string(),
        highlighted: highlighted == Some(index),
    });
    let folds = columns.folded().map(|span| {
        let (first, last) = (span.first, span.last);
        FoldLabelVm {
            extent: columns.extent(first, last),
            range: first..=last,
            action_label: context.fill(keys::PICTURE_LOGS_EXPAND, args![first, last]),
            text: fold_label(first, last, span.width - (label_width - columns.column_width).max(0)),
        }
    });
    RulerVm {
        headings: headings(layout),
        ticks: ticks.collect(),
        folds: folds.collect(),
        highlighted_column: highlighted_column(context, columns),
        highlights: context
            .highlights
            .columns
            .iter()
            .filter(|(index, _)| columns.shows(*index))
            .map(|&(index, kind)| HighlightVm { extent: columns.column(index), kind })
            .collect(),
    }
}

/// Returns the hovered index, or else the index that a rejection compared in this step.
fn highlighted_index(context: &DiagramContext) -> Option<Index> {
    match context.hovered {
        Some(Hover::Cell { index, .. }) => Some(index),
        _ => rejection::compared_index(context),
    }
}

/// Returns the column that is highlighted in all lanes.
pub(super) fn highlighted_column(context: &DiagramContext, columns: &Columns) -> Option<Extent> {
    highlighted_index(context)
        .filter(|index| columns.shows(*index))
        .map(|index| columns.column(index))
}

/// Returns the headings, relative to the left edge of the pane.
fn headings(layout: &Layout) -> Vec<LabelVm> {
    let (context, geometry) = (layout.context, layout.geometry);
    let (y, font) = (geometry.ruler_line(0), geometry.font);
    let mut headings = layout.side.headings(layout, y);
    if are_numbered(layout) {
        headings.extend(progress_headings(layout));
        headings.extend(key_above_indexes(layout));
        headings.extend(table::headings(layout));
    } else if !layout.side.replaces_logs {
        let caption = |key| Draft::new(LabelStyle::Caption, [context.text(key)]);
        let mut drafts =
            vec![caption(keys::PICTURE_LOGS_INDEX).at(Align::End, geometry.head_width)];
        if geometry.text == CellText::TermOnly {
            drafts.push(caption(keys::PICTURE_LOGS_NO_COMMANDS).at(Align::Start, LABEL_PADDING));
        }
        headings
            .extend(Line { left: 0, right: geometry.head_width, y, font, gap: 0 }.pack(&drafts));
    }
    headings
}

/// Returns the leader, if a lane has its `Progress`.
fn leader_with_followers<'m>(layout: &Layout<'m>) -> Option<&'m NodeView> {
    let has_follower = |leader: &&NodeView| {
        let mut followers = leader.progress.iter().map(|it| it.follower);
        followers.any(|id| id != leader.id && layout.rows.row_of(id).is_some())
    };
    layout.leader.filter(has_follower)
}

/// Returns the two headings of the column with the state and `Inflights`.
fn progress_headings(layout: &Layout) -> Vec<LabelVm> {
    let Some(leader) = leader_with_followers(layout) else {
        return Vec::new();
    };
    let owner = layout.context.fill(keys::PICTURE_PROGRESS_OF, args![leader = leader.id]);
    let [first, second] = [1, 0].map(|at| column_line(layout, layout.geometry.ruler_line(at)));
    // The first line is above the indexes, so it can be wider than the column.
    let first = Line { right: first.right + LEFT_MARGIN, ..first };
    let headings = [
        first.first_fitting(LabelStyle::Leader(hue(leader.term)), &[owner], Align::Start),
        second.first_fitting(LabelStyle::Caption, &["Inflights".to_owned()], Align::Start),
    ];
    headings.into_iter().flatten().collect()
}

/// Names the carets, and says what the cells show if that is not their commands.
fn key_above_indexes(layout: &Layout) -> Option<LabelVm> {
    let (context, geometry) = (layout.context, layout.geometry);
    let [matched, next] = caret_names(context);
    let carets = leader_with_followers(layout).map(|_| format!("▼ {matched}  ▽ {next}"));
    let terms =
        (geometry.text == CellText::TermOnly).then(|| context.text(keys::PICTURE_LOGS_NO_COMMANDS));
    let parts = Vec::from_iter(carets.into_iter().chain(terms));
    let texts = Vec::from_iter((1..=parts.len()).rev().map(|count| parts[..count].join(" · ")));
    // The tall ruler of a narrow table has a line that no evidence shares.
    let (line, right) = match geometry.markers {
        MarkerLayout::NarrowTable => {
            (2, geometry.log_width + geometry.table_width - table::HEADING_WIDTH)
        }
        _ => (1, layout.line(0, 0).right),
    };
    let (left, right) = (geometry.head_width + LEFT_MARGIN, geometry.head_width + right);
    let y = geometry.ruler_line(line);
    Line { left, right, y, font: geometry.font, gap: 0 }.first_fitting(
        LabelStyle::Caption,
        &texts,
        Align::Start,
    )
}
