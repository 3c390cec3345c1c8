//! The arrow keys and a reload during a presentation.
use super::*;
use crate::keyboard::{self, Focus};
use crate::store::base::prefs::Motion;
use crate::view_model::lecture::speaker;

fn press(tab: &mut Tab, key: &str) {
    let action = keyboard::action(key, Focus::Other).expect("the key is bound");
    let action = keyboard::in_context(&tab.store, action);
    assert!(keyboard::is_applicable(&tab.store, &action), "{key}");
    tab.act(action);
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn the_arrow_keys_show_the_same_slides_as_page_down_and_page_up() {
    let own = share::my_lecture_url(&composed(&Browser::default()).store).unwrap();
    for url in [&own, "present&path=lecture-1", "present&path=01"] {
        let [mut arrows, mut pages] = [(); 2].map(|()| open(&Browser::default(), url));
        let last = titles(&pages).len() - 1;
        for (arrow, page, end) in [("ArrowRight", "PageDown", last), ("ArrowLeft", "PageUp", 0)] {
            while current(&pages) != end {
                press(&mut arrows, arrow);
                press(&mut pages, page);
                let place = |tab: &Tab| (current(tab), tab.store.position());
                assert_eq!(place(&arrows), place(&pages), "{url} {arrow}");
            }
        }
    }
}

#[test]
fn the_arrow_keys_of_the_speaker_window_turn_the_slide_but_its_step_button_does_not() {
    let mut tab = open(&Browser::default(), "present&path=lecture-1&slide=3");
    for (name, slide) in [("right", 3), ("left", 2), ("step", 2)] {
        tab.act(speaker::action(&tab.store, name).expect("it has an action"));
        assert_eq!(current(&tab), slide, "{name}");
    }
}

#[test]
fn the_arrow_keys_step_outside_a_presentation_and_while_the_presenter_explores() {
    for (url, acts) in [
        ("path=02", false),
        ("present&scenario=figure-7", false),
        ("present&path=02", true),
        ("present&path=01:goal", true),
    ] {
        let mut tab = open(&Browser::default(), url);
        if acts {
            tab.act(Input::Node(1, NodeInput::Crash));
        }
        let step = Action::Time(Time::Step);
        assert_eq!(keyboard::in_context(&tab.store, step.clone()), step, "{url}");
    }
}

#[test]
fn a_reload_between_two_slides_shows_the_first_of_them() {
    for url in ["present&path=02", "lesson=02"] {
        let mut tab = open(&Browser::default(), url);
        let shown = |tab: &Tab| (lesson::card(&tab.store).unwrap().title, tab.store.position());
        let before = shown(&tab);
        tab.store.playback.motion = Motion::Full;
        tab.act(Study::TurnCard(Direction::Next));
        while tab.store.position() == before.1 {
            tab.act(Time::Elapsed(16.0));
        }
        assert!(lesson::card(&tab.store).unwrap().is_turning, "{url}");
        tab.reload();
        assert_eq!(shown(&tab), before, "{url}");
    }
}
