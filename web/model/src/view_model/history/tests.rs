use super::{HistoryVm, PAGE, history};
use crate::action::{Command, Predict, StartAction, Time};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::view_model::narration::{NarrationVm, narration};
use ::narration::rich_text::plain;
use expect_test::expect;

const SPLIT: &str = include_str!("../../../../../explain/history/tests/history/split.raft");

fn open(script: &str) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(script);
    store.reduce(Time::End);
    store
}

fn events(store: &Store) -> HistoryVm {
    history(store.scene(), Tab::History, false)
}

fn told(store: &Store) -> NarrationVm {
    narration(store.scene(), store.screen(), &store.playback, &store.selection)
}

#[test]
fn later_rows_stay_and_the_counts_are_those_of_the_current_step() {
    let mut store = open(SPLIT);
    assert_eq!(plain(&told(&store).headline), "x=5 was lost with n1, but x=4 survived.");
    let all = events(&store).rows;
    store.reduce(Time::Seek(all[9].position));
    let vm = events(&store);
    assert_eq!(
        Vec::from_iter(vm.counts.iter().map(|it| &it.1)),
        ["2 committed", "1 can never commit"]
    );
    assert_eq!(vm.rows.len(), all.len());
    assert!(
        vm.rows.iter().all(|it| (it.is_current, it.is_later) == (it.number == 9, it.number > 9))
    );
}

#[test]
fn the_requests_contrast_the_client_with_the_simulator() {
    let store = open(&format!("{SPLIT}get 4 x\nrun 200ms\npropose 4 y=1"));
    let rows = history(store.scene(), Tab::Clients, false).requests.into_iter();
    let lines = rows.map(|it| {
        format!(
            "{} {} | {} | {} | {} | {:?}\n",
            it.names,
            it.target,
            it.knowledge,
            it.fate,
            it.reason,
            it.step.map(|it| it.0)
        )
    });
    expect![[r#"
        x=1 via n3 | nothing: timed out | can never commit | It reached only n2, n3. At its index (2), another entry is committed. | Some(461)
        x=2, x=3 via n1 | done | committed as entries 3–4 |  | Some(693)
        x=4 via n1 | nothing: n1 crashed | committed as entry 5 |  | Some(1081)
        x=5 via n1 | nothing: n1 crashed | can never commit | It was only in n1’s memory when it crashed. | Some(914)
        a ReadIndex read of x via n4 | 4 |  | Response: 4 (index 6). | None
        y=1 via n4 | no client waits | undecided | It is in the log of n4. | None
    "#]].assert_eq(&String::from_iter(lines));
}

#[test]
fn predict_shows_no_fate_no_later_row_and_no_result() {
    let mut store = open(SPLIT);
    store.reduce(Predict::Toggle);
    store.reduce(Time::Seek(750));
    let vm = events(&store);
    assert_eq!(Vec::from_iter(vm.rows.iter().map(|it| it.position)), [91, 204, 205, 424, 627]);
    assert!(vm.counts.is_empty());
    assert!(
        history(store.scene(), Tab::Clients, false).requests.iter().all(|it| it.fate.is_empty())
    );
    store.reduce(Time::End);
    assert!(!told(&store).is_result);
}

#[test]
fn a_long_run_is_read_between_frames_and_lists_only_nearby_rows() {
    let writes = String::from_iter((0..400).map(|it| format!("put 1 x={it}\nrun 100ms\n")));
    let mut store = open(&format!("cluster nodes=3\ncampaign 1\nrun 200ms\n{writes}"));
    assert!(events(&store).rows.is_empty());
    while let Some(work) = store.background_work() {
        store.reduce(work);
    }
    let mut listed = events(&store);
    assert_eq!(listed.rows.last().unwrap().text, "x=399 is committed");
    while let Some(earlier) = listed.earlier {
        store.reduce(earlier);
        let first = listed.rows[0].number;
        listed = events(&store);
        assert!(listed.rows.len() <= 3 * PAGE && listed.rows.iter().any(|it| it.number == first));
    }
    assert_eq!(listed.rows[0].number, 0);
}

#[test]
fn each_demonstration_ends_with_its_result() {
    let starts = [StartAction::FollowProposal, StartAction::Reconnect, StartAction::CrashLeader];
    let result = |command| {
        let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
        store.reduce(command);
        store.watch_playback();
        let vm = told(&store);
        format!("{} / {} / {:?}\n", plain(&vm.headline), plain(&vm.explanation), vm.offer)
    };
    let commands = starts.into_iter().map(Command::Start).chain([Command::CauseRejection]);
    expect![[r#"
        x=1 is committed and applied on n1, n2. / n3 is still cut off from the leader. / Some(Inside)
        n3 has discarded entries 3–4 and caught up. / x=1 is committed and applied on every node. / Some(Compare)
        x=1 was lost with n1. / It was only in n1’s memory when it crashed. n2 is the new leader, in term 5. / None
        n3 has discarded entries 3–4 and caught up. /  / Some(ShowBackoff)
    "#]].assert_eq(&String::from_iter(commands.map(result)));
}
