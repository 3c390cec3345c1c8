//! Parses one command according to its [`CommandSpec`].
use super::commands;
use super::lex::{self, In, Parsed, SyntaxError};
use super::scope::Scope;
use super::table::{Arg, Form, Row, one_of};
use super::value::{self, Value};
use raft_core::NodeId;
use std::fmt;

/// A parsed command. [`compile`](super::command::compile) checks that its values are consistent.
#[derive(Clone)]
pub(super) struct Statement {
    pub(super) row: &'static Row,
    /// The values given for each argument, in the order of `spec.args`.
    values: Vec<Vec<Value>>,
    /// The byte offset where each value starts, including its `name=` prefix.
    places: Vec<Vec<usize>>,
    /// The byte offset of the end of the command.
    end: usize,
}

impl PartialEq for Statement {
    fn eq(&self, other: &Self) -> bool {
        self.row.name == other.row.name && self.values == other.values
    }
}

impl Statement {
    /// Parses a command that takes up the whole input.
    pub(super) fn read(input: &mut In<'_>, scope: &Scope) -> Parsed<Self> {
        lex::skip_whitespace(input);
        let at = lex::offset(input);
        let name = lex::word(input).ok_or_else(|| SyntaxError::new(at, COMMAND))?;
        let row = commands::find(name).ok_or_else(|| unknown_command(at, name))?;
        let mut statement = Self {
            row,
            values: vec![Vec::new(); row.args.len()],
            places: vec![Vec::new(); row.args.len()],
            end: 0,
        };
        loop {
            statement.end = lex::offset(input);
            lex::skip_whitespace(input);
            if input.is_empty() {
                break;
            }
            statement.argument(input, scope)?;
        }
        let missing = statement.not_given().find(|(_, arg)| !arg.optional);
        let expected = match missing {
            Some((_, arg)) if arg.form == Form::Named => arg.usage(),
            Some((_, arg)) => arg.kind.expected(),
            None => return Ok(statement),
        };
        Err(SyntaxError::new(statement.end, expected))
    }

    /// Returns whether any node argument is `leader`.
    pub(super) fn names_leader(&self) -> bool {
        self.with_leader(0) != *self
    }

    /// Returns a copy in which `leader` is replaced with a node id.
    pub(super) fn with_leader(&self, leader: NodeId) -> Self {
        let mut statement = self.clone();
        for value in statement.values.iter_mut().flatten() {
            *value = value.with_leader(leader);
        }
        statement
    }

    /// Returns the first value of an argument, if it was given.
    pub(super) fn get(&self, name: &str) -> Option<&Value> {
        self.all(name).first()
    }

    /// Returns all values of an argument, in order.
    pub(super) fn all(&self, name: &str) -> &[Value] {
        self.row.arg(name).map_or(&[], |at| &self.values[at])
    }

    /// Returns the byte offset of the value at `position` of an argument, or the end of the command
    /// if that value was not given.
    pub(super) fn place(&self, name: &str, position: usize) -> usize {
        let places = self.row.arg(name).and_then(|at| self.places.get(at));
        let place = places.and_then(|places| places.get(position));
        place.copied().unwrap_or(self.end)
    }

    /// Returns the index and specification of each argument that has no value yet.
    fn not_given(&self) -> impl Iterator<Item = (usize, &'static Arg)> {
        let args = self.row.args.iter().enumerate();
        args.filter(|(at, _)| self.values[*at].is_empty())
    }

    /// Parses the next argument. Required positional arguments come first, then arguments with a
    /// name, then optional positional and variadic arguments.
    fn argument(&mut self, input: &mut In<'_>, scope: &Scope) -> Parsed<()> {
        let at = lex::offset(input);
        let positional = self.not_given().find(|(_, arg)| arg.form == Form::At);
        if let Some((index, _)) = positional.filter(|(_, arg)| !arg.optional) {
            return self.put(index, at, input, scope);
        }
        if let Some(index) = self.keyed(input)? {
            return self.put(index, at, input, scope);
        }
        let mut args = self.row.args.iter().enumerate();
        let rest = args.find(|(_, arg)| arg.form == Form::Rest);
        match positional.or(rest) {
            Some((index, _)) => self.put(index, at, input, scope),
            None => Err(self.unexpected(at, input)),
        }
    }

    /// Parses a value for the argument at `index`, which starts at `offset`.
    fn put(&mut self, index: usize, at: usize, input: &mut In<'_>, scope: &Scope) -> Parsed<()> {
        let value = value::read(input, self.row.args[index].kind, scope)?;
        self.values[index].push(value);
        self.places[index].push(at);
        Ok(())
    }

    /// Consumes `name=`, a flag or the keyword before a value, and returns the index of that
    /// argument. Returns `None` if the next word does not name an argument.
    fn keyed(&self, input: &mut In<'_>) -> Parsed<Option<usize>> {
        let at = lex::offset(input);
        let mut ahead = *input;
        let word = lex::name(&mut ahead).unwrap_or_default();
        let Some(index) = self.row.arg(word) else {
            return Ok(None);
        };
        let arg = &self.row.args[index];
        match arg.form {
            Form::Named if lex::take(&mut ahead, "=") => {}
            Form::Named => return Err(SyntaxError::new(at, arg.usage())),
            Form::Flag if lex::at_gap(&ahead) => {}
            Form::After if lex::at_gap(&ahead) => lex::skip_whitespace(&mut ahead),
            _ => return Ok(None),
        }
        if !self.values[index].is_empty() {
            return Err(SyntaxError::new(at, format!("`{word}` once only")));
        }
        *input = ahead;
        Ok(Some(index))
    }

    /// Returns the error for a word that matches no argument.
    fn unexpected(&self, at: usize, input: &mut In<'_>) -> SyntaxError {
        let written = lex::token(input, &|c| !c.is_whitespace() && c != '=').unwrap_or_default();
        let names: Vec<&str> = self.not_given().map(|(_, arg)| arg.name).collect();
        match names.is_empty() {
            true => SyntaxError::new(at, "the end of the command"),
            false => SyntaxError::new(at, one_of(&names)).suggest(written, &names),
        }
    }
}

fn unknown_command(at: usize, name: &str) -> SyntaxError {
    let expected = match name {
        super::SEPARATOR => "a command; a scenario records no output".to_string(),
        _ => COMMAND.to_string(),
    };
    let names: Vec<_> = commands::all().map(|row| row.name).collect();
    SyntaxError::new(at, expected).suggest(name, &names)
}

/// The `expected` text of an unknown-command error, by which the `file` module recognizes it.
pub(super) const COMMAND: &str = "a command";

/// Formats the canonical text, which omits the offsets.
impl fmt::Debug for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Formats the canonical text.
impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.row.name)?;
        for (arg, values) in self.row.args.iter().zip(&self.values) {
            for value in values {
                match arg.form {
                    Form::At | Form::Rest => write!(f, " {value}")?,
                    Form::Named => write!(f, " {}={value}", arg.name)?,
                    Form::Flag => write!(f, " {}", arg.name)?,
                    Form::After => write!(f, " {} {value}", arg.name)?,
                }
            }
        }
        Ok(())
    }
}
