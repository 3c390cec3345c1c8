use crate::action::{Action, Client, Code, Direction, Run, Stride, Table};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::options::example_options;
use crate::store::fixture::at_backoff;
use crate::view_model::inspect::source::sentence::sentence;
use crate::view_model::inspect::source::{Body, LineVm, SourceVm, source};
use causes::calls::call_name;
use causes::examples;
use causes::tables;
use test_support::sweep;

fn pane(store: &Store) -> SourceVm {
    source(store.scene(), &store.playback, &store.selection.source)
}

fn lines(store: &Store) -> Vec<LineVm> {
    match pane(store).body {
        Body::Lines(lines) => lines,
        other => panic!("no lines: {other:?}"),
    }
}

fn cursor(store: &Store) -> LineVm {
    lines(store).into_iter().find(|line| line.is_cursor).expect("a call has a cursor")
}

fn offers(store: &Store) -> Vec<Action> {
    let branches = lines(store).into_iter().flat_map(|line| line.branches);
    branches.map(|branch| branch.action).collect()
}

/// Returns the function and the index of every branch in the table.
fn all_branches() -> Vec<(&'static str, usize)> {
    let keys = tables::texts(Table::Examples, Locale::EN).unwrap().keys();
    let split = keys.filter_map(|key| key.split_once(' '));
    split.filter_map(|(function, index)| Some((function, index.parse().ok()?))).collect()
}

fn has_example(&(function, index): &(&str, usize)) -> bool {
    examples::of_branch(function, index).is_some()
}

#[test]
fn nearly_every_branch_has_an_example() {
    let (with, without): (Vec<_>, Vec<_>) = all_branches().into_iter().partition(has_example);
    assert!(with.len() >= 265, "{}", with.len());
    let complete = ["truncateAndAppend", "findConflict", "MaybeDecrTo", "commitTo"];
    for function in complete {
        assert!(with.iter().any(|it| it.0 == function), "{function}");
        assert!(without.iter().all(|it| it.0 != function), "{function}");
    }
}

#[test]
fn every_example_opens_with_the_cursor_in_its_branch() {
    let branches = all_branches().into_iter().filter(has_example);
    sweep::for_each(sweep::sample(branches), |(function, index)| {
        let mut store = Store::fresh();
        store.reduce(Code::OpenBranch { function, index });
        let selected = store.playback.selected_call(&store.run).expect(function);
        assert_eq!(call_name(selected.call()), function);
        let branch = selected.call().branches().nth(index).expect(function);
        let line = cursor(&store);
        let is_in_branch = branch.lines.contains(&line.number) && line.ran == Some(true);
        assert!(branch.ran && is_in_branch, "{function} {index}: {}", line.code());
        assert_eq!(store.notice_keys(), [], "{function} {index}");
    });
}

#[test]
fn a_reader_visits_the_branches_that_did_not_run_and_returns_with_one_click() {
    let mut store = Store::with_options(&[("nodes", "5"), ("call", "truncateAndAppend")]);
    store.reduce(Client::ProposeDraft);
    store.inspector().select_named_call("truncateAndAppend", 0);
    store.reduce(Code::Move(Stride::Over, Direction::Previous));
    let (position, own) = (store.position(), pane(&store));

    let [replace, _] = &offers(&store)[..] else { panic!("two branches did not run") };
    store.reduce(replace.clone());
    assert_eq!(cursor(&store).code(), "let removed = self.split_off(self.offset);");
    store.reduce(offers(&store).pop().unwrap());
    assert_eq!(cursor(&store).code(), "let removed = self.split_off(from_index);");
    assert!(
        sentence(store.scene(), &store.playback).unwrap().text.contains("overwrites only entry 3")
    );

    store.reduce(Code::LeaveExample);
    assert_eq!((store.position(), store.lab().nodes().len()), (position, 5));
    assert_eq!(pane(&store), own);
}

#[test]
fn leaving_the_examples_also_leaves_one_in_which_the_reader_has_acted() {
    let mut store = at_backoff();
    store.inspector().select_named_call("MaybeDecrTo", 0);
    let own = pane(&store);
    store.reduce(Code::OpenBranch { function: "MaybeDecrTo", index: 1 });
    store.reduce(Client::ProposeDraft);
    store.reduce(Code::OpenBranch { function: "commitTo", index: 0 });
    store.reduce(Code::LeaveExample);
    assert_eq!(pane(&store), own);
    store.reduce(Run::Redo);
    assert!(store.run.user.has_input, "the reader's action is kept");
}

#[test]
fn leaving_the_examples_also_leaves_one_that_the_search_has_opened() {
    let mut store = Store::with_options(&[("nodes", "5")]);
    let position = store.position();
    store.reduce(Code::OpenExample("scenario=figure-7&call=MaybeDecrTo".to_owned()));
    assert_eq!(pane(&store).ways_back.len(), 1);
    store.reduce(offers(&store).remove(0));
    store.reduce(Code::LeaveExample);
    assert_eq!((store.position(), store.lab().nodes().len()), (position, 5));
    assert_eq!(pane(&store).ways_back, []);
}

#[test]
fn a_shared_link_opens_the_same_line() {
    let mut store = Store::fresh();
    store.reduce(Code::OpenBranch { function: "MaybeDecrTo", index: 1 });
    let query = store.screen().share_query(&store.playback).unwrap();
    let options = example_options(query.trim_start_matches('?'));
    let opened = Store::new(options, Default::default(), Default::default());
    assert_eq!(cursor(&opened), cursor(&store));
    assert_eq!(cursor(&opened).code(), "return false;");
}

#[test]
fn a_package_has_the_search_but_no_examples() {
    let mut store = Store::with_options(&[("scenario", "figure-7"), ("call", "MaybeDecrTo")]);
    assert!(pane(&store).has_examples && !offers(&store).is_empty());
    store.view.embed.is_packaged = true;
    assert!(!pane(&store).has_examples && offers(&store).is_empty());
    assert!(store.screen().has_search());
    for is_packaged in [false, true] {
        store.view.embed.is_packaged = is_packaged;
        let choice = store.search_for("handleSnapshot").choose;
        let opens_example = matches!(choice, Some(Action::Code(Code::OpenExample(_))));
        assert_eq!(opens_example, !is_packaged);
    }
}

#[test]
fn an_example_stays_open_without_its_source_and_undo_leads_back() {
    let mut store = at_backoff();
    let position = store.position();
    store.inspector().select_named_call("MaybeDecrTo", 0);
    store.reduce(Code::OpenBranch { function: "MaybeDecrTo", index: 1 });
    store.reduce(Code::Close);
    assert!(store.run.origin.example.is_some() && store.screen().source_layout().is_none());
    store.reduce(Run::Undo);
    assert!(store.run.origin.example.is_none());
    assert_eq!(store.position(), position);
}

#[test]
fn the_function_that_the_search_has_opened_has_its_own_way_back() {
    let mut store = Store::with_options(&[("nodes", "5")]);
    store.reduce(Code::OpenExample("scenario=figure-7&call=MaybeDecrTo".to_owned()));
    let found = pane(&store);
    store.reduce(Code::OpenBranch { function: "MaybeDecrTo", index: 1 });
    store.reduce(Code::OpenBranch { function: "commitTo", index: 0 });
    assert_eq!(pane(&store).ways_back[0].1, "Back to MaybeDecrTo");
    store.reduce(Code::ReturnToFound);
    assert_eq!(pane(&store), found);
    store.reduce(Code::LeaveExample);
    assert_eq!(store.lab().nodes().len(), 5);
}

#[test]
fn a_name_inside_a_function_opens_a_line_that_has_it_and_ran() {
    let names = [
        ("RejectHint", "m.reject_hint"),
        ("needSnapshotAbort", "pr.matched + 1"),
        ("To", "m.to"),
        ("Index", "m.index"),
        ("Reject", "m.reject"),
    ];
    for (query, code) in names {
        for mut store in [Store::fresh(), at_backoff()] {
            store.choose_result(query);
            let line = cursor(&store);
            assert!(
                line.code().contains(code) && line.ran == Some(true),
                "{query}: {} in {}",
                line.code(),
                store.selected_name()
            );
        }
    }
}
