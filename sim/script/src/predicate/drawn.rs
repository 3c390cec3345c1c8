//! The values of an expression that the log diagram draws, so that a card can mark them.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
use super::evaluate::Evaluator;
use super::{Call, Expr, Expression};
use cluster::input::RequestId;
use raft_core::{Index, NodeId};
use timeline::lab::Lab;

/// Something that the diagram draws in a node's lane. A `Progress` is in its follower's lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrawnValue {
    Role,
    Term,
    Vote,
    Unstable,
    Committed,
    Applied,
    Entry(Index),
    StateMachine,
    State,
    Match,
    Next,
    Inflights,
    Response(RequestId),
}

impl Expression {
    /// Returns the values that the expression reads and the diagram draws, each with its node.
    pub fn values_to_highlight(&self, lab: &Lab) -> Vec<(NodeId, DrawnValue)> {
        Evaluator::new(lab, &[]).values_to_highlight(&self.expr)
    }

    /// Returns whether the expression calls no function, so that its value is the same in any run.
    pub(crate) fn is_constant(&self) -> bool {
        is_constant(&self.expr)
    }
}

fn is_constant(expr: &Expr) -> bool {
    !matches!(expr, Expr::Call(_)) && expr.operands().into_iter().all(is_constant)
}

impl Evaluator<'_> {
    fn values_to_highlight(&self, expr: &Expr) -> Vec<(NodeId, DrawnValue)> {
        match expr {
            Expr::Call(call) => Vec::from_iter(self.drawn_value(call)),
            _ => expr.operands().into_iter().flat_map(|it| self.values_to_highlight(it)).collect(),
        }
    }

    fn drawn_value(&self, call: &Call) -> Option<(NodeId, DrawnValue)> {
        let number = |at| self.argument(call, at)?.as_number();
        let value = match call.function.name {
            "role" | "up" | "is-learner" => DrawnValue::Role,
            "term" => DrawnValue::Term,
            "vote" | "stored-vote" => DrawnValue::Vote,
            "unstable" => DrawnValue::Unstable,
            "committed" => DrawnValue::Committed,
            "applied" => DrawnValue::Applied,
            "kv" => DrawnValue::StateMachine,
            "first" | "last" | "written" | "stored" => {
                DrawnValue::Entry(self.call(call)?.as_number()?)
            }
            "entry" | "term-at" | "durability" => DrawnValue::Entry(number(1)?),
            "progress" => return self.drawn_progress(call),
            "pending" | "completed" | "failed" | "unknown" | "stale" | "value" | "swapped" => {
                let request = self.lab.cluster()?.request(RequestId(number(0)?))?;
                return Some((request.node, DrawnValue::Response(request.id)));
            }
            _ => return None,
        };
        Some((self.node(call, 0)?.id, value))
    }

    fn drawn_progress(&self, call: &Call) -> Option<(NodeId, DrawnValue)> {
        let value = match call.field?.name {
            "state" | "paused" => DrawnValue::State,
            "match" => DrawnValue::Match,
            "next" => DrawnValue::Next,
            "inflight" | "full" => DrawnValue::Inflights,
            _ => return None,
        };
        let (leader, follower) = (self.node_id(call, 0)?, self.node_id(call, 1)?);
        // A leader's own `Progress` has no strip.
        (leader != follower && self.call(call).is_some()).then_some((follower, value))
    }
}
