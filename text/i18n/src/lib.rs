//! The English and Chinese texts of the web app and the narration, with their keys, placeholders
//! and markup. The texts are in `locales/`, and `build.rs` generates a constant for each key.
//!
//! This crate is internal, and its paths can change. However, `story` re-exports [`locale`],
//! [`keys`], [`rich_text`] and [`args!`], so their documented items must stay compatible.
//!
//! # Removing a key
//!
//! The constant of a released key is a public item of `story`. When you remove the key from the
//! locale files, define its constant in `keys.rs` as an alias of the key that replaces it:
//!
//! ```text
//! /// The former name of [`APP_CLOSE`].
//! #[deprecated(note = "use `APP_CLOSE`")]
//! pub const APP_DISMISS: Key = APP_CLOSE;
//! ```
//!
//! If no key replaces it, use `Key("app.dismiss")`, whose text is then the key itself. Do not
//! remove a released key of the group `told`, because it is also a variant of [`Sentence`].
#![doc(hidden)]
#![forbid(unsafe_code)]

mod compat;
mod depth;
pub mod keys;
pub mod locale;
pub mod rich_text;

pub use depth::Depth;
pub use keys::{Key, Sentence};
pub use locale::Locale;

#[cfg(test)]
mod tests;
