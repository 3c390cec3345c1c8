//! All text of the page, in English and Chinese.

etcd_text::templates! {
    // The header.
    pub(crate) const LANGUAGE_TAG = { en: "en", zh: "zh-Hans" };
    pub(crate) const EMBED_LOCALE = { en: "en", zh: "zh" };
    pub(crate) const HOME = { en: "Raftglass, the main page", zh: "Raftglass 主页" };
    pub(crate) const CLUSTER = { en: "Your cluster", zh: "你的集群" };
    pub(crate) const LEARN = { en: "Learn Raft", zh: "学习 Raft" };
    pub(crate) const OTHER_FILES = { en: "Other files…", zh: "其他文件……" };
    pub(crate) const LOCAL_TIME = { en: "Local time", zh: "本地时间" };
    pub(crate) const TIME_ZONE = { en: "Time zone", zh: "时区" };
    pub(crate) const OTHER_LANGUAGE = { en: "中文", zh: "English" };
    pub(crate) const FILES = {
        en: "{count} {count|file|files}, {from} to {until}",
        zh: "{count} 个文件，{from} 至 {until}",
    };

    // The start screen.
    pub(crate) const TITLE = {
        en: "Why did your etcd lose its leader?",
        zh: "etcd 为什么失去了领导者？",
    };
    pub(crate) const INTRO = {
        en: "Drop the logs of its members here. You will see who led when, every election, every gap without a leader, and why, with the lines that prove it.",
        zh: "把各成员的日志拖放到这里。你会看到谁在何时是领导者、每一次选举、每一段没有领导者的时间，以及原因和能够证明它的记录。",
    };
    pub(crate) const PRIVACY = {
        en: "Nothing is uploaded: the files are read in this browser.",
        zh: "不会上传任何内容：文件只在此浏览器中读取。",
    };
    pub(crate) const CHOOSE_FILES = { en: "Choose files", zh: "选择文件" };
    pub(crate) const CHOOSE_FILES_HINT = {
        en: "of all members, as they are, packed or exported",
        zh: "所有成员的日志，原样、压缩或导出均可",
    };
    pub(crate) const CHOOSE_FOLDER = { en: "Choose a folder", zh: "选择文件夹" };
    pub(crate) const CHOOSE_FOLDER_HINT = {
        en: "a copy of /var/log/pods, a must-gather, or the data folders of the members",
        zh: "例如 /var/log/pods 的副本、must-gather，或成员的数据目录",
    };
    pub(crate) const EXAMPLE = { en: "Try it with an example", zh: "用示例试一试" };
    pub(crate) const EXAMPLE_HINT = {
        en: "three members, one of which stood still",
        zh: "三个成员，其中一个曾停住",
    };
    pub(crate) const PASTE = { en: "Or paste lines here", zh: "或把日志粘贴到这里" };
    pub(crate) const HOW_TO_GET_LOGS = { en: "How to get the files", zh: "如何取得日志文件" };
    pub(crate) const NO_ETCD_LINES = {
        en: "No line of an etcd member. Lines read: {lines}. Expected: the logs of etcd itself, at level info.",
        zh: "{lines} 行中没有 etcd 成员的记录。需要 etcd 自身的日志，级别为 info。",
    };
    pub(crate) const READING = {
        en: "Reading: {done} of {total} MB",
        zh: "正在读取：{done} / {total} MB",
    };
    pub(crate) const STOP = { en: "Stop, and show what was read", zh: "停止，显示已读取的部分" };
    pub(crate) const WITHOUT_SHELL = { en: "without a shell", zh: "API 不可用时" };

    // The totals above the diagram.
    pub(crate) const MEMBERS = { en: "{count|member|members}", zh: "个成员" };
    pub(crate) const ELECTIONS = { en: "{count|election|elections}", zh: "次选举" };
    pub(crate) const LEADERLESS = { en: "without a leader", zh: "没有领导者" };
    pub(crate) const FINAL_LEADER_AND_TERM = {
        en: "leads at the end, term {term}",
        zh: "最后的领导者，任期 {term}",
    };
    pub(crate) const NO_FINAL_LEADER = { en: "nobody", zh: "没有" };
    pub(crate) const FINAL_LEADER = { en: "leads at the end", zh: "最后的领导者" };
    pub(crate) const ALL_STOPPED = { en: "all members stopped", zh: "所有成员停止" };

    // The footer.
    pub(crate) const ZOOM_IN = { en: "Zoom in", zh: "放大" };
    pub(crate) const ZOOM_OUT = { en: "Zoom out", zh: "缩小" };
    pub(crate) const SHOW_ALL = { en: "All", zh: "全部" };
    pub(crate) const BACK = { en: "Back", zh: "后退" };
    pub(crate) const FORWARD = { en: "Forward", zh: "前进" };
    pub(crate) const POSITION = { en: "event {number} of {count}", zh: "事件 {number} / {count}" };

    // The legend.
    pub(crate) const LEGEND_LEADER = { en: "leads", zh: "领导者" };
    pub(crate) const STALE_LEADER = { en: "thinks it leads", zh: "自认为是领导者" };
    pub(crate) const LEGEND_FOLLOWER = { en: "follows", zh: "跟随者" };
    pub(crate) const LEGEND_CANDIDATE = { en: "stands for election", zh: "参选" };
    pub(crate) const LEGEND_VOTE = { en: "vote", zh: "投票" };
    pub(crate) const LEGEND_REJECTED_VOTE = { en: "vote refused", zh: "拒绝投票" };
    pub(crate) const STALLED = { en: "silent", zh: "停住" };
    pub(crate) const LEGEND_GAP = { en: "nobody leads", zh: "没有领导者" };
    pub(crate) const LEGEND_TERM = {
        en: "term: the number of an election",
        zh: "任期：选举的编号",
    };

    // The labels in the diagram.
    pub(crate) const DIAGRAM = { en: "Time", zh: "时间" };
    pub(crate) const LEADER_IN_TERM = { en: "leads term {term}", zh: "领导者，任期 {term}" };
    pub(crate) const ROLE_LEADER = { en: "leads", zh: "领导者" };
    pub(crate) const ROLE_FOLLOWER = { en: "follows {leader}", zh: "跟随 {leader}" };
    pub(crate) const ROLE_NO_LEADER = { en: "no leader", zh: "没有领导者" };
    pub(crate) const ROLE_CANDIDATE = { en: "wants votes", zh: "参选" };
    pub(crate) const NOT_RUNNING = { en: "not running", zh: "未运行" };
    pub(crate) const UNKNOWN = { en: "unknown", zh: "未知" };
    pub(crate) const NO_LOG = { en: "no log here", zh: "缺少日志" };
    pub(crate) const LOG_END = { en: "log to {index}", zh: "日志到 {index}" };
    pub(crate) const LOG_END_TITLE = {
        en: "Its log ended with entry {index} of term {term}, when a line last told it.",
        zh: "最近一次有记录时，它的日志止于条目 {index}，任期 {term}。",
    };
    pub(crate) const STALLED_FOR = { en: "silent for {duration}", zh: "停住 {duration}" };
    pub(crate) const SHUTDOWN = { en: "shutdown", zh: "全部停止" };

    // The findings panel and the copied report.
    pub(crate) const PROBLEMS = { en: "What went wrong", zh: "出了什么问题" };
    pub(crate) const HARMLESS = { en: "Harmless", zh: "无害" };
    pub(crate) const NOTHING_WRONG = {
        en: "These lines show nothing wrong.",
        zh: "这些记录中没有发现问题。",
    };
    pub(crate) const NO_LEADER_NAMED = {
        en: "No line names a leader. Add the logs of all members, at level info.",
        zh: "没有记录提到领导者。请补上所有成员的日志，级别为 info。",
    };
    pub(crate) const MISSING_LOGS = { en: "Missing logs: {list}", zh: "缺少日志：{list}" };
    pub(crate) const FILES_WITHOUT_ETCD = {
        en: "{list}: no lines of etcd",
        zh: "{list}：没有 etcd 的记录",
    };
    pub(crate) const UNREAD_LINES = {
        en: "Lines that could not be read: {list}.",
        zh: "无法读取的行：{list}。",
    };
    pub(crate) const AND_MORE = {
        en: "{list} and {count} more",
        zh: "{list}，以及另外 {count} 个",
    };
    pub(crate) const COPY_REPORT = { en: "Copy for the incident channel", zh: "复制到故障群" };
    pub(crate) const COPIED = { en: "Copied", zh: "已复制" };
    pub(crate) const LEADERLESS_FOR = {
        en: "{duration} without a leader",
        zh: "{duration}没有领导者",
    };
    pub(crate) const SINCE = { en: "since {time}", zh: "自 {time} 起" };
    pub(crate) const WHEN = { en: "When", zh: "时间" };
    pub(crate) const WHO = { en: "Who", zh: "成员" };
    pub(crate) const WHY = { en: "Why", zh: "原因" };
    pub(crate) const CERTAINTY = { en: "How sure", zh: "把握" };
    pub(crate) const REPLAY = { en: "A similar case, simulated", zh: "模拟类似情形" };
    pub(crate) const LESSON = { en: "Lesson, {minutes} min", zh: "课程，{minutes} 分钟" };
    pub(crate) const REMEDY = { en: "What to do", zh: "怎么办" };
    pub(crate) const ALTERNATIVES = { en: "What else it could be", zh: "还可能是什么" };
    pub(crate) const EVIDENCE = { en: "The lines that tell it", zh: "相关记录" };
    pub(crate) const EVENTS = { en: "What the members wrote", zh: "成员的记录" };
    pub(crate) const LINE = { en: "{file}, line {line}", zh: "{file}，第 {line} 行" };

    // The comparison of data directories.
    pub(crate) const COPY_LINK = { en: "Copy the link", zh: "复制链接" };
    pub(crate) const WITH_VALUES = { en: "Values, too", zh: "包括值" };
    pub(crate) const NODE_NAMES = {
        en: "In the picture {names}. Press play to see what happens when they hear each other again.",
        zh: "图中 {names}。按播放，看看它们重新连通之后会发生什么。",
    };
    pub(crate) const LINK_WITHOUT_VALUES = {
        en: "The link tells whoever gets it the names of your members and the keys in the picture, no values. Nothing is uploaded.",
        zh: "链接会告诉收到它的人：成员的名称和图中的键，不含值。不会上传任何内容。",
    };
    pub(crate) const LINK_WITH_VALUES = {
        en: "The link tells whoever gets it the names of your members, the keys in the picture and their values. Nothing is uploaded.",
        zh: "链接会告诉收到它的人：成员的名称、图中的键和它们的值。不会上传任何内容。",
    };
    pub(crate) const INDEX_RANGE = { en: "{first} to {last}", zh: "{first} 至 {last}" };
    pub(crate) const COLUMN_INDEX = { en: "Index", zh: "索引" };
    pub(crate) const COLUMN_MEMBER = { en: "Member", zh: "成员" };
    pub(crate) const COLUMN_NODE = { en: "In the picture", zh: "图中" };
    pub(crate) const COLUMN_TERM = { en: "Term", zh: "任期" };
    pub(crate) const COLUMN_VOTE = { en: "Vote", zh: "选票" };
    pub(crate) const COLUMN_COMMIT = { en: "Committed up to", zh: "已提交至" };
    pub(crate) const COLUMN_SNAPSHOT = { en: "Snapshot", zh: "快照" };
    pub(crate) const COLUMN_ENTRIES = { en: "Entries", zh: "条目" };

    // Log events. `member` is the member that logged the event.
    pub(crate) const PROCESS_STARTED = { en: "{member} starts.", zh: "{member} 启动。" };
    pub(crate) const STOP_REQUESTED = {
        en: "{member} was asked to end.",
        zh: "{member} 收到了结束信号。",
    };
    pub(crate) const ELECTION_STARTED = {
        en: "{member} hears no leader.",
        zh: "{member} 收不到领导者的消息。",
    };
    pub(crate) const ELECTIONS_STARTED = {
        en: "{member} hears no leader, {count} times.",
        zh: "{member} 收不到领导者的消息，共 {count} 次。",
    };
    pub(crate) const BECAME_LEADER = {
        en: "{member} leads term {term}.",
        zh: "{member} 成为任期 {term} 的领导者。",
    };
    pub(crate) const BECAME_LEADER_WITH_VOTES = {
        en: "{member} leads term {term} with {votes} of {voters} votes.",
        zh: "{member} 成为任期 {term} 的领导者，得到 {votes}/{voters} 票。",
    };
    pub(crate) const BECAME_CANDIDATE = {
        en: "{member} stands for term {term}.",
        zh: "{member} 参选任期 {term}。",
    };
    pub(crate) const BECAME_PRE_CANDIDATE = {
        en: "{member} asks who would vote for it.",
        zh: "{member} 询问谁会投票给它。",
    };
    pub(crate) const LEADER_IGNORED_VOTE_REQUEST = {
        en: "{member} ignores {peer}: it leads.",
        zh: "{member} 不理会 {peer}：它自己是领导者。",
    };
    pub(crate) const HIGHER_TERM = {
        en: "{member} hears of term {term} from {peer}.",
        zh: "{member} 得知任期 {term}，来自 {peer}。",
    };
    pub(crate) const FOLLOWS_LEADER = {
        en: "{member} follows {peer} in term {term}.",
        zh: "{member} 跟随 {peer}，任期 {term}。",
    };
    pub(crate) const LOST_LEADERSHIP = {
        en: "{member} no longer leads.",
        zh: "{member} 不再是领导者。",
    };
    pub(crate) const LOST_LEADER = {
        en: "{member} no longer follows {peer}.",
        zh: "{member} 不再跟随 {peer}。",
    };
    pub(crate) const STEPPED_DOWN = {
        en: "{member} hears from no majority, and gives up leading.",
        zh: "{member} 收不到多数派的消息，放弃领导权。",
    };
    pub(crate) const TRANSFER_STARTED = {
        en: "{member} hands over to {peer}.",
        zh: "{member} 移交给 {peer}。",
    };
    pub(crate) const TRANSFER_FAILED = {
        en: "{member} could not hand over.",
        zh: "{member} 未能移交。",
    };
    pub(crate) const LOG_TRUNCATED = {
        en: "{member} drops its entries from {index} on: the leader has others.",
        zh: "{member} 丢弃从 {index} 起的条目：领导者的条目不同。",
    };
    pub(crate) const SNAPSHOT_RESTORED = {
        en: "{member} starts over from a snapshot up to entry {index}.",
        zh: "{member} 从截至条目 {index} 的快照重新开始。",
    };
    pub(crate) const SNAPSHOT_SENT = {
        en: "{member} sends {peer} a snapshot.",
        zh: "{member} 向 {peer} 发送快照。",
    };
    pub(crate) const LATE_HEARTBEAT = {
        en: "{member} sends a heartbeat late: none for {duration}.",
        zh: "{member} 的心跳迟了：{duration} 没有发送。",
    };
    pub(crate) const SLOW_SYNC = {
        en: "The disk of {member} took {duration} for one sync.",
        zh: "{member} 的磁盘一次同步用了 {duration}。",
    };
    pub(crate) const CONNECTION_LOST = {
        en: "{member} lost its connection to {peer}.",
        zh: "{member} 与 {peer} 的连接中断。",
    };
    pub(crate) const PEER_REMOVED = {
        en: "{member} removes {peer}.",
        zh: "{member} 移除 {peer}。",
    };
    pub(crate) const REMOVED = {
        en: "{member} was removed, and ends.",
        zh: "{member} 被移除，随即退出。",
    };
    pub(crate) const DATABASE_FULL = {
        en: "The database of {member} is full.",
        zh: "{member} 的数据库已满。",
    };
    pub(crate) const DEFRAGMENTED = {
        en: "{member} defragmented its database for {duration}.",
        zh: "{member} 整理碎片用了 {duration}。",
    };
    pub(crate) const EXIT_CORRUPT_LOG = {
        en: "{member} ends: its log is damaged.",
        zh: "{member} 退出：日志已损坏。",
    };
    pub(crate) const EXIT_DISK_FULL = {
        en: "{member} ends: its disk is full.",
        zh: "{member} 退出：磁盘已满。",
    };
    pub(crate) const EXIT_MEMBERSHIP_MISMATCH = {
        en: "{member} ends: the cluster has other members than it was told.",
        zh: "{member} 退出：集群成员与配置不符。",
    };
    pub(crate) const EXIT_OUT_OF_MEMORY = {
        en: "The kernel kills {member}: out of memory.",
        zh: "内核终止了 {member}：内存不足。",
    };
    pub(crate) const EXIT_ADDRESS_IN_USE = {
        en: "A second process of {member} ends: its address is in use.",
        zh: "{member} 的第二个进程退出：地址已被占用。",
    };
    pub(crate) const EXIT_OTHER = { en: "{member} ends by itself.", zh: "{member} 自行退出。" };
    pub(crate) const VOTE_GRANTED = {
        en: "{member} votes for {peer}.",
        zh: "{member} 投票给 {peer}。",
    };
    pub(crate) const PRE_VOTE_GRANTED = {
        en: "{member} would vote for {peer}.",
        zh: "{member} 愿意投票给 {peer}。",
    };
    pub(crate) const VOTE_REJECTED = {
        en: "{member} does not vote for {peer}.",
        zh: "{member} 不投票给 {peer}。",
    };
    pub(crate) const PRE_VOTE_REJECTED = {
        en: "{member} would not vote for {peer}.",
        zh: "{member} 不愿投票给 {peer}。",
    };
    pub(crate) const VOTE_REQUEST_IGNORED = {
        en: "{member} ignores {peer}: it heard a leader just now.",
        zh: "{member} 不理会 {peer}：刚刚收到过领导者的消息。",
    };

    // The summaries of the lessons that findings link to.
    pub(crate) const LESSON_ELECTION = {
        en: "Members that hear no heartbeat of a leader for an election timeout hold an election. Whoever gets the votes of a majority leads.",
        zh: "成员在一个选举超时内收不到领导者的心跳，就会发起选举。得到多数派投票的成员成为领导者。",
    };
    pub(crate) const LESSON_READY_LOOP = {
        en: "A member writes to its disk before it answers, and one loop does both the writing and the sending. While a write waits, heartbeats wait too.",
        zh: "成员先写入磁盘再应答，写入和发送在同一个循环里进行。写入等待时，心跳也要等待。",
    };
    pub(crate) const LESSON_SNAPSHOTS = {
        en: "A leader keeps only the newest part of its log. A member that needs an older entry gets a copy of the whole database instead.",
        zh: "领导者只保留日志中最新的部分。需要更早条目的成员会收到整个数据库的副本。",
    };
    pub(crate) const LESSON_RESTART = {
        en: "A member confirms an entry only once it is on its disk, and the others rely on that. Without its disk it could forget a write that the cluster has accepted.",
        zh: "条目写入磁盘之后成员才会确认，其他成员依赖这一点。没有磁盘，它就可能忘记集群已经接受的写入。",
    };
    pub(crate) const LESSON_RETURNING_NODE = {
        en: "All members obey the highest term that they hear of. One that was alone went on counting, so its return ends the term of a healthy leader.",
        zh: "所有成员都服从它们得知的最高任期。断开的成员一直在增加任期，所以它一回来，正常的领导者就要退位。",
    };
    pub(crate) const LESSON_MEMBERSHIP = {
        en: "The list of members is itself an entry in the log, so that all agree on it. Whoever is not on it gets neither votes nor entries.",
        zh: "成员列表本身也是日志中的条目，因此所有成员对它意见一致。不在列表中的节点得不到投票，也收不到条目。",
    };
    pub(crate) const LESSON_TRANSFER = {
        en: "A leader that is about to stop can name a successor, which is elected at once. Otherwise the others first wait for an election timeout.",
        zh: "即将停止的领导者可以指定接任者，后者会立即当选。否则其他成员要先等待一个选举超时。",
    };
    pub(crate) const LESSON_ISOLATED_LEADER = {
        en: "A leader leads only while a majority hears it. The others cannot tell whether it is dead, slow or cut off: after an election timeout they elect another one.",
        zh: "只有多数派能收到领导者的消息，它才能继续领导。其他成员分不清它是停止、缓慢还是断开：一个选举超时之后，它们会另选一个。",
    };
}
