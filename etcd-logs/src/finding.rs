//! Findings as plain data.
use crate::analysis::Gap;
use crate::event::LineLocation;
use crate::time::Time;
use std::cmp::Reverse;

/// What was found: why there was no leader, or something else worth knowing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FindingKind {
    /// The leader waited for its disk.
    SlowDisk,
    /// The leader's process stood still for a while.
    StoodStill,
    /// The leader's process ended without warning.
    Killed,
    /// The leader was asked to stop.
    Stopped,
    /// The leader was running, but its messages no longer reached the others.
    Network,
    HandedOver,
    /// A member came back with a higher term, and the leader had to step down.
    DisruptiveMember,
    /// Fewer members than a majority were running.
    QuorumLost,
    /// The other members were unreachable from the start.
    NeverReachable,
    WrongCluster,
    /// A member's log lacks entries that it had confirmed.
    DamagedLog,
    Removed,
    /// The members had just started.
    NoLeaderYet,
    EverybodyStopped,
    /// The files do not show the cause.
    Unknown,
    /// A process exited because its disk was full.
    DiskFull,
    /// The kernel killed a process: out of memory.
    OutOfMemory,
    /// A member was so far behind that it got a snapshot.
    FarBehind,
    /// The database reached its quota.
    SpaceExceeded,
    /// Certificates were rejected.
    Certificates,
    Defragmented,
    ClocksDiffer,
    /// Heartbeats were late, but no election followed.
    LateHeartbeats,
    /// A leader sent no heartbeat for longer than the others wait, but nobody stood for election.
    AllStoodStill,
    /// A member had no leader. The others had one, or their logs are missing.
    LostContact,
    /// The others no longer heard the leader, whose log is missing.
    Unheard,
    /// The leader answered, but sent nothing of its own: its disk hung, or its network lost what it sent.
    Mute,
    /// A disk was slow, and no leader was lost by it, as far as the lines tell.
    SlowWrites,
    /// A process exited by itself, and gave a reason that has no kind of its own.
    Failed,
    /// All processes ended, but not all of them were asked to.
    AllCrashed,
}

impl FindingKind {
    /// The name of the cause in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::SlowDisk | Self::Mute | Self::SlowWrites => "slow-disk",
            Self::StoodStill | Self::AllStoodStill => "stood-still",
            Self::Killed | Self::DiskFull | Self::OutOfMemory => "killed",
            Self::Stopped => "stopped",
            Self::Network => "network",
            Self::HandedOver => "handed-over",
            Self::DisruptiveMember => "disruptive-member",
            Self::QuorumLost => "quorum-lost",
            Self::NeverReachable => "never-reachable",
            Self::WrongCluster => "wrong-cluster",
            Self::DamagedLog => "damaged-log",
            Self::Removed => "removed",
            Self::NoLeaderYet => "no-leader-yet",
            Self::EverybodyStopped => "everybody-stopped",
            Self::LostContact => "lost-contact",
            Self::Unheard => "unheard",
            Self::Failed => "failed",
            Self::AllCrashed => "all-crashed",
            Self::Certificates => "certificates",
            _ => "unknown",
        }
    }

    /// Whether it needs no action.
    pub fn is_harmless(self) -> bool {
        matches!(
            self,
            Self::HandedOver
                | Self::NoLeaderYet
                | Self::EverybodyStopped
                | Self::ClocksDiffer
                | Self::LateHeartbeats
        )
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Certainty {
    /// The lines prove it.
    Proved,
    /// The lines fit it best, but another cause is possible.
    Likely,
}

impl Certainty {
    pub(crate) fn proved_if(is_proved: bool) -> Self {
        match is_proved {
            true => Self::Proved,
            false => Self::Likely,
        }
    }
}

/// A value that is inserted into a sentence.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// A member: an index into [`Story::members`](crate::Story::members).
    Member(usize),
    Members(Vec<usize>),
    /// A duration in microseconds.
    Duration(i64),
    /// The same; `None` if it lasted until the end.
    Lasting(Option<i64>),
    Count(u64),
    Bytes(u64),
    /// An id, as etcd prints it.
    Id(u64),
    /// What a member wrote.
    Text(String),
}

/// A problem, or something harmless that looks like one.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// Its kind, which also selects its sentences.
    pub kind: FindingKind,
    pub sure: Certainty,
    /// The member that it is about.
    pub member: Option<usize>,
    /// When it began; of several occurrences the longest counts.
    pub from: Time,
    /// When it ended; `None` if it lasts to the end of the logs.
    pub until: Option<Time>,
    /// How often it happened.
    pub times: usize,
    /// The values of its sentences, by placeholder.
    pub values: Vec<(&'static str, Value)>,
    /// The lines that show it, the strongest evidence first.
    pub lines: Vec<LineLocation>,
    /// A member whose missing log would help.
    pub missing: Option<usize>,
    /// Whether only `member` is known to have had no leader.
    pub kept_out: bool,
}

impl Finding {
    /// Whether a gap is one of its occurrences.
    pub fn includes(&self, gap: &Gap) -> bool {
        (self.kind, self.member, self.sure) == (gap.cause, gap.member, gap.sure)
    }

    /// Whether it quotes why a process ended, or is about to.
    pub(crate) fn has_exit_message(&self) -> bool {
        self.values.iter().any(|(name, _)| *name == "words")
    }

    /// How long it lasted for the cluster, or for the member if that was longer.
    fn outage_duration(&self) -> i64 {
        let member_only = self.values.iter().find_map(|(name, value)| match value {
            Value::Duration(member_only) if *name == "alone" => Some(*member_only),
            _ => None,
        });
        let duration = match self.until {
            Some(until) => until.since(self.from),
            // Its log ends with an orderly stop.
            None if self.kept_out && self.kind == FindingKind::Stopped => 0,
            None => i64::MAX,
        };
        duration.max(member_only.unwrap_or(0))
    }
}

const MAX_EVIDENCE_LINES: usize = 8;

/// Merges findings of the same kind about the same member, and sorts: last words first, then what lasted longest for the cluster, then
/// for a member, then what is harmless.
pub(crate) fn merge_and_rank(findings: Vec<Finding>) -> Vec<Finding> {
    let mut all: Vec<Finding> = Vec::new();
    for finding in findings {
        let matches = |merged: &&mut Finding| {
            (merged.kind, merged.member, merged.sure)
                == (finding.kind, finding.member, finding.sure)
        };
        match all.iter_mut().find(matches) {
            None => all.push(finding),
            Some(merged) => {
                merged.times += finding.times;
                let longer = finding.outage_duration() > merged.outage_duration();
                let lines = [&merged.lines[..], &finding.lines].concat();
                if longer {
                    let times = merged.times;
                    *merged = Finding { times, ..finding };
                }
                merged.lines = lines;
            }
        }
    }
    for finding in &mut all {
        let mut seen = Vec::new();
        finding.lines.retain(|line| {
            let is_new = !seen.contains(line);
            seen.push(*line);
            is_new
        });
        finding.lines.truncate(MAX_EVIDENCE_LINES);
    }
    all.sort_by_key(|finding| {
        let is_harmless = finding.kind.is_harmless();
        let length = if is_harmless {
            0
        } else {
            finding.outage_duration()
        };
        let rank = (is_harmless, !finding.has_exit_message(), finding.kept_out);
        (rank, Reverse(length), finding.from)
    });
    all
}
