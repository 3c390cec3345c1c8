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
pub(super) fn fit(locale: Locale, sentences: Vec<Sentence>) -> Vec<RichText> {
    let ranks = Vec::from_iter(sentences.iter().map(|it| it.rank));
    let texts =
        Vec::from_iter(sentences.into_iter().map(|it| [vec![it.text], it.reasons].concat()));
    let mut room = Room { locale, words: 0, shown: vec![0; texts.len()], texts };
    let with_rank =
        |rank| (1..ranks.len()).zip(&ranks[1..]).filter(move |it| *it.1 == rank).map(|it| it.0);

    room.extend(0, 1);
    with_rank(Rank::Count).for_each(|at| room.extend(at, 1));
    room.extend(0, 2);
    with_rank(Rank::Outcome).for_each(|at| room.extend(at, 1));
    for at in 0..ranks.len() {
        if room.shown[at] > 0 {
            room.extend(at, usize::MAX);
        }
    }
    with_rank(Rank::Circumstance).for_each(|at| room.extend(at, 1));

    let chosen = room.texts.into_iter().zip(room.shown);
    chosen.flat_map(|(texts, shown)| texts.into_iter().take(shown)).collect()
}

struct Room {
    locale: Locale,
    /// Each sentence, followed by its reasons.
    texts: Vec<Vec<RichText>>,
    /// How many of each of those are shown.
    shown: Vec<usize>,
    words: usize,
}

impl Room {
    /// Shows up to `count` texts of the sentence at `at`, as far as they fit.
    fn extend(&mut self, at: usize, count: usize) {
        while self.shown[at] < count
            && let Some(text) = self.texts[at].get(self.shown[at])
        {
            let words = self.words + word_count(self.locale, &plain(text));
            if words > MAX_WORDS && self.words > 0 {
                return;
            }
            self.words = words;
            self.shown[at] += 1;
        }
    }
}
