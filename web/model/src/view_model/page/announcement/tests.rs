use super::{Announcer, topics};
use crate::action::{Action, Client, Command, Direction, Select, Shortcut, Study, Time, View};
use crate::store::Store;
use crate::store::fixture::lesson_files;
use crate::view_model::learn::lesson;
use crate::view_model::narration;

/// An app, and a screen reader that listens to it.
struct Listener(Store, Announcer);

impl Listener {
    fn new(store: Store) -> Self {
        let mut listener = Listener(store, Announcer::default());
        listener.hear(View::Close);
        listener
    }

    fn in_lesson(card: &str) -> Self {
        let mut store = Store::with_options(&[("lesson", "01"), ("mark", card)]);
        let id = crate::store::base::catalogue::LESSONS[0].id;
        store.reduce(Study::Start(Box::new(lesson_files(id))));
        Self::new(store)
    }

    fn hear(&mut self, action: impl Into<Action>) -> Option<String> {
        let store = &mut self.0;
        store.reduce(action);
        let (scene, playback) = (store.scene(), &store.playback);
        let card = lesson::card(store);
        let narration = narration::narration(scene, store.screen(), playback, &store.selection);
        self.1.news(&topics(store, card.as_ref(), &narration))
    }
}

#[test]
fn a_selection_and_the_black_screen_are_announced_without_the_step() {
    let mut app = Listener::new(Store::fresh());
    assert!(app.hear(Client::ProposeDraft).unwrap().contains("appends x=1"));
    while app.0.lab().messages().len() < 2 {
        app.hear(Time::Step);
    }
    assert_eq!(app.hear(Select::Digit(2)).unwrap(), "n2 is selected.");
    app.hear(Select::NextMessage);
    let heard = app.hear(Select::NextMessage).unwrap();
    assert_eq!(heard, "MsgHeartbeatResp from n2 to n3 is selected, 2 of 2.");
    assert!(app.hear(View::ToggleBlackScreen).unwrap().contains("black"));
    assert_eq!(app.hear(Time::Faster), None);
}

#[test]
fn a_wrong_answer_is_announced_with_the_right_one() {
    let mut app = Listener::in_lesson("whose-log");
    let heard = app.hear(Study::Answer("3".to_owned())).unwrap();
    assert!(heard.contains("Answer: n2."), "{heard}");
    assert_eq!(app.hear(Study::TurnCard(Direction::Next)), None);
}

#[test]
fn playback_repeats_neither_the_goal_nor_a_sentence() {
    let mut app = Listener::in_lesson("goal");
    app.hear(Select::Digit(2));
    let mut heard = Vec::from_iter(app.hear(Command::OnSelected(Shortcut::Crash)));
    heard.extend(app.hear(Time::TogglePlay));
    heard.extend((0..600).filter_map(|_| app.hear(Time::Elapsed(100.0))));
    assert!(heard.len() > 4, "{heard:#?}");
    let goals = heard.iter().filter(|text| text.contains("Goal not reached"));
    // The reason changes from a missing leader to a missing acknowledgement, then a missing value.
    assert!((1..=3).contains(&goals.count()), "{heard:#?}");
    assert!(heard.iter().all(|text| !text.contains("speed")));
    assert!(heard.windows(3).all(|it| it[0] != it[1] && it[0] != it[2]), "{heard:#?}");
}

#[test]
fn playback_says_its_result_once() {
    let mut app = Listener::new(Store::fresh());
    app.hear(Client::ProposeDraft);
    app.hear(Time::TogglePlay);
    let heard = Vec::from_iter((0..900).filter_map(|_| app.hear(Time::Elapsed(100.0))));
    assert!(app.0.playback.is_playing());
    let result = heard.iter().position(|text| text.contains("applied on every node"));
    assert_eq!(result, Some(heard.len() - 1), "{heard:#?}");
}

#[test]
fn nothing_is_announced_while_a_lesson_loads() {
    let store = Store::with_options(&[("lesson", "01")]);
    let mut app = Listener(store, Announcer::default());
    assert_eq!(app.hear(View::Close), None);
}
