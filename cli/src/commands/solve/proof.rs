//! Selects the run that `raftglass solve` prints as a script, or says why there is no such run.
use crate::error::CliError;
use bilingual::Args as Values;
use catalogues::puzzle::proof as templates;
use clap::Args;
use puzzle::report::{self, Language};
use puzzle::{
    EntryFate, EntryOutlook, Index, Picture, PictureSolution, Puzzle, Reachability, Term, proof,
};

#[derive(Debug, Args)]
#[group(multiple = false)]
pub(super) struct Selection {
    /// Print a run in which this node wins the next election. Give its label or its number.
    #[arg(long, value_name = "NODE")]
    elect: Option<String>,
    /// Print a run in which this entry is committed.
    #[arg(long, value_name = "INDEX[:TERM]")]
    commit: Option<String>,
    /// Print a run in which this entry is overwritten.
    #[arg(long, value_name = "INDEX[:TERM]")]
    overwrite: Option<String>,
    /// Print a script that only starts a cluster with the logs, for you to continue.
    #[arg(long)]
    start: bool,
}

impl Selection {
    /// Returns whether an option selects a run.
    pub(super) fn is_set(&self) -> bool {
        self.start || self.elect.is_some() || self.commit.is_some() || self.overwrite.is_some()
    }

    /// Returns the selected run, which by default is the run that produces the logs.
    pub(super) fn script(
        &self,
        picture: &Picture,
        solution: &PictureSolution,
        language: Language,
    ) -> Result<String, CliError> {
        let puzzle = &solution.example;
        if self.start
            && let Some(script) = proof::start(puzzle)
        {
            if let Reachability::Unreachable(reason) = &solution.reachability {
                let values = Values::new().text("reason", report::reason(puzzle, reason, language));
                let warning = templates::IMPOSSIBLE_START.format(language, &values);
                eprintln!("{}", cluster::observe::escape_control_chars(warning.into()));
            }
            return Ok(proof::with_assumption(script, picture));
        }
        let has_run = match solution.reachability {
            Reachability::Reachable(_) => true,
            Reachability::Unreachable(_) => false,
            Reachability::Unknown => self.is_set() && puzzle.is_within_limits(),
        };
        if !has_run {
            let answer = report::origin(picture, solution, language);
            let question = report::reachability_question(language);
            return Err(CliError::Failed(format!("{question}\n{answer}")));
        }
        let script = if let Some(name) = &self.elect {
            let node = find_node(puzzle, name, language)?;
            let election = &solution.elections[node];
            if election.wins == Some(false) {
                let values = Values::new()
                    .text("node", &puzzle.nodes[node].label)
                    .text("votes", election.most_votes())
                    .text("majority", puzzle.majority());
                return Err(CliError::Failed(templates::CANNOT_WIN.format(language, &values)));
            }
            proof::election(puzzle, node)
        } else if let Some(name) = &self.commit {
            let entry = find_entry(solution, "--commit", name, language)?;
            if entry.fate == EntryFate::Lost {
                return Err(CliError::Failed(
                    templates::LOST.format(language, &entry_values(entry)),
                ));
            }
            proof::committed(puzzle, entry.index, entry.term)
        } else if let Some(name) = &self.overwrite {
            let entry = find_entry(solution, "--overwrite", name, language)?;
            if entry.fate == EntryFate::Safe {
                return Err(CliError::Failed(
                    templates::SAFE.format(language, &entry_values(entry)),
                ));
            }
            proof::overwritten(puzzle, entry.index, entry.term)
        } else if let Reachability::Reachable(history) = &solution.reachability {
            proof::from_history(puzzle, history)
        } else {
            None
        };
        let script = script.ok_or_else(|| {
            let is_open = self.is_set() && !picture.is_complete();
            let template =
                if is_open { templates::NOT_IN_EXAMPLE } else { templates::BEYOND_LIMITS };
            let assumptions = report::assumptions(picture, solution, language);
            let assumptions = assumptions.join(language.sentence_separator());
            CliError::Failed(
                template.format(language, &Values::new().text("assumptions", assumptions)),
            )
        })?;
        Ok(proof::with_assumption(script, picture))
    }
}

/// Finds a node by its label, with or without parentheses, or else by its number.
fn find_node(puzzle: &Puzzle, name: &str, language: Language) -> Result<usize, CliError> {
    let labels = Vec::from_iter(puzzle.nodes.iter().map(|node| node.label.as_str()));
    let exact = labels.iter().position(|label| *label == name);
    let is_like = |label: &&str| label.trim_matches(['(', ')']).eq_ignore_ascii_case(name);
    let numbered = (0..labels.len()).find(|node| name.parse() == Ok(node + 1));
    let node = exact.or_else(|| labels.iter().position(is_like)).or(numbered);
    node.ok_or_else(|| {
        let values = Values::new().text("option", "--elect").text("text", name);
        let values = values.text("choices", labels.join(language.list_separator()));
        CliError::Usage(templates::UNEXPECTED.format(language, &values))
    })
}

/// Finds the entry `INDEX:TERM`. The term can be left out if the logs have one entry at the index.
fn find_entry<'a>(
    solution: &'a PictureSolution,
    option: &str,
    name: &str,
    language: Language,
) -> Result<&'a EntryOutlook, CliError> {
    let values = Values::new().text("option", option).text("text", name);
    let Some((index, term)) = parse_entry(name) else {
        return Err(CliError::Usage(templates::NOT_AN_ENTRY.format(language, &values)));
    };
    let at_index = Vec::from_iter(solution.entries.iter().filter(|entry| entry.index == index));
    let found = match (term, &at_index[..]) {
        (_, []) => {
            let values = values.text("index", index);
            return Err(CliError::Usage(templates::NO_ENTRY.format(language, &values)));
        }
        (None, [only]) => Some(only),
        _ => at_index.iter().find(|entry| Some(entry.term) == term),
    };
    found.copied().ok_or_else(|| {
        let names = Vec::from_iter(at_index.iter().map(|it| format!("{index}:{}", it.term)));
        let values = values.text("choices", names.join(language.list_separator()));
        CliError::Usage(templates::UNEXPECTED.format(language, &values))
    })
}

fn parse_entry(text: &str) -> Option<(Index, Option<Term>)> {
    Some(match text.split_once([':', '：']) {
        Some((index, term)) => (index.parse().ok()?, Some(term.parse().ok()?)),
        None => (text.parse().ok()?, None),
    })
}

fn entry_values(entry: &EntryOutlook) -> Values {
    let values = Values::new().text("index", entry.index);
    values.text("term", entry.term)
}
