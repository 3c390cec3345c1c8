//! Tests forced starts, restores and replaced members on small generated logs, each in the format
//! of etcd 3.3 and of later versions.
mod support;

use etcd_logs::{Analysis, FindingKind, Language};
use std::fmt::Write;
use support::{kinds, read_named, summary};

const IDS: [u64; 3] = [0xa1, 0xa2, 0xa3];
const NEW_IDS: [u64; 3] = [0xb1, 0xb2, 0xb3];
const CLUSTER: u64 = 0xc1;
const NEW_CLUSTER: u64 = 0xc2;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Format {
    /// etcd 3.3, which never lists the voters.
    Capnslog,
    Zap,
}

/// The data directory with which a member starts.
#[derive(Clone, Copy, PartialEq)]
enum Data {
    Empty,
    Restored,
    /// The member's own, which ends in this term.
    Kept(u64),
    /// As `Kept`, but with `--force-new-cluster`.
    Forced(u64),
}

/// Writes the logs of the members `m0`, `m1` and `m2`.
struct Cluster {
    format: Format,
    millis: u64,
    ids: [u64; 3],
    cluster: u64,
    logs: [String; 3],
}

impl Cluster {
    /// Returns a running cluster of this size, in which `m0` has led term 2 for a while.
    fn new(format: Format, size: usize) -> Self {
        let mut cluster = Self {
            format,
            millis: 0,
            ids: IDS,
            cluster: CLUSTER,
            logs: Default::default(),
        };
        let members = &[0, 1, 2][..size];
        cluster.start_all(members, Data::Empty).elect(members, 2);
        cluster
    }

    fn wait(&mut self, seconds: u64) -> &mut Self {
        self.millis += seconds * 1_000;
        self
    }

    /// Writes one line: `old` in etcd 3.3's format, otherwise `message` with `fields`.
    fn line(&mut self, member: usize, old: &str, message: &str, fields: &str) {
        self.millis += 1;
        let (seconds, millis) = (self.millis / 1_000, self.millis % 1_000);
        let time = format!("10:{:02}:{:02}.{millis:03}", seconds / 60, seconds % 60);
        let log = &mut self.logs[member];
        let _ = match self.format {
            Format::Capnslog if old.is_empty() => Ok(()),
            Format::Capnslog => writeln!(log, "2026-12-01 {time}000 I | etcdserver: {old}"),
            Format::Zap => writeln!(
                log,
                r#"{{"level":"info","ts":"2026-12-01T{time}Z","caller":"a/b.go:1","msg":"{message}"{fields}}}"#
            ),
        };
    }

    /// Writes a line of the Raft library, in which `@` stands for the member's id.
    fn raft(&mut self, member: usize, text: &str) {
        let text = text.replace('@', &format!("{:x}", self.ids[member]));
        self.line(member, &text, &text, "");
    }

    fn voters(&mut self, member: usize, voters: &[usize]) -> &mut Self {
        let ids: Vec<_> = voters.iter().map(|it| self.ids[*it].to_string()).collect();
        let (id, ids) = (self.ids[member], ids.join(" "));
        self.line(
            member,
            "",
            &format!("{id:x} switched to configuration voters=({ids})"),
            "",
        );
        self
    }

    fn start_process(&mut self, member: usize) {
        let name = format!(r#","name":"m{member}""#);
        self.line(
            member,
            &format!("name = m{member}"),
            "starting an etcd server",
            &name,
        );
    }

    fn start(&mut self, member: usize, data: Data, voters: &[usize]) -> &mut Self {
        self.start_process(member);
        let (old, new, term) = match data {
            Data::Empty => ("starting", "starting local member", 0),
            Data::Restored => ("restarting", "restarting local member", 1),
            Data::Kept(term) => ("restarting", "restarting local member", term),
            Data::Forced(term) => ("forcing restart of", "forcing restart member", term),
        };
        let (id, cluster) = (self.ids[member], self.cluster);
        let fields = format!(r#","local-member-id":"{id:x}","cluster-id":"{cluster:x}""#);
        self.line(
            member,
            &format!("{old} member {id:x} in cluster {cluster:x}"),
            new,
            &fields,
        );
        self.raft(member, &format!("@ became follower at term {term}"));
        let state = format!("term: {term}, commit: 3, applied: 0, lastindex: 3, lastterm: {term}");
        self.raft(member, &format!("newRaft @ [peers: [], {state}]"));
        self.voters(member, voters)
    }

    fn start_all(&mut self, members: &[usize], data: Data) -> &mut Self {
        for member in members {
            self.start(*member, data, members);
        }
        self
    }

    fn follow(&mut self, member: usize, leader: usize, term: u64) -> &mut Self {
        let leader = self.ids[leader];
        self.raft(
            member,
            &format!("raft.node: @ elected leader {leader:x} at term {term}"),
        );
        self
    }

    /// Lets the first of `members` win an election, and the cluster run for 30 seconds.
    fn elect(&mut self, members: &[usize], term: u64) -> &mut Self {
        let (leader, log) = (members[0], "[logterm: 1, index: 3");
        self.wait(1).raft(
            leader,
            &format!("@ is starting a new election at term {}", term - 1),
        );
        self.raft(leader, &format!("@ became candidate at term {term}"));
        for &voter in &members[1..] {
            let (from, to) = (self.ids[leader], self.ids[voter]);
            self.raft(
                leader,
                &format!("@ {log}] sent MsgVote request to {to:x} at term {term}"),
            );
            self.raft(voter, &format!("@ became follower at term {term}"));
            self.raft(
                voter,
                &format!("@ {log}, vote: 0] cast MsgVote for {from:x} {log}] at term {term}"),
            );
            self.raft(
                leader,
                &format!("@ received MsgVoteResp from {to:x} at term {term}"),
            );
        }
        self.raft(leader, &format!("@ became leader at term {term}"));
        for member in members {
            self.follow(*member, leader, term);
        }
        self.run(members)
    }

    fn run(&mut self, members: &[usize]) -> &mut Self {
        self.wait(30);
        for member in members {
            self.line(*member, "saved snapshot at index 9", "saved snapshot", "");
        }
        self
    }

    fn stop(&mut self, members: &[usize]) -> &mut Self {
        for member in members {
            let old = "received terminated signal, shutting down...";
            self.line(*member, old, "received signal; shutting down", "");
        }
        self
    }

    /// Lets `member` log that `peer` was removed.
    fn remove(&mut self, member: usize, peer: usize) -> &mut Self {
        let id = self.ids[peer];
        let old = format!("removed member {id:x} from cluster {CLUSTER:x}");
        let fields = format!(r#","removed-remote-peer-id":"{id:x}""#);
        self.line(member, &old, "removed member", &fields);
        self
    }

    /// Stops `peers`, so that `m0` steps down from `term`.
    fn lose_quorum(&mut self, peers: &[usize], term: u64) -> &mut Self {
        self.stop(peers).wait(2);
        self.raft(0, "@ stepped down to follower since quorum is not active");
        self.raft(0, &format!("@ became follower at term {term}"));
        self.run(&[0])
    }

    /// Loses `m1` and `m2`, and lets `m0` lead term 3 after a forced start.
    fn force(&mut self) -> &mut Self {
        self.lose_quorum(&[1, 2], 2).stop(&[0]).wait(2);
        self.start(0, Data::Forced(2), &[0, 1, 2])
            .remove(0, 1)
            .remove(0, 2);
        self.voters(0, &[0]).elect(&[0], 3)
    }

    /// Starts a member under a new id, and lets it follow `m0`.
    fn add(&mut self, member: usize, voters: &[usize], term: u64) -> &mut Self {
        self.ids[member] = NEW_IDS[member];
        for voter in voters.iter().filter(|voter| **voter != member) {
            self.voters(*voter, voters);
        }
        self.start(member, Data::Empty, voters)
            .follow(member, 0, term)
            .run(voters)
    }

    fn analyze(&self) -> Analysis {
        read_named(["m0.log", "m1.log", "m2.log"].into_iter().zip(&self.logs)).analysis()
    }
}

/// Runs a scenario in both formats, and checks the leaders as `name:term` and the problems.
#[track_caller]
fn check(
    size: usize,
    scenario: impl Fn(&mut Cluster),
    leaders: &str,
    problems: &[FindingKind],
) -> [Analysis; 2] {
    [Format::Capnslog, Format::Zap].map(|format| {
        let mut cluster = Cluster::new(format, size);
        scenario(&mut cluster);
        let analysis = cluster.analyze();
        let found: Vec<_> = (analysis.leaders.iter())
            .map(|it| format!("{}:{}", analysis.members[it.leader].label(), it.term))
            .collect();
        let mut kinds = kinds(&analysis);
        assert!(!kinds.contains(&FindingKind::ClocksDiffer), "{format:?}");
        kinds.retain(|kind| !kind.is_harmless());
        let details = format!("{format:?}\n{}", summary(&analysis));
        assert_eq!(
            (&*found.join(" "), &kinds[..]),
            (leaders, problems),
            "{details}"
        );
        analysis
    })
}

/// Asserts that the summary contains a phrase in each language.
#[track_caller]
fn assert_summary(analysis: &Analysis, english: &str, chinese: &str) {
    for (language, phrase) in [(Language::English, english), (Language::Chinese, chinese)] {
        let text = analysis.summary(language);
        assert!(text.contains(phrase) && !text.contains('{'), "{text}");
    }
}

#[track_caller]
fn assert_recovered(analysis: &Analysis) {
    assert!(
        analysis.gaps.iter().all(|gap| gap.until.is_some()),
        "{}",
        summary(analysis)
    );
    assert_summary(analysis, "is the leader when the logs end", "日志结束时");
}

fn first_advice(analysis: &Analysis) -> String {
    analysis
        .explain(&analysis.findings[0], Language::English)
        .remedy
}

#[test]
fn a_forced_start_ends_the_loss_of_quorum() {
    let scenario = |it: &mut Cluster| _ = it.force().add(1, &[0, 1], 3);
    for analysis in check(3, scenario, "m0:2 m0:3", &[FindingKind::QuorumLost]) {
        assert_recovered(&analysis);
        assert_summary(&analysis, "**m0** was started with `--force", "以 `--force");
        assert!(first_advice(&analysis).starts_with("Remove the `force-new-cluster` setting"));
    }
}

#[test]
fn a_forced_cluster_that_has_grown_can_lose_its_quorum_again() {
    let scenario = |it: &mut Cluster| _ = it.force().add(1, &[0, 1], 3).lose_quorum(&[1], 3);
    for analysis in check(3, scenario, "m0:2 m0:3", &[FindingKind::QuorumLost; 2]) {
        assert_eq!(analysis.findings[0].until, None);
        assert!(
            !analysis
                .summary(Language::English)
                .contains("is the leader")
        );
    }
}

#[test]
fn a_restore_starts_a_new_history_with_the_same_or_new_ids() {
    for (ids, id) in [(IDS, CLUSTER), (NEW_IDS, NEW_CLUSTER)] {
        let scenario = |it: &mut Cluster| {
            it.stop(&[1, 2, 0]).wait(20);
            (it.ids, it.cluster) = (ids, id);
            it.start_all(&[0, 1, 2], Data::Restored)
                .elect(&[0, 1, 2], 2);
            it.stop(&[1, 2, 0]).wait(20);
            it.start_all(&[0, 1, 2], Data::Restored)
                .elect(&[1, 0, 2], 2);
        };
        for analysis in check(3, scenario, "m0:2 m0:2 m1:2", &[FindingKind::Unknown]) {
            assert_recovered(&analysis);
            assert!(analysis.findings[0].is_recovery());
            assert_summary(&analysis, "restored from a backup", "从备份恢复");
            assert_eq!(analysis.votes.len(), 6);
            assert!(analysis.spans.iter().all(|span| span.term <= 2));
            assert!(analysis.members.iter().all(|member| !member.foreign));
        }
    }
}

#[test]
fn one_restored_member_can_replace_a_cluster_of_three() {
    let scenario = |it: &mut Cluster| {
        it.lose_quorum(&[1, 2], 2).stop(&[0]).wait(5);
        (it.ids, it.cluster) = (NEW_IDS, NEW_CLUSTER);
        it.start_all(&[0], Data::Restored)
            .elect(&[0], 2)
            .add(1, &[0, 1], 2);
    };
    for analysis in check(3, scenario, "m0:2 m0:2", &[FindingKind::QuorumLost]) {
        assert_recovered(&analysis);
        assert!(first_advice(&analysis).contains("not in the backup"));
    }
}

#[test]
fn empty_data_directories_on_all_members_start_a_new_history() {
    let scenario = |it: &mut Cluster| {
        it.stop(&[1, 2, 0]).wait(20);
        it.start_all(&[0, 1, 2], Data::Empty).elect(&[2, 0, 1], 2);
    };
    for analysis in check(3, scenario, "m0:2 m2:2", &[FindingKind::Unknown]) {
        assert_summary(
            &analysis,
            "none of its earlier data",
            "不包含之前的任何数据",
        );
    }
}

#[test]
fn a_member_that_is_restored_alone_does_not_replace_a_running_cluster() {
    let scenario = |it: &mut Cluster| {
        it.stop(&[2]).wait(5);
        (it.ids[2], it.cluster) = (NEW_IDS[2], NEW_CLUSTER);
        it.start_all(&[2], Data::Restored)
            .elect(&[2], 2)
            .run(&[0, 1, 2]);
    };
    for analysis in check(3, scenario, "m0:2", &[]) {
        assert_eq!(analysis.leaders[0].until, None);
    }
}

#[test]
fn an_ordinary_restart_is_not_a_recovery() {
    let scenario = |it: &mut Cluster| {
        it.stop(&[1, 2, 0]).wait(20);
        it.start_all(&[0, 1, 2], Data::Kept(2)).elect(&[1, 0, 2], 3);
    };
    check(3, scenario, "m0:2 m1:3", &[]);
}

#[test]
fn a_member_that_is_added_again_under_its_name_needs_no_action() {
    let scenario = |it: &mut Cluster| {
        it.remove(0, 2)
            .voters(0, &[0, 1])
            .voters(1, &[0, 1])
            .stop(&[2]);
        it.wait(10).add(2, &[0, 1, 2], 2);
    };
    for analysis in check(3, scenario, "m0:2", &[FindingKind::Removed]) {
        assert_recovered(&analysis);
        assert_summary(&analysis, "rejoined under the new id b3", "新的 ID b3");
        assert!(first_advice(&analysis).contains("no further action"));
    }
}

#[test]
fn the_log_of_a_replaced_member_alone_shows_that_it_is_back() {
    let mut cluster = Cluster::new(Format::Zap, 3);
    cluster.stop(&[2]).wait(10).add(2, &[0, 1, 2], 2);
    let removed = format!(r#","removed-remote-peer-id":"{:x}""#, IDS[2]);
    cluster.line(2, "", "removed member", &removed);
    let analysis = read_named([("m2.log", &cluster.logs[2])]).analysis();
    assert_summary(&analysis, "rejoined under the new id b3", "新的 ID b3");
}

#[test]
fn the_only_member_leads_until_its_shutdown_even_if_its_restarts_fail() {
    let mut cluster = Cluster::new(Format::Zap, 1);
    cluster.stop(&[0]);
    for _ in 0..2 {
        cluster.wait(3).start_process(0);
        cluster.line(
            0,
            "",
            "discovery failed",
            r#","error":"walpb: crc mismatch""#,
        );
    }
    let fatal = |line: &str| {
        line.replace(
            "info",
            if line.contains("crc") {
                "fatal"
            } else {
                "info"
            },
        ) + "\n"
    };
    cluster.logs[0] = cluster.logs[0].lines().map(fatal).collect();
    let analysis = cluster.analyze();
    assert_eq!(
        kinds(&analysis),
        [FindingKind::DamagedLog, FindingKind::EverybodyStopped]
    );
    let stopped = analysis.leaders[0].until.expect("the leader was stopped");
    assert!(stopped.to_string().contains("10:00:31"), "{stopped}");
    assert_summary(&analysis, &stopped.to_string(), &stopped.to_string());
}

/// etcd applies a rejected change as a no-op, so Raft logs the old voters again.
#[test]
fn a_rejected_membership_change_changes_nothing() {
    let scenario = |it: &mut Cluster| {
        let old = "not healthy for reconfigure, rejecting member add {ID:b2}";
        let new = "rejecting member add request; not enough healthy members";
        it.line(0, old, new, r#","requested-member-add":"{ID:b2}""#);
        it.voters(0, &[0]).run(&[0]);
    };
    for analysis in check(1, scenario, "m0:2", &[]) {
        assert_eq!(
            (analysis.members.len(), analysis.leaders[0].until),
            (1, None)
        );
    }
}
