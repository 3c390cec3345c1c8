use crate::action::{Direction, Run, Time, View};
use crate::store::Store;
use crate::store::base::prefs::StopAt;
use crate::store::fixture::CAPTIONED_SCRIPT;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use cluster::input::{Input, NodeInput};
use test_support::sweep;

fn pasted() -> Store {
    let mut store = Store::fresh();
    store.open_script_text(CAPTIONED_SCRIPT);
    store
}

fn linked(store: &Store, option: (&str, &str)) -> Store {
    let link = store.screen().share_fragment(&store.playback).expect("the run is short");
    Store::with_options(&[("link", &link), option])
}

fn reloaded(store: &Store) -> Store {
    let saved = store.work().text_for_reload().expect("the run is short");
    Store::fresh().with_saved_state(Default::default(), Vec::new(), saved)
}

/// Returns the position of each captioned mark, with its caption in both languages.
fn captions(store: &Store) -> Vec<(usize, String)> {
    let marks = store.run.captioned_marks();
    marks.map(|(at, it)| (at, format!("{} {}", it.text, it.text_in("zh")))).collect()
}

fn headline(store: &Store) -> String {
    plain(&narration(store.scene(), store.screen(), &store.playback, &store.selection).headline)
}

#[test]
fn a_link_and_a_reload_keep_the_captions() {
    let store = pasted();
    assert_eq!(captions(&store).len(), 5);
    assert_eq!(captions(&linked(&store, ("locale", "en"))), captions(&store));
    assert_eq!(captions(&reloaded(&reloaded(&store))), captions(&store));
}

#[test]
fn the_link_of_a_scenario_has_the_same_run_and_the_same_captions() {
    for id in sweep::sample(script::library::ALL.iter()) {
        let store = Store::with_scenario(id);
        let opened = linked(&store, ("locale", "en"));
        assert!(opened.lab() == store.lab(), "{id}");
        assert_eq!(captions(&opened), captions(&store), "{id}");
    }
}

#[test]
fn a_branch_shares_only_its_own_captions_but_a_reload_keeps_all() {
    let mut store = pasted();
    let all = captions(&store);
    store.reduce(Time::Seek(all[1].0));
    store.reduce(Input::Node(3, NodeInput::Crash));
    assert_eq!(captions(&linked(&store, ("locale", "en"))), all[..2]);
    let mut store = reloaded(&store);
    store.reduce(Run::SwitchBranch(0));
    assert_eq!(captions(&store), all);
}

#[test]
fn a_presentation_starts_at_the_first_mark_unless_a_link_has_a_position() {
    let mut store = pasted();
    assert_eq!(headline(&linked(&store, ("present", ""))), "n1 leads five nodes.");
    store.reduce(View::TogglePresentation);
    assert_eq!(headline(&store), "n1 leads five nodes.");
    store.reduce(View::StepSize(StopAt::KeyStep));
    store.repeat(4, Time::Clicker(Direction::Next));
    for option in [("present", ""), ("home", "https://example.org/")] {
        assert_eq!(headline(&linked(&store, option)), "The network heals.");
    }
}
