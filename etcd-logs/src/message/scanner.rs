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

    /// Consumes a run of matching bytes. Returns `None` if the run is empty or longer than `max`.
    fn take_run(&mut self, max: usize, matches: impl Fn(&u8) -> bool) -> Option<&'a str> {
        let length = self.0.iter().take_while(|byte| matches(byte)).count();
        if length == 0 || length > max {
            return None;
        }
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest;
        std::str::from_utf8(taken).ok()
    }

    /// Consumes an id as etcd prints it: up to 16 lowercase hexadecimal digits.
    pub(super) fn id(&mut self) -> Option<u64> {
        let digits = self.take_run(16, |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))?;
        u64::from_str_radix(digits, 16).ok()
    }

    /// Consumes a decimal number.
    pub(super) fn number(&mut self) -> Option<u64> {
        self.take_run(20, u8::is_ascii_digit)?.parse().ok()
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
