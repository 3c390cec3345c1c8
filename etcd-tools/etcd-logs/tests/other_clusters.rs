//! A log from an unrelated cluster is named in the summary, and changes nothing else in it.
//! Several such logs get no diagnosis.
use crate::support::{files, kinds, read_named, recorded, recording, recordings, texts};
use etcd_logs::{Analysis, Language};
use test_support::sweep;

fn analyze(logs: &[String]) -> Analysis {
    let names = (1..).map(|number| format!("{number}.log"));
    read_named(names.zip(logs)).analysis()
}

#[test]
fn an_unrelated_log_changes_no_outage() {
    let unrelated = texts(&recording("killed-5-old")).remove(4);
    let mut failures = Vec::new();
    for directory in sweep::sample(recordings()) {
        let logs = texts(&files(&directory));
        // With one log each, neither cluster is the main one. Clusters of five share member ids.
        if matches!(logs.len(), 1 | 5) {
            continue;
        }
        let expected = analyze(&logs);
        for year in [2025, 2026, 2027] {
            let moved = unrelated.replace("2026-", &format!("{year}-"));
            let moved = moved.replace("2026/", &format!("{year}/"));
            let analysis = analyze(&[&logs[..], &[moved]].concat());
            assert_eq!(analysis.timers, expected.timers, "{directory:?}");
            assert_eq!(analysis.pre_vote, expected.pre_vote, "{directory:?}");
            for language in [Language::English, Language::Chinese] {
                let summary = analysis.summary(language);
                let added = summary.strip_prefix(&expected.summary(language));
                if !added.is_some_and(|added| added.contains("**m5**")) {
                    failures.push(format!("{directory:?}, {year}: {summary}"));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn logs_that_end_during_startup_show_no_outage_if_an_unrelated_log_continues() {
    let mut logs = texts(&recording("hand-over"));
    for log in &mut logs {
        let lines = log.split_inclusive('\n');
        let is_early = |line: &&str| !line.contains("new election") && !line.contains("MsgVote");
        *log = lines.take_while(is_early).collect();
    }
    assert_eq!(analyze(&logs).outages().count(), 0);
    logs.push(texts(&recording("killed-5-old")).remove(4));
    assert_eq!(analyze(&logs).outages().count(), 0);
}

#[test]
fn names_every_unrelated_member_and_tells_namesakes_apart() {
    let namesake = r#"
{"level":"info","ts":"2026-12-18T16:54:35.000Z","msg":"starting an etcd server","name":"m2"}
{"level":"info","ts":"2026-12-18T16:54:35.100Z","msg":"b7 became leader at term 9"}
"#;
    let mut logs = texts(&recording("hand-over"));
    logs.push(namesake.to_owned());
    logs.push(texts(&recording("killed-5-old")).remove(4));
    let analysis = analyze(&logs);
    for language in [Language::English, Language::Chinese] {
        let summary = analysis.summary(language);
        assert!(summary.contains("**m2 (b7)**"), "{summary}");
        assert!(summary.contains("**m5**"), "{summary}");
    }
}

/// Returns the logs of a healthy cluster that shares no id or peer URL with those in `faults`.
fn healthy_cluster() -> Vec<String> {
    let mut logs = files(&recorded("etcd-3.5/hand-over"));
    logs.retain(|file| file.extension().is_some_and(|it| it == "gz"));
    texts(&logs)
}

#[test]
fn the_logs_of_two_clusters_get_no_diagnosis_in_either_order() {
    let healthy = healthy_cluster();
    for directory in sweep::sample(recordings()) {
        let logs = texts(&files(&directory));
        // A single log is ignored beside several, but not beside one.
        let healthy = &healthy[..if logs.len() == 1 { 1 } else { 3 }];
        for both in [[&logs[..], healthy].concat(), [healthy, &logs[..]].concat()] {
            let analysis = analyze(&both);
            assert!(analysis.findings.is_empty() && analysis.leaders.is_empty(), "{directory:?}");
            let sizes = Vec::from_iter(analysis.clusters.iter().map(|it| it.files.len()));
            assert!(sizes.len() > 1 && sizes.contains(&healthy.len()), "{directory:?}: {sizes:?}");
        }
    }
}

#[test]
fn no_fault_of_an_unrelated_member_is_a_finding() {
    let healthy = healthy_cluster();
    let expected = analyze(&healthy);
    for directory in sweep::sample(recordings()) {
        // A process that fails before Raft starts logs no id that would show its cluster.
        let logs = texts(&files(&directory)).into_iter();
        for log in logs.filter(|log| log.contains("became follower")) {
            let analysis = analyze(&[&healthy[..], &[log]].concat());
            assert_eq!(kinds(&analysis), kinds(&expected), "{directory:?}");
            assert_eq!((analysis.start, analysis.end), (expected.start, expected.end));
        }
    }
}

#[test]
fn two_clusters_in_one_file_get_the_findings_of_only_one() {
    let logs = [healthy_cluster(), texts(&recording("paused"))];
    let alone = logs.each_ref().map(|it| kinds(&analyze(it)));
    for [first, second] in [[0, 1], [1, 0]] {
        let analysis = analyze(&[logs[first].concat() + &logs[second].concat()]);
        assert!(alone.contains(&kinds(&analysis)), "{}", analysis.summary(Language::English));
        assert!(analysis.describe_other_clusters(Language::English).is_some());
    }
}
