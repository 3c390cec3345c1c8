//! What the picture of a slide of the lecturer's own run shows.
use super::{Browser, open};
use crate::action::{Addition, Lecture, SlideEdit, Time, View};
use crate::keyboard::{self, Focus};
use crate::store::Store;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::screen::network::NetworkPlace;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::view_model::log_diagram::log_diagram;
use diagram::{DiagramVm, Role};

const STALE_LEADER: &str = "cluster nodes=5 seed=1\ncampaign 4\nrun 500ms\nput 4 x=1\nrun 300ms\n\
                            isolate 4\npropose 4 x=2\npropose 4 x=3\ncampaign 3\nrun 500ms\n\
                            put 3 x=4\nrun 300ms\nheal\nrun 1s\n";

fn author() -> Store {
    let mut store = open(&Browser::default(), "nodes=3").store;
    store.reduce(View::Depth(Depth::Paper));
    store.open_script_text(STALE_LEADER);
    store.reduce(Time::Seek(0));
    store
}

fn step_to(store: &mut Store, words: &str) {
    for position in store.position() + 1..store.run.timeline.len() {
        store.reduce(Time::Seek(position));
        let step = store.run.explain_step(store.screen().shown());
        if step.headline_text(store.locale()).contains(words) {
            return;
        }
    }
    panic!("no headline has “{words}”");
}

fn show(store: &mut Store, index: usize) -> DiagramVm {
    let id = store.lectures.collection.all()[0].id;
    store.reduce(Lecture::OpenSaved(id, index));
    store.reduce(View::Close);
    log_diagram(store, store.view.sizes.logs)
}

fn has_network(store: &mut Store, index: usize) -> bool {
    show(store, index);
    store.screen().network_place() == Some(NetworkPlace::Slide)
}

#[test]
fn a_slide_has_the_network_in_view_if_its_step_needs_it_and_its_author_can_change_that() {
    let mut store = author();
    for words in ["appends x=1", "n4 is isolated", "n3 starts an election"] {
        step_to(&mut store, words);
        store.reduce(keyboard::action("*", Focus::Other).expect("the key is bound"));
    }
    store.reduce(View::OpenTab(Tab::History));
    store.act(Lecture::Add(Addition::Screen));
    assert_eq!(
        [0, 1, 2, 3].map(|index| has_network(&mut store, index)),
        [false, true, true, false]
    );
    for index in [0, 1] {
        store.reduce(Lecture::Edit(SlideEdit::ToggleNetwork(index)));
    }
    assert_eq!([0, 1].map(|index| has_network(&mut store, index)), [true, false]);
}

#[test]
fn a_slide_about_a_vote_has_the_votes_only_in_the_network() {
    let mut store = author();
    step_to(&mut store, "for n3 in term 2");
    store.act(Lecture::Add(Addition::Screen));
    let vm = show(&mut store, 0);
    assert!(vm.all(Role::Voter).next().is_none());
    let tags = vm.network.expect("the slide has the network").labels.words(Role::Tag);
    assert!(tags.contains("1 of 5 votes"), "{tags}");
}

#[test]
fn a_slide_without_a_composition_draws_the_discarded_writes_that_its_text_names() {
    let mut store = author();
    store.reduce(Time::End);
    store.reduce(Lecture::Add(Addition::Screen));
    let cells = show(&mut store, 0).words(Role::DeletedCell).concat();
    assert!(cells.contains("x=2") && cells.contains("x=3"), "{cells}");
}

#[test]
fn a_phone_presents_the_network_of_a_slide_in_place_of_its_logs() {
    let mut store = author();
    for words in ["appends x=1", "n3 starts an election"] {
        step_to(&mut store, words);
        store.act(Lecture::Add(Addition::Screen));
    }
    store.reduce(View::Resized(MeasuredPane::Page, Size { width: 390.0, height: 664.0 }));
    show(&mut store, 0);
    store.reduce(View::TogglePresentation);
    assert_eq!(store.screen().network_place(), None);
    store.reduce(Lecture::Show(1));
    assert_eq!(store.screen().network_place(), Some(NetworkPlace::Main));
}
