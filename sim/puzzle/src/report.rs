//! The answers in English and Chinese.
use crate::{
    Election, EntryFate, History, Node, Puzzle, Reachability, Round, Solution, Term, Vote,
};
use etcd_text::Args;

mod input;
mod reason;
mod table;

pub use etcd_text::Language;
pub use input::{error, note};
pub use reason::reason;

etcd_text::templates! {
    const LOGS = { en: "Logs", zh: "日志" };
    const INDEX = { en: "index", zh: "索引" };
    const TERM = { en: "term", zh: "任期" };
    const REACHABILITY = { en: "Can Raft produce these logs?", zh: "Raft 能产生这些日志吗？" };
    const REACHABLE = { en: "Yes. For example:", zh: "能。例如：" };
    const INITIAL = { en: "Yes. Every cluster starts with empty logs.", zh: "能。集群启动时日志都是空的。" };
    const UNREACHABLE = { en: "No. {reason}", zh: "不能。{reason}" };
    const TOO_LARGE = {
        en: "Unknown. The solver searches at most {nodes} nodes with {entries} entries each.",
        zh: "未知。求解器最多搜索 {nodes} 个节点，每个节点最多 {entries} 个条目。",
    };
    const WORK_LIMIT = {
        en: "Unknown. The search reached its work limit.",
        zh: "未知。搜索达到了工作量上限。",
    };
    const ROUND = {
        en: "Term {term}: {leader} wins with votes from {voters}[, then appends {count} {count|entry|entries}].",
        zh: "任期 {term}：{leader} 获得 {voters} 的选票而当选[，并追加 {count} 个条目]。",
    };
    const REPLICATES = { en: "It replicates its log {targets}.", zh: "它将日志复制{targets}。" };
    const TARGET = { en: "to {nodes} up to index {index}", zh: "给 {nodes}（到索引 {index} 为止）" };
    const ELECTIONS = { en: "Who can win the next election?", zh: "谁能赢得下一次选举？" };
    const WINNERS = {
        en: "{nodes}. A candidate needs {majority} of {total} {total|vote|votes}.",
        zh: "{nodes}。候选人需要 {total} 票中的 {majority} 票。",
    };
    const CANDIDATE = { en: "candidate", zh: "候选人" };
    const VOTES = { en: "votes", zh: "票数" };
    const RESULT = { en: "result", zh: "结果" };
    const WINS = { en: "wins", zh: "当选" };
    const LOSES = { en: "loses", zh: "落选" };
    const OWN_VOTE = { en: "self", zh: "自己" };
    const GRANTED = { en: "yes", zh: "同意" };
    const DENIED_BY_TERM = { en: "no (term)", zh: "拒绝（任期）" };
    const DENIED_BY_LENGTH = { en: "no (length)", zh: "拒绝（长度）" };
    const DENIALS = {
        en: "A node denies its vote if its last term is higher (term), or is the same and its log \
             is longer (length).",
        zh: "如果节点最后一个条目的任期更高（任期），或任期相同而日志更长（长度），它就拒绝投票。",
    };
    const ENTRIES = { en: "What can become of each entry?", zh: "每个日志条目的结局可能是什么？" };
    const FATE = { en: "fate", zh: "结局" };
    const COMMITTED_AFTER = { en: "committed after electing", zh: "依次当选后可提交" };
    const OVERWRITTEN_AFTER = { en: "overwritten after electing", zh: "依次当选后可覆盖" };
    const THEN = { en: ", then ", zh: "、" };
    const SAFE = { en: "safe", zh: "安全" };
    const UNDECIDED = { en: "undecided", zh: "未定" };
    const LOST = { en: "lost", zh: "必将丢失" };
    const UNKNOWN = { en: "unknown", zh: "未知" };
    const FATES = {
        en: "An entry is safe if every possible future leader has it, lost if none has it, and \
             otherwise undecided.",
        zh: "今后可能当选的领导者都有的条目是安全的，都没有的条目必将丢失，其余条目未定。",
    };
    const UNKNOWN_FATES = {
        en: "An unknown fate is beyond the solver's limits.",
        zh: "“未知”表示超出了求解器的限制。",
    };
    const LAST_ITEM = { en: "{first} and {last}", zh: "{first} 和 {last}" };
}

/// Returns the whole report as plain text: the logs as they were read, and the three answers.
pub fn text(puzzle: &Puzzle, solution: &Solution, language: Language) -> String {
    let mut sections = vec![
        (LOGS, logs(puzzle, language)),
        (
            REACHABILITY,
            reachability(puzzle, &solution.reachability, language),
        ),
    ];
    if !solution.elections.is_empty() {
        sections.push((ELECTIONS, elections(puzzle, &solution.elections, language)));
    }
    if !solution.entries.is_empty() {
        sections.push((ENTRIES, entries(puzzle, solution, language)));
    }
    let sections = sections.iter().map(|(heading, body)| {
        let lines = body.lines().map(|line| format!("  {line}\n"));
        format!("{}\n{}", heading.get(language), String::from_iter(lines))
    });
    Vec::from_iter(sections).join("\n")
}

/// Returns the question that [`reachability`] answers.
pub fn reachability_question(language: Language) -> &'static str {
    REACHABILITY.get(language)
}

/// Returns whether Raft can produce the logs, followed by one line per term or by the reason.
pub fn reachability(puzzle: &Puzzle, answer: &Reachability, language: Language) -> String {
    let args = Args::new();
    match answer {
        Reachability::Reachable(history) if history.rounds.is_empty() => {
            INITIAL.format(language, &args)
        }
        Reachability::Reachable(history) => {
            let mut lines = vec![REACHABLE.format(language, &args)];
            lines.extend(history.rounds.iter().map(|it| round(puzzle, it, language)));
            lines.join("\n")
        }
        Reachability::Unreachable(cause) => UNREACHABLE.format(
            language,
            &args.text("reason", reason(puzzle, cause, language)),
        ),
        Reachability::Unknown if puzzle.is_within_limits() => WORK_LIMIT.format(language, &args),
        Reachability::Unknown => {
            let args = args.text("nodes", crate::MAX_NODES);
            TOO_LARGE.format(language, &args.text("entries", crate::MAX_ENTRIES))
        }
    }
}

/// Describes one term of a history: its election, its new entries and their replication.
pub fn round(puzzle: &Puzzle, round: &Round, language: Language) -> String {
    let mut args = Args::new()
        .text("term", round.term)
        .text("leader", &puzzle.nodes[round.leader].label)
        .text(
            "voters",
            labels(puzzle, round.voters.iter().copied(), language),
        );
    if round.appended > 0 {
        args = args.count("count", round.appended as u64);
    }
    let mut targets = Vec::new();
    for (node, &index) in round.received.iter().enumerate() {
        if index > 0 && !round.received[..node].contains(&index) {
            let nodes = (node..round.received.len()).filter(|&it| round.received[it] == index);
            let args = Args::new().text("nodes", labels(puzzle, nodes, language));
            targets.push(TARGET.format(language, &args.text("index", index)));
        }
    }
    let mut text = ROUND.format(language, &args);
    if !targets.is_empty() {
        let args = Args::new().text("targets", targets.join(language.list_separator()));
        text += language.sentence_separator();
        text += &REPLICATES.format(language, &args);
    }
    text
}

fn logs(puzzle: &Puzzle, language: Language) -> String {
    let longest = puzzle.nodes.iter().map(|node| node.log.len()).max();
    let longest = longest.unwrap_or(0).max(1);
    let mut header = vec![(*INDEX.get(language)).to_owned()];
    header.extend((1..=longest).map(|index| index.to_string()));
    let row = |node: &Node| {
        let mut row = vec![format!("{}:", node.label)];
        row.extend(node.log.iter().map(Term::to_string));
        row.extend(node.log.is_empty().then(|| "-".to_owned()));
        row.resize(longest + 1, String::new());
        row.extend(node.term.map(|term| format!("term={term}")));
        row.extend(node.commit.map(|commit| format!("commit={commit}")));
        row
    };
    table::format(header, puzzle.nodes.iter().map(row))
}

fn elections(puzzle: &Puzzle, elections: &[Election], language: Language) -> String {
    let word = |template: etcd_text::Localized| (*template.get(language)).to_owned();
    let winners = elections.iter().filter(|election| election.wins);
    let args = Args::new()
        .text(
            "nodes",
            labels(puzzle, winners.map(|it| it.candidate), language),
        )
        .text("majority", puzzle.majority())
        .count("total", puzzle.nodes.len() as u64);
    let mut header = vec![word(CANDIDATE)];
    header.extend(puzzle.nodes.iter().map(|node| node.label.clone()));
    header.extend([VOTES, RESULT].map(word));
    let row = |election: &Election| {
        let mut row = vec![puzzle.nodes[election.candidate].label.clone()];
        row.extend(election.votes.iter().map(|vote| match vote {
            Vote::Own => word(OWN_VOTE),
            Vote::GrantedByTerm | Vote::GrantedByLength => word(GRANTED),
            Vote::DeniedByTerm => word(DENIED_BY_TERM),
            Vote::DeniedByLength => word(DENIED_BY_LENGTH),
        }));
        row.push(election.voters().len().to_string());
        row.push(word(if election.wins { WINS } else { LOSES }));
        row
    };
    let mut text = WINNERS.format(language, &args) + "\n";
    text += &table::format(header, elections.iter().map(row));
    if elections
        .iter()
        .flat_map(|it| &it.votes)
        .any(|vote| !vote.is_granted())
    {
        text += DENIALS.get(language);
    }
    text
}

fn entries(puzzle: &Puzzle, solution: &Solution, language: Language) -> String {
    let leaders = |history: &Option<History>| {
        let rounds = history.iter().flat_map(|history| &history.rounds);
        let leaders = rounds.map(|round| puzzle.nodes[round.leader].label.as_str());
        let text = Vec::from_iter(leaders).join(THEN.get(language));
        if text.is_empty() {
            "-".to_owned()
        } else {
            text
        }
    };
    let header = [INDEX, TERM, FATE, COMMITTED_AFTER, OVERWRITTEN_AFTER];
    let header = header.map(|template| (*template.get(language)).to_owned());
    let rows = solution.entries.iter().map(|entry| {
        vec![
            entry.index.to_string(),
            entry.term.to_string(),
            fate(entry.fate, language).to_owned(),
            leaders(&entry.committed),
            leaders(&entry.overwritten),
        ]
    });
    let mut text = table::format(header.into(), rows) + FATES.get(language);
    if solution
        .entries
        .iter()
        .any(|entry| entry.fate == EntryFate::Unknown)
    {
        text.extend(["\n", UNKNOWN_FATES.get(language)]);
    }
    text
}

/// Returns the name of a fate.
pub fn fate(fate: EntryFate, language: Language) -> &'static str {
    let name = match fate {
        EntryFate::Safe => SAFE,
        EntryFate::Undecided => UNDECIDED,
        EntryFate::Lost => LOST,
        EntryFate::Unknown => UNKNOWN,
    };
    name.get(language)
}

/// Returns the labels of nodes as a list, such as "n1, n2 and n3".
pub fn labels(puzzle: &Puzzle, nodes: impl Iterator<Item = usize>, language: Language) -> String {
    let labels = Vec::from_iter(nodes.map(|node| puzzle.nodes[node].label.as_str()));
    match labels.split_last() {
        Some((last, first)) if !first.is_empty() => {
            let args = Args::new().text("first", first.join(language.list_separator()));
            LAST_ITEM.format(language, &args.text("last", last))
        }
        _ => labels.concat(),
    }
}
