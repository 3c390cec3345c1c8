//! The English and Chinese templates, in the syntax of [`etcd_text`].
//!
//! Member names are enclosed in `**`, and commands in backticks.
mod destructive_advice;
mod findings;
mod unpack;

pub(super) use destructive_advice::destructive_advice;
pub(super) use findings::finding_templates;

etcd_text::templates! {
    // Values
    pub(super) const NAMED_SUBJECT = {
        en: "**{member}**",
        zh: "**{member}**",
    };
    pub(super) const UNKNOWN_SUBJECT = {
        en: "A member",
        zh: "**某个成员**",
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
        en: "until its last line",
        zh: "，直到最后一行记录",
    };

    // Sentences that can be added to any finding
    pub(super) const REPEATED = {
        en: " This happened {times} times.",
        zh: "共发生 {times} 次。",
    };
    pub(super) const EXTRA_OUTAGE = {
        en: "[ **{member}** itself had no leader for another {alone}, and requests to it failed.]",
        zh: "[**{member}** 自己另有 {alone}没有领导者，发给它的请求失败了。]",
    };
    pub(super) const PROVED = {
        en: "The lines prove it.",
        zh: "记录可以证明。",
    };
    pub(super) const LIKELY = {
        en: "Likely: the lines fit it, and do not prove it.",
        zh: "很可能：记录与此相符，但不能证明。",
    };
    pub(super) const MISSING_LOG = {
        en: "The log of **{member}** is missing, and would tell.",
        zh: "缺少 **{member}** 的日志，有了它就能确定。",
    };
    pub(super) const OTHER_MEMBERS_UNKNOWN = {
        en: "These files cannot tell whether the others lacked a leader, and for how long.",
        zh: "这些文件无法说明其他成员是否也没有领导者，以及持续了多久。",
    };

    // Summary
    pub(super) const ONGOING_OUTAGE = {
        en: "Nobody has led since {start}.",
        zh: "自 {start} 起没有领导者。",
    };
    pub(super) const ONE_OUTAGE = {
        en: "Nobody led for [{is_upper_bound}at most ]{total}.",
        zh: "[{is_upper_bound}最多]有 {total}没有领导者。",
    };
    pub(super) const SEVERAL_OUTAGES = {
        en: "Nobody led {times} times, for [{is_upper_bound}at most ]{total} in all.[{worst_follows} The worst:]",
        zh: "{times} 次没有领导者，[{is_upper_bound}最多]共 {total}。[{worst_follows}最严重的一次：]",
    };
    pub(super) const LEADER_UNKNOWN = {
        en: "These lines do not tell who led. Etcd logs elections at level `info`.",
        zh: "这些记录没有说明谁是领导者。etcd 在 `info` 级别记录选举。",
    };
    pub(super) const NO_OUTAGE_IN_GIVEN_LOGS = {
        en: "{members} never lacked a leader for longer than an election takes.",
        zh: "{members} 没有领导者的时间从未超过一次选举。",
    };
    pub(super) const NO_OUTAGE = {
        en: "There was always a leader, apart from starts, stops and hand-overs.",
        zh: "除了启动、停止和移交，始终有领导者。",
    };
}
