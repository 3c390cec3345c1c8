//! The WebAssembly module that `static/logs-worker.js` calls. It reads the files and renders the
//! page in a worker, so the main thread only displays the HTML.
mod source;

use etcd_logs::{LineLocation, Reader};
use raftglass_logs::Page;
use source::Source;
use std::io::BufReader;
use wasm_bindgen::prelude::wasm_bindgen;

/// The number of bytes that are requested from a file of a data directory at a time. Each request
/// costs the browser milliseconds, however small it is.
const READ_SIZE: usize = 4 << 20;

fn main() {}

/// Returns the text of a compressed file, an archive or an export.
#[wasm_bindgen]
pub fn unpack(bytes: &[u8]) -> Vec<u8> {
    etcd_logs::unpack(bytes)
}

#[wasm_bindgen]
extern "C" {
    type Date;
    #[wasm_bindgen(constructor)]
    fn new(millis: f64) -> Date;
    #[wasm_bindgen(method, js_name = getTimezoneOffset)]
    fn timezone_offset(this: &Date) -> f64;
}

/// The file readers and the page that shows their results.
#[wasm_bindgen]
pub struct Logs {
    reader: Reader,
    /// The name of the open log file.
    file_name: String,
    wal_reader: etcd_wal::Reader,
    page: Page,
}

#[wasm_bindgen]
impl Logs {
    /// Creates a page without files. `language` is a BCP 47 tag.
    #[wasm_bindgen(constructor)]
    pub fn new(language: &str) -> Self {
        let utc_offset = |millis: i64| -Date::new(millis as f64).timezone_offset() as i64;
        Self {
            reader: Reader::default(),
            file_name: String::new(),
            wal_reader: etcd_wal::Reader::default(),
            page: Page::new(language, utc_offset),
        }
    }

    /// Returns whether the page shows the user's files or is reading them.
    pub fn has_files(&self) -> bool {
        self.page.has_files()
    }

    /// Says whether the files that are read next are the built-in example.
    pub fn set_example(&mut self, is_example: bool) {
        self.page.is_example = is_example;
    }

    /// Discards any earlier log files, and shows the progress bar for new ones with a total size of
    /// `bytes`.
    pub fn begin(&mut self, bytes: f64) {
        self.reader = Reader::default();
        self.page.start_reading(bytes as u64);
    }

    /// Opens the next log file. `modified` is its modification time in milliseconds since 1970.
    pub fn open(&mut self, name: &str, modified: f64) {
        name.clone_into(&mut self.file_name);
        self.reader.open(name, Some(modified as i64));
    }

    /// Reads the next chunk of the open log file, and updates the progress bar.
    pub fn push(&mut self, bytes: &[u8]) {
        self.reader.push(bytes);
        self.page.show_progress(&self.file_name, self.reader.progress());
    }

    /// Finishes reading log files, and shows the analysis.
    pub fn finish(&mut self) {
        self.reader.close();
        let analysis = self.reader.analysis();
        let notes = self.reader.notes(&analysis);
        self.page.show_analysis(analysis, self.reader.progress());
        self.page.show_notes(notes);
    }

    /// Starts reading data directories. Entries show their values only if `with_values` is set.
    pub fn begin_members(&mut self, with_values: bool) {
        self.wal_reader = etcd_wal::Reader::new(with_values);
    }

    /// Reads a `.wal` file, a `.snap` file or an archive of them, and ignores any other file.
    pub fn add(&mut self, name: &str, source: &Source) {
        let mut source = BufReader::with_capacity(READ_SIZE, source);
        self.wal_reader.add(name, &mut source);
    }

    /// Returns whether a WAL file was found since `begin_members`.
    pub fn has_members(&self) -> bool {
        !self.wal_reader.is_empty()
    }

    /// Shows the comparison of data directories.
    pub fn finish_members(&mut self) {
        self.page.show_members(std::mem::take(&mut self.wal_reader));
    }

    /// Performs a UI action from `static/logs.js`, such as resizing the page or going to an event.
    /// The meaning of the numbers depends on `name`. An unknown action does nothing.
    pub fn act(&mut self, name: &str, first: f64, second: f64) {
        self.page.act(name, first, second);
    }

    /// Renders the page as HTML.
    pub fn draw(&self) -> String {
        self.page.draw()
    }

    /// Returns four numbers for each line whose text the page needs: the file's number in the
    /// analysis, the line's byte offset, the number of the input file that contains it, and 1 if
    /// that input has to go through [`unpack`] first.
    #[wasm_bindgen(js_name = wanted)]
    pub fn missing_lines(&self) -> Vec<f64> {
        let lines = self.page.missing_lines().into_iter();
        lines
            .flat_map(|location| {
                let (source, needs_unpacking) = self.reader.source(location.file);
                [
                    f64::from(location.file),
                    location.offset as f64,
                    f64::from(source),
                    f64::from(u8::from(needs_unpacking)),
                ]
            })
            .collect()
    }

    /// Supplies the text of a line that `missing_lines` asked for.
    #[wasm_bindgen(js_name = line)]
    pub fn set_line(&mut self, file: u32, offset: f64, text: &str) {
        let location = LineLocation { file, line: 0, offset: offset as u64 };
        self.page.set_line(location, text);
    }
}
