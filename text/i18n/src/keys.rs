//! The keys of all texts, generated from `text/i18n/locales/en.json` by `build.rs`.
//!
//! A constant's name is its key in upper case, with `_` for every character that is not a letter or
//! a digit: `app.name` is [`APP_NAME`].

use std::fmt;

/// The key of a text in the locale files. Every value is one of the constants in this module, so
/// its English text exists unless the constant is deprecated.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// The position in `NAMES`, and in the list of a language's texts.
    index: u32,
}

impl Key {
    /// Returns the key as it is spelled in the locale files, such as `app.name`.
    pub const fn as_str(self) -> &'static str {
        NAMES[self.index()]
    }

    pub(crate) const fn index(self) -> usize {
        self.index as usize
    }

    /// Returns what is shown in place of a missing text.
    pub(crate) const fn placeholder(self) -> &'static str {
        if cfg!(feature = "nameless-keys") { "?" } else { self.as_str() }
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Key").field(&self.placeholder()).finish()
    }
}

/// Iterates over the keys that have a text, in ascending order.
pub(crate) fn with_text() -> impl Iterator<Item = &'static str> {
    NAMES[..TEXT_COUNT].iter().copied()
}

include!(concat!(env!("OUT_DIR"), "/keys.rs"));

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Locale;

    #[test]
    fn the_list_has_the_keys_of_each_language_in_their_order() {
        for locale in [Locale::EN, Locale::ZH] {
            assert!(with_text().eq(locale.texts().keys()));
        }
    }

    #[test]
    fn constants_are_named_after_their_keys() {
        assert_eq!(APP_NAME.as_str(), "app.name");
        assert_eq!(CHECK_LOG_MATCHING.as_str(), "check.log-matching");
        assert_eq!(Sentence::DropsAllWhy.key(), TOLD_DROPS_ALL_WHY);
    }

    #[test]
    #[allow(deprecated)]
    fn a_released_key_without_a_text_shows_its_name() {
        assert_eq!(Locale::EN.get(released::NETWORK_SIDE), "network.side");
    }
}
