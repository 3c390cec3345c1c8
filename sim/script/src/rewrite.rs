//! Replaces the recorded outputs of a script with its actual outputs.
use super::{ScriptError, ScriptKind, is_scenario, kind_of, unknown_command};
use datadriven::Form;
use raft_core::ProbeStrategy;
use rafttest::interaction::{self, Interaction, Script};
use rafttest::suites::{self, Suite};

/// Runs a script and returns its text with the actual output of each command. Comments and layout
/// are preserved. A scenario has no recorded outputs and is returned unchanged.
pub fn rewrite(source: &str, probe: ProbeStrategy) -> Result<String, ScriptError> {
    if is_scenario(source) {
        return Ok(source.to_string());
    }
    let directives = datadriven::parse(source, Form::Strict)?;
    if directives.is_empty() {
        return Err(unknown_command(&directives));
    }
    let outputs = match kind_of(&directives) {
        ScriptKind::Quorum => suites::outputs(Suite::Quorum, &directives)?,
        ScriptKind::ConfChange => suites::outputs(Suite::ConfChange, &directives)?,
        ScriptKind::Interaction | ScriptKind::Scenario | ScriptKind::Unknown => {
            let script = Script::from_directives(directives.clone())?;
            interaction::outputs(&mut Interaction::new(script).with_probe(probe))?
        }
    };
    Ok(datadriven::record(source, &directives, &outputs))
}
