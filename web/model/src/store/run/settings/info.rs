//! The name, label and help text of each setting.
use crate::i18n::{Key, keys};

/// The name and the texts of a setting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct SettingInfo {
    /// The stable name used in HTML attributes and actions.
    pub name: &'static str,
    pub label: Key,
    pub help: Key,
}

impl SettingInfo {
    pub(crate) const PRE_VOTE: Self =
        Self::new("pre_vote", keys::SETTING_PRE_VOTE, keys::SETTING_HELP_PRE_VOTE);
    pub(crate) const CHECK_QUORUM: Self =
        Self::new("check_quorum", keys::SETTING_CHECK_QUORUM, keys::SETTING_HELP_CHECK_QUORUM);
    pub(crate) const LEASE_READS: Self =
        Self::new("lease_reads", keys::SETTING_LEASE_READS, keys::SETTING_HELP_LEASE_READS);
    pub(crate) const ASYNC_WRITES: Self =
        Self::new("async_writes", keys::SETTING_ASYNC_WRITES, keys::SETTING_HELP_ASYNC_WRITES);
    pub(crate) const PROBE: Self =
        Self::new("probe", keys::SETTING_PROBE, keys::SETTING_HELP_PROBE);
    pub(crate) const MAX_INFLIGHT_MSGS: Self = Self::new(
        "max_inflight_msgs",
        keys::SETTING_MAX_INFLIGHT_MSGS,
        keys::SETTING_HELP_MAX_INFLIGHT_MSGS,
    );
    pub(crate) const MAX_SIZE_PER_MSG: Self = Self::new(
        "max_size_per_msg",
        keys::SETTING_MAX_SIZE_PER_MSG,
        keys::SETTING_HELP_MAX_SIZE_PER_MSG,
    );
    pub(crate) const TICK: Self = Self::new("tick", keys::SETTING_TICK, keys::SETTING_HELP_TICK);
    pub(crate) const FSYNC: Self =
        Self::new("fsync", keys::SETTING_FSYNC, keys::SETTING_HELP_FSYNC);
    pub(crate) const SNAPSHOT_EVERY: Self = Self::new(
        "snapshot_every",
        keys::SETTING_SNAPSHOT_EVERY,
        keys::SETTING_HELP_SNAPSHOT_EVERY,
    );
    pub(crate) const SNAPSHOT_KEEP: Self =
        Self::new("snapshot_keep", keys::SETTING_SNAPSHOT_KEEP, keys::SETTING_HELP_SNAPSHOT_KEEP);
    pub(crate) const SUPERVISOR: Self =
        Self::new("supervisor", keys::SETTING_SUPERVISOR, keys::SETTING_HELP_SUPERVISOR);
    pub(crate) const ETCD_SERVER: Self =
        Self::new("etcd_server", keys::SETTING_ETCD_SERVER, keys::SETTING_HELP_ETCD_SERVER);
    pub(crate) const BOOTSTRAP: Self =
        Self::new("bootstrap", keys::SETTING_BOOTSTRAP, keys::SETTING_HELP_BOOTSTRAP);
    pub(crate) const DELAY: Self =
        Self::new("delay", keys::SETTING_DELAY, keys::SETTING_HELP_DELAY);
    pub(crate) const LOSS: Self = Self::new("loss", keys::SETTING_LOSS, keys::SETTING_HELP_LOSS);
    pub(crate) const DUPLICATION: Self =
        Self::new("duplication", keys::SETTING_DUPLICATION, keys::SETTING_HELP_DUPLICATION);
    pub(crate) const REORDER: Self =
        Self::new("reorder", keys::SETTING_REORDER, keys::SETTING_HELP_REORDER);
    pub(crate) const TIMEOUT: Self =
        Self::new("timeout", keys::SETTING_TIMEOUT, keys::SETTING_HELP_TIMEOUT);
    pub(crate) const RETRIES: Self =
        Self::new("retries", keys::SETTING_RETRIES, keys::SETTING_HELP_RETRIES);

    const fn new(name: &'static str, label: Key, help: Key) -> Self {
        Self { name, label, help }
    }
}
