//! Chooses the sentences for which a result has room. The history has the others.

use i18n::Locale;
use i18n::rich_text::{RichText, plain};
use raft_core::NodeId;
use wording::speaker::word_count;

/// The most words in a result.
const MAX_WORDS: usize = 50;

/// The order in which sentences get room.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Rank {
    /// The number of writes that are not named, which must not go unnoticed.
    Count,
    Outcome,
    /// The state of the cluster, which the diagram shows too.
    Circumstance,
}

pub(super) struct Sentence {
    pub rank: Rank,
    pub text: RichText,
    /// They can refer to the text as "it", so none is shown without the ones before it.
    pub reasons: Vec<RichText>,
    /// The nodes that the text names.
    pub nodes: Vec<NodeId>,
}

/// Returns the texts that fit, in their order. The first sentence is always among them.
pub(super) fn fit(locale: Locale, sentences: &[Sentence]) -> Vec<RichText> {
    let mut room = Room { locale, sentences, shown: vec![0; sentences.len()], words: 0 };
    room.extend(0, 1);
    room.add_rank(Rank::Count);
    // The headline's first reason matters more than the lesser outcomes.
    room.extend(0, 2);
    room.add_rank(Rank::Outcome);
    room.add_reasons();
    room.add_rank(Rank::Circumstance);
    let chosen = sentences.iter().zip(room.shown);
    chosen.flat_map(|(sentence, shown)| sentence.texts().take(shown).cloned()).collect()
}

impl Sentence {
    fn texts(&self) -> impl Iterator<Item = &RichText> {
        std::iter::once(&self.text).chain(&self.reasons)
    }
}

struct Room<'a> {
    locale: Locale,
    sentences: &'a [Sentence],
    /// How many texts of each sentence are shown.
    shown: Vec<usize>,
    words: usize,
}

impl Room<'_> {
    fn add_rank(&mut self, rank: Rank) {
        for (at, sentence) in self.sentences.iter().enumerate() {
            if sentence.rank == rank {
                self.extend(at, 1);
            }
        }
    }

    /// Adds the reasons of the sentences that are shown.
    fn add_reasons(&mut self) {
        for at in 0..self.sentences.len() {
            if self.shown[at] > 0 {
                self.extend(at, usize::MAX);
            }
        }
    }

    /// Shows up to `count` texts of the sentence at `at`, as far as they fit.
    fn extend(&mut self, at: usize, count: usize) {
        for text in self.sentences[at].texts().take(count).skip(self.shown[at]) {
            let words = self.words + word_count(self.locale, &plain(text));
            if words > MAX_WORDS && self.words > 0 {
                return;
            }
            self.words = words;
            self.shown[at] += 1;
        }
    }
}
