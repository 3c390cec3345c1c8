//! When a finding happened, and the finding as plain text for a chat.
use crate::page::Page;
use crate::words::{self, fill};
use etcd_logs::{Explanation, Finding, Kind, Time, duration};

/// Shorter times are given as a moment, in microseconds.
const MOMENT: i64 = 100_000;

/// Occurrences that are listed.
const MAX_TIMES: usize = 3;

impl Page {
    /// `15:49:45.1–15:49:47.8 UTC, 2.7 s without a leader`, for each time that it happened.
    pub(crate) fn when(&self, finding: &Finding) -> String {
        let gaps = self.story.gaps.iter().filter(|gap| finding.includes(gap));
        let mut times: Vec<String> = gaps
            .map(|gap| self.period(gap.from, gap.until, gap.cause, !gap.kept_out))
            .collect();
        if times.is_empty() {
            times.push(self.period(finding.from, finding.until, finding.kind, false));
        }
        let more = times.len().saturating_sub(MAX_TIMES);
        times.truncate(MAX_TIMES);
        let text = times.join("; ");
        match more {
            0 => text,
            more => fill(self.text(words::AND_MORE), &[&text, &more]),
        }
    }

    fn period(&self, from: Time, until: Option<Time>, kind: Kind, leaderless: bool) -> String {
        let (from, until) = (from.0, until.map(|until| until.0));
        let zone = self.view.zone;
        let is_one_day = zone.date(self.story.start.0) == zone.date(self.story.end.0);
        let clock = |at| match is_one_day {
            true => zone.tenths(at),
            false => format!("{} {}", zone.date(at), zone.tenths(at)),
        };
        let (start, name) = (clock(from), zone.name(from));
        let Some(until) = until else {
            let start = format!("{start} {name}");
            return match kind {
                Kind::EverybodyStopped => start,
                _ => fill(self.text(words::SINCE), &[&start]),
            };
        };
        let length = duration(until - from, self.view.language);
        let length = match leaderless {
            true => fill(self.text(words::LEADERLESS_FOR), &[&length]),
            false => length,
        };
        match until - from {
            ..=0 => format!("{start} {name}"),
            1..MOMENT => format!("{start} {name}, {length}"),
            _ => format!("{start}–{} {name}, {length}", clock(until)),
        }
    }

    /// What, when, who, why, how sure, and what to do.
    pub(crate) fn report(&self, finding: &Finding, explanation: &Explanation) -> String {
        let date = self.view.zone.date(finding.from.0);
        let member = finding.member.map(|member| &self.story.members[member]);
        let lines = [
            (words::WHEN, format!("{date}, {}", self.when(finding))),
            (words::WHO, member.map_or(String::new(), |it| it.label())),
            (words::WHY, explanation.why.clone()),
            (words::SURE, explanation.sure.clone()),
            (words::REMEDY, explanation.remedy.clone()),
        ];
        let mut text = format!("etcd: {}\n", explanation.headline);
        for (name, line) in lines.iter().filter(|(_, line)| !line.is_empty()) {
            text += &format!("{}: {line}\n", self.text(*name));
        }
        text.replace("**", "")
    }
}
