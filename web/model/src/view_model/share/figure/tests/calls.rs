//! Compares the variables in the figure of a call with the values that the call has recorded.

use super::{in_layout, random_run};
use crate::action::{Code, Time};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::fixture::at_backoff;
use crate::store::screen::figure::StopKind;
use crate::view_model::share::figure::drawing::each_diagram;
use crate::view_model::share::figure::{StopVm, Width};
use causes::calls::{FunctionText, SourceTarget, call_name};
use diagram::fixture::overlaps;
use diagram::{DiagramVm, Group, Role};
use expect_test::expect;
use raft_core::calls::{Call, Note, NoteKind, Value};
use std::collections::BTreeSet;
use test_support::sweep;

fn open_call(store: &mut Store, index: usize) {
    store.reduce(Code::Open { position: store.position(), subject: SourceTarget::Call(index) });
}

fn numbers(text: &str) -> Vec<u64> {
    text.split([' ', ',']).filter_map(|word| word.parse().ok()).collect()
}

fn centre(group: &Group) -> i32 {
    group.marks[0].shape.boxes()[0].centre().x
}

/// Returns the notes on a variable, found by the letters at their place in the source.
fn notes_on<'a>(call: &'a Call, name: &'a str) -> impl Iterator<Item = &'a Note> {
    let text = FunctionText::for_call(call).unwrap();
    call.notes.iter().filter(move |note| {
        let line = text.lines().find(|(number, _)| *number == note.line).map_or("", |it| it.1);
        let place = line.chars().skip(note.column as usize).take(note.len as usize);
        String::from_iter(place) == name
    })
}

/// Returns whether a variable has had the drawn value on one of the lines that have run.
fn is_true(vm: &DiagramVm, variable: &Group, call: &Call, lines: &[u32]) -> bool {
    let words = variable.words();
    let (name, drawn) = (words.split(' ').next().unwrap(), numbers(&words));
    let is_at = |index: u64| {
        let mut cells = vm.all(Role::Cell).chain(vm.all(Role::Slice));
        cells.all(|cell| cell.id != index || (centre(cell) - centre(variable)).abs() <= 1)
    };
    let has_run = |note: &&Note| note.kind == NoteKind::Argument || lines.contains(&note.line);
    notes_on(call, name).filter(has_run).any(|note| match &note.value {
        Value::Index(index) => drawn == [*index] && is_at(*index),
        Value::EntryId(id) => drawn == [id.index, id.term] && is_at(id.index),
        Value::Entries(range) => {
            let cells = Vec::from_iter(vm.all(Role::Slice).map(|cell| cell.id));
            drawn.is_empty() && cells.contains(range.start()) && cells.contains(range.end())
        }
        _ => false,
    })
}

/// Returns the drawn entries of slices that have a wrong term. What a call has removed was in the
/// log before its step. Other entries are in the handled message, or in the log after the step.
fn wrong_entries(store: &Store, vm: &DiagramVm, call: &Call) -> Vec<String> {
    let step = store.run.step_calls();
    let names = vm.all(Role::Variable).map(Group::words).filter(|it| numbers(it).is_empty());
    let names = Vec::from_iter(names);
    let is_right = |cell: &&Group| {
        let lab = if names[cell.row] == "removed" { step.before.as_ref() } else { None };
        let in_log = lab.unwrap_or(store.lab()).entries(call.node, cell.id..=cell.id);
        let messages = step.calls.iter().flat_map(Call::arguments).filter(|_| lab.is_none());
        let mut in_messages = messages.flat_map(|value| match value {
            Value::Message(message) => &message.entries[..],
            _ => &[],
        });
        let term = numbers(&cell.words()).first().copied();
        term.is_none_or(|term| {
            in_log.iter().any(|it| it.term == term)
                || in_messages.any(|it| (it.index, it.term) == (cell.id, term))
        })
    };
    vm.all(Role::Slice).filter(|cell| !is_right(cell)).map(Group::words).collect()
}

/// Returns the names of the variables that were checked.
fn check_call(store: &Store, call: &Call, at: &str) -> BTreeSet<String> {
    let (figure, mut seen) = (store.current_figure().unwrap().0, BTreeSet::new());
    for width in [Width::Wide, Width::Narrow] {
        let (own_store, mut lines) = (&mut Store::of_figure(&figure, Locale::EN), Vec::new());
        each_diagram(own_store, &figure, width, &mut |_, stop, pane| {
            let vm = pane.lanes().unwrap();
            let StopKind::Line(reach) = stop.kind else { panic!("{stop:?}") };
            lines.push(reach.line);
            for variable in vm.all(Role::Variable) {
                let words = variable.words();
                assert!(is_true(vm, variable, call, &lines), "{at}, {width:?} {lines:?}: {words}");
                seen.extend(words.split(' ').next().map(str::to_owned));
            }
            assert_eq!(wrong_entries(store, vm, call), [""; 0], "{at}");
            assert_eq!(overlaps::faults(vm), [""; 0], "{at}");
        });
    }
    seen
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn each_variable_has_its_recorded_value_and_none_appears_before_its_line() {
    let seen = sweep::map(sweep::seeds(6), |seed| {
        let (mut store, mut seen) = (random_run(seed, 700), BTreeSet::new());
        let mut met = Vec::new();
        for position in 1..=store.run.timeline.len() {
            store.reduce(Time::Seek(position));
            let step = store.run.step_calls();
            for (index, call) in step.calls.iter().enumerate() {
                // Each path through a function is drawn once.
                let path = (call_name(call), call.details().trail.clone());
                if FunctionText::for_call(call).is_some() && !met.contains(&path) {
                    open_call(&mut store, index);
                    let at = format!("{} at {position} of seed {seed}", path.0);
                    seen.extend(check_call(&store, call, &at));
                    met.push(path);
                }
            }
        }
        seen
    });
    let seen = BTreeSet::from_iter(seen.into_iter().flatten());
    for name in ["prev", "ents", "ci", "lastnewi", "tocommit"] {
        assert!(seen.contains(name), "{name} is not among {seen:?}");
    }
}

/// Returns the line at the cursor, and the words of the variables.
fn line_and_variables(stop: &StopVm) -> String {
    let groups = stop.picture.layers.iter().flat_map(|layer| &layer.groups);
    let variables = groups.filter(|group| group.role == Role::Variable).map(Group::words);
    let line = stop.announcement().replace('\u{2060}', "");
    format!("{}\n    {}\n", line.trim(), Vec::from_iter(variables).join(" | "))
}

#[test]
fn the_stops_of_maybe_append_with_a_conflict_are_its_lines() {
    let mut store = at_backoff();
    while store.run.step_calls().calls.spelled("findConflict").next().is_none() {
        store.reduce(Time::Step);
    }
    let index = store.run.step_calls().calls.spelled("maybeAppend").next().unwrap();
    open_call(&mut store, index);
    let figure = in_layout(&store, Width::Wide);
    expect![[r#"
        fn maybe_append(prev, ents, committed) { prev = {index 2, term 1} · ents = [3–7] · committed = 7
            ents | prev 2, term 1 | committed 7
        if !self.match_term(prev) && !self.skips_check(prev, rules) { false
            ents | prev 2, term 1 | committed 7
        let lastnewi = prev.index + ents.len() as u64; lastnewi = 7
            ents | prev 2, term 1 | committed 7 | lastnewi 7
        let mut ci = self.find_conflict(ents, events); ci = 3
            ents | prev 2, term 1 | ci 3 | committed 7 | lastnewi 7
        if ci == 0 { 3 == 0 is false
            ents | prev 2, term 1 | ci 3 | committed 7 | lastnewi 7
        } else if ci <= self.committed { 3 <= 2 is false
            ents | prev 2, term 1 | ci 3 | committed 7 | lastnewi 7
        let offset = prev.index + 1; offset = 3
            ents | prev 2, term 1 | ci 3 | offset 3 | committed 7 | lastnewi 7
        self.append(&ents[(ci - offset) as usize..], events); → 7
            ents | prev 2, term 1 | ci 3 | offset 3 | committed 7 | lastnewi 7
        self.commit_to(min(committed, lastnewi))?; committed 2 → 7
            ents | prev 2, term 1 | ci 3 | offset 3 | committed 7 | lastnewi 7
        Ok(Some(lastnewi)) → 7
            ents | prev 2, term 1 | ci 3 | offset 3 | committed 7 | lastnewi 7
    "#]].assert_eq(&String::from_iter(figure.stops.iter().map(line_and_variables)));

    let [first, .., last] = &figure.stops[..] else { panic!("the call has several stops") };
    let with_values = |stop: &StopVm| {
        stop.code.as_ref().unwrap().lines.iter().filter(|line| !line.values.is_empty()).count()
    };
    assert_eq!(with_values(first), 1, "only the arguments have values");
    assert!(with_values(last) > 5);
    assert_eq!(
        last.code.as_ref().unwrap().origin,
        "Rust port, on n3 · called by Step › stepFollower › handleAppendEntries"
    );
    assert!(figure.link.as_ref().unwrap().contains("&call=maybeAppend#"), "{:?}", figure.link);
}

#[test]
fn the_picture_of_a_truncation_follows_its_lines() {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(
        "cluster nodes=3 seed=1 clock=off async-writes=true\ncampaign 1\nstabilize\nstall-disk 1 on\n\
         propose 1 a=1\nstabilize\nisolate 1\npropose 1 b=2\ncampaign 2\nstabilize\nheal\ntick 2\nstabilize",
    );
    store.reduce(Time::End);
    while store.run.step_calls().calls.spelled("truncateAndAppend").next().is_none() {
        store.reduce(Time::Seek(store.position() - 1));
    }
    let step = store.run.step_calls();
    let index = step.calls.spelled("truncateAndAppend").next().unwrap();
    open_call(&mut store, index);
    assert!(check_call(&store, &step.calls[index], "a truncation").contains("removed"));
    let entries = |stop: &StopVm| {
        let groups = stop.picture.layers.iter().flat_map(|layer| &layer.groups);
        let shown = groups.filter(|it| it.role == Role::Slice || it.classes().contains("unstable"));
        let words = Vec::from_iter(shown.map(|it| format!("{:?} {}", it.role, it.words())));
        format!("{}\n    {}\n", stop.announcement().trim(), words.join(" | "))
    };
    let figure = in_layout(&store, Width::Wide);
    expect![[r#"
        fn truncate_and_append(&mut self, ents: &[Entry], events: &mut EventLog) { ents = [3]
            Cell 1 a=1 | Cell 1 b=2 | Slice 2 no-op
        let from_index = ents[0].index; from_index = 3
            Cell 1 a=1 | Cell 1 b=2 | Slice 2 no-op
        if from_index == self.end() { 3 == 4 is false
            Cell 1 a=1 | Cell 1 b=2 | Slice 2 no-op
        } else if from_index <= self.offset { 3 <= 2 is false
            Cell 1 a=1 | Cell 1 b=2 | Slice 2 no-op
        let removed = self.split_off(from_index); removed = [3]
            Cell 1 a=1 | Slice 2 no-op | Slice 1 b=2
        self.offset_in_progress = min(self.offset_in_progress, from_index); 4 → 3
            Cell 1 a=1 | Slice 2 no-op | Slice 1 b=2
        extend_cloned(&mut self.entries, ents);
            Cell 1 a=1 | Cell 2 no-op | Slice 2 no-op | Slice 1 b=2
    "#]]
    .assert_eq(&String::from_iter(figure.stops.iter().map(entries)));
}
