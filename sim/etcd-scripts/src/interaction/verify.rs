//! Runs a whole script, to compare its output with the recorded one or to collect it.
use super::Interaction;
use crate::{Difference, ScriptError};
use cluster::event::{Event, LabEvent};
use cluster::input::Input;
use std::sync::Arc;

/// Runs a script to its end, or fails at the first command whose output differs from the recorded
/// one. A panic in `raft-core` propagates, and [`Interaction::current`] is then the command that
/// caused it.
pub fn verify(interaction: &mut Interaction) -> Result<(), Box<Difference>> {
    while !interaction.is_finished() {
        let command =
            interaction.current().map_or_else(Arc::default, |directive| directive.text.clone());
        for event in interaction.apply(&Input::Next) {
            if let Event::Lab(LabEvent::ScriptOutput { line, actual, expected, matches: false }) =
                event
            {
                let failure = interaction.failure().cloned();
                let error = failure.or_else(|| interaction.script.mistake(line));
                return Err(Box::new(Difference { line, command, expected, actual, error }));
            }
        }
    }
    Ok(())
}

/// Runs a script that has not started yet and returns the output of every command. Each output ends
/// in a newline.
pub fn outputs(interaction: &mut Interaction) -> Result<Vec<String>, ScriptError> {
    let mut outputs = Vec::new();
    while !interaction.is_finished() {
        for event in interaction.apply(&Input::Next) {
            if let Event::Lab(LabEvent::ScriptOutput { actual, .. }) = event {
                outputs.push(actual.to_string());
            }
        }
    }
    match interaction.failure() {
        Some(error) => Err(error.clone()),
        None => Ok(outputs),
    }
}
