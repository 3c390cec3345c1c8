//! Tests the goals and result links of challenges.
use super::*;
use test_support::sweep;

fn challenge() -> LessonFiles {
    let text = |text: &str| text.to_owned();
    LessonFiles {
        is_built_in: true,
        id: text("01-two-leaders"),
        kind: Kind::Challenge,
        script: text(include_str!("../../../../../../../challenges/01-two-leaders/challenge.raft")),
        texts: vec![(
            text("en"),
            text(include_str!("../../../../../../../challenges/01-two-leaders/en.md")),
        )],
    }
}

#[test]
fn a_solved_challenge_gives_a_valid_result_link() {
    let mut store = at_the_goal(challenge());
    store.reduce(Input::Network(NetworkInput::Isolate { node: 2 }));
    for _ in 0..400 {
        store.reduce(Time::Step);
    }
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    let reached = lesson.task.result.clone().expect("two nodes are leaders");
    assert_eq!((reached.inputs, lesson.solution_inputs), (1, 1));
    let link = course::link::Link::parse(&reached.link.expect("the result has a link"))
        .expect("the link is valid");
    let copy = course::challenge::Challenge::read("01-two-leaders", &challenge().script);
    let verdict =
        copy.expect("the challenge is valid").judge(&link).expect("the result is accepted");
    assert_eq!(verdict.inputs, 1);
    assert_eq!(
        store
            .study
            .lesson_progress
            .get("01-two-leaders")
            .expect("the challenge has a record")
            .fewest_inputs,
        Some(1)
    );
    let mut other = Store::new(
        Options { link: Some(link), ..Options::default() },
        Prefs::stepping_by_event(),
        Motion::Reduced,
    );
    other.reduce(Study::Start(Box::new(challenge())));
    let leads = |node: &cluster::view::NodeView| node.role == raft_core::StateType::Leader;
    assert_eq!(other.run.timeline.lab().nodes().iter().filter(|node| leads(node)).count(), 2);
    assert_eq!(other.activity_result(), store.activity_result());
    let before = other.run.timeline.position();
    other.reduce(Time::Step);
    assert_eq!(other.run.timeline.position(), before + 1);
}

#[test]
fn forbidden_inputs_are_reported_and_do_not_reach_the_goal() {
    use cluster::input::{Input, Setting};
    let mut store = at_the_goal(challenge());
    store.reduce(Input::Set(Setting::PreVote(true)));
    store.reduce(Input::Network(NetworkInput::Isolate { node: 2 }));
    for _ in 0..400 {
        store.reduce(Time::Step);
    }
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    assert_eq!(lesson.task.result, None);
    assert_eq!(lesson.task.forbidden_input.as_deref(), Some("set prevote=true"));
}

#[test]
fn the_worked_solution_gives_no_result_link() {
    let mut store = at_the_goal(challenge());
    store.reduce(Study::ShowSolution);
    let reached = store.study.lesson.as_ref().expect("a lesson is open").task.result.clone();
    assert_eq!(reached.expect("the solution reaches the goal").link, None);
    assert_eq!(
        store
            .study
            .lesson_progress
            .get("01-two-leaders")
            .expect("the lesson has a record")
            .fewest_inputs,
        None
    );
}

#[test]
fn a_reload_does_not_turn_the_solution_into_a_result() {
    let mut store = at_the_goal(challenge());
    store.playback.motion = Motion::Full;
    store.reduce(Study::ShowSolution);
    let mut after = Store::fresh();
    assert!(after.resume(&store.work().serialize_run().expect("the run is short")));
    after.reduce(Study::Start(Box::new(challenge())));
    after.repeat(400, Time::Step);
    let lesson = after.study.lesson.as_ref().expect("a lesson is open");
    let result = lesson.task.result.as_ref().expect("the solution plays on");
    assert_eq!(result.link, None);
    let record = after.study.lesson_progress.get("01-two-leaders");
    assert_eq!(record.and_then(|record| record.fewest_inputs), None);
}

fn open_with_seed(files: LessonFiles, seed: &str) -> Store {
    let mut store = Store::with_options(&[("lesson", &files.id), ("seed", seed)]);
    store.reduce(Study::Start(Box::new(files)));
    store
}

fn seed_warning(store: &Store) -> Option<String> {
    view_model::learn::lesson::card(store)?.seed_warning
}

#[test]
fn a_challenge_uses_the_given_seed_whichever_node_it_elects() {
    for seed in 1..=sweep::size(12) {
        let store = open_with_seed(challenge(), &seed.to_string());
        assert_eq!((store.lab().seed(), seed_warning(&store)), (seed, None));
    }
}

#[test]
fn the_warning_about_an_unusable_seed_stays_while_the_challenge_is_solved() {
    let mut files = challenge();
    files.script = files.script.replace("isolate leader", "isolate 2");
    let mut store = open_with_seed(files, "12");
    assert_eq!(store.lab().seed(), 11);
    let warning = seed_warning(&store).expect("the first card has a warning");
    assert!(warning.contains("seed 12"), "{warning}");
    next_until(&mut store, "goal");
    store.reduce(Input::Network(NetworkInput::Isolate { node: 2 }));
    store.repeat(400, Time::Step);
    assert_eq!(seed_warning(&store), Some(warning));
}

#[test]
fn the_goal_status_does_not_describe_a_leader_that_does_not_exist() {
    let status_after_crash = |placeholder: &str, node| {
        let mut files = challenge();
        files.texts[0].1 = files.texts[0].1.replace("{count(leaders)}", placeholder);
        let mut store = at_the_goal(files);
        store.reduce(Input::Node(node, NodeInput::Crash));
        let lesson = store.study.lesson.as_ref().expect("a lesson is open");
        let status = lesson.describe_unmet_goal(&store.run.timeline, store.locale());
        status.expect("the goal is not reached")
    };
    let (follower, leader) = (1, 2);
    assert_eq!(status_after_crash("{term(leader)}", leader), "there is no leader.");
    assert!(status_after_crash("{leader}", follower).contains("is n2,"));
    assert!(status_after_crash("{count(leaders)}", leader).contains("is 0,"));
}

#[test]
fn show_me_asks_before_it_ends_a_graded_challenge() {
    let mut store = Store::with_options(&[("lesson", "01-two-leaders"), ("state", "")]);
    store.reduce(Study::Start(Box::new(challenge())));
    while !store.study.lesson.as_ref().expect("a lesson is open").is_on_goal_card() {
        store.reduce(Study::TurnCard(Direction::Next));
    }
    let score = |store: &Store| {
        let score = store.activity_result().expect("a challenge is open").score;
        (score.right, score.is_complete)
    };
    store.repeat(2, Study::ShowSolution);
    assert_eq!(score(&store), (0, false));

    let notice = store.view.notices.list().last().expect("a notice asks");
    store.reduce(notice.offer.clone().expect("it has a button").action);
    assert_eq!(score(&store), (0, true));
    assert_eq!(store.notice_keys(), []);
    let card = crate::view_model::learn::lesson::card(&store);
    let goal = card.and_then(|card| card.goal).expect("the goal is shown");
    assert_eq!(goal.count, None);
    assert_eq!(goal.done.map(|done| done.heading), Some(store.text(keys::LESSON_SHOWN_SCORE)));
}
