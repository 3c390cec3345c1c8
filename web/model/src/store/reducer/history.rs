//! Undo and redo, of commands within a run, of replacing the run, and of edits of lectures.
#[cfg(test)]
mod tests;

use crate::action::{Direction, Lecture, Run};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::notice::Offer;
use crate::store::effect::Effect;
use crate::store::run::RunState;
use crate::store::run::undo::action_name::ActionName;
use crate::store::run::undo::{ChangeCounter, Order};
use crate::store::study::OpenActivity;

/// Maximum number of replaced runs that are kept for undo.
const MAX_RUNS: usize = 8;

/// A run and its activity, kept while another run is shown.
struct StashedRun {
    /// The sequence number of the change that replaced one run with another.
    order: Order,
    run: RunState,
    activity: OpenActivity,
    /// The selected node, if the user has selected it or acted on it.
    selected_node: Option<u64>,
}

/// The runs that undo and redo can return to. The history of commands is stored in each run, and
/// the history of lecture edits in `Lectures`.
#[derive(Default)]
pub(in crate::store) struct History {
    before: Vec<StashedRun>,
    after: Vec<StashedRun>,
    /// The saved text of each run that undo can return to, oldest first, or `None` for an activity.
    /// The runs from before a reload have only this text.
    pub(in crate::store) texts: Vec<Option<String>>,
    pub(super) changes: ChangeCounter,
    /// The value of `changes` when [`Store::clear_outdated_redo`] last ran.
    seen: ChangeCounter,
}

impl History {
    /// Returns whether undoing the current run would return to a lesson.
    pub(super) fn previous_run_is_lesson(&self) -> bool {
        self.before.last().is_some_and(|stashed| stashed.activity.lesson.is_some())
    }
}

impl Store {
    /// Clears the runs to redo after any new change, and the lecture edits to redo after a command.
    pub(in crate::store) fn clear_outdated_redo(&mut self) {
        let History { after, changes, seen, .. } = &mut self.history;
        if changes.last != seen.last {
            after.clear();
        }
        if changes.last_command != seen.last_command {
            self.lectures.edits.forget_undone();
        }
        *seen = *changes;
    }

    /// Makes `run` the current run. The old run and its activity are kept for undo if the user has
    /// moved in it, up to [`MAX_RUNS`] runs.
    pub(super) fn switch_run(&mut self, run: RunState, activity: OpenActivity) {
        let order = self.history.changes.next();
        let next = StashedRun { order, run, activity, selected_node: None };
        if self.run.user.has_moved {
            self.go_on_to(next);
        } else {
            self.swap_run(next);
        }
    }

    /// Shows the `next` run, and keeps the current one for undo.
    fn go_on_to(&mut self, next: StashedRun) {
        let is_free_run = self.offers().actions.can_undo_run && !self.screen().is_in_activity();
        let text = is_free_run.then(|| self.work().serialize_run()).flatten();
        let stashed = self.swap_run(next);
        let History { before, texts, .. } = &mut self.history;
        before.push(stashed);
        texts.push(text);
        before.drain(..before.len().saturating_sub(MAX_RUNS));
        texts.drain(..texts.len().saturating_sub(MAX_RUNS));
    }

    /// Turns the last switch of runs into an undo, so that redo returns to the replaced run.
    pub(super) fn count_switch_as_undo(&mut self) {
        let History { before, after, texts, changes, seen } = &mut self.history;
        after.extend(before.pop());
        texts.pop();
        *seen = *changes;
    }

    /// Returns the name of the action that the Undo button reverts. In a lesson or an embed, the
    /// button never returns to a previous run.
    pub(crate) fn undo_name(&self) -> Option<ActionName> {
        if self.undoes_edit() {
            return Some(ActionName::new(keys::ACTION_EDIT));
        }
        let has_previous_run = self.offers().actions.can_undo_run && !self.history.texts.is_empty();
        let new_run = has_previous_run.then_some(ActionName::new(keys::ACTION_NEW_RUN));
        self.run.last_command_name().or(new_run)
    }

    /// Returns whether the last change is an edit of a lecture. Going to a slide replaces the run
    /// too, but does not count as a change. A presentation never undoes or redoes an edit.
    fn undoes_edit(&self) -> bool {
        let command = self.run.undo_stack.next_order(Direction::Previous);
        let replaced = self.history.before.last().map(|it| it.order);
        let in_run = if self.current_slide().is_some() { command } else { command.max(replaced) };
        let is_last = self.lectures.edits.next_order(Direction::Previous) > in_run;
        is_last && !self.offers().lecture.is_frozen
    }

    /// Returns whether the earliest undone change is an edit of a lecture.
    fn redoes_edit(&self) -> bool {
        let command = self.run.undo_stack.next_order(Direction::Next);
        let in_run = command.or(self.history.after.last().map(|it| it.order));
        let edit = self.lectures.edits.next_order(Direction::Next);
        let is_first = edit.is_some_and(|edit| in_run.is_none_or(|it| edit < it));
        is_first && !self.offers().lecture.is_frozen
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
        if !self.return_to_previous_run() {
            self.view.notices.inform(keys::NOTICE_NOTHING_TO_UNDO, Vec::new());
        }
    }

    /// Switches back to the previous run. Returns `false` if there is none.
    pub(super) fn return_to_previous_run(&mut self) -> bool {
        let text = self.history.texts.pop().flatten();
        let Some(stashed) = self.history.before.pop() else {
            return text.is_some_and(|text| self.reopen_for_undo(&text));
        };
        let current = self.swap_run(stashed);
        self.history.after.push(current);
        true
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
            Some(stashed) => self.go_on_to(stashed),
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
        self.view.notices.remove_offers();
        self.view.notices.remove(keys::NOTICE_SCRIPT_WARNING);
        self.view.notices.remove(keys::PREDICT_IGNORED_ASKS);
        self.view.notices.expire();
        let before = StashedRun {
            order: stashed.order,
            run: std::mem::replace(&mut self.run, stashed.run),
            activity: self.study.replace_activity(stashed.activity),
            selected_node: if self.selection.is_users_own() { self.selection.node } else { None },
        };
        self.selection.select_leader(&self.run);
        if stashed.selected_node.is_some() {
            (self.selection.node, self.selection.has_acted) = (stashed.selected_node, true);
        }
        self.selection.source.is_open = false;
        // The diagram and its layers stay, but its focus and its probe were about the other run.
        self.selection.diagram =
            self.selection.diagram.take().map(|it| DiagramChoice::with_layers_of(it.diagram, &it));
        self.view.prefs.tabs.follow_run();
        self.player().show_position();
        before
    }
}
