//! Tests that a long run is restored over several actions, and that cancelling does not lose it.
use crate::action::{Panel, Run, View};
use crate::keyboard::is_applicable;
use crate::store::fixture::browser::{Browser, Tab};
use cluster::input::{Input, NodeInput};

const LONG: usize = 12_000;

impl Tab {
    fn play_for_long(&mut self) {
        while self.store.position() < LONG {
            assert!(self.store.run.timeline.step());
        }
        self.store.run.user.has_moved = true;
    }

    /// Does the background work, and returns each percentage that the user would see.
    fn wait_for_restore(&mut self) -> Vec<u64> {
        let mut percents = Vec::new();
        while let Some(restore) = &self.store.pending_restore {
            percents.push(restore.percent());
            self.act(self.store.background_work().expect("the restore continues"));
        }
        percents
    }
}

#[test]
fn a_long_run_is_restored_with_progress_even_if_the_page_reloads_again() {
    for query in ["seed=2", "lesson=01-one-leader-one-log"] {
        let mut tab = Browser::default().open(query);
        tab.play_for_long();
        tab.propose("x=late");
        let (lab, lesson) = (tab.store.lab().clone(), tab.store.study.lesson.is_some());
        tab.reload();
        assert!(!is_applicable(&tab.store, &Input::Node(1, NodeInput::Crash).into()));
        tab.reload();
        let percents = tab.wait_for_restore();
        assert!(percents.is_sorted() && percents.first() < percents.last(), "{percents:?}");
        assert!(*tab.store.lab() == lab, "{query}");
        assert_eq!(tab.store.study.lesson.is_some(), lesson);
    }
}

#[test]
fn a_run_whose_restore_is_cancelled_is_in_the_library_once() {
    for (query, has_input) in [("seed=2", true), ("seed=2", false), ("lesson=02-an-election", true)]
    {
        let browser = Browser::default();
        let mut tab = browser.open(query);
        tab.play_for_long();
        if has_input {
            tab.propose("x=late");
        }
        let lab = tab.store.lab().clone();
        tab.reload();
        tab.act(View::Escape);
        tab.autosave();
        assert!(tab.store.pending_restore.is_none() && tab.store.position() < LONG);

        tab.act(View::Open(Panel::Library));
        let [saved] = &tab.store.saved_runs[..] else { panic!("{query}: expected one run") };
        let reopen = Run::Reopen(saved.name.clone());
        tab.act(reopen.clone());
        tab.act(Run::CancelRestore);
        assert_eq!(browser.local.runs().len(), 1);
        tab.act(reopen);
        tab.wait_for_restore();
        assert!(*tab.store.lab() == lab, "{query}");
    }
}

#[test]
fn a_reload_does_not_suggest_a_value_again() {
    let mut tab = Browser::default().open("seed=2");
    (1..=3).for_each(|value| tab.propose(&format!("x={value}")));
    tab.reload();
    assert_eq!(tab.store.run.suggested_proposal(), "x=4");
}
