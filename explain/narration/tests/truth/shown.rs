//! Judges the reports that the app and `raftglass tell` finally show.
//!
//! A merged sentence is read back into one statement for each node, entry and request that it
//! names. Each must be a single sentence of the summed-up steps, which the judge has confirmed.
//! Counts are compared with the events of those steps.

use crate::audit::Report;
use crate::judge::{Judge, Verdict};
use crate::moves::{self, Moves};
use crate::oracle::{Name, Oracle, request_name};
use crate::sets::{self, Values};
use cluster::event::{ClientEvent, Event, NetworkEvent, NodeEvent};
use cluster::input::RequestId;
use cluster::kv::Reply;
use i18n::keys::*;
use narration::format::Depth;
use narration::i18n::Locale;
use narration::{Narrator, StepReports};
use raft_core::MessageType;
use std::collections::BTreeMap;
use stops::{Outline, Shown, Transcript};
use timeline::Timeline;

/// The placeholders that can list several nodes or indexes.
const LISTS: [&str; 4] = ["node", "to", "others", "carried"];

/// The sentences about a state, which must still hold when they are shown.
const STATES: [Key; 10] = [
    TOLD_IN_MEMORY,
    TOLD_ON_DISK_FOLLOWER,
    TOLD_TAKES_WHY,
    TOLD_TAKES_STALLED,
    TOLD_TAKES_ALONE_WHY,
    TOLD_FORWARDS_LOST,
    TOLD_LOST_DOWN,
    TOLD_REQUEST_DOWN,
    TOLD_REQUEST_PAUSED,
    TOLD_PAUSED_FULL,
];

/// A step whose single reports have been judged.
struct Judged {
    singles: Vec<Report>,
    events: Vec<Event>,
    moves: Moves,
}

/// Follows a run, and narrates it as the app and `tell` do.
pub(crate) struct Reader {
    /// The whole run, because a summary depends on the steps that follow.
    run: Timeline,
    shown: Shown,
    narrator: Narrator,
    outline: Outline,
    transcript: Transcript,
    steps: Vec<Judged>,
    /// The keys of the texts in merged reports.
    pub seen: Vec<&'static str>,
}

impl Reader {
    pub(crate) fn new(mut run: Timeline, depth: Depth) -> Self {
        run.seek(0);
        let (narrator, outline, steps, seen) = Default::default();
        let transcript = Transcript::new(Locale::EN, depth);
        // Half of the runs are told beside some of the layers, and with the WAL.
        let bits = run.len();
        let [is_whole, unstable, storage, committed, applied, progress, messages, counts] =
            std::array::from_fn(|at| bits >> at & 1 == 1);
        let some = Shown {
            depth,
            unstable,
            wal: true,
            storage,
            committed,
            applied,
            progress,
            messages,
            counts,
        };
        let shown = if is_whole { Shown::logs(depth) } else { some };
        Reader { run, shown, narrator, outline, transcript, steps, seen }
    }

    /// Returns what is wrong with the final narration of the next `step`, which has these
    /// `singles`.
    pub(crate) fn faults(
        &mut self,
        oracle: &Oracle,
        step: &StepReports,
        singles: Vec<Report>,
    ) -> Vec<String> {
        self.run.step();
        self.steps.push(Judged {
            singles,
            events: oracle.events.clone(),
            moves: Moves::of_step(oracle),
        });
        let (now, depth) = (self.run.position(), self.shown.depth);
        let abridged = self.narrator.abridge(&self.run, depth, step.clone());
        let mut shown = Vec::from_iter(abridged.reports().map(|it| (now, Report::new(it))));
        let mut faults = Vec::new();
        if let Some(stop) = self.outline.of(&self.run, self.shown).at(now) {
            for report in stop.tell(&self.run, depth, abridged).reports().map(Report::new) {
                let steps = Vec::from_iter(self.steps[stop.since - 1..].iter().map(|it| &it.moves));
                if !moves::is_about_moves(&report) || shown.iter().any(|(_, it)| *it == report) {
                    shown.push((*stop.skipped.first().unwrap_or(&now), report));
                } else if !moves::are_told_truly(oracle, &report, &steps) {
                    faults.push(format!(
                        "False move: {:?}\n    {}",
                        report.sentences[0], report.text
                    ));
                }
            }
        }
        self.transcript.add_step(&self.run);
        let lines = self.transcript.lines().iter().filter(|line| *line.steps.end() == now);
        shown.extend(lines.map(|line| (*line.steps.start(), Report::new(&line.report))));
        self.transcript.take_finished();

        for (first, report) in shown.iter().filter(|(_, it)| !self.steps[now - 1].has(it)) {
            let merged = Merged { report, steps: &self.steps[first - 1..], oracle };
            for (sentence, wording) in report.sentences.iter().zip(&report.wordings) {
                self.seen.push(merged.text_of(*sentence).0);
                if !merged.is_true(*sentence, wording) {
                    faults.push(format!(
                        "False when merged: {sentence:?}\n    from input {first}: {}",
                        report.text
                    ));
                }
            }
        }
        faults
    }
}

impl Judged {
    /// Returns whether `report` is a single report of the step, possibly with fewer reasons.
    fn has(&self, report: &Report) -> bool {
        let is_part_of =
            |single: &Report| report.wordings.iter().all(|it| single.wordings.contains(it));
        self.singles.iter().any(is_part_of)
    }
}

struct Merged<'a> {
    report: &'a Report,
    steps: &'a [Judged],
    oracle: &'a Oracle,
}

impl Merged<'_> {
    /// Returns the key and the English text with which the report shows `sentence`.
    fn text_of(&self, sentence: Key) -> (&'static str, &'static str) {
        let texts = Locale::EN.texts();
        let plural =
            self.values().and(texts.get_key_value(&sentence.as_str().replace("told.", "several.")));
        let (key, text) = plural.or(texts.get_key_value(sentence.as_str())).expect("it has a text");
        (key, text)
    }

    fn values(&self) -> Option<Values> {
        self.report.arg("values").map(Values::parse)
    }

    fn count(&self, name: &str) -> Option<usize> {
        self.report.arg(name)?.trim_end_matches(" more").parse().ok()
    }

    fn events(&self) -> impl Iterator<Item = &Event> {
        self.steps.iter().flat_map(|step| &step.events)
    }

    fn is_true(&self, sentence: Key, wording: &str) -> bool {
        let headline = self.report.sentences[0];
        match sentence {
            SEVERAL_ATTEMPTS => self.count("attempts") == Some(self.requests().len()),
            SEVERAL_STEPS => {
                let is_similar = |step: &&Judged| step.singles.iter().any(|it| self.resembles(it));
                self.count("skipped") == Some(self.steps.iter().filter(is_similar).count() - 1)
            }
            // Only the leader's report has this general rule, which names no node.
            TOLD_VOTERS_WHY | TOLD_JOINT_WHY => {
                let mut singles = self.steps.iter().flat_map(|step| &step.singles);
                singles.any(|it| it.sentences.contains(&sentence))
            }
            _ if sentence == headline && !self.counts_its_values(wording) => false,
            _ => self.holds_for_each_member(sentence, wording),
        }
    }

    /// Returns whether `single` has the same headline about the same node. A heartbeat is routine,
    /// so it is in no series.
    fn resembles(&self, single: &Report) -> bool {
        let is_heartbeat = single.arg("message").is_some_and(|it| it.contains("eartbeat"));
        !is_heartbeat
            && single.sentences[0] == self.report.sentences[0]
            && single.arg("node") == self.report.arg("node")
    }

    fn holds_for_each_member(&self, sentence: Key, wording: &str) -> bool {
        let singles = self.steps.iter().flat_map(|step| &step.singles);
        let mut singles = Vec::from_iter(singles.filter(|it| it.sentences.contains(&sentence)));
        for rest in self.text_of(sentence).1.split("%{").skip(1) {
            let name = rest.split(['|', '}']).next().unwrap_or_default();
            if name == "index" && wording.contains("the last as entry") {
                if singles.last().and_then(|it| it.arg(name)) != self.report.arg(name) {
                    return false;
                }
            } else if !LISTS.contains(&name) && !["values", "several", "messages"].contains(&name) {
                singles.retain(|single| single.arg(name) == self.report.arg(name));
            }
        }
        if STATES.contains(&sentence) {
            singles
                .retain(|it| Judge::new(self.oracle, &it.args).verdict(sentence) == Verdict::True);
        }
        let lists = Vec::from_iter(LISTS.into_iter().filter(|it| self.is_about(it)));
        let Some(values) = self.values() else {
            return self.has_each_combination(&singles, &lists);
        };
        values.named.iter().all(|value| {
            let mut about_it = singles.clone();
            about_it.retain(|it| it.arg("value").is_some_and(|it| Name::parse(it).text == value));
            self.has_each_combination(&about_it, &lists)
        })
    }

    /// Returns whether a list is the subject, or is in a sentence. A report also keeps the values
    /// of the reasons that it has dropped.
    fn is_about(&self, list: &str) -> bool {
        let shows = |it: &Key| self.text_of(*it).1.contains(&format!("%{{{list}}}"));
        list == "node" || self.report.sentences.iter().any(shows)
    }

    /// Returns whether `singles` has a report for each way to choose one member of each list.
    fn has_each_combination(&self, singles: &[&Report], lists: &[&str]) -> bool {
        let [list, rest @ ..] = lists else {
            return !singles.is_empty();
        };
        let Some(members) = self.report.arg(list) else {
            return self.has_each_combination(singles, rest);
        };
        sets::numbers(members).iter().all(|member| {
            let mut about_it = singles.to_vec();
            about_it.retain(|it| it.arg(list).is_some_and(|it| sets::numbers(it).contains(member)));
            self.has_each_combination(&about_it, rest)
        })
    }

    fn counts_its_values(&self, wording: &str) -> bool {
        let Some(values) = self.values() else {
            return true;
        };
        let shows = |name| self.report.arg(name).is_some_and(|text| wording.contains(text));
        if !shows("values") || !shows("several") || self.count("several") != Some(values.len()) {
            return false;
        }
        match self.report.sentences[0] {
            TOLD_RETRY | TOLD_DONE | TOLD_FAILED | TOLD_GAVE_UP => {
                values.are(&Vec::from_iter(BTreeMap::from_iter(self.requests()).into_values()))
            }
            // Other proposals of the same steps can have another fate.
            headline => {
                let singles = self.steps.iter().flat_map(|step| &step.singles);
                let is_same = |it: &&Report| {
                    it.sentences[0] == headline && it.arg("leader") == self.report.arg("leader")
                };
                (singles.filter(is_same).count()..=self.proposals()).contains(&values.len())
            }
        }
    }

    fn is_own_node(&self, id: u64) -> bool {
        self.report.arg("node") == Some(&format!("n{id}"))
    }

    /// Returns a request with its name for each event of the kind that the headline tells.
    fn requests(&self) -> Vec<(RequestId, String)> {
        use ClientEvent::{RequestAnswered, RequestFailed, RequestRetried, RequestUnknown};
        let told = self.events().filter_map(|event| {
            let Event::Client(event) = event else {
                return None;
            };
            match (self.report.sentences[0], event) {
                (
                    _,
                    RequestAnswered {
                        reply: Reply::Value(_) | Reply::Swapped { swapped: false },
                        ..
                    },
                ) => None,
                (TOLD_RETRY, RequestRetried { request, node, text, .. })
                | (TOLD_DONE, RequestAnswered { request, node, text, .. })
                | (TOLD_FAILED, RequestFailed { request, node, text })
                | (TOLD_GAVE_UP, RequestUnknown { request, node, text, .. }) => {
                    self.is_own_node(*node).then(|| (*request, request_name(text)))
                }
                _ => None,
            }
        });
        // A series of the user's requests leaves out the steady writes between them.
        let told = Vec::from_iter(told);
        let is_steady = |(request, _): &(RequestId, String)| request.is_steady_write();
        let ends_steadily = told.last().is_some_and(is_steady);
        told.into_iter().filter(|it| ends_steadily || !is_steady(it)).collect()
    }

    /// Counts the proposals that reach the report's node.
    fn proposals(&self) -> usize {
        use cluster::event::LogEvent::{ConfChangeDropped, ConfChangeProposed};
        let reaches_node = |event: &&Event| match event {
            Event::Node(
                NodeEvent::Proposed { node, .. }
                | NodeEvent::ProposalDropped { node, .. }
                | NodeEvent::ProposalBlocked { node, .. },
            )
            | Event::Log(ConfChangeProposed { node, .. } | ConfChangeDropped { node, .. }) => {
                self.is_own_node(*node)
            }
            Event::Node(NodeEvent::ProposalCancelled { node, .. }) => {
                self.report.sentences[0] == TOLD_CANCELLED && self.is_own_node(*node)
            }
            Event::Network(NetworkEvent::Delivered { message }) => {
                message.kind == MessageType::MsgProp && self.is_own_node(message.to)
            }
            _ => false,
        };
        self.events().filter(reaches_node).count()
    }
}
