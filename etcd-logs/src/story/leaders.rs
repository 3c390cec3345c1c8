//! The leader of each term. Only explicit lines count, and only if they do not contradict earlier ones.
use super::Lead;
use super::history::History;
use crate::event::{Event, EventKind, Role};
use crate::time::{MS, SECOND, Time};
use std::collections::BTreeMap;

pub(super) fn of(history: &History) -> Vec<Lead> {
    let mut leads: BTreeMap<u64, Lead> = BTreeMap::new();
    // For each member its latest term, and the term before the current election.
    let mut terms = vec![(0_u64, 0_u64); history.members.len()];
    // When the term before the election was told.
    let mut told = vec![Time::default(); history.members.len()];
    // Members that stepped down, and have not named the term yet.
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
                told[member] = event.at;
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
                if leads.is_empty() {
                    claim(&mut leads, event, term, member, false).from = history.start();
                }
            }
            EventKind::HigherTerm { own, term, .. } => {
                *known = (known.0.max(term), own);
                told[member] = event.at;
            }
            EventKind::RoleChanged { role, term } if term >= known.0 => {
                known.0 = term;
                if role == Role::Leader {
                    claim(&mut leads, event, term, member, true);
                }
            }
            EventKind::LeaderChanged {
                leader,
                previous,
                term,
            } if term >= known.0 || leader.is_none() => {
                known.0 = known.0.max(term);
                let previous = previous.and_then(|id| history.member(id));
                // Lines about later elections may be torn.
                let is_known = known.1 > 0 && event.at.since(told[member]) < SECOND;
                if let Some(previous) = previous.filter(|_| is_known && leads.is_empty()) {
                    // This leader was elected before the files begin.
                    claim(&mut leads, event, known.1, previous, false).from = history.start();
                }
                if let Some(leader) = leader.and_then(|id| history.member(id)) {
                    claim(&mut leads, event, term, leader, false);
                }
            }
            _ => {}
        }
    }
    leads.into_values().collect()
}

/// Records the leader of a term. The leader's own line takes precedence over those of others, and the first one over later ones.
fn claim<'l>(
    leads: &'l mut BTreeMap<u64, Lead>,
    event: &Event,
    term: u64,
    leader: usize,
    elected: bool,
) -> &'l mut Lead {
    let lead = Lead {
        term,
        leader,
        from: event.at,
        until: None,
        line: event.place,
        elected,
        ended: true,
    };
    let known = leads.entry(term).or_insert(lead.clone());
    if elected && !known.elected {
        *known = lead;
    }
    known
}
