//! Converts between a `ClusterConfig` and the arguments of the `cluster` command.
use super::cluster::{CLUSTER, PROBES, saturating_u32, saturating_usize};
use crate::list::format_list;
use crate::statement::Statement;
use crate::value::Value;
use cluster::rule::Rules;
use cluster::{ClusterConfig, HostKind};
use raft_core::ProbeStrategy;

/// A reference to a configuration field, tagged with the type of its argument.
enum Field<'a> {
    Bool(&'a mut bool),
    /// A `disable_…` field, which stores the negation of its argument.
    Negated(&'a mut bool),
    Switch(&'a mut bool),
    Number(&'a mut u64),
    Size(&'a mut u64),
    Millis(&'a mut u64),
    Range(&'a mut (u64, u64)),
    Fraction(&'a mut u16),
    Messages(&'a mut usize),
    Retries(&'a mut u32),
    Probe(&'a mut ProbeStrategy),
    Snapshots(&'a mut u64, &'a mut u64),
    RulesOff(&'a mut Rules),
}

/// Returns the field that the argument `name` sets, or `None` for the members, the seed, the
/// other settings that [`format_cluster`] writes by itself, and unknown names.
fn field<'a>(config: &'a mut ClusterConfig, name: &str) -> Option<Field<'a>> {
    use Field::{
        Bool, Fraction, Messages, Millis, Negated, Number, Probe, Range, Retries, RulesOff, Size,
        Snapshots, Switch,
    };
    Some(match name {
        "tick" => Millis(&mut config.tick_ms),
        "election" => Number(&mut config.election_tick),
        "heartbeat" => Number(&mut config.heartbeat_tick),
        "delay" => Range(&mut config.delay_ms),
        "loss" => Fraction(&mut config.loss),
        "duplication" => Fraction(&mut config.duplication),
        "reorder" => Bool(&mut config.reorder),
        "fsync" => Range(&mut config.fsync_ms),
        "prevote" => Bool(&mut config.pre_vote),
        "checkquorum" => Bool(&mut config.check_quorum),
        "lease-reads" => Bool(&mut config.lease_reads),
        "probe" => Probe(&mut config.probe),
        "inflight" => Messages(&mut config.max_inflight_msgs),
        "max-size-per-msg" => Size(&mut config.max_size_per_msg),
        "client-timeout" => Millis(&mut config.client_timeout_ms),
        "client-retries" => Retries(&mut config.client_retries),
        "async-writes" => Bool(&mut config.async_writes),
        "snapshots" => Snapshots(&mut config.snapshot_every, &mut config.snapshot_keep),
        "snapshot-ms-per-kib" => Number(&mut config.snapshot_ms_per_kib),
        "torn-tail" => Bool(&mut config.torn_tail),
        "supervisor" => Millis(&mut config.supervisor_ms),
        "report-unreachable" => Bool(&mut config.report_unreachable),
        "max-inflight-bytes" => Number(&mut config.max_inflight_bytes),
        "max-uncommitted-size" => Number(&mut config.max_uncommitted_entries_size),
        "max-committed-size" => Number(&mut config.max_committed_size_per_ready),
        "forwarding" => Negated(&mut config.disable_proposal_forwarding),
        "step-down-on-removal" => Bool(&mut config.step_down_on_removal),
        "confchange-validation" => Negated(&mut config.disable_conf_change_validation),
        "rules-off" => RulesOff(&mut config.rules),
        "clock" => Switch(&mut config.clock),
        _ => return None,
    })
}

impl Field<'_> {
    /// Returns the field's current value as an argument value.
    fn value(&self) -> Value {
        match self {
            Self::Bool(on) => Value::Bool(**on),
            Self::Negated(off) => Value::Bool(!**off),
            Self::Switch(on) => Value::Switch(**on),
            Self::Number(number) => Value::Number(**number),
            Self::Size(bytes) => Value::Size(**bytes),
            Self::Millis(ms) => Value::Millis(**ms),
            Self::Range(range) => Value::Range(range.0, range.1),
            Self::Fraction(thousandths) => Value::Fraction(**thousandths),
            Self::Messages(number) => Value::Number(**number as u64),
            Self::Retries(number) => Value::Number(u64::from(**number)),
            Self::Probe(probe) => Value::Keyword(PROBES[**probe as usize]),
            Self::Snapshots(every, keep) => Value::Snapshots(**every, **keep),
            Self::RulesOff(rules) => Value::Rules(rules.off().collect()),
        }
    }

    /// Stores `value` in the field. A list of rules switches those rules off and leaves the others
    /// unchanged.
    fn set(self, value: &Value) {
        match (self, value) {
            (Self::Bool(field), Value::Bool(on)) => *field = *on,
            (Self::Negated(field), Value::Bool(on)) => *field = !on,
            (Self::Switch(field), Value::Switch(on)) => *field = *on,
            (Self::Number(field), Value::Number(number)) => *field = *number,
            (Self::Size(field), Value::Size(bytes)) => *field = *bytes,
            (Self::Millis(field), Value::Millis(ms)) => *field = *ms,
            (Self::Range(field), Value::Range(from, to)) => *field = (*from, *to),
            (Self::Fraction(field), Value::Fraction(thousandths)) => *field = *thousandths,
            (Self::Messages(field), Value::Number(number)) => *field = saturating_usize(*number),
            (Self::Retries(field), Value::Number(number)) => *field = saturating_u32(*number),
            (Self::Probe(field), Value::Keyword(word)) => *field = word.parse().unwrap_or(*field),
            (Self::Snapshots(every, keep), Value::Snapshots(new_every, new_keep)) => {
                (*every, *keep) = (*new_every, *new_keep);
            }
            (Self::RulesOff(field), Value::Rules(rules)) => {
                rules.iter().for_each(|rule| field.set(*rule, false));
            }
            // The parser has already checked the type of the value.
            _ => {}
        }
    }
}

/// Copies the arguments of a `cluster` statement into `config`, except for the members and the
/// seed.
pub(super) fn apply_arguments(config: &mut ClusterConfig, statement: &Statement) {
    for arg in CLUSTER {
        if let (Some(field), Some(value)) = (field(config, arg.name), statement.get(arg.name)) {
            field.set(value);
        }
    }
}

/// Returns the names of all `cluster` arguments except `clock`, for use with [`reset`].
pub fn settings() -> impl Iterator<Item = &'static str> {
    // Resetting `clock` would turn it on, which changes the meaning of manual inputs.
    let names = CLUSTER.iter().map(|arg| arg.name);
    names.filter(|name| *name != "clock")
}

/// Resets a setting to its default. Disabled rules, the members and the seed are left unchanged.
pub fn reset(config: &mut ClusterConfig, setting: &str) {
    let default = field(&mut ClusterConfig::default(), setting).map(|field| field.value());
    if let (Some(field), Some(default)) = (field(config, setting), default) {
        field.set(&default);
    }
}

/// Formats the `cluster` command with all non-default settings, followed by the `disk` commands.
pub(crate) fn format_cluster(config: &ClusterConfig) -> String {
    let members = if config.learners.is_empty() {
        format!("nodes={}", config.voters.len())
    } else {
        let (voters, learners) = (format_list(&config.voters), format_list(&config.learners));
        format!("voters={voters} learners={learners}")
    };
    let (mut config, mut default) = (config.clone(), ClusterConfig::default());
    let settings = CLUSTER.iter().filter_map(|arg| {
        let value = field(&mut config, arg.name)?.value();
        let is_default = value == field(&mut default, arg.name)?.value();
        (!is_default).then(|| format!(" {}={value}", arg.name))
    });
    let settings: String = settings.collect();
    let mut text = format!("cluster {members} seed={}{settings}", config.seed);
    if !config.pre_vote_nodes.is_empty() {
        text.push_str(" prevote-nodes=");
        text.push_str(&format_list(&config.pre_vote_nodes).to_string());
    }
    if config.disable_no_op {
        text.push_str(" no-op=false");
    }
    if config.bootstrap {
        text.push_str(" bootstrap=true");
    }
    if config.host == HostKind::EtcdServer {
        text.push_str(" host=etcdserver");
    }
    if config.has_group_commit() != config.version.has_default_group_commit() {
        text.push_str(&format!(" group-commit={}", config.has_group_commit()));
    }
    text.push_str(&crate::version::argument(config.version));
    for disk in &config.disks {
        text.push('\n');
        text.push_str(&disk.text);
    }
    text
}
