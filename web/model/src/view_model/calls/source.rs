//! The source of a call, with the lines that ran and the values that they produced.

use super::syntax::{TokenKind, tokens};
use super::values::value_text;
use crate::action::Table;
use crate::i18n::Locale;
use crate::view_model::inspector_texts;
use raft_core::calls::{Call, Note, NoteKind, Value};

/// The number of spaces per level of indentation in the source files.
const INDENT: usize = 4;
/// The maximum number of values that are shown for one place in a loop.
const MAX_ROUNDS: usize = 6;

/// The text of a traced function, as the site's build cut it from the source.
#[derive(Clone, Copy)]
pub struct FunctionText {
    /// The qualified Rust name, such as `Raft::step`.
    name: &'static str,
    first_line: u32,
    text: &'static str,
}

impl FunctionText {
    /// Returns the text of the called function, or `None` if the source has not been fetched yet.
    pub(crate) fn for_call(call: &Call) -> Option<Self> {
        let first_line = call.function.first_line;
        let key = format!("{}:{first_line}", call.function.file.replace('\\', "/"));
        let (name, text) =
            inspector_texts::get(Table::Source, Locale::EN, &key)?.split_once('\n')?;
        Some(FunctionText {
            name,
            first_line,
            text,
        })
    }

    /// Returns each line with its number in the file.
    pub fn lines(self) -> impl Iterator<Item = (u32, &'static str)> {
        (self.first_line..).zip(self.text.split('\n'))
    }

    /// Returns the text at the place of a note, such as the name of a binding.
    pub fn place(self, note: &Note) -> &'static str {
        let line = self.lines().find(|(number, _)| *number == note.line);
        let range = note.column as usize..(note.column + note.len) as usize;
        line.and_then(|(_, line)| line.get(range)).unwrap_or("")
    }
}

/// The source of a call.
#[derive(Clone, Debug, PartialEq)]
pub struct SourceVm {
    /// The qualified Rust name, such as `Raft::step`.
    pub name: &'static str,
    /// The path of the Rust file.
    pub file: &'static str,
    pub lines: Vec<LineVm>,
    /// The index of the line to scroll to.
    pub focus: usize,
}

/// A line of source code.
#[derive(Clone, Debug, PartialEq)]
pub struct LineVm {
    /// The level of indentation, relative to `fn`.
    pub level: usize,
    /// The code without its indentation.
    pub code: &'static str,
    pub state: LineState,
    pub values: Vec<ValueVm>,
}

/// What a line did in the call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineState {
    /// The line did not run, or it is a comment.
    Skipped,
    Ran,
    /// The line assigned a different value to a field or a variable.
    Changed,
}

/// A value beside a line, such as `ci = 3`, `false` or `6 → 3`.
#[derive(Clone, Debug, PartialEq)]
pub struct ValueVm {
    pub text: String,
    pub is_change: bool,
}

/// Returns the source of a call, or `None` if it has not been fetched yet.
pub(super) fn source(call: &Call) -> Option<SourceVm> {
    let function = FunctionText::for_call(call)?;
    let indent = |line: &str| line.len() - line.trim_start().len();
    let line = |(number, line): (u32, &'static str)| {
        let values = values(call, function, number);
        LineVm {
            level: indent(line).saturating_sub(indent(function.text)) / INDENT,
            code: line.trim_start(),
            state: match call.ran(number) {
                _ if values.iter().any(|value| value.is_change) => LineState::Changed,
                true => LineState::Ran,
                false => LineState::Skipped,
            },
            values,
        }
    };
    let mut lines: Vec<LineVm> = function.lines().map(line).collect();
    let ran = |line: &LineVm| line.state != LineState::Skipped;
    let is_statement = |line: &LineVm| line.code.contains(char::is_alphanumeric);
    let exit = lines
        .iter()
        .rposition(|line| ran(line) && is_statement(line));
    if let (Some(exit), Some(result)) = (exit, call.result()) {
        let text = format!("→ {}", value_text(result));
        lines[exit].values.push(ValueVm {
            text,
            is_change: false,
        });
    }
    for (number, line) in (function.first_line..).zip(&mut lines) {
        if ran(line) && line.values.is_empty() {
            line.values = operands(call, function, number, line.code);
        }
    }
    // A dispatcher ends with `Ok(..)`, far below the arm that ran.
    let is_work = |line: &LineVm| ran(line) && is_statement(line) && !line.code.starts_with("Ok(");
    let is_change = |at: &usize| lines[*at].state == LineState::Changed;
    // Of several assignments in a row, the first is the decision and the others follow from it.
    let last_change = (0..lines.len())
        .rfind(is_change)
        .map(|last| (0..last).rev().take_while(is_change).last().unwrap_or(last));
    Some(SourceVm {
        name: function.name,
        file: call.function.file,
        focus: last_change.or(lines.iter().rposition(is_work)).unwrap_or(0),
        lines,
    })
}

/// Returns the values of a line in the order in which they arose, with one item per place.
fn values(call: &Call, function: FunctionText, line: u32) -> Vec<ValueVm> {
    let mut places: Vec<Vec<&Note>> = Vec::new();
    let is_shown = |note: &&Note| note.line == line && note.kind != NoteKind::Result;
    for note in call.notes.iter().filter(is_shown) {
        match places
            .iter_mut()
            .find(|notes| notes[0].column == note.column)
        {
            Some(notes) => notes.push(note),
            None => places.push(vec![note]),
        }
    }
    places.iter().map(|notes| value(notes, function)).collect()
}

/// Returns the latest values of the arguments and bindings that a line mentions.
fn operands(call: &Call, function: FunctionText, line: u32, code: &str) -> Vec<ValueVm> {
    let (mut operands, mut end) = (Vec::new(), 0);
    for (kind, name) in tokens(code) {
        let before = &code[..end];
        end += name.len();
        let is_field =
            (before.ends_with('.') && !before.ends_with("..")) || code[end..].starts_with(':');
        if kind != TokenKind::Plain || is_field {
            continue;
        }
        if let Some(value) = variable(call, function, line, name) {
            let operand = ValueVm {
                text: format!("{name} = {}", value_text(value)),
                is_change: false,
            };
            if !operands.contains(&operand) {
                operands.push(operand);
            }
        }
    }
    operands
}

/// Returns the value that a variable had at a line, or `None` if the notes leave it in doubt, as
/// they do for a name that is shadowed, bound in a loop or assigned further down.
fn variable<'a>(
    call: &'a Call,
    function: FunctionText,
    line: u32,
    name: &str,
) -> Option<&'a Value> {
    let (mut latest, mut bindings) = (None, 0);
    for note in &call.notes {
        let is_binding = matches!(note.kind, NoteKind::Argument | NoteKind::Binding);
        if (is_binding || note.kind == NoteKind::After)
            && note.len as usize == name.len()
            && function.place(note) == name
        {
            bindings += usize::from(is_binding);
            latest = Some(note);
        }
    }
    let note = latest.filter(|note| bindings == 1 && note.line < line)?;
    // These are long, and their fields can change without a note under their name.
    let is_compound = matches!(
        note.value,
        Value::Message(_) | Value::Struct(_) | Value::List(_)
    );
    (!is_compound).then_some(&note.value)
}

/// Formats the notes of one place. A place in a loop has notes from every round.
fn value(notes: &[&Note], function: FunctionText) -> ValueVm {
    let is_assignment = matches!(notes[0].kind, NoteKind::Before | NoteKind::After);
    let mut values: Vec<&Value> = notes.iter().map(|note| &note.value).collect();
    if is_assignment {
        values.dedup();
    }
    let is_change = is_assignment && values.len() > 1;
    let mut texts: Vec<String> = values.into_iter().map(value_text).collect();
    if texts.len() > MAX_ROUNDS {
        // Keep the first value and the last ones, which show why the loop ended.
        texts.drain(1..=texts.len() - MAX_ROUNDS);
        texts[1] = "…".to_owned();
    }
    let text = match notes[0].kind {
        _ if is_change => texts.join(" → "),
        _ if is_assignment => format!("= {}", texts[0]),
        NoteKind::Condition => texts.join(", "),
        _ => format!("{} = {}", function.place(notes[0]), texts.join(", ")),
    };
    ValueVm { text, is_change }
}
