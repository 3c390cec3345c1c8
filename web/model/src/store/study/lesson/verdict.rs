//! Grades a challenge's run from a result link, as `raftglass check --links` does.
use super::Lesson;
use crate::store::run::task::GoalResult;
use activity::ChallengeRun;
use course::challenge::{Challenge, Rejection};

/// The grade of a run. The inputs do not include the passing of time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Reached {
        inputs: usize,
    },
    NotReached {
        inputs: usize,
    },
    /// The run was made after the solution was played.
    SolutionShown,
    /// The run has a command that the challenge does not allow.
    Forbidden {
        command: String,
    },
    /// The run fails, or is not one of this challenge.
    OtherRun,
}

impl Lesson {
    /// Makes this challenge show the result in a link, instead of waiting for the learner's own.
    pub(in crate::store) fn grade_linked_run(&mut self, run: &ChallengeRun) {
        let verdict = self.judge(run);
        if let Verdict::Reached { inputs } = verdict {
            self.task.result = Some(GoalResult { inputs, link: run.link.encode().ok() });
        }
        self.verdict = Some(verdict);
    }

    fn judge(&self, run: &ChallengeRun) -> Verdict {
        if run.is_shown {
            return Verdict::SolutionShown;
        }
        let Ok(challenge) = Challenge::read(&self.id, &self.solved_script) else {
            return Verdict::OtherRun;
        };
        match challenge.judge(&run.link) {
            Ok(grade) if grade.reached.is_some() => Verdict::Reached { inputs: grade.inputs },
            Ok(grade) => Verdict::NotReached { inputs: grade.inputs },
            Err(Rejection::NotAllowed { command, .. }) => Verdict::Forbidden { command },
            Err(_) => Verdict::OtherRun,
        }
    }
}
