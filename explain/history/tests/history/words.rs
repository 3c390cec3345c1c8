//! Reads every row, reason and result, and the lettered lines of every backoff, as English text.
//! Checks each node, count and step that they name against the nodes' own logs and events.
//!
//! The rows are also read in the swarm's runs, which have every setting and fault. Each reason is
//! also compared with the narration.
//!
//! It uses neither `status` nor the history's own record, and fails on a text without a rule. Every
//! write in its runs has its own text, which the history does not rely on.

mod backoffs;
mod causes;
mod copies;
mod duties;
mod facts;
mod pattern;
mod periods;
mod quotes;
mod reasons;
mod record;
mod results;
mod rows;
mod runs;
mod settings;
mod swarm_runs;

pub(crate) use periods::has_held;
pub(crate) use record::Record;

use crate::history;
use ::history::{History, Row};
use cluster::event::{Event, LogEvent};
use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use pattern::{Rules, Said};
use std::collections::{BTreeMap, BTreeSet};
use test_support::sweep;
use timeline::Timeline;

/// The number of steps between two at which all texts are read. A new row is read at once,
/// and the list of requests less often.
const READING_GAP: usize = 50;
const MAX_RESULT_WORDS: usize = 40;
const MAX_RESULT_SENTENCES: usize = 3;
/// Words of the rules that the random runs of a full sweep must need.
#[rustfmt::skip]
const SITUATIONS: [&str; 14] = [
    "It reached only", "receives nothing from", "responses do not arrive", "has new settings", "retries",
    "skips the copy", "a second time", "stale", "ignores {w}", "The new configuration",
    "installs the snapshot", "the disk that {n} lost", "is replaced", "The transfer to",
];
#[rustfmt::skip]
const SWARM_SITUATIONS: [&str; 8] = [
    "has every committed entry", "Stall the disk", "is not a member", "installs the snapshot",
    "No node can reach a quorum", "The quorum needs", "the client sends to", "is set to crash",
];

/// The swarm's runs in which a cause has outlived its fault, a snapshot was sent twice, the steady
/// writes have started under a deposed leader, and a node was elected late, in an earlier term.
const ONCE_FALSE: [u64; 4] = [419, 263, 459, 425];

/// The runs with lasting faults in which a step down was blamed on an isolated node, a conflict on
/// a lost append, and a removed node was taken for a possible leader.
const ONCE_CONTRADICTED: [u64; 3] = [55, 77, 457];

/// Reads the texts of one run.
struct Reader<'a> {
    record: &'a Record,
    history: &'a History,
    run: Timeline,
    /// The step at which each row has appeared.
    row_starts: BTreeMap<usize, usize>,
    used_rules: BTreeSet<&'static str>,
    faults: BTreeMap<String, usize>,
}

impl Reader<'_> {
    fn fault(&mut self, text: String) {
        self.faults.entry(text).or_insert(self.run.position());
    }

    /// Judges one sentence about the steps from `since` to `at`. Returns the writes that it names
    /// first, to which the next sentence can refer as "it".
    fn judge(
        &mut self,
        tables: &[Rules],
        text: &str,
        (since, at): (usize, usize),
        subject: &[String],
    ) -> Option<Vec<String>> {
        let context = Said::new(self.record, since, at, subject);
        let Some((pattern, check, said)) = pattern::find(tables, text, &context) else {
            self.fault(format!("no rule for {text:?}"));
            return None;
        };
        self.used_rules.insert(pattern);
        if !check(&said) {
            self.fault(format!("false: {text:?}, about {subject:?}"));
        }
        said.writes.first().map(|it| it.listed.clone())
    }

    fn judge_reasons(&mut self, text: &str, subject: &[String]) {
        for sentence in pattern::sentences(text) {
            self.judge(&[reasons::RULES], sentence, (0, self.run.position()), subject);
        }
    }

    /// Reads the rows that the current step has changed, or `all` of them.
    fn read_rows(&mut self, all: bool) {
        let (here, run) = (self.run.position(), self.run.clone());
        let view = self.history.view(&run, Locale::EN, self.record.depth);
        let count = self.history.rows_until(here);
        let changeable = self.row_starts.len().saturating_sub(8);
        let rows = view.rows(if all { 0 } else { changeable }..count, here);
        if !rows.is_sorted_by_key(|(_, row)| row.position) {
            self.fault("the rows are out of order".into());
        }
        let mut told = Vec::new();
        let mut periods = 0..;
        for (number, row) in rows {
            let since = *self.row_starts.entry(number).or_insert(here);
            if row.times.is_some() {
                if all {
                    self.read_period(periods.next().unwrap(), &row);
                }
                continue;
            }
            let Row { position, text, reason, target, .. } = row;
            if position == here || all && reason.is_some() {
                let subject = self.judge(&[rows::RULES], &text, (since, position), &[]);
                let mut subject = subject.unwrap_or_default();
                for sentence in pattern::sentences(&reason.unwrap_or_default()) {
                    let now = Said::new(self.record, here, here, &[]);
                    if since == here
                        && let Some(told) = now.contradiction(&text, sentence)
                    {
                        self.fault(format!("{sentence:?} is not the narration of {told}"));
                    }
                    let tables = [rows::REASONS, reasons::RULES];
                    let is_of_row = pattern::has_rule(rows::REASONS, sentence, self.record);
                    let steps = if is_of_row { (since, position) } else { (0, here) };
                    subject = self.judge(&tables, sentence, steps, &subject).unwrap_or(subject);
                }
            }
            let backs_off = |it: &Event| matches!(it, Event::Log(LogEvent::RejectHandled { .. }));
            if target != position && !self.record.events(target).iter().any(backs_off) {
                self.fault(format!("{text:?} leads to step {target}, which has no backoff"));
            }
            if position == here {
                told.push(text);
            }
        }
        if self.row_starts.len() != count {
            self.fault("a row has no text".into());
        }
        for words in duties::of_step(self.record, here) {
            if !told.iter().any(|text| pattern::singular(text).contains(words)) {
                self.fault(format!("no row has {words:?}, but there are {told:?}"));
            }
        }
    }

    /// Reads the fate and the reason of each write, as the list of requests shows them.
    fn read_requests(&mut self) {
        let (here, run) = (self.run.position(), self.run.clone());
        let view = self.history.view(&run, Locale::EN, self.record.depth);
        for id in 0..self.history.operations_until(here) {
            let subject = [pattern::without_isolates(&view.names_text(&[id]))];
            if let Some(fate) = view.fate_text(&[id]) {
                self.judge(&[reasons::FATES], &fate, (0, here), &subject);
                self.judge_reasons(&view.reason_text(&[id]).unwrap_or_default(), &subject);
            }
        }
    }

    fn read_result(&mut self) {
        let (here, run) = (self.run.position(), self.run.clone());
        let since = self.history.experiment_start(here);
        let result = |locale| self.history.view(&run, locale, self.record.depth).conclusion(since);
        let text = |locale| {
            let result = result(locale);
            result.map_or(String::new(), |it| {
                format!("{} {}", plain(&it.headline), plain(&it.explanation))
            })
        };
        let (english, chinese) = (text(Locale::EN), text(Locale::ZH));
        if english.split_whitespace().count() > MAX_RESULT_WORDS
            || pattern::sentences(&english).count() > MAX_RESULT_SENTENCES
            || english.is_empty() != chinese.is_empty()
        {
            self.fault(format!("wrong length: {english:?}, {chinese:?}"));
        }
        if let Some(fault) = duties::of_result(self.record, since, here, &english) {
            self.fault(format!("{fault}: {english:?}"));
        }
        let mut subject = Vec::new();
        for sentence in pattern::sentences(&english) {
            let is_reason = !pattern::has_rule(results::RULES, sentence, self.record);
            let since = if is_reason { 0 } else { since };
            let named =
                self.judge(&[results::RULES, reasons::RULES], sentence, (since, here), &subject);
            subject = named.unwrap_or(subject);
        }
    }

    fn read_backoff(&mut self) {
        let here = self.run.position();
        for line in backoffs::lines(&self.run, self.record.depth) {
            for sentence in pattern::sentences(&line) {
                self.judge(&[backoffs::RULES], sentence, (0, here), &[]);
            }
        }
    }
}

/// Which texts of a run are read.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Texts {
    Rows,
    All,
}

/// Reads the texts of a run, and returns the rules that have judged them.
pub(crate) fn assert_true(
    name: &str,
    record: &Record,
    run: &Timeline,
    texts: Texts,
) -> BTreeSet<&'static str> {
    let (depth, history) = (record.depth, &history(run, record.depth));
    let (row_starts, used_rules, faults) = Default::default();
    let mut reader = Reader { record, history, run: run.clone(), row_starts, used_rules, faults };
    reader.run.seek(0);
    while reader.run.position() < run.len() && reader.run.step() {
        let here = reader.run.position();
        let gap = if texts == Texts::All { READING_GAP } else { 5 * READING_GAP };
        let is_thorough = here.is_multiple_of(gap) || here == run.len();
        reader.read_rows(is_thorough);
        if texts == Texts::Rows {
            continue;
        }
        reader.read_backoff();
        if here.is_multiple_of(4 * READING_GAP) || here == run.len() {
            reader.read_requests();
        }
        if is_thorough || record.has_alarm(here) {
            reader.read_result();
        }
    }
    let mut faults = Vec::from_iter(reader.faults.iter().map(|(text, at)| (at, text)));
    faults.sort();
    let lines = String::from_iter(
        faults.iter().take(8).map(|(at, text)| format!("\n{name}, {depth:?}, step {at}: {text}")),
    );
    assert!(faults.is_empty(), "{lines}");
    reader.used_rules
}

#[test]
fn every_row_reason_and_result_is_true_at_its_step() {
    let of_seeds = sweep::map(sweep::seeds(60), |seed| {
        let depth = if seed % 5 == 0 { Depth::Paper } else { Depth::Etcd };
        let run = runs::random(seed);
        assert_true(&format!("seed {seed}"), &Record::of(&run, depth), &run, Texts::All)
    });
    let used = BTreeSet::from_iter(of_seeds.into_iter().flatten());
    for words in SITUATIONS {
        assert!(
            !sweep::has_known_coverage() || used.iter().any(|it| it.contains(words)),
            "no run has {words:?}"
        );
    }
}

#[test]
fn every_row_of_the_swarms_runs_is_true_at_its_step() {
    let of_seeds = sweep::map(sweep::seeds(100).chain(ONCE_FALSE), |seed| {
        let depth = if seed % 5 == 0 { Depth::Paper } else { Depth::Etcd };
        let run = swarm_runs::random(seed);
        assert_true(&format!("swarm {seed}"), &Record::of(&run, depth), &run, Texts::Rows)
    });
    let used = BTreeSet::from_iter(of_seeds.into_iter().flatten());
    for words in SWARM_SITUATIONS {
        assert!(
            !sweep::has_known_coverage() || used.iter().any(|it| it.contains(words)),
            "no run has {words:?}"
        );
    }
}

#[test]
fn under_lasting_faults_every_reason_is_true_and_that_of_the_narration() {
    sweep::for_each(sweep::seeds(100).chain(ONCE_CONTRADICTED), |seed| {
        let run = swarm_runs::with_lasting_faults(seed);
        assert_true(&format!("lasting {seed}"), &Record::of(&run, Depth::Etcd), &run, Texts::Rows);
    });
}

#[test]
fn the_texts_of_the_known_cases_are_true() {
    let cases = BTreeMap::from_iter(crate::runs_in("cases"));
    sweep::for_each(cases.keys(), |name| {
        let run = &cases[name];
        assert_true(name, &Record::of(run, Depth::Etcd), run, Texts::All);
    });
}

#[test]
fn the_oracle_notices_false_texts_and_unknown_ones() {
    let cases = BTreeMap::from_iter(crate::runs_in("cases"));
    let faults = |case: &str, text: &str| {
        let run = cases[case].clone();
        let (record, history) = (&Record::of(&run, Depth::Etcd), &history(&run, Depth::Etcd));
        let (row_starts, used_rules, faults) = Default::default();
        let mut reader = Reader { record, history, run, row_starts, used_rules, faults };
        let tables = [results::RULES, reasons::RULES];
        reader.judge(&tables, text, (0, reader.run.len()), &["x=1".into()]);
        reader.faults.len()
    };
    assert_eq!(faults("write-to-a-stale-leader", "It reached only n1, n2"), 0);
    assert_eq!(faults("write-to-a-stale-leader", "It reached only n1"), 1);
    assert_eq!(faults("follower-of-a-stale-leader", "n2 has caught up"), 1);
    assert_eq!(faults("wiped-write", "All is well"), 1);
    let run = &cases["acknowledged-write-is-lost"];
    let quiet = "All quiet: every running member has every entry.";
    assert!(duties::of_result(&Record::of(run, Depth::Etcd), 0, run.len(), quiet).is_some());
}
