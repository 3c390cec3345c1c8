//! Reads files chunk by chunk.
use crate::collector::Collector;
use crate::envelope::{Unwrapper, Verdict};
use crate::event::Place;
use crate::prune::prune;
use crate::story::Story;
use crate::time::Time;
use crate::unpack::{Part, Unpacker, Unreadable};
use memchr::memchr_iter;
use std::collections::BTreeSet;

/// Longer lines are truncated; no relevant one is as long.
const MAX_LINE: usize = 1 << 20;

/// The largest object over several lines, in bytes.
const MAX_OBJECT: usize = 1 << 16;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Bytes, before decompression.
    pub bytes: u64,
    pub lines: u64,
    /// Lines that etcd wrote.
    pub etcd: u64,
    /// Lines that could not be parsed, because they are torn or of an unknown format.
    pub unread: u64,
    /// Relevant lines that were dropped to save memory.
    pub left_out: u64,
}

/// Reads the logs of etcd's members: open a file, push its content in chunks, then open the next one. The story so far is
/// available at any time.
///
/// ```
/// let mut reader = etcd_logs::Reader::default();
/// reader.open("m1.log", None);
/// reader.push(b"2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7\n");
/// let story = reader.story();
/// assert_eq!(story.leaders[0].term, 7);
/// ```
#[derive(Default)]
pub struct Reader {
    collector: Collector,
    progress: Progress,
    files: Vec<String>,
    /// The files with lines of etcd, and those that cannot be read.
    with_etcd: BTreeSet<u32>,
    /// When the current file was last written.
    modified: Time,
    /// The beginning of a line whose end was not pushed yet.
    partial: Vec<u8>,
    /// Bytes that were cut off this line.
    truncated: u64,
    has_bare_returns: bool,
    object: Option<PartialObject>,
    unpacker: Unpacker,
    /// The name of the opened file.
    opened: String,
    /// For each file the number of the opened one that holds it.
    sources: Vec<u32>,
    /// The opened files that do not hold plain text.
    packed: BTreeSet<u32>,
    unreadable: Vec<(String, Unreadable)>,
}

impl Reader {
    /// Closes the current file, and opens another one. `modified` is when it was last written, in milliseconds since 1970: some
    /// envelopes leave out the year.
    pub fn open(&mut self, name: &str, modified: Option<i64>) {
        self.close();
        self.modified = Time(modified.unwrap_or_default().saturating_mul(1000));
        self.collector.place.offset = 0;
        self.opened = name.to_owned();
        self.begin_file(name, self.sources.last().map_or(0, |last| last + 1));
    }

    fn begin_file(&mut self, name: &str, source: u32) {
        self.collector.place.file = self.files.len() as u32;
        self.collector.place.line = 0;
        self.files.push(name.to_owned());
        self.sources.push(source);
    }

    /// The number of the opened file that holds a file of the story, and whether [`unpack`](crate::unpack) gives its text.
    pub fn source(&self, file: u32) -> (u32, bool) {
        let source = self.sources.get(file as usize).copied().unwrap_or(file);
        (source, self.packed.contains(&source))
    }

    /// Reads a chunk of the current file; lines may span chunks. Packed files, archives and exports are unpacked.
    pub fn push(&mut self, bytes: &[u8]) {
        if self.files.is_empty() {
            self.open("-", None);
        }
        self.progress.bytes += bytes.len() as u64;
        let mut unpacker = std::mem::take(&mut self.unpacker);
        unpacker.push(bytes, &mut |part| self.add(part));
        if !unpacker.is_plain() {
            self.packed.extend(self.sources.last());
        }
        self.unpacker = unpacker;
    }

    fn add(&mut self, part: Part) {
        match part {
            Part::Text(text) => self.read(text),
            Part::File(name) => {
                self.end_file();
                let source = self.sources.last().copied().unwrap_or(0);
                // The first file takes the place of the archive.
                if self.collector.place.line == 0 {
                    self.files.pop();
                    self.sources.pop();
                }
                self.begin_file(&format!("{}/{name}", self.opened), source);
            }
            Part::Unreadable(problem) => {
                let name = self.files.last().cloned().unwrap_or_default();
                self.with_etcd.insert(self.collector.place.file);
                self.unreadable.push((name, problem));
            }
        }
    }

    /// Closes the current file, and reads a last line without a line break.
    pub fn close(&mut self) {
        let mut unpacker = std::mem::take(&mut self.unpacker);
        unpacker.close(&mut |part| self.add(part));
        self.end_file();
    }

    fn end_file(&mut self) {
        let last = std::mem::take(&mut self.partial);
        if !last.is_empty() {
            self.read_line(&last);
        }
        self.progress.unread += self.object.take().map_or(0, |object| object.lines);
    }

    pub fn progress(&self) -> Progress {
        Progress {
            left_out: self.collector.left_out,
            ..self.progress
        }
    }

    pub fn story(&self) -> Story {
        let others = (0..).zip(&self.files);
        let others = others.filter(|(file, _)| !self.with_etcd.contains(file));
        let mut story = Story::of(&self.collector, &self.files);
        story.other_files = others.map(|(_, name)| name.clone()).collect();
        story.unreadable.extend(self.unreadable.iter().cloned());
        story
    }

    fn read(&mut self, bytes: &[u8]) {
        let mut start = 0;
        // The beginning of a file shows how its lines end: with a carriage return alone on old Macs.
        if self.collector.place.line == 0 {
            let mut returns = memchr_iter(b'\r', bytes);
            self.has_bare_returns =
                !bytes.trim_ascii_end().contains(&b'\n') && returns.nth(2).is_some();
        }
        let line_end = if self.has_bare_returns { b'\r' } else { b'\n' };
        for end in memchr_iter(line_end, bytes) {
            let line = &bytes[start..end];
            start = end + 1;
            if self.partial.is_empty() {
                self.read_line(line);
            } else {
                let mut whole = std::mem::take(&mut self.partial);
                whole.extend_from_slice(line);
                self.read_line(&whole);
                whole.clear();
                self.partial = whole;
            }
        }
        let room = MAX_LINE.saturating_sub(self.partial.len());
        let rest = &bytes[start..];
        let kept = rest.len().min(room);
        self.partial.extend_from_slice(&rest[..kept]);
        self.truncated += (rest.len() - kept) as u64;
    }

    fn read_line(&mut self, line: &[u8]) {
        self.progress.lines += 1;
        self.collector.place.line = self.collector.place.line.saturating_add(1);
        if !self.continue_object(line) {
            self.unwrap_line(line);
        }
        self.collector.place.offset += line.len() as u64 + 1 + std::mem::take(&mut self.truncated);
        prune(&mut self.collector);
    }

    fn unwrap_line(&mut self, line: &[u8]) {
        let collector = &mut self.collector;
        let mut unwrapper = Unwrapper {
            modified: self.modified,
            on_message: &mut |message, context| collector.add(message, context),
        };
        match unwrapper.read_line(line) {
            Verdict::Etcd => {
                self.progress.etcd += 1;
                self.with_etcd.insert(self.collector.place.file);
            }
            Verdict::Other => {}
            Verdict::Unread => self.progress.unread += 1,
        }
    }

    /// Collects an object that begins with a line with only a brace, as `journalctl -o json-pretty` writes it. Returns whether the
    /// line belongs to one.
    fn continue_object(&mut self, line: &[u8]) -> bool {
        let line = line.trim_ascii();
        let Some(object) = &mut self.object else {
            let is_start = line == b"{";
            if is_start {
                self.object = Some(PartialObject {
                    place: self.collector.place,
                    lines: 1,
                    text: b"{ ".to_vec(),
                });
            }
            return is_start;
        };
        let continues = object.text.len() < MAX_OBJECT && matches!(line.first(), Some(b'"' | b'}'));
        if !continues {
            self.progress.unread += object.lines;
            self.object = None;
            return false;
        }
        object.lines += 1;
        object.text.extend_from_slice(line);
        if line.starts_with(b"}") {
            let (here, text) = (self.collector.place, std::mem::take(&mut object.text));
            self.collector.place = object.place;
            self.object = None;
            self.unwrap_line(&text);
            self.collector.place = here;
        }
        true
    }
}

/// An object over several lines whose end was not read yet.
struct PartialObject {
    /// The first line.
    place: Place,
    lines: u64,
    text: Vec<u8>,
}
