//! Checks verdicts by trying to refute them: it continues a run in several ways, and watches what
//! the state machines apply. Every write has its own text, which the history does not rely on.

use super::{history, words};
use ::history::{Fate, History};
use cluster::event::{Event, LogEvent};
use cluster::input::{Input, LinkSettings, NetworkInput, NodeInput, Request, Setting};
use cluster::prng::Prng;
use cluster::{Cluster, ClusterConfig};
use narration::format::Depth;
use narration::i18n::Locale;
use std::collections::BTreeSet;
use test_support::sweep;
use timeline::Timeline;
use timeline::lab::Lab;

const RUN_STEPS: usize = 1_200;
/// The number of verdicts in a run from whose steps it is continued.
const FORKS: usize = 4;

fn config(rng: &mut Prng, seed: u64) -> ClusterConfig {
    ClusterConfig {
        client_timeout_ms: 200 + 400 * rng.below(2),
        client_retries: rng.below(2) as u32 * 2,
        snapshot_every: 3 * rng.below(2),
        snapshot_keep: 0,
        async_writes: rng.below(3) == 0,
        torn_tail: rng.below(2) == 0,
        ..ClusterConfig::with_nodes(3 + 2 * rng.below(2), seed)
    }
}

fn random_input(rng: &mut Prng, run: &Timeline) -> Input {
    let nodes = run.lab().cluster().unwrap().node_count();
    let (node, serial) = (1 + rng.below(nodes), run.position());
    let on_node = |input| Input::Node(node, input);
    match rng.below(500) {
        0..10 => on_node(NodeInput::Propose { data: format!("x={serial}").into() }),
        10..20 => on_node(NodeInput::Ask {
            request: Request::Put { key: "x".into(), value: serial.to_string().into() },
        }),
        20..23 => on_node(NodeInput::Crash),
        23..38 => on_node(NodeInput::Restart),
        38 => on_node(NodeInput::Pause),
        39..46 => on_node(NodeInput::Resume),
        46..49 => on_node(NodeInput::Campaign),
        49..55 => on_node(NodeInput::StallDisk { on: rng.below(6) == 0 }),
        55 => Input::Network(NetworkInput::Isolate { node }),
        56 => Input::Network(NetworkInput::Partition {
            groups: vec![vec![1, 2], (3..=nodes).collect()],
        }),
        57 => Input::Network(NetworkInput::HoldLink {
            from: node,
            to: 1 + rng.below(nodes),
            on: true,
        }),
        58..61 => Input::Network(NetworkInput::Heal),
        61 | 62 => {
            let settings = LinkSettings {
                loss: Some(150),
                duplication: Some(200),
                reorder: Some(true),
                delay_ms: None,
            };
            Input::Set(Setting::Link { link: None, settings })
        }
        _ => Input::Next,
    }
}

fn act_randomly(rng: &mut Prng, run: &mut Timeline, steps: usize) {
    for _ in 0..steps {
        let input = random_input(rng, run);
        run.push(input).ok();
    }
}

/// Ends all faults, lets `favourite` campaign first, and runs until nothing is left to do.
fn recover(run: &mut Timeline, favourite: u64) {
    let recovery = swarm::recovery(run.lab().cluster().unwrap());
    for input in recovery.into_iter().chain([Input::Node(favourite, NodeInput::Campaign)]) {
        run.push(input).ok();
    }
    for steps in 0..20_000 {
        assert!(run.step());
        // The campaign has sent nothing yet in its first steps.
        let is_idle =
            steps > 40 && run.lab().open_requests().is_empty() && run.lab().messages().is_empty();
        if is_idle && narration::describe_step(run.lab(), &[], Depth::Etcd).is_quiet() {
            return;
        }
    }
    let state = narration::describe_step(run.lab(), &[], Depth::Etcd).headline_text(Locale::EN);
    panic!("no rest: {state}\n{}", script::write(run));
}

fn applied(run: &Timeline) -> BTreeSet<String> {
    let mut lab = run.origin().clone();
    let events = run.inputs().iter().flat_map(|input| lab.apply(&input));
    let text = |event| match event {
        Event::Log(LogEvent::Applied { text, .. }) => Some(text.to_string()),
        _ => None,
    };
    events.filter_map(text).collect()
}

/// Checks every verdict of a run that has recovered, however early it came.
fn check(run: &Timeline, depth: Depth) {
    let (history, applied) = (history(run, depth), applied(run));
    for write in (0..history.operations_until(run.len())).map(|id| history.operation(id)) {
        let is_applied = applied.contains(write.command().unwrap());
        let is_right = |(at, fate): (usize, &Fate)| match fate {
            Fate::Committed { .. } => is_applied,
            Fate::Never(_) => !is_applied,
            Fate::Revoked(_) => false,
            Fate::Undecided(_) => at + 1 < write.verdicts.len(),
        };
        let mut fates = write.verdicts.iter().map(|it| &it.fate).enumerate();
        assert!(
            fates.all(is_right),
            "{depth:?}, applied: {is_applied}, {write:?}\n{}",
            script::write(run)
        );
    }
    assert_eq!(
        history.counts_at(run.len()).committed,
        applied.iter().filter(|it| !it.is_empty()).count()
    );
}

/// Returns the steps that decide a write which some log has had. Those are the closest calls.
fn close_calls(history: &History) -> Vec<usize> {
    let writes = (0..history.operations_until(usize::MAX)).map(|id| history.operation(id));
    let verdicts = writes.flat_map(|it| it.verdicts.iter().skip(2));
    verdicts.filter(|it| !matches!(it.fate, Fate::Undecided(_))).map(|it| it.position).collect()
}

#[test]
fn no_continuation_refutes_a_verdict() {
    sweep::for_each(sweep::seeds(40), |seed| {
        let (rng, depth) = (&mut Prng::stream(seed, 1), Depth::ALL[seed as usize % 2]);
        let mut config = config(rng, seed);
        swarm::random_hosts(seed, &mut config);
        let cluster = Cluster::new(config).unwrap();
        let nodes = cluster.node_count();
        let mut run = Timeline::new(Lab::Cluster(cluster));
        while run.lab().cluster().unwrap().next_to_start().is_some() {
            run.step();
        }
        recover(&mut run, 1);
        act_randomly(rng, &mut run, RUN_STEPS);
        let history = history(&run, depth);
        words::assert_true(
            &format!("seed {seed} of the fates"),
            &words::Record::of(&run, depth),
            &run,
            words::Texts::All,
        );
        let mut forks = close_calls(&history);
        while forks.len() > FORKS {
            forks.swap_remove(rng.below(forks.len() as u64) as usize);
        }
        for fork in forks.into_iter().chain([run.len()]) {
            for way in 0..3 {
                let mut branch = run.clone();
                branch.seek(fork);
                branch.branch_off();
                match way {
                    // This brings back the entries that were discarded only in memory.
                    0 => (1..=nodes)
                        .for_each(|node| drop(branch.push(Input::Node(node, NodeInput::Crash)))),
                    1 => act_randomly(rng, &mut branch, 200),
                    _ => {}
                }
                recover(&mut branch, 1 + rng.below(nodes));
                check(&branch, depth);
            }
        }
    });
}
