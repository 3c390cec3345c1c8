//! Determines which period each member's log covers, and whether other logs show that it is
//! incomplete.
use super::history::History;
use crate::event::{Event, EventKind, VoteOutcome};
use crate::time::{SECOND, Time};

/// How far apart two members may log the same occurrence.
const MARGIN: i64 = SECOND;

/// The extent of one member's log.
#[derive(Clone, Copy)]
pub(super) struct Coverage {
    pub first: Time,
    pub last: Time,
    /// Whether the member had been running before its first line.
    pub starts_late: bool,
    /// Whether a peer heard from the member after its last line.
    pub ends_early: bool,
}

/// Returns the coverage of each member, or `None` for a member without lines.
pub(super) fn find_coverage(history: &History) -> Vec<Option<Coverage>> {
    let members = 0..history.members.len();
    members.map(|member| coverage(history, member)).collect()
}

fn coverage(history: &History, member: usize) -> Option<Coverage> {
    let mut own = history.events.iter();
    let is_own = |event: &&Event| event.member == Some(member);
    let (first, last) = (own.clone().find(is_own)?.at, own.rfind(is_own)?.at);
    let id = history.member_id(member);
    let is_heard = |from: Time, until: Time| {
        let mut events = history.events_between(from, until).iter();
        events.any(|event| heard_peer(&event.kind) == Some(id))
    };
    let margin = MARGIN + history.precision;
    // A member that has just been created recovers nothing, or only the initial configuration.
    let is_first_start = history.processes[member].first().is_some_and(|process| {
        process.from.is_some() && process.recovered.is_none_or(|end| end.term <= 1)
    });
    Some(Coverage {
        first,
        last,
        starts_late: !is_first_start || is_heard(history.start(), first.plus(-margin)),
        ends_early: is_heard(last.plus(margin), history.end()),
    })
}

/// Returns the peer if an event shows that the author has just received a message from it.
fn heard_peer(kind: &EventKind) -> Option<u64> {
    match *kind {
        EventKind::PeerReachable { peer }
        | EventKind::AnswerReceived { from: peer, .. }
        | EventKind::VoteAnswered { to: peer, .. }
        | EventKind::TimeoutNow { from: peer, .. } => Some(peer),
        EventKind::LeaderChanged { leader, .. } => leader,
        _ => None,
    }
}

/// Returns whether a member's log lacks its own part in an election between the two times. Its log
/// is then filtered, or its level is above `info`.
pub(super) fn has_gap(history: &History, member: usize, from: Time, until: Time) -> bool {
    let id = history.member_id(member);
    let margin = MARGIN + history.precision;
    let has_lines = |from, until| history.member_events(member, from, until).next().is_some();
    let logs_election = |event: &Event| {
        matches!(
            event.kind,
            EventKind::RoleChanged { .. }
                | EventKind::LeaderChanged { .. }
                | EventKind::VoteAnswered { .. }
        )
    };
    let mut events = history.events_between(from, until).iter();
    events.any(|event| {
        let took_part = match event.kind {
            EventKind::AnswerReceived {
                from,
                granted: true,
                pre: false,
                ..
            } => from == id,
            EventKind::VoteAnswered {
                to,
                answer: VoteOutcome::Granted,
                pre: false,
                ..
            } => to == id,
            _ => false,
        };
        let (before, after) = (event.at.plus(-margin), event.at.plus(margin));
        took_part
            && !history
                .member_events(member, before, after)
                .any(logs_election)
            && has_lines(history.start(), before)
            && has_lines(after, history.end())
    })
}
