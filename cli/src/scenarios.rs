//! The names of the built-in scenarios, for the help and for errors.
use script::library;

/// Returns the names of all built-in scenarios, separated by commas.
pub(crate) fn names() -> String {
    [library::ALL, library::STORIES].concat().join(", ")
}

/// Returns the section of the main help that lists the built-in scenarios.
pub(crate) fn help() -> String {
    format!("Built-in scenarios, which you can name in place of a script:\n  {}\n\n", names())
}
