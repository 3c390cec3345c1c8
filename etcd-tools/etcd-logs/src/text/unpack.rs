//! The messages for files that cannot be read.
use crate::unpack::Unreadable;
use bilingual::Language;
use catalogues::logs::unpacking as templates;

impl Unreadable {
    /// Describes the problem and its solution. The text continues a sentence that begins with the
    /// file name.
    pub fn describe(self, language: Language) -> &'static str {
        let template = match self {
            Self::Bzip2 => templates::BZIP2,
            Self::Zstd => templates::ZSTD,
            Self::SevenZip => templates::SEVEN_ZIP,
            Self::Rar => templates::RAR,
            Self::SystemdJournal => templates::SYSTEMD_JOURNAL,
            Self::Pdf => templates::PDF,
            Self::Image => templates::IMAGE,
            Self::MixedMembers => templates::MIXED_MEMBERS,
            Self::Encrypted => templates::ENCRYPTED,
            Self::Damaged => templates::DAMAGED,
            Self::Truncated => templates::TRUNCATED,
            Self::TruncatedArchive => templates::TRUNCATED_ARCHIVE,
            Self::ZipMethod => templates::ZIP_METHOD,
            Self::TooDeep => templates::TOO_DEEP,
            Self::TooManyEntries => templates::TOO_MANY_ENTRIES,
            Self::ExportTooLarge => templates::EXPORT_TOO_LARGE,
        };
        template.get(language)
    }
}
