//! Tests that options and shared links open the right tab, call and field.
use super::*;
use crate::action::{Action, Panel, Run, Select, Study, View};
use crate::store::Store;
use crate::store::base::options::Options;
use crate::store::fixture::lesson_files;

const SOURCE_LESSON: &str = "28-one-write-through-the-source";

fn chosen_call(store: &Store) -> Option<String> {
    store.playback.call_selector(&store.run).map(|call| call.to_string())
}

fn field(store: &Store) -> (Option<NodeId>, Option<&str>) {
    (store.screen().inspected_node(), store.selection.fields.selected.as_deref())
}

/// Opens the link that `store` would share.
fn reopened(store: &Store) -> Store {
    let url = store.screen().share_query(&store.playback).expect("the run fits in a link");
    let (query, fragment) = url.split_at(url.find('#').expect("the run is in the fragment"));
    let pairs = query[1..].split('&').filter_map(|pair| pair.split_once('='));
    Store::with_options(&Vec::from_iter(pairs.chain([("link", fragment)])))
}

fn lesson_at(id: &str, options: &[(&str, &str)]) -> Store {
    let mut store = Store::with_options(&[&[("lesson", id)], options].concat());
    store.reduce(Study::Start(Box::new(lesson_files(id))));
    store
}

#[test]
fn a_call_without_a_position_opens_the_step_in_which_it_runs() {
    let store = Store::with_options(&[("scenario", "figure-7"), ("call", "MaybeDecrTo")]);
    assert_eq!(chosen_call(&store).as_deref(), Some("MaybeDecrTo"));
    assert!(store.screen().shows_calls() && store.notice_keys().is_empty());
}

#[test]
fn a_call_can_be_named_with_or_without_its_receiver() {
    for (written, expected) in [
        ("maybeCommit", "raft.maybeCommit"),
        ("unstable.stableTo", "stableTo"),
        ("Append", "raftStorage.Append"),
        ("MemoryStorage.Append", "raftStorage.Append"),
    ] {
        let store = Store::with_options(&[("call", written)]);
        assert_eq!(chosen_call(&store).as_deref(), Some(expected), "{written}");
        assert!(store.notice_keys().is_empty(), "{written}");
    }
}

#[test]
fn invalid_values_show_a_warning_and_keep_the_position() {
    for (name, value, key) in [
        ("tab", "source", keys::OPTION_CHOICE),
        ("call", "maybeDecreaseTo", keys::OPTION_CALL),
        ("call", "send:0", keys::OPTION_CALL),
        ("call", "becomeLeader", keys::OPTION_CALL_NOT_RUN),
        ("field", "raftLog.offset", keys::OPTION_FIELD),
        ("field", "n9.raftLog", keys::OPTION_FIELD),
    ] {
        let store = Store::with_options(&[("step", "1"), (name, value)]);
        assert_eq!(store.notice_keys(), [key], "{name}={value}");
        assert_eq!(store.position(), 1, "{name}={value}");
    }
}

#[test]
fn a_field_opens_an_embeds_tabs_in_the_view_that_has_it() {
    let store = Store::with_options(&[
        ("controls", "mini"),
        ("depth", "paper"),
        ("field", "n2.raftLog.unstable.offset"),
    ]);
    assert_eq!(field(&store), (Some(2), Some("raftLog.unstable.offset")));
    assert_eq!((store.screen().tab(), store.screen().depth()), (Tab::Node, Depth::Etcd));
    assert!(store.screen().shows_tabs());
}

#[test]
fn a_shared_link_restores_the_selection() {
    let mut store = Store::with_options(&[("call", "becomeLeader")]);
    assert!(store.inspector().select_named_call("send", 1));
    assert_eq!(chosen_call(&reopened(&store)).as_deref(), Some("send:2"));

    store.reduce(View::OpenTab(Tab::Node));
    store.reduce(Select::Inspect(Some(2)));
    store.reduce(Select::Field(Some("raft.Term".to_owned())));
    assert_eq!(field(&reopened(&store)), (Some(2), Some("raft.Term")));

    store.reduce(View::OpenTab(Tab::Quorum));
    assert_eq!(reopened(&store).screen().tab(), Tab::Quorum);
}

#[test]
fn a_shared_link_restores_the_view() {
    for options in [&[][..], &[("call", "becomeLeader")]] {
        for depth in Depth::ALL {
            let mut store = Store::with_options(options);
            store.reduce(View::Depth(depth));
            assert_eq!(reopened(&store).screen().depth(), depth, "{options:?}");
        }
    }
}

#[test]
fn a_host_page_reopens_a_tab_only_when_it_changes_the_attribute() {
    let set = |tab: &str, theme: &str| Action::SetOptions {
        options: Box::new(Options::parse(
            [("tab", tab), ("theme", theme)].map(|(name, value)| (name.into(), value.into())),
        )),
        is_new_run: false,
    };
    let mut store = Store::with_options(&[("tab", "node")]);
    store.reduce(View::OpenTab(Tab::Safety));
    store.reduce(set("node", "dark"));
    assert_eq!(store.screen().tab(), Tab::Safety);
    store.reduce(set("quorum", "dark"));
    assert_eq!(store.screen().tab(), Tab::Quorum);
}

#[test]
fn the_search_solves_the_exercise_of_the_source_lesson() {
    let mut store = lesson_at(SOURCE_LESSON, &[("mark", "goal")]);
    store.reduce(crate::action::Client::ProposeDraft);
    store.choose_result("maybeAppend n2 [3]");
    assert!(store.study.lesson.is_some_and(|it| it.task.result.is_some()));
}

#[test]
fn a_lesson_that_selects_no_tab_shows_tabs_only_if_the_link_asks() {
    let id = "01-one-leader-one-log";
    assert!(!lesson_at(id, &[]).screen().shows_tabs());
    assert!(lesson_at(id, &[("tab", "node")]).screen().shows_tabs());
}

#[test]
fn a_script_names_each_tab_as_the_option_does() {
    for name in Tab::ALL.map(Tab::as_str).into_iter().chain(["details"]) {
        let source = format!("cluster\nlook tab={name}");
        let run = script::play(&source, &script::OpenOptions::default()).expect(name);
        let cued = script::inspector_cues(&source, &run)[0].tab.and_then(Tab::from_name);
        assert_eq!(cued, Some(Store::with_options(&[("tab", name)]).screen().tab()));
    }
}

#[test]
fn a_lesson_shows_the_chart_only_on_a_card_that_names_it() {
    let id = "01-one-leader-one-log";
    let is_hidden = |look: &str| {
        let mut files = lesson_files(id);
        files.script = files.script.replacen("\nmark ", &format!("\n{look}\nmark "), 1);
        let mut store = Store::with_options(&[("lesson", id)]);
        store.reduce(Study::Start(Box::new(files)));
        crate::view_model::history::chart::chart(&store).note
            == Some(store.text(keys::CHART_HIDDEN))
    };
    assert!(is_hidden("look tab=history") && !is_hidden("look tab=chart"));
}

#[test]
fn the_logo_closes_a_panel_that_would_cover_the_start_page() {
    let mut store = Store::with_options(&[("nodes", "3")]);
    store.reduce(View::Open(Panel::Compare));
    assert_eq!(store.view.panel, Some(Panel::Compare));
    store.reduce(Run::Reset);
    assert_eq!(store.view.panel, None);
}

#[test]
fn a_released_link_keeps_its_step_although_more_calls_are_recorded() {
    for (scenario, call, position, opened) in [
        ("life-of-an-entry", "serveChannels", 95, "serveChannels"),
        ("life-of-an-entry", "kvstore.Propose", 62, "kvstore.Propose"),
        ("life-of-an-entry", "node.Step", 99, "node.Step"),
        ("compaction", "maybeTriggerSnapshot", 192, "maybeTriggerSnapshot"),
        ("follower-into-snapshot", "saveSnap", 129, "saveSnap"),
    ] {
        let store = Store::with_options(&[("scenario", scenario), ("call", call)]);
        let found = (store.position(), store.selected_name());
        assert_eq!(found, (position, opened), "{scenario}: {call}");
    }
    // `Advance` calls `Step` directly, without going through `node.Step`.
    let options = [("scenario", "life-of-an-entry"), ("step", "68"), ("call", "node.Step")];
    assert_eq!(Store::with_options(&options).selected_name(), "Step");
}
