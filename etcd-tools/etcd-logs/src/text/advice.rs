//! Chooses the advice that depends on the state of the cluster when the logs end.
use super::destructive_advice;
use crate::analysis::Analysis;
use crate::event::EventKind;
use crate::finding::{Certainty, Finding, FindingKind};
use crate::placeholder::Placeholder;
use bilingual::Localized;
use catalogues::logs::follow_up_advice;

fn template(advice: &'static destructive_advice::Advice) -> Localized {
    Localized::from_fn(|language| (**advice).get(language).as_str())
}

impl Analysis {
    /// Returns the advice that replaces a finding's default advice, if the logs show that the
    /// problem is over or that the precondition of a destructive repair holds.
    pub(super) fn specific_advice(&self, finding: &Finding) -> Option<Localized> {
        use FindingKind::{DamagedLog, QuorumLost, Removed, SpaceExceeded, WrongCluster};
        let is_healthy = || self.has_healthy_majority(finding);
        let is_certain = finding.sure == Certainty::Proved && !finding.has_caveats();
        Some(match finding.kind {
            DamagedLog | WrongCluster | Removed if self.has_member_returned(finding) => {
                follow_up_advice::MEMBER_RETURNED
            }
            DamagedLog if is_healthy() => template(&destructive_advice::REPLACE_DAMAGED),
            DamagedLog if is_certain && self.is_only_voter(finding) => {
                template(&destructive_advice::RESTORE_ONLY_MEMBER)
            }
            WrongCluster if is_healthy() => template(&destructive_advice::REPLACE_FOREIGN),
            Removed if is_healthy() => template(&destructive_advice::ADD_AGAIN),
            SpaceExceeded if is_healthy() => template(&destructive_advice::COMPACT),
            QuorumLost if finding.until.is_some() => follow_up_advice::QUORUM_RETURNED,
            QuorumLost if is_certain && self.is_quorum_known_down(finding) => {
                template(&destructive_advice::REBUILD_CLUSTER)
            }
            _ => return None,
        })
    }

    /// Returns whether the affected member had a leader after its last failure. A member that was
    /// added again has a new id, so members are compared by name.
    fn has_member_returned(&self, finding: &Finding) -> bool {
        let Some(name) = finding.member.map(|member| self.members[member].label()) else {
            return false;
        };
        let is_affected = |member: usize| self.members[member].label() == name;
        let last_failure = self.events.iter().rfind(|event| {
            let is_failure = matches!(
                event.kind,
                EventKind::ProcessFailed(_)
                    | EventKind::Removed
                    | EventKind::ClusterMismatch { .. }
            );
            is_failure && event.member.is_some_and(is_affected)
        });
        let since = last_failure.map_or(finding.from, |event| event.at.max(finding.from));
        self.spans.iter().any(|span| {
            // A removed id never returns, although it can follow a leader until it learns that.
            let is_removed =
                finding.kind == FindingKind::Removed && Some(span.member) == finding.member;
            span.from > since
                && span.leader.is_some()
                && !is_removed
                && !self.members[span.member].foreign
                && is_affected(span.member)
        })
    }

    /// Returns whether the affected member is the only member in the logs, was the leader, and is
    /// the only voter in the last configuration.
    fn is_only_voter(&self, finding: &Finding) -> bool {
        let (Some(member), [only]) = (finding.member, &self.members[..]) else {
            return false;
        };
        // A starting member logs the configurations of its WAL one by one, beginning with a single
        // voter, so only its election shows that the configuration was complete.
        let was_leader = self.leaders.last().is_some_and(|last| last.leader == member);
        let last_voters = self.events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Voters(ids) if !ids.is_empty() => Some(&**ids),
            _ => None,
        });
        was_leader && last_voters == Some(&[only.id])
    }

    /// Returns whether too many voters are known to be down, rather than merely unreachable, and no
    /// leader was elected afterwards. Unreachable voters might have a leader of their own.
    fn is_quorum_known_down(&self, finding: &Finding) -> bool {
        let is_later_or_current = |from, until: Option<_>| from > finding.from || until.is_none();
        finding.value(Placeholder::Running).is_some()
            && !self.leaders.iter().any(|leader| is_later_or_current(leader.from, leader.until))
    }
}
