//! Chooses a random fault.

use crate::store::run::faults::target::Target;
use cluster::input::{Input, LinkSettings, NetworkInput, NodeInput, Setting};
use cluster::prng::Prng;
use raft_core::NodeId;
use sorting::SortWithKey;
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

/// The inputs of one fault.
type Fault = Vec<Input>;

/// Returns a fault that touches no node and no link which has a fault already.
pub(super) fn choose(lab: &Lab, turn: u64) -> Option<Fault> {
    let cluster = lab.cluster()?;
    let mut random = Prng::stream(lab.seed(), FIRST_STREAM + turn);
    let is_outage = random.below(FAULTS_PER_OUTAGE) == 0;
    let faulty = Target::faulty(cluster);
    let is_allowed = |fault: &Fault| {
        let mut targets = fault.iter().flat_map(|it| Target::all_of(it, cluster.node_count()));
        targets.all(|target| !faulty.iter().any(|it| it.is_beside(target)))
            && fault.iter().all(|input| lab.check(input).is_ok())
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
            vec![set_delay(Some(link), slower(usual))]
        }
        _ => {
            let ms = slower(cluster.config().fsync_ms);
            vec![Input::Set(Setting::Fsync { node: Some(nodes[0]), ms })]
        }
    })
}

fn set_delay(link: Option<(NodeId, NodeId)>, ms: (u64, u64)) -> Input {
    let settings = LinkSettings { delay_ms: Some(ms), ..LinkSettings::default() };
    Input::Set(Setting::Link { link, settings })
}

fn crash(nodes: &[NodeId]) -> Fault {
    nodes.iter().map(|it| Input::Node(*it, NodeInput::Crash)).collect()
}

fn partition((minority, majority): (&[NodeId], &[NodeId])) -> Fault {
    let mut groups = vec![minority.to_vec(), majority.to_vec()];
    groups.iter_mut().for_each(|group| group.sort_unstable());
    vec![Input::Network(NetworkInput::Partition { groups })]
}

/// Returns the inverse of one input of a fault.
pub(super) fn repairs(input: &Input) -> Vec<Input> {
    let usual = |(least, most): (u64, u64)| {
        (least.saturating_sub(SLOWDOWN_MS), most.saturating_sub(SLOWDOWN_MS))
    };
    match *input {
        Input::Node(node, NodeInput::Crash) => vec![Input::Node(node, NodeInput::Restart)],
        Input::Network(NetworkInput::Partition { ref groups }) if groups.len() == 2 => {
            let links_of = |a: NodeId| groups[1].iter().flat_map(move |b| [(a, *b), (*b, a)]);
            let across = groups[0].iter().copied().flat_map(links_of);
            across.map(|(from, to)| Input::Network(NetworkInput::Uncut { from, to })).collect()
        }
        Input::Set(Setting::Link { link, settings: LinkSettings { delay_ms: Some(ms), .. } }) => {
            vec![set_delay(link, usual(ms))]
        }
        Input::Set(Setting::Fsync { node, ms }) => {
            vec![Input::Set(Setting::Fsync { node, ms: usual(ms) })]
        }
        _ => Vec::new(),
    }
}

fn leaves_quorum(lab: &Lab, fault: &Fault) -> bool {
    let mut after = lab.clone();
    for input in fault {
        after.apply(input);
    }
    let status = Status::of(&after);
    status.nodes.iter().any(|node| status.has_working_quorum(node))
}
