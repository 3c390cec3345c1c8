//! Formats cluster settings for display.
use crate::format;
use crate::labels::probe_strategy_key;
use cluster::input::Setting;
use i18n::keys::{self, Key};
use i18n::{Locale, args};

/// Formats a setting with its main value, such as `PreVote: on`. Link settings get only a name.
pub fn setting_text(locale: Locale, setting: &Setting) -> String {
    let text = |key: Key| locale.get(key).into_owned();
    let switch = |on: &bool| text(if *on { keys::SETTING_ON } else { keys::SETTING_OFF });
    let range = |(from, to): &(u64, u64)| {
        if from == to { from.to_string() } else { format!("{from}–{to}") }
    };
    let ms = |value: String| format!("{value} {}", text(keys::UNIT_MS));
    let (name, value) = match setting {
        Setting::Probe(probe) => (keys::SETTING_PROBE, text(probe_strategy_key(*probe))),
        Setting::PreVote(on) => (keys::SETTING_PRE_VOTE, switch(on)),
        Setting::CheckQuorum(on) => (keys::SETTING_CHECK_QUORUM, switch(on)),
        Setting::LeaseReads(on) => (keys::SETTING_LEASE_READS, switch(on)),
        Setting::AsyncWrites(on) => (keys::SETTING_ASYNC_WRITES, switch(on)),
        Setting::MaxInflightMsgs(count) => (keys::SETTING_MAX_INFLIGHT_MSGS, count.to_string()),
        Setting::MaxSizePerMsg(raft_core::NO_LIMIT) => {
            (keys::SETTING_MAX_SIZE_PER_MSG, text(keys::SETTINGS_NO_LIMIT))
        }
        Setting::MaxSizePerMsg(bytes) => (keys::SETTING_MAX_SIZE_PER_MSG, bytes.to_string()),
        Setting::Snapshots { every: 0, .. } => (keys::SETTING_SNAPSHOT_EVERY, switch(&false)),
        Setting::Snapshots { every, .. } => (keys::SETTING_SNAPSHOT_EVERY, every.to_string()),
        Setting::Fsync { ms: time, .. } => (keys::SETTING_FSYNC, ms(range(time))),
        Setting::Tick { ms: time, .. } => (keys::SETTING_TICK, ms(time.to_string())),
        Setting::Supervisor(time) => (keys::SETTING_SUPERVISOR, ms(time.to_string())),
        Setting::Rule { rule, on } => return format!("{rule}: {}", switch(on)),
        Setting::Client { timeout_ms, .. } => (keys::SETTING_TIMEOUT, ms(timeout_ms.to_string())),
        Setting::Link { .. } => (keys::SETTING_DELAY, String::new()),
    };
    let name = match setting {
        Setting::Fsync { node: Some(node), .. } | Setting::Tick { node: Some(node), .. } => locale
            .format(keys::SETTING_OF_NODE, args![name = text(name), node = format::node(*node)]),
        _ => text(name),
    };
    format!("{name}: {value}")
}
