//! Checks the narration of random and shipped runs against an oracle that shares no logic with it.

mod claims;
mod runs;
mod world;

use claims::Said;
use cluster::Cluster;
use cluster::input::Input;
use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use story::prose::plain;
use story::texts::Locale;
use story::words::Depth;
use timeline::lab::Lab;
use world::World;

/// The sentences that were found to be false.
#[derive(Default)]
struct Found(BTreeMap<&'static str, (u64, String)>);

impl Found {
    fn add(&mut self, key: &'static str, example: String) {
        self.0.entry(key).or_insert((0, example)).0 += 1;
    }

    /// Plays a run and judges the sentences after each input. Returns the oracle at the end of the
    /// run.
    fn check(&mut self, name: &str, lab: Lab, inputs: &[Input], depth: Depth) -> World {
        let mut world = World::new(lab);
        let mut promises = Vec::new();
        for (position, input) in (1..).zip(inputs) {
            world.apply(input);
            let told = story::tell(&world.lab, &world.events, depth);
            let args = &told.values(Locale::EN);
            let said = Said {
                world: &world,
                input,
                args,
            };
            for key in [told.headline].iter().chain(&told.why).chain(&told.next) {
                if said.is_true(key) == Some(false) {
                    let headline = told.text(Locale::EN);
                    let reasons = plain(&told.reasons(Locale::EN));
                    self.add(
                        key,
                        format!("{name} input {position}: {headline} {reasons}"),
                    );
                }
                promises.extend(said.promise(key).map(|promise| (position, *key, promise)));
            }
        }
        for (position, key, promise) in promises {
            if world.is_raft && !promise.is_kept(&world) {
                self.add(key, format!("{name} input {position}: refuted later"));
            }
        }
        world
    }

    fn expect_nothing(&self) {
        assert!(self.0.is_empty(), "false sentences: {:#?}", self.0);
    }
}

/// Reads a number from the environment variable `name`.
fn number(name: &str, default: u64) -> u64 {
    let value = env::var(name).ok().and_then(|text| text.parse().ok());
    value.unwrap_or(default)
}

/// Seeds that produce rare situations: two entries with the same index and term, a commit without a
/// majority, an overtaken write, and a gap in a log.
const RARE: [u64; 4] = [1_496, 3_563, 3_587, 12_365];

/// The environment variables `RUNS`, `FROM` and `WILD=1` select other runs.
#[test]
fn sentences_of_random_runs_are_true() {
    let (from, runs) = (number("FROM", 0), number("RUNS", 60));
    let mut found = Found::default();
    for seed in (from..from + runs).chain(RARE) {
        let wild = number("WILD", seed % 2) == 1;
        let depth = Depth::ALL[(seed % 4 / 2) as usize];
        let (config, inputs) = runs::inputs(seed, wild, 1_500);
        let cluster = Cluster::new(config).expect("the configuration is valid");
        let lab = Lab::Cluster(cluster);
        let world = found.check(&format!("seed {seed}"), lab, &inputs, depth);
        assert!(world.gaps == 0 || !world.is_raft, "seed {seed}");
    }
    found.expect_nothing();
}

fn scripts(folder: &Path, found: &mut Vec<PathBuf>) {
    let entries = fs::read_dir(folder).expect("a folder of scripts can be read");
    for path in entries.flatten().map(|entry| entry.path()) {
        match path.is_dir() {
            true => scripts(&path, found),
            false if path.extension().is_some_and(|end| end == "raft") => found.push(path),
            false => {}
        }
    }
}

#[test]
fn sentences_of_everything_that_is_shipped_are_true() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut files = Vec::new();
    for folder in ["lessons", "challenges", "sim/scenarios"] {
        scripts(&root.join(folder), &mut files);
    }
    let mut found = Found::default();
    for path in files {
        let source = fs::read_to_string(&path).expect("a script can be read");
        let run = script::play(&source, &script::OpenOptions::default());
        let mut timeline = run.expect("what is shipped can be played").timeline;
        let inputs: Vec<Input> = timeline.inputs().iter().collect();
        timeline.seek(0);
        if timeline.lab().is_open() {
            let name = path.display().to_string();
            found.check(&name, timeline.lab().clone(), &inputs, Depth::Etcd);
        }
    }
    found.expect_nothing();
}
