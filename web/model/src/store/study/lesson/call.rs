//! The call that a card shows under the diagram.
use super::Lessons;
use crate::store::run::RunState;
use crate::store::run::selection::calls::SelectedCall;
use causes::calls::{Cursor, FunctionText, StepCalls};
use raft_core::calls::Call;
use script::InspectorCue;
use std::rc::Rc;

/// A function call in the card's step. Like the card's text, it stays on screen while the learner
/// moves through the run.
#[derive(Clone, Debug)]
pub(crate) struct CardCall {
    pub step: Rc<StepCalls>,
    pub index: usize,
    /// Text that identifies the source line that the card is about.
    pub quote: Option<String>,
}

impl CardCall {
    /// Returns the call that a `look call=` command names, if `run` is at that command's step.
    pub(super) fn of_cue(cue: &InspectorCue, run: &RunState) -> Option<Self> {
        let selector = cue.call.as_ref()?;
        if cue.position != run.position() {
            return None;
        }
        let step = run.step_calls();
        let index = step.calls.spelled(&selector.function).nth(selector.occurrence)?;
        Some(CardCall { step, index, quote: cue.quote.clone() })
    }

    pub(crate) fn call(&self) -> &Call {
        &self.step.calls[self.index]
    }

    /// Returns the number of the line that the card quotes, if the source has been fetched and
    /// contains the quote.
    pub(crate) fn quoted_line(&self) -> Option<u32> {
        FunctionText::for_call(self.call())?.quoted_line(self.call(), self.quote.as_deref()?)
    }

    /// Returns the cursor at which the learner starts to step through the call.
    pub(crate) fn cursor(&self) -> Cursor {
        match self.quoted_line() {
            Some(line) => self.step.calls.at_or_above(self.index, line),
            None => self.step.calls.opening(self.index),
        }
    }
}

impl Lessons<'_> {
    /// If a link has opened a call in the source view during a lesson, closes that view and shows
    /// the call under the card's diagram instead.
    pub(in crate::store) fn move_call_to_card(&mut self) {
        let selected = self.player.playback.selected_call(self.player.run);
        let (Some(lesson), Some(SelectedCall { step, index, is_chosen: true })) =
            (&mut self.study.lesson, selected)
        else {
            return;
        };
        // If the card already shows this call, keep its quote.
        if lesson.call.as_ref().is_none_or(|call| call.index != index) {
            lesson.call = Some(CardCall { step, index, quote: None });
        }
        self.selection.source.is_open = false;
    }
}
