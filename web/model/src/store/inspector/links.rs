//! Opens the call or the field that a link, an embed or the search asks for.
#[cfg(test)]
mod tests;

use crate::action::Direction;
use crate::i18n::keys;
use crate::store::base::notice;
use crate::store::base::notice::{NoticeKind, NoticeText};
use crate::store::base::prefs::{Depth, Tab};
use crate::store::inspector::Inspector;
use causes::calls::{SourceTarget, host_version_of, released};
use etcd_map::{catalogue, fields};
use raft_core::NodeId;
use raft_core::calls::Call;
use script::CallSelector;

/// The maximum number of steps in each direction that are searched for the call of a link.
const MAX_SEARCHED_STEPS: usize = 10_000 + timeline::SEARCH_LIMIT;

/// Splits the value of the `field` option into its node, if it has one, and its path.
fn split_field(value: &str) -> (Option<NodeId>, &str) {
    let (first, path) = value.split_once('.').unwrap_or((value, ""));
    match first.strip_prefix('n').and_then(|id| id.parse().ok()) {
        Some(node) => (Some(node), path),
        None => (None, value),
    }
}

impl Inspector<'_> {
    /// Shows the source of a call of the current step. `occurrence` counts from 0. Returns whether
    /// there is such a call.
    pub(crate) fn select_named_call(&mut self, name: &str, occurrence: usize) -> bool {
        let found = self.player.run.step_calls().calls.spelled(name).nth(occurrence);
        found.map(|index| self.show_source(SourceTarget::Call(index))).is_some()
    }

    /// Shows the source of a call of the current step. If there is none and `may_move` is set,
    /// first moves to the next step in which the function runs, or else to the previous one.
    pub(in crate::store) fn open_call(
        &mut self,
        call: &CallSelector,
        may_move: bool,
    ) -> Result<(), NoticeText> {
        let warning = |key| {
            let args = vec![("value", notice::excerpt(&call.to_string()))];
            NoticeText::new(NoticeKind::InvalidOption, key, args)
        };
        let known = catalogue::resolve(&call.function).ok_or_else(|| warning(keys::OPTION_CALL))?;
        // The simulated application calls its own storage functions instead of `MemoryStorage`'s.
        let is_simulated = self.player.run.lab().is_interactive();
        let name = host_version_of(known.name).filter(|_| is_simulated).unwrap_or(known.name);
        name.clone_into(&mut self.selection.source.query);
        let names = [name, released::meaning(name)];
        if may_move && !self.move_to_call(names[1], call.occurrence, &released::has_last) {
            self.move_to_call(name, call.occurrence, &|_| true);
        }
        let is_open = names.iter().any(|it| self.select_named_call(it, call.occurrence));
        is_open.then_some(()).ok_or_else(|| warning(keys::OPTION_CALL_NOT_RUN))
    }

    /// Puts the cursor on a line of the selected call, counted from its `fn`. If that line did not
    /// run, the function has changed since the link was made, and the cursor stays.
    pub(in crate::store) fn move_cursor_to(&mut self, line: u32) {
        let run = &mut *self.player.run;
        let Some(selected) = self.player.playback.selected_call(run) else {
            return;
        };
        let number = (selected.call().function.first_line - 1).saturating_add(line);
        if let Some(cursor) = selected.step.calls.on_line(selected.index, number) {
            run.panels.calls.chosen = Some(SourceTarget::Line(cursor));
        }
    }

    /// Moves to the next step with a call of `name` for which `accepts` returns true, or else to
    /// the previous such step. Does not move if the current step has the wanted occurrence. Returns
    /// whether a step was found.
    fn move_to_call(
        &mut self,
        name: &str,
        occurrence: usize,
        accepts: &dyn Fn(&[Call]) -> bool,
    ) -> bool {
        let step = self.player.run.step_calls();
        let wanted = step.calls.spelled(name).nth(occurrence);
        if wanted.is_some_and(|at| accepts(&step.calls[..=at])) {
            return true;
        }
        let timeline = &mut self.player.run.timeline;
        let find = |to| timeline.find_call(name, accepts, to, MAX_SEARCHED_STEPS);
        let found = [Direction::Next, Direction::Previous].into_iter().find_map(find);
        found.map(|_| self.player.show_position()).is_some()
    }

    /// Selects a node, a field or both. Outside a lesson, switches to the view that has the field.
    pub(in crate::store) fn open_field(
        &mut self,
        value: &str,
        shown_node: Option<NodeId>,
    ) -> Result<(), NoticeText> {
        let in_lesson = self.in_lesson;
        let args = vec![("value", notice::excerpt(value))];
        let warning = NoticeText::new(NoticeKind::InvalidOption, keys::OPTION_FIELD, args);
        let (named_node, path) = split_field(value);
        let node = named_node.or(shown_node);
        let Some(node) = node.filter(|id| self.player.run.node(*id).is_some()) else {
            return Err(warning);
        };
        if named_node.is_some() {
            self.selection.inspect_node(self.player.run, in_lesson, named_node);
        }
        if path.is_empty() {
            return Ok(());
        }
        let has_field = |depth: &Depth| {
            let paths = fields::paths(self.player.run.lab(), node, *depth);
            paths.iter().any(|known| known == path)
        };
        if !has_field(&self.player.depth) {
            let other = Depth::ALL.into_iter().find(has_field);
            self.prefs.depth = other.filter(|_| !in_lesson).ok_or(warning)?;
        }
        self.selection.fields.reveal(Some(path.to_owned()));
        Ok(())
    }

    /// Shows a field that the search has found.
    pub(in crate::store) fn show_field(&mut self, value: &str) {
        self.player.run.panels.calls.search = None;
        if self.open_field(value, None).is_ok() {
            self.prefs.tabs.choose(Tab::Node);
        }
    }
}
