//! Checks for the sentences about membership changes that take effect.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use crate::oracle::voters;
use cluster::event::LogEvent;
use raft_core::{ConfState, RaftEvent};
use story::Sentence as S;

impl Judge<'_> {
    /// Returns whether the change at `index` gave `node` a configuration that satisfies `test`.
    fn new_config(&self, test: impl Fn(&ConfState) -> bool) -> bool {
        let named = (self.id("node"), self.number("index"));
        happened!(self, Log(LogEvent::ConfChanged { node, index, config })
            if (*node, *index) == named && test(config))
    }

    /// Returns whether the arguments list `expected` and give its quorum size.
    fn lists_voters(&self, list: &str, needed: &str, expected: &[u64]) -> bool {
        self.ids(list) == expected && self.number(needed) == self.quorum_size(expected)
    }
}

pub(super) const CHECKS: Checks = &[
    (&[S::ChangeApplied, S::ChangeAppliedAt], |j| {
        let entry = j.oracle.entry_at(j.id("node"), j.number("index"));
        j.new_config(|_| true) && entry.is_none_or(|entry| entry.conf_change)
    }),
    (&[S::Voters, S::Joint], |j| {
        j.new_config(|config| j.lists_voters("voters", "needed", &config.voters))
    }),
    (&[S::Voters], |j| {
        j.new_config(|config| config.voters_outgoing.is_empty())
            || !j.rule_holds(raft_core::Rule::JointQuorum)
    }),
    (&[S::Joint], |j| {
        j.new_config(|config| j.lists_voters("old_voters", "needed_old", &config.voters_outgoing))
    }),
    (&[S::Learners], |j| {
        j.new_config(|config| config.learners[..] == j.ids("learners"))
    }),
    (&[S::ChangeKeepsLeader], |j| {
        is_leader(j.node("node"))
            && j.new_config(|config| voters(config, |id| id == j.id("node")).is_empty())
            && j.oracle
                .lab
                .config()
                .is_some_and(|config| !config.step_down_on_removal)
    }),
    (&[S::AutoLeave], |j| j.appended(|entry| entry.conf_change)),
    (&[S::AutoLeave, S::AutoLeaveWhy, S::AutoLeaveFailed], |j| {
        let config = &j.node("node").config;
        j.state_confirms(config.auto_leave && !config.voters_outgoing.is_empty())
    }),
    (&[S::AutoLeaveFailed], |j| {
        logged!(j, RaftEvent::AutoLeaveFailed { .. })
    }),
    (&[S::AutoLeaveTransfer], |j| {
        j.before("node").lead_transferee == j.id("peer")
    }),
    (&[S::VotersWhy, S::JointWhy], ASSERTS_NOTHING),
];
