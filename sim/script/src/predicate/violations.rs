//! Finds the invariants whose violation a condition asks for.
use super::{Datum, Expr, Expression, Predicate};
use std::cmp::Ordering;

impl Predicate {
    /// Returns whether the condition contains `violated(invariant)` without negating it.
    pub(crate) fn names_violation(&self, invariant: &str) -> bool {
        self.0.names_violation(invariant, false)
    }
}

impl Expression {
    /// Returns whether the expression contains `violated(invariant)`, even negated.
    pub(crate) fn mentions_violation(&self, invariant: &str) -> bool {
        let names = |is_negated| self.expr.names_violation(invariant, is_negated);
        names(false) || names(true)
    }
}

impl Expr {
    fn names_violation(&self, invariant: &str, is_negated: bool) -> bool {
        let negates = match self {
            Self::Call(call) if call.function.name == "violated" => {
                return !is_negated && call.word(0).is_some_and(|name| **name == *invariant);
            }
            Self::Not(_) => true,
            // `== false` and `!= true` negate the other side.
            Self::Compare(left, op, right) => {
                let with_false = [&**left, &**right].contains(&&Self::Literal(Datum::Truth(false)));
                with_false == op.orderings.contains(&Ordering::Equal)
            }
            _ => false,
        };
        let mut operands = self.operands().into_iter();
        operands.any(|operand| operand.names_violation(invariant, is_negated != negates))
    }
}
