//! Undo and redo, of commands within a run, of replacing the run, and of edits of lectures.
#[cfg(test)]
mod tests;

use super::Store;
use super::action_name::ActionName;
use super::effect::Effect;
use super::lecture::Change;
use super::lesson::Lesson;
use super::notice::Offer;
use super::run::RunState;
use crate::action::{Direction, Lecture, Run};
use crate::i18n::keys;
use crate::store::player::Player;
use std::sync::Arc;

/// Maximum number of replaced runs that are kept for undo.
const MAX_RUNS: usize = 8;
/// Maximum number of edits of lectures that can be undone.
const MAX_EDITS: usize = 100;

/// Numbers the changes of all kinds, from 1, in the order in which the user made them.
type Order = usize;

/// A position on a branch of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Cursor {
    pub(super) branch: Arc<str>,
    pub(crate) position: usize,
}

/// One undoable command: the cursor before and after it.
#[derive(Clone, Debug, PartialEq)]
struct UndoEntry {
    order: Order,
    name: ActionName,
    before: Cursor,
    after: Cursor,
    /// The number of accepted proposals to restore when the command is next undone or redone.
    proposal_count: u64,
}

/// The undoable commands of one run, oldest first.
#[derive(Clone, Debug, Default)]
pub struct UndoStack {
    done: Vec<UndoEntry>,
    /// Undone commands. The last one is redone first.
    undone: Vec<UndoEntry>,
}

impl UndoStack {
    pub(super) fn has_commands(&self) -> bool {
        !self.done.is_empty()
    }

    /// Makes the last command a part of the one before it, if it directly follows that one.
    pub(super) fn merge_last(&mut self) {
        if let [.., previous, last] = &mut self.done[..]
            && previous.after == last.before
        {
            previous.after = last.after.clone();
            self.done.pop();
        }
    }

    /// Names the last command, which its last input would not describe.
    pub(super) fn name_last(&mut self, name: ActionName) {
        if let Some(entry) = self.done.last_mut() {
            entry.name = name;
        }
    }
}

/// A run and its lesson, kept while another run is shown.
struct StashedRun {
    /// When one of the two runs replaced the other.
    order: Order,
    run: RunState,
    lesson: Option<Lesson>,
    /// The selected node, if the selection is the user's own.
    selected_node: Option<u64>,
}

/// The runs and the versions of lectures that undo and redo can return to.
#[derive(Default)]
pub struct History {
    before: Vec<StashedRun>,
    after: Vec<StashedRun>,
    edits: Vec<(Order, Change)>,
    undone_edits: Vec<(Order, Change)>,
    last_order: Order,
}

impl History {
    /// Numbers a new change, after which no replaced run can be redone.
    fn next_order(&mut self) -> Order {
        self.after.clear();
        self.last_order += 1;
        self.last_order
    }

    /// Records an edit of a lecture, and clears the redo history.
    pub(super) fn record_edit(&mut self, change: Change, commands: &mut UndoStack) {
        let order = self.next_order();
        self.edits.push((order, change));
        if self.edits.len() > MAX_EDITS {
            self.edits.remove(0);
        }
        self.undone_edits.clear();
        commands.undone.clear();
    }

    /// Removes the last edit if `next` continues it, so that the two can be recorded as one.
    pub(super) fn take_edit_before(&mut self, next: &Change) -> Option<Change> {
        Some(self.edits.pop_if(|(_, last)| last.directly_precedes(next))?.1)
    }

    /// Returns the edits that undo or redo takes back, the next one last.
    pub(super) fn edits(&mut self, direction: Direction) -> &mut Vec<(Order, Change)> {
        match direction {
            Direction::Previous => &mut self.edits,
            Direction::Next => &mut self.undone_edits,
        }
    }

    /// Returns whether undoing the current run would return to a lesson.
    pub(super) fn previous_run_is_lesson(&self) -> bool {
        self.before.last().is_some_and(|stashed| stashed.lesson.is_some())
    }
}

impl RunState {
    /// Returns the current branch and position.
    pub fn cursor(&self) -> Cursor {
        Cursor { branch: self.timeline.branch_name().clone(), position: self.position() }
    }

    /// Returns the next recorded user input, which playback will replay.
    pub(crate) fn next_recorded_input(&self) -> Option<ActionName> {
        let from = self.position().max(self.setup.notes_valid_until);
        let mut inputs = self.timeline.inputs().interventions();
        let (_, input) = inputs.find(|(at, _)| *at >= from)?;
        Some(ActionName::of_input(input))
    }

    /// Returns the name of the last input before the current position.
    pub(super) fn last_input_name(&self) -> ActionName {
        let mut inputs = self.timeline.inputs().interventions().rev();
        let last = inputs.find(|(at, _)| *at < self.position());
        last.map_or(ActionName::new(keys::ACTION_WAIT), |(_, input)| ActionName::of_input(input))
    }

    /// Returns the name of the command that would be undone.
    fn last_command_name(&self) -> Option<ActionName> {
        match self.undo_stack.done.last() {
            Some(entry) => Some(entry.name),
            None => Some(self.last_recorded_command()?.name),
        }
    }

    /// Reconstructs the last undoable command from the timeline. This is needed after a reload,
    /// when the undo stack is empty.
    fn last_recorded_command(&self) -> Option<UndoEntry> {
        let cursor = self.cursor();
        let after_notes = self.setup.notes_valid_until..cursor.position;
        let mut inputs = self.timeline.inputs().interventions().rev();
        let (at, input) = inputs.find(|(at, _)| after_notes.contains(at))?;
        let cursor_at = |position| Cursor { branch: cursor.branch.clone(), position };
        Some(UndoEntry {
            order: 0,
            name: ActionName::of_input(input),
            before: cursor_at(at),
            after: cursor_at(at + 1),
            proposal_count: self.proposal_count.saturating_sub(1),
        })
    }
}

impl Player<'_> {
    /// Records an undoable command that began at `before`, and clears the redo history.
    pub(super) fn record_undo(&mut self, name: ActionName, before: Cursor) {
        let (after, proposal_count) = (self.run.cursor(), self.run.proposal_count);
        let entry =
            UndoEntry { order: self.history.next_order(), name, before, after, proposal_count };
        self.run.undo_stack.done.push(entry);
        self.run.undo_stack.undone.clear();
        self.history.undone_edits.clear();
    }

    /// Pauses and undoes this run's last command. Returns whether there was one.
    pub(super) fn undo_command(&mut self) -> bool {
        self.playback.pause();
        let done = self.run.undo_stack.done.pop();
        let Some(mut entry) = done.or_else(|| self.run.last_recorded_command()) else {
            return false;
        };
        self.revert(&entry);
        std::mem::swap(&mut self.run.proposal_count, &mut entry.proposal_count);
        self.run.undo_stack.undone.push(entry);
        true
    }

    /// Pauses and redoes this run's last undone command. Returns whether there was one.
    fn redo_command(&mut self) -> bool {
        self.playback.pause();
        let Some(mut entry) = self.run.undo_stack.undone.pop() else {
            return false;
        };
        self.reapply(&entry);
        std::mem::swap(&mut self.run.proposal_count, &mut entry.proposal_count);
        self.run.undo_stack.done.push(entry);
        true
    }

    /// Undoes all commands on this run's undo stack and returns whether there were any.
    pub(super) fn undo_all(&mut self) -> bool {
        let count = self.run.undo_stack.done.len();
        for _ in 0..count {
            self.undo_command();
        }
        count > 0
    }

    /// Pauses and starts a new branch at the current position, as an undoable command. The later
    /// steps stay on the old branch. Returns whether there were any, and shows a notice if not.
    pub(super) fn fork(&mut self) -> bool {
        self.playback.pause();
        let before = self.run.cursor();
        if !self.run.timeline.branch_off() {
            self.notices.inform(keys::NOTICE_NO_FUTURE, Vec::new());
            return false;
        }
        self.record_undo(ActionName::new(keys::ACTION_BRANCH), before);
        self.on_timeline_changed();
        true
    }

    /// Switches to the branch with this index. The switch can be undone.
    pub(super) fn switch_branch(&mut self, branch: usize) {
        if branch >= self.run.timeline.branches().len() {
            return;
        }
        self.playback.pause();
        let before = self.run.cursor();
        self.run.timeline.switch(branch);
        self.run.recent.forget_from(0);
        self.notices.remove(keys::NOTICE_FORKED);
        self.record_undo(ActionName::new(keys::ACTION_SWITCH), before);
        self.on_timeline_changed();
    }

    /// Returns to the state before a command.
    fn revert(&mut self, entry: &UndoEntry) {
        self.move_to(&entry.before);
        // A command at the end of a branch extended that branch, so cut it off. A command at an
        // earlier position started a new branch, so switching back is enough.
        if entry.before.branch == entry.after.branch
            || *self.run.timeline.branch_name() != entry.before.branch
        {
            self.run.timeline.branch_off();
        }
        self.on_timeline_changed();
    }

    /// Returns to the state after a command that was undone.
    fn reapply(&mut self, entry: &UndoEntry) {
        self.move_to(&entry.after);
        // Commands that came after this one must stay undone.
        let next = self.run.undo_stack.undone.last().map(|next| next.before.clone());
        let cursor = self.run.cursor();
        if let Some(next) = next.filter(|next| next.branch == cursor.branch) {
            self.run.timeline.seek(next.position.max(cursor.position));
            self.run.timeline.branch_off();
            self.run.timeline.seek(cursor.position);
        }
        self.on_timeline_changed();
    }

    /// Pauses and jumps to a position on any branch.
    pub(super) fn return_to(&mut self, cursor: &Cursor) {
        self.playback.pause();
        self.move_to(cursor);
        self.on_timeline_changed();
    }

    /// Expires the notices, switches to the cursor's branch if it still exists, and seeks to the
    /// cursor's position.
    fn move_to(&mut self, cursor: &Cursor) {
        self.notices.expire();
        let timeline = &mut self.run.timeline;
        let mut branches = timeline.branches().iter();
        let branch = branches.position(|branch| branch.name == cursor.branch);
        if let Some(branch) = branch.filter(|_| *timeline.branch_name() != cursor.branch) {
            timeline.switch(branch);
            self.run.recent.forget_from(0);
        }
        timeline.seek(cursor.position);
    }

    /// Resets everything derived from the timeline after a switch to another branch or position.
    pub(super) fn on_timeline_changed(&mut self) {
        self.run.series = None;
        self.run.update_notes_validity();
        self.run.progress_changes = Default::default();
        self.run.comparison = Default::default();
        self.run.start_action = None;
        self.run.caused_rejection = None;
        self.show_position();
    }
}

impl Store {
    /// Makes `run` the current run and clears the runs kept for redo. The old run and its lesson
    /// are kept for undo if the user has moved in it, up to [`MAX_RUNS`] runs.
    pub(super) fn switch_run(&mut self, run: RunState) {
        let order = self.history.next_order();
        let stashed = self.swap_run(StashedRun { order, run, lesson: None, selected_node: None });
        if stashed.run.has_user_moved {
            self.history.before.push(stashed);
        }
        if self.history.before.len() > MAX_RUNS {
            self.history.before.remove(0);
        }
    }

    /// Returns what the button Undo takes back. In a lesson or an embed, it never leaves the run.
    pub fn undo_name(&self) -> Option<ActionName> {
        if self.undoes_edit() {
            return Some(ActionName::new(keys::ACTION_EDIT));
        }
        let has_previous_run =
            self.offers().actions.can_undo_run && !self.history.before.is_empty();
        let new_run = has_previous_run.then_some(ActionName::new(keys::ACTION_NEW_RUN));
        self.run.last_command_name().or(new_run)
    }

    /// Returns whether the last change is an edit of a lecture. Going to a slide replaces the run
    /// too, but does not count as a change. A presentation never undoes or redoes an edit.
    fn undoes_edit(&self) -> bool {
        let command = self.run.undo_stack.done.last().map(|it| it.order);
        let replaced = self.history.before.last().map(|it| it.order);
        let in_run = if self.current_slide().is_some() { command } else { command.max(replaced) };
        let is_last = self.history.edits.last().map(|(order, _)| *order) > in_run;
        is_last && !self.offers().lecture.is_frozen
    }

    /// Returns whether the earliest undone change is an edit of a lecture.
    fn redoes_edit(&self) -> bool {
        let command = self.run.undo_stack.undone.last().map(|it| it.order);
        let in_run = command.or(self.history.after.last().map(|it| it.order));
        !self.offers().lecture.is_frozen
            && self
                .history
                .undone_edits
                .last()
                .is_some_and(|(edit, _)| in_run.is_none_or(|it| *edit < it))
    }

    /// Undoes this tab's last change, of whichever kind.
    pub(super) fn undo(&mut self) {
        if self.undoes_edit() {
            self.reduce_lecture(Lecture::Undo(Direction::Previous));
        } else {
            self.undo_in_run();
        }
    }

    /// Pauses and undoes the last command. If this run has none, returns to the previous run, or
    /// shows a notice if there is none.
    pub(super) fn undo_in_run(&mut self) {
        if let Some(name) = self.run.last_command_name() {
            self.player().undo_command();
            if self.offers().actions.has_routine_notices {
                let args = vec![("action", name.text(self.locale()))];
                let redo = Offer::new(keys::KEYS_REDO, Run::Redo);
                self.view.notices.inform_and_offer(keys::NOTICE_UNDONE, args, redo);
            }
            return;
        }
        self.playback.pause();
        match self.history.before.pop() {
            Some(stashed) => {
                let current = self.swap_run(stashed);
                self.history.after.push(current);
            }
            None => self.view.notices.inform(keys::NOTICE_NOTHING_TO_UNDO, Vec::new()),
        }
    }

    /// Redoes the last undone edit or command. If there is none, returns to the next run, or
    /// shows a notice if there is none.
    pub(super) fn redo(&mut self) {
        if self.redoes_edit() {
            return self.reduce_lecture(Lecture::Undo(Direction::Next));
        }
        if self.player().redo_command() {
            return;
        }
        match self.history.after.pop() {
            Some(stashed) => {
                let current = self.swap_run(stashed);
                self.history.before.push(current);
            }
            None => self.view.notices.inform(keys::NOTICE_NOTHING_TO_REDO, Vec::new()),
        }
    }

    /// Makes `stashed` the current run and lesson, and returns those that it replaces. Also queues
    /// the old run for saving, pauses and expires the notices. A new run has its leader selected.
    fn swap_run(&mut self, stashed: StashedRun) -> StashedRun {
        if let Some(run) = self.work().run_to_save() {
            self.effects.push(Effect::SavePrevious(run));
        }
        self.playback.begin_run();
        self.study.lectures.leave_own_slide();
        self.view.notices.remove_offers();
        self.view.notices.expire();
        let before = StashedRun {
            order: stashed.order,
            run: std::mem::replace(&mut self.run, stashed.run),
            lesson: std::mem::replace(&mut self.study.lesson, stashed.lesson),
            selected_node: if self.selection.is_users_own() { self.selection.node } else { None },
        };
        self.selection.select_leader(&self.run);
        if stashed.selected_node.is_some() {
            (self.selection.node, self.selection.has_acted) = (stashed.selected_node, true);
        }
        self.selection.source.is_open = false;
        self.selection.opened.clear();
        self.player().show_position();
        self.refresh_comparison();
        before
    }
}
