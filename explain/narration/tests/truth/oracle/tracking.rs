//! Keeps the oracle's copies of the logs up to date, and derives from them what is committed.

use super::{Oracle, Receipt};
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::view::{Durability, EntryView, MessageView};
use raft_core::{Index, MessageType, NodeId, StateType, Term};

impl Oracle {
    /// Updates the leaders, the logs and the committed entries after a step.
    pub(super) fn update(&mut self) {
        // A leader can apply a membership change and crash in the same step.
        for event in &self.events {
            if let Event::Log(LogEvent::ConfChanged { node, config, .. }) = event
                && let Some(before) = self.before.iter().find(|it| it.id == *node)
                && before.role == StateType::Leader
                && self.nodes.iter().any(|it| it.id == *node && !it.up)
            {
                self.leaders.insert(before.term, (*node, config.clone()));
            }
        }
        for node in &self.nodes {
            if node.up && node.role == StateType::Leader {
                self.leaders.insert(node.term, (node.id, node.config.clone()));
                self.elected_logs.entry(node.term).or_insert_with(|| {
                    let log = self.lab.entries(node.id, 1..=Index::MAX);
                    log.iter().map(|entry| (entry.index, entry.term)).collect()
                });
            }
        }
        let is_change = |event: &Event| {
            matches!(
                event,
                Event::Log(_) | Event::Machine(_) | Event::Node(NodeEvent::StageDone { .. })
            )
        };
        if !self.logs.is_empty() && !self.events.iter().any(is_change) {
            return;
        }
        for at in 0..self.nodes.len() {
            let node = &self.nodes[at];
            let same = self.node_before(node.id).is_some_and(|old| {
                (&old.log, old.up, &old.host) == (&node.log, node.up, &node.host)
            });
            if !same || self.removed_from(node.id).next().is_some() {
                self.update_log(node.id, node.term, node.log.last);
            }
        }
        self.update_committed();
    }

    /// Records the acknowledgements of the last step for entries that are not persisted.
    pub(super) fn update_early_acknowledgements(&mut self) {
        for event in &self.events {
            if let Event::Machine(MachineEvent::Crashed { node, .. }) = event {
                self.acknowledged_early.retain(|(id, _)| id != node);
            } else if let Event::Network(NetworkEvent::Sent { message: m }) = event
                && (m.kind, m.reject) == (MessageType::MsgAppResp, false)
                && let Some(entry) = self.entry_at(m.from, m.index)
                && entry.durability != Durability::Stored
                && entry.term <= m.term
            {
                self.acknowledged_early.insert((m.from, (entry.index, entry.term)));
            }
        }
    }

    /// Copies a node's log into `logs`, adds the previous copy to `replaced`, and records the term
    /// in which the node received each new entry. `term` and `last` are the node's term and last
    /// index.
    fn update_log(&mut self, node: NodeId, term: Term, last: Index) {
        let views = self.lab.entries(node, 1..=Index::MAX);
        for view in &views {
            let known = self.receipts.get(&(node, view.index));
            if known.is_none_or(|receipt| receipt.entry_term != view.term) {
                // A process that resumes handles several messages at once, possibly from different
                // terms.
                let carries_entry = |message: &&MessageView| {
                    let mut entries = message.text.entries().into_iter();
                    (message.to, message.kind) == (node, MessageType::MsgApp)
                        && entries.any(|e| (e.index, e.term) == (view.index, view.term))
                };
                let sent_in =
                    self.delivered_messages().filter(carries_entry).last().map(|m| m.term);
                let receipt =
                    Receipt { entry_term: view.term, received_in: sent_in.unwrap_or(term) };
                self.receipts.insert((node, view.index), receipt);
            }
        }
        self.receipts.retain(|(id, index), _| *id != node || *index <= last);
        self.replaced.extend(self.logs.insert(node, views).unwrap_or_default());
    }

    /// Returns the highest index of an entry of `term` that the node received in that same term and
    /// has persisted, or 0 if there is none.
    fn last_durable_in_term(&self, node: NodeId, term: Term) -> Index {
        let counts = |view: &&EntryView| {
            view.durability == Durability::Stored
                && self.receipts.get(&(node, view.index))
                    == Some(&Receipt { entry_term: term, received_in: term })
        };
        let log = self.logs.get(&node);
        let last = log.and_then(|log| log.iter().rev().find(counts));
        last.map_or(0, |view| view.index)
    }

    /// Records the newly committed entries. An entry is committed, with all entries before it, once
    /// a majority has persisted it from the leader of its own term. A commit that only the
    /// simulator saw is recorded too, and counted in `missed_commits`.
    fn update_committed(&mut self) {
        let known = self.committed.keys().next_back().copied().unwrap_or(0);
        let mut newest = (known, None);
        for (term, (_, config)) in &self.leaders {
            let majority = |voters: &[NodeId]| {
                let mut reached: Vec<_> =
                    voters.iter().map(|id| (self.last_durable_in_term(*id, *term), *id)).collect();
                reached.sort_unstable();
                reached.get(voters.len().saturating_sub(1) / 2).copied()
            };
            let both = [majority(&config.voters), majority(&config.voters_outgoing)];
            if let Some((index, holder)) = both.into_iter().flatten().min()
                && index > newest.0
            {
                newest = (index, Some(holder));
            }
        }
        let log = newest.1.and_then(|holder| self.logs.get(&holder));
        for view in log.into_iter().flatten().filter(|view| view.index <= newest.0) {
            let chosen = || (view.term, view.text.clone());
            self.committed.entry(view.index).or_insert_with(chosen);
        }
        for index in known + 1..=self.lab.committed().unwrap_or(0) {
            if let Some((term, text)) = self.lab.committed_entry(index)
                && !self.is_committed((index, term))
            {
                // Disks that a script provides hold commits from before the run.
                let has_disks = self.lab.config().is_some_and(|config| !config.disks.is_empty());
                let is_initial =
                    self.lab.cluster().is_some_and(|it| index <= it.last_bootstrap_index());
                self.missed_commits += u64::from(!has_disks && !is_initial);
                self.committed.insert(index, (term, text));
            }
        }
    }
}
