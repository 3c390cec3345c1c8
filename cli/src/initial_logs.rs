//! Checks whether Raft can produce the logs that a script's `disk` lines set.
use narration::i18n::Locale;
use narration::keys;
use puzzle::Reachability;
use puzzle::report::{self, Language};
use script::{InitialLogs, OpenOptions, Run, ScriptError};

/// Returns a sentence that says why Raft cannot produce the run's initial logs. Returns `None` if
/// it can, or if the solver cannot tell.
pub(crate) fn warning(run: &Run) -> Option<String> {
    let reason = match InitialLogs::new(run.timeline.lab().config()?) {
        InitialLogs::Empty | InitialLogs::Unsupported => return None,
        InitialLogs::DifferentCommands { nodes, index, term } => {
            let args = [("a", nodes[0]), ("b", nodes[1]), ("index", index), ("term", term)];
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
    Some(ScriptError::new(first_disk_line(source)?, warning(run)?))
}

/// Like [`located_warning`], but plays the script first if it has a `disk` line.
pub(crate) fn script_warning(source: &str) -> Option<ScriptError> {
    first_disk_line(source)?;
    let (run, _) = script::play_until_error(source, &OpenOptions::default()).ok()?;
    located_warning(source, &run)
}

fn first_disk_line(source: &str) -> Option<usize> {
    let is_disk = |line: &str| line.split_whitespace().next() == Some("disk");
    source.lines().position(is_disk).map(|at| at + 1)
}
