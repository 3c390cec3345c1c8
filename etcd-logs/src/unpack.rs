//! Turns an input file into log text: extracts archives, decodes UTF-16, and converts exports.
mod decode;
mod export;

use decode::TextDecoder;
use etcd_archive::{Completeness, Error, Extractor, Sink, UnsupportedFormat};
use std::ops::ControlFlow;

/// The most text that [`unpack`] returns, in bytes.
const MAX_UNPACKED_SIZE: usize = 1 << 30;

/// The number of input bytes after which [`unpack`] checks whether its output is full.
const UNPACK_CHUNK_SIZE: usize = 1 << 16;

/// The reason why a file could not be read, or could be read only in part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unreadable {
    /// The file is compressed with bzip2.
    Bzip2,
    /// The file is compressed with zstd.
    Zstd,
    /// The file is a 7z archive.
    SevenZip,
    /// The file is a rar archive.
    Rar,
    /// The file is a binary systemd journal.
    SystemdJournal,
    /// The file is a PDF document.
    Pdf,
    /// The file is a PNG or JPEG image.
    Image,
    /// The file interleaves the lines of several members without naming their authors.
    MixedMembers,
    /// The file is an encrypted archive.
    Encrypted,
    /// The file, or the archive that contains it, is corrupt.
    Damaged,
    /// The file is compressed or an archive, and its end is missing.
    Truncated,
    /// The archive that contains the file ends early, either within the file or after it.
    TruncatedArchive,
    /// The file is a zip archive with a compression method other than deflate.
    ZipMethod,
    /// The file has too many layers of compression and archives.
    TooDeep,
    /// The file is an archive with too many entries, or the last entry read from one.
    TooManyEntries,
    /// The file is a JSON or CSV export that is too large to convert in memory.
    ExportTooLarge,
}

impl Unreadable {
    /// Returns whether the only problem is that the input ended early.
    pub fn is_truncation(self) -> bool {
        matches!(self, Self::Truncated | Self::TruncatedArchive)
    }
}

/// One piece of the output of an [`Unpacker`].
pub(crate) enum Part<'a> {
    /// An archive entry with this path begins.
    File(&'a str),
    /// The next chunk of text.
    Text(&'a [u8]),
    /// A problem with the file that began last.
    Unreadable(Unreadable),
}

/// The callback that receives the parts of a file.
type Emit<'a> = &'a mut dyn FnMut(Part);

/// Unpacks one input file that arrives in chunks.
#[derive(Default)]
pub(crate) struct Unpacker {
    extractor: Extractor,
    current: CurrentFile,
}

/// The state of the input file, or of the archive entry that began last.
#[derive(Default)]
struct CurrentFile {
    decoder: TextDecoder,
    /// Whether the entry has ended, so that an error concerns the archive around it.
    has_ended: bool,
}

impl Unpacker {
    /// Returns whether the text is identical to the input, as far as is known yet.
    pub(crate) fn is_plain(&self) -> bool {
        !self.extractor.is_container() && self.current.decoder.is_plain()
    }

    /// Processes the next chunk of the input.
    pub(crate) fn push(&mut self, bytes: &[u8], emit: Emit) {
        let file = &mut self.current;
        self.extractor.push(bytes, &mut PartSink { file, emit });
    }

    /// Emits buffered text, reports a truncated input, and resets the unpacker.
    pub(crate) fn close(&mut self, emit: Emit) {
        let Self {
            extractor,
            mut current,
        } = std::mem::take(self);
        extractor.finish(&mut PartSink {
            file: &mut current,
            emit,
        });
        current.decoder.finish(emit);
    }
}

/// Decodes the extracted files, and emits them as [`Part`]s.
struct PartSink<'a> {
    file: &'a mut CurrentFile,
    emit: Emit<'a>,
}

impl Sink for PartSink<'_> {
    fn start_entry(&mut self, name: &str) {
        *self.file = CurrentFile::default();
        (self.emit)(Part::File(name));
    }

    fn data(&mut self, bytes: &[u8]) -> ControlFlow<()> {
        self.file.decoder.push(bytes, self.emit)
    }

    fn end_entry(&mut self, _: Completeness) {
        self.file.decoder.finish(self.emit);
        self.file.has_ended = true;
    }

    fn error(&mut self, error: Error) {
        self.file.decoder.finish(self.emit);
        (self.emit)(Part::Unreadable(match error {
            Error::Truncated if self.file.has_ended => Unreadable::TruncatedArchive,
            Error::Truncated => Unreadable::Truncated,
            // This extractor decodes xz, so it never reports it as unsupported.
            Error::Corrupt | Error::Unsupported(UnsupportedFormat::Xz) => Unreadable::Damaged,
            Error::Encrypted => Unreadable::Encrypted,
            Error::UnsupportedZipMethod => Unreadable::ZipMethod,
            Error::Unsupported(UnsupportedFormat::Bzip2) => Unreadable::Bzip2,
            Error::Unsupported(UnsupportedFormat::Rar) => Unreadable::Rar,
            Error::Unsupported(UnsupportedFormat::SevenZip) => Unreadable::SevenZip,
            Error::Unsupported(UnsupportedFormat::Zstd) => Unreadable::Zstd,
            Error::TooDeep => Unreadable::TooDeep,
            Error::TooManyEntries => Unreadable::TooManyEntries,
        }));
    }
}

/// Returns the text of a file, with the entries of an archive concatenated. The offsets of lines
/// refer to this text.
///
/// The text ends early if it exceeds 1 GiB or the available memory.
pub fn unpack(bytes: &[u8]) -> Vec<u8> {
    let mut text: Vec<u8> = Vec::new();
    let is_full = std::cell::Cell::new(false);
    let mut append = |part: Part| {
        let more: &[u8] = match part {
            Part::Text(more) => more,
            Part::File(_) if text.last().is_some_and(|last| *last != b'\n') => b"\n",
            Part::File(_) | Part::Unreadable(_) => return,
        };
        if is_full.get() || export::try_append(&mut text, more, MAX_UNPACKED_SIZE).is_err() {
            is_full.set(true);
        }
    };
    let mut unpacker = Unpacker::default();
    for chunk in bytes
        .chunks(UNPACK_CHUNK_SIZE)
        .take_while(|_| !is_full.get())
    {
        unpacker.push(chunk, &mut append);
    }
    unpacker.close(&mut append);
    text
}
