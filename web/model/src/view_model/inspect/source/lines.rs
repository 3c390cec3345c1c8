//! The lines of a function, with their folds, links and values.

use super::syntax::{TokenKind, tokens};
use super::values::{self, ValueVm};
use crate::action::{Action, Code, Table};
use crate::i18n::Locale;
use crate::view_model::inspect::calls::values::arguments;
use causes::calls::{Channel, Cursor, FunctionText, Reach, SourceTarget, StepCalls, call_name};
use causes::{function, tables};
use raft_core::calls::Call;
use raft_core::calls::source::Place;
use sorting::SortWithKey;
use std::borrow::Cow;

/// The number of spaces per level of indentation in the source files.
const INDENT: usize = 4;
/// The parameters that a shortened signature leaves out, because etcd does not have them.
const OWN_PARAMETERS: [&str; 2] = ["rules", "events"];

/// A line of source code.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LineVm {
    /// The number of the line in its file.
    pub number: u32,
    /// The level of indentation, relative to `fn`.
    pub level: usize,
    /// The code without its indentation.
    pub pieces: Vec<PieceVm>,
    /// `None` if the function is shown without a call.
    pub ran: Option<bool>,
    pub is_cursor: bool,
    /// Whether folded lines are hidden directly above this one.
    pub follows_fold: bool,
    pub values: Vec<ValueVm>,
    /// The channel that the line uses, and the action that opens its other end.
    pub channel: Option<(String, Action)>,
    /// Says how the line differs from etcd's, if it ran.
    pub difference: Option<&'static str>,
    /// A note on what older etcd versions did here, for readers of older guides to its source.
    pub history: Option<&'static str>,
    /// The branches that start on this line and did not run.
    pub branches: Vec<BranchVm>,
}

/// A token of a line.
#[derive(Clone, Debug, PartialEq)]
pub struct PieceVm {
    pub text: Cow<'static, str>,
    pub kind: TokenKind,
    /// Whether this is Raftglass's code, which etcd does not have.
    pub is_extra: bool,
    /// The name of the callee, and the action that opens it.
    pub link: Option<(&'static str, Action)>,
}

impl LineVm {
    pub fn code(&self) -> String {
        self.pieces.iter().map(|piece| &*piece.text).collect()
    }

    /// Returns the code followed by its values.
    pub fn text(&self) -> String {
        let values = self.values.iter().map(|value| format!(" «{}»", value.full_text()));
        let channel = self.channel.iter().map(|(text, _)| format!(" [{text}]"));
        [self.code()].into_iter().chain(values).chain(channel).collect()
    }
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn piece((kind, text): (TokenKind, impl Into<Cow<'static, str>>)) -> PieceVm {
    PieceVm { text: text.into(), kind, is_extra: false, link: None }
}

/// Returns the lines of a function that did not run in this step.
pub(super) fn unexecuted(text: FunctionText) -> Vec<LineVm> {
    let margin = text.lines().next().map_or(0, |(_, line)| indent(line));
    let line = |(number, line): (u32, &'static str)| LineVm {
        number,
        level: indent(line).saturating_sub(margin) / INDENT,
        pieces: tokens(line.trim_start()).into_iter().map(piece).collect(),
        ..LineVm::default()
    };
    text.lines().map(line).collect()
}

/// The notes of one kind on a function, as pairs of a code fragment and a text. A note belongs to
/// the line that contains its fragment.
struct Notes(Vec<(&'static str, &'static str)>);

impl Notes {
    /// Collects the texts whose keys have the form `NAME KIND CODE`.
    fn of(locale: Locale, name: &str, kind: &str) -> Self {
        let (texts, start) = (tables::texts(Table::Functions, locale), format!("{name} {kind} "));
        let note = |(key, text): (&'static String, &'static String)| {
            Some((key.strip_prefix(&start)?, text.as_str()))
        };
        Notes(texts.into_iter().flatten().filter_map(note).collect())
    }

    fn beside(&self, code: &str) -> Option<&'static str> {
        self.0.iter().find(|(piece, _)| code.contains(piece)).map(|(_, text)| *text)
    }
}

/// Builds the lines of one call.
pub(super) struct Listing<'a> {
    locale: Locale,
    step: &'a StepCalls,
    call: &'a Call,
    text: FunctionText,
    cursor_line: u32,
    /// The index of each callee, and the place of its name in the source. The callees at the cursor
    /// come first, so that in a loop a link opens the call of the current iteration.
    callees: Vec<(usize, Place)>,
    /// Whether this is `node.run`, and etcd would have set `propc` to nil before this step.
    is_propc_nil: bool,
    /// Set if only the values up to a line are shown.
    reach: Option<Reach>,
}

impl<'a> Listing<'a> {
    pub(super) fn new(
        locale: Locale,
        step: &'a StepCalls,
        cursor: Cursor,
        text: FunctionText,
    ) -> Self {
        let (calls, stop) = (&step.calls, step.calls.stop_at(cursor));
        let others = calls.callees(cursor.call).filter(|at| !stop.callees.contains(at));
        let callees = stop.callees.iter().copied().chain(others);
        let call = &calls[cursor.call];
        let before = step.before.as_ref().filter(|_| call.name() == function::node::run);
        Listing {
            is_propc_nil: before.is_some_and(|lab| Channel::is_propc_nil(lab, call.node)),
            locale,
            step,
            call,
            text,
            cursor_line: stop.line,
            reach: None,
            callees: callees.filter_map(|at| Some((at, calls[at].details().site?.name))).collect(),
        }
    }

    /// Shows the cursor on `line`, if given, even if stepping would not stop on that line.
    pub(super) fn with_cursor_on(self, line: Option<u32>) -> Self {
        Listing { cursor_line: line.unwrap_or(self.cursor_line), ..self }
    }

    /// Shows the cursor on the line that has run last, and no value that comes later.
    pub(super) fn up_to(mut self, reach: Reach) -> Self {
        self.callees.retain(|(index, _)| *index < reach.callees_end);
        Listing { cursor_line: reach.line, reach: Some(reach), ..self }
    }

    pub(super) fn folded_count(&self) -> usize {
        self.text.lines().filter(|(number, _)| self.is_hidden(*number)).count()
    }

    /// Returns whether a line is hidden, because it is folded or is merged into the first line of
    /// the signature. The cursor's line is never hidden.
    fn is_hidden(&self, number: u32) -> bool {
        let is_merged = (self.text.first_line + 1..=self.text.signature_end()).contains(&number);
        (is_merged || self.call.is_folded(number)) && number != self.cursor_line
    }

    pub(super) fn lines(&self, shows_folds: bool) -> Vec<LineVm> {
        let margin = self.text.lines().next().map_or(0, |(_, line)| indent(line));
        let [differences, history] =
            ["at", "formerly"].map(|kind| Notes::of(self.locale, call_name(self.call), kind));
        let (mut lines, mut follows_fold) = (Vec::new(), false);
        // The indentation levels of the open blocks whose first line is folded. Each such block
        // reduces the indentation of the lines inside it by one level.
        let mut folded_blocks: Vec<usize> = Vec::new();
        for (number, line) in self.text.lines() {
            let (level, code) = (indent(line).saturating_sub(margin) / INDENT, line.trim_start());
            if code.starts_with('}') {
                folded_blocks.pop_if(|open| *open == level && !code.ends_with('{'));
            }
            if self.is_hidden(number) && !shows_folds {
                follows_fold = self.call.is_folded(number);
                folded_blocks.extend(
                    (follows_fold && code.ends_with('{') && !code.starts_with('}'))
                        .then_some(level),
                );
                continue;
            }
            let level = level.saturating_sub(folded_blocks.len());
            // A closing brace counts as having run if any line of its block ran.
            let mut block = lines.iter().rev().take_while(|it: &&LineVm| it.level > level);
            let closes_run = code == "}" && block.any(|it| it.ran == Some(true));
            lines.push(LineVm {
                number,
                level,
                pieces: if number == self.text.first_line && !shows_folds {
                    self.signature()
                } else {
                    self.pieces(number, line)
                },
                ran: Some(self.call.ran(number) || closes_run),
                is_cursor: number == self.cursor_line,
                follows_fold: std::mem::take(&mut follows_fold),
                values: self.values(number, code),
                channel: self.channel(number),
                difference: differences.beside(code).filter(|_| self.call.ran(number)),
                history: history.beside(code),
                branches: Vec::new(),
            });
        }
        lines
    }

    /// Returns the signature on one line. If the source spreads it over several lines, only the
    /// function's name and the parameters' names are kept.
    fn signature(&self) -> Vec<PieceVm> {
        let end = self.text.signature_end();
        let mut lines =
            self.text.lines().take_while(|(number, _)| *number <= end).map(|(_, line)| line);
        let first = lines.next().unwrap_or_default();
        let mut code = first[first.find("fn ").unwrap_or(0)..].to_owned();
        if end > self.text.first_line {
            let names = lines.filter_map(|line| Some(line.trim_start().split_once(": ")?.0));
            let names = Vec::from_iter(names.filter(|name| !OWN_PARAMETERS.contains(name)));
            code += &format!("{}) {{", names.join(", "));
        }
        tokens(&code).into_iter().map(|(kind, text)| piece((kind, text.to_owned()))).collect()
    }

    fn pieces(&self, number: u32, line: &'static str) -> Vec<PieceVm> {
        let extras = Vec::from_iter(self.call.extras().filter(|place| place.line == number));
        let mut column = indent(line) as u32;
        let piece = |token: (TokenKind, &'static str)| {
            let (start, is_folded) = (column, self.call.is_folded(number));
            column += token.1.len() as u32;
            // Also compare the name, because a call made through an untraced helper is recorded at
            // the place of the helper's name.
            let callee = self.callees.iter().find(|(index, place)| {
                let function = self.step.calls[*index].function.name;
                (place.line, place.column) == (number, start)
                    && function.rsplit("::").next() == Some(token.1)
            });
            PieceVm {
                is_extra: is_folded
                    || extras.iter().any(|it| (it.column..it.column + it.len).contains(&start)),
                link: callee.map(|&(index, _)| {
                    let (position, subject) = (self.step.position, SourceTarget::Call(index));
                    (call_name(&self.step.calls[index]), Code::Open { position, subject }.into())
                }),
                ..piece(token)
            }
        };
        tokens(line.trim_start()).into_iter().map(piece).collect()
    }

    /// Returns the link to the first call that a line reaches through a channel.
    fn channel(&self, number: u32) -> Option<(String, Action)> {
        let mut on_line = self.callees.iter().filter(|(_, it)| it.line == number);
        let (index, channel) =
            on_line.find_map(|&(at, _)| Some((at, Channel::of(&self.step.calls[at])?)))?;
        let receiver = &self.step.calls[index];
        let text = match channel {
            Channel::Commit => format!("{} ← {}", channel.name(), arguments(receiver)),
            _ => channel.name().to_owned(),
        };
        let (position, subject) = (self.step.position, SourceTarget::Call(index));
        Some((text, Code::Open { position, subject }.into()))
    }

    fn values(&self, number: u32, code: &str) -> Vec<ValueVm> {
        let on_line = self.callees.iter().filter(|(_, place)| place.line == number);
        let mut callees = Vec::from_iter(on_line.map(|(index, _)| *index));
        callees.sort_with_key(Clone::clone);
        let callees = Vec::from_iter(callees.into_iter().map(|index| &self.step.calls[index]));
        let (mut notes, mut comparisons) =
            (&self.call.notes[..], &self.call.details().comparisons[..]);
        if let Some(reach) = self.reach {
            (notes, comparisons) = (&notes[..reach.notes], &comparisons[..reach.comparisons]);
        }
        let (call, text, callees) = (self.call, self.text, &callees);
        let line = values::Line { call, notes, comparisons, text, number, code, callees };
        let mut values = line.values(self.locale);
        // Match arms of `node.run` are named after their channels, such as `Propc` for `propc`.
        let channel = Channel::Prop.name();
        if self.is_propc_nil && code.to_ascii_lowercase().starts_with(channel) {
            values.push(ValueVm::plain(format!("{channel} = nil")));
        }
        values
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct BranchVm {
    pub label: String,
    /// The label for screen readers, which includes the branch's line number.
    pub description: String,
    pub action: Action,
}
