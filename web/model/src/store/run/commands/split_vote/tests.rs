//! Tests that *Cause a split vote* works from many states, and changes nothing where it cannot.
use crate::action::{Client, Command, Run, Time, View};
use crate::i18n::{Key, Locale, keys};
use crate::store::Store;
use crate::store::base::prefs::Depth;
use cluster::input::Input;
use expect_test::expect;
use raft_core::StateType;
use test_support::sweep;

/// Arguments of the `cluster` command.
const SETTINGS: [&str; 9] = [
    "",
    "prevote=true",
    "checkquorum=true",
    "prevote=true checkquorum=true lease-reads=true",
    "async-writes=true",
    "delay=30ms",
    "snapshots=4/2 torn-tail=true",
    "loss=5% duplication=5% reorder=true",
    "tick=2s",
];

fn open(script: &str) -> Store {
    let mut store = Store::fresh();
    store.open_script_text(script);
    assert_eq!(store.view.script.error, None, "{script}");
    store
}

fn elected(nodes: u64, then: &str) -> Store {
    open(&format!("cluster nodes={nodes}\ncampaign 1\nrun until quiet\n{then}\n"))
}

/// Causes a split vote, and returns the number of votes of each candidate where playback ends. It
/// must end with the headline of a split vote.
fn votes_after_split(store: &mut Store) -> Result<Vec<usize>, String> {
    store.reduce(Command::CauseSplitVote);
    let held = store.watch_playback();
    assert_eq!(store.lab().violations(), []);
    if !held.last().is_some_and(|it| it.starts_with("Split vote")) {
        return Err(format!("{:?} {held:#?}", store.notice_keys()));
    }
    let nodes = store.lab().nodes();
    let candidates = nodes.iter().filter(|it| it.up && it.role == StateType::Candidate);
    Ok(candidates.map(|it| it.votes.iter().filter(|(_, granted)| *granted).count()).collect())
}

fn down(store: &Store) -> Vec<u64> {
    store.lab().nodes().iter().filter(|node| !node.up).map(|node| node.id).collect()
}

#[test]
fn two_candidates_get_half_of_the_votes_across_cluster_sizes_settings_seeds_and_start_times() {
    let cases = 8 * SETTINGS.len();
    let count = cases.max(sweep::size(4 * cases as u64) as usize);
    let cases = (2..=9).flat_map(|nodes| SETTINGS.map(|settings| (nodes, settings)));
    let mut failures = Vec::new();
    for (seed, (nodes, settings)) in (1..).zip(cases.cycle().take(count)) {
        let mut store = open(&format!(
            "cluster nodes={nodes} seed={seed} {settings}\nrun until leader max=200s\n"
        ));
        store.repeat(seed % 3, Client::ProposeDraft);
        store.repeat(seed % 23, Input::Next);
        if seed % 5 == 0 {
            store.reduce(Input::SetClock { on: false });
        }
        let votes = votes_after_split(&mut store);
        if votes != Ok(vec![nodes / 2; 2]) || down(&store).len() != nodes % 2 {
            failures.push(format!("{nodes} nodes, seed {seed}, {settings}: {votes:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn it_works_repeatedly_in_both_views_and_after_faults() {
    let faults = [
        "crash 1",
        "crash 2\ncrash 3",
        "crash 1\ncrash 2\ncrash 3",
        "pause 3",
        "isolate 1",
        "isolate 3\npropose 1 a=1\nrun 5s",
        "partition (1,2) (3)\nrun 3s",
    ];
    for (nodes, fault) in (3..=5).flat_map(|nodes| faults.map(|fault| (nodes, fault))) {
        let mut store = elected(nodes, fault);
        for depth in Depth::ALL {
            store.reduce(View::Depth(depth));
            let expected = Ok(vec![nodes as usize / 2; 2]);
            assert_eq!(votes_after_split(&mut store), expected, "{nodes} nodes: {fault}");
        }
    }
}

#[test]
fn a_node_that_is_already_down_stays_down_and_no_other_crashes() {
    let mut store = elected(5, "crash 4");
    assert_eq!(votes_after_split(&mut store), Ok(vec![2, 2]));
    assert_eq!(down(&store), [4]);
}

#[test]
fn five_nodes_play_from_the_set_up_to_the_split() {
    let mut store = elected(5, "");
    store.reduce(Command::CauseSplitVote);
    let set_up = store.run.split_vote_set_up(store.position(), Locale::EN);
    let told = Vec::from_iter(set_up.into_iter().chain(store.watch_playback()));
    expect![[r#"
        To set this up, Raftglass crashed n1 and made n3 and n5 time out together. It delayed some of their vote requests.
        MsgVote from n3 to n2 is delayed by 21 ms.
        n3 denies n5 its vote: it already voted for itself in term 2.
        n4 votes for n3 in term 2.
        n4 denies n5 its vote: it already voted for n3 in term 2.
        Split vote: n3 and n5 have 2 votes each but need 3, so a random timeout starts the next term."#]].assert_eq(&told.join("\n"));
}

#[test]
fn one_undo_reverts_it_and_links_and_saved_runs_replay_it() {
    let mut store = elected(5, "");
    let before = store.lab().clone();
    store.reduce(Command::CauseSplitVote);
    let start = store.position();
    let set_up = store.run.split_vote_set_up(start, Locale::EN);
    store.watch_playback();
    let link = store.screen().share_fragment(&store.playback).expect("the run fits into a link");
    let mut reloaded = Store::fresh();
    assert!(reloaded.resume(&store.work().serialize_run().expect("the run is short")));
    for mut copy in [Store::with_options(&[("link", &link)]), reloaded] {
        assert!(copy.lab().nodes() == store.lab().nodes());
        copy.reduce(Time::Seek(start));
        assert!(set_up.is_some() && copy.run.split_vote_set_up(start, Locale::EN) == set_up);
    }
    store.reduce(Run::Undo);
    assert!(*store.lab() == before);
    assert_eq!(store.run.timeline.len(), store.position());
}

#[test]
fn an_impossible_split_vote_is_explained_and_changes_nothing() {
    let cases: [(Store, Key); 5] = [
        (Store::with_options(&[("nodes", "1")]), keys::SPLIT_VOTE_ONE_VOTER),
        (Store::with_options(&[("readonly", "")]), keys::REFUSAL_READONLY),
        (elected(4, "set loss=100%"), keys::SPLIT_VOTE_FAILED),
        (elected(3, "load 10/s"), keys::LOAD_STOP_FIRST),
        (open("add-nodes 1 voters=(1) index=2\n----\nok\n"), keys::SPLIT_VOTE_NOT_SIMULATED),
    ];
    for (mut store, notice) in cases {
        let (before, length) = (store.lab().clone(), store.run.timeline.len());
        store.reduce(Command::CauseSplitVote);
        assert_eq!(store.notice_keys(), [notice]);
        assert!(*store.lab() == before && store.run.timeline.len() == length);
        assert!(!store.playback.is_playing());
    }
}
