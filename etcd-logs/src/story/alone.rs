//! Members that had no leader, although the others had one, or may have had one.
use super::cause::refused_certificate;
use super::history::History;
use super::processes::Exit;
use super::{Gap, Lead, Span};
use crate::event::EventKind;
use crate::finding::{Finding, Kind, Value};
use crate::time::{MS, SECOND, Time};

/// The times without a leader that no gap covers. If a gap of the same member does, its finding gets the rest as `alone`.
pub(super) fn of(
    history: &History,
    spans: &[Span],
    gaps: &[Gap],
    findings: &mut [Finding],
) -> Vec<Finding> {
    let timeout = history.election_timeout;
    let mut found = Vec::new();
    for (mut stretch, has_started) in stretches(history, spans) {
        let member = Some(stretch.member);
        let mut until = stretch.until.unwrap_or(history.end());
        // Its own line about its election may be missing.
        let is_within = |lead: &&Lead| {
            Some(lead.leader) == member && lead.from > stretch.from && lead.from < until
        };
        if let Some(lead) = history.leads.iter().rfind(is_within) {
            (until, stretch.until) = (lead.from, Some(lead.from));
        }
        let mut own = None;
        for gap in gaps
            .iter()
            .filter(|gap| !gap.kept_out || gap.member == member)
        {
            let end = gap.until.unwrap_or(history.end());
            if gap.from > until.plus(timeout) || end.plus(timeout) < stretch.from {
                continue;
            }
            if gap.member == member {
                own.get_or_insert((gap.cause, gap.from));
            }
            match gap.from <= stretch.from.plus(timeout) {
                true => stretch.from = stretch.from.max(end),
                false => until = until.min(gap.from),
            }
        }
        // Where everybody is being stopped, the last members lose their leader.
        let is_stopped = history.processes[stretch.member]
            .iter()
            .any(|process| process.exit != Exit::None && process.until == until);
        let least = match (has_started, is_stopped) {
            (true, _) => 5 * timeout + 2 * SECOND,
            (_, true) => 3 * timeout,
            _ => timeout * 4 / 5 + history.precision,
        };
        let took = until.since(stretch.from);
        if took < least {
            continue;
        }
        let mut findings = findings.iter_mut();
        match findings
            .find(|finding| finding.member == member && own == Some((finding.kind, finding.from)))
        {
            Some(finding) => finding.values.push(("alone", Value::Duration(took))),
            None => {
                let end = (stretch.until.is_some() || until < history.end()).then_some(until);
                found.extend(cause(history, spans, &stretch, end));
            }
        }
    }
    found
}

/// The times in which a running member knew no leader, and whether its process had just started.
fn stretches(history: &History, spans: &[Span]) -> Vec<(Span, bool)> {
    let mut all: Vec<(Span, bool)> = Vec::new();
    let is_alone = |span: &Span| span.role.is_some() && span.leader.is_none();
    for member in history.own_members() {
        let mut before: Option<&Span> = None;
        for span in spans.iter().filter(|span| span.member == member) {
            match before {
                _ if !is_alone(span) => {}
                Some(before) if is_alone(before) => {
                    if let Some((last, _)) = all.last_mut() {
                        last.until = span.until;
                    }
                }
                _ => all.push((span.clone(), false)),
            }
            before = Some(span);
        }
    }
    for (stretch, has_started) in &mut all {
        let (from, until) = (stretch.from, stretch.until.unwrap_or(history.end()));
        *has_started = history.processes[stretch.member]
            .iter()
            .any(|process| process.from == Some(from));
        let mut events = history.events_of(stretch.member, from.plus(-10 * MS), until);
        // It waited for an election timeout before it stood for election, or gave up leading.
        let loss = events.find(|event| match &event.kind {
            EventKind::ElectionStarted { .. } => !*has_started,
            EventKind::LeaderChanged {
                leader: None | Some(0),
                previous,
                ..
            } => previous.is_some(),
            kind => *kind == EventKind::SteppedDown,
        });
        if let Some(loss) = loss {
            let is_wait = !matches!(loss.kind, EventKind::LeaderChanged { .. }) || *has_started;
            let waited = if is_wait { history.election_timeout } else { 0 };
            stretch.from = loss.at.plus(-waited);
            *has_started = false;
        }
    }
    all
}

fn cause(history: &History, spans: &[Span], stretch: &Span, end: Option<Time>) -> Option<Finding> {
    let until = end.unwrap_or(history.end());
    let member = stretch.member;
    let middle = Time(stretch.from.0 / 2 + until.0 / 2);
    let lines = history.events_of(member, stretch.from, until.plus(6 * SECOND));
    let first = lines.clone().find(|event| {
        event.at >= stretch.from.plus(history.election_timeout) || event.kind.is_turning_point()
    })?;
    let refused = refused_certificate(history, stretch.from.plus(-10 * SECOND), until.plus(SECOND));
    let lost = Finding::new(Kind::LostContact, stretch.from, Vec::new());
    let mut cause = refused.filter(|_| end.is_none()).unwrap_or(lost);
    cause.from = stretch.from;
    cause.lines.push(first.place);
    cause = cause.about(member);
    let mut silent = Vec::new();
    for event in lines {
        let peer = event.kind.silent_peer().and_then(|id| history.member(id));
        if let Some(peer) = peer.filter(|peer| !silent.contains(peer)) {
            silent.push(peer);
            cause.lines.push(event.place);
        }
    }
    if !silent.is_empty() {
        cause = cause.value("silent", Value::Members(silent));
    }
    let is_witness = |span: &&Span| {
        span.member != member
            && span.from <= middle
            && span.until.is_none_or(|until| until > middle)
    };
    let leader = spans.iter().filter(is_witness).find_map(|span| span.leader);
    cause = match leader {
        Some(leader) => cause.value("leader", Value::Member(leader)),
        None => cause.value("lone", Value::Member(member)),
    };
    let took = Value::Lasting(end.map(|end| end.since(stretch.from)));
    Some(cause.value("took", took).kept_out_until(end))
}
