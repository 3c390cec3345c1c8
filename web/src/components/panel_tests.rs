//! Tests of the markup of the panels, rendered without a browser.
use crate::components::widgets::memo;
use crate::components::widgets::props::Props;
use cluster::input::{Input, NodeInput};
use model::action::{Action, Client, Direction, Run, Select, Study, Time};
use model::i18n::Locale;
use model::keyboard::bindings;
use model::store::Store;
use model::store::base::options::Options;
use model::store::base::prefs::{Motion, Prefs};
use model::view_model::inspect::progress;
use model::view_model::learn::lesson;
use model::view_model::menu::script;
use model::view_model::narration;
use model::view_model::page::notices;
use model::view_model::toolbar::node;
use std::rc::Rc;
use yew::{Callback, Html, html};

fn store_after(actions: &[Action]) -> Store {
    let mut store = Store::fresh();
    for action in actions {
        store.reduce(action.clone());
    }
    store
}

/// Renders a view model with its component and returns the markup.
pub(super) async fn markup<T: PartialEq + 'static>(vm: T, draw: fn(&Props<T>) -> Html) -> String {
    memo::markup(draw(&props(vm))).await
}

fn props<T: PartialEq>(vm: T) -> Props<T> {
    Props { vm: Rc::new(vm), locale: Locale::EN, dispatch: Callback::noop() }
}

#[tokio::test]
async fn the_headline_has_its_paper_section() {
    let store = store_after(&[Action::Client(Client::ProposeDraft)]);
    let vm = narration::narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let facts = crate::components::inspect::events::details(&props(
        model::view_model::inspect::events::details(store.scene()),
    ));
    let html = memo::markup(
        html! { <>{ super::narration::narration(&vm, Locale::EN, true) }{ facts }</> },
    )
    .await;
    assert!(
        html.contains("<code>x=1</code> to its log as <span class=\"unbroken\">entry 2</span>"),
        "{html}"
    );
    assert!(html.contains("paper, section 8"), "{html}");
}

#[tokio::test]
async fn the_node_tab_is_a_tree_with_one_tab_stop_and_marks_the_next_stage() {
    let expand = model::action::Select::Field(Some("host".to_owned()));
    let store = store_after(&[Client::ProposeDraft.into(), Time::Step.into(), expand.into()]);
    let vm = model::view_model::inspect::node_tree::node_tree(
        store.scene(),
        store.screen(),
        &store.playback,
        &store.selection,
        &store.view,
    )
    .expect("there is a node");
    let html =
        memo::markup(html! { <crate::components::inspect::node_tree::NodeTree ..props(vm) /> })
            .await;
    assert_eq!(html.matches("tabindex=\"0\"").count(), 1, "{html}");
    assert_eq!(html.matches("is-next").count(), 1, "{html}");
    assert!(html.contains("is-done") && html.contains("role=\"tree\""), "{html}");
}

#[test]
fn the_arrow_keys_expand_enter_leave_and_collapse_a_branch() {
    let mut store = Store::fresh();
    let mut at = 0;
    for (key, path, is_raft_expanded) in [
        ("ArrowUp", "raft", false),
        ("ArrowRight", "raft", true),
        ("ArrowRight", "raft.state", true),
        ("ArrowRight", "raft.state", true),
        ("ArrowDown", "raft.Term", true),
        ("ArrowLeft", "raft", true),
        ("ArrowLeft", "raft", false),
        ("End", "kvStore", false),
        ("Home", "raft", false),
        ("Enter", "raft", true),
    ] {
        let rows = |store: &Store| {
            model::view_model::inspect::node_tree::node_tree(
                store.scene(),
                store.screen(),
                &store.playback,
                &store.selection,
                &store.view,
            )
            .map(|vm| vm.rows)
            .unwrap_or_default()
        };
        let (next, action) =
            crate::components::inspect::node_tree::navigate(&rows(&store), at, key)
                .expect("the tree uses the key");
        store.reduce(action);
        at = next;
        let rows = rows(&store);
        assert_eq!((&*rows[at].path, rows[0].is_expanded), (path, Some(is_raft_expanded)), "{key}");
        assert!(rows[at].is_selected, "{key}");
    }
}

#[tokio::test]
async fn a_crashed_node_offers_a_restart_and_no_crash() {
    let store = store_after(&[
        Action::from(Input::Node(1, NodeInput::Crash)),
        Action::Select(Select::Node(Some(1))),
    ]);
    let html =
        markup(node::node(store.scene(), store.screen()), crate::components::toolbar::node::node)
            .await;
    let restart = html.contains("data-name=\"restart\"") && !html.contains("data-name=\"crash\"");
    assert!(restart, "{html}");
}

#[tokio::test]
async fn a_probed_follower_is_paused_with_a_cause() {
    let store = Store::with_scenario("figure-7");
    let html = markup(
        progress::progress(store.scene(), &store.selection),
        crate::components::inspect::progress::panel,
    )
    .await;
    let paused = "aria-label=\"paused: waiting for the response to a probe\"";
    for part in ["n1’s Progress", "class=\"chip probe\"", paused] {
        assert!(html.contains(part), "{html}");
    }
}

#[tokio::test]
async fn the_invalid_line_of_a_script_is_highlighted() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=3\n\nfly\n");
    let panel = crate::components::menu::script::panel(
        &props(script::panel(store.scene(), &store.view)),
        &Callback::noop(),
    );
    let html = memo::markup(panel).await;
    let line = "<li class=\"has-error\"><span class=\"line-number\">3</span><code>fly</code></li>";
    assert!(html.contains(line), "{html}");
    assert!(html.contains("aria-invalid=\"true\""), "{html}");
}

#[tokio::test]
async fn the_output_of_a_script_is_compared_with_the_recorded_one() {
    for (recorded, verdict) in [("ok", "verdict good"), ("never printed", "verdict bad")] {
        let script = format!("log-level none\n----\n{recorded}\n");
        let mut store = Store::new(Options::default(), Prefs::default(), Motion::Reduced);
        store.reduce(Run::ScriptText(script));
        store.reduce(Run::OpenScript);
        store.reduce(Time::Step);
        let vm = script::output(store.scene()).expect("a script is played");
        let html = markup(vm, crate::components::menu::script::output).await;
        assert!(html.contains(verdict) && html.contains(recorded), "{html}");
    }
}

#[tokio::test]
async fn the_shortcuts_panel_has_a_row_for_every_binding() {
    let html = markup(true, crate::components::menu::shortcuts::panel).await;
    assert_eq!(html.matches("class=\"key-row\"").count(), bindings().count());
}

#[tokio::test]
async fn a_notice_with_an_offer_has_a_button() {
    let store = store_after(&[Client::ProposeDraft.into(), Run::Undo.into()]);
    let html = markup(
        notices::notices(store.scene(), &store.view),
        crate::components::page::notices::notices,
    )
    .await;
    assert!(html.contains("data-name=\"offer\""), "{html}");
}

#[tokio::test]
async fn an_answered_card_has_question_answer_and_explanation() {
    let files = model::store::fixture::lesson_files("02-an-election");
    let mut store = store_after(&[Action::Study(Study::Start(Box::new(files)))]);
    let is_asked = |store: &Store| {
        let lesson = store.study.lesson.as_ref();
        lesson.is_some_and(|lesson| lesson.anchor().name == "next-term")
    };
    while !is_asked(&store) {
        store.reduce(Time::Clicker(Direction::Next));
    }
    store.reduce(Time::Clicker(Direction::Next));
    let card = props(lesson::card(&store).expect("a lesson is open"));
    let html =
        memo::markup(html! { <crate::components::learn::lesson::LessonCard {card} /> }).await;
    let parts = ["In which term", "Answer: 2", "increments its"];
    let offsets = parts.map(|part| html.find(part));
    assert!(offsets.is_sorted() && offsets[0].is_some(), "{html}");
}

#[tokio::test]
async fn the_membership_field_explains_its_syntax_and_how_to_submit() {
    let store = store_after(&[Select::Node(Some(1)).into()]);
    let vm = node::node_panel(store.scene(), store.screen(), &store.selection, &store.client)
        .expect("a node is selected");
    let html = markup(vm, |props| crate::components::toolbar::node::panel(props, html! {})).await;
    assert!(html.contains("type them and press Enter"), "{html}");
    assert!(html.contains("title=\"v4 makes n4 a voter, l4"), "{html}");
}
