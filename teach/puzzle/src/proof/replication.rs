//! Writes the commands that give each follower exactly its prefix of the leader's log.
//!
//! With one entry per message and one message in flight, the leader sends a follower one `MsgApp`
//! for each response. A prefix therefore takes a number of exchanges that is known in advance.

use super::script::{key, names};
use super::writer::{Role, Writer};
use crate::{Index, Round, Term};

impl Writer<'_> {
    /// Writes the rest of a round after its election, and drops the messages that remain.
    pub(super) fn replicate(&mut self, round: &Round) {
        let before = self.logs.clone();
        round.apply(&mut self.logs);
        let commit = self.commit_index(round);
        let mut informed = Vec::new();
        for node in 0..self.nodes.len() {
            let awaited = self.nodes[node].awaited_commit;
            let known = commit.min(round.received[node]);
            if let Some(index) = awaited.filter(|&index| index <= known)
                && (self.logs[node] != before[node]
                    || self.acknowledge(round, &before, node, index))
            {
                informed.push(node);
            }
        }
        self.append(round);
        self.send_prefixes(round, &before);
        self.script.line("drop all");
        self.announce_commit(round, commit, &informed);
        let leader = &mut self.nodes[round.leader];
        leader.might_have_committed |= commit > 0;
        let spreads_commit = leader.might_have_committed;
        for (node, state) in self.nodes.iter_mut().enumerate() {
            state.might_have_committed |= spreads_commit && round.received[node] > 0;
        }
    }

    /// Returns the index that the leader commits in a round that has been applied, or 0.
    fn commit_index(&self, round: &Round) -> Index {
        let last = self.logs[round.leader].len();
        let has_majority = |index: &Index| {
            let followers = round.received.iter().filter(|&length| length >= index);
            followers.count() + 1 >= self.puzzle.majority()
        };
        let own_entries = last - round.appended + 1..=last;
        own_entries.rev().find(has_majority).unwrap_or(0)
    }

    /// Lets a follower acknowledge the entries up to `index`, which it already has, without
    /// receiving more. A heartbeat only carries a commit index that the follower has acknowledged.
    /// Returns whether that is possible.
    fn acknowledge(
        &mut self,
        round: &Round,
        before: &[Vec<Term>],
        node: usize,
        index: Index,
    ) -> bool {
        let accepts_probe = before[node].starts_with(&before[round.leader]);
        // A follower answers a probe below its commit index with that index, which is not tracked.
        if !accepts_probe && self.nodes[node].might_have_committed {
            return false;
        }
        let (leader, id) = (round.leader, node + 1);
        self.script.caption(
            &format!("n{id} acknowledges entries that it already has."),
            &format!("n{id} 确认它已有的条目。"),
        );
        if accepts_probe {
            self.script.exchange(leader, &[node]);
        } else {
            // The probe at the last shared entry would bring the next entry with it. A rejection
            // without a hint, read as "my log is empty", makes the leader start at index 1 instead.
            self.script.line("set probe=decrement");
            self.script.stabilize(&[node]);
            self.script.line("set probe=last-index");
            self.script.stabilize(&[leader]);
            self.script.line("set probe=term-hint");
            for _ in 0..index {
                self.script.exchange(leader, &[node]);
            }
        }
        self.follow(node, round.term);
        true
    }

    fn append(&mut self, round: &Round) {
        let (id, count, key) = (round.leader + 1, round.appended, key(round.term));
        if count == 0 {
            return;
        }
        let noun = if count == 1 { "entry" } else { "entries" };
        self.script.caption(
            &format!("n{id} appends {count} {noun}."),
            &format!("n{id} 追加 {count} 个条目。"),
        );
        // The first proposal probes again, so the empty probes would be a second message in flight.
        self.script.line("drop all");
        self.script.line(&match count {
            1 => format!("propose {id} {key}=1"),
            _ => format!("repeat {count} propose {id} {key}={{n}}"),
        });
        self.script.stabilize(&[round.leader]);
    }

    /// Replicates to the followers whose logs change, those with the same prefix together.
    fn send_prefixes(&mut self, round: &Round, before: &[Vec<Term>]) {
        let (leader, id) = (round.leader, round.leader + 1);
        let last = self.logs[leader].len();
        for length in 1..=last {
            let followers: Vec<usize> = (0..before.len())
                .filter(|&node| round.received[node] == length && self.logs[node] != before[node])
                .collect();
            if followers.is_empty() {
                continue;
            }
            let (english, chinese) = (names(&followers, ", "), names(&followers, "、"));
            self.script.caption(
                &format!("n{id} replicates its log up to index {length} to {english}."),
                &format!("n{id} 把日志复制给 {chinese}，直到索引 {length}。"),
            );
            if length == last {
                self.script.stabilize(&[&[leader], &followers[..]].concat());
            } else {
                let needed = |node: usize| exchanges(&before[leader], &before[node], length);
                for done in 0.. {
                    let mut waiting = followers.clone();
                    waiting.retain(|&node| needed(node) > done);
                    if waiting.is_empty() {
                        break;
                    }
                    self.script.exchange(leader, &waiting);
                }
            }
            for node in followers {
                self.follow(node, round.term);
            }
        }
    }

    /// Tells the `informed` followers the commit index, and records who has learned its own.
    fn announce_commit(&mut self, round: &Round, commit: Index, informed: &[usize]) {
        let (leader, id) = (round.leader, round.leader + 1);
        if !informed.is_empty() {
            let (english, chinese) = (names(informed, ", "), names(informed, "、"));
            self.script.caption(
                &format!("A heartbeat from n{id} carries the commit index to {english}."),
                &format!("n{id} 的心跳把提交索引带给 {chinese}。"),
            );
            self.script.line(&format!("tick {id}"));
            self.script.stabilize(&[leader]);
            self.script.stabilize(informed);
            self.script.line("drop all");
        }
        for &node in informed {
            self.nodes[node].awaited_commit = None;
        }
        let state = &mut self.nodes[leader];
        if state.awaited_commit.is_some_and(|index| index <= commit) {
            state.awaited_commit = None;
            let ticks = usize::from(!informed.is_empty());
            state.role = Role::CommittingLeader { ticks };
        }
    }
}

/// Returns the number of exchanges until a follower has `length` entries of a leader that was
/// elected with the log `leader`: the rejections of etcd's term hints, then one for each entry.
fn exchanges(leader: &[Term], follower: &[Term], length: Index) -> usize {
    let shared = leader.iter().zip(follower).take_while(|(a, b)| a == b);
    let shared = shared.count();
    let (mut previous, mut rejections) = (leader.len(), 0);
    while previous > shared {
        let searched = &follower[..previous.min(follower.len())];
        let hint = searched.partition_point(|&term| term <= leader[previous - 1]);
        let hint_term = searched[..hint].last().copied().unwrap_or(0);
        let next = leader[..hint].partition_point(|&term| term <= hint_term);
        previous = next.min(previous - 1);
        rejections += 1;
    }
    rejections + length - shared
}
