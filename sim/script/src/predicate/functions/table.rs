//! The table of all functions that conditions can call.
use super::Accessor::{Any, Bool, Id, Ids, Keyword, Number};
use super::values::{
    applied_index, cas_succeeded, count_messages, count_nodes, count_reads, entry_at,
    granted_votes, has_failed, is_campaigning, is_cut, is_joint, is_learner, is_mark_reached,
    is_quiet, is_stale, is_unknown, is_violated, log_terms, lookup_key, next_stage, progress_field,
    queue_len, read_value, rejections, reply, snapshot_index, unstable_len, voters,
};
use super::{Accessor, Function, PROGRESS, Param, Source};
use crate::keywords;
use crate::predicate::Call;
use crate::predicate::datum::{Datum, Type};
use crate::predicate::evaluate::{Evaluator, is_running_leader, leader};
use crate::spec::for_reference;
use cluster::view::{HostThread, NodeView, RequestView, role_name};

impl Function {
    const fn describe(self, description: &'static str) -> Self {
        Self { description: for_reference(description), ..self }
    }

    const fn example(self, example: &'static str) -> Self {
        Self { example, ..self }
    }
}

const fn function(
    name: &'static str,
    params: &'static [Param],
    result: Type,
    source: Source,
) -> Function {
    Function { name, params, result, source, description: "", example: "" }
}

/// Declares a function that is computed from the whole simulator.
const fn computed(
    name: &'static str,
    params: &'static [Param],
    result: Type,
    read: fn(&Evaluator<'_>, &Call) -> Option<Datum>,
) -> Function {
    function(name, params, result, Source::Lab(read))
}

/// Declares a function that returns the nodes that satisfy `condition`.
const fn node_filter(name: &'static str, condition: fn(&NodeView) -> bool) -> Function {
    function(name, NO_PARAMS, Type::Nodes, Source::NodeFilter(condition))
}

/// Declares a function that reads a property of a node.
const fn node_property(name: &'static str, get: Accessor<NodeView>) -> Function {
    function(name, NODE, get.kind(), Source::Node(get))
}

/// Declares a function that reads a property of a client request.
const fn queue_property(name: &'static str, get: Accessor<NodeView>) -> Function {
    function(name, NODE, get.kind(), Source::FullNode(get))
}

const fn request_property(name: &'static str, get: Accessor<RequestView>) -> Function {
    function(name, &[Param::Request], get.kind(), Source::Request(get))
}

const NO_PARAMS: &[Param] = &[];
const NODE: &[Param] = &[Param::Node];
const ENTRY: &[Param] = &[Param::Node, Param::Index];
const MESSAGES: &[Param] = &[Param::Messages];

pub(crate) const FUNCTIONS: &[Function] = &[
    computed("leader", NO_PARAMS, Type::Node, |evaluator, _| {
        let leader = leader(evaluator.nodes());
        Some(Datum::Node(leader.map_or(0, |node| node.id)))
    })
    .describe("the running leader with the highest term, or 0 if there is none")
    .example("leader == 1"),
    node_filter("leaders", is_running_leader)
        .describe("all running nodes in the leader role, including stale leaders")
        .example("count(leaders) == 2"),
    node_filter("candidates", is_campaigning)
        .describe("all running candidates and pre-candidates")
        .example("count(candidates) >= 2"),
    node_filter("nodes", |_| true).describe("all nodes").example("count(nodes) == 3"),
    node_filter("running", |node| node.up)
        .describe("all nodes that are up, even if paused")
        .example("count(running) == 2"),
    computed("count", &[Param::Nodes], Type::Number, count_nodes)
        .describe("the number of nodes in the set")
        .example("count(leaders) == 1"),
    node_property("up", Bool(|node| node.up)).describe("the node is up").example("up(3)"),
    node_property("isolated", Bool(|node| node.isolated))
        .describe("all of the node's links are cut")
        .example("isolated(3)"),
    node_property("role", Keyword(Type::Role, |node| role_name(node.role)))
        .describe("the node's role")
        .example("role(1) == follower"),
    node_property("term", Number(|node| node.term))
        .describe("the node's current term")
        .example("term(1) >= 2"),
    node_property("vote", Id(|node| node.vote))
        .describe("the candidate that the node voted for in its current term, or 0")
        .example("vote(2) == 1"),
    node_property("votes", Number(granted_votes))
        .describe("the number of votes granted to the candidate")
        .example("votes(1) == 1"),
    node_property("lead", Id(|node| node.lead))
        .describe("the leader that the node knows of, or 0")
        .example("lead(2) == 1"),
    node_property("first", Number(|node| node.log.first))
        .describe("the first index in the node's log")
        .example("first(1) == 1"),
    node_property("last", Number(|node| node.log.last))
        .describe("the last index in the node's log")
        .example("last(1) == 5"),
    node_property("last-term", Number(|node| node.log.last_term))
        .describe("the term of the last entry in the node's log")
        .example("last-term(1) == 2"),
    node_property("committed", Number(|node| node.log.committed))
        .describe("the node's commit index")
        .example("committed(2) >= 5"),
    node_property("applying", Number(|node| node.log.applying))
        .describe("the highest index passed to the application to be applied")
        .example("applying(2) >= 5"),
    node_property("applied", Number(applied_index))
        .describe("the highest index applied to the node's state machine")
        .example("applied(2) == committed(2)"),
    node_property("snapshot", Number(snapshot_index))
        .describe("the last index that the node's snapshot covers, or 0 if it has none")
        .example("snapshot(1) == 10"),
    node_property("written", Number(|node| node.host.wal_last))
        .describe("the last index written to the node's WAL, whether or not it is fsynced")
        .example("written(1) > stored(1)"),
    node_property("stored", Number(|node| node.host.wal_synced))
        .describe("the last fsynced index in the node's WAL")
        .example("stored(1) == last(1)"),
    node_property("stored-term", Number(|node| node.host.synced_hard_state.0))
        .describe("the persisted term, which survives a crash")
        .example("stored-term(1) == 2"),
    node_property("stored-vote", Id(|node| node.host.synced_hard_state.1))
        .describe("the persisted vote, which survives a crash")
        .example("stored-vote(1) == 1"),
    node_property("stage", Keyword(Type::Stage, |node| keywords::next_stage(node.host.stage)))
        .describe("the next stage of the node's Ready loop")
        .example("stage(1) == wal-sync"),
    computed("log", NODE, Type::Log, log_terms)
        .describe("the indexes and terms of the node's log")
        .example("log(1) == log(4)"),
    computed("term-at", ENTRY, Type::Number, |evaluator, call| {
        Some(Datum::Number(entry_at(evaluator, call)?.term))
    })
    .describe("the term of the entry at this index")
    .example("term-at(1,5) == 2"),
    computed("entry", ENTRY, Type::Text, |evaluator, call| {
        Some(Datum::Text(entry_at(evaluator, call)?.text))
    })
    .describe("the content of the entry at this index")
    .example("entry(1,2) == \"x=1\""),
    computed("kv", &[Param::Node, Param::Key], Type::Text, lookup_key)
        .describe("the value of a key in the node's state machine")
        .example("kv(2,x) == \"1\""),
    computed(PROGRESS, &[Param::Node, Param::Node], Type::Truth, progress_field)
        .describe(
            "a field of the `Progress` that the first node, as leader, keeps for the second node",
        )
        .example("progress(1,4).state == probe"),
    computed("rejections", NODE, Type::Number, rejections)
        .describe("the same as `progress(leader,NODE).rejections`")
        .example("rejections(4) >= 3"),
    computed("is-learner", NODE, Type::Truth, is_learner)
        .describe("the node is a learner in the leader's configuration")
        .example("is-learner(4)"),
    computed("joint", NO_PARAMS, Type::Truth, is_joint)
        .describe("a running node is in a joint configuration")
        .example("joint"),
    computed("in-flight", MESSAGES, Type::Number, |evaluator, call| {
        count_messages(evaluator, call, |_| true)
    })
    .describe("the number of messages in flight")
    .example("in-flight(type=MsgApp, to=3) == 0"),
    computed("violated", &[Param::Invariant], Type::Truth, is_violated)
        .describe(
            "the named [invariant](#invariants) has been violated, or any invariant if you omit \
             the name",
        )
        .example("violated(log-matching)"),
    computed("quiet", NO_PARAMS, Type::Truth, is_quiet)
        .describe(
            "there is a leader, every running node (even a non-member) has applied the leader's \
             entire log, and only heartbeats and their responses are in flight",
        )
        .example("quiet"),
    computed("now", NO_PARAMS, Type::Time, |evaluator, _| {
        Some(Datum::Time(evaluator.lab.now_ms()))
    })
    .describe("the virtual time since the start of the run")
    .example("now >= 2s"),
    // `resolve_marks` replaces calls of `at` with their values before evaluation.
    computed("at", &[Param::Mark, Param::Any], Type::Number, |_, _| None)
        .describe("the value that the expression had at a mark")
        .example("term(2) == at(elected,term(2))"),
    computed("reached", &[Param::Mark], Type::Truth, is_mark_reached)
        .describe("the run has reached this mark")
        .example("reached(elected)"),
    computed("voters", NODE, Type::Nodes, voters)
        .describe("the voters in the node's configuration; if it is joint, the new voters")
        .example("count(voters(1)) == 3"),
    node_property("paused", Bool(|node| node.paused))
        .describe("the node's process is paused")
        .example("paused(3)"),
    node_property("stalled", Bool(|node| node.host.disk_stalled))
        .describe("the node's disk is stalled")
        .example("stalled(3)"),
    node_property("torn", Bool(|node| node.host.wal_torn))
        .describe("the node's WAL ends with a torn record, which is truncated on restart")
        .example("torn(1)"),
    node_property("unstable", Number(unstable_len))
        .describe("the number of entries in the node's `unstable` log")
        .example("unstable(1) == 0"),
    computed("durability", ENTRY, Type::Durability, |evaluator, call| {
        Some(Datum::Word(keywords::durability(entry_at(evaluator, call)?.durability)))
    })
    .describe("whether the entry at this index is only in memory, written to the WAL, or fsynced")
    .example("durability(1,2) == stored"),
    queue_property("outbox", Number(|node| node.host.outbox.len() as u64))
        .describe("the number of messages taken from a `Ready` but not yet sent")
        .example("outbox(1) > 0"),
    queue_property("inbox", Number(|node| node.host.inbox.len() as u64))
        .describe("the number of incoming messages that are waiting for the process to resume")
        .example("inbox(3) > 0"),
    queue_property("append-queue", Any(Type::Number, |node| queue_len(node, HostThread::Append)))
        .describe(
            "the number of queued and active tasks on the append thread; requires `async-writes`",
        )
        .example("append-queue(1) == 2"),
    queue_property("apply-queue", Any(Type::Number, |node| queue_len(node, HostThread::Apply)))
        .describe(
            "the number of queued and active tasks on the apply thread; requires `async-writes`",
        )
        .example("apply-queue(1) == 0"),
    node_property("append-stage", Any(Type::Stage, |node| next_stage(node, HostThread::Append)))
        .describe("the next stage of the node's append thread")
        .example("append-stage(1) == wal-sync"),
    node_property("apply-stage", Any(Type::Stage, |node| next_stage(node, HostThread::Apply)))
        .describe("the next stage of the node's apply thread")
        .example("apply-stage(1) == apply"),
    node_property("uncommitted", Number(|node| node.uncommitted_size))
        .describe("the payload bytes that a leader has appended but not yet applied")
        .example("uncommitted(1) == 0"),
    node_property("transferee", Id(|node| node.lead_transferee))
        .describe("the target of the leadership transfer in progress, or 0")
        .example("transferee(1) == 2"),
    node_property("elected-by-transfer", Bool(|node| node.took_over))
        .describe("the node became the leader through a leadership transfer")
        .example("elected-by-transfer(2)"),
    node_property("pending-conf-index", Number(|node| node.pending_conf_index))
        .describe(
            "the leader's `pendingConfIndex`, the highest index that might hold an unapplied \
             membership change",
        )
        .example("pending-conf-index(1) == 4"),
    node_property("outgoing", Ids(|node| &node.config.voters_outgoing))
        .describe("the outgoing (old) voters of the node's joint configuration")
        .example("outgoing(1) == (1,2,3)"),
    node_property("learners", Ids(|node| &node.config.learners))
        .describe("the learners in the node's current configuration")
        .example("learners(1) == 4"),
    node_property("learners-next", Ids(|node| &node.config.learners_next))
        .describe("the voters that become learners when the node leaves the joint configuration")
        .example("learners-next(1) == 3"),
    node_property("auto-leave", Bool(|node| node.config.auto_leave))
        .describe("the node's joint configuration ends automatically (`AutoLeave`)")
        .example("auto-leave(1)"),
    computed("cut", &[Param::Node, Param::Node], Type::Truth, is_cut)
        .describe("the link from the first node to the second is cut")
        .example("cut(1,3)"),
    computed("held", MESSAGES, Type::Number, |evaluator, call| {
        count_messages(evaluator, call, |message| message.held)
    })
    .describe("the number of held messages")
    .example("held(from=1) == 0"),
    computed("stale-reads", NO_PARAMS, Type::Number, |evaluator, _| {
        Some(evaluator.count_requests(is_stale))
    })
    .describe("the number of reads that returned a stale value")
    .example("stale-reads > 0"),
    computed("unknown-outcomes", NO_PARAMS, Type::Number, |evaluator, _| {
        Some(evaluator.count_requests(is_unknown))
    })
    .describe("the number of requests whose outcome the client does not know")
    .example("unknown-outcomes > 0"),
    computed("reads", &[Param::Key], Type::Number, count_reads)
        .describe("the number of completed reads of the key")
        .example("reads(x) > 0"),
    request_property("pending", Bool(|request| request.ending.is_none()))
        .describe(
            "the request is waiting for a response. Requests are numbered from 1 in the order \
             sent",
        )
        .example("pending(1)"),
    request_property("completed", Bool(|request| reply(request).is_some()))
        .describe("the client received the result of the request")
        .example("completed(1)"),
    request_property("failed", Bool(has_failed))
        .describe("the request failed and will never take effect")
        .example("failed(1)"),
    request_property("unknown", Bool(is_unknown))
        .describe("the client gave up without knowing whether the request took effect")
        .example("unknown(1)"),
    request_property("stale", Bool(is_stale))
        .describe("the read returned a stale value")
        .example("stale(2)"),
    request_property("value", Any(Type::Text, read_value))
        .describe("the value that the read returned")
        .example("value(2) == \"1\""),
    request_property("swapped", Any(Type::Truth, cas_succeeded))
        .describe("the compare-and-set request found the expected value")
        .example("swapped(1)"),
    request_property("attempts", Number(|request| request.attempts.into()))
        .describe("the number of times the client sent the request")
        .example("attempts(1) == 2"),
];
