//! Checks that the box which changes at a stop of Follow is the one that its sentence names.

use super::*;
use crate::store::run::selection::SourcePicture;
use causes::follow::Happening;

/// Returns the boxes that the sentence of a stop names, and the others that its call may change.
fn named_boxes(happening: &Happening, is_async: bool) -> (&'static [Part], &'static [Part]) {
    use Happening::*;
    use Part::*;
    match happening {
        Served
        | TakenFromPropc
        | TimerExpired
        | CampaignStarted
        | PreviousMatches { .. }
        | LogChecked(..) => (&[], &[]),
        Appended | Accepted | Stable(_) => (&[Unstable], &[]),
        VoteRequested(ballot) if is_async && !ballot.is_pre_vote => (&[MsgsAfterAppend], &[]),
        Forwarded(_) | Queued { .. } | VoteRequested(_) => (&[Msgs], &[]),
        AckQueued(_) | OwnVoteQueued(_) => (&[MsgsAfterAppend], &[]),
        InReady => (&[Entries], &[HardState, Messages, StorageAppend, CommittedEntries]),
        Saved | VoteSaved(_) => (&[Wal], &[]),
        InStorage => (&[Storage], &[]),
        Sent(_) | Acknowledged(_) | RequestSent(_) | ResponseSent(_) => {
            (&[Transport], &[AppendThread, ApplyThread])
        }
        Matched(..) | Polled(..) => (&[Tracker], &[]),
        Elected(_) => (&[Tracker], &[Unstable, MsgsAfterAppend]),
        Counted(count) if !count.commits => (&[], &[]),
        Counted(_) | LearnedOfCommit(_) => (&[Indexes], &[ToApply]),
        Applied => (&[StateMachine], &[]),
        Advanced(_) => (&[Indexes], &[]),
        Campaigned(ballot) if ballot.is_pre_vote => (&[], &[Tracker]),
        Campaigned(_) => (&[Vote], &[Tracker]),
        Voted(..) => (&[MsgsAfterAppend], &[Vote]),
        other => panic!("an undisturbed run stops at {other:?}"),
    }
}

/// Checks each stop of Follow, and lists those with the changed boxes.
fn follow(mut store: Store) -> String {
    let (mut listed, mut previous) = (String::new(), None::<(usize, InsideVm)>);
    store.reduce(Code::Follow(Direction::Next));
    store.reduce(Code::ShowPicture(SourcePicture::Inside));
    for at in 0..followed_stop(&store.run).unwrap().journey.stops.len() {
        let stop = followed_stop(&store.run).unwrap().journey.stops[at].clone();
        let vm = in_place_of_logs(store.scene(), store.screen(), &store.playback).unwrap();
        let (named, others) =
            named_boxes(&stop.happening, store.lab().config().unwrap().async_writes);
        assert_eq!(vm.node, format!("n{}", stop.node));
        let changed = Vec::from_iter(vm.boxes.iter().filter(|it| it.has_changed));
        let is_changed = |part: &Part| changed.iter().any(|it| it.part == *part);
        let is_expected = |it: &&BoxVm| named.contains(&it.part) || others.contains(&it.part);
        assert!(named.iter().all(is_changed), "{stop:?} {changed:?}");
        assert!(changed.iter().all(is_expected), "{stop:?} {changed:?}");

        let is_live = |it: &ArrowVm| it.name == "propc" && !it.is_nil;
        assert!(!vm.role.contains("andidate") || !vm.arrows.iter().any(is_live), "{stop:?}");
        // An earlier stop of the same step must not show the change yet.
        if let Some((_, earlier)) = previous.filter(|(position, _)| *position == stop.position) {
            for now in vm.boxes.iter().filter(|it| named.contains(&it.part)) {
                let is_same = |it: &BoxVm| (&it.title, &it.line) == (&now.title, &now.line);
                assert!(!earlier.boxes.iter().any(is_same), "{stop:?} {now:?}");
            }
        }
        let contents = changed.iter().map(|it| format!(" {}: {}.", it.title, content(it)));
        listed += &format!("{}{}\n", vm.node, String::from_iter(contents));
        previous = Some((stop.position, vm));
        store.reduce(Code::Follow(Direction::Next));
    }
    listed
}

#[test]
fn the_named_box_changes_at_each_stop_of_a_write() {
    let write = |settings: &str, node: u64| {
        let start = format!("cluster nodes=3 clock=off {settings}\ncampaign 1\nstabilize");
        follow(at_end(&format!("{start}\npropose {node} x=1\nstabilize")))
    };
    write("async-writes=true", 1);
    write("", 2);
    expect![[r#"
        n1
        n1
        n1 unstable: [2]x=1.
        n1 msgs: MsgApp→n2.
        n1 Entries: [2]x=1. Messages: MsgApp→n2, n3.
        n1 WAL: written to #2.
        n1 Storage: [1][2].
        n1 transport: MsgApp→n2, n3.
        n1 trk: Match n1=2.
        n1
        n1 unstable: –.
        n2
        n2 unstable: [2]x=1.
        n2 msgsAfterAppend: MsgAppResp→n1.
        n2 WAL: written to #2.
        n2 transport: MsgAppResp→n1.
        n2 unstable: –.
        n1 trk: Match n2=2.
        n1 committed 2: applied 1. to apply: [2]x=1.
        n1 kvstore: x=1.
        n1 committed 2: applied 2.
        n2 committed 2: applied 1. to apply: [2]x=1.
        n2 kvstore: x=1.
        n2 committed 2: applied 2.
    "#]]
    .assert_eq(&write("", 1));
}

#[test]
fn the_named_box_changes_at_each_stop_of_an_election() {
    let election = |settings| follow(at_end(&format!("cluster {settings}\nrun until leader")));
    election("nodes=5 prevote=false");
    election("nodes=3 async-writes=true");
    expect![[r#"
        n3
        n3 trk: 0 votes.
        n3 msgs: 2 MsgPreVote.
        n3 msgsAfterAppend: MsgPreVoteResp.
        n3 transport: 2 MsgPreVote.
        n3 trk: votes: n3.
        n2
        n2 msgsAfterAppend: MsgPreVoteResp.
        n2 transport: MsgPreVoteResp.
        n3 trk: votes: n2, n3.
        n3 raft: Term 1, Vote n3. trk: 0 votes.
        n3 msgs: MsgVote→n1, n2.
        n3 msgsAfterAppend: MsgVoteResp.
        n3 WAL: HardState written.
        n3 transport: MsgVote→n1, n2.
        n3 trk: votes: n3.
        n2
        n2 raft: Term 1, Vote n3. msgsAfterAppend: MsgVoteResp.
        n2 WAL: HardState written.
        n2 transport: MsgVoteResp.
        n3 trk: votes: n2, n3.
        n3 trk: Match[*] = 0. unstable: [1]. msgsAfterAppend: MsgAppResp→n3.
    "#]]
    .assert_eq(&election("nodes=3 prevote=true"));
}
