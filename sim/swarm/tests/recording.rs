//! Tests that simulated runs can be written as traces and opened again.
use crate::modified_rules::saved_run;
use cluster::Cluster;
use cluster::prng::Prng;
use cluster::rule::Rule;
use proptest::prelude::*;
use script::{OpenOptions, library};
use swarm::{Hunt, RandomRun, Recipe};
use test_support::sweep;
use timeline::Timeline;
use timeline::lab::Lab;
use trace::recording::Recording;
use trace::{Record, RecordKind, Trace, jsonl};

fn open_trace(text: &str, name: &str) -> Recording {
    Recording::open(text)
        .unwrap_or_else(|errors| panic!("{name}: {}\n{}", errors[0], excerpt(text, errors[0].line)))
}

/// Returns the 40 lines that end at `line`, for failure messages.
fn excerpt(text: &str, line: usize) -> String {
    let lines: Vec<_> = text.lines().take(line).skip(line.saturating_sub(40)).collect();
    lines.join("\n")
}

fn run_script(script: &str) -> Timeline {
    script::open(script, &OpenOptions::default()).expect("the script runs")
}

/// Formats a trace for comparison. Steps are renumbered, because a trace omits steps without a
/// record. Violations are removed, because a trace can show them one step earlier.
fn normalized_jsonl(trace: Trace) -> String {
    let mut position = 0;
    let mut last = None;
    let renumber = |record: Record| {
        if last != Some(record.position) {
            position += 1;
            last = Some(record.position);
        }
        Record { position, ..record }
    };
    let is_fact = |record: &Record| !matches!(record.what, RecordKind::Violated { .. });
    let records = trace.records.into_iter().filter(is_fact);
    jsonl(&Trace { records: records.map(renumber).collect(), ..trace })
}

#[test]
fn a_replayed_trace_gives_the_same_records() {
    for name in library::ALL {
        let mut run = run_script(library::source(name).expect(name));
        let trace = run.trace(0, usize::MAX);
        let recording = open_trace(&jsonl(&trace), name);
        if run.lab().violations().is_empty() {
            assert_eq!(recording.findings(), [], "{name}");
        }
        let mut timeline = Timeline::new(Lab::Recording(recording));
        while timeline.step() {}
        let again = timeline.trace(0, usize::MAX);
        let (left, right) = (normalized_jsonl(trace), normalized_jsonl(again));
        for (left, right) in left.lines().zip(right.lines()) {
            assert_eq!(left, right, "{name}");
        }
        assert_eq!(left.lines().count(), right.lines().count(), "{name}");
    }
}

/// Node 1 starts with a log. Node 2 is added later, receives a snapshot and then applies an entry.
#[test]
fn the_trace_of_an_etcd_test_script_has_no_findings() {
    let commands = [
        "log-level none",
        "add-nodes 1 voters=(1) index=2",
        "campaign 1",
        "stabilize",
        "propose-conf-change 1\nv2",
        "add-nodes 1",
        "stabilize",
        "propose 1 x",
        "stabilize",
    ];
    let script = commands.map(|command| format!("{command}\n----\nok\n\n"));
    let mut timeline = run_script(&script.concat());
    while timeline.step() {}
    let trace = timeline.trace(0, usize::MAX);
    let is_applied_by_2 = |record: &Record| {
        record.node == 2 && matches!(record.what, RecordKind::Apply { index: 5, .. })
    };
    assert!(trace.records.iter().any(is_applied_by_2));
    assert_eq!(open_trace(&jsonl(&trace), "script").findings(), []);
}

fn random_run(seed: u64, recipe: Recipe, length: usize) -> Timeline {
    let mut run = RandomRun::new(seed, recipe, None);
    run.play(length);
    let cluster = Cluster::new(run.config().clone()).expect("random configurations are valid");
    let mut timeline = Timeline::new(Lab::Cluster(cluster));
    for input in run.inputs() {
        // Random inputs may be rejected.
        let _ = timeline.push(input.clone());
    }
    timeline
}

#[test]
fn random_runs_have_no_false_findings() {
    let hunts = Rule::ALL.map(|rule| Recipe::Hunt(Hunt::for_rule(rule)));
    let recipes = std::iter::once(Recipe::Everything).chain(hunts);
    for (at, recipe) in recipes.enumerate() {
        let seeds = sweep::seeds(if at == 0 { SEEDS } else { SEEDS / 20 });
        sweep::for_each(seeds, |seed| {
            let name = format!("{at}, seed {seed}");
            let mut timeline = random_run(seed, recipe.clone(), 600);
            let end = timeline.len();
            for from in [0, end / 2] {
                let text = jsonl(&timeline.trace(from, end));
                if let Some(finding) = open_trace(&text, &name).findings().first() {
                    panic!("{name}: {finding:?}\n{}", excerpt(&text, finding.line));
                }
            }
        });
    }
}

/// The number of seeds that are checked for false findings. Each hunt uses a twentieth of them.
const SEEDS: u64 = 100;

/// Every saved run with a rule off gives a trace with findings, unless only a client or a disk can
/// reveal the violation.
#[test]
fn traces_of_runs_without_a_rule_have_findings() {
    let mut missed = Vec::new();
    for rule in Rule::ALL {
        let trace = run_script(&saved_run(rule)).trace(0, usize::MAX);
        let recording = open_trace(&normalized_jsonl(trace), &rule.to_string());
        if recording.findings().is_empty() {
            missed.push(rule.to_string());
        }
    }
    let expected = ["read-quorum-round", "read-after-own-commit", "persist-before-send"];
    assert_eq!(missed, expected);
}

/// Returns valid traces to mutate, starting at the beginning or in the middle of a run.
fn valid_traces() -> Vec<String> {
    let mut texts = Vec::new();
    for id in ["figure-7", "follower-into-snapshot", "torn-tail", "membership"] {
        let mut run = run_script(library::source(id).expect(id));
        for from in [0, run.len() / 3] {
            texts.push(jsonl(&run.trace(from, usize::MAX)));
        }
    }
    texts
}

/// Applies one mutation per `(seed, character)` pair. A mutation removes, swaps or duplicates a
/// line, changes a digit, or overwrites a character with the given one.
fn mutate(text: &str, mutations: &[(u64, char)]) -> String {
    let mut lines: Vec<Vec<char>> = text.lines().map(|line| line.chars().collect()).collect();
    for &(seed, character) in mutations {
        let mut rng = Prng::new(seed);
        let mut below = |bound: usize| rng.below(bound as u64) as usize;
        let (at, other) = (below(lines.len()), below(lines.len()));
        let column = below(lines[at].len());
        let mut digits = Vec::from_iter(lines[at].iter_mut().filter(|c| c.is_ascii_digit()));
        match below(5) {
            0 => drop(lines.remove(at)),
            1 => lines.swap(at, other),
            2 => lines.insert(at, lines[at].clone()),
            3 if !digits.is_empty() => {
                *digits.remove(below(digits.len())) = char::from(b'0' + below(10) as u8);
            }
            _ => lines[at][column] = character,
        }
    }
    String::from_iter(lines.join(&'\n'))
}

/// Opens a text as a trace and reads every part of its state.
fn read_everything(text: &str) {
    let Ok(recording) = Recording::open(text) else {
        return;
    };
    let mut timeline = Timeline::new(Lab::Recording(recording));
    while timeline.step() {
        let lab = timeline.lab();
        for node in lab.nodes() {
            lab.entries(node.id, 0..=u64::MAX);
        }
        lab.messages();
        for event in timeline.events() {
            let _ = event.to_string();
        }
    }
    let middle = timeline.len() / 2;
    timeline.seek(middle);
    let _ = timeline.trace(0, usize::MAX);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(256)))]

    #[test]
    fn mutated_traces_never_panic(
        which in any::<prop::sample::Index>(),
        mutations in prop::collection::vec(any::<(u64, char)>(), 1..6),
    ) {
        thread_local!(static TRACES: Vec<String> = valid_traces());
        TRACES.with(|traces| read_everything(&mutate(which.get::<String>(traces), &mutations)));
    }

    #[test]
    fn arbitrary_texts_never_panic(text in "\\PC*", head in any::<bool>()) {
        let start = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1}]}"#;
        read_everything(&if head { format!("{start}\n{text}") } else { text });
    }
}
