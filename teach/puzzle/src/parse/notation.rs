//! Reduces entries that are written as more than a number, such as `1:x` or `T1`, to their terms.
use super::row::{Field, NODE_WORDS};
use super::token::{Line, Token, join};
use super::{Cause, Note, ParseError, Reading};

/// The prefixes of a term in words such as `T1`.
const TERM_PREFIXES: &[&str] = &["t", "term", "任期"];

/// Replaces each entry in `lines` with one token, its term.
pub(super) fn reduce(lines: &mut [Line], notes: &mut Vec<Note>) -> Result<(), ParseError> {
    let has_triples = rewrite(lines, |tokens, at| triple(&tokens[at..])).is_some();
    let marks_terms = rewrite(lines, |tokens, at| indexed_term(&tokens[at..])).is_some();
    if let Some(line) = rewrite(lines, without_command) {
        let reading = Reading::Commands;
        notes.push(Note { line, reading });
    }
    rewrite(lines, unreadable);
    let has_tuples = any_position(lines, |tokens| is_repeated(tokens, tuple));
    if has_tuples {
        rewrite(lines, |tokens, at| tuple(&tokens[at..]));
    }
    // Next to plain terms, `T1` is a label, `[term 1]` is a current term and `1.1` is a mistake.
    let is_header = |line: &Line| !line.tokens.iter().any(Token::is_word);
    let header = usize::from(lines.len() > 1 && is_header(&lines[0]));
    let has_plain_terms = lines[header..].iter().any(has_plain_term);
    if !has_plain_terms {
        let is_list = any_position(lines, |tokens| is_repeated(tokens, bracketed_term));
        rewrite(lines, |tokens, at| {
            let tokens = &tokens[at..];
            let bracketed = bracketed_term(tokens).filter(|_| is_list || tokens[0].is("["));
            let (term, length) = bracketed.or_else(|| Some((prefixed_term(&tokens[0])?, 1)))?;
            let next = tokens[length..].iter().find(|token| !token.is(")"));
            let is_label = next.is_some_and(|next| next.is_any(":="));
            (!is_label).then_some((term, length))
        });
    }
    if has_tuples || has_triples || marks_terms || !has_plain_terms {
        reduce_pairs(lines, [true, !marks_terms], notes)?;
    }
    Ok(())
}

/// A token, and the number of tokens that it replaces.
type Replacement = Option<(Token, usize)>;

/// Applies a rule at each position of each line. Returns the first line that changed.
fn rewrite(lines: &mut [Line], rule: impl Fn(&[Token], usize) -> Replacement) -> Option<usize> {
    let mut first = None;
    for Line { tokens, .. } in lines {
        let (mut result, mut at) = (Vec::new(), 0);
        while at < tokens.len() {
            let replacement = rule(tokens, at);
            first = first.or(replacement.as_ref().map(|(token, _)| token.line));
            let (token, length) = replacement.unwrap_or_else(|| (tokens[at].clone(), 1));
            result.push(token);
            at += length;
        }
        *tokens = result;
    }
    first
}

fn any_position(lines: &[Line], holds: impl Fn(&[Token]) -> bool) -> bool {
    lines.iter().any(|line| (0..line.tokens.len()).any(|at| holds(&line.tokens[at..])))
}

/// Returns whether `tokens` start with two entries of the same form, in the same kind of bracket.
fn is_repeated(tokens: &[Token], form: fn(&[Token]) -> Replacement) -> bool {
    form(tokens).is_some_and(|(_, length)| {
        let separator = tokens.get(length).is_some_and(|next| next.is_any(",|"));
        let rest = &tokens[length + usize::from(separator)..];
        form(rest).is_some() && rest[0].is(&tokens[0].text)
    })
}

/// Returns whether a line has a number that is neither part of a label nor the value of a field.
fn has_plain_term(line: &Line) -> bool {
    let tokens = &line.tokens;
    (0..tokens.len()).any(|at| {
        let before = || tokens[..at].iter().rfind(|token| !token.is_any(":="));
        let is_named = |word: &Token| word.is_in(NODE_WORDS) || Field::named(word).is_some();
        tokens[at].is_number()
            && !before().is_some_and(is_named)
            && !tokens.get(at + 1).is_some_and(|next| next.is(":"))
    })
}

/// Reads `1:x=2`, `1(x)` and `(1, x)`, and the no-op `1:` of a `disk` command.
fn without_command(tokens: &[Token], at: usize) -> Replacement {
    let is_term = |token: &Token| token.is_number() || prefixed_term(token).is_some();
    let is_command = |word: &Token| {
        word.text.starts_with(char::is_alphabetic)
            && word.is_word()
            && !is_term(word)
            && !word.is_in(&["log"])
            && Field::named(word).is_none()
    };
    // Returns the length of a command with its closing parenthesis, unless it ends a label.
    let enclosed = |rest: &[Token]| {
        let end = rest.iter().position(|token| token.is_any("(),/;|"))?;
        let is_label = rest.get(end + 1).is_some_and(|next| next.is(":"));
        (is_command(&rest[0]) && rest[end].is(")") && !is_label).then_some(end + 1)
    };
    let has_letter_labels = matches!(tokens, [open, name, ..] if open.is("(") && is_command(name));
    let (term, length) = match &tokens[at..] {
        [term, colon, rest @ ..] if is_term(term) && colon.is(":") && term.touches(colon) => {
            let pairs = tokens[at + 1..].windows(2);
            let mut command =
                pairs.take_while(|pair| pair[0].touches(&pair[1]) && !pair[1].is_any(",|/;[]()"));
            match command.next() {
                None if at > 1 && tokens[0].is("disk") => (term, 2),
                Some(_) if is_command(&rest[0]) => (term, 3 + command.count()),
                _ => return None,
            }
        }
        [term, open, rest @ ..] if is_term(term) && open.is("(") && term.touches(open) => {
            // In `(a)1 2(b)1`, the letters are labels.
            let length = enclosed(rest).filter(|&length| length > 2 || !has_letter_labels)?;
            (term, 2 + length)
        }
        [open, term, comma, rest @ ..] if open.is("(") && is_term(term) && comma.is(",") => {
            (term, 3 + enclosed(rest)?)
        }
        _ => return None,
    };
    Some((term.clone(), length))
}

/// Makes one word of `1(2)`, so that it is an error. Either number could be the term.
fn unreadable(tokens: &[Token], at: usize) -> Replacement {
    let entry @ [first, open, second, close] = tokens.get(at..at + 4)? else {
        return None;
    };
    let is_enclosed = open.is("(") && second.is_number() && close.is(")");
    (first.is_number() && first.touches(open) && is_enclosed)
        .then(|| (first.with_text(&join(entry)), entry.len()))
}

/// Reads `T1`.
fn prefixed_term(word: &Token) -> Option<Token> {
    let (prefix, digits) = word.text.split_at(word.text.find(|c: char| c.is_ascii_digit())?);
    let term = word.with_text(digits);
    (word.with_text(prefix).is_in(TERM_PREFIXES) && term.is_number()).then_some(term)
}

/// Reads `[term 1]` and `(term: 1)`.
fn bracketed_term(tokens: &[Token]) -> Replacement {
    let [open, word, sign, ..] = tokens else {
        return None;
    };
    let at = 2 + usize::from(sign.is_any(":="));
    let (term, close) = (tokens.get(at)?, tokens.get(at + 1)?);
    (open.is_any("[({") && word.is_in(TERM_PREFIXES) && term.is_number() && close.is_any("])}"))
        .then(|| (term.clone(), at + 2))
}

/// Makes one word of `(1, 2)`, for [`pair`] to read.
fn tuple(tokens: &[Token]) -> Replacement {
    let entry @ [open, first, comma, second, close] = tokens.get(..5)? else {
        return None;
    };
    (open.is("(") && first.is_number() && comma.is(",") && second.is_number() && close.is(")"))
        .then(|| (open.with_text(&join(entry)), entry.len()))
}

/// Makes one word of the numbers in `<1,2,add>` or `(1, 2, add)`, for [`pair`] to read.
fn triple(tokens: &[Token]) -> Replacement {
    let (first, rest, close) = match tokens {
        [open, first, rest @ ..] if open.is("(") => (first.clone(), rest, ')'),
        [word, rest @ ..] => (word.with_text(word.text.strip_prefix('<')?), rest, '>'),
        [] => return None,
    };
    let [comma, second, other_comma, command @ ..] = rest else {
        return None;
    };
    let is_entry = [comma, other_comma].iter().all(|it| it.is(","))
        && command.first()?.text.starts_with(char::is_alphabetic);
    let end = command.iter().position(|it| it.text.ends_with(close))?;
    let word = tokens[0].with_text(&format!("({},{})", first.text, second.text));
    let length = tokens.len() - command.len() + end + 1;
    (is_entry && pair(&word).is_some()).then_some((word, length))
}

/// Makes one word of the numbers in `[1:t2]` or `1:t2`, for [`pair`] to read.
fn indexed_term(tokens: &[Token]) -> Replacement {
    let is_enclosed =
        tokens.first()?.is_any("[(") && tokens.get(4).is_some_and(|it| it.is_any("])"));
    let brackets = usize::from(is_enclosed);
    let [index, colon, term] = tokens.get(brackets..brackets + 3)? else {
        return None;
    };
    let word = tokens[0].with_text(&format!("({},{})", index.text, prefixed_term(term)?.text));
    // In `1: t1 t2`, the number is a label.
    let is_one_entry = is_enclosed || index.touches(colon) && colon.touches(term);
    (index.is_number() && colon.is(":") && is_one_entry).then_some((word, 3 + 2 * brackets))
}

/// Returns the two numbers of `1.2` or `(1, 2)`.
fn pair(word: &Token) -> Option<[Token; 2]> {
    let (first, second) = word.text.trim_matches(['(', ')']).split_once(['.', ','])?;
    let numbers = [first, second].map(|text| word.with_text(text.trim()));
    let is_number = |token: &Token| !token.text.is_empty() && token.is_number();
    numbers.iter().all(is_number).then_some(numbers)
}

/// Reduces pairs of an index and a term, in either order. The index is the number that counts from
/// 1 in every log. If both numbers do, they are equal, so the order does not matter. `is_index`
/// says which of the two numbers can be the index.
fn reduce_pairs(
    lines: &mut [Line],
    mut is_index: [bool; 2],
    notes: &mut Vec<Note>,
) -> Result<(), ParseError> {
    for line in lines.iter() {
        let mut expected = 0;
        for token in line.tokens.iter().filter(|token| !token.is_any(",|")) {
            let Some(numbers) = pair(token) else {
                expected = 0;
                continue;
            };
            expected += 1;
            for (is_index, number) in is_index.iter_mut().zip(numbers) {
                *is_index &= number.number()? == expected;
            }
            if is_index == [false; 2] {
                let found = token.text.clone();
                return Err(token.error(Cause::WrongPair { expected, found }));
            }
        }
    }
    let (side, reading) = match is_index {
        [true, _] => (1, Reading::IndexThenTerm),
        _ => (0, Reading::TermThenIndex),
    };
    let term = |tokens: &[Token], at: usize| Some((pair(&tokens[at])?[side].clone(), 1));
    notes.extend(rewrite(lines, term).map(|line| Note { line, reading }));
    Ok(())
}
