//! The answers in English and Chinese.
use crate::{
    EntryFate, History, Node, Picture, PictureSolution, Puzzle, Reachability, Round, Solution,
    Tally, Term, Vote,
};
use bilingual::{Args, Localized};
use catalogues::puzzle::report as templates;

mod input;
mod partial;
mod reason;
mod table;

pub use bilingual::Language;
pub use input::{error, fault, note, remark};
pub use partial::{assumptions, larger_cluster, winners};
pub use reason::reason;

/// Returns the whole report as plain text: the logs as they were read, and the three answers.
pub fn text(puzzle: &Puzzle, solution: &Solution, language: Language) -> String {
    let solution = PictureSolution::complete(puzzle, solution.clone());
    picture_text(&puzzle.clone().into(), &solution, language)
}

/// Works like [`text`] for a picture that can have unknown logs.
pub fn picture_text(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let mut sections = vec![
        (templates::LOGS, logs(picture, language)),
        (templates::REACHABILITY, origin(picture, solution, language)),
    ];
    if !solution.elections.is_empty() {
        sections.push((templates::ELECTIONS, elections(picture, solution, language)));
    }
    if !solution.entries.is_empty() {
        sections.push((templates::ENTRIES, entries(picture, solution, language)));
    }
    let sections = sections.iter().map(|(heading, body)| {
        let lines = body.lines().map(|line| format!("  {line}\n"));
        format!("{}\n{}", heading.get(language), String::from_iter(lines))
    });
    Vec::from_iter(sections).join("\n")
}

/// Returns the question that [`reachability`] answers.
pub fn reachability_question(language: Language) -> &'static str {
    templates::REACHABILITY.get(language)
}

/// Works like [`reachability`], and adds what the answer assumes about the rest of the cluster.
pub fn origin(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let (puzzle, answer) = (picture.puzzle(), &solution.reachability);
    let yes =
        if picture.is_complete() { templates::REACHABLE } else { templates::REACHABLE_IN_PART };
    let mut lines = vec![verdict(puzzle, answer, yes, language)];
    lines.extend(assumptions(picture, solution, language));
    lines.extend(larger_cluster(puzzle, answer, language));
    lines.join("\n")
}

/// Returns whether Raft can produce the logs, followed by one line per term or by the reason.
pub fn reachability(puzzle: &Puzzle, answer: &Reachability, language: Language) -> String {
    verdict(puzzle, answer, templates::REACHABLE, language)
}

fn verdict(puzzle: &Puzzle, answer: &Reachability, yes: Localized, language: Language) -> String {
    let args = Args::new();
    match answer {
        Reachability::Reachable(history) if history.rounds.is_empty() => {
            templates::INITIAL.format(language, &args)
        }
        Reachability::Reachable(history) => {
            let mut lines = vec![yes.format(language, &args)];
            lines.extend(history.rounds.iter().map(|it| round(puzzle, it, language)));
            lines.join("\n")
        }
        Reachability::Unreachable(cause) => templates::UNREACHABLE
            .format(language, &args.text("reason", reason(puzzle, cause, language))),
        Reachability::Unknown if puzzle.is_within_limits() => {
            templates::WORK_LIMIT.format(language, &args)
        }
        Reachability::Unknown => {
            let args = args.text("nodes", crate::MAX_NODES);
            templates::TOO_LARGE.format(language, &args.text("entries", crate::MAX_ENTRIES))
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
            targets.push(templates::TARGET.format(language, &args.text("index", index)));
        }
    }
    let mut text = templates::ROUND.format(language, &args);
    if !targets.is_empty() {
        let args = Args::new().text("targets", targets.join(language.list_separator()));
        text += language.sentence_separator();
        text += &templates::REPLICATES.format(language, &args);
    }
    text
}

fn logs(picture: &Picture, language: Language) -> String {
    let puzzle = picture.puzzle();
    let longest = puzzle.nodes.iter().map(|node| node.log.len()).max();
    let longest = longest.unwrap_or(0).max(1);
    let mut header = vec![(*templates::INDEX.get(language)).to_owned()];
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
    let mut header = vec![word(templates::CANDIDATE)];
    header.extend(puzzle.nodes.iter().map(|node| node.label.clone()));
    header.extend([templates::VOTES, templates::RESULT].map(word));
    let row = |election: &Tally| {
        let mut row = vec![puzzle.nodes[election.candidate].label.clone()];
        row.extend(election.votes.iter().map(|vote| match vote {
            Some(Vote::Own) => word(templates::OWN_VOTE),
            Some(Vote::GrantedByTerm | Vote::GrantedByLength) => word(templates::GRANTED),
            Some(Vote::DeniedByTerm) => word(templates::DENIED_BY_TERM),
            Some(Vote::DeniedByLength) => word(templates::DENIED_BY_LENGTH),
            None => "?".to_owned(),
        }));
        row.push(match (election.voters().len(), election.most_votes()) {
            (least, most) if least < most => format!("{least}-{most}"),
            (votes, _) => votes.to_string(),
        });
        row.push(word(match election.wins {
            Some(true) => templates::WINS,
            Some(false) => templates::LOSES,
            None => templates::DEPENDS,
        }));
        row
    };
    let mut text = winners(picture, solution, language) + language.sentence_separator();
    text += &(templates::MAJORITY.format(language, &args) + "\n");
    text += &table::format(header, elections.iter().map(row));
    let mut votes = elections.iter().flat_map(|it| it.votes.iter().flatten());
    if votes.any(|vote| !vote.is_granted()) {
        text += templates::DENIALS.get(language);
    }
    text
}

fn entries(picture: &Picture, solution: &PictureSolution, language: Language) -> String {
    let puzzle = picture.puzzle();
    let leaders = |history: &Option<History>| {
        let rounds = history.iter().flat_map(|history| &history.rounds);
        let leaders = rounds.map(|round| puzzle.nodes[round.leader].label.as_str());
        let text = Vec::from_iter(leaders).join(templates::THEN.get(language));
        if text.is_empty() { "-".to_owned() } else { text }
    };
    let header = [
        templates::INDEX,
        templates::TERM,
        templates::FATE,
        templates::COMMITTED_AFTER,
        templates::OVERWRITTEN_AFTER,
    ];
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
    let mut text = table::format(header.into(), rows) + templates::FATES.get(language);
    let mut fates = solution.entries.iter().map(|entry| entry.fate);
    if !picture.is_complete() {
        text.extend(["\n", templates::OPEN_FATES.get(language)]);
        if matches!(solution.reachability, Reachability::Reachable(_)) {
            text.extend(["\n", templates::EXAMPLE_COLUMNS.get(language)]);
        }
    } else if fates.any(|fate| fate == EntryFate::Unknown) {
        text.extend(["\n", templates::UNKNOWN_FATES.get(language)]);
    }
    text
}

/// Returns the name of a fate.
pub fn fate(fate: EntryFate, language: Language) -> &'static str {
    let name = match fate {
        EntryFate::Safe => templates::SAFE,
        EntryFate::Undecided => templates::UNDECIDED,
        EntryFate::Lost => templates::LOST,
        EntryFate::Unknown => templates::UNKNOWN,
    };
    name.get(language)
}

/// Returns the labels of nodes as a list, such as "n1, n2 and n3".
pub fn labels(puzzle: &Puzzle, nodes: impl Iterator<Item = usize>, language: Language) -> String {
    let labels = Vec::from_iter(nodes.map(|node| puzzle.nodes[node].label.as_str()));
    match labels.split_last() {
        Some((last, first)) if !first.is_empty() => {
            let args = Args::new().text("first", first.join(language.list_separator()));
            templates::LAST_ITEM.format(language, &args.text("last", last))
        }
        _ => labels.concat(),
    }
}
