//! The output of unpacking: file names, text, and the reasons why a file is unreadable.

/// The reason why a file could not be read, or could be read only in part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// One piece of the output that unpacking a file produces.
pub(crate) enum Part<'a> {
    /// An archive entry with this path begins.
    File(&'a str),
    /// The next chunk of text.
    Text(&'a [u8]),
    /// A problem with the file that began last.
    Unreadable(Unreadable),
}

/// The callback that receives the parts of a file.
pub(super) type Emit<'a> = &'a mut dyn FnMut(Part);
