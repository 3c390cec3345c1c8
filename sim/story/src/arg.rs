//! The values of a sentence's placeholders, before they are formatted in a language.
use crate::moment::Moment;
use crate::narration;
use crate::setting::setting_text;
use crate::texts::Locale;
use crate::words::{self, Depth};
use cluster::event::Event;
use cluster::input::Setting;
use cluster::kv::Reply;
use cluster::view::CellView;
use raft_core::{Index, NodeId};
use std::fmt::Display;

/// The value of one placeholder.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Arg {
    /// Text that is the same in every language.
    Text(String),
    /// A text from the locale file.
    Word(String),
    Node(NodeId),
    Nodes(Vec<NodeId>),
    /// The groups of a network partition.
    Groups(Vec<Vec<NodeId>>),
    /// Log entries. A single entry is shown by its data, and several by their index range.
    Entries(Vec<CellView>),
    /// The first and last index of entries whose contents are not available.
    Indexes(Index, Index),
    /// The quorum size, and in a joint configuration also that of the outgoing voters.
    Needed(usize, Option<usize>),
    Setting(Box<Setting>),
    Reply(Reply),
    /// An event of the step, shown as its own description.
    Event(Box<Event>),
}

impl Arg {
    pub(crate) fn word(key: impl Into<String>) -> Self {
        Arg::Word(key.into())
    }

    pub(crate) fn entry(entry: &CellView) -> Self {
        Arg::Entries(vec![entry.clone()])
    }

    /// Refers to the entry at `index` in a node's log.
    pub(crate) fn at(step: &Moment, node: NodeId, index: Index) -> Self {
        Arg::range(step, node, (index, index))
    }

    /// Refers to a range of a node's log: by its entries if the node has all of them, and otherwise
    /// by their indexes.
    pub(crate) fn range(step: &Moment, node: NodeId, (first, last): (Index, Index)) -> Self {
        let entries = step.lab.cells(node, first..=last);
        match first + entries.len() as Index > last {
            true => Arg::Entries(entries),
            false => Arg::Indexes(first, last),
        }
    }

    /// Returns whether an entry holds a client's data, as opposed to a no-op or a membership
    /// change.
    pub(crate) fn is_value(entry: &CellView) -> bool {
        !entry.text.is_empty() && !entry.conf_change
    }

    /// Formats the value in a language and for a level of detail.
    pub(crate) fn text(&self, locale: Locale, depth: Depth) -> String {
        match self {
            Arg::Text(text) => text.clone(),
            Arg::Word(key) => locale.text(key).into_owned(),
            Arg::Node(id) => words::node_or_none(*id),
            Arg::Nodes(ids) => words::nodes(locale, ids),
            Arg::Groups(groups) => {
                let groups = groups.iter().map(|group| words::nodes(locale, group));
                groups.collect::<Vec<_>>().join(" | ")
            }
            Arg::Entries(entries) => match &entries[..] {
                [] => String::new(),
                [first, .., last] => words::entries(locale, first.index, last.index),
                [one] if Arg::is_value(one) => one.text.chars().take(40).collect(),
                [one] if one.conf_change => locale.text("told.the_change").into_owned(),
                [one] if one.index == 1 => locale.text("told.the_empty").into_owned(),
                [one] => locale.fill("told.the_empty_of", crate::args![term = one.term]),
            },
            Arg::Indexes(first, last) => words::entries(locale, *first, *last),
            Arg::Needed(voters, None) => voters.to_string(),
            Arg::Needed(new, Some(old)) => {
                locale.fill("told.needed_of_both", crate::args![new, old])
            }
            Arg::Setting(setting) => setting_text(locale, setting),
            Arg::Reply(reply) => narration::reply_text(locale, reply),
            Arg::Event(event) => {
                let sentence = narration::sentence(locale, event);
                words::with_messages(depth, &sentence.text)
            }
        }
    }
}

/// Lets [`typed_args`] accept both an [`Arg`] and any displayable value.
pub(crate) trait IntoArg {
    fn into_arg(self) -> Arg;
}

impl<T: Display> IntoArg for T {
    fn into_arg(self) -> Arg {
        Arg::Text(self.to_string())
    }
}

impl IntoArg for Arg {
    fn into_arg(self) -> Arg {
        self
    }
}

/// Builds the arguments of a sentence: `typed_args![node = Node(3), term]`. A bare name is short
/// for `name = name`.
macro_rules! facts {
    (@value $name:ident) => { $name.into_arg() };
    (@value $name:ident $value:expr) => { ($value).into_arg() };
    ($($name:ident $(= $value:expr)?),* $(,)?) => {
        &[$((stringify!($name), $crate::arg::facts!(@value $name $($value)?))),*][..]
    };
}
pub(crate) use facts;
