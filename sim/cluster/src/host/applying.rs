//! Applies committed entries: commands go to the state machine, and membership changes go to raft.
use super::Host;
use crate::event::{Event, LogEvent};
use crate::view::EntryText;
use raft_core::{Entry, EntryType, NodeId};

impl Host {
    /// Applies committed entries in order and returns those that it applied.
    pub(super) fn apply(&mut self, entries: Vec<Entry>, events: &mut Vec<Event>) -> Vec<Entry> {
        let mut entries = self.entries_to_apply(entries);
        events.reserve(entries.len());
        self.publish_entries(&entries, events);
        entries.retain(|entry| entry.index <= self.applied());
        entries
    }

    /// Removes the committed entries that an installed snapshot covers.
    #[cfg_attr(feature = "calls", traced(etcd = "entriesToApply"))]
    fn entries_to_apply(&self, mut entries: Vec<Entry>) -> Vec<Entry> {
        let applied = self.applied();
        entries.retain(|entry| entry.index > applied);
        entries
    }

    /// Passes each entry to the state machine, and each membership change to raft. Stops after a
    /// membership change that makes raft panic.
    #[cfg_attr(
        feature = "calls",
        traced(etcd = "publishEntries", fold(applied_event))
    )]
    fn publish_entries(&mut self, entries: &[Entry], events: &mut Vec<Event>) {
        for entry in entries {
            let Some(process) = &mut self.process else {
                break;
            };
            process.kv.apply(entry);
            events.push(applied_event(self.id, entry));
            if entry.entry_type != EntryType::EntryNormal {
                self.apply_change(entry, events);
                if self.panic.is_some() {
                    break;
                }
            }
        }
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

/// Returns the event for an applied entry. A membership change has no text.
fn applied_event(node: NodeId, entry: &Entry) -> Event {
    let text = match entry.entry_type {
        EntryType::EntryNormal => EntryText::new(entry.data.clone()),
        _ => EntryText::default(),
    };
    let index = entry.index;
    Event::Log(LogEvent::Applied { node, index, text })
}
