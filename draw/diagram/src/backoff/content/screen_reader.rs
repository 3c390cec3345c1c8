//! The Backoff diagram as text, for screen readers.
use super::{Probes, ProbesContext, Row, StrategyKeys};
use crate::content::labels;
use crate::demand::index_set::Span;
use crate::logs::content::screen_reader::{DiagramTextVm, TableVm};
use i18n::{args, keys};
use std::rc::Rc;
use what_if::strategies::Terms;

/// The most rejections that are listed for a strategy.
const MAX_LISTED: usize = 12;

impl ProbesContext<'_> {
    /// Returns a table of the strategies, and one of the two logs with a row for each of `spans`.
    pub(crate) fn text(&self, spans: &[Span]) -> DiagramTextVm {
        let text = |key| self.locale.get(key).into_owned();
        let table =
            |caption, columns| TableVm { caption: text(caption), columns, rows: Vec::new() };
        let columns = [keys::PROBES_STRATEGY, keys::PROBES_REJECTIONS, keys::PROBES_PROBES];
        let mut strategies = table(keys::PROBES_LABEL, columns.map(text).into());
        let mut entries = table(keys::PROBES_TERMS, vec![text(keys::PICTURE_LOGS_INDEX)]);
        let summary = match &self.shown {
            Ok(probes) => {
                let backoff = probes.backoff;
                strategies.rows.extend(probes.rows().map(|row| probes.table_row(&row)));
                entries.columns.extend([backoff.leader, backoff.follower].map(labels::node));
                entries.rows.extend(spans.iter().map(|&span| {
                    let terms = |log| probes.terms(log, span);
                    vec![
                        labels::range(span),
                        terms(&backoff.leader_log),
                        terms(&backoff.follower_log),
                    ]
                }));
                probes.fill(keys::PROBES_KEY_NEXT, &[])
            }
            Err(none) => none.reason.clone(),
        };
        DiagramTextVm {
            nodes: Rc::new(strategies),
            entries: Rc::new(entries),
            evidence: Vec::new(),
            messages_title: summary,
            messages: Vec::new(),
        }
    }
}

impl Probes<'_> {
    fn table_row(&self, row: &Row) -> Vec<String> {
        let StrategyKeys { name, source, .. } = self.keys_of(row.course.strategy);
        let names = [name, source].into_iter().chain(row.is_actual.then_some(keys::PROBES_ACTUAL));
        let names = Vec::from_iter(names.map(|key| self.fill(key, &[])));
        let listed = &row.rejections[row.rejections.len().saturating_sub(MAX_LISTED)..];
        let mut sentences = Vec::from_iter(listed.iter().map(|it| {
            let args = args![index = it.index, hint = self.hint(it.hint), next = it.next];
            self.fill(keys::PROBES_SPOKEN_REJECTED, args)
        }));
        if row.has_ended {
            let is_accepted = !row.course.needs_snapshot;
            let key =
                if is_accepted { keys::PROBES_SPOKEN_ACCEPTED } else { keys::PROBES_SNAPSHOT };
            sentences.push(self.fill(key, args![index = row.course.last_index()]));
        }
        vec![
            names.join(&self.locale.get(keys::WORD_LIST)),
            row.rejections.len().to_string(),
            sentences.join(" "),
        ]
    }

    /// Returns the term of the entries in a span, or the range of their terms.
    fn terms(&self, log: &Terms, (first, last): Span) -> String {
        let ends = log.at(first.max(log.compacted + 1)).zip(log.at(last.min(log.last)));
        match ends {
            _ if first > log.last || last == 0 => "–".to_owned(),
            Some(terms) => labels::range(terms),
            None => self.fill(keys::PICTURE_LOGS_SNAPSHOT_SHORT, &[]),
        }
    }
}
