//! Formats the times at which a finding occurred, and the finding as plain text to paste in a chat.
use crate::page::Page;
use bilingual::Args;
use catalogues::logs::page as templates;
use etcd_logs::{Explanation, Finding, FindingKind, Time, duration};

/// A shorter period, in microseconds, is shown without its end time.
const MIN_PERIOD_WITH_END: i64 = 100_000;

/// The most occurrences of a finding that are listed.
const MAX_OCCURRENCES: usize = 3;

/// One occurrence of a finding.
struct Period {
    from: Time,
    /// `None` if the period lasts until the logs end.
    until: Option<Time>,
    cause: FindingKind,
    /// Whether the whole cluster had no leader during the period.
    is_leaderless: bool,
}

impl Page {
    /// Lists the occurrences of a finding, each like `15:49:45.1–15:49:47.8 UTC, 2.7 s without a
    /// leader`.
    pub(crate) fn format_occurrences(&self, finding: &Finding) -> String {
        if !self.analysis.has_timestamps() {
            return String::new();
        }
        let gaps = self.analysis.gaps.iter().filter(|gap| finding.includes(gap));
        let mut periods: Vec<Period> = gaps
            .map(|gap| Period {
                from: gap.from,
                until: gap.until,
                cause: gap.cause,
                is_leaderless: !gap.kept_out,
            })
            .collect();
        if periods.is_empty() {
            periods.push(Period {
                from: finding.from,
                until: finding.until,
                cause: finding.kind,
                is_leaderless: false,
            });
        }
        let texts = periods.iter().map(|period| self.format_period(period));
        self.join_first(texts, MAX_OCCURRENCES, "; ")
    }

    /// Formats the start of a period and, depending on its length, its end and duration.
    fn format_period(&self, period: &Period) -> String {
        let zone = self.view.zone;
        let is_one_day = zone.date(self.analysis.start.0) == zone.date(self.analysis.end.0);
        let format_time = |at| {
            if is_one_day {
                zone.clock_tenths(at)
            } else {
                format!("{} {}", zone.date(at), zone.clock_tenths(at))
            }
        };
        let from = period.from.0;
        let (start, zone_name) = (format_time(from), zone.name(from));
        let Some(Time(until)) = period.until else {
            let start = format!("{start} {zone_name}");
            return match period.cause {
                FindingKind::EverybodyStopped => start,
                _ => self.format(templates::SINCE, Args::new().text("time", start)),
            };
        };
        let mut length = duration(until - from, self.view.language);
        if period.is_leaderless {
            length = self.format(templates::LEADERLESS_FOR, Args::new().text("duration", length));
        }
        match until - from {
            ..=0 => format!("{start} {zone_name}"),
            1..MIN_PERIOD_WITH_END => format!("{start} {zone_name}, {length}"),
            _ => format!("{start}–{} {zone_name}, {length}", format_time(until)),
        }
    }

    /// Returns the text that the copy button copies: the headline, time, member, cause, certainty
    /// and remedy.
    pub(crate) fn plain_text_report(&self, finding: &Finding, explanation: &Explanation) -> String {
        let date = self.view.zone.date(finding.from.0);
        let member = finding.member.map(|member| self.analysis.members[member].label());
        let rows = [
            (
                templates::WHEN,
                if self.analysis.has_timestamps() {
                    format!("{date}, {}", self.format_occurrences(finding))
                } else {
                    String::new()
                },
            ),
            (templates::WHO, member.unwrap_or_default()),
            (templates::WHY, explanation.why.clone()),
            (templates::CERTAINTY, explanation.sure.clone()),
            (templates::REMEDY, explanation.remedy.clone()),
        ];
        let mut text = format!("etcd: {}\n", explanation.headline);
        for (label, value) in rows.iter().filter(|(_, value)| !value.is_empty()) {
            text += &format!("{}: {value}\n", self.text(*label));
        }
        text.replace("**", "")
    }
}
