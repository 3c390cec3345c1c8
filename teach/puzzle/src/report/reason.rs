//! Explains why Raft cannot produce a set of logs, in English and Chinese.
use crate::{Denial, Puzzle, Reason, Term};
use bilingual::{Args, Language};

bilingual::templates! {
    const ZERO_TERM = {
        en: "Entry {index} of {node} has term 0, but the first leader has term 1 or higher.",
        zh: "{node} 的条目 {index} 任期为 0，但第一个领导者的任期至少为 1。",
    };
    const TERMS_DECREASE = {
        en: "Terms never decrease within a log, but entry {index} of {node} has term {term} and \
             follows an entry of term {previous}.",
        zh: "同一份日志中的任期不会减小，但 {node} 的条目 {index} 任期为 {term}，\
             而前一个条目的任期为 {previous}。",
    };
    const TERM_BEHIND_LOG = {
        en: "{node} is in term {term} but has an entry of term {last}. A node updates its term \
             before it accepts an entry.",
        zh: "{node} 处于任期 {term}，却有任期 {last} 的条目。节点在接受条目之前会先更新任期。",
    };
    const COMMIT_BEYOND_LOG = {
        en: "{node} has commit index {index}, but its log has {count} {count|entry|entries}. A \
             commit index never passes the end of the log.",
        zh: "{node} 的提交索引为 {index}，但它的日志只有 {count} 个条目。提交索引不会超过日志末尾。",
    };
    const LOG_MATCHING = {
        en: "{a} and {b} both have term {term} at index {index}, but differ at index {earlier}. \
             This violates Log Matching: logs that share an entry are identical up to that entry.",
        zh: "{a} 和 {b} 在索引 {index} 处的任期都是 {term}，但在索引 {earlier} 处不同。\
             这违反了日志匹配特性（Log Matching）：含有同一条目的日志在该条目之前完全相同。",
    };
    const TWO_LEADERS = {
        en: "The entries of term {term} start at index {first} on {a} and at index {second} on \
             {b}. That needs two leaders in term {term}, but a term has at most one.",
        zh: "任期 {term} 的条目在 {a} 上从索引 {first} 开始，在 {b} 上从索引 {second} 开始。\
             这需要任期 {term} 有两个领导者，但一个任期最多只有一个。",
    };
    const NO_MAJORITY = {
        en: "The leader of term {term} had {log} as a candidate and needed {majority} of {total} \
             votes, but {nodes} cannot have voted for it.",
        zh: "任期 {term} 的领导者竞选时持有{log}，需要 {total} 票中的 {majority} 票，\
             但 {nodes} 不可能投票给它。",
    };
    const LOG_AHEAD = {
        en: "{node} already had {log}, which is more up to date.",
        zh: "{node} 当时已有{log}，比候选人的更新。",
    };
    const TERM_BEHIND = {
        en: "{node} is still in term {term}.",
        zh: "{node} 仍处于任期 {term}。",
    };
    const NO_ORDER = {
        en: "No sequence of elections leads to these logs. In every order, a leader lacks a \
             majority, or a node cannot receive its entries.",
        zh: "没有任何选举顺序能产生这些日志。无论按什么顺序，总有领导者得不到多数票，\
             或者有节点无法收到它的条目。",
    };
    const NOT_COMMITTED = {
        en: "The logs can arise, but {node} cannot have commit index {index}. It would have to \
             learn that index from a leader that had an entry of its own term, at index {index} or \
             later, on a majority. No run that fits the puzzle has such a leader.",
        zh: "这些日志本身可以产生，但 {node} 的提交索引不可能是 {index}。它必须从这样的领导者得知该索引：\
             该领导者把自己任期内、索引不小于 {index} 的条目复制到了多数派。符合题目的运行中都没有这样的领导者。",
    };
    const LOG = { en: "the log `{terms}`", zh: "日志 `{terms}`" };
    const EMPTY_LOG = { en: "an empty log", zh: "空日志" };
}

/// Returns the explanation of a reason that the solver gave for this puzzle. A missing majority is
/// followed by one line per node that cannot have voted.
pub fn reason(puzzle: &Puzzle, reason: &Reason, language: Language) -> String {
    let label = |node: usize| &puzzle.nodes[node].label;
    let log = |node: usize| &puzzle.nodes[node].log;
    let about = |node| Args::new().text("node", label(node));
    let about_both = |[a, b]: [usize; 2]| Args::new().text("a", label(a)).text("b", label(b));
    let (template, args) = match *reason {
        Reason::ZeroTerm { node, index } => (ZERO_TERM, about(node).text("index", index)),
        Reason::TermsDecrease { node, index } => {
            let args = about(node).text("index", index).text("term", log(node)[index - 1]);
            (TERMS_DECREASE, args.text("previous", log(node)[index - 2]))
        }
        Reason::TermBehindLog { node } => {
            let args = about(node).text("term", puzzle.nodes[node].term.unwrap_or(0));
            (TERM_BEHIND_LOG, args.text("last", log(node).last().unwrap_or(&0)))
        }
        Reason::CommitBeyondLog { node } => {
            let args = about(node).text("index", puzzle.nodes[node].commit.unwrap_or(0));
            (COMMIT_BEYOND_LOG, args.count("count", log(node).len() as u64))
        }
        Reason::LogMatching { nodes, index, differs_at } => {
            let args = about_both(nodes).text("index", index).text("earlier", differs_at);
            (LOG_MATCHING, args.text("term", log(nodes[0])[index - 1]))
        }
        Reason::TwoLeaders { term, nodes, starts } => {
            let args = about_both(nodes).text("term", term);
            (TWO_LEADERS, args.text("first", starts[0]).text("second", starts[1]))
        }
        Reason::NoMajority { term, ref candidate_log, ref denials } => {
            return no_majority(puzzle, term, candidate_log, denials, language);
        }
        Reason::NoOrder => (NO_ORDER, Args::new()),
        Reason::NotCommitted { node, index } => (NOT_COMMITTED, about(node).text("index", index)),
    };
    template.format(language, &args)
}

fn no_majority(
    puzzle: &Puzzle,
    term: Term,
    candidate_log: &[Term],
    denials: &[Denial],
    language: Language,
) -> String {
    let nodes = denials.iter().map(|denial| match denial {
        Denial::LogAhead { node, .. } | Denial::TermBehind { node } => *node,
    });
    let args = Args::new()
        .text("term", term)
        .text("log", describe_log(candidate_log, language))
        .text("majority", puzzle.majority())
        .text("total", puzzle.nodes.len())
        .text("nodes", super::labels(puzzle, nodes.clone(), language));
    let mut lines = vec![NO_MAJORITY.format(language, &args)];
    for (denial, node) in denials.iter().zip(nodes) {
        let node = &puzzle.nodes[node];
        let args = Args::new().text("node", &node.label);
        lines.push(match denial {
            Denial::LogAhead { log, .. } => {
                LOG_AHEAD.format(language, &args.text("log", describe_log(log, language)))
            }
            Denial::TermBehind { .. } => {
                let term = node.term.unwrap_or_else(|| puzzle.highest_term());
                TERM_BEHIND.format(language, &args.text("term", term))
            }
        });
    }
    lines.join("\n")
}

fn describe_log(log: &[Term], language: Language) -> String {
    let terms = Vec::from_iter(log.iter().map(Term::to_string)).join(" ");
    let template = if log.is_empty() { EMPTY_LOG } else { LOG };
    template.format(language, &Args::new().text("terms", terms))
}
