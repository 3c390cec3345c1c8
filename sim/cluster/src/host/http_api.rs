//! Serves clients, as raftexample's httpapi.go and kvstore.go do.
use super::Host;
use super::node::Case::Recvc;
use super::node::{Answer, Data, Msg};
use super::raft_node::RaftNode;
use crate::event::{Event, NodeEvent};
use crate::kv::{Command, Tag};
use crate::storage::HostStorage;
use crate::version::SimulatorVersion;
use raft_core::{NONE, Payload, Raft};
use std::sync::Arc;

/// A request as it arrives at a node.
pub(crate) enum HttpRequest {
    Put(Write),
    /// A local read of a key.
    Get(Arc<str>),
    /// The start of a read that needs a read index, with the context that raft echoes.
    ReadIndex(String),
}

/// A change to the state machine.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Write {
    /// A proposal such as `x=1`, for which nobody waits.
    Plain(Arc<str>),
    /// The command of a client request, which is applied at most once.
    Tagged(Command, Tag),
}

/// The immediate outcome of a request.
pub(crate) enum Response {
    /// Raft has the request. A client gets its reply once the node has applied enough entries.
    Accepted,
    /// The write waits for `propc`.
    Blocked,
    Dropped,
    /// The value that a local read found.
    Value(Option<Arc<str>>),
}

impl Write {
    pub(super) fn encode(&self) -> Data {
        Data(match self {
            Self::Plain(text) => Payload::from(&**text),
            Self::Tagged(command, tag) => command.encode(*tag).into(),
        })
    }

    pub(super) fn text(&self) -> Arc<str> {
        match self {
            Self::Plain(text) => text.clone(),
            Self::Tagged(command, _) => command.to_string().into(),
        }
    }
}

impl Host {
    /// Passes a request to the running process.
    pub(crate) fn serve(&mut self, request: HttpRequest, events: &mut Vec<Event>) -> Response {
        let rc = self.raft_node(events);
        rc.map_or(Response::Dropped, |mut rc| rc.serve_http(request))
    }

    /// Reads a key for a client whose read index the node has applied.
    pub(crate) fn finish_read(&mut self, key: &Arc<str>) -> Option<Arc<str>> {
        self.raft_node(&mut Vec::new())?.lookup(key)
    }
}

impl RaftNode<'_> {
    #[cfg_attr(feature = "calls", traced(etcd = ServeHTTP))]
    fn serve_http(&mut self, r: HttpRequest) -> Response {
        match r {
            HttpRequest::Put(write) => self.propose_write(&write),
            HttpRequest::Get(key) => {
                let value = self.lookup(&key);
                Response::Value(value)
            }
            HttpRequest::ReadIndex(ctx) => self.read_index(ctx),
        }
    }

    #[cfg_attr(
        feature = "calls",
        traced(etcd = kvstore::Propose, fold(report_proposal))
    )]
    fn propose_write(&mut self, write: &Write) -> Response {
        let data = write.encode();
        let result = self.node.propose(data);
        self.report_proposal(write, &result);
        Response::of(&result)
    }

    /// Emits the events of a write that raft has received, or queues one that is blocked.
    pub(super) fn report_proposal(&mut self, write: &Write, result: &Answer) {
        if let Answer::Blocked = result {
            return self.block_write(write);
        }
        let (node, data) = (self.id, write.text());
        self.events.push(Event::Node(if result.is_ok() {
            NodeEvent::Proposed { node, data }
        } else {
            NodeEvent::ProposalDropped { node, data }
        }));
        self.observe(None);
    }

    /// Requests a read index from raft. A host that would not send the request again drops it
    /// unless the node [can answer reads](can_answer_reads).
    fn read_index(&mut self, context: String) -> Response {
        let can_answer = || can_answer_reads(self.node.raw.raft(), self.config.version);
        if !self.config.resends_reads() && !crate::unrecorded(can_answer) {
            return Response::Dropped;
        }
        self.node.run(Recvc(Msg::ReadIndex(context)));
        crate::unrecorded(|| self.observe(None));
        Response::Accepted
    }

    #[cfg_attr(feature = "calls", traced(etcd = Lookup))]
    fn lookup(&self, key: &Arc<str>) -> Option<Arc<str>> {
        self.kv.text(key)
    }
}

impl Response {
    pub(super) fn of(result: &Answer) -> Self {
        match result {
            Answer::Blocked => Self::Blocked,
            _ if result.is_ok() => Self::Accepted,
            _ => Self::Dropped,
        }
    }
}

/// Returns whether raft can serve a read now. It cannot if the node knows no leader.
///
/// Without etcd's fixes, a sole voter responds with its commit index even before it has committed
/// an entry in its term. After a restart, that index can be lower than what clients have read, so
/// the application drops the read.
fn can_answer_reads(raft: &Raft<HostStorage>, version: SimulatorVersion) -> bool {
    if version.has_read_fixes() {
        return raft.lead() != NONE;
    }
    let is_sole_voter = raft.lead() == raft.id() && raft.trk().is_singleton();
    let committed = raft.log().committed();
    let committed_in_term = raft.log().term(committed) == Ok(raft.term());
    raft.lead() != NONE && (committed_in_term || !is_sole_voter)
}
