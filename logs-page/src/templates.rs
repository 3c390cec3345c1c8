//! The texts of the page: English, then Chinese.

pub(crate) type Words = [&'static str; 2];

pub(crate) const HOME: Words = ["Raftglass, the main page", "Raftglass 主页"];
pub(crate) const CLUSTER: Words = ["Your cluster", "你的集群"];
pub(crate) const FILES: Words = ["{} files, {} to {}", "{} 个文件，{} 至 {}"];
pub(crate) const FILE: Words = ["1 file, {} to {}", "1 个文件，{} 至 {}"];
pub(crate) const LEARN: Words = ["Learn Raft", "学习 Raft"];
pub(crate) const OTHER_FILES: Words = ["Other files…", "其他文件……"];
pub(crate) const LOCAL: Words = ["Local time", "本地时间"];
pub(crate) const ZONE: Words = ["Time zone", "时区"];
/// The name of the other language, in that language.
pub(crate) const LANGUAGE: Words = ["中文", "English"];

pub(crate) const TITLE: Words = [
    "Why did your etcd lose its leader?",
    "etcd 为什么失去了领导者？",
];
pub(crate) const INTRO: Words = [
    "Drop the logs of its members here. You will see who led when, every election, every gap without a leader, and why, with the lines that prove it.",
    "把各成员的日志拖放到这里。你会看到谁在何时是领导者、每一次选举、每一段没有领导者的时间，以及原因和能够证明它的记录。",
];
pub(crate) const PRIVATE: Words = [
    "Nothing is uploaded: the files are read in this browser.",
    "不会上传任何内容：文件只在此浏览器中读取。",
];
pub(crate) const CHOOSE: Words = ["Choose files", "选择文件"];
pub(crate) const CHOOSE_MORE: Words = [
    "of all members, as they are, packed or exported",
    "所有成员的日志，原样、压缩或导出均可",
];
pub(crate) const FOLDER: Words = ["Choose a folder", "选择文件夹"];
pub(crate) const FOLDER_MORE: Words = [
    "a copy of /var/log/pods, a must-gather, or the data folders of the members",
    "例如 /var/log/pods 的副本、must-gather，或成员的数据目录",
];
pub(crate) const EXAMPLE: Words = ["Try it with an example", "用示例试一试"];
pub(crate) const EXAMPLE_MORE: Words = [
    "three members, one of which stood still",
    "三个成员，其中一个曾停住",
];
pub(crate) const PASTE: Words = ["Or paste lines here", "或把日志粘贴到这里"];
pub(crate) const GET: Words = ["How to get the files", "如何取得日志文件"];
pub(crate) const GET_FROM: [(Words, &str); 5] = [
    (
        ["systemd", "systemd"],
        "journalctl -u etcd --since \"2 hours ago\" > $(hostname).log",
    ),
    (
        ["kubeadm", "kubeadm"],
        "kubectl logs -n kube-system etcd-NODE > NODE.log",
    ),
    (
        ["OpenShift", "OpenShift"],
        "oc logs -n openshift-etcd etcd-NODE -c etcd > NODE.log",
    ),
    (
        ["k3s", "k3s"],
        "journalctl -u k3s --since \"2 hours ago\" > $(hostname).log",
    ),
    (
        ["without a shell", "API 不可用时"],
        "cp -r /var/log/pods/kube-system_etcd-* NODE/",
    ),
];
pub(crate) const NOTHING: Words = [
    "No line of an etcd member. Lines read: {}. Expected: the logs of etcd itself, at level info.",
    "{} 行中没有 etcd 成员的记录。需要 etcd 自身的日志，级别为 info。",
];
pub(crate) const READING: Words = ["Reading: {} of {} MB", "正在读取：{} / {} MB"];
pub(crate) const STOP: Words = ["Stop, and show what was read", "停止，显示已读取的部分"];

pub(crate) const MEMBERS: Words = ["members", "个成员"];
pub(crate) const MEMBER: Words = ["member", "个成员"];
pub(crate) const ELECTIONS: Words = ["elections", "次选举"];
pub(crate) const ELECTION: Words = ["election", "次选举"];
pub(crate) const LEADERLESS: Words = ["without a leader", "没有领导者"];
pub(crate) const LEADS_NOW: Words = ["leads at the end, term {}", "最后的领导者，任期 {}"];
pub(crate) const NOBODY: Words = ["nobody", "没有"];
pub(crate) const NOBODY_NOW: Words = ["leads at the end", "最后的领导者"];
pub(crate) const ALL_STOPPED: Words = ["all members stopped", "所有成员停止"];
pub(crate) const PICTURE: Words = ["Time", "时间"];
pub(crate) const ZOOM_IN: Words = ["Zoom in", "放大"];
pub(crate) const ZOOM_OUT: Words = ["Zoom out", "缩小"];
pub(crate) const WHOLE: Words = ["All", "全部"];
pub(crate) const BACK: Words = ["Back", "后退"];
pub(crate) const FORWARD: Words = ["Forward", "前进"];
pub(crate) const POSITION: Words = ["event {} of {}", "事件 {} / {}"];
pub(crate) const UNREAD: Words = ["Lines that could not be read: {}.", "无法读取的行：{}。"];

pub(crate) const MARK_LEADS: Words = ["leads", "领导者"];
pub(crate) const MARK_BELIEVES: Words = ["thinks it leads", "自认为是领导者"];
pub(crate) const MARK_FOLLOWS: Words = ["follows", "跟随者"];
pub(crate) const MARK_STANDS: Words = ["stands for election", "参选"];
pub(crate) const MARK_VOTE: Words = ["vote", "投票"];
pub(crate) const MARK_REFUSED: Words = ["vote refused", "拒绝投票"];
pub(crate) const MARK_SILENT: Words = ["silent", "停住"];
pub(crate) const MARK_NOBODY: Words = ["nobody leads", "没有领导者"];
pub(crate) const MARK_TERM: Words = ["term: the number of an election", "任期：选举的编号"];

pub(crate) const LEADS_TERM: Words = ["leads term {}", "领导者，任期 {}"];
pub(crate) const LEADS: Words = ["leads", "领导者"];
pub(crate) const FOLLOWS: Words = ["follows {}", "跟随 {}"];
pub(crate) const WAITS: Words = ["no leader", "没有领导者"];
pub(crate) const STANDS: Words = ["wants votes", "参选"];
pub(crate) const DOWN: Words = ["not running", "未运行"];
pub(crate) const UNKNOWN: Words = ["unknown", "未知"];
pub(crate) const NO_LOG: Words = ["no log here", "缺少日志"];
/// The last entry of a log; its term is in the title.
pub(crate) const LOG_END: Words = ["log to {}", "日志到 {}"];
pub(crate) const LOG_END_TITLE: Words = [
    "Its log ended with entry {} of term {}, when a line last told it.",
    "最近一次有记录时，它的日志止于条目 {}，任期 {}。",
];
pub(crate) const SILENT: Words = ["silent for {}", "停住 {}"];
pub(crate) const SHUTDOWN: Words = ["shutdown", "全部停止"];

pub(crate) const WRONG: Words = ["What went wrong", "出了什么问题"];
pub(crate) const HARMLESS: Words = ["Harmless", "无害"];
pub(crate) const NOTHING_WRONG: Words = [
    "These lines show nothing wrong.",
    "这些记录中没有发现问题。",
];
pub(crate) const NO_LEADER_NAMED: Words = [
    "No line names a leader. Add the logs of all members, at level info.",
    "没有记录提到领导者。请补上所有成员的日志，级别为 info。",
];
pub(crate) const MISSING: Words = ["Missing logs: {}", "缺少日志：{}"];
pub(crate) const OTHER_FILE: Words = ["{}: no lines of etcd", "{}：没有 etcd 的记录"];
pub(crate) const AND_MORE: Words = ["{} and {} more", "{}，以及另外 {} 个"];
pub(crate) const COPY: Words = ["Copy for the incident channel", "复制到故障群"];
pub(crate) const COPIED: Words = ["Copied", "已复制"];
pub(crate) const LEADERLESS_FOR: Words = ["{} without a leader", "{}没有领导者"];
pub(crate) const SINCE: Words = ["since {}", "自 {} 起"];
pub(crate) const WHEN: Words = ["When", "时间"];
pub(crate) const WHO: Words = ["Who", "成员"];
pub(crate) const WHY: Words = ["Why", "原因"];
pub(crate) const SURE: Words = ["How sure", "把握"];
pub(crate) const REPLAY: Words = ["A similar case, simulated", "模拟类似情形"];
pub(crate) const LESSON: Words = ["Lesson, {} min", "课程，{} 分钟"];
pub(crate) const REMEDY: Words = ["What to do", "怎么办"];
pub(crate) const UNLIKE: Words = ["What else it could be", "还可能是什么"];
pub(crate) const PROOF: Words = ["The lines that tell it", "相关记录"];
pub(crate) const WROTE: Words = ["What the members wrote", "成员的记录"];
pub(crate) const LINE: Words = ["{}, line {}", "{}，第 {} 行"];

pub(crate) const COPY_LINK: Words = ["Copy the link", "复制链接"];
pub(crate) const WITH_VALUES: Words = ["Values, too", "包括值"];
pub(crate) const IN_THE_PICTURE: Words = [
    "In the picture {}. Press play to see what happens when they hear each other again.",
    "图中 {}。按播放，看看它们重新连通之后会发生什么。",
];
pub(crate) const LINK_WITHOUT_VALUES: Words = [
    "The link tells whoever gets it the names of your members and the keys in the picture, no values. Nothing is uploaded.",
    "链接会告诉收到它的人：成员的名称和图中的键，不含值。不会上传任何内容。",
];
pub(crate) const LINK_WITH_VALUES: Words = [
    "The link tells whoever gets it the names of your members, the keys in the picture and their values. Nothing is uploaded.",
    "链接会告诉收到它的人：成员的名称、图中的键和它们的值。不会上传任何内容。",
];
pub(crate) const FROM_TO: Words = ["{} to {}", "{} 至 {}"];
pub(crate) const INDEX: Words = ["Index", "索引"];
pub(crate) const STATES: [Words; 7] = [
    ["Member", "成员"],
    ["In the picture", "图中"],
    ["Term", "任期"],
    ["Vote", "选票"],
    ["Committed up to", "已提交至"],
    ["Snapshot", "快照"],
    ["Entries", "条目"],
];

/// Replaces the placeholders `{}` of a text.
pub(crate) fn fill(text: &str, values: &[&dyn std::fmt::Display]) -> String {
    let mut parts = text.split("{}");
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for (at, part) in parts.enumerate() {
        filled.extend(values.get(at).map(ToString::to_string));
        filled += part;
    }
    filled
}
