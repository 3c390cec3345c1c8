//! Streams the files out of gzip, xz, tar and zip input, including nested archives.
//!
//! Push the input into an [`Extractor`] in chunks of any size, and it passes the contents to a
//! [`Sink`]. The input is pushed because a browser delivers files asynchronously. Memory use does
//! not depend on the size of the input or of its contents.
//!
//! Formats are detected by content, because browsers and chat tools rename and decompress files.
#![forbid(unsafe_code)]

#[cfg(any(test, feature = "builders"))]
pub mod builders;
mod detect;
mod gzip;
mod sink;
mod stream;
mod tar;
#[cfg(test)]
mod tests;
mod xz;
mod zip;

pub use sink::{Completeness, Error, Sink, UnsupportedFormat};

use sink::Output;
use stream::Stream;

/// Extracts one input file. A file that is neither compressed nor an archive is passed through.
#[derive(Default)]
pub struct Extractor {
    stream: Stream,
    state: sink::State,
}

impl Extractor {
    /// Creates an extractor that reports xz as [`Error::Unsupported`] instead of decoding it.
    pub fn without_xz() -> Self {
        let mut extractor = Self::default();
        extractor.state.rejects_xz = true;
        extractor
    }

    /// Processes the next chunk of the input.
    pub fn push(&mut self, bytes: &[u8], sink: &mut dyn Sink) {
        let mut output = Output::new(sink, &mut self.state);
        self.stream.push(bytes, &mut output);
    }

    /// Ends the input: delivers buffered data, and reports [`Error::Truncated`] if a compressed
    /// stream or an archive is incomplete.
    pub fn finish(mut self, sink: &mut dyn Sink) {
        let mut output = Output::new(sink, &mut self.state);
        self.stream.finish(Completeness::Complete, &mut output);
    }

    /// Returns whether further input would be ignored, so that the caller can stop reading.
    pub fn is_done(&self) -> bool {
        self.stream.is_done()
    }

    /// Returns whether the input has been recognized as a compressed file or an archive.
    pub fn is_container(&self) -> bool {
        self.stream.is_container()
    }
}
