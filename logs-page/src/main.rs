//! The interface of the page's worker. It reads the files and draws the page, so that the page itself only shows the markup.
mod source;

use etcd_logs::{Place, Reader};
use raftglass_logs::Page;
use source::Source;
use std::io::BufReader;
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {}

/// The text of a packed file.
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

/// The reader of the files, and the page about them.
#[wasm_bindgen]
pub struct Logs {
    reader: Reader,
    members: etcd_wal::Reader,
    page: Page,
}

#[wasm_bindgen]
impl Logs {
    /// Creates a page without files, in the language of a BCP 47 tag.
    #[wasm_bindgen(constructor)]
    pub fn new(language: &str) -> Self {
        let utc_offset = |millis: i64| -Date::new(millis as f64).timezone_offset() as i64;
        Self {
            reader: Reader::default(),
            members: etcd_wal::Reader::default(),
            page: Page::new(language, utc_offset),
        }
    }

    /// Begins to read files with this total size.
    pub fn begin(&mut self, bytes: f64) {
        self.reader = Reader::default();
        self.page.start_reading(bytes as u64);
    }

    /// Opens the next file. `modified` is when it was last written, in milliseconds since 1970.
    pub fn open(&mut self, name: &str, modified: f64) {
        self.reader.open(name, Some(modified as i64));
    }

    /// Reads a chunk of the file.
    pub fn push(&mut self, bytes: &[u8]) {
        self.reader.push(bytes);
        self.page.progress = self.reader.progress();
    }

    /// Ends reading, and shows the story.
    pub fn finish(&mut self) {
        self.reader.close();
        self.page
            .show_story(self.reader.story(), self.reader.progress());
    }

    /// Begins to read data folders; with the values of keys, or without.
    pub fn begin_members(&mut self, with_values: bool) {
        self.members = etcd_wal::Reader::new(with_values);
    }

    /// Reads a file of a data folder; others are left alone.
    pub fn add(&mut self, name: &str, source: &Source) {
        // Each read costs the browser milliseconds, however small it is.
        let mut source = BufReader::with_capacity(4 << 20, source);
        self.members.add(name, &mut source);
    }

    /// Shows the members; returns whether there are any.
    pub fn finish_members(&mut self) -> bool {
        let reader = std::mem::take(&mut self.members);
        let found = !reader.is_empty();
        if found {
            self.page.show_members(reader);
        }
        found
    }

    /// Performs an action; the meaning of the numbers depends on its name.
    pub fn act(&mut self, name: &str, first: f64, second: f64) {
        self.page.act(name, first, second);
    }

    /// Draws the page as markup.
    pub fn draw(&self) -> String {
        self.page.draw()
    }

    /// The lines on the page whose text is missing: for each the number of the file, the offset in its text, the number of the opened
    /// file that holds it, and whether that has to be unpacked.
    pub fn wanted(&self) -> Vec<f64> {
        let lines = self.page.missing_lines().into_iter();
        lines
            .flat_map(|place| {
                let (source, is_packed) = self.reader.source(place.file);
                [
                    f64::from(place.file),
                    place.offset as f64,
                    f64::from(source),
                    f64::from(u8::from(is_packed)),
                ]
            })
            .collect()
    }

    /// Supplies the text of such a line.
    pub fn line(&mut self, file: u32, offset: f64, text: &str) {
        let place = Place {
            file,
            line: 0,
            offset: offset as u64,
        };
        self.page.set_line(place, text);
    }
}
