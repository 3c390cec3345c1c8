//! Formats cluster settings for display.
use crate::i18n::Locale;
use cluster::input::Setting;
use raft_core::ProbeStrategy;

/// Formats a setting with its value, such as `PreVote: on`.
pub fn setting_text(locale: Locale, setting: &Setting) -> String {
    let text = |key: &str| locale.text(key).into_owned();
    let switch = |on: &bool| text(if *on { "setting.on" } else { "setting.off" });
    let range = |(from, to): &(u64, u64)| match from == to {
        true => from.to_string(),
        false => format!("{from}–{to}"),
    };
    let ms = |value: String| format!("{value} {}", text("unit.ms"));
    let (name, value) = match setting {
        Setting::Probe(probe) => ("probe", text(probe_key(*probe))),
        Setting::PreVote(on) => ("pre_vote", switch(on)),
        Setting::CheckQuorum(on) => ("check_quorum", switch(on)),
        Setting::LeaseReads(on) => ("lease_reads", switch(on)),
        Setting::AsyncWrites(on) => ("async_writes", switch(on)),
        Setting::MaxInflightMsgs(count) => ("max_inflight_msgs", count.to_string()),
        Setting::MaxSizePerMsg(raft_core::NO_LIMIT) => {
            ("max_size_per_msg", text("settings.no_limit"))
        }
        Setting::MaxSizePerMsg(bytes) => ("max_size_per_msg", bytes.to_string()),
        Setting::Snapshots { every: 0, .. } => ("snapshot_every", switch(&false)),
        Setting::Snapshots { every, .. } => ("snapshot_every", every.to_string()),
        Setting::Fsync { ms: time, .. } => ("fsync", ms(range(time))),
        Setting::Tick { ms: time, .. } => ("tick", ms(time.to_string())),
        Setting::Supervisor(time) => ("supervisor", ms(time.to_string())),
        Setting::Rule { rule, on } => return format!("{rule}: {}", switch(on)),
        Setting::Client { timeout_ms, .. } => ("timeout", ms(timeout_ms.to_string())),
        Setting::Link { .. } => ("delay", String::new()),
    };
    format!("{}: {value}", text(&format!("setting.{name}")))
}

/// Returns the key of a probe strategy's display name.
pub fn probe_key(probe: ProbeStrategy) -> &'static str {
    match probe {
        ProbeStrategy::Decrement => "probe.decrement",
        ProbeStrategy::LastIndex => "probe.last_index",
        ProbeStrategy::TermHint => "probe.term_hint",
    }
}
