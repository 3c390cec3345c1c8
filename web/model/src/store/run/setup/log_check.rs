//! Whether Raft can produce the logs that a run starts with.
//!
//! The solver is in the puzzle page's module, which is only loaded for a script with `disk` lines.
//! A native test checks the built-in scenarios instead.
use super::Source;
use crate::i18n::Locale;
use crate::store::run::RunState;
use script::InitialLogs;
use timeline::lab::Lab;

/// The initial logs of a run, and the solver's answer.
#[derive(Clone)]
pub struct LogCheck {
    pub logs: InitialLogs,
    /// The language in which the answer was last requested.
    requested_in: Option<Locale>,
    /// Why Raft cannot produce the logs, if the solver has found a reason.
    pub reason: Option<String>,
}

impl LogCheck {
    pub(crate) fn new(source: &Source, lab: &Lab) -> Self {
        let config = lab.config().filter(|_| matches!(source, Source::Custom(_)));
        LogCheck {
            logs: config.map_or(InitialLogs::Empty, InitialLogs::new),
            requested_in: None,
            reason: None,
        }
    }

    /// Returns whether it is known that Raft cannot produce the logs.
    pub(crate) fn has_failed(&self) -> bool {
        self.reason.is_some() || matches!(self.logs, InitialLogs::DifferentCommands { .. })
    }
}

impl RunState {
    /// Returns the initial logs as a puzzle for the solver to check. Returns `None` if there is
    /// nothing to check, or if the last request was already in this language.
    pub fn take_unchecked_logs(&mut self, locale: Locale) -> Option<String> {
        let check = &mut self.log_check;
        let InitialLogs::Puzzle(text) = &check.logs else {
            return None;
        };
        (check.requested_in.replace(locale) != Some(locale)).then(|| text.clone())
    }

    /// Records why Raft cannot produce `logs`, unless another run has been opened meanwhile.
    pub(in crate::store) fn on_impossible_logs(&mut self, logs: String, reason: String) {
        let check = &mut self.log_check;
        if check.logs == InitialLogs::Puzzle(logs) {
            check.reason = Some(reason);
        }
    }
}
