//! The text of a script: commands, captions, and the names of nodes and entries.

use crate::Term;

/// The keys that the entries of consecutive terms write.
const KEYS: &[u8] = b"abcdefghijklmnopqrstuvwxyz";

/// A script that is being written.
#[derive(Default)]
pub(super) struct Script {
    text: String,
}

impl Script {
    pub(super) fn line(&mut self, command: &str) {
        self.text += command;
        self.text.push('\n');
    }

    /// Starts a paragraph with the caption of the next command.
    pub(super) fn caption(&mut self, english: &str, chinese: &str) {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
        self.line(&format!("# {english}\n# zh: {chinese}"));
    }

    /// Runs `nodes` and delivers the messages to them. Does nothing if there are none, because a
    /// bare `stabilize` would run every node.
    pub(super) fn stabilize(&mut self, nodes: &[usize]) {
        if !nodes.is_empty() {
            let ids: Vec<String> = nodes.iter().map(|node| (node + 1).to_string()).collect();
            self.line(&format!("stabilize {}", ids.join(" ")));
        }
    }

    /// Delivers the leader's messages to `followers`, and then their responses.
    pub(super) fn exchange(&mut self, leader: usize, followers: &[usize]) {
        self.stabilize(followers);
        self.stabilize(&[leader]);
    }

    pub(super) fn finish(self) -> String {
        self.text
    }
}

/// Returns the simulator's names of the nodes at these positions.
pub(super) fn names(nodes: &[usize], separator: &str) -> String {
    let names: Vec<String> = nodes.iter().map(|node| format!("n{}", node + 1)).collect();
    names.join(separator)
}

/// Returns the key that the entries of a term write: `a` in term 1, `b` in term 2, and so on. The
/// values count from 1 in each term, so an entry has the same command in every script.
pub(super) fn key(term: Term) -> char {
    char::from(KEYS[(term.saturating_sub(1) % KEYS.len() as Term) as usize])
}

/// Formats a log as the entries of a `disk` command, each after a space.
pub(super) fn format_log(log: &[Term]) -> String {
    let mut text = String::new();
    for run in log.chunk_by(|left, right| left == right) {
        for (value, &term) in (1..).zip(run) {
            text += &format!(" {term}:{}={value}", key(term));
        }
    }
    text
}
