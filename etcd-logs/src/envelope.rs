//! Extracts a message from its envelope: the prefixes and JSON objects that etcd, journald,
//! container runtimes and log shippers wrap around it.
//!
//! There is no list of supported envelopes. A line is read from left to right, consuming each
//! timestamp and object until the message is found, so envelopes can be nested in any order.
mod header;

use crate::json::{Pairs, Value};
use crate::message::{Fields, Message};
use crate::time::{Time, Timestamp, parse_leading_timestamp};
use header::Header;
use memchr::memmem;

/// The maximum number of words to examine before a message.
const MAX_PREFIX_WORDS: usize = 12;
/// The maximum number of nested envelopes.
const MAX_DEPTH: usize = 4;

/// The program that wrote a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LineOrigin {
    /// etcd wrote the line.
    Etcd,
    /// Another program wrote the line, or it is known noise such as a stack trace.
    Other,
    /// The line is truncated or in an unknown format.
    Unparsed,
}

/// The metadata that the envelopes of a message provide.
#[derive(Clone, Copy, Default)]
pub(crate) struct Context {
    pub timestamp: Option<Timestamp>,
    /// A hash of the host, pod and container names before the message. It tells the streams of a
    /// file apart.
    pub stream: u64,
    /// Whether the log level says that the process is about to exit.
    fatal: bool,
    /// Whether a program other than etcd might have written the line.
    foreign: bool,
}

impl Context {
    /// Mixes a name into the stream hash, using FNV-1a's prime.
    fn add_stream_name(&mut self, name: &[u8]) {
        for byte in name {
            self.stream = (self.stream ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
}

/// Strips the envelopes from lines and passes the messages to a callback.
pub(crate) struct Unwrapper<'h> {
    /// The file's modification time. A date without a year is assumed not to be later than this.
    pub modified: Time,
    /// Receives each candidate message and returns whether it recognizes it. [`Message::EMPTY`]
    /// represents an etcd message that was not recognized.
    pub on_message: &'h mut dyn FnMut(&Message, &Context) -> bool,
}

impl Unwrapper<'_> {
    /// Passes the message of a line to the callback, and returns who wrote the line.
    pub fn read_line(&mut self, line: &[u8]) -> LineOrigin {
        self.read_text(line, Context::default(), MAX_DEPTH)
    }

    /// Consumes the prefix of a text word by word, until the rest is a known message or an object.
    /// `depth` is the number of envelopes that may still be opened.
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

    /// Reads a panic or a flag error, which Go prints without etcd's log format. Returns `None` for
    /// any other line.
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

    /// Offers the rest of the line to the callback. Returns whether it was recognized.
    fn try_message(&mut self, prefix: &Prefix, context: &Context) -> bool {
        let (fatal, foreign) = (context.fatal, context.foreign);
        let (text, fields) = match fatal {
            // The reason for the exit can be in any column, so keep them all.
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

    /// Determines the origin of a line without a recognized message. Also reports the kernel's
    /// out-of-memory lines about etcd.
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
        // Docker Compose prefixes each line with the container name.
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

    /// Reads the JSON object at the start of `line`, and any objects that directly follow it.
    fn read_object(&mut self, line: &[u8], outer: Context, depth: usize) -> LineOrigin {
        let mut header = Header::default();
        let mut pairs = Pairs::new(line);
        for (key, value) in pairs.by_ref() {
            header.read_field(key, value);
        }
        let Some(end) = pairs.end else {
            // The object is truncated, but a complete one may follow on the same line.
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

    /// Reads the message of a JSON object: a TLA+ trace event, zap's `msg`, or a wrapped line.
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
            // With a timestamp before it, this object holds the fields of an unknown message.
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

/// Returns whether a line is part of a Go stack trace or of the register dump after it.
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

/// A cursor over the words that precede a message, with the facts learned from them.
#[derive(Default)]
struct Prefix<'a> {
    /// The unread part of the line.
    rest: &'a [u8],
    /// Whether the message is enclosed in quotes, as in the logs of PD and k3s.
    is_quoted: bool,
    has_tabs: bool,
    after_timestamp: bool,
    previous_word: &'a [u8],
    /// Whether the prefix shows that etcd wrote the line.
    is_etcd: bool,
    /// Whether a capnslog header has been read, in which case the message comes next.
    has_package: bool,
    /// Whether the prefix names a program that is not known to host etcd.
    foreign: bool,
    is_kernel: bool,
    /// Whether the program name has been read. Later words that end in a colon are part of the
    /// message.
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

    /// Skips spaces, `|` separators, `>` email quoting, ANSI colour codes and control characters.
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

    /// Skips capnslog's level and package, such as `I | raft: `. Returns whether they were present.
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

    /// Skips the opening of a timestamp or a quoted message, such as `msg="`. Returns whether one
    /// was present.
    fn skip_opening(&mut self) -> bool {
        let openings = [b"time=\"".as_slice(), b"msg=\"", b"[\"", b"raft2", b"[2"];
        let Some(opening) = openings
            .iter()
            .find(|opening| self.rest.starts_with(opening))
        else {
            return false;
        };
        // A trailing `2` is the first digit of the year, so it must stay.
        let keep = usize::from(opening.ends_with(b"2"));
        self.rest = &self.rest[opening.len() - keep..];
        self.is_quoted |= matches!(*opening, b"msg=\"" | b"[\"");
        self.is_etcd |= *opening == b"raft2";
        true
    }

    /// Splits the rest of the line into the message text and its fields.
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

    /// Consumes one word. If a JSON object begins inside the word, returns the line from there on.
    fn read_word(&mut self, context: &mut Context) -> Option<&'a [u8]> {
        let end = memchr::memchr2(b' ', b'\t', self.rest).unwrap_or(self.rest.len());
        let word = &self.rest[..end];
        if let Some(start) = memmem::find(word, b"{\"") {
            context.add_stream_name(&word[..start]);
            return Some(&self.rest[start..]);
        }
        if !self.after_timestamp && self.previous_word.is_empty() {
            // grep prefixes a line with its file and number: `m1.log:74:2026-12-17 …`.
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

    /// Classifies a prefix word as a log level, a stream name or a program name.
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
                // Tab-separated columns indicate zap's console format.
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

    /// Interprets the program name in a syslog or journald prefix, such as `host etcd[15030]:`.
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
