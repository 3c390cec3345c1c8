//! Plays a script a few steps at a time, so that a page stays responsive while it opens a long run.
use super::{OnFailure, Player};
use crate::command::Command;
use crate::file::{Parser, Step};
use crate::run::Run;
use crate::{OpenOptions, is_scenario};
use cluster::input::Input;
use etcd_scripts::ScriptError;

/// A script that is being played. It gives the same run as [`play`](crate::play).
pub struct Replay {
    player: Player,
    steps: std::vec::IntoIter<Step>,
    /// The virtual time at which the `run` command in progress ends.
    run_end_ms: Option<u64>,
    /// The sum of the durations of all `run` commands.
    duration_ms: u64,
}

impl Replay {
    /// Parses a script. A trace and an etcd test script have nothing to play.
    ///
    /// # Errors
    /// Returns at least one error if the script or its cluster is invalid.
    pub fn new(source: &str) -> Result<Self, Vec<ScriptError>> {
        let options = OpenOptions::default();
        let (player, steps) = if is_scenario(source) {
            let mut parser = Parser::new(source, &options);
            let steps = Vec::from_iter(&mut parser);
            let scenario = parser.finish()?;
            let mut player =
                Player::for_scenario(&scenario, OnFailure::Stop).map_err(|error| vec![error])?;
            player.start_nodes(&scenario).map_err(|error| vec![error])?;
            (player, steps)
        } else {
            let run = crate::play(source, &options)?;
            (Player::new(run.timeline, 1), Vec::new())
        };
        let duration_ms = steps.iter().filter_map(duration_ms).fold(0, u64::saturating_add);
        Ok(Self { player, steps: steps.into_iter(), run_end_ms: None, duration_ms })
    }

    /// Plays at most `count` commands or steps of a `run` command. Returns whether the script has
    /// ended.
    ///
    /// # Errors
    /// Returns the error of the command that failed.
    pub fn advance(&mut self, count: usize) -> Result<bool, ScriptError> {
        let player = &mut self.player;
        for _ in 0..count {
            match self.run_end_ms {
                Some(end_ms) if player.has_step_due_by(end_ms) => player.push(Input::Next)?,
                Some(end_ms) => {
                    player.wait_until(end_ms)?;
                    self.run_end_ms = None;
                }
                None => {
                    let Some(step) = self.steps.next() else {
                        return Ok(true);
                    };
                    let now_ms = player.run.timeline.lab().now_ms();
                    self.run_end_ms = duration_ms(&step).map(|ms| now_ms.saturating_add(ms));
                    match self.run_end_ms {
                        Some(_) => player.begin_step(&step),
                        None => player.play_step(&step)?,
                    }
                }
            }
        }
        Ok(false)
    }

    /// Returns the share of the script's virtual time that has been played, from 0 to 100.
    pub fn percent(&self) -> u64 {
        let played_ms = self.player.run.timeline.lab().now_ms();
        (played_ms.saturating_mul(100) / self.duration_ms.max(1)).min(100)
    }

    /// Returns the run as far as it has been played.
    pub fn finish(self) -> Run {
        self.player.finish()
    }
}

fn duration_ms(step: &Step) -> Option<u64> {
    match step.command {
        Command::Run(ms) => Some(ms),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "cluster nodes=3 seed=4\nrun until leader\n# A write.\nput leader x=1\n\
        run 1s\nmark written\ncrash 2\nrun 3s\nstep 2\n";

    #[test]
    fn a_replay_in_slices_of_any_size_gives_the_run_of_the_script() {
        let whole = crate::play(SCRIPT, &OpenOptions::default()).unwrap();
        for count in [1, 7, usize::MAX] {
            let mut replay = Replay::new(SCRIPT).unwrap();
            while !replay.advance(count).unwrap() {}
            let run = replay.finish();
            assert!(run.timeline.lab() == whole.timeline.lab());
            assert_eq!(run.timeline.inputs(), whole.timeline.inputs());
            assert_eq!((&run.commands, &run.captions), (&whole.commands, &whole.captions));
        }
    }

    #[test]
    fn a_single_long_command_is_played_in_slices() {
        let mut replay = Replay::new("cluster nodes=3\nrun 20s\n").unwrap();
        let mut percents = Vec::new();
        while !replay.advance(500).unwrap() {
            percents.push(replay.percent());
        }
        assert!(percents.len() > 2 && percents.is_sorted_by(|a, b| a < b), "{percents:?}");
        assert_eq!(replay.percent(), 100);
    }
}
