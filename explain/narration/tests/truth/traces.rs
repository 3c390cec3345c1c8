//! Judges the narration of a trace by the run that the trace was exported from. A trace leaves out
//! much, such as fsyncs, so its narration may say less than the run's, but nothing that is false.

use crate::audit::{Report, reports};
use crate::judge::{Judge, Verdict};
use crate::oracle::Oracle;
use crate::random_run;
use crate::random_runs::Hosts;
use cluster::event::{Event, NetworkEvent};
use cluster::input::Input;
use narration::format::Depth;
use narration::keys::TOLD_LOST;
use std::collections::BTreeMap;
use test_support::sweep;
use timeline::Timeline;
use timeline::lab::Lab;
use trace::recording::Recording;

/// The number of random runs that are exported.
const RUNS: u64 = 12;

/// The runs with a node that joins later, and with a pre-candidate that loses in its leader's term.
const ONCE_FALSE: [u64; 2] = [169, 177];

/// Returns the reports about the events of a trace, by their virtual time.
fn narrate(trace: &str) -> BTreeMap<u64, Vec<Report>> {
    let recording = Recording::open(trace).expect("an exported trace is valid");
    let mut timeline = Timeline::new(Lab::Recording(recording));
    let mut by_time = BTreeMap::<_, Vec<_>>::new();
    while timeline.step() {
        let step = narration::explain_step(&timeline, Depth::Etcd);
        if step.is_event {
            let at = timeline.lab().now_ms();
            by_time.entry(at).or_default().extend(reports(&step));
        }
    }
    by_time
}

#[test]
fn every_report_about_a_trace_is_true_of_the_run_at_that_time() {
    let (mut judged, mut refuted) = (0, BTreeMap::new());
    // The runs with the remaining seeds disable rules, which a trace does not record.
    let seeds = sweep::seeds(RUNS * 3 / 2).filter(|seed| seed % 3 != 2);
    for seed in seeds.chain(ONCE_FALSE) {
        let (lab, inputs) = random_run(seed, Hosts::Plain);
        let mut timeline = Timeline::new(lab.clone());
        let is_accepted = |input: &Input| timeline.push(input.clone()).is_ok();
        let inputs = Vec::from_iter(inputs.into_iter().filter(is_accepted));
        let mut open = narrate(&trace::jsonl(&timeline.trace(0, timeline.len())));
        judged += open.values().flatten().count();
        let mut oracle = Oracle::new(lab);
        let mut undelivered = BTreeMap::new();
        for input in &inputs {
            oracle.apply(input);
            for event in &oracle.events {
                if let Event::Network(NetworkEvent::Sent { message }) = event {
                    undelivered.insert(message.id, (oracle.lab.now_ms(), message.clone()));
                } else if let Event::Network(NetworkEvent::Delivered { message }) = event {
                    undelivered.remove(&message.id);
                }
            }
            let Some(reports) = open.get_mut(&oracle.lab.now_ms()) else {
                continue;
            };
            // A sentence is settled as soon as it is true after one of the steps at its time.
            for Report { sentences, args, .. } in reports {
                let judge = Judge::new(&oracle, args);
                sentences.retain(|sentence| judge.verdict(*sentence) != Verdict::True);
            }
        }
        for (at, reports) in open {
            for Report { mut sentences, args, .. } in reports {
                // A message that never arrives can be reported as lost at any time after it is
                // sent.
                let judge = Judge::new(&oracle, &args);
                let is_meant =
                    |(sent, message): &(u64, _)| *sent <= at && judge.names_link_and_type(message);
                sentences.retain(|it| *it != TOLD_LOST || !undelivered.values().any(is_meant));
                let example = format!("seed {seed} at {at} ms: {args:?}");
                refuted.extend(sentences.iter().map(|it| (it.as_str(), example.clone())));
            }
        }
    }
    assert!(refuted.is_empty(), "{refuted:#?}");
    assert!(judged as u64 > sweep::size(500), "the traces have only {judged} reports");
}
