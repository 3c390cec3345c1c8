//! The processes of the members: when each of them started, and how it ended.
use super::history::History;
use crate::event::{ConnectionError, Event, EventKind, Failure, LineLocation, LogEnd};
use crate::finding::FindingKind;
use crate::time::{MS, SECOND, Time};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Exit {
    /// Nothing shows that it ended: it may still be running.
    None,
    Requested,
    /// It ended without a last message: another process of the member started, or its connections broke.
    Sudden,
    /// It logged the reason.
    Failed(Failure),
    /// It was removed from the cluster.
    Removed,
}

impl Exit {
    /// The kind of the finding about it.
    pub fn finding_kind(self) -> Option<FindingKind> {
        Some(match self {
            Self::None => return None,
            Self::Requested => FindingKind::Stopped,
            Self::Sudden => FindingKind::Killed,
            Self::Removed => FindingKind::Removed,
            Self::Failed(Failure::Damaged) => FindingKind::DamagedLog,
            Self::Failed(Failure::DiskFull) => FindingKind::DiskFull,
            Self::Failed(Failure::OutOfMemory) => FindingKind::OutOfMemory,
            Self::Failed(_) => FindingKind::Failed,
        })
    }
}

#[derive(Clone, Debug)]
pub(super) struct Process {
    /// When it started; `None` if its log begins later.
    pub from: Option<Time>,
    /// When it wrote its first line.
    pub first_line: Time,
    /// The end of the log that its raft recovered.
    pub recovered: Option<LogEnd>,
    /// When it wrote its last line, or began to stop.
    pub until: Time,
    pub exit: Exit,
    /// The line that shows how it ended, or its last one.
    pub line: LineLocation,
    /// When the next process started, if no line tells when this one ended.
    pub next_start: Option<Time>,
}

impl Process {
    fn first_seen(event: &Event, is_start: bool, exit: Exit) -> Self {
        Self {
            from: is_start.then_some(event.at),
            first_line: event.at,
            recovered: None,
            until: event.at,
            exit,
            line: event.place,
            next_start: None,
        }
    }

    /// Whether a line of its own tells that it ended.
    fn logged_its_exit(&self) -> bool {
        !matches!(self.exit, Exit::None | Exit::Sudden)
    }

    pub fn is_running(&self, at: Time) -> bool {
        let has_started = self.from.is_none_or(|from| from <= at);
        has_started && (at <= self.until || self.exit == Exit::None)
    }
}

pub(super) fn find_processes(history: &History) -> Vec<Vec<Process>> {
    let mut processes: Vec<Vec<Process>> = vec![Vec::new(); history.members.len()];
    for event in &history.events {
        // A process writes lines before the one that reports its start. They would be taken for lines of the previous process.
        if let (Some(member), false) = (event.member, event.kind == EventKind::Alive) {
            add_event(&mut processes[member], event);
        }
    }
    for (member, member_processes) in processes.iter_mut().enumerate() {
        match member_processes.is_empty() {
            true => *member_processes = processes_reported_by_peers(history, member),
            false => member_processes
                .iter_mut()
                .for_each(|process| apply_peer_reports(history, member, process)),
        }
    }
    processes
}

fn add_event(processes: &mut Vec<Process>, event: &Event) {
    let is_new = match event.kind {
        // A process may log its start twice.
        EventKind::ProcessStarted => !processes.last().is_some_and(|process| {
            let has_just_started =
                process.from == Some(process.until) && process.exit == Exit::None;
            has_just_started && event.at.since(process.until) < 10 * SECOND
        }),
        // Raft starts soon after its process.
        EventKind::RaftStarted { .. } => !processes.last().is_some_and(|process| {
            // The files may begin while it starts.
            let limit = if process.from.is_some() { 600 } else { 10 };
            process.recovered.is_none() && event.at.since(process.first_line) < limit * SECOND
        }),
        // It failed before it logged its start.
        EventKind::ProcessFailed(_) => processes.last().is_some_and(|process| {
            process.logged_its_exit() && event.at.since(process.until) > SECOND
        }),
        _ => false,
    };
    if is_new || processes.is_empty() {
        if let Some(last) = processes.last_mut().filter(|last| last.exit == Exit::None) {
            (last.exit, last.next_start) = (Exit::Sudden, Some(event.at));
        }
        processes.push(Process::first_seen(event, is_new, Exit::None));
    }
    let may_be_duplicate = !matches!(&processes[..], [.., before, _] if before.logged_its_exit());
    let process = processes.last_mut().expect("it was added above");
    if let EventKind::RaftStarted { last, .. } = event.kind {
        process.recovered = Some(last);
    }
    if event.kind == EventKind::ProcessFailed(Failure::AddressInUse) && may_be_duplicate {
        // A second process of the member could not start. What it wrote is no end of the first one.
        if process.exit == Exit::Requested && event.at.since(process.until) < SECOND {
            process.exit = Exit::None;
        }
        return;
    }
    let exit = match event.kind {
        EventKind::StopRequested => Exit::Requested,
        EventKind::ProcessFailed(failure) => Exit::Failed(failure),
        EventKind::Removed => Exit::Removed,
        _ => Exit::None,
    };
    // A process that fails also writes that it closes, and gives the reason last.
    let has_reason = match (process.exit, exit) {
        (Exit::Requested, Exit::Failed(_)) => event.at.since(process.until) < SECOND,
        (Exit::Failed(Failure::Other), Exit::Failed(failure)) => failure != Failure::Other,
        _ => false,
    };
    if process.exit == Exit::None {
        (process.exit, process.until, process.line) = (exit, event.at, event.place);
    } else if has_reason {
        (process.exit, process.line) = (exit, event.place);
    }
}

/// The processes of a member without a log, as the others saw them.
fn processes_reported_by_peers(history: &History, member: usize) -> Vec<Process> {
    let id = history.member_id(member);
    let mut processes: Vec<Process> = Vec::new();
    for event in &history.events {
        let exit = match event.kind.lost_peer().filter(|(peer, _)| *peer == id) {
            Some((_, ConnectionError::Closed)) => Exit::Requested,
            Some((_, ConnectionError::Broken | ConnectionError::Refused)) => Exit::Sudden,
            None if event.kind == (EventKind::PeerReachable { peer: id }) => Exit::None,
            _ => continue,
        };
        let is_running = processes.last().is_some_and(|last| last.exit == Exit::None);
        if processes.is_empty() || (!is_running && exit == Exit::None) {
            processes.push(Process::first_seen(event, exit == Exit::None, exit));
        } else if let Some(last) = processes.last_mut().filter(|_| is_running) {
            (last.exit, last.until, last.line) = (exit, event.at, event.place);
        }
    }
    processes
}

/// Completes a process that did not log its end by what the others report.
fn apply_peer_reports(history: &History, member: usize, process: &mut Process) {
    if process.logged_its_exit() {
        return;
    }
    let id = history.member_id(member);
    // Once another process runs, later reports are about that one.
    let end = match process.exit {
        Exit::None => history.end(),
        _ => process.until.plus(60 * SECOND),
    };
    let after = history.events_between(process.until.plus(-100 * MS), end);
    let mut after = after.iter();
    let report = after.find_map(|event| match event.kind {
        EventKind::StreamLost { peer, error } if peer == id && error == ConnectionError::Broken => {
            Some((event, event.at))
        }
        // It had ended before.
        EventKind::PeerUnreachable { peer, error }
            if peer == id && error == ConnectionError::Refused =>
        {
            Some((event, process.until))
        }
        _ => None,
    });
    let Some((event, at)) = report else { return };
    (process.exit, process.until, process.line) =
        (Exit::Sudden, at.max(process.until), event.place);
    process.next_start = None;
}
