//! Generates the table of examples from the built-in scenarios and the scripts of `sim/branches`.
//! Run `UPDATE_EXPECT=1 cargo test -p causes examples` after a traced function or one
//! of those scripts has changed.

use crate::calls::{Calls, FunctionText, call_name};
use crate::test_runs::scenario;
use cluster::{Cluster, ClusterConfig};
use raft_core::calls::{Call, Value};
use script::{OpenOptions, library};
use site_sources::branch_examples::{self, DIRECTORY, TABLE};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use timeline::Timeline;

/// The branches without an example. Each line has a reason, a function and the branch's code.
const WITHOUT_EXAMPLE: &str = include_str!("../../../../sim/branches/without-example.txt");

/// The most steps that a reader can still take in as the history of an example.
const SHORT_RUN: usize = 250;

/// A function, and the index of one of its branches.
type Key = (&'static str, usize);

/// A call in which a branch runs. The best one is the least.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    /// Whether the run has more than [`SHORT_RUN`] steps before the call.
    is_long: bool,
    fails: bool,
    has_empty_input: bool,
    /// The sentence of a script is about the branches that no short scenario reaches.
    is_script: bool,
    has_other_settings: bool,
    has_other_size: bool,
    position: usize,
    run: String,
    occurrence: usize,
}

#[derive(Default)]
struct Survey {
    /// The code by which each branch is known.
    codes: BTreeMap<Key, String>,
    best: BTreeMap<Key, Candidate>,
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns the first two lines of a branch that have code. The first alone can be `} else {`.
fn code(call: &Call, lines: std::ops::RangeInclusive<u32>) -> String {
    let text = FunctionText::for_call(call).expect("a traced function has its text");
    let shown =
        text.lines().filter(|(number, _)| lines.contains(number) && !call.is_folded(*number));
    let code = shown.map(|(_, line)| line.trim()).filter(|line| !line.starts_with("//"));
    Vec::from_iter(code.take(2)).join(" ")
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Entries(indexes) => indexes.is_empty(),
        Value::Struct(fields) => fields.iter().any(|(_, value)| is_empty(value)),
        _ => false,
    }
}

fn has_other_settings(cluster: &Cluster) -> bool {
    let config = cluster.config();
    let usual = ClusterConfig::with_nodes(cluster.node_count(), cluster.seed());
    *config != ClusterConfig { clock: config.clock, ..usual }
}

impl Survey {
    fn add_run(&mut self, timeline: &Timeline, name: &str, is_script: bool) {
        let mut lab = timeline.origin().clone();
        let has_other_size = lab.node_summaries().len() != 3;
        let has_other_settings = lab.cluster().is_some_and(has_other_settings);
        for (position, input) in (1..).zip(timeline.inputs().iter()) {
            let mut occurrences = BTreeMap::new();
            for call in Calls::record(|| lab.apply(&input)).1.iter() {
                let count = occurrences.entry(call_name(call)).or_insert(0);
                let occurrence = std::mem::replace(count, *count + 1);
                self.add_call(call, || Candidate {
                    is_long: position > SHORT_RUN,
                    fails: matches!(call.result(), Some(Value::Error(_))),
                    has_empty_input: call.arguments().any(is_empty),
                    has_other_settings,
                    is_script,
                    has_other_size,
                    position,
                    run: name.to_owned(),
                    occurrence,
                });
            }
        }
    }

    fn add_call(&mut self, call: &Call, candidate: impl Fn() -> Candidate) {
        for (index, branch) in call.branches().enumerate() {
            let key = (call_name(call), index);
            self.codes.entry(key).or_insert_with(|| code(call, branch.lines));
            if branch.ran && self.best.get(&key).is_none_or(|best| candidate() < *best) {
                self.best.insert(key, candidate());
            }
        }
    }
}

/// Returns the reason of each branch in [`WITHOUT_EXAMPLE`], by its function and its code.
fn listed_reasons() -> BTreeMap<&'static str, &'static str> {
    let rows = WITHOUT_EXAMPLE.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let reason = |row: &'static str| {
        let (reason, branch) = row.split_once(' ').expect("a row has a reason and a branch");
        assert!(
            ["misuse", "guard", "not-simulated", "unreached"].contains(&reason),
            "unknown reason: {row}"
        );
        (branch, reason)
    };
    rows.map(reason).collect()
}

#[test]
fn the_table_of_examples_is_up_to_date() {
    let mut survey = Survey::default();
    for id in library::ALL {
        survey.add_run(&scenario(id), id, false);
    }
    let scripts = branch_examples::scripts(&root()).unwrap();
    for (name, text) in &scripts {
        let run = script::play(text, &OpenOptions::default());
        let run = run.unwrap_or_else(|errors| panic!("{name}: {errors:?}"));
        assert_eq!(run.departures, [], "{name}");
        assert_eq!(script::format(text).as_ref(), Ok(text), "{name}: run raftglass fmt");
        let [caption] = &run.captions[..] else { panic!("{name} needs exactly one sentence") };
        assert_ne!(caption.text_in("en"), caption.text_in("zh"), "{name}");
        survey.add_run(&run.timeline, name, true);
    }

    let (reasons, mut table, mut missing) = (listed_reasons(), String::new(), BTreeSet::new());
    for (key @ (function, index), code) in &survey.codes {
        let cell = match survey.best.get(key) {
            Some(Candidate { is_script, run, position, occurrence, .. }) => {
                let kind = if *is_script { "script" } else { "scenario" };
                format!("{kind} {run} {position} {occurrence}")
            }
            None => {
                let branch = format!("{function} {code}");
                let reason = reasons.get(branch.as_str()).unwrap_or(&"unreached");
                missing.insert(branch);
                (*reason).to_owned()
            }
        };
        table += &format!("{function} {index}\t{cell}\t{code}\n");
    }
    expect_test::expect_file![root().join(DIRECTORY).join(TABLE)].assert_eq(&table);

    let is_used = |name: &&String| survey.best.values().any(|it| it.is_script && it.run == **name);
    let unused = Vec::from_iter(scripts.keys().filter(|name| !is_used(name)));
    assert!(unused.is_empty(), "these scripts are the example of no branch: {unused:?}");
    let listed = BTreeSet::from_iter(reasons.into_keys().map(str::to_owned));
    let differences = Vec::from_iter(missing.symmetric_difference(&listed));
    assert!(differences.is_empty(), "correct without-example.txt for {differences:#?}");
}
