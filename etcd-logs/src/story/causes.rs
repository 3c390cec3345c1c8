//! Why a leader was lost. The checks are in an order in which each positive result rules out the later ones.
use super::Lead;
use super::cause::{places, refused_certificate};
use super::history::History;
use super::processes::{Exit, Process};
use crate::event::{Event, EventKind, Place, Role};
use crate::finding::{Certainty, Finding, Kind, Value};
use crate::time::{MS, SECOND, Time};

/// The loss of a leader.
pub(super) struct Loss<'s> {
    pub history: &'s History,
    pub lead: &'s Lead,
    pub next: Option<&'s Lead>,
    /// When the next leader was elected, or the last line was written.
    pub until: Time,
    /// The first election of each follower that did not follow this leader again, in order of time.
    pub elections: Vec<&'s Event>,
    /// The first of them that was started by a member with contact to a majority. Without the leader's log any other one will do.
    pub first_election: Option<&'s Event>,
    followers: Vec<usize>,
}

impl<'s> Loss<'s> {
    pub fn of(history: &'s History, lead: &'s Lead, next: Option<&'s Lead>) -> Self {
        let until = next.map_or(history.end(), |next| next.from).max(lead.from);
        let id = history.id(lead.leader);
        let mut loss = Self {
            history,
            lead,
            next,
            until,
            elections: Vec::new(),
            first_election: None,
            followers: Vec::new(),
        };
        for event in history.between(lead.from.plus(-SECOND), until) {
            let Some(member) = event.member.filter(|member| *member != lead.leader) else {
                continue;
            };
            let is_first = !loss
                .elections
                .iter()
                .any(|known| known.member == event.member);
            match event.kind {
                EventKind::LeaderChanged { leader, term, .. }
                    if leader == Some(id) && term == lead.term =>
                {
                    loss.followers.push(member);
                    loss.elections.retain(|known| known.member != event.member);
                }
                EventKind::ElectionStarted { term, .. } | EventKind::TimeoutNow { term, .. }
                    if is_first
                        && term >= lead.term
                        && event.at >= lead.from
                        && loss.has_follower(member) =>
                {
                    loss.elections.push(event);
                }
                _ => {}
            }
        }
        let has_contact =
            |event: &&&Event| event.member.is_some_and(|member| !loss.is_isolated(member));
        let first = loss.elections.iter().find(has_contact);
        let isolated = loss.elections.first();
        let isolated = isolated.filter(|_| !loss.has_log());
        loss.first_election = first.or(isolated).copied();
        loss
    }

    /// Whether a member followed this leader. If its election is not in the files, all others are taken for followers.
    pub fn has_follower(&self, member: usize) -> bool {
        member != self.leader() && (self.followers.contains(&member) || !self.lead.elected)
    }

    pub fn cause(&self) -> Option<Finding> {
        if self.next.is_none() && !self.is_lost() {
            return None;
        }
        let cause = self
            .handed_over_at_once()
            .or_else(|| self.all_stopped())
            .or_else(|| self.handed_over())
            .or_else(|| self.removed())
            .or_else(|| self.history.mixed.first().map(|_| self.unknown()))
            .or_else(|| self.quorum_lost())
            .or_else(|| self.process_ended())
            .or_else(|| self.stalled())
            .or_else(|| self.disruptive_member())
            .or_else(|| {
                let cause = self.unresponsive()?;
                (cause.sure == Certainty::Proved).then_some(cause)
            })
            .or_else(|| self.network())
            .or_else(|| self.unresponsive())
            .or_else(|| self.reported_by_peers())
            .unwrap_or_else(|| self.unknown());
        let cause = self.certificates(&cause).unwrap_or(cause);
        let is_alone = self.history.voters(self.lead.from).len() == 1;
        let next = self.next.filter(|_| !is_alone);
        Some(cause.value("next", next.map(|next| Value::Member(next.leader))))
    }

    /// Whether the leader's log covers this time, and does not begin with a later process.
    pub fn has_log(&self) -> bool {
        let is_later = |process: &Process| process.from.is_some_and(|from| from > self.lead.from);
        self.history.has_log(self.leader()) && !self.process().is_some_and(is_later)
    }

    /// When the leader's process ended, if it did.
    pub fn end(&self) -> Option<Time> {
        let process = self.process()?;
        (process.exit != Exit::None).then_some(process.until)
    }

    pub fn leader(&self) -> usize {
        self.lead.leader
    }

    pub fn id(&self) -> u64 {
        self.history.id(self.leader())
    }

    fn process(&self) -> Option<&'s Process> {
        let all = &self.history.processes[self.leader()];
        let has_started = |process: &Process| process.from.is_none_or(|at| at <= self.lead.from);
        all.get(all.partition_point(has_started).saturating_sub(1))
    }

    /// The events of the leader from `from` up to and including `until`.
    pub fn own_events(&self, from: Time, until: Time) -> impl Iterator<Item = &'s Event> {
        self.history.events_of(self.leader(), from, until)
    }

    /// The events of the process that led, until the next leader was elected.
    fn events_of_process(&self) -> impl Iterator<Item = &'s Event> {
        let events = self.own_events(self.lead.from, self.until);
        events.take_while(|event| event.kind != EventKind::ProcessStarted)
    }

    /// A finding about the leader.
    pub fn finding(&self, kind: Kind, from: Time, lines: Vec<Place>) -> Finding {
        Finding::new(kind, from, lines).about(self.leader())
    }

    /// When the leader stepped down, because no majority answered.
    pub fn gave_up(&self) -> Option<&'s Event> {
        self.events_of_process()
            .find(|event| event.kind == EventKind::SteppedDown)
    }

    /// Whether a leader without a successor was lost: it stepped down, too many followers started an election, or its process
    /// ended.
    fn is_lost(&self) -> bool {
        let events = self.own_events(self.lead.from, self.until);
        let role = events.fold(None, |role, event| match event.kind {
            EventKind::RoleChanged { role, .. } => Some(role),
            _ => role,
        });
        let lost = role.is_some_and(|role| role != Role::Leader);
        let ended = self.end().is_some();
        lost || self.has_no_majority() || (ended && self.all_voters_have_logs())
    }

    /// Whether so many followers started an election that the rest, with the leader, is no majority. A follower without a log may
    /// have started one, too.
    fn has_no_majority(&self) -> bool {
        let voters = self.history.voters(self.until);
        let silent = voters
            .iter()
            .filter(|voter| **voter != self.leader() && !self.history.has_log(**voter));
        let rest = voters
            .len()
            .saturating_sub(self.elections.len() + silent.count());
        !self.elections.is_empty() && rest <= voters.len() / 2
    }

    fn all_voters_have_logs(&self) -> bool {
        let voters = self.history.voters(self.until);
        voters.iter().all(|voter| self.history.has_log(*voter))
    }

    /// The number of voters that are running at a time. Members without a log count as running unless the others report their end.
    fn running(&self, at: Time) -> usize {
        let voters = self.history.voters(at);
        let seen = voters.iter().filter(|voter| {
            self.history.has_log(**voter) && self.history.process_at(**voter, at).is_some()
        });
        seen.count() + self.unseen(at)
    }

    /// The number of voters without a log whose end nobody reports.
    fn unseen(&self, at: Time) -> usize {
        let voters = self.history.voters(at);
        let is_unseen =
            |voter: &&usize| !self.history.has_log(**voter) && !self.history.is_down(**voter, at);
        voters.iter().filter(is_unseen).count()
    }

    /// The voters' processes that ended while it led or shortly before: a member still votes while it is stopping.
    fn exits(&self) -> Vec<(usize, &'s Process)> {
        let voters = self.history.voters(self.lead.from);
        let mut exits: Vec<(usize, &Process)> = Vec::new();
        for voter in voters {
            let processes = self.history.processes[voter].iter();
            let is_recent = |process: &&Process| {
                let earliest = self.lead.from.plus(-10 * SECOND);
                process.exit != Exit::None
                    && process.until >= earliest
                    && process.until <= self.until
            };
            exits.extend(processes.filter(is_recent).map(|process| (voter, process)));
        }
        exits.sort_by_key(|(_, process)| process.until);
        exits
    }

    /// All processes ended within a short time. In a cluster of one, the end of its process says more, unless it is the last one.
    fn all_stopped(&self) -> Option<Finding> {
        let is_alone = self.history.voters(self.lead.from).len() == 1;
        if !self.all_voters_have_logs() || (is_alone && self.next.is_some()) {
            return None;
        }
        let exits = self.exits();
        // A member may be elected after it was asked to stop.
        let end = |process: &Process| process.until.max(self.lead.from);
        let (_, last) = exits
            .iter()
            .find(|(_, process)| self.running(end(process).plus(1)) == 0)?;
        let (_, own) = exits.iter().rfind(|(member, _)| *member == self.leader())?;
        let distance = end(last).since(end(own));
        if distance.abs() > 10 * SECOND || self.quorum_lost().is_some() {
            return None;
        }
        let own_end = match own.until >= self.lead.from {
            true => own.until,
            false => self.events_of_process().last()?.at,
        };
        let from = self
            .gave_up()
            .map_or(own_end, |event| event.at.min(own_end));
        let is_earlier = own.until.since(from) > 3 * self.history.election_timeout;
        if is_earlier && own.until >= self.lead.from {
            return None;
        }
        let mut seen = Vec::new();
        let mut last_exits = exits.iter().rev().filter(|(member, _)| {
            let is_last = !seen.contains(member);
            seen.push(*member);
            is_last
        });
        let last_exits: Vec<&Process> = last_exits.by_ref().map(|(_, process)| *process).collect();
        let asked = last_exits
            .iter()
            .filter(|process| process.exit == Exit::Requested);
        let kind = match 2 * asked.count() > last_exits.len() {
            true => Kind::EverybodyStopped,
            false => Kind::AllCrashed,
        };
        let lines = last_exits.iter().map(|process| process.line).collect();
        Some(Finding::new(kind, from, lines).ended_before(own))
    }

    fn handed_over_at_once(&self) -> Option<Finding> {
        let took = |cause: &Finding| self.until.since(cause.from);
        self.handed_over()
            .filter(|cause| took(cause) < self.history.election_timeout)
    }

    fn handed_over(&self) -> Option<Finding> {
        let next = self.next?;
        let earliest = next.from.plus(-10 * SECOND).max(self.lead.from);
        let id = self.id();
        let taken_over = self.history.events_of(next.leader, earliest, next.from).find(
            |event| matches!(event.kind, EventKind::TimeoutNow { from, term } if from == id && term == self.lead.term),
        );
        let to = self.history.id(next.leader);
        let started = self
            .own_events(earliest, next.from.plus(self.history.precision))
            .find(|event| event.kind == EventKind::HandOverStarted { to })
            .filter(|_| taken_over.is_some() || !self.history.has_log(next.leader));
        let from = taken_over.or(started)?.at;
        if next.from.since(from) > 3 * self.history.election_timeout {
            return None;
        }
        let was_stopping = self
            .own_events(earliest, next.from)
            .any(|event| event.kind == EventKind::StopRequested);
        let cause = self.finding(Kind::HandedOver, from, places(&[taken_over, started]));
        Some(cause.value("asked", Value::Count(was_stopping.into())))
    }

    fn removed(&self) -> Option<Finding> {
        let id = self.id();
        let mut all = self.history.between(self.lead.from, self.until).iter();
        let line = all.find(|event| match event.kind {
            EventKind::PeerRemoved { peer } => peer == id,
            EventKind::Removed => event.member == Some(self.leader()),
            _ => false,
        })?;
        Some(self.finding(Kind::Removed, line.at, vec![line.place]))
    }

    /// Some processes were running, but too few, for longer than an election takes, or until the leader gave up. Either the others
    /// had ended, or the cluster got a voter that did not run yet.
    fn quorum_lost(&self) -> Option<Finding> {
        let needed = |at: Time| self.history.voters(at).len() / 2 + 1;
        let is_lost = |at: Time| (1..needed(at)).contains(&self.running(at));
        let exits = self.exits();
        let ended = exits.iter().map(|(_, process)| {
            let at = process.until.max(self.lead.from).plus(1);
            (at, process.line)
        });
        let changes = self.history.between(self.lead.from, self.until).iter();
        let changed = changes
            .filter(|event| matches!(event.kind, EventKind::Voters(_)))
            .map(|event| (event.at, event.place));
        let mut moments: Vec<_> = ended.chain(changed).collect();
        moments.sort_unstable();
        let (from, line) = moments.into_iter().find(|(at, _)| is_lost(*at))?;
        let gave_up = self.gave_up().filter(|event| event.at >= from);
        let threshold = 3 * self.history.election_timeout;
        let is_lasting = self.until.since(from) >= threshold && is_lost(from.plus(threshold));
        if !is_lasting && !gave_up.is_some_and(|event| is_lost(event.at)) {
            return None;
        }
        let voters = self.history.voters(from);
        let last_exit = exits.iter().rfind(|(_, process)| process.until < from);
        let never_ran = |voter: &&usize| {
            let processes = &self.history.processes[**voter];
            let first = processes.first().and_then(|process| process.from);
            first.is_some_and(|first| first > from)
        };
        let last = voters.iter().find(never_ran);
        let last = last.or(last_exit.map(|(member, _)| member))?;
        let mut lines: Vec<_> = exits
            .iter()
            .rev()
            .map(|(_, process)| process.line)
            .collect();
        if !lines.contains(&line) {
            lines.insert(0, line);
        }
        let missing = voters.iter().find(|voter| !self.history.has_log(**voter));
        let is_exact = self.unseen(from) == 0;
        let running = if is_exact { "have" } else { "most" };
        let cause = Finding::new(Kind::QuorumLost, from, lines)
            .sure(Certainty::proved_if(missing.is_none()))
            .missing(missing.copied())
            .about(*last)
            .value(running, Value::Count(self.running(from) as u64))
            .value("all", Value::Count(voters.len() as u64));
        Some(cause.value("needed", Value::Count(needed(from) as u64)))
    }

    fn process_ended(&self) -> Option<Finding> {
        // Without its own log, what the others report is examined later.
        let has_log = self.has_log();
        let end = self.gave_up().map_or(self.until, |event| event.at);
        let process = self
            .process()
            .filter(|process| has_log && process.until <= end)?;
        let kind = process.exit.kind()?;
        let lines =
            std::iter::once(process.line).chain(self.first_election.map(|event| event.place));
        let mut cause = self
            .finding(kind, process.until, lines.collect())
            .ended_before(process);
        if kind == Kind::Killed {
            cause = cause.again(self.history);
        }
        Some(cause.quote(self.history))
    }

    /// Members that refuse each other's certificates look cut off, or not running.
    fn certificates(&self, cause: &Finding) -> Option<Finding> {
        let is_apart = matches!(
            cause.kind,
            Kind::Network | Kind::Unheard | Kind::Unknown | Kind::QuorumLost
        );
        let from = cause.from;
        let refused = refused_certificate(self.history, from, self.until)?;
        let has_no_other =
            is_apart && (self.next.is_none() || refused.from >= self.until.plus(-10 * SECOND));
        has_no_other.then_some(Finding { from, ..refused })
    }

    fn unknown(&self) -> Finding {
        let from = match self.first_election {
            Some(event) => event.at.plus(-self.history.election_timeout),
            None => self.until.plus(-100 * MS),
        };
        let mut lines = places(&[self.first_election]);
        lines.extend(self.next.map(|next| next.line));
        let (kind, missing) = match self.has_log() {
            true => (Kind::Unknown, None),
            false => (Kind::Unheard, Some(self.leader())),
        };
        let cause = self.finding(kind, from, lines);
        cause.sure(Certainty::Likely).missing(missing)
    }
}
