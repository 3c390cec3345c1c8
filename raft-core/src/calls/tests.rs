//! Tests of the `traced` attribute and the recorder, on small functions in this file.

use super::*;
use crate::{DropReason, Entry, Error, Index, Term};
use expect_test::{Expect, expect};

const SOURCE: &str = include_str!("tests.rs");

/// Checks the lines that ran in the first call that `work` makes, each with its notes.
fn check<T>(work: impl FnOnce() -> T, expected: Expect) {
    let (_, calls) = record(work);
    let call = &calls[0];
    let mut listing = String::new();
    for (line, text) in (1..).zip(SOURCE.lines()).filter(|(n, _)| call.ran(*n)) {
        listing += text.trim();
        for note in call.notes.iter().filter(|note| note.line == line) {
            let place = &text[note.column as usize..][..note.len as usize];
            listing += &format!("\n    {:?} {place}: {:?}", note.kind, note.value);
        }
        listing.push('\n');
    }
    expected.assert_eq(&listing);
}

struct Log {
    id: NodeId,
    committed: Index,
}

impl OnNode for Log {
    fn node(&self) -> NodeId {
        self.id
    }
}

impl Log {
    #[traced(etcd = "commitTo")]
    fn commit_to(&mut self, to: Index) -> Option<&mut Index> {
        if to < self.committed {
            // A comment never runs.
            return None;
        } else if is_even(to) {
            self.committed = to;
        } else {
            self.committed += 1;
        }
        Some(&mut self.committed)
    }
}

#[traced]
fn is_even(number: u64) -> bool {
    number & 1 == 0
}

#[traced]
#[allow(clippy::manual_find)] // The loop is the subject of the test.
fn last_at_most(terms: &[Term], limit: Term) -> Option<Term> {
    for &term in terms.iter().rev() {
        if term <= limit {
            return Some(term);
        }
    }
    None
}

#[traced]
fn halvings(mut number: u64) -> usize {
    let mut skipped = Vec::new();
    while number > 1 {
        skipped.push(number.to_string());
        number /= 2;
    }
    skipped.len()
}

#[traced]
fn accept(size: Option<u64>) -> Result<(), Error> {
    let size = size.ok_or(Error::ProposalDropped(DropReason::NoLeader))?;
    match size {
        0 => Ok(()),
        small if small < 10 => Ok(()),
        _ => Err(Error::ProposalDropped(DropReason::QuotaUsedUp)),
    }
}

#[traced]
fn is_large(first_operand_of_the_chain: bool, second_operand_of_the_chain: u64) -> bool {
    first_operand_of_the_chain
        || second_operand_of_the_chain > 100
        || is_even(second_operand_of_the_chain)
}

#[traced(result = out)]
fn push_last(last: Index, out: &mut Vec<Entry>) {
    out.push(Entry {
        index: last,
        ..Entry::default()
    });
}

fn log() -> Log {
    Log {
        id: 3,
        committed: 5,
    }
}

#[test]
fn an_output_parameter_is_the_result_and_not_an_argument() {
    let (_, calls) = record(|| push_last(7, &mut Vec::new()));
    assert_eq!(calls[0].arguments().collect::<Vec<_>>(), [&Value::Index(7)]);
    assert_eq!(calls[0].result(), Some(&Value::Entries(7..=7)));
}

#[test]
fn an_early_return_leaves_the_rest_unmarked() {
    check(
        || log().commit_to(4).copied(),
        expect![[r#"
        fn commit_to(&mut self, to: Index) -> Option<&mut Index> {
            Argument to: Index(4)
            Result commit_to: None
        if to < self.committed {
            Condition if: Bool(true)
        return None;
    "#]],
    );
}

#[test]
fn only_the_branch_that_was_taken_ran() {
    check(
        || log().commit_to(8).copied(),
        expect![[r#"
        fn commit_to(&mut self, to: Index) -> Option<&mut Index> {
            Argument to: Index(8)
            Result commit_to: Index(8)
        if to < self.committed {
            Condition if: Bool(false)
        } else if is_even(to) {
            Condition if: Bool(true)
        self.committed = to;
            Before self.committed: Index(5)
            After self.committed: Index(8)
        Some(&mut self.committed)
    "#]],
    );
    check(
        || log().commit_to(9).copied(),
        expect![[r#"
        fn commit_to(&mut self, to: Index) -> Option<&mut Index> {
            Argument to: Index(9)
            Result commit_to: Index(6)
        if to < self.committed {
            Condition if: Bool(false)
        } else if is_even(to) {
            Condition if: Bool(false)
        } else {
        self.committed += 1;
            Before self.committed: Index(5)
            After self.committed: Index(6)
        Some(&mut self.committed)
    "#]],
    );
}

#[test]
fn a_loop_notes_every_round() {
    check(
        || last_at_most(&[1, 2, 4], 3),
        expect![[r#"
        fn last_at_most(terms: &[Term], limit: Term) -> Option<Term> {
            Argument limit: Term(3)
            Result last_at_most: Term(2)
        for &term in terms.iter().rev() {
            Binding term: Term(4)
            Binding term: Term(2)
        if term <= limit {
            Condition if: Bool(false)
            Condition if: Bool(true)
        return Some(term);
    "#]],
    );
    check(
        || last_at_most(&[], 3),
        expect![[r#"
        fn last_at_most(terms: &[Term], limit: Term) -> Option<Term> {
            Argument limit: Term(3)
            Result last_at_most: None
        for &term in terms.iter().rev() {
        None
    "#]],
    );
    check(
        || halvings(2),
        expect![[r#"
        fn halvings(mut number: u64) -> usize {
            Argument number: Number(2)
            Result halvings: Number(1)
        let mut skipped = Vec::new();
        while number > 1 {
            Condition while: Bool(true)
            Condition while: Bool(false)
        skipped.push(number.to_string());
        number /= 2;
            Before number: Number(2)
            After number: Number(1)
        skipped.len()
    "#]],
    );
}

#[test]
fn the_question_mark_returns_through_the_recorder() {
    check(
        || accept(None),
        expect![[r#"
        fn accept(size: Option<u64>) -> Result<(), Error> {
            Argument size: None
            Result accept: Error("ErrProposalDropped")
        let size = size.ok_or(Error::ProposalDropped(DropReason::NoLeader))?;
    "#]],
    );
}

#[test]
fn a_match_marks_its_arm_and_notes_the_guard() {
    check(
        || accept(Some(3)),
        expect![[r#"
        fn accept(size: Option<u64>) -> Result<(), Error> {
            Argument size: Number(3)
        let size = size.ok_or(Error::ProposalDropped(DropReason::NoLeader))?;
            Binding size: Number(3)
        match size {
        small if small < 10 => Ok(()),
            Condition if: Bool(true)
            Binding small: Number(3)
    "#]],
    );
}

#[test]
fn an_operand_that_was_short_circuited_did_not_run() {
    check(
        || is_large(false, 101),
        expect![[r#"
        fn is_large(first_operand_of_the_chain: bool, second_operand_of_the_chain: u64) -> bool {
            Argument first_operand_of_the_chain: Bool(false)
            Argument second_operand_of_the_chain: Number(101)
            Result is_large: Bool(true)
        first_operand_of_the_chain
        || second_operand_of_the_chain > 100
    "#]],
    );
}

#[test]
fn a_call_has_its_function_depth_and_node() {
    let (_, calls) = record(|| (log().commit_to(8).copied(), is_even(1)));
    let outline = |call: &Call| {
        (
            call.function.etcd,
            call.function.name,
            call.depth,
            call.node,
        )
    };
    let expected = [
        ("commitTo", "commit_to", 0, 3),
        ("", "is_even", 1, 3),
        ("", "is_even", 0, 0),
    ];
    assert_eq!(calls.iter().map(outline).collect::<Vec<_>>(), expected);
    assert!(calls[0].arguments().eq([&Value::Index(8)]));
    assert_eq!(calls[1].result(), Some(&Value::Bool(true)));
    let function = calls[1].function;
    assert_eq!(function.file, file!());
    assert_eq!(function.last_line, function.first_line + 2);
}

#[test]
fn a_long_loop_keeps_its_first_notes_and_its_result() {
    let terms = vec![9; 2 * MAX_NOTES];
    let (_, calls) = record(|| last_at_most(&terms, 1));
    assert_eq!(calls[0].notes.len(), MAX_NOTES + 1);
    assert_eq!(calls[0].result(), Some(&Value::None));
}

#[test]
fn unrecorded_and_nested_recordings_hide_their_calls() {
    let (inner, outer) = record(|| {
        unrecorded(|| halvings(4));
        let (_, inner) = record(|| accept(None));
        is_even(1);
        inner
    });
    let names = |calls: &[Call]| calls.iter().map(|c| c.function.name).collect::<Vec<_>>();
    assert_eq!(names(&inner), ["accept"]);
    assert_eq!(names(&outer), ["is_even"]);
}

#[test]
fn a_panic_ends_the_recording() {
    #[traced]
    fn fail() {
        panic!("the call never returns");
    }
    assert!(std::panic::catch_unwind(|| record(fail)).is_err());
    assert!(!IS_RECORDING.get());
    assert_eq!(record(|| is_even(2)).1[0].depth, 0);
}

/// Stands for the rule switches and the event log, which the attribute knows by name.
struct Switches(bool);

impl Switches {
    fn holds(&self) -> bool {
        self.0
    }
}

#[traced]
fn switched(mut to: u64, rules: &Switches, events: &mut Vec<u64>) -> u64 {
    let before = to;
    if !rules.holds() {
        to += 10;
    }
    if rules.holds() {
        to += 1;
    } else {
        to += 2;
    }
    events.push(before);
    to
}

/// Returns the lines of a call's body that are not folded and satisfy `is_wanted`.
fn unfolded_lines(call: &Call, is_wanted: impl Fn(u32) -> bool) -> String {
    let body = call.function.first_line + 1..call.function.last_line;
    let lines = (1..)
        .zip(SOURCE.lines())
        .filter(|(n, _)| body.contains(n) && !call.is_folded(*n) && is_wanted(*n));
    Vec::from_iter(lines.map(|(_, text)| text.trim())).join(" ")
}

#[test]
fn a_staged_function_shows_every_stage_and_marks_the_one_that_ran() {
    #[derive(Clone, Copy)]
    enum Stage {
        First,
        Second,
        Extra,
    }
    use Stage::{Extra, First, Second};
    #[traced(fold(is_even, Extra))]
    fn staged(mut total: u64, stage: Stage) -> u64 {
        if is_even(total) {
            return 0;
        }
        match stage {
            First => {
                total += 1;
            }
            Second => {
                total += 2;
            }
            Extra => {
                total += 3;
            }
        }
        total
    }
    let call = |total, stage| record(|| staged(total, stage)).1.remove(0);
    let (odd, even) = (call(1, Second), call(2, First));
    let with_extra = "total += 1; total += 2; total += 3; total";
    assert_eq!(unfolded_lines(&call(1, Extra), |_| true), with_extra);
    let all = "total += 1; total += 2; total";
    assert_eq!(unfolded_lines(&odd, |_| true), all);
    assert_eq!(unfolded_lines(&odd, |n| odd.ran(n)), "total += 2; total");
    let early_exit = "if is_even(total) { return 0;";
    assert_eq!(unfolded_lines(&even, |n| even.ran(n)), early_exit);
}

#[test]
fn events_and_switches_are_folded_unless_a_disabled_rule_took_effect() {
    let unfolded = |holds| {
        let (_, calls) = record(|| switched(0, &Switches(holds), &mut Vec::new()));
        unfolded_lines(&calls[0], |_| true)
    };
    assert_eq!(unfolded(true), "to += 1; to");
    assert_eq!(
        unfolded(false),
        "if !rules.holds() { to += 10; } if rules.holds() { to += 1; } else { to += 2; } to"
    );
}

#[test]
fn a_comparison_records_its_operands_and_evaluates_each_once() {
    #[traced]
    fn is_exhausted(counter: &mut dyn Iterator<Item = u64>) -> bool {
        if counter.next().unwrap_or(0) >= 2 {
            return true;
        }
        false
    }
    let mut counter = 5..;
    let (_, calls) = record(|| is_exhausted(&mut counter));
    let comparison = &calls[0].details().comparisons[0];
    assert_eq!(
        comparison.operands.each_ref().map(Value::number),
        [Some(5), Some(2)]
    );
    assert_eq!((comparison.holds, counter.start), (true, 6));
}
