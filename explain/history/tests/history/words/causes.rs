//! The rules for the cause of a bad period. Their steps lead from the sending of one write, which
//! is the subject, to its failure or to when it is slow.

use super::copies::happened;
use super::pattern::{self, Rules, Said};
use super::record::{Step, is_majority};
use cluster::event::Event::Network;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::view::NodeView;
use raft_core::MessageType::{MsgProp, MsgVote, MsgVoteResp};
use raft_core::StateType::{Candidate, Leader};
use raft_core::{ConfState, NodeId};

/// The longest fsync and the longest delay with the default settings.
const USUAL_FSYNC_MS: u64 = 15;
const USUAL_DELAY_MS: u64 = 60;
/// For this long after a message is lost, writes can still suffer from that.
const AFTERMATH_MS: u64 = 1_000;

#[rustfmt::skip]
pub(super) const RULES: Rules = &[
    ("It waits for {t}", |s| s.has_waits()),
    ("Writes waits for {t}", |s| s.has_waits()),
    ("The quorum needs {n}", |s| s.was(|it| s.needs(it, &[]))),
    ("The quorum needs one of {n}", |s| s.was(|it| s.needs(it, &[]))),
    ("The quorum needs {n}, because {t}", |s| s.was(|it| s.faults(it).is_some_and(|faults| s.needs(it, &faults)))),
    ("The quorum needs one of {n}, because {t}", |s| s.was(|it| s.faults(it).is_some_and(|faults| s.needs(it, &faults)))),
    ("The client sends to {n}", |s| s.is_client()),
    ("The commit does not need {n}’s copy, but the client sends to {n}", |s| {
        s.is_client() && s.node(0) == s.node(1) && s.was(|it| it.nodes.iter().any(|leader| {
            let mut helpers = it.helpers(leader.id, &it.all_faults());
            let is_lossy = |id: &NodeId| it.cluster.links().iter().any(|link| link.loss > 0 && (link.from, link.to) == (leader.id, *id));
            helpers.retain(|id| *id != s.node(0) && !is_lossy(id));
            leader.role == Leader && is_majority(&leader.config, &helpers)
        }))
    }),

    ("The client’s node, {n}, has crashed", |s| s.is_client() && s.was(|it| !it.node(s.node(0)).up)),
    ("The client’s node, {n}, is paused", |s| s.is_client() && s.was(|it| it.node(s.node(0)).paused)),
    ("The client’s node, {n}, is cut off from the leader", |s| s.is_client() && s.was_with_leader(|it, leader| {
        !it.delivers(leader.id, s.node(0)) || !it.delivers(s.node(0), leader.id)
    })),
    ("The client’s node, {n}, is not a member", |s| s.is_client() && s.was_with_leader(|it, leader| {
        let own = it.node(s.node(0));
        !is_member(own.id, leader) || own.log.applied > leader.log.applied && !is_member(own.id, own)
    })),
    ("The client’s node, {n}, still acts as the leader of a earlier term", |s| {
        s.is_client() && s.was_with_leader(|it, leader| it.leads(s.node(0)) && it.node(s.node(0)).term < leader.term)
    }),
    ("The client’s node, {n}, does not know the leader", |s| {
        s.is_client() && s.was_with_leader(|it, leader| it.node(s.node(0)).lead != leader.id)
    }),
    ("The leader’s message to it waits for {t}", |s| s.has_waits()),
    ("{n} started a election at step {#}, for a later term than the leader’s", |s| {
        let (id, step) = (s.node(0), &s.run.steps[s.numbers[0] as usize]);
        let term = step.node(id).term;
        step.node(id).role == Candidate
            && s.run.steps[s.numbers[0] as usize - 1].node(id).term < term
            && s.was_with_leader(|_, leader| leader.term < term)
    }),
    ("The client’s node, {n}, does not forward proposal", |s| s.is_client() && s.now().cluster.config().disable_proposal_forwarding),

    ("There is no leader", |s| (s.since..=s.at).any(|at| s.run.newest_leader(at).is_none())),
    ("Writes find no leader, because {n} crashed at step {#}", |s| s.has_no_leader_since(false)),
    ("Writes find no leader, because {n} stepped down at step {#}", |s| s.has_no_leader_since(true)),
    ("The leader {n} has been removed, so no write gets past it", |s| {
        s.was(|it| it.leads(s.node(0)) && !is_member(s.node(0), it.node(s.node(0))))
    }),
    ("The leader {n} cannot commit, because {t}", |s| s.was(|it| {
        it.leads(s.node(0)) && s.faults(it).is_some_and(|faults| it.is_least(&faults, |some| !it.has_quorum_despite(s.node(0), &it.node(s.node(0)).config, some)))
    })),
    ("No node can reach a quorum, because {t}", |s| s.was(|it| {
        let blocks_all = |some: &[Fault]| it.nodes.iter().all(|node| !it.could_lead(node, some));
        s.faults(it).is_some_and(|faults| it.is_least(&faults, blocks_all))
    })),
    ("The leader drops proposal during the transfer to {n}", |s| {
        s.was(|it| it.nodes.iter().any(|node| node.lead_transferee == s.node(0)))
    }),
];

/// The sentences that need to hold for only one write of a period.
#[rustfmt::skip]
pub(super) const REMARKS: Rules = &[
    ("A candidate times out before its votes arrive", |s| s.was(|step| step.cluster.messages().iter().any(|it| {
        let candidate = step.nodes.iter().find(|node| node.id == if it.kind == MsgVote { it.from } else { it.to });
        [MsgVote, MsgVoteResp].contains(&it.kind) && candidate.is_some_and(|node| node.role == Candidate && node.term > it.term)
    }))),
    ("Writes that a follower forwards to {n} is lost", |s| {
        happened!(s, Network(NetworkEvent::Lost { message, .. }) if (message.kind, message.to) == (MsgProp, s.node(0)))
    }),
];

#[rustfmt::skip]
const WAITS: Rules = &[
    ("the slow disk of the leader {n}", |s| s.has_slow_disk(s.node(0)) && s.was(|it| it.leads(s.node(0)))),
    ("the slow disk of {n}", |s| s.each_node(|id| s.has_slow_disk(id))),
    ("the disk of {n}, in the queue of the append thread", |s| s.each_node(|id| s.was(|it| {
        let node = it.node(id);
        node.host.is_async() && (s.has_slow_disk(id) || node.host.wal_synced + 2 < node.log.last)
    }))),
    ("the stalled disk of {n}", |s| s.each_node(|id| s.was(|it| it.node(id).host.disk_stalled))),
    ("slow message on {t}", |s| s.holds_for_links(|step, ends| {
        let is_slow = |it: &cluster::view::MessageView| it.held || it.due_ms > it.sent_ms + USUAL_DELAY_MS;
        step.cluster.links().iter().any(|it| (it.from, it.to) == ends && it.delay_ms.1 > USUAL_DELAY_MS)
            || step.cluster.messages().iter().any(|it| (it.from, it.to) == ends && is_slow(it))
    })),
    ("message that is lost on {t}", |s| s.looking_back(s.run.ms(s.at) - s.run.ms(s.since) + AFTERMATH_MS).has_losses()),
    ("the full window of {n}, its limit of unacknowledged appends{t}", |s| s.has_full_window()),
    ("the full window of {n}, its limit of unacknowledged appends", |s| s.has_full_window()),
    ("the size limit of {n}, which allows one entry per message", |s| s.was(|it| it.cluster.config().max_size_per_msg < 100)),
    ("{n} to catches up", |s| s.each_node(|id| s.was_with_leader(|_, leader| {
        leader.progress.iter().any(|it| it.follower == id && it.matched < leader.log.last)
    }))),
];

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Fault {
    Down(NodeId),
    Paused(NodeId),
    Stalled(NodeId),
    Isolated(NodeId),
    Blocked(NodeId, NodeId),
    /// All links that are blocked, except those of isolated nodes.
    Partition,
}

/// Reads a list such as `n1 is down, n2 is paused and n2→n3 is blocked`, in the singular.
fn faults(text: &str) -> Option<Vec<Fault>> {
    let of_clause = |clause: &str| {
        let (subject, state) = clause.split_once(" is ")?;
        let of_nodes = |list: &str, fault: fn(NodeId) -> Fault| {
            Some(Vec::from_iter(pattern::nodes(list)?.into_iter().map(fault)))
        };
        match state {
            "down" => of_nodes(subject, Fault::Down),
            "paused" => of_nodes(subject, Fault::Paused),
            "isolated" => of_nodes(subject, Fault::Isolated),
            "stalled" => of_nodes(subject.strip_prefix("the disk of ")?, Fault::Stalled),
            "blocked" => {
                Some(links(subject)?.iter().map(|it| Fault::Blocked(it.0, it.1)).collect())
            }
            "partitioned" if subject == "the network" => Some(vec![Fault::Partition]),
            _ => None,
        }
    };
    let states = ["down", "paused", "isolated", "stalled", "blocked", "partitioned"];
    let text = states
        .iter()
        .fold(text.to_owned(), |text, it| text.replace(&format!("{it}, "), &format!("{it} and ")));
    Some(text.split(" and ").map(of_clause).collect::<Option<Vec<_>>>()?.concat())
}

/// Reads `n1→n2, n1⇄n3`.
fn links(text: &str) -> Option<Vec<(NodeId, NodeId)>> {
    let directions = |link: &str| {
        let (from, to) = link.split_once(['→', '⇄'])?;
        let [from, to] = [pattern::nodes(from)?[0], pattern::nodes(to)?[0]];
        Some(if link.contains('⇄') { vec![(from, to), (to, from)] } else { vec![(from, to)] })
    };
    Some(text.split(", ").map(directions).collect::<Option<Vec<_>>>()?.concat())
}

fn is_member(id: NodeId, leader: &NodeView) -> bool {
    let config = &leader.config;
    [&config.voters, &config.voters_outgoing, &config.learners].iter().any(|it| it.contains(&id))
}

impl Step {
    fn leads(&self, id: NodeId) -> bool {
        self.node(id).role == Leader
    }

    /// A node that lacks entries which another has applied is judged by that one's configuration.
    fn could_lead(&self, node: &NodeView, faults: &[Fault]) -> bool {
        let ahead = self.nodes.iter().filter(|it| it.log.applied > node.log.last);
        let informed = ahead.max_by_key(|it| it.log.applied);
        let config = &informed.unwrap_or(node).config;
        let is_voter = config.voters.iter().chain(&config.voters_outgoing).any(|id| *id == node.id);
        (is_voter || informed.is_none() && node.role == Leader)
            && self.has_quorum_despite(node.id, config, faults)
    }

    fn is_isolated(&self, id: NodeId) -> bool {
        let mut others = self.nodes.iter().filter(|it| it.id != id);
        self.nodes.len() > 1
            && others.all(|it| !self.delivers(id, it.id) && !self.delivers(it.id, id))
    }

    fn has(&self, fault: Fault) -> bool {
        match fault {
            Fault::Down(id) => self.nodes.iter().all(|it| it.id != id || !it.up),
            Fault::Paused(id) => self.node(id).paused,
            Fault::Stalled(id) => self.node(id).host.disk_stalled,
            Fault::Isolated(id) => self.is_isolated(id),
            Fault::Blocked(from, to) => !self.delivers(from, to),
            Fault::Partition => {
                self.cluster.links().iter().any(|it| !self.delivers(it.from, it.to))
            }
        }
    }

    fn all_faults(&self) -> Vec<Fault> {
        let kinds = [Fault::Down, Fault::Paused, Fault::Stalled, Fault::Isolated];
        let faults = self.nodes.iter().flat_map(|node| kinds.map(|kind| kind(node.id)));
        let unborn =
            (self.nodes.len() + 1..=cluster::MAX_NODES).map(|id| Fault::Down(id as NodeId));
        faults.chain(unborn).chain([Fault::Partition]).filter(|it| self.has(*it)).collect()
    }

    /// Returns the nodes that could acknowledge entries of `leader`, if there were no other faults.
    fn helpers(&self, leader: NodeId, faults: &[Fault]) -> Vec<NodeId> {
        (1..=cluster::MAX_NODES as NodeId)
            .filter(|id| self.works_with(*id, leader, faults))
            .collect()
    }

    fn works_with(&self, node: NodeId, leader: NodeId, faults: &[Fault]) -> bool {
        let ends = [node, leader];
        !faults.iter().any(|fault| match *fault {
            Fault::Down(id) | Fault::Paused(id) | Fault::Stalled(id) => id == node,
            _ if node == leader => false,
            Fault::Isolated(id) => ends.contains(&id),
            Fault::Blocked(from, to) => ends.contains(&from) && ends.contains(&to),
            Fault::Partition => {
                !(self.delivers(node, leader) && self.delivers(leader, node))
                    && !ends.iter().any(|id| self.is_isolated(*id))
            }
        })
    }

    fn has_quorum_despite(&self, id: NodeId, config: &ConfState, faults: &[Fault]) -> bool {
        let node = self.node(id);
        let helpers = self.helpers(id, faults);
        let stops = |it: &Fault| match *it {
            Fault::Down(own) | Fault::Paused(own) => own == id,
            Fault::Stalled(own) => own == id && !(node.role == Leader && node.host.is_async()),
            _ => false,
        };
        !faults.iter().any(stops) && is_majority(config, &helpers)
    }

    /// Returns whether `faults` do some harm, but not without any one of them.
    fn is_least(&self, faults: &[Fault], harms: impl Fn(&[Fault]) -> bool) -> bool {
        let without = |at: usize| [&faults[..at], &faults[at + 1..]].concat();
        harms(faults) && (0..faults.len()).all(|at| !harms(&without(at)))
    }
}

impl<'a> Said<'a> {
    pub(super) fn looking_back(&self, ms: u64) -> Self {
        let is_earlier = |at: &usize| self.run.ms(*at) + ms < self.run.ms(self.at);
        Said { since: (0..self.at).rfind(is_earlier).unwrap_or(0), ..self.clone() }
    }

    /// A write can fail in the step that changes the state, so the state before it counts too.
    fn was(&self, test: impl Fn(&Step) -> bool) -> bool {
        let steps = &self.run.steps[self.since.max(1) - 1..=self.at];
        let has_all_nodes =
            |it: &&Step| self.nodes.concat().iter().all(|id| *id as usize <= it.nodes.len());
        steps.iter().rev().filter(has_all_nodes).any(test)
    }

    fn was_with_leader(&self, test: impl Fn(&Step, &NodeView) -> bool) -> bool {
        self.was(|step| step.nodes.iter().any(|it| it.role == Leader && test(step, it)))
    }

    /// Returns whether a leader has left in the step that is named, and no other has been elected
    /// between there and the first of the steps.
    fn has_no_leader_since(&self, is_step_down: bool) -> bool {
        let (id, left) = (self.node(0), self.numbers[0] as usize);
        let [before, after] = [left - 1, left].map(|at| &self.run.steps[at]);
        // A node can be elected, step down and crash in one step.
        let changes = Vec::from_iter(after.events.iter().filter_map(|event| match *event {
            Event::Node(NodeEvent::RoleChanged { node, from, to, .. }) if node == id => {
                Some((from, to))
            }
            _ => None,
        }));
        let has_led = before.leads(id) || changes.iter().any(|(_, to)| *to == Leader);
        let has_stepped_down = changes.iter().any(|(from, _)| *from == Leader);
        let is_leaderless = |at: usize| self.run.newest_leader(at).is_none();
        has_led
            && !after.leads(id)
            && if is_step_down { has_stepped_down } else { !after.node(id).up }
            && left <= self.at
            && (left..=self.since.max(left)).all(is_leaderless)
    }

    fn is_client(&self) -> bool {
        self.each(|name| self.run.writes[name].attempts[0].1 == self.node(0))
    }

    /// Returns the faults in the sentence, if a step has all of them.
    fn faults(&self, step: &Step) -> Option<Vec<Fault>> {
        let exists = |it: &Fault| match *it {
            Fault::Paused(id) | Fault::Stalled(id) | Fault::Isolated(id) => {
                id as usize <= step.nodes.len()
            }
            _ => true,
        };
        faults(&self.texts[0]).filter(|all| all.iter().all(|it| exists(it) && step.has(*it)))
    }

    /// Returns whether some `faults` are just enough to leave a leader without a quorum, unless one
    /// of the sentence's nodes is in it.
    fn needs(&self, step: &Step, faults: &[Fault]) -> bool {
        step.nodes.iter().filter(|it| it.role == Leader).any(|leader| {
            step.is_least(faults, |some| {
                let mut others = step.helpers(leader.id, some);
                others.retain(|id| !self.nodes[0].contains(id));
                !is_majority(&leader.config, &others)
            })
        })
    }

    pub(super) fn has_waits(&self) -> bool {
        let context = Said::new(self.run, self.since, self.at, self.subject);
        self.texts[0].split(" and ").all(|phrase| {
            pattern::find(&[WAITS], phrase, &context).is_some_and(|(_, check, said)| check(&said))
        })
    }

    /// An fsync that has started on a slow disk does not get faster with its repair.
    fn has_slow_disk(&self, id: NodeId) -> bool {
        self.was(|it| {
            let due_ms = it.cluster.busy_until_ms(id).unwrap_or(0);
            it.cluster.fsync_ms(id).unwrap().1 > USUAL_FSYNC_MS
                || due_ms > it.cluster.now_ms() + USUAL_FSYNC_MS
        })
    }

    fn has_full_window(&self) -> bool {
        self.was(|it| it.node(self.node(0)).progress.iter().any(|row| row.inflights.full))
    }

    /// Returns whether `test` holds at some step for each link that is named, or for as many links
    /// as are counted.
    fn holds_for_links(&self, test: impl Fn(&Step, (NodeId, NodeId)) -> bool) -> bool {
        let holds = |ends: &(NodeId, NodeId)| self.was(|step| test(step, *ends));
        let all = self.now().cluster.links().into_iter().map(|it| (it.from, it.to));
        match self.texts[0].strip_suffix(" links") {
            Some(count) => all.filter(holds).count() >= count.parse().unwrap(),
            None => links(&self.texts[0]).is_some_and(|named| named.iter().all(holds)),
        }
    }

    fn has_losses(&self) -> bool {
        let has_lost = |step: &Step, ends| {
            step.events.iter().any(|it| matches!(it, Network(NetworkEvent::Lost { message, .. }) if (message.from, message.to) == ends))
        };
        happened!(self, Network(NetworkEvent::Lost { .. }))
            && self.holds_for_links(|step, ends| {
                has_lost(step, ends)
                    || step.cluster.links().iter().any(|it| (it.from, it.to) == ends && it.loss > 0)
            })
    }
}
