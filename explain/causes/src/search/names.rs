//! The names that the search knows, and which of them a word matches.

use crate::calls::{Channel, FunctionText};
use crate::function;
use crate::tables::{self, Table};
use etcd_map::catalogue;
use i18n::Locale;
use sorting::SortWithKey;
use std::cmp::Reverse;
use std::ops::Range;

/// The maximum number of names in the results.
const MAX_NAMES: usize = 6;
/// The names that are offered before anything is typed.
const STARTING_POINTS: [&str; 4] = [
    function::MaybeDecrTo.as_str(),
    function::maybeAppend.as_str(),
    function::becomeLeader.as_str(),
    "readyc",
];
/// The functions that show best what a field of a message is for.
const CENTRAL_READERS: [function::Name; 3] =
    [function::send, function::stepLeader, function::handle_append_rejection];
/// The shortest start of a misspelled word that is still searched for.
const MIN_STEM_CHARS: usize = 3;
/// The shortest start of a term that leads to its functions. Most Chinese words have this length.
const MIN_TERM_CHARS: usize = 2;

/// What a name refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Function,
    Channel(Channel),
    /// A field, with its path in the Node tab of its example.
    Field(&'static str),
}

/// How an alias is related to its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Rust,
    /// The name in etcd 3.1 to 3.4.
    Older,
    /// A function of those versions, which is now this code inside the name's function.
    Inline(&'static str),
    /// A type of message that the function handles or builds.
    Message,
    /// Code of etcd that the source view does not show. The name is the one at this place in the
    /// list of the nearest names.
    Unshown(usize),
    /// A name in the function's source, such as a variable or a field of a message.
    Used,
}

/// Another word that leads to a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alias {
    pub text: &'static str,
    pub relation: Relation,
    /// The part that the word matched.
    pub matched: Range<usize>,
}

/// A function, a channel or a field of etcd.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    pub etcd: &'static str,
    pub kind: Kind,
    /// The alias that the word matched, or else the name in Rust or the function that a channel
    /// leads to.
    pub alias: Alias,
    /// The query of a link to a step that shows it. Empty if the simulator never calls it.
    pub example: &'static str,
}

impl Name {
    /// Returns the code that was searched for, if it is only a part of the function.
    pub fn quote(&self) -> Option<&'static str> {
        match self.alias.relation {
            Relation::Used => Some(self.alias.text),
            Relation::Inline(code) => Some(code),
            _ => None,
        }
    }
}

/// Returns the items of the table whose keys start with `prefix`, without it.
fn items(prefix: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let table = tables::texts(Table::Names, Locale::EN).into_iter().flatten();
    table.filter_map(move |(key, value)| Some((key.strip_prefix(prefix)?, value.as_str())))
}

fn all() -> Vec<Name> {
    let name = |kind, row: &'static str| {
        let mut cells = row.split('\t');
        let mut cell = || cells.next().unwrap_or_default();
        let (etcd, text, example) = (cell(), cell(), cell());
        let alias = Alias { text, relation: Relation::Rust, matched: 0..0 };
        Name { etcd, kind, alias, example }
    };
    let mut names = Vec::from_iter(items("function ").map(|(_, row)| name(Kind::Function, row)));
    let others = [Channel::Propose, Channel::Commit, Channel::Apply];
    for channel in Channel::OF_NODE.into_iter().chain(others) {
        let row = items("channel ").find(|(name, _)| *name == channel.name());
        names.extend(row.map(|(_, row)| name(Kind::Channel(channel), row)));
    }
    names.extend(items("field ").map(|(path, row)| name(Kind::Field(path), row)));
    names
}

/// Returns the characters that count in a name, with their offsets. `::` counts as `.`.
fn letters(name: &str) -> (String, Vec<usize>) {
    let counts =
        |(at, c): &(usize, char)| c.is_ascii() && *c != '_' && !name[*at..].starts_with("::");
    let letter = |c: char| {
        if c == ':' { '.' } else { c.to_ascii_lowercase() }
    };
    name.char_indices().filter(counts).map(|(at, c)| (letter(c), at)).unzip()
}

/// Returns how well a name matches the letters of a word, where less is better, and which part.
fn compare(name: &str, word: &str) -> Option<(usize, Range<usize>)> {
    let (letters, offsets) = letters(name);
    let start = letters.rfind(word).filter(|_| !word.is_empty())?;
    let end = start + word.len();
    let starts_part = start == 0 || letters[..start].ends_with('.');
    let rank = match (starts_part, end == letters.len()) {
        (true, true) => usize::from(start > 0),
        (true, false) => 2,
        (false, _) => 3,
    };
    Some((rank, offsets[start]..offsets[end - 1] + 1))
}

/// Returns how well a field matches a word with a receiver, such as `r.msgs` or `pr.Next`. A
/// receiver can have any name, so it only ranks fields of the same name.
fn compare_with_receiver(path: &str, field: &str, word: &str) -> Option<usize> {
    let (receiver, last) = word.rsplit_once('.')?;
    let owner = receiver.rsplit('.').next()?;
    (last == field).then(|| usize::from(!path.split('.').any(|it| it == owner)))
}

/// Returns the name that leads to the functions of a term, if `word` is that term or its start.
pub(super) fn of_term(word: &str, locale: Locale) -> Option<String> {
    let (terms, word) = (locale.get(i18n::keys::SEARCH_TERMS), word.to_lowercase());
    let mut pairs = terms.split(' ').filter_map(|pair| pair.split_once('='));
    let is_start = |term: &str| word.chars().count() >= MIN_TERM_CHARS && term.starts_with(&word);
    pairs.find(|(term, _)| is_start(term)).map(|(_, name)| name.to_owned())
}

/// Returns the functions whose explanations have `word` or its synonym, the earliest mention first.
pub(super) fn described_by(word: &str, locale: Locale) -> Vec<Name> {
    let word = word.to_lowercase();
    let rank = |name: Name| {
        let text = tables::get(Table::Functions, locale, name.etcd)?.to_lowercase();
        let at = locale.synonyms(&word).iter().filter_map(|it| text.find(it)).min()?;
        (name.kind == Kind::Function && !word.is_empty()).then_some((at, name))
    };
    let mut ranked = Vec::from_iter(all().into_iter().filter_map(rank));
    ranked.sort_with_key(|(at, _)| *at);
    ranked.into_iter().take(MAX_NAMES).map(|(_, name)| name).collect()
}

/// Returns the functions whose source has a name that matches `word`, the best match first. Among
/// equal matches, a function that has the name more often comes first.
pub(super) fn using(word: &str) -> Vec<Name> {
    let (word_letters, _) = letters(word);
    let rank = |name: Name| {
        let text = FunctionText::named(name.etcd)?;
        let code = text.lines().map(|(_, line)| line.split("//").next().unwrap_or(line));
        let used = code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && c != '_'));
        let matches = Vec::from_iter(used.filter_map(|it| Some((compare(it, &word_letters)?, it))));
        let ((rank, matched), text) = matches.iter().min_by_key(|((rank, _), _)| *rank)?.clone();
        let alias = Alias { text, relation: Relation::Used, matched };
        Some(((rank, Reverse(matches.len())), Name { alias, ..name }))
    };
    let mut ranked =
        Vec::from_iter(all().into_iter().filter(|it| it.kind == Kind::Function).filter_map(rank));
    ranked.sort_with_key(|(rank, _)| *rank);
    ranked.into_iter().take(MAX_NAMES).map(|(_, name)| name).collect()
}

/// Like [`matching`], but the field of a message that is named exactly comes before longer names.
pub(super) fn matching_or_message_field(word: &str) -> Vec<Name> {
    let (names, (word_letters, _)) = (matching(word), letters(word));
    let is_exact = |name| compare(name, &word_letters).is_some_and(|(rank, _)| rank <= 1);
    if names.iter().any(|name| is_exact(name.etcd) || is_exact(name.alias.text)) {
        return names;
    }
    let reader = |name: Name| {
        let lines = FunctionText::named(name.etcd)?.lines();
        let paths = lines
            .flat_map(|(_, line)| line.split(|c: char| !c.is_alphanumeric() && !"_.".contains(c)));
        let uses = Vec::from_iter(paths.filter(|path| path.starts_with("m.") && is_exact(path)));
        let text = *uses.first()?;
        let alias =
            Alias { text, relation: Relation::Used, matched: compare(text, &word_letters)?.1 };
        let is_central = CENTRAL_READERS.iter().any(|it| it.as_str() == name.etcd);
        Some(((is_central, uses.len()), Name { alias, ..name }))
    };
    let functions = all().into_iter().filter(|it| it.kind == Kind::Function);
    let Some((_, main_reader)) =
        functions.filter_map(reader).min_by_key(|(rank, _)| Reverse(*rank))
    else {
        return names;
    };
    let mut names = if names.is_empty() { using(word) } else { names };
    names.retain(|name| name.etcd != main_reader.etcd);
    names.insert(0, main_reader);
    names.truncate(MAX_NAMES);
    names
}

/// Returns the names that contain `word` in one of their spellings, the best first.
pub(super) fn matching(word: &str) -> Vec<Name> {
    let (word_letters, _) = letters(word);
    let aliases = items("alias ").filter_map(|(key, relation)| {
        let (text, name) = key.split_once(' ')?;
        let (rank, matched) = compare(text, &word_letters)?;
        let relation = match relation {
            "older" => Relation::Older,
            "message" => Relation::Message,
            other => match other.strip_prefix("inline ") {
                Some(code) => Relation::Inline(code),
                None => Relation::Unshown(other.parse().ok()?),
            },
        };
        let alias = Alias { text, relation, matched };
        Some((name, rank, alias))
    });
    let aliases = Vec::from_iter(aliases);
    let resolved = catalogue::resolve(word).map(|function| function.name);
    let rank = |mut name: Name| {
        let rust = compare(name.alias.text, &word_letters);
        let ranks = [compare(name.etcd, &word_letters), rust.clone()].into_iter().flatten();
        let is_resolved = name.kind == Kind::Function && resolved == Some(name.etcd);
        let as_field = match name.kind {
            Kind::Field(path) => compare_with_receiver(path, name.etcd, word),
            _ => None,
        };
        let ranks = ranks.map(|(rank, _)| rank).chain(as_field);
        let mut rank = ranks.chain(is_resolved.then_some(1)).min();
        name.alias.matched = rust.map_or(0..0, |(_, matched)| matched);
        for (etcd, alias_rank, alias) in &aliases {
            if *etcd == name.etcd && rank.is_none_or(|rank| *alias_rank < rank) {
                (rank, name.alias) = (Some(*alias_rank), alias.clone());
            }
        }
        let is_field = matches!(name.kind, Kind::Field(_));
        // Go has pairs such as `Campaign` and `campaign`.
        let (spelling, place) = match name.alias.relation {
            Relation::Unshown(place) => (name.alias.text, place),
            _ => (name.etcd, 0),
        };
        let differs = spelling != word;
        Some(((rank?, differs, is_field, place, name.etcd.len()), name))
    };
    let mut ranked = Vec::from_iter(all().into_iter().filter_map(rank));
    ranked.sort_with_key(|(rank, _)| *rank);
    ranked.into_iter().take(MAX_NAMES).map(|(_, name)| name).collect()
}

/// Returns the example in which the function `name` handles the type of message in `filter`.
pub(super) fn example_for(name: &str, filter: &str) -> Option<&'static str> {
    items("case ").find_map(|(key, query)| {
        let (function, kind) = key.split_once(' ')?;
        (function == name && kind.eq_ignore_ascii_case(filter)).then_some(query)
    })
}

/// Returns names to offer if `word` matches none: those that match the longest start of it, or some
/// good starting points if nothing is typed yet.
pub(super) fn suggestions(word: &str) -> Vec<Name> {
    if word.is_empty() {
        let first = |word| matching(word).into_iter().next();
        return STARTING_POINTS.into_iter().filter_map(first).collect();
    }
    let ends = word.char_indices().skip(MIN_STEM_CHARS).map(|(at, _)| at);
    let mut similar = Vec::from_iter(ends).into_iter().rev().map(|end| matching(&word[..end]));
    similar.find(|names| !names.is_empty()).unwrap_or_default()
}
