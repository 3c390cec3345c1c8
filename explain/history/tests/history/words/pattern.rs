//! Finds the rule for an English sentence, and reads its nodes, numbers and writes.
//!
//! In a pattern, `{n}` is a list of nodes, `{#}` a number, `{w}` some writes, and `{t}` any text.
//! Patterns are in the singular.

use super::record::Record;
use raft_core::NodeId;

pub(super) type Check = fn(&Said) -> bool;
pub(super) type Rules = &'static [(&'static str, Check)];

#[rustfmt::skip]
const SINGULARS: [(&str, &str); 31] = [
    ("are", "is"), ("were", "was"), ("have", "has"), ("They", "It"), ("they", "it"), ("them", "it"),
    ("their", "its"), ("Their", "Its"), ("copies", "copy"), ("clients", "client"), ("logs", "log"),
    ("rejections", "rejection"), ("elections", "election"), ("pre-votes", "pre-vote"),
    ("fail", "fails"), ("catch", "catches"), ("discard", "discards"), ("messages", "message"),
    ("writes", "write"), ("wait", "waits"), ("disks", "disk"), ("receive", "receives"),
    ("end", "ends"), ("follow", "follows"), ("entries", "entry"), ("act", "acts"),
    ("leaders", "leader"), ("terms", "term"), ("An", "A"), ("an", "a"), ("proposals", "proposal"),
];
/// Words that only a plural has.
const FILLERS: [&str; 2] = ["each", "first"];

/// Some writes. A long list names only a few of them.
#[derive(Clone, Debug)]
pub(super) struct Names {
    pub listed: Vec<String>,
    pub count: usize,
}

/// A sentence about the steps from `since` to `at`.
#[derive(Clone)]
pub(super) struct Said<'a> {
    pub run: &'a Record,
    pub since: usize,
    pub at: usize,
    /// The writes that "it" refers to.
    pub subject: &'a [String],
    pub nodes: Vec<Vec<NodeId>>,
    pub numbers: Vec<u64>,
    pub writes: Vec<Names>,
    pub texts: Vec<String>,
}

impl<'a> Said<'a> {
    pub(super) fn new(run: &'a Record, since: usize, at: usize, subject: &'a [String]) -> Self {
        let (nodes, numbers, writes, texts) = Default::default();
        Said { run, since, at, subject, nodes, numbers, writes, texts }
    }

    /// Returns the node in the `place`th list, which has only that one.
    pub(super) fn node(&self, place: usize) -> NodeId {
        assert_eq!(self.nodes[place].len(), 1);
        self.nodes[place][0]
    }

    pub(super) fn each_node(&self, test: impl Fn(NodeId) -> bool) -> bool {
        self.nodes[0].iter().all(|node| test(*node))
    }

    /// Returns whether the first writes in the sentence, or else its subject, all satisfy `test`.
    pub(super) fn each(&self, test: impl Fn(&str) -> bool) -> bool {
        let Some(names) = self.writes.first() else {
            return self.subject.iter().filter(|it| *it != OTHERS).all(|it| test(it));
        };
        self.all_of(names, test)
    }

    pub(super) fn all_of(&self, names: &Names, test: impl Fn(&str) -> bool) -> bool {
        let are_listed_right = names.listed.iter().filter(|it| *it != OTHERS).all(|it| test(it));
        let has_enough = || self.run.writes.keys().filter(|it| test(it)).count() >= names.count;
        are_listed_right && (!names.listed.iter().any(|it| it == OTHERS) || has_enough())
    }

    /// Returns whether the subject has writes that are not listed.
    pub(super) fn has_unlisted(&self) -> bool {
        self.subject.iter().any(|it| it == OTHERS)
    }
}

/// Stands in a list for the writes that are only counted.
const OTHERS: &str = "…";

pub(super) fn without_isolates(text: &str) -> String {
    text.replace(['\u{2068}', '\u{2069}'], "")
}

/// Splits a text at its full stops, and removes them.
pub(super) fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.trim_end().split(". ").map(|it| it.trim_end_matches('.')).filter(|it| !it.is_empty())
}

pub(super) fn singular(text: &str) -> String {
    let word = |word: &str| {
        let (stem, mark) = word.split_at(word.trim_end_matches(',').len());
        let stem = SINGULARS.iter().find(|it| it.0 == stem).map_or(stem, |it| it.1);
        format!("{stem}{mark}")
    };
    let text = without_isolates(text);
    Vec::from_iter(text.split(' ').filter(|it| !FILLERS.contains(it)).map(word)).join(" ")
}

pub(super) fn find<'a>(
    tables: &[Rules],
    text: &str,
    context: &Said<'a>,
) -> Option<(&'static str, Check, Said<'a>)> {
    let text = singular(text);
    let mut rules = tables.iter().copied().flatten();
    rules.find_map(|(pattern, check)| Some((*pattern, *check, read(pattern, &text, context)?)))
}

/// Returns whether one of some rules is for this text.
pub(super) fn has_rule(rules: Rules, text: &str, run: &Record) -> bool {
    find(&[rules], text, &Said::new(run, 0, 0, &[])).is_some()
}

fn read<'a>(pattern: &str, text: &str, said: &Said<'a>) -> Option<Said<'a>> {
    let Some((literal, rest)) = pattern.split_once('{') else {
        return (pattern == text).then(|| said.clone());
    };
    let text = text.strip_prefix(literal)?;
    let (kind, rest) = rest.split_once('}')?;
    let next_literal = rest.split('{').next()?;
    let ends = (1..=text.len())
        .filter(|end| text.get(*end..).is_some_and(|it| it.starts_with(next_literal)));
    ends.filter(|end| !rest.is_empty() || *end == text.len()).find_map(|end| {
        let (value, mut said) = (&text[..end], said.clone());
        match kind {
            "n" => said.nodes.push(nodes(value)?),
            "#" => said.numbers.push(value.parse().ok()?),
            "w" => said.writes.push(names(value, said.run)?),
            _ => said.texts.push(value.to_owned()),
        }
        read(rest, &text[end..], &said)
    })
}

pub(super) fn nodes(text: &str) -> Option<Vec<NodeId>> {
    text.split(", ").map(|it| it.strip_prefix('n')?.parse().ok()).collect()
}

/// Reads `x=1, x=2`, `x=1 to x=9`, `x=1, y=2 and 5 others` or `7 proposals`.
fn names(text: &str, run: &Record) -> Option<Names> {
    if let Some(count) = text.strip_suffix(" proposal") {
        return Some(Names { listed: vec![OTHERS.into()], count: count.parse().ok()? });
    }
    let text = text.replace("The membership", "the membership");
    let (list, others) = match text.strip_suffix(" others").and_then(|it| it.rsplit_once(" and ")) {
        Some((list, count)) => (list, count.parse().ok()?),
        None => (&*text, 0),
    };
    let mut listed = match list.split_once(" to ") {
        Some((first, last)) => range(first, last)?,
        None => split_outside_quotes(list),
    };
    if !listed.iter().all(|it| run.writes.contains_key(it)) {
        return None;
    }
    let count = listed.len() + others;
    listed.extend((others > 0).then(|| OTHERS.to_owned()));
    Some(Names { listed, count })
}

/// A membership change has commas of its own.
fn split_outside_quotes(list: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for part in list.split(", ") {
        match names.last_mut().filter(|it| it.contains('“') && !it.ends_with('”')) {
            Some(open) => *open += &format!(", {part}"),
            None => names.push(part.to_owned()),
        }
    }
    names
}

fn range(first: &str, last: &str) -> Option<Vec<String>> {
    let (prefix, first) = first.split_once('=')?;
    let last = last.strip_prefix(prefix)?.strip_prefix('=')?;
    let numbers = first.parse::<u64>().ok()?..=last.parse().ok()?;
    Some(numbers.map(|it| format!("{prefix}={it}")).collect())
}
