//! The text of the page in English and Chinese. `puzzle::report` has the solver's sentences.

bilingual::templates! {
    pub(crate) const TITLE = { en: "Edit logs", zh: "编辑日志" };
    pub(crate) const PUZZLE = { en: "Raft log puzzle", zh: "Raft 日志题" };
    pub(crate) const LOGS = { en: "Logs", zh: "日志" };
    pub(crate) const INDEX = { en: "index", zh: "索引" };
    pub(crate) const HINT = {
        en: "Click a cell and type its term. Space moves to the next cell.",
        zh: "点击单元格并输入任期。按空格键移到下一格。",
    };
    pub(crate) const EXERCISE_HINT = {
        en: "Each cell is a log entry, and its number is the entry’s term.",
        zh: "每个单元格是一个日志条目，数字是它的任期。",
    };
    pub(crate) const UNDO = { en: "Undo", zh: "撤销" };
    pub(crate) const ADD_NODE = { en: "Add node", zh: "添加节点" };
    pub(crate) const NEW_PUZZLE = { en: "New puzzle", zh: "新题目" };
    pub(crate) const RUN = { en: "Run from here", zh: "从这里运行" };
    pub(crate) const START_FROM = { en: "Start from", zh: "起点" };
    pub(crate) const EMPTY_LOGS = { en: "Empty logs", zh: "空日志" };
    pub(crate) const FIGURE_7 = { en: "Figure 7 of the paper", zh: "论文图 7" };
    pub(crate) const FIGURE_8 = { en: "Figure 8 (c)", zh: "论文图 8 (c)" };
    pub(crate) const EXERCISE = { en: "Exercise", zh: "练习" };
    pub(crate) const EASY = { en: "Easy", zh: "简单" };
    pub(crate) const MEDIUM = { en: "Medium", zh: "中等" };
    pub(crate) const HARD = { en: "Hard", zh: "困难" };
    pub(crate) const SHARE = { en: "Share", zh: "分享" };
    pub(crate) const LINK = { en: "Link", zh: "链接" };
    pub(crate) const EMBED = { en: "Embed", zh: "嵌入" };
    pub(crate) const WITHOUT_SOLUTION = { en: "Link without solution", zh: "不显示答案的链接" };
    pub(crate) const DOWNLOAD_PACKAGE = { en: "Download a SCORM package", zh: "下载 SCORM 课件包" };
    pub(crate) const PACKAGE_TITLE = {
        en: "Raft log exercise ({level})",
        zh: "Raft 日志练习（{level}）",
    };
    pub(crate) const PACKAGE_HELP = {
        en: "In your LMS, each student gets their own exercise of this level, and the gradebook \
             gets the score.",
        zh: "在学习管理系统中，每位学生会得到一道同等难度的练习，成绩会记入成绩册。",
    };
    pub(crate) const PACKAGE_SIZE = { en: "Size: {size} MB.", zh: "大小：{size} MB。" };
    pub(crate) const PACKAGE_TOO_LARGE = {
        en: "This exceeds PHP’s default upload limit of 2 MiB, so a newly installed Moodle rejects \
             the file. Ask your administrator to raise the limit.",
        zh: "这超过了 PHP 默认的 2 MiB 上传限制，因此新安装的 Moodle 会拒绝该文件。请让管理员提高限制。",
    };
    pub(crate) const PACKAGE_BUILDING = { en: "Building the package…", zh: "正在生成课件包……" };
    pub(crate) const PACKAGE_STARTED = {
        en: "The download has started. Upload the zip file to your course as a SCORM 1.2 package.",
        zh: "已开始下载。请把 zip 文件作为 SCORM 1.2 课件包上传到课程。",
    };
    pub(crate) const PACKAGE_FAILED = {
        en: "The package could not be built. Check your connection, reload the page and try again.",
        zh: "无法生成课件包。请检查网络连接，刷新页面后重试。",
    };
    pub(crate) const COPY = { en: "Copy", zh: "复制" };
    pub(crate) const COPIED = { en: "Copied", zh: "已复制" };
    pub(crate) const OPEN_FULL_PAGE = {
        en: "Open in Raftglass ↗",
        zh: "在 Raftglass 中打开 ↗",
    };
    pub(crate) const SELECTED_ENTRY = { en: "Selected entry", zh: "选中的条目" };
    pub(crate) const LOWER_TERM = { en: "Term −1", zh: "任期 −1" };
    pub(crate) const RAISE_TERM = { en: "Term +1", zh: "任期 +1" };
    pub(crate) const REMOVE_ENTRY = { en: "Remove entry", zh: "删除条目" };
    pub(crate) const REMOVE_NODE = { en: "Remove node", zh: "删除节点" };
    pub(crate) const CURRENT_TERM = { en: "Current term", zh: "当前任期" };
    pub(crate) const COMMIT_INDEX = { en: "Commit index", zh: "提交索引" };
    pub(crate) const UNSTATED = { en: "any", zh: "不限" };
    pub(crate) const STATED_TERM = { en: "term {value}", zh: "任期 {value}" };
    pub(crate) const STATED_COMMIT = { en: "commit {value}", zh: "提交 {value}" };
    pub(crate) const MORE_ENTRIES = {
        en: "{value} more not shown",
        zh: "另有 {value} 个未显示",
    };
    pub(crate) const CELL = {
        en: "Term of entry {index} on {node}[, {fate}]",
        zh: "{node} 的条目 {index} 的任期[，{fate}]",
    };
    pub(crate) const NEW_CELL = {
        en: "Add entry {index} to {node}",
        zh: "为 {node} 添加条目 {index}",
    };
    pub(crate) const CAN_WIN = { en: "Can win", zh: "可以当选" };
    pub(crate) const CANNOT_WIN = { en: "Cannot win", zh: "无法当选" };
    pub(crate) const DEPENDS = { en: "Might win", zh: "可能当选" };
    pub(crate) const UNKNOWN_LOG = { en: "Unknown log", zh: "日志未知" };
    pub(crate) const AT_MOST = {
        en: "at most {votes} of {total} {total|vote|votes}",
        zh: "最多得 {votes} 票，共 {total} 票",
    };
    pub(crate) const DENIED_LEADER = { en: "Cannot have voted", zh: "不可能投过票" };
    pub(crate) const TEXT_LABEL = {
        en: "Or type or paste the logs, one per line",
        zh: "也可以输入或粘贴日志，每行一份",
    };
    pub(crate) const NOTE = {
        en: "Line {line}: {cause}.",
        zh: "第 {line} 行：{cause}。",
    };
    pub(crate) const ERROR = {
        en: "Line {line}, column {column}: {cause}.",
        zh: "第 {line} 行第 {column} 列：{cause}。",
    };

    pub(crate) const YES = { en: "Yes.", zh: "能。" };
    pub(crate) const YES_IN_PART = {
        en: "Yes, for some values of the unknown logs.",
        zh: "能，只要未知的日志取合适的值。",
    };
    pub(crate) const NO = { en: "No.", zh: "不能。" };
    pub(crate) const INITIAL = {
        en: "Every cluster starts with empty logs.",
        zh: "集群启动时日志都是空的。",
    };
    pub(crate) const NOT_BEFORE = {
        en: "Yes, but not before term {term}.",
        zh: "能，但不早于任期 {term}。",
    };
    pub(crate) const LATER_LEADER = {
        en: "No run that ends in term {earlier} produces them. They need a later leader, although \
             no log has an entry of its term.",
        zh: "在任期 {earlier} 内结束的运行都无法产生这些日志。还需要一个更晚的领导者，尽管日志中没有它任期内的条目。",
    };
    pub(crate) const NO_OTHER_ANSWERS = {
        en: "Raft’s guarantees do not apply to these logs, so the other questions have no \
             answer.",
        zh: "Raft 的保证不适用于这些日志，因此其余问题没有答案。",
    };
    pub(crate) const PLAY_HOW = { en: "Play the history", zh: "播放产生过程" };
    pub(crate) const HISTORY = { en: "Read it term by term", zh: "按任期阅读" };
    pub(crate) const WHO_WINS = {
        en: "Who can win the next election?",
        zh: "谁能赢得下一次选举？",
    };
    pub(crate) const VOTES = { en: "Votes", zh: "投票" };
    pub(crate) const CANDIDATE_VOTER = { en: "candidate ╲ voter", zh: "候选人 ╲ 投票者" };
    pub(crate) const PLAY = { en: "Play", zh: "播放" };
    pub(crate) const ORDER = {
        en: "Least to most up to date (by last term, then length): ",
        zh: "日志从旧到新（先比最后的任期，再比长度）：",
    };
    pub(crate) const OWN_VOTE = {
        en: "{candidate} votes for itself.",
        zh: "{candidate} 投票给自己。",
    };
    pub(crate) const GRANTED_BY_TERM = {
        en: "{voter} grants its vote because {candidate}’s last term is higher.",
        zh: "{voter} 同意投票，因为 {candidate} 最后的任期更高。",
    };
    pub(crate) const GRANTED_BY_LENGTH = {
        en: "{voter} grants its vote because {candidate} has the same last term and a log that is \
             at least as long.",
        zh: "{voter} 同意投票，因为 {candidate} 最后的任期相同，且日志不比它的短。",
    };
    pub(crate) const DENIED_BY_TERM = {
        en: "{voter} denies its vote because {candidate}’s last term is lower.",
        zh: "{voter} 拒绝投票，因为 {candidate} 最后的任期更低。",
    };
    pub(crate) const DENIED_BY_LENGTH = {
        en: "{voter} denies its vote because {candidate} has the same last term but a shorter \
             log.",
        zh: "{voter} 拒绝投票，因为 {candidate} 最后的任期相同，但日志更短。",
    };
    pub(crate) const UNKNOWN_VOTE = {
        en: "Whether {voter} votes for {candidate} depends on an unknown log.",
        zh: "{voter} 是否投票给 {candidate} 取决于未知的日志。",
    };
    pub(crate) const ENTRY = {
        en: "Entry {index} of term {term}",
        zh: "任期 {term} 的条目 {index}",
    };
    pub(crate) const SAFE = { en: "It is safe.", zh: "它是安全的。" };
    pub(crate) const SAFE_REASON = {
        en: "Every leader that can ever be elected has it.",
        zh: "今后可能当选的领导者都有这个条目。",
    };
    pub(crate) const ON_MAJORITY = {
        en: "It is on a majority, but can still be lost.",
        zh: "它已复制到多数派，但仍可能丢失。",
    };
    pub(crate) const UNDECIDED = {
        en: "It can still be committed or lost.",
        zh: "它可能被提交，也可能丢失。",
    };
    pub(crate) const UNDECIDED_REASON = {
        en: "It can be overwritten after electing {rivals}, or committed after electing \
             {keepers}.",
        zh: "{rivals} 当选后可以覆盖它；{keepers} 当选后可以提交它。",
    };
    pub(crate) const THEN = { en: ", then ", zh: "、" };
    pub(crate) const LOST = { en: "It will be lost.", zh: "它必将丢失。" };
    pub(crate) const LOST_REASON = {
        en: "No leader that can ever be elected has it.",
        zh: "今后可能当选的领导者都没有这个条目。",
    };
    pub(crate) const UNKNOWN = { en: "Its fate is unknown.", zh: "它的结局未知。" };
    pub(crate) const UNKNOWN_REASON = {
        en: "The puzzle is beyond the solver’s limits.",
        zh: "题目超出了求解器的限制。",
    };
    pub(crate) const OPEN_REASON = {
        en: "It can depend on the unknown logs.",
        zh: "结局可能取决于未知的日志。",
    };
    pub(crate) const RIVAL_WINNERS = {
        en: "Whatever the unknown logs are, a node that has it can win, and so can a node that \
             lacks it.",
        zh: "无论未知的日志是什么，有这个条目的节点和没有它的节点中都有可以当选的。",
    };
    pub(crate) const PLAYS_EXAMPLE = {
        en: "Each run starts from the logs of the example above.",
        zh: "每次运行都从上面例子中的日志开始。",
    };
    pub(crate) const PLAY_LOST = { en: "Play it being lost", zh: "播放丢失过程" };
    pub(crate) const PLAY_COMMITTED = { en: "Play it being committed", zh: "播放提交过程" };
    pub(crate) const LEGEND = {
        en: "{fates}. Select an entry to see why.",
        zh: "{fates}。选中条目可查看原因。",
    };

    pub(crate) const EXERCISE_TITLE = {
        en: "Exercise {seed} · {level}",
        zh: "练习 {seed} · {level}",
    };
    pub(crate) const CHOOSE_YES = { en: "Yes", zh: "能" };
    pub(crate) const CHOOSE_NO = { en: "No", zh: "不能" };
    pub(crate) const SELECT_ALL = {
        en: "Select every node that can win.",
        zh: "请选出所有可以当选的节点。",
    };
    pub(crate) const WHICH_FATES = {
        en: "What can become of each entry?",
        zh: "每个日志条目的结局可能是什么？",
    };
    pub(crate) const FATES = {
        en: "An entry is safe if every possible future leader has it, lost if none has it, and \
             otherwise undecided.",
        zh: "今后可能当选的领导者都有的条目是安全的，都没有的条目必将丢失，其余条目未定。",
    };
    pub(crate) const SUBMIT = { en: "Check answers", zh: "检查答案" };
    pub(crate) const SUBMIT_HELP = {
        en: "Checking shows the solution with its proofs, and gives you a link to hand in.",
        zh: "检查后会显示答案和证明，并给出用于交作业的链接。",
    };
    pub(crate) const FINISH = { en: "Finish", zh: "完成作答" };
    pub(crate) const FINISH_HELP = {
        en: "Finishing makes your answers final, and gives you a link to hand in.",
        zh: "完成后答案不能再修改，并会给出用于交作业的链接。",
    };
    pub(crate) const ANSWERS_FINAL = { en: "Your answers are final.", zh: "你的答案已确定。" };
    pub(crate) const SOLUTION_HIDDEN = {
        en: "This assignment does not show its solution.",
        zh: "这份作业不显示正确答案。",
    };
    pub(crate) const YOUR_ANSWERS = { en: "Your answers", zh: "你的答案" };
    pub(crate) const SCORE = {
        en: "{correct} of {total} correct.",
        zh: "共 {total} 题，答对 {correct} 题。",
    };
    pub(crate) const MISTAKE = {
        en: "Your answer: {given}. Correct: {correct}.",
        zh: "你的答案：{given}。正确答案：{correct}。",
    };
    pub(crate) const HAND_IN = { en: "Link to hand in", zh: "交作业的链接" };
    pub(crate) const ANOTHER = { en: "Try another exercise", zh: "再做一题" };

    pub(crate) const BAD_TERM = {
        en: "A term is a whole number from 1 to 4294967295.",
        zh: "任期是 1 到 4294967295 之间的整数。",
    };
    pub(crate) const BAD_NUMBER = {
        en: "Enter a whole number, or leave the field empty.",
        zh: "请输入整数，或者留空。",
    };
    pub(crate) const TOO_MANY_NODES = {
        en: "The solver supports at most {nodes} nodes.",
        zh: "求解器最多支持 {nodes} 个节点。",
    };
    pub(crate) const LAST_NODE = {
        en: "A puzzle needs at least one node whose log is known.",
        zh: "题目至少需要一个日志已知的节点。",
    };
    pub(crate) const UNKNOWN_LOG_FIELD = {
        en: "Enter this node’s log before its current term or commit index.",
        zh: "请先输入这个节点的日志，再填写当前任期或提交索引。",
    };
    pub(crate) const RESTORED = {
        en: "Your earlier work was restored.",
        zh: "已恢复你之前的内容。",
    };
    pub(crate) const URL_NOT_SAVED = {
        en: "The browser did not update this page’s URL, so a reload can lose your latest \
             changes. Wait a few seconds, then make another change.",
        zh: "浏览器没有更新此页面的网址，刷新后可能丢失最近的修改。请等待几秒后再做一次修改。",
    };
    pub(crate) const ANSWERS_NOT_STORED = {
        en: "The browser’s storage is full or blocked, so your answers are only in this page’s \
             URL. Copy the URL before you leave.",
        zh: "浏览器存储已满或被禁用，你的答案只保存在此页面的网址中。离开前请复制网址。",
    };
    pub(crate) const EMBED_NOT_STORED = {
        en: "The browser’s storage is full or blocked, so a reload can lose your work. To keep \
             it, click “Open in Raftglass”.",
        zh: "浏览器存储已满或被禁用，刷新后可能丢失你的内容。如需保留，请点击“在 Raftglass 中打开”。",
    };
    pub(crate) const BAD_LINK = {
        en: "This link is not a puzzle, so the page shows an example. A puzzle link has #logs= or \
             #exercise=.",
        zh: "此链接不是日志题，因此页面显示的是示例。日志题的链接含有 #logs= 或 #exercise=。",
    };
    pub(crate) const BAD_EXERCISE = {
        en: "The exercise cannot be opened: {cause}. The page shows an example instead.",
        zh: "无法打开练习：{cause}。页面显示的是示例。",
    };
    pub(crate) const FOREIGN_STATE = {
        en: "The saved answers do not belong to this exercise, so it starts over.",
        zh: "保存的答案不属于这道练习，因此重新开始。",
    };
    pub(crate) const INCOMPLETE = {
        en: "Answer every question before you check.",
        zh: "请先回答所有问题，再检查答案。",
    };
    pub(crate) const FIX_TEXT = {
        en: "Correct the error in the text first.",
        zh: "请先改正文本中的错误。",
    };
    pub(crate) const CANNOT_RUN = {
        en: "The simulator cannot start from these logs. The first answer says what is wrong.",
        zh: "模拟器无法从这些日志启动。原因见第一个问题的答案。",
    };
    pub(crate) const NO_RUN = {
        en: "This run is too large for the simulator. Use at most {nodes} nodes, and lower terms \
             or shorter logs.",
        zh: "这次运行超出了模拟器的限制。请使用不超过 {nodes} 个节点，并降低任期或缩短日志。",
    };
    pub(crate) const TAB_BLOCKED = {
        en: "The browser blocked the new tab. Allow pop-ups for this page.",
        zh: "浏览器拦截了新标签页。请允许此页面打开弹出窗口。",
    };
    pub(crate) const COPY_FAILED = {
        en: "The browser did not allow copying. Copy the selected text yourself.",
        zh: "浏览器不允许复制。请手动复制选中的文本。",
    };
}
