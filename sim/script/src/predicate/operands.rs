//! What a condition refers to, so that the diagram can show it.
use super::functions::Param;
use super::{Datum, Expr, Predicate};
use raft_core::Index;
use std::sync::Arc;

/// The literals and the functions of a condition, in order and with duplicates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operands {
    /// The numbers that a function takes as a log index.
    pub indexes: Vec<Index>,
    /// The strings, such as commands.
    pub texts: Vec<Arc<str>>,
    /// The names of the functions.
    pub functions: Vec<&'static str>,
}

impl Predicate {
    /// Returns what the condition refers to, apart from its [`nodes`](Self::nodes).
    pub fn operands(&self) -> Operands {
        let mut operands = Operands::default();
        operands.add(&self.0);
        operands
    }
}

impl Operands {
    fn add(&mut self, expr: &Expr) {
        match expr {
            Expr::Literal(Datum::Text(text)) => self.texts.push(text.clone()),
            Expr::Call(call) => {
                self.functions.push(call.function.name);
                for (at, param) in call.function.params.iter().enumerate() {
                    if let (Param::Index, Some(Expr::Literal(Datum::Number(index)))) =
                        (param, call.expr(at))
                    {
                        self.indexes.push(*index);
                    }
                }
            }
            _ => {}
        }
        expr.operands().into_iter().for_each(|operand| self.add(operand));
    }
}
