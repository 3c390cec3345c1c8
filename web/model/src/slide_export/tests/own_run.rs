//! Tests the pages of a lecture that is made from a lecturer's own run.
use super::*;
use crate::action::Command;
use diagram::DiagramVm;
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
        PageContent::Step { logs, .. } => logs,
        PageContent::Title(_) => panic!("the lecture has only steps"),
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
            store.reduce(Lecture::Add(Addition::Screen));
        }
        printed_logs(&mut store)
    });
    assert_eq!((before.len(), after.len()), (3, 7));
    assert!(before == after[..3], "an earlier slide has changed");
    assert!(after.iter().all(|logs| !logs.scrolls));
}

#[test]
fn a_step_beside_its_text_shrinks_until_the_cells_have_their_commands() {
    let mut store = own_run();
    store.reduce(Lecture::Add(Addition::Screen));
    let printed = printed_logs(&mut store).remove(0);
    assert!(printed.arrangement.cell.has_command());
    assert_ne!(printed.arrangement.lane, diagram::LaneForm::Narrow);

    store.reduce(View::TogglePresentation);
    let mut context = crate::view_model::log_diagram::context(&store);
    context.lesson.is_own_step = false;
    let unshrunk = diagram::from_context(&context, Size::new(860.0, 720.0));
    assert!(printed.scale < unshrunk.scale, "{:?}", printed.scale);
}
