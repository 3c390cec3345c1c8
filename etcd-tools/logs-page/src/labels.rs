//! Draws the labels to the left of each lane, and renders the legend. Lengths are in pixels.
use crate::geometry::{Geometry, LABEL_X};
use crate::markup::{escape, to_plain_html};
use crate::page::Page;
use bilingual::Args;
use catalogues::logs::page as templates;
use etcd_logs::{Role, Time, VoteOutcome};
use std::cmp::Ordering;
use std::fmt::Write;

// The distances from the center of a lane down to the baselines of its labels.
const NAME_BASELINE: f64 = 1.0;
const ROLE_BASELINE: f64 = 19.0;
const LOG_END_BASELINE: f64 = 38.0;

/// A lane needs to be taller than this to show the member's last log entry.
const LOG_END_LANE_HEIGHT: f64 = 90.0;

/// The horizontal space left of the lanes that a member's name cannot use.
const NAME_PADDING: f64 = 28.0;

/// The average width of a character in a member's name, in em.
const NAME_CHARACTER_WIDTH_EM: f64 = 0.64;

impl Page {
    /// Returns, for each member with the same name, whether its log starts before or after this
    /// member's. A member that is replaced keeps its name but gets a new id.
    fn namesakes(&self, member: usize) -> impl Iterator<Item = Ordering> {
        let members = &self.analysis.members;
        let start = |member: usize| Some(self.spans[member].first()?.from);
        let has_same_name = move |other: &usize| {
            let (own, other) = (&members[member], &members[*other]);
            own.name.is_some() && own.name == other.name && !own.foreign && !other.foreign
        };
        let others = (0..members.len()).filter(has_same_name);
        others.filter_map(move |other| Some(start(other)?.cmp(&start(member)?)))
    }

    /// Returns the name of a member's lane, which says if the member was replaced later.
    pub(crate) fn lane_label(&self, member: usize) -> String {
        let name = self.analysis.members[member].label();
        if self.namesakes(member).any(Ordering::is_gt) {
            self.format(templates::REPLACED_MEMBER, Args::new().text("name", name))
        } else {
            name
        }
    }

    /// Returns the position of a member's lane from the top. The lanes of members with the same
    /// name are adjacent, and in the order in which the members joined.
    pub(crate) fn lane(&self, member: usize) -> usize {
        let members = &self.analysis.members;
        let name = &members[member].name;
        let start = |member: usize| (self.spans[member].first().map(|span| span.from), member);
        let is_above = |other: &usize| {
            if name.is_some() && members[*other].name == *name {
                start(*other) < start(member)
            } else {
                *other < member
            }
        };
        (0..members.len()).filter(is_above).count()
    }

    /// Draws a member's name, and its role and last log entry at the cursor.
    pub(crate) fn draw_member_labels(&self, svg: &mut String, geometry: &Geometry, member: usize) {
        let (y, name) = (geometry.y(self.lane(member)), self.lane_label(member));
        let width_em = (geometry.left - NAME_PADDING) / self.view.font_size;
        let _ = write!(
            svg,
            "<text class=\"logs-member\" x=\"{LABEL_X}\" y=\"{:.0}\"><title>{}</title>{}</text>\
             <text class=\"logs-role\" x=\"{LABEL_X}\" y=\"{:.0}\">{}</text>",
            y + NAME_BASELINE,
            escape(&name),
            escape(&ellipsize(&name, (width_em / NAME_CHARACTER_WIDTH_EM) as usize)),
            y + ROLE_BASELINE,
            self.role_label(member)
        );
        if geometry.lane_height > LOG_END_LANE_HEIGHT {
            self.draw_log_end(svg, member, y + LOG_END_BASELINE);
        }
    }

    /// Returns the escaped label for a member's role at the cursor.
    fn role_label(&self, member: usize) -> String {
        let now = self.cursor_time();
        let spans = &self.spans[member];
        let span = spans[..spans.partition_point(|span| span.from.0 <= now)].last();
        let is_stalled = !self.lookup.stalls(member, now, now + 1).is_empty();
        let is_stale =
            || span.and_then(|span| self.stale_since(span)).is_some_and(|time| time <= now);
        let template = match span.map(|span| (span.role, span.leader)) {
            None if !self.analysis.members[member].has_log => templates::NO_LOG,
            _ if is_stalled => templates::STALLED,
            None if self.namesakes(member).any(Ordering::is_lt) => templates::NOT_JOINED,
            None => templates::UNKNOWN,
            Some((None, _)) => templates::NOT_RUNNING,
            Some((Some(Role::Leader), _)) if is_stale() => templates::STALE_LEADER,
            Some((Some(Role::Leader), _)) => templates::ROLE_LEADER,
            Some((Some(Role::Candidate | Role::PreCandidate), _)) => templates::ROLE_CANDIDATE,
            Some((_, Some(leader))) => {
                let args = Args::new().text("leader", self.analysis.members[leader].label());
                return to_plain_html(&self.format(templates::ROLE_FOLLOWER, args));
            }
            Some((_, None)) => templates::ROLE_NO_LEADER,
        };
        self.text(template).to_owned()
    }

    /// Draws the index of a member's last log entry at the cursor, if it is known. It is known only
    /// if there has been no leader since a line reported it, because a leader extends the log.
    fn draw_log_end(&self, svg: &mut String, member: usize, y: f64) {
        let now = self.cursor_time();
        let log_ends = &self.log_ends[member];
        let latest = log_ends[..log_ends.partition_point(|(at, _)| at.0 <= now)].last();
        let is_leaderless_since = |from: Time| {
            self.cluster_gaps()
                .any(|gap| gap.from <= from && gap.until.is_none_or(|until| now <= until.0))
        };
        if let Some((_, end)) = latest.filter(|(at, _)| is_leaderless_since(*at)) {
            let args = Args::new().text("index", end.index).text("term", end.term);
            let _ = write!(
                svg,
                "<text class=\"logs-small-label\" x=\"{LABEL_X}\" y=\"{y:.0}\"><title>{}</title>{}</text>",
                self.format(templates::LOG_END_TITLE, args.clone()),
                self.format(templates::LOG_END, args)
            );
        }
    }

    /// Renders the legend. It lists rejected votes only if there are any.
    pub(crate) fn render_legend(&self) -> String {
        let mut answers = self.analysis.votes.iter().filter_map(|vote| vote.answer);
        let has_rejection = answers.any(|(_, answer)| answer != VoteOutcome::Granted);
        let items = [
            Some((
                r#"<rect class="logs-leader term-0" y="3" width="24" height="10" rx="3"/>"#,
                templates::LEGEND_LEADER,
            )),
            Some((
                r#"<rect class="logs-stale-leader term-0" x="1" y="3" width="22" height="10" rx="3"/>"#,
                templates::STALE_LEADER,
            )),
            Some((
                r#"<rect class="logs-follower term-0" y="6" width="24" height="4" rx="2"/>"#,
                templates::LEGEND_FOLLOWER,
            )),
            Some((
                r#"<rect class="logs-candidate term-0" x="1" y="3" width="22" height="10" rx="3"/>"#,
                templates::LEGEND_CANDIDATE,
            )),
            Some((r#"<path class="logs-vote" d="M12 1V15"/>"#, templates::LEGEND_VOTE)),
            has_rejection.then_some((
                r#"<path class="logs-vote is-rejected" d="M12 1V15"/>"#,
                templates::LEGEND_REJECTED_VOTE,
            )),
            Some((r#"<path class="logs-stall" d="M2 8H24"/>"#, templates::STALLED)),
            Some((
                r#"<rect class="logs-gap" x="1" y="1" width="22" height="14" rx="4"/>"#,
                templates::LEGEND_GAP,
            )),
        ];
        let items = items.into_iter().flatten().map(|(shape, label)| {
            let label = self.text(label);
            format!(
                "<li><svg width=\"24\" height=\"16\" aria-hidden=\"true\">{shape}</svg>{label}</li>"
            )
        });
        format!(
            "<ul class=\"logs-legend\">{}<li>{}</li></ul>",
            items.collect::<String>(),
            self.text(templates::LEGEND_TERM)
        )
    }
}

/// Shortens `text` to `max_chars` characters, including an ellipsis.
fn ellipsize(text: &str, max_chars: usize) -> String {
    if text.chars().count() > max_chars {
        text.chars().take(max_chars.saturating_sub(1)).chain(['…']).collect()
    } else {
        text.to_owned()
    }
}
