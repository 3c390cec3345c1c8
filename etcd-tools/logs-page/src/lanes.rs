//! Draws the contents of each member's lane: bars for its roles, and dotted lines for stalls. All
//! lengths are in pixels.
use crate::geometry::Geometry;
use crate::page::Page;
use bilingual::Args;
use catalogues::logs::page as templates;
use etcd_logs::{Role, Span, duration};
use std::fmt::Write;

/// The number of `term-N` color classes that terms cycle through.
const TERM_COLORS: u64 = 8;

// A leader's bar is half as tall as its lane, within these limits.
const MIN_LEADER_HEIGHT: f64 = 8.0;
const MAX_LEADER_HEIGHT: f64 = 32.0;
const FOLLOWER_HEIGHT: f64 = 4.0;
const MAX_CORNER_RADIUS: f64 = 7.0;
/// The space between two adjacent bars.
const BAR_SPACING: f64 = 1.0;
const MIN_BAR_WIDTH: f64 = 1.0;
/// A bar is drawn only if it extends this far beyond the previous one, because a log can cover a
/// year.
const MIN_BAR_ADVANCE: f64 = 2.0;

/// A leader's bar needs to be taller than this to show its term.
const TERM_LABEL_HEIGHT: f64 = 14.0;
/// The total horizontal padding that the term needs within a bar.
const TERM_LABEL_PADDING: f64 = 16.0;
const TERM_LABEL_INDENT: f64 = 11.0;
/// The distance from the center of the lane down to the baseline of the term.
const TERM_LABEL_BASELINE: f64 = 5.0;

const MIN_STALL_WIDTH: f64 = 4.0;
const STALL_LEFT_INSET: f64 = 4.0;
const STALL_RIGHT_INSET: f64 = 2.0;
/// The amount by which the label of a stall may be wider than the stall.
const STALL_LABEL_OVERHANG: f64 = 40.0;
/// A lane needs to be taller than this to show the label of a stall.
const STALL_LABEL_LANE_HEIGHT: f64 = 60.0;
/// The distance from the center of the lane down to the baseline of a stall's label.
const STALL_LABEL_BASELINE: f64 = 28.0;

/// The state of a running member, which determines how its bar looks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BarKind {
    Leader,
    /// A leader that has lost its followers but has not stepped down yet.
    StaleLeader,
    Candidate,
    Follower,
    /// A follower that knows no leader.
    NoLeader,
}

impl BarKind {
    fn css_class(self) -> &'static str {
        match self {
            Self::Leader => "logs-leader",
            Self::StaleLeader => "logs-stale-leader",
            Self::Candidate => "logs-candidate",
            Self::Follower => "logs-follower",
            Self::NoLeader => "logs-no-leader",
        }
    }

    fn height(self, leader_height: f64) -> f64 {
        match self {
            Self::Leader | Self::StaleLeader => leader_height,
            Self::Candidate => leader_height / 2.0,
            Self::Follower | Self::NoLeader => FOLLOWER_HEIGHT,
        }
    }
}

/// A part of a role span that is drawn as one rectangle. Times are in microseconds since 1970.
#[derive(Clone, Copy)]
struct Bar {
    from: i64,
    until: i64,
    kind: BarKind,
}

impl Page {
    /// Draws a member's roles over time, colored by term.
    pub(crate) fn draw_role_bars(&self, svg: &mut String, geometry: &Geometry, member: usize) {
        let y = geometry.y(self.lane(member));
        let leader_height =
            (geometry.lane_height / 2.0).clamp(MIN_LEADER_HEIGHT, MAX_LEADER_HEIGHT);
        let mut drawn_until = geometry.left - BAR_SPACING;
        for span in &self.spans[member] {
            let until = self.end_time(span.until);
            if !self.view.overlaps(span.from.0, until)
                || geometry.x(until) - drawn_until < MIN_BAR_ADVANCE
            {
                continue;
            }
            let color = span.term.checked_sub(1).map_or(0, |term| term % TERM_COLORS + 1);
            for bar in self.split_into_bars(span) {
                let (x, right) = (geometry.x(bar.from), geometry.x(bar.until));
                if right - drawn_until < MIN_BAR_ADVANCE {
                    continue;
                }
                drawn_until = right;
                let width = (right - x - BAR_SPACING).max(MIN_BAR_WIDTH);
                let height = bar.kind.height(leader_height);
                let radius = (height / 4.0).min(MAX_CORNER_RADIUS).min(width / 2.0);
                let _ = write!(
                    svg,
                    "<rect class=\"{} term-{color}\" x=\"{x:.1}\" y=\"{:.1}\" width=\"{width:.1}\" height=\"{height:.0}\" rx=\"{radius}\"/>",
                    bar.kind.css_class(),
                    y - height / 2.0,
                );
                if bar.kind == BarKind::Leader && leader_height > TERM_LABEL_HEIGHT {
                    self.draw_term_label(svg, span.term, x, width, y);
                }
            }
        }
    }

    /// Labels a leader's bar with a phrase, or with only the term number, whichever fits.
    fn draw_term_label(&self, svg: &mut String, term: u64, x: f64, width: f64, y: f64) {
        let phrase = self.format(templates::LEADER_IN_TERM, Args::new().text("term", term));
        let number = term.to_string();
        let fits = |text: &str| self.text_width(text) + TERM_LABEL_PADDING < width;
        let (label, x, anchor) = if fits(&phrase) {
            (phrase, x + TERM_LABEL_INDENT, "start")
        } else if fits(&number) {
            (number, x + width / 2.0, "middle")
        } else {
            return;
        };
        let _ = write!(
            svg,
            "<text class=\"logs-term\" x=\"{x:.1}\" y=\"{:.0}\" text-anchor=\"{anchor}\">{label}</text>",
            y + TERM_LABEL_BASELINE
        );
    }

    /// Returns the time at which the leader in `span` lost its followers, if it did.
    pub(crate) fn stale_since(&self, span: &Span) -> Option<i64> {
        // Terms start again after a restore, so a member can lead the same term twice.
        let leaders = self.lookup.leaderships(span.term).iter();
        let until = leaders
            .filter(|leadership| leadership.leader == span.member)
            .min_by_key(|leadership| leadership.from.0.abs_diff(span.from.0))?
            .until;
        until.map(|until| until.0)
    }

    /// Splits a span where a leader becomes stale, and leaves out the member's stalls.
    fn split_into_bars(&self, span: &Span) -> Vec<Bar> {
        let kind = match (span.role, span.leader) {
            (None, _) => return Vec::new(),
            (Some(Role::Leader), _) => BarKind::Leader,
            (Some(Role::Candidate | Role::PreCandidate), _) => BarKind::Candidate,
            (_, Some(_)) => BarKind::Follower,
            (_, None) => BarKind::NoLeader,
        };
        let (from, until) = (span.from.0, self.end_time(span.until));
        let stale_since = self.stale_since(span).filter(|_| kind == BarKind::Leader);
        let stale_since = stale_since.map_or(until, |time| time.max(from).min(until));
        let parts = [(from, stale_since, kind), (stale_since, until, BarKind::StaleLeader)];
        let mut bars = Vec::new();
        for (mut from, until, kind) in parts {
            for stall in self.lookup.stalls(span.member, from, until) {
                bars.push(Bar { from, until: stall.from.0, kind });
                from = stall.until.0;
            }
            bars.push(Bar { from, until, kind });
        }
        bars.retain(|bar| bar.from < bar.until);
        bars
    }

    /// Draws a dotted line for each period in which a member was stalled.
    pub(crate) fn draw_stalls(&self, svg: &mut String, geometry: &Geometry) {
        for stall in &self.analysis.silences {
            let (from, until) = (stall.from.0, stall.until.0);
            let (left, right, y) =
                (geometry.x(from), geometry.x(until), geometry.y(self.lane(stall.member)));
            if !self.view.overlaps(from, until) || right - left < MIN_STALL_WIDTH {
                continue;
            }
            let x = left + STALL_LEFT_INSET;
            let _ = write!(
                svg,
                "<path class=\"logs-stall\" d=\"M{x:.1} {y:.0}H{:.1}\"/>",
                right - STALL_RIGHT_INSET
            );
            let args = Args::new().text("duration", duration(until - from, self.view.language));
            let label = self.format(templates::STALLED_FOR, args);
            let fits = self.text_width(&label) < right - left + STALL_LABEL_OVERHANG;
            if fits && geometry.lane_height > STALL_LABEL_LANE_HEIGHT {
                let _ = write!(
                    svg,
                    "<text class=\"logs-stall-label\" x=\"{x:.1}\" y=\"{:.0}\">{label}</text>",
                    y + STALL_LABEL_BASELINE
                );
            }
        }
    }
}
