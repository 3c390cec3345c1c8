//! Explains why Raft cannot produce a set of logs, in English and Chinese.
use crate::{Denial, Puzzle, Reason, Term};
use bilingual::{Args, Language};
use catalogues::puzzle::reason as templates;

/// Returns the explanation of a reason that the solver gave for this puzzle. A missing majority is
/// followed by one line per node that cannot have voted.
pub fn reason(puzzle: &Puzzle, reason: &Reason, language: Language) -> String {
    let label = |node: usize| &puzzle.nodes[node].label;
    let log = |node: usize| &puzzle.nodes[node].log;
    let about = |node| Args::new().text("node", label(node));
    let about_both = |[a, b]: [usize; 2]| Args::new().text("a", label(a)).text("b", label(b));
    let (template, args) = match *reason {
        Reason::ZeroTerm { node, index } => {
            (templates::ZERO_TERM, about(node).text("index", index))
        }
        Reason::TermsDecrease { node, index } => {
            let args = about(node).text("index", index).text("term", log(node)[index - 1]);
            (templates::TERMS_DECREASE, args.text("previous", log(node)[index - 2]))
        }
        Reason::TermBehindLog { node } => {
            let args = about(node).text("term", puzzle.nodes[node].term.unwrap_or(0));
            (templates::TERM_BEHIND_LOG, args.text("last", log(node).last().unwrap_or(&0)))
        }
        Reason::CommitBeyondLog { node } => {
            let args = about(node).text("index", puzzle.nodes[node].commit.unwrap_or(0));
            (templates::COMMIT_BEYOND_LOG, args.count("count", log(node).len() as u64))
        }
        Reason::LogMatching { nodes, index, differs_at } => {
            let args = about_both(nodes).text("index", index).text("earlier", differs_at);
            (templates::LOG_MATCHING, args.text("term", log(nodes[0])[index - 1]))
        }
        Reason::TwoLeaders { term, nodes, starts } => {
            let args = about_both(nodes).text("term", term);
            (templates::TWO_LEADERS, args.text("first", starts[0]).text("second", starts[1]))
        }
        Reason::NoMajority { term, ref candidate_log, ref denials } => {
            return no_majority(puzzle, term, candidate_log, denials, language);
        }
        Reason::NoOrder => (templates::NO_ORDER, Args::new()),
        Reason::NotCommitted { node, index } => {
            (templates::NOT_COMMITTED, about(node).text("index", index))
        }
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
    let mut lines = vec![templates::NO_MAJORITY.format(language, &args)];
    for (denial, node) in denials.iter().zip(nodes) {
        let node = &puzzle.nodes[node];
        let args = Args::new().text("node", &node.label);
        lines.push(match denial {
            Denial::LogAhead { log, .. } => templates::LOG_AHEAD
                .format(language, &args.text("log", describe_log(log, language))),
            Denial::TermBehind { .. } => {
                let term = node.term.unwrap_or_else(|| puzzle.highest_term());
                templates::TERM_BEHIND.format(language, &args.text("term", term))
            }
        });
    }
    lines.join("\n")
}

fn describe_log(log: &[Term], language: Language) -> String {
    let terms = Vec::from_iter(log.iter().map(Term::to_string)).join(" ");
    let template = if log.is_empty() { templates::EMPTY_LOG } else { templates::LOG };
    template.format(language, &Args::new().text("terms", terms))
}
