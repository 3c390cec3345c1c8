//! Recognizes a student in another class list, where the name can be spelled differently.
use super::{Student, names};

/// A student's identifiers and name, in a form that can be compared.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Identity {
    /// The mail addresses and IDs.
    keys: Vec<String>,
    name: String,
    /// The sorted words of the name, so that "Lee, Ada" equals "Ada Lee".
    words: Vec<String>,
}

/// The result of searching a list for a student.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Match {
    At(usize),
    /// The name matches at this index, but both sides have identifiers and none is the same.
    OnlyByName(usize),
    Several,
    None,
}

impl Identity {
    pub(crate) fn new(student: &Student) -> Self {
        let is_id = |text: &str| text.contains(|c: char| c == '@' || c.is_ascii_digit());
        // Namesakes are written as `Li (li@example.org)`.
        let namesake = (student.name.strip_suffix(')')).and_then(|it| it.rsplit_once(" ("));
        let (name, id) = (namesake.filter(|(_, id)| is_id(id))).unwrap_or((&student.name, ""));
        let keys = student.identifiers.iter().filter(|it| it.is_key);
        let keys = keys.map(|it| it.value.as_str()).chain([id]).map(normalize);
        let name = normalize(name);
        let mut words =
            Vec::from_iter(name.split(|c: char| !c.is_alphanumeric()).map(String::from));
        words.retain(|word| !word.is_empty());
        if words.concat().chars().all(names::is_chinese) {
            words = vec![words.concat()];
        }
        words.sort();
        Self {
            keys: keys.filter(|key| !key.is_empty()).collect(),
            name,
            words,
        }
    }

    /// Searches `list` by each identifier, then by the name, then by the name's words. If several
    /// students pass one of these tests, the later tests choose among them.
    pub(crate) fn find_in(&self, list: &[Self]) -> Match {
        // A list can have an ID in place of the name.
        let has = |other: &Self, key: &String| other.name == *key || other.keys.contains(key);
        let keys = self.keys.iter().chain([&self.name]);
        let by_key = keys.map(|key| Vec::from_iter(list.iter().map(|other| has(other, key))));
        let by_words = Vec::from_iter(list.iter().map(|other| other.words == self.words));
        let mut found: Option<Vec<usize>> = None;
        for passes in by_key.chain([by_words]) {
            let mut left = found.clone().unwrap_or_else(|| (0..list.len()).collect());
            left.retain(|&at| passes[at]);
            found = Some(left).filter(|left| !left.is_empty()).or(found);
        }
        match found.as_deref() {
            Some(&[at]) if self.conflicts_with(&list[at]) => Match::OnlyByName(at),
            Some(&[at]) => Match::At(at),
            Some(_) => Match::Several,
            None => Match::None,
        }
    }

    fn conflicts_with(&self, other: &Self) -> bool {
        let shares_key = self.keys.iter().any(|key| other.keys.contains(key));
        !self.keys.is_empty() && !other.keys.is_empty() && !shares_key
    }
}

/// A spreadsheet drops the leading zeros of an ID, and CSV output can add an apostrophe.
fn normalize(text: &str) -> String {
    text.trim_start_matches(['\'', '0']).to_lowercase()
}
