//! Runs an etcd test script and compares its outputs with the recorded ones.
mod diff;

use crate::error::CliError;
use crate::files;
use crate::panics::catch;
use crate::script::{check_violations, format_errors};
use etcd_scripts::Form;
use etcd_scripts::interaction::{self, Interaction, Script};
use etcd_scripts::suites::{self, Suite};
use raft_core::ProbeStrategy;
use script::{self, Difference, OpenOptions, ScriptError, ScriptKind, is_scenario, kind_of};
use std::path::Path;

/// Checks an etcd test script and returns its summary line. The error describes the first
/// difference.
pub(crate) fn check(file: &Path, source: &str) -> Result<String, CliError> {
    // Without recorded outputs there is nothing to compare, but the commands might be invalid.
    if !has_recorded_outputs(source)
        && let Err(errors) = script::play(source, &OpenOptions::default())
    {
        return Err(CliError::Failed(format_errors(file, &errors)));
    }
    compare(file, source, ProbeStrategy::default())?;
    Ok("the output matches the recorded output".to_string())
}

/// Whether a script has the separator that precedes a command's recorded output.
pub(crate) fn has_recorded_outputs(source: &str) -> bool {
    source.lines().any(|line| line.trim() == "----")
}

/// Runs a script of any kind. A scenario passes if it runs to its end without an unexpected
/// violation. Any other script passes if every output matches the recorded one. The error is a
/// report that ends with a newline.
pub(crate) fn compare(file: &Path, source: &str, probe: ProbeStrategy) -> Result<(), CliError> {
    let name = &files::name(file);
    let invalid = |error| CliError::Failed(format_errors(file, &[error]) + "\n");
    if is_scenario(source) {
        let options = OpenOptions { probe: Some(probe), ..OpenOptions::default() };
        let run = script::play(source, &options).map_err(|mut errors| invalid(errors.remove(0)))?;
        return check_violations(file, &run)
            .map_err(|error| CliError::Failed(format!("{error}\n")));
    }
    let directives = etcd_scripts::parse(source, Form::Strict).map_err(invalid)?;
    if directives.is_empty() {
        let reason = "the file contains no commands";
        return Err(invalid(ScriptError::new(1, reason)));
    }
    let suite = match kind_of(&directives) {
        ScriptKind::Quorum => Suite::Quorum,
        ScriptKind::ConfChange => Suite::ConfChange,
        ScriptKind::Unknown | ScriptKind::Interaction | ScriptKind::Scenario => {
            let script = Script::from_directives(directives).map_err(invalid)?;
            let interaction = Interaction::new(script).with_probe(probe);
            return verify_interaction(name, interaction, interaction::verify);
        }
    };
    let difference = catch(|| suites::verify(suite, &directives))
        .map_err(|reason| panic_error(name, directives[0].line, "this script", &reason))?
        .map_err(invalid)?;
    difference.map_or(Ok(()), |difference| Err(CliError::Failed(diff::describe(name, &difference))))
}

/// Runs `verify` on an interaction script. A difference or a panic becomes the error, so that the
/// remaining scripts still run.
fn verify_interaction(
    file: &str,
    mut interaction: Interaction,
    verify: impl FnOnce(&mut Interaction) -> Result<(), Box<Difference>>,
) -> Result<(), CliError> {
    match (catch(|| verify(&mut interaction)), interaction.current()) {
        (Ok(verified), _) => {
            verified.map_err(|difference| CliError::Failed(diff::describe(file, &difference)))
        }
        (Err(reason), Some(at)) => Err(panic_error(file, at.line, &at.text, &reason)),
        (Err(reason), None) => Err(panic_error(file, 0, "", &reason)),
    }
}

/// Returns the error for a panic. Like etcd, `raft-core` panics when one of its invariants is
/// violated.
fn panic_error(file: &str, line: usize, command: &str, reason: &str) -> CliError {
    CliError::Failed(format!("{file}:{line}: {command}\n  raft panicked: {reason}\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_is_reported_as_a_failure() {
        let script =
            Script::parse("raft-state\n----\nok\n", Form::Strict).expect("the script is valid");
        let verdict = verify_interaction("a.txt", Interaction::new(script), |interaction| {
            interaction.apply(&cluster::input::Input::Next);
            panic!("tocommit(3) is out of range [lastIndex(2)]");
        });
        let report = verdict.expect_err("the panic is not lost").to_string();
        assert!(report.ends_with("raft panicked: tocommit(3) is out of range [lastIndex(2)]\n"));
    }
}
