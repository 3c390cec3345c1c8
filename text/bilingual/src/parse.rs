//! Parses the template syntax into a tree.

/// One element of a template.
pub(crate) enum Node<'a> {
    Literal(&'a str),
    /// `{name}`
    Placeholder(&'a str),
    /// `{name|one|other}`
    Plural {
        name: &'a str,
        one: Vec<Node<'a>>,
        other: Vec<Node<'a>>,
    },
    /// `[text]`
    Optional(Vec<Node<'a>>),
}

/// Parses a whole template. Returns `None` if its syntax is invalid.
pub(crate) fn parse(mut template: &str) -> Option<Vec<Node<'_>>> {
    parse_until(&mut template, None)
}

/// Parses and consumes `rest` up to and including `terminator`, or to its end if `terminator` is
/// `None`. Returns `None` if the syntax is invalid or the terminator is missing.
fn parse_until<'a>(rest: &mut &'a str, terminator: Option<char>) -> Option<Vec<Node<'a>>> {
    let is_special = |c| matches!(c, '{' | '}' | '[' | ']' | '\\') || Some(c) == terminator;
    let mut nodes = Vec::new();
    loop {
        let (literal, special) = take_until(rest, is_special);
        nodes.push(Node::Literal(literal));
        nodes.push(match special {
            _ if special == terminator => return Some(nodes),
            Some('{') => parse_placeholder(rest)?,
            Some('[') => Node::Optional(parse_until(rest, Some(']'))?),
            Some('\\') => {
                let (escaped, after) = rest.split_at(rest.chars().next()?.len_utf8());
                *rest = after;
                Node::Literal(escaped)
            }
            _ => return None,
        });
    }
}

/// Consumes a placeholder or plural selection whose opening brace has been consumed already.
fn parse_placeholder<'a>(rest: &mut &'a str) -> Option<Node<'a>> {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '-';
    match take_until(rest, |c| !is_name(c)) {
        ("", _) => None,
        (name, Some('}')) => Some(Node::Placeholder(name)),
        (name, Some('|')) => Some(Node::Plural {
            name,
            one: parse_until(rest, Some('|'))?,
            other: parse_until(rest, Some('}'))?,
        }),
        _ => None,
    }
}

/// Consumes `rest` up to and including the first delimiter. Returns the text before the delimiter,
/// and the delimiter itself unless the text ended first.
fn take_until<'a>(
    rest: &mut &'a str,
    is_delimiter: impl Fn(char) -> bool,
) -> (&'a str, Option<char>) {
    let (before, after) = rest.split_at(rest.find(is_delimiter).unwrap_or(rest.len()));
    let mut chars = after.chars();
    let delimiter = chars.next();
    *rest = chars.as_str();
    (before, delimiter)
}
