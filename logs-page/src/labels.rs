//! The labels of the picture: the role of each member at the cursor, and the legend.
use crate::markup::plain;
use crate::page::Page;
use crate::words::{self, fill};
use etcd_logs::{Answer, Role, Time};
use std::fmt::Write;

impl Page {
    /// The role of a member at the cursor.
    pub(crate) fn role(&self, member: usize) -> String {
        let now = self.now();
        let spans = &self.spans[member];
        let span = spans[..spans.partition_point(|span| span.from.0 <= now)].last();
        let is_silent = self.story.silences.iter().any(|silence| {
            silence.member == member && (silence.from.0..silence.until.0).contains(&now)
        });
        let text = match span.map(|span| (span.role, span.leader)) {
            None if !self.story.members[member].has_log => self.text(words::NO_LOG),
            _ if is_silent => self.text(words::MARK_SILENT),
            None => self.text(words::UNKNOWN),
            Some((None, _)) => self.text(words::DOWN),
            Some((Some(Role::Leader), _)) => {
                let lost = span.and_then(|span| self.lost_at(span));
                match lost.is_some_and(|lost| lost <= now) {
                    true => self.text(words::MARK_BELIEVES),
                    false => self.text(words::LEADS),
                }
            }
            Some((Some(Role::Candidate | Role::PreCandidate), _)) => self.text(words::STANDS),
            Some((_, Some(leader))) => {
                let name = self.story.members[leader].label();
                return plain(&fill(self.text(words::FOLLOWS), &[&name]));
            }
            _ => self.text(words::WAITS),
        };
        text.to_owned()
    }

    pub(crate) fn legend(&self) -> String {
        let mark = |shape: &str, words| {
            format!(
                "<li><svg width=\"24\" height=\"16\" aria-hidden=\"true\">{shape}</svg>{}</li>",
                self.text(words)
            )
        };
        let mut answers = self.story.votes.iter().filter_map(|vote| vote.answer);
        let refused = match answers.any(|(_, answer)| answer != Answer::Granted) {
            true => mark(
                "<path class=\"logs-vote is-refused\" d=\"M12 1V15\"/>",
                words::MARK_REFUSED,
            ),
            false => String::new(),
        };
        format!(
            "<ul class=\"marks-line logs-marks\">{}{}{}{}{}{refused}{}{}<li>{}</li></ul>",
            mark(
                "<rect class=\"logs-leads term-0\" y=\"3\" width=\"24\" height=\"10\" rx=\"3\"/>",
                words::MARK_LEADS
            ),
            mark(
                "<rect class=\"logs-believes term-0\" x=\"1\" y=\"3\" width=\"22\" height=\"10\" rx=\"3\"/>",
                words::MARK_BELIEVES
            ),
            mark(
                "<rect class=\"logs-follows term-0\" y=\"6\" width=\"24\" height=\"4\" rx=\"2\"/>",
                words::MARK_FOLLOWS
            ),
            mark(
                "<rect class=\"logs-stands term-0\" x=\"1\" y=\"3\" width=\"22\" height=\"10\" rx=\"3\"/>",
                words::MARK_STANDS
            ),
            mark(
                "<path class=\"logs-vote\" d=\"M12 1V15\"/>",
                words::MARK_VOTE
            ),
            mark(
                "<path class=\"logs-silent\" d=\"M2 8H24\"/>",
                words::MARK_SILENT
            ),
            mark(
                "<rect class=\"logs-gap\" x=\"1\" y=\"1\" width=\"22\" height=\"14\" rx=\"4\"/>",
                words::MARK_NOBODY
            ),
            self.text(words::MARK_TERM)
        )
    }

    /// The last log entry of a member at the cursor, if a line shows it: logs grow while there is a leader.
    pub(crate) fn draw_log_end(&self, svg: &mut String, member: usize, y: f64) {
        let ends = &self.log_ends[member];
        let count = ends.partition_point(|(at, _)| at.0 <= self.now());
        let last = count.checked_sub(1).map(|last| ends[last]);
        let is_leaderless_since = |from: Time| {
            let mut gaps = self.story.gaps.iter().filter(|gap| !gap.kept_out);
            gaps.any(|gap| gap.from <= from && gap.until.is_none_or(|until| self.now() <= until.0))
        };
        if let Some((_, end)) = last.filter(|(at, _)| is_leaderless_since(*at)) {
            let _ = write!(
                svg,
                "<text class=\"logs-mark\" x=\"20\" y=\"{y:.0}\"><title>{}</title>{}</text>",
                fill(self.text(words::LOG_END_TITLE), &[&end.index, &end.term]),
                fill(self.text(words::LOG_END), &[&end.index])
            );
        }
    }
}
