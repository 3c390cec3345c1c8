//! Events about messages and links.
use super::LossReason;
use super::log::format_ids;
use crate::input::{LinkSettings, MessageId, Setting};
use crate::view::MessageView;
use raft_core::{NodeId, texts};
use serde::Serialize;

texts! {
    /// Something that happened to a message or to a link.
    #[derive(Clone, Debug, PartialEq, Serialize)]
    #[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
    pub enum NetworkEvent {
        /// A message was sent.
        Sent {
            /// The message, with its id and its arrival time.
            message: MessageView,
        } => "sent: {}", message_text(message);
        /// A message was delivered.
        Delivered {
            /// The message that was passed to raft.
            message: MessageView,
        } => "delivered: {}", message_text(message);
        /// A message was lost.
        Lost {
            /// The lost message.
            message: MessageView,
            /// The cause of the loss.
            reason: LossReason,
        } =>
            "lost ({reason}): {}", message_text(message);
        /// A message was queued because its receiver is paused, or as a blocked proposal.
        Queued {
            /// The queued message.
            message: MessageView,
        } => "queued at n{}: {}", message.to, message_text(message);
        /// A message was stopped in flight, to be released later.
        Held {
            /// The held message.
            message: MessageView,
        } => "held: {}", message_text(message);
        /// A held message was released.
        Released {
            /// The message, with its new arrival time.
            message: MessageView,
        } => "released: {}", message_text(message);
        /// A message's arrival was postponed by `ms` milliseconds.
        Delayed {
            /// The message, with its new arrival time.
            message: MessageView,
            /// The added delay, in ms.
            ms: u64,
        } => "delayed by {ms} ms: {}", message_text(message);
        /// A message was duplicated. `message` is the copy, and `of` is the original's id.
        Duplicated {
            /// The copy.
            message: MessageView,
            /// The id of the original message.
            of: MessageId,
            /// Whether the link's duplication rate caused the copy, rather than an input.
            chance: bool,
        } => "duplicated from #{}: {}", of.0, message_text(message);
        /// One direction of a link was cut.
        LinkCut {
            /// The sending end of the link.
            from: NodeId,
            /// The receiving end of the link.
            to: NodeId,
        } => "the link n{from}->n{to} is cut";
        /// One direction of a link was restored.
        LinkRestored {
            /// The sending end of the link.
            from: NodeId,
            /// The receiving end of the link.
            to: NodeId,
        } => "the link n{from}->n{to} is restored";
        /// One direction of a link started or stopped holding back new messages.
        LinkHeld {
            /// The sending end of the link.
            from: NodeId,
            /// The receiving end of the link.
            to: NodeId,
            /// Whether the link now holds its messages.
            on: bool,
        } => "the link n{from}->n{to} {}", if *on { "holds messages" } else { "releases its \
             messages" };
        /// The settings of one link or of all links changed.
        LinkSet {
            /// The link as `(from, to)`, or `None` for all links.
            link: Option<(NodeId, NodeId)>,
            /// The new settings.
            settings: LinkSettings,
        } => "links: {}", Setting::Link { link: *link, settings: *settings };
        /// Links between the groups were cut, and links within each group were restored.
        Partitioned {
            /// The nodes in each group.
            groups: Vec<Vec<NodeId>>,
        } =>
            "partitioned: {}", groups.iter().map(|group| format_ids(group)).collect::<Vec<_>>().join(" ");
        /// Every link of a node was cut, in both directions.
        Isolated {
            /// The isolated node.
            node: NodeId,
        } => "n{node} is isolated";
        /// The network was healed: every link was reset to its initial state.
        Healed => "the network is healed";
    }
}

fn message_text(message: &MessageView) -> String {
    format!(
        "#{} {}",
        message.id.0,
        message.text.to_string().escape_debug()
    )
}
