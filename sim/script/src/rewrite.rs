//! Replaces the recorded outputs of a script with its actual outputs.
use super::{ScriptError, ScriptKind, is_scenario, kind_of, unknown_command};
use etcd_scripts::Form;
use etcd_scripts::interaction::{self, Interaction, Script};
use etcd_scripts::suites::{self, Suite};
use raft_core::ProbeStrategy;

/// Runs a script and returns its text with the actual output of each command. Comments and layout
/// are preserved. A scenario has no recorded outputs and is returned unchanged.
pub fn rewrite(source: &str, probe: ProbeStrategy) -> Result<String, ScriptError> {
    if is_scenario(source) {
        return Ok(source.to_string());
    }
    let directives = etcd_scripts::parse(source, Form::Strict)?;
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
    Ok(etcd_scripts::record(source, &directives, &outputs))
}
