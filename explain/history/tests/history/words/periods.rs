//! Reads the row of a bad period. Its harm must be that of its writes, and each sentence of its
//! cause must hold for each of them. The reason for a step down must be that of the narration.

use super::Reader;
use super::causes;
use super::pattern::{self, Said};
use super::record::Write;
use history::Row;

const SLOW_MS: u64 = 500;

impl<'a> Reader<'a> {
    /// Returns the writes that the chart has in a period, and that are known to be slow or to have
    /// failed at the current step. Each comes with its name and the step that has shown that.
    fn writes_of_period(&self, period: usize) -> Vec<(&'a String, &'a Write, usize)> {
        let (record, here) = (self.record, self.run.position());
        let mut requests = Vec::from_iter(record.writes.iter().filter(|it| it.1.request.is_some()));
        requests.sort_by_key(|(_, write)| write.attempts[0].0);
        let with_step = |(name, write): (&'a String, &'a Write)| {
            let start = write.attempts[0].0;
            let is_harmed = |at: &usize| {
                write.end == Some((*at, false)) || record.ms(*at) > record.ms(start) + SLOW_MS
            };
            Some((name, write, (start..=here).find(is_harmed)?))
        };
        let dots = self.history.measurements.writes.iter().zip(requests);
        dots.filter(|(dot, _)| dot.period == Some(period))
            .filter_map(|it| with_step(it.1))
            .collect()
    }

    pub(super) fn read_period(&mut self, period: usize, row: &Row) {
        let writes = self.writes_of_period(period);
        let harm = self.harm(writes.iter().map(|it| it.1));
        if pattern::singular(&row.text) != harm {
            self.fault(format!("false: {:?}, instead of {harm:?}", row.text));
        }
        let cause = row.reason.as_deref().unwrap_or_default();
        let whole = (row.target, writes.iter().map(|it| it.2).max().unwrap());
        if let Some(told) = Said::new(self.record, 0, whole.1, &[]).contradiction_of_period(cause) {
            self.fault(format!("{cause:?} is not the narration of {told}"));
        }
        for sentence in pattern::sentences(cause) {
            if pattern::has_rule(causes::REMARKS, sentence, self.record) {
                self.judge(&[causes::REMARKS], sentence, whole, &[]);
            } else if !pattern::has_rule(super::rows::REASONS, sentence, self.record) {
                for (name, write, harmed_at) in &writes {
                    let steps = (write.attempts[0].0, *harmed_at);
                    self.judge(&[causes::RULES], sentence, steps, std::slice::from_ref(name));
                }
            }
        }
    }

    /// Words what has become of some writes, in the singular.
    fn harm(&self, writes: impl Iterator<Item = &'a Write>) -> String {
        let (mut failed, mut open, mut times) = (0, 0, Vec::new());
        for write in writes {
            match write.end.filter(|(at, _)| *at <= self.run.position()) {
                Some((at, true)) => {
                    times.push(self.record.ms(at) - self.record.ms(write.attempts[0].0))
                }
                Some(_) => failed += 1,
                None => open += 1,
            }
        }
        let tenths = (1..).find(|it| times.iter().all(|ms| *ms <= it * 100)).unwrap();
        let longest = format!("{}.{} s", tenths / 10, tenths % 10);
        match (failed, times.len(), open) {
            (0, 0, _) => format!("{open} write has waited for more than 500 ms"),
            (0, 1, _) => format!("A write takes {longest}"),
            (0, _, _) => format!("Writes take up to {longest}"),
            (_, 0, 0) => format!("{failed} write fails"),
            (_, 0, _) => format!("{failed} write fails, and {open} is overdue"),
            (_, 1, _) => format!("{failed} write fails, and another takes {longest}"),
            _ => format!("{failed} write fails, and others take up to {longest}"),
        }
    }
}

/// Returns whether a sentence about a cause has held within the last `ms` before a step.
pub(crate) fn has_held(record: &super::Record, sentence: &str, at: usize, ms: u64) -> bool {
    let context = Said::new(record, at, at, &[]).looking_back(ms);
    let found =
        pattern::find(&[causes::RULES, causes::REMARKS], sentence.trim_end_matches('.'), &context);
    found.is_some_and(|(_, check, said)| check(&said))
}
