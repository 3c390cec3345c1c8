//! Follows each client request into the logs, so that requests with the same text stay apart.

use super::EntryId;
use cluster::event::{ClientEvent, Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::RequestId;
use cluster::kv::Command;
use cluster::view::EntryView;
use raft_core::{Index, Message, MessageType};
use timeline::lab::Lab;

/// Returns the English name of the request with this text: words for a read, and the text itself
/// for a write.
pub(crate) fn request_name(text: &str) -> String {
    let modes = [("index", "ReadIndex"), ("lease", "lease"), ("local", "local")];
    let read = modes.iter().find_map(|(mode, name)| {
        let key = text.strip_circumfix("get ", &format!(" read={mode}"))?;
        Some(format!("a {name} read of {key}"))
    });
    read.unwrap_or_else(|| text.to_owned())
}

/// Returns the request that a message forwards, if it is a `MsgProp` with a client's write.
pub(crate) fn forwarded_request(message: &Message) -> Option<RequestId> {
    let entry = message.entries.first().filter(|_| message.msg_type == MessageType::MsgProp)?;
    Command::decode(entry.data.as_slice()).map(|(tag, _)| RequestId(tag.sequence))
}

/// Returns the first entry at `index` that `events` remove. A leader that resumes can append an
/// entry and lose it in the same step.
fn removed_entry(events: &[Event], index: Index) -> Option<EntryView> {
    events.iter().find_map(|event| match event {
        Event::Log(LogEvent::Truncated { removed, .. }) => {
            removed.iter().find(|entry| entry.index == index).cloned()
        }
        _ => None,
    })
}

/// The entries that leaders have appended for client requests.
#[derive(Default)]
pub(crate) struct RequestEntries(Vec<(RequestId, EntryId)>);

impl RequestEntries {
    /// Returns the entries of all attempts of a request.
    pub(crate) fn for_request(&self, request: RequestId) -> Vec<EntryId> {
        let own = self.0.iter().filter(|(id, _)| *id == request);
        own.map(|(_, entry)| *entry).collect()
    }

    /// Records the requests that were appended in a step.
    pub(super) fn update(&mut self, lab: &Lab, events: &[Event]) {
        let (mut handled, mut is_queued) = (None, false);
        let is_resuming =
            matches!(events, [Event::Machine(MachineEvent::ProcessResumed { .. }), ..]);
        for (at, event) in events.iter().enumerate() {
            match event {
                Event::Client(
                    ClientEvent::RequestSent { request, .. }
                    | ClientEvent::RequestRetried { request, .. },
                ) => handled = Some(*request),
                Event::Network(NetworkEvent::Delivered { message }) => {
                    handled = forwarded_request(message.text.message());
                }
                Event::Node(NodeEvent::ProposalUnblocked { proposal, .. }) => {
                    handled = RequestId::of_write(&proposal.entry);
                }
                Event::Node(NodeEvent::Proposed { .. }) => is_queued = is_resuming,
                Event::Log(LogEvent::Appended { node, last, .. }) => {
                    // No event names a request that waited for its node to resume.
                    if is_queued {
                        let entry = lab.cluster().and_then(|it| it.entry(*node, *last));
                        handled = entry.and_then(RequestId::of_write);
                    }
                    if let Some(request) = handled.take()
                        && let Some(entry) = removed_entry(&events[at..], *last)
                            .or_else(|| lab.entries(*node, *last..=*last).pop())
                    {
                        // After a crash, a node can use the ID of a lost entry a second time.
                        let id = (entry.index, entry.term);
                        self.0.retain(|(_, earlier)| *earlier != id);
                        self.0.push((request, id));
                    }
                }
                _ => {}
            }
        }
    }
}
