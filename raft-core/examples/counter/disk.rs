//! A Raft log in a file.
//!
//! Each record is a `MsgStorageAppend` that holds entries, a hard state, a snapshot, or several of
//! these. A record is stored as its length and its bytes, each followed by a checksum. That
//! distinguishes a write torn by a crash from later corruption.

use super::Result;
use raft_core::{MemoryStorage, Message, MessageType, Storage};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

/// A node's log file, with a copy of its contents in memory.
pub(crate) struct Disk {
    path: PathBuf,
    file: File,
    stored: MemoryStorage,
    /// Set this to simulate a full disk: appends then write half a record and fail.
    pub is_full: Arc<AtomicBool>,
}

impl Disk {
    /// Creates the log file for a node's first start. Never use this for a node that ran before,
    /// because it would forget its vote.
    pub(crate) fn create(path: &Path, stored: MemoryStorage) -> Result<Self> {
        if path.exists() {
            Err(format!("{} exists", path.display()).into())
        } else {
            Self::from_storage(path, stored)
        }
    }

    /// Opens the log file of a restarting node and replays its records. The file is then rewritten
    /// as a single record, which discards a torn write at its end.
    pub(crate) fn open(path: &Path) -> Result<Self> {
        let (bytes, mut stored) = (fs::read(path)?, MemoryStorage::new());
        let mut rest = &bytes[..];
        while let Some(record) = next_record(&mut rest)? {
            apply_record(&mut stored, &Message::decode(record)?)?;
        }
        Self::from_storage(path, stored)
    }

    /// Returns the in-memory copy of the file's contents.
    pub(crate) fn stored(&self) -> &MemoryStorage {
        &self.stored
    }

    /// Applies a record to the in-memory copy, appends it to the file and syncs the file. A record
    /// with a snapshot rewrites the whole file, and one with nothing to persist is skipped.
    pub(crate) fn save(&mut self, record: &Message) -> Result<()> {
        let changes = record.hard_state().is_some() || !record.entries.is_empty();
        if !changes && record.snapshot.is_none() {
            return Ok(());
        }
        apply_record(&mut self.stored, record)?;
        if record.snapshot.is_some() {
            self.file = rewrite_file(&self.path, &self.stored)?;
            return Ok(());
        }
        let bytes = encode_record(record);
        if self.is_full.load(Relaxed) {
            self.file.write_all(&bytes[..bytes.len() / 2])?;
            return Err(io::Error::from(io::ErrorKind::StorageFull).into());
        }
        self.file.write_all(&bytes)?;
        Ok(self.file.sync_data()?)
    }

    /// Writes `stored` to a fresh file at `path` and keeps the file open for appending.
    fn from_storage(path: &Path, stored: MemoryStorage) -> Result<Self> {
        Ok(Self {
            path: path.to_owned(),
            file: rewrite_file(path, &stored)?,
            stored,
            is_full: Arc::default(),
        })
    }
}

/// Applies a record's snapshot, entries and hard state to `storage`.
pub(crate) fn apply_record(storage: &mut MemoryStorage, record: &Message) -> Result<()> {
    if let Some(snapshot) = record.snapshot.as_deref() {
        storage.load_snapshot(snapshot.clone())?;
    }
    storage.append(&record.entries)?;
    if let Some(hard_state) = record.hard_state() {
        storage.set_hard_state(hard_state);
    }
    Ok(())
}

/// Atomically replaces the file with a single record that holds all of `stored`, and returns the
/// new file, open for appending. A crash leaves either the old file or the new one.
fn rewrite_file(path: &Path, stored: &MemoryStorage) -> Result<File> {
    let (state, snapshot) = (stored.hard_state(), stored.snapshot()?);
    let everything = Message {
        msg_type: MessageType::MsgStorageAppend,
        term: state.term,
        vote: state.vote.into(),
        commit: state.commit,
        entries: stored.all_entries().into(),
        snapshot: Some(snapshot).filter(|s| !s.is_empty()).map(Box::new),
        ..Message::default()
    };
    let new = path.with_extension("new");
    let mut file = File::create(&new)?;
    file.write_all(&encode_record(&everything))?;
    file.sync_all()?;
    fs::rename(&new, path)?;
    #[cfg(unix)]
    File::open(path.parent().ok_or("a file lies in a folder")?)?.sync_all()?;
    Ok(file)
}

/// Encodes a record for the file: length, checksum, bytes, checksum.
fn encode_record(record: &Message) -> Vec<u8> {
    let bytes = record.encode();
    let length = (bytes.len() as u64).to_le_bytes();
    let sums = [checksum(&length), checksum(&bytes)].map(u64::to_le_bytes);
    [&length[..], &sums[0], &bytes, &sums[1]].concat()
}

/// Consumes the next record from `rest`. Returns `None` at the end of the log or at a torn write,
/// and fails if the record is corrupted.
fn next_record<'a>(rest: &mut &'a [u8]) -> Result<Option<&'a [u8]>> {
    match take_checksummed(rest, size_of::<u64>())? {
        Some(length) => take_checksummed(rest, u64::from_le_bytes(length.try_into()?).try_into()?),
        None => Ok(None),
    }
}

/// Consumes `length` bytes and their checksum from `rest`, and fails if the checksum is wrong.
/// Returns `None` for a torn write: the file ends early, or continues with zeros because it grew
/// before its data was written. Such a record was never synced, so no node relies on it.
fn take_checksummed<'a>(rest: &mut &'a [u8], length: usize) -> Result<Option<&'a [u8]>> {
    let Some((bytes, tail)) = rest.split_at_checked(length) else {
        return Ok(None);
    };
    let Some((sum, tail)) = tail.split_first_chunk() else {
        return Ok(None);
    };
    *rest = tail;
    match u64::from_le_bytes(*sum) {
        sum if sum == checksum(bytes) => Ok(Some(bytes)),
        0 if tail.iter().all(|byte| *byte == 0) => Ok(None),
        _ => Err("the log is damaged: this node must not come back".into()),
    }
}

/// Returns the 64-bit FNV-1a hash of `bytes`.
fn checksum(bytes: &[u8]) -> u64 {
    let mix = |sum: u64, byte: &u8| (sum ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3);
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, mix)
}
