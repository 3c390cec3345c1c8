//! Grades submitted solutions of challenges by replaying them.
//!
//! A result is a [`Link`] whose view contains the name of the challenge. Only the *inputs* of its run count. Replayed, they
//! have to reach the exact state in which the challenge begins, continue with permitted inputs, and reach the goal. That
//! goal is taken from our copy of the challenge; goals, marks and expectations in the link are ignored.
use crate::lesson;
use crate::link::Link;
use cluster::Cluster;
use script::{Goal, Run, ScriptError};
use std::fmt;
use timeline::Timeline;

/// The view of a result: this and the name of the challenge.
const VIEW: &str = "challenge=";

/// A challenge, ready to grade results.
#[derive(Clone, Debug)]
pub struct Challenge {
    /// The name of its folder.
    pub id: String,
    /// Number of inputs of the worked solution, without the passing of time.
    pub par: usize,
    goal: Goal,
    /// The script with the solution, for starts with other seeds.
    script: String,
    /// Earlier wordings of the goal, which count as well: further `goal`s right behind the first.
    earlier_goals: Vec<Goal>,
    /// The run up to the goal.
    start: Run,
}

/// The grade of a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Position at which the goal was first reached; `None` if it never was.
    pub reached: Option<usize>,
    /// Number of inputs up to there, or to the end if the goal was not reached, without the passing of time.
    pub inputs: usize,
    /// The seed of the start, if it is not that of the challenge.
    pub seed: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Rejection {
    /// The link contains no name of a challenge.
    NoChallenge,
    /// The result is for another challenge.
    Other {
        /// The name of that challenge.
        found: String,
    },
    /// Its run cannot be played.
    Run(ScriptError),
    /// The run does not go through the initial state of the challenge.
    DifferentStart,
    /// The run contains an input that the challenge does not allow.
    NotAllowed {
        /// Position before the input.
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

/// The name of the challenge in the link of a result.
pub fn named(link: &Link) -> Option<&str> {
    let id = link.view.strip_prefix(VIEW)?;
    Some(id.split(';').next().unwrap_or(id).trim()).filter(|id| !id.is_empty())
}

/// Makes the link of a result from the run as a script.
pub fn result(id: &str, script: String, position: usize) -> Link {
    Link {
        position: Some(position),
        view: format!("{VIEW}{id}"),
        script,
        ..Link::default()
    }
}

impl Challenge {
    /// Reads a challenge from its script, which includes the solution.
    ///
    /// # Errors
    /// The script fails or has no goal.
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

    /// Grades the run of a link.
    ///
    /// # Errors
    /// The result is rejected.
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

/// Counts the inputs between two positions, without the passing of time.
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

    /// A run that continues from the start of the challenge, as it is saved.
    fn saved(commands: &str) -> String {
        let start = SCRIPT.split("goal").next().expect("it has a beginning");
        let run = lesson::run(&format!("{start}{commands}")).expect("it runs");
        write(&run.timeline)
    }

    /// Sends a script in as a result.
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
