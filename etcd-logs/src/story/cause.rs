//! Puts a finding together: its kind, its lines and the values of its sentences.
use super::Gap;
use super::history::History;
use super::processes::{Exit, Process};
use crate::event::{Event, Place};
use crate::finding::{Certainty, Finding, Kind, Value};
use crate::time::Time;

impl Finding {
    /// What these lines prove. It lasts to the end.
    pub(super) fn new(kind: Kind, from: Time, lines: Vec<Place>) -> Self {
        Self {
            kind,
            sure: Certainty::Proved,
            member: None,
            from,
            until: None,
            times: 1,
            values: Vec::new(),
            lines,
            missing: None,
            kept_out: false,
        }
    }

    pub(super) fn about(mut self, member: impl Into<Option<usize>>) -> Self {
        let member = member.into();
        self.member = member;
        self.value("member", member.map(Value::Member))
    }

    pub(super) fn sure(self, sure: Certainty) -> Self {
        Self { sure, ..self }
    }

    pub(super) fn missing(self, missing: Option<usize>) -> Self {
        Self { missing, ..self }
    }

    /// Notes that only its member is known to have had no leader.
    pub(super) fn kept_out_until(mut self, until: Option<Time>) -> Self {
        (self.kept_out, self.until) = (true, until);
        self
    }

    /// Adds a value for its sentences, if there is one.
    pub(super) fn value(mut self, name: &'static str, value: impl Into<Option<Value>>) -> Self {
        self.values.extend(value.into().map(|value| (name, value)));
        self
    }

    /// Adds how often something happened. Sentences leave out a number below two.
    pub(super) fn count(self, name: &'static str, count: u64) -> Self {
        self.value(name, (count > 1).then_some(Value::Count(count)))
    }

    fn processes<'h>(&self, history: &'h History) -> &'h [Process] {
        self.member.map_or(&[], |member| &history.processes[member])
    }

    /// Quotes its first line, if its words say why it happened. A member that ended for the same reason before starts again and again.
    pub(super) fn quote(self, history: &History) -> Self {
        let Some(quote) = self.lines.first().and_then(|line| history.quotes.get(line)) else {
            return self;
        };
        let processes = self.processes(history).iter();
        let quotes = processes.filter_map(|process| history.quotes.get(&process.line));
        let same = quotes.filter(|other| other.words == quote.words);
        let times = same.clone().count();
        let version = same
            .map(|quote| &quote.version)
            .find(|version| !version.is_empty());
        self.value("words", Value::Text(quote.words.clone()))
            .value("version", version.cloned().map(Value::Text))
            .count("ends", times as u64)
    }

    /// Counts how often a member was killed, if it starts again and again.
    pub(super) fn again(self, history: &History) -> Self {
        let processes = self.processes(history).iter();
        let killed = processes.filter(|process| process.exit == Exit::Sudden);
        match killed.count() {
            0..3 => self,
            times => self.value("ends", Value::Count(times as u64)),
        }
    }

    /// Notes that no line tells exactly when the process ended.
    pub(super) fn ended_before(self, process: &Process) -> Self {
        let gap = process.ended_before.map(|next| next.since(process.until));
        self.value("gap", gap.map(Value::Duration))
    }

    pub(super) fn gap(&self) -> Gap {
        Gap {
            from: self.from,
            until: self.until,
            cause: self.kind,
            member: self.member,
            sure: self.sure,
            lines: self.lines.clone(),
            kept_out: self.kept_out,
        }
    }
}

/// That a certificate is refused at this time, with a line that tells why; the one that refuses knows it best.
pub(super) fn refused_certificate(history: &History, from: Time, until: Time) -> Option<Finding> {
    let events = history.between(from, until).iter();
    let refusals = events.filter(|event| event.kind.refuses_certificate());
    let is_vague = |event: &&Event| {
        let quote = history.quotes.get(&event.place);
        quote.is_none_or(|quote| quote.words.contains("remote error"))
    };
    let event = refusals.min_by_key(is_vague)?;
    Some(Finding::new(Kind::Certificates, event.at, vec![event.place]).quote(history))
}

/// The lines of those events that there are.
pub(super) fn places(events: &[Option<&Event>]) -> Vec<Place> {
    events.iter().flatten().map(|event| event.place).collect()
}
