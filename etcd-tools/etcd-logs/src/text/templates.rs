//! The English and Chinese templates, in the syntax of [`bilingual`].
//!
//! Member names are enclosed in `**`, and commands in backticks.
pub(super) mod destructive_advice;
mod findings;
pub(super) mod follow_up_advice;
pub(super) mod recovery;
mod unpack;

pub(super) use findings::finding_templates;

bilingual::templates! {
    // Values. Chinese puts a space after a Latin name, but not after a Chinese word.
    pub(super) const NAMED_SUBJECT = {
        en: "**{member}**",
        zh: "**{member}** ",
    };
    pub(super) const UNKNOWN_SUBJECT = {
        en: "A member",
        zh: "某个成员",
    };
    pub(super) const MILLISECONDS = {
        en: "{amount} ms",
        zh: "{amount} 毫秒",
    };
    pub(super) const SECONDS = {
        en: "{amount} s",
        zh: "{amount} 秒",
    };
    pub(super) const MINUTES = {
        en: "{amount} min",
        zh: "{amount} 分钟",
    };
    pub(super) const HOURS = {
        en: "{amount} h",
        zh: "{amount} 小时",
    };
    pub(super) const FOR_DURATION = {
        en: "for {duration}",
        zh: " {duration}",
    };
    pub(super) const UNTIL_LAST_LINE = {
        en: "[from {start} ]until its log ends",
        zh: "，[从 {start} ]直到日志结束",
    };

    // Sentences that can be added to any finding
    pub(super) const REPEATED = {
        en: " This happened {times} times.",
        zh: "共发生 {times} 次。",
    };
    pub(super) const EXTRA_OUTAGE = {
        en: "[ **{member}** itself had no leader for another {alone}, so it could not serve writes.]",
        zh: "[**{member}** 自己另有 {alone}没有领导者，期间无法处理写入。]",
    };
    pub(super) const PROVED = {
        en: "Proved by the log lines.",
        zh: "日志可以证实。",
    };
    pub(super) const LIKELY = {
        en: "Likely: the logs fit this cause but do not rule out others.",
        zh: "很可能：日志与此相符，但不能排除其他原因。",
    };
    pub(super) const MISSING_LOG = {
        en: "The log of **{member}** is missing. It might confirm this cause.",
        zh: "缺少 **{member}** 的日志，补充后或可确认。",
    };
    pub(super) const OTHER_MEMBERS_UNKNOWN = {
        en: "These logs do not show whether the other members had a leader.",
        zh: "这些日志无法说明其他成员当时是否有领导者。",
    };

    // Summary
    pub(super) const ONGOING_OUTAGE = {
        en: "The cluster had no leader from {start} until the logs end.",
        zh: "从 {start} 到日志结束，集群没有领导者。",
    };
    pub(super) const ONE_OUTAGE = {
        en: "The cluster had no leader for [{is_upper_bound}at most ]{total}.",
        zh: "集群[{is_upper_bound}最多]有 {total}没有领导者。",
    };
    pub(super) const SEVERAL_OUTAGES = {
        en: "The cluster had no leader {times} times, for [{is_upper_bound}at most ]{total} in total.[{worst_follows} The most serious:]",
        zh: "集群有 {times} 次没有领导者，总计[{is_upper_bound}最多] {total}。[{worst_follows}最严重的一次：]",
    };
    pub(super) const LEADER_UNKNOWN = {
        en: "These logs do not name a leader. etcd logs elections at level `info`.",
        zh: "这些日志没有提到领导者。etcd 在 `info` 级别记录选举。",
    };
    pub(super) const NO_OUTAGE_IN_GIVEN_LOGS = {
        en: "The logs of {members} show no outage longer than an election.",
        zh: "{members} 的日志中没有超过一次选举时长的中断。",
    };
    pub(super) const NO_OUTAGE = {
        en: "The cluster had a leader throughout, except during startup, shutdown and leadership transfers.",
        zh: "除启动、停止和领导权转移期间外，集群始终有领导者。",
    };
}
