//! Evaluates expressions.
use super::datum::Datum;
use super::functions::Source;
use super::{Call, Expr, Names, Op, Sign};
use cluster::input::RequestId;
use cluster::view::{NodeView, RequestView};
use raft_core::{NodeId, StateType};
use std::cell::{Cell, OnceCell};
use timeline::lab::Lab;

/// Evaluates expressions against one simulator state, caching the views of nodes and requests.
pub(super) struct Evaluator<'a> {
    pub(super) lab: &'a Lab,
    pub(super) names: &'a Names,
    /// The number of calls evaluated, and of messages, entries and requests examined.
    pub(super) examined: Cell<usize>,
    nodes: OnceCell<Vec<NodeView>>,
    full_nodes: OnceCell<Vec<NodeView>>,
    requests: OnceCell<Vec<RequestView>>,
}

impl<'a> Evaluator<'a> {
    pub(super) fn new(lab: &'a Lab, names: &'a Names) -> Self {
        Self {
            lab,
            names,
            examined: Cell::new(0),
            nodes: OnceCell::new(),
            full_nodes: OnceCell::new(),
            requests: OnceCell::new(),
        }
    }

    /// Returns whether the expression is true. An expression without a value is not.
    pub(super) fn holds(&self, expr: &Expr) -> bool {
        self.value(expr) == Some(Datum::Truth(true))
    }

    /// Evaluates an expression, or returns `None` if its value does not exist.
    pub(super) fn value(&self, expr: &Expr) -> Option<Datum> {
        Some(match expr {
            Expr::Or(parts) => Datum::Truth(parts.iter().any(|part| self.holds(part))),
            Expr::And(parts) => Datum::Truth(parts.iter().all(|part| self.holds(part))),
            Expr::Not(inner) => Datum::Truth(!self.holds(inner)),
            Expr::Compare(left, op, right) => {
                let (left, right) = (self.value(left), self.value(right));
                let both = left.zip(right);
                Datum::Truth(both.is_some_and(|(left, right)| compare(&left, *op, &right)))
            }
            Expr::Sum(terms) => self.sum(terms)?,
            Expr::Exists(inner) => Datum::Truth(match self.value(inner) {
                Some(Datum::Node(node)) => node != 0,
                Some(Datum::Nodes(nodes)) => !nodes.is_empty(),
                _ => false,
            }),
            Expr::Literal(datum) => datum.clone(),
            Expr::Call(call) => self.call(call)?,
        })
    }

    /// Adds up signed terms. Returns `None` if a term has no value or the result is out of range.
    fn sum(&self, terms: &[(Sign, Expr)]) -> Option<Datum> {
        let (mut total, mut is_time) = (0_i128, false);
        for (sign, term) in terms {
            let value = self.value(term)?;
            let number = i128::from(value.as_number()?);
            total += match sign {
                Sign::Plus => number,
                Sign::Minus => -number,
            };
            is_time = matches!(value, Datum::Time(_));
        }
        let total = u64::try_from(total).ok()?;
        Some(if is_time { Datum::Time(total) } else { Datum::Number(total) })
    }

    /// Appends the text and value of each outermost function call in `expr` to `found`, skipping
    /// duplicates.
    pub(super) fn add_readings(&self, expr: &Expr, found: &mut Vec<(String, String)>) {
        let Expr::Call(call) = expr else {
            let operands = expr.operands().into_iter();
            return operands.for_each(|operand| self.add_readings(operand, found));
        };
        let text = call.to_string();
        if found.iter().all(|(other, _)| *other != text) {
            let value = self.value(expr);
            let value = value.map_or("nothing".to_string(), |datum| datum.to_string());
            found.push((text, value));
        }
    }

    pub(super) fn count_examined(&self, items: usize) {
        self.examined.update(|count| count.saturating_add(items));
    }

    /// Returns the nodes without their queues and keys, because a condition runs after every step.
    pub(super) fn nodes(&self) -> &[NodeView] {
        self.nodes.get_or_init(|| self.lab.node_summaries())
    }

    /// Works like [`node`](Self::node), but includes the node's queues and keys.
    pub(super) fn full_node(&self, call: &Call, index: usize) -> Option<&NodeView> {
        let id = self.node_id(call, index)?;
        let nodes = self.full_nodes.get_or_init(|| self.lab.nodes());
        for NodeView { kv, host, .. } in nodes {
            let queued: usize = host.threads.iter().map(|thread| thread.queue.len()).sum();
            self.count_examined(kv.len() + host.outbox.len() + host.inbox.len() + queued);
        }
        nodes.iter().find(|node| node.id == id)
    }

    /// Evaluates the argument at `index` of a call.
    pub(super) fn argument(&self, call: &Call, index: usize) -> Option<Datum> {
        self.value(call.expr(index)?)
    }

    /// Returns the view of the node that the argument at `index` evaluates to.
    pub(super) fn node(&self, call: &Call, index: usize) -> Option<&NodeView> {
        let id = self.node_id(call, index)?;
        self.nodes().iter().find(|node| node.id == id)
    }

    /// Returns the node id that the argument at `index` evaluates to.
    pub(super) fn node_id(&self, call: &Call, index: usize) -> Option<NodeId> {
        match self.argument(call, index)? {
            Datum::Node(node) => Some(node),
            _ => None,
        }
    }

    /// Returns all client requests, both finished and pending.
    fn requests(&self) -> &[RequestView] {
        self.requests.get_or_init(|| {
            let mut all = self.lab.finished_requests(usize::MAX);
            all.extend(self.lab.open_requests());
            all
        })
    }

    pub(super) fn count_requests(&self, condition: impl Fn(&RequestView) -> bool) -> Datum {
        self.count_examined(self.requests().len());
        let matching = self.requests().iter().filter(|request| condition(request));
        Datum::Number(matching.count() as u64)
    }

    pub(super) fn call(&self, call: &Call) -> Option<Datum> {
        self.count_examined(1);
        match &call.function.source {
            Source::FullNode(get) => get.value(self.full_node(call, 0)?),
            Source::Node(get) => get.value(self.node(call, 0)?),
            Source::Request(get) => {
                let number = self.argument(call, 0)?.as_number()?;
                get.value(self.lab.cluster()?.request(RequestId(number))?)
            }
            Source::NodeFilter(condition) => {
                let matching = self.nodes().iter().filter(|node| condition(node));
                Some(Datum::Nodes(matching.map(|node| node.id).collect()))
            }
            Source::Lab(read) => read(self, call),
        }
    }
}

/// Returns whether `left op right` is true.
fn compare(left: &Datum, op: Op, right: &Datum) -> bool {
    match left.as_number().zip(right.as_number()) {
        Some((left, right)) => op.orderings.contains(&left.cmp(&right)),
        // The type checker allows only `==` and `!=` for unordered values.
        None => left.equivalent(right) == (op.symbol == "=="),
    }
}

/// Returns the running leader with the highest term.
pub(crate) fn leader(nodes: &[NodeView]) -> Option<&NodeView> {
    let leaders = nodes.iter().filter(|node| is_running_leader(node));
    leaders.max_by_key(|node| node.term)
}

pub(super) fn is_running_leader(node: &NodeView) -> bool {
    node.up && node.role == StateType::Leader
}
