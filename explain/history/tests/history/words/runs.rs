//! Generates random experiments: a few actions at a time, with pauses in which results appear.

use cluster::input::{
    Input, LinkSettings, MessageInput, NetworkInput, NodeInput, ReadMode, Request, Setting,
};
use cluster::prng::Prng;
use cluster::rule::Rule;
use cluster::{Cluster, ClusterConfig};
use raft_core::{
    ConfChangeSingle, ConfChangeType, ConfChangeV2, MessageType, NodeId, ProbeStrategy, StateType,
};
use timeline::Timeline;
use timeline::lab::Lab;

const RUN_STEPS: usize = 2_000;
const UNSAFE_RULES: [Rule; 4] = [
    Rule::Raft(raft_core::Rule::UpToDateVote),
    Rule::Raft(raft_core::Rule::OwnTermCommit),
    Rule::PersistBeforeSend,
    Rule::PersistVote,
];

struct User {
    rng: Prng,
    run: Timeline,
    /// Whether it loses disks and turns off rules.
    is_reckless: bool,
    writes: u64,
    changes: Vec<ConfChangeV2>,
}

pub(super) fn random(seed: u64) -> Timeline {
    let mut rng = Prng::stream(seed, 2);
    let mut config = ClusterConfig {
        pre_vote: rng.below(3) == 0,
        client_timeout_ms: 300 + 700 * rng.below(2),
        client_retries: rng.below(3) as u32,
        snapshot_every: [0, 0, 4][rng.below(3) as usize],
        snapshot_keep: 0,
        async_writes: rng.below(5) == 0,
        max_uncommitted_entries_size: [0, 0, 0, 60][rng.below(4) as usize],
        disable_proposal_forwarding: rng.below(10) == 0,
        probe: ProbeStrategy::ALL[rng.below(3) as usize],
        ..ClusterConfig::with_nodes([3, 3, 5, 5, 4, 1, 2][rng.below(7) as usize], seed)
    };
    swarm::random_hosts(seed, &mut config);
    let run = Timeline::new(Lab::Cluster(Cluster::new(config).unwrap()));
    let mut user = User { rng, run, is_reckless: seed % 3 == 2, writes: 0, changes: Vec::new() };
    user.push(Input::Node(1, NodeInput::Campaign));
    while user.run.len() < RUN_STEPS {
        let pause = [0, 3, 10, 30, 120][user.rng.below(5) as usize];
        for _ in 0..user.rng.below(pause + 1) {
            user.push(Input::Next);
        }
        user.act();
    }
    user.run
}

impl User {
    fn cluster(&self) -> &Cluster {
        self.run.lab().cluster().unwrap()
    }

    /// The simulator rejects an input that makes no sense now, such as a second crash.
    fn push(&mut self, input: Input) {
        self.run.push(input).ok();
    }

    fn any_node(&mut self) -> NodeId {
        1 + self.rng.below(self.cluster().node_count())
    }

    /// Usually returns a leader, which can be a stale one.
    fn target(&mut self) -> NodeId {
        let leads = |id: &NodeId| self.cluster().role(*id) == Some(StateType::Leader);
        let leaders = Vec::from_iter((1..=self.cluster().node_count()).filter(leads));
        if leaders.is_empty() || self.rng.below(4) == 0 {
            return self.any_node();
        }
        leaders[self.rng.below(leaders.len() as u64) as usize]
    }

    fn act(&mut self) {
        match self.rng.below(20) {
            0..=7 => self.send_requests(),
            8..=10 => self.disturb_node(),
            11 if self.rng.below(2) == 0 => self.write_to_stale_leader(),
            11..=13 => self.disturb_network(),
            14 if self.rng.below(3) == 0 => self.duplicate_proposal(),
            14 => self.disturb_message(),
            15 if self.is_reckless => self.break_assumption(),
            15 | 16 => self.reconfigure(),
            _ => self.recover(),
        }
    }

    fn send_requests(&mut self) {
        let (node, kind) = (self.target(), self.rng.below(10));
        for _ in 0..[1, 1, 1, 2, 3, 10][self.rng.below(6) as usize] {
            self.writes += 1;
            let (key, value) = ("x".into(), self.writes.to_string().into());
            let ask = |request| NodeInput::Ask { request };
            let input = match kind {
                0..=3 => ask(Request::Put { key, value }),
                4..=6 => NodeInput::Propose { data: format!("x={value}").into() },
                7 => {
                    let expected = Some((self.writes - 1).to_string().into());
                    ask(Request::Cas { key, expected, value })
                }
                8 => ask(Request::Get { key, mode: ReadMode::Index }),
                _ => ask(Request::Get { key, mode: ReadMode::Local }),
            };
            self.push(Input::Node(node, input));
            if kind > 6 {
                break;
            }
        }
    }

    fn disturb_node(&mut self) {
        let (node, target) = (self.any_node(), self.target());
        let input = match self.rng.below(10) {
            0..=2 => Input::Node(node, NodeInput::Crash),
            3 | 4 => Input::Node(target, NodeInput::Crash),
            5 | 6 => Input::Node(node, NodeInput::Campaign),
            7 => Input::Node(node, NodeInput::Pause),
            8 => Input::Node(node, NodeInput::StallDisk { on: true }),
            _ => Input::Node(target, NodeInput::TakeSnapshot),
        };
        self.push(input);
    }

    fn disturb_network(&mut self) {
        let (node, target) = (self.any_node(), self.target());
        let (from, to) = if self.rng.below(2) == 0 { (node, target) } else { (target, node) };
        let loss = |loss| LinkSettings { loss: Some(loss), ..LinkSettings::default() };
        let input = match self.rng.below(8) {
            0 | 1 => Input::Network(NetworkInput::Isolate { node: target }),
            2 => self.partition([node, target]),
            3 | 4 => Input::Network(NetworkInput::Cut { from, to }),
            5 => Input::Network(NetworkInput::HoldLink { from, to, on: true }),
            6 => Input::Set(Setting::Link { link: Some((from, to)), settings: loss(1_000) }),
            _ => {
                let settings =
                    LinkSettings { duplication: Some(300), reorder: Some(true), ..loss(150) };
                Input::Set(Setting::Link { link: None, settings })
            }
        };
        self.push(input);
    }

    fn partition(&self, side: [NodeId; 2]) -> Input {
        let sides = (1..=self.cluster().node_count()).partition(|id| side.contains(id));
        Input::Network(NetworkInput::Partition { groups: <[_; 2]>::from(sides).into() })
    }

    /// Leaves a leader with one follower, and writes to it after the others have had an election.
    fn write_to_stale_leader(&mut self) {
        let (leader, count) = (self.target(), self.cluster().node_count());
        let follower = leader % count + 1;
        self.push(self.partition([leader, follower]));
        self.push(Input::Node(follower % count + 1, NodeInput::Campaign));
        (0..150).for_each(|_| self.push(Input::Next));
        self.writes += 1;
        self.push(Input::Node(
            leader,
            NodeInput::Propose { data: format!("x={}", self.writes).into() },
        ));
        (0..60).for_each(|_| self.push(Input::Next));
    }

    fn disturb_message(&mut self) {
        use MessageInput::{Deliver, Drop, Duplicate, Hold};
        let input = [Deliver, Drop, Duplicate, Hold][self.rng.below(4) as usize];
        if let Some(id) = self.cluster().first_message_where(|it| !it.kind.is_heartbeat()) {
            self.push(Input::Message(id, input));
        }
    }

    fn duplicate_proposal(&mut self) {
        self.writes += 1;
        let (node, data) = (self.any_node(), format!("x={}", self.writes).into());
        self.push(Input::Node(node, NodeInput::Propose { data }));
        for _ in 0..10 {
            if let Some(id) =
                self.cluster().first_message_where(|it| it.kind == MessageType::MsgProp)
            {
                return self.push(Input::Message(id, MessageInput::Duplicate));
            }
            self.push(Input::Next);
        }
    }

    fn break_assumption(&mut self) {
        if self.rng.below(2) == 0 {
            let rule = UNSAFE_RULES[self.rng.below(UNSAFE_RULES.len() as u64) as usize];
            return self.push(Input::Set(Setting::Rule { rule, on: false }));
        }
        let node = self.any_node();
        self.push(Input::Node(node, NodeInput::Crash));
        self.push(Input::Node(node, NodeInput::LoseDisk));
    }

    /// No membership change is proposed twice, so that its text identifies it.
    fn reconfigure(&mut self) {
        use ConfChangeType::{ConfChangeAddLearnerNode, ConfChangeAddNode, ConfChangeRemoveNode};
        let (node_id, target) = (self.any_node(), self.target());
        let change_type = match self.rng.below(8) {
            0 | 1 => Some(ConfChangeAddNode),
            2 => Some(ConfChangeAddLearnerNode),
            3 => Some(ConfChangeRemoveNode),
            4 => None,
            5 => {
                let retries = self.rng.below(3) as u32;
                return self.push(Input::Set(Setting::Client { timeout_ms: 500, retries }));
            }
            _ => return self.push(Input::Node(target, NodeInput::TransferLeader { to: node_id })),
        };
        let changes = Vec::from_iter(
            change_type.map(|change_type| ConfChangeSingle { change_type, node_id }),
        );
        let change = ConfChangeV2 { changes, ..ConfChangeV2::default() };
        let is_in_log = self.cluster().config().bootstrap
            && change_type == Some(ConfChangeAddNode)
            && self.cluster().config().voters.contains(&node_id);
        if !self.changes.contains(&change) && !is_in_log {
            self.changes.push(change.clone());
            self.push(Input::Node(target, NodeInput::ProposeConfChange { change }));
        }
    }

    fn recover(&mut self) {
        for node in self.cluster().node_summaries() {
            let repairs = [
                (!node.up, NodeInput::Restart),
                (node.paused, NodeInput::Resume),
                (node.host.disk_stalled, NodeInput::StallDisk { on: false }),
            ];
            for (is_needed, input) in repairs {
                if is_needed && self.rng.below(4) > 0 {
                    self.push(Input::Node(node.id, input));
                }
            }
        }
        if !self.cluster().network_faults().is_empty() && self.rng.below(3) > 0 {
            self.push(Input::Network(NetworkInput::Heal));
        }
    }
}
