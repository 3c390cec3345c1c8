//! The reasons why a WAL cannot be read beyond some position.
use super::Text;
use crate::defect::Defect;
use bilingual::Args;
use std::fmt;

bilingual::templates! {
    const NOT_A_RECORD = { en: "this is not a WAL record", zh: "这不是 WAL 记录" };
    const INVALID_RECORD_DATA = { en: "the record cannot be read", zh: "记录无法解析" };
    const UNKNOWN_RECORD_TYPE = {
        en: "a record of type {found}, expected 1 to 5",
        zh: "记录类型为 {found}，应为 1 至 5",
    };
    const CHECKSUM_MISMATCH = {
        en: "the checksum is {actual}, expected {expected}",
        zh: "校验和为 {actual}，应为 {expected}",
    };
    const RECORD_TOO_LARGE = { en: "the record is too large to read", zh: "记录过大，无法读取" };
    const INVALID_REQUEST = {
        en: "the entry does not contain a valid request",
        zh: "条目中没有有效的请求",
    };
    const INVALID_CONF_CHANGE = {
        en: "the membership change cannot be decoded: {message}",
        zh: "成员变更无法解析：{message}",
    };
    const TORN_LAST_RECORD = { en: "the last record is incomplete", zh: "最后一条记录不完整" };
    const TORN_RECORD = { en: "the record is incomplete", zh: "记录不完整" };
    const HOLE = {
        en: "the record is unreadable, but complete records follow",
        zh: "记录无法读取，但其后还有完整的记录",
    };
    const INCOMPLETE_COPY = {
        en: "the rest of the file could not be read",
        zh: "文件的其余部分无法读取",
    };
    const MISSING_FILE = {
        en: "the preceding file, number {sequence}, is missing",
        zh: "缺少前一个文件，序号为 {sequence}",
    };
    const BROKEN_CHECKSUM_CHAIN = {
        en: "its checksum does not continue from the previous file",
        zh: "校验和与前一个文件不衔接",
    };
    const MISSING_ENTRIES = {
        en: "entries {first} to {last} are in neither a WAL file nor a snapshot",
        zh: "条目 {first} 至 {last} 既不在 WAL 文件中，也不在快照中",
    };
    const OUT_OF_MEMORY = {
        en: "the remaining entries do not fit in memory",
        zh: "内存不足以容纳其余条目",
    };
}

impl Defect {
    pub(super) fn text(&self) -> Text {
        let args = Args::new();
        let (template, args) = match self {
            Self::NotARecord => (NOT_A_RECORD, args),
            Self::InvalidRecordData => (INVALID_RECORD_DATA, args),
            Self::UnknownRecordType(found) => (UNKNOWN_RECORD_TYPE, args.text("found", found)),
            Self::ChecksumMismatch { actual, expected } => (
                CHECKSUM_MISMATCH,
                args.text("actual", format_args!("{actual:08x}"))
                    .text("expected", format_args!("{expected:08x}")),
            ),
            Self::RecordTooLarge => (RECORD_TOO_LARGE, args),
            Self::InvalidRequest => (INVALID_REQUEST, args),
            Self::InvalidConfChange(message) => {
                (INVALID_CONF_CHANGE, args.text("message", message))
            }
            Self::TornLastRecord => (TORN_LAST_RECORD, args),
            Self::TornRecord => (TORN_RECORD, args),
            Self::Hole { .. } => (HOLE, args),
            Self::IncompleteCopy => (INCOMPLETE_COPY, args),
            Self::MissingFile(sequence) => {
                (MISSING_FILE, args.text("sequence", format_args!("{sequence:016x}")))
            }
            Self::BrokenChecksumChain => (BROKEN_CHECKSUM_CHAIN, args),
            Self::MissingEntries { first, last } => {
                (MISSING_ENTRIES, args.text("first", first).text("last", last))
            }
            Self::OutOfMemory => (OUT_OF_MEMORY, args),
        };
        template.format_both(&args)
    }
}

impl fmt::Display for Defect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().en)
    }
}
