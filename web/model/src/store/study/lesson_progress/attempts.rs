//! The learner's attempts at lessons, paths and practice sets. No attempt with a result is dropped.
use activity::{Attempt, Coursework};

/// The prefix of a stored attempt that is not the current one.
const OTHER_PREFIX: &str = "other ";

/// All attempts in one browser.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AttemptList {
    /// The attempt that new answers go to, at most one for each subject.
    current: Vec<Attempt>,
    /// The attempts that a later one has followed, and those from another browser that have other
    /// first answers.
    others: Vec<Attempt>,
}

impl AttemptList {
    pub(super) fn is_empty(&self) -> bool {
        self.current.is_empty()
    }

    pub(super) fn current(&self, subject: &Coursework) -> Option<&Attempt> {
        self.current.iter().find(|it| it.subject == *subject)
    }

    pub(super) fn others(&self) -> &[Attempt] {
        &self.others
    }

    /// Adds an attempt. Two versions of one attempt, for example from two tabs, are merged. Of two
    /// different attempts, the one with the higher number is current, or else the known one.
    pub(super) fn add(&mut self, new: &Attempt) {
        let Some(known) = self.current.iter_mut().find(|it| it.subject == new.subject) else {
            return self.current.push(new.clone());
        };
        if known.number == new.number && known.agrees_with(new) {
            if new.continues(known) {
                (known.step, known.card) = (new.step, new.card.clone());
            }
            new.answers().iter().for_each(|it| known.record(it.clone()));
            known.is_complete |= new.is_complete;
            known.adopt_goals(new);
        } else if known.number < new.number {
            let earlier = std::mem::replace(known, new.clone());
            self.add_other(earlier);
        } else {
            self.add_other(new.clone());
        }
    }

    /// Keeps only the most advanced version of each attempt.
    fn add_other(&mut self, new: Attempt) {
        let includes = |later: &Attempt, earlier: &Attempt| {
            later.continues(earlier) && (later.is_complete || !earlier.is_complete)
        };
        if !new.is_blank() && !self.others.iter().any(|known| includes(known, &new)) {
            self.others.retain(|known| !includes(&new, known));
            self.others.push(new);
        }
    }

    pub(super) fn add_all(&mut self, list: &Self) {
        list.current.iter().chain(&list.others).for_each(|attempt| self.add(attempt));
    }

    /// Returns one line per attempt. Adding them in this order gives the same list.
    pub(super) fn lines(&self) -> impl Iterator<Item = String> {
        let others = self.others.iter().map(|it| format!("{OTHER_PREFIX}{}", it.to_link().view));
        self.current.iter().map(|it| it.to_link().view).chain(others)
    }
}

/// Parses one of the [`AttemptList::lines`].
pub(super) fn parse_attempt(line: &str) -> Option<Attempt> {
    Attempt::from_fields(line.strip_prefix(OTHER_PREFIX).unwrap_or(line))
}
