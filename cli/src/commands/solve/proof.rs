//! Selects the run that `raftglass solve` prints as a script, or says why there is no such run.
use crate::error::CliError;
use clap::Args;
use puzzle::report::{self, Language};
use puzzle::{EntryFate, EntryOutlook, Index, Puzzle, Reachability, Solution, Term, proof};

#[derive(Debug, Args)]
#[group(multiple = false)]
pub(super) struct Selection {
    /// Print a run in which this node wins the next election. Give its label or its number.
    #[arg(long, value_name = "NODE")]
    elect: Option<String>,
    /// Print a run in which this entry is committed.
    #[arg(long, value_name = "INDEX[:TERM]", value_parser = parse_entry)]
    commit: Option<EntryName>,
    /// Print a run in which this entry is overwritten.
    #[arg(long, value_name = "INDEX[:TERM]", value_parser = parse_entry)]
    overwrite: Option<EntryName>,
    /// Print a script that only starts a cluster with the logs, for you to continue.
    #[arg(long)]
    start: bool,
}

/// An entry. The term can be left out if the logs have only one entry at the index.
#[derive(Clone, Copy, Debug)]
struct EntryName {
    index: Index,
    term: Option<Term>,
}

fn parse_entry(text: &str) -> Result<EntryName, &'static str> {
    let invalid = |_| "expected an index, or an index and a term such as `3:2`";
    let (index, term) = text
        .split_once(':')
        .map_or((text, None), |(a, b)| (a, Some(b)));
    Ok(EntryName {
        index: index.parse().map_err(invalid)?,
        term: term.map(str::parse).transpose().map_err(invalid)?,
    })
}

impl Selection {
    /// Returns whether an option selects a run.
    pub(super) fn is_set(&self) -> bool {
        self.start || self.elect.is_some() || self.commit.or(self.overwrite).is_some()
    }

    /// Returns the selected run, which by default is the run that produces the logs.
    pub(super) fn script(
        &self,
        puzzle: &Puzzle,
        solution: &Solution,
        language: Language,
    ) -> Result<String, CliError> {
        let has_run = match solution.reachability {
            Reachability::Reachable(_) => true,
            Reachability::Unreachable(_) => false,
            Reachability::Unknown => self.is_set() && puzzle.is_within_limits(),
        };
        if !has_run {
            let answer = report::reachability(puzzle, &solution.reachability, language);
            let question = report::reachability_question(language);
            return Err(CliError::Failed(format!("{question}\n{answer}")));
        }
        let script = if let Some(name) = &self.elect {
            let node = find_node(puzzle, name)?;
            let election = &solution.elections[node];
            if !election.wins {
                return Err(CliError::Failed(format!(
                    "{} cannot win the next election: it gets {} of the {} votes that it needs",
                    puzzle.nodes[node].label,
                    election.voters().len(),
                    puzzle.majority(),
                )));
            }
            proof::election(puzzle, node)
        } else if let Some(name) = self.commit {
            let entry = find_entry(solution, name)?;
            reject_fate(entry, EntryFate::Lost, "is lost, so no run commits it")?;
            proof::committed(puzzle, entry.index, entry.term)
        } else if let Some(name) = self.overwrite {
            let entry = find_entry(solution, name)?;
            reject_fate(entry, EntryFate::Safe, "is safe, so no run overwrites it")?;
            proof::overwritten(puzzle, entry.index, entry.term)
        } else if self.start {
            proof::start(puzzle)
        } else {
            proof::origin(puzzle)
        };
        script.ok_or_else(|| {
            CliError::Failed("no such run was found within the limits (docs/puzzles.md)".to_owned())
        })
    }
}

/// Finds a node by its label, with or without parentheses, or else by its number.
fn find_node(puzzle: &Puzzle, name: &str) -> Result<usize, CliError> {
    let labels = Vec::from_iter(puzzle.nodes.iter().map(|node| node.label.as_str()));
    let exact = labels.iter().position(|label| *label == name);
    let is_like = |label: &&str| label.trim_matches(['(', ')']).eq_ignore_ascii_case(name);
    let numbered = (0..labels.len()).find(|node| name.parse() == Ok(node + 1));
    let node = exact
        .or_else(|| labels.iter().position(is_like))
        .or(numbered);
    node.ok_or_else(|| {
        let labels = labels.join(", ");
        CliError::Usage(format!("--elect: expected one of {labels}, found `{name}`"))
    })
}

fn find_entry(solution: &Solution, name: EntryName) -> Result<&EntryOutlook, CliError> {
    let EntryName { index, term } = name;
    let at_index = Vec::from_iter(solution.entries.iter().filter(|entry| entry.index == index));
    let found = match (term, &at_index[..]) {
        (_, []) => {
            return Err(CliError::Usage(format!(
                "no log has an entry at index {index}"
            )));
        }
        (None, [only]) => Some(only),
        _ => at_index.iter().find(|entry| Some(entry.term) == term),
    };
    found.copied().ok_or_else(|| {
        let names = at_index
            .iter()
            .map(|entry| format!("{index}:{}", entry.term));
        let names = Vec::from_iter(names).join(" or ");
        CliError::Usage(format!(
            "expected one of the entries at index {index}: {names}"
        ))
    })
}

/// Fails with `consequence` if the entry has this fate.
fn reject_fate(entry: &EntryOutlook, fate: EntryFate, consequence: &str) -> Result<(), CliError> {
    if entry.fate != fate {
        return Ok(());
    }
    let (index, term) = (entry.index, entry.term);
    Err(CliError::Failed(format!(
        "entry {index} of term {term} {consequence}"
    )))
}
