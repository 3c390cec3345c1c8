//! Writes a failed run as a script, shrinks it, and replays it.
use crate::files::{self, PathError};
use crate::out_dir;
use crate::out_file;
use crate::panics::catch;
use crate::script::describe_violation;
use cluster::ClusterConfig;
use cluster::event::Violation;
use cluster::input::Input;
use script::{self, OpenOptions};
use std::path::Path;
use swarm::{self, RandomRun};

enum Fault {
    Violation(Violation),
    /// The simulator panicked. The string has the message and the source location.
    Panic(String),
}

/// A random run that violated an invariant or panicked.
pub(super) struct Failure {
    seed: u64,
    fault: Fault,
    config: ClusterConfig,
    inputs: Vec<Input>,
}

impl Failure {
    /// Returns the failure of a run, or `None` if it passed. `panic` is the message if the run
    /// panicked.
    pub(super) fn from_run(seed: u64, run: &RandomRun, panic: Option<String>) -> Option<Self> {
        let violation = || run.violation().cloned().map(Fault::Violation);
        Some(Self {
            seed,
            fault: panic.map(Fault::Panic).or_else(violation)?,
            config: run.config().clone(),
            inputs: run.inputs().to_vec(),
        })
    }

    /// Writes the script, shrinks the run, overwrites the script with the shorter one, and replays
    /// it. Returns a report. `notify` receives the description before shrinking starts.
    pub(super) fn write(mut self, dir: &Path, notify: impl Fn(&str)) -> String {
        let path = out_dir::unused_path(dir, &format!("seed-{}", self.seed), "raft");
        // Save first, so that the failure is not lost if the slow shrinking is interrupted.
        let first = self.save(&path);
        let description = format!("seed {}: {}", self.seed, self.description());
        notify(&description);
        self.shrink();
        match first.and_then(|()| self.save(&path)) {
            Ok(()) => format!(
                "{description}\n  {} steps in {}; {}",
                self.inputs.len(),
                files::name(&path),
                self.replay()
            ),
            Err(error) => format!("{description}\n  {error}"),
        }
    }

    fn save(&self, path: &Path) -> Result<(), PathError> {
        out_file::write(path, &self.script())
    }

    fn description(&self) -> String {
        match &self.fault {
            Fault::Violation(violation) => describe_violation(violation),
            Fault::Panic(message) => format!("the simulator panicked: {message}"),
        }
    }

    /// Shrinks the run if it violated an invariant. A panic is not shrunk, because that would
    /// trigger it repeatedly.
    fn shrink(&mut self) {
        if let Fault::Violation(Violation { invariant, .. }) = &self.fault {
            let shrunk = catch(|| swarm::shrink_violation(&self.config, &self.inputs, invariant));
            if let Ok((config, inputs)) = shrunk {
                (self.config, self.inputs) = (config, inputs);
            }
        }
    }

    /// Returns a script that reproduces the failure.
    fn script(&self) -> String {
        let (played, end) = match (&self.fault, &self.inputs[..]) {
            // The last input panics, so it is written without being played.
            (Fault::Panic(_), [before @ .., last]) => (before, script::command_text(last) + "\n"),
            (Fault::Panic(_), none) => (none, String::new()),
            (Fault::Violation(found), all) => {
                (all, format!("expect violated({})\n", found.invariant))
            }
        };
        let title = self.description().replace('\n', " ");
        let played = catch(|| swarm::script(&self.config, played)).unwrap_or_default();
        let text = format!("# Seed {}: {title}\n{played}{end}", self.seed);
        script::format(&text).unwrap_or(text)
    }

    /// Parses and plays [`Self::script`], and describes whether the failure occurs again.
    fn replay(&self) -> String {
        let played = catch(|| script::play_until_error(&self.script(), &OpenOptions::default()));
        match (&self.fault, played) {
            (Fault::Panic(_), Err(_)) => "replayed: it panics again".to_string(),
            (Fault::Panic(_), Ok(_)) => "replayed: it does not panic".to_string(),
            (_, Err(message)) => format!("replayed: the simulator panicked: {message}"),
            (_, Ok(Err(errors))) => format!("replayed: the script does not parse: {}", errors[0]),
            (Fault::Violation(Violation { invariant, .. }), Ok(Ok((run, _)))) => {
                let violations = run.timeline.lab().violations();
                if violations.iter().any(|found| found.invariant == *invariant) {
                    format!("replayed: {invariant} is violated again")
                } else {
                    format!("replayed: {invariant} holds")
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;
    use swarm::Recipe;

    #[test]
    fn panics_are_written_with_their_message_and_the_input_that_caused_them() {
        let mut run = RandomRun::new(1, Recipe::Everything, None);
        run.play(60);
        let failure = Failure::from_run(1, &run, Some("index 5\nis too far (raft.rs:7)".into()));
        let dir = std::env::temp_dir().join(format!("raftglass-panic-{}", std::process::id()));
        files::create_dir(&dir).expect("the directory can be created");
        let report = failure.expect("a panic is a failure").write(&dir, |_| {});
        assert!(report.contains("seed 1: the simulator panicked: index 5\nis too far (raft.rs:7)"));
        // The simulator did not really panic.
        assert!(report.ends_with("replayed: it does not panic"), "{report}");
        let text = fs::read_to_string(dir.join("seed-1.raft")).expect("it is written");
        fs::remove_dir_all(&dir).expect("it can be removed");
        assert!(
            text.starts_with(
                "# Seed 1: the simulator panicked: index 5 is too far (raft.rs:7)\ncluster "
            ),
            "{text}"
        );
        script::play_until_error(&text, &OpenOptions::default()).expect("it can be read");
    }
}
