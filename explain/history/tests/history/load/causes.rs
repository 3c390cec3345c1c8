//! Reads the English cause of a bad period, and looks for it in the run's faults and events.

use super::oracle::numbers;
use cluster::event::{Event, MachineEvent, NetworkEvent, NodeEvent};
use cluster::view::{LinkView, NodeView};
use raft_core::StateType::{Candidate, Leader};
use timeline::Timeline;

/// The cluster from one change of a role or of a fault to the next.
struct State {
    since_ms: u64,
    nodes: Vec<NodeView>,
    links: Vec<LinkView>,
    /// The longest fsync of each node.
    fsyncs: Vec<u64>,
}

impl State {
    fn node(&self, id: u64) -> &NodeView {
        &self.nodes[id as usize - 1]
    }

    fn runs(&self, id: u64) -> bool {
        self.node(id).up && !self.node(id).paused
    }

    fn leads(&self, id: u64) -> bool {
        self.node(id).role == Leader
    }

    fn is_cut(&self, from: u64, to: u64) -> bool {
        self.links.iter().any(|it| (it.from, it.to, it.cut) == (from, to, true))
    }

    fn has_majority(&self, id: u64) -> bool {
        let talks =
            |it: &&NodeView| self.runs(it.id) && !self.is_cut(id, it.id) && !self.is_cut(it.id, id);
        self.runs(id) && 2 * self.nodes.iter().filter(talks).count() > self.nodes.len()
    }
}

#[derive(Default)]
pub(super) struct Past {
    states: Vec<State>,
    /// The time and the link of each lost message.
    losses: Vec<(u64, u64, u64)>,
    /// The times at which a leader had a full window, with that leader.
    full_windows: Vec<(u64, u64)>,
}

impl Past {
    pub(super) fn read(&mut self, run: &Timeline) {
        let (now, cluster) = (run.lab().now_ms(), run.lab().cluster().unwrap());
        let mut has_changed = !run.last_input().unwrap().is_passing_time();
        for event in run.events() {
            match event {
                Event::Node(NodeEvent::RoleChanged { .. } | NodeEvent::TermChanged { .. })
                | Event::Machine(MachineEvent::Crashed { .. }) => has_changed = true,
                Event::Network(NetworkEvent::Lost { message, .. }) => {
                    self.losses.push((now, message.from, message.to));
                }
                _ => {}
            }
        }
        let nodes = cluster.node_summaries();
        let full = nodes.iter().filter(|it| it.progress.iter().any(|row| row.inflights.full));
        self.full_windows.extend(full.map(|it| (now, it.id)));
        if has_changed {
            let fsyncs = nodes.iter().map(|it| cluster.fsync_ms(it.id).unwrap().1).collect();
            self.states.push(State { since_ms: now, nodes, links: cluster.links(), fsyncs });
        }
    }

    /// Each sentence must have been true at some time between `from` and `to`. An outage can have
    /// started earlier.
    pub(super) fn assert_true(&self, text: &str, (from, to): (u64, u64), run: &Timeline) {
        let [first, end] =
            [from, to + 1].map(|ms| self.states.partition_point(|it| it.since_ms < ms));
        let (so_far, during) = (&self.states[..end], &self.states[first.saturating_sub(1)..end]);
        let was = |test: &dyn Fn(&State) -> bool| during.iter().any(test);
        let has_been = |test: &dyn Fn(&State) -> bool| so_far.iter().any(test);
        for sentence in text.split_inclusive(". ") {
            let (says, ids) = (|words| sentence.contains(words), numbers(sentence));
            let mut links = ids.as_chunks().0.iter().map(|&[from, to]| (from, to));
            let is_true = if says("slow disk") || says("append thread") {
                let is_slow = |id: &u64| was(&|it| it.fsyncs[*id as usize - 1] >= 50);
                ids.iter().all(is_slow) && (!says("the leader") || was(&|it| it.leads(ids[0])))
            } else if says("stalled disk") {
                ids.iter().all(|id| has_been(&|it| it.node(*id).host.disk_stalled))
            } else if says("slow messages") {
                let is_slow = |it: &LinkView| it.delay_ms.1 > 60;
                let has = |link| {
                    was(&|it| it.links.iter().any(|it| (it.from, it.to) == link && is_slow(it)))
                };
                was(&|it| it.links.iter().any(is_slow)) && links.all(has)
            } else if says("Messages are lost") {
                let lost = || self.losses.iter().filter(|it| (from..=to).contains(&it.0));
                lost().count() > 0 && links.all(|link| lost().any(|it| (it.1, it.2) == link))
            } else if says("full window") {
                self.full_windows.iter().any(|it| it.1 == ids[0] && (from..=to).contains(&it.0))
            } else if says("client’s node") {
                let has_no_link = |it: &State| {
                    it.nodes.iter().any(|other| {
                        it.leads(other.id)
                            && (it.is_cut(other.id, ids[0]) || it.is_cut(ids[0], other.id))
                    })
                };
                match sentence.rsplit(", ").next().unwrap() {
                    "has crashed." => was(&|it| !it.node(ids[0]).up),
                    "is paused." => was(&|it| it.node(ids[0]).paused),
                    "is cut off from the leader." => was(&has_no_link),
                    "knows of no leader." => was(&|it| it.node(ids[0]).lead == 0),
                    _ => was(&|it| !it.leads(ids[0])),
                }
            } else {
                self.is_true_of_outage(sentence, so_far)
            };
            assert!(is_true, "{sentence} in {from}..{to} of\n{}", script::write(run));
        }
    }

    fn is_true_of_outage(&self, sentence: &str, so_far: &[State]) -> bool {
        let (says, ids) = (|words| sentence.contains(words), numbers(sentence));
        let has_been = |test: &dyn Fn(&State) -> bool| so_far.iter().any(test);
        let has_led_until = |id, test: &dyn Fn(&State) -> bool| {
            so_far.windows(2).any(|it| it[0].leads(id) && test(&it[1]))
        };
        if says("has crashed") {
            has_led_until(ids[0], &|it| !it.node(ids[0]).up)
        } else if says("is paused") {
            has_led_until(ids[0], &|it| it.node(ids[0]).paused)
        } else if says("not running") {
            has_been(&|it| {
                it.leads(ids[0])
                    && ids[1..].iter().all(|id| !it.runs(*id))
                    && !it.has_majority(ids[0])
            })
        } else if says("hears from no other") {
            has_led_until(ids[0], &|it| {
                it.nodes.iter().all(|own| own.id == ids[0] || it.is_cut(own.id, ids[0]))
            })
        } else if says("The partition leaves") {
            has_led_until(ids[0], &|it| {
                it.links.iter().any(|it| it.cut) && !it.has_majority(ids[0])
            })
        } else if says("later term") {
            so_far
                .windows(2)
                .any(|it| it[0].leads(ids[1]) && it[1].node(ids[0]).term > it[0].node(ids[1]).term)
        } else if says("has stepped down") {
            has_led_until(ids[0], &|it| !it.leads(ids[0]))
        } else if says("No node can reach") {
            has_been(&|it| it.nodes.iter().all(|own| !it.has_majority(own.id)))
        } else if says("There is no leader") {
            has_been(&|it| it.nodes.iter().all(|own| !it.leads(own.id)))
        } else if says("Elections time out") {
            so_far.windows(2).any(|it| {
                it[0]
                    .nodes
                    .iter()
                    .any(|own| own.role == Candidate && it[1].node(own.id).term > own.term)
            })
        } else if says("Electing") {
            // The election can end after the period.
            let is_elected = |it: &[State]| !it[0].leads(ids[0]) && it[1].leads(ids[0]);
            let took_ms = ids[1] * 1_000 + ids[2] * 100;
            let has_start = |end: u64| {
                self.states.iter().any(|it| (it.since_ms + took_ms).abs_diff(end) <= 100)
            };
            self.states.windows(2).any(|it| is_elected(it) && has_start(it[1].since_ms))
        } else {
            says("to catch up") || says("no single cause")
        }
    }
}
