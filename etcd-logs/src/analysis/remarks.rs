//! Finds noteworthy events that did not leave the cluster without a leader.
use super::finding_builder::find_certificate_error;
use super::history::History;
use super::process::Exit;
use crate::event::{EventKind, LineLocation};
use crate::finding::{Certainty, Finding, FindingKind, Value};
use crate::placeholder::Placeholder;
use crate::time::{MS, SECOND, Time};

/// Lines within this time of each other report the same occurrence.
const SAME_OCCURRENCE: i64 = 100 * MS;

/// A larger estimated clock offset is reported as a finding.
const MAX_CLOCK_SKEW: i64 = 100 * MS;

/// Lines within this distance of a piece of evidence are assumed to have the same cause.
const NEARBY_LINES: u32 = 8;

/// Returns the findings about snapshots, quota, slow operations, certificates, crashed followers
/// and clock skew. Omits the late heartbeats, slow syncs, certificate errors and crashes that
/// `known` already explains.
pub(super) fn find_remarks(history: &History, known: &[Finding]) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();

    // Adds a finding, or extends an earlier one with the same kind and member.
    let mut add = |cause: Finding, until: Option<Time>| {
        let at = until.unwrap_or(cause.from);
        let existing = found
            .iter_mut()
            .find(|finding| (finding.kind, finding.member) == (cause.kind, cause.member));
        match existing {
            Some(finding) => {
                // Count lines that are close together once, because each peer can log the same
                // occurrence.
                let last = finding.until.unwrap_or(finding.from);
                finding.times += usize::from(until.is_some() && at.since(last) > SAME_OCCURRENCE);
                finding.until = finding.until.max(until);
            }
            None => found.push(Finding { until, ..cause }),
        }
    };
    for event in &history.events {
        let cause = |kind, from| Finding::new(kind, from, vec![event.place]);
        let with_duration = |kind, took: i64| {
            cause(kind, event.at.plus(-took))
                .with_value(Placeholder::Duration, Value::Duration(took))
        };
        let (cause, member) = match event.kind {
            // Both the leader and the receiver log a snapshot, but it must count once.
            EventKind::SnapshotRestored { .. } if !has_snapshot_sender(history, event.member) => {
                (cause(FindingKind::FarBehind, event.at), event.member)
            }
            EventKind::SnapshotStarted { to, bytes } => (
                cause(FindingKind::FarBehind, event.at)
                    .with_value(Placeholder::SnapshotSize, Value::Bytes(bytes)),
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
                    .with_value(Placeholder::Duration, Value::Duration(drift)),
                history.member_index(peer),
            ),
            _ => continue,
        };
        // A full database stays full, so that finding has no end.
        let until = (cause.kind != FindingKind::SpaceExceeded).then_some(event.at);
        add(cause.with_member(member).with_crash_count(history), until);
    }
    let is_known = |kind| known.iter().any(|finding| finding.kind == kind);
    if let Some(rejection) = find_certificate_error(history, history.start(), history.end())
        && !is_known(FindingKind::Certificates)
    {
        add(rejection, None);
    }
    let clocks = history.members.iter().enumerate();
    for (at, member) in clocks.filter(|(_, member)| member.clock.abs() > MAX_CLOCK_SKEW) {
        let cause =
            Finding::new(FindingKind::ClocksDiffer, history.start(), Vec::new()).with_member(at);
        let cause = cause.with_value(Placeholder::Duration, Value::Duration(member.clock.abs()));
        add(cause, Some(history.start().plus(SECOND)));
    }
    found.extend(find_crashes(history, known));
    found
}

/// Returns a finding for each process that died silently and that no known finding cites. Skips
/// members without a log, and processes that appear only in the first second of their log.
fn find_crashes(history: &History, known: &[Finding]) -> Vec<Finding> {
    let mut crashes = Vec::new();
    for (member, processes) in history.processes.iter().enumerate() {
        for process in processes
            .iter()
            .filter(|process| process.exit == Exit::Sudden)
        {
            let cites_exit = |finding: &Finding| finding.lines.contains(&process.line);
            // The log may begin in the middle of a clean shutdown.
            let was_observed =
                process.from.is_some() || process.until.since(process.first_line) > SECOND;
            if history.has_log(member) && was_observed && !known.iter().any(cites_exit) {
                let mut starts = processes.iter().filter_map(|process| process.from);
                let restart = starts.find(|from| *from > process.until);
                let crash = Finding::new(FindingKind::Killed, process.until, vec![process.line])
                    .with_member(member)
                    .with_exit_uncertainty(process);
                crashes.push(crash.excluded_until(restart));
            }
        }
    }
    crashes
}

/// Returns the kind of finding for a leader that sent no heartbeat between the two times.
fn classify_late_heartbeat(history: &History, from: Time, until: Time) -> FindingKind {
    let timeout = history.election_timeout;
    let has_election = || {
        let mut all = history.events_between(from, until).iter();
        all.any(|event| matches!(event.kind, EventKind::ElectionStarted { .. }))
    };
    match until.since(from) {
        // The lines about the resulting election may be missing.
        silence
            if silence >= timeout && (history.leaderships.is_empty() || from < history.start()) =>
        {
            FindingKind::StoodStill
        }
        // A running follower would have started an election within two timeouts.
        silence if silence >= 2 * timeout && !has_election() => FindingKind::AllStoodStill,
        _ => FindingKind::LateHeartbeats,
    }
}

/// Returns whether any member logged that it sent a snapshot to this member.
fn has_snapshot_sender(history: &History, member: Option<usize>) -> bool {
    let id = member.map(|member| history.member_id(member));
    let mut all = history.events.iter();
    all.any(|event| matches!(event.kind, EventKind::SnapshotStarted { to, .. } if Some(to) == id))
}

/// Returns whether a line is at or near the evidence for a known problem. Nearby lines count
/// because a leader logs a late heartbeat once per follower.
fn is_explained(known: &[Finding], line: LineLocation) -> bool {
    let is_near = |other: &LineLocation| {
        other.file == line.file && other.line.abs_diff(line.line) <= NEARBY_LINES
    };
    known
        .iter()
        .any(|finding| !finding.kind.is_harmless() && finding.lines.iter().any(is_near))
}
