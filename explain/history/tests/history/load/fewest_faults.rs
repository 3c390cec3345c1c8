//! The faults that a period names reproduce it by themselves, and fewer do not.
//!
//! A run has fixed delays and at most three timed faults. A replay starts with the leader, the
//! client's node and the members that the period has had, and is judged by its events alone.

use super::oracle::numbers;
use crate::{history, play};
use cluster::event::{ClientEvent, Event, LogEvent, NodeEvent};
use cluster::prng::Prng;
use i18n::Locale;
use narration::format::Depth;
use raft_core::{NodeId, StateType};
use std::collections::BTreeMap;
use test_support::sweep;
use timeline::Timeline;

const GUARDS: &str = "prevote=true checkquorum=true";
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    Crash(NodeId),
    Pause(NodeId),
    Stall(NodeId),
    Isolation(NodeId),
    SlowDisk(NodeId),
    Removal(NodeId),
    Cut(NodeId, NodeId),
    SlowLink(NodeId, NodeId),
}

/// What a period says of the writes.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Harm {
    /// They are slow or fail, although the leader stays.
    UnderLeader,
    /// The leader commits none of them for as long as it is the leader.
    StuckLeader,
    /// They are slow or fail in any way.
    Any,
    /// None succeeds any more.
    Lasting,
}

#[derive(Debug)]
struct Start {
    settings: String,
    leader: NodeId,
    client: NodeId,
    removed: Vec<NodeId>,
}

impl Fault {
    fn random(rng: &mut Prng, nodes: u64) -> Self {
        let node = rng.between((1, nodes));
        let follower = rng.between((2, nodes));
        let (from, to) = if rng.below(2) == 0 { (1, follower) } else { (follower, 1) };
        match rng.below(12) {
            0 | 1 => Fault::Crash(node),
            2 => Fault::Pause(node),
            3 => Fault::Stall(node),
            4 => Fault::Isolation(node),
            5..=7 => Fault::SlowDisk(node),
            8 => Fault::Removal(node),
            9 => Fault::Cut(from, to),
            _ => Fault::SlowLink(from, to),
        }
    }

    fn command(self, proposer: NodeId) -> String {
        match self {
            Fault::Crash(node) => format!("crash {node}"),
            Fault::Pause(node) => format!("pause {node}"),
            Fault::Stall(node) => format!("stall-disk {node} on"),
            Fault::Isolation(node) => format!("isolate {node}"),
            Fault::SlowDisk(node) => format!("set fsync=600ms node={node}"),
            Fault::Removal(node) => format!("propose-conf-change {proposer} r{node}"),
            Fault::Cut(from, to) => format!("cut {from}->{to}"),
            Fault::SlowLink(from, to) => format!("link {from}->{to} delay=600ms"),
        }
    }

    /// Returns whether a part of a cause, such as `n1, n2 are down`, names this fault.
    fn is_named_by(self, clause: &str) -> bool {
        let names = |words: &[&str], node| {
            words.iter().any(|it| clause.contains(it)) && numbers(clause).contains(&node)
        };
        let names_link = |words, from, to| {
            let forms =
                [format!("n{from}→n{to}"), format!("n{from}⇄n{to}"), format!("n{to}⇄n{from}")];
            clause.contains(words) && forms.iter().any(|it| clause.contains(it))
        };
        match self {
            Fault::Crash(node) => names(&[" is down", " are down", " crashed"], node),
            Fault::Pause(node) => names(&["paused"], node),
            Fault::Stall(node) => names(&["stalled"], node),
            Fault::Isolation(node) => names(&["isolated", "cut off"], node),
            Fault::SlowDisk(node) => names(&["slow disk", "append thread"], node),
            Fault::Removal(node) => names(&["removed", "not a member"], node),
            Fault::Cut(from, to) => {
                names_link("blocked", from, to)
                    || names(&["cut off"], from)
                    || names(&["cut off"], to)
            }
            Fault::SlowLink(from, to) => names_link("slow messages", from, to),
        }
    }
}

impl Harm {
    fn of(cause: &str) -> Self {
        match cause {
            _ if cause.starts_with("No node") => Harm::Lasting,
            _ if cause.contains("cannot commit") => Harm::StuckLeader,
            _ if cause.contains(" wait") || cause.starts_with("The client") => Harm::UnderLeader,
            _ => Harm::Any,
        }
    }
}

impl Start {
    /// Returns the starts of the replays of the period that `run` is in. That no node can reach a
    /// quorum must hold with every member as the leader.
    fn resembling(
        &self,
        run: &Timeline,
        cause: &str,
        named: &[Fault],
        client: NodeId,
    ) -> Vec<Self> {
        let leader =
            match cause.split_once("The leader n").or(cause.split_once("no leader, because n")) {
                Some((_, rest)) => numbers(rest)[0],
                None => leader_at(run),
            };
        let nodes = run.lab().node_summaries();
        // A node that is down shows the members on its disk, which can be older.
        let running = nodes.iter().filter(|it| it.up);
        let informed = running.max_by_key(|it| (it.id == leader, it.log.applied));
        let voters = &informed.unwrap_or(&nodes[leader as usize - 1]).config.voters;
        let is_removed =
            |id: &NodeId| !voters.contains(id) && !named.contains(&Fault::Removal(*id));
        let removed = Vec::from_iter(nodes.iter().map(|it| it.id).filter(is_removed));
        let start = |leader: NodeId, client: NodeId| {
            // The removal of the leader would be a fault by itself.
            let removed = removed.iter().copied().filter(|id| *id != leader).collect();
            Start { settings: self.settings.clone(), leader, client, removed }
        };
        match Harm::of(cause) {
            Harm::Lasting => {
                let members = nodes.iter().map(|it| it.id).filter(|id| !removed.contains(id));
                members.map(|id| start(id, id)).collect()
            }
            Harm::StuckLeader => vec![start(leader, leader)],
            _ => vec![start(leader, client)],
        }
    }

    fn script(&self, commands: &str) -> String {
        let Start { settings, leader, client, removed } = self;
        let remove = |node| format!("propose-conf-change {leader} r{node}\nrun 500ms\n");
        let removals = String::from_iter(removed.iter().map(remove));
        format!(
            "cluster {settings} delay=40ms fsync=10ms\ncampaign {leader}\nrun 500ms\n{removals}\
             load 5/s {client}\nrun 500ms\n{commands}"
        )
    }

    fn suffers(&self, harm: Harm, faults: &[Fault]) -> bool {
        let commands = String::from_iter(faults.iter().map(|it| it.command(self.leader) + "\n"));
        let seconds = if harm == Harm::Lasting { 15 } else { 5 };
        let mut run = play(&self.script(&format!("{commands}run {seconds}s")));
        let (end_ms, mut open) = (run.lab().now_ms(), BTreeMap::new());
        let (mut is_harmed, mut last_success_ms) = (false, 0);
        let settled_ms = end_ms - 1_000 * seconds + 300;
        run.seek(0);
        while run.position() < run.len() && run.step() {
            let now_ms = run.lab().now_ms();
            is_harmed |= open.values().any(|sent_ms| now_ms > sent_ms + 500);
            for event in run.events() {
                match *event {
                    Event::Client(ClientEvent::RequestSent { request, .. }) => {
                        open.insert(request, now_ms);
                    }
                    Event::Client(ClientEvent::RequestAnswered { request, .. }) => {
                        open.remove(&request);
                        last_success_ms = now_ms;
                    }
                    Event::Client(_) => is_harmed = true,
                    Event::Node(NodeEvent::RoleChanged { from: StateType::Leader, .. })
                        if matches!(harm, Harm::UnderLeader | Harm::StuckLeader) =>
                    {
                        return is_harmed;
                    }
                    Event::Log(LogEvent::Committed { node, .. })
                        if harm == Harm::StuckLeader
                            && node == self.leader
                            && now_ms > settled_ms =>
                    {
                        return false;
                    }
                    _ => {}
                }
            }
        }
        if harm == Harm::Lasting { last_success_ms + 12_000 < end_ms } else { is_harmed }
    }
}

/// Returns the latest node to have been elected up to a step.
fn leader_at(run: &Timeline) -> NodeId {
    let cluster = run.lab().cluster().unwrap();
    let term = run.lab().node_summaries().iter().map(|it| it.term).max().unwrap();
    (1..=term).rev().find_map(|it| cluster.checker().ledger().leader_of(it)).unwrap()
}

/// Returns the number of periods that it has checked.
fn check(seed: u64) -> usize {
    let rng = &mut Prng::stream(seed, 1);
    let nodes = rng.between((3, 5));
    let host = ["", "host=etcdserver", "async-writes=true"][rng.below(3) as usize];
    let guards = ["", GUARDS][rng.below(2) as usize];
    let settings = format!("nodes={nodes} seed={seed} {host} {guards}");
    let start = Start { settings, leader: 1, client: rng.between((1, nodes)), removed: Vec::new() };
    let mut faults = Vec::new();
    for fault in [(); 3].map(|()| Fault::random(rng, nodes)) {
        faults.extend((!faults.contains(&fault)).then_some(fault));
    }
    let timed = |it: &Fault| format!("{}\nrun {}ms\n", it.command(1), rng.between((100, 2_500)));
    let script = start.script(&(String::from_iter(faults.iter().map(timed)) + "run 3s"));
    // Some faults exclude each other, such as the pause of a node that is down.
    let Ok(played) = script::play(&script, &Default::default()) else { return 0 };
    let mut run = played.timeline;
    let history = history(&run, Depth::Etcd);
    let view = history.view(&run, Locale::EN, Depth::Etcd);
    let mut periods = view.rows(0..history.rows_until(run.len()), run.len());
    periods.retain(|(_, row)| row.times.is_some());
    for (number, (_, row)) in periods.iter().enumerate() {
        let cause = row.reason.as_deref().unwrap_or_default();
        // Such a period points to a row, whose reason has its own oracle.
        if cause.contains(" stepped down") || cause.contains(" started an election") {
            continue;
        }
        let write =
            history.measurements.writes.iter().find(|it| it.period == Some(number)).unwrap();
        let clauses = || {
            let separators = [". ", ", because ", " at step ", " and "];
            let states = ["down", "paused", "isolated", "stalled", "blocked"];
            let text = states.iter().fold(cause.to_owned(), |text, it| {
                text.replace(&format!("{it}, "), &format!("{it}\n"))
            });
            separators.iter().fold(text, |text, it| text.replace(it, "\n"))
        };
        let mut named = faults.clone();
        named.retain(|fault| clauses().lines().any(|it| fault.is_named_by(it)));
        let harm = Harm::of(cause);
        run.seek(run.summaries().partition_point(|it| it.at_ms <= write.sent_ms + 500));
        // This does not say which link to the leader is cut.
        if cause.contains("cut off") {
            let leader = leader_at(&run);
            named.retain(
                |it| !matches!(*it, Fault::Cut(from, to) if from != leader && to != leader),
            );
            named.truncate(1);
        }
        assert!(!named.is_empty(), "{cause:?} names no fault in\n{script}");
        let replays = start.resembling(&run, cause, &named, write.node);
        let context = format!("{cause:?} names {named:?} in\n{script}\n{replays:?}");
        // A node whose disk is stalled can stay the leader, but cannot become it.
        let cannot_lead = |node, faults: &[Fault]| {
            harm == Harm::Lasting && node != leader_at(&run) && faults.contains(&Fault::Stall(node))
        };
        let are_enough = |faults: &[Fault]| {
            replays.iter().all(|it| cannot_lead(it.leader, faults) || it.suffers(harm, faults))
        };
        assert!(are_enough(&named), "too few: {context}");
        for at in 0..named.len() {
            let fewer = [&named[..at], &named[at + 1..]].concat();
            assert!(!are_enough(&fewer), "{fewer:?} are enough: {context}");
        }
    }
    periods.len()
}

#[test]
fn the_faults_that_a_period_names_reproduce_it_and_no_fewer_do() {
    let counts =
        sweep::map(sweep::seeds(200).chain([148, 289, 329, 368, 502, 878, 979, 999, 1084]), check);
    let periods: usize = counts.iter().sum();
    println!("{periods} periods in {} runs", counts.len());
    assert!(2 * periods > counts.len(), "only {periods} periods");
}
