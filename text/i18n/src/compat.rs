//! Deprecated names and signatures of items that `story` re-exports.
#![allow(deprecated)]

use crate::rich_text::{self, OptionalParts, RichText, ValueKind};
use crate::{Locale, keys};
use std::borrow::Cow;

#[deprecated(note = "renamed to `Segment`")]
pub use crate::rich_text::Segment as Piece;

/// The former name of [`RichText`].
#[deprecated(note = "renamed to `RichText`")]
pub type Prose = RichText;

/// The former name of [`OptionalParts`].
#[deprecated(note = "renamed to `OptionalParts`")]
pub type Shown = OptionalParts;

impl Locale {
    /// Returns the text of `key`, or the key itself if there is no such text.
    #[deprecated(note = "use `get` with a `Key`, or `lookup`")]
    pub fn text(self, key: &str) -> Cow<'static, str> {
        if key == keys::LANGUAGE_TAG.as_str() {
            return self.lang().into();
        }
        self.lookup(key).unwrap_or_else(|| key.to_owned().into())
    }

    /// Like [`format`](Self::format), but takes the key as a string.
    #[deprecated(note = "use `format` with a `Key`")]
    pub fn fill(self, key: &str, args: &[(&str, String)]) -> String {
        self.fill_text(&self.text(key), args)
    }
}

/// Like [`rich_text::render`], but takes the key as a string and guesses the kind of each value
/// from its text.
#[deprecated(note = "use `rich_text::render` with a `Key`")]
pub fn prose(locale: Locale, shown: OptionalParts, key: &str, args: &[(&str, String)]) -> RichText {
    let [no_op, change] = [keys::TOLD_THE_EMPTY, keys::TOLD_THE_CHANGE].map(|key| locale.get(key));
    // Callers can still pass the former English phrase for a no-op entry.
    let phrases = [no_op, change, "the empty entry".into()];
    let kind_of = |placeholder: &str| match args.iter().find(|(name, _)| *name == placeholder) {
        Some((_, value)) if phrases.iter().any(|phrase| value.contains(&**phrase)) => {
            ValueKind::Phrase
        }
        _ => ValueKind::Literal,
    };
    rich_text::render_template(locale, shown, &locale.text(key), args, &kind_of)
}
