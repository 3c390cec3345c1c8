//! Checks that each `look line=` quotes the function that it calls.
use script::{InspectorCue, Run, ScriptError};

/// The name and the source of each traced function.
const FUNCTIONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/functions.rs"));

/// Returns an error for each quote that its function lacks. `run` must be the run of `script`.
pub(super) fn errors(script: &str, run: &Run) -> Vec<ScriptError> {
    script::inspector_cues(script, run).iter().filter_map(error).collect()
}

fn error(cue: &InspectorCue) -> Option<ScriptError> {
    let (name, quote) = (&cue.call.as_ref()?.function, cue.quote.as_deref()?);
    // Another check reports a function that does not exist.
    let (_, source) = FUNCTIONS.iter().find(|(known, _)| known == name)?;
    if source.lines().any(|line| line.contains(quote)) {
        return None;
    }
    let reason = format!(
        "no line of `{name}` contains `{quote}`: copy a piece of one line from the Rust source \
         that the card shows"
    );
    Some(ScriptError::new(cue.line, reason))
}
