//! The sentences about nodes that a picture does not show, in English and Chinese.
use super::labels;
use crate::{Picture, PictureSolution, Puzzle, Reachability, Reason, Term};
use bilingual::{Args, Language};
use catalogues::puzzle::partial as templates;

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
    let templates =
        [has_history.then_some(templates::ASSUMPTION), has_term.then_some(templates::LAST_TERM)];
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
    Some(templates::LARGER_CLUSTER.format(language, &args.count("total", total)))
}

/// Returns the sentences that name the nodes that can win the next election.
pub fn winners(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let certain =
        if picture.is_complete() { templates::WINNERS } else { templates::CERTAIN_WINNERS };
    let sentences =
        [(certain, Some(true)), (templates::POSSIBLE_WINNERS, None)].map(|(template, wins)| {
            let elections = solution.elections.iter().filter(|it| it.wins == wins);
            let nodes = labels(picture.puzzle(), elections.map(|it| it.candidate), language);
            (!nodes.is_empty())
                .then(|| template.format(language, &Args::new().text("nodes", nodes)))
        });
    Vec::from_iter(sentences.into_iter().flatten()).join(language.sentence_separator())
}
