//! The call that a card shows under the diagram.
use crate::store::RunState;
use analysis::calls::{Cursor, FunctionText, StepCalls};
use raft_core::calls::Call;
use script::InspectorCue;
use std::rc::Rc;

/// A call of the card's step. Like the card's text, it stays while the learner moves in the run.
#[derive(Clone, Debug)]
pub(crate) struct CardCall {
    pub step: Rc<StepCalls>,
    pub index: usize,
    /// A piece of the line that the card is about.
    pub quote: Option<String>,
}

impl CardCall {
    /// Returns the call that a cue names, if `run` is at the cue's step.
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

    /// Returns the line that the card quotes, if the source has been fetched and has it.
    pub(crate) fn quoted_line(&self) -> Option<u32> {
        FunctionText::for_call(self.call())?.quoted_line(self.call(), self.quote.as_deref()?)
    }

    /// Returns the moment from which the learner steps through the call.
    pub(crate) fn cursor(&self) -> Cursor {
        match self.quoted_line() {
            Some(line) => self.step.calls.at_or_above(self.index, line),
            None => self.step.calls.opening(self.index),
        }
    }
}
