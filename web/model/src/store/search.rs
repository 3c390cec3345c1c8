//! The search for a function, a channel or a field, and for the calls in the run.

mod names;
mod scan;
#[cfg(test)]
mod tests;

pub use names::{Alias, Kind, Name, Relation};
pub use scan::{Hit, Tally};

use super::Store;
use super::inspection::Inspector;
use super::options::Options;
use super::run::RunState;
use scan::Scan;

/// The maximum length of a query.
const MAX_QUERY_CHARS: usize = 200;

/// The results for a query. Its first word selects the names, and the others filter the hits.
pub struct Search {
    pub names: Vec<Name>,
    /// Whether no name matches, so that `names` are only suggestions.
    pub are_suggestions: bool,
    /// The index of the name whose hits are shown.
    pub expanded: usize,
    /// The selected row of that name, or `None` for its default row.
    pub row: Option<usize>,
    scan: Scan,
}

impl Search {
    fn new(run: &RunState, query: &str) -> Self {
        let mut words = query.split_whitespace();
        let word = words.next().unwrap_or_default();
        let matching = names::matching(word);
        let are_suggestions = matching.is_empty();
        let names = if are_suggestions {
            names::suggestions(word)
        } else {
            matching
        };
        let filters = words.map(scan::filter).collect();
        Search {
            scan: Scan::new(run, &names, filters),
            names,
            are_suggestions,
            expanded: 0,
            row: None,
        }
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

    pub fn has_filter(&self) -> bool {
        self.scan.has_filter()
    }
}

impl RunState {
    /// Replays some more steps for the search. Returns `false` if none were left.
    pub(super) fn continue_search(&mut self) -> bool {
        let search = self.calls.search.as_mut().filter(|it| !it.is_finished());
        search
            .map(|search| search.scan.advance(&self.timeline))
            .is_some()
    }
}

impl Inspector<'_> {
    pub(super) fn search(&mut self, query: Option<String>) {
        self.open_source();
        if let Some(query) = query {
            self.selection.source.query = query.chars().take(MAX_QUERY_CHARS).collect();
        }
        let run = &mut *self.player.run;
        run.calls.search = Some(Search::new(run, &self.selection.source.query));
    }
}

/// Parses the query of a link from the etcd map.
pub(crate) fn example_options(query: &str) -> Options {
    let (query, fragment) = query.split_at(query.find('#').unwrap_or(query.len()));
    let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    let pairs = pairs.chain((!fragment.is_empty()).then_some(("link", fragment)));
    Options::parse(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())))
}

impl Store {
    /// Replaces the run with an example from the etcd map. This can be undone.
    pub(super) fn open_example(&mut self, query: &str) {
        let options = example_options(query);
        match &options.link {
            Some(link) => self.open_link(link),
            None => {
                let RunState {
                    setup, timeline, ..
                } = RunState::open(&options);
                self.replace_run(setup, timeline);
            }
        }
        self.run.has_user_moved = true;
        if let Some(start) = &options.start {
            self.seek_to_start(start);
        }
        self.open_inspection(options.inspection);
    }
}
