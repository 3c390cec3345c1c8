//! English and Chinese texts.
//!
//! [`template`] fills the texts of all pages. The app loads one language at a time, through the
//! crate `i18n`. The other pages and their commands have both languages at once: a [`Localized`]
//! holds one template per [`Language`], and [`Args`] holds the values to insert.
#![forbid(unsafe_code)]

mod args;
mod escape;
pub mod html;
mod language;
mod localized;
pub mod preferences;
pub mod template;

pub use args::Args;
pub use escape::escape_controls;
pub use language::Language;
pub use localized::Localized;
