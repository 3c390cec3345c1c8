//! A few pasted lines get an answer, even without a member name, a timestamp or a log level.

use std::assert_matches;

use crate::support::{kinds, read_named};
use etcd_logs::{Analysis, Certainty, Finding, FindingKind, Language};

const LANGUAGES: [Language; 2] = [Language::English, Language::Chinese];

fn analyze(text: &str) -> Analysis {
    read_named([("pasted", text)]).analysis()
}

fn notes(text: &str, language: Language) -> Vec<String> {
    let reader = read_named([("pasted", text)]);
    let notes = reader.notes(&reader.analysis());
    notes.iter().map(|note| note.describe(language)).collect()
}

/// Returns all text that is shown for an analysis.
fn report(analysis: &Analysis, language: Language) -> String {
    let mut text = analysis.summary(language);
    for finding in &analysis.findings {
        let explanation = analysis.explain(finding, language);
        text.extend([explanation.headline, explanation.why, explanation.remedy]);
        text.extend(finding.lines.iter().map(|at| analysis.format_location(*at)));
    }
    text
}

fn capnslog(second: u32, rest: &str) -> String {
    format!("2026-03-04 05:06:{second:02}.000000 {rest}\n")
}

fn zap(second: u32, level: &str, fields: &str) -> String {
    format!("{{\"level\":\"{level}\",\"ts\":\"2026-03-04T05:06:{second:02}.000Z\",{fields}}}\n")
}

/// Returns the lines of an election that member a1 does not win.
fn election(second: u32, term: u32) -> String {
    let next = term + 1;
    [
        format!("is starting a new election at term {term}"),
        format!("became candidate at term {next}"),
        format!("[logterm: 1, index: 3] sent MsgVote request to b2 at term {next}"),
        format!("[logterm: 1, index: 3] sent MsgVote request to c3 at term {next}"),
    ]
    .map(|text| capnslog(second, &format!("I | raft: a1 {text}")))
    .concat()
}

/// Each line has a kind of finding, a phrase that the report must quote, and an excerpt.
const EXITS: &str = r#"
DamagedLog => file doesn't exist => 2026-03-04 05:06:07.000000 C | etcdserver: recovering backend from snapshot error: snap: snapshot file doesn't exist
DamagedLog => file doesn't exist => Mar  4 05:06:07 n1 etcd[7]: recovering backend from snapshot error: snap: snapshot file doesn't exist
DamagedLog => crc mismatch => etcd[7]: read wal error (walpb: crc mismatch) and cannot be repaired
DamagedLog => file not found => C \| etcdserver: open wal error: wal: file not found
DamagedLog => tocommit(9) => panic: tocommit(9) is out of range [lastIndex(0)]
DamagedLog => tocommit(9) => tocommit(9) is out of range [lastIndex(0)]
DamagedLog => a1 state.commit 9 => a1 state.commit 9 is out of range [0, 4]
DamagedLog => a1 state.commit 9 => {"ts":"2026-03-04T05:06:07.000Z","msg":"a1 state.commit 9 is out of range [0, 4]"}
DamagedLog => backend is missing => {"level":"fatal","ts":"2026-03-04T05:06:07.000Z","caller":"etcdmain/etcd.go:1","msg":"discovery failed","error":"database file (/d/db) of the backend is missing"}
DamagedLog => with snapshot (index 9) => 2026-03-04 05:06:07.000000 C | etcdmain: database file (/d/db index 4) does not match with snapshot (index 9).
DamagedLog => with snapshot (index 9) => Mar  4 05:06:07 n1 etcd[7]: database file (/d/db index 4) does not match with snapshot (index 9).
DamagedLog => Page expected => panic: assertion failed: Page expected to be: 4, but self identifies as 0⏎⏎goroutine 1 [running]:⏎go.etcd.io/bbolt._assert(...)
DamagedLog => v3 backend => {"level":"panic","ts":"2026-03-04T05:06:07.000Z","msg":"failed to recover v3 backend from snapshot","stacktrace":"go.et
Failed => permission denied => {"level":"fatal","ts":"2026-03-04T05:06:07.000Z","caller":"etcdmain/etcd.go:1","msg":"discovery failed","error":"open /d: permission denied"}
Failed => permission denied => cannot access data directory: mkdir /d: permission denied
Failed => discovery failed: open /d: permission denied => 2026-03-04T05:06:07.000Z⇥fatal⇥etcdmain/etcd.go:1⇥discovery failed⇥{"error": "open /d: permission denied"}
Failed => discovery failed: open /d: permission denied => 2026-03-04T05:06:07.000Z  fatal  etcdmain/etcd.go:1  discovery failed  {"error": "open /d: permission denied"}
Failed => unknown flag => {"level":"warn","ts":"2026-03-04T05:06:07.000Z","msg":"failed to verify flags","error":"unknown flag"}
Failed => already in use => 2026-03-04 05:06:07.000000 C | etcdmain: listen tcp 192.0.2.1:2380: bind: address already in use
Failed => unexpected EOF => 2026-03-04 05:06:07.000000 C | etcdmain: cannot fetch cluster info from peer urls: unexpected EOF
DiskFull =>  => 2026-03-04 05:06:07.000000 C | etcdserver: failed to raft save state and entries write 0.wal: no space left on device
OutOfMemory =>  => Mar  4 05:06:09 n1 kernel: Out of memory: Killed process 7 (etcd) total-vm:1kB
WrongCluster =>  => member a1 has already been bootstrapped
WrongCluster =>  => rafthttp: request cluster ID mismatch (got a1 want b2)
Removed =>  => etcdserver: the member has been permanently removed from the cluster
SpaceExceeded =>  => {"level":"warn","ts":"2026-03-04T05:06:07.000Z","msg":"message exceeded backend quota; raising alarm"}
SpaceExceeded =>  => 2026-03-04 05:06:07.000000 E | etcdserver: applying raft message exceeded backend quota
Certificates => any of DNSNames => rejected connection from "192.0.2.9:1" (error "tls: \"192.0.2.9\" does not match any of DNSNames [\"m2\"]", ServerName "")
Certificates => not 192.0.2.9 => {"level":"warn","ts":"2026-03-04T05:06:07.000Z","msg":"rejected connection","error":"x509: certificate is valid for 192.0.2.2, not 192.0.2.9"}
"#;

#[test]
fn one_line_without_a_member_yields_its_finding() {
    for case in EXITS.trim().lines() {
        let parts: Vec<&str> = case.split(" => ").collect();
        let analysis = analyze(&parts[2].replace('⏎', "\n").replace('⇥', "\t"));
        assert_eq!(format!("{:?}", kinds(&analysis)), format!("[{}]", parts[0]), "{case}");
        assert!(analysis.gaps.iter().all(|gap| gap.kept_out), "{case}");
        for language in LANGUAGES {
            let text = report(&analysis, language);
            assert!(text.contains(parts[1]), "{case}\n{text}");
            for wrong in ["{", "1970", "member remove"] {
                assert!(!text.contains(wrong), "{case}\n{text}");
            }
        }
    }
}

#[test]
fn the_failure_of_another_program_is_not_a_finding() {
    for text in [
        "panic: runtime error: index out of range\n\ngoroutine 1 [running]:\nmain.main()\n",
        "2026-03-04 05:06:07.000 FATAL: could not open file\n",
        &zap(1, "fatal", r#""caller":"app/main.go:1","msg":"no config""#),
        "Mar  4 05:06:07 n1 kubelet[9]: open wal error: none\n",
        "[package]\nname = \"m1\"\nreceived TERM signal, shutting down\n",
    ] {
        let analysis = analyze(text);
        assert_eq!((kinds(&analysis), analysis.members), (vec![], vec![]), "{text}");
    }
}

#[test]
fn any_line_with_the_local_member_id_identifies_the_author() {
    let text = zap(1, "warn", r#""msg":"data-dir used by this member must be removed""#)
        + &zap(
            1,
            "warn",
            r#""msg":"failed to publish local member to cluster through raft","local-member-id":"a1","local-member-attributes":"{Name:m1 ClientURLs:[]}""#,
        );
    let analysis = analyze(&text);
    assert_eq!(kinds(&analysis), [FindingKind::Removed]);
    assert_eq!(analysis.findings[0].member, Some(0));
    assert_eq!((analysis.members[0].id, &*analysis.members[0].label()), (0xa1, "m1"));
}

#[test]
fn a_line_without_a_timestamp_gets_the_time_of_its_neighbour() {
    let text = "peer b2 became active\n".to_owned()
        + &capnslog(7, "I | raft: a1 became leader at term 2")
        + "rafthttp: peer c3 became active\n";
    let analysis = analyze(&text);
    assert_eq!(analysis.events.len(), 3);
    assert_eq!(analysis.start, analysis.end);
    assert!(analysis.has_timestamps());
    assert!(!analyze("a1 became leader at term 2").has_timestamps());
}

#[test]
fn a_rejection_that_may_be_a_clients_counts_only_during_unexplained_elections() {
    let rejected = |error: &str| {
        let text = format!(
            r#"I | embed: rejected connection from "192.0.2.9:1" (error "{error}", ServerName "")"#
        );
        capnslog(2, &text)
    };
    let certainty = |text: String| {
        let mut findings = analyze(&text).findings.into_iter();
        let found = findings.find(|finding| finding.kind == FindingKind::Certificates);
        found.map(|finding| finding.sure)
    };
    let bad = rejected("remote error: tls: bad certificate");
    let leader = capnslog(1, "I | raft: raft.node: a1 elected leader b2 at term 5");
    let timeout =
        capnslog(1, "W | rafthttp: health check for peer b2 could not connect: i/o timeout");
    assert_eq!(certainty(election(1, 4) + &bad + &election(3, 5)), Some(Certainty::Likely));
    assert_eq!(certainty(election(1, 4) + &leader + &bad), None);
    assert_eq!(certainty(election(1, 4) + &timeout + &bad), None);
    assert_eq!(certainty(election(1, 4) + &rejected("EOF")), None);
    assert!(notes(&bad, Language::English)[0].contains("a client or a peer"));
}

#[test]
fn a_leader_that_steps_down_at_the_start_of_its_log_has_no_leader_afterwards() {
    let text = "2026-03-04 05:06:00.400000 I | mvcc: store.index: compact 9\n".to_owned()
        + &capnslog(1, "W | raft: a1 stepped down to follower since quorum is not active")
        + &capnslog(1, "I | raft: a1 became follower at term 2")
        + &capnslog(1, "I | raft: raft.node: a1 lost leader a1 at term 2")
        + &election(3, 2)
        + &election(5, 3)
        + &election(7, 4);
    for text in [&text, text.split_once('\n').expect("there are several lines").1] {
        let gaps = analyze(text).gaps;
        let gaps: Vec<_> = gaps.iter().map(|gap| (gap.cause, gap.until)).collect();
        assert_eq!(gaps, [(FindingKind::LostContact, None)], "{text}");
    }
}

/// Each line has a phrase of the expected note, and an excerpt.
const SYMPTOMS: &str = r#"
first proposal => 2026-03-04 05:06:07.000000 E | etcdserver: publish error: etcdserver: request timed out
was slow => {"level":"warn","ts":"2026-03-04T05:06:07.000Z","msg":"apply request took too long","took":"150ms"}
was slow => read-only range request "key:\"/a\" " with result "size:5" took too long (1.2s) to execute
its quota => Error: etcdserver: mvcc: database space exceeded
with a peer => health check for peer b2 could not connect: dial tcp 192.0.2.2:2380: i/o timeout
had no leader => rpc error: code = Unavailable desc = etcdserver: no leader
who won => a1 is starting a new election at term 7
signal to stop => {"level":"info","ts":"2026-03-04T05:06:07.000Z","msg":"received signal; shutting down"}
stepped down => a1 stepped down to follower since quorum is not active
nothing shows that it was etcd => panic: runtime error: invalid memory address
corrupt or missing => time="2026-03-04T05:06:07Z" level=error msg="start database: walpb: crc mismatch"
cut off => {"level":"warn","ts":"2026-03-04T05:06:07.000Z","caller":"etcdserver/util.go:1","msg":"fai
routine => 2026-03-04 05:06:07.000000 I | mvcc: store.index: compact 9
none of them => 2026-03-04 05:06:07.000000 I | auth: deleting token
"#;

#[test]
fn lines_that_show_no_cause_are_explained() {
    for case in SYMPTOMS.trim().lines() {
        let (phrase, text) = case.split_once(" => ").expect("the case has two parts");
        let [english, chinese] =
            LANGUAGES.map(|language| notes(&format!("{text}\n{text}"), language));
        assert_eq!((english.len(), chinese.len()), (2, 2), "{case}");
        assert!(english[0].contains(phrase), "{case}\n{english:?}");
        assert!(english[1].contains("logs of all members"), "{case}");
        let analysis = analyze(text);
        assert!(analysis.gaps.iter().all(|gap| gap.kept_out), "{case}");
        assert!(!report(&analysis, Language::English).contains("1970"), "{case}");
    }
    for text in [
        "one\ntwo\n",
        "2026-03-04 05:06:07.000000 I | raft: a1 became leader at term 2\netcdserver: no leader\n",
    ] {
        assert_eq!(notes(text, Language::English), [""; 0], "{text}");
    }
}

#[test]
fn terminal_escapes_in_names_and_quotes_are_shown_as_text() {
    let escapes = r"\u001b[2J\u009b\u202e";
    let text = zap(
        1,
        "info",
        &format!(
            r#""msg":"starting an etcd server","name":"m{escapes}","etcd-version":"3{escapes}""#
        ),
    ) + &zap(2, "fatal", &format!(r#""msg":"discovery failed","error":"e{escapes}""#));
    let analysis = read_named([("f\x1b[2J\u{9b}\u{202e}", text)]).analysis();
    for language in LANGUAGES {
        let text = report(&analysis, language);
        assert!(!text.contains(['\x1b', '\u{9b}', '\u{202e}']), "{text:?}");
        for start in ["m", "e", "f"] {
            assert!(text.contains(&format!(r"{start}\u{{1b}}[2J\u{{9b}}\u{{202e}}")), "{text}");
        }
    }
}

#[test]
fn lines_without_timestamps_show_leaders_but_no_durations() {
    let text = "raft.node: a1 elected leader b2 at term 2\na1 is starting a new election at term 2\n\
        a1 became candidate at term 3\na1 became leader at term 3\n";
    let analysis = analyze(text);
    let has_ended = analysis.leaders.iter().map(|it| it.until.is_some());
    assert_eq!(Vec::from_iter(has_ended), [true, false]);
    assert_eq!((kinds(&analysis), analysis.gaps.len()), (vec![], 0));
    assert!(!analysis.summary(Language::English).contains("no outage"));
    assert!(notes(text, Language::English)[0].contains("no timestamps"));
}

#[test]
fn a_clock_difference_names_a_peer_that_no_other_line_mentions() {
    let drift = |second, peer: &str, drift: &str| {
        let fields = format!(
            r#""caller":"rafthttp/probing_status.go:1","msg":"prober found high clock drift","remote-peer-id":"{peer}","clock-drift":"{drift}""#
        );
        zap(second, "warn", &fields)
    };
    let text = drift(1, "b2", "7.51s") + &drift(2, "c3", "3s") + &drift(31, "b2", "7.51s");
    let analysis = analyze(&text);
    let headlines = |language| {
        let findings = analysis.findings.iter();
        Vec::from_iter(findings.map(|finding| analysis.explain(finding, language).headline))
    };
    assert_eq!(
        headlines(Language::English),
        [
            "The clock of **b2** differs by 7.5 s. This happened 2 times.",
            "The clock of **c3** differs by 3.0 s."
        ]
    );
    assert_eq!(headlines(Language::Chinese)[1], "**c3** 的时钟相差 3.0 秒。");
    let notes = notes(&text, Language::English);
    assert_matches!(&notes[..], [only] if only.contains("logs of all members"));
}

#[test]
fn every_kind_of_finding_has_a_headline_without_any_detail() {
    use FindingKind::*;
    let analysis = analyze("open wal error: wal: file not found");
    for kind in [
        SlowDisk,
        StoodStill,
        Killed,
        Stopped,
        Network,
        HandedOver,
        DisruptiveMember,
        QuorumLost,
        NeverReachable,
        WrongCluster,
        DamagedLog,
        Removed,
        NoLeaderYet,
        EverybodyStopped,
        Unknown,
        DiskFull,
        OutOfMemory,
        FarBehind,
        SpaceExceeded,
        Certificates,
        Defragmented,
        ClocksDiffer,
        LateHeartbeats,
        AllStoodStill,
        LostContact,
        Unheard,
        Mute,
        SlowWrites,
        Failed,
        AllCrashed,
    ] {
        let finding = Finding { kind, values: Vec::new(), ..analysis.findings[0].clone() };
        for language in LANGUAGES {
            assert_ne!(analysis.explain(&finding, language).headline, "", "{kind:?}");
        }
    }
}

#[test]
fn a_cluster_id_mismatch_blames_a_side_only_if_it_is_outnumbered() {
    let mismatch = |message: &str, peer: String| {
        let ids = r#""local-member-id":"a1","local-member-cluster-id":"c1","remote-peer-cluster-id":"c2""#;
        zap(5, "warn", &format!(r#""msg":"{message}",{ids},{peer}"#))
    };
    let received = |peer| {
        mismatch("request cluster ID mismatch", format!(r#""remote-peer-server-name":"{peer}""#))
    };
    let sent = |peer| {
        let message = "request sent was ignored by remote peer due to cluster ID mismatch";
        mismatch(message, format!(r#""remote-peer-id":"{peer}""#))
    };
    let old_sent = |peer| {
        let text =
            format!("request sent was ignored (cluster ID mismatch: peer[{peer}]=c2, local=c1)");
        capnslog(5, &format!("E | rafthttp: {text}"))
    };
    let old_received = capnslog(5, "E | rafthttp: request cluster ID mismatch (got c2 want c1)");
    let follows = zap(1, "info", r#""msg":"raft.node: a1 elected leader a2 at term 2""#);
    let own = ["is c1, not c2", "是 c1，而不是 c2"];
    let other = ["is c2, not c1", "是 c2，而不是 c1"];
    let neither = ["are c1 and c2, but", "分别是 c1 和 c2"];
    for (text, member, phrases) in [
        (received("b2") + &received("b3"), Some(0xa1), own),
        (sent("b2") + &sent("b3"), Some(0xa1), own),
        (old_sent("b2") + &old_sent("b3"), None, own),
        (follows + &received("b2"), None, other),
        (received("b2") + &received("b2"), None, neither),
        // These can be the two ids of one peer.
        (received("b2") + &sent("b3"), None, neither),
        (old_received, None, neither),
    ] {
        let analysis = analyze(&text);
        assert_eq!(kinds(&analysis), [FindingKind::WrongCluster], "{text}");
        let blamed = analysis.gaps[0].member.map(|at| analysis.members[at].id);
        assert_eq!(blamed, member, "{text}");
        for (language, phrase) in LANGUAGES.into_iter().zip(phrases) {
            let summary = analysis.summary(language);
            assert!(summary.contains(phrase), "{text}{summary}");
        }
    }
}
