//! The generator: plays random scenarios until every wanted misconception has a question.
//!
//! Links store only a seed, so **the output of this file must not change**. A different generator
//! needs a new [`VERSION`](super::VERSION).
use super::{Item, scenario, variety};
use crate::decisions::Trigger;
use crate::{Depth, Kinds, Misconception, Question};
use cluster::input::{Input, MessageInput, NodeInput};
use puzzle::exercise::Random;
use script::OpenOptions;

/// Returns the items of a set. The loop ends because each scenario is drawn for the first missing
/// misconception, and reveals it with a fixed probability.
pub(super) fn items(version: u32, seed: u64, kinds: Kinds, view: Depth) -> Vec<Item> {
    let mut random = Random(seed);
    let mut missing = kinds.misconceptions();
    let is_varied = version > 1;
    if is_varied {
        variety::replace_crashes(&mut random, &mut missing);
    }
    let mut items = Vec::new();
    while let Some(&wanted) = missing.first() {
        let script = scenario::draw(&mut random, wanted, is_varied);
        if let Some((rank, step, question)) = best_question(&script, &missing, view) {
            missing.remove(rank);
            let item = Item { script, step, question };
            // Inserting each item at a random place shuffles the set.
            items.insert(random.below(items.len() + 1), item);
        }
    }
    if is_varied {
        return variety::alternate_kinds(items);
    }
    items
}

/// Finds the first of the `missing` misconceptions that the run can single out, and the first
/// question that does. Returns the misconception's place in `missing`, the step and the question.
fn best_question(
    script: &str,
    missing: &[Misconception],
    view: Depth,
) -> Option<(usize, usize, Question)> {
    let timeline = script::open(script, &OpenOptions::default()).ok()?;
    // One replay is much cheaper than a seek for each decision.
    let mut lab = timeline.origin().clone();
    let (mut best, mut better) = (None, missing);
    for (position, input) in timeline.inputs().iter().enumerate() {
        let before = can_decide(&input).then(|| lab.clone());
        let events = lab.apply(&input);
        let ask = |before| Trigger::find(&input, &events, &lab)?.questions(before, view);
        for question in before.as_ref().and_then(ask).unwrap_or_default() {
            if let Some(rank) = better.iter().position(|it| singles_out(&question, *it)) {
                best = Some((rank, position + 1, question));
                better = &better[..rank];
            }
        }
        if better.is_empty() {
            break;
        }
    }
    best
}

/// Returns whether an input can lead to a question in a scenario whose clock is off.
fn can_decide(input: &Input) -> bool {
    matches!(
        input,
        Input::Message(_, MessageInput::Deliver)
            | Input::Node(_, NodeInput::Propose { .. } | NodeInput::Crash)
    )
}

/// Returns whether `misconception` predicts a wrong answer that no other one predicts.
fn singles_out(question: &Question, misconception: Misconception) -> bool {
    let all = || question.misconceptions.iter().chain(&question.impossible);
    let own = all().find(|(it, _)| *it == misconception);
    own.is_some_and(|(_, own)| all().filter(|(_, answer)| answer == own).count() == 1)
}
