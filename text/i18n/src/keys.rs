//! The keys of all texts, generated from `text/i18n/locales/en.json` by `build.rs`.
//!
//! A constant's name is its key in upper case, with `_` for every character that is not a letter or
//! a digit: `app.name` is [`APP_NAME`].

/// The key of a text in the locale files. Every value is one of the constants in this module, so
/// its English text exists unless the constant is deprecated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(&'static str);

impl Key {
    /// Returns the key as it is spelled in the locale files, such as `app.name`.
    pub const fn as_str(self) -> &'static str {
        self.0
    }

    /// Returns a part of `LIST`, so that a program contains each key only once.
    const fn in_list(start: usize, length: usize) -> Self {
        Self(LIST.split_at(start).1.split_at(length).0)
    }
}

/// Iterates over all keys in sorted order.
pub(crate) fn all() -> impl Iterator<Item = &'static str> {
    LIST.split_terminator(' ')
}

include!(concat!(env!("OUT_DIR"), "/keys.rs"));

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Locale;

    #[test]
    fn constants_are_named_after_their_keys() {
        assert_eq!(APP_NAME.as_str(), "app.name");
        assert_eq!(CHECK_LOG_MATCHING.as_str(), "check.log-matching");
        assert_eq!(Sentence::DropsAllWhy.key(), TOLD_DROPS_ALL_WHY);
    }

    #[test]
    fn every_text_in_the_group_told_is_a_sentence() {
        let keys = Locale::EN.texts().keys();
        let expected: Vec<_> = keys.filter(|key| key.starts_with("told.")).collect();
        let sentences = Sentence::ALL.iter();
        let generated: Vec<_> = sentences.map(|sentence| sentence.key().as_str()).collect();
        assert_eq!(generated, expected);
    }
}
