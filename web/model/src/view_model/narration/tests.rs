//! Tests of the narration at key positions of real runs.
mod every_step;
mod interaction;
mod merged;

use super::*;
use crate::action::{Client, Command, Run, Select, Shortcut, Time};
use crate::i18n::Locale;
use crate::store::Store;
use crate::view_model::inspect::events::details;
use crate::view_model::labels;
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use expect_test::{Expect, expect};
use narration::rich_text;

fn store(options: &[(&str, &str)]) -> Store {
    Store::with_options(options)
}

/// Returns the current headline, explanation and suggestion as one line.
fn sentences(store: &Store) -> String {
    text(&narration(store.scene(), store.screen(), &store.playback, &store.selection))
}

/// Joins the headline, the explanation and the suggestion.
fn text(narration: &NarrationVm) -> String {
    let parts = [&narration.headline, &narration.explanation, &narration.next]
        .map(|part| rich_text::plain(part));
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" | ")
}

/// Returns the narration of the next `count` steps, without consecutive repetitions.
fn narrate_steps(store: &mut Store, count: usize) -> String {
    let mut lines: Vec<String> = vec![sentences(store)];
    for _ in 0..count {
        store.reduce(Time::Step);
        let line = sentences(store);
        if lines.last() != Some(&line) {
            lines.push(line);
        }
    }
    lines.join("\n")
}

fn assert_text(text: String, expected: Expect) {
    expected.assert_eq(&text);
}

#[test]
fn follows_a_value_to_the_disks() {
    let mut store = store(&[]);
    store.reduce(Client::ProposeDraft);
    assert_text(
        narrate_steps(&mut store, 30),
        expect![[r#"
            n3 appends x=1 to its log as entry 2. | The entry is only in memory, in unstable, and is not persisted yet. | Press → to follow the entry, or C to crash n3 before the entry is persisted. Playback is paused: use the play or step button below.
            n3 starts to persist x=1 from a Ready. | The node writes and fsyncs first, so 2 messages in the same Ready must wait. | Press → to see the next step.
            n3 has written x=1 to its WAL, but the write is not durable yet. | Press C to crash n3 now.
            n3 has persisted x=1. | Press → to see the next step.
            n3 appends x=1 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            n3 sends x=1 to n1, n2. | Press → to see the next step.
            x=1 leaves n3’s unstable. | Advance tells raft that the data is in Storage, so raft no longer needs its own copy. | Press → to see the next step.
            n2’s MsgHeartbeatResp makes n3 check on that follower’s log. | Match is only 1, but the leader’s log ends at index 2. n3 queues an empty MsgApp with Index 2 to check whether n2 has that entry.
            x=1 is being replicated. | The data is on the disk of n3. Committing the entry requires a quorum, which is 2. | Press → to see the next step.
            n1’s MsgHeartbeatResp makes n3 check on that follower’s log. | Match is only 1, but the leader’s log ends at index 2. n3 queues an empty MsgApp with Index 2 to check whether n1 has that entry.
            x=1 is being replicated. | The data is on the disk of n3. Committing the entry requires a quorum, which is 2. | Press → to see the next step.
            n2 appends x=1 in memory (unstable). | Press → to see the next step.
            n2 starts to persist x=1 from a Ready. | The node writes and fsyncs first, so 1 message in the same Ready must wait. | Press → to see the next step.
            n2 has written x=1 to its WAL, but the write is not durable yet. | Press C to crash n2 now. Select n2 before you press C.
            x=1 is on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet. | The data is on the disks of n2, n3. | Press → to follow the acknowledgements.
            n2 appends x=1 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            n1 appends x=1 in memory (unstable). | Press → to see the next step.
            n1 starts to persist x=1 from a Ready. | The node writes and fsyncs first, so 1 message in the same Ready must wait. | Press → to see the next step.
            x=1 is being replicated. | The data is on the disks of n2, n3. n3 is waiting for the acknowledgements. | Press → to see the next step.
            n1 has written x=1 to its WAL, but the write is not durable yet. | Press C to crash n1 now. Select n1 before you press C.
            x=1 leaves n2’s unstable. | Advance tells raft that the data is in Storage, so raft no longer needs its own copy. | Press → to see the next step.
            n1 has persisted x=1 and can send its acknowledgement. | The data is already on a quorum of disks. | Press → to see the next step.
            n1 appends x=1 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            x=1 is being replicated. | The data is on the disks of n1, n2, n3. n3 is waiting for the acknowledgements. | Press → to see the next step."#]],
    );
}

#[test]
fn a_crash_names_what_is_lost() {
    let mut store = store(&[]);
    store.reduce(Client::ProposeDraft);
    store.reduce(Command::OnSelected(Shortcut::Crash));
    assert_text(
        narrate_steps(&mut store, 40),
        expect![[r#"
            n3 crashes and loses x=1. | The data was not persisted, and no copy exists. Its commit index was 1, but that value was not fsynced, and the disk has 0. The crash came before an fsync that was due. It was the leader in term 1. | Press R to restart n3.
            n1 starts an election for term 2. | Its election timer expired before a current leader contacted it. It votes for itself and requests votes from n2, n3 (MsgVote). | Press → to follow the election.
            n1 has 0 of 3 votes and needs 2. | Press → to follow the election.
            n1 has 1 of 3 votes and needs 2. | Press → to follow the election.
            n1’s MsgVote does not reach n3. | n3 is down.
            n2 votes for n1 in term 2. | Their logs are equally up to date, according to n1’s request.
            n1 has 1 of 3 votes and needs 2. | Press → to follow the election.
            n1 becomes the leader in term 2, with 2 of 3 votes. | It appends a no-op entry, because committing an entry of its term commits all earlier ones. It knows nothing about the other logs yet, so Match is 0 for every follower. Each Progress starts in Probe, pausing after one MsgApp. | Press → to follow the no-op entry.
            n1 starts to persist the no-op entry of term 2 from a Ready. | The node writes and fsyncs first, so 2 messages in the same Ready must wait. | Press → to see the next step.
            n1 has written the no-op entry of term 2 to its WAL, but the write is not durable yet. | Press C to crash n1 now. Select n1 before you press C.
            n1 has persisted the no-op entry of term 2. | Press → to see the next step.
            n1 appends the no-op entry of term 2 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            n1 sends the no-op entry of term 2 to n2, n3. | Press → to see the next step.
            The no-op entry of term 2 is being replicated. | The data is on the disk of n1. Committing the entry requires a quorum, which is 2. | Press → to see the next step.
            n1’s MsgApp does not reach n3. | n3 is down.
            n2 appends the no-op entry of term 2 in memory (unstable). | Press → to see the next step.
            n2 starts to persist the no-op entry of term 2 from a Ready. | The node writes and fsyncs first, so 1 message in the same Ready must wait. | Press → to see the next step.
            n2 has written the no-op entry of term 2 to its WAL, but the write is not durable yet. | Press C to crash n2 now. Select n2 before you press C.
            The no-op entry of term 2 is on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet. | The data is on the disks of n1, n2. | Press → to follow the acknowledgements.
            n2 appends the no-op entry of term 2 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            The no-op entry of term 2 is being replicated. | The data is on the disks of n1, n2. n1 is waiting for the acknowledgements. | Press → to see the next step.
            n1 knows that the no-op entry of term 2 is committed. | 2 of 3 voters have acknowledged it: n1, n2.
            n1 has yet to apply entry 2. | Press → to see the next step.
            n2 has yet to learn that the commit index has reached 2. | Press → to see the next step.
            n2 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n2 has yet to apply entry 2. | Press → to see the next step.
            All quiet: every running member has every entry. | Press R to restart a node that is down."#]],
    );
}

#[test]
fn a_rejection_names_the_compared_entries_and_the_new_next() {
    let mut store = store(&[("scenario", "figure-7")]);
    assert_text(
        narrate_steps(&mut store, 45),
        expect![[r#"
            The no-op entry of term 8 is being replicated. | Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n1 starts to persist the no-op entry of term 8 from a Ready. | The node writes and fsyncs first, so 6 messages in the same Ready must wait. | Press → to see the next step.
            n1 has written the no-op entry of term 8 to its WAL, but the write is not durable yet. | Press C to crash n1 now.
            n1 has persisted the no-op entry of term 8. | Press → to see the next step.
            n1 appends the no-op entry of term 8 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            n1 sends MsgApp to n2, n3, n6, n7 with Index 10 and LogTerm 6. | The message carries entry 11. Next is 11, so n1 checks whether the logs match at the previous index. n2, n3, n6, n7 each accept the message only if their own entry 10 has term 6. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disk of n1. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n4 discards o=6: its entry 11 has term 6, but n1’s has term 8. | The entry was not committed, so no acknowledged write is lost. n1 did not have to retry at an earlier index, because the previous entry matched.
            n4 starts to persist the no-op entry of term 8 from a Ready. | The node writes and fsyncs first, so 1 message in the same Ready must wait. | Press → to see the next step.
            n4 has written the no-op entry of term 8 to its WAL, but the write is not durable yet. | Press C to crash n4 now. Select n4 before you press C.
            n3 rejects the MsgApp: its log ends at index 4. | It has no entry at Index 10 to compare with LogTerm 6. It searches its log backward for a term of at most 6 and finds term 4 at index 4. That index becomes the RejectHint. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disk of n1. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n3 responds with MsgAppResp: Reject, RejectHint 4, LogTerm 4. | The RejectHint reports term 4 at index 4, and tells n1 that no later entry can match. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disk of n1. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n4 has persisted the no-op entry of term 8 and can send its acknowledgement. | Entry 11 is persisted on 2 of 7 voters; a commit needs 4. | Press → to see the next step.
            n4 appends the no-op entry of term 8 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n7 rejects the MsgApp: its entry 10 has term 3, not 6. | A follower accepts the message only if its log has an entry that matches Index 10 and LogTerm 6. It searches its log backward for a term of at most 6 and finds term 3 at index 10. That index becomes the RejectHint. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n7 responds with MsgAppResp: Reject, RejectHint 10, LogTerm 3. | The RejectHint reports term 3 at index 10, and tells n1 that no later entry can match. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n6 rejects the MsgApp: its log ends at index 7. | It has no entry at Index 10 to compare with LogTerm 6. It searches its log backward for a term of at most 6 and finds term 4 at index 7. That index becomes the RejectHint. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n2 rejects the MsgApp: its log ends at index 9. | It has no entry at Index 10 to compare with LogTerm 6. It searches its log backward for a term of at most 6 and finds term 6 at index 9. That index becomes the RejectHint. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n6 responds with MsgAppResp: Reject, RejectHint 7, LogTerm 4. | The RejectHint reports term 4 at index 7, and tells n1 that no later entry can match. | Press → to see the next step.
            n5 discards entries 11–12: its entry 11 has term 7, but n1’s has term 8. | The entries were not committed, so no acknowledged write is lost. n1 did not have to retry at an earlier index, because the previous entry matched.
            n2 responds with MsgAppResp: Reject, RejectHint 9, LogTerm 6. | The RejectHint reports term 6 at index 9, and tells n1 that no later entry can match. | Press → to see the next step.
            n5 starts to persist the no-op entry of term 8 from a Ready. | The node writes and fsyncs first, so 1 message in the same Ready must wait. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n5 has written the no-op entry of term 8 to its WAL, but the write is not durable yet. | Press C to crash n5 now. Select n5 before you press C.
            n1 moves n4’s Progress from Probe to Replicate. | The logs match up to index 11, so the leader can send entries without waiting for each response.
            n5 has persisted the no-op entry of term 8 and can send its acknowledgement. | Entry 11 is persisted on 3 of 7 voters; a commit needs 4. | Press → to see the next step.
            n5 appends the no-op entry of term 8 to Storage. | The data is fsynced to the WAL. raft does not know that yet, so the entry is also in unstable. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4, n5. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n3 rejected the MsgApp, so n1 moves Next back from 11 to 5. | The RejectHint is 4, so n1 knows that no entry after that index can match, and does not probe those entries one by one. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4, n5. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n1 sends entries 5–11 to n3. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4, n5. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n6 rejected the MsgApp, so n1 moves Next back from 11 to 6. | The RejectHint is entry 7, of term 4. n1’s entries from index 6 on have later terms and cannot match, so it does not probe them. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4, n5. Committing the entry requires a quorum, which is 4. | Press → to see the next step.
            n1 sends entries 6–11 to n6. | Press → to see the next step.
            The no-op entry of term 8 is being replicated. | The data is on the disks of n1, n4, n5. Committing the entry requires a quorum, which is 4. | Press → to see the next step."#]],
    );
}

#[test]
fn distinguishes_an_isolated_leader_from_the_new_one() {
    let mut store = store(&[("nodes", "5")]);
    let leader = store.run.leader();
    store.reduce(Select::Node(leader));
    store.reduce(Command::OnSelected(Shortcut::Isolate));
    let mut lines = vec![sentences(&store)];
    for _ in 0..12 {
        store.reduce(Time::NextMatch);
        lines.push(sentences(&store));
    }
    store.reduce(Input::Network(NetworkInput::Heal));
    lines.push(sentences(&store));
    assert_text(
        lines.join("\n"),
        expect![[r#"
            n3 is isolated but does not know it. | It is still the leader in term 1, but it cannot exchange messages with a quorum. | Press P to propose a value to the isolated leader.
            n1 starts an election for term 2. | Its election timer expired before a current leader contacted it. It votes for itself and requests votes from n2, n3, n4, n5 (MsgVote). | Press → to follow the election.
            Two leaders: n1 is in term 2, and n3 is still in term 1 and cannot commit new entries. | A majority voted for n1, but n3 has not learned that yet. | Propose a value to n3, then press H.
            n1 moves n2’s Progress from Probe to Replicate. | The logs match up to index 2, so the leader can send entries without waiting for each response.
            n1 knows that the no-op entry of term 2 is committed. | 3 of 5 voters have acknowledged it: n1, n2, n4.
            n1 moves n5’s Progress from Probe to Replicate. | The logs match up to index 2, so the leader can send entries without waiting for each response.
            n2 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n4 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n5 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n5 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n5 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n5 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            n5 learns that the no-op entry of term 2 is committed. | n1’s MsgApp has Commit 2.
            All links are restored. | n3 is the leader in term 1, but n1 is the leader in a later term. If nothing else changes, n3 steps down. | Press → to see the messages that the nodes exchange. Playback is paused: use the play or step button below."#]],
    );
}

/// A caption also applies to the last event of its section, although the next section begins at
/// that position.
#[test]
fn a_caption_belongs_to_its_own_events() {
    let mut store = store(&[("scenario", "stale-read")]);
    let mut positions = 0..=store.run.timeline.len();
    let is_stale = |line: &String| line.contains("with a stale value");
    let stale = positions.find(|position| {
        store.reduce(Time::Seek(*position));
        details(store.scene()).events.iter().any(is_stale)
    });
    assert!(stale.is_some(), "the scenario has a stale answer");
    let output =
        crate::view_model::menu::script::output(store.scene()).expect("a scenario is played");
    assert_eq!(
        output.caption,
        "A local read contacts no other node: n1 responds immediately from its own state machine."
    );
}

/// Even an input that changes neither roles nor logs becomes the headline.
#[test]
fn a_user_input_becomes_the_headline() {
    use cluster::input::Setting;
    let mut store = store(&[("depth", "paper")]);
    let leader = store.run.leader().expect("the page opens with a leader");
    store.reduce(Client::ProposeDraft);
    while store.run.timeline.lab().messages().is_empty() {
        store.reduce(Time::Step);
    }
    let message = store.run.timeline.lab().messages()[0].id;
    let mut lines = Vec::new();
    for input in [
        Input::Message(message, MessageInput::Hold),
        Input::Set(Setting::Client { timeout_ms: 700, retries: 2 }),
        Input::Node(leader, NodeInput::StallDisk { on: true }),
        Input::Node(leader, NodeInput::StallDisk { on: false }),
        Input::AddNode,
    ] {
        store.reduce(input);
        lines.push(headline(store.scene()));
    }
    assert_text(
        lines.join("\n"),
        expect![[r#"
            Heartbeat from n3 to n1 is held.
            The client timeout is now 700 ms, and the retry limit is 2.
            n3’s disk stalls.
            n3’s disk is no longer stalled.
            n4 starts with an empty disk. Only a membership change can make it a member."#]],
    );
}

#[test]
fn a_proposal_forwarded_to_a_former_leader_may_be_lost() {
    let mut store = store(&[]);
    let leader = store.run.leader().expect("the page opens with a leader");
    for input in [NodeInput::Crash, NodeInput::Restart] {
        store.reduce(Input::Node(leader, input));
    }
    store.reduce(Client::ProposeDraft);
    assert_text(
        sentences(&store),
        expect![
            "n1 queues x=1 in a MsgProp to forward it to n3. | Only the leader can append new entries. n3 is no longer the leader, but n1 does not know that yet."
        ],
    );
}

#[test]
fn says_that_a_candidate_without_a_reachable_majority_cannot_win() {
    let mut store = store(&[]);
    store.reduce(Input::Node(2, NodeInput::Crash));
    store.reduce(Input::Node(3, NodeInput::Crash));
    store.reduce(Time::NextMatch);
    assert_text(
        sentences(&store),
        expect![
            "n1 starts an election for term 2. | Its election timer expired before a current leader contacted it. It can exchange messages with only 1 of 3 voters, including itself, and needs 2. | Press R to restart a node that is down."
        ],
    );
}

#[test]
fn a_single_node_has_a_sentence() {
    let mut store = store(&[]);
    store.reduce(Run::SetNodes(1));
    assert!(!sentences(&store).is_empty());
}

/// A node campaigns because of its own timer, a won pre-vote or a transfer.
#[test]
fn names_the_actual_cause_of_an_election() {
    let causes = |scenario: &str| {
        let mut store = store(&[("scenario", scenario), ("locale", "en")]);
        // Remove the scenario's captions, which would replace the causes.
        store.run.setup.notes = Default::default();
        let mut found = std::collections::BTreeSet::new();
        for position in 0..=store.run.timeline.len() {
            store.reduce(Time::Seek(position));
            let text = sentences(&store);
            if text.contains("starts an election") {
                found.insert(text);
            }
        }
        found.into_iter().collect::<Vec<_>>().join("\n")
    };
    assert_text(
        causes("transfer"),
        expect![[r#"
            n1 starts an election for term 1. | Its timeout was triggered manually. It votes for itself and requests votes from n2, n3 (MsgVote). | Press → to follow the election.
            n2 starts an election for term 2, because n1 is transferring leadership to it. | A node that receives a MsgTimeoutNow does not wait for its election timer or hold a pre-vote. It votes for itself and requests votes from n1, n3 (MsgVote). | Press → to follow the election."#]],
    );
    assert_text(
        causes("prevote"),
        expect![[r#"
            n1 starts an election for term 1. | It has pre-votes from 2 of 3 voters. It votes for itself and requests votes from n2, n3 (MsgVote). | Press → to follow the election.
            n1 starts an election for term 5. | Its timeout was triggered manually. It votes for itself and requests votes from n2, n3 (MsgVote). | Press → to follow the election.
            n3 starts an election for term 2. | Its timeout was triggered manually. It can exchange messages with only 1 of 3 voters, including itself, and needs 2. | Press H to heal the network."#]],
    );
}

/// Seeks through a recorded run from its start, and stops where `predicate` is true. Returns
/// `false` if it never is.
fn seek_until(store: &mut Store, predicate: impl Fn(&Store) -> bool) -> bool {
    (0..=store.run.timeline.len()).any(|position| {
        store.reduce(Time::Seek(position));
        predicate(store)
    })
}

#[test]
fn reports_a_follower_that_needs_a_snapshot() {
    let mut store = store(&[("scenario", "follower-into-snapshot")]);
    let is_reported = |store: &Store| headline(store.scene()).contains("falls back to sending");
    assert!(seek_until(&mut store, is_reported));
}

#[test]
fn a_safety_violation_names_the_committed_entry() {
    let script = include_str!("../../../../../sim/scenarios/modified/up-to-date-vote.raft");
    let mut store = store(&[]);
    store.reduce(Run::ScriptLoaded { text: script.to_owned(), open_now: true });
    let is_bad = |store: &Store| {
        narration(store.scene(), store.screen(), &store.playback, &store.selection).is_violation
    };
    assert!(seek_until(&mut store, is_bad));
    assert_text(
        sentences(&store),
        expect![
            "n2 is the leader in term 3 but lacks the no-op entry (term 1), which was committed. | Leader Completeness requires a leader to have every committed entry. With the rule “up-to-date-vote” on, the same inputs do not violate this invariant. | Press ← to see the previous step."
        ],
    );
}

#[test]
fn warns_about_a_proposal_that_cannot_be_committed() {
    for (is_leader, expected) in
        [(true, "cannot exchange messages with a quorum"), (false, "but cannot reach it")]
    {
        let mut store = store(&[]);
        let leader = store.run.leader().expect("the page opens with a leader");
        let node = if is_leader { leader } else { leader % 3 + 1 };
        store.reduce(Input::Network(NetworkInput::Isolate { node }));
        store.reduce(Client::Propose { via: Some(node), text: "x=1".to_owned() });
        let text = sentences(&store);
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn a_membership_change_is_rejected_while_another_is_pending() {
    let mut store = store(&[]);
    store.reduce(Input::AddNode);
    let machine = store.run.node(4).expect("it was added");
    assert_eq!(labels::role(Locale::EN, &machine), "Non-member");
    for change in ["v4", "r1"] {
        store.reduce(Command::ChangeMembership(change.to_owned()));
    }
    let text = sentences(&store);
    assert!(text.contains("drops the membership change"), "{text}");
}

#[test]
fn no_suggestion_names_a_shortcut_that_is_turned_off() {
    let mut store = store(&[]);
    store.reduce(Input::Node(2, NodeInput::Crash));
    assert!(sentences(&store).ends_with("to restart n2."));
    store.reduce(crate::action::View::ToggleCharacterKeys);
    assert!(!sentences(&store).contains("Press"));
}

#[test]
fn a_caused_rejection_tells_its_set_up_first_on_every_surface() {
    for options in [&[("nodes", "5")][..], &[("nodes", "5"), ("present", "")]] {
        let mut store = Store::with_options(options);
        let headline = |store: &Store| {
            let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
            plain(&vm.headline)
        };
        store.reduce(crate::action::Command::CauseRejection);
        assert!(headline(&store).starts_with("To set this up"), "{}", headline(&store));
        store.watch_playback();
        assert!(!headline(&store).starts_with("To set this up"), "{}", headline(&store));
    }
}
