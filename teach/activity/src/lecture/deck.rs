//! A lecture in the form in which it is edited, and the comparison of two of its versions.
use super::{Contents, LectureLink, Lessons, Outline, Slide, StoredWords, Words};
use std::ops::Range;

/// Everything that the link of a lecture holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deck {
    /// Empty if the lecture has no name.
    pub name: String,
    /// All slides in order.
    pub slides: Vec<WordedSlide>,
    /// The words of cards that are not known, for example because their lesson is being fetched.
    unplaced: Vec<StoredWords>,
}

/// A slide with the lecturer's own words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WordedSlide {
    /// What the slide shows.
    pub slide: Slide,
    /// What replaces its texts.
    pub words: Words,
}

impl WordedSlide {
    /// Returns whether this is a title slide. One with several lines of text is content instead.
    pub fn starts_section(&self) -> bool {
        let has_lines = self.words.text.as_ref().is_some_and(|text| text.contains('\n'));
        matches!(self.slide, Slide::Title(_)) && !has_lines
    }
}

impl From<Slide> for WordedSlide {
    fn from(slide: Slide) -> Self {
        WordedSlide { slide, words: Words::default() }
    }
}

impl Deck {
    /// Puts each of the `words` on its slide.
    pub fn new(name: String, slides: &[Slide], words: Vec<StoredWords>) -> Self {
        let keys = Vec::from_iter(slides.iter().map(Slide::key));
        let slides = slides.iter().cloned().map(WordedSlide::from).collect();
        let mut deck = Deck { name, slides, unplaced: Vec::new() };
        for stored in words {
            match stored.find_slide(&keys) {
                Some(index) => deck.slides[index].words = stored.words,
                None => deck.unplaced.push(stored),
            }
        }
        deck
    }

    /// Reads as much of a composed lecture's link as is intact.
    pub fn read(link: &LectureLink, lessons: &dyn Lessons) -> Self {
        let Contents { name, items, words } = link.contents().unwrap_or_default();
        Deck::new(name, &Outline::of_link(&link.path, &items, lessons).slides, words)
    }

    pub(super) fn stored_words(&self) -> Vec<StoredWords> {
        let keys = Vec::from_iter(self.slides.iter().map(|it| it.slide.key()));
        let mut stored = self.unplaced.clone();
        for (index, WordedSlide { words, .. }) in self.slides.iter().enumerate() {
            if *words != Words::default() {
                let key = keys[index].clone();
                let repeat = keys[..index].iter().filter(|other| **other == key).count();
                stored.push(StoredWords { key, repeat, words: words.clone() });
            }
        }
        stored
    }

    /// Returns the ranges here and in `other` that remain without their common start and end.
    fn difference(&self, other: &Deck) -> (Range<usize>, Range<usize>) {
        let (old, new) = (&self.slides, &other.slides);
        let start = old.iter().zip(new).take_while(|(a, b)| a == b).count();
        let ends = old[start..].iter().rev().zip(new[start..].iter().rev());
        let end = ends.take_while(|(a, b)| a == b).count();
        (start..old.len() - end, start..new.len() - end)
    }

    /// Returns the index that a slide has in a `changed` version, or `None` if it was removed.
    pub fn track(&self, index: usize, changed: &Deck) -> Option<usize> {
        let (slide, (old, new)) = (self.slides.get(index)?, self.difference(changed));
        if !old.contains(&index) {
            return Some(if index < old.start { index } else { index - old.end + new.end });
        }
        let moved = new.clone().find(|at| changed.slides[*at] == *slide);
        let edited = || new.clone().find(|at| changed.slides[*at].slide.key() == slide.slide.key());
        moved.or_else(edited).or((old.len() == new.len()).then_some(index))
    }

    /// Combines two changed versions of this lecture. Returns `None` if their changes overlap.
    pub fn merge(&self, ours: &Deck, theirs: &Deck) -> Option<Deck> {
        let mut merged = theirs.clone();
        if ours.name != self.name {
            if theirs.name != self.name {
                return None;
            }
            merged.name.clone_from(&ours.name);
        }
        let ((old, new), (their_old, their_new)) = (self.difference(ours), self.difference(theirs));
        let start = if old.end <= their_old.start {
            old.start
        } else {
            old.start.checked_sub(their_old.end)? + their_new.end
        };
        let (before, after) = (&theirs.slides[..start], &theirs.slides[start + old.len()..]);
        merged.slides = [before, &ours.slides[new], after].concat();
        Some(merged)
    }
}
