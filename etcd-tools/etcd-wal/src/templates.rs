//! Chooses and fills the sentences of this crate, by topic, with the helpers that they share.
mod advice;
mod caveats;
mod defects;
mod problems;
mod verdict;

pub(crate) use problems::{corrupt_wal, torn_wal};
pub(crate) use verdict::{absent_members, removed_members, with_incomplete_copies};

use crate::member::Member;
use bilingual::{Args, Localized};
use catalogues::logs::wal_words as templates;

type Text = Localized<String>;

/// The numbers that English text spells out.
const NUMBER_NAMES: [&str; 10] =
    ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Returns the argument `members`: the list of their names, which also selects plural forms.
fn members_args(members: &[&Member]) -> Args {
    Args::new().counted("members", and_list(&names(members)), members.len() as u64)
}

/// Adds the arguments `count` ("two") and `last_entries` ("last two entries").
fn with_entry_count(args: Args, count: u64) -> Args {
    let spelled = usize::try_from(count).ok().and_then(|count| NUMBER_NAMES.get(count));
    let number = Localized {
        en: spelled.map_or_else(|| count.to_string(), ToString::to_string),
        zh: count.to_string(),
    };
    let args = args.counted("count", number, count);
    let last_entries = templates::LAST_ENTRIES.format_both(&args);
    args.localized("last_entries", last_entries)
}

fn names(members: &[&Member]) -> Vec<String> {
    members.iter().map(|member| member.name.clone()).collect()
}

/// Formats a list as "a, b and c".
fn and_list(items: &[String]) -> Text {
    join_list(items, templates::AND_SEPARATOR, templates::AND)
}

/// Formats a list as "a, b or c".
fn or_list(items: &[String]) -> Text {
    join_list(items, templates::OR_SEPARATOR, templates::OR)
}

/// Joins `items` with `separator`, and attaches the last one with the template `conjunction`.
fn join_list(items: &[String], separator: Localized, conjunction: Localized) -> Text {
    Localized::from_fn(|language| match items {
        [first @ .., last] if !first.is_empty() => {
            let first = first.join(separator.get(language));
            conjunction.format(language, &Args::new().text("first", first).text("last", last))
        }
        _ => items.concat(),
    })
}

fn append_sentence(text: Text, sentence: Text) -> Text {
    Localized::from_fn(|language| {
        [text.get(language), language.sentence_separator(), sentence.get(language)].concat()
    })
}
