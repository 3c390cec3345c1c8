//! Checks for the sentences about membership changes that take effect.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use crate::oracle::voters;
use cluster::event::LogEvent;
use i18n::keys::*;
use raft_core::{ConfState, RaftEvent};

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
    (&[TOLD_CHANGE_APPLIED, TOLD_CHANGE_APPLIED_AT], |j| {
        let entry = j.oracle.entry_at(j.id("node"), j.number("index"));
        j.new_config(|_| true) && entry.is_none_or(|entry| entry.conf_change)
    }),
    (&[TOLD_APPLIES_FOUNDERS], |j| {
        let entry = j.oracle.entry_at(j.id("node"), j.number("index"));
        j.new_config(|_| true) && entry.is_none_or(|it| it.conf_change && it.term == 1)
    }),
    (&[TOLD_VOTERS, TOLD_JOINT], |j| {
        j.new_config(|config| j.lists_voters("voters", "needed", &config.voters))
    }),
    (&[TOLD_VOTERS], |j| {
        j.new_config(|config| config.voters_outgoing.is_empty())
            || !j.rule_holds(raft_core::Rule::JointQuorum)
    }),
    (&[TOLD_JOINT], |j| {
        j.new_config(|config| j.lists_voters("old_voters", "needed_old", &config.voters_outgoing))
    }),
    (&[TOLD_LEARNERS], |j| j.new_config(|config| config.learners[..] == j.ids("learners"))),
    (&[TOLD_CHANGE_KEEPS_LEADER], |j| {
        is_leader(j.node("node"))
            && j.new_config(|config| voters(config, |id| id == j.id("node")).is_empty())
            && j.oracle.lab.config().is_some_and(|config| !config.step_down_on_removal)
    }),
    (&[TOLD_AUTO_LEAVE], |j| j.appended(|entry| entry.conf_change)),
    (&[TOLD_AUTO_LEAVE, TOLD_AUTO_LEAVE_WHY, TOLD_AUTO_LEAVE_FAILED], |j| {
        let config = &j.node("node").config;
        j.state_confirms(config.auto_leave && !config.voters_outgoing.is_empty())
    }),
    (&[TOLD_AUTO_LEAVE_FAILED], |j| logged!(j, RaftEvent::AutoLeaveFailed { .. })),
    (&[TOLD_AUTO_LEAVE_TRANSFER], |j| j.before("node").lead_transferee == j.id("peer")),
    (&[TOLD_VOTERS_WHY, TOLD_JOINT_WHY], ASSERTS_NOTHING),
];
