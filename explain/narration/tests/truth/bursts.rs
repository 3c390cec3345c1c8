//! Audits runs in which the narration merges many reports.

use crate::audit::Audit;
use cluster::prng::Prng;
use i18n::keys::*;
use narration::format::Depth;
use test_support::{merged, sweep};

/// The number of runs in a full sweep.
const RUNS: u64 = 16;

/// Returns a script with bursts of writes and reads, retries, loss and faults.
fn script(seed: u64) -> String {
    let mut rng = Prng::new(seed);
    let (retries, window, loss) = (rng.below(4), 2 + rng.below(7), 15 * rng.below(3));
    let mut script = format!(
        "cluster nodes=3 seed={seed} client-retries={retries} client-timeout=300ms inflight={window}
        campaign 1\nrun until quiet\nset loss={loss}%\n"
    );
    for key in ["a", "b", "c"] {
        let (victim, via) = (1 + rng.below(3), 1 + rng.below(2));
        let (fault, remedy) = match rng.below(6) {
            0 => (format!("crash {victim}"), format!("restart {victim}")),
            1 => (format!("isolate {victim}"), "heal".to_owned()),
            2 => (format!("pause {victim}"), format!("resume {victim}")),
            3 => (format!("stall-disk {victim} on"), format!("stall-disk {victim} off")),
            4 => (format!("isolate {via}\ncampaign {via}"), "heal".to_owned()),
            _ => Default::default(),
        };
        script += &format!("{fault}\n");
        for number in 1..3 + rng.below(9) {
            script += &match rng.below(10) {
                0 => format!("get {via} {key}\n"),
                1 => format!("put {via} {key}=1\n"),
                _ => format!("put {via} {key}={number}\n"),
            };
        }
        script += &format!("run {}ms\n{remedy}\nrun 200ms\n", 20 + rng.below(700));
    }
    script
}

#[test]
fn bursts_have_no_false_sentence_and_no_missing_event() {
    // In run 35, the client gives up on writes with different fates.
    let audit = Audit::of_sweep(sweep::seeds(RUNS).chain([35]), |audit, seed| {
        let depth = if seed % 2 == 0 { Depth::Etcd } else { Depth::Paper };
        audit.run_script(&format!("burst {seed}"), &script(seed), depth);
    });
    audit.assert_clean();
}

#[test]
fn the_scripts_with_merged_reports_have_no_false_sentence() {
    let mut audit = Audit::default();
    for (name, source) in merged::SCRIPTS {
        for depth in [Depth::Etcd, Depth::Paper] {
            audit.run_script(name, source, depth);
        }
    }
    audit.assert_clean();
    audit.assert_reached(&[SEVERAL_RETRY, SEVERAL_ATTEMPTS, SEVERAL_DONE, SEVERAL_TAKES_STALLED]);
}
