//! Commands for the cluster and its settings.
use super::{MESSAGES, UNCHANGED, named, required, single_input, spec};
use crate::OpenOptions;
use crate::command::{Args, ClientSetting, Command, Setup};
use crate::lex::ParseResult;
use crate::spec::{ArgSpec, ArgType, CommandSpec};
use cluster::input::{Input, LinkSettings, Setting};
use cluster::rule;
use cluster::{ClusterConfig, ClusterError, HostKind, MAX_NODES, SimulatorVersion};
use etcd_scripts::Expected;
use raft_core::{ConfigError, NodeId};

/// The keywords for `ProbeStrategy`, in the order of its variants.
pub(super) const PROBES: [&str; 3] = ["decrement", "last-index", "term-hint"];

/// Maximum number of node ids that are generated. It bounds the allocation, but is far above
/// `MAX_NODES`, so that the validation error can usually report the requested count.
const NODE_ID_LIMIT: u64 = 10_000;

const TICKS: ArgType = ArgType::Number("a number of ticks");

const BYTES: ArgType = ArgType::Number("a number of bytes");

const PROBE: ArgSpec = named("probe", ArgType::Keyword(&PROBES), "term-hint")
    .describe("how a leader searches for the last entry on which a follower's log matches its own");
const PREVOTE: ArgSpec = named("prevote", ArgType::Bool, "false")
    .describe("enables PreVote: a node checks that it could win before it starts an election");
const CHECKQUORUM: ArgSpec = named("checkquorum", ArgType::Bool, "false")
    .describe("enables CheckQuorum: a leader steps down if it does not hear from a quorum");
const LEASE_READS: ArgSpec = named("lease-reads", ArgType::Bool, "false")
    .describe("lets a leader serve reads without contacting a quorum; requires `checkquorum`");
const ASYNC_WRITES: ArgSpec = named("async-writes", ArgType::Bool, "false")
    .describe("writes to disk and applies entries on separate threads (`AsyncStorageWrites`)");
const GROUP_COMMIT: ArgSpec = named("group-commit", ArgType::Bool, "true").describe(
    "with `async-writes`, makes the append thread persist all waiting writes with one fsync. In \
     `set`, it needs `async-writes=true` in the same command",
);
const INFLIGHT: ArgSpec = named("inflight", MESSAGES, "8").describe(
    "the maximum number of unacknowledged `MsgApp` messages per follower (`MaxInflightMsgs`)",
);
const MAX_SIZE: ArgSpec = named("max-size-per-msg", ArgType::Size, "unlimited")
    .describe("the byte limit for the entries in one `MsgApp`. One entry always fits, even with 0");
const SNAPSHOTS: ArgSpec = named("snapshots", ArgType::Snapshots, "off")
    .describe("automatic snapshots and log compaction; see [values](#values)");
const CLIENT_TIMEOUT: ArgSpec = named("client-timeout", ArgType::Duration, "2s")
    .describe("how long a client waits for a response; 0ms means no timeout");
const CLIENT_RETRIES: ArgSpec =
    named("client-retries", ArgType::Number("a number of retries"), "0")
        .describe("the maximum number of retries. Each goes to the next running, unpaused node");
const FSYNC: ArgSpec =
    named("fsync", ArgType::Range, "5ms..15ms").describe("how long an fsync takes");
const TICK: ArgSpec = named("tick", ArgType::Duration, "100ms")
    .describe("the length of a tick, the unit of Raft's timeouts");
const SUPERVISOR: ArgSpec = named("supervisor", ArgType::Duration, "0ms (never)")
    .describe("the delay before a process that panicked is restarted");
pub(super) const DELAY: ArgSpec =
    named("delay", ArgType::Range, "20ms..60ms").describe("the network latency of a message");
pub(super) const LOSS: ArgSpec =
    named("loss", ArgType::Fraction, "0%").describe("the fraction of messages that are lost");
pub(super) const DUPLICATION: ArgSpec = named("duplication", ArgType::Fraction, "0%")
    .describe("the fraction of messages that are duplicated");
pub(super) const REORDER: ArgSpec = named("reorder", ArgType::Bool, "false")
    .describe("lets messages on the same link arrive out of order");

pub(super) const CLUSTER: &[ArgSpec] = &[
    named("voters", ArgType::Nodes, "(1,2,3)").describe("the voting members"),
    named("nodes", ArgType::NodeCount, "the number of members").describe(
        "the number of nodes. Without `voters`, all nodes except learners vote. With `voters`, \
         unlisted nodes start outside the configuration",
    ),
    named("learners", ArgType::Nodes, "none")
        .describe("the members that receive the log but do not vote"),
    named("seed", ArgType::Number("a number"), "1").describe("the seed for all random choices"),
    TICK,
    named("election", TICKS, "10").describe(
        "the minimum election timeout, in ticks. Each node picks a random timeout below twice \
         this value",
    ),
    named("heartbeat", TICKS, "1").describe("the heartbeat interval, in ticks"),
    DELAY,
    FSYNC,
    LOSS,
    DUPLICATION,
    REORDER,
    PREVOTE,
    named("prevote-nodes", ArgType::Nodes, "none").describe(
        "the nodes that use PreVote although `prevote` is false. `set prevote=` overrides this \
         list",
    ),
    CHECKQUORUM,
    LEASE_READS,
    PROBE,
    INFLIGHT,
    MAX_SIZE,
    named("bootstrap", ArgType::Bool, "false").describe(
        "starts each member with `StartNode`, so the log begins with one entry per member. It \
         excludes `learners` and `disk`",
    ),
    named("host", ArgType::Keyword(&["raftexample", "etcdserver"]), "raftexample").describe(
        "the program whose [Ready loop](etcd-map.md#etcds-server) each node runs. `etcdserver` \
         excludes `async-writes`",
    ),
    ASYNC_WRITES,
    GROUP_COMMIT,
    SNAPSHOTS,
    CLIENT_TIMEOUT,
    CLIENT_RETRIES,
    named("snapshot-ms-per-kib", ArgType::Number("a number of ms"), "10")
        .describe("the transfer time of a snapshot per KiB, in addition to `delay`"),
    named("torn-tail", ArgType::Bool, "false").describe(
        "lets a crash leave part of the unsynced writes on disk, instead of losing all of \
             them",
    ),
    SUPERVISOR,
    named("report-unreachable", ArgType::Bool, "false").describe(
        "notifies the sender when a message is lost because its recipient is down or the link is \
         cut (`ReportUnreachable`)",
    ),
    named("max-inflight-bytes", BYTES, "0 (unlimited)").describe(
        "the number of unacknowledged bytes at which a leader stops sending entries to a follower \
         (`MaxInflightBytes`)",
    ),
    named("max-uncommitted-size", BYTES, "0 (unlimited)").describe(
        "the leader drops a proposal that would raise `uncommitted(leader)` above this many \
         bytes, unless `uncommitted(leader)` is 0",
    ),
    named("max-committed-size", BYTES, "0 (uses `max-size-per-msg`, or unlimited if that is 0)")
        .describe(
            "the byte limit for the entries that a node applies at once. One entry always fits",
        ),
    named("forwarding", ArgType::Bool, "true")
        .describe("makes followers forward proposals to the leader instead of dropping them"),
    named("step-down-on-removal", ArgType::Bool, "false")
        .describe("makes a leader step down when it is no longer a voter"),
    named("confchange-validation", ArgType::Bool, "true")
        .describe("makes a leader ignore a membership change if, for example, another is pending"),
    named("no-op", ArgType::Bool, "true").describe(
        "makes a new leader append a no-op entry, as etcd does. Figure 2 of the Raft paper has no \
         such entry",
    ),
    named("rules-off", ArgType::Rules, "none").describe("the Raft [rules](#rules) to disable"),
    named("clock", ArgType::Switch, "on").describe("whether the virtual clock runs"),
    named("simulator", ArgType::Number("a version"), "6").describe(
        "the simulator version. Versions 1 to 5 replay runs from earlier releases; see \
         [compatibility](compatibility.md#simulator-versions)",
    ),
];

const SET: &[ArgSpec] = &[
    PROBE.with_default(UNCHANGED),
    PREVOTE.with_default(UNCHANGED),
    CHECKQUORUM.with_default(UNCHANGED),
    LEASE_READS.with_default(UNCHANGED),
    ASYNC_WRITES.with_default(UNCHANGED),
    GROUP_COMMIT.with_default(UNCHANGED),
    INFLIGHT.with_default(UNCHANGED),
    MAX_SIZE.with_default(UNCHANGED),
    SNAPSHOTS.with_default(UNCHANGED),
    CLIENT_TIMEOUT.with_default(UNCHANGED),
    CLIENT_RETRIES.with_default(UNCHANGED),
    FSYNC.with_default(UNCHANGED),
    TICK.with_default(UNCHANGED),
    SUPERVISOR.with_default(UNCHANGED),
    named("node", ArgType::Node, "all nodes").describe("the node whose `fsync` or `tick` is set"),
    DELAY.with_default(UNCHANGED),
    LOSS.with_default(UNCHANGED),
    DUPLICATION.with_default(UNCHANGED),
    REORDER.with_default(UNCHANGED),
];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("cluster", CLUSTER, |args| {
        Err(args.incomplete("`cluster` only once, as the first command"))
    })
    .describe("creates the cluster; must be the first command of a scenario")
    .example("cluster nodes=5 seed=7 delay=20ms..60ms"),
    super::disk::DISK,
    spec("set", SET, compile_set)
        .describe(
            "changes settings of the running cluster. Link settings apply to new messages. \
             `inflight` applies when a node next becomes leader, and `async-writes` and \
             `group-commit` when it next starts",
        )
        .example("set prevote=true loss=5%"),
    spec(
        "rule",
        &[required("name", ArgType::Keyword(&rule::NAMES)), required("state", ArgType::Switch)],
        |args| compile_rule(args).and_then(single_input),
    )
    .describe("disables or enables a Raft rule on all nodes")
    .example("rule own-term-commit off"),
];

/// Builds the initial cluster from the arguments of `cluster`, with `options` taking precedence.
pub(crate) fn compile_setup(args: &Args<'_>, options: &OpenOptions) -> ParseResult<Setup> {
    let mut config = ClusterConfig::default();
    let extra_nodes = set_members(&mut config, args, options)?;
    super::config::apply_arguments(&mut config, args.statement);
    config.seed = options.seed.or(args.number("seed")).unwrap_or(config.seed);
    config.probe = options.probe.unwrap_or(config.probe);
    if let Some(number) = args.number("simulator") {
        let version = SimulatorVersion::from_number(number);
        config.version =
            version.ok_or_else(|| args.invalid("simulator", "a version from 1 to 6"))?;
    }
    // A node that does not exist yet gets the setting when it is added.
    config.pre_vote_nodes = args.nodes("prevote-nodes");
    config.disable_no_op = args.boolean("no-op") == Some(false);
    let default = config.has_group_commit();
    config.group_commit = args.boolean("group-commit").filter(|on| *on != default);
    config.bootstrap = args.boolean("bootstrap") == Some(true);
    if config.bootstrap && !config.learners.is_empty() {
        return Err(args.invalid("learners", "no learners with bootstrap=true"));
    }
    if args.keyword("host") == Some("etcdserver") {
        config.host = HostKind::EtcdServer;
        if config.async_writes {
            return Err(args.invalid("async-writes", "async-writes=false with host=etcdserver"));
        }
    }
    Ok(Setup { config, extra_nodes })
}

/// Sets the voters and learners, and returns the number of nodes that are not members. If the node
/// count is less than the number of members, the nodes 1 to that count are the voters.
fn set_members(
    config: &mut ClusterConfig,
    args: &Args<'_>,
    options: &OpenOptions,
) -> ParseResult<u64> {
    let (voters, learners) = (args.nodes("voters"), args.nodes("learners"));
    if let Some(both) = learners.iter().find(|node| voters.contains(node)) {
        let expected = format!("node {both} as a voter or as a learner, not both");
        return Err(args.invalid("learners", expected));
    }
    let nodes = options.nodes.or(args.number("nodes"));
    let has_explicit_voters = !voters.is_empty() && options.nodes.is_none();
    config.voters = match nodes {
        _ if has_explicit_voters => voters,
        Some(count) => {
            let votes = |node: &NodeId| !learners.contains(node);
            first_node_ids(count).into_iter().filter(votes).collect()
        }
        None => std::mem::take(&mut config.voters),
    };
    config.learners = learners;
    let members = (config.voters.len() + config.learners.len()) as u64;
    match nodes {
        // Older scripts used `nodes` for the number of voters, regardless of other members.
        Some(nodes) if nodes < members => {
            let expected = format!("nodes={members} or more, because {members} members are listed");
            let error = args.invalid("nodes", expected);
            if config.voters == first_node_ids(nodes) {
                args.scope.warn(error);
            } else {
                args.scope.object(error);
            }
            config.voters = first_node_ids(nodes);
            Ok(0)
        }
        Some(nodes) if has_explicit_voters => Ok((nodes - members).min(MAX_NODES as u64)),
        _ => Ok(0),
    }
}

/// Fails at the argument that makes `config` invalid. If no given argument is responsible, this
/// succeeds and the error is reported later, when the cluster is created.
pub(crate) fn check_config(args: &Args<'_>, config: &ClusterConfig) -> ParseResult<()> {
    let Err(error) = config.validate() else {
        return Ok(());
    };
    match error {
        ClusterError::NodeCount { .. } => fail_at_first_given(
            args,
            &["nodes", "voters", "learners"],
            Expected::NodeCountUpTo(MAX_NODES),
        ),
        ClusterError::NodeIds { .. } => fail_at_first_given(
            args,
            &["voters", "learners"],
            "`voters` and `learners` that together list the nodes 1 to N without gaps",
        ),
        ClusterError::LaterRule { .. } => {
            fail_at_first_given(args, &["rules-off"], "a rule that this simulator version has")
        }
        ClusterError::NoVoter => fail_at_first_given(args, &["learners"], "at least one voter"),
        ClusterError::Number { name, allowed, .. } => {
            let argument = match name {
                "client timeout" => "client-timeout",
                "client retries" => "client-retries",
                "snapshot transfer" => "snapshot-ms-per-kib",
                name => name,
            };
            let (min, max) = allowed;
            fail_at_first_given(args, &[argument], format!("{name} from {min} to {max}"))
        }
        ClusterError::Range { name, allowed, .. } => {
            let (min, max) = allowed;
            fail_at_first_given(args, &[name], format!("{name} from {min}ms to {max}ms"))
        }
        ClusterError::Raft(ConfigError::LeaseWithoutCheckQuorum) => {
            fail_at_first_given(args, &["lease-reads"], "checkquorum=true with lease-reads=true")
        }
        ClusterError::Raft(ConfigError::MaxInflightBytes) => fail_at_first_given(
            args,
            &["max-inflight-bytes"],
            "at least `max-size-per-msg`, which is unlimited unless it is set",
        ),
        ClusterError::Raft(_) => Ok(()),
    }
}

/// Fails at the first of the arguments `names` that is given, if there is one.
fn fail_at_first_given(
    args: &Args<'_>,
    names: &[&str],
    expected: impl Into<Expected>,
) -> ParseResult<()> {
    match names.iter().find(|name| args.has(name)) {
        Some(name) => Err(args.invalid(name, expected)),
        None => Ok(()),
    }
}

/// Returns the ids 1 to `count`, up to [`NODE_ID_LIMIT`].
fn first_node_ids(count: u64) -> Vec<NodeId> {
    (1..=count.min(NODE_ID_LIMIT)).collect()
}

pub(super) fn saturating_usize(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

pub(super) fn saturating_u32(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// Returns the client timeout and retry setting if at least one of the two is given. The other has
/// its default.
fn client_setting(args: &Args<'_>) -> Option<Setting> {
    let timeout_ms = args.number("client-timeout");
    let retries = args.number("client-retries").map(saturating_u32);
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
    let link = args.number_pair("link");
    let settings = LinkSettings {
        delay_ms: args.number_pair("delay"),
        loss: args.fraction("loss"),
        duplication: args.fraction("duplication"),
        reorder: args.boolean("reorder"),
    };
    (settings != LinkSettings::default()).then_some(Setting::Link { link, settings })
}

/// Compiles `set` into one input per setting.
fn compile_set(args: &Args<'_>) -> ParseResult<Command> {
    let node = args.number("node");
    let (fsync, tick) = (args.number_pair("fsync"), args.number("tick"));
    let others = SET.iter().map(|arg| arg.name);
    let mut others = others.filter(|name| !["node", "fsync", "tick"].contains(name));
    if node.is_some() && fsync.is_none() && tick.is_none() {
        if args.has("prevote") {
            return Err(
                args.invalid("node", "`cluster prevote-nodes=` to enable PreVote on one node")
            );
        }
        return Err(args.incomplete("fsync= or tick= with node="));
    }
    if let Some(other) = others.find(|name| node.is_some() && args.has(name)) {
        let expected = "only fsync= or tick= with node= (other settings apply to all nodes)";
        args.scope.object(args.invalid(other, expected));
    }
    let probe = args.keyword("probe").and_then(|word| word.parse().ok());
    let inflight = args.number("inflight").map(saturating_usize);
    let snapshots = args.number_pair("snapshots");
    let mut settings = Vec::new();
    settings.extend(probe.map(Setting::Probe));
    settings.extend(args.boolean("prevote").map(Setting::PreVote));
    settings.extend(args.boolean("checkquorum").map(Setting::CheckQuorum));
    settings.extend(args.boolean("lease-reads").map(Setting::LeaseReads));
    settings.extend(args.boolean("async-writes").map(Setting::AsyncWrites));
    settings.extend(inflight.map(Setting::MaxInflightMsgs));
    settings.extend(args.number("max-size-per-msg").map(Setting::MaxSizePerMsg));
    settings.extend(snapshots.map(|(every, keep)| Setting::Snapshots { every, keep }));
    settings.extend(client_setting(args));
    settings.extend(fsync.map(|ms| Setting::Fsync { node, ms }));
    settings.extend(tick.map(|ms| Setting::Tick { node, ms }));
    settings.extend(args.number("supervisor").map(Setting::Supervisor));
    settings.extend(link_setting(args));
    let mut inputs: Vec<_> = settings.into_iter().map(Input::Set).collect();
    if let Some(group_commit) = args.boolean("group-commit") {
        let enables = inputs.iter_mut().find(|it| **it == Input::Set(Setting::AsyncWrites(true)));
        let missing = || args.incomplete("async-writes=true with group-commit=");
        *enables.ok_or_else(missing)? = Input::AsyncWrites { group_commit };
    }
    match (args.has("client-timeout"), args.has("client-retries")) {
        _ if inputs.is_empty() => Err(args.incomplete(Expected::Setting)),
        (true, false) => Ok(Command::SetKeeping { inputs, kept: ClientSetting::Retries }),
        (false, true) => Ok(Command::SetKeeping { inputs, kept: ClientSetting::Timeout }),
        _ => Ok(Command::Inputs { inputs, times: 1 }),
    }
}

pub(super) fn compile_rule(args: &Args<'_>) -> ParseResult<Input> {
    let rule = args.keyword("name").and_then(|name| name.parse().ok());
    let rule = rule.ok_or_else(|| args.incomplete("the name of a rule"))?;
    let on = args.is_on("state");
    Ok(Input::Set(Setting::Rule { rule, on }))
}
