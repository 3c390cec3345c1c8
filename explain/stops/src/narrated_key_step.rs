//! The one key step that the timeline's journal does not record, because only its narration knows.

use cluster::event::{Event, NetworkEvent};
use i18n::keys::{TOLD_SPLIT_VOTE, TOLD_SPLIT_VOTE_EVEN};
use narration::format::Depth;
use raft_core::MessageType;
use timeline::Timeline;

/// Returns whether the last step delivers the response that completes a split vote.
pub fn completes_split_vote(run: &Timeline) -> bool {
    let is_response = matches!(run.events().first(),
        Some(Event::Network(NetworkEvent::Delivered { message }))
            if message.kind == MessageType::MsgVoteResp);
    if !is_response {
        return false;
    }
    let headline =
        narration::describe_step(run.lab(), run.events(), Depth::Paper).notable_headline();
    headline.is_some_and(|it| matches!(it.key(), TOLD_SPLIT_VOTE | TOLD_SPLIT_VOTE_EVEN))
}
