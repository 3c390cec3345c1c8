//! Data folders of clusters that etcd 3.4 ran, without the zeros at the end of their files. In `split`, the leader got three
//! writes after the others had died; then these two went on without it. In `members`, m4 joined as a learner and became a voter,
//! m1 was removed, and the leader was alone at the end. In `forced`, m1 was started with `--force-new-cluster` after a split.
//!
//! Of etcd 3.5, only the logs: in `backup`, m1 was restored from a backup of the cluster that m2 still belongs to. In `learner`, m4
//! is one. In `removal`, m1 was alone when it was told to remove m2. In `alone`, m2 was started with `--force-new-cluster`.
use etcd_wal::{Cluster, Reader};
use flate2::Compression;
use flate2::write::GzEncoder;
use raft_core::Index;
use std::fs;
use std::path::{Path, PathBuf};

const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";

fn recording(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/recordings")
        .join(name)
}

/// All files of a recording, with their paths.
fn files(name: &str) -> Vec<(String, Vec<u8>)> {
    let root = recording(name);
    let (mut folders, mut files) = (vec![root.clone()], Vec::new());
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).expect("a folder").flatten() {
            match entry.path() {
                path if path.is_dir() => folders.push(path),
                path => {
                    let name = path
                        .strip_prefix(&root)
                        .expect("it is below")
                        .to_string_lossy()
                        .into_owned();
                    files.push((name, fs::read(path).expect("a file")));
                }
            }
        }
    }
    files
}

fn read(files: &[(String, Vec<u8>)]) -> Cluster {
    let mut reader = Reader::new(true);
    for (path, bytes) in files {
        reader.add(path, &mut &bytes[..]);
    }
    reader.finish().expect("they are members")
}

fn texts(cluster: &Cluster, member: usize, from: Index) -> Vec<String> {
    let member = &cluster.members[member];
    let entries = (from..=member.last().index).filter_map(|index| cluster.entry(member, index));
    entries
        .map(|(term, text)| format!("{term} {text}"))
        .collect()
}

/// The files with one of m1 changed.
fn changed(change: impl Fn(&mut Vec<u8>)) -> Cluster {
    let mut files = files("split");
    let wal = files
        .iter_mut()
        .find(|(path, _)| *path == format!("m1/{WAL}"));
    change(&mut wal.expect("m1 has a log").1);
    read(&files)
}

#[test]
fn the_lost_writes_of_a_leader_that_was_alone_are_named() {
    let cluster = read(&files("split"));
    assert_eq!(
        cluster.headline()[0],
        "m2 and m3 have the newest log. m1 has three entries that nobody else has; they were never committed."
    );
    assert_eq!(cluster.agree, 22);
    assert_eq!(
        texts(&cluster, 0, 22),
        [
            "2 put fruit=pear",
            "2 put lost2=x",
            "2 put lost3=x",
            "2 put lost1=x"
        ]
    );
    assert_eq!(
        texts(&cluster, 1, 22),
        [
            "2 put fruit=pear",
            "3 ",
            "3 name m2",
            "3 name m3",
            "3 put fruit=plum",
            "3 put city=Riga"
        ]
    );
    let [m1, m2, _] = &cluster.members[..] else {
        panic!("three members")
    };
    assert_eq!(
        (m1.state.term, m1.state.commit, m1.snapshot.index),
        (2, 22, 16)
    );
    assert_eq!(
        (m2.state.term, m2.state.commit, m2.state.vote),
        (3, 26, m2.id)
    );
}

#[test]
fn changed_members_are_known_by_name() {
    let cluster = read(&files("members"));
    assert_eq!(
        cluster.headline()[0],
        "m3 has the newest log. m1 lacks its last 15 entries. m2 and m4 lack its last two entries."
    );
    let notes = cluster
        .notes()
        .into_iter()
        .map(|[en, _]| en)
        .collect::<Vec<_>>();
    assert!(
        notes
            .iter()
            .any(|note| note == "m1 was removed from the cluster: do not start it again."),
        "{notes:?}"
    );
    assert!(notes.concat().contains("start all that were not removed"));
    assert!(
        notes[0].starts_with("The last two entries of m3 were not committed"),
        "{notes:?}"
    );
    assert_eq!(
        texts(&cluster, 0, 14),
        [
            "2 add learner m4",
            "2 name m4",
            "2 add voter m4",
            "2 remove m1"
        ]
    );
    let (m1, m3) = (&cluster.members[0], &cluster.members[2]);
    let voters = |index| {
        let config = m3.config(index).expect("it is known");
        (
            config.voters.len(),
            config.learners.len(),
            config.voters.contains(&m1.id),
        )
    };
    assert_eq!(
        [11, 14, 16, 17].map(voters),
        [(3, 0, true), (3, 1, true), (4, 0, true), (3, 0, false)]
    );
}

/// Both logs have a term 3, of two leaders.
#[test]
fn members_of_two_clusters_are_not_to_be_started_together() {
    let cluster = read(&files("forced"));
    assert_eq!(cluster.agree, 9);
    let headline = &cluster.headline()[0];
    assert!(
        headline.starts_with(
            "m1 has the newest log. m2 has other entries from 10 on, although they were committed"
        ),
        "{headline}"
    );
    let notes = cluster.notes();
    assert!(
        notes
            .iter()
            .any(|[en, _]| en.starts_with("Do not start them together.")),
        "{notes:?}"
    );
}

fn notes(cluster: &Cluster) -> String {
    let notes = cluster.notes().into_iter().map(|[en, _]| en);
    notes.collect::<Vec<_>>().join("\n")
}

/// Their logs do not contradict each other, but m1 would get twice what the backup holds.
#[test]
fn a_restored_member_does_not_belong_to_the_old_ones() {
    let cluster = read(&files("backup"));
    assert_eq!(
        cluster.headline()[0],
        "m2 has the newest log. The data of m1 come from a backup, those of m2 do not: they do not belong together."
    );
    assert!(notes(&cluster).contains("Do not start them together."));
}

/// etcd drops what a member does not know to be committed, and does not start from a learner.
#[test]
fn what_a_forced_new_cluster_costs_is_named() {
    let notes = notes(&read(&files("learner")));
    let advice = "keep m3. With --force-new-cluster it may lose the entries from 17 on (first: put with=learner),";
    assert!(notes.contains(advice), "{notes}");
}

#[test]
fn a_removal_that_was_not_committed_removes_nobody() {
    let cluster = read(&files("removal"));
    let last = cluster.members[0].last().index;
    assert_eq!(texts(&cluster, 0, last), ["2 remove m2"]);
    let notes = notes(&cluster);
    assert!(!notes.contains("removed"), "{notes}");
}

#[test]
fn the_only_member_that_is_left_starts_alone() {
    let notes = notes(&read(&files("alone")));
    let advice = "m1 was removed from the cluster: do not start it again.";
    assert!(notes.starts_with(advice), "{notes}");
    assert!(
        notes.contains("m2 is the only member that is left: start it alone"),
        "{notes}"
    );
}

/// m3 may have had the last entry before its file was damaged.
#[test]
fn damage_does_not_make_an_entry_uncommitted() {
    let mut files = files("split");
    files.retain(|(path, _)| path.ends_with(".wal"));
    let (_, wal) = files
        .iter_mut()
        .find(|(path, _)| path.starts_with("m3"))
        .expect("m3 has a log");
    let at = wal.windows(4).position(|bytes| bytes == b"plum");
    wal[at.expect("it is there")] = b'P';
    let notes = notes(&read(&files));
    assert!(notes.contains("m3 is damaged"), "{notes}");
    assert!(!notes.contains("not committed"), "{notes}");
}

#[test]
fn packed_folders_and_single_files_are_read() {
    let plain = read(&files("split")).script();
    let mut archive = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::fast()));
    archive
        .append_dir_all(".", recording("split"))
        .expect("it can be packed");
    let packed = archive
        .into_inner()
        .and_then(GzEncoder::finish)
        .expect("it can be packed");
    let zip = fs::read(recording("split.zip")).expect("a file");
    for (name, bytes) in [("all.tar (1).gz", &packed), ("all.zip", &zip)] {
        assert_eq!(read(&[(name.to_owned(), bytes.clone())]).script(), plain);
        let cut = read(&[(name.to_owned(), bytes[..bytes.len() * 3 / 4].to_vec())]);
        assert!(notes(&cut).starts_with(&format!("{name} cannot be read to its end")));
    }
    let single = files("split")
        .into_iter()
        .filter(|(path, _)| path.ends_with(".wal"));
    let single: Vec<_> = single
        .map(|(path, bytes)| (format!("{}.wal", &path[..2]), bytes))
        .collect();
    assert_eq!(read(&single).headline(), read(&files("split")).headline());
}

#[test]
fn copies_and_files_of_a_mac_are_no_damage() {
    let mut all = [files("split"), files("split")].concat();
    all.push(("m1/member/wal/._0.wal".to_owned(), b"Mac OS X".to_vec()));
    assert_eq!(notes(&read(&all)), notes(&read(&files("split"))));
}

#[test]
fn a_file_without_a_beginning_is_named_and_the_others_are_shown() {
    for cluster in [changed(Vec::clear), changed(|wal| wal[9..30].fill(b'x'))] {
        assert_eq!(cluster.headline()[0], "m2 and m3 have the same log.");
        assert!(notes(&cluster).starts_with(&format!("m1/{WAL} is empty, or damaged")));
    }
}

/// As a crash leaves it: cut short, or with a sector that was never written.
#[test]
fn a_torn_last_record_is_dropped() {
    let whole = texts(&changed(|_| {}), 0, 17);
    for torn in [
        changed(|wal| wal.truncate(wal.len() - 40)),
        changed(|wal| {
            let last = wal.len() - 8;
            let from = last - last % 512;
            assert!(
                last - from > 60,
                "the last sector holds the end of the last record"
            );
            wal[from..].fill(0);
        }),
    ] {
        let m1 = &torn.members[0];
        let place = m1.torn.as_ref().expect("it is seen");
        assert!(place.file.ends_with(WAL) && m1.damage.is_none(), "{place}");
        let left = texts(&torn, 0, 17);
        assert!(whole.starts_with(&left), "{left:?}");
    }
}

#[test]
fn damage_is_named_and_what_came_before_is_shown() {
    let damaged = changed(|wal| {
        let at = wal
            .windows(5)
            .position(|bytes| bytes == b"lost2")
            .expect("it is there");
        wal[at] = b'L';
    });
    let m1 = &damaged.members[0];
    let place = m1.damage.as_ref().expect("it is seen").to_string();
    assert!(
        place.starts_with(&format!("m1/{WAL}, byte ")) && place.contains("checksum"),
        "{place}"
    );
    assert_eq!(
        texts(&damaged, 0, 21),
        ["2 delete color1", "2 put fruit=pear"]
    );
    let [headline, notes] = [damaged.headline()[0].clone(), damaged.notes()[0][0].clone()];
    assert!(
        headline.starts_with("m2 and m3 have the newest log."),
        "{headline}"
    );
    assert!(
        notes.starts_with("m1 is damaged, and etcd does not start from it:"),
        "{notes}"
    );
}

#[test]
fn other_files_and_other_clusters_are_refused() {
    let refused = |files: &[(&str, &[u8])]| {
        let mut reader = Reader::new(false);
        for (path, mut bytes) in files.iter().copied() {
            reader.add(path, &mut bytes);
        }
        reader.finish().expect_err("they are no cluster")[0].clone()
    };
    assert!(refused(&[("notes.txt", b"x")]).starts_with("no log of an etcd member"));
    assert!(refused(&[("m1.tar.xz", b"\xfd7zXZ")]).contains("only gz, tar and zip"));
    let [split, members] = ["split", "members"]
        .map(|name| fs::read(recording(name).join("m1").join(WAL)).expect("a file"));
    let paths = [format!("a/{WAL}"), format!("b/{WAL}")];
    assert!(
        refused(&[(&paths[0], &split), (&paths[1], &members)]).contains("expected one cluster")
    );
    assert!(refused(&[(&paths[0], &split), (&paths[1], &split)]).contains("are the same member"));
}
