//! All text of the page, in English and Chinese.

bilingual::templates! {
    // The header.
    pub(crate) const LANGUAGE_TAG = { en: "en", zh: "zh-Hans" };
    pub(crate) const EMBED_LOCALE = { en: "en", zh: "zh" };
    pub(crate) const HOME = { en: "Raftglass home", zh: "Raftglass 主页" };
    pub(crate) const CLUSTER = { en: "Your cluster", zh: "你的集群" };
    pub(crate) const EXAMPLE_CLUSTER = { en: "Example cluster", zh: "示例集群" };
    pub(crate) const LEARN = { en: "Learn Raft", zh: "学习 Raft" };
    pub(crate) const OTHER_FILES = { en: "Other files…", zh: "其他文件…" };
    pub(crate) const LOCAL_TIME = { en: "Local time", zh: "本地时间" };
    pub(crate) const TIME_ZONE = { en: "Time zone", zh: "时区" };
    pub(crate) const OTHER_LANGUAGE = { en: "中文", zh: "English" };
    pub(crate) const FILES = {
        en: "{count} {count|file|files}[{timed}, {from}][{lasts} to {until}]",
        zh: "{count} 个文件[{timed}，{from}][{lasts} 至 {until}]",
    };

    // The start screen.
    pub(crate) const TITLE = {
        en: "Why did your etcd cluster lose its leader?",
        zh: "etcd 集群为什么失去了领导者？",
    };
    pub(crate) const INTRO = {
        en: "Drop the members’ logs here. You will see each leader, each election and each period without a leader, with its cause and the log lines that support it.",
        zh: "把各成员的日志拖放到这里。你会看到每一任领导者、每一次选举、每一段没有领导者的时间，以及原因和作为依据的日志行。",
    };
    pub(crate) const PRIVACY = {
        en: "Nothing is uploaded: the files are read in this browser.",
        zh: "不会上传任何内容：文件只在此浏览器中读取。",
    };
    pub(crate) const CHOOSE_FILES = { en: "Choose files", zh: "选择文件" };
    pub(crate) const CHOOSE_FILES_HINT = {
        en: "the logs of all members: plain, compressed or exported",
        zh: "所有成员的日志，纯文本、压缩包或导出的文件均可",
    };
    pub(crate) const CHOOSE_FOLDER = { en: "Choose a folder", zh: "选择文件夹" };
    pub(crate) const CHOOSE_FOLDER_HINT = {
        en: "a copy of /var/log/pods, a must-gather, or the members’ data directories",
        zh: "例如 /var/log/pods 的副本、must-gather，或成员的数据目录",
    };
    pub(crate) const EXAMPLE = { en: "Try an example", zh: "试用示例" };
    pub(crate) const EXAMPLE_HINT = {
        en: "three members, one of which froze",
        zh: "三个成员，其中一个曾经卡顿",
    };
    pub(crate) const PASTE = { en: "Or paste log lines here", zh: "或把日志粘贴到这里" };
    pub(crate) const HOW_TO_GET_LOGS = { en: "How to collect the logs", zh: "如何收集日志" };
    pub(crate) const NO_ETCD_LINES = {
        en: "No etcd log entries found in {list}. Choose etcd’s own logs, written at the info level.",
        zh: "{list} 中没有找到 etcd 的日志。请选择 etcd 自身的 info 级别日志。",
    };
    pub(crate) const READING = {
        en: "Reading: {done} of {total} MB",
        zh: "正在读取：{done} / {total} MB",
    };
    pub(crate) const STOP = { en: "Stop and show partial results", zh: "停止并显示已读取的部分" };
    pub(crate) const WITHOUT_SHELL = { en: "if the API is down", zh: "API 不可用时" };

    // The totals above the diagram.
    pub(crate) const MEMBERS = { en: "{count|member|members}", zh: "个成员" };
    pub(crate) const ELECTIONS = { en: "{count|election|elections}", zh: "次选举" };
    pub(crate) const LEADERLESS = { en: "without a leader", zh: "没有领导者" };
    pub(crate) const AT_MOST = { en: "at most {duration}", zh: "最多 {duration}" };
    pub(crate) const AT_LEAST = { en: "at least {duration}", zh: "至少 {duration}" };
    pub(crate) const FINAL_LEADER_AND_TERM = {
        en: "leader when the logs end, term {term}",
        zh: "日志结束时的领导者，任期 {term}",
    };
    pub(crate) const NO_FINAL_LEADER = { en: "none", zh: "无" };
    pub(crate) const FINAL_LEADER = { en: "leader when the logs end", zh: "日志结束时的领导者" };
    pub(crate) const ALL_STOPPED = { en: "all members stopped", zh: "所有成员停止" };

    // The footer.
    pub(crate) const ZOOM_IN = { en: "Zoom in", zh: "放大" };
    pub(crate) const ZOOM_OUT = { en: "Zoom out", zh: "缩小" };
    pub(crate) const SHOW_ALL = { en: "Show all", zh: "显示全部" };
    pub(crate) const BACK = { en: "Previous event", zh: "上一个事件" };
    pub(crate) const FORWARD = { en: "Next event", zh: "下一个事件" };
    pub(crate) const POSITION = { en: "event {number} of {count}", zh: "事件 {number} / {count}" };

    // The legend.
    pub(crate) const LEGEND_LEADER = { en: "leader", zh: "领导者" };
    pub(crate) const STALE_LEADER = { en: "stale leader", zh: "过期的领导者" };
    pub(crate) const LEGEND_FOLLOWER = { en: "follower", zh: "跟随者" };
    pub(crate) const LEGEND_CANDIDATE = { en: "candidate", zh: "候选人" };
    pub(crate) const LEGEND_VOTE = { en: "vote", zh: "投票" };
    pub(crate) const LEGEND_REJECTED_VOTE = { en: "vote denied", zh: "拒绝投票" };
    pub(crate) const STALLED = { en: "unresponsive", zh: "无响应" };
    pub(crate) const LEGEND_GAP = { en: "no leader", zh: "没有领导者" };
    pub(crate) const LEGEND_TERM = {
        en: "The term increases with each election.",
        zh: "任期随每次选举递增。",
    };

    // The labels in the diagram.
    pub(crate) const DIAGRAM = { en: "Timeline", zh: "时间轴" };
    pub(crate) const LEADER_IN_TERM = { en: "leader, term {term}", zh: "领导者，任期 {term}" };
    pub(crate) const ROLE_LEADER = { en: "leader", zh: "领导者" };
    pub(crate) const ROLE_FOLLOWER = { en: "follows {leader}", zh: "跟随 {leader}" };
    pub(crate) const ROLE_NO_LEADER = { en: "no leader", zh: "没有领导者" };
    pub(crate) const ROLE_CANDIDATE = { en: "candidate", zh: "候选人" };
    pub(crate) const NOT_RUNNING = { en: "not running", zh: "未运行" };
    pub(crate) const UNKNOWN = { en: "unknown", zh: "未知" };
    pub(crate) const NOT_JOINED = { en: "not joined", zh: "尚未加入" };
    pub(crate) const REPLACED_MEMBER = { en: "{name} (old)", zh: "{name}（旧）" };
    pub(crate) const NO_LOG = { en: "log missing", zh: "缺少日志" };
    pub(crate) const LOG_END = { en: "index {index}", zh: "索引 {index}" };
    pub(crate) const LOG_END_TITLE = {
        en: "The last Raft log entry that this member reported has index {index} and term {term}.",
        zh: "该成员最近报告的最后一个 Raft 日志条目：索引 {index}，任期 {term}。",
    };
    pub(crate) const STALLED_FOR = { en: "unresponsive for {duration}", zh: "无响应 {duration}" };
    pub(crate) const SHUTDOWN = { en: "shutdown", zh: "全部停止" };

    // The findings panel and the copied report.
    pub(crate) const PROBLEMS = { en: "Problems", zh: "问题" };
    pub(crate) const HARMLESS = { en: "Harmless events", zh: "无害的事件" };
    pub(crate) const ADD_FILES = { en: "Add files…", zh: "添加文件…" };
    pub(crate) const PARTLY_READ = {
        en: "The files were not read to the end, so these results are partial.",
        zh: "文件没有读完，因此这些结果并不完整。",
    };
    pub(crate) const MISSING_LOGS = { en: "Missing logs: {list}", zh: "缺少日志：{list}" };
    pub(crate) const FILES_WITHOUT_ETCD = {
        en: "No etcd log entries found in {list}",
        zh: "{list} 中没有找到 etcd 的日志",
    };
    pub(crate) const UNREAD_LINES = {
        en: "Lines that could not be parsed: {list}.",
        zh: "无法解析的行数：{list}。",
    };
    pub(crate) const SKIPPED_LINES = {
        en: "Lines that were skipped because of the size limit: {list}.",
        zh: "因超出大小限制而跳过的行数：{list}。",
    };
    pub(crate) const AND_MORE = {
        en: "{list} and {count} more",
        zh: "{list}，以及另外 {count} 个",
    };
    pub(crate) const COPY_REPORT = { en: "Copy summary", zh: "复制摘要" };
    pub(crate) const COPIED = { en: "Copied", zh: "已复制" };
    pub(crate) const LEADERLESS_FOR = {
        en: "{duration} without a leader",
        zh: "{duration}没有领导者",
    };
    pub(crate) const SINCE = { en: "since {time}", zh: "自 {time} 起" };
    pub(crate) const WHEN = { en: "When", zh: "时间" };
    pub(crate) const WHO = { en: "Member", zh: "成员" };
    pub(crate) const WHY = { en: "Cause", zh: "原因" };
    pub(crate) const CERTAINTY = { en: "Confidence", zh: "可信度" };
    pub(crate) const REPLAY = { en: "Simulate a similar case", zh: "模拟类似情形" };
    pub(crate) const LESSON = { en: "Lesson, {minutes} min", zh: "课程，{minutes} 分钟" };
    pub(crate) const REMEDY = { en: "What to do", zh: "处理建议" };
    pub(crate) const ALTERNATIVES = { en: "Other possible causes", zh: "其他可能的原因" };
    pub(crate) const OPEN_QUESTIONS = { en: "What the logs cannot tell", zh: "日志无法说明的部分" };
    pub(crate) const EVIDENCE = { en: "Supporting log lines", zh: "相关日志行" };
    pub(crate) const EVENTS = { en: "Log events", zh: "日志事件" };
    pub(crate) const LINE = { en: "{file}, line {line}", zh: "{file}，第 {line} 行" };

    // The comparison of data directories.
    pub(crate) const COPY_LINK = { en: "Copy link", zh: "复制链接" };
    pub(crate) const WITH_VALUES = { en: "Include values", zh: "包含值" };
    pub(crate) const NODE_NAMES = {
        en: "In the diagram, {names}. Click Play to see what happens when the members reconnect.",
        zh: "图中 {names}。点击“播放”，查看成员重新连通后会发生什么。",
    };
    pub(crate) const LINK_WITHOUT_VALUES = {
        en: "Anyone with the link can see your members’ names and the keys in the diagram, but not the values. Nothing is uploaded.",
        zh: "拿到链接的人可以看到成员名称和图中的键，但看不到值。不会上传任何内容。",
    };
    pub(crate) const LINK_WITH_VALUES = {
        en: "Anyone with the link can see your members’ names and the keys and values in the diagram. Nothing is uploaded.",
        zh: "拿到链接的人可以看到成员名称以及图中的键和值。不会上传任何内容。",
    };
    pub(crate) const INDEX_RANGE = { en: "{first} to {last}", zh: "{first} 至 {last}" };
    pub(crate) const NO_OP = { en: "(no-op)", zh: "(空条目)" };
    pub(crate) const COLUMN_INDEX = { en: "Index", zh: "索引" };
    pub(crate) const COLUMN_MEMBER = { en: "Member", zh: "成员" };
    pub(crate) const COLUMN_NODE = { en: "Node in the diagram", zh: "图中的节点" };
    pub(crate) const COLUMN_TERM = { en: "Term", zh: "任期" };
    pub(crate) const COLUMN_VOTE = { en: "Vote", zh: "投票" };
    pub(crate) const COLUMN_COMMIT = { en: "Commit index", zh: "提交索引" };
    pub(crate) const COLUMN_SNAPSHOT = { en: "Snapshot", zh: "快照" };
    pub(crate) const COLUMN_ENTRIES = { en: "Entries", zh: "日志条目" };

    // Log events. `member` is the member that logged the event.
    pub(crate) const UNKNOWN_MEMBER = { en: "A member", zh: "某个成员" };
    pub(crate) const PROCESS_STARTED = { en: "{member} starts.", zh: "{member} 启动。" };
    pub(crate) const STOP_REQUESTED = {
        en: "{member} is asked to shut down.",
        zh: "{member} 收到停止信号。",
    };
    pub(crate) const ELECTION_STARTED = {
        en: "{member} starts an election.",
        zh: "{member} 发起选举。",
    };
    pub(crate) const ELECTIONS_STARTED = {
        en: "{member} starts {count} elections.",
        zh: "{member} 发起了 {count} 次选举。",
    };
    pub(crate) const BECAME_LEADER = {
        en: "{member} becomes the leader in term {term}.",
        zh: "{member} 成为任期 {term} 的领导者。",
    };
    pub(crate) const BECAME_LEADER_WITH_VOTES = {
        en: "{member} becomes the leader in term {term} with {votes} of {voters} votes.",
        zh: "{member} 成为任期 {term} 的领导者，得到 {votes}/{voters} 票。",
    };
    pub(crate) const BECAME_CANDIDATE = {
        en: "{member} becomes a candidate in term {term}.",
        zh: "{member} 成为任期 {term} 的候选人。",
    };
    pub(crate) const BECAME_PRE_CANDIDATE = {
        en: "{member} becomes a pre-candidate and requests pre-votes.",
        zh: "{member} 成为预候选人，请求预投票。",
    };
    pub(crate) const LEADER_IGNORED_VOTE_REQUEST = {
        en: "{member} is the leader, so it ignores {peer}’s vote request.",
        zh: "{member} 自己是领导者，因此忽略 {peer} 的投票请求。",
    };
    pub(crate) const HIGHER_TERM = {
        en: "{member} receives a message from {peer} with a higher term, {term}.",
        zh: "{member} 收到 {peer} 的消息，其任期 {term} 更高。",
    };
    pub(crate) const FOLLOWS_LEADER = {
        en: "{member} follows {peer} in term {term}.",
        zh: "{member} 跟随 {peer}，任期 {term}。",
    };
    pub(crate) const LOST_LEADERSHIP = {
        en: "{member} is no longer the leader.",
        zh: "{member} 不再是领导者。",
    };
    pub(crate) const LOST_LEADER = {
        en: "{member} no longer follows {peer}.",
        zh: "{member} 不再跟随 {peer}。",
    };
    pub(crate) const STEPPED_DOWN = {
        en: "{member} steps down because it has not heard from a quorum.",
        zh: "{member} 未收到法定人数成员的响应，因此退位。",
    };
    pub(crate) const TRANSFER_STARTED = {
        en: "{member} starts to transfer leadership to {peer}.",
        zh: "{member} 开始把领导权转移给 {peer}。",
    };
    pub(crate) const TRANSFER_FAILED = {
        en: "{member} fails to transfer leadership.",
        zh: "{member} 的领导权转移失败。",
    };
    pub(crate) const LOG_TRUNCATED = {
        en: "{member} truncates its log from index {index} because it conflicts with the leader’s.",
        zh: "{member} 的日志与领导者冲突，从索引 {index} 起被截断。",
    };
    pub(crate) const SNAPSHOT_RESTORED = {
        en: "{member} restores a snapshot at index {index}.",
        zh: "{member} 从索引 {index} 处的快照恢复。",
    };
    pub(crate) const SNAPSHOT_SENT = {
        en: "{member} sends {peer} a snapshot.",
        zh: "{member} 向 {peer} 发送快照。",
    };
    pub(crate) const LATE_HEARTBEAT = {
        en: "{member} sends a late heartbeat, {duration} after the previous one.",
        zh: "{member} 的心跳延迟，距上一次已有 {duration}。",
    };
    pub(crate) const SLOW_SYNC = {
        en: "An fsync on {member} takes {duration}.",
        zh: "{member} 的一次 fsync 耗时 {duration}。",
    };
    pub(crate) const CONNECTION_LOST = {
        en: "{member} loses its connection to {peer}.",
        zh: "{member} 与 {peer} 的连接中断。",
    };
    pub(crate) const PEER_REMOVED = {
        en: "{member} removes {peer} from its list of members.",
        zh: "{member} 把 {peer} 从成员列表中移除。",
    };
    pub(crate) const REMOVED = {
        en: "{member} exits because it was removed from the cluster.",
        zh: "{member} 已被移出集群，随即退出。",
    };
    pub(crate) const DATABASE_FULL = {
        en: "{member}’s database is full.",
        zh: "{member} 的数据库已满。",
    };
    pub(crate) const DEFRAGMENTED = {
        en: "{member} takes {duration} to defragment its database.",
        zh: "{member} 的数据库碎片整理耗时 {duration}。",
    };
    pub(crate) const EXIT_CORRUPT_LOG = {
        en: "{member} exits because its WAL or database is corrupt or incomplete.",
        zh: "{member} 退出：WAL 或数据库已损坏或不完整。",
    };
    pub(crate) const EXIT_DISK_FULL = {
        en: "{member} exits because its disk is full.",
        zh: "{member} 退出：磁盘已满。",
    };
    pub(crate) const EXIT_MEMBERSHIP_MISMATCH = {
        en: "{member} exits because its configuration does not match the cluster’s membership.",
        zh: "{member} 退出：集群成员与配置不符。",
    };
    pub(crate) const EXIT_OUT_OF_MEMORY = {
        en: "The kernel’s OOM killer terminates {member}.",
        zh: "内存不足，内核（OOM killer）终止了 {member}。",
    };
    pub(crate) const EXIT_ADDRESS_IN_USE = {
        en: "A second {member} process exits because its address is already in use.",
        zh: "{member} 的第二个进程退出：地址已被占用。",
    };
    pub(crate) const EXIT_OTHER = { en: "{member} exits unexpectedly.", zh: "{member} 意外退出。" };
    pub(crate) const VOTE_GRANTED = {
        en: "{member} votes for {peer}.",
        zh: "{member} 投票给 {peer}。",
    };
    pub(crate) const PRE_VOTE_GRANTED = {
        en: "{member} grants {peer} its pre-vote.",
        zh: "{member} 同意 {peer} 的预投票请求。",
    };
    pub(crate) const VOTE_REJECTED = {
        en: "{member} denies {peer} its vote.",
        zh: "{member} 拒绝 {peer} 的投票请求。",
    };
    pub(crate) const PRE_VOTE_REJECTED = {
        en: "{member} denies {peer} its pre-vote.",
        zh: "{member} 拒绝 {peer} 的预投票请求。",
    };
    pub(crate) const VOTE_REQUEST_IGNORED = {
        en: "{member} ignores {peer}’s vote request because it recently heard from a leader.",
        zh: "{member} 刚收到过领导者的消息，因此忽略 {peer} 的投票请求。",
    };

    // The summaries of the lessons that findings link to.
    pub(crate) const LESSON_ELECTION = {
        en: "A member starts an election if it receives no heartbeat from a leader for an election timeout. The candidate that gets votes from a quorum becomes the leader.",
        zh: "成员在一个选举超时内收不到领导者的心跳，就会发起选举。获得法定人数选票的候选人成为领导者。",
    };
    pub(crate) const LESSON_READY_LOOP = {
        en: "A member persists its state before it responds, and one loop does both the writing and the sending. A slow write therefore delays heartbeats too.",
        zh: "成员先持久化再响应，而写入和发送在同一个循环里进行，所以写入慢也会拖慢心跳。",
    };
    pub(crate) const LESSON_SNAPSHOTS = {
        en: "A leader compacts its log and keeps only recent entries. A member that needs an older entry receives a snapshot of the whole database instead.",
        zh: "领导者会做日志压缩，只保留最近的日志条目。需要更早条目的成员会改为收到整个数据库的快照。",
    };
    pub(crate) const LESSON_RESTART = {
        en: "A member acknowledges an entry only after persisting it, and the other members rely on that. If it loses data on disk, it can forget a write that the cluster has committed.",
        zh: "成员把日志条目持久化之后才会确认，其他成员依赖这一点。如果磁盘上的数据丢失，它就可能遗忘集群已提交的写入。",
    };
    pub(crate) const LESSON_RETURNING_NODE = {
        en: "A member that sees a higher term adopts it. Without PreVote, an isolated member keeps incrementing its term, so it forces a healthy leader to step down when it rejoins.",
        zh: "成员看到更高的任期就会更新自己的任期。未开启 PreVote 时，被隔离的成员会不断增加任期，重新加入时就会迫使正常的领导者退位。",
    };
    pub(crate) const LESSON_MEMBERSHIP = {
        en: "Membership changes are log entries, so all members agree on them. A node that is not a member receives neither votes nor entries.",
        zh: "成员变更本身也是日志条目，因此所有成员对它达成一致。不是成员的节点得不到投票，也收不到日志条目。",
    };
    pub(crate) const LESSON_TRANSFER = {
        en: "A leader that is about to stop can transfer leadership to a follower, which starts an election immediately. Otherwise the followers first wait for an election timeout.",
        zh: "即将停止的领导者可以把领导权转移给一个跟随者，后者会立即发起选举。否则跟随者要先等待一个选举超时。",
    };
    pub(crate) const LESSON_ISOLATED_LEADER = {
        en: "A leader must stay in contact with a quorum. The other members cannot tell whether it is down, slow or partitioned, so they elect a new leader after an election timeout.",
        zh: "领导者必须与法定人数的成员保持联系。其他成员分不清它是停机、变慢还是被分区，所以会在选举超时后选出新的领导者。",
    };
}
