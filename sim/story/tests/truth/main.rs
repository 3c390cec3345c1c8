//! Checks the narration of random and shipped runs against an oracle that shares no logic with it.

mod judge;
mod oracle;
mod random_runs;

use cluster::Cluster;
use cluster::input::Input;
use judge::Judge;
use oracle::Oracle;
use random_runs::InputMix;
use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use story::Sentence;
use story::format::Depth;
use story::i18n::Locale;
use story::rich_text::plain;
use timeline::lab::Lab;
use walkdir::WalkDir;

/// The sentences that were found to be false.
#[derive(Default)]
struct FalseSentences(BTreeMap<Sentence, Occurrences>);

/// How often a sentence was false, and where it was first false.
#[derive(Debug)]
struct Occurrences {
    count: u64,
    #[expect(dead_code, reason = "printed through `Debug` when the test fails")]
    first_example: String,
}

impl FalseSentences {
    /// Counts an occurrence of a false sentence. Only the first `example` of each sentence is kept.
    fn add(&mut self, sentence: Sentence, example: String) {
        let first = Occurrences {
            count: 0,
            first_example: example,
        };
        self.0.entry(sentence).or_insert(first).count += 1;
    }

    /// Applies `inputs` to `lab` and adds every sentence that is false or is refuted later. `name`
    /// identifies the run in examples. Returns the oracle at the end of the run.
    fn judge_run(&mut self, name: &str, lab: Lab, inputs: &[Input], depth: Depth) -> Oracle {
        let mut oracle = Oracle::new(lab);
        let mut predictions = Vec::new();
        for (position, input) in (1..).zip(inputs) {
            oracle.apply(input);
            let description = story::describe_step(&oracle.lab, &oracle.events, depth);
            let args = &description.values(Locale::EN);
            let judge = Judge {
                oracle: &oracle,
                input,
                args,
            };
            let sentences = [description.headline]
                .into_iter()
                .chain(description.reasons.iter().copied());
            for sentence in sentences.chain(description.suggestion) {
                if judge.is_true(sentence) == Some(false) {
                    let headline = description.headline_text(Locale::EN);
                    let reasons = plain(&description.render_reasons(Locale::EN));
                    self.add(
                        sentence,
                        format!("{name} input {position}: {headline} {reasons}"),
                    );
                }
                predictions.extend(
                    judge
                        .prediction(sentence)
                        .map(|prediction| (position, sentence, prediction)),
                );
            }
        }
        for (position, sentence, prediction) in predictions {
            if oracle.is_unmodified && !prediction.came_true(&oracle) {
                self.add(sentence, format!("{name} input {position}: refuted later"));
            }
        }
        oracle
    }

    fn assert_none(&self) {
        assert!(self.0.is_empty(), "false sentences: {:#?}", self.0);
    }
}

/// Reads a number from the environment variable `name`, or returns `default` if it has none.
fn env_number(name: &str, default: u64) -> u64 {
    let value = env::var(name).ok().and_then(|text| text.parse().ok());
    value.unwrap_or(default)
}

/// Seeds that produce rare situations: two entries with the same index and term, a commit without a
/// majority, an overtaken write, and a gap in a log.
const RARE_SEEDS: [u64; 4] = [1_496, 3_563, 3_587, 12_365];

/// The environment variables `RUNS`, `FROM` and `WILD=1` select other runs.
#[test]
fn sentences_of_random_runs_are_true() {
    let (from, runs) = (env_number("FROM", 0), env_number("RUNS", 60));
    let mut false_sentences = FalseSentences::default();
    for seed in (from..from + runs).chain(RARE_SEEDS) {
        let mix = match env_number("WILD", seed % 2) {
            1 => InputMix::Everything,
            _ => InputMix::UserClicks,
        };
        let depth = Depth::ALL[(seed % 4 / 2) as usize];
        let (config, inputs) = random_runs::generate(seed, mix, 1_500);
        let cluster = Cluster::new(config).expect("the configuration is valid");
        let lab = Lab::Cluster(cluster);
        let oracle = false_sentences.judge_run(&format!("seed {seed}"), lab, &inputs, depth);
        assert!(
            oracle.missed_commits == 0 || !oracle.is_unmodified,
            "seed {seed}"
        );
    }
    false_sentences.assert_none();
}

/// Returns the paths of all `.raft` files below `directory`.
fn scripts_in(directory: &Path) -> Vec<PathBuf> {
    let entries = WalkDir::new(directory).into_iter();
    let paths = entries.map(|entry| entry.expect("the directory is readable").into_path());
    paths
        .filter(|path| {
            path.extension()
                .is_some_and(|extension| extension == "raft")
        })
        .collect()
}

#[test]
fn sentences_of_shipped_scripts_are_true() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let directories = ["lessons", "challenges", "sim/scenarios"];
    let files = directories
        .iter()
        .flat_map(|name| scripts_in(&root.join(name)));
    let mut false_sentences = FalseSentences::default();
    for path in files {
        let source = fs::read_to_string(&path).expect("the script is readable");
        let run = script::play(&source, &script::OpenOptions::default());
        let mut timeline = run.expect("every shipped script parses").timeline;
        let inputs: Vec<Input> = timeline.inputs().iter().collect();
        timeline.seek(0);
        if timeline.lab().is_interactive() {
            let name = path.display().to_string();
            false_sentences.judge_run(&name, timeline.lab().clone(), &inputs, Depth::Etcd);
        }
    }
    false_sentences.assert_none();
}
