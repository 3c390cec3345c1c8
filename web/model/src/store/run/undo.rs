//! Undo and redo of the commands within a run, and the moves between its branches.

pub mod action_name;
pub(super) mod placed;
pub(crate) mod record;
mod stored;

use super::RunState;
use super::player::Player;
use crate::action::Direction;
use crate::i18n::keys;
use action_name::ActionName;
use std::sync::Arc;
use timeline::Timeline;

/// The sequence number of an undoable change of any kind. It starts at 1 and follows the order in
/// which the user made the changes.
pub(in crate::store) type Order = usize;

/// The sequence numbers of the latest change of any kind, and of the latest command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::store) struct ChangeCounter {
    pub last: Order,
    pub last_command: Order,
}

impl ChangeCounter {
    pub(in crate::store) fn next(&mut self) -> Order {
        self.last += 1;
        self.last
    }
}

/// A position on a branch of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Cursor {
    pub(in crate::store) branch: Arc<str>,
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
    pub(in crate::store) fn has_commands(&self) -> bool {
        !self.done.is_empty()
    }

    /// Returns the sequence number of the command that would be undone or redone next.
    pub(in crate::store) fn next_order(&self, direction: Direction) -> Option<Order> {
        let entries = if direction == Direction::Previous { &self.done } else { &self.undone };
        entries.last().map(|entry| entry.order)
    }

    pub(in crate::store) fn forget_undone(&mut self) {
        self.undone.clear();
    }

    /// Makes the last command end at `after`, if it has ended at `before`.
    pub(super) fn extend_last(&mut self, before: &Cursor, after: Cursor) {
        if let Some(last) = self.done.last_mut().filter(|it| it.after == *before) {
            last.after = after;
        }
    }

    /// Renames the last command. By default a command is named after its last input, which can be
    /// misleading for a command of many inputs.
    pub(super) fn name_last(&mut self, name: ActionName) {
        if let Some(entry) = self.done.last_mut() {
            entry.name = name;
        }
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
        let (inputs, is_ahead) = (self.timeline.inputs(), |(at, _): &(usize, _)| *at >= from);
        // While the timers are stopped, the app records the stages and the deliveries itself.
        let (_, input) = if self.has_stopped_timers() {
            inputs.actions().find(is_ahead)?
        } else {
            inputs.interventions().find(is_ahead)?
        };
        Some(ActionName::of_input(input))
    }

    /// Returns the name of the last input before the current position.
    pub(super) fn last_input_name(&self) -> ActionName {
        let mut inputs = self.timeline.inputs().interventions().rev();
        let last = inputs.find(|(at, _)| *at < self.position());
        last.map_or(ActionName::new(keys::ACTION_WAIT), |(_, input)| ActionName::of_input(input))
    }

    /// Returns the name of the command that would be undone.
    pub(in crate::store) fn last_command_name(&self) -> Option<ActionName> {
        self.undo_stack.done.last().map(|entry| entry.name)
    }

    /// Takes the inputs since the end of the script for the user's commands. It is for a run that
    /// comes without its commands: from an earlier release, or as the result of a challenge.
    pub(in crate::store) fn infer_commands(&mut self) {
        let own_steps = self.setup.notes_valid_until..self.position();
        let cursor_at = |position| Cursor { position, ..self.cursor() };
        let mut proposal_count = self.user.proposal_count;
        let mut done: Vec<UndoEntry> = Vec::new();
        let inputs = self.timeline.inputs().interventions().rev();
        for (at, input) in inputs.filter(|(at, _)| own_steps.contains(at)) {
            let name = ActionName::of_input(input);
            proposal_count = proposal_count.saturating_sub(u64::from(name.is_proposal()));
            match done.last_mut() {
                Some(next) if next.before.position == at + 1 && name.continues_in(next.name) => {
                    next.before.position = at;
                }
                _ => {
                    let (before, after) = (cursor_at(at), cursor_at(at + 1));
                    done.push(UndoEntry { order: 0, name, before, after, proposal_count });
                }
            }
        }
        done.reverse();
        self.undo_stack = UndoStack { done, undone: Vec::new() };
    }
}

impl Player<'_> {
    /// Records an undoable command that began at `before`, and clears the redo history.
    pub(super) fn record_undo(&mut self, name: ActionName, before: Cursor) {
        let (after, proposal_count) = (self.run.cursor(), self.run.user.proposal_count);
        let order = self.changes.next();
        self.changes.last_command = order;
        let entry = UndoEntry { order, name, before, after, proposal_count };
        self.run.undo_stack.done.push(entry);
        self.run.undo_stack.undone.clear();
    }

    /// Pauses and undoes this run's last command. Returns whether there was one.
    pub(in crate::store) fn undo_command(&mut self) -> bool {
        self.playback.pause();
        let Some(mut entry) = self.run.undo_stack.done.pop() else {
            return false;
        };
        self.revert(&entry);
        std::mem::swap(&mut self.run.user.proposal_count, &mut entry.proposal_count);
        self.run.undo_stack.undone.push(entry);
        true
    }

    /// Pauses and redoes this run's last undone command. Returns whether there was one.
    pub(in crate::store) fn redo_command(&mut self) -> bool {
        self.playback.pause();
        let Some(mut entry) = self.run.undo_stack.undone.pop() else {
            return false;
        };
        self.reapply(&entry);
        std::mem::swap(&mut self.run.user.proposal_count, &mut entry.proposal_count);
        self.run.undo_stack.done.push(entry);
        true
    }

    /// Undoes all commands on this run's undo stack and returns whether there were any.
    pub(in crate::store) fn undo_all(&mut self) -> bool {
        let count = self.run.undo_stack.done.len();
        for _ in 0..count {
            self.undo_command();
        }
        count > 0
    }

    /// Pauses and starts a new branch at the current position, as an undoable command. The later
    /// steps stay on the old branch. Returns whether there were any, and shows a notice if not.
    pub(in crate::store) fn fork(&mut self) -> bool {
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
    pub(in crate::store) fn switch_branch(&mut self, branch: usize) {
        if branch >= self.run.timeline.branches().len() {
            return;
        }
        self.playback.pause();
        let before = self.run.cursor();
        self.run.timeline.switch(branch);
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
    pub(in crate::store) fn return_to(&mut self, cursor: &Cursor) {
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
        if let Some(branch) = branch
            && *timeline.branch_name() != cursor.branch
        {
            timeline.switch(branch);
        }
        timeline.seek(cursor.position);
    }

    /// Resets everything derived from the timeline after a switch to another branch or position.
    pub(in crate::store) fn on_timeline_changed(&mut self) {
        self.run.update_notes_validity();
        self.run.panels.comparison = Default::default();
        self.run.panels.chart_period = None;
        self.run.user.demonstrations.end();
        self.show_position();
    }

    /// Seeks to the position of `other`. If `has_user_input` is set, first replays the inputs of
    /// `other` from the point where the two runs diverge. Otherwise, if the position is past that
    /// point, it has no equivalent in this run, so this run does not move.
    pub(in crate::store) fn replay(&mut self, other: &Timeline, has_user_input: bool) {
        let timeline = &mut self.run.timeline;
        let inputs = other.inputs();
        let shared = inputs.common_prefix(timeline.inputs());
        if shared < inputs.len() && has_user_input {
            timeline.seek(shared);
            for input in (shared..inputs.len()).filter_map(|at| inputs.get(at)) {
                if timeline.push(input).is_err() {
                    break;
                }
            }
            self.run.user.has_input = true;
        } else if other.position() > shared && shared < timeline.len() {
            return;
        }
        self.run.timeline.seek(other.position());
        self.on_timeline_changed();
        self.run.infer_commands();
    }
}
