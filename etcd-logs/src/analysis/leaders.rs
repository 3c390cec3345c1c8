//! Finds the leader of each term. Only explicit lines count, and only if they do not contradict
//! earlier lines.
use super::history::History;
use super::model::Leadership;
use crate::event::{Event, EventKind, Role};
use crate::time::{MS, SECOND, Time};
use std::collections::BTreeMap;

/// Returns the leaderships sorted by term. Their ends are not set yet.
pub(super) fn find_leaders(history: &History) -> Vec<Leadership> {
    let mut leaderships: BTreeMap<u64, Leadership> = BTreeMap::new();
    let mut terms = vec![(0_u64, 0_u64); history.members.len()];
    let mut previous_term_logged = vec![Time::default(); history.members.len()];
    let mut stepped_down = vec![None; history.members.len()];
    for event in &history.events {
        let Some(member) = event.member else { continue };
        if history.members[member].foreign {
            continue;
        }
        let known = &mut terms[member];
        match event.kind {
            EventKind::RaftStarted { term, .. } => *known = (term, term),
            EventKind::ElectionStarted { term, .. } | EventKind::TimeoutNow { term, .. } => {
                *known = (known.0.max(term), term);
                previous_term_logged[member] = event.at;
            }
            EventKind::SteppedDown => stepped_down[member] = Some(event.at),
            EventKind::RoleChanged {
                role: Role::Follower,
                term,
            } if stepped_down[member]
                .take()
                .is_some_and(|at: Time| event.at.since(at) < 100 * MS) =>
            {
                known.0 = known.0.max(term);
                if leaderships.is_empty() {
                    record_leader(&mut leaderships, event, term, member, false).from =
                        history.start();
                }
            }
            EventKind::HigherTerm { own, term, .. } => {
                *known = (known.0.max(term), own);
                previous_term_logged[member] = event.at;
            }
            EventKind::RoleChanged { role, term } if term >= known.0 => {
                known.0 = term;
                if role == Role::Leader {
                    record_leader(&mut leaderships, event, term, member, true);
                }
            }
            EventKind::LeaderChanged {
                leader,
                previous,
                term,
            } if term >= known.0 || leader.is_none() => {
                known.0 = known.0.max(term);
                let previous = previous.and_then(|id| history.member_index(id));
                // Trust the previous term only if it was just logged, because the lines about a
                // later election may be missing.
                let is_known = known.1 > 0 && event.at.since(previous_term_logged[member]) < SECOND;
                if let Some(previous) = previous.filter(|_| is_known && leaderships.is_empty()) {
                    // This leader was elected before the logs start.
                    record_leader(&mut leaderships, event, known.1, previous, false).from =
                        history.start();
                }
                if let Some(leader) = leader.and_then(|id| history.member_index(id)) {
                    record_leader(&mut leaderships, event, term, leader, false);
                }
            }
            _ => {}
        }
    }
    leaderships.into_values().collect()
}

/// Records the leader of a term. The leader's own line takes precedence over the lines of other
/// members, and otherwise the first line wins.
fn record_leader<'l>(
    leaderships: &'l mut BTreeMap<u64, Leadership>,
    event: &Event,
    term: u64,
    leader: usize,
    elected: bool,
) -> &'l mut Leadership {
    let leadership = Leadership {
        term,
        leader,
        from: event.at,
        until: None,
        line: event.place,
        elected,
        ended: true,
    };
    let known = leaderships.entry(term).or_insert(leadership.clone());
    if elected && !known.elected {
        *known = leadership;
    }
    known
}
