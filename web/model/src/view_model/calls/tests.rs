//! Tests the Calls tab on real runs.

use super::source::LineState;
use super::syntax::{TokenKind, tokens};
use super::*;
use crate::action::{Client, Direction, Select, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::calls::CallChoice;
use crate::store::prefs::Tab;
use crate::view_model::inspected::Target;
use cluster::event::{Event, LogEvent};
use expect_test::expect;
use std::collections::BTreeSet;

/// Returns a store at the first step of the start page's run, once healed, that has a matching log
/// event.
fn stale_tail_at(is_wanted: fn(&LogEvent) -> bool) -> Store {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(crate::action::Command::Heal);
    for _ in 0..200 {
        store.reduce(Time::Step);
        let mut events = store.run.timeline.events().iter();
        if events.any(|event| matches!(event, Event::Log(event) if is_wanted(event))) {
            return store;
        }
    }
    panic!("no such event");
}

fn at_backoff() -> Store {
    stale_tail_at(|event| matches!(event, LogEvent::RejectHandled { .. }))
}

fn selected_name(store: &Store) -> &'static str {
    call_name(
        store
            .playback
            .selected_call(&store.run)
            .expect("the step has calls")
            .call(),
    )
}

fn tree(store: &Store) -> String {
    let line = |row: &CallRowVm| {
        let mark = if row.is_selected { '>' } else { '|' };
        let result = row.result.as_ref().map(|it| format!(" → {it}"));
        let (indent, result) = (" ".repeat(row.depth), result.unwrap_or_default());
        format!(
            "{mark}{:3}{indent}{}{}{result}\n",
            row.node, row.name, row.arguments
        )
    };
    let rows: String = calls(store.scene(), &store.playback, &store.view)
        .rows
        .iter()
        .map(line)
        .collect();
    rows.replace('\u{a0}', " ").replace('\u{2060}', "")
}

/// Returns the lines of the selected call that ran, with their values.
fn lines_that_ran(store: &Store) -> String {
    let selected = calls(store.scene(), &store.playback, &store.view)
        .selected
        .expect("a call is selected");
    let source = selected.source.as_ref().expect("the source is loaded");
    let ran = source
        .lines
        .iter()
        .filter(|line| line.state != LineState::Skipped);
    let line = |line: &source::LineVm| {
        let values = line.values.iter().map(|value| format!(" «{}»", value.text));
        format!("{}{}\n", line.code, values.collect::<String>())
    };
    ran.map(line)
        .collect::<String>()
        .replace('\u{a0}', " ")
        .replace('\u{2060}', "")
}

#[test]
fn a_backoff_selects_maybe_decr_to_and_shows_how_next_moved() {
    let store = at_backoff();
    expect![[r#"
        |n1 Step(MsgAppResp from n3 to n1 Reject Index 5 RejectHint 4 LogTerm 2)
        |    stepLeader
        |     handle_append_rejection
        |      findConflictByTerm(index 4, term 2) → {index 2, term 1}
        >      MaybeDecrTo(rejected 5, match_hint 2) → true
        |      sendAppend(n3)
        |       maybeSendAppend(n3, send_if_empty true) → true
        |        send(MsgApp to n3 Index 2 LogTerm 1 Commit 7 [3–7])
        |        SentEntries(entries 5, bytes 9)
    "#]]
    .assert_eq(&tree(&store));
    expect![[r#"
        pub fn maybe_decr_to(&mut self, rejected: Index, match_hint: Index) -> bool { «rejected = 5» «match_hint = 2»
        if self.state == ProgressState::Replicate { «false»
        if self.next - 1 != rejected { «false»
        let next = min(rejected, match_hint + 1); «next = 3»
        self.next = max(next, self.matched + 1); «6 → 3»
        self.sent_commit = min(self.sent_commit, self.next - 1); «7 → 2»
        self.msg_app_flow_paused = false; «true → false»
        true «→ true»
    "#]].assert_eq(&lines_that_ran(&store));
    let selected = calls(store.scene(), &store.playback, &store.view)
        .selected
        .expect("a call is selected");
    let source = selected.source.as_ref().expect("the source is loaded");
    assert_eq!(source.name, "Progress::maybe_decr_to");
    assert!(
        source.lines[source.focus]
            .code
            .starts_with("self.next = max(")
    );
    let (_, url) = selected.link.as_ref().expect("the call has a link");
    assert!(
        url.ends_with("5993ffcd6be2/tracker/progress.go#L226"),
        "{url}"
    );
}

#[test]
fn a_truncating_append_selects_maybe_append_with_the_operands_of_commit_to() {
    let store = stale_tail_at(|event| matches!(event, LogEvent::Truncated { .. }));
    assert_eq!(selected_name(&store), "maybeAppend");
    expect![[r#"
        pub(crate) fn maybe_append(
        &mut self,
        prev: EntryId, «prev = {index 2, term 1}»
        ents: &[Entry], «ents = [3–7]»
        committed: Index, «committed = 7»
        rules: Rules,
        events: &mut EventLog,
        ) -> Result<Option<Index>, Malformed> {
        if !self.match_term(prev) && !self.skips_check(prev, rules) { «false»
        let lastnewi = prev.index + ents.len() as u64; «lastnewi = 7»
        let mut ci = self.find_conflict(ents, events); «ci = 3»
        if !rules.holds(Rule::TruncateOnlyOnConflict) && ci == 0 { «false»
        if ci == 0 { «false»
        } else if ci <= self.committed { «false»
        } else {
        let offset = prev.index + 1; «offset = 3»
        self.append(&ents[(ci - offset) as usize..], events); «ents = [3–7]» «ci = 3» «offset = 3»
        if rules.holds(Rule::AppendCommitLimit) { «true»
        self.commit_to(min(committed, lastnewi))?; «committed = 7» «lastnewi = 7»
        Ok(Some(lastnewi)) «→ 7»
    "#]]
    .assert_eq(&lines_that_ran(&store));
}

#[test]
fn entries_are_shown_as_an_index_an_unbreakable_range_or_a_count() {
    use raft_core::calls::ToValue;
    use raft_core::{Entry, Message, MessageType};
    let text = |indexes: &[u64]| {
        let entry = |&index: &u64| Entry {
            index,
            ..Entry::default()
        };
        let message = Message {
            msg_type: MessageType::MsgProp,
            from: 2,
            entries: indexes.iter().map(entry).collect(),
            ..Message::default()
        };
        value_text(&message.to_value())
    };
    assert_eq!(text(&[0]), "MsgProp from n2, 1 entry");
    assert_eq!(text(&[2]), "MsgProp from n2 [2]");
    assert_eq!(value_text(&Value::Entries(2..=22)), "[2–\u{2060}22]");
}

#[test]
fn the_diagram_highlights_a_progress_in_the_followers_lane_while_the_tab_is_open() {
    let mut store = at_backoff();
    let inspected = Inspected::new(
        store.scene(),
        store.screen(),
        &store.playback,
        &store.selection,
        store.view.prefs,
    );
    assert!(inspected.has(3, Target::Next) && !inspected.has(1, Target::Next));
    let lanes = crate::view_model::logs::logs(&store, store.view.sizes.logs).lanes;
    let labels = lanes[2]
        .head
        .labels
        .iter()
        .filter(|label| label.is_inspected);
    assert_eq!(
        Vec::from_iter(labels.map(|label| &*label.text)),
        ["Match 0", "Next 6 → 3"]
    );
    assert!(lanes[0].inspected.is_empty() && !lanes[2].inspected.is_empty());

    assert!(
        store
            .inspector()
            .select_named_call("findConflictByTerm", Some(1), 0)
    );
    assert_eq!(
        Vec::from_iter(
            Inspected::new(
                store.scene(),
                store.screen(),
                &store.playback,
                &store.selection,
                store.view.prefs
            )
            .entries(1)
        ),
        [(4, 4), (2, 2)]
    );
    assert!(
        !store
            .inspector()
            .select_named_call("findConflictByTerm", None, 1)
    );
    store.reduce(View::OpenTab(Tab::Safety));
    assert_eq!(
        Inspected::new(
            store.scene(),
            store.screen(),
            &store.playback,
            &store.selection,
            store.view.prefs
        ),
        Inspected::default()
    );
}

#[test]
fn the_arrow_keys_visit_every_call_in_both_directions() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    store.inspector().select_call(0);
    let place = |store: &Store| {
        (
            store.position(),
            store.playback.selected_call(&store.run).map(|it| it.index),
        )
    };
    let (mut visited, mut names) = (Vec::new(), Vec::new());
    for _ in 0..150 {
        visited.push(place(&store));
        names.push(selected_name(&store));
        store.reduce(Select::Call(CallChoice::Adjacent(Direction::Next)));
    }
    let mut names = names.into_iter();
    for name in [
        "appendEntry",
        "Ready",
        "wal.Save",
        "transport.Send",
        "Advance",
        "stableTo",
    ] {
        assert!(
            names.any(|it| it == name),
            "{name} is missing or out of order"
        );
    }
    for expected in visited.into_iter().rev() {
        store.reduce(Select::Call(CallChoice::Adjacent(Direction::Previous)));
        assert_eq!(place(&store), expected);
    }
}

#[test]
fn an_earlier_step_is_listed_and_selecting_it_goes_there() {
    let mut store = at_backoff();
    store.reduce(View::ToggleEarlierCalls);
    let earlier = calls(store.scene(), &store.playback, &store.view)
        .earlier
        .expect("the list is open");
    let is_rejected = |row: &&CallRowVm| row.node == "n3" && row.arguments.starts_with("(MsgApp ");
    let row = earlier.iter().rfind(is_rejected).expect("n3 got a MsgApp");
    let (position, index) = (row.position, row.index);
    store.reduce(Select::Call(CallChoice::At { position, index }));
    assert_eq!(
        (store.position(), selected_name(&store)),
        (position, "Step")
    );
    assert!(tree(&store).contains("findConflictByTerm(index 4, term 3)"));
}

#[test]
fn fast_playback_records_nothing_until_it_pauses() {
    let mut store = at_backoff();
    let before = store.run.step_calls();
    store.repeat(4, Time::Faster);
    store.reduce(Time::TogglePlay);
    store.repeat(5, Time::Elapsed(100.0));
    assert!(store.position() > before.position);
    assert!(
        store
            .playback
            .shown_calls(&store.run)
            .is_some_and(|shown| Rc::ptr_eq(&shown, &before))
    );
    assert_eq!(
        Inspected::new(
            store.scene(),
            store.screen(),
            &store.playback,
            &store.selection,
            store.view.prefs
        ),
        Inspected::default()
    );
    store.reduce(Time::TogglePlay);
    assert_eq!(
        store.playback.shown_calls(&store.run).map(|it| it.position),
        Some(store.position())
    );
}

#[test]
fn a_trace_has_no_calls_and_an_etcd_script_has() {
    let mut store = Store::fresh();
    store.open_script_text("add-nodes 1 voters=(1) index=2\n----\nok\n\ncampaign 1\n----\nok\n");
    let mut names = BTreeSet::new();
    for _ in 0..20 {
        store.reduce(Select::Call(CallChoice::Adjacent(Direction::Next)));
        names.extend(
            store
                .playback
                .selected_call(&store.run)
                .map(|it| call_name(it.call())),
        );
    }
    assert!(
        names.contains("newRaft") && names.contains("becomeCandidate"),
        "{names:?}"
    );

    store.open_script_text(include_str!(
        "../../../../../tests/released/5858931/traces/elected.jsonl"
    ));
    store.reduce(Time::Step);
    let vm = calls(store.scene(), &store.playback, &store.view);
    assert!(vm.is_trace && vm.rows.is_empty());
    assert_eq!(vm.note, Some(store.text(keys::CALLS_TRACE)));
}

#[test]
fn the_cut_source_matches_every_recorded_call_of_the_scenarios() {
    for scenario in ["figure-7", "stale-read", "figure-8"] {
        let mut store = Store::with_scenario(scenario);
        let timeline = &mut store.run.timeline;
        timeline.seek(0);
        let (_, calls) = raft_core::calls::record(|| {
            while timeline.position() < timeline.len() && timeline.step() {}
        });
        assert!(calls.len() > 100, "{scenario}");
        for call in calls {
            let function = call.function;
            let text = FunctionText::for_call(&call).unwrap_or_else(|| panic!("{function:?}"));
            assert_eq!(
                text.lines().last().map(|(at, _)| at),
                Some(function.last_line)
            );
            if let Some(result) = call.notes.last().filter(|it| it.kind == NoteKind::Result) {
                assert_eq!(text.place(result), function.name);
            }
        }
    }
}

#[test]
fn the_catalogue_and_the_explanations_cover_exactly_the_traced_functions() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let sources = inspector_texts::texts(Table::Source, Locale::EN).expect("the source is loaded");
    let name = |(place, text): (&String, &String)| {
        let (file, line) = place.split_once(':').expect("a key is FILE:LINE");
        let file = std::fs::read_to_string(root.join(file)).expect("the file exists");
        let before = Vec::from_iter(file.lines().take(line.parse().expect("a line number")));
        let before = before.join("\n");
        let (_, attribute) = before
            .rsplit_once("traced")
            .expect("the function has the attribute");
        let rust = text.lines().next().and_then(|name| name.rsplit(':').next());
        attribute
            .split('"')
            .nth(1)
            .or(rust)
            .expect("the function has a name")
            .to_owned()
    };
    let traced: BTreeSet<String> = sources.iter().map(name).collect();
    let assert_covers = |what: &str, names: BTreeSet<String>| {
        let difference = Vec::from_iter(names.symmetric_difference(&traced));
        assert!(difference.is_empty(), "{what}: {difference:?}");
    };
    let catalogued = catalogue::FUNCTIONS.iter().chain(catalogue::PARTS);
    assert_covers(
        "catalogue",
        catalogued.map(|it| it.name.to_owned()).collect(),
    );
    for locale in Locale::all() {
        let texts = inspector_texts::texts(Table::Functions, locale).expect("the table is loaded");
        assert_covers(locale.tag(), texts.keys().cloned().collect());
    }
}

#[test]
fn highlighting_classifies_tokens_and_loses_no_text() {
    use TokenKind::{Comment, Function, Keyword, Literal, Plain, Type};
    let line = tokens(r#"let é = Some(min(x, 2), "a//b"); // if"#);
    let coloured = Vec::from_iter(line.into_iter().filter(|(kind, _)| *kind != Plain));
    let expected = [
        (Keyword, "let"),
        (Type, "Some"),
        (Function, "min"),
        (Literal, "2"),
        (Literal, "\"a//b\""),
        (Comment, "// if"),
    ];
    assert_eq!(coloured, expected);
    let sources = inspector_texts::texts(Table::Source, Locale::EN).expect("the source is loaded");
    for line in sources.values().flat_map(|text| text.lines()) {
        assert_eq!(
            String::from_iter(tokens(line).into_iter().map(|(_, text)| text)),
            line
        );
    }
}
