//! Tests the pages of a lecture that is made from a lecturer's own run.
use super::*;
use crate::action::Command;
use crate::store::base::prefs::Tab;
use crate::view_model::lecture::drawing::{SlideDrawingVm, slide_drawing};
use diagram::DiagramVm;
use std::assert_matches;
use std::rc::Rc;

const SCRIPT: &str = "cluster nodes=5 seed=1\nrun 2s\nput 3 x=1\nrun 200ms
    # Every node has x=1.\nmark one
    crash 5\nput 3 y=2\nput 3 z=3\nrun 200ms
    # Four nodes commit y=2 and z=3.\nmark two
    isolate 3\nrun 3s\nrestart 5\nheal\nrun 1s
    # A new leader has repaired n5.\nmark three";

fn own_run() -> Store {
    let mut store = Store::with_options(&[("depth", "etcd"), ("keys", "page")]);
    store.open_script_text(SCRIPT);
    store.reduce(Time::End);
    store
}

fn printed_logs(store: &mut Store) -> Vec<Rc<DiagramVm>> {
    store.reduce(Lecture::OpenSaved(1, 0));
    let logs = |page: PageVm| match page.content {
        PageContent::Step { diagram, .. } => diagram.lanes().expect("the slide has lanes").clone(),
        _ => panic!("the lecture has only steps"),
    };
    print(store).into_iter().map(logs).collect()
}

#[test]
fn a_new_slide_leaves_the_earlier_ones_as_they_are_and_fits_its_pane() {
    let [before, after] = [0, 4].map(|added| {
        let mut store = own_run();
        store.reduce(Lecture::Add(Addition::Marks));
        store.reduce(Command::CauseRejection);
        for _ in 0..added {
            store.repeat(2, Time::Step);
            store.act(Lecture::Add(Addition::Screen));
        }
        printed_logs(&mut store)
    });
    assert_eq!((before.len(), after.len()), (3, 7));
    assert!(before == after[..3], "an earlier slide has changed");
    assert!(after.iter().all(|logs| !logs.scrolls));
}

#[test]
fn a_slide_of_only_the_subject_has_large_text_and_the_commands() {
    let mut store = own_run();
    store.reduce(Command::CauseRejection);
    for _ in 0..8 {
        store.reduce(Time::Step);
        store.reduce(crate::action::Select::OnlySubject);
        store.act(Lecture::Add(Addition::Screen));
    }
    for (slide, logs) in printed_logs(&mut store).iter().enumerate() {
        assert!(logs.scale >= diagram::Scale(117), "{slide}: {:?}", logs.scale);
        assert!(logs.arrangement.cell.has_command(), "{slide}: {:?}", logs.arrangement);
    }
}

#[test]
fn the_next_slide_shows_its_step_together_with_its_text() {
    let mut store = own_run();
    store.playback.motion = crate::store::base::prefs::Motion::Full;
    store.reduce(Lecture::Add(Addition::Marks));
    let second = store.run.timeline.named("two");
    store.reduce(Lecture::OpenSaved(1, 0));
    store.reduce(crate::action::Study::TurnCard(crate::action::Direction::Next));
    assert_eq!((Some(store.position()), store.playback.is_playing()), (second, false));
}

#[test]
fn a_slide_keeps_the_drawing_of_its_tab_on_screen_on_paper_and_in_a_picture() {
    let mut store = own_run();
    for tab in [Tab::Progress, Tab::Node, Tab::History] {
        store.reduce(Time::Back);
        store.reduce(View::OpenTab(tab));
        store.act(Lecture::Add(Addition::Screen));
    }
    let shown = [0, 1, 2].map(|index| {
        store.reduce(Lecture::OpenSaved(1, index));
        slide_drawing(&store)
    });
    assert_matches!(
        shown,
        [Some(SlideDrawingVm::States(_)), Some(SlideDrawingVm::Inside(_)), None]
    );
    assert_eq!(Vec::from_iter(export(&store).0.into_iter().map(|it| it.drawing)), shown);
    for (page, drawing) in print(&mut store).into_iter().zip(shown) {
        assert_matches!(page.content, PageContent::Step { text, .. } if text.drawing == drawing);
    }
}

#[test]
fn a_slide_also_shows_commands_that_need_wider_cells() {
    let mut store = own_run();
    store.open_script_text(
        "cluster nodes=5 seed=1\nrun 2s\nput 3 seat=A\nput 3 seat=B\nput 3 fee=20\nput 3 seat=C\nrun 1s",
    );
    store.reduce(Time::End);
    store.reduce(View::OpenTab(Tab::Progress));
    store.act(Lecture::Add(Addition::Screen));
    let leader = store.run.leader().unwrap();
    let cells = printed_logs(&mut store)[0].lane(leader).words(Role::Cell);
    assert!(
        ["seat=A", "seat=B", "fee=20", "seat=C"].iter().all(|it| cells.contains(it)),
        "{cells}"
    );
}
