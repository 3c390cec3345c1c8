//! The settings of the running cluster: their current values and the inputs that change them.
mod info;
pub(in crate::store) mod kept;

use super::RunState;
use super::player::Player;
pub use info::SettingInfo;

use crate::action::{Hosts, Scope};
use crate::i18n::{Key, keys};
use crate::store::base::notice;
use cluster::input::{Input, LinkSettings, Setting};
use cluster::units::percent;
use cluster::view::LinkView;
use cluster::{ClusterConfig, HostKind};
use raft_core::NO_LIMIT;

/// An inclusive range. A single number has the same value at both ends.
type Range = (u64, u64);

/// A titled group of controls in the settings panel.
pub struct SettingGroup {
    pub title: Key,
    /// A note about the group.
    pub note: Option<Key>,
    pub controls: Vec<SettingControl>,
}

/// The control for one setting.
pub struct SettingControl {
    pub info: SettingInfo,
    pub kind: ControlKind,
}

/// The type of a control, with its current value.
pub enum ControlKind {
    /// A checkbox. Applying `toggle` flips it.
    Switch {
        on: bool,
        toggle: Input,
    },
    /// A checkbox that starts a new cluster with these hosts.
    NewCluster {
        on: bool,
        hosts: Hosts,
    },
    /// The probe strategy picker.
    Probe,
    Field(Field),
}

/// A text field for a number or a range `a..b`.
pub struct Field {
    /// The current value. Empty if the links have different values or if there is no limit.
    pub text: String,
    pub unit: Key,
    format: FieldFormat,
    /// Builds the setting that applies a new value.
    to_setting: Box<dyn Fn(Range) -> Setting>,
}

/// What a text field accepts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FieldFormat {
    Number,
    /// A number or a range `a..b`.
    Range,
    /// A number, or nothing to remove the limit.
    Limit,
    /// A rate per thousand, written in percent.
    Percent,
}

/// Creates a checkbox.
fn switch(info: SettingInfo, on: bool, to_setting: fn(bool) -> Setting) -> SettingControl {
    let kind = ControlKind::Switch { on, toggle: Input::Set(to_setting(!on)) };
    SettingControl { info, kind }
}

/// Creates a text field.
fn field(
    info: SettingInfo,
    unit: Key,
    format: FieldFormat,
    value: Option<Range>,
    to_setting: impl Fn(Range) -> Setting + 'static,
) -> SettingControl {
    let text = match value {
        None => String::new(),
        Some((rate, _)) if format == FieldFormat::Percent => {
            percent(saturate(rate, u16::MAX)).replace('%', "")
        }
        Some((from, to)) if from == to => from.to_string(),
        Some((from, to)) => format!("{from}..{to}"),
    };
    let to_setting = Box::new(to_setting);
    let kind = ControlKind::Field(Field { text, unit, format, to_setting });
    SettingControl { info, kind }
}

/// Creates a text field that accepts a range or a single number.
fn range(
    info: SettingInfo,
    unit: Key,
    value: Option<Range>,
    to_setting: impl Fn(Range) -> Setting + 'static,
) -> SettingControl {
    field(info, unit, FieldFormat::Range, value, to_setting)
}

/// Creates a text field that accepts a single number.
fn number(
    info: SettingInfo,
    unit: Key,
    value: impl Into<Option<u64>>,
    to_setting: impl Fn(u64) -> Setting + 'static,
) -> SettingControl {
    let value = value.into().map(|value| (value, value));
    field(info, unit, FieldFormat::Number, value, move |(value, _)| to_setting(value))
}

/// Creates a text field for a limit, which is empty if the value is [`NO_LIMIT`].
fn limit(
    info: SettingInfo,
    unit: Key,
    value: u64,
    to_setting: fn(u64) -> Setting,
) -> SettingControl {
    let value = (value != NO_LIMIT).then_some((value, value));
    field(info, unit, FieldFormat::Limit, value, move |(value, _)| to_setting(value))
}

/// Creates a text field in percent for a rate per thousand.
fn rate(
    info: SettingInfo,
    value: Option<u16>,
    to_setting: impl Fn(u16) -> Setting + 'static,
) -> SettingControl {
    let value = value.map(|rate| (rate.into(), rate.into()));
    field(info, keys::UNIT_PERCENT, FieldFormat::Percent, value, move |(rate, _)| {
        to_setting(saturate(rate, u16::MAX))
    })
}

/// Converts `value`, or returns `max` if it does not fit. The simulator then rejects it with a
/// message that states the allowed range.
fn saturate<T: TryFrom<u64>>(value: u64, max: T) -> T {
    T::try_from(value).unwrap_or(max)
}

/// Returns a setting that applies `change` to one link, or to all if `link` is `None`.
fn link_setting(link: Option<(u64, u64)>, change: impl FnOnce(&mut LinkSettings)) -> Setting {
    let mut settings = LinkSettings::default();
    change(&mut settings);
    Setting::Link { link, settings }
}

/// Returns the input that switches asynchronous writes. They come with a group commit, because
/// without one they make a slow disk worse.
pub(super) fn switch_async_writes(on: bool) -> Input {
    if on {
        Input::AsyncWrites { group_commit: true }
    } else {
        Input::Set(Setting::AsyncWrites(false))
    }
}

fn async_writes_control(on: bool) -> SettingControl {
    let kind = ControlKind::Switch { on, toggle: switch_async_writes(!on) };
    SettingControl { info: SettingInfo::ASYNC_WRITES, kind }
}

fn fsync_control(node: Option<u64>, current_ms: Range) -> SettingControl {
    range(SettingInfo::FSYNC, keys::UNIT_MS, Some(current_ms), move |ms| Setting::Fsync {
        node,
        ms,
    })
}

fn delay_and_loss(link: Option<(u64, u64)>, current: LinkSettings) -> Vec<SettingControl> {
    vec![
        range(SettingInfo::DELAY, keys::UNIT_MS, current.delay_ms, move |ms| {
            link_setting(link, |it| it.delay_ms = Some(ms))
        }),
        rate(SettingInfo::LOSS, current.loss, move |rate| {
            link_setting(link, |it| it.loss = Some(rate))
        }),
    ]
}

fn raft_controls(config: &ClusterConfig) -> Vec<SettingControl> {
    vec![
        switch(SettingInfo::PRE_VOTE, config.pre_vote, Setting::PreVote),
        switch(SettingInfo::CHECK_QUORUM, config.check_quorum, Setting::CheckQuorum),
        switch(SettingInfo::LEASE_READS, config.lease_reads, Setting::LeaseReads),
        async_writes_control(config.async_writes),
        SettingControl { info: SettingInfo::PROBE, kind: ControlKind::Probe },
        number(
            SettingInfo::MAX_INFLIGHT_MSGS,
            keys::UNIT_MESSAGES,
            config.max_inflight_msgs as u64,
            |count| Setting::MaxInflightMsgs(saturate(count, usize::MAX)),
        ),
        limit(
            SettingInfo::MAX_SIZE_PER_MSG,
            keys::UNIT_BYTES,
            config.max_size_per_msg,
            Setting::MaxSizePerMsg,
        ),
    ]
}

fn host_controls(config: &ClusterConfig) -> Vec<SettingControl> {
    let (bootstrap, is_server) = (config.bootstrap, config.host == HostKind::EtcdServer);
    let new_cluster =
        |info, on, hosts| SettingControl { info, kind: ControlKind::NewCluster { on, hosts } };
    let (every, keep) = (config.snapshot_every, config.snapshot_keep);
    // These settings apply to all nodes.
    let node = None;
    vec![
        number(SettingInfo::TICK, keys::UNIT_MS, config.tick_ms, move |ms| Setting::Tick {
            node,
            ms,
        }),
        fsync_control(node, config.fsync_ms),
        number(SettingInfo::SNAPSHOT_EVERY, keys::UNIT_ENTRIES, every, move |every| {
            Setting::Snapshots { every, keep }
        }),
        number(SettingInfo::SNAPSHOT_KEEP, keys::UNIT_ENTRIES, keep, move |keep| {
            Setting::Snapshots { every, keep }
        }),
        number(SettingInfo::SUPERVISOR, keys::UNIT_MS, config.supervisor_ms, Setting::Supervisor),
        new_cluster(
            SettingInfo::ETCD_SERVER,
            is_server,
            Hosts { bootstrap, is_server: !is_server },
        ),
        new_cluster(SettingInfo::BOOTSTRAP, bootstrap, Hosts { bootstrap: !bootstrap, is_server }),
    ]
}

fn network_controls(shared: LinkSettings) -> Vec<SettingControl> {
    let mut controls = delay_and_loss(None, shared);
    controls.extend([
        rate(SettingInfo::DUPLICATION, shared.duplication, |rate| {
            link_setting(None, |all| all.duplication = Some(rate))
        }),
        switch(SettingInfo::REORDER, shared.reorder.unwrap_or(false), |on| {
            link_setting(None, |all| all.reorder = Some(on))
        }),
    ]);
    controls
}

fn client_controls(timeout_ms: u64, retries: u32) -> Vec<SettingControl> {
    vec![
        number(SettingInfo::TIMEOUT, keys::UNIT_MS, timeout_ms, move |timeout_ms| {
            Setting::Client { timeout_ms, retries }
        }),
        number(SettingInfo::RETRIES, keys::UNIT_TIMES, u64::from(retries), move |count| {
            Setting::Client { timeout_ms, retries: saturate(count, u32::MAX) }
        }),
    ]
}

impl RunState {
    /// Returns the controls of the settings panel, or `None` if the run is not a simulated cluster.
    pub fn settings(&self) -> Option<[SettingGroup; 4]> {
        let lab = self.lab();
        let config = lab.config()?;
        let (timeout_ms, retries) = lab.retry_policy()?;
        let shared = shared_link_settings(&lab.links());
        let (mut raft, host) = (raft_controls(config), host_controls(config));
        if config.host == HostKind::EtcdServer {
            raft.retain(|it| it.info != SettingInfo::ASYNC_WRITES);
        }
        let network = network_controls(shared.unwrap_or_default());
        let client = client_controls(timeout_ms, retries);
        let group = |title, note, controls| SettingGroup { title, note, controls };
        let differ = shared.is_none().then_some(keys::SETTINGS_LINKS_DIFFER);
        Some([
            group(keys::SETTINGS_RAFT, None, raft),
            group(keys::SETTINGS_HOST, None, host),
            group(keys::SETTINGS_NETWORK, differ, network),
            group(keys::SETTINGS_CLIENT, None, client),
        ])
    }

    /// Returns the controls for `scope`. There are none if the run has no such node or link.
    pub(crate) fn setting_controls(&self, scope: Scope) -> Vec<SettingControl> {
        let lab = self.lab();
        match scope {
            Scope::Cluster => {
                self.settings().into_iter().flatten().flat_map(|it| it.controls).collect()
            }
            Scope::Node(node) => {
                let current_ms = lab.cluster().and_then(|cluster| cluster.fsync_ms(node));
                Vec::from_iter(current_ms.map(|ms| fsync_control(Some(node), ms)))
            }
            Scope::Link { from, to } => {
                let link = lab.links().into_iter().find(|it| (it.from, it.to) == (from, to));
                link.map(|it| delay_and_loss(Some((from, to)), settings_of(&it)))
                    .unwrap_or_default()
            }
        }
    }
}

impl Player<'_> {
    /// Parses the typed value of a setting and applies it as an undoable command. Shows a notice if
    /// it is invalid. Does nothing if the text is unchanged or `name` is not a text field.
    pub(super) fn set_from_text(&mut self, scope: Scope, name: &str, text: &str) {
        let text = &*crate::typed::normalize(text);
        if !self.run.lab().is_interactive() {
            return self.notices.inform(keys::REFUSAL_SCRIPT_RUNS, Vec::new());
        }
        let mut controls = self.run.setting_controls(scope).into_iter();
        let control = controls.find(|control| control.info.name == name);
        let Some(ControlKind::Field(field)) = control.map(|control| control.kind) else {
            return;
        };
        if text == field.text {
            return;
        }
        let is_range = field.format == FieldFormat::Range;
        let value = match text.split_once("..") {
            None if text.is_empty() && field.format == FieldFormat::Limit => {
                Some((NO_LIMIT, NO_LIMIT))
            }
            None if field.format == FieldFormat::Percent => {
                crate::typed::parse_percent(text).map(|rate| (rate, rate))
            }
            None => text.parse().ok().map(|value| (value, value)),
            Some((from, to)) if is_range => from.trim().parse().ok().zip(to.trim().parse().ok()),
            Some(_) => None,
        };
        if let Some(value) = value {
            return self.apply_input(Input::Set((field.to_setting)(value)));
        }
        let key = match field.format {
            FieldFormat::Range => keys::SETTINGS_BAD_RANGE,
            FieldFormat::Percent => keys::SETTINGS_BAD_PERCENT,
            FieldFormat::Number | FieldFormat::Limit => keys::SETTINGS_BAD_NUMBER,
        };
        let shown = notice::excerpt(text);
        self.notices.inform(key, vec![("text", shown)]);
    }
}

fn settings_of(link: &LinkView) -> LinkSettings {
    LinkSettings {
        delay_ms: Some(link.delay_ms),
        loss: Some(link.loss),
        duplication: Some(link.duplication),
        reorder: Some(link.reorder),
    }
}

/// Returns the settings that all links share, or `None` if they differ or there are no links.
fn shared_link_settings(links: &[LinkView]) -> Option<LinkSettings> {
    let first = links.first().map(settings_of)?;
    links.iter().all(|link| settings_of(link) == first).then_some(first)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Command, Time};
    use crate::store::Store;
    use std::collections::BTreeMap;

    /// Returns the text of each text field, by setting name.
    fn texts(store: &Store) -> BTreeMap<&'static str, String> {
        let groups = store.run.settings().expect("a cluster has settings");
        let controls = groups.into_iter().flat_map(|group| group.controls);
        controls
            .filter_map(|control| match control.kind {
                ControlKind::Field(field) => Some((control.info.name, field.text)),
                _ => None,
            })
            .collect()
    }

    #[test]
    fn typed_settings_apply_and_going_back_reverts_them() {
        let mut store = Store::fresh();
        for (name, value) in [
            ("max_inflight_msgs", "3"),
            ("max_size_per_msg", "64"),
            ("snapshot_every", "9"),
            ("snapshot_keep", "2"),
            ("fsync", "7..9"),
            ("tick", "50"),
            ("delay", "30"),
            ("loss", "100"),
            ("duplication", "20"),
            ("supervisor", "900"),
            ("timeout", "700"),
            ("retries", "2"),
        ] {
            let before = texts(&store);
            store.reduce(Command::Set { scope: Scope::Cluster, name, text: format!(" {value} ") });
            assert_eq!(texts(&store)[name], value, "{name}");
            let here = store.position();
            store.reduce(Time::Seek(here - 1));
            assert_eq!(texts(&store), before, "{name}");
            store.reduce(Time::Seek(here));
        }
    }

    #[test]
    fn non_numeric_text_is_rejected_and_changes_nothing() {
        let mut store = Store::fresh();
        let position = store.position();
        for name in texts(&store).into_keys() {
            for typed in ["x", "1..2..3", "-1", "99999999999999999999", "9..x"] {
                store.reduce(Command::Set { scope: Scope::Cluster, name, text: typed.to_owned() });
                assert_eq!(store.position(), position, "{name} {typed}");
                let notice = store.view.notices.list().last().expect("a notice is shown");
                let bad = [
                    keys::SETTINGS_BAD_NUMBER,
                    keys::SETTINGS_BAD_RANGE,
                    keys::SETTINGS_BAD_PERCENT,
                ];
                assert!(bad.contains(&notice.key), "{:?}", notice.key);
            }
        }
    }

    #[test]
    fn values_out_of_range_are_rejected() {
        let mut store = Store::fresh();
        let position = store.position();
        for (name, typed) in
            [("max_inflight_msgs", "0"), ("fsync", "9..3"), ("tick", "0"), ("loss", "70000")]
        {
            store.reduce(Command::Set { scope: Scope::Cluster, name, text: typed.to_owned() });
            assert_eq!(store.position(), position, "{name} {typed}");
            assert!(!store.view.notices.list().is_empty());
        }
    }

    #[test]
    fn a_loss_is_typed_in_percent() {
        let valid =
            [("20", 200), ("20 %", 200), ("２０％", 200), ("0.5", 5), ("0,50%", 5), (".5", 5)];
        for (typed, per_thousand) in
            valid.into_iter().chain(["0.05", "100.1", "%", "1,000"].map(|it| (it, 0)))
        {
            let mut store = Store::fresh();
            store.reduce(Command::Set {
                scope: Scope::Cluster,
                name: "loss",
                text: typed.to_owned(),
            });
            assert_eq!(store.lab().links()[0].loss, per_thousand, "{typed}");
            assert_eq!(
                store.notice_keys().contains(&keys::SETTINGS_BAD_PERCENT),
                per_thousand == 0
            );
        }
    }
}
