//! Applies committed entries: commands go to the state machine, and membership changes go to raft.
use super::Membership;
use super::node::Answer;
use super::node::Case::Confc;
use super::raft_node::RaftNode;
use crate::event::{Event, LogEvent};
use crate::kv::Commit;
use crate::view::EntryText;
use raft_core::EntryType::EntryNormal;
use raft_core::{ConfChangeV2, Entry, Index, NodeId};

impl RaftNode<'_> {
    /// Removes the committed entries that an installed snapshot covers.
    #[cfg_attr(feature = "calls", traced(etcd = entriesToApply))]
    pub(super) fn entries_to_apply(&self, mut ents: Vec<Entry>) -> Vec<Entry> {
        let applied = self.kv.applied;
        ents.retain(|entry| entry.index > applied);
        if let Some(first) = ents.first() {
            let (id, index) = (self.id, first.index);
            assert!(index == applied + 1, "n{id}: entry {index} is not next");
        }
        ents
    }

    /// Passes each membership change to raft, and then the commands to the state machine. Ignores
    /// the entries after a membership change that makes raft panic.
    #[cfg_attr(
        feature = "calls",
        traced(etcd = publishEntries, fold(applied_event, has_panicked))
    )]
    pub(super) fn publish_entries(&mut self, ents: &[Entry]) {
        let mut data = Vec::new();
        let mut applied = self.kv.applied;
        for entry in ents {
            self.events.push(applied_event(self.id, entry));
            applied = entry.index;
            if entry.entry_type == EntryNormal {
                // A new leader's no-op entry has no data.
                if !entry.data.is_empty() {
                    data.push(entry);
                }
            } else if let Some(cc) = self.change_in(entry) {
                let answer = self.node.run(Confc(cc));
                self.set_conf_state(answer, entry.index);
            }
            if self.has_panicked() {
                break;
            }
        }
        if !data.is_empty() {
            self.kv.read_commits(Commit(&data));
        }
        // Raft's own applied index follows in Advance.
        self.kv.applied = applied;
    }

    /// Passes the published entries that were applied on to the invariant checker.
    pub(super) fn report_applied(&mut self, mut entries: Vec<Entry>) {
        entries.retain(|entry| entry.index <= self.kv.applied);
        self.outcome.applied = entries;
    }

    /// Returns the membership change in an entry. As in etcd, a malformed one makes the process
    /// panic, which then happens on every node.
    ///
    /// Raft may already have restored the configuration of a snapshot that the host has not
    /// installed yet. Changes that this snapshot covers are skipped.
    fn change_in(&mut self, entry: &Entry) -> Option<ConfChangeV2> {
        if entry.index < self.node.raw.raft().log().first_index() {
            return None;
        }
        entry.conf_change().unwrap_or_else(|error| {
            *self.panic = Some(error.to_string().into());
            None
        })
    }

    /// Adopts the membership that resulted from the entry at `index`. An invalid change has made
    /// raft panic instead.
    fn set_conf_state(&mut self, answer: Answer, index: Index) {
        self.observe(None);
        if let Answer::ConfState(Ok(config)) = answer {
            *self.conf_state = Membership(config.clone());
            self.events.push(Event::Log(LogEvent::ConfChanged {
                node: self.id,
                index,
                config,
            }));
        }
    }
}

/// Returns the event for an applied entry. A membership change has no text.
fn applied_event(node: NodeId, entry: &Entry) -> Event {
    let text = match entry.entry_type {
        EntryNormal => EntryText::new(entry.data.clone()),
        _ => EntryText::default(),
    };
    let index = entry.index;
    Event::Log(LogEvent::Applied { node, index, text })
}
