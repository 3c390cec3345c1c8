//! Chooses a random fault.

use crate::store::run::fault_target::Target;
use cluster::input::{Input, LinkSettings, NetworkInput, NodeInput, Setting};
use cluster::prng::Prng;
use cluster::sorting::SortWithKey;
use raft_core::NodeId;
use status::Status;
use timeline::lab::Lab;

/// The simulator's own streams of random numbers are below this one.
const FIRST_STREAM: u64 = 1 << 32;

/// How often a fault is drawn before the turn passes without one.
const MAX_DRAWS: usize = 20;

/// The time that a slow link or disk takes in addition.
const SLOWDOWN_MS: u64 = 300;

/// About one fault in this many may take the quorum away.
const FAULTS_PER_OUTAGE: u64 = 8;

#[derive(Clone)]
pub(super) struct Fault {
    pub inputs: Vec<Input>,
    /// The inverse of the inputs.
    pub repairs: Vec<Input>,
}

/// Returns a fault that touches no node and no link which has a fault already.
pub(super) fn choose(lab: &Lab, turn: u64) -> Option<Fault> {
    let cluster = lab.cluster()?;
    let mut random = Prng::stream(lab.seed(), FIRST_STREAM + turn);
    let is_outage = random.below(FAULTS_PER_OUTAGE) == 0;
    let faulty = Target::faulty(cluster);
    let is_allowed = |fault: &Fault| {
        let mut targets =
            fault.inputs.iter().flat_map(|it| Target::all_of(it, cluster.node_count()));
        targets.all(|target| !faulty.iter().any(|it| it.is_beside(target)))
            && fault.inputs.iter().all(|input| lab.check(input).is_ok())
            && (is_outage || leaves_quorum(lab, fault))
    };
    (0..MAX_DRAWS).filter_map(|_| draw(lab, &mut random, is_outage)).find(is_allowed)
}

fn draw(lab: &Lab, random: &mut Prng, is_outage: bool) -> Option<Fault> {
    let cluster = lab.cluster()?;
    let mut nodes = Vec::from_iter(1..=cluster.node_count());
    // A fault of the leader shows the most, so it comes first half of the time.
    let first = if random.below(2) == 0 { cluster.leader() } else { None };
    nodes.sort_with_key(|node| if Some(*node) == first { 0 } else { random.draw() });
    let majority = status::majority(nodes.len());
    let slower = |(least, most): (u64, u64)| (least + SLOWDOWN_MS, most + SLOWDOWN_MS);
    Some(match random.below(6) {
        _ if is_outage => crash(&nodes[..majority]),
        0 | 1 => crash(&nodes[..1]),
        2 | 3 => {
            // Neighbours keep their places in the drawings.
            let mut ring = Vec::from_iter(1..=cluster.node_count());
            ring.rotate_left(nodes[0] as usize - 1);
            partition(ring.split_at(nodes.len() - majority))
        }
        4 => {
            let link = (nodes[0], *nodes.get(1)?);
            let usual = lab.links().iter().find(|it| (it.from, it.to) == link)?.delay_ms;
            let set = |ms| {
                let settings = LinkSettings { delay_ms: Some(ms), ..LinkSettings::default() };
                vec![Input::Set(Setting::Link { link: Some(link), settings })]
            };
            Fault { inputs: set(slower(usual)), repairs: set(usual) }
        }
        _ => {
            let usual = cluster.config().fsync_ms;
            let set = |ms| vec![Input::Set(Setting::Fsync { node: Some(nodes[0]), ms })];
            Fault { inputs: set(slower(usual)), repairs: set(usual) }
        }
    })
}

fn crash(nodes: &[NodeId]) -> Fault {
    let on_all =
        |input: NodeInput| nodes.iter().map(|it| Input::Node(*it, input.clone())).collect();
    Fault { inputs: on_all(NodeInput::Crash), repairs: on_all(NodeInput::Restart) }
}

fn partition((minority, majority): (&[NodeId], &[NodeId])) -> Fault {
    let mut groups = vec![minority.to_vec(), majority.to_vec()];
    groups.iter_mut().for_each(|group| group.sort_unstable());
    let across = minority.iter().flat_map(|a| majority.iter().flat_map(|b| [(*a, *b), (*b, *a)]));
    Fault {
        inputs: vec![Input::Network(NetworkInput::Partition { groups })],
        repairs: across
            .map(|(from, to)| Input::Network(NetworkInput::Uncut { from, to }))
            .collect(),
    }
}

fn leaves_quorum(lab: &Lab, fault: &Fault) -> bool {
    let mut after = lab.clone();
    for input in &fault.inputs {
        after.apply(input);
    }
    let status = Status::of(&after);
    status.nodes.iter().any(|node| status.has_working_quorum(node))
}
