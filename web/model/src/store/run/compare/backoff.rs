//! Chooses the backoff that the Backoff diagram shows.
#[cfg(test)]
mod tests;

use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use narration::Matter;
use raft_core::NodeId;
use std::rc::Rc;
use what_if::strategies::{BackoffComparison, DirectRepair, Search};

impl RunState {
    /// Returns the latest backoff, or else the next, of a follower in `focus`. Without one, it
    /// prefers the follower that the narration is about. If `must_have_ended`, it returns no
    /// backoff that would reveal later steps.
    pub(in crate::store) fn backoff(
        &self,
        focus: &[NodeId],
        must_have_ended: bool,
        depth: Depth,
    ) -> Option<Rc<BackoffComparison>> {
        let of = |followers: &[NodeId]| self.backoff_of(followers, must_have_ended);
        let focused = self.followers_among(focus);
        if !focused.is_empty() {
            return of(&focused);
        }
        let narrated = self.narrated_follower(depth).and_then(|follower| of(&[follower]));
        narrated.or_else(|| of(&self.all_nodes()))
    }

    /// Returns the latest repair of a follower in `focus`, or else of any, if it has needed no
    /// rejection.
    pub(crate) fn direct_repair(&self, focus: &[NodeId]) -> Option<DirectRepair> {
        let focused = self.followers_among(focus);
        let followers = if focused.is_empty() { self.all_nodes() } else { focused };
        DirectRepair::latest(&self.timeline, &followers)
    }

    fn all_nodes(&self) -> Vec<NodeId> {
        self.lab().node_summaries().iter().map(|node| node.id).collect()
    }

    /// Returns `nodes` without the leader.
    pub(crate) fn followers_among(&self, nodes: &[NodeId]) -> Vec<NodeId> {
        let leader = status::leader(&self.lab().node_summaries()).map(|node| node.id);
        nodes.iter().copied().filter(|node| Some(*node) != leader).collect()
    }

    /// Returns the follower whose log repair *Cause a rejection* or the current step is about.
    pub(in crate::store) fn narrated_follower(&self, depth: Depth) -> Option<NodeId> {
        if let Some(caused) = self.caused_rejection() {
            return Some(caused.follower);
        }
        let scope = self.timeline.journal().repair_scope(self.position())?;
        let Matter::Log(follower) = self.describe_step(depth).subject.matter else {
            return None;
        };
        scope.followers.iter().any(|it| it.follower == follower).then_some(follower)
    }

    fn backoff_of(
        &self,
        followers: &[NodeId],
        must_have_ended: bool,
    ) -> Option<Rc<BackoffComparison>> {
        let find =
            |search| self.readers.backoffs.borrow_mut().find(&self.timeline, search, followers);
        if must_have_ended {
            return find(Search::Finished);
        }
        match find(Search::Latest) {
            Some(latest) if latest.position >= self.repair_start(followers) => Some(latest),
            earlier => find(Search::Upcoming).or(earlier),
        }
    }

    /// Returns the position since which the log of one of `followers` is being repaired, or 0. The
    /// backoff of that repair counts as the latest as soon as its first probe is sent.
    fn repair_start(&self, followers: &[NodeId]) -> usize {
        if let Some(caused) = self.caused_rejection().filter(|it| followers.contains(&it.follower))
        {
            return *caused.positions.start();
        }
        let scope = self.timeline.journal().repair_scope(self.position());
        let scope =
            scope.filter(|it| it.followers.iter().any(|it| followers.contains(&it.follower)));
        scope.map_or(0, |it| it.start())
    }
}
