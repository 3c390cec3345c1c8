//! Prints to the standard streams. All output passes through here, so that no input can control the
//! terminal and no write error is lost.
use cluster::observe::escape_control_chars;
use std::fmt::{self, Write as _};
use std::io::{self, ErrorKind, Write};
use std::sync::OnceLock;

/// The error after which nothing more is written to stdout.
static STDOUT_ERROR: OnceLock<io::Error> = OnceLock::new();

/// The number of bytes that [`BufferedStdout`] collects before it writes them.
const BUFFER_BYTES: usize = 1 << 16;

/// Prints to stdout. An error does not end the command, because its exit code still has to report
/// the result. `main` calls [`write_error`] at the end.
pub(crate) fn print(text: &str) {
    if is_stdout_closed() {
        return;
    }
    let mut out = io::stdout().lock();
    let written = out.write_all(visible(text).as_bytes());
    if let Err(error) = written.and_then(|()| out.flush()) {
        STDOUT_ERROR.get_or_init(|| error);
    }
}

/// Prints to stderr. An error is ignored, because there is nowhere to report it.
pub(crate) fn eprint(text: &str) {
    let _ignored = io::stderr().write_all(visible(text).as_bytes());
}

/// Whether a write to stdout has failed, so that producing more output is pointless.
pub(crate) fn is_stdout_closed() -> bool {
    STDOUT_ERROR.get().is_some()
}

/// Returns the error that lost output, such as a full disk. A closed pipe does not count, because
/// its reader has all that it wanted.
pub(crate) fn write_error() -> Option<&'static io::Error> {
    let error = STDOUT_ERROR.get();
    error.filter(|error| error.kind() != ErrorKind::BrokenPipe)
}

/// Replaces control characters with their pictures, but keeps tabs and line ends, including the
/// CRLF of CSV.
pub(crate) fn visible(text: &str) -> String {
    let parts = text.split("\r\n");
    let parts = Vec::from_iter(parts.map(|part| escape_control_chars(part.into())));
    parts.join("\r\n")
}

/// Escapes the characters that JSON allows in a string but a terminal interprets. Unlike
/// [`visible`], this does not change the values.
pub(crate) fn escape_json(json: &str) -> String {
    let mut escaped = String::with_capacity(json.len());
    for character in json.chars() {
        if character >= '\x7f' && is_terminal_control(character) {
            let _infallible = write!(escaped, "\\u{:04x}", u32::from(character));
        } else {
            escaped.push(character);
        }
    }
    escaped
}

fn is_terminal_control(character: char) -> bool {
    let mut buffer = [0; 4];
    let text = &*character.encode_utf8(&mut buffer);
    bilingual::escape_controls(text) != text
}

/// Formats a value as one line of JSON that is safe to print.
pub(crate) fn json(value: &impl serde::Serialize) -> String {
    escape_json(&serde_json::to_string(value).expect("all keys are strings"))
}

/// A target for `write!` that passes many short lines to [`print()`] in few large writes.
#[derive(Default)]
pub(crate) struct BufferedStdout(String);

impl BufferedStdout {
    /// Appends text. `write!` and `writeln!` call this method.
    pub(crate) fn write_fmt(&mut self, text: fmt::Arguments<'_>) {
        let _infallible = self.0.write_fmt(text);
        if self.0.len() >= BUFFER_BYTES {
            print(&self.0);
            self.0.clear();
        }
    }
}

impl Drop for BufferedStdout {
    fn drop(&mut self) {
        print(&self.0);
    }
}
