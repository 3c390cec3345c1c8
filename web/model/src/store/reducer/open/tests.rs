//! Tests starting a run with different nodes, seeds and strategies, and from valid and invalid
//! scripts.
use super::*;
use crate::action::{Time, View};
use crate::i18n::keys;
use crate::view_model::narration::narration;
use crate::view_model::page::announcement::{Announcer, topics};
use cluster::input::{Input, NodeInput};
use raft_core::ProbeStrategy;

#[test]
fn the_number_of_nodes_is_clamped() {
    let mut store = Store::fresh();
    store.reduce(Run::SetNodes(300));
    assert_eq!(store.lab().nodes().len(), 9);
    store.reduce(Run::SetNodes(0));
    assert_eq!(store.lab().nodes().len(), 1);
    assert_eq!(store.run.leader(), Some(1));
}

#[test]
fn choosing_a_size_in_a_scenario_opens_a_new_cluster_and_can_be_undone() {
    let sizes = |store: &Store| {
        let header =
            crate::view_model::page::header::header(store.scene(), &store.study, &store.view);
        header.nodes.expect("free play offers sizes").choices
    };
    let mut store = Store::with_scenario(START_SCENARIO);
    store.reduce(Time::Step);
    let before = store.run.to_script();
    // Choosing the selected option fires no change event, so no size may be preselected here.
    assert!(sizes(&store).iter().all(|size| !size.selected));
    store.reduce(sizes(&store).swap_remove(6).action);
    assert_eq!(store.lab().nodes().len(), 7);
    assert!(sizes(&store)[6].selected);
    assert!(store.notice_keys().is_empty());
    let told = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let news = Announcer::default().news(&topics(&store, None, &told));
    assert!(news.unwrap().starts_with("Started a new run."));
    store.reduce(Run::Undo);
    assert_eq!(store.run.to_script(), before);
}

#[test]
fn starting_over_keeps_the_cluster_or_scenario_and_the_view() {
    for options in [
        &[("nodes", "5"), ("depth", "etcd")][..],
        &[("nodes", "3")],
        &[("scenario", "figure-8"), ("depth", "etcd")],
        &[],
    ] {
        let mut store = Store::with_options(options);
        let (opening, depth) = (store.lab().clone(), store.screen().depth());
        store.reduce(Input::Node(2, NodeInput::Crash));
        store.repeat(3, Time::Step);
        store.reduce(Run::StartOver);
        assert!(store.lab() == &opening, "{options:?}");
        assert_eq!((store.screen().depth(), store.run.next_recorded_input()), (depth, None));
        store.reduce(Run::SetNodes(7));
        assert_eq!(store.screen().depth(), depth, "{options:?}");
    }
}

#[test]
fn the_seed_determines_the_run() {
    let leaders = |seed| {
        let mut store = Store::fresh();
        store.reduce(Run::SetSeed(seed));
        (store.run.leader(), store.run.now_ms())
    };
    assert_eq!(leaders(4), leaders(4));
    assert!((1..12).any(|seed| leaders(seed) != leaders(0)));
}

#[test]
fn a_non_numeric_seed_is_rejected() {
    let mut store = Store::fresh();
    store.reduce(Run::SeedText("five".to_owned()));
    assert_eq!(store.notice_keys(), [keys::OPTION_SEED]);
}

#[test]
fn switching_the_probe_strategy_keeps_the_scenario() {
    let mut store = Store::with_scenario("figure-7");
    let mut choices = crate::view_model::menu::menu(store.scene(), store.screen(), &store.view)
        .probes
        .into_iter();
    let decrement = choices.find(|choice| choice.label == "Decrement (paper)");
    store.reduce(decrement.expect("the strategy is on the menu").action);
    assert_eq!(store.lab().probe(), ProbeStrategy::Decrement);
    assert_eq!(store.run.setup.source, Source::BuiltIn("figure-7".to_owned()));
}

#[test]
fn an_invalid_script_shows_its_line_and_keeps_the_run() {
    let mut store = Store::fresh();
    let position = store.position();
    store.reduce(View::Open(Panel::Script));
    store.open_script_text("cluster nodes=3\n\nfly to the moon\n");
    let error = store.view.script.error.as_ref();
    assert_eq!(error.map(|error| error.line), Some(3));
    assert_eq!(store.view.panel, Some(Panel::Script));
    assert_eq!(store.position(), position);
}

#[test]
fn a_fetched_script_does_not_replace_typed_text() {
    let mut store = Store::fresh();
    store.reduce(Run::ScriptText("cluster nodes=2".to_owned()));
    store.reduce(Run::ScriptLoaded { text: "cluster nodes=5".to_owned(), open_now: true });
    assert_eq!(store.lab().nodes().len(), 5);
    assert_eq!(store.view.script.text, "cluster nodes=2");
}

#[test]
fn scenarios_and_etcd_test_scripts_open() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=5 seed=3\n\nrun until quiet\n");
    assert_eq!(store.lab().nodes().len(), 5);
    store.open_script_text("add-nodes 3 voters=(1,2,3) index=2\n----\nok\n\ncampaign 1\n----\n");
    assert!(store.lab().is_script());
    assert!(store.view.script.error.is_none());
}

#[test]
fn empty_and_malformed_scripts_do_not_panic() {
    for text in [
        "",
        "\n\n",
        "----",
        "cluster",
        "cluster nodes=300",
        "add-nodes",
        "add-nodes x",
        "\u{0}",
        "🐢 🐢",
    ] {
        let mut store = Store::fresh();
        store.open_script_text(text);
        store.reduce(Time::Step);
        assert!(!store.lab().nodes().is_empty() || store.lab().is_script(), "{text:?}");
    }
}

#[test]
fn scenarios_with_a_disabled_rule_violate_safety_after_the_seed_and_strategy_change() {
    for rule in cluster::rule::Rule::ALL {
        let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/../../sim/scenarios/modified");
        let script = std::fs::read_to_string(format!("{directory}/{rule}.raft"))
            .expect("each rule has a scenario");
        let mut store = Store::fresh();
        store.reduce(Run::SetSeed(77));
        store.reduce(Run::SetProbe(ProbeStrategy::Decrement));
        store.reduce(Run::ScriptLoaded { text: script, open_now: true });
        assert_eq!(store.view.script.error, None, "{rule}");
        assert!(!store.lab().violations().is_empty(), "{rule}");
    }
}

#[test]
fn an_oversized_script_is_rejected_with_a_notice() {
    let mut store = Store::fresh();
    store.reduce(Run::ScriptLoaded { text: "#".repeat(3_000_000), open_now: false });
    assert_eq!(store.notice_keys(), [keys::NOTICE_TOO_BIG]);
    assert_eq!((store.view.panel, &*store.view.script.text), (None, ""));
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn a_long_trace_never_goes_into_the_text_box() {
    let header = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1}]}"#;
    let padding = "\n".repeat(2 << 20);
    let vote = r#"{"node":1,"term":1,"what":"vote","candidate":1}"#;
    for (last_line, notices) in [(vote, 0), (r#"{"what":"vote"}"#, 1)] {
        let mut store = Store::fresh();
        store.reduce(Run::ScriptText("typed".to_owned()));
        let text = format!("{header}{padding}{last_line}");
        store.reduce(Run::ScriptLoaded { text, open_now: false });
        assert_eq!(store.view.script.text, "typed");
        assert_eq!(store.notice_keys(), vec![keys::NOTICE_CANNOT_START; notices]);
        assert_eq!(store.lab().recording().is_some(), notices == 0);
    }
}

#[test]
fn the_library_opens_the_run_that_a_scenario_was_written_for_and_a_link_keeps_its_own() {
    let has_torn_record = |mut store: Store| {
        let crash = store.run.marks().find(|mark| &*mark.name == "crashed").unwrap().position;
        store.reduce(Time::Seek(crash));
        store.run.node(1).unwrap().host.wal_torn
    };
    let mut store = Store::fresh();
    store.reduce(Run::OpenScenario("torn-tail".to_owned()));
    assert!(has_torn_record(store));
    assert_eq!(Store::with_scenario("torn-tail").run.setup.seed, 1);
}

#[test]
fn a_script_that_is_dropped_on_an_embed_gets_a_notice_and_no_hidden_panel() {
    let mut store = Store::with_options(&[("home", "/")]);
    store.reduce(Run::ScriptLoaded { text: "cluster nodes=5".to_owned(), open_now: false });
    assert_eq!((store.view.panel, store.notice_keys()), (None, vec![keys::NOTICE_NO_SCRIPT_PANEL]));
}

#[test]
fn the_warnings_of_a_script_are_shown_when_it_opens() {
    let mut store = Store::fresh();
    store.open_script_text("cluster\npartition (1,2)\n");
    let [notice] = store.view.notices.list() else { panic!("{:?}", store.notice_keys()) };
    assert_eq!(notice.key, keys::NOTICE_SCRIPT_WARNING);
    assert_eq!(notice.args[0].1, "line 2: `partition (1,2)` changes nothing");
    store.open_script_text("cluster\n");
    assert_eq!(store.notice_keys(), []);
}

#[test]
fn a_typed_proposal_means_the_same_as_in_a_script() {
    for text in ["x＝7", "x=\"7\"", "x=7;"] {
        let mut store = Store::fresh();
        store.reduce(crate::action::Client::Propose { via: None, text: text.to_owned() });
        assert_eq!(store.lab().open_requests()[0].request.to_string(), "x=7", "{text}");
    }
}

#[test]
fn an_embedded_script_with_questions_warns_for_as_long_as_it_is_open() {
    let text = "cluster nodes=3\ncampaign 1\nask who node answer=leader\nrun 1s\n".to_owned();
    let mut store = Store::with_options(&[("src", "quiz.raft"), ("step", "0")]);
    store.reduce(Run::ScriptLoaded { text, open_now: true });
    store.repeat(3, crate::action::Time::Step);
    assert_eq!(store.notice_keys(), [keys::PREDICT_IGNORED_ASKS]);
    store.reduce(Run::SetNodes(5));
    assert!(!store.notice_keys().contains(&keys::PREDICT_IGNORED_ASKS));
}
