//! The learner's attempts at lessons, paths and practice sets. No attempt with a result is dropped.
use activity::{Attempt, Coursework};

/// The prefix of a stored attempt that is not the current one.
const OTHER_PREFIX: &str = "other ";

/// All attempts in one browser.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AttemptList {
    /// The attempt that new answers go to, at most one for each subject.
    current: Vec<Attempt>,
    /// The attempts that a later one has followed, and those from another browser that could
    /// neither be merged into the current one nor follow it.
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

    pub(super) fn all(&self) -> impl Iterator<Item = &Attempt> {
        self.current.iter().chain(&self.others)
    }

    /// Adds an attempt, which becomes the current one if it has a higher number.
    pub(super) fn add(&mut self, new: &Attempt) {
        let is_earlier = |it: &&mut Attempt| it.subject == new.subject && it.number < new.number;
        let Some(known) = self.current.iter_mut().find(is_earlier) else {
            return self.add_beside(new);
        };
        let earlier = std::mem::replace(known, new.clone());
        self.others.retain(|other| !includes(new, other));
        self.add_other(earlier);
    }

    /// Adds an attempt without replacing the current one. Two versions of one attempt, for example
    /// from two tabs, are merged.
    fn add_beside(&mut self, new: &Attempt) {
        let Some(known) = self.current.iter_mut().find(|it| it.subject == new.subject) else {
            return self.current.push(new.clone());
        };
        if known.number != new.number || !known.agrees_with(new) {
            return self.add_other(new.clone());
        }
        if new.continues(known) {
            (known.step, known.card) = (new.step, new.card.clone());
        }
        new.answers().iter().for_each(|it| known.record(it.clone()));
        known.is_complete |= new.is_complete;
        known.adopt_goals(new);
    }

    /// Keeps only the most advanced version of each attempt.
    fn add_other(&mut self, new: Attempt) {
        if !new.is_blank() && !self.others.iter().any(|known| includes(known, &new)) {
            self.others.retain(|known| !includes(&new, known));
            self.others.push(new);
        }
    }

    /// Adds the attempts that another tab of this browser has.
    pub(super) fn add_copy(&mut self, copy: &Self) {
        copy.current.iter().for_each(|attempt| self.add(attempt));
        copy.others.iter().for_each(|attempt| self.add_beside(attempt));
    }

    /// Adds the attempts of another browser. None of them replaces an attempt that is under way.
    pub(super) fn add_imported(&mut self, imported: &Self) {
        imported.all().for_each(|attempt| self.add_beside(attempt));
        for attempt in &imported.current {
            if self.current(&attempt.subject).is_some_and(|it| it.is_complete || it.is_blank()) {
                self.add(attempt);
            }
        }
    }

    /// Adds the attempt on one of the [`Self::lines`]. Returns `false` for any other line.
    pub(super) fn read_line(&mut self, line: &str) -> bool {
        match parse_attempt(line) {
            Some(attempt) if line.starts_with(OTHER_PREFIX) => self.add_beside(&attempt),
            Some(attempt) => self.add(&attempt),
            None => return false,
        }
        true
    }

    /// Returns one line per attempt. Reading them in this order gives the same list.
    pub(super) fn lines(&self) -> impl Iterator<Item = String> {
        let others = self.others.iter().map(|it| format!("{OTHER_PREFIX}{}", it.to_link().view));
        self.current.iter().map(|it| it.to_link().view).chain(others)
    }
}

/// Returns whether `later` is the attempt `earlier`, and has all of its result.
fn includes(later: &Attempt, earlier: &Attempt) -> bool {
    later.continues(earlier) && (later.is_complete || !earlier.is_complete)
}

/// Parses one of the [`AttemptList::lines`].
pub(super) fn parse_attempt(line: &str) -> Option<Attempt> {
    Attempt::from_fields(line.strip_prefix(OTHER_PREFIX).unwrap_or(line))
}
