//! Scans the inline constructs that do not nest: escapes, entities, link targets and autolinks.
//!
//! Each function takes the text at the construct, and returns its value and the text after it.
use super::Unsupported;

/// The named entities that are decoded. HTML has more than 2,000.
const ENTITIES: [(&str, char); 16] = [
    ("amp", '&'),
    ("lt", '<'),
    ("gt", '>'),
    ("quot", '"'),
    ("apos", '\''),
    ("nbsp", '\u{a0}'),
    ("ndash", '–'),
    ("mdash", '—'),
    ("hellip", '…'),
    ("times", '×'),
    ("larr", '←'),
    ("rarr", '→'),
    ("le", '≤'),
    ("ge", '≥'),
    ("ne", '≠'),
    ("copy", '©'),
];
/// The maximum depth of parentheses in a link target. The limit keeps parsing linear.
const MAX_PARENTHESES: usize = 32;

/// One character of text.
pub(super) struct Literal<'a> {
    pub character: char,
    pub rest: &'a str,
    /// Whether the character is the `&` of a name that is not in [`ENTITIES`].
    pub is_unknown_entity: bool,
}

/// Scans a character, a backslash escape or an entity. Returns `None` at the end of the text.
pub(super) fn literal(text: &str) -> Option<Literal<'_>> {
    let mut character = text.chars().next()?;
    let mut rest = &text[character.len_utf8()..];
    let mut is_unknown_entity = false;
    match (character, rest.bytes().next()) {
        ('\\', Some(next)) if next.is_ascii_punctuation() => {
            (character, rest) = (char::from(next), &rest[1..]);
        }
        ('&', _) => {
            let is_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'#';
            let (name, after) = rest.split_at(rest.bytes().take_while(is_name).count());
            if let Some(after) = after.strip_prefix(';') {
                match entity(name) {
                    Some(decoded) => (character, rest) = (decoded, after),
                    None => is_unknown_entity = !name.is_empty(),
                }
            }
        }
        _ => {}
    }
    Some(Literal { character, rest, is_unknown_entity })
}

/// Decodes the part of an entity between `&` and `;`.
fn entity(name: &str) -> Option<char> {
    let (digits, radix) = match name.as_bytes() {
        [b'#', b'x' | b'X', digits @ ..] if matches!(digits.len(), 1..=6) => (digits, 16),
        [b'#', digits @ ..] if matches!(digits.len(), 1..=7) => (digits, 10),
        _ => return Some(ENTITIES.iter().find(|(known, _)| *known == name)?.1),
    };
    let mut code = 0;
    for &digit in digits {
        code = code * radix + char::from(digit).to_digit(radix)?;
    }
    let character = char::from_u32(code).filter(|_| code != 0);
    Some(character.unwrap_or(char::REPLACEMENT_CHARACTER))
}

/// The target of a link.
pub(super) struct Target<'a> {
    pub url: String,
    pub rest: &'a str,
    /// The part of the target that is ignored or left undecoded.
    pub unsupported: Option<Unsupported>,
}

/// Scans `(URL "title")`, where the title is optional and the URL can be in angle brackets.
pub(super) fn link_target(text: &str) -> Option<Target<'_>> {
    let mut rest = text.strip_prefix('(')?.trim_ascii_start();
    let is_bracketed = rest.starts_with('<');
    rest = &rest[usize::from(is_bracketed)..];
    let (mut url, mut depth, mut unsupported) = (String::new(), 0, None);
    loop {
        match (is_bracketed, rest.bytes().next()?) {
            (true, b'<' | b'\n') => return None,
            (true, b'>') => break,
            (false, b')' | ..=b' ') if depth == 0 => break,
            (false, ..=b' ') => return None,
            (false, b'(') if depth == MAX_PARENTHESES => return None,
            (false, b'(') => depth += 1,
            (false, b')') => depth -= 1,
            _ => {}
        }
        let literal = literal(rest)?;
        if literal.is_unknown_entity {
            unsupported = Some(Unsupported::Entity);
        }
        url.push(literal.character);
        rest = literal.rest;
    }
    rest = &rest[usize::from(is_bracketed)..];
    let mut after = rest.trim_ascii_start();
    if after.len() < rest.len() && !after.starts_with(')') {
        after = skip_title(after)?.trim_ascii_start();
        unsupported = Some(Unsupported::LinkTitle);
    }
    Some(Target { url, rest: after.strip_prefix(')')?, unsupported })
}

/// Returns the text after a link title in quotes or parentheses.
fn skip_title(text: &str) -> Option<&str> {
    let (open, close) = match text.bytes().next()? {
        quote @ (b'"' | b'\'') => (quote, quote),
        b'(' => (b'(', b')'),
        _ => return None,
    };
    let mut rest = &text[1..];
    loop {
        match rest.bytes().next()? {
            byte if byte == close => return Some(&rest[1..]),
            byte if byte == open => return None,
            _ => rest = literal(rest)?.rest,
        }
    }
}

/// Scans `<URL>` if the URL is an HTTP(S) URL.
pub(super) fn autolink(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('<')?;
    let end = text.bytes().position(|it| matches!(it, b'<' | b'>' | ..=b' '))?;
    let (url, rest) = text.split_at(end);
    is_http(url).then_some((url, rest.strip_prefix('>')?))
}

/// Returns whether the text after a `<` could be HTML, or an autolink such as an email address.
pub(super) fn is_tag(text: &str) -> bool {
    let word = text.bytes().take_while(|it| !matches!(it, b'<' | b'>' | ..=b' '));
    let mut bytes = word.enumerate();
    bytes
        .any(|(at, it)| it == b'@' || at == 0 && (it.is_ascii_alphabetic() || b"/!?".contains(&it)))
}

fn is_http(url: &str) -> bool {
    url.starts_with("https://") || url.starts_with("http://")
}

/// Returns whether a link target is an HTTP(S) URL or a relative URL.
pub(super) fn is_allowed_link(url: &str) -> bool {
    let has_scheme = url.bytes().find(|byte| b":/?#".contains(byte)) == Some(b':');
    is_http(url) || !has_scheme && !url.starts_with("//")
}
