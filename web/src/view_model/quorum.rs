//! Majorities: the members, how many are needed, and how many there are, for the votes of a candidate and the next commit of a leader.
//! Joint consensus has two, and needs both.
use super::moment::Moment;
use super::words;
use crate::i18n::{Locale, args};
use crate::store::Store;
use ::story::latest;
use cluster::view::NodeView;
use raft_core::{ConfState, Index, NodeId, StateType};
use timeline::lab::Lab;

#[derive(Clone, Debug, PartialEq)]
pub struct QuorumVm {
    pub config: String,
    /// A pending change of the configuration.
    pub change: Option<String>,
    /// For each candidate and leader, latest term first.
    pub meters: Vec<MeterVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MeterVm {
    /// `n1 asks for votes in term 3`.
    pub title: String,
    /// One majority, or two in joint consensus.
    pub halves: Vec<HalfVm>,
    /// Members without a vote.
    pub learners: Vec<SeatVm>,
    pub verdict: String,
    pub won: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct HalfVm {
    /// `incoming` or `outgoing`; empty if there is only one.
    pub label: String,
    pub seats: Vec<SeatVm>,
    /// The number of members that agree.
    pub have: usize,
    pub needed: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SeatVm {
    pub node: String,
    /// Its `Match`; empty for votes.
    pub value: String,
    pub response: Response,
    /// The tooltip.
    pub title: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    /// It has the entry, or granted its vote.
    Yes,
    No,
    Pending,
}

pub fn quorum(store: &Store) -> QuorumVm {
    let locale = store.locale();
    let lab = store.lab();
    let nodes = lab.nodes();
    let counting = latest(&nodes, |role| role != StateType::Follower);
    let running = nodes.iter().find(|node| node.up);
    let node = counting.first().copied().or(running).or(nodes.first());
    let meters = counting
        .iter()
        .map(|node| match node.role {
            StateType::Leader => commit(locale, lab, node),
            _ => votes(locale, node),
        })
        .collect();
    QuorumVm {
        config: node.map_or_else(String::new, |node| config(locale, &node.config)),
        change: node.and_then(|node| change(locale, lab, node)),
        meters,
    }
}

/// The configuration as text: voters, the majority, learners.
fn config(locale: Locale, config: &ConfState) -> String {
    let voters = words::nodes(locale, &config.voters);
    let needed = majority(config.voters.len());
    let mut text = if config.voters_outgoing.is_empty() {
        let all = config.voters.len();
        locale.fill("quorum.config", args![voters, needed, all])
    } else {
        let outgoing = words::nodes(locale, &config.voters_outgoing);
        locale.fill("quorum.joint", args![voters, outgoing])
    };
    if !config.learners.is_empty() {
        let learners = words::nodes(locale, &config.learners);
        text.push_str(&locale.fill("quorum.learners", args![learners]));
    }
    text
}

/// The pending change: leaving a joint configuration, or a change in the log that is not applied yet.
fn change(locale: Locale, lab: &Lab, node: &NodeView) -> Option<String> {
    let config = &node.config;
    if !config.voters_outgoing.is_empty() {
        let key = if config.auto_leave {
            "quorum.leaves_alone"
        } else {
            "quorum.leaves_when_told"
        };
        let mut text = locale.text(key).into_owned();
        if !config.learners_next.is_empty() {
            let learners = words::nodes(locale, &config.learners_next);
            text.push_str(&locale.fill("quorum.learners_next", args![learners]));
        }
        return Some(text);
    }
    let waiting = lab.cells(node.id, node.log.applied + 1..=node.log.last);
    let change = waiting.iter().find(|cell| cell.conf_change)?;
    Some(locale.fill("quorum.pending", args![index = change.index]))
}

fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// The majorities of a configuration, and its learners.
fn halves(
    locale: Locale,
    config: &ConfState,
    seat: impl Fn(NodeId) -> SeatVm,
) -> (Vec<HalfVm>, Vec<SeatVm>) {
    let half = |label: String, voters: &[NodeId]| {
        let seats: Vec<SeatVm> = voters.iter().copied().map(&seat).collect();
        let agreeing = seats.iter().filter(|seat| seat.response == Response::Yes);
        HalfVm {
            label,
            have: agreeing.count(),
            needed: majority(voters.len()),
            seats,
        }
    };
    let all = match &config.voters_outgoing[..] {
        [] => vec![half(String::new(), &config.voters)],
        outgoing => vec![
            half(locale.text("quorum.incoming").into_owned(), &config.voters),
            half(locale.text("quorum.outgoing").into_owned(), outgoing),
        ],
    };
    let learners = config.learners.iter().chain(&config.learners_next);
    (all, learners.copied().map(seat).collect())
}

/// The replication of the next entry that a leader could commit.
fn commit(locale: Locale, lab: &Lab, leader: &NodeView) -> MeterVm {
    let committed = leader.log.committed;
    let is_pending = leader.log.last > committed;
    let index = if is_pending { committed + 1 } else { committed };
    let seat = |id: NodeId| {
        let matched = Moment::belief(leader, id).map_or(0, |row| row.matched);
        let node = words::node(id);
        SeatVm {
            title: locale.fill("quorum.match_title", args![node, matched]),
            node,
            value: matched.to_string(),
            response: if matched >= index {
                Response::Yes
            } else {
                Response::Pending
            },
        }
    };
    let (halves, learners) = halves(locale, &leader.config, seat);
    let has_majority = halves.iter().all(|half| half.have >= half.needed);
    let verdict = if !is_pending {
        locale.fill("quorum.all_committed", args![index])
    } else if has_majority && is_older(lab, leader, index) {
        locale.fill("quorum.older_term", args![index, term = leader.term])
    } else {
        locale.fill("quorum.waits", args![index])
    };
    MeterVm {
        title: locale.fill(
            "quorum.commit",
            args![node = words::node(leader.id), term = leader.term, index],
        ),
        halves,
        learners,
        verdict,
        won: !is_pending,
    }
}

/// Whether an entry has an older term than the leader. It is only committed together with a newer one (paper, section 5.4.2).
fn is_older(lab: &Lab, leader: &NodeView, index: Index) -> bool {
    lab.cells(leader.id, index..=index)
        .first()
        .is_some_and(|cell| cell.term < leader.term)
}

fn votes(locale: Locale, candidate: &NodeView) -> MeterVm {
    let seat = |id: NodeId| {
        let vote = candidate.votes.iter().find(|(voter, _)| *voter == id);
        let (response, key) = match vote {
            Some((_, true)) => (Response::Yes, "quorum.granted"),
            Some((_, false)) => (Response::No, "quorum.rejected"),
            None => (Response::Pending, "quorum.silent"),
        };
        let node = words::node(id);
        SeatVm {
            title: locale.fill(key, args![node]),
            node,
            value: String::new(),
            response,
        }
    };
    let (halves, learners) = halves(locale, &candidate.config, seat);
    let won = halves.iter().all(|half| half.have >= half.needed);
    let key = if candidate.role == StateType::PreCandidate {
        "quorum.pre_vote"
    } else {
        "quorum.vote"
    };
    let verdict = match won {
        true => "quorum.won",
        false => "quorum.more_votes",
    };
    let node = words::node(candidate.id);
    MeterVm {
        title: locale.fill(key, args![node, term = candidate.term]),
        verdict: locale.text(verdict).into_owned(),
        halves,
        learners,
        won,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Time};
    use crate::store::view::Fold;
    use crate::view_model::folds::folds;

    /// Plays a scenario from its beginning until a condition holds for a meter.
    fn until(scenario: &str, holds: impl Fn(&MeterVm) -> bool) -> QuorumVm {
        let mut store = Store::showing(scenario);
        store.reduce(Time::Seek(0));
        for _ in 0..20_000 {
            let shown = quorum(&store);
            if shown.meters.iter().any(&holds) {
                return shown;
            }
            store.run.timeline.step();
        }
        panic!("it never happens");
    }

    #[test]
    fn a_proposal_fills_the_meter_until_a_majority_has_it() {
        let mut store = Store::fresh();
        store.reduce(Client::ProposeDraft);
        let shown = quorum(&store);
        let meter = &shown.meters[0];
        assert!(!meter.won, "{meter:?}");
        assert_eq!(meter.halves[0].needed, 2);
        assert!(meter.halves[0].have < 2);
        let summary = |store: &Store| {
            let mut folds = folds(store).into_iter();
            let majority = folds.find(|line| line.fold == Fold::Majority);
            majority.expect("there is a leader").summary
        };
        assert_eq!(summary(&store), "entry 2 is on 0 of 3 disks");
        assert!(shown.config.contains("n1, n2, n3"), "{}", shown.config);
        assert_eq!(
            shown.change, None,
            "a leader that may propose no change yet has none"
        );
        for _ in 0..200 {
            store.run.timeline.step();
        }
        let meter = &quorum(&store).meters[0];
        assert!(meter.won && meter.halves[0].have >= 2, "{meter:?}");
        assert_eq!(summary(&store), "committed up to 2");
    }

    #[test]
    fn a_candidate_counts_its_own_vote_first() {
        let counts_votes = |meter: &MeterVm| meter.halves[0].seats[0].value.is_empty();
        let shown = until("first-light", counts_votes);
        let seats = &shown.meters[0].halves[0].seats;
        assert!(seats.iter().any(|seat| seat.response == Response::Pending));
    }

    #[test]
    fn joint_consensus_has_two_majorities_and_a_pending_change() {
        let shown = until("joint-auto-leave", |meter| meter.halves.len() == 2);
        assert!(shown.change.is_some());
        let halves = &shown.meters[0].halves;
        assert!(halves.iter().all(|half| !half.label.is_empty()));
    }

    #[test]
    fn an_older_entry_on_a_majority_waits_for_a_newer_one() {
        let text = "of an older term";
        let shown = until("figure-8", |meter| meter.verdict.contains(text));
        assert!(shown.meters.iter().any(|meter| !meter.won));
    }
}
