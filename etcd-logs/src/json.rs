//! A JSON reader that makes one pass over an object and builds no tree: a log has millions of them.
use memchr::{memchr, memchr2};
use std::borrow::Cow;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Value<'a> {
    /// The string between the quotes, still escaped.
    Text(&'a [u8]),
    /// A number, a literal, an array or an object, as written.
    Bare(&'a [u8]),
}

impl<'a> Value<'a> {
    /// The unescaped string, or the value as written.
    pub fn text(self) -> Cow<'a, [u8]> {
        match self {
            Self::Text(raw) => unescape(raw),
            Self::Bare(raw) => Cow::Borrowed(raw),
        }
    }

    /// The value without unescaping it.
    pub fn raw(self) -> &'a [u8] {
        let (Self::Text(raw) | Self::Bare(raw)) = self;
        raw
    }
}

/// The keys and values of the object at the beginning of a text, in order. Ends early at invalid JSON.
pub(crate) struct Pairs<'a> {
    text: &'a [u8],
    at: usize,
    /// The end of the object, once its closing brace was read.
    pub end: Option<usize>,
}

impl<'a> Pairs<'a> {
    pub fn new(text: &'a [u8]) -> Self {
        Self::starting_at(
            text,
            if text.starts_with(b"{") {
                1
            } else {
                text.len()
            },
        )
    }

    fn starting_at(text: &'a [u8], at: usize) -> Self {
        Self {
            text,
            at,
            end: None,
        }
    }

    fn skip_whitespace(&mut self) {
        while self.text.get(self.at).is_some_and(u8::is_ascii_whitespace) {
            self.at += 1;
        }
    }

    fn eat(&mut self, byte: u8) -> bool {
        self.skip_whitespace();
        let found = self.text.get(self.at) == Some(&byte);
        self.at += usize::from(found);
        found
    }

    /// Reads up to the closing quote; the opening one was read before.
    #[inline]
    fn read_string(&mut self) -> Option<&'a [u8]> {
        let start = self.at;
        loop {
            let found = self.at + memchr2(b'"', b'\\', self.text.get(self.at..)?)?;
            if self.text[found] == b'"' {
                self.at = found + 1;
                return Some(&self.text[start..found]);
            }
            self.at = found + 2;
        }
    }

    #[inline]
    fn read_value(&mut self) -> Option<Value<'a>> {
        if self.eat(b'"') {
            return self.read_string().map(Value::Text);
        }
        let start = self.at;
        match self.text.get(start)? {
            b'{' | b'[' => self.skip_nested()?,
            _ => {
                self.at += self.text[start..]
                    .iter()
                    .position(|byte| matches!(byte, b',' | b'}' | b']'))?;
            }
        }
        let raw = self.text[start..self.at].trim_ascii_end();
        (!raw.is_empty()).then_some(Value::Bare(raw))
    }

    fn skip_nested(&mut self) -> Option<()> {
        let mut depth = 0_usize;
        loop {
            match self.text.get(self.at)? {
                b'{' | b'[' => depth += 1,
                b'}' | b']' => depth -= 1,
                b'"' => {
                    self.at += 1;
                    self.read_string()?;
                    continue;
                }
                _ => {}
            }
            self.at += 1;
            if depth == 0 {
                return Some(());
            }
        }
    }
}

impl<'a> Iterator for Pairs<'a> {
    type Item = (&'a [u8], Value<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        if self.eat(b'}') {
            self.end = Some(self.at);
            self.text = &[];
            return None;
        }
        self.eat(b',');
        if !self.eat(b'"') {
            return None;
        }
        let key = self.read_string()?;
        if !self.eat(b':') {
            return None;
        }
        Some((key, self.read_value()?))
    }
}

pub(crate) fn find<'a>(object: &'a [u8], key: &str) -> Option<Value<'a>> {
    Pairs::new(object)
        .find(|(found, _)| *found == key.as_bytes())
        .map(|(_, value)| value)
}

/// The values that follow each other in a text, with or without commas. Ends at a closing bracket, or at invalid JSON.
pub(crate) fn elements(text: &[u8]) -> impl Iterator<Item = Value<'_>> {
    let mut reader = Pairs::starting_at(text, 0);
    std::iter::from_fn(move || {
        reader.eat(b',');
        reader.skip_whitespace();
        let is_value = !matches!(reader.text.get(reader.at)?, b']' | b'}');
        is_value.then(|| reader.read_value())?
    })
}

/// The items of an array of numbers or strings, as written.
pub(crate) fn items(list: &[u8]) -> impl Iterator<Item = &[u8]> {
    let inner = list.strip_prefix(b"[").unwrap_or_default();
    inner
        .split(|byte| matches!(byte, b',' | b']' | b'"'))
        .map(<[u8]>::trim_ascii)
        .filter(|item| !item.is_empty())
}

/// Resolves escapes. Invalid code points become replacement characters.
fn unescape(raw: &[u8]) -> Cow<'_, [u8]> {
    let Some(first) = memchr(b'\\', raw) else {
        return Cow::Borrowed(raw);
    };
    let mut text = raw[..first].to_vec();
    let mut rest = &raw[first..];
    while let Some((&byte, after)) = rest.split_first() {
        rest = after;
        if byte != b'\\' {
            text.push(byte);
            continue;
        }
        let Some((&escape, after)) = rest.split_first() else {
            break;
        };
        rest = after;
        match escape {
            b'n' => text.push(b'\n'),
            b't' => text.push(b'\t'),
            b'r' => text.push(b'\r'),
            b'b' => text.push(0x08),
            b'f' => text.push(0x0c),
            b'u' => {
                let character = decode_unicode_escape(rest).unwrap_or(char::REPLACEMENT_CHARACTER);
                text.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes());
                // Four digits, or the two escapes of a surrogate pair.
                let length = if character.len_utf16() == 2 { 10 } else { 4 };
                rest = rest.get(length..).unwrap_or_default();
            }
            other => text.push(other),
        }
    }
    Cow::Owned(text)
}

/// The character after `\u`: one code unit, or two if the next escape completes a surrogate pair.
fn decode_unicode_escape(digits: &[u8]) -> Option<char> {
    let unit = |digits: &[u8]| {
        let hex = std::str::from_utf8(digits.get(..4)?).ok()?;
        u16::from_str_radix(hex, 16).ok()
    };
    let first = unit(digits)?;
    let second = digits[4..].strip_prefix(br"\u").and_then(unit);
    let mut characters = char::decode_utf16([first].into_iter().chain(second));
    characters.next()?.ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn resolves_escapes() {
        for (escaped, expected) in [
            (r#"a\\b\/\"\b\f\n\r\t"#, "a\\b/\"\u{8}\u{c}\n\r\t"),
            (r"\u9886\u5BFC", "领导"),
            (r"\ud83d\ude00!", "😀!"),
            (r"\ud83d!", "\u{fffd}!"),
            (r"\ud83d\u0041", "\u{fffd}A"),
            (r"\u12", "\u{fffd}"),
        ] {
            let text = unescape(escaped.as_bytes());
            assert_eq!(String::from_utf8_lossy(&text), expected, "{escaped}");
        }
    }
}
