//! Recognizes a student in another class list, where the name can be spelled differently.
use super::{IdKind, Student, names};
use etcd_scripts::closest_match;
use std::collections::BTreeSet;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// A shorter ID could also be the number of an attempt, a group or a score.
const MIN_MENTIONED_KEY_LENGTH: usize = 4;

/// A student's identifiers and name, in a form that can be compared.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Identity {
    /// The mail addresses and IDs.
    pub(super) keys: Vec<String>,
    name: String,
    /// The sorted words of the name, so that "Lee, Ada" equals "Ada Lee".
    pub(super) words: Vec<String>,
    /// The words without accents. Empty if a mail address or an ID takes the place of the name.
    plain_words: Vec<String>,
}

/// The result of searching a list for a student.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Match {
    At(usize),
    /// The name matches at this index. One side has only mail addresses, and the other only IDs.
    OnlyByName(usize),
    /// The name matches at this index, but the mail address or ID differs, as for a namesake.
    WithOtherKey(usize),
    /// One identifier matches at this index, but the name is different, as after a mistyped ID.
    OnlyByKey(usize),
    /// An identifier matches at the first index, but the name or another identifier at the second.
    Conflict(usize, usize),
    Several,
    None,
}

impl Match {
    /// Returns the index of the one student who matches, with or without a doubt.
    pub(crate) fn index(&self) -> Option<usize> {
        match *self {
            Self::At(at) | Self::OnlyByName(at) | Self::WithOtherKey(at) | Self::OnlyByKey(at) => {
                Some(at)
            }
            Self::Conflict(..) | Self::Several | Self::None => None,
        }
    }
}

impl Identity {
    pub(crate) fn new(student: &Student) -> Self {
        let is_id = |text: &str| text.contains(|c: char| c == '@' || c.is_ascii_digit());
        // Namesakes are written as `Li (li@example.org)`.
        let namesake = student.name.strip_suffix(')').and_then(|it| it.rsplit_once(" ("));
        let namesake = namesake.filter(|(_, id)| is_id(id) || *id == student.id);
        let (name, id) = namesake.unwrap_or((&student.name, ""));
        let keys = student.identifiers.iter().filter(|it| it.kind == IdKind::Key);
        let keys = keys.map(|it| it.value.as_str()).chain([id]).map(normalize);
        let mut seen = BTreeSet::new();
        let keys = Vec::from_iter(keys.filter(|key| !key.is_empty() && seen.insert(key.clone())));
        let name = normalize(name);
        let has_name = !keys.contains(&name);
        let plain = name.nfd().filter(|c| has_name && !is_combining_mark(*c));
        Self {
            words: sorted_words(&name),
            plain_words: sorted_words(&String::from_iter(plain)),
            keys,
            name,
        }
    }

    /// Returns the identity of a name, a mail address or an ID.
    pub(crate) fn from_text(text: &str) -> Self {
        Self::new(&Student { name: text.to_owned(), ..Student::default() })
    }

    /// Whether the student has a mail address or an ID.
    pub(crate) fn has_keys(&self) -> bool {
        !self.keys.is_empty()
    }

    /// Searches `list` by each identifier, then by the name, then by the name's words. If several
    /// students pass one of these tests, the later tests choose among them. A test that only other
    /// students pass is a conflict.
    pub(crate) fn find_in(&self, list: &[Self]) -> Match {
        let passing = |test: &dyn Fn(&Self) -> bool| {
            Vec::from_iter((0..list.len()).filter(|&at| test(&list[at])))
        };
        let by_words = passing(&|other| other.words == self.words);
        let by_key = self.keys.iter().map(|key| passing(&|other| other.has(key)));
        let mut by_name = passing(&|other| other.has(&self.name));
        let mut tests = Vec::from_iter(by_key.filter(|passed| !passed.is_empty()));
        // If an identifier chooses between "Wei Lee" and "Lee Wei", word order is not a conflict.
        if tests.iter().flatten().any(|at| by_words.contains(at)) {
            by_name.retain(|at| tests[0].contains(at));
        }
        tests.extend([by_name, by_words].into_iter().filter(|it| !it.is_empty()));
        let Some(mut found) = tests.first().cloned() else {
            return Match::None;
        };
        for passed in &tests {
            let first = found[0];
            found.retain(|at| passed.contains(at));
            if found.is_empty() {
                return Match::Conflict(first, passed[0]);
            }
        }
        let [at] = found[..] else {
            return Match::Several;
        };
        match self.shared_keys(&list[at]) {
            0 if self.has_comparable_keys(&list[at]) => Match::WithOtherKey(at),
            0 if self.has_keys() && list[at].has_keys() => Match::OnlyByName(at),
            1 if self.has_other_name(&list[at]) => Match::OnlyByKey(at),
            _ => Match::At(at),
        }
    }

    /// Whether an identifier is the same or the name is similar.
    pub(crate) fn might_be(&self, other: &Self) -> bool {
        self.shared_keys(other) > 0
            || other.has(&self.name)
            || other.words == self.words
            || self.has_similar_name(other) == Some(true)
    }

    /// Whether the names share a word or differ by a typo. An entry without a name has its mail
    /// address or ID in that place.
    pub(crate) fn resembles(&self, other: &Self) -> bool {
        let texts = other.keys.iter().chain([&other.name]).map(String::as_str);
        self.plain_words.iter().any(|it| other.plain_words.contains(it))
            || closest_match(&self.name, texts).is_some()
    }

    /// Returns the sorted words of the name, which are equal for namesakes.
    pub(crate) fn into_name_words(self) -> Vec<String> {
        self.words
    }

    /// Whether both have the same name, in any order of its words.
    pub(crate) fn is_namesake_of(&self, other: &Self) -> bool {
        !self.plain_words.is_empty() && self.words == other.words
    }

    /// Whether a cell has this student's name, mail address or ID. It is stricter than
    /// [`Self::might_be`], because the cell can be about anything, such as the section "B".
    pub(crate) fn is_mentioned_in(&self, cell: &Self) -> bool {
        let is_in_cell = |word: &String| {
            let is_chinese = word.chars().count() > 1 && word.chars().all(names::is_chinese);
            cell.plain_words.contains(word) || (is_chinese && cell.name.contains(word))
        };
        let has_name = self.plain_words.iter().any(is_in_cell)
            && (self.plain_words.iter().all(is_in_cell)
                || cell.plain_words.iter().all(|it| it.len() > 1 && self.plain_words.contains(it))
                || closest_match(&cell.name, std::iter::once(self.name.as_str())).is_some());
        let has_key = |key: &String| {
            let is_separator = |c: char| !c.is_alphanumeric() && !key.contains(c);
            (key.len() >= MIN_MENTIONED_KEY_LENGTH || key.contains('@'))
                && cell.name.split(is_separator).any(|it| it.trim_start_matches('0') == key)
        };
        has_name || self.keys.iter().any(has_key)
    }

    /// Whether both have a mail address, or both have an ID.
    fn has_comparable_keys(&self, other: &Self) -> bool {
        let is_comparable =
            |key: &String| other.keys.iter().any(|it| it.contains('@') == key.contains('@'));
        self.keys.iter().any(is_comparable)
    }

    /// Whether both have a name, and neither name is a short form of the other.
    pub(super) fn has_other_name(&self, other: &Self) -> bool {
        self.has_similar_name(other) == Some(false)
    }

    /// Whether each word of one name starts a word of the other, as in "A. Lee" and "Ada May Lee".
    /// Returns `None` if a name is missing.
    fn has_similar_name(&self, other: &Self) -> Option<bool> {
        let abbreviates = |short: &[String], long: &[String]| {
            short.iter().all(|start| long.iter().any(|word| word.starts_with(start)))
        };
        let (own, other) = (&self.plain_words, &other.plain_words);
        (!own.is_empty() && !other.is_empty())
            .then(|| abbreviates(own, other) || abbreviates(other, own))
    }

    /// A list can have an ID in place of the name.
    fn has(&self, key: &String) -> bool {
        self.name == *key || self.keys.contains(key)
    }

    fn shared_keys(&self, other: &Self) -> usize {
        let is_shared = |key: &&String| other.keys.contains(key);
        self.keys.iter().filter(is_shared).count()
    }
}

fn sorted_words(name: &str) -> Vec<String> {
    let words = name.split(|c: char| !c.is_alphanumeric());
    let mut words = Vec::from_iter(words.filter(|word| !word.is_empty()).map(String::from));
    if words.len() > 1 && words.concat().chars().all(names::is_chinese) {
        words = vec![words.concat()];
    }
    words.sort();
    words
}

/// A spreadsheet drops the leading zeros of an ID, and CSV output can add an apostrophe. NFKC
/// composes accents, and replaces the full-width letters and digits of Chinese input methods.
pub(super) fn normalize(text: &str) -> String {
    let text = String::from_iter(text.nfkc());
    text.trim_start_matches(['\'', '0']).to_lowercase()
}
