//! Checks whether Raft can produce the logs that a script's `disk` lines set.
use puzzle::Reachability;
use puzzle::report::{self, Language};
use script::{InitialLogs, Run, ScriptError};
use story::i18n::Locale;
use story::keys;

/// Returns a sentence that says why Raft cannot produce the run's initial logs. Returns `None` if
/// it can, or if the solver cannot tell.
pub(crate) fn warning(run: &Run) -> Option<String> {
    let reason = match InitialLogs::new(run.timeline.lab().config()?) {
        InitialLogs::Empty | InitialLogs::Unsupported => return None,
        InitialLogs::DifferentCommands { nodes, index, term } => {
            let args = [
                ("a", nodes[0]),
                ("b", nodes[1]),
                ("index", index),
                ("term", term),
            ];
            let args = args.map(|(name, number)| (name, number.to_string()));
            Locale::EN.format(keys::PUZZLE_DIFFERENT_COMMANDS, &args)
        }
        InitialLogs::Puzzle(text) => {
            let puzzle = puzzle::parse::parse(&text).ok()?.puzzle;
            let Reachability::Unreachable(reason) = puzzle::reachability(&puzzle) else {
                return None;
            };
            report::reason(&puzzle, &reason, Language::English).replace('\n', " ")
        }
    };
    Some(format!("Raft cannot produce the initial logs. {reason}"))
}

/// Returns the [`warning`] at the first `disk` line of `source`, the script of the run.
pub(crate) fn located_warning(source: &str, run: &Run) -> Option<ScriptError> {
    let is_disk = |line: &str| line.split_whitespace().next() == Some("disk");
    let line = source.lines().position(is_disk).map_or(1, |at| at + 1);
    warning(run).map(|text| ScriptError::new(line, text))
}
