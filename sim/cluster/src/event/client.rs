//! Events about client requests.
use super::{RetryReason, UnknownReason};
use crate::input::RequestId;
use crate::kv::Reply;
use crate::view::Stale;
use raft_core::{Index, NodeId, texts};
use serde::Serialize;
use std::sync::Arc;

texts! {
    /// Something that happened to a client request.
    #[derive(Clone, Debug, PartialEq, Serialize)]
    #[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
    pub enum ClientEvent {
        /// A client sent a request to a node.
        RequestSent {
            /// The id of the new request.
            request: RequestId,
            /// The node that receives the request.
            node: NodeId,
            /// The request as text.
            text: Arc<str>,
        } => "request {} to n{node}: {text}", request.0;
        /// A client retried a request. `node` receives the new attempt.
        RequestRetried {
            /// The id of the request, which stays the same across attempts.
            request: RequestId,
            /// The node that receives the new attempt.
            node: NodeId,
            /// The request as text.
            text: Arc<str>,
            /// The reason why the previous attempt ended.
            reason: RetryReason,
        } => "request {} retried on n{node} ({reason}): {text}", request.0;
        /// A client received the response to a request.
        RequestAnswered {
            /// The id of the answered request.
            request: RequestId,
            /// The node that answered.
            node: NodeId,
            /// The request as text.
            text: Arc<str>,
            /// The result of the request.
            reply: Reply,
            /// For a write, the index of its entry. For a read, the last index that the node had
            /// applied.
            index: Index,
            /// The newer value that a read missed, if it was stale.
            stale: Option<Stale>,
        } =>
            "request {} completed on n{node}: {text}: {reply}{}",
            request.0, if stale.is_some() { ", stale" } else { "" };
        /// A request failed and had no effect.
        RequestFailed {
            /// The id of the failed request.
            request: RequestId,
            /// The node that dropped the last attempt.
            node: NodeId,
            /// The request as text.
            text: Arc<str>,
        } => "request {} failed on n{node}: {text}", request.0;
        /// A client gave up on a request without learning whether it took effect.
        RequestUnknown {
            /// The id of the request that the client gave up on.
            request: RequestId,
            /// The node that received the last attempt.
            node: NodeId,
            /// The request as text.
            text: Arc<str>,
            /// The reason why the client gave up.
            reason: UnknownReason,
        } => "request {} to n{node} has an unknown outcome ({reason}): {text}", request.0;
    }
}

impl ClientEvent {
    /// Returns the request that the event is about.
    pub fn request(&self) -> RequestId {
        match *self {
            Self::RequestSent { request, .. }
            | Self::RequestRetried { request, .. }
            | Self::RequestAnswered { request, .. }
            | Self::RequestFailed { request, .. }
            | Self::RequestUnknown { request, .. } => request,
        }
    }

    /// Returns whether the request has ended without success.
    pub fn is_failure(&self) -> bool {
        matches!(
            self,
            Self::RequestFailed { .. } | Self::RequestUnknown { .. }
        )
    }
}
