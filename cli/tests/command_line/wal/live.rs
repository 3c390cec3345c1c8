//! Follows the recovery advice of `wal`, `logs` and the manual on real clusters, with the etcd on
//! `PATH`: `cargo test -p raftglass wal::live -- --ignored`.
//!
//! `wal` reads the cluster's own directories. `logs` reads a recording of the same failure.
mod cluster;
mod operator;

use crate::support::{exits, repo_path};
use cluster::{Cluster, eventually, version};
use operator::Operator;

fn follow_wal(cluster: Cluster, directories: &str) -> Operator {
    let report = cluster.dir.exits(0, &format!("wal {directories}")).out;
    Operator::new(cluster, &report)
}

fn follow_logs(cluster: Cluster, recording: &str) -> Operator {
    let report = exits(0, &format!("logs tests/recordings/logs/{recording}")).out;
    Operator::new(cluster, &report)
}

/// Waits until the members have committed the keys so far to their databases.
fn flush(cluster: &Cluster, members: &[usize]) {
    for member in members {
        eventually(|| cluster.etcdctl(*member, "defrag"));
    }
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn a_restored_cluster_rejects_an_old_member() {
    let all = [1, 2, 3];
    let mut cluster = Cluster::new("restore", &all, "");
    flush(&cluster, &all);
    cluster.kill(&all);
    cluster.damage(1);
    cluster.damage(2);
    let mut operator = follow_wal(cluster, "m1 m2");
    operator.back_up_directories(&[1, 2]);
    let file = "backup1/member/snap/db";
    assert_eq!(operator.revision(file), 2);
    operator.restore(file, 1, &all);
    operator.restore(file, 2, &all);
    operator.cluster.put(1, "second");

    let cluster = &mut operator.cluster;
    cluster.start(3, "");
    eventually(|| {
        let log = cluster.dir.read("m3.log");
        log.contains("cluster ID mismatch").then_some(()).ok_or(log)
    });
    let read = cluster.etcdctl(3, "get first --command-timeout 2s");
    assert!(read.is_err(), "the old member serves reads: {read:?}");
    cluster.kill(&[3]);

    operator.restore(file, 3, &all);
    operator.cluster.assert_keys(&all, &["first", "second"]);
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn a_forced_member_grows_into_a_cluster_again() {
    let mut cluster = Cluster::new("force", &[1, 2, 3], "");
    if version() >= (4, 0) {
        // A learner can still be listed after the forced start.
        let add = format!("member add m4 --learner --peer-urls {}", cluster.peer_url(4));
        eventually(|| cluster.etcdctl(1, &add));
    }
    cluster.put(1, "kept");
    cluster.put(1, "last");
    flush(&cluster, &[1]);
    cluster.kill(&[1, 2, 3]);
    let mut operator = follow_wal(cluster, "m1");
    operator.back_up_directories(&[1]);
    let flag = operator.printed("--force-new-cluster", &[]);
    operator.cluster.start(1, &flag);
    operator.cluster.put(1, "second");
    operator.connect(1);
    if !matches!(version(), (5, 22..) | (6, 1..) | (7.., _)) {
        operator.run("snapshot save", &[("FILE", "forced.db")]);
        operator.cluster.kill(&[1]);
        operator.restore("forced.db", 1, &[1]);
        operator.cluster.put(1, "second");
    }
    operator.replace(&[2, 4]);
    let keys = ["first", "kept", "last", "second"];
    operator.cluster.assert_keys(&[1, 2, 4], &keys);

    let mut operator = follow_logs(operator.cluster, "recoveries/five-forced/after");
    operator.connect(1);
    let hashes = operator.run("endpoint hashkv", &[]);
    let hashes = Vec::from_iter(hashes.lines().map(|line| line.split(", ").nth(1)));
    assert_eq!(hashes, [hashes[0]; 3]);
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn two_damaged_members_of_five_are_replaced() {
    let all = [1, 2, 3, 4, 5];
    let mut cluster = Cluster::new("replace-two", &all, "");
    cluster.kill(&[4, 5]);
    cluster.damage(4);
    cluster.damage(5);
    cluster.put(1, "second");
    let mut operator = follow_wal(cluster, "m1 m2 m3 m4 m5");
    operator.connect(1);
    operator.check_and_back_up(&[1, 2, 3]);
    operator.replace(&[4, 5]);
    operator.cluster.assert_keys(&all, &["first", "second"]);
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn the_member_whose_log_shows_damage_is_replaced() {
    let mut cluster = Cluster::new("replace-one", &[1, 2, 3], "");
    cluster.kill(&[3]);
    cluster.put(1, "second");
    let mut operator = follow_logs(cluster, "recoveries/replaced-by-learner/before");
    operator.connect(1);
    operator.check_and_back_up(&[1, 2]);
    operator.replace(&[3]);
    operator.cluster.assert_keys(&[3], &["first", "second"]);

    let mut operator = follow_logs(operator.cluster, "faults/quorum-lost");
    operator.connect(1);
    operator.run("endpoint health --cluster", &[]);
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn the_only_member_is_restored_from_its_database() {
    let mut cluster = Cluster::new("only-member", &[1], "");
    flush(&cluster, &[1]);
    cluster.kill(&[1]);
    cluster.damage(1);
    let mut operator = follow_logs(cluster, "recoveries/single-damaged/before");
    operator.back_up_directories(&[1]);
    let file = "backup1/member/snap/db";
    assert_eq!(operator.revision(file), 2);
    operator.restore(file, 1, &[1]);
    operator.cluster.assert_keys(&[1], &["first"]);
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn starting_an_added_voter_restores_the_quorum() {
    let cluster = Cluster::new("added-voter", &[1], "");
    let add = format!("member add m2 --peer-urls {}", cluster.peer_url(2));
    let added = eventually(|| cluster.etcdctl(1, &add));
    let mut operator = follow_logs(cluster, "recoveries/mistaken-add/before");
    operator.start_added(2, &added);
    operator.cluster.put(1, "second");
    operator.cluster.assert_keys(&[2], &["first", "second"]);
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn a_full_database_accepts_writes_again() {
    let cluster = Cluster::new("compact", &[1], "--quota-backend-bytes 1000000");
    let fill = format!("put first {}", "x".repeat(40_000));
    while cluster.etcdctl(1, &fill).is_ok() {}
    let mut operator = follow_logs(cluster, "recoveries/no-space/before");
    operator.connect(1);
    assert!(operator.run("alarm list", &[]).contains("NOSPACE"));
    operator.run("snapshot save", &[("FILE", "snapshot.db")]);
    let status = operator.run("endpoint status", &[]);
    let mut lines = status.lines();
    let revision = lines.find_map(|line| line.strip_prefix("\"Revision\" : "));
    operator.run("compaction", &[("REVISION", revision.expect(&status))]);
    operator.run("defrag", &[("CLIENT_URL", operator.cluster.client_url(1))]);
    operator.run("alarm disarm", &[]);
    assert_eq!(operator.cluster.etcdctl(1, &fill).as_deref(), Ok("OK\n"));
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn the_archive_that_the_manual_collects_is_readable() {
    let mut cluster = Cluster::new("collect", &[1], "");
    cluster.kill(&[1]);
    let manual = std::fs::read_to_string(repo_path("docs/your-own.md"));
    let manual = manual.expect("the manual exists").replace("```", "");
    let operator = Operator::new(cluster, &manual);
    operator.run("tar czf", &[("DATA_DIR", "m1")]);
    let report = operator.cluster.dir.shell(0, "$RAFTGLASS wal *.tar.gz").out;
    assert!(report.contains("put first") && !report.contains("incomplete"), "{report}");
}

#[test]
#[ignore = "needs etcd and etcdctl (Debian: etcd-server, etcd-client)"]
fn leadership_is_moved_before_maintenance() {
    let cluster = Cluster::new("move-leader", &[1, 2], "");
    let line = |second: u32, message: &str| {
        format!(r#"{{"level":"info","ts":"2026-03-04T05:00:{second:02}Z","msg":"{message}"}}"#)
    };
    let stopped_leader = [
        line(1, "a1 became leader at term 2"),
        line(1, "raft.node: a1 elected leader a1 at term 2"),
        line(20, "received signal; shutting down"),
    ];
    let successor = [
        line(1, "raft.node: a2 elected leader a1 at term 2"),
        line(22, "raft.node: a2 lost leader a1 at term 3"),
        line(22, "a2 became leader at term 3"),
        line(22, "raft.node: a2 elected leader a2 at term 3"),
    ];
    cluster.dir.write("a1.txt", stopped_leader.join("\n"));
    cluster.dir.write("a2.txt", successor.join("\n"));
    let report = cluster.dir.exits(0, "logs a1.txt a2.txt").out;

    // Returns the member's own ID and its leader's, in hexadecimal.
    let ids = |cluster: &Cluster, member| {
        let status = eventually(|| cluster.etcdctl(member, "endpoint status --write-out fields"));
        ["\"MemberID\" : ", "\"Leader\" : "].map(|field| {
            let id = status.lines().find_map(|line| line.strip_prefix(field));
            let id = id.and_then(|id| id.parse::<u64>().ok());
            format!("{:x}", id.expect("the status has the ID"))
        })
    };
    let [own, leader] = ids(&cluster, 1);
    let (leader, follower) = if own == leader { (1, 2) } else { (2, 1) };
    let [target, _] = ids(&cluster, follower);
    let operator = Operator::new(cluster, &report);
    let url = operator.cluster.client_url(leader);
    operator.run("LEADER_URL", &[("LEADER_URL", url), ("MEMBER_ID", &target)]);
    assert_eq!(ids(&operator.cluster, leader)[1], target);
}
