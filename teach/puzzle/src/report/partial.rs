//! The sentences about nodes that a picture does not show, in English and Chinese.
use super::labels;
use crate::{Picture, PictureSolution, Puzzle, Reachability, Reason, Term};
use bilingual::{Args, Language};

bilingual::templates! {
    const ASSUMPTION = {
        en: "In this example, the unknown logs are {logs}.",
        zh: "在这个例子中，未知的日志是 {logs}。",
    };
    const LAST_TERM = {
        en: "The puzzle states a current term, so all answers assume that no node is beyond term \
             {term}.",
        zh: "题目给出了当前任期，因此所有答案都假设没有节点的任期超过 {term}。",
    };
    const LARGER_CLUSTER = {
        en: "This answer is for a cluster of {total} {total|node|nodes}, and more nodes might \
             change it. If the cluster is larger, state its size on a line such as \
             `nodes={larger}`, or write `?` for each unknown log.",
        zh: "这个答案针对 {total} 个节点的集群，节点更多时答案可能不同。\
             如果集群更大，请另起一行写出它的大小（例如 `nodes={larger}`），或把每份未知的日志写成 `?`。",
    };
    const WINNERS = { en: "{nodes}.", zh: "{nodes}。" };
    const CERTAIN_WINNERS = {
        en: "{nodes}, whatever the unknown logs are.",
        zh: "无论未知的日志是什么，{nodes} 都能当选。",
    };
    const POSSIBLE_WINNERS = {
        en: "For {nodes}, the result depends on the unknown logs.",
        zh: "{nodes} 能否当选取决于未知的日志。",
    };
}

/// Returns one sentence per assumption that the answer about reachability makes about the nodes
/// with unknown logs.
pub fn assumptions(
    picture: &Picture,
    solution: &PictureSolution,
    language: Language,
) -> Vec<String> {
    if picture.is_complete() {
        return Vec::new();
    }
    let row = |&position: &usize| {
        let node = &solution.example.nodes[position];
        let mut terms = Vec::from_iter(node.log.iter().map(Term::to_string));
        terms.extend(node.log.is_empty().then(|| "-".to_owned()));
        format!("`{}: {}`", node.label, terms.join(" "))
    };
    let logs = Vec::from_iter(picture.unknown().iter().map(row));
    let puzzle = picture.puzzle();
    let args = Args::new()
        .text("logs", logs.join(language.list_separator()))
        .text("term", puzzle.highest_term());
    let has_history = matches!(solution.reachability, Reachability::Reachable(_));
    let has_term = puzzle.nodes.iter().any(|node| node.term.is_some());
    let templates = [has_history.then_some(ASSUMPTION), has_term.then_some(LAST_TERM)];
    let templates = templates.into_iter().flatten();
    templates.map(|it| it.format(language, &args)).collect()
}

/// If the logs are unreachable for lack of a majority, returns how to state a larger cluster.
pub fn larger_cluster(
    puzzle: &Puzzle,
    answer: &Reachability,
    language: Language,
) -> Option<String> {
    let Reachability::Unreachable(
        Reason::NoMajority { .. } | Reason::NoOrder | Reason::NotCommitted { .. },
    ) = answer
    else {
        return None;
    };
    let total = puzzle.nodes.len() as u64;
    // The next odd size.
    let args = Args::new().text("larger", (total + 1) | 1);
    Some(LARGER_CLUSTER.format(language, &args.count("total", total)))
}

/// Returns the sentences that name the nodes that can win the next election.
pub fn winners(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let certain = if picture.is_complete() { WINNERS } else { CERTAIN_WINNERS };
    let sentences = [(certain, Some(true)), (POSSIBLE_WINNERS, None)].map(|(template, wins)| {
        let elections = solution.elections.iter().filter(|it| it.wins == wins);
        let nodes = labels(picture.puzzle(), elections.map(|it| it.candidate), language);
        (!nodes.is_empty()).then(|| template.format(language, &Args::new().text("nodes", nodes)))
    });
    Vec::from_iter(sentences.into_iter().flatten()).join(language.sentence_separator())
}
