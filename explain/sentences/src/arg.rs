//! The values of a sentence's placeholders, before they are formatted in a language.
use crate::events;
use crate::format::{self, Depth};
use crate::labels::{invariant_key, rule_key};
use crate::set;
use crate::setting::setting_text;
use crate::step_context::StepContext;
use cluster::event::Event;
use cluster::input::{MessageId, RequestId, Setting};
use cluster::kv::Reply;
use cluster::observe::{entry_view, escape_control_chars};
use cluster::rule::Rule;
use cluster::view::{Durability, EntryView};
use i18n::Locale;
use i18n::keys::{self, Key};
use i18n::rich_text::{ValueKind, plain};
use raft_core::{ConfChangeV2, ConfState, Entry, Index, NodeId, Term};
use std::sync::Arc;

/// The number of characters of a client's data that a sentence shows.
pub const MAX_VALUE_CHARS: usize = 40;

/// The value of one placeholder.
#[derive(Clone, Debug, PartialEq)]
pub enum Arg {
    /// Text that is the same in every language.
    Text(String),
    /// A text from the locale file.
    Localized(Key),
    Index(Index),
    Term(Term),
    Count(u64),
    /// A count of things that follow some others.
    More(u64),
    Node(NodeId),
    Nodes(Vec<NodeId>),
    /// The groups of a network partition.
    Groups(Vec<Vec<NodeId>>),
    /// Log entries. A single entry is shown by its data, and several by their index range.
    Entries(Vec<EntryView>),
    /// An entry whose name another entry has too, and the text that adds its index or term.
    Namesake(EntryView, Key),
    /// The first and last index of entries whose contents are not available.
    Indexes(Index, Index),
    /// The snapshot at an index.
    Snapshot(Index),
    /// The quorum size, and in a joint configuration also that of the outgoing voters.
    QuorumSize {
        incoming: usize,
        outgoing: Option<usize>,
    },
    /// A membership change, described in words.
    Change(Box<ConfChangeV2>),
    /// The members of a configuration, described in words.
    Config(Box<ConfState>),
    Setting(Box<Setting>),
    /// A client request with its text. A read is described in words.
    Request(RequestId, String),
    /// Several requests, entries or ranges of indexes.
    Set(Vec<Arg>),
    /// Messages, which are shown by their number.
    Messages(Vec<MessageId>),
    Reply(Reply),
    /// The value of a key in quotation marks, or that it has none.
    Quoted(Option<Arc<str>>),
    /// Proposals whose names are too long, which are shown by their number.
    Proposals(usize),
    /// An event of the step, shown as its own description.
    Event(Box<Event>),
}

impl Arg {
    pub fn literal(text: &str) -> Self {
        Arg::Text(text.to_owned())
    }

    /// Refers to an invariant by its display name, or by `name` if it has none.
    pub fn invariant(name: &str) -> Self {
        invariant_key(name).map_or_else(|| Arg::literal(name), Arg::Localized)
    }

    /// Refers to a rule by the sentence that states it, or by its name if there is none.
    pub fn rule(rule: Rule) -> Self {
        rule_key(rule).map_or_else(|| Arg::literal(rule.name()), Arg::Localized)
    }

    pub fn entry(entry: &EntryView) -> Self {
        Arg::Entries(vec![entry.clone()])
    }

    /// Refers to an entry by its contents. No other code turns an entry's bytes into a name.
    pub fn contents(entry: &Entry) -> Self {
        let view = entry_view(entry, Durability::Stored);
        match entry.conf_change() {
            Ok(Some(change)) => Arg::Change(Box::new(change)),
            // A proposal has no index yet, so it is not one of the entries in the logs.
            Ok(None) if entry.index == 0 => Arg::Text(shorten(&view.text)),
            _ => Arg::entry(&view),
        }
    }

    /// Refers to the entry at `index` in a node's log.
    pub fn entry_at(step: &StepContext, node: NodeId, index: Index) -> Self {
        Arg::entry_range(step, node, (index, index))
    }

    /// Refers to a range of a node's log: by its entries if the node has all of them, and otherwise
    /// by their indexes.
    pub fn entry_range(step: &StepContext, node: NodeId, (first, last): (Index, Index)) -> Self {
        let entries = step.lab.entries(node, first..=last);
        if first + entries.len() as Index > last {
            Arg::Entries(entries)
        } else {
            Arg::Indexes(first, last)
        }
    }

    /// Returns the value of an index, a term or a count.
    pub fn number(&self) -> Option<u64> {
        match *self {
            Arg::Index(number) | Arg::Term(number) | Arg::Count(number) => Some(number),
            _ => None,
        }
    }

    /// Returns the nodes that the value names, if it names any.
    pub fn nodes(&self) -> &[NodeId] {
        match self {
            Arg::Node(id) => std::slice::from_ref(id),
            Arg::Nodes(ids) => ids,
            _ => &[],
        }
    }

    /// Returns the entries that the value names by index and term, if it names any.
    pub fn entries(&self) -> &[EntryView] {
        match self {
            Arg::Entries(entries) => entries,
            Arg::Namesake(entry, _) => std::slice::from_ref(entry),
            _ => &[],
        }
    }

    /// Returns the first and the last index, if the value is some entries.
    pub fn span(&self) -> Option<[Index; 2]> {
        match self {
            Arg::Indexes(first, last) => Some([*first, *last]),
            _ => Some([self.entries().first()?.index, self.entries().last()?.index]),
        }
    }

    pub fn request(&self) -> Option<RequestId> {
        match self {
            Arg::Request(id, _) => Some(*id),
            _ => None,
        }
    }

    /// Compares two values. The copies of an entry on two nodes can differ in their durability.
    pub fn is_same(&self, other: &Arg) -> bool {
        let is_copy = |(a, b): (&EntryView, &EntryView)| {
            (a.index, a.term, &a.text) == (b.index, b.term, &b.text)
        };
        match self {
            Arg::Node(_) | Arg::Nodes(_) => self.nodes() == other.nodes(),
            Arg::Entries(_) | Arg::Namesake(..) => {
                let (own, others) = (self.entries(), other.entries());
                own.len() == others.len() && own.iter().zip(others).all(is_copy)
            }
            _ => self == other,
        }
    }

    /// Returns whether an entry holds a client's data, as opposed to a no-op or a membership
    /// change.
    pub fn has_client_data(entry: &EntryView) -> bool {
        !entry.text.is_empty() && !entry.conf_change
    }

    /// Returns `Phrase` for a read, a membership change, several entries or one without client
    /// data, which [`text`](Self::text) describes in words, and `Literal` for any other value.
    pub fn kind(&self) -> ValueKind {
        match self {
            Arg::Entries(entries) if !matches!(&entries[..], [entry] if Arg::has_client_data(entry)) => {
                ValueKind::Phrase
            }
            Arg::Namesake(entry, _) if !Arg::has_client_data(entry) => ValueKind::Phrase,
            Arg::Change(_) | Arg::Indexes(..) | Arg::Set(_) | Arg::Proposals(_) => {
                ValueKind::Phrase
            }
            Arg::Request(_, text) if events::parse_read(text).is_some() => ValueKind::Phrase,
            _ => ValueKind::Literal,
        }
    }

    /// Formats the value in a language and for a level of detail.
    pub fn text(&self, locale: Locale, depth: Depth) -> String {
        match self {
            Arg::Text(text) => text.clone(),
            Arg::Localized(key) => locale.get(*key).into_owned(),
            Arg::Index(number) | Arg::Term(number) | Arg::Count(number) => number.to_string(),
            Arg::Node(id) => format::node_or_none(*id),
            Arg::Nodes(ids) => format::nodes(locale, ids),
            Arg::Groups(groups) => {
                let groups = groups.iter().map(|group| format::nodes(locale, group));
                groups.collect::<Vec<_>>().join(" | ")
            }
            Arg::Entries(entries) => match &entries[..] {
                [] => String::new(),
                [first, .., last] => format::entries(locale, first.index, last.index),
                [entry] => entry_text(locale, entry),
            },
            Arg::Namesake(entry, qualifier) => {
                let (name, index, term) = (entry_text(locale, entry), entry.index, entry.term);
                locale.format(*qualifier, i18n::args![name, index, term])
            }
            Arg::Indexes(first, last) => format::entries(locale, *first, *last),
            Arg::Snapshot(index) => locale.format(keys::WORD_THE_SNAPSHOT, i18n::args![index]),
            Arg::QuorumSize { incoming, outgoing: None } => incoming.to_string(),
            Arg::QuorumSize { incoming: new, outgoing: Some(old) } => {
                locale.format(keys::TOLD_NEEDED_OF_BOTH, i18n::args![new, old])
            }
            Arg::Change(change) => {
                let change = events::change_text(locale, change);
                locale.format(keys::TOLD_CHANGE_TEXT, i18n::args![change])
            }
            Arg::Config(config) => config_text(locale, config),
            Arg::Setting(setting) => setting_text(locale, setting),
            Arg::Set(members) => plain(&set::words(members, locale, depth)),
            Arg::Messages(ids) => ids.len().to_string(),
            Arg::More(count) => locale.format(keys::WORD_COUNT_MORE, i18n::args![count]),
            Arg::Request(_, text) => events::short_request_text(locale, text),
            Arg::Reply(reply) => events::short_reply_text(locale, reply),
            Arg::Quoted(None) => locale.get(keys::REPLY_NONE).into_owned(),
            Arg::Quoted(Some(value)) => {
                let text = shorten(&escape_control_chars(value.clone()));
                locale.format(keys::WORD_QUOTED, i18n::args![text])
            }
            Arg::Proposals(count) => locale.format(keys::WORD_PROPOSALS, i18n::args![count]),
            Arg::Event(event) => {
                let description = events::describe_event(locale, event);
                format::event_text(locale, depth, &description.text)
            }
        }
    }
}

/// Prepares a client's data for a sentence. It can be a kilobyte long, and in any script.
pub fn shorten(data: &str) -> String {
    match data.char_indices().nth(MAX_VALUE_CHARS) {
        Some((end, _)) => isolate(format!("{}…", &data[..end])),
        None => isolate(data.to_owned()),
    }
}

/// Keeps right-to-left text from reordering the words and values beside it.
pub fn isolate(text: String) -> String {
    const FIRST_STRONG_ISOLATE: char = '\u{2068}';
    const POP_DIRECTIONAL_ISOLATE: char = '\u{2069}';
    if text.contains(can_reorder) {
        format!("{FIRST_STRONG_ISOLATE}{text}{POP_DIRECTIONAL_ISOLATE}")
    } else {
        text
    }
}

/// Returns whether a character is in a block of right-to-left scripts, or changes the direction.
fn can_reorder(character: char) -> bool {
    matches!(
        character,
        '\u{590}'..='\u{8ff}'
            | '\u{200f}'
            | '\u{202b}'
            | '\u{202e}'
            | '\u{2067}'
            | '\u{fb1d}'..='\u{fdff}'
            | '\u{fe70}'..='\u{fefc}'
            | '\u{10800}'..='\u{10fff}'
            | '\u{1e800}'..='\u{1efff}'
    )
}

/// Describes a single entry by its data, or by its kind if it has none.
fn entry_text(locale: Locale, entry: &EntryView) -> String {
    match entry {
        _ if Arg::has_client_data(entry) => shorten(&entry.text),
        _ if entry.conf_change => {
            locale.format(keys::TOLD_THE_CHANGE_AT, i18n::args![index = entry.index])
        }
        _ if (entry.index, entry.term) == (1, 1) => locale.get(keys::TOLD_THE_EMPTY).into_owned(),
        _ => locale.format(keys::TOLD_THE_EMPTY_OF, i18n::args![term = entry.term]),
    }
}

/// Names the voters and the learners of a configuration.
pub fn config_text(locale: Locale, config: &ConfState) -> String {
    let groups = [
        (keys::TOLD_CONFIG_VOTERS, &config.voters),
        (keys::TOLD_CONFIG_OLD_VOTERS, &config.voters_outgoing),
        (keys::TOLD_CONFIG_LEARNERS, &config.learners),
    ];
    let groups = groups.into_iter().filter(|(_, ids)| !ids.is_empty());
    groups
        .map(|(key, ids)| locale.format(key, i18n::args![ids = format::nodes(locale, ids)]))
        .reduce(|first, second| locale.format(keys::TOLD_CONFIG_AND, i18n::args![first, second]))
        .unwrap_or_else(|| locale.get(keys::TOLD_CONFIG_EMPTY).into_owned())
}
