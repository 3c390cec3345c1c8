//! Random work of one student in two browsers: paths, excerpts, single lessons, the search, goals,
//! new attempts, export and import. After each action, the ticks, the stored answers and the score
//! are compared with the test's own record.
mod diary;
mod syllabus;

use super::student::NEXT;
use crate::action::{Action, Run, Study};
use crate::store::fixture::browser::{Browser, Tab};
use crate::view_model::learn::library;
use cluster::prng::Prng;
use diary::Diary;
use syllabus::{Card, DISAGREE, HINTS, HINTS_STEP, HOUR, Step};
use test_support::sweep;

const SEEDS: u64 = 8;
const MOVES: usize = 14;

/// A path in a URL, with two excerpts.
const EXCERPTS: &str = "01:start..committed,07:takes..decrement";

/// The indexes in [`HOUR`] of the lessons that are opened out of order. There are few, so that the
/// student often meets a lesson twice.
const FAVOURITES: [usize; 4] = [0, 2, 5, 7];

/// How often the interesting cases occurred.
#[derive(Debug, Default)]
struct Coverage {
    ticked_and_asked: usize,
    goals: usize,
    started_again: usize,
    imports: usize,
}

/// One browser, with the tab that the student works in.
struct Desk {
    browser: Browser,
    tab: Tab,
    /// The ID of the open lesson, or its path.
    activity: String,
    diary: Diary,
    rng: Prng,
}

impl Desk {
    fn new(seed: u64) -> Self {
        let browser = Browser::default();
        let (tab, activity) = (browser.open("path=hour"), "hour".to_owned());
        let mut desk =
            Desk { browser, tab, activity, diary: Diary::default(), rng: Prng::new(seed) };
        desk.look();
        desk
    }

    fn shown_card(&self) -> Card {
        let lesson = self.tab.store.study.lesson.as_ref().unwrap();
        (lesson.id.clone(), lesson.anchor().name.clone())
    }

    fn export(&self) -> String {
        self.tab.store.export_work(&self.browser.local)
    }

    fn act(&mut self, action: impl Into<Action>) {
        self.tab.act(action);
        self.look();
    }

    /// Notes the card on screen.
    fn look(&mut self) {
        self.diary.seen.insert(self.shown_card());
    }

    fn check(&self) {
        self.diary.assert_kept_in(&self.export());
        self.check_ticks();
        if self.activity == "hour" && self.tab.is_at_result() {
            self.check_score();
        }
    }

    fn check_ticks(&self) {
        let store = &self.tab.store;
        let paths = library(store.scene(), &store.study, &[], "", false).paths;
        let listed = paths[0].steps.iter().zip(&*HOUR);
        for (item, step) in listed.chain([(&paths[2].steps[HINTS_STEP], &*HINTS)]) {
            assert_eq!(item.id, step.lesson);
            assert_eq!(item.done, self.diary.has_done(step), "the tick of {:?}", step.cards);
        }
    }

    fn check_score(&self) {
        let questions = HOUR.iter().flat_map(|step| &step.questions);
        let answers = Vec::from_iter(questions.map(|question| {
            let answer = self.diary.answer("hour", question);
            answer.unwrap_or_else(|| panic!("the path counts {question:?} without asking it"))
        }));
        let score = self.tab.store.activity_result().unwrap().score;
        let right = answers.iter().filter(|right| **right).count();
        assert_eq!((score.right, score.count, score.is_complete), (right, answers.len(), true));
    }

    fn visit(&mut self, kind: &str, activity: &str) {
        self.tab = self.browser.open(&format!("{kind}={activity}"));
        activity.clone_into(&mut self.activity);
        self.look();
    }

    fn open_step(&mut self, path: &str, step: Option<usize>) {
        path.clone_into(&mut self.activity);
        self.act(Study::OpenPath { path: path.to_owned(), step });
    }

    /// Clicks Continue, which must not pass a question that the path has yet to ask.
    fn continue_hour(&mut self, coverage: &mut Coverage) {
        let is_open = |step: &&Step| {
            step.questions.iter().any(|question| self.diary.answer("hour", question).is_none())
        };
        let open = HOUR.iter().position(|step| is_open(&step));
        self.open_step("hour", None);
        let opened = HOUR.iter().position(|step| step.lesson == self.shown_card().0).unwrap();
        assert!(open.is_none_or(|open| opened <= open), "Continue skips step {open:?}");
        let is_ticked = open == Some(opened) && self.diary.has_done(&HOUR[opened]);
        coverage.ticked_and_asked += usize::from(is_ticked);
    }

    fn search(&mut self, (lesson, card): Card) {
        self.activity.clone_from(&lesson);
        self.act(Study::OpenCard { lesson, card });
    }

    /// Answers and turns up to `count` cards of the open lesson, and reaches some goals.
    fn read(&mut self, count: u64, coverage: &mut Coverage) {
        self.check();
        for _ in 0..count {
            if let Some((lesson, card, right)) = self.tab.open_question() {
                let knows = self.rng.below(3) > 0;
                let answers = self.diary.current.entry(self.activity.clone()).or_default();
                let before = answers.insert((lesson, card), knows);
                assert_eq!(before, None, "{:?} is asked twice", self.shown_card());
                self.act(if knows { Study::Answer(right) } else { Study::ShowSolution });
            }
            let lesson = self.tab.store.study.lesson.as_ref().unwrap();
            if lesson.is_on_last_card() {
                break;
            }
            let is_tried = FAVOURITES.iter().any(|at| HOUR[*at].lesson == lesson.id);
            if is_tried && lesson.is_on_goal_card() && lesson.is_unsolved() {
                self.tab.reach_goal();
                coverage.goals += 1;
                self.check();
            }
            self.act(NEXT);
        }
        self.check();
    }

    fn click(&mut self, name: &str) -> bool {
        let is_offered = self.tab.click(name);
        if is_offered && name == "start-again" {
            self.diary.start_again(&self.activity);
            self.diary.follow_choice(&self.export(), |_, _| true);
        }
        self.look();
        is_offered
    }

    fn import(&mut self, from: &Desk) {
        self.tab.act(Run::ImportWork(from.export()));
        self.diary.import(&from.diary);
        self.diary.follow_choice(&self.export(), |activity, answers| {
            let steps = HOUR.iter().filter(|it| activity == "hour" || activity == it.lesson);
            steps.flat_map(|it| &it.questions).any(|question| !answers.contains_key(question))
        });
        self.open_step("hour", None);
    }

    fn make_a_move(&mut self, other: &Desk, coverage: &mut Coverage) {
        let favourite = FAVOURITES[self.rng.below(FAVOURITES.len() as u64) as usize];
        let Step { lesson, cards, .. } = &HOUR[favourite];
        let card = cards[self.rng.below(cards.len() as u64) as usize].clone();
        match self.rng.below(14) {
            0 | 1 => self.continue_hour(coverage),
            2 => self.visit("path", "hour"),
            3 | 4 => self.open_step("hour", Some(favourite)),
            5 => self.open_step("etcd", Some(HINTS_STEP)),
            6 => self.visit("path", EXCERPTS),
            7 | 8 => self.visit("lesson", lesson),
            9 => self.search(card),
            10 => self.search((DISAGREE.to_owned(), "goal".to_owned())),
            11 if self.activity == EXCERPTS && self.shown_card().0 != DISAGREE => self.act(NEXT),
            11 => _ = self.click("open-question"),
            _ => {
                self.import(other);
                coverage.imports += 1;
            }
        }
        let count = if self.rng.below(3) == 0 { self.rng.below(8) } else { u64::MAX };
        self.read(count, coverage);
        if self.rng.below(3) > 0 {
            coverage.started_again += usize::from(self.click("start-again"));
            self.check();
        }
    }

    /// Follows Continue to the result of the path.
    fn finish_hour(&mut self, coverage: &mut Coverage) {
        for _ in 0..2 * HOUR.len() {
            self.continue_hour(coverage);
            self.click("show-result");
            self.read(u64::MAX, coverage);
            if self.tab.is_at_result() {
                return;
            }
        }
        panic!("Continue does not lead to the result, but to {:?}", self.shown_card());
    }
}

#[test]
fn ticks_and_scores_are_what_the_student_has_done() {
    let coverages = sweep::map(sweep::seeds(SEEDS), |seed| {
        println!("seed {seed}");
        let (mut rng, mut coverage) = (Prng::new(seed), Coverage::default());
        let (mut here, mut there) = (Desk::new(2 * seed + 100), Desk::new(2 * seed + 101));
        for _ in 0..MOVES {
            if rng.below(3) == 0 {
                std::mem::swap(&mut here, &mut there);
            }
            here.make_a_move(&there, &mut coverage);
        }
        here.import(&there);
        here.finish_hour(&mut coverage);
        coverage
    });
    let counts = |it: &Coverage| [it.ticked_and_asked, it.goals, it.started_again, it.imports];
    let is_covered = |at: usize| coverages.iter().any(|it| counts(it)[at] > 0);
    assert!(!sweep::has_known_coverage() || (0..4).all(is_covered), "{coverages:?}");
}
