//! Tests the speaker notes and the clicker in a lesson.
use super::*;

#[test]
fn speaker_notes_show_the_text_of_the_right_choice() {
    let mut store = store();
    next_until(&mut store, "enough");
    let notes = view_model::lecture::speaker::speaker(&store).notes;
    assert!(notes.contains("Answer: It survives"), "{notes}");
}

#[test]
fn the_clicker_skips_to_the_end_of_the_solution_and_keeps_the_card() {
    let mut store = at_the_goal(files());
    store.playback.motion = Motion::Full;
    let state = |store: &Store| {
        let card = view_model::learn::lesson::card(store);
        card.and_then(|card| card.goal).and_then(|goal| goal.status)
    };
    assert!(state(&store).is_some_and(|state| state.contains('▶')));
    store.reduce(View::TogglePresentation);
    assert_eq!(state(&store), None);
    store.reduce(Time::Clicker(Direction::Next));
    store.reduce(Time::Elapsed(100.0));
    assert!(store.playback.is_playing());
    assert_eq!(state(&store), None);
    store.reduce(Time::Clicker(Direction::Next));
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    assert!(lesson.task.result.is_some() && !store.playback.is_playing());
    assert_eq!(card(&store), "goal");
    store.reduce(Time::Clicker(Direction::Next));
    assert_ne!(card(&store), "goal");
}

#[test]
fn the_clicker_returns_to_the_card_after_the_presenter_steps_away() {
    let mut store = store();
    next_until(&mut store, "enough");
    store.reduce(View::TogglePresentation);
    // In presentation mode a digit selects a node instead of answering, and the presenter can step.
    store.reduce(Select::Digit(3));
    store.reduce(Time::Step);
    assert_eq!(store.selection.node, Some(3));
    let anchor = |store: &Store| {
        let lesson = store.study.lesson.as_ref().expect("a lesson is open");
        (lesson.given_answer().is_some(), store.run.timeline.position())
    };
    let moved = anchor(&store);
    store.reduce(Time::Clicker(Direction::Next));
    assert_eq!(card(&store), "enough");
    assert!(!moved.0 && anchor(&store).1 < moved.1);
    store.reduce(Time::Clicker(Direction::Next));
    assert!(anchor(&store).0, "the clicker reveals the answer");
}

#[test]
fn a_step_leaves_the_card_until_the_lecturer_returns_to_it() {
    let mut store = Store::fresh();
    let files = crate::store::fixture::lesson_files("02-an-election");
    store.reduce(Study::Start(Box::new(files)));
    let position = store.position();
    assert!(!store.study.has_left_card(&store.run));
    store.reduce(crate::action::Time::Step);
    assert!(store.study.has_left_card(&store.run));
    store.reduce(Study::ReturnToCard);
    assert_eq!((store.study.has_left_card(&store.run), store.position()), (false, position));
}

#[test]
fn the_time_left_is_not_shown_in_a_lecture_or_while_presenting() {
    let progress =
        |store: &Store| view_model::learn::lesson::card(store).map(|card| card.progress_text);
    assert_eq!(progress(&store()).as_deref(), Some("1 of 10 · 5 min left"));
    let mut presented = store();
    presented.reduce(View::TogglePresentation);
    assert_eq!(progress(&presented).as_deref(), Some("1 of 10"));
    let mut store = Store::with_options(&[("path", "01:whose-log..committed")]);
    store.reduce(Study::Start(Box::new(files())));
    assert_eq!(progress(&store).as_deref(), Some("1 of 4"));
}

#[test]
fn the_steps_of_omitted_cards_are_not_played() {
    for (path, shown, is_playing) in [
        ("01:first-copy..applied", "first-copy", true),
        ("01:first-copy,applied", "applied", false),
    ] {
        let mut store = Store::with_options(&[("path", path)]);
        store.reduce(Study::Start(Box::new(files())));
        store.playback.motion = Motion::Full;
        store.reduce(Study::TurnCard(Direction::Next));
        assert_eq!((card(&store).as_str(), store.playback.is_playing()), (shown, is_playing));
    }
}

#[test]
fn a_presentation_hides_the_source_on_an_answer_until_the_card_that_discusses_it() {
    let mut store = Store::fresh();
    let mut files = crate::store::fixture::lesson_files("05-the-ready-loop");
    files.script = files.script.replace("look 1 show=(storage) outcome=after-crash", "");
    store.reduce(Study::Start(Box::new(files)));
    next_until(&mut store, "after-crash");
    store.reduce(Study::ShowSolution);
    assert!(store.screen().has_card_pane());
    store.reduce(View::TogglePresentation);
    assert!(!store.screen().has_card_pane());
    next_until(&mut store, "gone");
    assert!(store.screen().has_card_pane());
}

#[test]
fn only_the_speaker_sees_hints_about_the_app() {
    let shown = |store: &Store| view_model::learn::lesson::card(store).expect("a card is shown");
    let mut store = at_the_goal(files());
    let (body, notes) = (shown(&store).body, view_model::lecture::speaker::speaker(&store).card);
    store.reduce(View::TogglePresentation);
    assert!(body.len() > 1 && shown(&store).body == body[..1]);
    assert_eq!(view_model::lecture::speaker::speaker(&store).card, notes);
    next_until(&mut store, LEAVES_OUT);
    assert_eq!((shown(&store).left_out, shown(&store).sources), (Vec::new(), None));
    store.reduce(View::TogglePresentation);
    assert!(!shown(&store).left_out.is_empty());
}
