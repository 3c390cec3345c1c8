//! Random visits of one student, who answers, reveals, reloads, reopens and uses several tabs. The
//! test keeps its own record of what the student did, and compares every link with it.
use super::student::NEXT;
use crate::action::{Direction, Run, Study, View};
use crate::store::fixture::browser::{Browser, Tab};
use activity::Attempt;
use cluster::prng::Prng;
use std::collections::BTreeMap;
use test_support::sweep;

const ACTIVITIES: [&str; 3] = [
    "lesson=01-one-leader-one-log",
    "path=01:start..committed,27:fifth..won",
    "practice=4711&predict=vote",
];
const SEEDS: u64 = 2;
const STEPS: usize = 120;
const MAX_TABS: usize = 3;

/// How often the interesting cases occurred.
#[derive(Debug, Default)]
struct Coverage {
    repeated_questions: usize,
    finished: usize,
    started_again: usize,
}

struct Visit<'a> {
    activity: &'static str,
    browser: Browser,
    tabs: Vec<Tab>,
    rng: Prng,
    /// Whether the student knew the answer on first meeting a question, by lesson and card.
    first_tries: BTreeMap<(String, String), bool>,
    /// The attempt number that the most recently opened tab showed.
    number: u32,
    /// The finished attempt whose result the student has seen, until the student starts again.
    finished: Option<Attempt>,
    coverage: &'a mut Coverage,
}

impl Visit<'_> {
    fn step(&mut self) {
        let at = self.rng.below(self.tabs.len() as u64) as usize;
        let tab = &mut self.tabs[at];
        match self.rng.below(24) {
            0..16 => self.go_on(at),
            16 => tab.reload(),
            17 if tab.card().can_go_back => tab.act(Study::TurnCard(Direction::Previous)),
            17 => _ = tab.click("show-result"),
            18 => *tab = self.browser.open(self.activity),
            19 => {
                tab.act(Run::LoadScenario("figure-8".to_owned()));
                tab.act(Run::Undo);
            }
            20 => {
                tab.autosave();
                let copy = tab.duplicate();
                self.tabs.push(copy);
            }
            21 => self.tabs.push(self.browser.open(self.activity)),
            22 => tab.act(View::Open(crate::action::Panel::Library)),
            _ => self.start_again(at),
        }
        if self.tabs.len() > MAX_TABS {
            self.tabs.remove(0);
        }
    }

    fn start_again(&mut self, at: usize) {
        if self.tabs[at].click("start-again") {
            self.coverage.started_again += 1;
            self.finished = None;
        }
    }

    /// Turns the card, or answers or reveals its question. A student who has seen the question
    /// before knows the answer.
    fn go_on(&mut self, at: usize) {
        let tab = &mut self.tabs[at];
        let Some((lesson, card, right)) = tab.open_question() else {
            if !tab.is_at_result() {
                tab.act(NEXT);
            } else if self.rng.below(2) == 0 {
                self.start_again(at);
            }
            return;
        };
        let question = (lesson, card);
        let is_repeated = self.first_tries.contains_key(&question);
        self.coverage.repeated_questions += usize::from(is_repeated);
        let knows = is_repeated || self.rng.below(2) == 0;
        self.first_tries.entry(question).or_insert(knows);
        tab.act(if knows { Study::Answer(right) } else { Study::ShowSolution });
    }

    fn check(&mut self) {
        let reopened = self.browser.open(self.activity);
        let kept = reopened.handed_in();
        assert!(kept.number >= self.number, "the number has decreased");
        self.number = kept.number;
        for tab in self.tabs.iter().chain([&reopened]) {
            let link = tab.handed_in();
            assert!(link.number <= kept.number, "an attempt is not stored");
            // The student gives only right answers, so a given answer is a claim to have known it.
            let claims = link.answers().iter().filter(|it| it.given.is_some());
            for claim in claims.filter(|_| link.number == 1) {
                let question = (claim.lesson.clone(), claim.card.clone());
                assert_eq!(self.first_tries.get(&question), Some(&true), "{claim:?}");
            }
            if tab.is_at_result() && link.number == kept.number && self.finished.is_none() {
                self.coverage.finished += 1;
                self.finished = Some(link);
            }
        }
        if let Some(finished) = &self.finished {
            assert!(kept.is_complete && kept.number == finished.number);
            let is_kept = |answer| kept.answers().contains(answer);
            assert!(finished.answers().iter().all(is_kept), "a result is lost");
        }
    }
}

#[test]
fn no_link_claims_a_better_first_attempt_and_no_result_disappears_unasked() {
    sweep::for_each(sweep::sample(ACTIVITIES), |activity| {
        let mut coverage = Coverage::default();
        for seed in sweep::seeds(SEEDS) {
            println!("{activity}, seed {seed}");
            let browser = Browser::default();
            let mut visit = Visit {
                activity,
                tabs: vec![browser.open(activity)],
                browser,
                rng: Prng::new(seed),
                first_tries: BTreeMap::new(),
                number: 1,
                finished: None,
                coverage: &mut coverage,
            };
            for _ in 0..STEPS {
                visit.step();
                visit.check();
            }
        }
        let counts = [coverage.repeated_questions, coverage.finished, coverage.started_again];
        if sweep::has_known_coverage() {
            assert!(!counts.contains(&0), "{activity}: {coverage:?}");
        }
    });
}
