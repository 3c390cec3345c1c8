//! The reasons for a decision, with the values of this case. The locale files have their texts.
use raft_core::{Index, NodeId};
use std::fmt;

/// Why a node decided as it did.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Explanation {
    /// What was the case, in the order in which the node considered it.
    pub facts: Vec<Fact>,
    /// The name of the part of the rule that applies.
    pub rule: &'static str,
    /// The entry of the deciding node that the facts are about. Its log might not have it.
    pub entry: Option<Index>,
}

/// One sentence about this case.
#[derive(Clone, Debug, PartialEq)]
pub struct Fact {
    /// The name of its text.
    pub name: &'static str,
    /// The value of each placeholder in the text.
    pub values: Vec<(&'static str, Value)>,
}

/// A value in a [`Fact`].
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// An index, a term or a count.
    Number(u64),
    /// The entries from the first index to the second.
    Entries(Index, Index),
    /// Some nodes, in ascending order.
    Nodes(Vec<NodeId>),
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<(Index, Index)> for Value {
    fn from((first, last): (Index, Index)) -> Self {
        Self::Entries(first, last)
    }
}

impl From<Vec<NodeId>> for Value {
    fn from(nodes: Vec<NodeId>) -> Self {
        Self::Nodes(nodes)
    }
}

/// Writes a fact as in `too-short index=5 last=4`.
impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)?;
        self.values.iter().try_for_each(|(name, value)| match value {
            Value::Number(number) => write!(f, " {name}={number}"),
            Value::Entries(first, last) => write!(f, " {name}={first}..{last}"),
            Value::Nodes(nodes) => write!(f, " {name}={nodes:?}"),
        })
    }
}

/// Builds a [`Fact`]. A placeholder without a value takes that of the variable with its name.
macro_rules! fact {
    (@ $placeholder:ident) => { $placeholder };
    (@ $placeholder:ident $value:expr) => { $value };
    ($name:expr $(, $placeholder:ident $(= $value:expr)?)*) => {
        $crate::Fact {
            name: $name,
            values: vec![$((stringify!($placeholder), fact!(@ $placeholder $($value)?).into())),*],
        }
    };
}
pub(crate) use fact;

impl Explanation {
    pub(crate) fn new(rule: &'static str, facts: impl IntoIterator<Item = Fact>) -> Self {
        Self { facts: facts.into_iter().collect(), rule, entry: None }
    }

    /// Names the entry to mark. Index 0 is not an entry.
    pub(crate) fn about(self, index: Index) -> Self {
        let entry = (index > 0).then_some(index);
        Self { entry, ..self }
    }
}
