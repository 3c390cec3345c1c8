//! Grades submitted solutions of challenges by replaying them.
//!
//! A result is a [`Link`] whose view contains the id of the challenge. Only the *inputs* of its run
//! count. When replayed, they must reach the exact start state of the challenge, continue with
//! permitted inputs, and reach the goal. The goal comes from the grader's copy of the challenge, so
//! goals, marks and expectations in the link cannot affect the grade.
use crate::lesson;
use crate::link::Link;
use cluster::Cluster;
use script::{Goal, Run, ScriptError};
use std::fmt;
use timeline::Timeline;

/// The prefix of the challenge id in the `view` field of a result link.
const VIEW_PREFIX: &str = "challenge=";

/// A parsed challenge that can grade results.
#[derive(Clone, Debug)]
pub struct Challenge {
    /// The name of the challenge's directory.
    pub id: String,
    /// The number of inputs in the reference solution, not counting the passing of time.
    pub par: usize,
    goal: Goal,
    /// The script including the solution, kept for rebuilding the start with a different seed.
    script: String,
    /// Earlier versions of the goal, which are also accepted. They are the `goal` commands directly
    /// after the first.
    former_goals: Vec<Goal>,
    /// The run up to the goal.
    start: Run,
}

/// The grade of a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The position at which the goal was first reached, or `None` if it never was.
    pub reached: Option<usize>,
    /// The number of inputs until the goal was reached, or else until the end of the run, not
    /// counting the passing of time.
    pub inputs: usize,
    /// The seed of the run, if it differs from the challenge's seed.
    pub seed: Option<u64>,
}

/// The reason why a result cannot be graded.
#[derive(Clone, Debug, PartialEq)]
pub enum Rejection {
    /// The link does not name a challenge.
    NoChallenge,
    /// The result is for a different challenge.
    Other {
        /// The id of the challenge that the link names.
        found: String,
    },
    /// The script in the link fails.
    Run(ScriptError),
    /// The run does not pass through the start state of the challenge.
    DifferentStart,
    /// The run contains an input that the challenge does not allow.
    NotAllowed {
        /// The timeline position before the input.
        position: usize,
        /// The input as a command.
        command: String,
    },
}

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoChallenge => write!(f, "the link is not a challenge result"),
            Self::Other { found } => {
                write!(f, "the link is a result for a different challenge, {found}")
            }
            Self::Run(error) => write!(f, "the run cannot be replayed: {error}"),
            Self::DifferentStart => {
                write!(f, "the run does not start from the challenge's initial state")
            }
            Self::NotAllowed { position, command } => {
                write!(f, "the challenge does not allow `{command}` (step {position})")
            }
        }
    }
}

impl std::error::Error for Rejection {}

/// Returns the id of the challenge that a result link names.
pub fn challenge_id(link: &Link) -> Option<&str> {
    let id = link.view.strip_prefix(VIEW_PREFIX)?;
    Some(id.split(';').next().unwrap_or(id).trim()).filter(|id| !id.is_empty())
}

/// Creates the result link for the challenge `id` from a run saved as `script`.
pub fn result_link(id: &str, script: String, position: usize) -> Link {
    Link { position: Some(position), view: format!("{VIEW_PREFIX}{id}"), script, ..Link::default() }
}

impl Challenge {
    /// Parses a challenge from its script, which includes the solution.
    ///
    /// # Errors
    /// Fails if the script fails or has no goal.
    pub fn read(id: &str, script: &str) -> Result<Self, Vec<ScriptError>> {
        let solution = lesson::run(script)?;
        let mut goals = solution.goals.iter().cloned();
        let Some(goal) = goals.next() else {
            let last = script.lines().count();
            return Err(vec![ScriptError::new(last, "the challenge has no goal")]);
        };
        Ok(Self {
            id: id.to_owned(),
            script: script.to_owned(),
            par: count_actions(&solution.timeline, goal.position, solution.timeline.len()),
            start: lesson::run(&lesson::without_solution(script, &solution))?,
            former_goals: goals.filter(|other| other.position == goal.position).collect(),
            goal,
        })
    }

    /// Replays and grades the run in a result link. If the run has a different seed or an
    /// earlier simulator version, it is graded against this challenge rebuilt with those.
    ///
    /// # Errors
    /// Returns a [`Rejection`] if the link is not a valid attempt at this challenge.
    pub fn judge(&self, link: &Link) -> Result<Verdict, Rejection> {
        let found = challenge_id(link).ok_or(Rejection::NoChallenge)?.to_owned();
        if found != self.id {
            return Err(Rejection::Other { found });
        }
        let played = lesson::run(&link.script);
        let mut run = played.map_err(|mut errors| Rejection::Run(errors.swap_remove(0)))?;
        let seed = seed(&run).filter(|custom_seed| Some(*custom_seed) != seed(&self.start));
        if let Some(custom_seed) = seed {
            let other = Self::read(&self.id, &script::with_seed(&self.script, custom_seed));
            let other = other.ok().filter(|other| self::seed(&other.start) == seed);
            let verdict = other.ok_or(Rejection::DifferentStart)?.judge(link)?;
            return Ok(Verdict { seed, ..verdict });
        }
        let version = run.timeline.lab().version();
        if version != self.start.timeline.lab().version() {
            let other = Self::read(&self.id, &script::pin_to_version(&self.script, version)).ok();
            let other = other.filter(|other| other.start.timeline.lab().version() == version);
            return other.ok_or(Rejection::DifferentStart)?.judge(link);
        }
        let (begin, end) = (self.goal.position, run.timeline.len());
        run.timeline.seek(begin);
        if end < begin || run.timeline.lab() != self.start.timeline.lab() {
            return Err(Rejection::DifferentStart);
        }
        let goals = std::iter::once(&self.goal).chain(&self.former_goals);
        let mut goals: Vec<_> = goals.map(|goal| (goal, None)).collect();
        let mut reached = None;
        while reached.is_none() && run.timeline.position() < end {
            let position = run.timeline.position();
            let input = run.timeline.inputs().get(position);
            let forbidden = input.filter(|input| !self.goal.allowed.permits(input));
            if let Some(input) = forbidden {
                return Err(Rejection::NotAllowed {
                    position,
                    command: script::command_text(&input),
                });
            }
            if !run.timeline.step() {
                break;
            }
            let lab = run.timeline.lab();
            for (goal, since_ms) in &mut goals {
                if goal.observe(lab, self.start.timeline.names(), since_ms) {
                    reached = Some(position + 1);
                }
            }
        }
        Ok(Verdict {
            reached,
            inputs: count_actions(&run.timeline, begin, reached.unwrap_or(end)),
            seed: None,
        })
    }
}

/// Returns the seed of the run's cluster, or `None` for an etcd test script or a trace.
fn seed(run: &Run) -> Option<u64> {
    run.timeline.lab().cluster().map(Cluster::seed)
}

/// Counts the inputs at the positions `from..to`, not counting the passing of time.
pub fn count_actions(timeline: &Timeline, from: usize, to: usize) -> usize {
    let actions = timeline.inputs().interventions();
    actions.filter(|(at, _)| (from..to).contains(at)).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link::LinkError;
    use script::write;

    const SCRIPT: &str = "cluster nodes=3 seed=7\nrun until leader\nmark start\ngoal count(running) == 2 && committed(leader) >= 3\ncrash 3\nput 2 x=1\nput 2 y=1\nrun until committed(leader) >= 3\n";

    const ID: &str = "01-two-of-three";
    const SOLUTION: &str = "crash 1\nput 2 a=b\nput 2 c=d\nrun until committed(leader) >= 3\n";

    fn challenge() -> Challenge {
        Challenge::read(ID, SCRIPT).expect("the challenge should run")
    }

    /// Runs `commands` from the start of the challenge and returns the saved script.
    fn saved_script(commands: &str) -> String {
        let start = SCRIPT.split("goal").next().expect("`split` should yield a first part");
        let run = lesson::run(&format!("{start}{commands}")).expect("the script should run");
        write(&run.timeline)
    }

    /// Encodes a script as a result link, parses the link and grades it.
    fn grade_script(script: String) -> Result<Verdict, Rejection> {
        let text =
            result_link(ID, script, 0).encode().expect("the link should be within the size limits");
        challenge().judge(&Link::parse(&text).expect("the link should parse"))
    }

    #[test]
    fn results_are_graded_by_their_inputs() {
        assert_eq!(challenge().par, 3);
        let verdict = grade_script(saved_script(&format!("{SOLUTION}crash 2\n")))
            .expect("the result should be accepted");
        assert!(verdict.reached.is_some());
        assert_eq!(verdict.inputs, 3, "inputs after the goal do not count");
        let idle = grade_script(saved_script("run 2s\n")).expect("the result should be accepted");
        assert_eq!((idle.reached, idle.inputs, idle.seed), (None, 0, None));
    }

    #[test]
    fn a_start_with_a_different_seed_is_accepted_and_its_seed_reported() {
        let run = lesson::run(&script::with_seed(SCRIPT, 4711)).expect("the challenge should run");
        let verdict = grade_script(write(&run.timeline)).expect("the result should be accepted");
        assert!(verdict.reached.is_some());
        assert_eq!(verdict.seed, Some(4711));
    }

    #[test]
    fn a_goal_with_a_duration_is_reached_only_after_that_duration() {
        let script = SCRIPT.replace(">= 3\ncrash", ">= 3 for=2s\ncrash") + "run 3s\n";
        let challenge = Challenge::read(ID, &script).expect("the challenge should run");
        let reached = |rest: &str| {
            let verdict =
                challenge.judge(&result_link(ID, saved_script(&format!("{SOLUTION}{rest}")), 0));
            verdict.expect("the result should be accepted").reached.is_some()
        };
        assert!(!reached("run 1s\nrestart 1\nrun 2s\n"));
        assert!(reached("run 3s\n"));
    }

    #[test]
    #[ignore = "takes long: cargo xtask test"]
    fn other_starts_and_forbidden_inputs_are_rejected() {
        let early_crash = "cluster nodes=3 seed=5\ncrash 1\nrun 5s\n";
        for script in [early_crash, "cluster nodes=3 seed=7\n"] {
            assert_eq!(grade_script(script.to_owned()), Err(Rejection::DifferentStart));
        }
        for forbidden in ["rule quorum-size off", "set prevote=true"] {
            match grade_script(saved_script(&format!("{forbidden}\n{SOLUTION}"))) {
                Err(Rejection::NotAllowed { command, .. }) => assert_eq!(command, forbidden),
                other => panic!("{forbidden}: {other:?}"),
            }
        }
        let failing_expectation = saved_script(SOLUTION) + "goal leader\nexpect leader == 9\n";
        let endless = saved_script("") + "run 1000000s\n";
        for script in [failing_expectation, endless, "win\n".to_owned()] {
            assert!(matches!(grade_script(script), Err(Rejection::Run(_))));
        }
        let mut link = result_link("02-other;x", saved_script(SOLUTION), 0);
        let found = "02-other".to_owned();
        assert_eq!(challenge().judge(&link), Err(Rejection::Other { found }));
        link.view.clear();
        assert_eq!(challenge().judge(&link), Err(Rejection::NoChallenge));
    }

    #[test]
    fn goals_in_the_link_are_ignored() {
        let verdict = grade_script(saved_script("run 1s\n") + "goal leader\n")
            .expect("the result should be accepted");
        assert_eq!(verdict.reached, None);
    }

    #[test]
    fn truncated_links_are_rejected() {
        let text = result_link(ID, saved_script("crash 2\n"), 0)
            .encode()
            .expect("the link should be within the size limits");
        for cut in (4..text.len()).step_by(7) {
            match Link::parse(&text[..cut]) {
                Err(LinkError::Damaged | LinkError::NoFragment | LinkError::Unknown { .. }) => {}
                Err(other) => panic!("{other}"),
                Ok(link) => assert!(challenge().judge(&link).is_err(), "{cut}"),
            }
        }
    }
}
