//! English and Chinese text templates for the etcd tools.
//!
//! A [`Localized`] holds one template per [`Language`], and [`Args`] holds the values to insert.
//!
//! | Syntax | Meaning |
//! |---|---|
//! | `{name}` | The value of the argument `name`. It is inserted as is, never parsed. |
//! | `{name\|one\|other}` | `one` if the count of `name` is 1, otherwise `other`. |
//! | `[text]` | An optional part, omitted if an argument that it uses is missing. |
//! | `\{` | A literal `{`. A backslash escapes any character. |
//!
//! Plural forms and optional parts can contain placeholders. Outside an optional part, a
//! placeholder without an argument is printed as `{name}`.
//!
//! ```
//! use bilingual::{Args, Language};
//!
//! bilingual::templates! {
//!     /// A member's log is shorter than the leader's.
//!     const BEHIND = {
//!         en: "{member} lacks {count} {count|entry|entries}[ of {leader}].",
//!         zh: "{member} 缺少[ {leader} 的] {count} 个条目。",
//!     };
//! }
//!
//! let args = Args::new().text("member", "m2").count("count", 1);
//! assert_eq!(BEHIND.format(Language::English, &args), "m2 lacks 1 entry.");
//! assert_eq!(BEHIND.format_both(&args).zh, "m2 缺少 1 个条目。");
//! ```
#![forbid(unsafe_code)]

mod args;
mod escape;
pub mod html;
mod language;
mod localized;
mod parse;
pub mod preferences;
pub mod procedure;
mod template;

pub use args::Args;
pub use escape::escape_controls;
pub use language::Language;
pub use localized::Localized;
pub use template::TemplateError;

/// Defines [`Localized`] constants, and a unit test that calls [`Localized::check`] on each of
/// them. Use it at most once per module. The crate documentation has an example.
#[macro_export]
macro_rules! templates {
    ($(
        $(#[$attribute:meta])*
        $visibility:vis const $name:ident = { en: $en:expr, zh: $zh:expr $(,)? };
    )*) => {
        $(
            $(#[$attribute])*
            $visibility const $name: $crate::Localized = $crate::Localized { en: $en, zh: $zh };
        )*

        #[cfg(test)]
        #[test]
        fn templates_have_the_same_placeholders_in_both_languages() {
            for (name, template) in [$((stringify!($name), $name)),*] {
                assert_eq!(template.check(), Ok(()), "{name}");
            }
        }
    };
}
