//! Compares the questions of every step with the decisions of the [model](crate::model).
use crate::model::{self, Decision};
use crate::support::{answer, describe, open, scenario_dir};
use cluster::input::Input;
use i18n::Locale;
use predict::{Depth, Fact, Kind, Misconception, Question, questions};
use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use swarm::{RUN_LENGTH, RandomRun};
use test_support::sweep;
use timeline::Timeline;
use timeline::lab::Lab;

/// Keeps the replay short that `questions` needs for the state before a step.
const CHECKPOINT_GAP: usize = 8;

/// Collects the kinds of the confirmed questions, and the names of their misconceptions.
#[derive(Default)]
struct Oracle(BTreeSet<&'static str>);

impl Oracle {
    /// Plays the inputs that are valid, and checks each step in both views.
    fn check_run(&mut self, name: &str, origin: &Lab, inputs: impl Iterator<Item = Input>) {
        let mut timeline = Timeline::new(origin.clone());
        timeline.set_checkpoint_gap(CHECKPOINT_GAP);
        let mut before = origin.clone();
        for input in inputs {
            if timeline.push(input.clone()).is_ok() {
                let decisions =
                    model::decisions(&before, &input, timeline.events(), timeline.lab());
                self.check_step(name, &timeline, &decisions);
                before.apply(&input);
            }
        }
    }

    fn check_step(&mut self, name: &str, timeline: &Timeline, decisions: &[Decision]) {
        let in_paper = Vec::from_iter(decisions.iter().filter_map(Decision::in_paper));
        for (view, expected) in [(Depth::Etcd, decisions), (Depth::Paper, &in_paper)] {
            let asked = questions(timeline, view);
            assert_eq!(
                Vec::from_iter(asked.iter().map(describe)),
                Vec::from_iter(expected.iter().map(Decision::to_string)),
                "{name}, step {}, {view:?} view",
                timeline.position()
            );
            for (question, decision) in asked.iter().zip(expected) {
                let facts = question.explanation.facts.iter().map(Fact::to_string);
                assert_eq!(Vec::from_iter(facts), decision.facts, "{name}: {question:?}");
                check_options(question);
                check_texts(question);
                if view == Depth::Paper && question.kind == Kind::Next {
                    check_right_indexes(question, &decision.paper_next);
                }
            }
        }
        for decision in decisions {
            let mistakes = decision.mistakes.iter().map(|(name, _)| *name);
            self.0.extend(mistakes.chain([decision.kind]));
        }
    }

    fn check_random_runs(&mut self, seeds: Range<u64>) {
        let seen = sweep::map(seeds, |seed| {
            let mut run = RandomRun::on_any_host(seed);
            let cluster = run.cluster().clone();
            run.play(RUN_LENGTH);
            let inputs = run.inputs().iter().cloned();
            let mut oracle = Oracle::default();
            oracle.check_run(&format!("seed {seed}"), &Lab::Cluster(cluster), inputs);
            oracle.0
        });
        self.0.extend(seen.into_iter().flatten());
    }

    #[track_caller]
    fn assert_saw(&self, names: &[&str]) {
        let unseen = Vec::from_iter(names.iter().filter(|name| !self.0.contains(*name)));
        assert!(unseen.is_empty(), "no question has {unseen:?}");
    }
}

fn check_options(question: &Question) {
    let options = question.options();
    let right = options.iter().filter(|it| question.is_right(**it));
    assert_eq!(right.count(), 1, "{question:?}");
    assert!(options.len() > 1, "{question:?}");
    assert!(options.is_sorted_by(|a, b| a < b), "{question:?}");
}

/// Checks that each text shows exactly the values that the model has confirmed.
fn check_texts(question: &Question) {
    let explanation = &question.explanation;
    assert!(!explanation.facts.is_empty(), "{question:?}");
    for locale in [Locale::EN, Locale::ZH] {
        assert!(locale.lookup(&format!("predict_rule.{}", explanation.rule)).is_some());
        for Fact { name, values } in &explanation.facts {
            let text = locale.lookup(&format!("predict_fact.{name}")).expect(name);
            let shown = text.split("%{").skip(1).filter_map(|it| it.split(['}', '|']).next());
            // The other placeholders are the peer and the names of fields.
            let shown = shown.filter(|it| *it != "peer" && !it.ends_with("_name"));
            let confirmed = BTreeSet::from_iter(values.iter().map(|(name, _)| *name));
            assert_eq!(BTreeSet::from_iter(shown), confirmed, "{name}");
        }
    }
}

fn check_right_indexes(question: &Question, allowed: &Range<u64>) {
    for index in 0..allowed.end + 2 {
        let is_right = question.is_right(answer(&index.to_string()));
        assert_eq!(is_right, allowed.contains(&index), "{index}: {question:?}");
    }
}

#[test]
fn the_model_confirms_every_question_of_every_scenario() {
    let mut oracle = Oracle::default();
    for dir in [scenario_dir(), scenario_dir().join("modified")] {
        let paths = user_files::list(dir).expect("the directory exists");
        for path in sweep::sample(paths.into_iter().filter(|path| path.is_file())) {
            let timeline = open(&fs::read_to_string(&path).expect("the scenario is text"));
            let name = path.display().to_string();
            oracle.check_run(&name, timeline.origin(), timeline.inputs().iter());
        }
    }
    if sweep::is_full() {
        oracle.assert_saw(&Kind::ALL.map(Kind::name));
    }
}

#[test]
fn the_model_confirms_every_question_of_random_runs() {
    let mut oracle = Oracle::default();
    oracle.check_random_runs(sweep::seeds(1_000));
    oracle.assert_saw(&Kind::ALL.map(Kind::name));
    if sweep::has_known_coverage() {
        oracle.assert_saw(&Misconception::ALL.map(Misconception::name));
    }
}
