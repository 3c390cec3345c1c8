//! The history of known runs, and two oracles for random ones: of the fates, and of the words.

mod elections;
mod fates;
mod load;
mod words;

use expect_test::{expect, expect_file};
use history::{Fate, History, HistoryReader, Row};
use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use status::Status;
use std::assert_matches;
use std::path::Path;
use timeline::Timeline;

const SPLIT: &str = include_str!("split.raft");
const FIGURE_8: &str = include_str!("../../../../sim/scenarios/figure-8.raft");
const LED: &str = "campaign 1\nrun 300ms\n";

fn play(script: &str) -> Timeline {
    script::play(script, &Default::default()).unwrap().timeline
}

fn history(run: &Timeline, depth: Depth) -> History {
    HistoryReader::default().read(run, depth, usize::MAX).clone()
}

fn rows(history: &History, run: &Timeline, locale: Locale) -> String {
    let row = |(_, row): (usize, Row)| {
        let reason = row.reason.map(|it| format!(" [{it}]")).unwrap_or_default();
        format!("{} {}{reason}\n", row.position, row.text)
    };
    let (view, end) = (history.view(run, locale, Depth::Etcd), run.position());
    view.rows(0..history.rows_until(end), end).into_iter().map(row).collect()
}

fn result(history: &History, run: &Timeline, locale: Locale) -> Option<String> {
    let since = history.experiment_start(run.position());
    let result = history.view(run, locale, Depth::Etcd).conclusion(since)?;
    Some(format!("{} / {}", plain(&result.headline), plain(&result.explanation)))
}

/// Returns the name and the run of each script in a directory.
fn runs_in(directory: &str) -> Vec<(String, Timeline)> {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/history").join(directory);
    let case = |path: std::path::PathBuf| {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        (name, play(&std::fs::read_to_string(path).unwrap()))
    };
    user_files::list(&directory).unwrap().into_iter().map(case).collect()
}

/// Returns the rows, the counts, and the result of every rest.
fn summary(script: &str) -> String {
    let mut run = play(script);
    let history = history(&run, Depth::Etcd);
    let mut lines =
        vec![rows(&history, &run, Locale::EN) + &history.counts_at(run.len()).text(Locale::EN)];
    for position in 0..=run.len() {
        run.seek(position);
        if Status::of(run.lab()).is_at_rest() {
            lines.extend(result(&history, &run, Locale::EN));
        }
    }
    lines.dedup();
    lines.iter().map(|line| format!("{}\n", line.trim_end())).collect()
}

#[test]
fn experiments_have_their_rows_and_results() {
    expect_file!["split.txt"].assert_eq(&summary(SPLIT));
    expect_file!["burst.txt"].assert_eq(&summary(include_str!("burst.raft")));
    expect_file!["long.txt"].assert_eq(&summary(include_str!("long.raft")));
}

#[test]
fn every_action_has_its_outcome_and_the_worst_news_comes_first() {
    let told = runs_in("cases").into_iter().map(|(name, run)| {
        let history = history(&run, Depth::Etcd);
        let result = history.view(&run, Locale::EN, Depth::Etcd).result_line();
        format!("# {name}\n{}{result}\n", rows(&history, &run, Locale::EN))
    });
    expect_file!["cases.txt"].assert_eq(&Vec::from_iter(told).join("\n"));
}

#[test]
fn a_write_is_decided_while_two_logs_still_hold_it() {
    let mut run = play(SPLIT);
    let history = history(&run, Depth::Etcd);
    let fate = |position| &history.operation(0).verdict_at(position).unwrap().fate;
    assert_matches!((fate(460), fate(461)), (Fate::Undecided(_), Fate::Never(_)));
    run.seek(461);
    for node in [2, 3] {
        assert_eq!(&*run.lab().entries(node, 2..=2)[0].text, "x=1");
    }
}

#[test]
fn the_paper_view_commits_a_write_before_the_next_leader_is_elected() {
    let run = play(SPLIT);
    let committed = |depth| history(&run, depth).counts_at(1_000).committed;
    assert_eq!((committed(Depth::Paper), committed(Depth::Etcd)), (3, 2));
}

#[test]
fn the_entry_of_figure_8_is_undecided_on_a_majority_and_has_both_endings() {
    let (start, _) = FIGURE_8.split_once("ask committed-yet").unwrap();
    let on_majority = play(start).len();
    for depth in Depth::ALL {
        for (script, survives) in
            [(FIGURE_8, false), (&format!("{start}stabilize\ncrash 1\n"), true)]
        {
            let history = history(&play(script), depth);
            assert_eq!(history.counts_at(on_majority).undecided, 1);
            let counts = history.counts_at(usize::MAX);
            assert_eq!((counts.committed == 1, counts.never == 1), (survives, !survives));
        }
    }
}

#[test]
fn proposals_with_one_text_have_their_own_fates() {
    let script =
        "propose 2 x=1\npropose 3 x=1\ncrash 2\nrun 10ms\nduplicate type=MsgProp\nrun 500ms";
    expect![[r#"
        1 Time out n1
        17 n1 becomes the leader in term 1
        95 Propose x=1 to n2
        96 Propose x=1 to n3
        97 Crash n2 [n2’s committed falls from 1 to 0, because the newer value was not fsynced.]
        97 x=1 can never commit [It was only in n2’s memory when it crashed.]
        102 MsgProp from n3 to n1 is duplicated
        144 x=1 is committed
        150 x=1 is committed a second time [A plain proposal has no request id, so the state machine applies every copy.]
        2 writes: 1 committed, 1 never will, 0 undecided
        x=1 was lost with n2, but x=1 survived. / x=1 was only in n2’s memory when it crashed. n2 is still down.
    "#]].assert_eq(&summary(&format!("cluster nodes=3 seed=1\n{LED}{script}")));
}

#[test]
fn a_new_retry_limit_overturns_a_verdict() {
    let script = "isolate 2\nput 2 x=1\nrun 100ms\nheal\nset client-retries=1\nrun 3s";
    expect![[r#"
        1 Time out n1
        17 n1 becomes the leader in term 1
        95 Isolate n2
        96 Propose x=1 to n2
        98 x=1 can never commit
        109 Heal the network
        110 The client timeout is now 2000 ms, and the retry limit is 1
        110 x=1 is undecided again
        414 The client retries x=1 on n3 [The previous attempt, on n2, timed out.]
        475 x=1 is committed
        1 write: 1 committed, 0 never will, 0 undecided
        n1 is the leader, and has a quorum. / n2 is still cut off from the leader.
        x=1 can never commit. / n2 forwarded it to n1, but the message was lost. n2 is still cut off from the leader.
        x=1 is undecided. / No copy can commit, but the client can still retry.
        x=1 is committed and applied on every node. /
    "#]].assert_eq(&summary(&format!("cluster nodes=3 seed=1\n{LED}{script}")));
}

#[test]
fn a_lost_disk_overturns_a_commit() {
    let script = "isolate 3\nput 1 x=1\nrun 300ms\ncrash 1\ncrash 2\nlose-disk 2\nrestart 2\nheal\ncampaign 3\nrun 1s";
    expect![[r#"
        1 Time out n1
        17 n1 becomes the leader in term 1
        95 Isolate n3
        96 Propose x=1 to n1
        133 x=1 is committed
        167 Crash n1, n2 [n1’s committed falls from 2 to 1, because the newer value was not fsynced.]
        168 Replace the disk of n2
        169 Restart n2
        170 Heal the network
        171 Time out n3
        186 n3 becomes the leader in term 2
        186 Violation: n3 is the leader in term 2 but lacks x=1, which was committed [The invariant is “Leader Completeness”.]
        219 n2 catches up after 1 rejection [n2 lacked entry 1, which the append checked.]
        229 x=1 was committed, but is replaced [At its index (2), a node has committed another entry. Its client was told that it had succeeded.]
        229 Violation: A client was told that x=1 succeeded, but n3 has the no-op entry of term 2 at that write’s index [The invariant is “State Machine Safety”.]
        1 write: 0 committed, 1 never will, 0 undecided
        n1 is the leader, and has a quorum. / n3 is still cut off from the leader.
        x=1 is committed and applied on n1, n2. / n3 is still cut off from the leader.
        An invariant was violated: Leader Completeness. / x=1 was committed, but is replaced. n3 is the new leader, in term 2.
    "#]].assert_eq(&summary(&format!("cluster nodes=3 seed=1\n{LED}{script}")));
}

#[test]
fn a_write_without_a_quorum_waits_and_reads_and_members_have_results() {
    let script = "crash 2\ncrash 3\nput 1 x=1\nrun 300ms\nrestart 2\nrun 500ms\nget 1 x\nrun 300ms\npropose-conf-change 1 r3\nrun 500ms";
    expect![[r#"
        1 Time out n1
        17 n1 becomes the leader in term 1
        96 Crash n2, n3 [n2’s committed falls from 1 to 0, because the newer value was not fsynced.]
        97 Propose x=1 to n1
        130 Restart n2
        172 n2 catches up after 2 rejections [n2 lacked entry 2, which the append checked.]
        181 x=1 is committed
        219 Send a ReadIndex read of x to n1
        235 The response to a ReadIndex read of x is “1”
        264 Propose the membership change “remove n3” to n1
        303 The new configuration has the voters n1, n2
        1 write: 1 committed, 0 never will, 0 undecided
        n1 is the leader, and has a quorum. / n2 is still down.
        No node can reach a working quorum. / x=1 waits for a quorum. n2, n3 are still down.
        n2 has caught up. / x=1 is committed and applied on n1, n2. n3 is still down.
        n1 is the leader, and has a quorum. / n3 is still down.
        The response to a ReadIndex read of x was “1”. / n3 is still down.
        The new configuration has the voters n1, n2. / n3 is still down.
    "#]]
    .assert_eq(&summary(&format!("cluster nodes=3 seed=1\n{LED}{script}")));
}

#[test]
fn a_reader_that_has_seen_other_branches_has_the_same_rows() {
    let (mut run, mut reader) = (play(SPLIT), HistoryReader::default());
    for fork in [1_500, 913, 300] {
        reader.read(&run, Depth::Etcd, usize::MAX);
        run.seek(fork);
        run.push(cluster::input::Input::Node(4, cluster::input::NodeInput::Crash)).unwrap();
        (0..400).for_each(|_| assert!(run.step()));
        let kept = rows(reader.read(&run, Depth::Etcd, usize::MAX), &run, Locale::EN);
        assert_eq!(kept, rows(&history(&run, Depth::Etcd), &run, Locale::EN));
    }
}
