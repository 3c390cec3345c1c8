//! Narrates a run step by step, and collects the false sentences and the unreported events.

use crate::judge::{self, Judge, Prediction, Verdict, details};
use crate::oracle::Oracle;
use crate::{coverage, figure_8, flow_control, order, outcomes, questions, shown};
use cluster::input::Input;
use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use narration::{Key, StepReports};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{Debug, Write};
use test_support::sweep;
use timeline::lab::Lab;
use timeline::{Stop, Timeline};

/// How often the audit asks what the nodes are waiting for. Most steps do not change the answers.
const STEPS_BETWEEN_WAITS: usize = 5;

/// What the narration says about one thing that happened in a step.
#[derive(Clone, PartialEq)]
pub(crate) struct Report {
    /// The headline, the reasons and the suggestion.
    pub sentences: Vec<Key>,
    /// The English text of each placeholder.
    pub args: Vec<(&'static str, String)>,
    /// The headline and the reasons in English.
    pub text: String,
    /// The same, one sentence at a time.
    pub wordings: Vec<String>,
}

impl Report {
    pub(crate) fn new(description: &narration::Report) -> Self {
        let suggestion = description.suggestion_key();
        let sentences = description.keys().chain(suggestion).collect();
        // Of several values with the same name, the first one is shown.
        let mut args = description.values(Locale::EN);
        args.sort_by_key(|(name, _)| *name);
        args.dedup_by_key(|(name, _)| *name);
        let mut wordings = vec![description.headline_text(Locale::EN)];
        wordings.extend(description.render_each_reason(Locale::EN).iter().map(|it| plain(it)));
        Report { sentences, args, text: plain(&description.render_report(Locale::EN)), wordings }
    }

    pub(crate) fn arg(&self, name: &str) -> Option<&str> {
        self.args.iter().find(|(key, _)| *key == name).map(|(_, text)| text.as_str())
    }

    /// Returns the words with which the text treats index 0 as an entry, if it does. A commit index
    /// of 0 is only a number.
    fn entry_zero(&self) -> Option<String> {
        let words = Vec::from_iter(self.text.split(|it: char| !it.is_alphanumeric() && it != '-'));
        let is_entry = |it: &&[&str]| {
            let noun = it[1].to_lowercase();
            it[2] == "0" && it[0] != "commit" && (noun == "entry" || it[1] == "index")
        };
        words.windows(3).find(is_entry).map(|it| it.join(" "))
    }

    /// Returns whether `sentence` shows an empty value, or the dash that stands for no node.
    fn shows_blank(&self, sentence: Key) -> bool {
        let mut blanks = self.args.iter().filter(|(_, text)| ["", "–"].contains(&text.as_str()));
        blanks.any(|(name, _)| Locale::EN.get(sentence).contains(&format!("%{{{name}}}")))
    }
}

/// Returns whether a text shows bytes that are not text. No audited run proposes such bytes.
fn has_raw_bytes(text: &str) -> bool {
    text.contains(|it: char| {
        it.is_control() || matches!(it, '␀'..='␡' | char::REPLACEMENT_CHARACTER)
    })
}

/// Returns the reports of a step in reading order.
pub(crate) fn reports(step: &StepReports) -> Vec<Report> {
    step.reports_in_order().map(Report::new).collect()
}

/// Renders a step's narration and events for a failure message.
fn transcript(step: &StepReports, answers: &[Report], oracle: &Oracle) -> String {
    let mut text = String::new();
    for description in step.reports_in_order() {
        let reasons = plain(&description.render_reasons(Locale::EN));
        let headline = description.headline_text(Locale::EN);
        write!(text, "\n    > {headline} {reasons}").expect("a string accepts any text");
    }
    for Report { sentences, args, .. } in answers {
        write!(text, "\n    ? {sentences:?} {args:?}").expect("a string accepts any text");
    }
    for event in &oracle.events {
        write!(text, "\n      {event}").expect("a string accepts any text");
    }
    text
}

/// Returns whether `raftglass tell` prints a step at which stepping by sentence does not look.
fn is_skipped(timeline: &Timeline, step: &StepReports) -> bool {
    step.notable_headline().is_some()
        && !Stop::Event.matches(&timeline.summary_at(timeline.position()))
        && !narration::can_have_headline(timeline.lab(), timeline.events())
}

/// How often a fault occurred, and its shortest example.
struct Occurrences {
    count: u64,
    example: String,
}

/// The faults that were found in some runs, and how much was checked.
#[derive(Default)]
pub(crate) struct Audit {
    faults: BTreeMap<String, Occurrences>,
    seen: BTreeSet<&'static str>,
    sentences: u64,
    /// The number of explanations from Why.
    answers: u64,
    deliveries: u64,
    details: u64,
    notable_events: u64,
    /// The number of pauses, resumptions and state changes of a `Progress`.
    pub decisions: u64,
}

impl FromIterator<Audit> for Audit {
    fn from_iter<I: IntoIterator<Item = Audit>>(audits: I) -> Self {
        let mut all = Audit::default();
        audits.into_iter().for_each(|audit| all.merge(audit));
        all
    }
}

impl Audit {
    pub(crate) fn add(&mut self, fault: String, count: u64, example: String) {
        let first = || Occurrences { count: 0, example: example.clone() };
        let known = self.faults.entry(fault).or_insert_with(first);
        known.count += count;
        if example.len() < known.example.len() {
            known.example = example;
        }
    }

    /// Lets `check` audit each case of a sweep, and combines the audits.
    pub(crate) fn of_sweep<T: Debug + Send>(
        cases: impl IntoIterator<Item = T>,
        check: impl Fn(&mut Audit, T) + Sync,
    ) -> Audit {
        let audits = sweep::map(cases, |case| {
            let mut audit = Audit::default();
            check(&mut audit, case);
            audit
        });
        audits.into_iter().collect()
    }

    fn merge(&mut self, other: Audit) {
        for (fault, Occurrences { count, example }) in other.faults {
            self.add(fault, count, example);
        }
        self.seen.extend(other.seen);
        self.sentences += other.sentences;
        self.answers += other.answers;
        self.deliveries += other.deliveries;
        self.details += other.details;
        self.notable_events += other.notable_events;
        self.decisions += other.decisions;
    }

    pub(crate) fn run_script(&mut self, name: &str, source: &str, depth: Depth) {
        let timeline = script::open(source, &Default::default()).expect("the script runs");
        let inputs = Vec::from_iter(timeline.inputs().iter());
        self.run(name, timeline.origin().clone(), &inputs, depth);
    }

    /// Applies `inputs` to `lab` and checks the narration of every step. `name` identifies the run
    /// in examples.
    pub(crate) fn run(&mut self, name: &str, lab: Lab, inputs: &[Input], depth: Depth) {
        let mut timeline = Timeline::new(lab.clone());
        let mut whole = timeline.clone();
        let inputs = Vec::from_iter(inputs.iter().filter(|it| whole.push((*it).clone()).is_ok()));
        let mut shown = shown::Reader::new(whole, depth);
        let mut oracle = Oracle::new(lab);
        let mut details = details::Reader::default();
        let mut predictions = Vec::new();
        for (position, input) in (1..).zip(inputs) {
            timeline.push(input.clone()).expect("the whole run has this input");
            let before = oracle.lab.clone();
            oracle.apply(input);
            let step = narration::explain_step(&timeline, depth);
            let reports = reports(&step);
            let mut faults = Vec::new();
            let mut answers = questions::explanations(&oracle, &before, depth);
            if position % STEPS_BETWEEN_WAITS == 0 {
                for answer in questions::waits(&oracle, &timeline, depth) {
                    match answer {
                        Ok(waiting) => answers.push(Report::new(&waiting.report)),
                        // A disabled rule can leave a quorum that the leader has not noticed.
                        Err(fault) => faults.extend(oracle.is_unmodified.then_some(fault)),
                    }
                }
            }
            self.answers += answers.len() as u64;
            faults.extend(
                is_skipped(&timeline, &step)
                    .then(|| format!("Skipped: {:?}", reports[0].sentences[0])),
            );
            let told = outcomes::told(&step);
            faults.extend(outcomes::of_command(&oracle, &told));
            let mut singles = reports.clone();
            let deliveries = oracle.delivered_messages().count();
            if deliveries > 0 && oracle.lab.is_interactive() {
                let in_detail = outcomes::told(&narration::explain_in_detail(&timeline, depth));
                faults.extend(outcomes::of_deliveries(&mut oracle, &told, &in_detail));
                singles.extend(in_detail.into_iter().filter(|it| !told.contains(it)));
                self.deliveries += deliveries as u64;
            }
            for report in singles.iter().chain(&answers) {
                let made = self.judge(&oracle, report, depth, &mut faults).into_iter();
                predictions.extend(made.map(|(sentence, it)| (position, sentence, it)));
            }
            for event in &oracle.events {
                self.details += 1;
                faults.extend(details.fault(&oracle, event));
            }
            for duty in coverage::duties(&oracle) {
                self.notable_events += 1;
                faults.extend(duty.fault(&reports));
            }
            if depth == Depth::Etcd {
                for decision in flow_control::decisions(&oracle.calls) {
                    self.decisions += 1;
                    faults.extend(decision.fault(&reports));
                }
            }
            faults.extend(figure_8::omissions(&oracle, &reports));
            faults.extend(order::faults(&mut oracle, &reports));
            faults.extend(shown.faults(&oracle, &step, singles));
            for fault in faults {
                let transcript = transcript(&step, &answers, &oracle);
                // The first line says which kind of fault it is.
                let (kind, detail) = fault.split_at(fault.find('\n').unwrap_or(fault.len()));
                self.add(
                    kind.to_owned(),
                    1,
                    format!("{name}, input {position}{detail}{transcript}"),
                );
            }
        }
        self.seen.extend(shown.seen);
        self.check_end(name, &oracle, predictions);
    }

    /// Checks what only the end of a run shows. Each prediction has its position and its sentence.
    fn check_end(
        &mut self,
        name: &str,
        oracle: &Oracle,
        predictions: Vec<(usize, Key, Prediction)>,
    ) {
        for violation in oracle.lab.violations().iter().filter(|it| has_raw_bytes(&it.evidence)) {
            self.add(format!("Raw bytes: {}", violation.invariant), 1, name.to_owned());
        }
        if !oracle.is_unmodified {
            return;
        }
        for (position, sentence, prediction) in predictions {
            if !prediction.came_true(oracle) {
                let example = format!("{name}, input {position}");
                self.add(format!("Refuted later: {sentence:?}"), 1, example);
            }
        }
        if oracle.missed_commits > 0 {
            self.add("The oracle missed a commit".to_owned(), 1, name.to_owned());
        }
    }

    /// Adds what is wrong with `report` to `faults`, and returns what its sentences predict.
    pub(crate) fn judge(
        &mut self,
        oracle: &Oracle,
        report: &Report,
        depth: Depth,
        faults: &mut Vec<String>,
    ) -> Vec<(Key, Prediction)> {
        let judge = Judge::new(oracle, &report.args);
        let mut predictions = Vec::new();
        faults.extend(
            report.entry_zero().map(|it| format!("Index 0: {it} in {:?}", report.sentences[0])),
        );
        if has_raw_bytes(&report.text) {
            faults.push(format!("Raw bytes: {:?}", report.sentences[0]));
        }
        if judge.misstates_candidates_log(&report.text) {
            faults.push(format!("A request told as its sender's state: {:?}", report.sentences[0]));
        }
        for (sentence, wording) in report.sentences.iter().zip(&report.wordings) {
            let misused = judge.misused_words(wording, depth).into_iter();
            faults.extend(misused.map(|word| format!("Another sense of “{word}”: {sentence:?}")));
        }
        for &sentence in &report.sentences {
            self.seen.insert(sentence.as_str());
            self.sentences += 1;
            match judge.verdict(sentence) {
                Verdict::True => {}
                verdict => faults.push(format!("{verdict:?}: {sentence:?}")),
            }
            if report.shows_blank(sentence) {
                faults.push(format!("Blank value: {sentence:?}"));
            }
            if judge.is_ambiguous(sentence) {
                faults.push(format!("Ambiguous name: {sentence:?}"));
            }
            let made = judge.take_predictions().into_iter();
            predictions.extend(made.map(|prediction| (sentence, prediction)));
        }
        predictions
    }

    /// Panics unless each of `sentences` was judged.
    pub(crate) fn assert_reached(&self, sentences: &[Key]) {
        let unseen = Vec::from_iter(sentences.iter().filter(|it| !self.seen.contains(it.as_str())));
        assert!(unseen.is_empty(), "no run has {unseen:?}");
    }

    /// Prints how much was checked, and panics if there is any fault.
    pub(crate) fn assert_clean(&self) {
        let unseen = judge::all_sentences().filter(|it| !self.seen.contains(it));
        println!(
            "{} sentences, {} answers of Why, {} delivered messages, {} details and {} notable \
             events were checked. Never used: {:?}",
            self.sentences,
            self.answers,
            self.deliveries,
            self.details,
            self.notable_events,
            Vec::from_iter(unseen)
        );
        let faults = self.faults.iter();
        let faults: Vec<String> = faults
            .map(|(fault, found)| {
                format!("{fault} ({} times), as in {}", found.count, found.example)
            })
            .collect();
        assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    }
}
