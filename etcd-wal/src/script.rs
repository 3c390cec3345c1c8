//! Writes a Raftglass script that starts the simulator from the members' logs.
use crate::cluster::Cluster;
use crate::log::Entry;
use crate::member::Member;
use etcd_text::Localized;
use raft_core::raftpb::{ConfChangeSingle, conf_changes_to_string};
use raft_core::{Index, NodeId};
use std::fmt::Write;

/// A log with more entries than this is shortened by starting it from a later snapshot.
const MAX_FULL_LOG_LENGTH: u64 = 60;

/// The number of committed entries that a shortened log keeps.
const COMMITTED_ENTRIES_KEPT: u64 = 8;

/// Only this many entries after the start of a log have a description, so that the script fits in
/// a link.
const MAX_DESCRIBED_ENTRIES: u64 = 300;

/// The member IDs in the order of their node numbers in the script.
struct NodeNumbers(Vec<NodeId>);

impl NodeNumbers {
    /// Returns the node number of a member, counting from 1. A new member gets the next number.
    fn get_or_assign(&mut self, id: NodeId) -> NodeId {
        let position = self.0.iter().position(|known| *known == id);
        let position = position.unwrap_or_else(|| {
            self.0.push(id);
            self.0.len() - 1
        });
        position as NodeId + 1
    }
}

impl Cluster {
    /// Returns a script whose nodes start with the members' logs. The nodes are numbered in the
    /// order of [`members`](Self::members), and a comment maps the numbers to names.
    pub fn script(&self) -> String {
        let mut nodes = NodeNumbers(self.members.iter().map(|member| member.id).collect());
        let mut disks = String::new();
        let snapshot_indexes = self.script_snapshot_indexes();
        for (member, snapshot_index) in self.members.iter().zip(&snapshot_indexes) {
            disks += &disk_command(member, *snapshot_index, &snapshot_indexes, &mut nodes);
        }
        let Localized { en, zh } = self.summary();
        let names: Vec<_> = (1..)
            .zip(&nodes.0)
            .map(|(node, id)| format!("n{node} = {}", self.name(*id)))
            .collect();
        let names = names.join(", ");
        let node_count = nodes.0.len();
        let mut script = format!(
            "# {en}\n# {names}\n# zh: {zh}\n# zh: {names}\ncluster nodes={node_count} prevote=true checkquorum=true\n{disks}"
        );
        for absent_node in self.members.len() + 1..=node_count {
            let _ = writeln!(script, "crash {absent_node}\nlose-disk {absent_node}");
        }
        script
    }

    /// Returns, for each member, the index after which its log starts in the script. The index is
    /// the same for all members if possible, so that their state machines have the same keys.
    fn script_snapshot_indexes(&self) -> Vec<Index> {
        let members = || self.members.iter();
        let committed_by_all = members()
            .map(|member| member.state.commit)
            .fold(self.agree, Index::min);
        let is_too_long = |member: &Member, snapshot_index: Index| {
            member.last().index.saturating_sub(snapshot_index) > MAX_FULL_LOG_LENGTH
        };
        let snapshots = members().map(|member| member.snapshot.index);
        let mut shared = snapshots
            .filter(|index| *index <= committed_by_all)
            .max()
            .unwrap_or(0);
        if members().any(|member| is_too_long(member, member.snapshot.index)) {
            shared = shared.max(committed_by_all.saturating_sub(COMMITTED_ENTRIES_KEPT));
        }
        let snapshot_index = |member: &Member| {
            let index = shared.max(member.snapshot.index).max(member.first() - 1);
            if is_too_long(member, index) {
                index.max(
                    member
                        .last_committed_index()
                        .saturating_sub(COMMITTED_ENTRIES_KEPT),
                )
            } else {
                index
            }
        };
        members().map(snapshot_index).collect()
    }
}

/// Returns the `disk` command that gives a node the member's state and its log after
/// `snapshot_index`. `all_snapshot_indexes` has that index for every member.
fn disk_command(
    member: &Member,
    snapshot_index: Index,
    all_snapshot_indexes: &[Index],
    nodes: &mut NodeNumbers,
) -> String {
    let last_index = member.last().index;
    let mut command = format!("disk {}", nodes.get_or_assign(member.id));
    for index in snapshot_index + 1..=last_index {
        let Some(Entry {
            term, description, ..
        }) = member.entry(index)
        else {
            continue;
        };
        let payload = match member.conf_change(index) {
            Some(change) => {
                let change = ConfChangeSingle {
                    change_type: change.change_type,
                    node_id: nodes.get_or_assign(change.node_id),
                };
                format!("+{}", conf_changes_to_string(&[change]))
            }
            None if is_described(index, all_snapshot_indexes) => {
                format!(":{}", shorten_put(description))
            }
            None => ":…".to_owned(),
        };
        let _ = write!(command, " {}", quote_if_needed(&format!("{term}{payload}")));
    }
    let state = member.state;
    let commit = state.commit.clamp(snapshot_index, last_index);
    let _ = write!(command, " term={} commit={commit}", state.term);
    if state.vote != 0 {
        let _ = write!(command, " vote={}", nodes.get_or_assign(state.vote));
    }
    if snapshot_index > 0 {
        let term = member.term(snapshot_index);
        let term = term
            .or_else(|| Some(member.entry(snapshot_index + 1)?.term))
            .unwrap_or(0);
        let _ = write!(command, " snapshot={snapshot_index} snapshot-term={term}");
    }
    // A log without a snapshot starts with the membership changes that add the initial members.
    let bootstrap = (1..=last_index)
        .take_while(|index| snapshot_index == 0 && member.conf_change(*index).is_some());
    let config = member.config(bootstrap.last().unwrap_or(snapshot_index));
    if let Some(config) = config.filter(|config| !config.voters.is_empty()) {
        for (option, ids) in [("voters", config.voters), ("learners", config.learners)] {
            let numbers = ids
                .into_iter()
                .map(|id| nodes.get_or_assign(id).to_string());
            let numbers: Vec<_> = numbers.collect();
            if !numbers.is_empty() {
                let _ = write!(command, " {option}=({})", numbers.join(","));
            }
        }
    }
    command + "\n"
}

/// Reduces a put, or a transaction with a single put, to the script's `key=value` form. Returns any
/// other description unchanged.
fn shorten_put(description: &str) -> &str {
    let operation = description
        .strip_prefix("txn ")
        .filter(|operations| !operations.contains(", "));
    let operation = operation.unwrap_or(description);
    operation.strip_prefix("put ").unwrap_or(description)
}

/// Returns whether the script describes the entry at `index`. The result does not depend on the
/// member, because identical entries must stay identical.
fn is_described(index: Index, snapshot_indexes: &[Index]) -> bool {
    let is_near = |start: &Index| index > *start && index - start <= MAX_DESCRIBED_ENTRIES;
    snapshot_indexes.iter().any(is_near)
}

/// Returns `text` as one script token, quoted and escaped if it has special characters.
fn quote_if_needed(text: &str) -> String {
    if text
        .chars()
        .all(|c| c.is_alphanumeric() || "/=:+-_.…".contains(c))
    {
        text.to_owned()
    } else {
        format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_member_that_is_far_behind_does_not_hide_the_keys_of_the_others() {
        let described =
            [20, 4_000, 9_010].map(|index| super::is_described(index, &[10, 9_000, 9_000]));
        assert_eq!(described, [true, false, true]);
    }
}
