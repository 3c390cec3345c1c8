//! The public result of the analysis.
use crate::event::{Event, LineLocation, Role, VoteOutcome};
use crate::finding::{Finding, FindingKind, Gap, Value};
use crate::placeholder::Placeholder;
use crate::time::Time;
use crate::unpack::Unreadable;

/// A member of the cluster, or a node that tried to join it.
#[derive(Clone, Debug, PartialEq)]
pub struct Member {
    /// The member's Raft id, which etcd prints in hexadecimal.
    pub id: u64,
    /// The member's name, if the logs contain it.
    pub name: Option<String>,
    /// Whether the member's own log is among the files.
    pub has_log: bool,
    /// Whether the member belongs to a different cluster from most of the others.
    pub foreign: bool,
    /// How far the member's clock was ahead of the median clock, in microseconds. All times in the
    /// analysis are already corrected for this.
    pub clock: i64,
}

impl Member {
    /// Returns the member's name, or its hexadecimal id if the name is unknown.
    pub fn label(&self) -> String {
        self.name.clone().unwrap_or_else(|| format!("{:x}", self.id))
    }
}

/// Returns whether a member of a different cluster wrote an event.
pub(super) fn is_foreign(members: &[Member], event: &Event) -> bool {
    event.member.is_some_and(|member| members[member].foreign)
}

/// One member's time as the leader of one term.
#[derive(Clone, Debug, PartialEq)]
pub struct Leadership {
    /// The Raft term.
    pub term: u64,
    /// The leader, as an index into [`Analysis::members`].
    pub leader: usize,
    /// The time of the election, or the start of the logs if the election was earlier.
    pub from: Time,
    /// When the leader's messages stopped reaching the others, or `None` if it is still the leader
    /// when the logs end. The leader itself may have noticed later.
    pub until: Option<Time>,
    /// The line that identifies the leader.
    pub line: LineLocation,
    /// Whether the logs contain the leader's own line about winning the election.
    pub elected: bool,
    /// Whether the logs confirm the end of the leadership. If not, `until` is the last time at
    /// which a member followed this leader.
    pub ended: bool,
}

/// A period in which a member's role, term and leader stayed the same, according to its own log.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    /// The member, as an index into [`Analysis::members`].
    pub member: usize,
    /// The start of the span.
    pub from: Time,
    /// The end of the span, or `None` if it lasts until the logs end.
    pub until: Option<Time>,
    /// The member's role, or `None` while its process is not running.
    pub role: Option<Role>,
    /// The member's term, or 0 if it has not logged one yet.
    pub term: u64,
    /// The leader that the member knew, if any.
    pub leader: Option<usize>,
}

/// A vote request and its outcome.
#[derive(Clone, Debug, PartialEq)]
pub struct Vote {
    /// The member that requested the vote, as an index into [`Analysis::members`].
    pub candidate: usize,
    /// The member that was asked, as an index into [`Analysis::members`].
    pub voter: usize,
    /// The term in the log lines about the request.
    pub term: u64,
    /// Whether the request was for a pre-vote.
    pub pre: bool,
    /// When the request was sent, or `None` if no line shows it.
    pub asked: Option<Time>,
    /// When and how the voter reacted, or `None` if no line shows it.
    pub answer: Option<(Time, VoteOutcome)>,
    /// The first line that mentions the request.
    pub line: LineLocation,
}

/// A period in which a member sent no heartbeats because it was paused or blocked on its disk.
#[derive(Clone, Debug, PartialEq)]
pub struct Silence {
    /// The member, as an index into [`Analysis::members`].
    pub member: usize,
    /// The start of the silence.
    pub from: Time,
    /// The end of the silence, which is when the member logged it.
    pub until: Time,
    /// The line that reports the late heartbeat or slow sync.
    pub line: LineLocation,
}

/// The files of one of several clusters.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterFiles {
    /// The cluster id, if the logs contain it.
    pub id: Option<u64>,
    /// The names of the files.
    pub files: Vec<String>,
}

/// The history of a cluster, as far as its logs show it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Analysis {
    /// The names of all files, in the order in which they were read.
    pub files: Vec<String>,
    /// The names of the files that contain no etcd lines.
    pub other_files: Vec<String>,
    /// The names of the files that could not be read properly, each with the reason.
    pub unreadable: Vec<(String, Unreadable)>,
    /// The files of each cluster if the logs are from several, or else empty. Such an analysis has
    /// no members, events or findings.
    pub clusters: Vec<ClusterFiles>,
    /// The members, sorted by name.
    pub members: Vec<Member>,
    /// The time of the first event.
    pub start: Time,
    /// The time of the last event.
    pub end: Time,
    /// The election timeout and the heartbeat interval, in microseconds.
    pub timers: (i64, i64),
    /// Whether the members hold a pre-vote before they start an election (`--pre-vote`).
    pub pre_vote: bool,
    /// The leader of each known term, sorted by term. After a restore from a backup, the terms
    /// start again, and their leaders follow the earlier ones.
    pub leaders: Vec<Leadership>,
    /// The periods without a leader, sorted by start time.
    pub gaps: Vec<Gap>,
    /// The findings, sorted from the most severe to the harmless.
    pub findings: Vec<Finding>,
    /// The roles of all members, sorted by start time.
    pub spans: Vec<Span>,
    /// The vote requests, sorted by time.
    pub votes: Vec<Vote>,
    /// The periods of at least an election timeout in which a member sent no heartbeats.
    pub silences: Vec<Silence>,
    /// All relevant lines, sorted by time.
    pub events: Vec<Event>,
}

impl Analysis {
    /// Returns whether any line has a timestamp. If none has, the times in the analysis are
    /// meaningless.
    pub fn has_timestamps(&self) -> bool {
        self.end != Time(0)
    }

    /// Returns the cluster members whose own log is not among the files.
    pub fn missing_logs(&self) -> impl Iterator<Item = &Member> {
        self.cluster_members().filter(|member| !member.has_log)
    }

    /// Returns the members, except those that belong to a different cluster.
    pub(crate) fn cluster_members(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| !member.foreign)
    }

    /// Returns the number of voters at the time of a finding. [`Self::members`] can be longer,
    /// because it also has learners and the ids from before a replacement or a restore.
    pub(crate) fn cluster_size(&self, finding: &Finding) -> u64 {
        match finding.value(Placeholder::ClusterSize) {
            Some(Value::Count(size)) => *size,
            _ => self.cluster_members().count() as u64,
        }
    }

    /// Returns the events, except those that a member of a different cluster wrote.
    pub(crate) fn cluster_events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        let all = self.events.iter();
        all.filter(|event| !is_foreign(&self.members, event))
    }

    /// Returns whether a finding about one member might have affected the whole cluster, which
    /// cannot be determined because no other member's log is available.
    pub(crate) fn is_cluster_impact_unknown(&self, finding: &Finding) -> bool {
        // These kinds either concern only the member, or their own text mentions the uncertainty.
        let is_exempt = matches!(
            finding.kind,
            FindingKind::Removed
                | FindingKind::WrongCluster
                | FindingKind::LostContact
                | FindingKind::Certificates
        );
        let others =
            self.members.iter().enumerate().filter(|(index, _)| Some(*index) != finding.member);
        let has_other_log = others.clone().any(|(_, other)| other.has_log && !other.foreign);
        finding.kept_out && !is_exempt && !has_other_log && others.count() > 0
    }

    /// Formats a location as `m1.log:74`, with as many parent directories as are needed to tell the
    /// file from the others.
    pub fn format_location(&self, location: LineLocation) -> String {
        format!("{}:{}", self.short_file_name(location.file), location.line)
    }

    /// Returns the shortest suffix of a file's path that is unique among the files. Falls back to
    /// the whole path, or to `-` if there is no such file.
    fn short_file_name(&self, file: u32) -> &str {
        let Some(path) = self.files.get(file as usize) else {
            return "-";
        };
        let suffixes = path.rmatch_indices('/').map(|(at, _)| &path[at + 1..]);
        let is_unique = |suffix: &&str| {
            let starts = self.files.iter().filter_map(|other| other.strip_suffix(suffix));
            let directories = starts.filter(|start| start.is_empty() || start.ends_with('/'));
            directories.count() == 1
        };
        suffixes.filter(|suffix| !suffix.is_empty()).find(is_unique).unwrap_or(path)
    }
}
