//! Reads one input from its command without running a cluster.
use super::command::{self, Command};
use super::lex::TokenStream;
use super::scope::Scope;
use super::statement::Statement;
use cluster::input::Input;

/// The inverse of [`command_text`](crate::command_text), which the web app uses to restore saved
/// branches. Returns `None` if `text` is not the command of exactly one input.
pub fn parse_command_text(text: &str) -> Option<Input> {
    let scope = Scope::new(None);
    let statement = Statement::parse(&mut TokenStream::new(text), &scope).ok()?;
    match command::compile(&statement, &scope).ok()? {
        Command::Inputs { inputs, times: 1 } if inputs.len() == 1 => inputs.into_iter().next(),
        Command::Messages(input, pattern) => Some(Input::Message(pattern.id?, input)),
        Command::Run(ms) => Some(Input::Wait { ms }),
        _ => None,
    }
}
