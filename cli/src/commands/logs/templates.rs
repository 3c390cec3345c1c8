//! The text that `raftglass logs` prints around the findings.

bilingual::templates! {
    /// A leadership that lasts until the logs end.
    pub(super) const CURRENT_LEADER = {
        en: "{from}  {leader} is the leader in term {term} until the logs end",
        zh: "{from}  {leader} 是领导者，任期 {term}，直到日志结束",
    };
    /// A leadership whose end is shown by a log line.
    pub(super) const FORMER_LEADER = {
        en: "{from}  {leader} is the leader in term {term}[ until {until}]",
        zh: "{from}  {leader} 是领导者，任期 {term}[，至 {until}]",
    };
    /// A leadership whose end no log line shows.
    pub(super) const LAST_FOLLOWED_LEADER = {
        en: "{from}  {leader} is the leader in term {term}, at least until {until}",
        zh: "{from}  {leader} 是领导者，任期 {term}，至少持续到 {until}",
    };
    pub(super) const MISSING_LOGS = { en: "Missing logs: {members}", zh: "缺少日志：{members}" };
    pub(super) const UNPARSED_LINES = {
        en: "{count} of {lines} {lines|line|lines} could not be parsed.",
        zh: "{lines} 行中有 {count} 行无法解析。",
    };
    pub(super) const SKIPPED_LINES = {
        en: "{count} of {lines} lines {count|was|were} skipped because of the size limit.",
        zh: "{lines} 行中有 {count} 行因超出大小限制而被跳过。",
    };
    /// Replaces [`ALTERNATIVES`] if the finding is proved.
    pub(super) const OPEN_QUESTIONS = {
        en: "What the logs cannot tell: {text}",
        zh: "日志无法说明的部分：{text}",
    };
    pub(super) const TIME_SPAN = { en: "{from}[ until {until}]", zh: "{from}[ 至 {until}]" };
    pub(super) const UNLABELLED = { en: "{text}", zh: "{text}" };
    pub(super) const HARMLESS = { en: "Harmless: {text}", zh: "无害：{text}" };
    pub(super) const ALTERNATIVES = {
        en: "Other possible causes: {text}",
        zh: "其他可能的原因：{text}",
    };
    pub(super) const ADVICE = { en: "What to do: {text}", zh: "处理建议：{text}" };
    pub(super) const LINES = { en: "Lines: {text}", zh: "相关日志行：{text}" };
}
