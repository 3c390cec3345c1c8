//! Checks for the sentences about entries that are committed or applied.

use super::{ASSERTS_NOTHING, BLOCKED_HORIZON_MS, Checks, Judge, Prediction, is_leader, progress};
use crate::oracle::{EntryId, Name, voters};
use crate::sets::Values;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{Durability, HostStage};
use i18n::keys::*;
use raft_core::{Index, MessageType, Rule};

impl Judge<'_> {
    /// Returns whether the node in the argument `name` advances its commit index to `last`.
    fn commits(&self, name: &str) -> bool {
        let named = (self.id(name), self.number("last"));
        happened!(self, Log(LogEvent::Committed { node, to, .. }) if (*node, *to) == named)
            && self.state_confirms(self.node(name).log.committed == named.1)
    }

    /// Returns whether the own-term rule keeps a count of the copies of `entry` from committing it:
    /// a later leader has inherited the entry, or has made one of those copies.
    fn count_is_void(&self, entry: EntryId) -> bool {
        let oracle = self.oracle;
        self.rule_holds(Rule::OwnTermCommit)
            && oracle.history.nodes.iter().any(|(&id, node)| {
                let has_inherited =
                    node.leads() && node.term != entry.1 && oracle.has_entry(id, entry);
                has_inherited || oracle.has_persisted(id, entry) && oracle.has_late_copy(id, entry)
            })
    }

    /// Returns whether `have` counts the voters whose `Match` has reached `index`.
    pub(super) fn counts_acknowledgements(&self, index: Index) -> bool {
        let leader = self.node("leader");
        self.counts(&leader.config, |id| {
            progress(leader, id).is_some_and(|row| row.matched >= index)
        })
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_COMMITTED, TOLD_COMMITTED_JOINT, TOLD_OLDER], |j| {
        j.entry(|entry| j.counts(&j.node("leader").config, |id| j.oracle.has_persisted(id, entry)))
    }),
    (
        &[
            TOLD_COMMITTED,
            TOLD_COMMITTED_JOINT,
            TOLD_KNOWS,
            TOLD_KNOWS_ALL,
            TOLD_LEARNS,
            TOLD_SURVIVED,
        ],
        |j| {
            j.entry(|entry| j.oracle.is_committed(entry))
                && j.predict(Prediction::StaysCommitted(j.entries()))
        },
    ),
    (&[TOLD_COMMITTED_JOINT], |j| {
        let config = &j.node("leader").config;
        j.number("all_new") == config.voters.len() as u64
            && j.number("all_old") == config.voters_outgoing.len() as u64
    }),
    (&[TOLD_COMMITTED, TOLD_COMMITTED_JOINT, TOLD_KNOWS, TOLD_LEARNS], |j| {
        let is_range = j.text("value").starts_with("entries ");
        match j.ids("value")[..] {
            [first, last] if is_range => j.number("entry_count") == last - first + 1,
            _ => j.number("entry_count") == 1,
        }
    }),
    (&[TOLD_KNOWS, TOLD_LEARNS], |j| {
        let first = j.number("first").max(j.node("node").log.first);
        j.number("entry_count") == j.number("last") + 1 - first
    }),
    // `Judge::counts` checks the halves and their counts with the sentence that this one follows.
    (&[TOLD_JOINT_SHORT], |j| {
        let is_short = |have, half| j.number(have) < j.quorum_size(&j.ids(half));
        let short = match (is_short("have_new", "new_half"), is_short("have_old", "old_half")) {
            (true, true) => "both halves",
            (true, false) => "the new voters",
            (false, true) => "the old voters",
            (false, false) => return false,
        };
        j.rule_holds(Rule::JointQuorum) && j.text("short") == short
    }),
    (&[TOLD_COMMITTED, TOLD_COMMITTED_JOINT], |j| {
        j.entry(|entry| j.node("leader").log.committed < entry.0)
    }),
    (&[TOLD_COMMITTED_WHY], |j| j.predict(Prediction::InLaterLeaders(j.entries()))),
    (&[TOLD_JOINT_QUORUM], |j| {
        let config =
            &j.node(if j.optional_text("leader").is_some() { "leader" } else { "node" }).config;
        config.voters[..] == j.ids("voters") && config.voters_outgoing[..] == j.ids("old_voters")
    }),
    (&[TOLD_OLDER_WHY, TOLD_OLDER_UNCHECKED_WHY, TOLD_SURVIVED_WHY], |j| {
        j.entry(|entry| entry.1 == j.number("old")) && j.number("old") < j.node("leader").term
    }),
    (&[TOLD_OLDER_WHY], |j| {
        j.rule_holds(Rule::OwnTermCommit) && j.node("leader").term == j.number("term")
    }),
    (&[TOLD_OLDER_WHY], |j| {
        j.history("leader").leads()
            && j.entry(|entry| entry == (j.number("index"), j.number("old")))
    }),
    // These sentences tell the reader that only copies or acknowledgements are missing.
    (
        &[
            TOLD_COUNT_DISKS,
            TOLD_ON_DISK_LEADER,
            TOLD_CONFIRMED_WHY,
            TOLD_UNDER_WAY_WHY,
            TOLD_UNDER_WAY_ACKS,
        ],
        |j| {
            let holder = j.id(if j.optional_text("node").is_some() { "node" } else { "leader" });
            j.entry(|entry| j.oracle.has_entry(holder, entry) && !j.count_is_void(entry))
        },
    ),
    (&[TOLD_OLDER_ACKNOWLEDGED], |j| {
        let (leader, index) = (j.history("leader"), j.number("index"));
        let has_acknowledged = |id| id == j.id("leader") || leader.acknowledged_by(id) >= index;
        j.delivered("from", "leader", |m| !m.reject && m.index >= index)
            && j.counts(&leader.config, has_acknowledged)
            && j.oracle.is_quorum(&leader.config, has_acknowledged)
            && leader.commit < index
    }),
    (&[TOLD_OLD_ON_MAJORITY], |j| {
        let entry = (j.number("index"), j.number("old"));
        j.oracle.is_quorum(&j.node("leader").config, |id| j.oracle.has_persisted(id, entry))
            && !j.oracle.is_committed(entry)
    }),
    (&[TOLD_MAJORITY_OVERWRITTEN], |j| {
        let (node, entry) = (j.id("node"), (j.number("index"), j.number("own")));
        let mut removed = j.oracle.removed_from(node);
        let had_it = |id| id == node || j.oracle.has_persisted(id, entry);
        removed.any(|it| (it.index, it.term) == entry && it.durability == Durability::Stored)
            && j.oracle.is_quorum(j.oracle.config(), had_it)
    }),
    (&[TOLD_APPLIED_FOLLOWS], |j| {
        let node = j.node("node");
        let is_async = j.oracle.writes_asynchronously.get(&node.id) == Some(&true);
        node.log.applied == j.number("marker")
            && node.log.applied < node.log.machine
            && j.text("report") == if is_async { "MsgStorageApplyResp" } else { "Advance" }
    }),
    (&[TOLD_COMMIT_AWAITS_FSYNC], |j| {
        let leader = j.node("leader");
        let mut has_synced = false;
        let commits_first = |index| {
            j.oracle.happens_within(BLOCKED_HORIZON_MS, |_, events| {
                events.iter().any(|event| match *event {
                    Event::Node(NodeEvent::StageDone { node, stage, .. }) => {
                        has_synced |= (node, stage) == (leader.id, HostStage::WalSync);
                        false
                    }
                    Event::Log(LogEvent::Committed { node, to, .. }) => {
                        node == leader.id && to >= index && !has_synced
                    }
                    _ => false,
                })
            })
        };
        let mut entries = j.entries().into_iter();
        let unsynced = entries.rfind(|it| !j.oracle.has_persisted(leader.id, *it));
        unsynced.map(|it| it.0).map(commits_first) == Some(false)
    }),
    (&[TOLD_OLDER_UNCHECKED_WHY], |j| !j.rule_holds(Rule::OwnTermCommit)),
    (&[TOLD_KNOWS, TOLD_KNOWS_ALL, TOLD_SURVIVED_WHY], |j| {
        j.commits("leader") && is_leader(j.node("leader"))
    }),
    (&[TOLD_LEARNS, TOLD_COMMIT_INDEX], |j| j.commits("node")),
    (&[TOLD_KNOWS_ALL], |j| {
        j.state_confirms(j.before("leader").log.committed + 1 == j.number("first"))
    }),
    (&[TOLD_KNOWS_ALL_WHY], |j| {
        j.oracle.entry(j.id("leader"), (j.number("last"), j.node("leader").term)).is_some()
    }),
    (&[TOLD_KNOWS_WHY], |j| {
        let (leader, last) = (j.node("leader"), j.number("last"));
        let holders = voters(&leader.config, |id| {
            progress(leader, id).is_some_and(|row| row.matched >= last)
        });
        j.counts_acknowledgements(last) && holders.into_iter().eq(j.ids("holders"))
    }),
    (&[TOLD_SURVIVED], |j| {
        let author = |term| j.oracle.leaders.get(&term).map(|(id, _)| *id);
        j.entry(|entry| {
            j.oracle.has_entry(j.id("leader"), entry)
                && (author(entry.1) != Some(j.id("leader")) || !j.oracle.is_unmodified)
        })
    }),
    // The sentence names every write that the commit takes over from other leaders.
    (&[TOLD_SURVIVED], |j| {
        let (leader, named) = (j.node("leader"), j.optional_text("values"));
        let Values { named, others } = Values::parse(named.unwrap_or(j.text("value")));
        let named = Vec::from_iter(named.iter().map(|it| Name::parse(it).text.to_owned()));
        let indexes = j.history_before("leader").commit..=j.number("last");
        let entries = indexes.rev().filter_map(|index| j.oracle.entry_at(leader.id, index));
        let writes =
            entries.filter(|it| it.term < leader.term && !it.text.is_empty() && !it.conf_change);
        let is_foreign = |term| j.oracle.leaders.get(&term).is_some_and(|it| it.0 != leader.id);
        let inherited = writes.take_while(|it| is_foreign(it.term)).map(|it| it.text.to_string());
        !j.oracle.is_unmodified
            || j.state_confirms(Values { named, others }.are(&Vec::from_iter(inherited)))
    }),
    (&[TOLD_EARLIER_SURVIVED], |j| j.commits("leader")),
    (&[TOLD_SAFE_WITHOUT_LEADER], |j| {
        j.entry(|entry| {
            j.oracle.is_committed(entry)
                && j.oracle.nodes.iter().all(|it| it.log.committed < entry.0)
        }) && j.predict(Prediction::StaysCommitted(j.entries()))
    }),
    (&[TOLD_ON_MAJORITY, TOLD_CAN_BE_OVERWRITTEN, TOLD_LATE_COPIES], |j| {
        j.oracle.leader().is_none()
            && j.entry(|entry| {
                let has_it = |id| j.oracle.has_persisted(id, entry);
                j.counts(j.oracle.config(), has_it) && j.oracle.is_quorum(j.oracle.config(), has_it)
            })
    }),
    (&[TOLD_LATE_COPIES], |j| j.entry(|entry| j.oracle.nodes.iter().any(|it| it.term > entry.1))),
    (&[TOLD_CAN_BE_OVERWRITTEN], |j| {
        let rival = j.node("candidate").log;
        let denies = |id| {
            j.oracle.node(id).is_none_or(|it| {
                it.log.last_term > rival.last_term
                    || it.log.last_term == rival.last_term && it.log.last > rival.last
            })
        };
        j.entry(|entry| {
            !j.oracle.is_committed(entry) && !j.oracle.has_entry(j.id("candidate"), entry)
        }) && j.oracle.is_quorum(j.oracle.config(), |id| !denies(id))
    }),
    (&[TOLD_LEARNS_WHY], |j| {
        j.delivered("leader", "node", |m| m.commit == j.number("commit") && j.names_message(m.kind))
            && j.number("commit") >= j.number("last")
    }),
    (&[TOLD_APPLIES], |j| {
        let value = j.text("value");
        happened!(j, Log(LogEvent::Applied { node, index, text })
            if *node == j.id("node") && (j.entry(|entry| entry.0 == *index)
                || text.to_string() == Name::parse(value).text
                || value.ends_with(&format!("–{index}"))))
    }),
    (&[TOLD_APPLIES], |j| {
        let passed = (j.history_before("node").applied + 1, j.history("node").applied);
        !j.text("value").starts_with("entries ") || j.range("value") == passed
    }),
    (&[TOLD_HEARTBEAT_SPARES_CONFLICT], |j| {
        let (leader, commit, stale) = (j.history("from"), j.number("commit"), j.number("stale"));
        let entry = j.oracle.entry_at(j.id("node"), stale);
        j.delivered("from", "node", |m| (m.kind, m.commit) == (MessageType::MsgHeartbeat, commit))
            && leader.acknowledged_by(j.id("node")) == commit
            && (j.history("node").commit + 1..=leader.commit).contains(&stale)
            && entry.is_some_and(|it| !j.oracle.is_committed((stale, it.term)))
    }),
    (&[TOLD_COMMIT_CAPPED], |j| {
        j.commits("node")
            && j.delivered("leader", "node", |m| {
                let end = m.index + m.text.message().entries.len() as u64;
                m.kind == MessageType::MsgApp && end == j.number("last") && end < m.commit
            })
    }),
    (&[TOLD_HEARTBEAT_CAPPED], |j| j.history("leader").commit == j.number("committed")),
    (&[TOLD_HEARTBEAT_CAPPED, TOLD_HEARTBEAT_CAP], |j| {
        let (leader, commit) = (j.history("leader"), j.number("commit"));
        j.delivered("leader", "node", |m| (m.kind, m.commit) == (MessageType::MsgHeartbeat, commit))
            && leader.acknowledged_by(j.id("node")) == commit
            && leader.commit > commit
    }),
    (&[TOLD_APPLIES_COMMITTED, TOLD_APPLIES_WHY, TOLD_COMMITTED_NEXT], ASSERTS_NOTHING),
];
