//! Reads a browser file in chunks, because a data directory can exceed the page's memory.
use std::io::{self, Read};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// A file reader that `static/logs-worker.js` provides.
    pub type Source;
    /// Fills `bytes` with the next bytes of the file, and returns their number.
    #[wasm_bindgen(method, catch)]
    fn read(this: &Source, bytes: &mut [u8]) -> Result<u32, JsValue>;
}

impl Read for &Source {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        let read = Source::read(self, bytes);
        read.map(|count| count as usize)
            .map_err(|_| io::Error::other("the browser cannot read the file"))
    }
}
