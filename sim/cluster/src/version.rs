//! The versions of the simulator, and each difference between them.

/// The version of the simulator's behavior. A recorded run only replays exactly under the version
/// that recorded it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum SimulatorVersion {
    /// The version of 5858931.
    V1 = 1,
    /// The version of 61b4281e.
    V2 = 2,
    /// The version of 632aa2a3.
    V3 = 3,
    /// The version of ad2c2010.
    V4 = 4,
    /// The version of 0a2fa9112.
    V5 = 5,
    /// The current version.
    #[default]
    V6 = 6,
}

impl SimulatorVersion {
    /// Returns whether a script's `run` and `expect for=` let their whole duration pass, instead of
    /// stopping at the last event within it.
    pub fn waits_whole_duration(self) -> bool {
        self >= Self::V2
    }

    /// Returns whether a host misses ticks while its main loop waits for the disk.
    pub(crate) fn misses_ticks(self) -> bool {
        self >= Self::V2
    }

    /// Returns whether entries that were applied in the same Ready as a snapshot are compacted
    /// after `Advance`, instead of at the next snapshot.
    pub(crate) fn compacts_after_advance(self) -> bool {
        self >= Self::V2
    }

    /// Returns whether a snapshot has a transfer time after it is released or the clock is started.
    pub(crate) fn delays_released_snapshots(self) -> bool {
        self >= Self::V2
    }

    /// Returns whether a paused node queues client requests, instead of discarding them.
    pub(crate) fn queues_requests(self) -> bool {
        self >= Self::V3
    }

    /// Returns whether a forwarded message travels on the link of the node that forwards it,
    /// instead of that of the node in its `From` field.
    pub(crate) fn forwards_on_own_link(self) -> bool {
        self >= Self::V4
    }

    /// Returns whether raft has etcd's [fixes for stale reads](raft_core::Raft::set_read_fixes).
    pub fn has_read_fixes(self) -> bool {
        self >= Self::V4
    }

    /// Returns whether a read of an overwritten value is found at any concurrency.
    pub(crate) fn finds_overwritten_reads(self) -> bool {
        self >= Self::V5
    }

    /// Returns whether raft has the [fixes](raft_core::Fix) for bugs that are open in etcd.
    pub(crate) fn has_open_bug_fixes(self) -> bool {
        self >= Self::V5
    }

    /// Returns whether a node commits all but the last membership change in its log instead of
    /// campaigning, which is [unsafe](raft_core::Raft::set_commits_implied_changes).
    pub(crate) fn commits_implied_changes(self) -> bool {
        self == Self::V5
    }

    /// Returns whether a proposal waits while `propc` is nil, instead of reaching raft.
    pub fn blocks_proposals(self) -> bool {
        self >= Self::V5
    }

    /// Returns whether etcd's server keeps a read that has no read index, and sends it again.
    pub(crate) fn resends_reads(self) -> bool {
        self >= Self::V6
    }

    /// Returns whether asynchronous writes have a group commit unless it is turned off.
    pub fn has_default_group_commit(self) -> bool {
        self >= Self::V5
    }

    /// Returns whether a member bootstraps again if its WAL exists but is empty.
    pub(crate) fn bootstraps_from_empty_wal(self) -> bool {
        self < Self::V5
    }

    /// Returns whether a script line that would be ignored, or be read in another way than it was
    /// meant, is an error or gets its obvious meaning.
    pub fn reads_scripts_strictly(self) -> bool {
        self >= Self::V5
    }

    /// Returns the version with this number, if there is one.
    pub fn from_number(number: u64) -> Option<Self> {
        let all = [Self::V1, Self::V2, Self::V3, Self::V4, Self::V5, Self::V6];
        all.into_iter().find(|version| *version as u64 == number)
    }
}
