//! Tests the source pane, its cursor and its folds on real runs.

mod cards;
mod following;
mod host;
mod pictures;

use super::syntax::{TokenKind, tokens};
use super::*;
use crate::action::{Client, Direction, Table};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::fixture::at_backoff;
use causes::calls::{Calls, Stride};
use causes::tables;
use expect_test::expect;
use raft_core::calls::{Call, NoteKind};
use std::assert_matches;
use std::collections::BTreeSet;
use test_support::sweep;

fn pane(store: &Store) -> SourceVm {
    source(store.scene(), &store.playback, &store.selection.source)
}

fn lines(store: &Store) -> Vec<LineVm> {
    match pane(store).body {
        Body::Lines(lines) => lines,
        body => panic!("no function is shown: {body:?}"),
    }
}

/// Returns the pane as text. A line starts with `>` at the cursor, `|` if it ran and `.` otherwise.
fn listing(store: &Store) -> String {
    let line = |line: &LineVm| {
        let mark = match line.ran {
            _ if line.is_cursor => '>',
            Some(true) => '|',
            _ => '.',
        };
        format!("{mark} {}{}\n", "  ".repeat(line.level), line.text())
    };
    let text: String = lines(store).iter().map(line).collect();
    text.replace('\u{a0}', " ").replace('\u{2060}', "")
}

fn move_cursor(store: &mut Store, stride: Stride, direction: Direction) {
    store.reduce(Code::Move(stride, direction));
}

#[test]
fn a_backoff_opens_on_the_line_that_moved_next_and_out_leads_to_its_caller() {
    let mut store = at_backoff();
    expect![[r#"
        | fn maybe_decr_to(&mut self, rejected: Index, match_hint: Index) -> bool { «rejected = 5» «match_hint = 2»
        |   if self.state == ProgressState::Replicate { «StateProbe == StateReplicate is false»
        .     // A rejection at or below Match is stale.
        .     if rejected <= self.matched {
        .       return false;
        .     }
        .     // Replicate ignores the hint: Match is known.
        .     self.next = self.matched + 1;
        .     self.sent_commit = min(self.sent_commit, self.next - 1);
        .     return true;
        .   }
        .   // Only the response to the latest probe counts.
        |   if self.next - 1 != rejected { «5 != 5 is false»
        .     return false;
        .   }
        |   let next = min(rejected, match_hint + 1); «next = 3»
        >   self.next = max(next, self.matched + 1); «6 → 3»
        |   self.sent_commit = min(self.sent_commit, self.next - 1); «7 → 2»
        |   self.msg_app_flow_paused = false; «true → false»
        |   true «→ true»
        | }
    "#]].assert_eq(&listing(&store));
    let (_, url) = pane(&store).go_link.expect("the function has a link");
    assert!(url.ends_with("5993ffcd6be2/tracker/progress.go#L226"), "{url}");
    move_cursor(&mut store, Stride::Out, Direction::Next);
    expect![[r#"
        | fn handle_append_rejection(&mut self, m: &Message) { «m = MsgAppResp from n3»
        |   let pr = self.trk.progress_mut(m.from); «pr = {State StateProbe, Match 0, Next 6}»
        |   pr.recent_active = true; «= true»
        |   let hint = EntryId { «hint = {index 4, term 2}»
        |     term: m.log_term,
        |     index: m.reject_hint,
        |   };
        |   let next_probe_idx = match self.probe_strategy { «next_probe_idx = 2»
        .     // Skip the leader's entries with a term above the
        .     // hint's. Before 3.5, etcd sent no term in the hint.
        |     ProbeStrategy::TermHint if hint.term > 0 => { «2 > 0 is true»
        |       let log = &self.log;
        |       log.find_conflict_by_term(hint.index, hint.term).index «→ {index 2, term 1}»
        |     }
        .     _ => hint.index,
        |   };
        >   let decreased = pr.maybe_decr_to(m.index, next_probe_idx); «decreased = true» «Next 6 → 3»
        |   if decreased { «true»
        |     if pr.state == Replicate { «StateProbe == StateReplicate is false»
        .       pr.become_probe();
        .     }
        |     self.send_append(m.from);
        |   }
        | }
    "#]].assert_eq(&listing(&store));
    let folded = lines(&store).len();
    store.reduce(Code::ToggleFolds);
    assert_eq!(lines(&store).len() - folded, 17);
}

#[test]
fn maybe_append_has_only_etcds_lines_while_every_rule_holds() {
    let mut store = at_backoff();
    store.choose_result("maybeAppend n3 [3");
    expect![[r#"
        | fn maybe_append(prev, ents, committed) { «prev = {index 2, term 1}» «ents = [3–7]» «committed = 7»
        |   if !self.match_term(prev) && !self.skips_check(prev, rules) { «false»
        .     return Ok(None);
        .   }
        |   let lastnewi = prev.index + ents.len() as u64; «lastnewi = 7»
        |   let mut ci = self.find_conflict(ents, events); «ci = 3»
        |   if ci == 0 { «3 == 0 is false»
        .     // The log already has all of the entries.
        >   } else if ci <= self.committed { «3 <= 2 is false»
        .     return Err(Malformed::ConflictsWithCommitted {
        .       index: ci,
        .       committed: self.committed,
        .     });
        |   } else {
        |     let offset = prev.index + 1; «offset = 3»
        |     self.append(&ents[(ci - offset) as usize..], events); «→ 7»
        |   }
        .   // Entries after lastnewi might not match the leader's.
        |   self.commit_to(min(committed, lastnewi))?; «committed 2 → 7»
        |   Ok(Some(lastnewi)) «→ 7»
        | }
    "#]].assert_eq(&listing(&store));
    assert_eq!(lines(&store).len(), 21);
}

#[test]
fn a_link_opens_a_lookup_that_says_which_part_of_the_log_answered() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    let pieces = lines(&store).into_iter().flat_map(|line| line.pieces);
    let mut links = pieces.filter_map(|piece| piece.link);
    let (_, open) = links.find(|(name, _)| *name == "lastIndex").expect("appendEntry looks it up");
    store.reduce(open);
    expect![[r#"
        | fn last_index(&self) -> Index {
        |   match self.unstable.maybe_last_index() {
        .     Some(index) => index,
        >     None => expect_read(self.storage.last_index()), «→ 1, from Storage»
        |   }
        | }
    "#]]
    .assert_eq(&listing(&store));
}

#[test]
fn stepping_into_visits_a_write_in_order_and_retraces_it_backward() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    let (position, subject) = (store.position(), SourceTarget::Call(0));
    store.reduce(Code::Open { position, subject });
    let place = |store: &Store| (store.position(), store.playback.subject(&store.run));
    let (mut visited, mut names) = (Vec::new(), Vec::new());
    while names.last() != Some(&"readCommits") {
        move_cursor(&mut store, Stride::Into, Direction::Next);
        assert!(!visited.contains(&place(&store)), "the cursor is stuck");
        assert!(lines(&store).iter().any(|line| line.is_cursor), "it is on a folded line");
        visited.push(place(&store));
        names.push(store.selected_name());
    }
    let mut names = names.into_iter();
    for name in [
        "kvstore.Propose",
        "node.Propose",
        "stepWithWaitOption",
        "node.run",
        "appendEntry",
        "serveChannels",
        "Ready",
        "wal.Save",
        "transport.Send",
        "Advance",
        "Process",
        "maybeAppend",
        "commitTo",
        "publishEntries",
        "readCommits",
    ] {
        assert!(names.any(|it| it == name), "{name} is missing or out of order");
    }
    for expected in visited.into_iter().rev().skip(1) {
        move_cursor(&mut store, Stride::Into, Direction::Previous);
        assert_eq!(place(&store), expected);
    }
}

#[test]
fn stepping_over_stays_in_the_function_until_it_returns() {
    for direction in [Direction::Next, Direction::Previous] {
        let mut store = at_backoff();
        move_cursor(&mut store, Stride::Out, direction);
        let mut names = Vec::new();
        for _ in 0..12 {
            names.push(store.selected_name());
            move_cursor(&mut store, Stride::Over, direction);
        }
        names.dedup();
        assert_eq!(names[..2], ["handle_append_rejection", "stepLeader"]);
    }
}

/// Visits the calls of each step of a script.
fn each_call(script: &str, mut visit: impl FnMut(&Calls, usize)) {
    let mut timeline = script::open(script, &Default::default()).expect("the script runs");
    timeline.seek(0);
    let mut lab = timeline.lab().clone();
    for input in (0..timeline.len()).filter_map(|at| timeline.inputs().get(at)) {
        let (_, calls) = Calls::record(|| lab.apply(&input));
        (0..calls.len()).for_each(|index| visit(&calls, index));
    }
}

/// Returns the folded lines of a call that ran.
fn folded_lines_that_ran(call: &Call) -> impl Iterator<Item = (u32, &'static str)> {
    let text = FunctionText::for_call(call).expect("the source is loaded");
    text.lines().filter(|(line, _)| call.is_folded(*line) && call.ran(*line))
}

#[test]
fn no_fold_hides_a_call_an_exit_an_assertion_or_a_change_in_any_scenario() {
    let mut checked = BTreeSet::new();
    for id in sweep::sample(script::library::ALL) {
        each_call(script::library::source(id).expect("the scenario exists"), |calls, index| {
            let call = &calls[index];
            let sites = calls.callees(index).filter(|at| !calls[*at].details().is_lookup());
            let sites = sites.filter_map(|at| Some(calls[at].details().site?.name.line));
            let changes = call.notes.iter().filter(|it| it.kind == NoteKind::After);
            for line in sites.chain(changes.map(|it| it.line)) {
                assert!(!call.is_folded(line), "{id}: {}:{line}", call.function.file);
            }
            let lines = call.function.first_line..=call.function.last_line;
            if checked.insert((call_name(call), Vec::from_iter(lines.filter(|at| call.ran(*at))))) {
                for (line, code) in folded_lines_that_ran(call) {
                    let is_effect =
                        ["return", "?;", "assert", "panic!"].iter().any(|it| code.contains(it));
                    assert!(!is_effect, "{id}: {}:{line}", call.function.file);
                }
            }
        });
    }
    assert!(checked.len() > 200 || !sweep::is_full(), "{}", checked.len());
}

#[test]
fn a_branch_that_ran_because_the_strategy_differs_is_not_folded() {
    let shows_branch = |probe| {
        let store = Store::with_options(&[
            ("scenario", "figure-7"),
            ("probe", probe),
            ("call", "handle_append_rejection"),
        ]);
        listing(&store).contains("Decrement")
    };
    assert_eq!((shows_branch("decrement"), shows_branch("term-hint")), (true, false));
}

#[test]
fn the_source_matches_the_places_that_the_calls_recorded() {
    let script = script::library::source("figure-7").expect("the scenario exists");
    each_call(script, |calls, index| {
        let (call, function) = (&calls[index], calls[index].function);
        let text = FunctionText::for_call(call).expect("the source is loaded");
        assert_eq!(text.lines().last().map(|(at, _)| at), Some(function.last_line));
        if let Some(result) = call.notes.last().filter(|it| it.kind == NoteKind::Result) {
            assert_eq!(text.place(result), function.name);
        }
    });
}

#[test]
fn the_catalogue_and_the_explanations_cover_exactly_the_traced_functions() {
    let names = |table, locale| {
        let texts = tables::texts(table, locale).expect("the table is loaded");
        let keys = texts.keys().map(String::as_str);
        BTreeSet::from_iter(keys.filter(|key| !key.contains(' ')))
    };
    let traced = names(Table::Source, Locale::EN);
    let catalogued = catalogue::FUNCTIONS.iter().chain(catalogue::PARTS);
    assert_eq!(BTreeSet::from_iter(catalogued.map(|it| it.name)), traced);
    for locale in Locale::all() {
        assert_eq!(names(Table::Functions, locale), traced, "{locale:?}");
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
    let sources = tables::texts(Table::Source, Locale::EN).expect("the source is loaded");
    for line in sources.values().flat_map(|text| text.lines()) {
        assert_eq!(String::from_iter(tokens(line).into_iter().map(|(_, text)| text)), line);
    }
}

#[test]
fn collapsible_lines_did_not_run_and_exclude_the_braces_around_them() {
    let mut count = 0;
    for query in ["raft.Step", "handleAppendEntries", "maybeSendAppend", "newReady", "stepLeader"] {
        let mut store = Store::fresh();
        store.choose_result(query);
        let all = lines(&store);
        for range in pane(&store).skipped_ranges {
            let hidden = &all[range.lines];
            assert!(hidden.iter().all(|line| line.ran == Some(false)), "{query}");
            let code = Vec::from_iter(hidden.iter().filter(|it| !it.pieces.is_empty()));
            let is_inside = code.iter().all(|line| line.level >= code[0].level);
            assert!(is_inside && !code[0].code().starts_with('}'), "{query}: {}", code[0].number);
            count += 1;
        }
        store.reduce(Code::ToggleFolds);
        assert_eq!(pane(&store).skipped_ranges, []);
    }
    assert!(count >= 8, "{count}");
}

#[test]
fn an_assignment_in_a_loop_over_the_members_has_one_value_for_each() {
    let mut store = Store::fresh();
    store.open_script_text("cluster clock=off\ncampaign 1\nstabilize\ncampaign 2\nstabilize\n");
    store.choose_result("reset n2");
    let line = lines(&store).into_iter().find(|line| line.code().starts_with("*pr ="));
    assert_eq!(line.expect("reset assigns each Progress").values.len(), 3);
}

#[test]
fn a_function_has_a_missing_body_until_its_source_is_fetched() {
    let store = at_backoff();
    let unfetched = tables::while_unfetched(|| pane(&store));
    assert_eq!((unfetched.title, unfetched.body), ("MaybeDecrTo", Body::Missing));
    assert_matches!(pane(&store).body, Body::Lines(_));
}

#[test]
fn a_name_is_a_link_only_if_it_opens_that_function() {
    for call in ["startRaft", "newRaft"] {
        let store =
            Store::with_options(&[("scenario", "restart"), ("step", "157"), ("call", call)]);
        let pieces = lines(&store).into_iter().flat_map(|line| line.pieces);
        let links = Vec::from_iter(pieces.filter_map(|it| Some((it.text, it.link?.0))));
        assert!(!links.is_empty(), "{call}");
        for (text, name) in links {
            let opened = FunctionText::named(name).expect("the source is loaded").name;
            assert!(opened.ends_with(&*text), "{text} opens {opened}");
        }
    }
}
