//! Audits runs with snapshots, unreachable reports and violated invariants, in both views.

use crate::audit::{Audit, Report};
use crate::judge::{Judge, Verdict};
use crate::oracle::Oracle;
use crate::random_runs::{self, InputMix};
use crate::{RUN_LENGTH, RUNS};
use cluster::input::Input;
use i18n::keys::*;
use narration::format::Depth;
use test_support::sweep;
use timeline::lab::Lab;

const UNREACHABLE: &str = "cluster clock=off\ncampaign 1\nstabilize\nreport-unreachable 1 2";

fn scripted_run(source: &str) -> (Lab, Vec<Input>) {
    let run = script::open(source, &Default::default()).expect("the script runs");
    (run.origin().clone(), run.inputs().iter().collect())
}

#[test]
fn random_mishaps_have_no_false_sentence_and_no_missing_event() {
    let audit = Audit::of_sweep(sweep::seeds(RUNS / 3), |audit, seed| {
        let (cluster, inputs) = random_runs::generate(
            seed,
            InputMix::Mishaps,
            crate::random_runs::Hosts::Random,
            RUN_LENGTH,
        );
        let depth = if seed % 4 < 2 { Depth::Paper } else { Depth::Etcd };
        audit.run(&format!("seed {seed}"), Lab::Cluster(cluster), &inputs, depth);
    });
    audit.assert_clean();
    if sweep::has_known_coverage() {
        audit.assert_reached(&[TOLD_SNAPSHOT_SENT, TOLD_INSTALLED, TOLD_LACKS_COMPACTED]);
        audit.assert_reached(&[TOLD_UNREACHABLE_WHY, TOLD_UNREACHABLE_CHECKS]);
        audit.assert_reached(&[TOLD_LEADS_WITHOUT, TOLD_LOST_COMMIT, TOLD_BROKEN_CAUSE]);
    }
}

#[test]
fn reported_mishaps_have_no_false_sentence_and_no_missing_event() {
    let mut audit = Audit::default();
    for (name, source) in [
        ("unreachable", UNREACHABLE),
        ("gap", include_str!("../cases/waiting/gap-in-pipeline.raft")),
        ("snapshot", include_str!("../cases/waiting/read-during-snapshot.raft")),
        ("lost change", include_str!("../cases/waiting/rejected-forever.raft")),
    ] {
        let (lab, inputs) = scripted_run(source);
        audit.run(name, lab, &inputs, Depth::Paper);
    }
    audit.assert_clean();
    audit.assert_reached(&[TOLD_UNREACHABLE_CHECKS, TOLD_STALE_DURING_SNAPSHOT, TOLD_LOST_APPLIED]);
}

#[test]
fn the_oracle_rejects_a_wait_that_the_leader_does_not_keep() {
    let (lab, inputs) = scripted_run(UNREACHABLE);
    let mut oracle = Oracle::new(lab);
    inputs.iter().for_each(|input| oracle.apply(input));
    let report = Report::new(&narration::describe_step(&oracle.lab, &oracle.events, Depth::Paper));
    let judge = Judge::new(&oracle, &report.args);
    let wait = "Entries in flight might be lost, so the leader checks %{node}’s log again after \
        its next response to a heartbeat.";
    assert_eq!(judge.verdict(TOLD_UNREACHABLE_CHECKS), Verdict::True);
    assert_eq!(judge.verdict_with_wording(TOLD_UNREACHABLE_CHECKS, wait), Verdict::False);
}
