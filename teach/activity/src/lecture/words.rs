//! The lecturer's own words on a slide, and how a link says which slide they belong to.
use super::Slide;
use course::legacy_names;

/// What replaces the heading, the text and the speaker note of a slide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Words {
    /// Plain text. If it is empty, the slide keeps its heading.
    pub heading: String,
    /// [Markdown](super::markdown). An empty text hides that of the slide.
    pub text: Option<String>,
    /// Plain text. If it is empty, a card keeps its notes.
    pub note: String,
}

impl Words {
    /// Returns whether the audience sees any of these words.
    pub fn rewords(&self) -> bool {
        !self.heading.is_empty() || self.text.is_some()
    }
}

/// Words in a link. They name their slide, because its number shifts if a lesson gains a card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredWords {
    pub(super) key: String,
    /// The number of earlier slides with the same key.
    pub(super) repeat: usize,
    pub(super) words: Words,
}

impl Slide {
    /// Returns the name under which a link stores this slide's words.
    pub(super) fn key(&self) -> String {
        match self {
            Slide::Title(title) => format!("@{}", title.heading),
            Slide::Step(_, mark) => format!("@{}", mark.position),
            Slide::Card { lesson, name } => format!("{lesson}:{name}"),
            Slide::Source(step) => step.to_string(),
            // Writing a link changes the number of a missing item.
            Slide::Missing(part) if part.starts_with('@') => "@".to_owned(),
            Slide::Missing(part) => part.clone(),
        }
    }
}

impl StoredWords {
    /// Returns the index of the slide, given the keys of all slides. Follows a renamed card.
    pub(super) fn find_slide(&self, keys: &[String]) -> Option<usize> {
        let find = |key: &str| (0..keys.len()).filter(|at| keys[*at] == key).nth(self.repeat);
        find(&self.key).or_else(|| {
            let (lesson, name) = self.key.split_once(':')?;
            find(&format!("{lesson}:{}", legacy_names::card(lesson, name)?))
        })
    }
}
