//! Tests the search as a user sees it: a query, and the rows that it offers.

use crate::action::{Action, Client, Code, Run, Table, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::fixture::at_backoff;
use causes::calls::Channel;
use causes::tables;
use expect_test::expect;

/// Returns the results as text. The selected row starts with `>`.
fn results(store: &mut Store, query: &str) -> String {
    let mut lines = Vec::new();
    for name in store.search_for(query).names {
        lines.push(format!("{} ({}): {}", name.name, name.alias.concat(), name.count));
        lines.extend(name.earlier);
        for row in name.rows {
            let place = row.place.map(|(time, node)| format!("{time} {node} "));
            lines.push(format!(
                "{} {}{}",
                if row.is_selected { '>' } else { '|' },
                place.unwrap_or_default(),
                row.text
            ));
        }
        lines.extend(name.later);
    }
    (lines.join("\n") + "\n").replace('\u{a0}', " ").replace('\u{2060}', "")
}

#[test]
fn a_field_of_a_message_or_a_name_in_the_source_finds_the_functions_that_use_it() {
    let mut store = at_backoff();
    let mut first = |word: &str| {
        let found = store.search_for(word).names.remove(0);
        format!("{word}: {} ({})\n", found.name, found.alias.concat())
    };
    let fields = ["Type", "To", "From", "Term", "Index", "LogTerm", "Entries", "Commit", "Reject"];
    let others = ["RejectHint", "Context", "Responses", "PreElection", "compactIndex"];
    expect![[r#"
        Type: send (uses msg_type)
        To: send (uses m.to)
        From: handle_append_rejection (uses m.from)
        Term: Term (term)
        Index: handle_append_rejection (uses m.index)
        LogTerm: handle_append_rejection (uses m.log_term)
        Entries: Entries (entries)
        Commit: HardState.Commit (HardState::commit)
        Reject: stepLeader (uses m.reject)
        RejectHint: handle_append_rejection (uses m.reject_hint)
        Context: Bootstrap (uses context)
        Responses: Responses (Respond)
        PreElection: Step (uses PreElection)
        compactIndex: compact_to (uses compact_index)
    "#]]
    .assert_eq(&String::from_iter(fields.into_iter().chain(others).map(&mut first)));
}

#[test]
fn part_of_a_rust_name_lists_the_nearest_hits() {
    expect![[r#"
        findConflict (find_conflict): 4 calls
        1 earlier
        | step 28 n2 [6]
        > 0.074 s n2 [7]
        | 0.144 s n2 []
        | Continue to the next call
        findConflictByTerm (find_conflict_by_term): 2 calls
    "#]]
    .assert_eq(&results(&mut at_backoff(), "find_conf"));
}

#[test]
fn further_words_filter_the_hits_of_a_channel() {
    expect![[r#"
        readyc (a channel to serveChannels): 3 of 17
        | step 12 n3 CommittedEntries [1–2]
        | 0.276 s n3 HardState {Term 4, Vote None, Commit 2}, Messages 1, MustSync true
        > 0.383 s n3 Messages 1
        | Continue to the next call
    "#]]
    .assert_eq(&results(&mut at_backoff(), "readyc n3"));
}

#[test]
fn older_names_message_types_and_unported_code_lead_to_a_name() {
    let mut store = at_backoff();
    for (older, today) in [
        ("nextEnts", "nextCommittedEnts"),
        ("prs", "trk"),
        ("newReady", "readyWithoutAccept"),
        ("ProbeSent", "MsgAppFlowPaused"),
        ("optimisticUpdate", "SentEntries"),
        ("MsgAppResp", "handle_append_rejection"),
        ("MsgApp", "handleAppendEntries"),
        ("kvstore", "kvstore.Propose"),
    ] {
        let names = store.search_for(older).names;
        assert!(names[0].name.ends_with(today), "{older}: {}", names[0].name);
    }
    store.choose_result("prs");
    assert_eq!(
        (store.screen().tab(), store.selection.fields.selected.as_deref()),
        (Tab::Node, Some("trk"))
    );
}

#[test]
fn continuing_runs_to_a_call_that_has_not_happened_yet() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    let recorded = store.run.timeline.len();
    store.choose_result("maybeAppend n2 [2]");
    assert!(store.position() > recorded);
    let call = store.playback.selected_call(&store.run).expect("it is selected");
    assert_eq!((store.selected_name(), call.call().node), ("maybeAppend", 2));
}

#[test]
fn a_function_that_the_run_never_calls_opens_an_example_that_can_be_undone() {
    let mut store = at_backoff();
    let position = store.position();
    store.choose_result("maybeSendSnapshot");
    assert_eq!(store.selected_name(), "maybeSendSnapshot");
    store.reduce(Run::Undo);
    assert_eq!(store.position(), position);
}

#[test]
fn a_query_offers_similar_names_or_says_what_to_type() {
    let mut store = at_backoff();
    for query in ["", "  ", "::", "maybeApend", "send n9", "send no-such-word", "r.step", "r.tick"]
    {
        assert!(store.search_for(query).choose.is_some(), "{query}");
    }
    for query in ["_", "zzz", "日志", &"ü".repeat(5_000)] {
        let search = store.search_for(query);
        assert!(search.names.is_empty() && search.note.is_some(), "{query}");
    }
}

#[test]
fn counting_is_spread_over_frames_and_leaves_the_run_unchanged() {
    let mut store = at_backoff();
    let before = (store.position(), store.run.timeline.len());
    store.reduce(Code::Search(Some("send".to_owned())));
    assert!(store.search_results().names[0].count.contains('+'));
    assert!(!store.search_for("send").names[0].count.contains('+'));
    assert_eq!((store.position(), store.run.timeline.len()), before);
}

#[test]
fn a_channel_opens_its_receiver_in_the_run_or_in_an_example() {
    for (channel, receiver) in [
        ("recvc", "node.run"),
        ("confc", "node.run"),
        ("proposeC", "node.Propose"),
        ("commitC", "readCommits"),
        ("applyc", "applyAll"),
    ] {
        let mut store = Store::fresh();
        store.choose_result(channel);
        let selected = store.playback.selected_call(&store.run);
        let opened = selected.and_then(|it| Channel::of(it.call()));
        assert_eq!(opened.map(Channel::name), Some(channel));
        assert_eq!(store.selected_name(), receiver);
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn each_name_from_a_walk_through_leads_to_its_function_or_says_why_not() {
    let names = "maybeFirstIndex maybeLastIndex maybeTerm IsPaused IsLocalMsg IsResponseMsg \
        newLogWithSize InitialState IsEmptyHardState IsEmptySnap isHardStateEqual \
        resetRandomizedElectionTimeout zeroTermOnErrCompacted NewMemoryStorage SetHardState \
        StartNode RestartNode newNode NewServer EtcdServer raftNode newRaftNode \
        sendMessages openWAL ReleaseLockTo getSnapshot snapshotCatchUpEntriesN newKVStore Lookup \
        ServeHTTP serveHttpKVAPI serveRaft Process pendingConfIndex alreadyPending kvstore";
    let mut report = String::new();
    for name in names.split_whitespace() {
        let mut store = Store::fresh();
        let note = store.search_for(name).note;
        store.choose_result(name);
        let opened = store.selected_name();
        let about = tables::get(Table::Functions, Locale::EN, &format!("about {name}"));
        assert_eq!(note.as_deref(), about, "{name}");
        assert_ne!(opened.ends_with(name), note.is_some(), "{name}");
        report += &format!("{name}: {opened}\n");
    }
    expect![[r#"
        maybeFirstIndex: firstIndex
        maybeLastIndex: lastIndex
        maybeTerm: term
        IsPaused: maybeSendAppend
        IsLocalMsg: node.Step
        IsResponseMsg: node.run
        newLogWithSize: newLog
        InitialState: newRaft
        IsEmptyHardState: readyWithoutAccept
        IsEmptySnap: serveChannels
        isHardStateEqual: readyWithoutAccept
        resetRandomizedElectionTimeout: reset
        zeroTermOnErrCompacted: term
        NewMemoryStorage: replayWAL
        SetHardState: raftStorage.SetHardState
        StartNode: StartNode
        RestartNode: RestartNode
        newNode: RestartNode
        NewServer: raftNode.start
        EtcdServer: raftNode.start
        raftNode: serveChannels
        newRaftNode: startRaft
        sendMessages: processMessages
        openWAL: replayWAL
        ReleaseLockTo: saveSnap
        getSnapshot: maybeTriggerSnapshot
        snapshotCatchUpEntriesN: maybeTriggerSnapshot
        newKVStore: startRaft
        Lookup: Lookup
        ServeHTTP: ServeHTTP
        serveHttpKVAPI: ServeHTTP
        serveRaft: Process
        Process: Process
        pendingConfIndex: check_conf_changes
        alreadyPending: check_conf_changes
        kvstore: kvstore.Propose
    "#]]
    .assert_eq(&report);
}

#[test]
fn lookups_by_the_simulator_are_not_hits() {
    let text = results(&mut at_backoff(), "firstIndex");
    assert!(text.contains(" n1 ") && !text.contains(" n0 "), "{text}");
}

#[test]
fn the_search_opens_a_call_that_does_the_work_of_its_function() {
    let opened = |query| {
        let mut store = Store::fresh();
        store.choose_result(query);
        let selected = store.playback.selected_call(&store.run);
        let call = selected.expect("a call is open");
        format!("{query}: {}\n", etcd_map::text::signature(call.call()))
    };
    let queries = [
        "raft.Step",
        "maybeSendAppend",
        "maybeAppend",
        "maybeTriggerSnapshot",
        "stepFollower MsgProp",
    ];
    expect![[r#"
        raft.Step: Step(MsgAppResp from n1 to n3 Index 1)
        maybeSendAppend: maybeSendAppend(n1, true) = true
        maybeAppend: maybeAppend({index 0, term 0}, [1..1], 0) = 1
        maybeTriggerSnapshot: maybeTriggerSnapshot({HardState {Term 1, Vote n1, Commit 4}, CommittedEntries [4..4], Messages 2})
        stepFollower MsgProp: forward_proposal(MsgProp from n2 1 entry)
    "#]]
    .assert_eq(&queries.map(opened).concat());
}

#[test]
fn a_type_that_matches_in_part_is_shown_whole() {
    let names = Store::fresh().search_for("Node::campaign").names;
    assert_eq!(names[0].alias.concat(), "RawNode::campaign");
}

/// Types a query and presses Enter before any step has been replayed.
fn submit_at_once(store: &mut Store, query: &str) {
    store.reduce(Code::Search(Some(query.to_owned())));
    store.reduce(Code::SubmitSearch);
}

/// Continues the search until it has a result to open, or has ended.
fn wait_for_submitted(store: &mut Store) -> Option<Action> {
    while store.search_results().submitted.is_none() {
        store.reduce(store.background_work()?);
    }
    store.search_results().submitted
}

#[test]
fn an_early_enter_opens_the_result_that_a_late_one_would() {
    let mut store = at_backoff();
    for position in [0, store.position() / 2, store.position()] {
        store.reduce(Time::Seek(position));
        for query in ["becomeLeader", "maybeCommit", "MaybeDecrTo", "send n3", "readyc", "prs"] {
            let best = store.search_for(query).choose.expect("a row is selected");
            submit_at_once(&mut store, query);
            assert_eq!(wait_for_submitted(&mut store), Some(best), "{query} at {position}");
        }
    }
}

#[test]
fn enter_does_not_wait_for_the_count_if_the_best_hit_is_near() {
    let mut store = at_backoff();
    let backoff = store.position();
    store.repeat(200, Time::Step);
    store.reduce(Time::Seek(backoff));
    submit_at_once(&mut store, "MaybeDecrTo");
    assert_eq!(store.search_results().submitted, None);
    assert!(wait_for_submitted(&mut store).is_some());
    assert!(store.search_results().names[0].count.contains('+'));
}

#[test]
fn a_pending_enter_survives_loading_the_table_of_names() {
    let mut store = at_backoff();
    submit_at_once(&mut store, "becomeLeader");
    store.reduce(View::LoadTexts(Table::Names));
    assert!(wait_for_submitted(&mut store).is_some());
}

#[test]
fn typing_selecting_or_closing_cancels_a_pending_enter() {
    for action in [
        Code::Search(Some("becomeFollower".to_owned())),
        Code::SelectResult { name: 0, row: Some(0) },
        Code::CloseSearch,
    ] {
        let mut store = at_backoff();
        submit_at_once(&mut store, "becomeLeader");
        store.reduce(action.clone());
        assert_eq!(wait_for_submitted(&mut store), None, "{action:?}");
    }
}

#[test]
fn a_flag_of_progress_opens_at_a_follower_that_has_it_set() {
    let mut store = Store::with_scenario("stale-tail");
    store.choose_result("ProbeSent");
    assert_eq!(store.selection.fields.selected.unwrap(), "trk.Progress.3.MsgAppFlowPaused");
}

/// Returns the English and the Chinese name of each term of the glossary that etcd's code has.
fn terms_of_the_code() -> Vec<[&'static str; 2]> {
    let glossary = include_str!("../../../../../../GLOSSARY.md");
    let (_, sections) = glossary.split_once("## Raft\n").unwrap();
    let (sections, _) = sections.split_once("## Raftglass").unwrap();
    let rows = sections.lines().filter(|it| it.starts_with("| ") && !it.ends_with("Meaning |"));
    let terms = rows.filter_map(|row| match Vec::from_iter(row.split('|').map(str::trim))[..] {
        [_, _, "", _, _, _] => None,
        [_, english, _, chinese, _, _] | [_, english, chinese, _, _] => Some([english, chinese]),
        _ => panic!("{row}"),
    });
    let first_name = |cell: &'static str| {
        let mut names = cell.trim_start_matches('`').split(['`', ',', '(', '（', '、']);
        names.next().unwrap().trim()
    };
    terms.map(|cells| cells.map(first_name)).collect()
}

#[test]
fn the_terms_of_the_glossary_lead_to_functions_in_both_languages() {
    let terms = terms_of_the_code();
    assert!(terms.len() > 30);
    for (at, locale) in ["en", "zh"].into_iter().enumerate() {
        let mut store = Store::with_options(&[("locale", locale), ("depth", "etcd")]);
        let mut missing = Vec::from_iter(terms.iter().map(|it| it[at]));
        // The names are known before the run has been searched for their calls.
        missing.retain(|term| {
            store.reduce(Code::Search(Some(term.to_string())));
            let search = store.run.panels.calls.search.as_ref().expect("the search is open");
            search.names.is_empty() || search.are_suggestions
        });
        assert_eq!(missing, [""; 0]);
    }
    let mut store = Store::with_options(&[("locale", "zh"), ("depth", "etcd")]);
    let first = |term| store.search_for(term).names.remove(0).name;
    expect!["RestartNode newStorageAppendMsg raftStorage.Compact becomePreCandidate"]
        .assert_eq(&["重启", "异步", "日志压缩", "预投票"].map(first).join(" "));
}
