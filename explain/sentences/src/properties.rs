//! What the narration needs to know about a sentence besides its text.

mod details;
#[allow(clippy::wildcard_imports, reason = "the table names many sentences")]
mod essential;
#[allow(clippy::wildcard_imports, reason = "the table names many sentences")]
mod history_table;
mod markers;
#[allow(clippy::wildcard_imports, reason = "the table names many sentences")]
mod several;
#[allow(clippy::wildcard_imports, reason = "the table names every sentence")]
mod table;
#[allow(clippy::wildcard_imports, reason = "the table names many sentences")]
mod zero;

pub(crate) use details::wording_with_details;
pub use essential::is_essential;
pub(crate) use markers::wording_in_view;
pub use several::Plural;
pub use zero::wording;

use crate::claims::Claim;
use crate::fact::{self, Fact, kind};
use i18n::keys::Key;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The values of a `Progress` that no shared sentence shows, so they can differ between its nodes.
pub const PER_NODE_FACTS: &[Fact] = &[fact::matched.any(), fact::next.any()];

/// How much a headline matters to someone who watches the run. "The first time" counts from when
/// the cluster was last at rest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Importance {
    /// A stage that is too small to stop at.
    Minor,
    /// A detail the first time, and left out after that.
    DetailOnce,
    Detail,
    /// Notable the first time, and left out after that.
    NotableOnce,
    /// Notable the first time, and a detail after that.
    Notable,
    /// The result of a write.
    Outcome,
    /// The point of an episode.
    Important,
    /// The leader sends entries, as it does for every write.
    Sending,
    /// Entries reach a quorum, as they do for every write.
    OnQuorum,
    /// A message is lost. That is a detail once for each attempt to send it.
    Loss,
}

/// The properties of some sentences.
pub struct Row {
    keys: &'static [Key],
    /// The statements that must hold for the sentence to be used.
    pub claims: &'static [Claim],
    pub importance: Importance,
    /// Whether the headline follows every proposal, heartbeat or election, once per node.
    pub is_routine: bool,
    /// Whether the headline counts as a repetition while a write is being told.
    pub is_side_effect: bool,
    /// Whether the headline belongs to the repair of the log to which its message goes.
    pub starts_repair: bool,
    /// Whether the sentence compares a count of voters with the quorum. In a joint configuration,
    /// the total does not show which half is short, so another sentence follows it.
    pub counts_voters: bool,
    /// Whether the sentence states a general rule, which a run needs only once.
    pub is_rule: bool,
    /// The fact for the node, if the sentence is also right with a list of nodes in it. A
    /// report of such sentences stands for the same event on several nodes.
    pub shared: Option<Fact<kind::Nodes>>,
}

const fn row(keys: &'static [Key]) -> Row {
    Row {
        keys,
        claims: &[],
        importance: Importance::Notable,
        is_routine: false,
        is_side_effect: false,
        starts_repair: false,
        counts_voters: false,
        is_rule: false,
        shared: None,
    }
}

fn all_rows() -> impl Iterator<Item = &'static Row> {
    table::SENTENCES.iter().chain(history_table::SENTENCES)
}

impl Row {
    /// Returns the properties of a sentence.
    pub fn of(key: Key) -> &'static Row {
        static ROWS: LazyLock<BTreeMap<Key, &Row>> = LazyLock::new(|| {
            let mut rows = BTreeMap::new();
            for row in all_rows() {
                rows.extend(row.keys.iter().map(|key| (*key, row)));
            }
            rows
        });
        ROWS.get(&key).unwrap_or(&const { &self::row(&[]) })
    }

    const fn claims(self, claims: &'static [Claim]) -> Self {
        Row { claims, ..self }
    }

    const fn importance(self, importance: Importance) -> Self {
        Row { importance, ..self }
    }

    const fn minor(self) -> Self {
        self.importance(Importance::Minor)
    }

    const fn routine(self) -> Self {
        Row { is_routine: true, ..self.importance(Importance::DetailOnce) }
    }

    const fn side_effect(self) -> Self {
        Row { is_side_effect: true, ..self }
    }

    const fn starts_repair(self) -> Self {
        Row { starts_repair: true, ..self }
    }

    const fn rule(self) -> Self {
        Row { is_rule: true, ..self }
    }

    const fn shared(self, nodes: Fact<kind::Nodes>) -> Self {
        Row { shared: Some(nodes), ..self }
    }

    const fn counts_voters(self) -> Self {
        Row { counts_voters: true, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::all_rows;
    use i18n::Locale;

    #[test]
    fn no_shared_sentence_shows_a_value_that_can_differ_between_its_nodes() {
        for key in all_rows().filter(|row| row.shared.is_some()).flat_map(|row| row.keys) {
            let shows = |name: &str| Locale::EN.get(*key).contains(&format!("%{{{name}}}"));
            assert!(!super::PER_NODE_FACTS.iter().map(|it| it.placeholder).any(shows), "{key:?}");
        }
    }

    #[test]
    fn no_shared_sentence_has_a_singular_verb_after_its_list_of_nodes() {
        for row in all_rows() {
            let Some(nodes) = row.shared else { continue };
            for key in row.keys {
                let text = Locale::EN.get(*key).replace('*', "");
                for after in text.split(&format!("%{{{}}}", nodes.placeholder)).skip(1) {
                    let mut words = after.split([' ', ',', '.', ':']).take(2);
                    let is_singular = |word: &str| word.ends_with('s') && !word.starts_with('%');
                    assert!(!words.any(is_singular), "{key:?}: {text}");
                }
            }
        }
    }

    #[test]
    fn the_table_lists_every_sentence_once() {
        let mut listed = Vec::from_iter(all_rows().flat_map(|row| row.keys));
        listed.sort();
        let listed = Vec::from_iter(listed.iter().map(|key| key.as_str()));
        let groups = ["told.", "row.", "cause.", "fate.", "conclusion.", "backoff."];
        let is_sentence = |key: &&str| groups.iter().any(|group| key.starts_with(group));
        let keys = Locale::EN.texts().keys().map(String::as_str);
        let mut expected = Vec::from_iter(keys.filter(is_sentence));
        expected.sort_unstable();
        let missing = Vec::from_iter(expected.iter().filter(|key| !listed.contains(key)));
        assert!(missing.is_empty(), "add to the table: {missing:?}");
        assert_eq!(listed, expected, "a key is listed twice");
    }
}
