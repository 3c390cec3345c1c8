//! The types that describe condition functions. The parser, the evaluator and the language
//! reference all use these descriptions.
mod rows;
mod values;

use super::Call;
use super::datum::{Datum, Type};
use super::evaluate::Evaluator;
use crate::table::for_reference;
use crate::words;
use cluster::view::{NodeView, ProgressView, RequestView};
use raft_core::NodeId;
pub(crate) use rows::FUNCTIONS;

/// The type of a function parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Param {
    Node,
    Index,
    Nodes,
    Key,
    Mark,
    /// Any expression.
    Any,
    /// The optional name of an invariant.
    Invariant,
    /// Optional `from=`, `to=` and `type=` filters.
    Messages,
    /// The 1-based number of a client request, in the order of submission.
    Request,
}

/// A function that conditions can call.
#[derive(Debug)]
#[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "no reference"))]
pub(crate) struct Function {
    pub(crate) name: &'static str,
    pub(crate) params: &'static [Param],
    /// The result type. For `progress` and `at`, the field or the argument determines it instead.
    pub(crate) result: Type,
    pub(super) source: Source,
    pub(crate) meaning: &'static str,
    pub(crate) example: &'static str,
}

/// Where the value of a function comes from.
#[derive(Debug)]
pub(super) enum Source {
    /// A property of the node in the first argument.
    Node(Get<NodeView>),
    /// A property of the client request in the first argument.
    Request(Get<RequestView>),
    /// The set of nodes that satisfy this filter.
    Every(fn(&NodeView) -> bool),
    /// A computation on the whole simulator, which returns `None` if the value does not exist.
    Lab(fn(&Evaluator<'_>, &Call) -> Option<Datum>),
}

/// A typed accessor that reads a value from a view.
#[derive(Debug)]
pub(super) enum Get<V: 'static> {
    Truth(fn(&V) -> bool),
    Number(fn(&V) -> u64),
    Id(fn(&V) -> NodeId),
    Ids(fn(&V) -> &[NodeId]),
    Word(Type, fn(&V) -> &'static str),
    /// An accessor of any type, which returns `None` if the value does not exist.
    Any(Type, fn(&V) -> Option<Datum>),
}

impl<V> Get<V> {
    const fn kind(&self) -> Type {
        match self {
            Self::Truth(_) => Type::Truth,
            Self::Number(_) => Type::Number,
            Self::Id(_) => Type::Node,
            Self::Ids(_) => Type::Nodes,
            Self::Word(kind, _) | Self::Any(kind, _) => *kind,
        }
    }

    pub(super) fn value(&self, view: &V) -> Option<Datum> {
        Some(match self {
            Self::Truth(get) => Datum::Truth(get(view)),
            Self::Number(get) => Datum::Number(get(view)),
            Self::Id(get) => Datum::Node(get(view)),
            Self::Ids(get) => Datum::nodes(get(view)),
            Self::Word(_, get) => Datum::Word(get(view)),
            Self::Any(_, get) => return get(view),
        })
    }
}

/// A field of `progress(leader,follower)`.
#[derive(Debug)]
#[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "no reference"))]
pub(crate) struct Field {
    pub(crate) name: &'static str,
    pub(crate) result: Type,
    get: Get<ProgressView>,
    pub(crate) meaning: &'static str,
}

impl PartialEq for Function {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl PartialEq for Field {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

/// The name of the only function whose result has fields.
pub(super) const PROGRESS: &str = "progress";

/// The name of the function that evaluates an expression at a mark.
pub(super) const AT: &str = "at";

const fn field(name: &'static str, get: Get<ProgressView>) -> Field {
    Field {
        name,
        result: get.kind(),
        get,
        meaning: "",
    }
}

impl Field {
    const fn means(self, meaning: &'static str) -> Self {
        Self {
            meaning: for_reference(meaning),
            ..self
        }
    }
}

pub(crate) const FIELDS: [Field; 10] = [
    field("state", Get::Word(Type::State, |it| words::state(it.state)))
        .means("probe, replicate or snapshot"),
    field("match", Get::Number(|it| it.matched))
        .means("the highest index known to be in the follower's log"),
    field("next", Get::Number(|it| it.next)).means("the index of the next entry to send"),
    field("paused", Get::Truth(|it| it.paused)).means("the leader holds appends back"),
    field(
        "inflight",
        Get::Number(|it| it.inflights.slots.len() as u64),
    )
    .means("appends under way"),
    field("full", Get::Truth(|it| it.inflights.full))
        .means("no further append may go out before an answer comes"),
    field("pending-snapshot", Get::Number(|it| it.pending_snapshot))
        .means("index of the snapshot under way; 0 when none"),
    field("recent-active", Get::Truth(|it| it.recent_active))
        .means("heard of since the last check of the quorum"),
    field("rejections", Get::Number(|it| it.rejections)).means("rejections read in this term"),
    field("is-learner", Get::Truth(|it| it.is_learner)).means("it has no vote"),
];
