//! The types that every other part of the store may use: the options, the preferences, the notices,
//! and the catalogue of built-in lessons and scenarios.

pub mod catalogue;
pub mod diagram_choice;
pub mod digest;
pub mod lines;
pub mod notice;
pub mod options;
pub(super) mod pending;
pub mod prefs;
pub mod saving;
pub mod scenarios;
pub mod speed;
pub(crate) mod stories;
pub mod tabs;

/// Returns the value in `all` whose name, according to `as_str`, is `name`.
pub(crate) fn find_by_name<T: Copy>(
    all: &[T],
    as_str: fn(T) -> &'static str,
    name: &str,
) -> Option<T> {
    all.iter().copied().find(|value| as_str(*value) == name)
}
