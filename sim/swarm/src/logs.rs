//! Generates the logs that a cluster starts with.
//!
//! Every node has the committed entries, but might have lost its commit index. After those, it has
//! a part of what one of two later leaders appended. These leaders did not validate membership
//! changes, so several can be uncommitted.
use cluster::ClusterConfig;
use cluster::prng::Prng;
use raft_core::{NodeId, Term};
use script::OpenOptions;

/// The PRNG stream that picks the logs. It is separate, so that it changes no other choice.
const LOGS_STREAM: u64 = 2_002;

/// The most membership changes in one log. With more, the configurations of two nodes can be too
/// far apart for their majorities to overlap, and no Raft implementation is safe.
const MAX_CHANGES: usize = 3;

/// A log in the notation of the `disk` command, and the voters at its end.
#[derive(Clone)]
struct Log {
    entries: Vec<String>,
    voters: Vec<NodeId>,
    changes: usize,
}

impl Log {
    /// Returns this log with `count` more entries of a term. Most are membership changes.
    fn extended(&self, rng: &mut Prng, term: Term, count: u64, nodes: u64) -> Self {
        let mut log = self.clone();
        for _ in 0..count {
            let node = 1 + rng.below(nodes);
            if log.changes == MAX_CHANGES || log.voters == [node] || rng.below(4) == 0 {
                log.entries.push(term.to_string());
                continue;
            }
            let operation = if log.voters.contains(&node) {
                log.voters.retain(|voter| *voter != node);
                ['l', 'r'][rng.below(2) as usize]
            } else {
                log.voters.push(node);
                'v'
            };
            log.entries.push(format!("{term}+{operation}{node}"));
            log.changes += 1;
        }
        log
    }
}

/// Gives the nodes initial logs with membership changes, for a quarter of the seeds. A cluster that
/// bootstraps keeps its empty disks.
pub fn random_logs(seed: u64, config: &mut ClusterConfig) {
    let rng = &mut Prng::stream(seed, LOGS_STREAM);
    if config.bootstrap || rng.below(4) > 0 {
        return;
    }
    let members = (config.voters.len() + config.learners.len()) as u64;
    let nodes = members + rng.below(3);
    config.learners.extend(members + 1..=nodes);

    let empty = Log { entries: Vec::new(), voters: config.voters.clone(), changes: 0 };
    let committed = rng.below(3);
    let shared = empty.extended(rng, 1, committed, nodes);
    let branches = [2, 3].map(|term| shared.extended(rng, term, 4, nodes));

    let list = |ids: &[NodeId]| Vec::from_iter(ids.iter().map(NodeId::to_string)).join(",");
    let mut source = format!("cluster voters=({})", list(&config.voters));
    if !config.learners.is_empty() {
        source += &format!(" learners=({})", list(&config.learners));
    }
    for node in 1..=nodes {
        let branch = &branches[rng.below(2) as usize];
        let entries = branch.entries[..(committed + rng.below(5)) as usize].join(" ");
        let commit = rng.below(committed + 1);
        source += &format!("\ndisk {node} {entries} term=3 commit={commit}");
    }
    // A disk keeps the line that describes it, so that a run can be written as a script.
    let timeline = script::open(&source, &OpenOptions::default())
        .unwrap_or_else(|errors| panic!("seed {seed}: {errors:?} in\n{source}"));
    config.disks.clone_from(&super::expect_cluster(timeline.lab()).config().disks);
}
