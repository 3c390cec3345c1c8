//! The picture: a lane for each member over time with its roles and terms, and votes, silences and gaps.
use crate::markup::escape;
use crate::page::Page;
use crate::words::{self, fill};
use etcd_logs::{Answer, Gap, Kind, Role, Span, duration};
use std::fmt::Write;

/// Margins above and below the lanes.
const TOP: f64 = 44.0;
const BOTTOM: f64 = 40.0;

/// A click this far beside a gap still hits it, in pixels.
const NEAR: f64 = 4.0;

/// Maps times and members to positions in the picture, in pixels.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Frame {
    pub left: f64,
    right: f64,
    height: f64,
    lane: f64,
    from: i64,
    until: i64,
}

impl Frame {
    fn x(&self, at: i64) -> f64 {
        let share = (at - self.from) as f64 / (self.until - self.from) as f64;
        self.left + share.clamp(0.0, 1.0) * (self.right - self.left)
    }

    /// The time at a position.
    pub fn at(&self, x: f64) -> i64 {
        let share = (x - self.left) / (self.right - self.left).max(1.0);
        self.from + (share * (self.until - self.from) as f64) as i64
    }

    fn y(&self, member: usize) -> f64 {
        TOP + (member as f64 + 0.5) * self.lane
    }
}

impl Page {
    /// The approximate width of a text in the picture.
    fn width(&self, text: &str) -> f64 {
        let letters = text.chars();
        let ems: f64 = letters
            .map(|letter| if letter > '\u{2e80}' { 1.0 } else { 0.56 })
            .sum();
        ems * self.view.letter
    }

    pub(crate) fn frame(&self) -> Frame {
        let (width, height) = self.view.size;
        let labels = self.story.members.iter().map(|member| member.label());
        let longest = labels
            .map(|label| self.width(&label) * 1.15)
            .fold(0.0, f64::max);
        let roles = self.view.letter * 6.2;
        let members = self.story.members.len().max(1) as f64;
        Frame {
            left: (longest.max(roles) + 34.0).min(width * 0.3),
            right: width - 18.0,
            height,
            lane: (height - TOP - BOTTOM) / members,
            from: self.view.from,
            until: self.view.until,
        }
    }

    pub(crate) fn lanes(&self) -> String {
        let (width, height) = self.view.size;
        let mut svg = format!(
            "<div class=\"logs-picture\" data-name=\"picture\"><svg width=\"{width}\" height=\"{height}\" tabindex=\"0\" role=\"slider\" \
             data-name=\"time\" aria-label=\"{}\" aria-valuemin=\"1\" aria-valuemax=\"{}\" aria-valuenow=\"{}\" aria-valuetext=\"{}\">",
            self.text(words::PICTURE),
            self.listed.len(),
            self.view.cursor + 1,
            self.cursor_text()
        );
        if width > 0.0 {
            let frame = self.frame();
            self.draw_gaps(&mut svg, &frame);
            self.draw_votes(&mut svg, &frame);
            for member in 0..self.story.members.len() {
                self.draw_member(&mut svg, &frame, member);
            }
            self.draw_silences(&mut svg, &frame);
            self.draw_time(&mut svg, &frame);
        }
        svg + "</svg></div>"
    }

    fn is_visible(&self, from: i64, until: i64) -> bool {
        from <= self.view.until && until >= self.view.from
    }

    /// The gap at a position; of several the shortest, which is the hardest to hit.
    pub(crate) fn gap_at(&self, x: f64) -> Option<&Gap> {
        let frame = self.frame();
        let end = |gap: &Gap| gap.until.unwrap_or(self.story.end).0;
        let gaps = self.story.gaps.iter().filter(|gap| {
            let (from, until) = (frame.x(gap.from.0), frame.x(end(gap)));
            !gap.kept_out && (from - NEAR..until + NEAR).contains(&x)
        });
        gaps.min_by_key(|gap| end(gap) - gap.from.0)
    }

    fn draw_gaps(&self, svg: &mut String, frame: &Frame) {
        let (mut next_free, mut drawn_until) = (frame.left, 0.0);
        let finding = self.view.finding.and_then(|at| self.story.findings.get(at));
        for gap in self.story.gaps.iter().filter(|gap| !gap.kept_out) {
            let (from, until) = (gap.from.0, gap.until.unwrap_or(self.story.end).0);
            if !self.is_visible(from, until) {
                continue;
            }
            let (x, width) = (frame.x(from), (frame.x(until) - frame.x(from)).max(2.0));
            if x + width < drawn_until + 3.0 {
                continue;
            }
            drawn_until = x + width;
            let is_open = finding.is_some_and(|finding| finding.includes(gap));
            let is_shutdown = gap.cause == Kind::EverybodyStopped;
            let class = match width {
                _ if is_shutdown => " is-shutdown",
                ..4.0 => " is-thin",
                _ if is_open => " is-on",
                // Dots are slow to draw, and useless where there are many.
                4.0..12.0 => " is-narrow",
                _ => "",
            };
            let _ = write!(
                svg,
                "<rect class=\"logs-gap{class}\" x=\"{x:.1}\" y=\"{:.0}\" width=\"{width:.1}\" height=\"{:.0}\" rx=\"4\"/>",
                TOP - 10.0,
                frame.height - TOP - BOTTOM + 16.0
            );
            if width < 24.0 && gap.cause.is_harmless() && !is_shutdown {
                continue;
            }
            let text = match is_shutdown {
                true => self.text(words::SHUTDOWN).to_owned(),
                false => duration(until - from, self.view.language),
            };
            let half = self.width(&text) / 2.0;
            let middle = (x + width / 2.0)
                .min(frame.right - half + 8.0)
                .max(frame.left + half);
            if middle - half >= next_free {
                next_free = middle + half + 8.0;
                let _ = write!(
                    svg,
                    "<text class=\"logs-strong\" x=\"{middle:.1}\" y=\"{:.0}\" text-anchor=\"middle\">{text}</text>",
                    TOP - 18.0
                );
            }
        }
    }

    fn draw_votes(&self, svg: &mut String, frame: &Frame) {
        let members = self.story.members.len();
        let mut last = vec![f64::MIN; members * members];
        for vote in self.story.votes.iter().filter(|vote| !vote.pre) {
            let Some((at, answer)) = vote.answer.filter(|(at, _)| self.is_visible(at.0, at.0))
            else {
                continue;
            };
            let x = frame.x(at.0);
            let drawn = &mut last[vote.candidate * members + vote.voter];
            if x - *drawn < 6.0 {
                continue;
            }
            *drawn = x;
            let class = match answer {
                Answer::Granted => "logs-vote",
                _ => "logs-vote is-refused",
            };
            let (from, to) = (frame.y(vote.voter), frame.y(vote.candidate));
            let _ = write!(
                svg,
                "<path class=\"{class}\" d=\"M{x:.1} {from:.0}V{to:.0}\"/>"
            );
        }
    }

    fn draw_member(&self, svg: &mut String, frame: &Frame, member: usize) {
        let details = &self.story.members[member];
        let (y, label) = (frame.y(member), details.label());
        let room = ((frame.left - 28.0) / self.view.letter / 0.64) as usize;
        let shortened: String = match label.chars().count() > room {
            true => label
                .chars()
                .take(room.saturating_sub(1))
                .chain(['…'])
                .collect(),
            false => label.clone(),
        };
        let _ = write!(
            svg,
            "<text class=\"logs-member\" x=\"20\" y=\"{:.0}\"><title>{}</title>{}</text><text class=\"logs-role\" x=\"20\" y=\"{:.0}\">{}</text>",
            y + 1.0,
            escape(&label),
            escape(&shortened),
            y + 19.0,
            self.role(member)
        );
        if frame.lane > 90.0 {
            self.draw_log_end(svg, member, y + 38.0);
        }
        let max_height = (frame.lane * 0.5).clamp(8.0, 32.0);
        let mut drawn_until = frame.left - 1.0;
        for span in &self.spans[member] {
            let until = span.until.unwrap_or(self.story.end).0;
            // Of spans narrower than a pixel only some are drawn: a log may cover a year.
            if !self.is_visible(span.from.0, until) || frame.x(until) - drawn_until < 2.0 {
                continue;
            }
            for (from, until, class) in self.pieces(span, until) {
                let (x, end) = (frame.x(from), frame.x(until));
                if end - drawn_until < 2.0 {
                    continue;
                }
                drawn_until = end;
                let hue = match span.term {
                    0 => 0,
                    term => (term - 1) % 8 + 1,
                };
                let width = (end - x - 1.0).max(1.0);
                let height = match class {
                    "leads" | "believes" => max_height,
                    "stands" => max_height / 2.0,
                    _ => 4.0,
                };
                let _ = write!(
                    svg,
                    "<rect class=\"logs-{class} term-{hue}\" x=\"{x:.1}\" y=\"{:.1}\" width=\"{width:.1}\" height=\"{height:.0}\" rx=\"{}\"/>",
                    y - height / 2.0,
                    (height / 4.0).min(7.0).min(width / 2.0)
                );
                if class == "leads" && max_height > 14.0 {
                    self.name_term(svg, span.term, x, width, y);
                }
            }
        }
    }

    fn name_term(&self, svg: &mut String, term: u64, x: f64, width: f64, y: f64) {
        let term = term.to_string();
        let long = fill(self.text(words::LEADS_TERM), &[&term]);
        let fits = |text: &str| self.width(text) + 16.0 < width;
        let (text, x, anchor) = match (fits(&long), fits(&term)) {
            (true, _) => (long, x + 11.0, "start"),
            (false, true) => (term, x + width / 2.0, "middle"),
            _ => return,
        };
        let _ = write!(
            svg,
            "<text class=\"logs-term\" x=\"{x:.1}\" y=\"{:.0}\" text-anchor=\"{anchor}\">{text}</text>",
            y + 5.0
        );
    }

    /// When the leader of a span lost its followers, if it did.
    pub(crate) fn lost_at(&self, span: &Span) -> Option<i64> {
        let leaders = &self.story.leaders;
        let lead = leaders.get(leaders.partition_point(|lead| lead.term < span.term))?;
        let until = lead.until.filter(|_| lead.leader == span.member);
        until.map(|until| until.0)
    }

    /// Splits a span: silences are cut out, and a leader that lost its followers only believes that it leads.
    /// Returns the start, the end and the class of each piece.
    fn pieces(&self, span: &Span, end: i64) -> Vec<(i64, i64, &'static str)> {
        let class = match (span.role, span.leader) {
            (None, _) => return Vec::new(),
            (Some(Role::Leader), _) => "leads",
            (Some(Role::Candidate | Role::PreCandidate), _) => "stands",
            (_, Some(_)) => "follows",
            _ => "waits",
        };
        let lost = self.lost_at(span).filter(|_| class == "leads");
        let led_until = lost.map_or(end, |lost| lost.max(span.from.0).min(end));
        let mut pieces = vec![
            (span.from.0, led_until, class),
            (led_until, end, "believes"),
        ];
        for silence in &self.story.silences {
            let (from, until) = (silence.from.0, silence.until.0);
            if silence.member == span.member && from < end && until > span.from.0 {
                let parts = pieces.into_iter().flat_map(|(start, end, class)| {
                    [
                        (start, end.min(from), class),
                        (start.max(until), end, class),
                    ]
                });
                pieces = parts.filter(|(start, end, _)| start < end).collect();
            }
        }
        pieces.retain(|(from, until, _)| from < until);
        pieces
    }

    fn draw_silences(&self, svg: &mut String, frame: &Frame) {
        for silence in &self.story.silences {
            let (from, until) = (silence.from.0, silence.until.0);
            if !self.is_visible(from, until) {
                continue;
            }
            let (x, end, y) = (frame.x(from), frame.x(until), frame.y(silence.member));
            if end - x < 4.0 {
                continue;
            }
            let _ = write!(
                svg,
                "<path class=\"logs-silent\" d=\"M{:.1} {y:.0}H{:.1}\"/>",
                x + 4.0,
                end - 2.0
            );
            let text = duration(until - from, self.view.language);
            let text = fill(self.text(words::SILENT), &[&text]);
            if self.width(&text) < end - x + 40.0 && frame.lane > 60.0 {
                let _ = write!(
                    svg,
                    "<text class=\"logs-note\" x=\"{:.1}\" y=\"{:.0}\">{text}</text>",
                    x + 4.0,
                    y + 28.0
                );
            }
        }
    }

    fn draw_time(&self, svg: &mut String, frame: &Frame) {
        let max_marks = ((frame.right - frame.left) / 96.0) as usize;
        for (at, text) in self.view.zone.marks(frame.from, frame.until, max_marks) {
            let (x, y) = (frame.x(at), frame.height - 12.0);
            let half = self.width(&text) / 2.0;
            if x + half <= frame.right + 18.0 && x - half >= frame.left - 12.0 {
                let _ = write!(
                    svg,
                    "<text class=\"logs-mark\" x=\"{x:.1}\" y=\"{y:.0}\" text-anchor=\"middle\">{text}</text>"
                );
            }
        }
        let now = self.now();
        if self.is_visible(now, now) {
            let (x, bottom) = (frame.x(now), frame.height - BOTTOM + 6.0);
            let _ = write!(
                svg,
                "<path class=\"logs-cursor\" d=\"M{x:.1} {:.0}V{bottom:.0}\"/><circle class=\"logs-knob\" cx=\"{x:.1}\" cy=\"{bottom:.0}\" r=\"6\"/>",
                TOP - 14.0
            );
        }
    }
}
