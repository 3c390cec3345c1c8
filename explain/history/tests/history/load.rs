//! Steady writes: the effects of the settings, and an oracle for the chart, the rows and the state.

mod fewest_faults;
pub(crate) mod oracle;
mod periods;

use crate::{history, play, rows};
use ::history::measurements::Figures;
use cluster::prng::Prng;
use i18n::Locale;
use i18n::rich_text::plain;
use narration::format::Depth;
use stops::{Outline, Shown, Transcript, load};
use test_support::sweep;
use timeline::Timeline;

/// Sends 200 writes to the leader of three nodes, at 50 a second.
fn under_load(settings: &str, fault: &str) -> Timeline {
    play(&format!(
        "cluster nodes=3 seed=1 {settings}\ncampaign 1\nrun 500ms\n{fault}\nload 50/s\nrun 4s\nload off\nrun 2s"
    ))
}

/// Returns the headlines under load. Of those that differ only in their disks, it keeps the last.
fn states(mut run: Timeline) -> Vec<String> {
    let (history, mut states) = (history(&run, Depth::Etcd), Vec::new());
    for position in (0..run.len()).step_by(17) {
        run.seek(position);
        let state = history.view(&run, Locale::EN, Depth::Etcd).load_state();
        states.extend(state.map(|it| plain(&it.headline)));
    }
    states.reverse();
    states.dedup_by_key(|it| it.split(" disk").next().unwrap().to_owned());
    states.reverse();
    states
}

#[test]
fn each_setting_has_its_effect_and_the_headline_names_the_queue() {
    let cases = [
        ("", "", "Writes commit"),
        ("inflight=1", "", "Writes commit"),
        ("inflight=1 max-size-per-msg=0", "", "(Inflights) and the size limit of n1"),
        ("", "set fsync=300ms node=3", "Writes commit"),
        ("", "set fsync=300ms node=1", "disk of the leader n1"),
        ("async-writes=true", "", "Writes commit"),
        ("fsync=100ms", "", "the leader n1 and the slow disks of n2, n3"),
        ("fsync=100ms async-writes=true group-commit=false", "", "the append thread"),
    ];
    let measure = |(settings, fault, state)| {
        let run = under_load(settings, fault);
        let Figures { succeeded, failed, median_ms, .. } =
            history(&run, Depth::Etcd).measurements.figures((0, u64::MAX));
        let states = states(run);
        assert!(
            states.len() <= 3 && states.last().unwrap().contains::<&str>(state),
            "{settings}{fault}: {states:?}"
        );
        assert_eq!(succeeded + failed, 200);
        (succeeded, median_ms.unwrap())
    };
    let [usual, batched, neither, slow_follower, slow_leader, asynchronous, slow, slow_thread] =
        cases.map(measure);
    for (answered, _) in [usual, batched, slow_follower, slow_leader, asynchronous, slow] {
        assert_eq!(answered, 200);
    }
    for (_, median) in [batched, slow_follower] {
        assert!(usual.1 < median && median < usual.1 * 5 / 4, "{median} against {}", usual.1);
    }
    assert!(neither.0 < 30 && neither.1 > 5 * batched.1, "{neither:?}");
    assert!(slow_leader.1 > 5 * slow_follower.1, "{slow_leader:?}");
    assert!(asynchronous.1 < usual.1 && slow.1 > 3 * usual.1);
    assert!(slow_thread.0 <= 100 && slow_thread.1 > slow.1, "{slow_thread:?}");
}

#[test]
fn with_a_group_commit_asynchronous_writes_are_no_slower_than_the_synchronous_loop() {
    let [synchronous, separate, grouped] =
        ["", "async-writes=true group-commit=false", "async-writes=true"].map(|settings| {
            let run = play(&format!(
                "cluster nodes=3 seed=2 fsync=120ms {settings}\ncampaign 1\nrun until quiet
                load 20/s\nrun 5s\nload off\nrun 3s"
            ));
            history(&run, Depth::Etcd).measurements.figures((0, u64::MAX))
        });
    assert_eq!([synchronous.failed, separate.failed, grouped.failed], [0, 40, 0]);
    assert!(grouped.median_ms <= synchronous.median_ms, "{:?}", grouped.median_ms);
}

#[test]
fn only_an_append_thread_without_a_group_commit_is_said_to_lack_one() {
    for has_group_commit in [false, true] {
        let mut run = under_load(
            &format!("fsync=500ms async-writes=true group-commit={has_group_commit}"),
            "",
        );
        let history = history(&run, Depth::Etcd);
        run.seek(run.summaries().partition_point(|it| it.at_ms <= 4_400));
        let state = history.view(&run, Locale::EN, Depth::Etcd).load_state().unwrap();
        assert!(plain(&state.headline).contains("append thread"), "{}", plain(&state.headline));
        assert_eq!(plain(&state.explanation).contains("group commit"), !has_group_commit);
    }
}

#[test]
fn without_the_clock_the_client_is_not_said_to_send() {
    let run = play("cluster nodes=3 clock=off\ncampaign 1\nstabilize\nload 5/s\nstabilize");
    let history = history(&run, Depth::Etcd);
    assert_eq!(history.measurements.figures((0, u64::MAX)), Figures::default());
    let state = history.view(&run, Locale::EN, Depth::Etcd).load_state().unwrap();
    assert!(plain(&state.headline).contains("sends nothing"));
    assert_eq!(plain(&state.explanation), "");
}

#[test]
fn routine_writes_have_no_row_and_no_line() {
    let mut run = under_load("", "");
    assert_eq!(rows(&history(&run, Depth::Etcd), &run, Locale::EN).lines().count(), 4);
    let mut transcript = Transcript::new(Locale::EN, Depth::Paper);
    run.seek(run.summaries().partition_point(|it| it.at_ms <= 500));
    while run.lab().now_ms() < 4_400 && run.step() {
        transcript.add_step(&run);
    }
    assert_eq!(transcript.lines().len(), 0);
}

#[test]
fn a_leader_whose_own_disk_lags_has_nothing_to_send_to_itself() {
    let run = under_load("fsync=100ms async-writes=true group-commit=false", "");
    let headline = narration::describe_step(run.lab(), &[], Depth::Etcd).headline_text(Locale::EN);
    assert_eq!(headline.matches("n1").count(), 1, "{headline}");
}

#[test]
fn a_follower_that_has_only_rejected_appends_has_no_row() {
    let run = play(
        "cluster nodes=5 delay=10ms\ncampaign 1\nrun until quiet\ncut 3->1\ncut 4->1\ncut 5->1
        cut 1->2\ncut 1->5\nload 10/s\nrun 250ms\nlink 1->2 whole\nlink 1->5 whole\nrun 200ms",
    );
    expect_test::expect![[r#"
        1 Time out n1
        32 n1 becomes the leader in term 1
        144 Cut 4 links
        145 Send 10 writes a second to n1
        234 Restore 2 links
        292 n2 has every committed entry, after 1 rejection [n2 lacked entry 3, which the append checked.]
    "#]]
    .assert_eq(&rows(&history(&run, Depth::Etcd), &run, Locale::EN));
}

#[test]
fn appends_that_overtake_each_other_share_a_row_while_it_is_true() {
    let run = play(
        "cluster nodes=3 seed=3 delay=5ms..80ms reorder=true\ncampaign 1\nrun until quiet
        load 40/s\nrun 1s",
    );
    expect_test::expect![[r#"
        1 Time out n1
        14 n1 becomes the leader in term 1
        99 Send 40 writes a second to n1
        522 n2, n3 have every committed entry, after 11 rejections in total [n3 lacked entry 4, which the append checked.]
        560 n2 has every committed entry, after 2 rejections
        736 n2, n3 have every committed entry, after 9 rejections in total [n3 lacked entry 10, which the append checked.]
        767 n2 has every committed entry, after 2 rejections
        833 n2, n3 have every committed entry, after 3 rejections in total [n3 lacked entry 21, which the append checked.]
        1187 n2, n3 have every committed entry, after 9 rejections in total [n3 lacked entry 22, which the append checked.]
        1302 n2, n3 have every committed entry, after 5 rejections in total [n2 lacked entry 33, which the append checked.]
        1489 n2, n3 have every committed entry, after 4 rejections in total [n2 lacked entry 36, which the append checked.]
    "#]].assert_eq(&rows(&history(&run, Depth::Etcd), &run, Locale::EN));
}

fn random_run(seed: u64) -> Timeline {
    let rng = &mut Prng::stream(seed, 1);
    let settings = [
        "",
        "async-writes=true",
        "inflight=2 max-size-per-msg=0",
        "snapshots=15/2",
        "prevote=true checkquorum=true",
        "duplication=10%",
        "host=etcdserver snapshots=15/2",
        "delay=5ms..80ms reorder=true",
        "async-writes=true group-commit=true fsync=50ms",
    ];
    let (nodes, settings) = (3 + 2 * rng.below(2), settings[seed as usize % settings.len()]);
    let mut script = format!(
        "cluster nodes={nodes} seed={seed} client-timeout=1s client-retries=1 {settings}\ncampaign 1\nrun 300ms\nload {}/s\nrun 600ms\n",
        rng.between((3, 20))
    );
    for round in 0..3 {
        let node = rng.between((1, 2));
        let (fault, repair) = match rng.below(7) {
            0 => (format!("crash {node}"), format!("restart {node}")),
            1 => (format!("isolate {node}"), "heal".into()),
            2 => (format!("pause {node}"), format!("resume {node}")),
            3 => (format!("set fsync=300ms node={node}"), "set fsync=10ms".into()),
            4 => ("set loss=40%".into(), "heal".into()),
            5 => ("crash 1\ncrash 2\ncrash 3".into(), "restart 1\nrestart 2\nrestart 3".into()),
            _ => ("load off".into(), "load 9/s 3".into()),
        };
        script += &format!(
            "{fault}\nput 3 x={round}\nget 3 a\nrun {}ms\n{repair}\nrun 700ms\n",
            rng.between((300, 2_500))
        );
    }
    // The last write is still open at the end.
    play(&format!("{script}load off\nrun 5s\nput 3 x=3"))
}

#[test]
fn every_figure_dot_row_and_state_agrees_with_the_events() {
    sweep::for_each(sweep::seeds(24), |seed| {
        let mut run = random_run(seed);
        oracle::assert_true(&format!("load {seed}"), &run, &history(&run, Depth::Etcd));

        // Play finds its stops without the outline, but the step buttons must visit them too.
        let (recorded, mut outline) = (run.clone(), Outline::default());
        run.seek(0);
        while run.position() < run.len() && run.step() {
            if run.lab().cluster().unwrap().load().is_some() && load::is_turning_point(&run) {
                assert!(
                    outline.of(&recorded, Shown::logs(Depth::Etcd)).at(run.position()).is_some()
                );
            }
        }
    });
}
