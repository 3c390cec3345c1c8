//! Reads one input file or archive, and picks out the `.wal` and `.snap` files.
use crate::defect::{SkipReason, SkippedFile};
use crate::entry::{Detail, MemberName};
use crate::segment::{Segment, SegmentDecoder};
use crate::snapshot::{MAX_SNAPSHOT_SIZE, SnapshotFile};
use bilingual::escape_controls;
use etcd_archive::{Completeness, Error, Extractor, Sink};
use std::io::{ErrorKind, Read};
use std::ops::ControlFlow;

/// The number of bytes that are read from the input at a time.
const CHUNK_SIZE: usize = 1 << 16;

/// The files that were found in one input.
#[derive(Default)]
pub(crate) struct FoundFiles {
    pub segments: Vec<Segment>,
    /// The valid snapshot files, with their paths.
    pub snapshots: Vec<(String, SnapshotFile)>,
    /// The member names in those files, in the order in which they were read.
    pub member_names: Vec<MemberName>,
    pub skipped: Vec<SkippedFile>,
}

/// Reads the file at `path` from `input`, and stops as soon as the rest is not needed.
pub(crate) fn read_files(path: &str, input: &mut dyn Read, detail: Detail) -> FoundFiles {
    let mut collector = Collector {
        detail,
        open_paths: Vec::new(),
        current: CurrentFile::Ignored,
        found: FoundFiles::default(),
        has_reported_unsupported: false,
    };
    collector.start_entry(path);
    let mut extractor = Extractor::without_xz();
    let mut chunk = vec![0; CHUNK_SIZE];
    let mut completeness = Completeness::Complete;
    while !extractor.is_done() {
        match input.read(&mut chunk) {
            Ok(0) => break,
            Ok(length) => extractor.push(&chunk[..length], &mut collector),
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => {
                collector.found.skipped.push(SkippedFile {
                    path: escape_controls(&path.replace('\\', "/")),
                    reason: SkipReason::Io(error.to_string()),
                });
                completeness = Completeness::Incomplete;
                break;
            }
        }
    }
    if completeness == Completeness::Complete {
        extractor.finish(&mut collector);
    }
    collector.end_entry(completeness);
    collector.found
}

/// The sink that decodes each extracted file according to its name.
struct Collector {
    detail: Detail,
    /// The full paths of the input and of the open archive entries, outermost first.
    open_paths: Vec<String>,
    current: CurrentFile,
    found: FoundFiles,
    has_reported_unsupported: bool,
}

/// What is done with the data of the file that is being extracted.
enum CurrentFile {
    Wal(Box<SegmentDecoder>),
    Snapshot(Vec<u8>),
    /// A file that is named like a tar archive. If it has data of its own, it is not one.
    Tar,
    Ignored,
}

impl Collector {
    /// Returns the full path of the current file, with `.gz` removed from every archive and file.
    fn current_path(&self) -> String {
        let path = self.open_paths.last();
        path.map_or("", |path| path.trim_end_matches(".gz")).to_owned()
    }

    /// Ends the current file. If it is a WAL or a valid snapshot, adds it and its member names to
    /// the files that were found.
    fn finish_file(&mut self, completeness: Completeness) {
        match std::mem::replace(&mut self.current, CurrentFile::Ignored) {
            CurrentFile::Wal(decoder) => {
                let segment = decoder.finish(completeness);
                self.found.member_names.extend(segment.member_names.clone());
                self.found.segments.push(segment);
            }
            CurrentFile::Snapshot(bytes) => {
                if let Some(snapshot) = SnapshotFile::decode(&bytes) {
                    self.found.member_names.extend(snapshot.member_names.clone());
                    self.found.snapshots.push((self.current_path(), snapshot));
                }
            }
            CurrentFile::Tar | CurrentFile::Ignored => {}
        }
    }

    /// Ends the current file as incomplete, and records why the rest of it is skipped.
    fn skip_file(&mut self, reason: SkipReason) {
        self.finish_file(Completeness::Incomplete);
        let path = self.open_paths.last().cloned().unwrap_or_default();
        self.found.skipped.push(SkippedFile { path, reason });
    }
}

impl Sink for Collector {
    fn start_entry(&mut self, name: &str) {
        let name = escape_controls(&name.replace('\\', "/"));
        self.open_paths.push(if self.open_paths.is_empty() {
            name
        } else {
            format!("{}/{name}", self.current_path())
        });
        let path = self.current_path();
        let file_name = path.rsplit('/').next().unwrap_or_default();
        self.current = match file_name.rsplit_once('.') {
            // macOS stores the metadata of a file in a second file with this prefix.
            _ if file_name.starts_with("._") => CurrentFile::Ignored,
            Some((_, "wal")) => CurrentFile::Wal(Box::new(SegmentDecoder::new(&path, self.detail))),
            Some((_, "snap")) => CurrentFile::Snapshot(Vec::new()),
            Some((_, "tar" | "tgz")) => CurrentFile::Tar,
            _ => CurrentFile::Ignored,
        };
    }

    fn data(&mut self, bytes: &[u8]) -> ControlFlow<()> {
        match &mut self.current {
            CurrentFile::Wal(decoder) => return decoder.push(bytes),
            CurrentFile::Snapshot(file) if file.len() + bytes.len() <= MAX_SNAPSHOT_SIZE => {
                file.extend_from_slice(bytes);
                return ControlFlow::Continue(());
            }
            CurrentFile::Snapshot(_) => self.skip_file(SkipReason::SnapshotTooLarge),
            // An empty tar archive consists of zeros.
            CurrentFile::Tar if bytes.iter().any(|byte| *byte != 0) => {
                self.skip_file(SkipReason::Archive(Error::Corrupt));
            }
            CurrentFile::Tar | CurrentFile::Ignored => {}
        }
        ControlFlow::Break(())
    }

    fn end_entry(&mut self, completeness: Completeness) {
        self.finish_file(completeness);
        self.open_paths.pop();
    }

    fn error(&mut self, error: Error) {
        // An archive can hold many unrelated files in other formats, and one note is enough.
        let is_repeated = matches!(error, Error::Unsupported(_))
            && std::mem::replace(&mut self.has_reported_unsupported, true);
        if is_repeated {
            self.current = CurrentFile::Ignored;
        } else {
            self.skip_file(SkipReason::Archive(error));
        }
    }
}
