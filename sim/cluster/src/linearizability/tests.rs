//! Checks textbook histories, and compares the search with a brute-force one that tries every
//! order.
use std::assert_matches;

use super::linearization::apply_write;
use super::*;
use crate::input::ReadMode;
use crate::prng::Prng;
use proptest::prelude::*;

fn put(value: &str) -> Request {
    Request::Put {
        key: "x".into(),
        value: value.into(),
    }
}

fn get() -> Request {
    Request::Get {
        key: "x".into(),
        mode: ReadMode::Index,
    }
}

fn cas(expected: Option<&str>, value: &str) -> Request {
    Request::Cas {
        key: "x".into(),
        expected: expected.map(Arc::from),
        value: value.into(),
    }
}

fn read_reply(value: &str) -> Reply {
    Reply::Value(Some(value.into()))
}

#[derive(Clone, Debug)]
enum HistoryEvent {
    Call(u64, Request),
    Return(u64, Reply),
    Unknown(u64),
    Fail(u64),
    Set(Value),
}
use HistoryEvent::{Call, Fail, Return, Set, Unknown};
use test_support::sweep;

/// Returns the position of the first event that makes the history non-linearizable.
fn first_violation(history: &[HistoryEvent]) -> Option<usize> {
    let mut search = Search::new(None);
    history.iter().position(|event| {
        let verdict = match event {
            Call(id, request) => {
                search.record_call(*id, request, &None);
                Verdict::Linearizable
            }
            Return(id, reply) => search.check_reply(*id, reply, &None),
            Fail(id) => search.check_failure(*id, &None),
            Unknown(id) => {
                search.record_unknown(*id);
                Verdict::Linearizable
            }
            Set(value) => {
                search.record_write(value);
                Verdict::Linearizable
            }
        };
        assert_ne!(verdict, Verdict::Unchecked);
        matches!(verdict, Verdict::NotLinearizable { .. })
    })
}

#[test]
fn a_read_after_an_acknowledged_write_must_return_it() {
    let old = [
        Call(1, put("1")),
        Return(1, Reply::Put),
        Call(2, get()),
        Return(2, Reply::Value(None)),
    ];
    assert_eq!(first_violation(&old), Some(3));
}

#[test]
fn a_read_concurrent_with_a_write_may_return_either_value() {
    for seen in [Reply::Value(None), read_reply("1")] {
        let history = [
            Call(1, put("1")),
            Call(2, get()),
            Return(2, seen),
            Return(1, Reply::Put),
        ];
        assert_eq!(first_violation(&history), None);
    }
}

#[test]
fn after_a_read_of_a_new_value_no_later_read_returns_the_old_one() {
    let history = [
        Call(1, put("1")),
        Call(2, get()),
        Return(2, read_reply("1")),
        Call(3, get()),
        Return(3, Reply::Value(None)),
    ];
    assert_eq!(first_violation(&history), Some(4));
}

#[test]
fn two_swaps_from_one_value_cannot_both_succeed() {
    let swapped = |swapped| Reply::Swapped { swapped };
    let history = |second| {
        [
            Call(1, cas(None, "1")),
            Call(2, cas(None, "2")),
            Return(1, swapped(true)),
            Return(2, swapped(second)),
        ]
    };
    assert_eq!(first_violation(&history(false)), None);
    assert_eq!(first_violation(&history(true)), Some(3));
}

#[test]
fn a_write_with_an_unknown_outcome_may_take_effect_late_but_only_once() {
    let mut history = vec![
        Call(1, put("1")),
        Unknown(1),
        Call(2, put("2")),
        Return(2, Reply::Put),
        Call(3, get()),
        Return(3, read_reply("2")),
        Call(4, get()),
        Return(4, read_reply("1")),
    ];
    assert_eq!(first_violation(&history), None);
    history.extend([
        Call(5, put("3")),
        Return(5, Reply::Put),
        Call(6, get()),
        Return(6, read_reply("1")),
    ]);
    assert_eq!(
        first_violation(&history),
        Some(11),
        "the write can take effect only once"
    );
}

#[test]
fn a_write_that_was_reported_as_failed_must_not_be_read() {
    let history = [
        Call(1, put("1")),
        Call(2, get()),
        Return(2, read_reply("1")),
        Fail(1),
    ];
    assert_eq!(first_violation(&history), Some(3));
    assert_eq!(first_violation(&[Call(1, put("1")), Fail(1)]), None);
}

#[test]
fn a_plain_proposal_sets_the_value_immediately() {
    let history = |seen| {
        [
            Call(1, get()),
            Set(Some("9".into())),
            Call(2, get()),
            Return(1, Reply::Value(None)),
            Return(2, seen),
        ]
    };
    assert_eq!(first_violation(&history(read_reply("9"))), None);
    assert_eq!(first_violation(&history(Reply::Value(None))), Some(4));
}

#[test]
fn a_violation_is_reported_once_with_the_possible_values() {
    let mut search = Search::new(None);
    search.record_call(1, &get(), &None);
    let verdict = search.check_reply(1, &read_reply("1"), &Some("1".into()));
    let possible = vec![None];
    assert_eq!(verdict, Verdict::NotLinearizable { possible });
    search.record_call(2, &get(), &None);
    assert_eq!(
        search.check_reply(2, &read_reply("1"), &None),
        Verdict::Linearizable
    );
}

#[test]
fn too_many_open_reads_suspend_checking() {
    let verdict_with = |reads: usize| {
        let mut search = Search::new(None);
        (0..reads as u64).for_each(|id| search.record_call(id, &get(), &None));
        search.check_reply(0, &Reply::Value(None), &None)
    };
    assert_eq!(verdict_with(MAX_OPEN_READS), Verdict::Linearizable);
    assert_eq!(verdict_with(MAX_OPEN_READS + 1), Verdict::Unchecked);
}

#[test]
fn too_many_open_writes_suspend_checking_until_none_is_open() {
    let mut search = Search::new(None);
    for id in 0..20 {
        search.record_call(id, &put(&id.to_string()), &None);
    }
    search.record_call(20, &get(), &None);
    assert_eq!(
        search.check_reply(20, &read_reply("nobody"), &None),
        Verdict::Unchecked
    );
    for id in 0..20 {
        let verdict = search.check_reply(id, &Reply::Put, &None);
        assert_eq!(verdict, Verdict::Unchecked);
    }
    let newest = Some(Arc::from("7"));
    search.record_call(21, &get(), &newest);
    let verdict = search.check_reply(21, &read_reply("8"), &newest);
    assert_matches!(verdict, Verdict::NotLinearizable { .. });
}

#[test]
fn many_writes_with_unknown_outcomes_are_still_checked() {
    let mut search = Search::new(None);
    for id in 0..100 {
        search.record_call(id, &put(&id.to_string()), &None);
        search.record_unknown(id);
    }
    for id in 100..120 {
        search.record_call(id, &get(), &None);
        let seen = read_reply(&(id - 100).to_string());
        assert_eq!(search.check_reply(id, &seen, &None), Verdict::Linearizable);
    }
    search.record_call(120, &get(), &None);
    let verdict = search.check_reply(120, &read_reply("3"), &None);
    assert!(
        matches!(verdict, Verdict::NotLinearizable { .. }),
        "the write of 3 has already taken effect"
    );
}

/// A request in a random history.
struct Operation {
    request: Request,
    /// The position of the call in the history.
    called: usize,
    /// The position and the content of the reply, or `None` if the outcome is unknown.
    answered: Option<(usize, Reply)>,
}

/// Returns whether some order of the requests that are not in `taken` produces all their replies,
/// starting from `value`.
fn is_linearizable(operations: &[Operation], taken: &mut Vec<usize>, value: &Value) -> bool {
    let is_remaining = |at: &usize| !taken.contains(at);
    let remaining: Vec<usize> = (0..operations.len()).filter(is_remaining).collect();
    let return_position = |at: usize| {
        operations[at]
            .answered
            .as_ref()
            .map_or(usize::MAX, |(end, _)| *end)
    };
    let first_end = remaining
        .iter()
        .map(|at| return_position(*at))
        .min()
        .unwrap_or(usize::MAX);
    if first_end == usize::MAX {
        return true;
    }
    let mut may_be_next = remaining
        .into_iter()
        .filter(|at| operations[*at].called < first_end);
    may_be_next.any(|at| {
        let (after, reply) = apply_write(value, &operations[at].request)
            .unwrap_or_else(|| (value.clone(), Reply::Value(value.clone())));
        let answered = &operations[at].answered;
        if answered
            .as_ref()
            .is_some_and(|(_, actual)| *actual != reply)
        {
            return false;
        }
        taken.push(at);
        let found = is_linearizable(operations, taken, &after);
        taken.pop();
        found
    })
}

/// Returns a history of 7 requests. Most replies come from a correct copy of the data, but some
/// reads return a random value.
fn random_history(seed: u64) -> (Vec<HistoryEvent>, Vec<Operation>) {
    let mut rng = Prng::new(seed);
    let (mut history, mut operations, mut open) = (Vec::new(), Vec::<Operation>::new(), Vec::new());
    let mut copy: Value = None;
    while operations.len() < 7 || !open.is_empty() {
        let value = |rng: &mut Prng| Arc::<str>::from(rng.below(2).to_string());
        if operations.len() < 7 && open.len() < 5 && rng.below(2) == 0 {
            let request = match rng.below(4) {
                0 => put(&value(&mut rng)),
                1 => Request::Delete { key: "x".into() },
                2 => cas(Some(&*value(&mut rng)), &value(&mut rng)),
                _ => get(),
            };
            open.push(operations.len());
            history.push(Call(operations.len() as u64, request.clone()));
            operations.push(Operation {
                request,
                called: history.len(),
                answered: None,
            });
        } else if !open.is_empty() {
            let at = open.swap_remove(rng.below(open.len() as u64) as usize);
            if rng.below(5) == 0 {
                history.push(Unknown(at as u64));
                continue;
            }
            let (after, mut reply) = apply_write(&copy, &operations[at].request)
                .unwrap_or_else(|| (copy.clone(), Reply::Value(copy.clone())));
            copy = after;
            if let (Reply::Value(read), 0) = (&mut reply, rng.below(3)) {
                *read = Some(value(&mut rng));
            }
            history.push(Return(at as u64, reply.clone()));
            operations[at].answered = Some((history.len(), reply));
        }
    }
    (history, operations)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(2_000)))]

    #[test]
    fn the_search_agrees_with_one_that_tries_every_order(seed: u64) {
        let (history, operations) = random_history(seed);
        let all = is_linearizable(&operations, &mut Vec::new(), &None);
        prop_assert_eq!(first_violation(&history).is_none(), all, "{:?}", history);
    }
}
