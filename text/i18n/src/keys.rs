//! The keys of all texts, generated from `text/i18n/locales/en.json` by `build.rs`.
//!
//! A constant's name is its key in upper case, with `_` for every character that is not a letter or
//! a digit: `app.name` is [`APP_NAME`].

use std::fmt;

/// The key of a text in the locale files. Every value is one of the constants in this module, so
/// its English text exists.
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

/// The number of keys.
pub(crate) const TEXT_COUNT: usize = NAMES.len();

/// Iterates over the names of all keys, in ascending order.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    NAMES.iter().copied()
}

include!(concat!(env!("OUT_DIR"), "/keys.rs"));

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Locale;

    #[test]
    fn the_list_has_the_keys_of_each_language_in_their_order() {
        for locale in [Locale::EN, Locale::ZH] {
            assert!(names().eq(locale.texts().keys()));
        }
    }

    #[test]
    fn constants_are_named_after_their_keys() {
        assert_eq!(APP_NAME.as_str(), "app.name");
        assert_eq!(CHECK_LOG_MATCHING.as_str(), "check.log-matching");
    }
}
