//! Orders the sentences of a result, and chooses those for which it has room. The history has the
//! others.

use super::Conclusion;
use i18n::Locale;
use i18n::rich_text::{self, RichText, plain};
use raft_core::{Index, NodeId};
use sentences::speaker::word_count;
use sorting::SortWithKey;

const MAX_SENTENCES: usize = 3;
const MAX_WORDS: usize = 40;

/// The order of a result's sentences.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// A violation, the loss of a committed write, or a stale read.
    Alarm,
    /// The cluster has no quorum, or several leaders.
    Trouble,
    /// An outcome since the latest actions.
    Latest,
    Older,
    /// A fault that remains, which the diagram shows too.
    Fault,
}

pub(super) struct Sentence {
    pub rank: Rank,
    pub text: RichText,
    /// They can refer to the text as "it", so none is shown without the ones before it.
    pub reasons: Vec<RichText>,
    /// The nodes that the text names.
    pub nodes: Vec<NodeId>,
    /// The index of the last undecided write that the text names.
    pub waiting_index: Option<Index>,
}

impl Sentence {
    pub(super) fn new(rank: Rank, text: RichText, reasons: Vec<RichText>) -> Self {
        Sentence { rank, text, reasons, nodes: Vec::new(), waiting_index: None }
    }

    fn texts(&self) -> impl Iterator<Item = &RichText> {
        std::iter::once(&self.text).chain(&self.reasons)
    }
}

/// Returns `None` if there is no sentence.
pub(super) fn fit(locale: Locale, mut sentences: Vec<Sentence>) -> Option<Conclusion> {
    sentences.sort_with_key(|it| it.rank);
    let nodes = sentences.first()?.nodes.clone();
    let mut room =
        Room { locale, sentences: &sentences, shown: vec![0; sentences.len()], words: 0 };
    room.extend(0, 1);
    room.add_rank(Rank::Alarm);
    room.add_rank(Rank::Trouble);
    let is_outcome = |it: &Sentence| matches!(it.rank, Rank::Latest | Rank::Older);
    if let Some(first_outcome) = sentences.iter().position(is_outcome) {
        room.extend(first_outcome, 1);
    }
    // The headline's first reason matters more than the lesser outcomes.
    room.extend(0, 2);
    room.add_rank(Rank::Latest);
    room.add_rank(Rank::Fault);
    room.add_rank(Rank::Older);
    room.add_reasons();

    let chosen = sentences.iter().zip(room.shown).filter(|(_, shown)| *shown > 0);
    let waiting_index = chosen.clone().find_map(|(sentence, _)| sentence.waiting_index);
    let mut texts = chosen.flat_map(|(sentence, shown)| sentence.texts().take(shown).cloned());
    let headline = texts.next()?;
    let explanation = rich_text::join_sentences(locale, texts);
    Some(Conclusion { headline, nodes, waiting_index, explanation })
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
            let is_full = self.shown.iter().sum::<usize>() == MAX_SENTENCES;
            if is_full || words > MAX_WORDS && self.words > 0 {
                return;
            }
            self.words = words;
            self.shown[at] += 1;
        }
    }
}
