//! Finds the logs in a sentence, such as "The logs are: S1 [1, 2], S2 [1] and S3 [1]".
use super::layout::skipped;
use super::row::Logs;
use super::token::{Line, Token, join};
use super::{Note, Remark};

/// The words that introduce the last log of a list.
const CONJUNCTIONS: &[&str] = &["and", "和"];

/// The arrows that introduce a remark after a log.
const ARROWS: &[&str] = &["←", "⬅", "<-"];

/// Removes a remark after a log, such as `← leader` or `(crashed)`, with a note.
pub(super) fn remove_remark(line: &mut Line, notes: &mut Vec<Note<Remark>>) {
    let tokens = &line.tokens;
    let is_arrow = |token: &Token| ARROWS.iter().any(|arrow| token.text.starts_with(arrow));
    let is_prose = |token: &Token| {
        token.text.chars().all(char::is_alphabetic) && token.is_word() && !token.is_unknown()
    };
    // In `1(x)`, the word is a command, and `(a)` can be the label of an empty log.
    let in_parentheses = tokens.iter().rposition(|token| token.is("(")).filter(|at| {
        let follows_log = |last: &Token| !last.touches(&tokens[*at]) && !last.is_word();
        matches!(&tokens[at + 1..], [words @ .., close]
            if close.is(")") && words.iter().all(is_prose) && join(words).len() > 2)
            && tokens[..*at].last().is_some_and(follows_log)
    });
    if let Some(start) = tokens.iter().position(is_arrow).or(in_parentheses).filter(|at| *at > 0) {
        let remark = Line { tokens: line.tokens.split_off(start), ..*line };
        notes.push(skipped(&remark));
    }
}

/// Removes the words around the logs of a line. A lead-in gets a note.
pub(super) fn remove_words(line: &mut Line, notes: &mut Vec<Note<Remark>>) {
    separate_last_log(&mut line.tokens);
    let Some(colon) = line.tokens.iter().position(|token| token.is(":")) else {
        return;
    };
    let part = |tokens: &[Token]| Line { tokens: tokens.to_vec(), ..*line };
    let (lead_in, logs) = (part(&line.tokens[..colon]), part(&line.tokens[colon + 1..]));
    // Words before a colon are usually a label, so they are skipped only if nothing else works.
    if colon > 0 && read(line).is_none() && read(&logs).is_some_and(has_several_labels) {
        notes.push(skipped(&lead_in));
        *line = logs;
    }
}

/// Reads a conjunction between a log and a label as `;`.
fn separate_last_log(tokens: &mut [Token]) {
    for at in 1..tokens.len().saturating_sub(1) {
        // In `Server 1 and Server 2: 1 2`, the conjunction is part of a label.
        let has_label = || tokens[..at].iter().any(|token| token.is_any(":="));
        let ends_log = tokens[at - 1].is_any(",;]") || tokens[at - 1].is_number() && has_label();
        let starts_label = tokens[at + 1].is_word() || tokens[at + 1].is("(");
        let is_in_table = || tokens.iter().any(|token| token.is("|"));
        if tokens[at].is_in(CONJUNCTIONS) && ends_log && starts_label && !is_in_table() {
            tokens[at] = tokens[at].with_text(";");
        }
    }
}

fn read(line: &Line) -> Option<Logs> {
    let mut logs = Logs::default();
    logs.read_line(line, &[]).ok().map(|()| logs)
}

fn has_several_labels(logs: Logs) -> bool {
    logs.rows.len() > 1 && logs.rows.iter().all(|row| row.label.is_some())
}
