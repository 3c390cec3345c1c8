//! Tests lessons in an embed.
use super::*;

#[test]
fn only_an_embed_with_controls_has_a_propose_button_on_the_goal_card() {
    let label = |options: &[(&str, &str)]| {
        let mut store = Store::with_options(options);
        store.reduce(Study::Start(Box::new(files())));
        next_until(&mut store, "goal");
        view_model::learn::lesson::card(&store)?
            .goal?
            .tools
            .buttons
            .into_iter()
            .find_map(|button| (button.name == "propose").then_some(button.label))
    };
    let embed = ("home", "https://a.example/");
    assert_eq!(label(&[embed]).as_deref(), Some("Propose to n2"));
    assert_eq!(label(&[embed, ("controls", "mini")]), label(&[embed]));
    assert_eq!(label(&[]), None);
    for option in [("controls", "none"), ("panes", "logs"), ("readonly", ""), ("present", "")] {
        assert_eq!(label(&[embed, option]), None, "{option:?}");
    }
}

#[test]
fn a_path_ends_with_a_button_to_the_library_only_where_the_library_can_open() {
    for (option, has_library) in [(("keys", "page"), true), (("home", "/"), false)] {
        let mut store = Store::with_options(&[option, ("path", "01:start")]);
        store.reduce(Study::Start(Box::new(files())));
        let card = view_model::learn::lesson::card(&store).expect("the card is shown");
        assert_eq!(card.next.is_some(), has_library, "{option:?}");
        store.reduce(Study::TurnCard(Direction::Next));
        assert_eq!(store.view.panel.is_some(), has_library, "{option:?}");
    }
}

#[test]
fn only_a_path_of_several_lessons_ends_with_the_score_of_the_whole_path() {
    for (path, steps) in [("01", 1), ("01:whose-log..", 1), ("01,01", 2)] {
        let mut store = Store::with_options(&[("home", "/"), ("path", path)]);
        store.reduce(Study::OpenPath { path: path.to_owned(), step: Some(steps - 1) });
        store.reduce(Study::Start(Box::new(files())));
        next_until(&mut store, LEAVES_OUT);
        let score = view_model::learn::lesson::card(&store).and_then(|card| card.score);
        assert_eq!(score.expect("the lesson has a score").context.len(), steps - 1, "{path}");
    }
}
