//! Tests of the start page's run and its three actions.
use crate::action::{Client, Command, Run, StartAction, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::prefs::{Depth, Motion, StopAt, Tab};
use crate::view_model::narration::{self, Offer};
use cluster::input::{Input, NodeInput};
use expect_test::expect;

fn start_page() -> Store {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(View::StepSize(StopAt::Headline));
    store
}

fn watch(store: &mut Store, action: StartAction) -> String {
    store.reduce(Command::Start(action));
    let headlines = store.watch_playback().join("\n");
    assert_eq!(store.run.finished_start_action(), Some(action));
    headlines
}

/// Returns the headline and the reasons of the current step.
fn narration(store: &Store) -> String {
    let (step, locale) = (store.run.explain_step(store.screen().shown()), store.locale());
    let reasons = ::narration::rich_text::plain(&step.render_reasons(locale));
    format!("{} | {reasons}", step.headline_text(locale))
}

#[test]
fn only_a_standalone_page_without_run_view_or_embed_options_opens_the_start_run() {
    let opens = |option| Store::with_options(&[("keys", "page"), option]).run.is_start_run();
    for option in [("locale", "zh"), ("theme", "dark"), ("utm_source", "x"), ("base", "app/")] {
        assert!(opens(option), "{option:?}");
    }
    let others = [
        ("nodes", "3"),
        ("seed", "1"),
        ("depth", "etcd"),
        ("speed", "1"),
        ("present", ""),
        ("controls", "full"),
        ("home", "/"),
        ("keys", "inside"),
    ];
    for option in others {
        assert!(!opens(option), "{option:?}");
    }
    assert!(!Store::fresh().run.is_start_run());
    assert_eq!(start_page().run.suggested_proposal(), "x=2");
}

#[test]
fn following_the_proposal_ends_when_it_is_applied() {
    let mut store = start_page();
    expect![[r#"
        n1 appends x=1 to its log as entry 7.
        n1 has persisted x=1.
        n1 appends x=1 to Storage.
        n1 sends x=1 to n2.
        x=1 leaves n1’s unstable.
        n2 appends x=1 in memory (unstable).
        x=1 is on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet.
        n2 appends x=1 to Storage.
        x=1 leaves n2’s unstable.
        n1 knows that x=1 is committed.
        n1 moves applied to 7.
        n2 learns that x=1 is committed.
        n2 moves applied to 7."#]]
    .assert_eq(&watch(&mut store, StartAction::FollowProposal));
    assert!(!store.run.user.has_input);
}

#[test]
fn reconnecting_plays_one_rejection_and_ends_when_the_logs_match() {
    expect![[r#"
        All links are restored.
        n1 sends MsgApp to n3 with Index 5 and LogTerm 3.
        n3 rejects the MsgApp: its log ends at index 4.
        n3 responds with MsgAppResp: Reject, RejectHint 4, LogTerm 2.
        n3 rejected the MsgApp, so n1 moves Next back from 6 to 3.
        n3 discards entries 3–4: its entry 3 has term 2, but n1’s has term 3.
        n1 moves n3’s Progress from Probe to Replicate."#]]
    .assert_eq(&watch(&mut start_page(), StartAction::Reconnect));
}

#[test]
fn crashing_the_leader_loses_the_proposal_and_ends_with_an_election() {
    let mut store = start_page();
    expect![[r#"
        n1 crashes and loses x=1.
        n3 starts an election for term 3.
        n2 ignores n3’s MsgVote from term 3: it is already in term 4.
        n2 starts an election for term 5.
        n3 votes for n2 in term 5.
        n2 becomes the leader in term 5, with 2 of 3 votes."#]]
    .assert_eq(&watch(&mut store, StartAction::CrashLeader));
    for node in 1..=3 {
        let log = store.lab().entries(node, 1..=9);
        assert!(log.iter().all(|entry| &*entry.text != "x=1"), "n{node}");
    }
}

#[test]
fn stepping_reaches_the_sentences_that_playback_stops_at() {
    let played = watch(&mut start_page(), StartAction::FollowProposal);
    let mut store = start_page();
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(crate::action::Select::Diagram(crate::subject::Diagram::Storage));
    let mut stepped = (0..60).map(|_| {
        store.reduce(Time::Step);
        store.watch_playback();
        narration(&store)
    });
    // The first stop is the opening, and the last is wherever the action ends.
    for expected in played.lines().skip(1).take(played.lines().count() - 2) {
        assert!(stepped.any(|text| text.starts_with(expected)), "{expected}");
    }
}

#[test]
fn each_action_plays_the_same_after_the_others_and_after_own_inputs() {
    let all = [StartAction::CrashLeader, StartAction::Reconnect, StartAction::FollowProposal];
    let mut store = start_page();
    for action in all.into_iter().chain(all.into_iter().rev()) {
        assert_eq!(watch(&mut store, action), watch(&mut start_page(), action));
        assert_eq!(store.notice_keys(), []);
    }
    for action in all {
        store.reduce(Time::Seek(3));
        store.reduce(Input::Node(2, NodeInput::Crash));
        let own = store.lab().clone();
        assert_eq!(watch(&mut store, action), watch(&mut start_page(), action));
        store.reduce(Run::Undo);
        assert!(*store.lab() == own, "{action:?}");
    }
}

#[test]
fn playback_resumes_after_a_pause_and_ends_at_an_input_without_a_branch() {
    let mut store = start_page();
    store.reduce(Command::Start(StartAction::FollowProposal));
    store.repeat(40, Time::Elapsed(100.0));
    store.repeat(2, Time::TogglePlay);
    store.watch_playback();
    assert!(store.run.finished_start_action().is_some());

    let mut store = start_page();
    store.reduce(Command::Start(StartAction::FollowProposal));
    store.repeat(40, Time::Elapsed(100.0));
    store.reduce(Client::ProposeDraft);
    assert!(!store.playback.is_playing() && store.run.timeline.branches().is_empty());
}

#[test]
fn the_default_step_stops_four_times_in_a_rejection_in_both_directions() {
    let mut text = Vec::new();
    for depth in [Depth::Etcd, Depth::Paper] {
        let mut store = start_page();
        store.reduce(View::Depth(depth));
        store.reduce(Command::Start(StartAction::Reconnect));
        // First n3 follows the leader, and its response makes the leader retry.
        store.repeat(2, Time::Step);
        let mut stops = Vec::new();
        for _ in 0..4 {
            store.reduce(Time::Step);
            let vm = crate::view_model::narration::narration(
                store.scene(),
                store.screen(),
                &store.playback,
                &store.selection,
            );
            assert_eq!(vm.offer, Some(Offer::Compare));
            stops.push(store.position());
            text.push(narration(&store));
        }
        store.reduce(Time::Step);
        for stop in stops.into_iter().rev() {
            store.reduce(Time::Back);
            assert_eq!(store.position(), stop);
        }
    }
    expect![[r#"
        n1 sends MsgApp to n3 with Index 5 and LogTerm 3. | The message carries entries 6–7. Next is 6, so n1 checks whether the logs match at the previous index. n3 accepts the message only if its own entry 5 has term 3.
        n3 rejects the MsgApp: its log ends at index 4. | It has no entry at Index 5 to compare with LogTerm 3. It searches its log backward for a term of at most 3 and finds term 2 at index 4. That index becomes the RejectHint.
        n3 responds with MsgAppResp: Reject, RejectHint 4, LogTerm 2. | The RejectHint reports term 2 at index 4, and tells n1 that no later entry can match.
        n3 rejected the MsgApp, so n1 moves Next back from 6 to 3. | The RejectHint is entry 4, of term 2. n1’s entries from index 3 on have later terms and cannot match, so it does not probe them.
        n1 sends AppendEntries to n3 with prevLogIndex 5 and prevLogTerm 3. | The message carries entries 6–7. nextIndex is 6, so n1 checks whether the logs match at the previous index. n3 accepts the message only if its own entry 5 has term 3.
        n3 rejects the AppendEntries: its log ends at index 4. | It has no entry at prevLogIndex 5 to compare with prevLogTerm 3. It searches its log backward for a term of at most 3 and finds term 2 at index 4. That index becomes the hint.
        n3 responds to the AppendEntries with success = false. | The hint reports term 2 at index 4, and tells n1 that no later entry can match.
        n3 rejected the AppendEntries, so n1 moves nextIndex back from 6 to 3. | The hint is entry 4, of term 2. n1’s entries from index 3 on have later terms and cannot match, so it does not probe them. The paper’s own rule goes back by only one."#]].assert_eq(&text.join("\n"));
}

#[test]
fn a_rejection_outranks_the_change_of_term_in_its_step() {
    let mut store = start_page();
    store.open_script_text(
        "cluster nodes=3 clock=off\ndisk 1 1: 1:a=1\ndisk 2 1: 1:a=1\ndisk 3 1:\ncampaign 1\n\
         stabilize 1\ndrop to=3\nstabilize 1 2\ndeliver to=3 type=MsgApp\n",
    );
    expect!["n3 rejects the MsgApp: its log ends at index 1. | It has no entry at Index 2 to compare with LogTerm 1. It searches its log backward for a term of at most 1 and finds term 1 at index 1. That index becomes the RejectHint."].assert_eq(&narration(&store));
    let step = store.run.describe_step(store.screen().depth());
    let also: Vec<_> = step.also().map(|report| report.headline).collect();
    assert_eq!(also, [keys::TOLD_FOLLOWS]);
    let vm = crate::view_model::narration::narration(
        store.scene(),
        store.screen(),
        &store.playback,
        &store.selection,
    );
    expect!["n3 follows n1 in term 2. n3 rejects the MsgApp: its log ends at index 1."]
        .assert_eq(&vm.announcement);
}

#[test]
fn ordinary_playback_holds_the_four_headlines_of_a_rejection() {
    let mut store = start_page();
    store.reduce(Command::Heal);
    store.reduce(Time::TogglePlay);
    let mut held = Vec::new();
    for _ in 0..1_000 {
        store.reduce(Time::Elapsed(100.0));
        held.extend(
            store
                .playback
                .is_holding()
                .then(|| store.run.describe_step(store.screen().depth()).headline),
        );
    }
    held.dedup();
    let stops =
        [keys::TOLD_PROBE_SENT, keys::TOLD_TOO_SHORT, keys::TOLD_REJECTION_SENT, keys::TOLD_BACK];
    held.retain(|headline| stops.contains(headline));
    assert_eq!(held, stops);
}

#[test]
fn a_repair_that_does_not_use_the_hint_says_why_and_what_would() {
    let elected = "cluster nodes=3\ncampaign 1\nrun until quiet\n";
    let faults = [
        "crash 3\npropose 1 a=1\nrun 1s\nrestart 3",
        "crash 3\npropose 1 a=1\nrun 1s\ncampaign 2\nrun 1s\nrestart 3",
        "isolate 1\npropose 1 a=1\ncampaign 2\nrun 1s\npropose 2 a=2\nrun 1s\nheal",
    ];
    let explanations = faults.map(|fault| {
        let mut store = start_page();
        store.open_script_text(&format!("{elected}{fault}\n"));
        let has_tip = |store: &Store| {
            store.run.has_missed_hint(&store.run.describe_step(store.screen().depth()))
        };
        store.run.user.has_input = true;
        let found = (0..500).any(|_| store.run.timeline.step() && has_tip(&store));
        assert!(found, "{fault}");
        let offer = crate::view_model::narration::narration(
            store.scene(),
            store.screen(),
            &store.playback,
            &store.selection,
        )
        .offer;
        assert_eq!(offer, Some(Offer::CauseRejection));
        store.run.user.has_input = false;
        assert!(!has_tip(&store), "a scenario gets no advice");
        narration(&store)
    });
    expect![[r#"
        n3 rejected the MsgApp, so n1 moves Next back to 2, just after Match. | The leader does not use the RejectHint. It returns to the last acknowledged index, 1. Only the Probe state uses the hint, and this Progress was in Replicate.
        n3 rejected the MsgApp, so n2 moves Next back by one, to 2. | The RejectHint is 1, which does not let the leader skip any more entries.
        n1 discards a=1: its entry 2 has term 1, but n2’s has term 2. | The entry was not committed, so no acknowledged write is lost. n2 did not have to retry at an earlier index, because the previous entry matched."#]].assert_eq(&explanations.join("\n"));
}

#[test]
fn the_narration_changes_only_at_the_stops_of_guided_playback() {
    let mut store = start_page();
    store.reduce(Command::Start(StartAction::Reconnect));
    let mut shown = Vec::new();
    while store.playback.is_playing() {
        store.reduce(Time::Elapsed(16.0));
        shown.push(
            store
                .playback
                .narrated_step(&store.run, store.screen().shown())
                .headline_text(store.locale()),
        );
    }
    shown.dedup();
    assert_eq!(shown.join("\n"), watch(&mut start_page(), StartAction::Reconnect));
}

/// Plays a demonstration. Returns each definition with its headline and its time on screen, and
/// the whole time.
fn definitions(action: StartAction, locale: &str) -> (Vec<(String, String, usize)>, usize) {
    let mut store = Store::with_options(&[("keys", "page"), ("locale", locale)]);
    store.playback.motion = Motion::Full;
    store.reduce(View::OpenTab(Tab::Node));
    store.reduce(Command::Start(action));
    assert_eq!(store.screen().network_place(), None);
    let (mut shown, mut ms) = (Vec::<(String, String, usize)>::new(), 0);
    while store.playback.is_playing() {
        let vm =
            narration::narration(store.scene(), store.screen(), &store.playback, &store.selection);
        if let Some(definition) = vm.definition {
            let headline = ::narration::rich_text::plain(&vm.headline);
            match shown.last_mut() {
                Some(last) if (&last.0, &last.1) == (&definition, &headline) => last.2 += 50,
                _ => shown.push((definition, headline, 50)),
            }
        }
        store.reduce(Time::Elapsed(50.0));
        ms += 50;
    }
    (shown, ms)
}

#[test]
fn a_demonstration_defines_a_word_at_the_step_that_is_about_it() {
    let first = [
        ("unstable", "n1 appends x=1 to its log"),
        ("WAL", "n1 has persisted x=1"),
        ("Storage", "n1 appends x=1 to Storage"),
        ("unstable", "x=1 leaves n1’s unstable"),
        ("committed", "n1 knows that x=1 is committed"),
        ("applied", "n1 moves applied"),
    ];
    let cases = [
        (StartAction::FollowProposal, &first[..]),
        (StartAction::Reconnect, &[("RejectHint", "RejectHint 4")]),
        (StartAction::CrashLeader, &[("WAL", "n1 crashes")]),
    ];
    for locale in ["en", "zh"] {
        for (action, expected) in cases {
            let (shown, ms) = definitions(action, locale);
            assert!(ms <= 50_000, "{locale}: {ms} ms");
            assert_eq!(shown.len(), expected.len(), "{shown:?}");
            for ((definition, headline, ms), (word, event)) in shown.iter().zip(expected) {
                assert!(definition.contains(word) && *ms >= 5_000, "{definition}: {ms} ms");
                assert!(locale == "zh" || headline.contains(event), "{word}: {headline}");
            }
        }
    }
}
