//! The reasons why a WAL cannot be read beyond some position.
use super::Text;
use crate::defect::Defect;
use bilingual::Args;
use catalogues::logs::wal_defects as templates;
use std::fmt;

impl Defect {
    pub(super) fn text(&self) -> Text {
        let args = Args::new();
        let (template, args) = match self {
            Self::NotARecord => (templates::NOT_A_RECORD, args),
            Self::InvalidRecordData => (templates::INVALID_RECORD_DATA, args),
            Self::UnknownRecordType(found) => {
                (templates::UNKNOWN_RECORD_TYPE, args.text("found", found))
            }
            Self::ChecksumMismatch { actual, expected } => (
                templates::CHECKSUM_MISMATCH,
                args.text("actual", format_args!("{actual:08x}"))
                    .text("expected", format_args!("{expected:08x}")),
            ),
            Self::RecordTooLarge => (templates::RECORD_TOO_LARGE, args),
            Self::InvalidRequest => (templates::INVALID_REQUEST, args),
            Self::InvalidConfChange(message) => {
                (templates::INVALID_CONF_CHANGE, args.text("message", message))
            }
            Self::TornLastRecord => (templates::TORN_LAST_RECORD, args),
            Self::TornRecord => (templates::TORN_RECORD, args),
            Self::Hole { .. } => (templates::HOLE, args),
            Self::IncompleteCopy => (templates::INCOMPLETE_COPY, args),
            Self::MissingFile(sequence) => {
                (templates::MISSING_FILE, args.text("sequence", format_args!("{sequence:016x}")))
            }
            Self::BrokenChecksumChain => (templates::BROKEN_CHECKSUM_CHAIN, args),
            Self::MissingEntries { first, last } => {
                (templates::MISSING_ENTRIES, args.text("first", first).text("last", last))
            }
            Self::OutOfMemory => (templates::OUT_OF_MEMORY, args),
        };
        template.format_both(&args)
    }
}

impl fmt::Display for Defect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().en)
    }
}
