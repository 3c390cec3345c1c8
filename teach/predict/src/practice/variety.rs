//! What version 2 of the generator adds, so that a set repeats itself less. Like the rest of the
//! generator, **its output must not change**.
use super::Item;
use crate::{Kind, Misconception};
use puzzle::exercise::Random;

/// The most questions about crashes in a set that has other kinds too. They all read alike.
const MAX_CRASHES: usize = 2;

/// Replaces the surplus misconceptions about crashes with second questions about other ones.
pub(super) fn replace_crashes(random: &mut Random, wanted: &mut [Misconception]) {
    let is_crash = |it: &Misconception| it.kind() == Kind::Crash;
    let mut others = Vec::from_iter(wanted.iter().copied().filter(|it| !is_crash(it)));
    let mut crashes = Vec::from_iter((0..wanted.len()).filter(|at| is_crash(&wanted[*at])));
    while crashes.len() > MAX_CRASHES && !others.is_empty() {
        let replaced = crashes.remove(random.below(crashes.len()));
        wanted[replaced] = others.remove(random.below(others.len()));
    }
}

/// Reorders the items so that no kind comes twice in a row, unless most items have that kind.
pub(super) fn alternate_kinds(mut items: Vec<Item>) -> Vec<Item> {
    let mut ordered: Vec<Item> = Vec::new();
    while !items.is_empty() {
        let previous = ordered.last().map(|item| item.question.kind);
        let count = |kind| items.iter().filter(|it| it.question.kind == kind).count();
        let allowed = (0..items.len()).filter(|at| Some(items[*at].question.kind) != previous);
        // A kind that has more than half of the remaining items cannot wait.
        let is_urgent = |at: &usize| 2 * count(items[*at].question.kind) > items.len();
        let next = allowed.clone().find(is_urgent).or(allowed.min());
        ordered.push(items.remove(next.unwrap_or(0)));
    }
    ordered
}

/// Returns the ending of a scenario in which `node` crashes with entries at every stage of a write.
pub(super) fn crash(random: &mut Random, node: usize) -> String {
    let mut keys = ["b", "k", "m", "p", "x", "y", "z"].to_vec();
    let mut proposals = |random: &mut Random| {
        let count = 1 + usize::from(random.one_in(4));
        let proposal = |_| {
            let key = keys.remove(random.below(keys.len()));
            format!("propose {node} {key}={}\n", 1 + random.below(9))
        };
        String::from_iter((0..count).map(proposal))
    };
    let [synced, in_ready, in_memory] = [(); 3].map(|()| proposals(random));
    let stage = ["ready-taken", "wal-saved", "wal-synced"][random.below(3)];
    let in_memory = if random.one_in(2) { &in_memory } else { "" };
    format!(
        "{synced}stabilize {node}\n{in_ready}stage {node} to={stage}\n{in_memory}crash {node}\n\
         restart {node}\n"
    )
}
