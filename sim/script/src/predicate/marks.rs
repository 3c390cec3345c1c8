//! Values at an earlier mark: `term(2) == at(elected,term(2))`.
use super::functions::{AT, Param};
use super::{Argument, Datum, Evaluator, Expr};
use timeline::Timeline;

impl Expr {
    /// Whether it contains `at` or `reached`.
    pub(super) fn refers_to_marks(&self) -> bool {
        matches!(self, Self::Call(call) if call.function.params.contains(&Param::Mark))
            || self.operands().into_iter().any(Self::refers_to_marks)
    }

    /// Replaces every `at` call with its value. A call without a value stays, and evaluates to nothing.
    pub(super) fn resolve_marks(&mut self, timeline: &mut Timeline) {
        let mut resolve = |operand: &mut Self| operand.resolve_marks(timeline);
        match self {
            Self::Or(parts) | Self::And(parts) => parts.iter_mut().for_each(resolve),
            Self::Not(inner) | Self::Exists(inner) => resolve(inner),
            Self::Compare(left, _, right) => {
                resolve(left);
                resolve(right);
            }
            Self::Sum(terms) => terms.iter_mut().for_each(|(_, term)| resolve(term)),
            Self::Literal(_) => {}
            Self::Call(call) => {
                // `at` may be an argument: `term(at(elected,leader))`.
                for arg in &mut call.args {
                    if let Argument::Expr(expr) = arg {
                        resolve(expr);
                    }
                }
                if let [Argument::Word(mark), Argument::Expr(inner)] = &call.args[..]
                    && call.function.name == AT
                    && let Some(position) = timeline.named(mark)
                    && let Some(value) = inner.value_at(timeline, position)
                {
                    *self = Self::Literal(value);
                }
            }
        }
    }

    /// Its value at a position, where it knows the marks up to there.
    pub(super) fn value_at(&self, timeline: &mut Timeline, position: usize) -> Option<Datum> {
        let here = timeline.position();
        timeline.seek(position);
        let names = timeline.names().iter();
        let names: Vec<_> = names.filter(|(_, at)| *at <= position).cloned().collect();
        let value = Evaluator::new(timeline.lab(), &names).value(self);
        timeline.seek(here);
        value
    }
}
