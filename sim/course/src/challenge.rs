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
const VIEW: &str = "challenge=";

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
    earlier_goals: Vec<Goal>,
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
            Self::NoChallenge => write!(f, "the link is not the result of a challenge"),
            Self::Other { found } => write!(f, "the link is the result of {found}"),
            Self::Run(error) => write!(f, "its run cannot be played: {error}"),
            Self::DifferentStart => {
                write!(f, "its run does not begin where the challenge begins")
            }
            Self::NotAllowed { position, command } => {
                write!(
                    f,
                    "the challenge does not allow `{command}` (step {position})"
                )
            }
        }
    }
}

impl std::error::Error for Rejection {}

/// Returns the id of the challenge that a result link names.
pub fn named(link: &Link) -> Option<&str> {
    let id = link.view.strip_prefix(VIEW)?;
    Some(id.split(';').next().unwrap_or(id).trim()).filter(|id| !id.is_empty())
}

/// Creates the result link for the challenge `id` from a run saved as `script`.
pub fn result(id: &str, script: String, position: usize) -> Link {
    Link {
        position: Some(position),
        view: format!("{VIEW}{id}"),
        script,
        ..Link::default()
    }
}

impl Challenge {
    /// Parses a challenge from its script, which includes the solution.
    ///
    /// # Errors
    /// Fails if the script fails or has no goal.
    pub fn read(id: &str, script: &str) -> Result<Self, Vec<ScriptError>> {
        let whole = lesson::run(script)?;
        let mut goals = whole.goals.iter().cloned();
        let Some(goal) = goals.next() else {
            let last = script.lines().count();
            return Err(vec![ScriptError::new(last, "a challenge has a goal")]);
        };
        Ok(Self {
            id: id.to_owned(),
            script: script.to_owned(),
            par: count_actions(&whole.timeline, goal.position, whole.timeline.len()),
            start: lesson::run(&lesson::without_solution(script, &whole))?,
            earlier_goals: goals
                .filter(|other| other.position == goal.position)
                .collect(),
            goal,
        })
    }

    /// Replays and grades the run in a result link.
    ///
    /// # Errors
    /// Returns a [`Rejection`] if the link is not a valid attempt at this challenge.
    pub fn judge(&self, link: &Link) -> Result<Verdict, Rejection> {
        let found = named(link).ok_or(Rejection::NoChallenge)?.to_owned();
        if found != self.id {
            return Err(Rejection::Other { found });
        }
        let played = lesson::run(&link.script);
        let mut run = played.map_err(|mut errors| Rejection::Run(errors.swap_remove(0)))?;
        let seed = seed(&run).filter(|own| Some(*own) != seed(&self.start));
        if let Some(own) = seed {
            let other = Self::read(&self.id, &lesson::with_seed(&self.script, own));
            let other = other.ok().filter(|other| self::seed(&other.start) == seed);
            let verdict = other.ok_or(Rejection::DifferentStart)?.judge(link)?;
            return Ok(Verdict { seed, ..verdict });
        }
        let (begin, end) = (self.goal.position, run.timeline.len());
        run.timeline.seek(begin);
        if end < begin || run.timeline.lab() != self.start.timeline.lab() {
            return Err(Rejection::DifferentStart);
        }
        let goals = std::iter::once(&self.goal).chain(&self.earlier_goals);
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
                if goal.follow(lab, self.start.timeline.names(), since_ms) {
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

fn seed(run: &Run) -> Option<u64> {
    run.timeline.lab().cluster().map(Cluster::seed)
}

/// Counts the inputs at the positions `from..to`, not counting the passing of time.
pub fn count_actions(timeline: &Timeline, from: usize, to: usize) -> usize {
    let actions = timeline.inputs().actions();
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
        Challenge::read(ID, SCRIPT).expect("it can be played")
    }

    /// Runs `commands` from the start of the challenge and returns the saved script.
    fn saved(commands: &str) -> String {
        let start = SCRIPT.split("goal").next().expect("it has a beginning");
        let run = lesson::run(&format!("{start}{commands}")).expect("it runs");
        write(&run.timeline)
    }

    /// Encodes a script as a result link, parses the link and grades it.
    fn judged(script: String) -> Result<Verdict, Rejection> {
        let text = result(ID, script, 0).encode().expect("it fits");
        challenge().judge(&Link::parse(&text).expect("it is read back"))
    }

    #[test]
    fn results_are_graded_by_their_inputs() {
        assert_eq!(challenge().par, 3);
        let verdict = judged(saved(&format!("{SOLUTION}crash 2\n"))).expect("it counts");
        assert!(verdict.reached.is_some());
        assert_eq!(verdict.inputs, 3, "inputs after the goal do not count");
        let idle = judged(saved("run 2s\n")).expect("it is a run");
        assert_eq!((idle.reached, idle.inputs, idle.seed), (None, 0, None));
    }

    #[test]
    fn a_start_with_another_seed_counts_and_its_seed_is_told() {
        let run = lesson::run(&lesson::with_seed(SCRIPT, 4711)).expect("it can be played");
        let verdict = judged(write(&run.timeline)).expect("it counts");
        assert!(verdict.reached.is_some());
        assert_eq!(verdict.seed, Some(4711));
    }

    #[test]
    fn a_goal_that_has_to_last_counts_when_it_has_lasted() {
        let script = SCRIPT.replace(">= 3\ncrash", ">= 3 for=2s\ncrash") + "run 3s\n";
        let challenge = Challenge::read(ID, &script).expect("it can be played");
        let reached = |rest: &str| {
            let verdict = challenge.judge(&result(ID, saved(&format!("{SOLUTION}{rest}")), 0));
            verdict.expect("it counts").reached.is_some()
        };
        assert!(!reached("run 1s\nrestart 1\nrun 2s\n"));
        assert!(reached("run 3s\n"));
    }

    #[test]
    fn other_starts_and_forbidden_inputs_are_rejected() {
        let other_seed = saved(SOLUTION).replace("seed=7", "seed=5");
        for script in [other_seed, "cluster nodes=3 seed=7\n".to_owned()] {
            assert_eq!(judged(script), Err(Rejection::DifferentStart));
        }
        for forbidden in ["rule quorum-size off", "set prevote=true"] {
            match judged(saved(&format!("{forbidden}\n{SOLUTION}"))) {
                Err(Rejection::NotAllowed { command, .. }) => assert_eq!(command, forbidden),
                other => panic!("{forbidden}: {other:?}"),
            }
        }
        let claims = saved(SOLUTION) + "goal leader\nexpect leader == 9\n";
        let endless = saved("") + "run 1000000s\n";
        for script in [claims, endless, "win\n".to_owned()] {
            assert!(matches!(judged(script), Err(Rejection::Run(_))));
        }
        let mut link = result("02-other;x", saved(SOLUTION), 0);
        let found = "02-other".to_owned();
        assert_eq!(challenge().judge(&link), Err(Rejection::Other { found }));
        link.view.clear();
        assert_eq!(challenge().judge(&link), Err(Rejection::NoChallenge));
    }

    #[test]
    fn goals_in_the_link_are_ignored() {
        let verdict = judged(saved("run 1s\n") + "goal leader\n").expect("it is a run");
        assert_eq!(verdict.reached, None);
    }

    #[test]
    fn truncated_links_are_rejected() {
        let text = result(ID, saved("crash 2\n"), 0).encode().expect("it fits");
        for cut in (4..text.len()).step_by(7) {
            match Link::parse(&text[..cut]) {
                Err(LinkError::Damaged | LinkError::NoFragment | LinkError::Unknown { .. }) => {}
                Err(other) => panic!("{other}"),
                Ok(link) => assert!(challenge().judge(&link).is_err(), "{cut}"),
            }
        }
    }
}
