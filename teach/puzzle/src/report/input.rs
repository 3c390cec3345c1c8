//! The errors and notes of the parser, in English and Chinese.
use crate::parse::{Cause, Fault, MAX_BYTES, MAX_LOGS, Reading, Remark};
use bilingual::{Args, Language};
use catalogues::puzzle::input as templates;

/// Returns the message of an error in a picture, without its position.
pub fn fault(fault: &Fault, language: Language) -> String {
    let args = Args::new();
    let (template, args) = match fault {
        Fault::Syntax(cause) => return error(cause, language),
        Fault::FieldWithoutNode(text) => (templates::FIELD_WITHOUT_NODE, args.text("text", text)),
        Fault::PartlyUnknown => (templates::PARTLY_UNKNOWN, args),
        Fault::ClusterSize { logs } => (templates::CLUSTER_SIZE, args.text("logs", logs)),
    };
    template.format(language, &args)
}

/// Returns the message that says what became of a doubtful line, without its position.
pub fn remark(remark: &Remark, language: Language) -> String {
    let (template, text) = match remark {
        Remark::Read(reading) => return note(reading, language),
        Remark::Skipped(text) => (templates::SKIPPED, text),
        Remark::UnusualRow(text) => (templates::UNUSUAL_ROW, text),
    };
    template.format(language, &Args::new().text("text", text))
}

/// Returns the message of a parse error, without its position.
pub fn error(cause: &Cause, language: Language) -> String {
    let args = Args::new();
    let (template, args) = match cause {
        Cause::NoLogs => (templates::NO_LOGS, args),
        Cause::TooLong => (templates::TOO_LONG, args.text("limit", MAX_BYTES >> 10)),
        Cause::TooManyLogs => (templates::TOO_MANY_LOGS, args.text("limit", MAX_LOGS)),
        Cause::NotATerm(text) => (templates::NOT_A_TERM, args.text("text", text)),
        Cause::TermZero => (templates::TERM_ZERO, args),
        Cause::TooLarge(text) => {
            (templates::TOO_LARGE, args.text("text", text).text("limit", u32::MAX))
        }
        Cause::WrongPair { expected, found } => {
            (templates::WRONG_PAIR, args.text("expected", expected).text("text", found))
        }
        Cause::UnclearColumn(text) => (templates::UNCLEAR_COLUMN, args.text("text", text)),
        Cause::Gap => (templates::GAP, args),
        Cause::MissingValue(text) => (templates::MISSING_VALUE, args.text("text", text)),
        Cause::RepeatedField(text) => (templates::REPEATED_FIELD, args.text("text", text)),
        Cause::UnknownField(text) => (templates::UNKNOWN_FIELD, args.text("text", text)),
        Cause::EntryAfterField(text) => (templates::ENTRY_AFTER_FIELD, args.text("text", text)),
        Cause::WrongIndex { expected, found } => {
            (templates::WRONG_INDEX, args.text("expected", expected).text("found", found))
        }
    };
    template.format(language, &args)
}

/// Returns the message that says how ambiguous text was read, without its position.
pub fn note(reading: &Reading, language: Language) -> String {
    let args = Args::new();
    let (template, args) = match reading {
        Reading::Header => (templates::HEADER, args),
        Reading::Log => (templates::LOG, args),
        Reading::IndexesFromOne => (templates::INDEXES_FROM_ONE, args),
        Reading::Commands => (templates::COMMANDS, args),
        Reading::IndexThenTerm => (templates::INDEX_THEN_TERM, args),
        Reading::TermThenIndex => (templates::TERM_THEN_INDEX, args),
        Reading::Digits => (templates::DIGITS, args),
        Reading::WholeNumbers => (templates::WHOLE_NUMBERS, args),
        Reading::EmptyLog(label) => (templates::EMPTY_LOG, args.text("text", label)),
        Reading::Renamed(label) => (templates::RENAMED, args.text("text", label)),
    };
    template.format(language, &args)
}
