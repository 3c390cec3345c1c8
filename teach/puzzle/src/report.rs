//! The answers in English and Chinese.
use crate::{
    EntryFate, History, Node, Picture, PictureSolution, Puzzle, Reachability, Round, Solution,
    Tally, Term, Vote,
};
use bilingual::{Args, Localized};

mod input;
mod partial;
mod reason;
mod table;

pub use bilingual::Language;
pub use input::{error, fault, note, remark};
pub use partial::{assumptions, larger_cluster, winners};
pub use reason::reason;

bilingual::templates! {
    const LOGS = { en: "Logs", zh: "日志" };
    const INDEX = { en: "index", zh: "索引" };
    const TERM = { en: "term", zh: "任期" };
    const REACHABILITY = { en: "Can Raft produce these logs?", zh: "Raft 能产生这些日志吗？" };
    const REACHABLE = { en: "Yes. For example:", zh: "能。例如：" };
    const REACHABLE_IN_PART = {
        en: "Yes, for some values of the unknown logs. For example:",
        zh: "能，只要未知的日志取合适的值。例如：",
    };
    const INITIAL = { en: "Yes. Every cluster starts with empty logs.", zh: "能。集群启动时日志都是空的。" };
    const UNREACHABLE = { en: "No. {reason}", zh: "不能。{reason}" };
    const TOO_LARGE = {
        en: "Unknown. The solver searches at most {nodes} nodes with {entries} entries each.",
        zh: "未知。求解器最多搜索 {nodes} 个节点，每个节点最多 {entries} 个条目。",
    };
    const WORK_LIMIT = {
        en: "Unknown. The search reached its work limit or was inconclusive.",
        zh: "未知。搜索达到了工作量上限，或未能得出结论。",
    };
    const ROUND = {
        en: "Term {term}: {leader} wins with votes from {voters}[, then appends {count} {count|entry|entries}].",
        zh: "任期 {term}：{leader} 获得 {voters} 的选票而当选[，并追加 {count} 个条目]。",
    };
    const REPLICATES = { en: "It replicates its log {targets}.", zh: "它将日志复制{targets}。" };
    const TARGET = { en: "to {nodes} up to index {index}", zh: "给 {nodes}（到索引 {index} 为止）" };
    const ELECTIONS = { en: "Who can win the next election?", zh: "谁能赢得下一次选举？" };
    const MAJORITY = {
        en: "A candidate needs {majority} of {total} {total|vote|votes}.",
        zh: "候选人需要 {total} 票中的 {majority} 票。",
    };
    const CANDIDATE = { en: "candidate", zh: "候选人" };
    const VOTES = { en: "votes", zh: "票数" };
    const RESULT = { en: "result", zh: "结果" };
    const WINS = { en: "wins", zh: "当选" };
    const LOSES = { en: "loses", zh: "落选" };
    const DEPENDS = { en: "depends", zh: "不确定" };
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
    const OPEN_FATES = {
        en: "An unknown fate can depend on the unknown logs. Any other fate holds for all of their \
             possible values.",
        zh: "“未知”表示结局可能取决于未知的日志。其他结局对未知日志的所有可能取值都成立。",
    };
    const EXAMPLE_COLUMNS = {
        en: "The last two columns assume the logs of the example above.",
        zh: "最后两列假设日志与上面的例子相同。",
    };
    const LAST_ITEM = { en: "{first} and {last}", zh: "{first} 和 {last}" };
}

/// Returns the whole report as plain text: the logs as they were read, and the three answers.
pub fn text(puzzle: &Puzzle, solution: &Solution, language: Language) -> String {
    let solution = PictureSolution::complete(puzzle, solution.clone());
    picture_text(&puzzle.clone().into(), &solution, language)
}

/// Works like [`text`] for a picture that can have unknown logs.
pub fn picture_text(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let mut sections =
        vec![(LOGS, logs(picture, language)), (REACHABILITY, origin(picture, solution, language))];
    if !solution.elections.is_empty() {
        sections.push((ELECTIONS, elections(picture, solution, language)));
    }
    if !solution.entries.is_empty() {
        sections.push((ENTRIES, entries(picture, solution, language)));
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

/// Works like [`reachability`], and adds what the answer assumes about the rest of the cluster.
pub fn origin(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let (puzzle, answer) = (picture.puzzle(), &solution.reachability);
    let yes = if picture.is_complete() { REACHABLE } else { REACHABLE_IN_PART };
    let mut lines = vec![verdict(puzzle, answer, yes, language)];
    lines.extend(assumptions(picture, solution, language));
    lines.extend(larger_cluster(puzzle, answer, language));
    lines.join("\n")
}

/// Returns whether Raft can produce the logs, followed by one line per term or by the reason.
pub fn reachability(puzzle: &Puzzle, answer: &Reachability, language: Language) -> String {
    verdict(puzzle, answer, REACHABLE, language)
}

fn verdict(puzzle: &Puzzle, answer: &Reachability, yes: Localized, language: Language) -> String {
    let args = Args::new();
    match answer {
        Reachability::Reachable(history) if history.rounds.is_empty() => {
            INITIAL.format(language, &args)
        }
        Reachability::Reachable(history) => {
            let mut lines = vec![yes.format(language, &args)];
            lines.extend(history.rounds.iter().map(|it| round(puzzle, it, language)));
            lines.join("\n")
        }
        Reachability::Unreachable(cause) => {
            UNREACHABLE.format(language, &args.text("reason", reason(puzzle, cause, language)))
        }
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
        .text("voters", labels(puzzle, round.voters.iter().copied(), language));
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

fn logs(picture: &Picture, language: Language) -> String {
    let puzzle = picture.puzzle();
    let longest = puzzle.nodes.iter().map(|node| node.log.len()).max();
    let longest = longest.unwrap_or(0).max(1);
    let mut header = vec![(*INDEX.get(language)).to_owned()];
    header.extend((1..=longest).map(|index| index.to_string()));
    let row = |(position, node): (usize, &Node)| {
        let mut row = vec![format!("{}:", node.label)];
        row.extend(node.log.iter().map(Term::to_string));
        let no_entries = if picture.is_unknown(position) { "?" } else { "-" };
        row.extend(node.log.is_empty().then(|| no_entries.to_owned()));
        row.resize(longest + 1, String::new());
        row.extend(node.term.map(|term| format!("term={term}")));
        row.extend(node.commit.map(|commit| format!("commit={commit}")));
        row
    };
    table::format(header, puzzle.nodes.iter().enumerate().map(row))
}

fn elections(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let (puzzle, elections) = (picture.puzzle(), &solution.elections);
    let word = |template: Localized| (*template.get(language)).to_owned();
    let args =
        Args::new().text("majority", puzzle.majority()).count("total", puzzle.nodes.len() as u64);
    let mut header = vec![word(CANDIDATE)];
    header.extend(puzzle.nodes.iter().map(|node| node.label.clone()));
    header.extend([VOTES, RESULT].map(word));
    let row = |election: &Tally| {
        let mut row = vec![puzzle.nodes[election.candidate].label.clone()];
        row.extend(election.votes.iter().map(|vote| match vote {
            Some(Vote::Own) => word(OWN_VOTE),
            Some(Vote::GrantedByTerm | Vote::GrantedByLength) => word(GRANTED),
            Some(Vote::DeniedByTerm) => word(DENIED_BY_TERM),
            Some(Vote::DeniedByLength) => word(DENIED_BY_LENGTH),
            None => "?".to_owned(),
        }));
        row.push(match (election.voters().len(), election.most_votes()) {
            (least, most) if least < most => format!("{least}-{most}"),
            (votes, _) => votes.to_string(),
        });
        row.push(word(match election.wins {
            Some(true) => WINS,
            Some(false) => LOSES,
            None => DEPENDS,
        }));
        row
    };
    let mut text = winners(picture, solution, language) + language.sentence_separator();
    text += &(MAJORITY.format(language, &args) + "\n");
    text += &table::format(header, elections.iter().map(row));
    let mut votes = elections.iter().flat_map(|it| it.votes.iter().flatten());
    if votes.any(|vote| !vote.is_granted()) {
        text += DENIALS.get(language);
    }
    text
}

fn entries(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let puzzle = picture.puzzle();
    let leaders = |history: &Option<History>| {
        let rounds = history.iter().flat_map(|history| &history.rounds);
        let leaders = rounds.map(|round| puzzle.nodes[round.leader].label.as_str());
        let text = Vec::from_iter(leaders).join(THEN.get(language));
        if text.is_empty() { "-".to_owned() } else { text }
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
    let mut fates = solution.entries.iter().map(|entry| entry.fate);
    if !picture.is_complete() {
        text.extend(["\n", OPEN_FATES.get(language)]);
        if matches!(solution.reachability, Reachability::Reachable(_)) {
            text.extend(["\n", EXAMPLE_COLUMNS.get(language)]);
        }
    } else if fates.any(|fate| fate == EntryFate::Unknown) {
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
