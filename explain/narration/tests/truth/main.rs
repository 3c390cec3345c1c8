//! Checks the narration of random and shipped runs against an oracle that shares no logic with it.
//!
//! Every sentence of every report must be true, and every notable event must be reported after its
//! causes.

mod audit;
mod bursts;
mod coverage;
mod figure_8;
mod flow_control;
mod journeys;
mod judge;
mod mishaps;
mod moves;
mod obstacles;
mod oracle;
mod order;
mod outcomes;
mod questions;
mod random_runs;
mod rare_reasons;
mod sets;
mod shown;
mod traces;

use audit::{Audit, Report};
use cluster::input::Input;
use judge::{Judge, Verdict};
use narration::format::Depth;
use narration::i18n::Locale;
use oracle::Oracle;
use random_runs::Hosts;
use random_runs::InputMix;
use std::fs;
use std::path::{Path, PathBuf};
use test_support::{misleading, sweep};
use timeline::lab::Lab;

/// The number of random runs in a full sweep.
const RUNS: u64 = 48;

/// The number of inputs in a random run.
const RUN_LENGTH: usize = 1_000;

/// Runs with situations that few runs have.
const RARE_SEEDS: [(u64, &str); 16] = [
    (224, "a node applies another entry at the index of a request"),
    (334, "a leader is reported unreachable to itself"),
    (430, "entries go to a member that does not exist"),
    (658, "one membership change removes a node and adds it again"),
    (694, "a node still writes asynchronously after the setting is turned off"),
    (728, "a node panics right after it commits"),
    (807, "a leader without a quorum has a committed entry"),
    (1_105, "a host replaces a queued snapshot as it sends it"),
    (1_883, "Next is beyond the end of the leader's log"),
    (2_026, "one follower rejects while another is unreachable"),
    (2_102, "two entries have the same index and term"),
    (3_012, "a candidate receives a read, wins and steps down"),
    (5_114, "two reads in one step take different branches"),
    (8_511, "two nodes forward the same read"),
    (8_519, "a leader has committed a conflicting entry"),
    (9_888, "a write is appended and replaced in one step"),
];

/// Returns the initial state and the inputs of a random run.
fn random_run(seed: u64, hosts: Hosts) -> (Lab, Vec<Input>) {
    let mix = InputMix::ALL[seed as usize % InputMix::ALL.len()];
    let (cluster, inputs) = random_runs::generate(seed, mix, hosts, RUN_LENGTH);
    (Lab::Cluster(cluster), inputs)
}

fn audit_seeds(seeds: impl Iterator<Item = u64>, hosts: Hosts) -> Audit {
    Audit::of_sweep(seeds, |audit, seed| {
        let (lab, inputs) = random_run(seed, hosts);
        // The period is coprime to those of the input mix, the cluster size and the unsafe inputs.
        let depth = if seed % 7 < 2 { Depth::Paper } else { Depth::Etcd };
        audit.run(&format!("seed {seed}"), lab, &inputs, depth);
    })
}

#[test]
fn random_runs_have_no_false_sentence_and_no_missing_event() {
    let audit = audit_seeds(sweep::seeds(RUNS), Hosts::Random);
    audit.assert_clean();
    assert!(audit.decisions > 0, "no call changed a Progress");
}

#[test]
fn rare_runs_have_no_false_sentence_and_no_missing_event() {
    let seeds = sweep::sample(RARE_SEEDS).map(|(seed, _)| seed);
    audit_seeds(seeds, Hosts::OfVersion4).assert_clean();
}

#[test]
fn runs_without_the_no_op_have_no_false_sentence_and_no_missing_event() {
    let audit = Audit::of_sweep(sweep::seeds(RUNS / 4), |audit, seed| {
        let (lab, inputs) = random_run(seed, Hosts::WithoutNoOp);
        audit.run(&format!("seed {seed}"), lab, &inputs, Depth::Etcd);
    });
    audit.assert_clean();
}

#[test]
fn runs_with_steady_writes_have_no_false_sentence_and_no_missing_event() {
    // In run 34, hundreds of requests end before the first of them is committed.
    let audit = Audit::of_sweep(sweep::seeds(RUNS / 4).chain([34, 107]), |audit, seed| {
        // The odd seeds have asynchronous writes, which exclude etcd's server.
        let hosts = if seed % 2 == 1 { Hosts::WithGroupCommit } else { Hosts::Random };
        let (cluster, inputs) =
            random_runs::generate(seed, InputMix::SteadyWrites, hosts, RUN_LENGTH);
        let depth = if seed % 7 < 2 { Depth::Paper } else { Depth::Etcd };
        audit.run(&format!("seed {seed}"), Lab::Cluster(cluster), &inputs, depth);
    });
    audit.assert_clean();
}

/// Scripts for situations that the default random runs do not reach, each with its name.
const RARE_SCRIPTS: [(&str, &str); 12] = [
    (
        "an early read at the only voter",
        "cluster nodes=1 clock=off\ncampaign 1\nstage 1 to=advanced\nget 1 x\nstabilize",
    ),
    (
        "the same without the fixes",
        "cluster nodes=1 clock=off simulator=3\ncampaign 1\nstage 1 to=advanced\nget 1 x",
    ),
    (
        "a read at a removed leader without the fixes",
        "cluster nodes=2 clock=off simulator=3\ncampaign 1\nstabilize\npropose-conf-change 1 r1
        stabilize\nget 1 x\nstabilize",
    ),
    (
        "requests that are forwarded twice",
        "cluster nodes=4 clock=off\ncampaign 1\nstabilize\ncut 3->2\ncampaign 3\nstabilize
        put 2 x=1\nget 2 x\nstabilize\ncut 1->3\nput 2 x=2\nstabilize\nheal
        transfer-leadership from=1 to=4\nstabilize",
    ),
    (
        "total loss",
        "cluster nodes=3\ncampaign 1\nrun 300ms\nlink 1->2 loss=100%\nlink 3->1 loss=100%
        propose 1 x=1\nrun 300ms\npropose 2 x=2\nrun 3s\nheal\nrun 1s",
    ),
    ("old term on a quorum", include_str!("../cases/precision/old-term-on-quorum.raft")),
    ("late vote request", include_str!("../cases/precision/late-vote-request.raft")),
    ("full window", include_str!("../cases/precision/full-window.raft")),
    ("heartbeat to a stale leader", include_str!("../cases/precision/stale-leader.raft")),
    (
        "byte limit",
        "cluster nodes=3 inflight=8 max-size-per-msg=20 max-inflight-bytes=20
        campaign 1\nrun until quiet\nisolate 3\nrepeat 6 propose 1 k{n}=123456789012
        run 300ms\nheal\nrun until quiet",
    ),
    (
        "late rejection",
        "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nisolate 3\npropose 1 a=1\npropose 1 b=2
        stabilize 1\nhold to=2\ndeliver to=2 type=MsgApp last\nstabilize 2\nhold from=2
        release to=2\nstabilize 2\ndeliver from=2 last\nreport-unreachable 1 2
        deliver from=2 type=MsgAppResp\nstabilize",
    ),
    (
        "snapshot older than a member",
        "cluster voters=(1,2) clock=off\ncampaign 1\nstabilize\npropose 1 a=1\nstabilize
        snapshot 1\nadd-node\npropose-conf-change 1 l3\nclock on\nrun until quiet",
    ),
];

#[test]
#[ignore = "takes long: cargo xtask test"]
fn rare_scripts_have_no_false_sentence_and_no_missing_event() {
    let mut audit = Audit::default();
    for (name, source) in RARE_SCRIPTS.into_iter().chain(misleading::SCRIPTS) {
        audit.run_script(name, source, Depth::Etcd);
    }
    audit.assert_clean();
}

/// Returns the paths of all `.raft` files below `directory`.
fn scripts_in(directory: &Path) -> Vec<PathBuf> {
    let paths = user_files::walk(directory).expect("the directory is readable").into_iter();
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "raft")).collect()
}

#[test]
fn shipped_scripts_have_no_false_sentence_and_no_missing_event() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let directories = ["lessons", "challenges", "sim/scenarios", "sim/branches"];
    let files = directories.iter().flat_map(|name| scripts_in(&root.join(name)));
    let audit = Audit::of_sweep(sweep::sample(files), |audit, path| {
        let source = fs::read_to_string(&path).expect("the script is readable");
        let run = script::play(&source, &script::OpenOptions::default());
        let mut timeline = run.expect("every shipped script parses").timeline;
        let inputs: Vec<Input> = timeline.inputs().iter().collect();
        timeline.seek(0);
        if timeline.lab().is_interactive() {
            let name = path.strip_prefix(&root).unwrap_or(&path).display().to_string();
            audit.run(&name, timeline.lab().clone(), &inputs, Depth::Etcd);
        }
    });
    audit.assert_clean();
}

/// Returns `report` with every digit in its arguments increased by one.
fn falsified(report: &Report) -> Report {
    let shift =
        |c: char| c.to_digit(10).and_then(|d| char::from_digit((d + 1) % 10, 10)).unwrap_or(c);
    let mut report = report.clone();
    for (_, text) in &mut report.args {
        *text = text.chars().map(shift).collect();
    }
    report
}

#[test]
fn the_oracle_notices_wrong_values_missing_reports_and_a_wrong_order() {
    let (lab, inputs) = random_run(1, Hosts::Plain);
    let mut oracle = Oracle::new(lab);
    let (mut verdicts, mut duties, mut decisions, mut reversals) = (Vec::new(), 0, 0, 0);
    let (mut commands, mut unanswered) = (0, 0);
    for input in &inputs {
        oracle.apply(input);
        let step = narration::describe_step(&oracle.lab, &oracle.events, Depth::Etcd);
        for report in audit::reports(&step).iter().map(falsified) {
            let headline = report.sentences[0];
            if step.is_event && Locale::EN.get(headline).contains("%{") {
                verdicts.push(Judge::new(&oracle, &report.args).verdict(headline));
            }
        }
        for duty in coverage::duties(&oracle) {
            assert!(duty.fault(&[]).is_some());
            duties += 1;
        }
        for decision in flow_control::decisions(&oracle.calls) {
            assert!(decision.fault(&[]).is_some());
            decisions += 1;
        }
        commands += usize::from(outcomes::of_command(&oracle, &[]).is_some());
        unanswered += outcomes::of_deliveries(&mut oracle, &[], &[]).len();
        let reversed = Vec::from_iter(audit::reports(&step).into_iter().rev());
        reversals += order::faults(&mut oracle, &reversed).len();
    }
    // A report is falsified by naming another node, such as n3 in place of n2. If both nodes did
    // the same, the result is still true, so up to 5% may pass.
    let passed = verdicts.iter().filter(|it| **it == Verdict::True).count();
    assert!(passed * 20 < verdicts.len(), "{passed} of {} passed", verdicts.len());
    assert!(duties > 20, "the run has only {duties} notable events");
    assert!(decisions > 5, "the run has only {decisions} decisions");
    assert!(commands > 5 && unanswered > 20, "{commands} commands, {unanswered} messages");
    assert!(reversals > 0, "no effect before its cause was noticed");
}
