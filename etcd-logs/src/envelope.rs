//! Extracts a message from whatever etcd, journald, container runtimes and log shippers wrap around it.
//!
//! There is no list of envelopes. A line is read from left to right, and each timestamp and each object that comes up is taken
//! into account, until the message is found. So envelopes may be nested in any order.
mod header;

use crate::json::{Pairs, Value};
use crate::message::{Fields, Message};
use crate::time::{Time, Timestamp, parse_leading_timestamp};
use header::Header;
use memchr::memmem;

/// Limits for the words before a message, and for nested envelopes.
const MAX_PREFIX_WORDS: usize = 12;
const MAX_DEPTH: usize = 4;

/// The result of reading a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LineOrigin {
    /// Etcd wrote it.
    Etcd,
    /// Another program wrote it, or it is a remark without a timestamp.
    Other,
    /// It is torn, or of an unknown format.
    Unparsed,
}

/// What the envelopes around a message contain.
#[derive(Clone, Copy, Default)]
pub(crate) struct Context {
    pub timestamp: Option<Timestamp>,
    /// Identifies the stream within a mixed file: a hash of the names before the message.
    pub stream: u64,
    fatal: bool,
    foreign: bool,
}

impl Context {
    fn add_stream_name(&mut self, name: &[u8]) {
        for byte in name {
            self.stream = (self.stream ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
}

pub(crate) struct Unwrapper<'h> {
    /// When the file was last written: dates without a year are not later.
    pub modified: Time,
    /// Receives each candidate for a message, and returns whether it is a known one. [`Message::EMPTY`] stands for an unknown
    /// message of etcd's.
    pub on_message: &'h mut dyn FnMut(&Message, &Context) -> bool,
}

impl Unwrapper<'_> {
    pub fn read_line(&mut self, line: &[u8]) -> LineOrigin {
        self.read_text(line, Context::default(), MAX_DEPTH)
    }

    fn read_text(&mut self, line: &[u8], mut context: Context, depth: usize) -> LineOrigin {
        let mut prefix = Prefix::new(line);
        for _ in 0..MAX_PREFIX_WORDS {
            prefix.skip_filler();
            if prefix.rest.is_empty() || depth == 0 {
                break;
            }
            if starts_with_object(prefix.rest) {
                return self.read_object(prefix.rest, context, depth - 1);
            }
            if let Some(origin) = self.read_go_failure(&prefix, &context) {
                return origin;
            }
            if let Some((timestamp, length)) = parse_leading_timestamp(prefix.rest, self.modified) {
                context.timestamp = Some(Timestamp::most_precise(context.timestamp, timestamp));
                prefix.skip_timestamp(length);
                continue;
            }
            if prefix.skip_capnslog_header(&mut context) || prefix.skip_opening() {
                continue;
            }
            if prefix.is_quoted && prefix.rest.starts_with(br#"{\""#) {
                let text = Value::Text(prefix.rest).text();
                return self.read_text(&text, context, depth - 1);
            }
            context.foreign = prefix.foreign || (context.timestamp.is_none() && !prefix.is_etcd);
            if self.try_message(&prefix, &context) {
                return LineOrigin::Etcd;
            }
            if prefix.is_etcd && prefix.has_package {
                break;
            }
            if let Some(object) = prefix.read_word(&mut context) {
                return self.read_object(object, context, depth - 1);
            }
        }
        self.classify_unknown(line, &prefix, &context)
    }

    /// Go writes why a process crashed, and which flag it does not know, without an envelope of etcd's.
    fn read_go_failure(&mut self, prefix: &Prefix, context: &Context) -> Option<LineOrigin> {
        let after = |start: &str| prefix.rest.strip_prefix(start.as_bytes());
        let crash = after("panic: ").or(after("fatal error: "));
        let flag = after("flag provided but not defined").or(after("invalid value "));
        let text = crash
            .or(flag.map(|_| prefix.rest))
            .filter(|_| !prefix.foreign)?;
        (self.on_message)(&Message::bare(text, true), context);
        Some(LineOrigin::Other)
    }

    /// Tries the rest of the line as a message.
    fn try_message(&mut self, prefix: &Prefix, context: &Context) -> bool {
        let (fatal, foreign) = (context.fatal, context.foreign);
        let (text, fields) = match fatal {
            // The reason may be in any of the columns.
            true => (prefix.rest, Fields::None),
            false => prefix.split_message(),
        };
        let message = Message {
            text,
            fields,
            fatal,
            foreign,
            trace: false,
        };
        (self.on_message)(&message, context)
    }

    fn classify_unknown(&mut self, line: &[u8], prefix: &Prefix, context: &Context) -> LineOrigin {
        if prefix.is_kernel && memmem::find(line, b"(etcd)").is_some() {
            let fatal = memmem::find(line, b"Killed process").is_some();
            (self.on_message)(&Message::bare(b"out of memory", fatal), context);
            return LineOrigin::Other;
        }
        if prefix.is_etcd && !prefix.foreign {
            (self.on_message)(&Message::EMPTY, context);
            return LineOrigin::Etcd;
        }
        // Compose writes the name of the container before each line.
        let name_end = memmem::find(line, b" | ").map_or(0, |bar| bar + 3);
        let line = line[name_end..].trim_ascii_end();
        let is_log = context.timestamp.is_some()
            || prefix.has_level
            || line.is_empty()
            || is_stack_trace(line);
        if is_log {
            LineOrigin::Other
        } else {
            LineOrigin::Unparsed
        }
    }

    fn read_object(&mut self, line: &[u8], outer: Context, depth: usize) -> LineOrigin {
        let mut header = Header::default();
        let mut pairs = Pairs::new(line);
        for (key, value) in pairs.by_ref() {
            header.read_field(key, value);
        }
        let Some(end) = pairs.end else {
            // It is torn, and a complete one may have been written into it.
            let next = line
                .get(1..)
                .and_then(|rest| memmem::find(rest, b"{\"").map(|at| &rest[at..]));
            return match next {
                Some(next) if depth > 0 => self.read_object(next, outer, depth - 1),
                _ => LineOrigin::Unparsed,
            };
        };
        let context = header.to_context(outer);
        let origin = self.read_object_message(&line[..end], &header, context, depth);
        let rest = line[end..].trim_ascii_start();
        if starts_with_object(rest) && depth > 0 {
            let next = self.read_object(rest, context, depth - 1);
            return if next == LineOrigin::Etcd {
                next
            } else {
                origin
            };
        }
        origin
    }

    fn read_object_message(
        &mut self,
        object: &[u8],
        header: &Header,
        context: Context,
        depth: usize,
    ) -> LineOrigin {
        let mut message = Message {
            fields: Fields::Json(object),
            fatal: context.fatal,
            ..Message::EMPTY
        };
        if let (Some(b"trace"), Some(event)) = (header.message.map(Value::raw), header.trace_event)
        {
            (message.text, message.trace) = (event, true);
            return match (self.on_message)(&message, &context) {
                true => LineOrigin::Etcd,
                false => LineOrigin::Unparsed,
            };
        }
        if let Some(value) = header.message {
            let text = &*value.text();
            if (self.on_message)(&Message { text, ..message }, &context) {
                return LineOrigin::Etcd;
            }
            if header.wrapped.is_none() {
                if !header.has_level {
                    return LineOrigin::Other;
                }
                (self.on_message)(&Message::EMPTY, &context);
                return LineOrigin::Etcd;
            }
        }
        let Some(wrapped) = header.wrapped else {
            // The fields of an unknown message.
            return match context.timestamp {
                Some(_) => LineOrigin::Other,
                None => LineOrigin::Unparsed,
            };
        };
        let text = &*wrapped.text();
        let text = text.trim_ascii();
        if (self.on_message)(&Message { text, ..message }, &context) {
            return LineOrigin::Etcd;
        }
        self.read_text(text, context, depth)
    }
}

fn starts_with_object(text: &[u8]) -> bool {
    text.starts_with(b"{\"") || text.starts_with(b"{ \"")
}

/// Whether a line belongs to the stack trace of a Go program that panicked, or to the registers below it.
fn is_stack_trace(line: &[u8]) -> bool {
    let prefixes = [
        b"goroutine ".as_slice(),
        b"created by ",
        b"panic: ",
        b"fatal error: ",
        b"exit status ",
        b"SIG",
        b"PC=0x",
        b"\t",
    ];
    let call = line.split(|byte| *byte == b'(').next().unwrap_or_default();
    let is_call = line.ends_with(b")") && call.contains(&b'.') && !call.contains(&b' ');
    let mut words = line
        .split(|byte| *byte == b' ')
        .filter(|word| !word.is_empty());
    let is_register = words.next().is_some_and(|name| name.len() <= 6)
        && words.next().is_some_and(|value| value.starts_with(b"0x"))
        && words.next().is_none();
    is_call || is_register || prefixes.iter().any(|prefix| line.starts_with(prefix))
}

/// The words before a message, read one after the other.
#[derive(Default)]
struct Prefix<'a> {
    /// The part of the line that is not read yet.
    rest: &'a [u8],
    /// Whether the message is in quotes, as PD and k3s write it.
    is_quoted: bool,
    has_tabs: bool,
    after_timestamp: bool,
    previous_word: &'a [u8],
    is_etcd: bool,
    has_package: bool,
    foreign: bool,
    is_kernel: bool,
    /// Whether the program was named; later words that end with a colon belong to its message.
    has_program: bool,
    has_level: bool,
}

impl<'a> Prefix<'a> {
    fn new(line: &'a [u8]) -> Self {
        Self {
            rest: line.trim_ascii(),
            has_tabs: memchr::memchr(b'\t', line).is_some(),
            ..Self::default()
        }
    }

    /// Skips blanks, bars, quotation marks of mails, colours and control characters.
    fn skip_filler(&mut self) {
        loop {
            match self.rest {
                [b' ' | b'\t' | b'|' | b'>', rest @ ..] => self.rest = rest,
                [0x1b, b'[', ..] => {
                    let end = self.rest.iter().position(|byte| *byte == b'm');
                    self.rest = end.map_or(&[][..], |end| &self.rest[end + 1..]);
                }
                [b'\x00'..=b'\x08', rest @ ..] => self.rest = rest,
                _ => return,
            }
        }
    }

    fn skip_timestamp(&mut self, length: usize) {
        self.rest = &self.rest[length..];
        self.after_timestamp = true;
        self.previous_word = b"";
    }

    /// Skips `I | raft: `, the level and the package as capnslog writes them.
    fn skip_capnslog_header(&mut self, context: &mut Context) -> bool {
        let [level @ b'A'..=b'Z', b' ', b'|', b' ', rest @ ..] = self.rest else {
            return false;
        };
        let package = rest.iter().position(|byte| *byte == b' ').unwrap_or(0);
        let is_package = package > 0 && rest[package - 1] == b':';
        self.rest = if is_package {
            &rest[package + 1..]
        } else {
            rest
        };
        (self.is_etcd, self.has_package) = (true, true);
        context.fatal |= *level == b'C';
        true
    }

    /// Skips what may stand directly before a timestamp or a message.
    fn skip_opening(&mut self) -> bool {
        let openings = [b"time=\"".as_slice(), b"msg=\"", b"[\"", b"raft2", b"[2"];
        let Some(opening) = openings
            .iter()
            .find(|opening| self.rest.starts_with(opening))
        else {
            return false;
        };
        let keep = usize::from(opening.ends_with(b"2"));
        self.rest = &self.rest[opening.len() - keep..];
        self.is_quoted |= matches!(*opening, b"msg=\"" | b"[\"");
        self.is_etcd |= *opening == b"raft2";
        true
    }

    /// The rest of the line as a message with its fields.
    fn split_message(&self) -> (&'a [u8], Fields<'a>) {
        if self.is_quoted {
            let end = memchr::memchr(b'"', self.rest).unwrap_or(self.rest.len());
            return (&self.rest[..end], Fields::Brackets(&self.rest[end..]));
        }
        if self.has_tabs
            && let Some(tab) = memchr::memchr(b'\t', self.rest)
        {
            let (text, object) = self.rest.split_at(tab);
            return (text, Fields::Json(object.trim_ascii()));
        }
        (self.rest, Fields::None)
    }

    /// Reads a word. Returns the object that begins within it, if one does.
    fn read_word(&mut self, context: &mut Context) -> Option<&'a [u8]> {
        let end = memchr::memchr2(b' ', b'\t', self.rest).unwrap_or(self.rest.len());
        let word = &self.rest[..end];
        if let Some(start) = memmem::find(word, b"{\"") {
            context.add_stream_name(&word[..start]);
            return Some(&self.rest[start..]);
        }
        if !self.after_timestamp && self.previous_word.is_empty() {
            // `m1.log:74:2026-12-17 …`, as grep writes it.
            let is_start = |start: &usize| {
                let rest = &self.rest[*start..];
                rest.starts_with(b"raft2") || parse_leading_timestamp(rest, Time(0)).is_some()
            };
            let colons = memchr::memchr_iter(b':', word).map(|colon| colon + 1);
            let mut starts = colons.filter(is_start);
            if let Some(start) = starts.next() {
                let name = word.split(|byte| *byte == b':').next();
                context.add_stream_name(name.unwrap_or_default());
                self.rest = &self.rest[start..];
                return None;
            }
        }
        self.rest = &self.rest[end..];
        self.interpret_word(word, context);
        self.previous_word = word;
        None
    }

    fn interpret_word(&mut self, word: &[u8], context: &mut Context) {
        let plain = word.trim_ascii_end();
        let plain = plain.strip_prefix(b"[").unwrap_or(plain);
        let plain = plain
            .strip_suffix(b"]")
            .or(plain.strip_suffix(b":"))
            .unwrap_or(plain);
        match &*plain.to_ascii_lowercase() {
            b"info" | b"warn" | b"warning" | b"error" | b"debug" => {
                self.has_level = true;
                // zap's console format has columns.
                self.is_etcd |= self.has_tabs && self.after_timestamp;
            }
            b"panic" | b"fatal" => (self.has_level, context.fatal) = (true, true),
            _ if !self.after_timestamp && word.iter().any(u8::is_ascii_alphabetic) => {
                context.add_stream_name(word)
            }
            _ if self.after_timestamp && word.ends_with(b":") && !self.is_etcd => {
                self.interpret_program_name(plain, context)
            }
            _ => {}
        }
    }

    /// `host etcd[15030]:`, as syslog and journald write it.
    fn interpret_program_name(&mut self, name: &[u8], context: &mut Context) {
        const ETCD_HOSTING_PROGRAMS: [&[u8]; 10] = [
            b"etcd",
            b"k3s",
            b"rke2",
            b"docker",
            b"containerd",
            b"conmon",
            b"podman",
            b"crio",
            b"raft",
            b"pd",
        ];
        if self.has_program || self.previous_word.is_empty() || memmem::find(name, b".go").is_some()
        {
            return;
        }
        self.has_program = true;
        context.add_stream_name(self.previous_word);
        self.is_etcd = memmem::find(name, b"etcd").is_some();
        self.foreign = !ETCD_HOSTING_PROGRAMS
            .iter()
            .any(|known| memmem::find(name, known).is_some());
        self.is_kernel = name == b"kernel";
    }
}
