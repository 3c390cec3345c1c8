//! Tests that work survives reloads, Back, other tabs and full storage, or that the user is told.
mod backup;
mod long_runs;
mod random;
mod typed;

use super::arrival::Arrival;
use super::saved_runs::RESERVED_CHARS;
use super::tab;
use super::{Saver, Storage, progress};
use crate::action::{Client, Deletion, Direction, Panel, Run, Select, Study, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::saving::SaveProblem;
use crate::store::fixture::browser::{Browser, FakeStorage, Tab};
use crate::store::study::lesson::Lesson;
use crate::store::study::lesson_progress::LessonProgress;
use crate::view_model::learn::library;
use cluster::input::{Input, NodeInput};

const LESSON: &str = "01-one-leader-one-log";

impl Tab {
    fn propose(&mut self, text: &str) {
        let text = text.to_owned();
        self.act(Client::Propose { via: None, text });
    }

    fn lesson(&self) -> &Lesson {
        self.store.study.lesson.as_ref().expect("a lesson is open")
    }

    fn drop_file(&mut self, text: String) {
        let open_now = false;
        self.act(Run::ScriptLoaded { text, open_now });
    }
}

/// Returns a browser with saved runs that have proposed `run1=x` and so on, and the last tab.
fn browser_with_runs(count: usize) -> (Browser, Tab) {
    let browser = Browser::default();
    let tabs = (1..=count).map(|number| {
        let mut tab = browser.open(&format!("seed={number}"));
        tab.propose(&format!("run{number}=x"));
        tab.autosave();
        tab
    });
    let last = tabs.collect::<Vec<_>>().pop().expect("there is a run");
    (browser, last)
}

fn is_saved(browser: &Browser, proposal: &str) -> bool {
    let runs = browser.local.runs();
    runs.iter().any(|run| run.contains(proposal))
}

#[test]
fn reloading_neither_adds_nor_deletes_a_saved_run() {
    let (browser, mut tab) = browser_with_runs(3);
    let before = browser.local.contents();
    (0..3).for_each(|_| tab.reload());
    assert_eq!(browser.local.contents(), before);
    tab.propose("later=x");
    tab.autosave();
    assert!(browser.local.contents().keys().eq(before.keys()));
    assert!(is_saved(&browser, "later=x"));
}

#[test]
fn a_tab_from_an_earlier_release_continues_its_saved_run() {
    let (browser, tab) = browser_with_runs(1);
    let text = tab.store.work().serialize_run().expect("the run is short");
    tab.session.set("raftglass.here.1", &format!("?seed=1\n{text}")).expect("there is room");
    let mut tab = tab.duplicate();
    tab.propose("later=x");
    tab.autosave();
    assert!(browser.local.runs().len() == 1 && is_saved(&browser, "later=x"));
}

#[test]
fn every_run_is_kept_and_listed() {
    let (browser, mut tab) = browser_with_runs(20);
    tab.act(View::Open(Panel::Library));
    let listed =
        library(tab.store.scene(), &tab.store.study, &tab.store.saved_runs, "", false).runs;
    assert_eq!(listed.len(), 20);
    assert!((1..=20).all(|number| is_saved(&browser, &format!("run{number}=x"))));
}

#[test]
fn a_run_that_cannot_fit_deletes_nothing_and_is_reported_once() {
    let (browser, mut tab) = browser_with_runs(3);
    let before = browser.local.contents();
    browser.local.limit(Some(0));
    tab.go("scenario=figure-8", Arrival::Link);
    for _ in 0..3 {
        tab.propose(&format!("long={}", "x".repeat(1_000)));
        tab.autosave();
    }
    assert_eq!(browser.local.contents(), before);
    assert_eq!(tab.problems, [SaveProblem::NoRoomForRun]);
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_NO_ROOM_FOR_RUN]);
    tab.act(Run::Reset);
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_PREVIOUS_NOT_SAVED]);
    tab.act(Run::Undo);
    browser.local.limit(None);
    tab.reload();
    tab.autosave();
    assert!(is_saved(&browser, "long=x"), "a failed save is retried");
}

#[test]
fn storage_that_rejects_every_write_loses_nothing() {
    let (browser, mut tab) = browser_with_runs(3);
    let before = browser.local.contents();
    browser.local.block();
    tab.propose("later=x");
    tab.autosave();
    assert_eq!(tab.problems, [SaveProblem::NoRoomForRun]);
    assert_eq!(browser.local.contents(), before);
}

#[test]
fn a_run_that_does_not_fit_is_saved_once_the_user_has_deleted_another() {
    let (browser, mut tab) = browser_with_runs(3);
    let saved = || ["run1=x", "run2=x", "run3=x", "run4=x"].map(|run| is_saved(&browser, run));
    browser.local.limit(Some(RESERVED_CHARS + 100));
    tab.go("seed=4", Arrival::Link);
    tab.propose("run4=x");
    tab.autosave();
    let notice = tab.store.view.notices.list().last().expect("the user is told");
    tab.act(notice.offer.clone().expect("the notice has a button").action);
    assert_eq!(tab.store.view.panel, Some(Panel::Library));

    let delete = Study::Delete(Deletion::Run(tab.store.saved_runs[1].name.clone()));
    tab.act(delete.clone());
    assert_eq!(saved(), [true, true, true, false], "the first click only asks");
    tab.act(delete);
    assert_eq!(saved(), [true, false, true, true]);
    assert_eq!((tab.store.saved_runs.len(), tab.store.notice_keys()), (3, Vec::new()));
}

#[test]
fn runs_leave_room_for_the_progress() {
    let browser = Browser::default();
    browser.local.limit(Some(RESERVED_CHARS));
    let mut tab = browser.open("seed=1");
    tab.propose("run=x");
    tab.autosave();
    assert_eq!(tab.problems, [SaveProblem::RunNotSaved]);
    assert_eq!(browser.local.keys(), [""; 0]);
    tab.go(&format!("lesson={LESSON}"), Arrival::Link);
    assert!(progress::text(&browser.local).contains(LESSON));
}

#[test]
fn two_tabs_that_continue_the_same_run_are_both_saved() {
    let (browser, mut first) = browser_with_runs(1);
    let mut second = first.duplicate();
    for (tab, proposal) in [(&mut first, "first=x"), (&mut second, "second=x")] {
        tab.propose(proposal);
        tab.autosave();
    }
    assert_eq!(browser.local.runs().len(), 2);
    assert!(is_saved(&browser, "first=x") && is_saved(&browser, "second=x"));
}

#[test]
fn branches_survive_a_reload_and_reopening() {
    let browser = Browser::default();
    let mut tab = browser.open("scenario=first-light");
    tab.propose("a=first");
    (0..3).for_each(|_| tab.act(Time::Step));
    let first = tab.store.lab().clone();
    tab.act(Time::Seek(0));
    tab.act(Input::Node(1, NodeInput::Crash));
    let before = tab.store.run.timeline.clone();
    tab.reload();
    let mut other = browser.open("");
    other.act(Run::Reopen(other.store.saved_runs[0].name.clone()));
    for mut tab in [tab, other] {
        let timeline = &tab.store.run.timeline;
        assert_eq!(timeline.branches(), before.branches());
        assert_eq!(timeline.branch_name(), before.branch_name());
        tab.act(Run::SwitchBranch(0));
        tab.act(Time::End);
        assert!(*tab.store.lab() == first);
    }
}

#[test]
fn back_restores_the_attempts_at_the_goal_of_a_lesson() {
    let query = format!("lesson={LESSON}&mark=goal");
    let mut tab = Browser::default().open(&query);
    tab.act(Input::Node(2, NodeInput::Crash));
    tab.act(Run::Undo);
    tab.act(Input::Node(3, NodeInput::Crash));
    let before = tab.store.run.timeline.clone();
    tab.go("seed=2", Arrival::Link);
    tab.propose("elsewhere=x");
    tab.go(&query, Arrival::Return);
    assert!(tab.lesson().is_on_goal_card() && tab.store.lab() == before.lab());
    assert_eq!(tab.store.run.timeline.branches(), before.branches());
    tab.act(Study::TurnCard(Direction::Previous));
    assert!(tab.store.lab().nodes().iter().all(|node| node.up));
    tab.go(&query, Arrival::Link);
    tab.reload();
    assert!(tab.store.run.timeline.branches().is_empty(), "a link starts over");
}

#[test]
fn a_lesson_that_fails_to_load_keeps_its_state_for_the_next_reload() {
    let query = format!("?lesson={LESSON}&mark=goal");
    let mut tab = Browser::default().open(&query);
    tab.act(Input::Node(2, NodeInput::Crash));
    tab.autosave();
    let saved = tab::open(&tab.session, &query, Arrival::Return);
    let mut offline = Store::fresh().with_saved_state(Default::default(), Vec::new(), saved);
    let saver = Saver::new(
        FakeStorage::default(),
        tab.session.clone(),
        query,
        offline.work(),
        Default::default(),
    );
    offline.reduce(Study::Missing(LESSON.to_owned()));
    saver.save_current(offline.work(), 0);
    assert!(tab.duplicate().store.lab() == tab.store.lab());
}

#[test]
fn a_reload_keeps_unsubmitted_answers_and_the_edited_script() {
    let browser = Browser::default();
    let mut tab = browser.open("lesson=02-an-election&mark=next-term");
    tab.act(Study::TypeAnswer("2".to_owned()));
    tab.act(Run::ScriptText("# Mine\n\ncluster".to_owned()));
    tab.reload();
    assert_eq!(tab.lesson().typed_answer, "2");
    assert_eq!(tab.store.view.script.text, "# Mine\n\ncluster");
    tab.act(Study::TurnCard(Direction::Next));
    assert_eq!(tab.lesson().given_answer(), Some("2"));

    let mut tab = browser.open("lesson=exam-etcd&mark=final-voters");
    tab.act(Select::Digit(2));
    tab.reload();
    assert_eq!(tab.lesson().picked_nodes, [2]);
}

#[test]
fn a_typed_script_comes_back_after_a_run_or_a_file_has_replaced_it() {
    let file = |text: &str| Run::ScriptLoaded { text: text.to_owned(), open_now: false };
    let broken_trace = r#"{"trace":"raftglass","version":99}"#;
    for replacement in [Run::CopyRunToScript, file("cluster nodes=5"), file(broken_trace)] {
        let mut tab = Browser::default().open("");
        tab.act(Run::ScriptText("first".to_owned()));
        (0..2).for_each(|_| tab.act(replacement.clone()));
        assert_ne!(tab.store.view.script.text, "first");
        tab.act(Run::ScriptText("second".to_owned()));
        for expected in ["first", "second"] {
            assert!(
                crate::view_model::menu::script::panel(tab.store.scene(), &tab.store.view)
                    .can_restore
            );
            tab.act(Run::RestoreScriptText);
            assert_eq!(tab.store.view.script.text, expected, "{replacement:?}");
        }
    }
}

#[test]
fn work_that_a_reload_would_lose_is_reported() {
    let event = r#"{"node":1,"term":1,"what":"term"}"#;
    let lost = &[SaveProblem::NoReload][..];
    for (length, room, problems) in
        [(10, None, &[][..]), (10, Some(0), lost), (5 << 20, None, lost)]
    {
        let mut tab = Browser::default().open("");
        tab.session.limit(room);
        tab.drop_file(format!("{event}\n# {}", "-".repeat(length)));
        tab.autosave();
        assert_eq!(tab.problems, problems);
        tab.reload();
        assert_eq!(tab.store.lab().recording().is_some(), problems.is_empty());
    }
}

#[test]
fn progress_that_does_not_fit_is_reported_once_there_is_some() {
    let browser = Browser::default();
    browser.local.limit(Some(0));
    let mut tab = browser.open(&format!("lesson={LESSON}"));
    assert_eq!(tab.problems, []);
    (0..2).for_each(|_| tab.act(Study::TurnCard(Direction::Next)));
    assert_eq!(tab.problems, [SaveProblem::ProgressNotSaved]);
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_PROGRESS_NOT_SAVED]);
}

#[test]
fn the_library_loads_and_deletes_the_progress_of_all_tabs() {
    let (browser, mut tab) = browser_with_runs(1);
    browser.open(&format!("lesson={LESSON}"));
    tab.act(View::Open(Panel::Library));
    assert!(tab.store.study.lesson_progress.serialize().contains(LESSON));
    (0..2).for_each(|_| tab.act(Study::Delete(Deletion::Progress)));
    tab.autosave();
    assert!(progress::load(&browser.local).is_empty() && browser.local.runs().is_empty());
}

#[test]
fn exported_progress_is_merged_into_the_stored_progress() {
    let file = "raftglass-learned 1\n02-an-election 12/12 first=right -\n".to_owned();
    let exported = LessonProgress::parse(&file);
    for (file, notice) in [
        (file.clone(), keys::NOTICE_IMPORTED),
        (file.replace('\n', " \r\n\r\n"), keys::NOTICE_IMPORTED),
        (format!("{file}03-a-split-vote 4/\n"), keys::NOTICE_IMPORTED_PARTLY),
    ] {
        let browser = Browser::default();
        let mut tab = browser.open(&format!("lesson={LESSON}"));
        let mut expected = progress::load(&browser.local);
        expected.merge(&exported);
        tab.drop_file(file);
        assert_eq!(progress::load(&browser.local), expected);
        assert_eq!(tab.store.notice_keys(), [notice]);
    }
    let mut tab = Browser::default().open("");
    tab.drop_file("raftglass-learned 1\nnonsense\n".to_owned());
    assert!(tab.store.study.lesson_progress.is_empty());
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_NO_PROGRESS]);
}
