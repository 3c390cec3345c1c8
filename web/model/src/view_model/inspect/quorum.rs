//! The quorum panel. For each candidate's election and each leader's next commit, it shows how many
//! members are needed and how many agree. Joint consensus needs two majorities.
use crate::i18n::{Locale, args, keys};
use crate::store::base::prefs::Depth;
use crate::view_model::Scene;
use crate::view_model::labels;
use ::narration::running_nodes_by_term;
use cluster::view::NodeView;
use diagram::progress_of;
use raft_core::{ConfState, Index, NodeId, Rule, StateType};
use timeline::lab::Lab;

/// The content of the quorum panel.
#[derive(Clone, Debug, PartialEq)]
pub struct QuorumVm {
    /// A description of the configuration.
    pub config: String,
    /// A description of the pending membership change.
    pub change: Option<String>,
    /// A meter for each candidate and leader, highest term first.
    pub meters: Vec<MeterVm>,
}

/// The progress of one election or one commit.
#[derive(Clone, Debug, PartialEq)]
pub struct MeterVm {
    /// The heading, such as `n1 asks for votes in term 3`.
    pub title: String,
    /// One majority, or two in joint consensus.
    pub majorities: Vec<MajorityVm>,
    /// Members without a vote.
    pub learners: Vec<MemberVm>,
    pub status: String,
    /// Whether the election is won, or whether every entry is committed.
    pub reached: bool,
}

/// One set of voters, of which a majority must agree.
#[derive(Clone, Debug, PartialEq)]
pub struct MajorityVm {
    /// `new voters` or `old voters`; empty outside joint consensus.
    pub label: String,
    pub members: Vec<MemberVm>,
    /// The number of members that agree.
    pub have: usize,
    pub needed: usize,
}

/// One member and its response.
#[derive(Clone, Debug, PartialEq)]
pub struct MemberVm {
    pub node: String,
    /// The member's `Match`; empty in an election.
    pub value: String,
    pub response: Response,
    /// The tooltip.
    pub title: String,
}

/// Whether a member agrees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    /// The member has the entry or has granted its vote.
    Yes,
    /// The member has denied its vote.
    No,
    Pending,
}

/// Builds the quorum panel.
pub fn quorum(scene: Scene) -> QuorumVm {
    let locale = scene.locale;
    let lab = scene.lab();
    let nodes = lab.nodes();
    let leaders_and_candidates = running_nodes_by_term(&nodes, |role| role != StateType::Follower);
    let running = nodes.iter().find(|node| node.up);
    let node = leaders_and_candidates.first().copied().or(running).or(nodes.first());
    let meters = leaders_and_candidates
        .iter()
        .map(|node| match node.role {
            StateType::Leader => commit_meter(locale, lab, node),
            _ => vote_meter(locale, lab, scene.depth, node),
        })
        .collect();
    QuorumVm {
        config: node.map_or_else(String::new, |node| describe_config(locale, lab, &node.config)),
        change: node.and_then(|node| describe_pending_change(locale, lab, node)),
        meters,
    }
}

/// Returns a text about majorities as it holds under the rules that are enabled.
fn under_rules(locale: Locale, lab: &Lab, text: String) -> String {
    if lab.rules().raft().holds(Rule::QuorumSize) {
        return text;
    }
    text.replace(&*locale.get(keys::WORD_MAJORITY), &locale.get(keys::WORD_SMALL_QUORUM))
}

/// Describes the voters, the size of a quorum and the learners.
fn describe_config(locale: Locale, lab: &Lab, config: &ConfState) -> String {
    let voters = labels::nodes(locale, &config.voters);
    let needed = status::quorum_size(lab.rules(), &config.voters);
    let mut text = if config.voters_outgoing.is_empty() {
        let all = config.voters.len();
        locale.format(keys::QUORUM_CONFIG, args![voters, needed, all])
    } else {
        let outgoing = labels::nodes(locale, &config.voters_outgoing);
        locale.format(keys::QUORUM_JOINT, args![voters, outgoing])
    };
    if !config.learners.is_empty() {
        let learners = labels::nodes(locale, &config.learners);
        text.push_str(&locale.format(keys::QUORUM_LEARNERS, args![learners]));
    }
    under_rules(locale, lab, text)
}

/// Describes the pending membership change: either leaving a joint configuration, or a change in
/// the log that is not applied yet.
fn describe_pending_change(locale: Locale, lab: &Lab, node: &NodeView) -> Option<String> {
    let config = &node.config;
    if !config.voters_outgoing.is_empty() {
        let key = if config.auto_leave {
            keys::QUORUM_LEAVES_ALONE
        } else {
            keys::QUORUM_LEAVES_WHEN_TOLD
        };
        let mut text = locale.get(key).into_owned();
        if !config.learners_next.is_empty() {
            let learners = labels::nodes(locale, &config.learners_next);
            text.push_str(&locale.format(keys::QUORUM_LEARNERS_NEXT, args![learners]));
        }
        return Some(text);
    }
    let unapplied = lab.entries(node.id, node.fully_applied() + 1..=node.log.last);
    let change = unapplied.iter().find(|cell| cell.conf_change)?;
    Some(locale.format(keys::QUORUM_PENDING, args![index = change.index]))
}

/// Returns one majority for the voters, or two in joint consensus, and separately the current and
/// future learners. `member` builds the view model of each node.
fn majorities(
    locale: Locale,
    lab: &Lab,
    config: &ConfState,
    member: impl Fn(NodeId) -> MemberVm,
) -> (Vec<MajorityVm>, Vec<MemberVm>) {
    let majority = |label: String, voters: &[NodeId]| {
        let members: Vec<MemberVm> = voters.iter().copied().map(&member).collect();
        let agreeing = members.iter().filter(|member| member.response == Response::Yes);
        MajorityVm {
            label,
            have: agreeing.count(),
            needed: status::quorum_size(lab.rules(), voters),
            members,
        }
    };
    let all = match &config.voters_outgoing[..] {
        [] => vec![majority(String::new(), &config.voters)],
        outgoing => vec![
            majority(locale.get(keys::QUORUM_INCOMING).into_owned(), &config.voters),
            majority(locale.get(keys::QUORUM_OUTGOING).into_owned(), outgoing),
        ],
    };
    let learners = config.learners.iter().chain(&config.learners_next);
    (all, learners.copied().map(member).collect())
}

/// Returns the meter for a leader's first uncommitted entry or, if there is none, its last entry.
fn commit_meter(locale: Locale, lab: &Lab, leader: &NodeView) -> MeterVm {
    let committed = leader.log.committed;
    let is_pending = leader.log.last > committed;
    let index = if is_pending { committed + 1 } else { committed };
    let member = |id: NodeId| {
        let matched = progress_of(leader, id).map_or(0, |row| row.matched);
        let node = labels::node(id);
        MemberVm {
            title: locale.format(keys::QUORUM_MATCH_TITLE, args![node, matched]),
            node,
            value: matched.to_string(),
            response: if matched >= index { Response::Yes } else { Response::Pending },
        }
    };
    let (majorities, learners) = majorities(locale, lab, &leader.config, member);
    let has_majority = majorities.iter().all(|majority| majority.have >= majority.needed);
    let node = labels::node(leader.id);
    let status = if !is_pending {
        locale.format(keys::QUORUM_ALL_COMMITTED, args![index])
    } else if has_majority && is_from_older_term(lab, leader, index) {
        locale.format(keys::QUORUM_OLDER_TERM, args![index, term = leader.term])
    } else {
        locale.format(keys::QUORUM_WAITS, args![node, index])
    };
    MeterVm {
        title: locale.format(keys::QUORUM_COMMIT, args![node, term = leader.term, index]),
        majorities,
        learners,
        status: under_rules(locale, lab, status),
        reached: !is_pending,
    }
}

/// Returns whether an entry is from an earlier term than the leader's. Such an entry is only
/// committed together with an entry of the current term (paper, section 5.4.2).
fn is_from_older_term(lab: &Lab, leader: &NodeView, index: Index) -> bool {
    lab.entries(leader.id, index..=index).first().is_some_and(|cell| cell.term < leader.term)
}

/// Returns the meter for a candidate's votes.
fn vote_meter(locale: Locale, lab: &Lab, depth: Depth, candidate: &NodeView) -> MeterVm {
    let ballots = diagram::labels::ballots(depth, candidate);
    let member = |id: NodeId| {
        let vote = ballots.iter().find(|(voter, _)| *voter == id);
        let (response, key) = match vote {
            Some((_, true)) => (Response::Yes, keys::QUORUM_GRANTED),
            Some((_, false)) => (Response::No, keys::QUORUM_REJECTED),
            None => (Response::Pending, keys::QUORUM_SILENT),
        };
        let node = labels::node(id);
        MemberVm { title: locale.format(key, args![node]), node, value: String::new(), response }
    };
    let (majorities, learners) = majorities(locale, lab, &candidate.config, member);
    let reached = majorities.iter().all(|majority| majority.have >= majority.needed);
    let key = if candidate.role == StateType::PreCandidate {
        keys::QUORUM_PRE_VOTE
    } else {
        keys::QUORUM_VOTE
    };
    let status = if reached { keys::QUORUM_WON } else { keys::QUORUM_MORE_VOTES };
    let node = labels::node(candidate.id);
    MeterVm {
        title: locale.format(key, args![node, term = candidate.term]),
        status: locale.get(status).into_owned(),
        majorities,
        learners,
        reached,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Time};
    use crate::store::Store;
    use crate::store::base::prefs::Tab;
    use crate::view_model::page::tabs::summaries;

    /// Plays a scenario from its start until a meter satisfies `predicate`.
    fn play_until(scenario: &str, predicate: impl Fn(&MeterVm) -> bool) -> QuorumVm {
        let mut store = Store::with_scenario(scenario);
        store.reduce(Time::Seek(0));
        for _ in 0..20_000 {
            let shown = quorum(store.scene());
            if shown.meters.iter().any(&predicate) {
                return shown;
            }
            store.run.timeline.step();
        }
        panic!("no meter ever satisfies the predicate");
    }

    #[test]
    fn a_proposal_fills_the_meter_until_a_majority_has_it() {
        let mut store = Store::fresh();
        store.reduce(Client::ProposeDraft);
        let shown = quorum(store.scene());
        let meter = &shown.meters[0];
        assert!(!meter.reached, "{meter:?}");
        assert_eq!(meter.majorities[0].needed, 2);
        assert!(meter.majorities[0].have < 2);
        let summary = |store: &Store| summaries(store.scene(), Tab::Quorum).remove(0).text;
        assert_eq!(summary(&store), "waiting for acknowledgements");
        assert!(shown.config.contains("n1, n2, n3"), "{}", shown.config);
        assert_eq!(shown.change, None, "no membership change is pending");
        for _ in 0..200 {
            store.run.timeline.step();
        }
        let meter = &quorum(store.scene()).meters[0];
        assert!(meter.reached && meter.majorities[0].have >= 2, "{meter:?}");
        assert_eq!(summary(&store), "committed up to 2");
    }

    #[test]
    fn without_the_rule_quorum_size_the_panel_has_the_smaller_quorum() {
        let mut store = Store::fresh();
        store.open_script_text(
            "cluster nodes=5 clock=off rules-off=quorum-size\npartition (1,2) (3,4,5)
            campaign 1\nstabilize",
        );
        store.reduce(Time::End);
        let shown = quorum(store.scene());
        assert!(shown.config.ends_with("A quorum is 2 of 5."), "{}", shown.config);
        let (meter, count) = (&shown.meters[0], &shown.meters[0].majorities[0]);
        assert_eq!((meter.reached, count.have, count.needed), (true, 2, 2));
    }

    #[test]
    fn an_election_meter_starts_with_pending_votes() {
        let counts_votes = |meter: &MeterVm| meter.majorities[0].members[0].value.is_empty();
        let shown = play_until("first-light", counts_votes);
        let members = &shown.meters[0].majorities[0].members;
        assert!(members.iter().any(|member| member.response == Response::Pending));
    }

    #[test]
    fn joint_consensus_has_two_majorities_and_a_pending_change() {
        let shown = play_until("joint-auto-leave", |meter| meter.majorities.len() == 2);
        assert!(shown.change.is_some());
        let majorities = &shown.meters[0].majorities;
        assert!(majorities.iter().all(|majority| !majority.label.is_empty()));
    }

    #[test]
    fn an_older_entry_on_a_majority_waits_for_a_newer_one() {
        let text = "from an earlier term";
        let shown = play_until("figure-8", |meter| meter.status.contains(text));
        assert!(shown.meters.iter().any(|meter| !meter.reached));
    }

    #[test]
    fn an_entry_that_is_committed_before_the_leader_knows_is_not_called_uncommitted() {
        let mut store = Store::with_scenario("joint-auto-leave");
        store.reduce(Time::Seek(97));
        let headline = crate::view_model::narration::headline(store.scene());
        assert!(headline.contains("index 3 is on a quorum of disks"), "{headline}");
        let meter = &quorum(store.scene()).meters[0];
        let expected = "n1 does not consider entry 3 committed until";
        assert!(meter.status.starts_with(expected), "{meter:?}");
        assert_eq!(meter.majorities[0].label, "new voters");
        assert_eq!(meter.majorities[1].label, "old voters");
    }
}
