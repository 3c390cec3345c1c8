//! Decodes the records of one `.wal` file, which etcd calls a segment.
use crate::conf_change::MembershipChange;
use crate::defect::Defect;
use crate::entry::{Detail, UNKNOWN_REQUEST, VERSION, describe_request};
use crate::log::EntryRun;
use crate::protobuf::Fields;
use crate::records::{
    CRC_TYPE, Checksums, ENTRY_TYPE, FileEnd, METADATA_TYPE, RecordDecoder, SNAPSHOT_TYPE,
    STATE_TYPE,
};
use etcd_archive::Completeness;
use raft_core::{ConfState, EntryId, HardState, Index, NodeId};
use std::collections::BTreeMap;
use std::ops::ControlFlow;

/// The number of hexadecimal digits of the sequence number that starts the name of a WAL file.
const SEQUENCE_DIGITS: usize = 16;

// The values of `raftpb.EntryType` that etcd uses.
const ENTRY_NORMAL: u64 = 0;
const ENTRY_CONF_CHANGE: u64 = 1;

/// The contents of one `.wal` file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Segment {
    pub path: String,
    /// The sequence number in the file name, or 0 if the name has none.
    pub sequence: u64,
    /// The ID of the member that wrote the file, or 0 if the metadata record is missing.
    pub member_id: NodeId,
    /// The ID of its cluster, or 0 if the metadata record is missing.
    pub cluster_id: u64,
    pub checksums: Checksums,
    pub entries: EntryRun,
    /// The last `HardState` in the file.
    pub hard_state: Option<HardState>,
    pub snapshots: Vec<SnapshotRecord>,
    /// The membership changes among the entries, by index.
    pub conf_changes: Vec<MembershipChange>,
    /// The last cluster version that the entries set.
    pub version: Option<String>,
    /// The member names that the entries assign.
    pub member_names: BTreeMap<NodeId, String>,
    pub end: FileEnd,
    /// The index and description of each request that can still be decoded after `end`.
    pub after_end: Vec<(Index, String)>,
}

/// A WAL record that notes that a snapshot was saved.
#[derive(Clone, Debug)]
pub(crate) struct SnapshotRecord {
    /// The last entry that the snapshot covers.
    pub last_entry: EntryId,
    /// The membership at that entry. etcd writes it from version 3.5 on.
    pub conf_state: Option<ConfState>,
}

/// Builds a [`Segment`] from a file that arrives in chunks.
#[derive(Debug)]
pub(crate) struct SegmentDecoder {
    segment: Segment,
    records: RecordDecoder,
    detail: Detail,
    /// A buffer for the description of an entry, reused to avoid an allocation per entry.
    description: String,
}

impl SegmentDecoder {
    pub(crate) fn new(path: &str, detail: Detail) -> Self {
        let file_name = path.rsplit('/').next().unwrap_or_default();
        let digits = file_name.get(..SEQUENCE_DIGITS).unwrap_or_default();
        Self {
            segment: Segment {
                path: path.to_owned(),
                sequence: u64::from_str_radix(digits, 16).unwrap_or(0),
                ..Segment::default()
            },
            records: RecordDecoder::default(),
            detail,
            description: String::new(),
        }
    }

    /// Decodes the next chunk. Returns `Break` once the rest of the file is not needed.
    pub(crate) fn push(&mut self, bytes: &[u8]) -> ControlFlow<()> {
        let Self { segment, records, detail, description } = self;
        records.push(bytes, &mut |record_type, data| {
            segment.add_record(record_type, data, *detail, description)
        })
    }

    pub(crate) fn finish(self, completeness: Completeness) -> Segment {
        let mut segment = self.segment;
        segment.entries.shrink_to_fit();
        (segment.end, segment.checksums) = self.records.finish(completeness, &mut |entry| {
            let mut description = String::new();
            if entry.number(1) == ENTRY_NORMAL
                && describe_request(entry.bytes(4), self.detail, &mut description).is_ok()
            {
                segment.after_end.push((entry.number(3), description));
            }
        });
        segment
    }
}

impl Segment {
    /// Decodes the data of one record and stores it. `description` is scratch space.
    fn add_record(
        &mut self,
        record_type: u64,
        data: &[u8],
        detail: Detail,
        description: &mut String,
    ) -> Result<(), Defect> {
        let fields = Fields::parse(data).ok_or(Defect::InvalidRecordData)?;
        match record_type {
            METADATA_TYPE => {
                (self.member_id, self.cluster_id) = (fields.number(1), fields.number(2))
            }
            ENTRY_TYPE => self.add_entry(fields, detail, description)?,
            STATE_TYPE => {
                let [term, vote, commit] = [1, 2, 3].map(|field| fields.number(field));
                self.hard_state = Some(HardState { term, vote, commit });
            }
            CRC_TYPE => {}
            SNAPSHOT_TYPE => self.snapshots.push(SnapshotRecord {
                last_entry: EntryId { index: fields.number(1), term: fields.number(2) },
                conf_state: fields.get(3).and_then(|field| decode_conf_state(field.bytes())),
            }),
            _ => return Err(Defect::UnknownRecordType(record_type)),
        }
        Ok(())
    }

    /// Decodes a `raftpb.Entry` and appends it. `description` is scratch space.
    fn add_entry(
        &mut self,
        entry: Fields<'_>,
        detail: Detail,
        description: &mut String,
    ) -> Result<(), Defect> {
        let [entry_type, term, index] = [1, 2, 3].map(|field| entry.number(field));
        let payload = entry.bytes(4);
        description.clear();
        let (change, member_name) = match entry_type {
            ENTRY_NORMAL => (None, describe_request(payload, detail, description)?),
            ENTRY_CONF_CHANGE => {
                let (change, member_name) = MembershipChange::decode(index, payload)?;
                (Some(change), member_name)
            }
            _ => {
                *description += UNKNOWN_REQUEST;
                (None, None)
            }
        };
        // The checksum leaves out the encoding of the entry, which can vary between versions.
        let checksum = crc32c::crc32c_append(entry_type as u32, payload);
        self.entries.push(EntryId { term, index }, checksum, description)?;
        self.conf_changes.retain(|earlier| earlier.index < index);
        self.conf_changes.extend(change);
        self.member_names.extend(member_name);
        if let Some(version) = description.strip_prefix(VERSION) {
            self.version = Some(version.to_owned());
        }
        Ok(())
    }
}

/// Decodes the voters and learners of a `ConfState`. etcd does not use joint configurations.
fn decode_conf_state(data: &[u8]) -> Option<ConfState> {
    let fields = Fields::parse(data)?;
    let ids = |field| fields.repeated(field).map(|id| id.number()).collect();
    Some(ConfState { voters: ids(1), learners: ids(2), ..ConfState::default() })
}
