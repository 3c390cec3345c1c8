//! Commands for the cluster and its settings.
use super::{AS_IT_IS, MESSAGES, at, named, one, row};
use crate::OpenOptions;
use crate::command::{Args, Command, Setup};
use crate::lex::Parsed;
use crate::table::{Arg, Kind, Row};
use cluster::input::{Input, LinkSettings, Setting};
use cluster::rule;
use cluster::{ClusterConfig, ClusterError, MAX_NODES};
use raft_core::{ConfigError, NodeId};

/// The keywords for `ProbeStrategy`, in the order of its variants.
pub(super) const PROBES: [&str; 3] = ["decrement", "last-index", "term-hint"];

const TICKS: Kind = Kind::Number("a number of ticks");

const BYTES: Kind = Kind::Number("a number of bytes");

const PROBE: Arg = named("probe", Kind::Word(&PROBES), "term-hint")
    .means("how a leader looks for the last entry that a follower has in common with it");
const PREVOTE: Arg = named("prevote", Kind::Truth, "false")
    .means("a node asks whether it could win before it starts an election");
const CHECKQUORUM: Arg = named("checkquorum", Kind::Truth, "false")
    .means("a leader that does not hear from a majority steps down");
const LEASE_READS: Arg = named("lease-reads", Kind::Truth, "false")
    .means("a leader answers reads without asking a majority; needs `checkquorum`");
const ASYNC_WRITES: Arg = named("async-writes", Kind::Truth, "false")
    .means("threads of their own write to the disk and apply entries");
const INFLIGHT: Arg = named("inflight", MESSAGES, "8")
    .means("appends that a leader sends to a follower without waiting for an answer");
const MAX_SIZE: Arg = named("max-size-per-msg", Kind::Size, "unlimited")
    .means("entries in one append, in bytes; 0 for one entry in each");
const SNAPSHOTS: Arg = named("snapshots", Kind::Snapshots, "off").means(
    "how often a node takes a snapshot, and how many entries before it stay in the \
     log",
);
const CLIENT_TIMEOUT: Arg = named("client-timeout", Kind::Duration, "2s")
    .means("how long a client waits for an answer; 0ms for ever");
const CLIENT_RETRIES: Arg = named("client-retries", Kind::Number("a number of retries"), "0")
    .means("how often a client asks again, each time the next node");
const FSYNC: Arg = named("fsync", Kind::Range, "5ms..15ms").means("how long an fsync takes");
const TICK: Arg = named("tick", Kind::Duration, "100ms")
    .means("length of a tick, in which raft counts its timeouts");
const SUPERVISOR: Arg = named("supervisor", Kind::Duration, "0ms, which is never")
    .means("how long after a panic a process is started again");
pub(super) const DELAY: Arg =
    named("delay", Kind::Range, "20ms..60ms").means("how long a message is on its way");
pub(super) const LOSS: Arg = named("loss", Kind::Share, "0%").means("messages that are lost");
pub(super) const DUPLICATION: Arg =
    named("duplication", Kind::Share, "0%").means("messages that arrive twice");
pub(super) const REORDER: Arg = named("reorder", Kind::Truth, "false")
    .means("a message may overtake those sent before it on the same link");

pub(super) const CLUSTER: &[Arg] = &[
    named("voters", Kind::Nodes, "(1,2,3)").means("the members that vote"),
    named(
        "nodes",
        Kind::Number("a number of nodes"),
        "as many as there are members",
    )
    .means(
        "how many machines there are; without `voters` all but the learners vote, with \
         it the others wait to be added",
    ),
    named("learners", Kind::Nodes, "none").means("the members that get the log but do not vote"),
    named("seed", Kind::Number("a number"), "1").means("decides everything that is left to chance"),
    TICK,
    named("election", TICKS, "10").means(
        "ticks without a leader until a node starts an election; each waits for this \
         time up to nearly twice as long",
    ),
    named("heartbeat", TICKS, "1").means("ticks between two heartbeats of a leader"),
    DELAY,
    FSYNC,
    LOSS,
    DUPLICATION,
    REORDER,
    PREVOTE,
    CHECKQUORUM,
    LEASE_READS,
    PROBE,
    INFLIGHT,
    MAX_SIZE,
    ASYNC_WRITES,
    SNAPSHOTS,
    CLIENT_TIMEOUT,
    CLIENT_RETRIES,
    named("snapshot-ms-per-kib", Kind::Number("a number of ms"), "10")
        .means("how long a snapshot is on its way, beside `delay`, for each KiB"),
    named("torn-tail", Kind::Truth, "false")
        .means("a crash may leave a part of the last writes on the disk, instead of none"),
    SUPERVISOR,
    named("report-unreachable", Kind::Truth, "false")
        .means("a leader learns that a message found its node down or the link cut"),
    named("max-inflight-bytes", BYTES, "0, which is unlimited")
        .means("data that a leader sends to a follower without waiting for an answer"),
    named("max-uncommitted-size", BYTES, "0, which is unlimited")
        .means("data that may wait to be committed; a leader refuses proposals beyond it"),
    named(
        "max-committed-size",
        BYTES,
        "0, which is `max-size-per-msg`, or unlimited if that is 0",
    )
    .means("data of committed entries that a node applies at once"),
    named("forwarding", Kind::Truth, "true")
        .means("a follower sends proposals on to the leader, instead of dropping them"),
    named("step-down-on-removal", Kind::Truth, "false")
        .means("a leader that is no longer a voter steps down"),
    named("confchange-validation", Kind::Truth, "true")
        .means("a leader refuses changes of the membership that cannot be made now"),
    named("rules-off", Kind::Rules, "none")
        .means("rules of raft that do not hold, see [Rules](#rules)"),
    named("clock", Kind::Switch, "on").means("without it nothing happens by itself"),
];

const SET: &[Arg] = &[
    PROBE.or(AS_IT_IS),
    PREVOTE.or(AS_IT_IS),
    CHECKQUORUM.or(AS_IT_IS),
    LEASE_READS.or(AS_IT_IS),
    ASYNC_WRITES.or(AS_IT_IS),
    INFLIGHT.or(AS_IT_IS),
    MAX_SIZE.or(AS_IT_IS),
    SNAPSHOTS.or(AS_IT_IS),
    CLIENT_TIMEOUT.or("2s, if `client-retries` is set"),
    CLIENT_RETRIES.or("0, if `client-timeout` is set"),
    FSYNC.or(AS_IT_IS),
    TICK.or(AS_IT_IS),
    SUPERVISOR.or(AS_IT_IS),
    named("node", Kind::Node, "all nodes").means("the node whose `fsync` or `tick` is set"),
    DELAY.or(AS_IT_IS),
    LOSS.or(AS_IT_IS),
    DUPLICATION.or(AS_IT_IS),
    REORDER.or(AS_IT_IS),
];

pub(super) const ROWS: &[Row] = &[
    row("cluster", CLUSTER, |args| {
        Err(args.incomplete("the other commands after `cluster`, which comes first and once"))
    })
    .means("makes the cluster; the first command of a scenario")
    .example("cluster nodes=5 seed=7 delay=20ms..60ms"),
    super::disk::DISK,
    row("set", SET, set)
        .means(
            "changes settings of the running cluster. Most count at once, those of links \
         for messages sent from then on, `inflight` when a node next becomes leader, \
         `async-writes` when it next starts",
        )
        .example("set prevote=true loss=5%"),
    row(
        "rule",
        &[
            at("name", Kind::Word(&rule::NAMES)),
            at("state", Kind::Switch),
        ],
        |args| rule(args).and_then(one),
    )
    .means("switches a rule of raft off or on, on all nodes and at once")
    .example("rule own-term-commit off"),
];

/// Builds the initial cluster from the arguments of `cluster`, with `options` taking precedence.
pub(crate) fn setup(args: &Args<'_>, options: &OpenOptions) -> Parsed<Setup> {
    let mut config = ClusterConfig::default();
    let extra_nodes = members(&mut config, args, options)?;
    super::config::read(&mut config, args.statement);
    config.seed = options.seed.or(args.number("seed")).unwrap_or(config.seed);
    config.probe = options.probe.unwrap_or(config.probe);
    Ok(Setup {
        config,
        extra_nodes,
    })
}

/// Sets the voters and learners, and returns the number of nodes that are not members.
fn members(config: &mut ClusterConfig, args: &Args<'_>, options: &OpenOptions) -> Parsed<u64> {
    let (voters, learners) = (args.nodes("voters"), args.nodes("learners"));
    if let Some(both) = learners.iter().find(|node| voters.contains(node)) {
        let expected = format!("node {both} as a voter or as a learner, not both");
        return Err(args.wrong("learners", expected));
    }
    let nodes = options.nodes.or(args.number("nodes"));
    let named = !voters.is_empty() && options.nodes.is_none();
    config.voters = match nodes {
        _ if named => voters,
        Some(count) => {
            let votes = |node: &NodeId| !learners.contains(node);
            ids(count).into_iter().filter(votes).collect()
        }
        None => std::mem::take(&mut config.voters),
    };
    config.learners = learners;
    let members = (config.voters.len() + config.learners.len()) as u64;
    match nodes {
        // Older scripts used `nodes` for the number of voters, regardless of other members.
        Some(nodes) if nodes < members => {
            let expected = format!("nodes={members} or more, for that many members are named");
            args.scope.remark(args.wrong("nodes", expected));
            config.voters = ids(nodes);
            Ok(0)
        }
        Some(nodes) if named => Ok((nodes - members).min(MAX_NODES as u64)),
        _ => Ok(0),
    }
}

/// Fails at the argument that makes `config` invalid. If no given argument is responsible, this
/// succeeds and the error is reported later, when the cluster is created.
pub(crate) fn check(args: &Args<'_>, config: &ClusterConfig) -> Parsed<()> {
    let Err(error) = config.validate() else {
        return Ok(());
    };
    let blame = |names: &[&str], expected: &str| match names.iter().find(|name| args.has(name)) {
        Some(name) => Err(args.wrong(name, expected)),
        None => Ok(()),
    };
    match error {
        ClusterError::NodeCount { .. } => blame(
            &["nodes", "voters", "learners"],
            &format!("1 to {MAX_NODES} nodes"),
        ),
        ClusterError::NodeIds { .. } => blame(
            &["voters", "learners"],
            "the ids 1, 2, 3 and so on, in `voters` and `learners` together",
        ),
        ClusterError::NoVoter => blame(&["learners"], "a member that votes"),
        ClusterError::Number { name, allowed, .. } => {
            let argument = match name {
                "client timeout" => "client-timeout",
                "client retries" => "client-retries",
                "snapshot transfer" => "snapshot-ms-per-kib",
                name => name,
            };
            let (least, most) = allowed;
            blame(&[argument], &format!("{name} from {least} to {most}"))
        }
        ClusterError::Range { name, allowed, .. } => {
            let (least, most) = allowed;
            blame(&[name], &format!("{name} from {least}ms to {most}ms"))
        }
        ClusterError::Raft(ConfigError::LeaseWithoutCheckQuorum) => {
            blame(&["lease-reads"], "checkquorum=true with lease-reads=true")
        }
        ClusterError::Raft(ConfigError::MaxInflightBytes) => blame(
            &["max-inflight-bytes"],
            "at least `max-size-per-msg`, which is unlimited unless it is set",
        ),
        ClusterError::Raft(_) => Ok(()),
    }
}

/// Returns the ids 1 to `count`, up to [`NODE_ID_LIMIT`].
fn ids(count: u64) -> Vec<NodeId> {
    (1..=count.min(10_000)).collect()
}

pub(super) fn size(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

pub(super) fn count(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// Returns the client timeout and retry setting if at least one of the two is given.
fn client_setting(args: &Args<'_>) -> Option<Setting> {
    let timeout_ms = args.number("client-timeout");
    let retries = args.number("client-retries").map(count);
    let given = timeout_ms.is_some() || retries.is_some();
    let default = ClusterConfig::default();
    given.then(|| Setting::Client {
        timeout_ms: timeout_ms.unwrap_or(default.client_timeout_ms),
        retries: retries.unwrap_or(default.client_retries),
    })
}

/// Returns the given link settings, if any. They apply to the link in the argument `link`, or to
/// all links if there is no such argument.
pub(super) fn link_setting(args: &Args<'_>) -> Option<Setting> {
    let link = args.two_numbers("link");
    let settings = LinkSettings {
        delay_ms: args.two_numbers("delay"),
        loss: args.share("loss"),
        duplication: args.share("duplication"),
        reorder: args.truth("reorder"),
    };
    (settings != LinkSettings::default()).then_some(Setting::Link { link, settings })
}

fn set(args: &Args<'_>) -> Parsed<Command> {
    let node = args.number("node");
    let (fsync, tick) = (args.two_numbers("fsync"), args.number("tick"));
    let others = SET.iter().map(|arg| arg.name);
    let mut others = others.filter(|name| !["node", "fsync", "tick"].contains(name));
    if node.is_some() && fsync.is_none() && tick.is_none() {
        return Err(args.incomplete("fsync= or tick= with node="));
    }
    if let Some(other) = others.find(|name| node.is_some() && args.has(name)) {
        let expected = "only fsync= and tick= with node=, the others are for all nodes";
        args.scope.remark(args.wrong(other, expected));
    }
    let probe = args.word("probe").and_then(|word| word.parse().ok());
    let inflight = args.number("inflight").map(size);
    let snapshots = args.two_numbers("snapshots");
    let mut settings = Vec::new();
    settings.extend(probe.map(Setting::Probe));
    settings.extend(args.truth("prevote").map(Setting::PreVote));
    settings.extend(args.truth("checkquorum").map(Setting::CheckQuorum));
    settings.extend(args.truth("lease-reads").map(Setting::LeaseReads));
    settings.extend(args.truth("async-writes").map(Setting::AsyncWrites));
    settings.extend(inflight.map(Setting::MaxInflightMsgs));
    settings.extend(args.number("max-size-per-msg").map(Setting::MaxSizePerMsg));
    settings.extend(snapshots.map(|(every, keep)| Setting::Snapshots { every, keep }));
    settings.extend(client_setting(args));
    settings.extend(fsync.map(|ms| Setting::Fsync { node, ms }));
    settings.extend(tick.map(|ms| Setting::Tick { node, ms }));
    settings.extend(args.number("supervisor").map(Setting::Supervisor));
    settings.extend(link_setting(args));
    let inputs: Vec<_> = settings.into_iter().map(Input::Set).collect();
    match inputs.is_empty() {
        true => Err(args.incomplete("a setting such as prevote=true")),
        false => Ok(Command::Do(inputs, 1)),
    }
}

pub(super) fn rule(args: &Args<'_>) -> Parsed<Input> {
    let rule = args.word("name").and_then(|name| name.parse().ok());
    let rule = rule.ok_or_else(|| args.incomplete("the name of a rule"))?;
    let on = args.switch("state");
    Ok(Input::Set(Setting::Rule { rule, on }))
}
