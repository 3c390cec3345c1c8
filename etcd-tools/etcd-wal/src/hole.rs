//! Looks for records after the point at which etcd considers a WAL file to end.
//!
//! etcd takes a zeroed sector for an interrupted write and truncates the file there, even if the
//! sector was lost much later and complete records follow it.
use crate::protobuf::Fields;
use crate::records::{ENTRY_TYPE, LENGTH_FIELD_SIZE, RecordSize, STATE_TYPE};
use raft_core::Index;
use std::ops::ControlFlow;

/// A longer run of zeros is shortened to about this length, so that a hole of any size fits in
/// memory. etcd recommends requests of at most 10 MiB, so such a run is not part of a record.
const MAX_KEPT_ZEROS: usize = 16 << 20;

/// The most bytes that are kept for the search. etcd starts a new file after 64 MB.
const MAX_KEPT_SIZE: usize = 64 << 20;

/// A summary of the complete records after a hole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LaterRecords {
    /// The index of the last entry, or 0 if there is none.
    pub last_index: Index,
    /// The commit index of the last `HardState`, or 0 if there is none.
    pub commit: Index,
}

/// The callback that receives each entry after a hole or a damaged record.
pub(crate) type OnEntry<'a> = &'a mut dyn FnMut(Fields<'_>);

/// Collects the rest of a file, starting at a record boundary.
#[derive(Debug, Default)]
pub(crate) struct Remainder {
    /// The bytes up to the last one that is not zero.
    bytes: Vec<u8>,
    trailing_zeros: usize,
}

impl Remainder {
    /// Adds the next chunk. Returns `Break` once no more bytes can be kept.
    pub(crate) fn push(&mut self, chunk: &[u8]) -> ControlFlow<()> {
        if self.bytes.len() > MAX_KEPT_SIZE {
            return ControlFlow::Break(());
        }
        if let Some(last) = chunk.iter().rposition(|byte| *byte != 0) {
            self.bytes.resize(self.bytes.len() + self.trailing_zeros, 0);
            self.bytes.extend_from_slice(&chunk[..=last]);
            self.trailing_zeros = chunk.len() - last - 1;
        } else {
            // Later records must keep their alignment.
            let zeros = self.trailing_zeros + chunk.len();
            self.trailing_zeros = zeros.min(MAX_KEPT_ZEROS + zeros % LENGTH_FIELD_SIZE);
        }
        ControlFlow::Continue(())
    }

    /// Returns a summary of the records that were found, or `None` if there are none. Passes each
    /// `raftpb.Entry` to `on_entry`.
    pub(crate) fn records(mut self, on_entry: OnEntry) -> Option<LaterRecords> {
        // The last record can end with zeros.
        let zeros = self.trailing_zeros.min(self.bytes.len());
        self.bytes.resize(self.bytes.len() + zeros, 0);
        let mut found: Option<LaterRecords> = None;
        let mut rest = &self.bytes[..];
        // Records are padded to a multiple of the length field, so only such offsets are tried.
        while let Some((field, after)) = rest.split_first_chunk::<LENGTH_FIELD_SIZE>() {
            rest = after;
            let size = RecordSize::decode(i64::from_le_bytes(*field));
            let Some((record_type, data)) = parse_record(after, size) else {
                continue;
            };
            rest = &after[size.padded as usize..];
            match record_type {
                ENTRY_TYPE => {
                    found.get_or_insert_default().last_index = data.number(3);
                    on_entry(data);
                }
                STATE_TYPE => found.get_or_insert_default().commit = data.number(3),
                _ => {}
            }
        }
        found
    }
}

/// Returns the type and the data of the record at the start of `bytes`, if it is well formed. Its
/// checksum cannot be verified, because that depends on the lost records.
fn parse_record(bytes: &[u8], size: RecordSize) -> Option<(u64, Fields<'_>)> {
    if !size.padded.is_multiple_of(LENGTH_FIELD_SIZE as u64) || size.padded > bytes.len() as u64 {
        return None;
    }
    let mut record = Fields::unchecked(&bytes[..size.unpadded as usize]);
    match [record.next(), record.next(), record.next(), record.next()] {
        [Some((1, record_type)), Some((2, _)), Some((3, data)), None] => {
            Some((record_type.number(), Fields::parse(data.bytes())?))
        }
        _ => None,
    }
}
