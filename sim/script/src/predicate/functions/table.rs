//! The table of all functions that conditions can call.
use super::Accessor::{Any, Bool, Id, Ids, Keyword, Number};
use super::values::{
    cas_succeeded, count_messages, count_nodes, count_reads, entry_at, granted_votes, has_failed,
    is_campaigning, is_cut, is_joint, is_learner, is_mark_reached, is_quiet, is_stale, is_unknown,
    is_violated, log_terms, lookup_key, next_stage, progress_field, queue_len, read_value,
    rejections, reply, snapshot_index, unstable_len, voters,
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
        Self {
            description: for_reference(description),
            ..self
        }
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
    Function {
        name,
        params,
        result,
        source,
        description: "",
        example: "",
    }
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
    .describe("the running leader of the latest term; 0 when nobody leads")
    .example("leader == 1"),
    node_filter("leaders", is_running_leader)
        .describe("every running node that thinks it leads")
        .example("count(leaders) == 2"),
    node_filter("candidates", is_campaigning)
        .describe("every running node that asks for votes or pre-votes")
        .example("count(candidates) >= 2"),
    node_filter("nodes", |_| true)
        .describe("every node")
        .example("count(nodes) == 3"),
    node_filter("running", |node| node.up)
        .describe("every node whose process runs")
        .example("count(running) == 2"),
    computed("count", &[Param::Nodes], Type::Number, count_nodes)
        .describe("how many nodes")
        .example("count(leaders) == 1"),
    node_property("up", Bool(|node| node.up))
        .describe("the node's process runs")
        .example("up(3)"),
    node_property("isolated", Bool(|node| node.isolated))
        .describe("every link of the node is cut")
        .example("isolated(3)"),
    node_property("role", Keyword(Type::Role, |node| role_name(node.role)))
        .describe("the role of the node")
        .example("role(1) == follower"),
    node_property("term", Number(|node| node.term))
        .describe("its current term")
        .example("term(1) >= 2"),
    node_property("vote", Id(|node| node.vote))
        .describe("whom it voted for in its term; 0 = nobody")
        .example("vote(2) == 1"),
    node_property("votes", Number(granted_votes))
        .describe("votes it was granted as a candidate")
        .example("votes(1) == 1"),
    node_property("lead", Id(|node| node.lead))
        .describe("the leader that it knows; 0 = none")
        .example("lead(2) == 1"),
    node_property("first", Number(|node| node.log.first))
        .describe("first index of its log")
        .example("first(1) == 1"),
    node_property("last", Number(|node| node.log.last))
        .describe("last index of its log")
        .example("last(1) == 5"),
    node_property("last-term", Number(|node| node.log.last_term))
        .describe("term of the last entry of its log")
        .example("last-term(1) == 2"),
    node_property("committed", Number(|node| node.log.committed))
        .describe("highest index that it knows to be committed")
        .example("committed(2) >= 5"),
    node_property("applying", Number(|node| node.log.applying))
        .describe("highest index handed out for application")
        .example("applying(2) >= 5"),
    node_property("applied", Number(|node| node.log.applied))
        .describe("highest index that its state machine took")
        .example("applied(2) == committed(2)"),
    node_property("snapshot", Number(snapshot_index))
        .describe("last index that its snapshot covers; 0 when it has none")
        .example("snapshot(1) == 10"),
    node_property("written", Number(|node| node.host.wal_last))
        .describe("last index in its WAL, fsynced or not")
        .example("written(1) > stored(1)"),
    node_property("stored", Number(|node| node.host.wal_synced))
        .describe("last index in its WAL that is fsynced")
        .example("stored(1) == last(1)"),
    node_property("stored-term", Number(|node| node.host.synced_hard_state.0))
        .describe("the term that its disk would give back after a crash")
        .example("stored-term(1) == 2"),
    node_property("stored-vote", Id(|node| node.host.synced_hard_state.1))
        .describe("the vote that its disk would give back after a crash")
        .example("stored-vote(1) == 1"),
    node_property(
        "stage",
        Keyword(Type::Stage, |node| keywords::next_stage(node.host.stage)),
    )
    .describe("what its host does next")
    .example("stage(1) == wal-sync"),
    computed("log", NODE, Type::Log, log_terms)
        .describe("its whole log: indexes and terms")
        .example("log(1) == log(4)"),
    computed("term-at", ENTRY, Type::Number, |evaluator, call| {
        Some(Datum::Number(entry_at(evaluator, call)?.term))
    })
    .describe("term of the entry at an index of its log")
    .example("term-at(1,5) == 2"),
    computed("entry", ENTRY, Type::Text, |evaluator, call| {
        Some(Datum::Text(entry_at(evaluator, call)?.text))
    })
    .describe("what the entry at an index of its log says")
    .example("entry(1,2) == \"x=1\""),
    computed("kv", &[Param::Node, Param::Key], Type::Text, lookup_key)
        .describe("the value of a key in its state machine")
        .example("kv(2,x) == \"1\""),
    computed(
        PROGRESS,
        &[Param::Node, Param::Node],
        Type::Truth,
        progress_field,
    )
    .describe("what the first node, while it leads, believes of the second; with a field")
    .example("progress(1,4).state == probe"),
    computed("rejections", NODE, Type::Number, rejections)
        .describe("rejections that the leader read from the node in its term")
        .example("rejections(4) >= 3"),
    computed("is-learner", NODE, Type::Truth, is_learner)
        .describe("the leader counts the node among those without a vote")
        .example("is-learner(4)"),
    computed("joint", NO_PARAMS, Type::Truth, is_joint)
        .describe("a running node is in a joint configuration")
        .example("joint"),
    computed("in-flight", MESSAGES, Type::Number, |evaluator, call| {
        count_messages(evaluator, call, |_| true)
    })
    .describe("messages on their way, all or those that match")
    .example("in-flight(type=MsgApp, to=3) == 0"),
    computed("violated", &[Param::Invariant], Type::Truth, is_violated)
        .describe("an [invariant](#invariants), or this one, was found broken")
        .example("violated(log-matching)"),
    computed("quiet", NO_PARAMS, Type::Truth, is_quiet)
        .describe(
            "somebody leads, every running machine has applied all that the leader has, and \
             only heartbeats are on their way; never while a machine runs that is no member",
        )
        .example("quiet"),
    computed("now", NO_PARAMS, Type::Time, |evaluator, _| {
        Some(Datum::Time(evaluator.lab.now_ms()))
    })
    .describe("virtual time since the beginning")
    .example("now >= 2s"),
    // `resolve_marks` replaces calls of `at` with their values before evaluation.
    computed("at", &[Param::Mark, Param::Any], Type::Number, |_, _| None)
        .describe("what the expression gave at a mark")
        .example("term(2) == at(elected,term(2))"),
    computed("reached", &[Param::Mark], Type::Truth, is_mark_reached)
        .describe("the script came past this mark")
        .example("reached(elected)"),
    computed("voters", NODE, Type::Nodes, voters)
        .describe("the voters in the configuration that the node uses")
        .example("count(voters(1)) == 3"),
    node_property("paused", Bool(|node| node.paused))
        .describe("the node's process stands still; its memory stays")
        .example("paused(3)"),
    node_property("stalled", Bool(|node| node.host.disk_stalled))
        .describe("its disk does not answer")
        .example("stalled(3)"),
    node_property("torn", Bool(|node| node.host.wal_torn))
        .describe("its WAL ends with a torn record, which the next start cuts off")
        .example("torn(1)"),
    node_property("unstable", Number(unstable_len))
        .describe("how many entries its raft does not yet know to be stored")
        .example("unstable(1) == 0"),
    computed("durability", ENTRY, Type::Durability, |evaluator, call| {
        Some(Datum::Word(keywords::durability(
            entry_at(evaluator, call)?.durability,
        )))
    })
    .describe("where the entry at an index of its log is")
    .example("durability(1,2) == stored"),
    node_property("outbox", Number(|node| node.host.outbox.len() as u64))
        .describe("messages that wait for its disk")
        .example("outbox(1) > 0"),
    node_property("inbox", Number(|node| node.host.inbox.len() as u64))
        .describe("messages that wait until its process goes on")
        .example("inbox(3) > 0"),
    node_property(
        "append-queue",
        Any(Type::Number, |node| queue_len(node, HostThread::Append)),
    )
    .describe("what its append thread has in hand and before it; of asynchronous writes")
    .example("append-queue(1) == 2"),
    node_property(
        "apply-queue",
        Any(Type::Number, |node| queue_len(node, HostThread::Apply)),
    )
    .describe("what its apply thread has in hand and before it; of asynchronous writes")
    .example("apply-queue(1) == 0"),
    node_property(
        "append-stage",
        Any(Type::Stage, |node| next_stage(node, HostThread::Append)),
    )
    .describe("what its append thread does next")
    .example("append-stage(1) == wal-sync"),
    node_property(
        "apply-stage",
        Any(Type::Stage, |node| next_stage(node, HostThread::Apply)),
    )
    .describe("what its apply thread does next")
    .example("apply-stage(1) == apply"),
    node_property("uncommitted", Number(|node| node.uncommitted_size))
        .describe("bytes of data in the uncommitted part of a leader's log")
        .example("uncommitted(1) == 0"),
    node_property("transferee", Id(|node| node.lead_transferee))
        .describe("to whom it hands its leadership; 0 = nobody")
        .example("transferee(1) == 2"),
    node_property("took-over", Bool(|node| node.took_over))
        .describe("it leads because the leader before it handed over")
        .example("took-over(2)"),
    node_property("pending-conf-index", Number(|node| node.pending_conf_index))
        .describe("up to which index a change of the membership may wait; a leader's")
        .example("pending-conf-index(1) == 4"),
    node_property("outgoing", Ids(|node| &node.config.voters_outgoing))
        .describe("the voters that it still needs beside the new ones, in a joint configuration")
        .example("outgoing(1) == (1,2,3)"),
    node_property("learners", Ids(|node| &node.config.learners))
        .describe("the learners in the configuration that the node uses")
        .example("learners(1) == 4"),
    node_property("learners-next", Ids(|node| &node.config.learners_next))
        .describe("the voters that become learners when it leaves the joint configuration")
        .example("learners-next(1) == 3"),
    node_property("auto-leave", Bool(|node| node.config.auto_leave))
        .describe("its joint configuration is left by itself")
        .example("auto-leave(1)"),
    computed("cut", &[Param::Node, Param::Node], Type::Truth, is_cut)
        .describe("the link from the first node to the second is cut")
        .example("cut(1,3)"),
    computed("held", MESSAGES, Type::Number, |evaluator, call| {
        count_messages(evaluator, call, |message| message.held)
    })
    .describe("messages that are kept back, all or those that match")
    .example("held(from=1) == 0"),
    computed("stale-answers", NO_PARAMS, Type::Number, |evaluator, _| {
        Some(evaluator.count_requests(is_stale))
    })
    .describe("how many requests were answered with what is older than a committed write")
    .example("stale-answers > 0"),
    computed(
        "unknown-answers",
        NO_PARAMS,
        Type::Number,
        |evaluator, _| Some(evaluator.count_requests(is_unknown)),
    )
    .describe("of how many requests the client does not know whether they were done")
    .example("unknown-answers > 0"),
    computed("reads", &[Param::Key], Type::Number, count_reads)
        .describe("how many reads of the key were answered")
        .example("reads(x) > 0"),
    request_property("pending", Bool(|request| request.ending.is_none()))
        .describe(
            "the request waits for its answer; requests are counted from 1 in order of asking",
        )
        .example("pending(1)"),
    request_property("answered", Bool(|request| reply(request).is_some()))
        .describe("the request was answered")
        .example("answered(1)"),
    request_property("refused", Bool(has_failed))
        .describe("the request was not done and will not be")
        .example("refused(1)"),
    request_property("unknown", Bool(is_unknown))
        .describe("the client does not know whether the request was done")
        .example("unknown(1)"),
    request_property("stale", Bool(is_stale))
        .describe("the request was answered with what is older than a committed write")
        .example("stale(2)"),
    request_property("value", Any(Type::Text, read_value))
        .describe("the value that the request, a read, was answered with")
        .example("value(2) == \"1\""),
    request_property("swapped", Any(Type::Truth, cas_succeeded))
        .describe("the request, a compare-and-set, found what it expected")
        .example("swapped(1)"),
    request_property("attempts", Number(|request| request.attempts.into()))
        .describe("how often nodes were asked the request")
        .example("attempts(1) == 2"),
];
