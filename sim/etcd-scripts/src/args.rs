//! Typed access to the arguments of a directive, with errors that point at the invalid argument.
use crate::ScriptError;
use crate::{Arg, Directive};
use raft_core::NodeId;
use std::str::FromStr;

/// The arguments of one directive.
#[derive(Clone, Copy)]
pub struct Args<'a> {
    directive: &'a Directive,
}

impl<'a> Args<'a> {
    /// Wraps the arguments of `directive`.
    pub fn new(directive: &'a Directive) -> Self {
        Self { directive }
    }

    /// Returns all arguments in the order in which they are written.
    pub fn all(self) -> &'a [Arg] {
        &self.directive.args
    }

    /// Returns the argument at the 0-based `position`, or an error saying that `expected` is
    /// missing.
    pub fn positional(self, position: usize, expected: &str) -> Result<&'a Arg, ScriptError> {
        self.all().get(position).ok_or_else(|| self.missing(expected))
    }

    /// Parses the key of the argument at `position` as a number. A sign is allowed, as in Go's
    /// `Atoi`.
    pub fn number<T: FromStr>(self, position: usize, expected: &str) -> Result<T, ScriptError> {
        let arg = self.positional(position, expected)?;
        arg.key.parse().map_err(|_| self.wrong(arg, expected))
    }

    /// Parses the key of the argument at `position` as a node id.
    pub fn node(self, position: usize) -> Result<NodeId, ScriptError> {
        self.number(position, "a node id")
    }

    /// Parses every argument that has no value as a node id.
    pub fn nodes(self) -> Result<Vec<NodeId>, ScriptError> {
        let without_values = self.all().iter().filter(|arg| arg.vals.is_empty());
        without_values
            .map(|arg| arg.key.parse().map_err(|_| self.wrong(arg, "a node id")))
            .collect()
    }

    /// Parses the value of the argument `key=value`. Fails unless the argument has exactly one
    /// value.
    pub fn value<T: FromStr>(self, key: &str, expected: &str) -> Result<T, ScriptError> {
        let usage = format!("{key}={expected}");
        let arg =
            self.all().iter().find(|arg| arg.key == key).ok_or_else(|| self.missing(&usage))?;
        match &arg.vals[..] {
            [value] => self.parse(arg, value, expected),
            _ => Err(self.wrong(arg, &usage)),
        }
    }

    /// Parses `value`, which belongs to `arg`. A leading `+` is rejected.
    pub fn parse<T: FromStr>(
        self,
        arg: &Arg,
        value: &str,
        expected: &str,
    ) -> Result<T, ScriptError> {
        let unsigned = !value.starts_with('+');
        value
            .parse()
            .ok()
            .filter(|_| unsigned)
            .ok_or_else(|| self.wrong_value(arg, value, expected))
    }

    /// Parses `value`, which belongs to `arg`, as a boolean in any form that Go's `ParseBool`
    /// accepts.
    pub fn boolean(self, arg: &Arg, value: &str) -> Result<bool, ScriptError> {
        parse_bool(value).ok_or_else(|| self.wrong_value(arg, value, "true or false"))
    }

    /// Fails if there are more than `count` arguments.
    pub(crate) fn expect_at_most(self, count: usize) -> Result<(), ScriptError> {
        match self.all().get(count) {
            Some(arg) => Err(self.wrong(arg, "the end of the command")),
            None => Ok(()),
        }
    }

    /// Returns the error for finding `arg` instead of `expected`.
    pub fn wrong(self, arg: &Arg, expected: &str) -> ScriptError {
        self.wrong_value(arg, &arg_text(arg), expected)
    }

    /// Returns the error for finding `value` in `arg` instead of `expected`.
    pub(crate) fn wrong_value(self, arg: &Arg, value: &str, expected: &str) -> ScriptError {
        self.error(arg.column, expected, Some(value))
    }

    /// Returns the error for a directive that ends before the `expected` argument.
    pub fn missing(self, expected: &str) -> ScriptError {
        self.error(self.directive.text.chars().count() + 1, expected, None)
    }

    fn error(self, column: usize, expected: &str, found: Option<&str>) -> ScriptError {
        ScriptError::unexpected(self.directive.line, column, expected.into(), found)
    }
}

/// Formats an argument in script syntax, without spaces between its values.
pub(crate) fn arg_text(arg: &Arg) -> String {
    match &arg.vals[..] {
        [] => arg.key.clone(),
        [value] => format!("{}={value}", arg.key),
        values => format!("{}=({})", arg.key, values.join(",")),
    }
}

/// Parses a boolean like Go's `strconv.ParseBool`.
pub fn parse_bool(text: &str) -> Option<bool> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}
