//! The cause of a bad period is the fault that has done the harm, whatever else has happened.

use crate::{history, play, rows, runs_in, words};
use ::history::periods::BadPeriod;
use cluster::prng::Prng;
use i18n::Locale;
use narration::format::Depth;
use sentences::speaker::Speaker;
use test_support::sweep;

/// In these scripts, `L` leads five nodes, and `A`, `B`, `C` and `D` follow.
struct Harm {
    /// The client's node.
    client: char,
    /// Settings of the cluster, or else commands.
    fault: &'static str,
    cause: &'static str,
    /// Harmless faults with this word are left out, because they would become a part of the cause.
    rules_out: &'static str,
}

const fn harm(client: char, fault: &'static str, cause: &'static str) -> Harm {
    Harm { client, fault, cause, rules_out: "nothing" }
}

const HARMS: [Harm; 19] = [
    harm('L', "set fsync=300ms node=L", "the slow disk of the leader nL"),
    harm('A', "set fsync=300ms node=L", "the slow disk of the leader nL"),
    harm('A', "set fsync=400ms node=A", "the slow disk of nA. The commit does not need nA’s copy"),
    Harm {
        rules_out: "fsync",
        ..harm(
            'L',
            "set fsync=600ms node=A; set fsync=600ms node=B; set fsync=600ms node=C",
            "the slow disks of ABC. The quorum needs one of ABC.",
        )
    },
    harm('A', "link A->L delay=600ms", "slow messages on nA→nL"),
    harm('A', "link L->A delay=600ms", "slow messages on nL→nA"),
    harm('A', "link A->L loss=50%", "messages that are lost on nA→nL"),
    harm('L', "inflight=1 max-size-per-msg=0", "the full window of nL"),
    harm('A', "crash L", "no leader, because nL crashed"),
    harm('A', "pause L", "The leader nL cannot commit, because nL is paused."),
    harm('A', "stall-disk L on", "because the disk of nL is stalled."),
    Harm {
        rules_out: "fsync",
        ..harm(
            'L',
            "isolate C; run 3s; link C->L whole; link L->C whole",
            "no leader, because nL stepped down",
        )
    },
    Harm {
        rules_out: "crash pause stall",
        ..harm('L', "cut A->L; cut B->L; cut C->L", "→nL are blocked.")
    },
    harm('L', "partition (L,D) (A,B,C)", "because the network is partitioned."),
    Harm {
        rules_out: "crash pause",
        ..harm(
            'L',
            "crash A; crash B; crash C",
            "No node can reach a quorum, because ABC are down.",
        )
    },
    harm('L', "transfer-leadership from=L to=A", "during the transfer to nA"),
    harm('A', "pause A", "The client’s node, nA, is paused"),
    harm('A', "cut A->L", "The client’s node, nA, is cut off"),
    harm('A', "crash A", "The client’s node, nA, has crashed"),
];

const HARMLESS: [&str; 7] = [
    "set fsync=300ms node=D",
    "link L->D delay=320ms..360ms",
    "link D->L loss=40%",
    "link B->D delay=900ms",
    "stall-disk D on",
    "pause D",
    "crash D",
];

#[derive(Debug, PartialEq)]
struct Period {
    cause: String,
    /// The nodes to which the client has sent its writes.
    nodes: Vec<u64>,
    last_ms: u64,
}

fn causes(script: &str) -> Vec<Period> {
    let run = play(script);
    let measurements = history(&run, Depth::Etcd).measurements;
    let speaker = Speaker::new(run.lab(), Locale::EN, Depth::Etcd);
    let period = |(number, period): (usize, &BadPeriod)| {
        let writes = measurements.writes.iter().filter(|it| it.period == Some(number));
        let cause = period.text(&speaker).cause.unwrap_or_default();
        Period { cause, nodes: writes.map(|it| it.node).collect(), last_ms: period.sent.1 }
    };
    measurements.periods.all().enumerate().map(period).collect()
}

fn first_election_ms(script: &str, node: u64) -> u64 {
    let mut run = play(script);
    run.seek(0);
    while run.position() < run.len() && run.step() {
        if run.lab().cluster().unwrap().role(node) == Some(raft_core::StateType::Leader) {
            return run.lab().now_ms();
        }
    }
    u64::MAX
}

#[test]
fn a_period_names_the_harmful_fault_and_neither_of_two_harmless_ones() {
    sweep::for_each(sweep::seeds(3 * HARMS.len() as u64).chain([122, 235]), |seed| {
        let (rng, harm) = (&mut Prng::stream(seed, 1), &HARMS[seed as usize % HARMS.len()]);
        let first = rng.below(5);
        let id = |letter| ("LABCD".find(letter).unwrap() as u64 + first) % 5 + 1;
        let with_ids = |text: &str| {
            let mut trio = ['A', 'B', 'C'].map(|it| format!("n{}", id(it)));
            trio.sort();
            let text = text.replace("ABC", &trio.join(", ")).replace("; ", "\n");
            "LABCD".chars().fold(text, |text, it| text.replace(it, &id(it).to_string()))
        };
        let mut harmless = HARMLESS.to_vec();
        harmless.retain(|it| !harm.rules_out.split(' ').any(|word| it.contains(word)));
        let later = rng.between((1, harmless.len() as u64 - 1));
        let earlier = rng.below(later);
        let (earlier, later) = (harmless[earlier as usize], harmless[later as usize]);

        let host = ["raftexample", "etcdserver"][seed as usize % 2];
        let script = |fault: &str| {
            let (settings, commands) =
                if fault.starts_with("inflight") { (fault, "") } else { ("", fault) };
            with_ids(&format!(
                "cluster nodes=5 seed={seed} host={host} {settings}; campaign L; run until quiet; \
                 load 20/s {}; run 300ms; {earlier}; {later}; {commands}; run 4s",
                harm.client
            ))
        };
        let (found, expected) = (causes(&script(harm.fault)), with_ids(harm.cause));
        let bystander = with_ids("nD");
        // A fault on D is no longer harmless once D leads, or the client has moved there.
        let led_since_ms = first_election_ms(&script(harm.fault), id('D'));
        let blames_bystander = |it: &Period| {
            it.last_ms + 500 < led_since_ms
                && !it.nodes.contains(&id('D'))
                && it.cause.split("A message from").next().unwrap().contains(&bystander)
        };
        assert!(
            found.first().is_some_and(|it| it.cause.contains(&expected))
                && !found.iter().any(blames_bystander),
            "{found:?} for\n{}",
            script(harm.fault)
        );
        assert_eq!(causes(&script("")), [], "{}", script(""));
    });
}

#[test]
fn known_periods_have_their_whole_cause_and_agree_with_the_figures() {
    let told = runs_in("periods").into_iter().map(|(name, run)| {
        words::assert_true(&name, &words::Record::of(&run, Depth::Etcd), &run, words::Texts::Rows);
        let history = history(&run, Depth::Etcd);
        let (view, measurements) =
            (history.view(&run, Locale::EN, Depth::Etcd), &history.measurements);
        let speaker = Speaker::new(run.lab(), Locale::EN, Depth::Etcd);
        let labels = Vec::from_iter(measurements.periods.all().map(|it| it.label(&speaker)));
        let figures = measurements.figures((0, u64::MAX)).line(Locale::EN);
        let (rows, result) = (rows(&history, &run, Locale::EN), view.result_line());
        format!("# {name}\n{rows}Labels: {labels:?}\n{figures}\n{result}\n")
    });
    expect_test::expect_file!["../periods.txt"].assert_eq(&Vec::from_iter(told).join("\n"));
}

#[test]
fn what_harms_no_client_has_a_row_and_a_reason_too() {
    let scripts = [
        "nodes=3\ncampaign 1\nrun until quiet\ncrash 3\nload 10/s\ntransfer-leadership from=1 to=3\nrun 2s",
        "nodes=3 snapshots=4/1 snapshot-ms-per-kib=8000\ncampaign 1\nrun until quiet\ncrash 3\nload 10/s\nrun 600ms\nrestart 3\nrun 12s",
        "nodes=3 seed=5 async-writes=true inflight=4\ncampaign 3\nrun until quiet\nload 5/s\nstall-disk 2 on\nrun 3s",
    ];
    let tell = |script| {
        let run = play(&format!("cluster {script}"));
        rows(&history(&run, Depth::Etcd), &run, Locale::EN)
    };
    expect_test::expect![[r#"
        1 Time out n1
        17 n1 becomes the leader in term 1
        94 Crash n3 [n3’s committed falls from 1 to 0, because the newer value was not fsynced.]
        95 Send 10 writes a second to n1
        96 n1 is asked to transfer leadership to n3
        117 1 write fails, and 7 are overdue [The leader drops proposals during the transfer to n3.]
        243 The transfer to n3 times out [n3 had not taken over within an election timeout.]

        1 Time out n1
        17 n1 becomes the leader in term 1
        94 Crash n3 [n3’s committed falls from 1 to 0, because the newer value was not fsynced.]
        95 Send 10 writes a second to n1
        333 Restart n3
        4410 n1 sends another snapshot to n3 [n1 had compacted the next entries while the previous snapshot was on its way, so n3 needs another snapshot.]
        4417 n3 installs the snapshot at index 4 (term 1), which replaces its log

        1 Time out n3
        21 n3 becomes the leader in term 1
        108 Send 5 writes a second to n3
        109 Stall the disk of n2
        678 n2 falls behind [Its replication waits for the stalled disk of n2.]
    "#]].assert_eq(&scripts.map(tell).join("\n"));
}

#[test]
fn elections_that_are_quicker_than_their_votes_are_a_cause_and_are_counted() {
    let script = "cluster nodes=5 seed=1 tick=30ms delay=100ms..300ms\nrun until leader max=60s\nload 5/s\nrun 10s";
    let found = causes(script);
    assert!(
        found.iter().any(|it| it.cause.contains("times out before its votes arrive")),
        "{found:?}"
    );
    assert!(history(&play(script), Depth::Etcd).measurements.figures((0, u64::MAX)).elections > 1);
}
