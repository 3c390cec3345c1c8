//! Tests of extraction, with archives that are generated here.
use crate::builders::{File, TarFormat, ZipOptions, gzip, tar, xz, zip};
use crate::stream::{BUFFER_SIZE, MAX_DEPTH};
use crate::{Completeness, Error, Extractor, Sink, UnsupportedFormat};
use proptest::prelude::{ProptestConfig, any, prop, proptest};
use std::ops::ControlFlow;
use test_support::sweep;

const TAR_FORMATS: [TarFormat; 4] =
    [TarFormat::V7, TarFormat::Ustar, TarFormat::Gnu, TarFormat::Pax];

/// A sink that records everything. The input itself has the empty path.
#[derive(Debug, Default, PartialEq)]
struct Recorder {
    open_entries: Vec<String>,
    /// The files that have data, in order.
    files: Vec<File>,
    incomplete: Vec<String>,
    errors: Vec<(String, Error)>,
    /// Files with this suffix are skipped after their first chunk.
    skipped_suffix: Option<&'static str>,
}

impl Sink for Recorder {
    fn start_entry(&mut self, name: &str) {
        self.open_entries.push(name.to_owned());
    }

    fn data(&mut self, bytes: &[u8]) -> ControlFlow<()> {
        let path = self.open_entries.join("/");
        if self.skipped_suffix.is_some_and(|suffix| path.ends_with(suffix)) {
            return ControlFlow::Break(());
        }
        match self.files.last_mut() {
            Some((last, data)) if *last == path => data.extend(bytes),
            _ => self.files.push((path, bytes.to_vec())),
        }
        ControlFlow::Continue(())
    }

    fn end_entry(&mut self, completeness: Completeness) {
        if completeness == Completeness::Incomplete {
            self.incomplete.push(self.open_entries.join("/"));
        }
        self.open_entries.pop().expect("an entry is open");
    }

    fn error(&mut self, error: Error) {
        self.errors.push((self.open_entries.join("/"), error));
    }
}

/// Extracts `input` in chunks, asserts that every entry was closed, and returns the recorder.
fn extract_into(mut recorder: Recorder, input: &[u8], chunk_size: usize) -> Recorder {
    let mut extractor = Extractor::default();
    for chunk in input.chunks(chunk_size) {
        extractor.push(chunk, &mut recorder);
    }
    extractor.finish(&mut recorder);
    assert_eq!(recorder.open_entries, [""; 0], "every entry is closed");
    recorder
}

fn extract(input: &[u8]) -> Recorder {
    extract_into(Recorder::default(), input, usize::MAX)
}

/// Asserts that `input` yields exactly `files` and no error, for several chunk sizes.
#[track_caller]
fn assert_extracts(input: &[u8], files: &[File]) {
    for chunk_size in [1, 7, 512, usize::MAX] {
        let result = extract_into(Recorder::default(), input, chunk_size);
        assert_eq!(result.errors, [], "chunks of {chunk_size}");
        assert!(result.files == files, "chunks of {chunk_size}: {result:?}");
    }
}

fn file(path: &str, data: impl AsRef<[u8]>) -> File {
    (path.to_owned(), data.as_ref().to_vec())
}

/// Returns the recorded errors of an input that itself has `error`, as opposed to one of its
/// entries.
fn errors_of_input(error: Error) -> [(String, Error); 1] {
    [(String::new(), error)]
}

fn logs() -> Vec<File> {
    let second = "second PK\x03\x04 line\n".repeat(40);
    vec![file("m1.log", "first line\n"), file("dir/m2.log", second)]
}

fn all_zip_options() -> impl Iterator<Item = ZipOptions> {
    (0..8).map(|bits| ZipOptions {
        deflate: bits & 1 != 0,
        zip64: bits & 2 != 0,
        data_descriptor: bits & 4 != 0,
    })
}

/// Returns `files` in every archive format, without outer compression.
fn all_archives(files: &[File]) -> Vec<Vec<u8>> {
    let tars = TAR_FORMATS.map(|format| tar(format, files));
    let zips = all_zip_options().map(|options| zip(options, files));
    tars.into_iter().chain(zips).collect()
}

#[test]
fn reads_every_archive_format_with_every_compression() {
    for archive in all_archives(&logs()) {
        for input in [gzip(&archive), xz(&archive), archive] {
            assert_extracts(&input, &logs());
        }
    }
}

#[test]
fn passes_a_line_of_plain_text_through_at_once() {
    let (mut extractor, mut recorder) = (Extractor::default(), Recorder::default());
    extractor.push(b"2026 line\n", &mut recorder);
    assert_eq!(recorder.files, [file("", "2026 line\n")]);
    assert!(!extractor.is_container());
    for text in ["P", "PK", "no line break", "a\0b\0", &"0".repeat(300)] {
        assert_extracts(text.as_bytes(), &[file("", text)]);
    }
}

#[test]
fn reads_long_tar_paths() {
    let path = format!("{}/{}/current.log", "a".repeat(90), "b".repeat(60));
    let files = [file(&path, "long\n"), file("short.log", "short\n")];
    for format in [TarFormat::Ustar, TarFormat::Gnu, TarFormat::Pax] {
        assert_extracts(&tar(format, &files), &files);
    }
}

#[test]
fn the_first_path_of_a_tar_archive_does_not_affect_detection() {
    for path in ["2026-12-18/m1.log", "{a}", "[[a", "BZh.log", "Rar!", "%PDF"] {
        let files = [file(path, "line\n")];
        for format in TAR_FORMATS {
            assert_extracts(&tar(format, &files), &files);
        }
    }
}

#[test]
fn skips_system_files_and_reads_on_after_an_empty_file() {
    let others = [
        file("._m1.log", "x"),
        file("__MACOSX/a", "x"),
        file("logs/.DS_Store", "x"),
        file("Thumbs.db", "x"),
        file("empty", ""),
    ];
    for archive in all_archives(&[&others[..], &logs()].concat()) {
        assert_extracts(&archive, &logs());
    }
}

#[test]
fn reads_concatenated_and_padded_input() {
    let both = [file("", "one\ntwo\n")];
    for compress in [gzip, xz] {
        let input = [compress(b"one\n"), vec![0; 4], compress(b"two\n"), vec![0; 512]];
        assert_extracts(&input.concat(), &both);
    }
    let tars = logs().into_iter().map(|file| tar(TarFormat::Gnu, &[file]));
    assert_extracts(&tars.collect::<Vec<_>>().concat(), &logs());
}

#[test]
fn expands_a_sparse_file() {
    let mut header = tar::Header::new_gnu();
    header.set_entry_type(tar::EntryType::GNUSparse);
    header.set_path("a.wal").expect("the path is short");
    header.set_size(1024);
    let gnu = header.as_gnu_mut().expect("it is a GNU header");
    gnu.set_is_extended(true);
    let mut more = tar::GnuExtSparseHeader::new();
    let regions = gnu.sparse[..1].iter_mut().chain(more.sparse_mut());
    for (region, (offset, length)) in regions.zip([(0, 512), (2048, 512), (4096, 0)]) {
        region.set_offset(offset);
        region.set_length(length);
    }
    header.set_cksum();
    let rest = tar(TarFormat::Gnu, &logs());
    let input = [&header.as_bytes()[..], more.as_bytes(), &[1; 1024], &rest].concat();
    let expanded = [&[1; 512][..], &[0; 1536]].concat().repeat(2);
    assert_extracts(&input, &[vec![file("a.wal", expanded)], logs()].concat());
}

#[test]
fn finds_the_zip64_size_after_other_extra_fields() {
    let extra = b"UT\x01\0x\x01\0\x08\0\x03\0\0\0\0\0\0\0";
    let mut header = [0; 26];
    (header[22], header[24]) = (1, extra.len() as u8);
    header[14..18].fill(0xff);
    let end = zip(ZipOptions::default(), &[]);
    let input = [b"PK\x03\x04", &header[..], b"a", extra, b"log", &end].concat();
    assert_extracts(&input, &[file("a", "log")]);
}

#[test]
fn a_stored_zip_entry_without_a_size_ends_at_its_own_descriptor() {
    let options = ZipOptions { data_descriptor: true, ..ZipOptions::default() };
    let inner = zip(options, &[file("a", "log")]);
    assert_extracts(&zip(options, &[file("in.zip", &inner)]), &[file("in.zip/a", "log")]);

    let at = inner.windows(4).position(|bytes| bytes == b"PK\x07\x08");
    let (before, descriptor) = inner.split_at(at.expect("there is a descriptor"));
    assert_extracts(&[before, &descriptor[4..]].concat(), &[file("a", "log")]);
    let without_descriptor = extract(&[before, &descriptor[16..]].concat());
    assert_eq!(without_descriptor.errors, errors_of_input(Error::Truncated));
}

/// Asserts that a truncated input gives one error, and that every short file is marked.
#[track_caller]
fn assert_truncated(result: &Recorder, files: &[File]) {
    assert_eq!(result.errors, errors_of_input(Error::Truncated));
    for ((path, data), (full_path, full_data)) in result.files.iter().zip(files) {
        assert!(path == full_path && full_data.starts_with(data), "{path}");
        assert!(data == full_data || result.incomplete.contains(path), "{path}");
    }
}

#[test]
fn reports_truncation_at_every_position() {
    let files = logs();
    for format in TAR_FORMATS {
        let archive = tar(format, &files);
        // An archive is recognized by its first name field or, if that is empty, its magic number.
        let shortest = if archive[0] == 0 { 262 } else { 100 };
        // One zero block suffices as the end marker.
        for length in sweep::sample(shortest..archive.len() - 512) {
            let result = extract(&archive[..length]);
            assert_truncated(&result, &files);
        }
    }
    for archive in all_zip_options().map(|options| zip(options, &files)) {
        // "P" and "PK" could be text.
        for length in sweep::sample(3..archive.len()) {
            assert_truncated(&extract(&archive[..length]), &files);
        }
    }
    let archive = tar(TarFormat::Gnu, &files);
    for input in [gzip(&archive), xz(&archive), gzip(&files[1].1), xz(&files[1].1)] {
        for length in sweep::sample(1..input.len()) {
            let errors = extract(&input[..length]).errors;
            assert_eq!(errors, errors_of_input(Error::Truncated), "{length} bytes");
        }
    }
}

#[test]
fn reports_a_truncated_entry_by_its_own_name_and_reads_on() {
    let compressed = gzip(b"first line\n");
    let files = [file("m1.gz", &compressed[..compressed.len() - 1]), file("m2", "x")];
    for archive in all_archives(&files) {
        let result = extract(&archive);
        assert_eq!(result.errors, [("m1.gz".to_owned(), Error::Truncated)]);
        assert_eq!(result.files, [file("m1.gz", "first line\n"), file("m2", "x")]);
    }
}

#[test]
fn distinguishes_corruption_from_truncation() {
    let mut wrong_crc = gzip(b"line\n");
    *wrong_crc.iter_mut().nth_back(5).expect("there is a trailer") ^= 1;
    let trailing_text = [gzip(b"line\n"), b"appended".to_vec()].concat();
    let mut bad_header = tar(TarFormat::Gnu, &logs());
    bad_header[1024..1536].fill(b'x');
    for input in [wrong_crc, trailing_text, bad_header] {
        assert_eq!(extract(&input).errors, errors_of_input(Error::Corrupt));
    }
}

#[test]
fn reports_why_an_input_cannot_be_decoded() {
    let zip_with = |offset: usize, value: u8| {
        let mut archive = zip(ZipOptions::default(), &logs());
        archive[offset] = value;
        archive
    };
    let nested = |depth| (0..depth).fold(b"line\n".to_vec(), |data, _| gzip(&data));
    assert_extracts(&nested(MAX_DEPTH), &[file("", "line\n")]);
    for (input, error) in [
        (zip_with(6, 1), Error::Encrypted),
        (zip_with(8, 12), Error::UnsupportedZipMethod),
        (b"BZh91AY&SY".to_vec(), Error::Unsupported(UnsupportedFormat::Bzip2)),
        (nested(MAX_DEPTH + 1), Error::TooDeep),
    ] {
        assert_eq!(extract(&input).errors, errors_of_input(error));
    }
}

#[test]
fn skips_the_rest_of_an_unwanted_file() {
    let skipping = |suffix| Recorder { skipped_suffix: Some(suffix), ..Recorder::default() };
    let files = [vec![file("large.db", vec![b'x'; 3 * BUFFER_SIZE])], logs()].concat();
    for archive in all_archives(&files) {
        let result = extract_into(skipping(".db"), &archive, 100);
        assert_eq!((result.files, result.errors), (logs(), vec![]));
    }
    let mut extractor = Extractor::default();
    let compressed = gzip(&files[0].1);
    extractor.push(&compressed[..compressed.len() / 2], &mut skipping(""));
    assert!(extractor.is_done());
}

/// A sink that keeps only sizes.
#[derive(Default)]
struct Counter {
    total_bytes: usize,
    largest_chunk: usize,
    errors: Vec<Error>,
}

impl Sink for Counter {
    fn start_entry(&mut self, _: &str) {}

    fn data(&mut self, bytes: &[u8]) -> ControlFlow<()> {
        self.total_bytes += bytes.len();
        self.largest_chunk = self.largest_chunk.max(bytes.len());
        ControlFlow::Continue(())
    }

    fn end_entry(&mut self, _: Completeness) {}

    fn error(&mut self, error: Error) {
        self.errors.push(error);
    }
}

#[test]
fn delivers_highly_compressed_input_in_small_chunks_before_it_ends() {
    let size = 2 << 20;
    let options = ZipOptions { deflate: true, ..ZipOptions::default() };
    let input = gzip(&zip(options, &[file("m1.log.gz", gzip(&vec![b'\n'; size]))]));
    let mut counter = Counter::default();
    Extractor::default().push(&input, &mut counter);
    assert_eq!(counter.total_bytes, size);
    assert!(counter.largest_chunk <= 2 * BUFFER_SIZE, "{}", counter.largest_chunk);
}

#[test]
fn reports_too_many_entries_once() {
    let archive = zip(ZipOptions::default(), &[file(&"n".repeat(60_000), "")]);
    let entry = &archive[..30 + 60_000];
    let (mut extractor, mut counter) = (Extractor::default(), Counter::default());
    for _ in 0..5_000 {
        extractor.push(entry, &mut counter);
    }
    assert_eq!(counter.errors, [Error::TooManyEntries]);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sweep::cases(200),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn chunk_boundaries_do_not_matter_and_truncation_is_reported(
        contents in prop::collection::vec("line\n[PK\x01-\x08 a\n]{0,700}", 1..4),
        format in any::<prop::sample::Index>(),
        compressions in prop::collection::vec(prop::sample::select(&[gzip, xz][..]), 1..3),
        chunk_size in 1..600_usize,
        cut in any::<prop::sample::Index>(),
    ) {
        let files = contents.iter().enumerate();
        let files: Vec<File> = files.map(|(at, data)| file(&format!("{at}.log"), data)).collect();
        let archive = format.get(&all_archives(&files)).clone();
        let input = compressions.iter().fold(archive, |data, compress| compress(&data));
        let result = extract_into(Recorder::default(), &input, chunk_size);
        assert_eq!(result, Recorder { files: files.clone(), ..Recorder::default() });

        let truncated = &input[..1 + cut.index(input.len() - 1)];
        let mut result = extract_into(Recorder::default(), truncated, chunk_size);
        // The first few bytes of an archive cannot be told from a plain file.
        result.files.retain(|(path, _)| !path.is_empty());
        assert_truncated(&result, &files);
    }

    #[test]
    fn corrupt_input_never_panics(
        format in any::<prop::sample::Index>(),
        changes in prop::collection::vec(any::<(prop::sample::Index, u8)>(), 1..8),
        chunk_size in 1..600_usize,
    ) {
        let mut inputs = all_archives(&logs());
        inputs.extend([gzip(&inputs[0]), xz(&inputs[0])]);
        let mut input = format.get(&inputs).clone();
        for (position, byte) in changes {
            *position.get_mut(&mut input) = byte;
        }
        extract_into(Recorder::default(), &input, chunk_size);
    }
}
