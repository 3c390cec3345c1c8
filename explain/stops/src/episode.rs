//! Assigns a step to its episode.

use crate::stop::Episode::{self, Election, Read, Repair, Writes};
use cluster::event::{ClientEvent, Event, LogEvent, NetworkEvent};
use cluster::input::{Input, NodeInput, Request};
use cluster::kv::Reply;
use cluster::view::MessageView;
use raft_core::MessageType;
use timeline::Timeline;

/// If the headline `starts_repair`, it is about the probe that the step sends.
pub(crate) fn of_step(run: &Timeline, starts_repair: bool) -> Episode {
    let episodes = run.events().iter().filter_map(|event| match event {
        Event::Client(ClientEvent::RequestAnswered { reply: Reply::Value(_), .. }) => Some(Read),
        Event::Log(
            LogEvent::AppRejected { follower: node, .. } | LogEvent::SnapshotInstalled { node, .. },
        ) => Some(Repair(*node)),
        Event::Network(NetworkEvent::Sent { message })
            if starts_repair && is_probe(run, message) =>
        {
            Some(Repair(message.to))
        }
        _ => narration::message_of(event).map(of_message),
    });
    let is_read = matches!(
        run.last_input(),
        Some(Input::Node(_, NodeInput::Ask { request: Request::Get { .. } }))
    );
    episodes.max().unwrap_or(if is_read { Read } else { Writes })
}

/// Returns whether the receiver of an append lacks its previous entry.
fn is_probe(run: &Timeline, message: &MessageView) -> bool {
    let previous = run.lab().entries(message.to, message.index..=message.index);
    message.kind == MessageType::MsgApp && previous.iter().all(|it| it.term != message.log_term)
}

pub(crate) fn of_message(message: &MessageView) -> Episode {
    use MessageType::*;
    match message.kind {
        MsgVote | MsgVoteResp | MsgPreVote | MsgPreVoteResp | MsgTimeoutNow | MsgTransferLeader => {
            Election
        }
        MsgReadIndex | MsgReadIndexResp => Read,
        MsgHeartbeat | MsgHeartbeatResp if !message.text.message().context.is_empty() => Read,
        MsgAppResp if message.reject => Repair(message.from),
        MsgSnap => Repair(message.to),
        _ => Writes,
    }
}
