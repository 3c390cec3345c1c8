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
        /// A message left a node.
        Sent {
            /// The message, with its id and its arrival time.
            message: MessageView,
        } => "sent: {}", message_text(message);
        /// A message arrived.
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
        /// A message arrived at a paused process and waits until it resumes.
        Queued {
            /// The queued message.
            message: MessageView,
        } =>
            "waits at paused n{}: {}", message.to, message_text(message);
        /// A message is held.
        Held {
            /// The held message.
            message: MessageView,
        } => "held: {}", message_text(message);
        /// A held message was released.
        Released {
            /// The message, with its new arrival time.
            message: MessageView,
        } => "released: {}", message_text(message);
        /// A message was delayed.
        Delayed {
            /// The message, with its new arrival time.
            message: MessageView,
            /// The added delay, in ms.
            ms: u64,
        } => "delayed by {ms} ms: {}", message_text(message);
        /// A second copy of a message is on its way.
        Duplicated {
            /// The copy.
            message: MessageView,
            /// The id of the original message.
            of: MessageId,
            /// Whether the link's duplication rate caused the copy, rather than an input.
            chance: bool,
        } => "doubled, a copy of #{}: {}", of.0, message_text(message);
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
        } => "the link n{from}->n{to} is whole";
        /// A directed link holds all messages from now on, or no longer.
        LinkHeld {
            /// The sending end of the link.
            from: NodeId,
            /// The receiving end of the link.
            to: NodeId,
            /// Whether the link now holds its messages.
            on: bool,
        } => "the link n{from}->n{to} {}", if *on { "holds back" } else { "lets go" };
        /// The settings of links changed.
        LinkSet {
            /// The link as `(from, to)`, or `None` for all links.
            link: Option<(NodeId, NodeId)>,
            /// The new settings.
            settings: LinkSettings,
        } => "links: {}", Setting::Link { link: *link, settings: *settings };
        /// Links between groups were cut, and those within them restored.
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
        /// Every link is again as it was when the cluster was made.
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
