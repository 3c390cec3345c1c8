//! Splits one `.wal` file into records and verifies their checksums, like etcd's `wal.decoder`.
use crate::defect::Defect;
use crate::hole::{LaterRecords, OnEntry, Remainder};
use crate::protobuf::Fields;
use etcd_archive::Completeness;
use std::ops::ControlFlow;

/// A disk writes a sector atomically. A sector that a crash left unwritten is all zeros.
const SECTOR_SIZE: u64 = 512;

/// The size of the field before each record that encodes its length and padding.
pub(crate) const LENGTH_FIELD_SIZE: usize = 8;

/// The number of low bits of the length field that hold the length.
const LENGTH_BITS: u32 = 56;

/// The largest record that is read, in bytes. etcd limits a request to 1.5 MiB by default.
const MAX_RECORD_SIZE: u64 = 256 << 20;

/// etcd starts a new file once this many bytes are written (`SegmentSizeBytes`).
const SEGMENT_SIZE: u64 = 64_000_000;

// The record types of etcd's `wal` package.
pub(crate) const METADATA_TYPE: u64 = 1;
pub(crate) const ENTRY_TYPE: u64 = 2;
pub(crate) const STATE_TYPE: u64 = 3;
pub(crate) const CRC_TYPE: u64 = 4;
pub(crate) const SNAPSHOT_TYPE: u64 = 5;

/// How the written part of a file ends. An offset is the start of the affected record, in bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum FileEnd {
    /// The last record is complete.
    #[default]
    Clean,
    /// The last record is complete, and the file is full, so etcd has started another.
    Full,
    /// The last record is complete, but the zeros that etcd preallocates do not follow it. Either
    /// the copy was cut there, or etcd once truncated the file to repair a torn write.
    NotPreallocated,
    /// Zeros end the file for etcd, but complete records follow them.
    Hole { offset: u64, later: LaterRecords },
    /// A crash interrupted the write of a record. etcd drops it if this is the last file.
    Torn { offset: u64 },
    /// The file ends within a record, and before the size that etcd preallocates. A crash rarely
    /// leaves such a file, but an interrupted copy does.
    Truncated { offset: u64 },
    /// A record cannot be read.
    Corrupt { offset: u64, defect: Defect },
}

impl FileEnd {
    /// Returns whether only this copy of the file is known to be defective, not the original.
    pub(crate) fn is_incomplete_copy(&self) -> bool {
        matches!(self, Self::Corrupt { defect: Defect::IncompleteCopy, .. })
    }
}

/// The running checksum at the start and at the end of a file. It continues from file to file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Checksums {
    pub first: u32,
    pub last: u32,
}

/// The callback that receives the type and the data of each valid record.
type OnRecord<'a> = &'a mut dyn FnMut(u64, &[u8]) -> Result<(), Defect>;

/// Decodes the records of a file that arrives in chunks.
#[derive(Debug, Default)]
pub(crate) struct RecordDecoder {
    /// The file offset of the current record's length field.
    offset: u64,
    /// The size of the current record, once its length field has been read.
    size: Option<RecordSize>,
    /// The bytes that have arrived of the current length field or record.
    received: u64,
    /// Those bytes, if they span several chunks. An oversized record is not kept.
    buffer: Vec<u8>,
    checksums: Option<Checksums>,
    end: Option<FileEnd>,
    /// The bytes from the first record that could not be read.
    remainder: Remainder,
}

/// The size of a record, in bytes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecordSize {
    pub unpadded: u64,
    pub padded: u64,
}

impl RecordSize {
    /// Decodes a length field, like etcd's `decodeFrameSize`.
    pub(crate) fn decode(field: i64) -> Self {
        let padding = if field < 0 { (field >> LENGTH_BITS) & 7 } else { 0 };
        let unpadded = field & ((1 << LENGTH_BITS) - 1);
        Self { unpadded: unpadded as u64, padded: (unpadded + padding) as u64 }
    }
}

impl RecordDecoder {
    /// Decodes the next chunk. Returns `Break` once the rest of the file is not needed.
    pub(crate) fn push(&mut self, mut bytes: &[u8], on_record: OnRecord) -> ControlFlow<()> {
        while self.end.is_none() {
            let needed = self.size.map_or(LENGTH_FIELD_SIZE as u64, |size| size.padded);
            let available = (needed - self.received).min(bytes.len() as u64);
            let (part, rest) = bytes.split_at(available as usize);
            bytes = rest;
            self.received += available;
            if needed > MAX_RECORD_SIZE {
                let _ = self.remainder.push(part);
            } else if available < needed {
                self.buffer.extend_from_slice(part);
            }
            if self.received < needed {
                return ControlFlow::Continue(());
            }
            let mut buffer = std::mem::take(&mut self.buffer);
            let complete = if buffer.is_empty() { part } else { &buffer };
            match self.size.take() {
                None => self.read_length_field(complete),
                Some(size) => self.read_record(complete, size, on_record),
            }
            buffer.clear();
            (self.buffer, self.received) = (buffer, 0);
        }
        self.remainder.push(bytes)
    }

    /// Returns how the file ends, and its checksums. `completeness` says whether an archive around
    /// it delivered all of it. `on_entry` receives the entries after a defect.
    pub(crate) fn finish(
        mut self,
        completeness: Completeness,
        on_entry: OnEntry,
    ) -> (FileEnd, Checksums) {
        let _ = self.remainder.push(&self.buffer);
        let offset = self.offset;
        let length_field = self.size.map_or(0, |_| LENGTH_FIELD_SIZE as u64);
        let is_short = self.end.is_none() && offset + length_field + self.received < SEGMENT_SIZE;
        let end = self.end.unwrap_or(match completeness {
            Completeness::Incomplete => FileEnd::Corrupt { offset, defect: Defect::IncompleteCopy },
            Completeness::Complete if self.size.is_some() || self.received > 0 => {
                FileEnd::Torn { offset }
            }
            Completeness::Complete if is_short => FileEnd::NotPreallocated,
            Completeness::Complete => FileEnd::Clean,
        });
        let end = match (end, self.remainder.records(on_entry)) {
            (FileEnd::Torn { offset }, Some(later)) => FileEnd::Hole { offset, later },
            (FileEnd::Torn { offset }, None) if is_short => FileEnd::Truncated { offset },
            (FileEnd::Clean, Some(later)) => FileEnd::Hole { offset, later },
            (FileEnd::Clean, None) if offset >= SEGMENT_SIZE => FileEnd::Full,
            (end, _) => end,
        };
        (end, self.checksums.unwrap_or_default())
    }

    /// Stores the size of the next record, or ends the file if the field is zero.
    fn read_length_field(&mut self, field: &[u8]) {
        match i64::from_le_bytes(field.try_into().unwrap_or_default()) {
            // etcd preallocates the file, so zeros follow the last record.
            0 => self.end = Some(FileEnd::Clean),
            field => self.size = Some(RecordSize::decode(field)),
        }
    }

    /// Advances past a record, which includes its padding, and passes it to `on_record`. Ends the
    /// file if the record is invalid or `on_record` fails.
    fn read_record(&mut self, record: &[u8], size: RecordSize, on_record: OnRecord) {
        let offset = self.offset;
        let record_offset = offset + LENGTH_FIELD_SIZE as u64;
        self.offset = record_offset + size.padded;
        if size.padded > MAX_RECORD_SIZE {
            let defect = Defect::RecordTooLarge;
            self.end = Some(FileEnd::Corrupt { offset, defect });
        } else if let Err(defect) = self.verify(&record[..size.unpadded as usize], on_record) {
            // If the length field is what is damaged, the record contains the following ones.
            let _ = self.remainder.push(record);
            self.end = Some(if has_zeroed_sector(record, record_offset) {
                FileEnd::Torn { offset }
            } else {
                FileEnd::Corrupt { offset, defect }
            });
        }
    }

    /// Parses a `walpb.Record`, verifies and updates the running checksum, and calls `on_record`.
    ///
    /// The checksum covers the data of all records so far. A CRC record at the start of a file
    /// supplies the checksum of the earlier files.
    fn verify(&mut self, record: &[u8], on_record: OnRecord) -> Result<(), Defect> {
        let record = Fields::parse(record).ok_or(Defect::NotARecord)?;
        let (record_type, expected, data) = (record.number(1), record.number(2), record.bytes(3));
        let (first, actual) = match self.checksums {
            Some(Checksums { first, last }) => (first, crc32c::crc32c_append(last, data)),
            None if record_type == CRC_TYPE => (expected as u32, expected as u32),
            None => (0, crc32c::crc32c(data)),
        };
        if actual != expected as u32 {
            return Err(Defect::ChecksumMismatch { actual, expected });
        }
        self.checksums = Some(Checksums { first, last: actual });
        on_record(record_type, data)
    }
}

/// Returns whether a sector of the record at `offset` was never written, like etcd's `isTornEntry`.
fn has_zeroed_sector(record: &[u8], offset: u64) -> bool {
    let first_length = (SECTOR_SIZE - offset % SECTOR_SIZE) as usize;
    let (first, rest) = record.split_at(record.len().min(first_length));
    let mut sectors = rest.chunks(SECTOR_SIZE as usize).chain([first]);
    sectors.any(|sector| !sector.is_empty() && sector.iter().all(|byte| *byte == 0))
}
