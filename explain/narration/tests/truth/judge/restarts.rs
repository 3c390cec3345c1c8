//! Checks for the sentences about what a crash loses and what a restart restores.

use super::{ASSERTS_NOTHING, Checks, Judge, numbers_in};
use crate::oracle::voters;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use i18n::keys::*;
use raft_core::{ConfState, Index, RaftEvent, Term};

/// What a node reads from its disk, according to the events of its start.
struct Disk {
    term: Term,
    commit: Index,
    snapshot: Index,
}

impl Judge<'_> {
    /// Returns whether what `node` has just read from its disk satisfies `test`. A node that is
    /// down is restarted in a copy of the simulator.
    fn disk(&self, test: impl Fn(Disk) -> bool) -> bool {
        let id = self.id("node");
        let events = if self.history("node").is_down {
            let restart = Input::Node(id, NodeInput::Restart);
            self.oracle.lab.clone().apply(&restart)
        } else {
            self.oracle.events.clone()
        };
        events.iter().any(|event| match *event {
            Event::Node(NodeEvent::Raft {
                node,
                event: RaftEvent::NewRaft { term, commit, applied: snapshot, .. },
            }) if node == id => test(Disk { term, commit, snapshot }),
            _ => false,
        })
    }

    /// Returns whether an argument such as "the voters n1, n2 and the learner n3" is `config`.
    fn names_config(&self, name: &str, config: &ConfState) -> bool {
        let group = |label: &str| {
            let mut parts = self.text(name).split("the ");
            parts.find(|part| part.starts_with(label)).map_or(Vec::new(), numbers_in)
        };
        group("voter") == config.voters[..]
            && group("old voter") == config.voters_outgoing[..]
            && group("learner") == config.learners[..]
    }

    /// Returns whether the crash of `node` has cost it something that needs an fsync.
    fn loses_more_than_commit_index(&self) -> bool {
        self.oracle.removed_from(self.id("node")).next().is_some()
            || !self.keeps_term_and_vote()
            || self.node("node").host.wal_torn
            || self.node("node").log.last < self.before("node").log.last
    }

    /// Returns whether the commit index and configuration of `node` at its crash satisfy `test`.
    fn at_crash(&self, test: impl Fn(Index, &ConfState) -> bool) -> bool {
        let state = self.history("node").at_crash.as_ref();
        state.is_some_and(|(commit, config)| test(*commit, config))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_DISK_GONE], |j| *j.oracle.input() == Input::Node(j.id("node"), NodeInput::LoseDisk)),
    (&[TOLD_STILL_ON_QUORUM], |j| {
        let holders = j.ids("holders");
        let mut committed = j.oracle.committed.iter().rev().take(1);
        j.oracle.is_quorum(j.oracle.config(), |id| holders.contains(&id))
            && committed.all(|(index, _)| {
                let holds = |id: &u64| j.oracle.last_index(*id) >= *index;
                *index > j.oracle.lab.committed().unwrap_or(0) || holders.iter().all(holds)
            })
    }),
    (&[TOLD_CRASH_KEPT_TERM], |j| {
        j.keeps_term_and_vote() && j.oracle.last_index(j.id("node")) == 0
    }),
    (&[TOLD_RESTART_SNAPSHOT], |j| {
        j.number("snapshot") > 0 && j.disk(|disk| disk.snapshot == j.number("snapshot"))
    }),
    (&[TOLD_BOOTSTRAPS, TOLD_BOOTSTRAPS_WHY, TOLD_BOOTSTRAPS_AGAIN], |j| {
        j.disk(|disk| disk.term == 0) && j.history("node").commit > 0
    }),
    (&[TOLD_BOOTSTRAPS_WHY], |j| {
        let members = j.node("node").config.voters.len() as Index;
        [j.history("node").commit, members] == [j.number("last"); 2]
    }),
    (&[TOLD_NOT_STARTED], |j| !j.node("node").up && j.history("node").at_crash.is_none()),
    (&[TOLD_BOOTSTRAPS_AGAIN], |j| j.at_crash(|_, _| true)),
    (&[TOLD_STARTS_EMPTY], |j| j.disk(|disk| disk.snapshot == 0)),
    (&[TOLD_RESTART_WITHOUT_LOG], |j| {
        j.disk(|disk| j.oracle.entry_at(j.id("node"), disk.snapshot + 1).is_none())
    }),
    (&[TOLD_COMMIT_FORGOTTEN, TOLD_COMMIT_NOT_SYNCED], |j| {
        let (old, commit) = (j.number("old_commit"), j.number("commit"));
        commit < old && j.at_crash(|was, _| was == old) && j.disk(|disk| disk.commit == commit)
    }),
    (&[TOLD_COMMIT_NEEDS_NO_SYNC], |j| !j.loses_more_than_commit_index()),
    (&[TOLD_CRASH_BEFORE_SYNC], |j| j.loses_more_than_commit_index()),
    (&[TOLD_ENTRIES_BACK], |j| {
        let (node, (first, last)) = (j.id("node"), j.range("revived"));
        let is_back = |index| {
            let entry = j.oracle.entry_at(node, index);
            entry.is_some_and(|it| j.oracle.discarded.contains(&(node, (index, it.term))))
        };
        last == j.oracle.last_index(node) && (first..=last).all(is_back)
    }),
    (&[TOLD_READS_COMMIT], |j| j.disk(|disk| disk.commit == j.number("commit"))),
    (&[TOLD_READS_TERM, TOLD_ROLE_NOT_STORED, TOLD_TERM_NOT_SYNCED], |j| {
        j.disk(|disk| disk.term == j.number("term"))
    }),
    (&[TOLD_TERM_NOT_SYNCED], |j| {
        happened!(j, Machine(MachineEvent::Crashed { was, .. })
            if was.term == j.number("old") && was.term > j.number("term"))
    }),
    (&[TOLD_READS_ENTRY], |j| {
        let entry = (j.number("index"), j.number("theirs"));
        j.oracle.has_persisted(j.id("node"), entry) && j.disk(|disk| disk.snapshot < entry.0)
    }),
    (&[TOLD_STATE_IN_MEMORY], |j| j.history("node").is_down),
    (&[TOLD_PROGRESS_IN_MEMORY], |j| !j.history("node").leads()),
    (&[TOLD_RESTART_CONFIG], |j| {
        j.text("config") != j.text("old_config")
            && j.names_config("config", &j.history("node").config)
            && j.at_crash(|_, config| j.names_config("old_config", config))
    }),
    (&[TOLD_MEMBERS_IN_LOG], |j| {
        let node = j.history("node");
        let first = j.oracle.lab.cluster().and_then(|it| it.entry(j.id("node"), 1));
        node.config == ConfState::default()
            && node.applied == 0
            && first.is_some_and(|it| matches!(it.conf_change(), Ok(Some(_))))
    }),
    (&[TOLD_WAL_WITHOUT_MEMBERS], |j| {
        voters(&j.history("node").config, |_| true).is_empty()
            && j.oracle.last_index(j.id("node")) == 0
    }),
    (&[TOLD_VOTER_AGAIN], |j| {
        let votes_in = |config: &ConfState| !voters(config, |id| id == j.id("node")).is_empty();
        votes_in(&j.history("node").config) && j.at_crash(|_, config| !votes_in(config))
    }),
    (
        &[
            TOLD_CONFIG_AND,
            TOLD_CONFIG_EMPTY,
            TOLD_CONFIG_LEARNERS,
            TOLD_CONFIG_OLD_VOTERS,
            TOLD_CONFIG_VOTERS,
            TOLD_RESTART_CONFIG_WHY,
        ],
        ASSERTS_NOTHING,
    ),
];
