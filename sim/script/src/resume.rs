//! Runs additional commands on an existing timeline.
use super::file::Parser;
use super::{OpenOptions, player};
use etcd_scripts::ScriptError;
use timeline::Timeline;

/// Runs commands at the current position, as if they continued the timeline's script. If the
/// position is in the past, the recorded steps after it are replaced.
///
/// # Errors
/// Returns all parse errors, in which case nothing has run, or the error of the first command that
/// failed. Line numbers are 1-based and refer to `text`.
pub fn play_commands(timeline: Timeline, text: &str) -> (Timeline, Result<(), Vec<ScriptError>>) {
    let lab = timeline.lab();
    if !lab.is_interactive() {
        let reason = "cannot run commands while replaying an etcd test script or a trace";
        return (timeline, Err(vec![ScriptError::new(1, reason)]));
    }
    // The parser requires `cluster` first. `shifted_up(1)` removes this line from line numbers.
    let version = crate::version::argument(lab.version());
    let source = format!("cluster nodes={}{version}\n{text}", lab.nodes().len());
    let marks = timeline.names().to_vec();
    let parser = || Parser::continuing(&source, &OpenOptions::default(), &marks);
    match parser().finish() {
        Err(errors) => {
            let errors = errors.into_iter().map(|error| error.shifted_up(1)).collect();
            (timeline, Err(errors))
        }
        Ok(scenario) if !scenario.setup.config.disks.is_empty() => {
            let reason = "`disk` must come directly after `cluster`, at the start of the script";
            (timeline, Err(vec![ScriptError::new(1, reason)]))
        }
        Ok(_) => {
            let (timeline, failure) = player::continue_run(timeline, &mut parser());
            let failure = failure.map(|error| vec![error.shifted_up(1)]);
            (timeline, failure.map_or(Ok(()), Err))
        }
    }
}
