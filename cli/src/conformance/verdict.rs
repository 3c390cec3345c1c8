//! Runs a script and compares its outputs.
use super::report::describe;
use crate::{check, panics::catch, script::report};
use datadriven::Form;
use raft_core::ProbeStrategy;
use rafttest::interaction::{self, Interaction, Script};
use rafttest::suites::{self, Suite};
use script::{self, Difference, Kind, OpenOptions, ScriptError, is_scenario, kind_of};
use std::path::Path;

/// Runs a script of any kind. A scenario passes if it runs to its end without an unexpected violation, any other script if every
/// output matches the recorded one. The error is a report that ends with a line break.
pub fn judge(file: &Path, source: &str, probe: ProbeStrategy) -> Result<(), String> {
    let name = &file.display().to_string();
    let invalid = |error| report(file, &[error]) + "\n";
    if is_scenario(source) {
        let options = OpenOptions {
            probe: Some(probe),
            ..OpenOptions::default()
        };
        let run = script::play(source, &options).map_err(|mut errors| invalid(errors.remove(0)))?;
        return check::verdict(&run).map_err(|reason| format!("{name}: {reason}\n"));
    }
    let directives = datadriven::parse(source, Form::Strict).map_err(invalid)?;
    if directives.is_empty() {
        let reason = "there is no command in this file";
        return Err(invalid(ScriptError::new(1, reason)));
    }
    let suite = match kind_of(&directives) {
        Kind::Quorum => Suite::Quorum,
        Kind::ConfChange => Suite::ConfChange,
        Kind::Unknown | Kind::Interaction | Kind::Scenario => {
            let script = Script::from_directives(directives).map_err(invalid)?;
            let interaction = Interaction::new(script).with_probe(probe);
            return play(name, interaction, interaction::judge);
        }
    };
    let difference = catch(|| suites::judge(suite, &directives))
        .map_err(|reason| panicked(name, directives[0].line, "this script", &reason))?
        .map_err(invalid)?;
    difference.map_or(Ok(()), |difference| Err(describe(name, &difference)))
}

/// Plays a script and catches panics of raft, so that the other scripts still run.
fn play(
    file: &str,
    mut interaction: Interaction,
    judge: impl FnOnce(&mut Interaction) -> Result<(), Box<Difference>>,
) -> Result<(), String> {
    match (catch(|| judge(&mut interaction)), interaction.current()) {
        (Ok(judged), _) => judged.map_err(|difference| describe(file, &difference)),
        (Err(reason), Some(at)) => Err(panicked(file, at.line, &at.text, &reason)),
        (Err(reason), None) => Err(panicked(file, 0, "", &reason)),
    }
}

/// raft panics, as etcd's does, when its own invariants are violated.
fn panicked(file: &str, line: usize, command: &str, reason: &str) -> String {
    format!("{file}:{line}: {command}\n  raft panicked: {reason}\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_is_reported_as_a_failure() {
        let script = Script::parse("raft-state\n----\nok\n", Form::Strict).expect("it is right");
        let verdict = play("a.txt", Interaction::new(script), |interaction| {
            interaction.apply(&cluster::input::Input::Next);
            panic!("tocommit(3) is out of range [lastIndex(2)]");
        });
        let report = verdict.expect_err("the panic is not lost");
        assert!(report.ends_with("raft panicked: tocommit(3) is out of range [lastIndex(2)]\n"));
    }
}
