//! Selects every call of random runs, and compares the drawn logs with that call's own arguments,
//! result and assignments.

use crate::action::{Code, Command, StartAction, Time, View};
use crate::store::Store;
use crate::store::fixture::random_input;
use crate::store::run::selection::SourcePicture;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::view_model::inspect::inside::in_place_of_logs;
use crate::view_model::inspect::source::picture::switch;
use crate::view_model::log_diagram::log_diagram;
use causes::calls::{AtCall, Calls, Change, SourceTarget, call_name};
use cluster::prng::Prng;
use cluster::view::NodeView;
use diagram::fixture::overlaps;
use diagram::{DiagramVm, Drawing, Role};
use expect_test::expect;
use raft_core::calls::{Call, Value};
use raft_core::{EntryId, Index, Message, StateType};
use std::collections::BTreeSet;
use test_support::sweep;

/// The picture's pane on a laptop.
const PANE: Size = Size::new(519.0, 470.0);
/// A pane in which hardly any entry is folded.
const WIDE_PANE: Size = Size::new(2_400.0, 1_400.0);

fn laptop() -> Store {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(View::Resized(MeasuredPane::Page, Size::new(1366.0, 768.0)));
    store
}

fn select(store: &mut Store, index: usize) {
    store.reduce(Code::Open { position: store.position(), subject: SourceTarget::Call(index) });
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// One lane, as a reader sees it.
struct Lane<'a>(&'a Drawing);

impl Lane<'_> {
    /// Returns the term in the cell at an index, or `Some(None)` if the log ends before it. Returns
    /// `None` if a fold or a snapshot can hide it.
    fn term(&self, index: Index) -> Option<Option<u64>> {
        if let Some(cell) = self.0.all(Role::Cell).find(|it| it.id == index) {
            return Some(numbers(&cell.words()).first().copied());
        }
        let last = self.0.all(Role::Cell).map(|it| it.id).max()?;
        (index > last).then_some(None)
    }

    fn last(&self) -> Option<EntryId> {
        let index = self.0.all(Role::Cell).map(|it| it.id).max()?;
        Some(EntryId { index, term: self.term(index)?? })
    }

    fn has(&self, id: EntryId) -> Option<bool> {
        Some(self.term(id.index)? == Some(id.term))
    }

    /// Returns the number after a name, and whether it is outlined.
    fn value(&self, name: &str) -> Option<(u64, bool)> {
        let mut groups =
            [Role::Value, Role::Progress, Role::Head].into_iter().flat_map(|it| self.0.all(it));
        let group = groups.find(|it| it.words().starts_with(&format!("{name} ")))?;
        Some((*numbers(&group.words()).first()?, group.has_class("is-inspected")))
    }

    fn changes(&self) -> String {
        let lit = self.0.all(Role::Caption).filter(|it| it.has_class("lit"));
        lit.map(|it| it.words()).collect()
    }
}

fn stepped_message(calls: &Calls, index: usize) -> Option<&Message> {
    calls[..=index].iter().rev().find_map(|call| match call.arguments().next() {
        Some(Value::Message(message)) if call_name(call) == "Step" => Some(&**message),
        _ => None,
    })
}

/// Returns whether the picture agrees with a call, or `None` if that cannot be seen in it.
fn agrees(vm: &DiagramVm, calls: &Calls, index: usize) -> Option<bool> {
    let (call, message) = (&calls[index], stepped_message(calls, index));
    let lane = Lane(vm.lane(call.node));
    let arguments = Vec::from_iter(call.arguments());
    Some(match (call_name(call), &arguments[..], call.result()) {
        ("matchTerm", [Value::EntryId(id)], Some(Value::Bool(result))) => lane.has(*id)? == *result,
        ("findConflict", _, Some(result)) => {
            let mut first_missing = 0;
            for entry in message?.entries.iter().rev() {
                first_missing = if lane.has(entry.id())? { first_missing } else { entry.index };
            }
            result.number() == Some(first_missing)
        }
        ("lastIndex", _, Some(result)) => result.number() == Some(lane.last()?.index),
        ("term", [index], Some(result)) => lane.term(index.number()?)? == result.number(),
        ("isUpToDate", [Value::EntryId(their)], Some(Value::Bool(result))) => {
            let own = lane.last()?;
            *result == ((their.term, their.index) >= (own.term, own.index))
        }
        ("truncateAndAppend", [Value::Entries(range)], _) => {
            let (first, last, old_last) = (*range.start(), *range.end(), lane.last()?.index);
            let mut named = if first <= old_last { vec![first, old_last] } else { vec![] };
            named.dedup();
            named.extend([first].into_iter().chain((last > first).then_some(last)));
            numbers(&lane.changes()) == named
                && lane.changes().contains("discards") == (first <= old_last)
        }
        ("commitTo", [index], _) => {
            let ((old, is_marked), new) = (lane.value("committed")?, index.number()?);
            let expected =
                if new > old { format!("committed {old} → {new}") } else { String::new() };
            is_marked == (new > old) && lane.changes() == expected
        }
        ("MaybeUpdate", [index], Some(Value::Bool(result))) => {
            let follower =
                vm.lanes.iter().find(|it| Some(it.head.node) == message.map(|it| it.from))?;
            let (matched, is_marked) = Lane(&follower.drawing).value("Match")?;
            *result == (index.number()? > matched) && is_marked == *result
        }
        ("maybeSendAppend", [Value::Node(to), ..], _) => {
            let sent = calls.inside(index).find_map(|at| match calls[at].arguments().next() {
                Some(Value::Message(it)) if it.snapshot.is_none() => Some(it.index),
                _ => None,
            })?;
            let follower = vm.lanes.iter().find(|it| it.head.node == *to)?;
            Lane(&follower.drawing).value("Next")?.0 == sent + 1
        }
        _ => return finds_what_it_overwrites(&lane, call),
    })
}

/// A call's first assignment to a drawn value starts from what is drawn, and the change is marked.
fn finds_what_it_overwrites(lane: &Lane, call: &Call) -> Option<bool> {
    let change = Change::among(&call.notes).next()?;
    let name = match call.target(change.after)? {
        "self.term" => "term",
        "self.committed" => "committed",
        "self.applied" => "applied",
        _ => return None,
    };
    Some(lane.value(name)? == (change.before.value.number()?, true))
}

/// After the last call, nothing that is drawn may be left to change.
fn assert_ends_like_the_step(store: &Store) {
    let step = store.run.step_calls();
    let Some(last) = (0..step.calls.len()).rfind(|at| step.calls[*at].depth == 0) else { return };
    let labs = [step.before.as_ref().unwrap(), store.lab()];
    let left = AtCall::new(&step.calls, last, labs).unwrap().left;
    let Some(real) = store.run.node(left.view.id).filter(|it| it.up) else { return };
    let drawn = |it: &NodeView| {
        let rows =
            it.progress.iter().filter(|row| it.role == StateType::Leader && row.follower != it.id);
        let rows =
            rows.map(|it| (it.state, it.matched, it.next, it.paused, it.inflights.slots.clone()));
        let log =
            (it.log.first, it.log.last, it.log.unstable_offset, it.log.committed, it.log.applied);
        (it.role, it.term, it.vote, log, Vec::from_iter(rows))
    };
    let at = format!("step {} of\n{}", store.position(), script::write(&store.run.timeline));
    assert_eq!(drawn(&left.view), drawn(&real), "{at}");
    assert_eq!(
        left.entries(1..=real.log.last),
        store.lab().entries(real.id, 1..=real.log.last),
        "{at}"
    );
    assert_eq!(left.storage, store.lab().storage(real.id), "{at}");
}

/// Returns the functions whose calls were compared.
fn check_run(seed: u64) -> BTreeSet<&'static str> {
    let (mut store, rng, mut seen) = (laptop(), &mut Prng::stream(seed, 0), BTreeSet::new());
    let settings = format!(
        "seed={seed} {} bootstrap={} snapshots={}/1",
        ["", "async-writes=true", "host=etcdserver"][seed as usize % 3],
        seed % 5 == 2,
        [4, 12][seed as usize / 2 % 2]
    );
    store.open_script_text(&format!("cluster nodes=3 {settings}\ncampaign 1"));
    store.reduce(Time::End);
    for _ in 0..1_500 {
        let input = random_input(rng, store.run.leader());
        if store.run.timeline.push(input).is_err() {
            continue;
        }
        assert_ends_like_the_step(&store);
        let step = store.run.step_calls();
        let is_rare = |it: &Call| {
            ["findConflict", "restore", "newRaft", "MaybeDecrTo"].contains(&call_name(it))
        };
        if rng.below(20) > 0 && !step.calls.iter().any(is_rare) {
            continue;
        }
        for (index, call) in step.calls.iter().enumerate() {
            select(&mut store, index);
            let at = format!("{} at {} with {settings}", call_name(call), store.position());
            let vm = log_diagram(&store, WIDE_PANE);
            if let Some(is_true) = agrees(&vm, &step.calls, index) {
                assert!(
                    is_true,
                    "{at}: {:?} {:?}",
                    call.notes,
                    vm.lane(call.node).words(Role::Cell)
                );
                seen.insert(call_name(call));
            }
            let small = log_diagram(&store, PANE);
            assert_eq!(overlaps::faults(&small), [""; 0], "{at}");
            let [whole, shown] = [&vm, &small].map(|it| Lane(it.lane(call.node)).changes());
            assert_eq!(whole.split(" · ").next(), shown.split(" · ").next(), "{at}");
        }
    }
    seen
}

#[test]
fn the_logs_are_those_that_the_selected_call_finds() {
    let seen = BTreeSet::from_iter(sweep::map(sweep::seeds(12), check_run).into_iter().flatten());
    if sweep::has_known_coverage() {
        let compared = "matchTerm findConflict lastIndex term isUpToDate truncateAndAppend commitTo \
            MaybeUpdate maybeSendAppend reset raftLog.restore raftLog.appliedTo";
        assert_eq!(Vec::from_iter(compared.split(' ').filter(|it| !seen.contains(it))), [""; 0]);
    }
}

/// Returns the start page's repair, at the step in which n3 replaces its entries.
fn at_conflict() -> Store {
    let mut store = laptop();
    store.reduce(Command::Start(StartAction::Reconnect));
    store.watch_playback();
    while store.run.step_calls().calls.spelled("truncateAndAppend").next().is_none() {
        store.reduce(Time::Seek(store.position() - 1));
    }
    store
}

#[test]
fn each_call_of_a_repair_has_its_own_picture() {
    let mut store = at_conflict();
    let step = store.run.step_calls();
    let pictures = ["matchTerm", "findConflict", "truncateAndAppend", "commitTo"].map(|name| {
        select(&mut store, step.calls.spelled(name).next().unwrap());
        let vm = log_diagram(&store, PANE);
        let lane = Lane(vm.lane(3));
        let terms = Vec::from_iter((1..=7).filter_map(|index| lane.term(index)?));
        format!("{name}: {terms:?} {}\n", lane.changes())
    });
    expect![[r#"
        matchTerm: [1, 1, 2, 2] 
        findConflict: [1, 1, 2, 2] 
        truncateAndAppend: [1, 1, 2, 2] discards 3–4 · appends 3–7
        commitTo: [1, 1, 3, 3, 3, 4, 4] committed 2 → 7
    "#]]
    .assert_eq(&pictures.concat());
}

#[test]
fn a_chosen_picture_stays_until_the_source_is_closed() {
    let mut store = at_conflict();
    let is_inside =
        |store: &Store| in_place_of_logs(store.scene(), store.screen(), &store.playback).is_some();
    select(&mut store, 0);
    assert!(is_inside(&store), "the application's call gets the inside");
    store.reduce(switch(store.scene(), store.screen(), &store.playback)[0].action.clone());
    select(&mut store, 1);
    assert!(!is_inside(&store));
    store.reduce(Code::ShowPicture(SourcePicture::Inside));
    store.inspector().select_named_call("matchTerm", 0);
    assert!(is_inside(&store));
    store.reduce(Code::Close);
    let index = store.run.step_calls().calls.spelled("matchTerm").next().unwrap();
    select(&mut store, index);
    assert!(!is_inside(&store));
}
