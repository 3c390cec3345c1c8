use super::*;
use crate::action::{Client, Command, Run, Select, Time, Why};
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::narration::narration;
use ::narration::rich_text::plain;
use causes::why::{Variable, Watch};
use cluster::input::{Input, NodeInput};

fn embed(options: &[(&str, &str)]) -> Store {
    let all_panes = ("panes", "logs explain time client");
    let has_panes = options.iter().any(|(name, _)| *name == "panes");
    let panes = if has_panes { &[][..] } else { &[all_panes] };
    Store::with_options(&[options, panes].concat())
}

fn sentence_of(store: &Store) -> SentenceVm {
    sentence(store, &narration(store.scene(), store.screen(), &store.playback, &store.selection))
}

#[test]
fn the_options_hide_the_toolbar_the_explanation_and_reset() {
    for (option, expected) in [
        (("controls", "full"), [true, true, true]),
        (("controls", "mini"), [false, false, false]),
        (("controls", "none"), [false, true, false]),
        (("readonly", ""), [false, true, true]),
        (("panes", "logs explain"), [false, true, true]),
        (("panes", "logs client"), [true, false, true]),
        (("predict", ""), [true, true, false]),
        (("practice", "7"), [false, false, false]),
    ] {
        let store = embed(&[option]);
        let screen = store.screen();
        let found = [
            screen.offers.actions.has_toolbar,
            screen.offers.page.has_explanation,
            can_reset(&store).is_some(),
        ];
        assert_eq!(found, expected, "{option:?}");
    }
}

#[test]
fn reset_returns_to_the_embedded_step_without_the_readers_actions() {
    let look = |store: &Store| {
        let lanes = log_diagram(store, store.view.sizes.logs).lanes;
        (store.run.to_script(), store.position(), lanes, sentence_of(store), store.undo_name())
    };
    for options in [
        &[("nodes", "5")][..],
        &[("scenario", "stale-tail"), ("mark", "opening")],
        &[("scenario", "figure-8"), ("step", "0")],
    ] {
        let mut store = embed(options);
        let opening = look(&store);
        for _ in 0..2 {
            assert_eq!(can_reset(&store), Some(false));
            store.reduce(Client::ProposeDraft);
            store.reduce(Command::CauseRejection);
            store.reduce(Select::Node(Some(3)));
            store.repeat(2, Time::Home);
            store.reduce(Input::Node(2, NodeInput::Crash));
            assert_eq!(can_reset(&store), Some(true));
            store.reduce(Run::ReturnToOpening);
            assert!(look(&store) == opening, "{options:?}");
            assert!(store.run.timeline.branches().is_empty() && !store.playback.is_playing());
        }
    }
}

#[test]
fn the_first_click_on_a_role_selects_its_node_and_the_second_asks_why() {
    let mut store = embed(&[("scenario", "stale-tail")]);
    for has_answer in [false, true] {
        store.reduce(Why::Ask(Watch { node: 2, variable: Variable::Role }));
        assert_eq!((store.selection.node, store.run.panels.why.is_some()), (Some(2), has_answer));
    }
}

#[test]
fn a_full_stop_in_a_number_or_a_value_ends_no_sentence() {
    let words = |text: &str| Segment::Plain(text.to_owned());
    let text = [words("It took 1.5 s. It has "), Segment::Code("a. b".into()), words("。好。End")];
    let sentences = Vec::from_iter(split_sentences(&text).iter().map(|it| plain(it)));
    assert_eq!(sentences, ["It took 1.5 s. ", "It has a. b。", "好。", "End"]);
}
