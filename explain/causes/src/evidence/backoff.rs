//! The parts of one backoff. The diagram and its explanation give them the same letters.
use super::{Evidence, Repair};
use i18n::keys::{self, Key};
use narration::format::Depth;
use narration::rich_text::{join_sentences, plain};
use raft_core::{Index, NodeId, ProbeStrategy, ProgressState};
use sentences::arg::Arg;
use sentences::speaker::Speaker;
use sentences::typed_args;
use status::BackoffCase;
use timeline::journal::{Backoff, Rejection};

/// In the order of their causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackoffPart {
    /// The follower's consistency check fails.
    Check,
    Hint,
    /// The leader skips entries of its own log.
    Search,
    /// `MaybeDecrTo` moves `Next`.
    Next,
    /// A snapshot moves `Next` again.
    Snapshot,
}

/// The latest rejection of a repair, together with the leader's reaction to it.
#[derive(Clone, Copy)]
pub struct HandledRejection<'a> {
    pub follower: NodeId,
    pub rejection: &'a Rejection,
    pub backoff: &'a Backoff,
}

impl Evidence {
    /// Returns the backoff in the step at `position`, if the evidence has no other repair.
    pub fn rejection_handled_at(&self, position: usize) -> Option<HandledRejection<'_>> {
        match &self.repairs[..] {
            [only] if only.backed_off_at == Some(position) => only.handled_rejection(),
            _ => None,
        }
    }
}

impl Repair {
    /// Returns the backoff from the latest rejection, until the follower responds to the retry.
    pub fn handled_rejection(&self) -> Option<HandledRejection<'_>> {
        let (rejection, backoff) = (self.last(), self.backoffs.last()?);
        let is_its_reaction = (backoff.rejected, backoff.hint) == (rejection.index, rejection.hint);
        // While a snapshot is pending, no retry follows.
        let has_effect =
            backoff.next_after < backoff.next_before && backoff.state != ProgressState::Snapshot;
        let handled = HandledRejection { follower: self.follower, rejection, backoff };
        (is_its_reaction && has_effect && self.matched.is_none()).then_some(handled)
    }

    /// Returns the entries that the follower has skipped to find its latest hint.
    pub fn skipped_by_follower(&self) -> Option<(Index, Index)> {
        skipped_by_follower(self.last())
    }
}

fn skipped_by_follower(rejection: &Rejection) -> Option<(Index, Index)> {
    let start = rejection.log_end.unwrap_or(rejection.index);
    let has_searched = rejection.strategy == Some(ProbeStrategy::TermHint);
    (has_searched && rejection.hint.index < start).then_some((rejection.hint.index + 1, start))
}

impl HandledRejection<'_> {
    /// Returns the parts that have happened, each with its letter.
    pub fn parts(self) -> Vec<(char, BackoffPart)> {
        let all = [
            (BackoffPart::Check, true),
            (BackoffPart::Hint, self.uses_hint()),
            (BackoffPart::Search, self.skipped_by_leader().is_some()),
            (BackoffPart::Next, true),
            (BackoffPart::Snapshot, self.backoff.next_after_snapshot.is_some()),
        ];
        let parts = all.into_iter().filter(|(_, has_happened)| *has_happened);
        ('A'..).zip(parts.map(|(part, _)| part)).collect()
    }

    pub fn uses_hint(self) -> bool {
        self.backoff.state == ProgressState::Probe
            && self.backoff.strategy != ProbeStrategy::Decrement
    }

    pub fn skipped_by_leader(self) -> Option<(Index, Index)> {
        let Backoff { hint, search, .. } = *self.backoff;
        (self.uses_hint() && search < hint.index).then_some((search + 1, hint.index))
    }

    /// Returns the sentence of each part, with its letter.
    pub fn explanation(self, speaker: &Speaker) -> Vec<(char, String)> {
        let (rejection, backoff) = (self.rejection, self.backoff);
        let (own, theirs) = rejection.terms.unwrap_or_default();
        let [match_name, next_name] = speaker.step.progress_names();
        let explain = |(letter, part)| {
            let skipped = if part == BackoffPart::Hint {
                skipped_by_follower(rejection)
            } else {
                self.skipped_by_leader()
            };
            let (first, last) = skipped.unwrap_or_default();
            let args = typed_args![
                node = self.follower,
                leader = rejection.leader,
                index = rejection.index,
                own,
                theirs,
                match_name,
                next_name,
                hint = backoff.hint.index,
                hint_term = backoff.hint.term,
                search = backoff.search,
                entries = Arg::Indexes(first, last),
                count = last + 1 - first,
                before = backoff.next_before,
                next = backoff.next_after,
                previous = backoff.next_after - 1,
                after = backoff.next_after_snapshot.unwrap_or(0)
            ];
            let skips = self.uses_hint() && backoff.next_after + 1 < backoff.next_before;
            let mut sentences = vec![speaker.say(self.sentence(part), args)?];
            if part == BackoffPart::Next && skips && speaker.step.depth == Depth::Paper {
                sentences.extend(speaker.say(keys::TOLD_PAPER_BY_ONE, args));
            }
            Some((letter, plain(&join_sentences(speaker.locale, sentences.into_iter()))))
        };
        self.parts().into_iter().filter_map(explain).collect()
    }

    fn sentence(self, part: BackoffPart) -> Key {
        let (rejection, backoff) = (self.rejection, self.backoff);
        let case = BackoffCase::of_backoff(backoff);
        match part {
            BackoffPart::Check => sentences::rejection_key(rejection),
            BackoffPart::Hint if backoff.hint.index == 0 => keys::BACKOFF_HINT_ZERO,
            BackoffPart::Hint if backoff.hint.term == 0 => keys::BACKOFF_HINT_INDEX,
            BackoffPart::Hint if skipped_by_follower(rejection).is_some() => {
                keys::BACKOFF_HINT_SEARCHED
            }
            BackoffPart::Hint => keys::BACKOFF_HINT,
            BackoffPart::Search => keys::BACKOFF_SEARCH,
            BackoffPart::Next if case == BackoffCase::ToMatch => keys::BACKOFF_TO_MATCH,
            BackoffPart::Next if case == BackoffCase::AboveMatch => keys::BACKOFF_LIMITED,
            BackoffPart::Next if backoff.next_after_snapshot.is_some() => keys::BACKOFF_MOVES,
            BackoffPart::Next if backoff.next_after == 1 => keys::BACKOFF_FROM_START,
            BackoffPart::Next if case == BackoffCase::Decrement => keys::BACKOFF_BY_ONE,
            BackoffPart::Next => keys::BACKOFF_RETRY,
            BackoffPart::Snapshot => keys::BACKOFF_SNAPSHOT,
        }
    }
}
