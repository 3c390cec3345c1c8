//! Compares a store with an expected outcome. `tests/released/README.md` describes the format.
use super::{CheckResult, require};
use crate::store::Store;
use crate::store::screen::figure::ShownFigure;
use crate::store::screen::sizes::Size;
use crate::subject::Layer;
use crate::view_model::inspect::source::excerpt::excerpt;
use crate::view_model::log_diagram::log_diagram;
use causes::evidence::Kind;
use course::link::Link;
use diagram::{Group, Role};
use script::Predicate;
use timeline::Timeline;

/// A pane so large that the diagram omits no text.
const ROOMY_PANE: Size = Size::new(1800.0, 900.0);

/// Checks each of the semicolon-separated facts in `expected`.
pub(super) fn check_shown(store: &Store, expected: &str) -> CheckResult {
    expected.split("; ").try_for_each(|fact| check_fact(store, fact))
}

fn check_fact(store: &Store, fact: &str) -> CheckResult {
    let found = match fact.split(' ').next() {
        Some("shows" | "hides") => visibility(store, fact)?,
        Some("score") => score(store)?,
        Some("finished" | "unfinished") => completion(store)?.to_owned(),
        Some("attempt") => format!("attempt {}", attempt_number(store)?),
        Some("branches") => format!("branches {}", store.run.timeline.branches().len()),
        Some("diagram") => diagram(store),
        Some("stops") => stops(store)?,
        Some("caption") => format!("caption {:?}", figure(store)?.caption),
        Some("question") => question(store)?,
        Some("slide") => slide(store)?,
        Some(kind @ ("name" | "text" | "note")) => format!("{kind} {:?}", own_words(store, kind)?),
        Some(kind @ ("draws" | "label" | "client" | "marks")) => {
            return check_contains(fact, &drawn_words(store, kind));
        }
        Some("cursor") => return check_contains(fact, &line_at_cursor(store)?),
        _ => match fact.split_once('/') {
            Some((lesson, card)) => return check_card(store, lesson, card),
            None => return check_condition(fact, &store.run.timeline),
        },
    };
    require(found == fact, format!("expected {fact}, found {found}"))
}

/// Returns `shows WORD` or `hides WORD` for the layer or evidence in `fact`. `WORD` is an argument
/// of the script command `look`.
fn visibility(store: &Store, fact: &str) -> Result<String, String> {
    let (_, word) = fact.split_once(' ').ok_or("expected a word of `look`")?;
    let is_shown = match (Layer::from_word(word), Kind::from_word(word)) {
        (Some(layer), _) => store.screen().shows(layer),
        (None, Some(kind)) => {
            store.screen().illustration().evidence(&store.playback).kinds.contains(&kind)
        }
        (None, None) => return Err(format!("`look` has no word {word}")),
    };
    Ok(format!("{} {word}", if is_shown { "shows" } else { "hides" }))
}

/// Returns the name of the diagram, followed by the nodes of its focus.
fn diagram(store: &Store) -> String {
    let choice = figure(store).map_or(store.screen().diagram(), |it| it.figure.choice.clone());
    let focus = String::from_iter(choice.focus.iter().map(|node| format!(" n{node}")));
    format!("diagram {}{focus}", choice.diagram.as_str())
}

fn figure(store: &Store) -> Result<&ShownFigure, String> {
    Ok(store.view.figure.as_ref().ok_or("no figure is shown")?)
}

/// Returns the step of each of the figure's stops.
fn stops(store: &Store) -> Result<String, String> {
    let stops = figure(store)?.figure.stops.iter();
    Ok(format!("stops{}", String::from_iter(stops.map(|stop| format!(" {}", stop.position)))))
}

fn score(store: &Store) -> Result<String, String> {
    let score = store.activity_result().ok_or("no activity is open")?.score;
    Ok(format!("score {} of {}", score.right, score.count))
}

fn completion(store: &Store) -> Result<&'static str, String> {
    let score = store.activity_result().ok_or("no activity is open")?.score;
    Ok(if score.is_complete { "finished" } else { "unfinished" })
}

/// Reads the number from the result link, whose fields `docs/compatibility.md` keeps stable.
fn attempt_number(store: &Store) -> Result<u32, String> {
    let link = store.activity_result().and_then(|result| result.link);
    let link = Link::parse(&link.ok_or("there is no result link")?);
    let view = link.map_err(|error| error.to_string())?.view;
    let attempt = view.split(';').find_map(|it| it.strip_prefix("attempt="));
    let number = attempt.and_then(|attempt| attempt.split(':').nth(2)?.parse().ok());
    number.ok_or_else(|| "the result link has no attempt number".to_owned())
}

/// Describes the position in a practice set, counting from 1.
fn question(store: &Store) -> Result<String, String> {
    let practice = store.study.practice.as_ref();
    let index = practice.ok_or("no practice set is open")?.index;
    Ok(format!("question {}", index + 1))
}

fn slide(store: &Store) -> Result<String, String> {
    let (lecture, index) = store.current_slide().ok_or("no slide is shown")?;
    let entry = crate::view_model::lecture::entry(store, lecture, index);
    Ok(format!("slide {} of {}: {}", entry.number, lecture.slides().len(), entry.title))
}

/// Returns the name of the lecture, or the text or the note of the slide, as it was typed.
fn own_words(store: &Store, kind: &str) -> Result<String, String> {
    let (lecture, index) = store.current_slide().ok_or("no slide is shown")?;
    let words = lecture.words(index);
    Ok(match kind {
        "name" => lecture.deck.name.clone(),
        "text" => words.text.clone().ok_or("the slide has its original text")?,
        _ => words.note.clone(),
    })
}

/// Returns the texts in the part of the diagram that a fact of this kind is about.
fn drawn_words(store: &Store, kind: &str) -> String {
    let vm = log_diagram(store, ROOMY_PANE);
    let groups = vm.drawings().flat_map(|drawing| &drawing.groups);
    let words = match kind {
        "label" => vm.words(Role::MessageLabel),
        "client" => vm.words(Role::Client),
        "marks" => groups.filter(|group| group.has_class("lit")).map(Group::words).collect(),
        _ => groups.map(Group::words).collect(),
    };
    words.join(", ")
}

fn line_at_cursor(store: &Store) -> Result<String, String> {
    let lines = excerpt(store.scene(), store.screen()).ok_or("no function is shown")?.lines;
    Ok(lines.iter().find(|line| line.is_cursor).ok_or("no line has the cursor")?.code())
}

/// Checks that `found` contains the text after the first word of `fact`.
fn check_contains(fact: &str, found: &str) -> CheckResult {
    let (_, text) = fact.split_once(' ').ok_or(format!("expected a text after {fact}"))?;
    require(found.contains(text), format!("expected {fact}, found {found}"))
}

/// Checks the open card. A lesson that was released with an empty ID can have any ID now.
fn check_card(store: &Store, id: &str, card: &str) -> CheckResult {
    let lesson = store.study.lesson.as_ref().ok_or("no lesson is open")?;
    let (card, shown) = (current_card(id, card), &lesson.anchor().name);
    require(
        (id.is_empty() || lesson.id == id) && shown == card,
        format!("expected {id}/{card}, found {}/{shown}", lesson.id),
    )
}

/// Checks that a condition in the script language holds at the current position.
pub(super) fn check_condition(condition: &str, timeline: &Timeline) -> CheckResult {
    let predicate = Predicate::parse(condition).map_err(|error| error.to_string())?;
    let (lab, marks) = (timeline.lab(), timeline.names());
    let readings = predicate.readings(lab, marks);
    let problem = format!("{condition} does not hold: {readings:?}");
    require(predicate.holds(lab, marks), problem)
}

/// Returns the name that a released card has now. Only exam questions have been replaced since.
pub(super) fn current_card<'a>(lesson: &str, name: &'a str) -> &'a str {
    let replacement = course::legacy_names::card(lesson, name);
    replacement.filter(|_| lesson.starts_with("exam-")).unwrap_or(name)
}
