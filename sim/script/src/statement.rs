//! Parses one command according to its [`CommandSpec`].
use super::commands;
use super::lex::{self, ParseResult, SyntaxError, TokenStream};
use super::list::parse_node_id;
use super::scope::Scope;
use super::spec::{ArgSpec, ArgSyntax, ArgType, CommandSpec};
use super::value::{self, Value};
use etcd_scripts::Expected;
use raft_core::NodeId;
use std::fmt;

/// A parsed command. [`compile`](super::command::compile) checks that its values are consistent.
#[derive(Clone)]
pub(super) struct Statement {
    pub(super) spec: &'static CommandSpec,
    /// The values given for each argument, in the order of `spec.args`.
    values: Vec<Vec<Value>>,
    /// The byte offset where each value starts, including its `name=` prefix.
    offsets: Vec<Vec<usize>>,
    /// The byte offset of the end of the command.
    end: usize,
}

impl PartialEq for Statement {
    fn eq(&self, other: &Self) -> bool {
        self.spec.name == other.spec.name && self.values == other.values
    }
}

impl Statement {
    /// Parses a command that takes up the whole input.
    pub(super) fn parse(input: &mut TokenStream<'_>, scope: &Scope) -> ParseResult<Self> {
        lex::skip_whitespace(input);
        let offset = lex::offset(input);
        let name = lex::word(input).ok_or_else(|| SyntaxError::new(offset, Expected::Command))?;
        let spec = commands::find(name).ok_or_else(|| unknown_command(offset, name))?;
        let mut statement = Self {
            spec,
            values: vec![Vec::new(); spec.args.len()],
            offsets: vec![Vec::new(); spec.args.len()],
            end: 0,
        };
        loop {
            statement.end = lex::offset(input);
            lex::skip_whitespace(input);
            if input.is_empty() {
                break;
            }
            statement.parse_argument(input, scope)?;
        }
        let missing = statement.missing_args().find(|(_, arg)| !arg.optional);
        let expected = match missing {
            Some((_, arg)) if arg.syntax == ArgSyntax::Named => arg.usage().into(),
            Some((_, arg)) => arg.kind.expected(),
            None => return Ok(statement),
        };
        Err(SyntaxError::new(statement.end, expected))
    }

    /// Returns whether any node argument is `leader`.
    pub(super) fn refers_to_leader(&self) -> bool {
        self.resolve_leader(0) != *self
    }

    /// Returns a copy in which `leader` is replaced with a node id.
    pub(super) fn resolve_leader(&self, leader: NodeId) -> Self {
        let mut statement = self.clone();
        for value in statement.values.iter_mut().flatten() {
            *value = value.resolve_leader(leader);
        }
        statement
    }

    /// Returns the statement with `number` as the only value of an argument.
    pub(super) fn with_number(mut self, name: &str, number: u64) -> Self {
        if let Some(index) = self.spec.arg_index(name) {
            self.values[index] = vec![Value::Number(number)];
        }
        self
    }

    /// Returns the statement without an argument.
    pub(super) fn without(mut self, name: &str) -> Self {
        if let Some(index) = self.spec.arg_index(name) {
            self.values[index].clear();
        }
        self
    }

    /// Returns the first value of an argument, if it was given.
    pub(super) fn get(&self, name: &str) -> Option<&Value> {
        self.all(name).first()
    }

    /// Returns all values of an argument, in order.
    pub(super) fn all(&self, name: &str) -> &[Value] {
        self.spec.arg_index(name).map_or(&[], |index| &self.values[index])
    }

    /// Returns the byte offset of the value at `position` of an argument, or the end of the command
    /// if that value was not given.
    pub(super) fn value_offset(&self, name: &str, position: usize) -> usize {
        let offsets = self.spec.arg_index(name).and_then(|index| self.offsets.get(index));
        let offset = offsets.and_then(|offsets| offsets.get(position));
        offset.copied().unwrap_or(self.end)
    }

    /// Returns the index and specification of each argument that has no value yet.
    fn missing_args(&self) -> impl Iterator<Item = (usize, &'static ArgSpec)> {
        let args = self.spec.args.iter().enumerate();
        args.filter(|(index, _)| self.values[*index].is_empty())
    }

    /// Parses the next argument. Required positional arguments come first, then arguments with a
    /// name, then optional positional and variadic arguments.
    fn parse_argument(&mut self, input: &mut TokenStream<'_>, scope: &Scope) -> ParseResult<()> {
        let offset = lex::offset(input);
        let positional = self.missing_args().find(|(_, arg)| arg.syntax == ArgSyntax::Positional);
        if let Some((index, _)) = positional.filter(|(_, arg)| !arg.optional) {
            return self.parse_value(index, offset, input, scope);
        }
        if let Some(index) = self.parse_argument_name(input)? {
            return self.parse_value(index, offset, input, scope);
        }
        let mut args = self.spec.args.iter().enumerate();
        let rest = args.find(|(_, arg)| arg.syntax == ArgSyntax::Variadic);
        match positional.or(rest) {
            Some((index, _)) => self.parse_value(index, offset, input, scope),
            None => Err(self.unexpected_argument(offset, input)),
        }
    }

    /// Parses a value for the argument at `index`, which starts at `offset`.
    fn parse_value(
        &mut self,
        index: usize,
        offset: usize,
        input: &mut TokenStream<'_>,
        scope: &Scope,
    ) -> ParseResult<()> {
        let value = value::parse(input, self.spec.args[index].kind, scope)?;
        self.values[index].push(value);
        self.offsets[index].push(offset);
        Ok(())
    }

    /// Consumes `name=`, a flag or the keyword before a value, and returns the index of that
    /// argument. Returns `None` if the next word does not name an argument.
    fn parse_argument_name(&self, input: &mut TokenStream<'_>) -> ParseResult<Option<usize>> {
        let offset = lex::offset(input);
        let mut ahead = *input;
        let word = lex::name(&mut ahead).unwrap_or_default();
        let Some(index) = self.spec.arg_index(word) else {
            return Ok(None);
        };
        let arg = &self.spec.args[index];
        match arg.syntax {
            ArgSyntax::Named if lex::take(&mut ahead, "=") => {}
            ArgSyntax::Named => return Err(SyntaxError::new(offset, arg.usage())),
            ArgSyntax::Flag if lex::at_token_end(&ahead) => {}
            ArgSyntax::AfterKeyword if lex::at_token_end(&ahead) => {
                lex::skip_whitespace(&mut ahead)
            }
            _ => return Ok(None),
        }
        if !self.values[index].is_empty() {
            return Err(SyntaxError::new(offset, Expected::OnlyOnce(word.to_owned())));
        }
        *input = ahead;
        Ok(Some(index))
    }

    /// Returns the error for a word that matches no argument.
    fn unexpected_argument(&self, offset: usize, input: &mut TokenStream<'_>) -> SyntaxError {
        let written = lex::token(input, &|c| !c.is_whitespace() && c != '=').unwrap_or_default();
        let names: Vec<&str> = self.missing_args().map(|(_, arg)| arg.name).collect();
        let has_only_node =
            self.values.iter().flatten().count() == 1 && self.spec.args[0].kind == ArgType::Node;
        if has_only_node && parse_node_id(written).is_some() {
            SyntaxError::new(offset, value::ONE_NODE)
        } else if names.is_empty() {
            SyntaxError::new(offset, Expected::EndOfCommand)
        } else {
            SyntaxError::new(offset, Expected::OneOf(names.clone())).suggest(written, &names)
        }
    }
}

fn unknown_command(offset: usize, name: &str) -> SyntaxError {
    let expected = match name {
        super::SEPARATOR => "a command (scenarios have no recorded output)".into(),
        _ => Expected::Command,
    };
    let names: Vec<_> = commands::all().map(|spec| spec.name).collect();
    let mut error = SyntaxError::new(offset, expected).suggest(name, &names);
    if let Some(equivalent) = meaning_of_guess(name) {
        error.similar = Some(equivalent.to_owned());
    }
    error
}

/// Returns the command that does the work of a common guess, or of a command in etcd's test
/// scripts. The command with the closest spelling can do something quite different.
fn meaning_of_guess(name: &str) -> Option<&'static str> {
    match name {
        "process-ready" | "process-append-thread" | "process-apply-thread" => Some("stage"),
        "deliver-msgs" => Some("deliver"),
        "compact" => Some("snapshot"),
        "tick-election" | "tick-heartbeat" => Some("tick"),
        "slow-disk" => Some("set node=1 fsync=500ms"),
        "stop" | "kill" => Some("crash"),
        "start" => Some("restart"),
        "wait" | "sleep" => Some("run"),
        "timeout" | "elect" => Some("campaign"),
        "transfer" => Some("transfer-leadership"),
        "remove-node" => Some("propose-conf-change"),
        "pre-vote" | "prevote" => Some("set prevote=true"),
        _ => None,
    }
}

/// Formats the canonical text, which omits the offsets.
impl fmt::Debug for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Formats the canonical text.
impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.spec.name)?;
        for (arg, values) in self.spec.args.iter().zip(&self.values) {
            for value in values {
                match arg.syntax {
                    ArgSyntax::Positional | ArgSyntax::Variadic => write!(f, " {value}")?,
                    ArgSyntax::Named => write!(f, " {}={value}", arg.name)?,
                    ArgSyntax::Flag => write!(f, " {}", arg.name)?,
                    ArgSyntax::AfterKeyword => write!(f, " {} {value}", arg.name)?,
                }
            }
        }
        Ok(())
    }
}
