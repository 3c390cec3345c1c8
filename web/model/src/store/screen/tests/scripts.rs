//! Opens random scripts after random earlier runs, and compares with `raftglass check`.
use super::random_actions::{other_run, pick};
use super::*;
use cluster::prng::Prng;
use test_support::sweep;

const ETCD_SCRIPT: &str = "add-nodes 1 voters=(1) index=2\n----\nok\n";

fn random_script(rng: &mut Prng) -> String {
    let mut script =
        pick(rng, &["cluster", "Cluster", "  cluster", "# seed=3\nCLUSTER"]).to_owned();
    for spellings in [
        ["seed=7", "Seed=9", "SEED=11"],
        ["probe=decrement", "Probe=decrement", "probe=Decrement"],
        ["nodes=5", "Nodes=3", "nodes=4"],
    ] {
        if rng.below(2) == 0 {
            script += pick(rng, &[" ", "\t", " \\\n  "]);
            script += pick(rng, &spellings);
        }
    }
    script += "\nrun until leader\n";
    for _ in 0..rng.below(4) {
        script += pick(rng, &["PUT 1 x=1\n", "  run 300 ms\n", "Isolate N2\n", "heal\n"]);
    }
    if rng.below(4) == 0 { script.replace('\n', "\r\n") } else { script }
}

#[test]
fn a_script_gives_the_run_of_the_cli_whatever_was_open() {
    sweep::for_each(sweep::seeds_at_least(40, 300), |seed| {
        let mut rng = Prng::new(seed);
        let mut store =
            Store::with_options(&pick(&mut rng, &[[("seed", "5")], [("keys", "page")]]));
        for _ in 0..rng.below(4) {
            match rng.below(3) {
                0 => store.open_script_text(&random_script(&mut rng)),
                _ => drop(store.reduce(other_run(&mut rng))),
            }
        }
        let script = if seed % 10 == 0 { ETCD_SCRIPT.to_owned() } else { random_script(&mut rng) };
        store.open_script_text(&script);
        let checked = script::play(&script, &Default::default()).unwrap().timeline;
        let opened = &store.run.timeline;
        let is_same = opened.origin() == checked.origin() && opened.inputs() == checked.inputs();
        assert!(is_same, "seed {seed}:\n{script}");
    });
}
