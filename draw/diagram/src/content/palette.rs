//! The colours of the terms in one picture, in which no two terms share a hue.
use super::entries::term_runs;
use super::style::{HUE_COUNT, Hue, hue};
use crate::context::Context;
use crate::context::entry_source::EntrySource;
use cluster::view::NodeView;
use raft_core::Term;
use timeline::lab::Lab;

/// The order in which hues are tried if a term's usual hue is taken. It starts with the hues that
/// differ most from those of the first terms.
const SPARE_HUES: [Hue; 8] = [3, 4, 5, 2, 8, 6, 1, 7];
/// Only this many of the latest terms in each log are considered.
const MAX_TERMS_PER_LOG: usize = 16;

/// The hue chosen for each term, oldest first. Empty while every term has its usual hue.
#[derive(Default)]
pub struct Palette(Vec<(Term, Hue)>);

impl Palette {
    pub fn new(context: &Context) -> Self {
        let run = &context.run;
        let removals = run.nodes.iter().filter_map(|node| run.struck(node.id));
        let removed = removals.flat_map(|it| &it.removal.entries).map(|entry| entry.term);
        Palette::of_logs(&run.nodes, run.entries, removed)
    }

    /// Returns the colours of the diagram of `lab`, for other pictures of the same run.
    pub fn of_lab(lab: &Lab) -> Self {
        Palette::of_logs(&lab.node_summaries(), lab, [])
    }

    pub(crate) fn of_logs(
        nodes: &[NodeView],
        entries: &dyn EntrySource,
        removed: impl IntoIterator<Item = Term>,
    ) -> Self {
        let current = Vec::from_iter(nodes.iter().map(|node| node.term));
        if current.iter().all(|term| *term <= HUE_COUNT) {
            return Palette::default();
        }
        let mut runs = Vec::new();
        for node in nodes {
            let own = term_runs(entries, node.id, (node.log.first, node.log.last));
            for (_, term) in own.take(MAX_TERMS_PER_LOG) {
                // Two logs that share an entry also share those before it.
                if runs.contains(&term) {
                    break;
                }
                runs.push(term);
            }
        }
        Palette::of_terms(runs.into_iter().chain(removed).chain(current).collect())
    }

    pub(crate) fn of_terms(mut terms: Vec<Term>) -> Self {
        terms.sort_unstable();
        terms.dedup();
        let mut hues: Vec<(Term, Hue)> = Vec::new();
        for term in terms.into_iter().filter(|term| *term > 0) {
            if hues.len() == SPARE_HUES.len() {
                hues.remove(0);
            }
            let is_free = |hue: &Hue| hues.iter().all(|(_, taken)| taken != hue);
            let free = [hue(term)].into_iter().chain(SPARE_HUES).find(is_free);
            hues.extend(free.map(|hue| (term, hue)));
        }
        Palette(hues)
    }

    /// Returns the hue of a term. Of more than eight terms, all but the latest eight get hue 0.
    pub fn hue(&self, term: Term) -> Hue {
        if self.0.is_empty() { hue(term) } else { self.chosen_hue(term).unwrap_or(0) }
    }

    /// Returns the hue of a term if the palette has chosen one.
    pub fn chosen_hue(&self, term: Term) -> Option<Hue> {
        self.0.iter().find(|(own, _)| *own == term).map(|(_, hue)| *hue)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hues(terms: &[Term]) -> Vec<Hue> {
        let palette = Palette::of_terms(terms.to_vec());
        terms.iter().map(|term| palette.hue(*term)).collect()
    }

    #[test]
    fn a_term_whose_hue_is_taken_gets_a_free_one() {
        assert_eq!(hues(&[1, 3, 9, 10]), [1, 3, 4, 2]);
    }

    #[test]
    fn the_ninth_term_takes_the_hue_of_the_oldest_and_changes_no_other() {
        assert_eq!(hues(&[1, 2, 3, 4, 5, 6, 7, 8, 12]), [0, 2, 3, 4, 5, 6, 7, 8, 1]);
    }
}
