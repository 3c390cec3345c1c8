//! Events: what a single line of a log reports.
use crate::time::Time;

/// The last entry of a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    pub term: u64,
    pub index: u64,
}

/// The role that a member believes it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Follows a leader, or waits for one.
    Follower,
    /// Asks for pre-votes.
    PreCandidate,
    /// Asks for votes.
    Candidate,
    Leader,
}

/// The answer to a request for a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteOutcome {
    Granted,
    Refused,
    /// There was no answer, because the voter's leader had been active within an election timeout.
    Ignored,
}

impl VoteOutcome {
    pub(crate) fn from_granted(granted: bool) -> Self {
        match granted {
            true => Self::Granted,
            false => Self::Refused,
        }
    }
}

/// Why a connection to another member broke or could not be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectionError {
    /// The peer closed it in order (`EOF`), or is about to end.
    Closed,
    /// It broke at once (`unexpected EOF`, `connection reset`): the process is gone, but its machine is up.
    Broken,
    /// Nothing arrived for five seconds (`i/o timeout`).
    TimedOut,
    /// The machine is up, but no etcd listens there (`connection refused`).
    Refused,
    /// There is no route (`no route to host`), or the name does not resolve (`no such host`).
    NoRoute,
    /// A certificate was rejected.
    Certificate,
    /// The member that wrote the line is itself shutting down.
    ShuttingDown,
    /// Another error, or the line gives none.
    Other,
}

/// Why a process exited by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// Its log lacks entries that it had confirmed, or cannot be read.
    Damaged,
    DiskFull,
    /// The cluster has other members than its flags say.
    Membership,
    /// The kernel killed it: out of memory.
    OutOfMemory,
    /// Another process listens at its address.
    AddressInUse,
    Other,
}

/// What one line reports. Members are given by their ids, durations in microseconds. Fields are named as etcd names them.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// A process starts.
    ProcessStarted,
    /// Its raft starts, with the state recovered from disk.
    RaftStarted { term: u64, last: LogEnd },
    /// The process was asked to stop.
    StopRequested,
    /// The process exited by itself.
    ProcessFailed(Failure),
    /// The voters of the new configuration.
    Voters(Box<[u64]>),
    /// The member starts an election. `times` counts the lines that were folded into this one.
    ElectionStarted { term: u64, times: u32 },
    /// The member changed its role.
    RoleChanged { role: Role, term: u64 },
    /// The member asked for a vote.
    VoteRequested {
        to: u64,
        term: u64,
        last: LogEnd,
        pre: bool,
    },
    /// The member answered a request for a vote; `last` is the end of its own log.
    VoteAnswered {
        to: u64,
        term: u64,
        last: LogEnd,
        pre: bool,
        answer: VoteOutcome,
    },
    /// The answer reached the candidate.
    AnswerReceived {
        from: u64,
        term: u64,
        pre: bool,
        granted: bool,
    },
    /// A message of a higher term arrived; `from_leader` if only leaders send such messages.
    HigherTerm {
        own: u64,
        from: u64,
        term: u64,
        from_leader: bool,
    },
    /// The member follows another leader, or none; `previous` is the one that it followed before.
    LeaderChanged {
        leader: Option<u64>,
        previous: Option<u64>,
        term: u64,
    },
    /// A leader stepped down, because no majority had answered for an election timeout.
    SteppedDown,
    /// A leader begins to hand over.
    HandOverStarted { to: u64 },
    /// The leader told this member to take over (`MsgTimeoutNow`).
    TimeoutNow { from: u64, term: u64 },
    /// The transferee did not take over.
    HandOverFailed,
    /// The member truncated its log from this index on, because the leader has other entries there.
    Truncated { index: u64 },
    /// The member restored a snapshot.
    SnapshotRestored { index: u64 },
    /// The member begins to send a snapshot.
    SnapshotStarted { to: u64, bytes: u64 },
    /// A leader sent a heartbeat too late; `silence` is the time since the one before.
    LateHeartbeat { to: u64, silence: i64 },
    /// A sync of the WAL was slow.
    SlowSync { took: i64 },
    /// A request was slow.
    SlowRequest { took: i64 },
    /// The stream from a member broke.
    StreamLost { peer: u64, error: ConnectionError },
    /// A member cannot be reached.
    PeerUnreachable { peer: u64, error: ConnectionError },
    /// A member can be reached again, or for the first time.
    PeerReachable { peer: u64 },
    /// A request came from a member of another cluster, or went to one.
    ClusterMismatch { peer: u64, cluster: u64, own: u64 },
    /// Another member was removed.
    PeerRemoved { peer: u64 },
    /// The member itself was removed, and exits.
    Removed,
    /// The database has reached its quota: writes are refused.
    NoSpace,
    /// The member's clock differs from a peer's.
    ClockDrift { peer: u64, drift: i64 },
    /// The member's database was defragmented.
    Defragmented { took: i64 },
    /// Nothing relevant, except that the process is alive.
    Alive,
}

impl EventKind {
    /// The peer to which a connection broke or could not be made, and why.
    pub(crate) fn lost_peer(&self) -> Option<(u64, ConnectionError)> {
        match *self {
            Self::StreamLost { peer, error } | Self::PeerUnreachable { peer, error } => {
                Some((peer, error))
            }
            _ => None,
        }
    }

    /// Such a peer, if nothing at all came from its machine.
    pub(crate) fn silent_peer(&self) -> Option<u64> {
        let (peer, error) = self.lost_peer()?;
        matches!(error, ConnectionError::TimedOut | ConnectionError::NoRoute).then_some(peer)
    }

    pub(crate) fn is_certificate_error(&self) -> bool {
        matches!(self, Self::PeerUnreachable { error, .. } if *error == ConnectionError::Certificate)
    }

    /// The term for which the member became the leader.
    pub(crate) fn elected_term(&self) -> Option<u64> {
        match *self {
            Self::RoleChanged { role, term } => (role == Role::Leader).then_some(term),
            _ => None,
        }
    }

    /// Whether a leader or a process comes or goes: such lines are always kept.
    pub(crate) fn is_turning_point(&self) -> bool {
        match self {
            Self::RoleChanged { role, .. } => *role == Role::Leader,
            Self::ProcessStarted
            | Self::RaftStarted { .. }
            | Self::StopRequested
            | Self::ProcessFailed(_)
            | Self::LeaderChanged { .. }
            | Self::SteppedDown
            | Self::TimeoutNow { .. }
            | Self::PeerRemoved { .. }
            | Self::Removed => true,
            _ => false,
        }
    }
}

/// The position of a line in the files.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LineLocation {
    /// The number of the file, in the order in which they were opened.
    pub file: u32,
    /// The number of the line, from 1.
    pub line: u32,
    /// The offset of the line in the uncompressed file, in bytes.
    pub offset: u64,
}

/// A relevant line.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// When it was written, after the members' clocks are aligned.
    pub at: Time,
    /// The member that wrote it: an index into [`Story::members`](crate::Story::members). `None` if it is unknown.
    pub member: Option<usize>,
    pub kind: EventKind,
    pub place: LineLocation,
}
