//! The exact sets that merged reports hold, and their words.

use crate::arg::Arg;
use crate::format::{self, Depth};
use i18n::Locale;
use i18n::args;
use i18n::keys::{WORD_AND_OTHERS, WORD_ENTRY_LIST, WORD_LIST, WORD_RANGE_TO};
use i18n::rich_text::{RichText, Segment, ValueKind};
use raft_core::Index;

/// The most values that a sentence lists.
pub const MAX_LISTED: usize = 5;
/// The fewest values that are told as a range.
const MIN_RANGE: usize = 4;

/// Unites two sets of nodes, of messages or of indexes.
pub fn union(a: &Arg, b: &Arg) -> Arg {
    match (a, b) {
        (Arg::Node(_) | Arg::Nodes(_), _) => Arg::Nodes(sorted([a.nodes(), b.nodes()].concat())),
        (Arg::Messages(own), Arg::Messages(other)) => Arg::Messages([&own[..], other].concat()),
        _ => {
            let indexes = sorted([indexes(a), indexes(b)].concat());
            let runs = indexes.chunk_by(|index, next| index + 1 == *next);
            let mut ranges =
                Vec::from_iter(runs.map(|run| Arg::Indexes(run[0], run[run.len() - 1])));
            if ranges.len() == 1 { ranges.remove(0) } else { Arg::Set(ranges) }
        }
    }
}

fn sorted(mut numbers: Vec<u64>) -> Vec<u64> {
    numbers.sort_unstable();
    numbers.dedup();
    numbers
}

fn indexes(arg: &Arg) -> Vec<Index> {
    match arg {
        Arg::Set(ranges) => ranges.iter().flat_map(indexes).collect(),
        _ => arg.span().into_iter().flat_map(|[first, last]| first..=last).collect(),
    }
}

/// Words a set of indexes, requests or entries, so that a reader infers no member that it lacks.
pub fn words(members: &[Arg], locale: Locale, depth: Depth) -> RichText {
    let comma = locale.get(WORD_LIST).into_owned();
    if members.iter().all(|it| matches!(it, Arg::Indexes(..))) {
        let ranges = members.iter().filter_map(Arg::span).map(|it| format::range(it.into()));
        let list = Vec::from_iter(ranges).join(&comma);
        return vec![Segment::Plain(locale.format(WORD_ENTRY_LIST, args![list]))];
    }
    let name = |member: &Arg| match member.kind() {
        ValueKind::Literal => Segment::Code(member.text(locale, depth)),
        ValueKind::Phrase => Segment::Plain(member.text(locale, depth)),
    };
    let names = Vec::from_iter(members.iter().map(name));
    if names.len() >= MIN_RANGE && is_sequence(&names) {
        let to = Segment::Plain(locale.get(WORD_RANGE_TO).into_owned());
        return vec![names[0].clone(), to, names[names.len() - 1].clone()];
    }
    let (mut text, mut others) = (RichText::new(), names.len());
    for name in listed(&names) {
        if !text.is_empty() {
            text.push(Segment::Plain(comma.clone()));
        }
        text.push(name.clone());
        let times = names.iter().filter(|it| *it == name).count();
        if times > 1 {
            text.push(Segment::Plain(format!(" ×{times}")));
        }
        others -= times;
    }
    if others > 0 {
        text.push(Segment::Plain(locale.format(WORD_AND_OTHERS, args![count = others])));
    }
    text
}

/// Returns the distinct names, or if there are too many, the first and the last. The diagram
/// labels those two.
fn listed(names: &[Segment]) -> Vec<&Segment> {
    let mut distinct = Vec::new();
    for name in names {
        if !distinct.contains(&name) {
            distinct.push(name);
        }
        if distinct.len() > MAX_LISTED {
            distinct = vec![&names[0], &names[names.len() - 1]];
            distinct.dedup();
            break;
        }
    }
    distinct
}

/// Returns whether the names are commands that differ only in numbers which count up by one, such
/// as `x=1`, `x=2` and `x=3`.
fn is_sequence(names: &[Segment]) -> bool {
    let mut steps = names.windows(2).map(|pair| match pair {
        [Segment::Code(name), Segment::Code(next)] => counting_parts(name, next),
        _ => None,
    });
    let first = steps.next().flatten();
    first.as_ref().is_some_and(|it| it.contains(&true)) && steps.all(|step| step == first)
}

/// Says of each number and each text between numbers whether it is one higher in `next`. Returns
/// `None` if the two differ in another way.
fn counting_parts(name: &str, next: &str) -> Option<Vec<bool>> {
    let [parts, next_parts] = [name, next].map(|text| {
        Vec::from_iter(text.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()))
    });
    if parts.len() != next_parts.len() {
        return None;
    }
    let counts = |(part, next): (&[u8], &[u8])| {
        if part == next {
            return Some(false);
        }
        let number: u64 = str::from_utf8(part).ok()?.parse().ok()?;
        (number.checked_add(1)?.to_string().as_bytes() == next).then_some(true)
    };
    parts.into_iter().zip(next_parts).map(counts).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told(set: &Arg) -> String {
        set.text(Locale::EN, Depth::Etcd)
    }

    #[test]
    fn a_range_has_no_gap_and_one_kind() {
        for (values, expected) in [
            ("x=8 x=9 x=10 x=11", "x=8 to x=11"),
            ("键1=1 键2=2 键3=3 键4=4", "键1=1 to 键4=4"),
            ("x=1 x=2 x=3 x=5", "x=1, x=2, x=3, x=5"),
            ("x=1 y=2 x=3 x=4", "x=1, y=2, x=3, x=4"),
            ("k1=1 k2=1 k2=2 k3=2", "k1=1, k2=1, k2=2, k3=2"),
            ("x=1 x=1 x=1 x=1", "x=1 ×4"),
            ("a b a c d e f", "a ×2, f and 4 others"),
        ] {
            assert_eq!(told(&Arg::Set(values.split(' ').map(Arg::literal).collect())), expected);
        }
    }

    #[test]
    fn united_indexes_keep_their_gaps() {
        let with_gap = union(&Arg::Indexes(4, 5), &Arg::Indexes(2, 2));
        assert_eq!(told(&with_gap), "entries 2, 4–5");
        assert_eq!(told(&union(&with_gap, &Arg::Indexes(3, 3))), "entries 2–5");
    }
}
