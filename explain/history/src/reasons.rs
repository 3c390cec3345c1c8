//! Words the recorded reasons. That for a fate is worded from the step that is shown, because a
//! write can still spread after its verdict.

use super::View;
use super::operation::{
    Effect, Fate, Loss, Milestone, Operation, OperationId, Revocation, Whereabouts,
};
use super::repairs::{CatchUp, Discard};
use cluster::kv::WINDOW;
use cluster::view::RequestOutcome;
use i18n::keys::{self, Key};
use i18n::rich_text::RichText;
use raft_core::{ConfChangeRefusal, EntryId, Index, NodeId};
use sentences::arg::Arg;
use sentences::speaker::Speaker;
use sentences::typed_args;
use status::{DropCause, StepDown};
use std::collections::BTreeSet;

impl View<'_> {
    /// Returns the reasons for the fate of some writes that [share them](Self::share_reason), most
    /// important first. They refer to the writes as "it" or "they".
    pub(super) fn reasons(&self, ids: &[OperationId]) -> Vec<RichText> {
        let (count, first) = (ids.len(), &self.history.operations[ids[0]]);
        let sentences = match self.fate(ids[0]) {
            Some(Fate::Never(Loss::Superseded { entry, by })) => {
                vec![self.spread(ids), self.rival(count, *entry, *by)]
            }
            Some(Fate::Never(loss)) => vec![self.last_copy(count, *loss)],
            Some(Fate::Revoked(cause)) => vec![self.revocation(count, *cause), self.promise(ids)],
            Some(Fate::Undecided(place)) => vec![self.whereabouts(count, *place)],
            Some(Fate::Committed { entries, .. }) if count == 1 => {
                vec![self.copies(first, entries), self.effect(first)]
            }
            _ => Vec::new(),
        };
        sentences.into_iter().flatten().collect()
    }

    /// Returns whether the reasons of a write also hold for the `next` one.
    pub(super) fn share_reason(&self, id: OperationId, next: OperationId) -> bool {
        use Fate::Undecided;
        match (self.fate(id), self.fate(next)) {
            (Some(Undecided(Whereabouts::Log(own))), Some(Undecided(Whereabouts::Log(other)))) => {
                self.holders(*own) == self.holders(*other)
            }
            (Some(own), Some(other)) => own.is_like(other),
            _ => false,
        }
    }

    /// Says how far some doomed writes have come.
    fn spread(&self, ids: &[OperationId]) -> Option<RichText> {
        let (count, now) = (ids.len(), self.position);
        let writes = || ids.iter().map(|id| &self.history.operations[*id]);
        if writes().all(|it| it.milestones_until(now).any(|it| *it == Milestone::LateQuorum)) {
            return self.speaker.say(keys::FATE_ON_MAJORITY, typed_args![count]);
        }
        if let Some(node) = writes().next()?.held_back_by(now)
            && writes().all(|it| it.held_back_by(now) == Some(node))
        {
            return self.speaker.say(keys::FATE_HELD_BACK, typed_args![count, node]);
        }
        let nodes = Vec::from_iter(BTreeSet::from_iter(writes().flat_map(|it| it.holders(now))));
        self.speaker.say(keys::FATE_HOLDERS, typed_args![count, nodes])
    }

    /// Names the committed entry that rules out `entry`. At first, that was the one at `by`.
    fn rival(&self, count: usize, entry: EntryId, by: Index) -> Option<RichText> {
        let committed = self.speaker.step.lab.committed().unwrap_or(0).max(by);
        if committed < entry.index {
            return self.speaker.say(keys::FATE_OUTDATED, typed_args![index = by]);
        }
        self.speaker.say(keys::FATE_REPLACED, typed_args![count, index = entry.index])
    }

    fn last_copy(&self, count: usize, loss: Loss) -> Option<RichText> {
        let (key, node) = match loss {
            Loss::Crash(node) => (keys::FATE_CRASH, node),
            Loss::DiskLost(node) => (keys::FATE_DISK_LOST, node),
            Loss::Dropped(node, cause) => (drop_sentence(cause), node),
            Loss::NotAccepted(node) => (keys::FATE_NOT_ACCEPTED, node),
            Loss::NodeDown(node) => (keys::FATE_NODE_DOWN, node),
            Loss::Cancelled(node) => (keys::FATE_CANCELLED, node),
            Loss::ForwardingLost { from, to } => {
                return self.speaker.say(keys::FATE_FORWARDING_LOST, typed_args![count, from, to]);
            }
            Loss::MessageLost => (keys::FATE_MESSAGE_LOST, 0),
            Loss::Overwritten | Loss::Superseded { .. } => (keys::FATE_OVERWRITTEN, 0),
        };
        self.speaker.say(key, typed_args![count, node])
    }

    fn revocation(&self, count: usize, cause: Revocation) -> Option<RichText> {
        match cause {
            Revocation::Replaced(index) => {
                self.speaker.say(keys::FATE_REVOKED, typed_args![count, index])
            }
            Revocation::DiskLost(_) | Revocation::Vanished => None,
        }
    }

    /// Says that the clients of some writes have received a response, if all of them have.
    fn promise(&self, ids: &[OperationId]) -> Option<RichText> {
        let cluster = self.speaker.step.lab.cluster()?;
        let is_answered = |id: &OperationId| {
            let request = self.history.operations[*id].request.and_then(|it| cluster.request(it));
            let ending = request.and_then(|it| it.ending.as_ref());
            ending.is_some_and(|it| matches!(it.outcome, RequestOutcome::Answered { .. }))
        };
        if !ids.iter().all(is_answered) {
            return None;
        }
        self.speaker.say(keys::FATE_ACKNOWLEDGED, typed_args![count = ids.len()])
    }

    fn whereabouts(&self, count: usize, place: Whereabouts) -> Option<RichText> {
        match place {
            Whereabouts::Log(entry) => {
                let nodes = self.holders(entry);
                let value = Arg::entry_at(&self.speaker.step, *nodes.first()?, entry.index);
                self.speaker.say(keys::FATE_IN_LOGS, typed_args![count, nodes, value])
            }
            Whereabouts::Transit => self.speaker.say(keys::FATE_IN_TRANSIT, typed_args![count]),
            Whereabouts::Blocked(node) => {
                self.speaker.say(keys::FATE_BLOCKED, typed_args![count, node])
            }
            Whereabouts::Retry => self.speaker.say(keys::FATE_RETRY, &[]),
        }
    }

    /// Says which of several copies of a write count, given the `committed` ones.
    fn copies(&self, write: &Operation, committed: &[EntryId]) -> Option<RichText> {
        match *committed {
            [entry] => self.committed_copy(write, entry),
            _ if write.request.is_some() => self.speaker.say(keys::FATE_SKIPPED, &[]),
            _ => self.speaker.say(keys::FATE_REPEATED, &[]),
        }
    }

    /// Names the committed `entry` of a write, if it has had others.
    pub(super) fn committed_copy(&self, write: &Operation, entry: EntryId) -> Option<RichText> {
        if !write.has_several_copies(self.position) {
            return None;
        }
        let EntryId { index, term } = entry;
        self.speaker.say(keys::FATE_COMMITTED_COPY, typed_args![index, term])
    }

    /// Says which copy a follower has discarded, for the first write that has another one.
    pub(super) fn discarded_copy(&self, discard: &Discard) -> Vec<RichText> {
        let copies_of = |id: OperationId| discard.writes.iter().filter(move |(own, _)| *own == id);
        let has_others = |id: OperationId| {
            self.history.operations[id].entries(self.position).count() > copies_of(id).count()
        };
        let Some(&(id, entry)) = discard.writes.iter().find(|(id, _)| has_others(*id)) else {
            return Vec::new();
        };
        let count = copies_of(id).filter(|(_, it)| it.term == entry.term).count();
        let args = typed_args![values = self.names(&[id]), count, term = entry.term];
        let committed = match self.fate(id) {
            Some(Fate::Committed { entries, .. }) => {
                self.committed_copy(&self.history.operations[id], entries[0])
            }
            _ => None,
        };
        self.speaker.say(keys::FATE_DISCARDED_COPY, args).into_iter().chain(committed).collect()
    }

    pub(super) fn effect(&self, write: &Operation) -> Option<RichText> {
        match write.effect(self.position)? {
            Effect::Swapped => None,
            Effect::NotSwapped(found) => {
                let reply = Arg::Quoted(found.clone());
                self.speaker.say(keys::FATE_NOT_SWAPPED, typed_args![reply])
            }
            Effect::OutsideWindow => {
                self.speaker.say(keys::FATE_OUTSIDE_WINDOW, typed_args![limit = WINDOW])
            }
        }
    }

    fn holders(&self, entry: EntryId) -> Vec<NodeId> {
        let step = &self.speaker.step;
        step.node_ids_where(&|node| step.term_at(node.id, entry.index) == Some(entry.term))
    }
}

fn drop_sentence(cause: Option<DropCause>) -> Key {
    use ConfChangeRefusal::{MustLeaveJointFirst, NotInJoint};
    match cause {
        Some(DropCause::Leaderless) => keys::FATE_DROPPED_LEADERLESS,
        Some(DropCause::Transfer(_)) => keys::FATE_DROPPED_TRANSFER,
        Some(DropCause::Quota) => keys::FATE_DROPPED_QUOTA,
        Some(DropCause::NotForwarding) => keys::FATE_DROPPED_NOT_FORWARDING,
        Some(DropCause::Removed) => keys::FATE_DROPPED_REMOVED,
        Some(DropCause::ChangeIgnored(MustLeaveJointFirst)) => keys::FATE_STILL_JOINT,
        Some(DropCause::ChangeIgnored(NotInJoint)) => keys::FATE_NOT_JOINT,
        Some(DropCause::ChangeIgnored(_)) => keys::FATE_CHANGE_PENDING,
        None => keys::FATE_DROPPED,
    }
}

/// Says why the follower of a repair has first rejected an append.
pub(super) fn why_rejected(speaker: &Speaker, repair: &CatchUp) -> Option<RichText> {
    let rejection = repair.rejection.as_deref()?;
    let (own, theirs) = rejection.terms.unwrap_or_default();
    let args = typed_args![node = repair.follower, index = rejection.index, own, theirs];
    speaker.say(repair.reason()?, args)
}

pub(super) fn why_stepped_down(speaker: &Speaker, cause: Option<StepDown>) -> Option<RichText> {
    match cause? {
        StepDown::NoQuorum => speaker.say(keys::CAUSE_CHECK_QUORUM, &[]),
        StepDown::LaterTerm { from, term } => {
            speaker.say(keys::CAUSE_LATER_TERM, typed_args![node = from, term])
        }
        StepDown::NotVoter => speaker.say(keys::CAUSE_NOT_VOTER, &[]),
    }
}
