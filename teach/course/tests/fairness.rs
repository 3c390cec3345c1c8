//! Tests that the built-in lessons cannot be passed without understanding them.
use course::lesson::{self, Text};
use script::AnswerKind;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The best score that a guessing strategy may get. Chance gets about 50%.
const MAX_SCORE: f64 = 0.6;
const NEGATIONS: [&str; 8] =
    ["no", "not", "never", "cannot", "nothing", "none", "neither", "without"];
const CHINESE_NEGATIONS: [char; 6] = ['不', '没', '无', '未', '否', '非'];
const BARE_ANSWERS: [&str; 10] =
    ["yes", "no", "是", "否", "不是", "会", "不会", "能", "不能", "是的"];

/// A multiple-choice question as a student sees it.
struct Choice {
    name: String,
    stem: String,
    labels: Vec<String>,
    key: usize,
}

/// Calls `visit` with the name, the questions and the text of each lesson and exam.
fn each_lesson(language: &str, mut visit: impl FnMut(&str, &[script::Question], &Text, &str)) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    for entry in fs::read_dir(root).expect("the directory exists") {
        let path = entry.expect("the directory is readable").path();
        let Ok(script) = fs::read_to_string(path.join("lesson.raft")) else {
            continue;
        };
        let source =
            fs::read_to_string(path.join(format!("{language}.md"))).expect("it is translated");
        let (run, text) = (
            lesson::run(&script).expect("it runs"),
            lesson::read("text.md", &source).expect("it is valid"),
        );
        visit(&path.file_name().unwrap_or_default().to_string_lossy(), &run.asks, &text, &source);
    }
}

/// Returns the source of the card or section whose heading is on `line`, without that heading.
fn section(source: &str, line: usize) -> String {
    Vec::from_iter(source.lines().skip(line).take_while(|it| !it.starts_with("##"))).join(" ")
}

fn choices(language: &str) -> Vec<Choice> {
    let mut choices = Vec::new();
    each_lesson(language, |lesson, questions, text, source| {
        for question in questions.iter().filter(|_| !lesson.starts_with("exam")) {
            let AnswerKind::Choice(options) = &question.kind else {
                continue;
            };
            let card =
                text.cards.iter().find(|it| *it.name == *question.id).expect("it has a card");
            let label = |option: &String| card.answer(option).and_then(|it| it.label.clone());
            choices.push(Choice {
                name: format!("{lesson} {}", card.name),
                stem: section(source, card.line),
                labels: options.iter().map(|it| label(it).unwrap_or(it.clone())).collect(),
                key: options.iter().position(|it| question.is_right(it)).expect("one is right"),
            });
        }
    });
    choices
}

/// Returns the words of a text. Chinese has no spaces, so each character counts as one.
fn words(text: &str) -> BTreeSet<String> {
    let lower = text.to_lowercase();
    let english = lower.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
    let chinese = lower.chars().filter(|it| it.is_alphabetic() && !it.is_ascii());
    english.map(String::from).chain(chinese.map(String::from)).collect()
}

fn is_negative(label: &str) -> bool {
    NEGATIONS.iter().any(|it| words(label).contains(*it))
        || label.contains(CHINESE_NEGATIONS)
        || label.replace('’', "'").contains("n't")
}

/// Returns whether a label is Yes or No, or starts with one of them and a comma.
fn starts_with_bare_answer(label: &str) -> bool {
    let start = label.split([',', '，', '.', '。']).next().unwrap_or_default();
    BARE_ANSWERS.contains(&&*start.to_lowercase())
}

/// Rates the option with an index. A strategy picks one of the best at random.
type Strategy = fn(&Choice, usize) -> i64;

const STRATEGIES: [(&str, Strategy); 9] = [
    ("first", |_, at| i64::from(at == 0)),
    ("second", |_, at| i64::from(at == 1)),
    ("last", |_, at| at as i64),
    ("longest", |it, at| it.labels[at].chars().count() as i64),
    ("shortest", |it, at| -(it.labels[at].chars().count() as i64)),
    ("most words of the stem", |it, at| {
        words(&it.labels[at]).intersection(&words(&it.stem)).count() as i64
    }),
    ("bare, or else second", |it, at| {
        2 * i64::from(BARE_ANSWERS.contains(&&*it.labels[at].to_lowercase())) + i64::from(at == 1)
    }),
    ("negative", |it, at| i64::from(is_negative(&it.labels[at]))),
    ("not negative", |it, at| i64::from(!is_negative(&it.labels[at]))),
];

fn expected_points(choice: &Choice, strategy: Strategy) -> f64 {
    let ratings = Vec::from_iter((0..choice.labels.len()).map(|at| strategy(choice, at)));
    let best = ratings.iter().max().expect("there are options");
    let picks = ratings.iter().filter(|it| *it == best).count();
    if ratings[choice.key] == *best { 1.0 / picks as f64 } else { 0.0 }
}

#[test]
fn no_guessing_strategy_does_much_better_than_chance() {
    for language in ["en", "zh"] {
        let choices = choices(language);
        assert!(choices.len() >= 50, "{}", choices.len());
        let scores = STRATEGIES.map(|(name, strategy)| {
            let points: f64 = choices.iter().map(|it| expected_points(it, strategy)).sum();
            (name, points / choices.len() as f64)
        });
        println!("{language}: {scores:.2?}");
        assert!(scores.iter().all(|(_, score)| *score <= MAX_SCORE), "{language}: {scores:.2?}");
        for choice in choices {
            assert!(!choice.labels.iter().any(|it| starts_with_bare_answer(it)), "{}", choice.name);
        }
    }
}

#[test]
fn no_answer_is_explained_with_another_question() {
    for language in ["en", "zh"] {
        each_lesson(language, |lesson, _, text, source| {
            for answer in text.cards.iter().flat_map(|card| &card.answers) {
                let explanation = section(source, answer.line);
                // The title of a linked lesson can be a question, and its URL has a `?`.
                let own = explanation.split("](?").next().unwrap_or_default();
                let own = own.rsplit_once('[').map_or(own, |(before, _)| before);
                let asks = own.contains(['?', '？']);
                assert!(!asks, "{lesson}/{language}.md:{}", answer.line);
            }
        });
    }
}
