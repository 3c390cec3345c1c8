//! Tests of reading logs from archives and compressed files, including truncated and huge ones.

use std::assert_matches;

use crate::support::{read_named, recording, texts};
use etcd_archive::builders::{File, TarFormat, ZipOptions, gzip, tar, xz, zip};
use etcd_logs::{Language, Reader, unpack};

/// Returns the logs of the `paused` recording as archive entries. `path` maps each member name
/// (`m1`, `m2` and so on) to the entry's path.
fn logs(path: impl Fn(&str) -> String) -> Vec<File> {
    let texts = (1..).zip(texts(&recording("paused")));
    let file = |(number, text): (u32, String)| (path(&format!("m{number}")), text.into_bytes());
    texts.map(file).collect()
}

/// Returns the English message for each unreadable file, as the CLI prints it.
fn problems(reader: &Reader) -> Vec<String> {
    let problems = reader.analysis().unreadable.into_iter();
    problems
        .map(|(name, problem)| format!("{name} {}", problem.describe(Language::English)))
        .collect()
}

/// Asserts that `archive` gives the same files, findings and evidence lines as `files`.
#[track_caller]
fn assert_reads_like(archive: &[u8], files: &[File]) {
    let reader = read_named([("a", archive)]);
    let plain = read_named(files.iter().map(|(path, text)| (format!("a/{path}"), text)));
    let evidence = |reader: &Reader| -> Vec<(u32, u32)> {
        let lines = reader.analysis().findings.into_iter().flat_map(|finding| finding.lines);
        lines.map(|line| (line.file, line.line)).collect()
    };
    assert_eq!(problems(&reader), [""; 0]);
    assert_eq!(reader.analysis().files, plain.analysis().files);
    assert!(!evidence(&plain).is_empty());
    assert_eq!(evidence(&reader), evidence(&plain));
}

#[test]
fn reads_zip64_and_streamed_zip_archives() {
    let files = logs(|member| format!("{member}.log"));
    for bits in 0..8 {
        let options = ZipOptions {
            deflate: bits & 1 != 0,
            zip64: bits & 2 != 0,
            data_descriptor: bits & 4 != 0,
        };
        assert_reads_like(&zip(options, &files), &files);
    }
}

#[test]
fn reads_the_long_paths_of_a_must_gather() {
    let image = format!("quay-io-openshift-release-dev-sha256-{}", "0123456789abcdef".repeat(4));
    let files = logs(|member| format!("must-gather/{image}/pods/etcd-{member}/logs/current.log"));
    for format in [TarFormat::Gnu, TarFormat::Pax, TarFormat::Ustar] {
        assert_reads_like(&gzip(&tar(format, &files)), &files);
    }
}

#[test]
fn reads_a_tar_archive_whose_first_path_looks_like_another_format() {
    for directory in ["2026-12-18", "{logs}", "[[logs]]", "%PDF", "BZh"] {
        let files = logs(|member| format!("{directory}/{member}.log"));
        assert_reads_like(&gzip(&tar(TarFormat::Gnu, &files)), &files);
    }
}

#[test]
fn reports_a_truncated_compressed_file_and_keeps_its_lines() {
    let text = &logs(str::to_owned)[0].1;
    for compressed in [gzip(text), xz(text)] {
        for length in [5, compressed.len() / 2, compressed.len() - 1] {
            let reader = read_named([("m1.z", &compressed[..length])]);
            let expected = "m1.z was cut off while it was copied: copy it again";
            assert_eq!(problems(&reader), [expected], "{length} bytes");
            assert_eq!(reader.progress().etcd > 0, length > 5);
        }
    }
}

#[test]
fn reports_a_truncated_archive_and_the_last_file_in_it() {
    let files = logs(|member| format!("{member}.log"));
    let (tar, zip) = (tar(TarFormat::Gnu, &files), zip(ZipOptions::default(), &files));
    let second_header = 512 + files[0].1.len().next_multiple_of(512);
    let compressed = gzip(&tar);
    for (archive, last_file) in [
        (&tar[..1000], "m1.log"),
        (&tar[..second_header], "m1.log"),
        (&tar[..second_header + 300], "m1.log"),
        (&compressed[..compressed.len() - 4], "m3.log"),
        (&zip[..zip.len() / 2], "m2.log"),
        (&zip[..zip.len() - 30], "m3.log"),
    ] {
        let problems = problems(&read_named([("a", archive)]));
        let expected =
            format!("a/{last_file} is the last file read from an archive that was cut off");
        assert_matches!(&problems[..], [one] if one.starts_with(&expected));
    }
}

#[test]
fn reads_a_compressed_zip_archive_before_its_end_has_arrived() {
    let input = gzip(&zip(ZipOptions::default(), &logs(str::to_owned)));
    let mut reader = Reader::default();
    reader.push(&input[..input.len() / 2]);
    assert!(reader.progress().etcd > 0);
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn rejects_an_export_that_expands_to_gigabytes() {
    // The name of the stream is copied into every line, which would give 4 GB.
    let (stream, values) = ("s".repeat(4 << 20), r#"["1","x"],"#.repeat(1000));
    let export =
        format!(r#"{{"streams":[{{"stream":{{"pod":"{stream}"}},"values":[{values}[]]}}]}}"#);
    let problems = problems(&read_named([("export.json", export)]));
    assert!(problems.concat().starts_with("export.json is too large"), "{problems:?}");
}

#[test]
fn reports_too_many_layers_of_compression() {
    let nested = (0..7).fold(b"line\n".to_vec(), |data, _| gzip(&data));
    assert!(problems(&read_named([("a", nested)])).concat().contains("too many levels"));
}

#[test]
fn reads_quoted_fields_and_other_delimiters_in_csv() {
    let csv = "\u{feff}host;Message\r\nm1;\"a;\"\"b\"\"\nc\"\r\nm2;last";
    let expected =
        concat!(r#"{"host":"m1","log":"a;\"b\"\nc"}"#, "\n", r#"{"host":"m2","log":"last"}"#, "\n");
    assert_eq!(String::from_utf8_lossy(&unpack(csv.as_bytes())), expected);
}
