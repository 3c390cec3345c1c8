//! The facts that a report can have, such as its `leader` or its `index`.
//!
//! Rules, claims and tables name a fact by its constant. So a misspelt name does not compile, and
//! neither does a claim that compares an index with a term.

mod names;

pub use names::*;

use crate::arg::Arg;
use raft_core::NodeId;
use std::marker::PhantomData;

/// The values of some facts, each with its placeholder. The first value of a fact counts.
pub type Args = [(&'static str, Arg)];

/// The kinds of value that a fact can have.
pub mod kind {
    /// One node or several.
    #[derive(Clone, Copy, PartialEq)]
    pub enum Nodes {}
    #[derive(Clone, Copy)]
    pub enum Index {}
    #[derive(Clone, Copy)]
    pub enum Term {}
    #[derive(Clone, Copy)]
    pub enum Count {}
    /// An [`Arg`](crate::arg::Arg) that the rule chooses, or a text.
    #[derive(Clone, Copy, PartialEq)]
    pub enum Any {}
}

/// The name of a fact whose values are of the kind `K`.
#[derive(Clone, Copy, PartialEq)]
pub struct Fact<K = kind::Any> {
    pub placeholder: &'static str,
    kind: PhantomData<K>,
}

impl<K> Fact<K> {
    const fn new(placeholder: &'static str) -> Self {
        Fact { placeholder, kind: PhantomData }
    }

    /// Forgets the kind, for a list of facts of different kinds.
    pub const fn any(self) -> Fact {
        Fact::new(self.placeholder)
    }

    pub fn with(self, given: impl ValueOf<K>) -> (&'static str, Arg) {
        (self.placeholder, given.into_arg())
    }

    pub fn get(self, args: &Args) -> Option<&Arg> {
        args.iter().find(|it| it.0 == self.placeholder).map(|it| &it.1)
    }

    pub fn get_mut(self, args: &mut Args) -> Option<&mut Arg> {
        args.iter_mut().find(|it| it.0 == self.placeholder).map(|it| &mut it.1)
    }
}

/// Iterates over the facts that have a value.
pub fn all_in(args: &Args) -> impl Iterator<Item = Fact> {
    args.iter().map(|it| Fact::new(it.0))
}

/// A type that a rule can give to a fact of the kind `K`.
pub trait ValueOf<K> {
    fn into_arg(self) -> Arg;
}

macro_rules! values_of {
    ($($kind:ident: |$given:ident: $type:ty| $arg:expr,)*) => {
        $(impl ValueOf<kind::$kind> for $type {
            fn into_arg(self) -> Arg {
                let $given = self;
                $arg
            }
        })*
    };
}

values_of! {
    Nodes: |id: NodeId| Arg::Node(id),
    Nodes: |ids: Vec<NodeId>| Arg::Nodes(ids),
    Index: |number: u64| Arg::Index(number),
    Term: |number: u64| Arg::Term(number),
    Count: |number: u64| Arg::Count(number),
    Count: |number: usize| Arg::Count(number as u64),
    Any: |arg: Arg| arg,
    Any: |words: String| Arg::Text(words),
    Any: |words: &str| Arg::Text(words.to_owned()),
}

impl<K, T: Copy + ValueOf<K>> ValueOf<K> for &T {
    fn into_arg(self) -> Arg {
        (*self).into_arg()
    }
}

/// Gives values to facts: `typed_args![node = view.id, term]`. A bare name is short for
/// `name = name`.
#[macro_export]
macro_rules! typed_args {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($($name:ident $(= $value:expr)?),* $(,)?) => {
        &[$($crate::fact::$name.with($crate::fact::typed_args!(@value $name $($value)?))),*][..]
    };
}
pub use typed_args;
