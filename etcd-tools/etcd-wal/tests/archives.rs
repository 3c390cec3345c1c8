//! Tests of reading data directories from archives, including truncated and huge ones.
use crate::recorded;
use bilingual::Localized;
use etcd_archive::builders::{File, TarFormat, ZipOptions, gzip, tar, zip};
use etcd_wal::{Cluster, Reader};
use std::io::{self, Read};

const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";

/// Returns the WAL files of the recording `split`, with paths below `directory`.
fn wal_files(directory: &str) -> Vec<File> {
    let file = |member| {
        let bytes = std::fs::read(recorded(&format!("faults/split/{member}/{WAL}")));
        (format!("{directory}/{member}/{WAL}"), bytes.expect("the recording exists"))
    };
    ["m1", "m2", "m3"].map(file).to_vec()
}

fn read(name: &str, mut bytes: &[u8]) -> Result<Cluster, Localized<String>> {
    let mut reader = Reader::new(true);
    reader.add(name, &mut bytes);
    reader.into_cluster()
}

/// Returns the English error, or else the English notes about unreadable files.
fn problems(result: Result<Cluster, Localized<String>>) -> String {
    let problems = result.map_or_else(|error| vec![error], |cluster| cluster.file_problems());
    let english: Vec<String> = problems.into_iter().map(|Localized { en, .. }| en).collect();
    english.join("\n")
}

#[test]
fn reads_every_archive_format_with_long_paths() {
    let files = wal_files(&format!("2026-12-18/{}", "d".repeat(100)));
    let tars = [TarFormat::Gnu, TarFormat::Pax, TarFormat::Ustar].map(|format| tar(format, &files));
    let zips = (0..8).map(|bits| {
        let options = ZipOptions {
            deflate: bits & 1 != 0,
            zip64: bits & 2 != 0,
            data_descriptor: bits & 4 != 0,
        };
        zip(options, &files)
    });
    let expected = read("a", &tars[0]).expect("it is a cluster").script();
    for archive in tars.into_iter().chain(zips) {
        let cluster = read("a.gz", &gzip(&archive)).expect("it is a cluster");
        assert_eq!((cluster.members.len(), cluster.file_problems()), (3, vec![]));
        assert_eq!(cluster.script(), expected);
    }
}

#[test]
fn reads_a_tar_archive_without_a_magic_number() {
    let cluster = read("a.tar", &tar(TarFormat::V7, &wal_files("d")));
    assert_eq!(cluster.expect("it is a cluster").members.len(), 3);
}

#[test]
fn reports_a_tar_file_that_is_not_an_archive() {
    let problems = problems(read("a.tgz", b"<html>Not found</html>\n"));
    assert!(problems.starts_with("a.tgz cannot be read to its end"), "{problems}");
}

#[test]
fn reports_a_truncated_archive_by_name() {
    let files = wal_files("d");
    let (tar, zip) = (tar(TarFormat::Gnu, &files), zip(ZipOptions::default(), &files));
    let compressed = gzip(&tar);
    // The second zero block at the end of a tar archive is optional.
    for (archive, step) in [(&tar[..tar.len() - 512], 128), (&zip, 61), (&compressed, 61)] {
        for length in (128..archive.len()).step_by(step).chain([archive.len() - 1]) {
            let problems = problems(read("all", &archive[..length]));
            let expected = "all cannot be read to its end: it is truncated.";
            assert!(problems.starts_with(expected), "{length} bytes: {problems}");
            assert!(!problems.contains("partial write"), "{problems}");
        }
    }
}

/// A member whose WAL is truncated might have had the entries that seem to be uncommitted.
#[test]
fn truncation_does_not_make_an_entry_uncommitted() {
    let archive = tar(TarFormat::Gnu, &wal_files("d"));
    let last_header = archive.len() - 1024 - 3584;
    for length in (last_header + 1024..last_header + 3200).step_by(8) {
        let cluster = read("all", &archive[..length]).expect("it is a cluster");
        let notes =
            cluster.details().into_iter().map(|note| note.en + &note.zh).collect::<String>();
        assert!(!notes.contains("did not reach a quorum"), "{length} bytes: {notes}");
        assert!(notes.contains("m3’s WAL is incomplete"), "{length} bytes: {notes}");
    }
}

#[test]
fn reports_unsupported_formats_once_and_reads_the_other_files() {
    let unsupported = ("old.bz2".to_owned(), b"BZh91AY&SY".to_vec());
    let files = [vec![unsupported; 2], wal_files("d")].concat();
    let cluster = read("all", &tar(TarFormat::Gnu, &files)).expect("it is a cluster");
    assert_eq!((cluster.members.len(), cluster.file_problems().len()), (3, 1));
}

#[test]
fn stops_reading_at_other_files() {
    let (size, start) = (64 << 20, gzip(b"line\n"));
    let mut file = start.chain(io::repeat(0)).take(size);
    Reader::new(false).add("m1.log.gz", &mut file);
    assert!(file.limit() > size - (1 << 20), "{}", file.limit());
}

#[test]
fn reports_a_huge_snapshot_file_or_record_as_too_large() {
    let size = 300 << 20;
    let (path, wal) = &wal_files("d")[0];
    // The recording ends with a length field of zero.
    let huge_record = [&wal[..wal.len() - 8], &u64::to_le_bytes(size)].concat();
    for (path, start) in [("a.snap", &[][..]), (path, &huge_record)] {
        let mut reader = Reader::new(false);
        reader.add(path, &mut start.chain(io::repeat(1).take(size)));
        let problems = problems(reader.into_cluster());
        assert!(problems.contains("too large"), "{problems}");
    }
}
