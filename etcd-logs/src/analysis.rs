//! The history of a cluster: who led when, when there was no leader, and why.
mod causes;
mod clock;
mod excluded_members;
mod finding_builder;
mod followers;
mod gaps;
mod history;
mod leaderless_members;
mod leaders;
mod lost_contact;
mod processes;
mod remarks;
mod roster;
mod timeline;

use crate::collector::Collector;
use crate::event::{Event, LineLocation, Role, VoteOutcome};
use crate::finding::{Certainty, Finding, FindingKind};
use crate::time::Time;
use crate::unpack::Unreadable;
use history::History;

/// A member of the cluster, or a node that tried to join it.
#[derive(Clone, Debug, PartialEq)]
pub struct Member {
    /// Its raft id, which etcd prints in hexadecimal.
    pub id: u64,
    /// Its name, if the logs contain it.
    pub name: Option<String>,
    /// Whether its own log is among the files.
    pub has_log: bool,
    /// Whether it belongs to another cluster than most.
    pub foreign: bool,
    /// How far its clock was ahead of most others, in microseconds. All times are corrected by this.
    pub clock: i64,
}

impl Member {
    /// Its name, or its id.
    pub fn label(&self) -> String {
        self.name
            .clone()
            .unwrap_or_else(|| format!("{:x}", self.id))
    }
}

/// The leadership of a member in one term.
#[derive(Clone, Debug, PartialEq)]
pub struct Leadership {
    pub term: u64,
    /// The leader: an index into [`Story::members`].
    pub leader: usize,
    /// When it was elected, or when the files begin if that is later.
    pub from: Time,
    /// When its messages no longer reached the others; `None` if it leads at the end. It may have believed for longer that it led.
    pub until: Option<Time>,
    pub line: LineLocation,
    /// Whether its election is in the files.
    pub elected: bool,
    /// Whether the files show that it ended. Otherwise `until` is when a member last followed it.
    pub ended: bool,
}

/// A time without a leader, or in which one member was kept out.
#[derive(Clone, Debug, PartialEq)]
pub struct Gap {
    pub from: Time,
    /// When it ended; `None` if it lasts to the end.
    pub until: Option<Time>,
    pub cause: FindingKind,
    /// The member that the cause is about.
    pub member: Option<usize>,
    pub sure: Certainty,
    /// The lines that show it, the strongest evidence first.
    pub lines: Vec<LineLocation>,
    /// Whether only `member` is known to have had no leader.
    pub kept_out: bool,
}

/// A time in which a member had one role, term and leader, as it saw it itself.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    pub member: usize,
    pub from: Time,
    /// When it ended; `None` if it lasts to the end.
    pub until: Option<Time>,
    /// The role; `None` while the process is not running.
    pub role: Option<Role>,
    pub term: u64,
    /// The leader that the member knew.
    pub leader: Option<usize>,
}

/// A request for a vote, with the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Vote {
    pub candidate: usize,
    pub voter: usize,
    pub term: u64,
    /// Whether it was a pre-vote.
    pub pre: bool,
    /// When the request was sent, if a line shows it.
    pub asked: Option<Time>,
    pub answer: Option<(Time, VoteOutcome)>,
    pub line: LineLocation,
}

/// A time in which a member sent no heartbeats, because its process stood still or waited for its disk.
#[derive(Clone, Debug, PartialEq)]
pub struct Silence {
    pub member: usize,
    pub from: Time,
    pub until: Time,
    pub line: LineLocation,
}

/// The history of a cluster, as far as the files show it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Analysis {
    /// The files, in the order in which they were opened.
    pub files: Vec<String>,
    /// The names of those without a line of etcd.
    pub other_files: Vec<String>,
    /// The names of those that cannot be read, and why.
    pub unreadable: Vec<(String, Unreadable)>,
    /// The members, sorted by name.
    pub members: Vec<Member>,
    /// When the first line was written.
    pub start: Time,
    /// When the last line was written.
    pub end: Time,
    /// The election timeout and the heartbeat interval, in microseconds.
    pub timers: (i64, i64),
    /// Whether members ask whether they could win before they stand for election (`--pre-vote`).
    pub pre_vote: bool,
    /// The leaders, in order of their terms.
    pub leaders: Vec<Leadership>,
    /// The gaps, in order of time.
    pub gaps: Vec<Gap>,
    /// What was found, the worst first and harmless findings last; what is about the same member in order of time.
    pub findings: Vec<Finding>,
    /// The roles of all members, in order of time.
    pub spans: Vec<Span>,
    /// Requests for votes, in order of time.
    pub votes: Vec<Vote>,
    pub silences: Vec<Silence>,
    /// All relevant lines, in order of time.
    pub events: Vec<Event>,
}

impl Analysis {
    pub(crate) fn new(collector: &Collector, files: &[String]) -> Self {
        let mut history = History::new(collector);
        let mut leaders = leaders::find_leaders(&history);
        history.leaderships.clone_from(&leaders);
        let mut findings = gaps::find_gaps(&history, &mut leaders);
        let mut gaps: Vec<Gap> = findings.iter().map(Finding::to_gap).collect();
        history.leaderships.clone_from(&leaders);
        let (excluded_gaps, excluded) = excluded_members::find_excluded(&history, &gaps);
        gaps.extend(excluded_gaps);
        findings.extend(excluded);
        let spans = timeline::find_spans(&history);
        let leaderless =
            leaderless_members::find_leaderless(&history, &spans, &gaps, &mut findings);
        gaps.extend(leaderless.iter().map(Finding::to_gap));
        findings.extend(leaderless);
        gaps.sort_by_key(|gap| gap.from);
        findings.extend(remarks::find_remarks(&history, &findings));
        // The lines of one member may be those of another.
        let is_mixed = |lines: &[LineLocation]| {
            lines
                .iter()
                .any(|line| history.mixed_files.contains(&line.file))
        };
        let mixed_gaps = gaps.iter_mut().filter(|gap| is_mixed(&gap.lines));
        mixed_gaps.for_each(|gap| gap.sure = Certainty::Likely);
        let mixed_findings = findings
            .iter_mut()
            .filter(|finding| is_mixed(&finding.lines));
        mixed_findings.for_each(|finding| finding.sure = Certainty::Likely);
        Self {
            files: files.to_vec(),
            other_files: Vec::new(),
            unreadable: history
                .mixed_files
                .iter()
                .map(|file| (files[*file as usize].clone(), Unreadable::MixedMembers))
                .collect(),
            start: history.start(),
            end: history.end(),
            timers: (history.election_timeout, history.heartbeat_interval),
            pre_vote: history.pre_vote,
            findings: crate::finding::merge_and_rank(findings),
            spans,
            votes: timeline::find_votes(&history),
            silences: timeline::find_silences(&history),
            leaders,
            gaps,
            members: history.members,
            events: history.events,
        }
    }

    /// The members of the cluster whose own log is not among the files.
    pub fn missing_logs(&self) -> impl Iterator<Item = &Member> {
        self.cluster_members().filter(|member| !member.has_log)
    }

    /// The members without those of other clusters.
    pub(crate) fn cluster_members(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| !member.foreign)
    }

    /// `m1.log:74`: the file, with as many of its folders as distinguish it from the others, and the line.
    pub fn format_location(&self, location: LineLocation) -> String {
        format!("{}:{}", self.short_file_name(location.file), location.line)
    }

    fn short_file_name(&self, file: u32) -> &str {
        let Some(path) = self.files.get(file as usize) else {
            return "-";
        };
        let suffixes = path.rmatch_indices('/').map(|(at, _)| &path[at + 1..]);
        let is_unique = |suffix: &&str| {
            let starts = self
                .files
                .iter()
                .filter_map(|other| other.strip_suffix(suffix));
            let directories = starts.filter(|start| start.is_empty() || start.ends_with('/'));
            directories.count() == 1
        };
        suffixes
            .filter(|suffix| !suffix.is_empty())
            .find(is_unique)
            .unwrap_or(path)
    }
}
