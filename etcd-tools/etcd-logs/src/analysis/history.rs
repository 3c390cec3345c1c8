//! The events of all members in time order, with the queries that the analysis needs.
use super::clock;
use super::clusters::Clusters;
use super::event_index::{EventIndex, Topic};
use super::exits::Exits;
use super::lifecycle::find_processes;
use super::membership::Membership;
use super::model::{Leadership, Member, is_foreign};
use super::process::Process;
use super::recovery::{Recovery, find_recoveries};
use super::restores::Restores;
use super::roster::Roster;
use crate::collector::{Collector, Quote};
use crate::event::{Event, EventKind, LineLocation, Role};
use crate::message::Timers;
use crate::time::{MS, SECOND, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::{replace, take};

/// etcd's default for `--election-timeout`.
const DEFAULT_ELECTION_TIMEOUT: i64 = SECOND;

/// etcd's default for `--heartbeat-interval`.
const DEFAULT_HEARTBEAT_INTERVAL: i64 = 100 * MS;

/// The input of every analysis step. Members are referred to by their index in `members`.
pub(super) struct History {
    pub members: Vec<Member>,
    pub events: Vec<Event>,
    pub index: EventIndex,
    /// The election timeout in microseconds.
    pub election_timeout: i64,
    /// The heartbeat interval in microseconds.
    pub heartbeat_interval: i64,
    /// The messages that findings may quote, by location.
    pub quotes: BTreeMap<LineLocation, Quote>,
    /// Whether the members hold a pre-vote before they start an election.
    pub pre_vote: bool,
    /// The files that interleave members whose lines cannot be told apart.
    pub mixed_files: BTreeSet<u32>,
    /// How far a timestamp may be off, in microseconds. It is a second if any log lacks fractions.
    pub precision: i64,
    /// The leader of each term. Empty until the leaders have been found.
    pub leaderships: Vec<Leadership>,
    /// The start and the leader of each leadership, sorted by time.
    pub elections: Vec<(Time, usize)>,
    /// The processes of each member, sorted by time. Empty until they have been found.
    pub processes: Vec<Vec<Process>>,
    pub exits: Exits,
    /// The id of the cluster that most members belong to.
    pub cluster: Option<u64>,
    /// The forced starts and restores, sorted by time.
    pub recoveries: Vec<Recovery>,
    /// The number by which each restore has raised the terms in `events`, if there was a restore.
    pub term_stride: Option<u64>,
    pub membership: Membership,
    pub clusters: Clusters,
}

impl History {
    /// Resolves the author of each record, corrects clock skew, and sorts and deduplicates the
    /// events. Drops the election events of other clusters and all events of unrelated ones, and
    /// derives the timer settings and the configurations. Leaves `leaderships` and `processes`
    /// empty.
    pub(super) fn new(collector: &Collector) -> Self {
        let (mut roster, restores) = find_roster(collector);
        let clusters = Clusters::find(collector, &roster);
        let records = restores.raise_terms(collector, &roster);
        let offsets = clock::estimate_offsets(collector, &records, &roster);
        for (member, offset) in roster.members.iter_mut().zip(&offsets) {
            member.clock = *offset;
        }
        let mut events: Vec<Event> = records
            .iter()
            .filter(|record| !roster.is_from_other_cluster(collector, record))
            .map(|record| {
                let member = roster.author(collector, record.author);
                let offset = member.map_or(0, |member| offsets[member]);
                Event {
                    at: record.at.plus(-offset),
                    member,
                    kind: record.kind.clone(),
                    place: record.location,
                }
            })
            .filter(|event| !event.member.is_some_and(|member| clusters.is_unrelated(member)))
            .collect();
        events.sort_by_key(|event| event.at);
        let anonymous = events.iter().filter(|event| {
            event.member.is_none() && matches!(event.kind, EventKind::StreamLost { .. })
        });
        let mixed_files = anonymous
            .map(|event| event.place.file)
            .filter(|_| collector.sources.iter().any(|source| source.mixed));
        let mixed_files = mixed_files.collect();
        let events = deduplicate(events);
        let timers = roster.timers.iter().zip(&roster.members);
        let timers: Vec<Timers> =
            timers.filter_map(|(timers, member)| (!member.foreign).then_some(*timers)).collect();
        let own_events = events.iter().filter(|it| !is_foreign(&roster.members, it));
        let configured = |timer: fn(&Timers) -> Option<i64>, fallback| {
            let values = timers.iter().filter_map(timer);
            values.max().filter(|value| *value > 0).unwrap_or(fallback)
        };
        let mut history = Self {
            election_timeout: configured(|timers| timers.election, DEFAULT_ELECTION_TIMEOUT),
            heartbeat_interval: configured(|timers| timers.heartbeat, DEFAULT_HEARTBEAT_INTERVAL),
            mixed_files,
            quotes: collector.quotes.clone(),
            pre_vote: uses_pre_vote(&timers, own_events),
            precision: if collector.has_coarse_timestamps { SECOND } else { 0 },
            leaderships: Vec::new(),
            elections: Vec::new(),
            processes: Vec::new(),
            exits: Exits::default(),
            index: EventIndex::default(),
            recoveries: find_recoveries(collector, &roster, &restores, &events),
            term_stride: (!restores.all.is_empty()).then_some(restores.stride),
            membership: Membership::default(),
            cluster: roster.cluster,
            clusters,
            members: roster.members.clone(),
            events,
        };
        history.attribute_late_heartbeats();
        history.index = EventIndex::new(&history.events);
        history.membership = Membership::new(&history);
        history
    }

    pub(super) fn set_leaderships(&mut self, leaderships: &[Leadership]) {
        self.leaderships = leaderships.to_vec();
        self.elections = leaderships.iter().map(|it| (it.from, it.leader)).collect();
        self.elections.sort_unstable();
    }

    /// Returns the elections up to and including this time.
    pub(super) fn elections_until(&self, at: Time) -> &[(Time, usize)] {
        &self.elections[..self.elections.partition_point(|(from, _)| *from <= at)]
    }

    /// Runs an analysis step without the events and processes of other clusters, so that they
    /// neither count as evidence nor extend the period that the logs cover. Cluster id mismatches
    /// stay, because they concern both clusters.
    pub(super) fn without_other_clusters<T>(&mut self, step: impl FnOnce(&mut Self) -> T) -> T {
        if self.members.iter().all(|member| !member.foreign) {
            return step(self);
        }
        let own = self.events.iter().filter(|event| {
            !is_foreign(&self.members, event)
                || matches!(event.kind, EventKind::ClusterMismatch { .. })
        });
        let own = own.cloned().collect();
        let events = replace(&mut self.events, own);
        let index = replace(&mut self.index, EventIndex::new(&self.events));
        let processes = take(&mut self.processes);
        self.set_processes(find_processes(self));
        let result = step(self);
        (self.events, self.index) = (events, index);
        self.set_processes(processes);
        result
    }

    /// Attributes late-heartbeat lines in a mixed log to their sender, along with a slow sync
    /// directly before them. Such a line names only the receiver, but the leader writes one per
    /// follower, so the sender is the only member not named.
    fn attribute_late_heartbeats(&mut self) {
        let all = self.cluster_members();
        let is_late = |event: &Event| {
            event.member.is_none() && matches!(event.kind, EventKind::LateHeartbeat { .. })
        };
        for start in 0..self.events.len() {
            if !is_late(&self.events[start]) {
                continue;
            }
            // Lines from other members may be interleaved with the burst.
            let end = self.events[start].at.plus(self.heartbeat_interval);
            let burst: Vec<usize> = (start..self.events.len())
                .take_while(|at| self.events[*at].at <= end)
                .filter(|at| is_late(&self.events[*at]))
                .collect();
            let mut senders = all.clone();
            for at in &burst {
                if let EventKind::LateHeartbeat { to, .. } = self.events[*at].kind {
                    senders.retain(|member| self.member_id(*member) != to);
                }
            }
            let [sender] = senders[..] else { continue };
            let sender = Some(sender);
            burst.iter().for_each(|at| self.events[*at].member = sender);
            // A slow sync that directly precedes the burst is from the same member.
            if let Some(before) = start.checked_sub(1).map(|at| &mut self.events[at])
                && before.member.is_none()
                && matches!(before.kind, EventKind::SlowSync { .. })
            {
                before.member = sender;
            }
        }
    }

    /// Returns the shortest silence that can trigger an election. It is a little less than the
    /// election timeout, because the timer counts whole ticks.
    pub(super) fn min_election_delay(&self) -> i64 {
        self.election_timeout * 4 / 5
    }

    /// Returns how long it normally takes at most to notice that a leader is lost and to replace
    /// it.
    pub(super) fn max_failover_time(&self) -> i64 {
        3 * self.election_timeout
    }

    /// Returns how long it normally takes at most until a newly started member has a leader.
    pub(super) fn max_startup_time(&self) -> i64 {
        5 * self.election_timeout + 2 * SECOND
    }

    /// Returns the time of the first event, or time 0 if there are no events.
    pub(super) fn start(&self) -> Time {
        self.events.first().map_or(Time(0), |event| event.at)
    }

    /// Returns the time of the last event, or time 0 if there are no events.
    pub(super) fn end(&self) -> Time {
        self.events.last().map_or(Time(0), |event| event.at)
    }

    /// Returns the members, except those that belong to a different cluster.
    pub(super) fn cluster_members(&self) -> Vec<usize> {
        let all = 0..self.members.len();
        all.filter(|at| !self.members[*at].foreign).collect()
    }

    pub(super) fn has_log(&self, member: usize) -> bool {
        self.members[member].has_log
    }

    /// Returns whether the logs show processes of a member, but none that is running at this time.
    pub(super) fn is_down(&self, member: usize, at: Time) -> bool {
        !self.processes[member].is_empty() && self.process_at(member, at).is_none()
    }

    /// Returns the events from `from` up to and including `until`.
    pub(super) fn events_between(&self, from: Time, until: Time) -> &[Event] {
        let start = self.events.partition_point(|event| event.at < from);
        let end = self.events.partition_point(|event| event.at <= until);
        &self.events[start..end.max(start)]
    }

    /// Returns one member's events from `from` up to and including `until`.
    pub(super) fn member_events(
        &self,
        member: usize,
        from: Time,
        until: Time,
    ) -> impl DoubleEndedIterator<Item = &Event> + Clone {
        self.events_on(Topic::Author(member), from, until)
    }

    /// Returns the events in which a member starts an election, from `from` up to and including
    /// `until`.
    pub(super) fn member_elections(&self, member: usize, from: Time, until: Time) -> Vec<&Event> {
        self.events_on(Topic::Election(member), from, until).collect()
    }

    pub(super) fn member_id(&self, member: usize) -> u64 {
        self.members[member].id
    }

    pub(super) fn member_index(&self, id: u64) -> Option<usize> {
        self.members.iter().position(|member| member.id == id)
    }

    /// Returns the member's process that is running at this time, if any.
    pub(super) fn process_at(&self, member: usize, at: Time) -> Option<&Process> {
        let all = &self.processes[member];
        let started = all.partition_point(|process| process.from.is_none_or(|from| from <= at));
        all[..started].last().filter(|process| process.is_running(at))
    }
}

/// Identifies the members, and joins those before and after a restore into one cluster.
fn find_roster(collector: &Collector) -> (Roster, Restores) {
    let mut roster = Roster::new(collector, Vec::new());
    let mut restores = Restores::find(collector, &roster);
    if !restores.all.is_empty() {
        roster = Roster::new(collector, restores.member_ids(&roster));
        // Another cluster's restore is no part of this one's history.
        restores.all.retain(|restore| roster.groups[0].contains(&restore.starts[0].id));
    }
    if let Some(last) = restores.all.last() {
        roster.cluster = collector.clusters.get(&last.starts[0].id).copied().or(roster.cluster);
    }
    (roster, restores)
}

/// Returns whether pre-vote is enabled. It is if any line says so or shows a pre-candidate.
/// Otherwise it is assumed to be, unless a startup line turns it off or a member becomes a
/// candidate in logs without a leadership transfer.
fn uses_pre_vote<'a>(timers: &[Timers], events: impl Iterator<Item = &'a Event> + Clone) -> bool {
    let is_configured = |on| timers.iter().any(|timers| timers.pre_vote == Some(on));
    let has_role = |wanted| {
        let mut kinds = events.clone().map(|event| &event.kind);
        kinds.any(|kind| matches!(kind, EventKind::RoleChanged { role, .. } if *role == wanted))
    };
    // The target of a leadership transfer skips the pre-vote.
    let has_transfer =
        events.clone().any(|event| matches!(event.kind, EventKind::TimeoutNow { .. }));
    is_configured(true)
        || has_role(Role::PreCandidate)
        || !(is_configured(false) || (has_role(Role::Candidate) && !has_transfer))
}

/// Drops events that appear more than once, in one file or across files. `events` must be sorted by
/// time.
fn deduplicate(events: Vec<Event>) -> Vec<Event> {
    /// Limits the comparisons per event, because many events can share a timestamp in whole
    /// seconds.
    const MAX_COMPARED: usize = 64;
    let mut kept: Vec<Event> = Vec::with_capacity(events.len());
    for event in events {
        let same_time = kept.iter().rev().take_while(|other| other.at == event.at);
        let is_copy = same_time
            .take(MAX_COMPARED)
            .any(|other| other.member == event.member && other.kind == event.kind);
        if !is_copy {
            kept.push(event);
        }
    }
    kept
}
