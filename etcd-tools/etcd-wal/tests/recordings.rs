//! Tests against data directories recorded from real clusters. Each WAL file keeps only a few of
//! its preallocated zeros.
//!
//! From etcd 3.4:
//! - `split`: the leader received three writes after the others had crashed. The other two then
//!   continued without it.
//! - `members`: m4 joined as a learner and was promoted, m1 was removed, and the leader was the
//!   last member running.
//! - `forced`: m1 was started with `--force-new-cluster` after a split.
//!
//! From etcd 3.5, without snapshot files:
//! - `backup`: m1 was restored from a backup of the cluster that m2 still belongs to.
//! - `learner`: m4 is a learner.
//! - `removal`: m1 was the only member running when it was asked to remove m2.
//! - `alone`: m2 was started with `--force-new-cluster`.
use crate::recorded;
use bilingual::Localized;
use etcd_archive::builders::gzip;
use etcd_wal::{Cluster, Reader};
use raft_core::Index;
use std::fs;
use std::path::PathBuf;

const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";

fn recording(name: &str) -> PathBuf {
    recorded("faults").join(name)
}

/// Returns the relative path and the content of every file of a recording.
fn files(name: &str) -> Vec<(String, Vec<u8>)> {
    let root = recording(name);
    let paths = user_files::walk(&root).expect("the recording is readable");
    let read = |path: PathBuf| {
        let relative = path.strip_prefix(&root).expect("the file is in the recording");
        (
            relative.to_string_lossy().replace('\\', "/"),
            fs::read(&path).expect("the file is readable"),
        )
    };
    paths.into_iter().map(read).collect()
}

fn read(files: &[(String, Vec<u8>)]) -> Cluster {
    let mut reader = Reader::new(true);
    for (path, bytes) in files {
        reader.add(path, &mut &bytes[..]);
    }
    reader.into_cluster().expect("the files form a cluster")
}

/// Returns the term and description of each entry of a member, starting at the index `from`.
fn entries(cluster: &Cluster, member: usize, from: Index) -> Vec<String> {
    let member = &cluster.members[member];
    let entries = (from..=member.last().index).filter_map(|index| cluster.entry(member, index));
    entries.map(|(term, text)| format!("{term} {text}")).collect()
}

/// Reads the recording `split` after applying `change` to m1's WAL.
fn read_modified(change: impl Fn(&mut Vec<u8>)) -> Cluster {
    let mut files = files("split");
    let wal = files.iter_mut().find(|(path, _)| *path == format!("m1/{WAL}"));
    change(&mut wal.expect("m1 has a log").1);
    read(&files)
}

#[test]
fn reports_the_lost_writes_of_an_isolated_leader() {
    let cluster = read(&files("split"));
    assert_eq!(
        cluster.summary().en,
        "m2 and m3 have the newest log. m1 has three entries that no other member here has; they were never committed."
    );
    assert_eq!(cluster.agree, 22);
    assert_eq!(
        entries(&cluster, 0, 22),
        ["2 put fruit=pear", "2 put lost2=x", "2 put lost3=x", "2 put lost1=x"]
    );
    assert_eq!(
        entries(&cluster, 1, 22),
        ["2 put fruit=pear", "3 ", "3 name m2", "3 name m3", "3 put fruit=plum", "3 put city=Riga"]
    );
    let [m1, m2, _] = &cluster.members[..] else { panic!("expected three members") };
    assert_eq!((m1.state.term, m1.state.commit, m1.snapshot.index), (2, 22, 16));
    assert_eq!((m2.state.term, m2.state.commit, m2.state.vote), (3, 26, m2.id));
}

#[test]
fn describes_membership_changes_with_member_names() {
    let cluster = read(&files("members"));
    assert_eq!(
        cluster.summary().en,
        "m3 has the newest log. m1 is 15 entries behind. m2 and m4 are two entries behind."
    );
    let notes = cluster.details().into_iter().map(|Localized { en, .. }| en).collect::<Vec<_>>();
    assert!(
        notes.iter().any(|note| note
            == "m1 was removed from the cluster. Do not start it with this data directory."),
        "{notes:?}"
    );
    assert!(notes.concat().contains("start all members except m1 with"));
    assert!(notes[0].starts_with("The last two entries of m3 did not reach a quorum"), "{notes:?}");
    assert_eq!(
        entries(&cluster, 0, 14),
        ["2 add learner m4", "2 name m4", "2 add voter m4", "2 remove m1"]
    );
    let (m1, m3) = (&cluster.members[0], &cluster.members[2]);
    let voters = |index| {
        let config = m3.config(index).expect("the membership is known");
        (config.voters.len(), config.learners.len(), config.voters.contains(&m1.id))
    };
    assert_eq!(
        [11, 14, 16, 17].map(voters),
        [(3, 0, true), (3, 1, true), (4, 0, true), (3, 0, false)]
    );
}

/// Both logs have entries of term 3, but from different leaders.
#[test]
fn advises_against_starting_forked_members_together() {
    let cluster = read(&files("forced"));
    assert_eq!(cluster.agree, 9);
    let headline = &cluster.summary().en;
    assert!(
        headline.starts_with(
            "m1 has the newest log. m2 committed different entries than m1, starting at index 10."
        ),
        "{headline}"
    );
    let notes = cluster.details();
    assert!(
        notes
            .iter()
            .any(|Localized { en, .. }| en.starts_with("Do not start these members together.")),
        "{notes:?}"
    );
}

/// Returns the English notes, one per line.
fn notes(cluster: &Cluster) -> String {
    let notes = cluster.details().into_iter().map(|Localized { en, .. }| en);
    notes.collect::<Vec<_>>().join("\n")
}

/// The logs do not conflict, but m1 would apply the entries in its backup a second time.
#[test]
fn a_restored_member_does_not_belong_with_the_original_members() {
    let cluster = read(&files("backup"));
    assert_eq!(
        cluster.summary().en,
        "m2 has the newest log. Their histories differ, because a backup was restored on m1 but not on m2."
    );
    assert!(notes(&cluster).contains("Do not start these members together."));
}

/// `--force-new-cluster` discards entries that are not known to be committed, and does not work on
/// a learner.
#[test]
fn reports_the_entries_that_force_new_cluster_would_lose() {
    let notes = notes(&read(&files("learner")));
    let advice = "check these writes and redo any that were lost: put with=learner.";
    assert!(notes.contains(advice), "{notes}");
}

#[test]
fn an_uncommitted_removal_has_no_effect() {
    let cluster = read(&files("removal"));
    let last = cluster.members[0].last().index;
    assert_eq!(entries(&cluster, 0, last), ["2 remove m2"]);
    let notes = notes(&cluster);
    assert!(!notes.contains("removed"), "{notes}");
}

#[test]
fn advises_starting_the_only_remaining_member_alone() {
    let notes = notes(&read(&files("alone")));
    let advice = "m1 was removed from the cluster. Do not start it with this data directory.";
    assert!(notes.contains(advice), "{notes}");
    assert!(notes.contains("m2 is the only voter, so start it alone"), "{notes}");
}

/// m3 might have had the last entry before its file was corrupted.
#[test]
fn corruption_does_not_make_an_entry_uncommitted() {
    let mut files = files("split");
    files.retain(|(path, _)| path.ends_with(".wal"));
    let (_, wal) = files.iter_mut().find(|(path, _)| path.starts_with("m3")).expect("m3 has a log");
    let at = wal.windows(4).position(|bytes| bytes == b"plum");
    wal[at.expect("the WAL contains the text")] = b'P';
    let notes = notes(&read(&files));
    assert!(notes.contains("The WAL of m3 is damaged"), "{notes}");
    assert!(!notes.contains("did not reach a quorum"), "{notes}");
}

#[test]
fn reads_archived_directories_and_single_files() {
    let plain = read(&files("split")).script();
    let mut archive = tar::Builder::new(Vec::new());
    archive.append_dir_all(".", recording("split")).expect("the recording is readable");
    let tar_gz = gzip(&archive.into_inner().expect("writing to memory succeeds"));
    let zip = fs::read(recording("split.zip")).expect("the file is readable");
    for (name, bytes) in [("all.tar (1).gz", &tar_gz), ("all.zip", &zip)] {
        assert_eq!(read(&[(name.to_owned(), bytes.clone())]).script(), plain);
        let truncated = read(&[(name.to_owned(), bytes[..bytes.len() * 3 / 4].to_vec())]);
        assert!(notes(&truncated).starts_with(&format!("{name} cannot be read to its end")));
    }
    let single = files("split").into_iter().filter(|(path, _)| path.ends_with(".wal"));
    let single: Vec<_> =
        single.map(|(path, bytes)| (format!("{}.wal", &path[..2]), bytes)).collect();
    assert_eq!(read(&single).summary(), read(&files("split")).summary());
}

#[test]
fn ignores_duplicate_files_and_macos_metadata() {
    let mut all = [files("split"), files("split")].concat();
    all.push(("m1/member/wal/._0.wal".to_owned(), b"Mac OS X".to_vec()));
    assert_eq!(notes(&read(&all)), notes(&read(&files("split"))));
}

#[test]
fn reports_a_file_without_metadata_and_reads_the_other_members() {
    for cluster in [read_modified(Vec::clear), read_modified(|wal| wal[9..30].fill(b'x'))] {
        assert_eq!(cluster.summary().en, "m2 and m3 have the same log.");
        assert!(notes(&cluster).starts_with(&format!("m1/{WAL} is empty or damaged")));
    }
}

/// A crash leaves the file either truncated or with an unwritten sector.
#[test]
fn a_torn_last_record_is_dropped() {
    let intact = entries(&read_modified(|_| {}), 0, 17);
    for torn in [
        read_modified(|wal| wal.truncate(wal.len() - 40)),
        read_modified(|wal| {
            let last = wal.len() - 8;
            let from = last - last % 512;
            assert!(last - from > 60, "the last sector holds the end of the last record");
            wal[from..].fill(0);
        }),
    ] {
        let m1 = &torn.members[0];
        let corruption = m1.torn.as_ref().expect("the defect is detected");
        assert!(corruption.file.ends_with(WAL) && m1.damage.is_none(), "{corruption}");
        let remaining = entries(&torn, 0, 17);
        assert!(intact.starts_with(&remaining), "{remaining:?}");
    }
}

/// etcd preallocates a WAL file, so a torn record is followed by zeros.
#[test]
fn a_wal_that_ends_within_a_record_does_not_count_as_intact() {
    let report = |zeros: usize| {
        let mut files = files("removal");
        for (_, wal) in &mut files {
            // A recording ends with a length field of zero. Make it announce a record.
            wal.truncate(wal.len() - 8);
            wal.extend(1024_u64.to_le_bytes());
            wal.resize(wal.len() + zeros, 0);
        }
        let cluster = read(&files);
        assert!(cluster.members.iter().all(|member| member.torn.is_some()));
        notes(&cluster)
    };
    let (intact, incomplete) = ("WALs of a quorum are intact", "this copy is incomplete");
    let (crashed, copied) = (report(4096), report(100));
    assert!(crashed.contains(intact) && !crashed.contains(incomplete), "{crashed}");
    assert!(copied.contains(incomplete) && !copied.contains(intact), "{copied}");
}

#[test]
fn reports_corruption_and_keeps_the_earlier_entries() {
    let damaged = read_modified(|wal| {
        let at =
            wal.windows(5).position(|bytes| bytes == b"lost2").expect("the WAL contains the text");
        wal[at] = b'L';
    });
    let m1 = &damaged.members[0];
    let corruption = m1.damage.as_ref().expect("the defect is detected").to_string();
    assert!(
        corruption.starts_with(&format!("m1/{WAL}, byte ")) && corruption.contains("checksum"),
        "{corruption}"
    );
    assert_eq!(entries(&damaged, 0, 21), ["2 delete color1", "2 put fruit=pear"]);
    let [headline, notes] = [damaged.summary().en.clone(), damaged.details()[0].en.clone()];
    assert!(headline.starts_with("m2 and m3 have the newest log."), "{headline}");
    assert!(notes.starts_with("The WAL of m1 is damaged ("), "{notes}");
}

#[test]
fn rejects_input_that_does_not_form_one_cluster() {
    let error = |files: &[(&str, &[u8])]| {
        let mut reader = Reader::new(false);
        for (path, mut bytes) in files.iter().copied() {
            reader.add(path, &mut bytes);
        }
        reader.into_cluster().expect_err("the files do not form a cluster").en
    };
    assert!(error(&[("notes.txt", b"x")]).starts_with("no etcd WAL found"));
    assert!(error(&[("m1.tar.xz", b"\xfd7zXZ")]).contains("only gz, tar and zip"));
    let [split, members] = ["split", "members"]
        .map(|name| fs::read(recording(name).join("m1").join(WAL)).expect("the file is readable"));
    let paths = [format!("a/{WAL}"), format!("b/{WAL}")];
    assert!(error(&[(&paths[0], &split), (&paths[1], &members)]).contains("expected one cluster"));
    assert!(error(&[(&paths[0], &split), (&paths[1], &split)]).contains("are the same member"));
}

/// WAL files never show that a healthy majority is running, so no advice may discard a directory.
#[test]
fn advice_to_replace_members_starts_with_a_backup_and_keeps_their_data() {
    for name in ["alone", "backup", "forced"] {
        let notes = read(&files(name)).details();
        let (en, zh): (String, String) = notes.into_iter().map(|note| (note.en, note.zh)).unzip();
        for (text, [backup, start, keep, empty]) in [
            (
                en,
                [
                    "back up the data directory of every member",
                    "member add",
                    "Keep their old",
                    "empty",
                ],
            ),
            (zh, ["备份每个成员的数据目录", "member add", "保留它们原有的", "为空"]),
        ] {
            let (before_start, _) = text.split_once(start).expect("members are added");
            assert!(before_start.contains(backup), "{name}: {text}");
            assert!(text.contains(keep) && !text.contains(empty), "{name}: {text}");
        }
    }
}

/// Recovering from one member discards the entries that only the others have.
#[test]
fn advice_to_recover_from_one_member_starts_with_a_backup() {
    for name in ["split", "removal"] {
        let notes = read(&files(name)).details();
        let advice = notes.iter().find(|Localized { en, .. }| en.contains("recover from a single"));
        let Localized { en, zh } = advice.expect("there is advice");
        assert!(
            en.contains("first stop all members and back up every data directory"),
            "{name}: {en}"
        );
        assert!(zh.contains("先停止所有成员并备份每个数据目录"), "{name}: {zh}");
    }
}
