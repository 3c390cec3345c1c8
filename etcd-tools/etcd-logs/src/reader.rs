//! Reads log files in chunks and splits them into lines.
use crate::analysis::{Analysis, analyze};
use crate::collector::Collector;
use crate::envelope::{LineOrigin, Unwrapper};
use crate::event::LineLocation;
use crate::excerpt::{Excerpt, Note, drop_findings_that_need_time};
use crate::prune::prune;
use crate::time::Time;
use crate::unpack::{Part, Unpacker, Unreadable};
use bilingual::escape_controls;
use memchr::memchr_iter;
use std::collections::BTreeSet;
use std::path::MAIN_SEPARATOR;

/// The maximum length of a buffered line, in bytes. No relevant line is this long.
const MAX_LINE: usize = 1 << 20;

/// The maximum size of a multi-line JSON object, in bytes.
const MAX_OBJECT: usize = 1 << 16;

/// Counts how much input a [`Reader`] has processed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadProgress {
    /// The number of input bytes, before decompression.
    pub bytes: u64,
    /// The number of lines read.
    pub lines: u64,
    /// The number of lines that etcd wrote.
    pub etcd: u64,
    /// The number of lines that could not be parsed because they are truncated or in an unknown
    /// format.
    pub unread: u64,
    /// The number of relevant lines that were dropped to save memory.
    pub left_out: u64,
}

/// Reads the logs of etcd members. Open a file, push its contents in chunks, then open the next
/// file. The analysis of everything read so far is available at any time.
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
    excerpt: Excerpt,
    /// The names of all files. An input (one call of `open`) has several files if it is an archive.
    files: Vec<String>,
    /// The files that contain etcd lines or were reported as unreadable.
    recognized_files: BTreeSet<u32>,
    /// The modification time of the current input.
    modified: Time,
    /// The start of a line whose end has not been pushed yet.
    partial_line: Vec<u8>,
    /// The number of bytes that were dropped from the current line because it is too long.
    truncated_bytes: u64,
    ends_lines_with_cr: bool,
    object: Option<PartialObject>,
    unpacker: Unpacker,
    /// The name of the current input.
    input_name: String,
    /// For each file, the index of the input that contains it.
    file_inputs: Vec<u32>,
    /// The inputs that had to be decompressed, extracted or converted.
    converted_inputs: BTreeSet<u32>,
    unreadable: Vec<(String, Unreadable)>,
}

impl Reader {
    /// Closes the current file and opens another. `modified` is the file's modification time in
    /// milliseconds since 1970, which is needed for timestamps without a year.
    pub fn open(&mut self, name: &str, modified: Option<i64>) {
        self.close();
        self.modified = Time(modified.unwrap_or_default().saturating_mul(1000));
        self.collector.location.offset = 0;
        // A report shortens paths at `/`, and is the same on every system.
        let name = name.replace(MAIN_SEPARATOR, "/");
        self.input_name.clone_from(&name);
        self.begin_file(&name, self.file_inputs.last().map_or(0, |last| last + 1));
    }

    /// Adds a file of the given input to the list, and restarts the line count for it.
    fn begin_file(&mut self, name: &str, input: u32) {
        self.collector.location.file = self.files.len() as u32;
        self.collector.location.line = 0;
        self.files.push(escape_controls(name));
        self.file_inputs.push(input);
    }

    /// Takes an index into [`Analysis::files`] and returns the index of the [`open`](Self::open)
    /// call that supplied that file. The flag is `true` if line offsets refer to the result of
    /// [`unpack`](crate::unpack()) instead of the raw bytes.
    pub fn source(&self, file: u32) -> (u32, bool) {
        let input = self.file_inputs.get(file as usize).copied().unwrap_or(file);
        (input, self.converted_inputs.contains(&input))
    }

    /// Reads a chunk of the current file, or of a new file named `-` if none has been opened. Lines
    /// may span chunks. Compressed files, archives and log database exports are converted to text.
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

    /// Handles one piece of the unpacker's output: reads text, switches to the next archive entry,
    /// or records that the current file is unreadable.
    fn add_part(&mut self, part: Part) {
        match part {
            Part::Text(text) => self.read_text(text),
            Part::File(name) => {
                self.end_file();
                let input = self.file_inputs.last().copied().unwrap_or(0);
                // An archive has no lines of its own, so its first file replaces it in the list.
                if self.collector.location.line == 0 {
                    self.files.pop();
                    self.file_inputs.pop();
                }
                self.begin_file(&format!("{}/{name}", self.input_name), input);
            }
            Part::Unreadable(problem) => {
                let name = self.files.last().cloned().unwrap_or_default();
                self.recognized_files.insert(self.collector.location.file);
                self.unreadable.push((name, problem));
            }
        }
    }

    /// Closes the current file. Reads the text that is still buffered, such as an export or a last
    /// line without a line break, and records whether a compressed file or an archive is truncated.
    pub fn close(&mut self) {
        let mut unpacker = std::mem::take(&mut self.unpacker);
        unpacker.close(&mut |part| self.add_part(part));
        self.end_file();
    }

    /// Reads a pending last line, and counts an unfinished multi-line object as unparsed.
    fn end_file(&mut self) {
        let last = std::mem::take(&mut self.partial_line);
        if !last.is_empty() {
            self.read_line(&last);
        }
        self.progress.unread += self.object.take().map_or(0, |object| object.lines);
    }

    /// Returns how much input has been processed.
    pub fn progress(&self) -> ReadProgress {
        ReadProgress { left_out: self.collector.dropped_records, ..self.progress }
    }

    /// Analyzes everything that has been read so far. An export or a last line without a line break
    /// is included only after [`close`](Self::close).
    pub fn analysis(&self) -> Analysis {
        // Go prints a panic without etcd's log format, so the line alone does not mark its file.
        let quotes = self.collector.quotes.iter();
        let exits = quotes.filter(|(_, quote)| quote.is_etcd_exit);
        let mut recognized = self.recognized_files.clone();
        recognized.extend(exits.map(|(location, _)| location.file));
        let others = (0..).zip(&self.files);
        let others = others.filter(|(file, _)| !recognized.contains(file));
        let mut analysis = analyze(&self.collector, &self.files);
        drop_findings_that_need_time(&mut analysis);
        analysis.other_files = others.map(|(_, name)| name.clone()).collect();
        analysis.unreadable.extend(self.unreadable.iter().cloned());
        analysis
    }

    /// If `analysis`, the result of [`analysis`](Self::analysis), shows neither a leader nor a
    /// cause, says what the first lines of the input mean and which lines are needed. Returns
    /// nothing otherwise, or if the input does not concern exactly one etcd cluster.
    pub fn notes(&self, analysis: &Analysis) -> Vec<Note> {
        if !analysis.clusters.is_empty() {
            return Vec::new();
        }
        self.excerpt.notes(analysis, self.progress.etcd > 0)
    }

    /// Splits text into lines and reads them. An incomplete last line is kept for the next call.
    fn read_text(&mut self, bytes: &[u8]) {
        let mut start = 0;
        // Detect at the start of a file whether lines end in a lone carriage return, as on classic
        // Mac OS.
        if self.collector.location.line == 0 {
            let mut carriage_returns = memchr_iter(b'\r', bytes);
            self.ends_lines_with_cr =
                !bytes.trim_ascii_end().contains(&b'\n') && carriage_returns.nth(2).is_some();
        }
        let line_end = if self.ends_lines_with_cr { b'\r' } else { b'\n' };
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

    /// Reads one complete line, advances the location past it, and prunes the records if there are
    /// too many.
    fn read_line(&mut self, line: &[u8]) {
        self.progress.lines += 1;
        self.collector.location.line = self.collector.location.line.saturating_add(1);
        if !self.continue_multiline_object(line) {
            self.unwrap_line(line);
        }
        self.collector.identify_exit(line);
        self.excerpt.add(self.collector.location, line);
        self.collector.location.offset +=
            line.len() as u64 + 1 + std::mem::take(&mut self.truncated_bytes);
        prune(&mut self.collector);
    }

    /// Strips a line's envelopes, passes its message to the collector, and updates the counters.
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

    /// Collects a multi-line JSON object as `journalctl -o json-pretty` writes it, and reads the
    /// object once it is complete. Returns whether the line belongs to such an object. An object
    /// that is interrupted or too large is dropped and counted as unparsed.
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

/// A multi-line JSON object whose closing brace has not been read yet.
struct PartialObject {
    /// The location of the object's first line.
    location: LineLocation,
    lines: u64,
    text: Vec<u8>,
}
