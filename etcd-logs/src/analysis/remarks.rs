//! Findings that did not cause a gap.
use super::finding_builder::find_certificate_error;
use super::history::History;
use super::processes::Exit;
use crate::event::{EventKind, LineLocation};
use crate::finding::{Certainty, Finding, FindingKind, Value};
use crate::time::{MS, SECOND, Time};

pub(super) fn find_remarks(history: &History, known: &[Finding]) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    // Followers: the cluster went on without them.
    let mut killed: Vec<Finding> = Vec::new();
    let mut add = |cause: Finding, until: Option<Time>| {
        let at = until.unwrap_or(cause.from);
        let existing = found
            .iter_mut()
            .find(|finding| (finding.kind, finding.member) == (cause.kind, cause.member));
        match existing {
            Some(finding) => {
                // One occurrence is logged for each peer, or by each member.
                let last = finding.until.unwrap_or(finding.from);
                finding.times += usize::from(until.is_some() && at.since(last) > 100 * MS);
                finding.until = finding.until.max(until);
            }
            None => found.push(Finding { until, ..cause }),
        }
    };
    for event in &history.events {
        let cause = |kind, from| Finding::new(kind, from, vec![event.place]);
        let with_duration = |kind, took: i64| {
            cause(kind, event.at.plus(-took)).with_value("took", Value::Duration(took))
        };
        let (cause, member) = match event.kind {
            // Leader and receiver both log a snapshot; it counts once.
            EventKind::SnapshotRestored { .. } if !has_snapshot_sender(history, event.member) => {
                (cause(FindingKind::FarBehind, event.at), event.member)
            }
            EventKind::SnapshotStarted { to, bytes } => (
                cause(FindingKind::FarBehind, event.at).with_value("size", Value::Bytes(bytes)),
                history.member_index(to),
            ),
            EventKind::NoSpace => (cause(FindingKind::SpaceExceeded, event.at), None),
            EventKind::Defragmented { took } if took >= history.election_timeout => {
                (with_duration(FindingKind::Defragmented, took), event.member)
            }
            EventKind::LateHeartbeat { silence, .. } if !is_explained(known, event.place) => {
                let kind = classify_late_heartbeat(history, event.at.plus(-silence), event.at);
                let sure = Certainty::proved_if(kind != FindingKind::AllStoodStill);
                (
                    with_duration(kind, silence).with_certainty(sure),
                    event.member,
                )
            }
            EventKind::SlowSync { took } if !is_explained(known, event.place) => {
                (with_duration(FindingKind::SlowWrites, took), event.member)
            }
            EventKind::ClockDrift { peer, drift } => (
                cause(FindingKind::ClocksDiffer, event.at)
                    .with_value("took", Value::Duration(drift)),
                history.member_index(peer),
            ),
            _ => continue,
        };
        // A full database stays full.
        let until = (cause.kind != FindingKind::SpaceExceeded).then_some(event.at);
        add(cause.with_member(member).with_crash_count(history), until);
    }
    let is_known = |kind| known.iter().any(|finding| finding.kind == kind);
    if let Some(rejection) = find_certificate_error(history, history.start(), history.end())
        && !is_known(FindingKind::Certificates)
    {
        add(rejection, None);
    }
    for (member, processes) in history.processes.iter().enumerate() {
        for process in processes
            .iter()
            .filter(|process| process.exit == Exit::Sudden)
        {
            let cites_exit = |finding: &Finding| finding.lines.contains(&process.line);
            // The files may begin while it was being stopped.
            let is_seen =
                process.from.is_some() || process.until.since(process.first_line) > SECOND;
            if history.has_log(member) && is_seen && !known.iter().any(cites_exit) {
                let mut starts = processes.iter().filter_map(|process| process.from);
                let next = starts.find(|from| *from > process.until);
                let cause = Finding::new(FindingKind::Killed, process.until, vec![process.line]);
                let cause = cause.with_member(member).with_exit_uncertainty(process);
                killed.push(cause.excluded_until(next));
            }
        }
    }
    let clocks = history.members.iter().enumerate();
    for (at, member) in clocks.filter(|(_, member)| member.clock.abs() > 100 * MS) {
        let cause =
            Finding::new(FindingKind::ClocksDiffer, history.start(), Vec::new()).with_member(at);
        let cause = cause.with_value("took", Value::Duration(member.clock.abs()));
        add(cause, Some(history.start().plus(SECOND)));
    }
    found.append(&mut killed);
    found
}

/// What a leader's silence means that no known finding explains.
fn classify_late_heartbeat(history: &History, from: Time, until: Time) -> FindingKind {
    let timeout = history.election_timeout;
    let has_election = || {
        let mut all = history.events_between(from, until).iter();
        all.any(|event| matches!(event.kind, EventKind::ElectionStarted { .. }))
    };
    match until.since(from) {
        // The logs may lack the lines about elections.
        silence
            if silence >= timeout && (history.leaderships.is_empty() || from < history.start()) =>
        {
            FindingKind::StoodStill
        }
        // Each of the others stands within two timeouts.
        silence if silence >= 2 * timeout && !has_election() => FindingKind::AllStoodStill,
        _ => FindingKind::LateHeartbeats,
    }
}

/// Whether another member logged that it sends this one a snapshot.
fn has_snapshot_sender(history: &History, member: Option<usize>) -> bool {
    let id = member.map(|member| history.member_id(member));
    let mut all = history.events.iter();
    all.any(|event| matches!(event.kind, EventKind::SnapshotStarted { to, .. } if Some(to) == id))
}

/// Whether a line is evidence of a cause, or next to such a line: a leader logs late heartbeats for each of the others.
fn is_explained(known: &[Finding], line: LineLocation) -> bool {
    let is_near =
        |other: &LineLocation| other.file == line.file && other.line.abs_diff(line.line) <= 8;
    known
        .iter()
        .any(|finding| !finding.kind.is_harmless() && finding.lines.iter().any(is_near))
}
