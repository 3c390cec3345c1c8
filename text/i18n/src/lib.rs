//! The English and Chinese texts of the web app and the narration, with their keys, placeholders
//! and markup. The texts are in `locales/`, and `build.rs` generates a constant for each key.
#![forbid(unsafe_code)]

mod depth;
pub mod keys;
pub mod locale;
pub mod rich_text;

pub use depth::Depth;
pub use keys::Key;
pub use locale::Locale;

#[cfg(test)]
mod tests;
