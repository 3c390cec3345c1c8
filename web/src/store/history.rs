//! Undo and redo, both of commands within a run and of replacing the run.
#[cfg(test)]
mod tests;

use super::Store;
use super::lesson::Lesson;
use super::run::RunState;
use std::sync::Arc;

/// Maximum number of replaced runs that are kept for undo.
const MAX_RUNS: usize = 8;

/// A position on a branch of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cursor {
    line: Arc<str>,
    position: usize,
}

/// One undoable command: the cursor before and after it.
#[derive(Clone, Debug, PartialEq)]
struct Act {
    before: Cursor,
    after: Cursor,
    /// The number of accepted proposals before the command.
    proposals: u64,
}

/// The undoable commands of one run, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Acts {
    done: Vec<Act>,
    /// Undone commands. The last one is redone first.
    undone: Vec<Act>,
}

/// A run and its lesson, kept while another run is shown.
struct StashedRun {
    run: RunState,
    lesson: Option<Lesson>,
}

/// The runs that undo and redo can return to.
#[derive(Default)]
pub(crate) struct History {
    before: Vec<StashedRun>,
    after: Vec<StashedRun>,
    /// The number of runs started so far, used to give each run a number.
    runs_begun: u32,
}

impl History {
    /// Returns whether undoing the current run would return to a lesson.
    pub(super) fn is_after_lesson(&self) -> bool {
        self.before.last().is_some_and(|left| left.lesson.is_some())
    }
}

impl Store {
    /// Returns the current branch and position.
    pub(crate) fn cursor(&self) -> Cursor {
        Cursor {
            line: self.run.timeline.line().clone(),
            position: self.position(),
        }
    }

    /// Records an undoable command that began at `before`, and clears the redo history.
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

    /// Replaces the current run. The old run is kept for undo if the user has moved in it.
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

    /// Undoes the last command. If this run has none, returns to the previous run.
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

    /// Undoes all commands in this run and returns whether there were any.
    pub(super) fn undo_all(&mut self) -> bool {
        let count = self.run.acts.done.len();
        for _ in 0..count {
            self.undo();
        }
        count > 0
    }

    /// Redoes the last undone command. If there is none, returns to the next run.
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

    /// Starts a new branch at the current position. The later steps stay on the old branch.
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

    /// Returns the next recorded user input as a script command. Playback will replay that input.
    pub(crate) fn next_input(&self) -> Option<String> {
        let from = self.position().max(self.run.setup.notes_until);
        let mut inputs = self.run.timeline.inputs().actions();
        let (_, input) = inputs.find(|(at, _)| *at >= from)?;
        Some(script::command_text(input))
    }

    /// Reconstructs the last undoable command from the timeline. This is needed after a reload,
    /// when the undo stack is empty.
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

    /// Returns to the state before a command.
    fn revert(&mut self, act: &Act) {
        self.go(&act.before);
        // A command at the end of a branch extended that branch, so cut it off. A command at an
        // earlier position started a new branch, so switching back is enough.
        if act.before.line == act.after.line || *self.run.timeline.line() != act.before.line {
            self.run.timeline.part();
        }
        self.run.proposals = act.proposals;
        self.timeline_changed();
    }

    /// Returns to the state after a command that was undone.
    fn reapply(&mut self, act: &Act) {
        self.go(&act.after);
        // Commands that came after this one must stay undone.
        let next = self.run.acts.undone.last().map(|next| next.before.clone());
        let cursor = self.cursor();
        if let Some(next) = next.filter(|next| next.line == cursor.line) {
            self.run.timeline.seek(next.position.max(cursor.position));
            self.run.timeline.part();
            self.run.timeline.seek(cursor.position);
        }
        self.timeline_changed();
    }

    /// Switches to the cursor's branch, if it still exists, and seeks to its position.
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

    /// Resets everything derived from the timeline after a switch to another branch or position.
    pub(super) fn timeline_changed(&mut self) {
        self.run.update_notes_until();
        self.run.recent = Default::default();
        self.run.causes = Default::default();
        self.run.comparison = Default::default();
        self.show_position();
    }

    /// Makes `stashed` the current run and returns the run that it replaces.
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
