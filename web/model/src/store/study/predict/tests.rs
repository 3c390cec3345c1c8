use std::assert_matches;

use super::{QuestionCard, Reply};
use crate::action::{Code, Command, Direction, Predict, Run, Select, Shortcut, Study, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Depth, Motion, Prefs};
use crate::store::effect::Effect;
use predict::{Answer, Choice, Kind, Misconception};

const NEXT: Study = Study::TurnCard(Direction::Next);
const CLICK: Time = Time::Clicker(Direction::Next);

impl Store {
    pub(crate) fn question(&self) -> &QuestionCard {
        self.shown_question().expect("a question is shown")
    }

    /// Gives an answer with the controls of the card.
    pub(crate) fn give(&mut self, answer: Answer) {
        if let Some(state @ (Choice::Probe | Choice::Replicate)) = answer.choice {
            self.reduce(Predict::ChooseState(state));
        }
        let text = answer.index.map_or(answer.to_string(), |it| it.to_string());
        self.reduce(Study::Answer(text));
    }

    /// Returns a store at a practice question that tests this misconception, and the wrong answer
    /// that the misconception leads to.
    pub(crate) fn practising(misconception: Misconception) -> (Store, Answer) {
        let kind = misconception.kind().name();
        let mut store = Store::with_options(&[("practice", "1"), ("predict", kind)]);
        loop {
            let question = &store.question().question;
            let mut wrong = question.misconceptions.iter().map(|(_, answer)| *answer);
            if let Some(answer) = wrong.find(|it| question.diagnose(*it) == Some(misconception)) {
                return (store, answer);
            }
            store.reduce(Study::ShowSolution);
            store.reduce(NEXT);
        }
    }

    fn solve(&mut self) -> Kind {
        let question = self.question().question.clone();
        self.give(question.answer);
        self.reduce(NEXT);
        question.kind
    }

    fn advance_to_question(&mut self, time: Time) -> bool {
        for _ in 0..2_000 {
            if self.shown_question().is_some() {
                return true;
            }
            self.reduce(time.clone());
        }
        false
    }
}

/// Returns the start scenario with its partition healed, so that n3 is about to reject a `MsgApp`.
fn healed(predict: &str) -> Store {
    let options = [("scenario", "stale-tail"), ("depth", "etcd"), ("predict", predict)];
    let mut store = Store::with_options(&options);
    store.reduce(Command::Heal);
    store
}

fn at_hint() -> Store {
    let mut store = healed("hint");
    assert!(store.advance_to_question(Time::Step));
    store
}

#[test]
fn stepping_stops_before_the_decision_and_next_plays_it() {
    let mut store = at_hint();
    let position = store.position();
    assert_eq!(store.selection.node, Some(3));
    assert_eq!(store.question().question.answer.index, Some(4));
    store.solve();
    assert_eq!(store.position(), position + 1);
    let headline = store.run.describe_step(Depth::Etcd).headline_text(store.locale());
    assert!(headline.starts_with("n3 rejects"), "{headline}");
    assert!(store.study.question.is_none());
}

#[test]
fn playback_asks_what_stepping_asks_and_continues_after_each_answer() {
    let asked = |store: &mut Store, time: Time| {
        let ask = |_| {
            assert!(store.advance_to_question(time.clone()));
            (store.position(), store.solve())
        };
        Vec::from_iter((0..6).map(ask))
    };
    let stepped = asked(&mut healed(""), Time::Step);
    let mut store = healed("");
    store.reduce(Time::SetSpeed(crate::store::base::speed::Speed::new(3)));
    store.reduce(Time::TogglePlay);
    assert_eq!(asked(&mut store, Time::Elapsed(100.0)), stepped);
}

#[test]
fn the_start_page_plays_the_rejection_with_questions() {
    let options = Options::parse([("keys".to_owned(), "page".to_owned())]);
    let prefs = Prefs { depth: Depth::Etcd, ..Prefs::default() };
    let mut store = Store::new(options, prefs, Motion::default());
    store.reduce(Predict::Start);
    let mut kinds = Vec::new();
    while store.advance_to_question(Time::Elapsed(100.0)) {
        kinds.push(store.solve());
    }
    assert_eq!(kinds[..3], [Kind::Append, Kind::Hint, Kind::Next]);
    assert!(store.run.finished_start_action().is_some());
}

#[test]
fn a_solved_question_is_not_asked_again_but_a_missed_one_is() {
    let mut store = at_hint();
    let position = store.position();
    store.reduce(Study::Answer("0".to_owned()));
    store.reduce(NEXT);
    store.reduce(Time::Seek(position));
    store.reduce(Time::Step);
    store.solve();
    store.reduce(Time::Seek(position));
    store.reduce(Time::Step);
    assert!(store.study.question.is_none() && store.position() > position);
}

#[test]
fn an_open_question_is_neither_skipped_nor_inspected() {
    let mut store = at_hint();
    let position = store.position();
    let actions: [crate::action::Action; 7] = [
        Time::Step.into(),
        Time::TogglePlay.into(),
        CLICK.into(),
        NEXT.into(),
        Select::NextMessage.into(),
        Code::Search(None).into(),
        Run::CompareStrategies.into(),
    ];
    for action in actions {
        store.reduce(action.clone());
        assert_eq!(store.notice_keys(), [keys::PREDICT_ANSWER_FIRST], "{action:?}");
        assert_eq!((store.position(), store.question().reply), (position, None));
    }
    assert!(!store.screen().shows_tabs() && !store.screen().offers_why());
}

#[test]
fn seeking_acting_and_the_toggle_close_the_card() {
    let isolate = Command::OnSelected(Shortcut::Isolate);
    for action in [Time::Back.into(), isolate.into(), Predict::Toggle.into()] {
        let mut store = at_hint();
        store.apply(action);
        assert!(store.study.question.is_none());
    }
}

#[test]
fn a_command_is_asked_about_before_it_takes_effect() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("predict", "")]);
    store.reduce(Command::OnSelected(Shortcut::Crash));
    assert!(store.run.node(1).unwrap().up);
    assert_eq!(store.solve(), Kind::Crash);
    assert!(!store.run.node(1).unwrap().up);
}

#[test]
fn an_unreadable_or_incomplete_answer_leaves_the_question_open() {
    let mut store = healed("next");
    assert!(store.advance_to_question(Time::Step));
    for text in ["three", "grant", "-1", "probe3"] {
        store.reduce(Study::Answer(text.to_owned()));
        assert_eq!(store.notice_keys(), [keys::SETTINGS_BAD_NUMBER], "{text}");
    }
    store.reduce(Study::TypeAnswer("3".to_owned()));
    store.reduce(NEXT);
    assert_eq!(store.notice_keys().last(), Some(&keys::PREDICT_CHOOSE_STATE));
    store.reduce(Predict::ChooseState(Choice::Probe));
    store.reduce(NEXT);
    assert!(store.study.predict.outcomes[0].is_right);
}

#[test]
fn switching_to_the_paper_view_closes_a_question_about_the_reject_hint() {
    let mut store = at_hint();
    store.reduce(View::Depth(Depth::Paper));
    assert!(store.study.question.is_none());
}

#[test]
fn a_clicker_reveals_the_answer_and_continues_after_a_crash_in_a_presentation() {
    let mut store = Store::with_options(&[("present", ""), ("predict", "vote")]);
    store.reduce(Command::OnSelected(Shortcut::Crash));
    assert!(store.advance_to_question(CLICK));
    let position = store.position();
    store.reduce(CLICK);
    assert_eq!(store.question().reply, Some(Reply::Revealed));
    store.reduce(CLICK);
    assert_eq!(store.position(), position + 1);
}

#[test]
fn a_misconception_violates_an_invariant_on_a_branch_and_the_card_is_kept() {
    let (mut store, wrong) = Store::practising(Misconception::AlwaysTruncates);
    store.give(wrong);
    let before = store.lab().clone();
    for _ in 0..2 {
        store.reduce(Predict::ShowHarm);
        assert!(!store.lab().violations().is_empty() && store.has_left_question());
        assert_eq!(store.run.timeline.branches().len(), 1);
        store.reduce(Study::ReturnToCard);
        assert!(*store.lab() == before);
        assert_eq!(store.question().reply, Some(Reply::Given(Answer { choice: None, ..wrong })));
    }
}

#[test]
fn a_wrong_hint_leads_to_the_comparison_of_strategies() {
    let mut store = at_hint();
    store.reduce(Study::Answer("0".to_owned()));
    store.reduce(Predict::Compare);
    assert_eq!(store.screen().shown_backoff().map(|it| it.comparison.follower), Some(3));
    store.reduce(Study::ReturnToCard);
    assert!(store.screen().shown_backoff().is_none() && store.question().reply.is_some());
}

#[test]
fn a_practice_set_ends_with_a_link_that_reopens_its_result() {
    let mut store = Store::with_options(&[("practice", "4711")]);
    store.reduce(Time::End);
    assert_eq!(store.notice_keys(), [keys::PREDICT_ANSWER_FIRST]);
    store.reduce(Study::ShowSolution);
    store.reduce(Study::Answer(store.question().question.answer.to_string()));
    store.reduce(NEXT);
    for _ in 1..25 {
        store.solve();
    }
    let link = store.activity_result().unwrap().link.unwrap();
    let options = link[1..].split('&').map(|pair| pair.split_once('=').unwrap());
    let reopened = Store::with_options(&Vec::from_iter(options));
    let practice = reopened.study.practice.as_ref().unwrap();
    assert!(practice.is_finished());
    assert_eq!(practice.set.grade(&practice.link.answers).right, 24);
}

#[test]
fn a_bad_practice_link_is_reported() {
    let too_many = ["-"; 26].join(",");
    for (name, value, key) in [
        ("practice", "x", keys::OPTION_PRACTICE),
        ("v", "3", keys::OPTION_PRACTICE_VERSION),
        ("answers", "deny,maybe", keys::OPTION_ANSWERS),
        ("answers", &too_many, keys::OPTION_ANSWER_COUNT),
    ] {
        let store = Store::with_options(&[("practice", "1"), (name, value)]);
        assert!(store.study.practice.is_none());
        assert_eq!(store.notice_keys(), [key]);
    }
    assert_eq!(Store::with_options(&[("v", "7")]).notice_keys(), []);
    let store = Store::with_options(&[("predict", "hints")]);
    assert_eq!(store.notice_keys(), [keys::OPTION_CHOICE]);
}

fn reloaded(store: &Store) -> Store {
    let text = store.work().text_for_reload().unwrap().unwrap();
    let mut reloaded = Store::fresh();
    assert!(reloaded.resume(&text));
    reloaded
}

#[test]
fn a_reload_keeps_the_open_question_and_the_typed_index() {
    let mut store = healed("commit");
    assert!(store.advance_to_question(Time::Step));
    store.reduce(Study::TypeAnswer("7".to_owned()));
    let reloaded = reloaded(&store);
    assert_eq!(reloaded.question().question.answer, store.question().question.answer);
    assert_eq!(reloaded.question().typed, "7");
    assert_eq!(reloaded.study.predict.kinds, store.study.predict.kinds);
}

#[test]
fn a_practice_set_survives_a_reload_and_leaving() {
    let mut store = Store::with_options(&[("practice", "7"), ("predict", "vote,hint")]);
    store.solve();
    store.reduce(Study::ShowSolution);
    let reloaded = reloaded(&store);
    assert_eq!(reloaded.activity_result(), store.activity_result());
    assert_eq!(reloaded.question().reply, Some(Reply::Revealed));
    let effects = store.reduce(Study::Leave);
    assert_matches!(effects[..], [Effect::SavePrevious(_)]);
    assert!(store.study.practice.is_none());
    store.reduce(Run::Undo);
    assert_eq!(store.activity_result(), reloaded.activity_result());
}

#[test]
fn turning_predict_on_offers_the_way_to_the_next_question() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(Command::Heal);
    store.reduce(Predict::Toggle);
    let notice = store.view.notices.list().last().cloned();
    store.reduce(notice.and_then(|it| it.offer).expect("a button is offered").action);
    assert!(store.question().reply.is_none());

    let mut quiet = Store::fresh();
    quiet.open_script_text("cluster nodes=1 clock=off\n");
    quiet.reduce(Predict::Toggle);
    quiet.reduce(Predict::SeekQuestion);
    assert!(quiet.study.question.is_none() && has_notice(&quiet, keys::PREDICT_NONE_AHEAD));
}

fn has_notice(store: &Store, key: crate::i18n::Key) -> bool {
    store.view.notices.list().iter().any(|it| it.key == key)
}

#[test]
fn a_link_that_is_shared_at_a_question_opens_at_that_question() {
    let mut store = healed("");
    let mut kinds = Vec::new();
    while store.advance_to_question(Time::Step) {
        let url = store.screen().share_query(&store.playback).unwrap();
        let (query, fragment) = url[1..].split_once('#').unwrap();
        let pairs = query.split('&').map(|it| it.split_once('=').unwrap_or((it, "")));
        let link = format!("#{fragment}");
        let opened = Store::with_options(&Vec::from_iter(pairs.chain([("link", &link[..])])));
        assert_eq!(opened.question().question, store.question().question, "{query}");
        kinds.push(store.solve());
    }
    // The hint is the second question of its step.
    assert!(kinds.contains(&Kind::Hint), "{kinds:?}");
}

#[test]
fn an_ask_line_outside_a_lesson_is_not_ignored_silently() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=3\ncampaign 1\nask who node answer=leader\nrun 1s\n");
    assert!(has_notice(&store, keys::PREDICT_IGNORED_ASKS));
}

#[test]
fn a_retry_asks_only_the_misses_and_leaves_the_score_as_it_is() {
    let mut store = Store::with_options(&[("practice", "5"), ("predict", "vote")]);
    for is_missed in [true, false, true] {
        if is_missed {
            store.reduce(Study::ShowSolution);
        }
        store.solve();
    }
    let recorded = |store: &Store| {
        let result = store.activity_result().unwrap();
        (result.state, store.study.predict.outcomes.len())
    };
    let (before, mut asked) = (recorded(&store), Vec::new());
    store.reduce(Predict::Retry);
    while store.study.question.is_some() {
        assert!(store.question().reply.is_none());
        asked.push(store.study.practice.as_ref().unwrap().index);
        store.solve();
    }
    assert_eq!((asked, recorded(&store)), (vec![0, 2], before));
}
