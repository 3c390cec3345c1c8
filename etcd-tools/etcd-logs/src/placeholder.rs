//! The names under which a finding stores the values for its templates.

/// A key of [`Finding::values`](crate::Finding::values).
#[derive(Clone, Copy)]
pub(crate) enum Placeholder {
    /// The affected member.
    Member,
    /// The id of the affected peer, if it is not among the members of the analysis.
    PeerId,
    /// The member that was the leader at the time.
    Leader,
    /// The member that was elected afterwards.
    NextLeader,
    /// The member that started the most elections.
    Candidate,
    /// The affected member, if no other log shows whether the cluster had a leader.
    MemberWithoutWitness,
    /// The voters that could not be reached.
    UnreachablePeers,
    /// The peers whose connections to the affected member timed out.
    SilentPeers,
    /// How long the condition lasted, or the size of a clock difference.
    Duration,
    /// A lower bound on how long the condition lasted.
    MinDuration,
    /// How late a heartbeat was, if no slow sync explains it.
    HeartbeatDelay,
    /// The length of the interval in which a process exited, if the exact time is unknown.
    ExitUncertainty,
    /// How much longer than the cluster the affected member had no leader.
    ExtraOutage,
    /// How long it took until a majority of the members had started.
    StartupDelay,
    /// The number of elections that a member started.
    Elections,
    /// How often a crash-looping process exited.
    Exits,
    /// The number of running voters.
    Running,
    /// An upper bound on the number of running voters, if logs are missing.
    MaxRunning,
    /// The number of voters.
    Voters,
    /// The number of voters at the time of the finding. Every finding of an analysis has it.
    ClusterSize,
    /// The number of voters that form a majority.
    Quorum,
    /// 1 if the leader transferred its leadership while shutting down, otherwise 0.
    WasStopping,
    /// The id of the affected member's cluster.
    ForeignCluster,
    /// The id of the cluster that most members belong to.
    MainCluster,
    /// The cluster id of a mismatch line's author, if it is unknown which side is foreign.
    LocalCluster,
    /// The cluster id of the other side in that case.
    RemoteCluster,
    /// A log message, such as the reason why a process exited.
    Quote,
    /// The etcd version that logged the quote.
    Version,
    /// The size of a snapshot.
    SnapshotSize,
    /// 1 if the finding reports only a forced start or a restore.
    Recovery,
    /// 1 if the finding reports only a caveat that concerns the whole input.
    Warning,
    /// When the cluster was restored from a backup.
    RestoredAt,
    /// When the cluster was created again from empty data directories.
    RecreatedAt,
    /// When a member was started with `--force-new-cluster`.
    ForcedAt,
    /// The member that was started with `--force-new-cluster`.
    ForcedMember,
    /// 1 if a forced start or a restore has since given the cluster a leader.
    Superseded,
    /// The new id under which the affected member joined again.
    ReplacementId,
    /// 1 if the `NOSPACE` alarm was disarmed and not raised again.
    Disarmed,
    /// A voter that was added but never connected.
    NeverJoined,
}

impl Placeholder {
    /// Returns the name that templates use. Callers of this crate see the same name, so it must not
    /// change.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Member => "member",
            Self::PeerId => "peer",
            Self::Leader => "leader",
            Self::NextLeader => "next",
            Self::Candidate => "asker",
            Self::MemberWithoutWitness => "lone",
            Self::UnreachablePeers => "peers",
            Self::SilentPeers => "silent",
            Self::Duration => "took",
            Self::MinDuration => "least",
            Self::HeartbeatDelay => "late",
            Self::ExitUncertainty => "gap",
            Self::ExtraOutage => "alone",
            Self::StartupDelay => "waited",
            Self::Elections => "count",
            Self::Exits => "ends",
            Self::Running => "have",
            Self::MaxRunning => "most",
            Self::Voters => "all",
            Self::ClusterSize => "members",
            Self::Quorum => "needed",
            Self::WasStopping => "asked",
            Self::ForeignCluster => "theirs",
            Self::MainCluster => "ours",
            Self::LocalCluster => "local-cluster",
            Self::RemoteCluster => "remote-cluster",
            Self::Quote => "words",
            Self::Version => "version",
            Self::SnapshotSize => "size",
            Self::Recovery => "recovery",
            Self::Warning => "warning",
            Self::RestoredAt => "restored",
            Self::RecreatedAt => "recreated",
            Self::ForcedAt => "forced",
            Self::ForcedMember => "forced-member",
            Self::Superseded => "superseded",
            Self::ReplacementId => "replacement",
            Self::Disarmed => "disarmed",
            Self::NeverJoined => "never-joined",
        }
    }
}
