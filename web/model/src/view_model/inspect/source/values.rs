//! The values beside a line of source.

use crate::i18n::{Locale, args, keys};
use crate::view_model::inspect::calls::values::{brief_text, change_text};
use causes::calls::FunctionText;
use raft_core::calls::source::Comparison;
use raft_core::calls::{Call, Note, NoteKind, Value};

/// The maximum number of values that are shown for one place in a loop.
const MAX_ROUNDS: usize = 6;
/// The maximum number of values for an assignment in a loop over the cluster's members.
const MAX_MEMBERS: usize = 9;
/// The maximum number of values for a comparison, or for callees' results or changes. It is lower
/// because these texts are longer.
const MAX_COMPARISON_ROUNDS: usize = 2;

/// A value beside a line, such as `ci = 3`, `2 > 0 is true` or `6 → 3`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ValueVm {
    pub text: String,
    /// The outcome of a condition, which follows the text in bold.
    pub outcome: String,
    pub is_change: bool,
}

impl ValueVm {
    pub(super) fn plain(text: String) -> Self {
        ValueVm { text, ..ValueVm::default() }
    }

    fn change(text: String) -> Self {
        ValueVm { is_change: true, ..Self::plain(text) }
    }

    pub(crate) fn full_text(&self) -> String {
        format!("{}{}", self.text, self.outcome)
    }
}

/// A source line of a recorded call.
pub(super) struct Line<'a> {
    pub call: &'a Call,
    /// The call's notes and comparisons so far.
    pub notes: &'a [Note],
    pub comparisons: &'a [Comparison],
    pub text: FunctionText,
    pub number: u32,
    pub code: &'a str,
    /// The calls that the line made, in order.
    pub callees: &'a [&'a Call],
}

impl Line<'_> {
    /// Returns the values to show beside the line: its comparisons, its recorded variables and
    /// conditions, the function's result, and the changes that its callees made. A callee's result
    /// is shown only if the line has no other value so far, because that value would repeat it.
    pub(super) fn values(&self, locale: Locale) -> Vec<ValueVm> {
        let mut values = self.comparisons(locale);
        let is_only_comparison = !values.is_empty() && self.is_single_condition();
        let is_repeated = |note: &Note| note.kind == NoteKind::Condition && is_only_comparison;
        let line_of = |note: &Note| match note.kind {
            NoteKind::Argument => self.text.first_line,
            _ => note.line,
        };
        let notes = self.notes.iter().filter(|note| {
            note.kind != NoteKind::Result && line_of(note) == self.number && !is_repeated(note)
        });
        let places = group(notes, |note| (note.line, note.column));
        let has_comparisons = !values.is_empty();
        for notes in places {
            if self.has_new_target_in_each_round(&notes) {
                let rounds = notes.chunks(2).map(|round| self.noted_value(round));
                values.extend(rounds.take(MAX_MEMBERS));
                continue;
            }
            let mut value = self.noted_value(&notes);
            // Label the outcome, because a bare `true` would look like part of the comparison
            // before it.
            if has_comparisons && notes[0].kind == NoteKind::Condition {
                let comparison = locale.get(keys::SOURCE_CONDITION);
                value.text = locale.format(keys::SOURCE_IS, args![comparison]) + " ";
            }
            values.push(value);
        }
        let has_result = self.notes.last().is_some_and(|note| note.kind == NoteKind::Result);
        if has_result && self.text.exit_line(self.call) == self.number {
            values.extend(result_text(self.call, locale).map(ValueVm::plain));
        }
        if values.is_empty() {
            let results = self
                .callees
                .iter()
                .filter(|callee| self.calls_directly(callee))
                .filter_map(|callee| result_text(callee, locale));
            values.extend(
                last_rounds(results.collect(), MAX_COMPARISON_ROUNDS)
                    .into_iter()
                    .map(ValueVm::plain),
            );
        }
        let changes = self.callees.iter().filter_map(|callee| change_text(callee));
        values.extend(
            last_rounds(changes.collect(), MAX_COMPARISON_ROUNDS).into_iter().map(ValueVm::change),
        );
        values
    }

    /// Returns whether the notes record an assignment whose target differs in each iteration of a
    /// loop, such as `*pr = …`. The values then belong to different members of the cluster, and
    /// must not be shown as one chain of changes.
    fn has_new_target_in_each_round(&self, notes: &[&Note]) -> bool {
        let target = self.call.target(notes[0]).filter(|_| notes[0].kind == NoteKind::Before);
        let is_indirect = |target: &str| target.contains(['*', '.']) && !target.contains("self");
        notes.len() > 2 && target.is_some_and(is_indirect)
    }

    /// Returns whether the line calls `callee` by name. If the call goes through an untraced
    /// helper, the callee's result is not the line's result.
    fn calls_directly(&self, callee: &Call) -> bool {
        let name = callee.details().site.map(|site| site.name);
        name.is_some_and(|it| self.text.slice(it.line, it.column, it.len) == callee.function.name)
    }

    /// Returns whether the line contains a complete condition that has no `&&`, `||` or `!`.
    fn is_single_condition(&self) -> bool {
        let code = self.code.replace("!=", "");
        code.ends_with(['{', ',']) && !["&&", "||", "!"].iter().any(|it| code.contains(it))
    }

    fn comparisons(&self, locale: Locale) -> Vec<ValueVm> {
        let all = self.comparisons.iter();
        let places = group(all.filter(|it| it.operator.line == self.number), |it| it.operator);
        let value = |comparison: &Comparison| {
            let [left, right] = comparison.operands.each_ref().map(brief_text);
            let place = comparison.operator;
            let operator = self.text.slice(place.line, place.column, place.len);
            let text = locale
                .format(keys::SOURCE_IS, args![comparison = format!("{left} {operator} {right}")]);
            ValueVm { outcome: comparison.holds.to_string(), ..ValueVm::plain(text + " ") }
        };
        let mut values = Vec::new();
        for rounds in places {
            let skipped = rounds.len().saturating_sub(MAX_COMPARISON_ROUNDS);
            values.extend((skipped > 0).then(|| ValueVm::plain("…".to_owned())));
            values.extend(rounds[skipped..].iter().map(|it| value(it)));
        }
        values
    }

    /// Formats the values recorded at one place in the source. In a loop, there are values from
    /// every iteration.
    fn noted_value(&self, notes: &[&Note]) -> ValueVm {
        let is_assignment = matches!(notes[0].kind, NoteKind::Before | NoteKind::After);
        let mut values: Vec<&Value> = notes.iter().map(|note| &note.value).collect();
        if is_assignment {
            values.dedup();
        }
        let texts = last_rounds(values.into_iter().map(brief_text).collect(), MAX_ROUNDS);
        match notes[0].kind {
            _ if is_assignment && texts.len() > 1 => ValueVm::change(texts.join(" → ")),
            _ if is_assignment => ValueVm::plain(format!("= {}", texts[0])),
            NoteKind::Condition => ValueVm { outcome: texts.join(", "), ..ValueVm::default() },
            _ => ValueVm::plain(format!("{} = {}", self.text.place(notes[0]), texts.join(", "))),
        }
    }
}

/// Formats the result of a call. For a lookup in the log, the text also says whether the result
/// came from `Storage` or from `unstable`.
fn result_text(call: &Call, locale: Locale) -> Option<String> {
    let value = brief_text(call.result()?);
    if !call.details().is_lookup() {
        return Some(format!("→ {value}"));
    }
    let mut lines = FunctionText::for_call(call)?.lines();
    let is_stored = lines.any(|(number, line)| call.ran(number) && line.contains("self.storage."));
    let part = if is_stored { "Storage" } else { "unstable" };
    Some(locale.format(keys::SOURCE_ANSWERED_BY, args![value, part]))
}

/// Shortens `texts` to `limit` items, one of which is `…`. The last texts show why a loop ended, so
/// the first text stays only if there is also room for the last.
fn last_rounds(mut texts: Vec<String>, limit: usize) -> Vec<String> {
    if texts.len() > limit {
        let kept_at_start = usize::from(limit > 2);
        texts.drain(kept_at_start..kept_at_start + texts.len() - limit);
        texts[kept_at_start] = "…".to_owned();
    }
    texts
}

/// Groups items by a key, in the order in which the keys first appear.
fn group<'a, T, K: PartialEq>(
    items: impl Iterator<Item = &'a T>,
    key: impl Fn(&T) -> K,
) -> Vec<Vec<&'a T>> {
    let mut groups: Vec<Vec<&T>> = Vec::new();
    for item in items {
        match groups.iter_mut().find(|group| key(group[0]) == key(item)) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_shortened_loop_keeps_its_last_value() {
        let rounds = Vec::from_iter("abcde".chars().map(String::from));
        let shortened = [2, 3, 4, 5].map(|it| super::last_rounds(rounds.clone(), it).concat());
        assert_eq!(shortened, ["…e", "a…e", "a…de", "abcde"]);
    }
}
