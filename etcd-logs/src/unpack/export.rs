//! Exports of log databases (Kibana, Loki, Grafana, Splunk, Google Cloud) as lines with an object each, the oldest first.
use crate::json::{Pairs, Value, elements};
use crate::time::{Time, field_timestamp};

/// Names of the field that holds the line.
const MESSAGE: [&str; 9] = [
    "message",
    "line",
    "log",
    "msg",
    "_raw",
    "body",
    "textpayload",
    "@message",
    "event.original",
];

/// Keys with which an answer of a database begins, but no line of a log.
const FIRST_KEYS: [&[u8]; 11] = [
    b"status",
    b"took",
    b"hits",
    b"data",
    b"results",
    b"_index",
    b"_id",
    b"_source",
    b"streams",
    b"preview",
    b"insertId",
];

/// Lines that are nested deeper are not looked for: each level takes room on the stack, and a pass over its text.
const MAX_DEPTH: usize = 64;

/// Whether a text is one value that holds all lines; `None` if its beginning does not tell yet.
pub(super) fn is_json(start: &[u8]) -> Option<bool> {
    let start = start
        .strip_prefix(b"\xef\xbb\xbf")
        .unwrap_or(start)
        .trim_ascii_start();
    let (first, rest) = start.split_first()?;
    let rest = rest.trim_ascii_start();
    match first {
        b'[' => rest.first().map(|next| matches!(next, b'{' | b'[')),
        b'{' => {
            let key = rest
                .strip_prefix(b"\"")
                .or((!rest.is_empty()).then_some(b""))?;
            let end = memchr::memchr(b'"', key).or(key.is_empty().then_some(0))?;
            Some(FIRST_KEYS.contains(&&key[..end]))
        }
        _ => Some(false),
    }
}

pub(super) fn json(text: &[u8]) -> Vec<u8> {
    let mut lines = Vec::new();
    for value in elements(text.strip_prefix(b"\xef\xbb\xbf").unwrap_or(text)) {
        find_lines(value, b"\"\"", 0, &mut lines);
    }
    oldest_first(lines)
}

fn is_message(key: &[u8]) -> bool {
    MESSAGE
        .iter()
        .any(|name| key.eq_ignore_ascii_case(name.as_bytes()))
}

/// Adds an object for each line. `stream` names what the lines come from.
fn find_lines(value: Value, stream: &[u8], depth: usize, lines: &mut Vec<Vec<u8>>) {
    let Value::Bare(raw) = value else { return };
    if depth > MAX_DEPTH {
        return;
    }
    if raw.starts_with(b"[") {
        let items: Vec<Value> = elements(&raw[1..]).collect();
        match items[..] {
            // Loki lists each line with its time.
            [Value::Text(time), Value::Text(line), ..] => {
                let parts = [
                    b"{\"timestamp\":\"",
                    time,
                    b"\",\"host\":",
                    stream,
                    b",\"log\":\"",
                    line,
                    b"\"}",
                ];
                lines.push(parts.concat());
            }
            _ => items
                .iter()
                .for_each(|item| find_lines(*item, stream, depth + 1, lines)),
        }
    } else if Pairs::new(raw).any(|(key, value)| is_message(key) && matches!(value, Value::Text(_)))
    {
        // Line breaks stand only between values.
        let inner = raw[1..].trim_ascii_start().iter();
        let inner = inner.map(|byte| if byte.is_ascii_control() { b' ' } else { *byte });
        lines.push([b'{'].into_iter().chain(inner).collect());
    } else {
        let stream = Pairs::new(raw)
            .find(|(key, _)| *key == b"stream")
            .map_or(stream, |(_, value)| value.raw());
        Pairs::new(raw).for_each(|(_, value)| find_lines(value, stream, depth + 1, lines));
    }
}

/// Whether a text begins with the names of columns.
pub(super) fn is_csv(start: &[u8]) -> bool {
    let (columns, _) = record(start, delimiter(start));
    columns.len() > 1
        && columns.iter().any(|name| is_message(name))
        && columns.iter().all(|name| name.len() < 60)
}

pub(super) fn csv(text: &[u8]) -> Vec<u8> {
    let delimiter = delimiter(text);
    let (columns, mut rest) = record(text, delimiter);
    let mut lines = Vec::new();
    while !rest.is_empty() {
        let (fields, next) = record(rest, delimiter);
        rest = next;
        let mut line = b"{".to_vec();
        for (name, field) in columns.iter().zip(&fields) {
            let key: &[u8] = if is_message(name) { b"log" } else { name };
            line.extend_from_slice(if line.len() > 1 { b",\"" } else { b"\"" });
            escape(key, &mut line);
            line.extend_from_slice(b"\":\"");
            escape(field, &mut line);
            line.push(b'"');
        }
        line.push(b'}');
        lines.push(line);
    }
    oldest_first(lines)
}

/// What separates the names of the columns.
fn delimiter(text: &[u8]) -> u8 {
    let stop = text
        .iter()
        .find(|byte| matches!(byte, b',' | b';' | b'\t' | b'\n'));
    stop.copied().filter(|byte| *byte != b'\n').unwrap_or(b',')
}

/// The fields of the first record, and what follows. Quoted fields may hold line breaks, and quotes twice.
fn record(text: &[u8], delimiter: u8) -> (Vec<Vec<u8>>, &[u8]) {
    let text = text.strip_prefix(b"\xef\xbb\xbf").unwrap_or(text);
    let mut fields = vec![Vec::new()];
    let mut quoted = false;
    for (at, byte) in text.iter().enumerate() {
        let field = fields.last_mut().expect("there is one");
        match byte {
            b'"' => {
                let is_second = !quoted && at > 0 && text[at - 1] == b'"' && !field.is_empty();
                if is_second {
                    field.push(b'"');
                }
                quoted = !quoted;
            }
            b'\n' if !quoted => return (fields, &text[at + 1..]),
            b'\r' if !quoted => {}
            _ if *byte == delimiter && !quoted => fields.push(Vec::new()),
            _ => field.push(*byte),
        }
    }
    (fields, &[])
}

/// Adds a text as it stands between the quotes of JSON.
fn escape(text: &[u8], line: &mut Vec<u8>) {
    for byte in text {
        match byte {
            b'"' | b'\\' => line.extend_from_slice(&[b'\\', *byte]),
            b'\n' => line.extend_from_slice(b"\\n"),
            0..0x20 => line.push(b' '),
            _ => line.push(*byte),
        }
    }
}

/// Databases often list the newest line first.
fn oldest_first(mut lines: Vec<Vec<u8>>) -> Vec<u8> {
    let time = |line: &Vec<u8>| -> Option<Time> {
        let mut values = Pairs::new(line).map(|(_, value)| value.raw());
        values
            .find_map(field_timestamp)
            .map(|timestamp| timestamp.at)
    };
    let ends = lines
        .first()
        .and_then(time)
        .zip(lines.last().and_then(time));
    if ends.is_some_and(|(first, last)| first > last) {
        lines.reverse();
    }
    let mut text = lines.join(&b'\n');
    text.push(b'\n');
    text
}
