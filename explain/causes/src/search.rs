//! The search for a function, a channel or a field, and for the calls in the run.

mod names;
mod scan;
#[cfg(test)]
mod tests;

pub use names::{Alias, Kind, Name, Relation};
pub use scan::{Hit, Tally};

use i18n::Locale;
use scan::Scan;
use timeline::Timeline;

/// The results for a query. Its first word selects the names, and the others filter the hits.
pub struct Search {
    pub names: Vec<Name>,
    /// Whether no name matches, so that `names` are only suggestions.
    pub are_suggestions: bool,
    /// The index of the name whose hits are shown.
    pub expanded: usize,
    /// The selected row of that name, or `None` for its default row.
    pub row: Option<usize>,
    /// Whether the user has asked to open the selected row, which may not be known yet.
    pub is_submitted: bool,
    scan: Scan,
}

/// Returns the name of the function, if `query` is a signature or a line that calls a method.
pub fn function_name(query: &str) -> Option<String> {
    declared_name(query).or_else(|| called_name(query))
}

/// The receiver of a call is a variable, whose name need not be that of its type.
fn called_name(query: &str) -> Option<String> {
    let (callee, _) = query.split_once('(').filter(|(_, rest)| !rest.trim().is_empty())?;
    let (_, name) = callee.rsplit_once('.')?;
    let is_name = !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || it == '_');
    is_name.then(|| name.to_owned())
}

/// The name of a Go method starts with the type of its receiver, as in `raftLog.maybeCommit`.
fn declared_name(query: &str) -> Option<String> {
    let is_keyword = |word: &&str| matches!(*word, "func" | "fn");
    let (_, rest) = query.split_once(query.split([' ', '(']).find(is_keyword)?)?;
    let (receiver, rest) = match rest.trim_start().strip_prefix('(') {
        Some(method) => method.split_once(')')?,
        None => ("", rest),
    };
    let name = rest.split(['(', '[', '<']).next()?.split_whitespace().next()?;
    Some(match receiver.split([' ', '*']).next_back() {
        Some("") | None => name.to_owned(),
        Some(owner) => format!("{owner}.{name}"),
    })
}

impl Search {
    /// Starts a search around the timeline's position. `starts_clock` says whether stepping past
    /// the end turns the virtual clock on.
    pub fn new(timeline: &Timeline, query: &str, locale: Locale, starts_clock: bool) -> Self {
        let declared = function_name(query);
        let mut words = declared.as_deref().unwrap_or(query).split_whitespace();
        let word = words.next().unwrap_or_default();
        let mut matching = names::matching_or_message_field(word);
        if matching.is_empty() {
            matching = names::using(word);
        }
        if matching.is_empty() {
            matching =
                names::of_term(word, locale).map_or_else(Vec::new, |it| names::matching(&it));
        }
        if matching.is_empty() {
            matching = names::described_by(word, locale);
        }
        let are_suggestions = matching.is_empty();
        let mut names = if are_suggestions { names::suggestions(word) } else { matching };
        let filters = Vec::from_iter(words.map(scan::filter));
        for name in &mut names {
            let mut examples = filters.iter().filter_map(|it| names::example_for(name.etcd, it));
            name.example = examples.next().unwrap_or(name.example);
        }
        Search {
            scan: Scan::new(timeline, &names, filters, starts_clock),
            names,
            are_suggestions,
            expanded: 0,
            row: None,
            is_submitted: false,
        }
    }

    /// Replays some more steps of the timeline that the search started on.
    pub fn advance(&mut self, timeline: &Timeline) {
        self.scan.advance(timeline);
    }

    /// Returns what has been found so far for each name.
    pub fn tallies(&self) -> &[Tally] {
        &self.scan.tallies
    }

    /// Returns whether all recorded steps have been replayed.
    pub fn is_counted(&self) -> bool {
        self.scan.is_counted()
    }

    pub fn is_finished(&self) -> bool {
        self.scan.is_finished()
    }

    /// Returns whether replaying more steps cannot give the expanded name a better hit.
    pub fn is_best_hit_known(&self) -> bool {
        let best = self.tallies().get(self.expanded).and_then(|tally| tally.nearest.first());
        self.is_finished() || best.is_some_and(|hit| self.scan.is_unbeatable(hit))
    }

    pub fn has_filter(&self) -> bool {
        self.scan.has_filter()
    }
}
