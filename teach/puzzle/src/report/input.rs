//! The errors and notes of the parser, in English and Chinese.
use crate::parse::{Cause, Fault, MAX_BYTES, MAX_LOGS, Reading, Remark};
use bilingual::{Args, Language};

bilingual::templates! {
    const NO_LOGS = {
        en: "expected one log per line, such as `n1: 1 1 2`, found no logs",
        zh: "没有找到日志。请每行写一份日志，例如 `n1: 1 1 2`",
    };
    const TOO_LONG = {
        en: "the text is longer than the limit of {limit} kB",
        zh: "文本超过了 {limit} kB 的上限",
    };
    const TOO_MANY_LOGS = {
        en: "expected at most {limit} logs, found more",
        zh: "日志超过了 {limit} 份的上限",
    };
    const NOT_A_TERM = {
        en: "expected a number, found `{text}`. Write a log as the terms of its entries, such as \
             `n1: 1 1 2`, and start any other line with `#`",
        zh: "此处应为数字，实际是 `{text}`。请写出日志中每个条目的任期，例如 `n1: 1 1 2`，\
             并在其他行的行首写上 `#`",
    };
    const TERM_ZERO = {
        en: "expected a term of at least 1, found `0`. Write `-` for an empty log",
        zh: "任期从 1 开始，实际是 `0`。空日志请写 `-`",
    };
    const TOO_LARGE = {
        en: "expected a number of at most {limit}, found `{text}`",
        zh: "数字不能大于 {limit}，实际是 `{text}`",
    };
    const GAP = {
        en: "this entry follows an empty cell or a `-`, but a log cannot have gaps",
        zh: "这个条目前面有空单元格或 `-`，但日志不能有空洞",
    };
    const MISSING_VALUE = {
        en: "expected a number after `{text}`, such as `{text}=2`",
        zh: "`{text}` 后面应为数字，例如 `{text}=2`",
    };
    const REPEATED_FIELD = {
        en: "this log states the same field twice. Remove `{text}` here or the earlier value",
        zh: "这份日志重复给出了同一个字段。请删除此处的 `{text}` 或前面的值",
    };
    const UNKNOWN_FIELD = {
        en: "expected `term=` or `commit=`, found `{text}=`",
        zh: "此处应为 `term=` 或 `commit=`，实际是 `{text}=`",
    };
    const ENTRY_AFTER_FIELD = {
        en: "expected the end of the log after `term=` or `commit=`, found `{text}`. Separate logs \
             with `/` or a new line",
        zh: "日志应在 `term=` 或 `commit=` 之后结束，实际还有 `{text}`。请用 `/` 或换行分隔日志",
    };
    const WRONG_INDEX = {
        en: "expected index {expected} in the header, found `{found}`. Write each log in full, \
             from its first entry",
        zh: "表头此处应为索引 {expected}，实际是 `{found}`。请从第一个条目起写出完整的日志",
    };
    const WRONG_PAIR = {
        en: "expected an entry with index {expected}, found `{text}`. Write each log in full, with \
             the index and the term in the same order in every entry",
        zh: "此处应为索引 {expected} 的条目，实际是 `{text}`。请写出完整的日志，\
             并让每个条目中索引和任期的顺序保持一致",
    };
    const UNCLEAR_COLUMN = {
        en: "the column `{text}` cannot be told apart from the entries. Separate the cells with \
             `|` or tabs, or remove the header and write `{text}=2` after each log",
        zh: "无法区分 `{text}` 列和日志条目。请用 `|` 或制表符分隔单元格，\
             或删除表头并在每份日志后写上 `{text}=2`",
    };
    const FIELD_WITHOUT_NODE = {
        en: "expected a log, found `{text}`. Write a term or a commit index after the log of each \
             node that has it, such as `n1: 1 1 2 term=3 commit=2`",
        zh: "此处应为日志，实际是 `{text}`。请把任期或提交索引写在各节点的日志之后，\
             例如 `n1: 1 1 2 term=3 commit=2`",
    };
    const PARTLY_UNKNOWN = {
        en: "`?` stands for a whole log, so its node cannot have entries, `term=` or `commit=`. \
             Write the log in full, or write only `?`",
        zh: "`?` 代表整份日志，因此该节点不能再有条目、`term=` 或 `commit=`。\
             请写出完整的日志，或者只写 `?`",
    };
    const CLUSTER_SIZE = {
        en: "expected one cluster size of at least {logs}, which is the number of logs. Correct \
             or remove this size",
        zh: "集群大小只能给出一次，且不能小于日志的份数 {logs}。请修改或删除此处的大小",
    };
    const SKIPPED = {
        en: "`{text}` was skipped, because it does not look like a log. If it is one, write it \
             like `n1: 1 1 2`",
        zh: "`{text}` 不像日志，已被跳过。如果它是日志，请写成 `n1: 1 1 2` 的形式",
    };
    const UNUSUAL_ROW = {
        en: "`{text}` does not look like the other rows, but was read as a node. If it is not a \
             log, start it with `#`",
        zh: "`{text}` 与其他行的形式不同，但仍被当作一个节点。如果它不是日志，请在行首写上 `#`",
    };
    const COMMANDS = {
        en: "the number before each command was read as the entry's term. Commands do not affect \
             the answers",
        zh: "每条命令前的数字被当作该条目的任期。命令不影响答案",
    };
    const INDEX_THEN_TERM = {
        en: "each pair of numbers was read as the index and then the term of one entry",
        zh: "每对数字被当作一个条目：索引在前，任期在后",
    };
    const TERM_THEN_INDEX = {
        en: "each pair of numbers was read as the term and then the index of one entry",
        zh: "每对数字被当作一个条目：任期在前，索引在后",
    };
    const HEADER = {
        en: "this row was read as a header of indexes. If it is a log, label it like the other logs",
        zh: "这一行被当作索引表头。如果它是日志，请给它加上与其他日志形式相同的标签",
    };
    const LOG = {
        en: "this row was read as a log. If it is a header, start it with `index`",
        zh: "这一行被当作日志。如果它是表头，请在行首写上 `index`",
    };
    const INDEXES_FROM_ONE = {
        en: "the header counts indexes from 0, but the answers and `commit=` count from 1",
        zh: "表头的索引从 0 开始，但答案和 `commit=` 的索引从 1 开始",
    };
    const DIGITS = {
        en: "each digit was read as the term of one entry",
        zh: "每一位数字被当作一个条目的任期",
    };
    const WHOLE_NUMBERS = {
        en: "each number was read as one term. If each digit is a term, separate the digits with \
             spaces",
        zh: "每个数被当作一个任期。如果每一位数字是一个任期，请用空格分隔",
    };
    const EMPTY_LOG = {
        en: "`{text}` was read as a node with an empty log. If it is a title, start it with `#`",
        zh: "`{text}` 被当作日志为空的节点。如果它是标题，请在行首写上 `#`",
    };
    const RENAMED = {
        en: "an earlier log has the same label, so this log is called `{text}`",
        zh: "前面的日志已使用相同的标签，因此这份日志改名为 `{text}`",
    };
}

/// Returns the message of an error in a picture, without its position.
pub fn fault(fault: &Fault, language: Language) -> String {
    let args = Args::new();
    let (template, args) = match fault {
        Fault::Syntax(cause) => return error(cause, language),
        Fault::FieldWithoutNode(text) => (FIELD_WITHOUT_NODE, args.text("text", text)),
        Fault::PartlyUnknown => (PARTLY_UNKNOWN, args),
        Fault::ClusterSize { logs } => (CLUSTER_SIZE, args.text("logs", logs)),
    };
    template.format(language, &args)
}

/// Returns the message that says what became of a doubtful line, without its position.
pub fn remark(remark: &Remark, language: Language) -> String {
    let (template, text) = match remark {
        Remark::Read(reading) => return note(reading, language),
        Remark::Skipped(text) => (SKIPPED, text),
        Remark::UnusualRow(text) => (UNUSUAL_ROW, text),
    };
    template.format(language, &Args::new().text("text", text))
}

/// Returns the message of a parse error, without its position.
pub fn error(cause: &Cause, language: Language) -> String {
    let args = Args::new();
    let (template, args) = match cause {
        Cause::NoLogs => (NO_LOGS, args),
        Cause::TooLong => (TOO_LONG, args.text("limit", MAX_BYTES >> 10)),
        Cause::TooManyLogs => (TOO_MANY_LOGS, args.text("limit", MAX_LOGS)),
        Cause::NotATerm(text) => (NOT_A_TERM, args.text("text", text)),
        Cause::TermZero => (TERM_ZERO, args),
        Cause::TooLarge(text) => (TOO_LARGE, args.text("text", text).text("limit", u32::MAX)),
        Cause::WrongPair { expected, found } => {
            (WRONG_PAIR, args.text("expected", expected).text("text", found))
        }
        Cause::UnclearColumn(text) => (UNCLEAR_COLUMN, args.text("text", text)),
        Cause::Gap => (GAP, args),
        Cause::MissingValue(text) => (MISSING_VALUE, args.text("text", text)),
        Cause::RepeatedField(text) => (REPEATED_FIELD, args.text("text", text)),
        Cause::UnknownField(text) => (UNKNOWN_FIELD, args.text("text", text)),
        Cause::EntryAfterField(text) => (ENTRY_AFTER_FIELD, args.text("text", text)),
        Cause::WrongIndex { expected, found } => {
            (WRONG_INDEX, args.text("expected", expected).text("found", found))
        }
    };
    template.format(language, &args)
}

/// Returns the message that says how ambiguous text was read, without its position.
pub fn note(reading: &Reading, language: Language) -> String {
    let args = Args::new();
    let (template, args) = match reading {
        Reading::Header => (HEADER, args),
        Reading::Log => (LOG, args),
        Reading::IndexesFromOne => (INDEXES_FROM_ONE, args),
        Reading::Commands => (COMMANDS, args),
        Reading::IndexThenTerm => (INDEX_THEN_TERM, args),
        Reading::TermThenIndex => (TERM_THEN_INDEX, args),
        Reading::Digits => (DIGITS, args),
        Reading::WholeNumbers => (WHOLE_NUMBERS, args),
        Reading::EmptyLog(label) => (EMPTY_LOG, args.text("text", label)),
        Reading::Renamed(label) => (RENAMED, args.text("text", label)),
    };
    template.format(language, &args)
}
