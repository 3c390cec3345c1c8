//! Draws the diagram: gaps without a leader, votes, the time axis and the cursor. `lanes.rs` draws
//! the members. All lengths are in pixels.
use crate::geometry::{BOTTOM_MARGIN, Geometry, RIGHT_MARGIN, TOP_MARGIN};
use crate::page::Page;
use catalogues::logs::page as templates;
use etcd_logs::{FindingKind, Gap, VoteOutcome, duration};
use std::fmt::Write;

/// A click this far from a gap still hits it.
const GAP_HIT_MARGIN: f64 = 4.0;
const MIN_GAP_WIDTH: f64 = 2.0;
/// A gap is drawn only if it extends this far beyond the previous one.
const MIN_GAP_ADVANCE: f64 = 3.0;
/// A gap below this width is a solid line.
const THIN_GAP_WIDTH: f64 = 4.0;
/// A gap below this width has a solid outline, because many dotted outlines are slow to draw.
const NARROW_GAP_WIDTH: f64 = 12.0;
/// A harmless gap below this width has no label.
const MIN_LABELED_GAP_WIDTH: f64 = 24.0;
const GAP_TOP: f64 = TOP_MARGIN - 10.0;
/// The amount by which a gap is taller than the lanes.
const GAP_OVERHANG: f64 = 16.0;
const GAP_LABEL_Y: f64 = TOP_MARGIN - 18.0;
const GAP_LABEL_SPACING: f64 = 8.0;
/// The distance that a gap's label may extend beyond the right end of the lanes.
const GAP_LABEL_OVERHANG: f64 = 8.0;

/// Votes between the same two members are drawn at least this far apart.
const MIN_VOTE_SPACING: f64 = 6.0;

const MIN_TICK_SPACING: f64 = 96.0;
/// The distance from the baseline of the tick labels to the bottom of the diagram.
const TICK_LABEL_BOTTOM: f64 = 12.0;
/// The distance that a tick label may extend beyond the left end of the lanes.
const TICK_LABEL_OVERHANG: f64 = 12.0;

const CURSOR_TOP: f64 = TOP_MARGIN - 14.0;
/// The distance that the cursor extends below the lanes.
const CURSOR_OVERHANG: f64 = 6.0;
const CURSOR_HANDLE_RADIUS: f64 = 6.0;

impl Page {
    /// Renders the diagram. It stays empty until its size has been measured.
    pub(crate) fn render_diagram(&self) -> String {
        let (width, height) = (self.view.width, self.view.height);
        let mut svg = format!(
            "<div class=\"logs-picture\" data-name=\"picture\"><svg width=\"{width}\" height=\"{height}\" tabindex=\"0\" role=\"slider\" \
             data-name=\"time\" aria-label=\"{}\" aria-valuemin=\"1\" aria-valuemax=\"{}\" aria-valuenow=\"{}\" aria-valuetext=\"{}\">",
            self.text(templates::DIAGRAM),
            self.listed_events.len(),
            self.view.cursor + 1,
            self.cursor_aria_text()
        );
        if width > 0.0 {
            let geometry = self.geometry();
            self.draw_gaps(&mut svg, &geometry);
            self.draw_votes(&mut svg, &geometry);
            for member in 0..self.analysis.members.len() {
                self.draw_member_labels(&mut svg, &geometry, member);
                self.draw_role_bars(&mut svg, &geometry, member);
            }
            self.draw_stalls(&mut svg, &geometry);
            self.draw_time_axis(&mut svg, &geometry);
            self.draw_cursor(&mut svg, &geometry);
        }
        svg + "</svg></div>"
    }

    /// Returns the gaps in which the whole cluster, not just one member, had no leader.
    pub(crate) fn cluster_gaps(&self) -> impl Iterator<Item = &Gap> {
        self.analysis.gaps.iter().filter(|gap| !gap.kept_out)
    }

    /// Returns the gap at a horizontal position. If there are several, returns the shortest,
    /// because it is the hardest to hit.
    pub(crate) fn gap_at(&self, x: f64) -> Option<&Gap> {
        let geometry = self.geometry();
        let hits = self.cluster_gaps().filter(|gap| {
            let (left, right) = (geometry.x(gap.from.0), geometry.x(self.end_time(gap.until)));
            (left - GAP_HIT_MARGIN..right + GAP_HIT_MARGIN).contains(&x)
        });
        hits.min_by_key(|gap| self.end_time(gap.until) - gap.from.0)
    }

    /// Draws each visible gap, and labels it with its duration if there is room.
    fn draw_gaps(&self, svg: &mut String, geometry: &Geometry) {
        let (mut next_label_x, mut drawn_until) = (geometry.left, 0.0);
        for gap in self.cluster_gaps() {
            let (from, until) = (gap.from.0, self.end_time(gap.until));
            let x = geometry.x(from);
            let width = (geometry.x(until) - x).max(MIN_GAP_WIDTH);
            if !self.view.overlaps(from, until) || x + width < drawn_until + MIN_GAP_ADVANCE {
                continue;
            }
            drawn_until = x + width;
            let is_selected = self.open_finding().is_some_and(|finding| finding.includes(gap));
            let is_shutdown = gap.cause == FindingKind::EverybodyStopped;
            let modifier = match width {
                _ if is_shutdown => " is-shutdown",
                ..THIN_GAP_WIDTH => " is-thin",
                _ if is_selected => " is-selected",
                THIN_GAP_WIDTH..NARROW_GAP_WIDTH => " is-narrow",
                _ => "",
            };
            let _ = write!(
                svg,
                "<rect class=\"logs-gap{modifier}\" x=\"{x:.1}\" y=\"{GAP_TOP:.0}\" width=\"{width:.1}\" height=\"{:.0}\" rx=\"4\"/>",
                geometry.height - TOP_MARGIN - BOTTOM_MARGIN + GAP_OVERHANG
            );
            let label = if is_shutdown {
                self.text(templates::SHUTDOWN).to_owned()
            } else if width < MIN_LABELED_GAP_WIDTH && gap.cause.is_harmless() {
                continue;
            } else {
                duration(until - from, self.view.language)
            };
            let half_width = self.text_width(&label) / 2.0;
            let center = (x + width / 2.0)
                .min(geometry.right - half_width + GAP_LABEL_OVERHANG)
                .max(geometry.left + half_width);
            if center - half_width >= next_label_x {
                next_label_x = center + half_width + GAP_LABEL_SPACING;
                let _ = write!(
                    svg,
                    "<text class=\"logs-duration\" x=\"{center:.1}\" y=\"{GAP_LABEL_Y:.0}\" text-anchor=\"middle\">{label}</text>"
                );
            }
        }
    }

    /// Draws a line from the voter to the candidate for each vote response, except for pre-votes.
    fn draw_votes(&self, svg: &mut String, geometry: &Geometry) {
        let members = self.analysis.members.len();
        let mut last_x_by_pair = vec![f64::MIN; members * members];
        for vote in self.analysis.votes.iter().filter(|vote| !vote.pre) {
            let Some((at, answer)) = vote.answer.filter(|(at, _)| self.view.overlaps(at.0, at.0))
            else {
                continue;
            };
            let x = geometry.x(at.0);
            let last_x = &mut last_x_by_pair[vote.candidate * members + vote.voter];
            if x - *last_x < MIN_VOTE_SPACING {
                continue;
            }
            *last_x = x;
            let class = match answer {
                VoteOutcome::Granted => "logs-vote",
                _ => "logs-vote is-rejected",
            };
            let (from, to) =
                (geometry.y(self.lane(vote.voter)), geometry.y(self.lane(vote.candidate)));
            let _ = write!(svg, "<path class=\"{class}\" d=\"M{x:.1} {from:.0}V{to:.0}\"/>");
        }
    }

    fn draw_time_axis(&self, svg: &mut String, geometry: &Geometry) {
        let max_ticks = ((geometry.right - geometry.left) / MIN_TICK_SPACING) as usize;
        for (time, label) in self.view.zone.ticks(self.view.from, self.view.until, max_ticks) {
            let (x, y) = (geometry.x(time), geometry.height - TICK_LABEL_BOTTOM);
            let half_width = self.text_width(&label) / 2.0;
            let fits = x + half_width <= geometry.right + RIGHT_MARGIN
                && x - half_width >= geometry.left - TICK_LABEL_OVERHANG;
            if fits {
                let _ = write!(
                    svg,
                    "<text class=\"logs-small-label\" x=\"{x:.1}\" y=\"{y:.0}\" text-anchor=\"middle\">{label}</text>"
                );
            }
        }
    }

    fn draw_cursor(&self, svg: &mut String, geometry: &Geometry) {
        let time = self.cursor_time();
        if self.view.overlaps(time, time) {
            let (x, bottom) = (geometry.x(time), geometry.height - BOTTOM_MARGIN + CURSOR_OVERHANG);
            let _ = write!(
                svg,
                "<path class=\"logs-cursor\" d=\"M{x:.1} {CURSOR_TOP:.0}V{bottom:.0}\"/>\
                 <circle class=\"logs-cursor-handle\" cx=\"{x:.1}\" cy=\"{bottom:.0}\" r=\"{CURSOR_HANDLE_RADIUS}\"/>"
            );
        }
    }
}
