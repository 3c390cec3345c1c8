//! The receiver of extracted files, and the errors that it can be given.
use std::ops::ControlFlow;

/// The total size of all entry paths of one input, in bytes. Sinks keep the paths, so an archive
/// with endless entries would otherwise exhaust memory. This allows about a million entries.
const MAX_TOTAL_PATH_BYTES: usize = 256 << 20;

/// The bytes that each entry counts towards [`MAX_TOTAL_PATH_BYTES`] in addition to its path.
const ENTRY_OVERHEAD_BYTES: usize = 128;

/// Receives the contents of an input file.
///
/// Entries nest: the entries of an inner archive start and end while the entry that holds the
/// archive is open. The *current file* is the innermost open entry, or the input itself if no
/// entry is open. Compression does not add a level.
pub trait Sink {
    /// Opens an archive entry. `name` is its path within the archive. Directories, links and macOS
    /// metadata files are not reported.
    fn start_entry(&mut self, name: &str);

    /// Receives the next decompressed bytes of the current file. Returning `Break` skips the rest
    /// of that file without decompressing or checking it.
    fn data(&mut self, bytes: &[u8]) -> ControlFlow<()>;

    /// Closes the innermost open entry. After an incomplete entry, an error gives the cause.
    fn end_entry(&mut self, completeness: Completeness);

    /// Reports that the current file cannot be read in full. Other entries may still follow.
    fn error(&mut self, error: Error);
}

/// Whether an archive or a decompressor delivered all bytes of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Completeness {
    /// All bytes were delivered.
    Complete,
    /// The enclosing file is truncated or corrupt, so the end is missing.
    Incomplete,
}

/// The reason why a file cannot be read in full.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    /// The file ends before its format says that it should.
    Truncated,
    /// A header, a checksum or the compressed data is invalid.
    Corrupt,
    /// A zip entry needs a password.
    Encrypted,
    /// A zip entry is compressed with a method other than deflate.
    UnsupportedZipMethod,
    /// The format is recognized but not decoded.
    Unsupported(UnsupportedFormat),
    /// Too many layers of compression and archives are nested.
    TooDeep,
    /// The input has more entries than can be listed in memory.
    TooManyEntries,
}

/// A compression or archive format that is recognized only so that it can be named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnsupportedFormat {
    /// `.bz2`
    Bzip2,
    /// `.rar`
    Rar,
    /// `.7z`
    SevenZip,
    /// `.xz`, for an extractor created with [`without_xz`](crate::Extractor::without_xz).
    Xz,
    /// `.zst`
    Zstd,
}

/// The state that all layers of one input share.
#[derive(Default)]
pub(crate) struct State {
    pub rejects_xz: bool,
    /// The length of the full path of each open entry, outermost first.
    open_path_lengths: Vec<usize>,
    total_path_bytes: usize,
    /// Whether an error was reported since an entry last started or ended.
    has_reported: bool,
}

/// A sink together with the shared state, as it is passed down through the layers.
pub(crate) struct Output<'a> {
    sink: &'a mut dyn Sink,
    pub state: &'a mut State,
}

impl<'a> Output<'a> {
    pub(crate) fn new(sink: &'a mut dyn Sink, state: &'a mut State) -> Self {
        Self { sink, state }
    }

    /// Opens an entry, unless the input already has too many.
    pub(crate) fn start_entry(&mut self, name: &str) -> Result<(), Error> {
        let state = &mut *self.state;
        let path_length = state.open_path_lengths.last().unwrap_or(&0) + name.len();
        let cost = path_length + ENTRY_OVERHEAD_BYTES;
        state.total_path_bytes = state.total_path_bytes.saturating_add(cost);
        if state.total_path_bytes > MAX_TOTAL_PATH_BYTES {
            return Err(Error::TooManyEntries);
        }
        state.open_path_lengths.push(path_length);
        state.has_reported = false;
        self.sink.start_entry(name);
        Ok(())
    }

    pub(crate) fn data(&mut self, bytes: &[u8]) -> ControlFlow<()> {
        self.sink.data(bytes)
    }

    pub(crate) fn end_entry(&mut self, completeness: Completeness) {
        self.state.open_path_lengths.pop();
        self.state.has_reported = false;
        self.sink.end_entry(completeness);
    }

    /// Reports an error, unless one has already been reported since an entry last started or ended.
    /// Nested layers would otherwise report the same damage several times.
    pub(crate) fn error(&mut self, error: Error) {
        if !std::mem::replace(&mut self.state.has_reported, true) {
            self.sink.error(error);
        }
    }
}
