//! The English and Chinese texts of the web app and the narration, with their keys, placeholders
//! and markup. The texts are in `locales/`, and `build.rs` generates a constant for each key.
//!
//! This crate is internal, and its paths can change. However, `story` re-exports [`locale`],
//! [`keys::released`], [`rich_text`], [`Depth`] and [`args!`], so their released items must stay
//! compatible.
//!
//! `released_keys.txt` lists the keys that `story` exports, and it never changes. To add or remove
//! a text, edit only the locale files. A new key is a constant in [`keys`] alone, and never a
//! variant of [`Sentence`]. A released key whose text is removed becomes a deprecated constant.
#![forbid(unsafe_code)]

mod depth;
pub mod keys;
pub mod locale;
pub mod rich_text;

pub use depth::Depth;
pub use keys::{Key, Sentence};
pub use locale::Locale;

#[cfg(test)]
mod tests;
