//! Applies committed entries: commands go to the state machine, and membership changes go to raft.
use super::Host;
use crate::event::{Event, LogEvent};
use crate::view::EntryText;
use raft_core::{Entry, EntryType};

impl Host {
    /// Applies committed entries in order and returns those that it applied. Like raftexample's
    /// `entriesToApply`, it skips entries that an installed snapshot covers. It stops after a
    /// membership change that makes raft panic.
    pub(super) fn apply(&mut self, mut entries: Vec<Entry>, events: &mut Vec<Event>) -> Vec<Entry> {
        let applied = self.applied();
        entries.retain(|entry| entry.index > applied);
        events.reserve(entries.len());
        for entry in &entries {
            let Some(process) = &mut self.process else {
                break;
            };
            process.kv.apply(entry);
            let is_conf_change = entry.entry_type != EntryType::EntryNormal;
            events.push(Event::Log(LogEvent::Applied {
                node: self.id,
                index: entry.index,
                text: if is_conf_change {
                    EntryText::default()
                } else {
                    EntryText::new(entry.data.clone())
                },
            }));
            if is_conf_change {
                self.apply_change(entry, events);
                if self.panic.is_some() {
                    break;
                }
            }
        }
        entries.retain(|entry| entry.index <= self.applied());
        entries
    }

    /// Applies a membership change to raft. As in etcd, an invalid change makes the process panic,
    /// which then happens on every node.
    ///
    /// Raft may already have restored the configuration of a snapshot that the host has not
    /// installed yet. Changes that this snapshot covers are skipped.
    fn apply_change(&mut self, entry: &Entry, events: &mut Vec<Event>) {
        let (node, index) = (self.id, entry.index);
        let first = self.raw().map_or(0, |raw| raw.raft().log().first_index());
        if index < first {
            return;
        }
        let change = match entry.conf_change() {
            Ok(Some(change)) => change,
            Ok(None) => return,
            Err(error) => {
                self.panic = Some(error.to_string().into());
                return;
            }
        };
        let applied = self.with_raft(events, |raw| raw.try_apply_conf_change(change));
        if let Some((Ok(config), process)) = applied.zip(self.process.as_mut()) {
            process.config = config.clone();
            events.push(Event::Log(LogEvent::ConfChanged {
                node,
                index,
                config,
            }));
        }
    }
}
