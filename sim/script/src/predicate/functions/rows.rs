//! The table of all functions that conditions can call.
use super::Get::{Any, Id, Ids, Number, Truth, Word};
use super::values::{
    campaigns, cell, count, cut, is_learner, is_refused, is_stale, is_unknown, joint, kv, log,
    messages, next_stage, progress, queue, quiet, reached, reads, rejections, reply, snapshot,
    swapped, unstable, value, violated, voters, votes,
};
use super::{Function, Get, PROGRESS, Param, Source};
use crate::predicate::Call;
use crate::predicate::datum::{Datum, Type};
use crate::predicate::evaluate::{Evaluator, leader, leads};
use crate::table::for_reference;
use crate::words;
use cluster::view::{HostThread, NodeView, RequestView, role_name};

impl Function {
    const fn means(self, meaning: &'static str) -> Self {
        Self {
            meaning: for_reference(meaning),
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
        meaning: "",
        example: "",
    }
}

/// Declares a function that is computed from the whole simulator.
const fn row(
    name: &'static str,
    params: &'static [Param],
    result: Type,
    read: fn(&Evaluator<'_>, &Call) -> Option<Datum>,
) -> Function {
    function(name, params, result, Source::Lab(read))
}

/// Declares a function that returns the nodes that satisfy `condition`.
const fn every(name: &'static str, condition: fn(&NodeView) -> bool) -> Function {
    function(name, NONE, Type::Nodes, Source::Every(condition))
}

/// Declares a function that reads a property of a node.
const fn of_node(name: &'static str, get: Get<NodeView>) -> Function {
    function(name, NODE, get.kind(), Source::Node(get))
}

/// Declares a function that reads a property of a client request.
const fn of_request(name: &'static str, get: Get<RequestView>) -> Function {
    function(name, &[Param::Request], get.kind(), Source::Request(get))
}

const NONE: &[Param] = &[];
const NODE: &[Param] = &[Param::Node];
const ENTRY: &[Param] = &[Param::Node, Param::Index];
const MESSAGES: &[Param] = &[Param::Messages];

pub(crate) const FUNCTIONS: &[Function] = &[
    row("leader", NONE, Type::Node, |lab, _| {
        let leader = leader(lab.nodes());
        Some(Datum::Node(leader.map_or(0, |node| node.id)))
    })
    .means("the running leader of the latest term; 0 when nobody leads")
    .example("leader == 1"),
    every("leaders", leads)
        .means("every running node that thinks it leads")
        .example("count(leaders) == 2"),
    every("candidates", campaigns)
        .means("every running node that asks for votes or pre-votes")
        .example("count(candidates) >= 2"),
    every("nodes", |_| true)
        .means("every node")
        .example("count(nodes) == 3"),
    every("running", |node| node.up)
        .means("every node whose process runs")
        .example("count(running) == 2"),
    row("count", &[Param::Nodes], Type::Number, count)
        .means("how many nodes")
        .example("count(leaders) == 1"),
    of_node("up", Truth(|node| node.up))
        .means("the node's process runs")
        .example("up(3)"),
    of_node("isolated", Truth(|node| node.isolated))
        .means("every link of the node is cut")
        .example("isolated(3)"),
    of_node("role", Word(Type::Role, |node| role_name(node.role)))
        .means("the role of the node")
        .example("role(1) == follower"),
    of_node("term", Number(|node| node.term))
        .means("its current term")
        .example("term(1) >= 2"),
    of_node("vote", Id(|node| node.vote))
        .means("whom it voted for in its term; 0 = nobody")
        .example("vote(2) == 1"),
    of_node("votes", Number(votes))
        .means("votes it was granted as a candidate")
        .example("votes(1) == 1"),
    of_node("lead", Id(|node| node.lead))
        .means("the leader that it knows; 0 = none")
        .example("lead(2) == 1"),
    of_node("first", Number(|node| node.log.first))
        .means("first index of its log")
        .example("first(1) == 1"),
    of_node("last", Number(|node| node.log.last))
        .means("last index of its log")
        .example("last(1) == 5"),
    of_node("last-term", Number(|node| node.log.last_term))
        .means("term of the last entry of its log")
        .example("last-term(1) == 2"),
    of_node("committed", Number(|node| node.log.committed))
        .means("highest index that it knows to be committed")
        .example("committed(2) >= 5"),
    of_node("applying", Number(|node| node.log.applying))
        .means("highest index handed out for application")
        .example("applying(2) >= 5"),
    of_node("applied", Number(|node| node.log.applied))
        .means("highest index that its state machine took")
        .example("applied(2) == committed(2)"),
    of_node("snapshot", Number(snapshot))
        .means("last index that its snapshot covers; 0 when it has none")
        .example("snapshot(1) == 10"),
    of_node("written", Number(|node| node.host.wal_last))
        .means("last index in its WAL, fsynced or not")
        .example("written(1) > stored(1)"),
    of_node("stored", Number(|node| node.host.wal_synced))
        .means("last index in its WAL that is fsynced")
        .example("stored(1) == last(1)"),
    of_node("stored-term", Number(|node| node.host.synced_hard_state.0))
        .means("the term that its disk would give back after a crash")
        .example("stored-term(1) == 2"),
    of_node("stored-vote", Id(|node| node.host.synced_hard_state.1))
        .means("the vote that its disk would give back after a crash")
        .example("stored-vote(1) == 1"),
    of_node(
        "stage",
        Word(Type::Stage, |node| words::next_stage(node.host.stage)),
    )
    .means("what its host does next")
    .example("stage(1) == wal-sync"),
    row("log", NODE, Type::Log, log)
        .means("its whole log: indexes and terms")
        .example("log(1) == log(4)"),
    row("term-at", ENTRY, Type::Number, |lab, call| {
        Some(Datum::Number(cell(lab, call)?.term))
    })
    .means("term of the entry at an index of its log")
    .example("term-at(1,5) == 2"),
    row("entry", ENTRY, Type::Text, |lab, call| {
        Some(Datum::Text(cell(lab, call)?.text))
    })
    .means("what the entry at an index of its log says")
    .example("entry(1,2) == \"x=1\""),
    row("kv", &[Param::Node, Param::Key], Type::Text, kv)
        .means("the value of a key in its state machine")
        .example("kv(2,x) == \"1\""),
    row(PROGRESS, &[Param::Node, Param::Node], Type::Truth, progress)
        .means("what the first node, while it leads, believes of the second; with a field")
        .example("progress(1,4).state == probe"),
    row("rejections", NODE, Type::Number, rejections)
        .means("rejections that the leader read from the node in its term")
        .example("rejections(4) >= 3"),
    row("is-learner", NODE, Type::Truth, is_learner)
        .means("the leader counts the node among those without a vote")
        .example("is-learner(4)"),
    row("joint", NONE, Type::Truth, joint)
        .means("a running node is in a joint configuration")
        .example("joint"),
    row("in-flight", MESSAGES, Type::Number, |lab, call| {
        messages(lab, call, |_| true)
    })
    .means("messages on their way, all or those that match")
    .example("in-flight(type=MsgApp, to=3) == 0"),
    row("violated", &[Param::Invariant], Type::Truth, violated)
        .means("an [invariant](#invariants), or this one, was found broken")
        .example("violated(log-matching)"),
    row("quiet", NONE, Type::Truth, quiet)
        .means(
            "somebody leads, every running machine has applied all that the leader has, and \
             only heartbeats are on their way; never while a machine runs that is no member",
        )
        .example("quiet"),
    row("now", NONE, Type::Time, |lab, _| {
        Some(Datum::Time(lab.lab.now_ms()))
    })
    .means("virtual time since the beginning")
    .example("now >= 2s"),
    // `resolve_marks` replaces calls of `at` with their values before evaluation.
    row("at", &[Param::Mark, Param::Any], Type::Number, |_, _| None)
        .means("what the expression gave at a mark")
        .example("term(2) == at(elected,term(2))"),
    row("reached", &[Param::Mark], Type::Truth, reached)
        .means("the script came past this mark")
        .example("reached(elected)"),
    row("voters", NODE, Type::Nodes, voters)
        .means("the voters in the configuration that the node uses")
        .example("count(voters(1)) == 3"),
    of_node("paused", Truth(|node| node.paused))
        .means("the node's process stands still; its memory stays")
        .example("paused(3)"),
    of_node("stalled", Truth(|node| node.host.disk_stalled))
        .means("its disk does not answer")
        .example("stalled(3)"),
    of_node("torn", Truth(|node| node.host.wal_torn))
        .means("its WAL ends with a torn record, which the next start cuts off")
        .example("torn(1)"),
    of_node("unstable", Number(unstable))
        .means("how many entries its raft does not yet know to be stored")
        .example("unstable(1) == 0"),
    row("durability", ENTRY, Type::Durability, |lab, call| {
        Some(Datum::Word(words::durability(cell(lab, call)?.durability)))
    })
    .means("where the entry at an index of its log is")
    .example("durability(1,2) == stored"),
    of_node("outbox", Number(|node| node.host.outbox.len() as u64))
        .means("messages that wait for its disk")
        .example("outbox(1) > 0"),
    of_node("inbox", Number(|node| node.host.inbox.len() as u64))
        .means("messages that wait until its process goes on")
        .example("inbox(3) > 0"),
    of_node(
        "append-queue",
        Any(Type::Number, |node| queue(node, HostThread::Append)),
    )
    .means("what its append thread has in hand and before it; of asynchronous writes")
    .example("append-queue(1) == 2"),
    of_node(
        "apply-queue",
        Any(Type::Number, |node| queue(node, HostThread::Apply)),
    )
    .means("what its apply thread has in hand and before it; of asynchronous writes")
    .example("apply-queue(1) == 0"),
    of_node(
        "append-stage",
        Any(Type::Stage, |node| next_stage(node, HostThread::Append)),
    )
    .means("what its append thread does next")
    .example("append-stage(1) == wal-sync"),
    of_node(
        "apply-stage",
        Any(Type::Stage, |node| next_stage(node, HostThread::Apply)),
    )
    .means("what its apply thread does next")
    .example("apply-stage(1) == apply"),
    of_node("uncommitted", Number(|node| node.uncommitted_size))
        .means("bytes of data in the uncommitted part of a leader's log")
        .example("uncommitted(1) == 0"),
    of_node("transferee", Id(|node| node.lead_transferee))
        .means("to whom it hands its leadership; 0 = nobody")
        .example("transferee(1) == 2"),
    of_node("took-over", Truth(|node| node.took_over))
        .means("it leads because the leader before it handed over")
        .example("took-over(2)"),
    of_node("pending-conf-index", Number(|node| node.pending_conf_index))
        .means("up to which index a change of the membership may wait; a leader's")
        .example("pending-conf-index(1) == 4"),
    of_node("outgoing", Ids(|node| &node.config.voters_outgoing))
        .means("the voters that it still needs beside the new ones, in a joint configuration")
        .example("outgoing(1) == (1,2,3)"),
    of_node("learners", Ids(|node| &node.config.learners))
        .means("the learners in the configuration that the node uses")
        .example("learners(1) == 4"),
    of_node("learners-next", Ids(|node| &node.config.learners_next))
        .means("the voters that become learners when it leaves the joint configuration")
        .example("learners-next(1) == 3"),
    of_node("auto-leave", Truth(|node| node.config.auto_leave))
        .means("its joint configuration is left by itself")
        .example("auto-leave(1)"),
    row("cut", &[Param::Node, Param::Node], Type::Truth, cut)
        .means("the link from the first node to the second is cut")
        .example("cut(1,3)"),
    row("held", MESSAGES, Type::Number, |lab, call| {
        messages(lab, call, |message| message.held)
    })
    .means("messages that are kept back, all or those that match")
    .example("held(from=1) == 0"),
    row("stale-answers", NONE, Type::Number, |lab, _| {
        Some(lab.count_requests(is_stale))
    })
    .means("how many requests were answered with what is older than a committed write")
    .example("stale-answers > 0"),
    row("unknown-answers", NONE, Type::Number, |lab, _| {
        Some(lab.count_requests(is_unknown))
    })
    .means("of how many requests the client does not know whether they were done")
    .example("unknown-answers > 0"),
    row("reads", &[Param::Key], Type::Number, reads)
        .means("how many reads of the key were answered")
        .example("reads(x) > 0"),
    of_request("pending", Truth(|request| request.ending.is_none()))
        .means("the request waits for its answer; requests are counted from 1 in order of asking")
        .example("pending(1)"),
    of_request("answered", Truth(|request| reply(request).is_some()))
        .means("the request was answered")
        .example("answered(1)"),
    of_request("refused", Truth(is_refused))
        .means("the request was not done and will not be")
        .example("refused(1)"),
    of_request("unknown", Truth(is_unknown))
        .means("the client does not know whether the request was done")
        .example("unknown(1)"),
    of_request("stale", Truth(is_stale))
        .means("the request was answered with what is older than a committed write")
        .example("stale(2)"),
    of_request("value", Any(Type::Text, value))
        .means("the value that the request, a read, was answered with")
        .example("value(2) == \"1\""),
    of_request("swapped", Any(Type::Truth, swapped))
        .means("the request, a compare-and-set, found what it expected")
        .example("swapped(1)"),
    of_request("attempts", Number(|request| request.attempts.into()))
        .means("how often nodes were asked the request")
        .example("attempts(1) == 2"),
];
