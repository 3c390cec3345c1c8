//! A value that exists once per language.
use crate::args::Args;
use crate::language::Language;
use crate::template;

/// A text in every language. `Localized` is a template, and `Localized<String>` is formatted text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Localized<T = &'static str> {
    /// The English text.
    pub en: T,
    /// The Chinese text.
    pub zh: T,
}

impl<T> Localized<T> {
    /// Builds the text by calling `text` once per language.
    pub fn from_fn(mut text: impl FnMut(Language) -> T) -> Self {
        Self { en: text(Language::English), zh: text(Language::Chinese) }
    }

    /// Returns the text in one language, without interpreting placeholders.
    pub fn get(&self, language: Language) -> &T {
        match language {
            Language::English => &self.en,
            Language::Chinese => &self.zh,
        }
    }
}

impl Localized {
    /// Fills the template of one language.
    pub fn format(&self, language: Language, args: &Args) -> String {
        template::fill(self.get(language), &|name| args.value(name, language))
    }

    /// Fills the templates of both languages.
    pub fn format_both(&self, args: &Args) -> Localized<String> {
        Localized::from_fn(|language| self.format(language, args))
    }
}

/// Converts to an array that can be indexed with `language as usize`.
impl<T> From<Localized<T>> for [T; 2] {
    fn from(text: Localized<T>) -> Self {
        [text.en, text.zh]
    }
}
