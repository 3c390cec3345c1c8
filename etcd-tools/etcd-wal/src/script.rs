//! Writes a Raftglass script that starts the simulator from the members' logs.
use crate::cluster::Cluster;
use crate::conf_change::Outcome;
use crate::log::Entry;
use crate::member::Member;
use crate::reader::MAX_MEMBERS;
use bilingual::Localized;
use catalogues::logs::wal_words::FIXED_MEMBERSHIP;
use raft_core::raftpb::{ConfChangeSingle, conf_changes_to_string};
use raft_core::{ConfState, Index, NodeId};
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

/// How a script represents the membership.
enum Membership {
    /// The nodes replay the membership changes in their logs.
    Replayed,
    /// All nodes have this membership, and the changes are ordinary entries.
    Fixed(ConfState),
}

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
        let Localized { mut en, mut zh } = self.summary();
        let (mut disks, mut nodes) = self.disk_commands(&Membership::Replayed);
        // Raft cannot replay a forced start, and it does not keep out the members that one removed.
        let newest = self.newest();
        let is_forced = newest.iter().any(|newest| self.forced_start(newest).is_some());
        if nodes.0.len() > MAX_MEMBERS || is_forced && !self.has_fork() {
            (disks, nodes) = self.disk_commands(&Membership::Fixed(self.simulated_config()));
            en += FIXED_MEMBERSHIP.en;
            zh += FIXED_MEMBERSHIP.zh;
        }
        let names: Vec<_> =
            (1..).zip(&nodes.0).map(|(node, id)| format!("n{node} = {}", self.name(*id))).collect();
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

    /// Returns the `disk` commands of all members, and the nodes that they mention.
    fn disk_commands(&self, membership: &Membership) -> (String, NodeNumbers) {
        let mut nodes = NodeNumbers(self.members.iter().map(|member| member.id).collect());
        let mut disks = String::new();
        let starts = self.script_snapshot_indexes();
        for (member, start) in self.members.iter().zip(&starts) {
            let _ = write!(disks, "disk {}", nodes.get_or_assign(member.id));
            for index in start + 1..=member.last().index {
                let entry = self.script_entry(member, index, &starts, membership, &mut nodes);
                disks.extend(entry.map(|entry| format!(" {}", quote_if_needed(&entry))));
            }
            disks += &disk_options(member, *start, membership, &mut nodes);
        }
        (disks, nodes)
    }

    /// Returns the current membership, without the absent members for which no node is left. If
    /// the membership is unknown, the members that were read are the voters.
    fn simulated_config(&self) -> ConfState {
        let read = || ConfState::from_voters(self.members.iter().map(|member| member.id));
        let mut config = self.config().unwrap_or_else(read);
        let absent = self.absent();
        let omitted = absent.get(MAX_MEMBERS - self.members.len()..).unwrap_or_default();
        config.voters.retain(|id| !omitted.contains(id));
        config.learners.retain(|id| !omitted.contains(id));
        if config.voters.is_empty() { read() } else { config }
    }

    /// Returns a member's entry in the syntax of `disk`. `snapshot_indexes` has the index after
    /// which each member's log starts.
    fn script_entry(
        &self,
        member: &Member,
        index: Index,
        snapshot_indexes: &[Index],
        membership: &Membership,
        nodes: &mut NodeNumbers,
    ) -> Option<String> {
        let Entry { term, description, .. } = member.entry(index)?;
        let is_replayed = matches!(membership, Membership::Replayed);
        Some(match member.conf_change(index) {
            Some(change) if is_replayed && change.outcome == Outcome::Accepted => {
                let change = ConfChangeSingle {
                    change_type: change.change_type,
                    node_id: nodes.get_or_assign(change.member_id),
                };
                format!("{term}+{}", conf_changes_to_string(&[change]))
            }
            Some(change) => format!("{term}:{}", change.describe(&self.name(change.member_id))),
            None if is_described(index, snapshot_indexes) => {
                format!("{term}:{}", shorten_put(description))
            }
            None => format!("{term}:…"),
        })
    }

    /// Returns, for each member, the index after which its log starts in the script. The index is
    /// the same for all members if possible, so that their state machines have the same keys.
    fn script_snapshot_indexes(&self) -> Vec<Index> {
        let members = || self.members.iter();
        let committed_by_all =
            members().map(|member| member.state.commit).fold(self.agree, Index::min);
        let is_too_long = |member: &Member, snapshot_index: Index| {
            member.last().index.saturating_sub(snapshot_index) > MAX_FULL_LOG_LENGTH
        };
        let snapshots = members().map(|member| member.snapshot.index);
        let mut shared = snapshots.filter(|index| *index <= committed_by_all).max().unwrap_or(0);
        if members().any(|member| is_too_long(member, member.snapshot.index)) {
            shared = shared.max(committed_by_all.saturating_sub(COMMITTED_ENTRIES_KEPT));
        }
        let snapshot_index = |member: &Member| {
            let index = shared.max(member.snapshot.index).max(member.first() - 1);
            if is_too_long(member, index) {
                index.max(member.last_committed_index().saturating_sub(COMMITTED_ENTRIES_KEPT))
            } else {
                index
            }
        };
        members().map(snapshot_index).collect()
    }
}

/// Returns the end of the `disk` command for a member whose log starts after `snapshot_index`: its
/// `HardState`, its snapshot and its initial membership.
fn disk_options(
    member: &Member,
    snapshot_index: Index,
    membership: &Membership,
    nodes: &mut NodeNumbers,
) -> String {
    let (state, last_index) = (member.state, member.last().index);
    let commit = state.commit.min(last_index).max(snapshot_index);
    // A WAL that is cut off can end between the entries of a new term and their `HardState`.
    let term = state.term.max(member.last().term);
    let mut command = format!(" term={term} commit={commit}");
    let can_name_vote = match membership {
        Membership::Replayed => state.vote != 0,
        Membership::Fixed(config) => config.voters.contains(&state.vote),
    };
    if can_name_vote && term == state.term {
        let _ = write!(command, " vote={}", nodes.get_or_assign(state.vote));
    }
    if snapshot_index > 0 {
        let term = member.term(snapshot_index);
        let term = term.or_else(|| Some(member.entry(snapshot_index + 1)?.term)).unwrap_or(0);
        let _ = write!(command, " snapshot={snapshot_index} snapshot-term={term}");
    }
    // A log without a snapshot starts with the membership changes that add the initial members.
    let bootstrap = (1..=last_index)
        .take_while(|index| snapshot_index == 0 && member.conf_change(*index).is_some());
    let config = match membership {
        Membership::Replayed => member.config(bootstrap.last().unwrap_or(snapshot_index)),
        Membership::Fixed(config) => Some(config.clone()),
    };
    if let Some(config) = config.filter(|config| !config.voters.is_empty()) {
        for (option, ids) in [("voters", config.voters), ("learners", config.learners)] {
            let numbers = ids.into_iter().map(|id| nodes.get_or_assign(id).to_string());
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
    let operation =
        description.strip_prefix("txn ").filter(|operations| !operations.contains(", "));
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
    if text.chars().all(|c| c.is_alphanumeric() || "/=:+-_.…".contains(c)) {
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
