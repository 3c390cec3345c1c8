//! A fully parsed interaction script. No command runs unless all of them parse.
use super::command::Command;
use crate::{Directive, Form, ScriptError};

/// The commands of an interaction script, in order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Script {
    commands: Vec<(Directive, Command)>,
}

impl Script {
    /// Parses a script in etcd's `datadriven` grammar.
    pub fn parse(source: &str, form: Form) -> Result<Self, ScriptError> {
        Self::from_directives(crate::parse(source, form)?)
    }

    /// Parses each directive as a command, failing at the first invalid one.
    pub fn from_directives(directives: Vec<Directive>) -> Result<Self, ScriptError> {
        let commands = directives.into_iter().map(|directive| {
            let command = Command::parse(&directive)?;
            Ok((directive, command))
        });
        Ok(Self { commands: commands.collect::<Result<_, ScriptError>>()? })
    }

    /// Returns the number of commands.
    pub fn len(&self) -> usize {
        self.commands.len()
    }

    /// Returns whether the script has no commands.
    pub fn is_empty(&self) -> bool {
        self.commands.is_empty()
    }

    /// Iterates over the directives of the commands, in order.
    pub fn directives(&self) -> impl Iterator<Item = &Directive> {
        self.commands.iter().map(|(directive, _)| directive)
    }

    /// Returns an error if etcd's harness would print an error for the command at `line` or ignore
    /// one of its arguments.
    pub fn mistake(&self, line: usize) -> Option<ScriptError> {
        let mut commands = self.commands.iter();
        let (directive, command) = commands.find(|(directive, _)| directive.line == line)?;
        command.mistake(directive)
    }

    /// Returns the command at index `position` with its directive. Panics if there is none.
    pub(super) fn command(&self, position: usize) -> (&Directive, &Command) {
        let (directive, command) = &self.commands[position];
        (directive, command)
    }
}
