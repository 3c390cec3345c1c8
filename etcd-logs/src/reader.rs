//! Reads files chunk by chunk.
use crate::analysis::Analysis;
use crate::collector::Collector;
use crate::envelope::{LineOrigin, Unwrapper};
use crate::event::LineLocation;
use crate::prune::prune;
use crate::time::Time;
use crate::unpack::{Part, Unpacker, Unreadable};
use memchr::memchr_iter;
use std::collections::BTreeSet;

/// Longer lines are truncated; no relevant one is as long.
const MAX_LINE: usize = 1 << 20;

/// The largest object over several lines, in bytes.
const MAX_OBJECT: usize = 1 << 16;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadProgress {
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
/// let analysis = reader.analysis();
/// assert_eq!(analysis.leaders[0].term, 7);
/// ```
#[derive(Default)]
pub struct Reader {
    collector: Collector,
    progress: ReadProgress,
    files: Vec<String>,
    /// The files with lines of etcd, and those that cannot be read.
    recognized_files: BTreeSet<u32>,
    /// When the current file was last written.
    modified: Time,
    /// The beginning of a line whose end was not pushed yet.
    partial_line: Vec<u8>,
    /// Bytes that were cut off this line.
    truncated_bytes: u64,
    ends_lines_with_cr: bool,
    object: Option<PartialObject>,
    unpacker: Unpacker,
    /// The name of the opened file.
    input_name: String,
    /// For each file the number of the opened one that holds it.
    file_inputs: Vec<u32>,
    /// The opened files that do not hold plain text.
    converted_inputs: BTreeSet<u32>,
    unreadable: Vec<(String, Unreadable)>,
}

impl Reader {
    /// Closes the current file, and opens another one. `modified` is when it was last written, in milliseconds since 1970: some
    /// envelopes leave out the year.
    pub fn open(&mut self, name: &str, modified: Option<i64>) {
        self.close();
        self.modified = Time(modified.unwrap_or_default().saturating_mul(1000));
        self.collector.location.offset = 0;
        self.input_name = name.to_owned();
        self.begin_file(name, self.file_inputs.last().map_or(0, |last| last + 1));
    }

    fn begin_file(&mut self, name: &str, source: u32) {
        self.collector.location.file = self.files.len() as u32;
        self.collector.location.line = 0;
        self.files.push(name.to_owned());
        self.file_inputs.push(source);
    }

    /// The number of the opened file that holds a file of the story, and whether [`unpack`](crate::unpack) gives its text.
    pub fn source(&self, file: u32) -> (u32, bool) {
        let source = self.file_inputs.get(file as usize).copied().unwrap_or(file);
        (source, self.converted_inputs.contains(&source))
    }

    /// Reads a chunk of the current file; lines may span chunks. Packed files, archives and exports are unpacked.
    pub fn push(&mut self, bytes: &[u8]) {
        if self.files.is_empty() {
            self.open("-", None);
        }
        self.progress.bytes += bytes.len() as u64;
        let mut unpacker = std::mem::take(&mut self.unpacker);
        unpacker.push(bytes, &mut |part| self.add_part(part));
        if !unpacker.is_plain() {
            self.converted_inputs.extend(self.file_inputs.last());
        }
        self.unpacker = unpacker;
    }

    fn add_part(&mut self, part: Part) {
        match part {
            Part::Text(text) => self.read_text(text),
            Part::File(name) => {
                self.end_file();
                let source = self.file_inputs.last().copied().unwrap_or(0);
                // The first file takes the place of the archive.
                if self.collector.location.line == 0 {
                    self.files.pop();
                    self.file_inputs.pop();
                }
                self.begin_file(&format!("{}/{name}", self.input_name), source);
            }
            Part::Unreadable(problem) => {
                let name = self.files.last().cloned().unwrap_or_default();
                self.recognized_files.insert(self.collector.location.file);
                self.unreadable.push((name, problem));
            }
        }
    }

    /// Closes the current file, and reads a last line without a line break.
    pub fn close(&mut self) {
        let mut unpacker = std::mem::take(&mut self.unpacker);
        unpacker.close(&mut |part| self.add_part(part));
        self.end_file();
    }

    fn end_file(&mut self) {
        let last = std::mem::take(&mut self.partial_line);
        if !last.is_empty() {
            self.read_line(&last);
        }
        self.progress.unread += self.object.take().map_or(0, |object| object.lines);
    }

    pub fn progress(&self) -> ReadProgress {
        ReadProgress {
            left_out: self.collector.dropped_records,
            ..self.progress
        }
    }

    pub fn analysis(&self) -> Analysis {
        let others = (0..).zip(&self.files);
        let others = others.filter(|(file, _)| !self.recognized_files.contains(file));
        let mut analysis = Analysis::new(&self.collector, &self.files);
        analysis.other_files = others.map(|(_, name)| name.clone()).collect();
        analysis.unreadable.extend(self.unreadable.iter().cloned());
        analysis
    }

    fn read_text(&mut self, bytes: &[u8]) {
        let mut start = 0;
        // The beginning of a file shows how its lines end: with a carriage return alone on old Macs.
        if self.collector.location.line == 0 {
            let mut carriage_returns = memchr_iter(b'\r', bytes);
            self.ends_lines_with_cr =
                !bytes.trim_ascii_end().contains(&b'\n') && carriage_returns.nth(2).is_some();
        }
        let line_end = if self.ends_lines_with_cr {
            b'\r'
        } else {
            b'\n'
        };
        for end in memchr_iter(line_end, bytes) {
            let line = &bytes[start..end];
            start = end + 1;
            if self.partial_line.is_empty() {
                self.read_line(line);
            } else {
                let mut joined = std::mem::take(&mut self.partial_line);
                joined.extend_from_slice(line);
                self.read_line(&joined);
                joined.clear();
                self.partial_line = joined;
            }
        }
        let room = MAX_LINE.saturating_sub(self.partial_line.len());
        let rest = &bytes[start..];
        let kept = rest.len().min(room);
        self.partial_line.extend_from_slice(&rest[..kept]);
        self.truncated_bytes += (rest.len() - kept) as u64;
    }

    fn read_line(&mut self, line: &[u8]) {
        self.progress.lines += 1;
        self.collector.location.line = self.collector.location.line.saturating_add(1);
        if !self.continue_multiline_object(line) {
            self.unwrap_line(line);
        }
        self.collector.location.offset +=
            line.len() as u64 + 1 + std::mem::take(&mut self.truncated_bytes);
        prune(&mut self.collector);
    }

    fn unwrap_line(&mut self, line: &[u8]) {
        let collector = &mut self.collector;
        let mut unwrapper = Unwrapper {
            modified: self.modified,
            on_message: &mut |message, context| collector.add(message, context),
        };
        match unwrapper.read_line(line) {
            LineOrigin::Etcd => {
                self.progress.etcd += 1;
                self.recognized_files.insert(self.collector.location.file);
            }
            LineOrigin::Other => {}
            LineOrigin::Unparsed => self.progress.unread += 1,
        }
    }

    /// Collects an object that begins with a line with only a brace, as `journalctl -o json-pretty` writes it. Returns whether the
    /// line belongs to one.
    fn continue_multiline_object(&mut self, line: &[u8]) -> bool {
        let line = line.trim_ascii();
        let Some(object) = &mut self.object else {
            let is_start = line == b"{";
            if is_start {
                self.object = Some(PartialObject {
                    location: self.collector.location,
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
            let (current, text) = (self.collector.location, std::mem::take(&mut object.text));
            self.collector.location = object.location;
            self.object = None;
            self.unwrap_line(&text);
            self.collector.location = current;
        }
        true
    }
}

/// An object over several lines whose end was not read yet.
struct PartialObject {
    /// The first line.
    location: LineLocation,
    lines: u64,
    text: Vec<u8>,
}
