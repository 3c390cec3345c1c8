//! Counts the instructions that three nodes need to commit an entry of 16 bytes. Without an
//! argument, the benchmark runs itself under valgrind. With a number, it makes that many proposals,
//! one after another.
use raft_core::{Config, MemoryStorage, Message, RawNode};
use std::process::Command;

fn main() {
    if let Some(proposals) = std::env::args().nth(1) {
        return commit_proposals(proposals.parse().expect("the argument is a number"));
    }
    // The difference between two runs excludes startup and shutdown.
    let (short, long) = (4_000, 20_000);
    let instructions = (count_instructions(long) - count_instructions(short)) / (long - short);
    println!("instructions per proposal: {instructions}");
}

/// Runs this program under valgrind and returns the number of instructions it executed.
fn count_instructions(proposals: u64) -> u64 {
    let output = Command::new("valgrind")
        .args(["--tool=callgrind", "--callgrind-out-file=/dev/null"])
        .arg(std::env::current_exe().expect("the program has a path"))
        .arg(proposals.to_string())
        .output()
        .expect("valgrind is installed");
    let report = String::from_utf8_lossy(&output.stderr);
    let mut lines = report.lines();
    let count = lines.find_map(|line| line.split_once("Collected : "));
    let (_, count) = count.unwrap_or_else(|| panic!("valgrind counted nothing: {report}"));
    count.parse().expect("valgrind gives a number")
}

/// Elects node 1, then commits and applies `proposals` entries on three nodes.
fn commit_proposals(proposals: u64) {
    let mut nodes = [1, 2, 3].map(Node::new);
    let mut network = Vec::new();
    nodes[0].raw.campaign().expect("a voter may campaign");
    run_until_quiet(&mut nodes, &mut network);
    let mut messages = 0;
    for number in 0..u128::from(proposals) {
        let proposed = nodes[0].raw.propose(number.to_le_bytes());
        proposed.expect("node 1 leads");
        messages += run_until_quiet(&mut nodes, &mut network);
    }
    assert_eq!(messages, 8 * proposals, "etcd sends 8 for each");
    assert!(nodes.iter().all(|node| node.applied == proposals.into()));
}

/// Runs the Ready loops and delivers messages until none are left. Returns the number of messages
/// delivered.
fn run_until_quiet(nodes: &mut [Node], network: &mut Vec<Message>) -> u64 {
    let mut delivered = 0;
    loop {
        for message in network.drain(..) {
            let to = message.to as usize - 1;
            nodes[to].raw.step(message).expect("the sender is a member");
            delivered += 1;
        }
        for node in &mut *nodes {
            node.handle_readies(network);
        }
        if network.is_empty() {
            return delivered;
        }
    }
}

struct Node {
    raw: RawNode<MemoryStorage>,
    applied: u128,
}

impl Node {
    fn new(id: u64) -> Self {
        let config = Config {
            id,
            election_seed: id,
            ..Config::default()
        };
        let storage = MemoryStorage::for_founders(1..=3);
        let raw = RawNode::new(config, storage).expect("the configuration is valid");
        Self { raw, applied: 0 }
    }

    /// Runs the Ready loop: persists the entries, queues the messages and applies committed
    /// entries.
    fn handle_readies(&mut self, network: &mut Vec<Message>) {
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            let storage = self.raw.storage_mut();
            storage.append_from(&mut ready.entries).expect("no gap");
            if let Some(hard_state) = ready.hard_state {
                storage.set_hard_state(hard_state);
            }
            network.append(&mut ready.messages);
            for entry in &ready.committed_entries {
                // A new leader's no-op entry has no data.
                if !entry.data.is_empty() {
                    assert_eq!(entry.data.as_slice(), self.applied.to_le_bytes());
                    self.applied += 1;
                }
            }
            self.raw.advance(ready);
        }
    }
}
