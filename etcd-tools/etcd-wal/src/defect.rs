//! The things that can be wrong with the input. `templates.rs` has the text for each of them.
use raft_core::{Index, NodeId};

/// The reason why a member's WAL cannot be read beyond some position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Defect {
    /// The bytes are not a protobuf message.
    NotARecord,
    /// The record's data is not a protobuf message.
    InvalidRecordData,
    UnknownRecordType(u64),
    ChecksumMismatch {
        actual: u32,
        expected: u64,
    },
    RecordTooLarge,
    /// A normal entry does not hold a protobuf message.
    InvalidRequest,
    /// A membership change cannot be decoded. Holds the decoder's error message.
    InvalidConfChange(String),
    /// A record is torn, and it is the last one of the last file.
    TornLastRecord,
    /// A record is torn although another file follows.
    TornRecord,
    /// Zeros in the last file hide these entries, of which some were committed. etcd starts, but
    /// truncates the log before them.
    Hole {
        first: Index,
        last: Index,
    },
    /// The archive or compressed file that holds the WAL file is truncated or corrupt.
    IncompleteCopy,
    /// The WAL file with this sequence number is missing.
    MissingFile(u64),
    /// The file's first checksum differs from the previous file's last checksum.
    BrokenChecksumChain,
    /// The log starts after a gap that no snapshot covers.
    MissingEntries {
        first: Index,
        last: Index,
    },
    OutOfMemory,
}

/// A file that was skipped in whole or in part.
#[derive(Clone, Debug)]
pub(crate) struct SkippedFile {
    pub path: String,
    pub reason: SkipReason,
}

/// The reason why a file was skipped.
#[derive(Clone, Debug)]
pub(crate) enum SkipReason {
    Archive(etcd_archive::Error),
    /// Reading failed. Holds the message of the I/O error.
    Io(String),
    SnapshotTooLarge,
    /// The WAL file does not say which member wrote it.
    NoMetadata,
}

/// The reason why the input does not form a cluster.
#[derive(Clone, Debug)]
pub(crate) enum InputError {
    /// No member was found. Holds the last skipped file, which is probably the cause.
    NoMembers(Option<SkippedFile>),
    TooManyMembers {
        found: usize,
        max: usize,
    },
    /// Two data directories, with these names, belong to the same member.
    DuplicateMember {
        names: [String; 2],
        id: NodeId,
    },
    /// Two members belong to different clusters.
    DifferentClusters {
        names: [String; 2],
        cluster_ids: [u64; 2],
    },
}
