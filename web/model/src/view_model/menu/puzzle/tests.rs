//! Tests of the links to the puzzle page and of the warning about impossible logs.
use super::*;
use crate::action::{Run, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::view_model::page::tabs;

const FALSE_COMMIT: &str = "cluster nodes=5 clock=off\ndisk 1 1 2 commit=2\ndisk 2 1 2 commit=2\n\
                            disk 3 1 2 commit=2\ndisk 4 1 3\ndisk 5 1\n";

fn page_with(script: &str) -> Store {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.open_script_text(script);
    assert_eq!(store.view.script.error, None);
    store
}

fn answer(store: &mut Store, logs: String) {
    let reason = "The reason.".to_owned();
    store.reduce(Run::ImpossibleLogs { logs, reason });
}

#[test]
fn edit_logs_opens_the_logs_of_the_voters() {
    let store = page_with("cluster voters=(1,2) learners=3\ndisk 1 1 2\ndisk 3 1");
    assert_eq!(
        edit_link(store.scene(), &store.study, &store.view).unwrap(),
        EditLink::Url(
            "puzzle.html?locale=en&theme=auto&depth=etcd#logs=n1:%201%202%0An2:%20-".into()
        )
    );
    let fresh = Store::fresh();
    let url = edit_link(fresh.scene(), &fresh.study, &fresh.view);
    assert_eq!(url, None, "the app is not the page");
}

#[test]
fn compacted_entries_keep_their_terms() {
    let mut store = page_with(
        "cluster clock=off\ncampaign 1\nstabilize\ncrash 3\ncampaign 2\nstabilize
        propose 2 x=1\nstabilize\nsnapshot 1\nsnapshot 2\nstabilize",
    );
    store.reduce(Time::Seek(usize::MAX));
    assert_eq!(store.lab().nodes()[0].log.first, 4);
    assert_eq!(current_logs(store.scene()).unwrap(), "n1: 1 2 2\nn2: 1 2 2\nn3: 1\n");
}

#[test]
fn logs_that_differ_in_the_part_that_is_left_out_cannot_be_edited() {
    let long = format!("disk 1{}\ndisk 2 1", " 1".repeat(70));
    let compacted = |other| format!("disk 1 snapshot=3 snapshot-term=2\ndisk 2 {other}");
    for disks in [long, compacted("1 1"), compacted("1 1 1 1")] {
        let store = page_with(&format!("cluster nodes=2\n{disks}"));
        let link = edit_link(store.scene(), &store.study, &store.view);
        assert_eq!(link, Some(EditLink::Unavailable), "{disks}");
    }
}

#[test]
fn logs_with_unknown_terms_and_long_logs_start_at_a_shared_entry() {
    let store =
        page_with("cluster\ndisk 1 3 snapshot=2 snapshot-term=1\ndisk 2 1 1 2 2\ndisk 3 1 1");
    assert_eq!(
        current_logs(store.scene()).unwrap(),
        "# Entries before index 2 of the run are left out.\nn1: 1 3\nn2: 1 2 2\nn3: 1\n"
    );
    let store = page_with(&format!("cluster nodes=1\ndisk 1{}", " 1".repeat(70)));
    let row = format!("index 7 of the run are left out.\nn1:{}\n", " 1".repeat(64));
    assert!(current_logs(store.scene()).unwrap().ends_with(&row));
}

#[test]
fn pasted_logs_are_distinguished_from_scripts() {
    for logs in [
        "S1: 1 1 1 1",
        "1122 / 112",
        "# Question four, from the exam\nleader: 1 2 term=3 commit=2",
        "| node | 1 | 2 |\n|----|----|----|\n| a | 1 | 1 |",
        "节点１：１，２",
    ] {
        assert!(looks_like_logs(logs), "{logs}");
    }
    for other in [
        "",
        "cluster nodes=3\ndisk 1 1 1 2 2",
        "clustr nodes=3 seed=1",
        "add-nodes 3 voters=(1,2,3) index=2",
    ] {
        assert!(!looks_like_logs(other), "{other}");
    }
}

#[test]
fn only_custom_logs_are_checked_and_once_per_language() {
    assert_eq!(Store::with_scenario("stale-tail").run.take_unchecked_logs(Locale::EN), None);
    assert_eq!(page_with("cluster").run.take_unchecked_logs(Locale::EN), None);
    let mut store = page_with(FALSE_COMMIT);
    assert!(store.run.take_unchecked_logs(store.locale()).is_some());
    assert_eq!(store.run.take_unchecked_logs(store.locale()), None);
    store.reduce(View::Locale(Locale::from_tag("zh").unwrap()));
    assert!(store.run.take_unchecked_logs(store.locale()).is_some());
}

#[test]
fn impossible_logs_replace_the_all_clear_with_a_warning() {
    let mut store = page_with(FALSE_COMMIT);
    let logs = store.run.take_unchecked_logs(store.locale()).unwrap();
    answer(&mut store, "n1: 1".to_owned());
    assert_eq!(
        warning(store.scene(), &store.study, &store.view),
        None,
        "the answer is for another run"
    );
    answer(&mut store, logs);
    assert_eq!(warning(store.scene(), &store.study, &store.view).unwrap().text, "The reason.");
    let summary = &tabs::summaries(store.scene(), Tab::Safety)[0];
    assert_eq!(summary.text, "the initial logs are impossible");
}

#[test]
fn a_violation_after_impossible_logs_is_not_blamed_on_raft() {
    let mut store = page_with(&format!("{FALSE_COMMIT}campaign 4\nstabilize"));
    let logs = store.run.take_unchecked_logs(store.locale()).unwrap();
    answer(&mut store, logs);
    assert!(
        warning(store.scene(), &store.study, &store.view)
            .unwrap()
            .text
            .contains("not a fault in Raft")
    );
}

#[test]
fn different_commands_need_no_solver() {
    let store = page_with("cluster\ndisk 1 1:x=1\ndisk 2 1:x=2");
    let text = warning(store.scene(), &store.study, &store.view).unwrap().text;
    assert!(text.starts_with("n1 and n2 have different commands"), "{text}");
}
