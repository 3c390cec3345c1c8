//! A cursor that consumes a message from left to right.

/// A cursor whose only field is the unread text.
#[derive(Clone, Copy)]
pub(super) struct Scanner<'a>(pub &'a [u8]);

impl<'a> Scanner<'a> {
    /// Consumes `prefix` if it is next. Returns whether it was.
    pub(super) fn eat(&mut self, prefix: &str) -> bool {
        let rest = self.0.strip_prefix(prefix.as_bytes());
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }

    /// Consumes `prefix`, or returns `None` if it is not next.
    pub(super) fn expect_prefix(&mut self, prefix: &str) -> Option<&mut Self> {
        self.eat(prefix).then_some(self)
    }

    /// Consumes everything up to and including `phrase`, or returns `None` if it does not occur.
    pub(super) fn skip_past(&mut self, phrase: &str) -> Option<&mut Self> {
        let found = memchr::memmem::find(self.0, phrase.as_bytes())?;
        self.0 = &self.0[found + phrase.len()..];
        Some(self)
    }

    /// Consumes up to `max` lowercase digits and returns their value. Returns `None` if there are
    /// none or too many, or if the value overflows.
    fn digits<const RADIX: u8>(&mut self, max: usize) -> Option<u64> {
        let (mut value, mut length) = (0_u64, 0);
        for &byte in self.0 {
            let digit = match byte {
                b'0'..=b'9' => byte - b'0',
                b'a'..=b'f' if RADIX == 16 => byte - b'a' + 10,
                _ => break,
            };
            value = value.checked_mul(RADIX.into())?.checked_add(digit.into())?;
            length += 1;
        }
        (1..=max).contains(&length).then(|| {
            self.0 = &self.0[length..];
            value
        })
    }

    /// Consumes an id as etcd prints it: up to 16 lowercase hexadecimal digits.
    pub(super) fn id(&mut self) -> Option<u64> {
        self.digits::<16>(16)
    }

    /// Consumes a decimal number.
    pub(super) fn number(&mut self) -> Option<u64> {
        self.digits::<10>(20)
    }

    /// Consumes a decimal number, which must be the last thing in the text.
    pub(super) fn final_number(&mut self) -> Option<u64> {
        let number = self.number()?;
        self.0.trim_ascii().is_empty().then_some(number)
    }

    /// Consumes and returns the text before the first of the `stops` bytes, or all of it.
    pub(super) fn take_until(&mut self, stops: &[u8]) -> &'a [u8] {
        let length = self.0.iter().position(|byte| stops.contains(byte));
        let (taken, rest) = self.0.split_at(length.unwrap_or(self.0.len()));
        self.0 = rest;
        taken
    }
}

/// Parses a text that consists of exactly one id.
pub(super) fn parse_id(text: &[u8]) -> Option<u64> {
    let mut scanner = Scanner(text);
    let id = scanner.id()?;
    scanner.0.is_empty().then_some(id)
}
