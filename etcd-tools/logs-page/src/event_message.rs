//! Chooses the one-sentence message that describes a log event.
use crate::lookup::Lookup;
use crate::totals::count_members;
use bilingual::{Args, Localized};
use catalogues::logs::page as templates;
use etcd_logs::{Analysis, Event, EventKind, Failure, Language, Role, Time, VoteOutcome, duration};

/// A template and its arguments, apart from the member that logged the event.
type Message = (Localized, Args);

/// Describes an event, with member names between `**`. Returns `None` if it is not worth showing.
pub(crate) fn event_text(
    analysis: &Analysis,
    lookup: &Lookup,
    event: &Event,
    language: Language,
) -> Option<String> {
    let (template, args) = message_for(analysis, lookup, event)?;
    let author = match author_id(analysis, event) {
        Some(id) => bold_name(analysis, id),
        None => templates::UNKNOWN_MEMBER.format(language, &Args::new()),
    };
    Some(template.format(language, &args.text("member", author)))
}

/// Returns the message for an event, or `None` if the event is not worth showing.
fn message_for(analysis: &Analysis, lookup: &Lookup, event: &Event) -> Option<Message> {
    let args = Args::new();
    let peer = |id| Args::new().text("peer", bold_name(analysis, id));
    let took = |micros| {
        Args::new().localized("duration", Localized::from_fn(|language| duration(micros, language)))
    };
    let author = author_id(analysis, event);
    Some(match event.kind {
        EventKind::ProcessStarted => (templates::PROCESS_STARTED, args),
        EventKind::StopRequested => (templates::STOP_REQUESTED, args),
        EventKind::ProcessFailed(failure) => (failure_template(failure), args),
        EventKind::ElectionStarted { times: 1, .. } => (templates::ELECTION_STARTED, args),
        EventKind::ElectionStarted { times, .. } => {
            (templates::ELECTIONS_STARTED, args.text("count", times))
        }
        EventKind::RoleChanged { role, term } => role_message(analysis, lookup, event, role, term)?,
        EventKind::VoteAnswered { to, pre, answer, term, .. } => {
            let template = match answer {
                VoteOutcome::Granted if pre => templates::PRE_VOTE_GRANTED,
                VoteOutcome::Granted => templates::VOTE_GRANTED,
                VoteOutcome::Refused if pre => templates::PRE_VOTE_REJECTED,
                VoteOutcome::Refused => templates::VOTE_REJECTED,
                VoteOutcome::Ignored if is_author_leader(lookup, event, term) => {
                    templates::LEADER_IGNORED_VOTE_REQUEST
                }
                VoteOutcome::Ignored => templates::VOTE_REQUEST_IGNORED,
            };
            (template, peer(to))
        }
        EventKind::HigherTerm { from, term, .. } => {
            (templates::HIGHER_TERM, peer(from).text("term", term))
        }
        EventKind::LeaderChanged { leader, previous, term } => match (leader, previous) {
            (Some(_), _) if leader == author => return None,
            (Some(leader @ 1..), _) => (templates::FOLLOWS_LEADER, peer(leader).text("term", term)),
            (_, None) => return None,
            _ if previous == author => (templates::LOST_LEADERSHIP, args),
            (_, Some(previous)) => (templates::LOST_LEADER, peer(previous)),
        },
        EventKind::SteppedDown => (templates::STEPPED_DOWN, args),
        EventKind::HandOverStarted { to, .. } => (templates::TRANSFER_STARTED, peer(to)),
        EventKind::HandOverFailed => (templates::TRANSFER_FAILED, args),
        EventKind::Truncated { index } => (templates::LOG_TRUNCATED, args.text("index", index)),
        EventKind::SnapshotRestored { index, .. } => {
            (templates::SNAPSHOT_RESTORED, args.text("index", index))
        }
        EventKind::SnapshotStarted { to, .. } => (templates::SNAPSHOT_SENT, peer(to)),
        EventKind::LateHeartbeat { silence, .. } => (templates::LATE_HEARTBEAT, took(silence)),
        EventKind::SlowSync { took: micros } => (templates::SLOW_SYNC, took(micros)),
        EventKind::StreamLost { peer: id, .. } => (templates::CONNECTION_LOST, peer(id)),
        EventKind::PeerRemoved { peer: id } => (templates::PEER_REMOVED, peer(id)),
        EventKind::Removed => (templates::REMOVED, args),
        EventKind::NoSpace => (templates::DATABASE_FULL, args),
        EventKind::Defragmented { took: micros } => (templates::DEFRAGMENTED, took(micros)),
        _ => return None,
    })
}

/// Returns the message for a member that takes on `role` in `term`, or `None` for a follower.
fn role_message(
    analysis: &Analysis,
    lookup: &Lookup,
    event: &Event,
    role: Role,
    term: u64,
) -> Option<Message> {
    let args = Args::new().text("term", term);
    Some(match role {
        Role::Leader => match votes_received(analysis, lookup, event, term) {
            0 => (templates::BECAME_LEADER, args),
            received => {
                let voters = count_voters(analysis, lookup, event);
                // The leader also voted for itself.
                (
                    templates::BECAME_LEADER_WITH_VOTES,
                    args.text("votes", received + 1).text("voters", voters),
                )
            }
        },
        Role::Candidate => (templates::BECAME_CANDIDATE, args),
        Role::PreCandidate => (templates::BECAME_PRE_CANDIDATE, args),
        Role::Follower => return None,
    })
}

fn failure_template(failure: Failure) -> Localized {
    match failure {
        Failure::Damaged => templates::EXIT_CORRUPT_LOG,
        Failure::DiskFull => templates::EXIT_DISK_FULL,
        Failure::Membership => templates::EXIT_MEMBERSHIP_MISMATCH,
        Failure::OutOfMemory => templates::EXIT_OUT_OF_MEMORY,
        Failure::AddressInUse => templates::EXIT_ADDRESS_IN_USE,
        Failure::Other => templates::EXIT_OTHER,
    }
}

/// Returns the ID of the member that logged the event, if it is known.
fn author_id(analysis: &Analysis, event: &Event) -> Option<u64> {
    event.member.map(|member| analysis.members[member].id)
}

/// Returns a member's name, or its hexadecimal ID if it is unknown, between `**`.
fn bold_name(analysis: &Analysis, id: u64) -> String {
    match analysis.members.iter().find(|member| member.id == id) {
        Some(member) => format!("**{}**", member.label()),
        None => format!("**{id:x}**"),
    }
}

/// Returns whether the member that logged the event was the leader in `term`.
fn is_author_leader(lookup: &Lookup, event: &Event, term: u64) -> bool {
    let all = lookup.leaderships(term);
    let found = all[..all.partition_point(|it| it.from <= event.at)].last();
    found.is_some_and(|leadership| Some(leadership.leader) == event.member)
}

/// Counts the voters that the author of an event knew at the time, or else all member names.
fn count_voters(analysis: &Analysis, lookup: &Lookup, event: &Event) -> usize {
    let logged = event.member.and_then(|member| lookup.count_voters(member, event.at));
    let logged = logged.filter(|count| *count > 0);
    logged.unwrap_or_else(|| count_members(analysis))
}

/// Counts the votes that other members granted in `term` to the member that logged the event.
fn votes_received(analysis: &Analysis, lookup: &Lookup, event: &Event, term: u64) -> usize {
    // A restore repeats terms, but a candidate waits for two election timeouts at most.
    let wait = analysis.timers.0.saturating_mul(2);
    let from = Time(event.at.0.saturating_sub(wait));
    let until = Time(event.at.0.saturating_add(wait));
    event.member.map_or(0, |member| lookup.count_votes(term, member, from, until))
}
