//! Checks that the path *Raft in an hour* teaches Figures 2 and 3 of the Raft paper.
use crate::action::Study;
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::study::lesson::LessonFiles;
use course::lesson::{Block, Card, Inline, Kind, LEAVES_OUT};
use std::fs::read_to_string;

const PATH: &str = "hour";

const RPCS: [&str; 2] = ["AppendEntries", "RequestVote"];

/// The state variables of Figure 2, followed by the arguments and results of its RPCs.
const VARIABLES: [&str; 18] = [
    "currentTerm",
    "votedFor",
    "log",
    "commitIndex",
    "lastApplied",
    "nextIndex",
    "matchIndex",
    "term",
    "leaderId",
    "prevLogIndex",
    "prevLogTerm",
    "entries",
    "leaderCommit",
    "success",
    "candidateId",
    "lastLogIndex",
    "lastLogTerm",
    "voteGranted",
];

/// The properties of Figure 3.
const SAFETY_PROPERTIES: [&str; 5] = [
    "Election Safety",
    "Leader Append-Only",
    "Log Matching",
    "Leader Completeness",
    "State Machine Safety",
];

/// The ID of a lesson, and the cards of that lesson that the path shows.
type Step = (String, Vec<Card>);

/// Loads the built-in lesson that the store has requested, with its text in `locale`.
fn start(store: &mut Store, id: &str, locale: Locale) -> Step {
    let read = |name: &str| {
        let file = format!("{}/../../lessons/{id}/{name}", env!("CARGO_MANIFEST_DIR"));
        read_to_string(&file).unwrap_or_else(|error| panic!("{file}: {error}"))
    };
    let tag = locale.tag();
    store.reduce(Study::Start(Box::new(LessonFiles {
        id: id.to_owned(),
        kind: Kind::Lesson,
        script: read("lesson.raft"),
        texts: vec![(tag.to_owned(), read(&format!("{tag}.md")))],
        is_built_in: true,
    })));
    let lesson = store.study.lesson.as_ref().expect("the lesson opens");
    let text = lesson.text(locale).expect("the lesson has a text");
    let cards = lesson.anchors.iter().map(|anchor| text.card(&anchor.name));
    let cards = cards.map(|card| card.expect("the card has a text").clone());
    (id.to_owned(), cards.collect())
}

/// Follows the path and returns its lessons and its exam. `visit` sees the store at each step.
fn follow(locale: Locale, mut visit: impl FnMut(&Store, usize)) -> (Vec<Step>, Step) {
    let mut store = Store::fresh();
    let mut shown = Vec::new();
    let steps = catalogue::path_steps(PATH).expect("the path is valid");
    for (index, step) in steps.iter().enumerate() {
        store.reduce(Study::OpenPath { path: PATH.to_owned(), step: Some(index) });
        shown.push(start(&mut store, &step.target, locale));
        visit(&store, index);
    }
    let exam = shown.pop().expect("the path has steps");
    (shown, exam)
}

/// Returns the paragraphs and list items of a card's body, which every learner sees.
fn lines(card: &Card) -> impl Iterator<Item = &[Inline]> {
    card.body.iter().flat_map(|block| match block {
        Block::Paragraph(inlines) => vec![inlines.as_slice()],
        Block::List { items, .. } => items.iter().map(Vec::as_slice).collect(),
        Block::Code(_) => Vec::new(),
    })
}

/// Returns the variables that no card names in a code span, plain or bold.
fn missing_variables(cards: &[&Card]) -> Vec<&'static str> {
    let is_named = |name: &str| {
        let mut spans = cards.iter().flat_map(|card| lines(card)).flatten();
        spans.any(|span| {
            let code = match span {
                Inline::Code(code) => Some(code.as_str()),
                Inline::Strong(bold) => bold.split('`').nth(1),
                _ => None,
            };
            code.is_some_and(|code| code.trim_end_matches("[]") == name)
        })
    };
    Vec::from_iter(VARIABLES.into_iter().filter(|name| !is_named(name)))
}

/// Returns whether a card names `term` in bold. A translation can instead put the English name in
/// parentheses after its own term in bold.
fn introduces(card: &Card, term: &str) -> bool {
    let gloss = format!("（{term}");
    lines(card).any(|line| {
        line.iter().enumerate().any(|(at, span)| match span {
            Inline::Strong(bold) if bold.contains(term) => true,
            Inline::Strong(_) => {
                matches!(line.get(at + 1), Some(Inline::Text(text)) if text.starts_with(&gloss))
            }
            _ => false,
        })
    })
}

#[test]
fn the_lessons_introduce_every_rpc_variable_and_safety_property() {
    for locale in Locale::all() {
        // The exam does not count, because its summary lists the variables without teaching them.
        let (lessons, _) = follow(locale, |_, _| {});
        let cards: Vec<&Card> = lessons.iter().flat_map(|(_, cards)| cards).collect();
        let mut missing = missing_variables(&cards);
        let terms = RPCS.into_iter().chain(SAFETY_PROPERTIES);
        missing.extend(terms.filter(|term| !cards.iter().any(|card| introduces(card, term))));
        assert!(missing.is_empty(), "{}: {missing:?}", locale.tag());
    }
}

#[test]
fn the_last_card_links_each_rule_of_figure_2_to_a_card_of_the_path() {
    for locale in Locale::all() {
        let (lessons, (_, exam)) = follow(locale, |_, _| {});
        let summary = exam.last().expect("the exam has cards");
        assert_eq!(summary.name, LEAVES_OUT);
        assert_eq!(missing_variables(&[summary]), [""; 0], "{}", locale.tag());
        let urls = lessons.iter().flat_map(|(id, cards)| {
            let names = cards.iter().map(|card| &card.name);
            names.map(move |name| format!("?lesson={id}&mark={name}"))
        });
        let urls: Vec<String> = urls.collect();
        for block in summary.body.iter().chain(&summary.left_out) {
            let Block::List { items, .. } = block else {
                continue;
            };
            for rule in items {
                let mut spans = rule.iter();
                assert!(
                    spans.any(|span| matches!(span, Inline::Link { to, .. } if urls.contains(to))),
                    "no link to a card of the path: {rule:?}"
                );
            }
        }
    }
}

#[test]
fn the_lessons_take_at_most_an_hour() {
    let (lessons, _) = follow(Locale::EN, |_, _| {});
    let minutes = lessons.iter().map(|(id, _)| catalogue::minutes(id));
    let total: Option<u32> = minutes.sum();
    assert!(total.is_some_and(|total| total <= 60), "{total:?} minutes");
}

#[test]
fn the_header_names_the_path_in_every_lesson_and_in_the_exam() {
    let count = catalogue::path_steps(PATH).expect("the path is valid").len();
    follow(Locale::EN, |store, index| {
        let expected = format!("Raft in an hour {}/{count}", index + 1);
        assert_eq!(
            crate::view_model::page::header::header(store.scene(), &store.study, &store.view)
                .subtitle,
            expected
        );
    });
}
