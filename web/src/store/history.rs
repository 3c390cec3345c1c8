//! Undo and redo: of every action in a run, and of replacing one run by another.
#[cfg(test)]
mod tests;

use super::Store;
use super::lesson::Lesson;
use super::run::RunState;
use std::sync::Arc;

/// Number of replaced runs that are kept.
const MAX_RUNS: usize = 8;

/// A position on a branch of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Cursor {
    line: Arc<str>,
    position: usize,
}

/// An action that can be undone.
#[derive(Clone, Debug, PartialEq)]
struct Act {
    before: Cursor,
    after: Cursor,
    /// The number of proposals before it.
    proposals: u64,
}

/// The actions of a run, in order.
#[derive(Clone, Debug, Default)]
pub struct Acts {
    done: Vec<Act>,
    /// Undone actions, to be redone from the end.
    undone: Vec<Act>,
}

/// A run with its lesson, while another one is shown.
struct StashedRun {
    run: RunState,
    lesson: Option<Lesson>,
}

/// The runs before and after the current one.
#[derive(Default)]
pub struct History {
    before: Vec<StashedRun>,
    after: Vec<StashedRun>,
    /// Numbers the runs of this page.
    runs_begun: u32,
}

impl History {
    /// Whether the previous run was a lesson.
    pub(super) fn is_after_lesson(&self) -> bool {
        self.before.last().is_some_and(|left| left.lesson.is_some())
    }
}

impl Store {
    pub fn cursor(&self) -> Cursor {
        Cursor {
            line: self.run.timeline.line().clone(),
            position: self.position(),
        }
    }

    /// Records an action that began at `before`. Undone actions can no longer be redone.
    pub(super) fn record_act(&mut self, before: Cursor) {
        let act = Act {
            before,
            after: self.cursor(),
            proposals: self.run.proposals,
        };
        self.run.acts.done.push(act);
        self.run.acts.undone.clear();
        self.history.after.clear();
    }

    /// Replaces the run. One can return to the old run if it was touched.
    pub(super) fn switch_run(&mut self, mut run: RunState) {
        self.history.runs_begun += 1;
        run.number = self.history.runs_begun;
        let stashed = self.exchange(StashedRun { run, lesson: None });
        if stashed.run.touched {
            self.history.before.push(stashed);
        }
        self.history.after.clear();
        if self.history.before.len() > MAX_RUNS {
            self.history.before.remove(0);
        }
    }

    /// Undoes the last action; without one in this run, returns to the previous run.
    pub(super) fn undo(&mut self) -> bool {
        self.pause();
        let done = self.run.acts.done.pop();
        if let Some(act) = done.or_else(|| self.last_recorded_act()) {
            self.revert(&act);
            self.run.acts.undone.push(act);
            return true;
        }
        match self.history.before.pop() {
            Some(stashed) => {
                let current = self.exchange(stashed);
                self.history.after.push(current);
                true
            }
            None => self.notify("notice.nothing_to_undo", Vec::new()),
        }
    }

    /// Undoes all actions in this run. Returns whether there were any.
    pub(super) fn undo_all(&mut self) -> bool {
        let count = self.run.acts.done.len();
        for _ in 0..count {
            self.undo();
        }
        count > 0
    }

    /// Redoes the last undone action, or returns to the next run.
    pub(super) fn redo(&mut self) -> bool {
        self.pause();
        if let Some(act) = self.run.acts.undone.pop() {
            self.reapply(&act);
            self.run.acts.done.push(act);
            return true;
        }
        match self.history.after.pop() {
            Some(stashed) => {
                let current = self.exchange(stashed);
                self.history.before.push(current);
                true
            }
            None => self.notify("notice.nothing_to_redo", Vec::new()),
        }
    }

    /// Drops the recorded future from here on; it is kept as a branch.
    pub(super) fn fork(&mut self) -> bool {
        self.pause();
        let before = self.cursor();
        if !self.run.timeline.part() {
            return self.notify("notice.no_future", Vec::new());
        }
        self.record_act(before);
        self.timeline_changed();
        true
    }

    /// The next recorded action of a person after this moment, as a command; playing on repeats it.
    pub fn next_input(&self) -> Option<String> {
        let from = self.position().max(self.run.setup.notes_until);
        let mut inputs = self.run.timeline.inputs().actions();
        let (_, input) = inputs.find(|(at, _)| *at >= from)?;
        Some(script::command_text(input))
    }

    /// The last action of a person according to the timeline: after a reload, `acts` is empty.
    fn last_recorded_act(&self) -> Option<Act> {
        let cursor = self.cursor();
        let after_notes = self.run.setup.notes_until..cursor.position;
        let mut inputs = self.run.timeline.inputs().actions().rev();
        let (at, _) = inputs.find(|(at, _)| after_notes.contains(at))?;
        let cursor_at = |position| Cursor {
            line: cursor.line.clone(),
            position,
        };
        Some(Act {
            before: cursor_at(at),
            after: cursor_at(at + 1),
            proposals: self.run.proposals.saturating_sub(1),
        })
    }

    fn revert(&mut self, act: &Act) {
        self.go(&act.before);
        // An action at the end of a branch extended it; one in the past began a new branch.
        if act.before.line == act.after.line || *self.run.timeline.line() != act.before.line {
            self.run.timeline.part();
        }
        self.run.proposals = act.proposals;
        self.timeline_changed();
    }

    fn reapply(&mut self, act: &Act) {
        self.go(&act.after);
        // Actions undone after it remain undone.
        let next = self.run.acts.undone.last().map(|next| next.before.clone());
        let cursor = self.cursor();
        if let Some(next) = next.filter(|next| next.line == cursor.line) {
            self.run.timeline.seek(next.position.max(cursor.position));
            self.run.timeline.part();
            self.run.timeline.seek(cursor.position);
        }
        self.timeline_changed();
    }

    fn go(&mut self, cursor: &Cursor) {
        self.view.notices.go_on();
        let timeline = &mut self.run.timeline;
        let mut branches = timeline.branches().iter();
        let branch = branches.position(|branch| branch.name == cursor.line);
        if let Some(branch) = branch.filter(|_| *timeline.line() != cursor.line) {
            timeline.switch(branch);
        }
        timeline.seek(cursor.position);
    }

    /// Another branch or position is shown.
    pub(super) fn timeline_changed(&mut self) {
        self.run.update_notes_until();
        self.run.recent = Default::default();
        self.run.causes = Default::default();
        self.run.comparison = Default::default();
        self.show_position();
    }

    /// Makes a run the current one, and returns the one that was.
    fn exchange(&mut self, stashed: StashedRun) -> StashedRun {
        self.save_run();
        self.pause();
        self.view.notices.remove_offers();
        self.view.notices.go_on();
        let before = StashedRun {
            run: std::mem::replace(&mut self.run, stashed.run),
            lesson: std::mem::replace(&mut self.study.lesson, stashed.lesson),
        };
        self.select_leader();
        self.show_position();
        before
    }
}
