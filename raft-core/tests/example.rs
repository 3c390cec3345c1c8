//! Tests for the `counter` example and its log file.

#[path = "../examples/counter/main.rs"]
#[allow(dead_code, reason = "the example's `main` is not called here")]
mod counter;

use counter::disk::Disk;
use raft_core::{Entry, HardState, MemoryStorage, Message, MessageType};
use std::path::PathBuf;
use std::{env, fs, process};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

#[test]
fn the_counter_keeps_every_addition_with_sync_and_async_writes() {
    for async_writes in [false, true] {
        assert_eq!(counter::run_scenario(async_writes).unwrap(), 42);
    }
}

/// Writes a log file with two records, and returns its path and contents.
fn write_log(name: &str) -> (PathBuf, Vec<u8>) {
    let path = env::temp_dir().join(format!("raft-disk-{}-{name}", process::id()));
    let mut disk = Disk::create(&path, MemoryStorage::for_founders([1, 2, 3])).unwrap();
    let entry = Entry {
        term: 2,
        index: 2,
        ..Entry::normal("x")
    };
    disk.save(&Message {
        msg_type: MessageType::MsgStorageAppend,
        term: 2,
        vote: 3.into(),
        commit: 1,
        entries: entry.into(),
        ..Message::default()
    })
    .unwrap();
    drop(disk);
    let bytes = fs::read(&path).unwrap();
    (path, bytes)
}

/// Overwrites the log file with `bytes`, opens it, and returns the hard state that it recovers.
fn reopen_with(path: &PathBuf, bytes: &[u8]) -> Result<HardState> {
    fs::write(path, bytes)?;
    let state = Disk::open(path).map(|disk| disk.stored().hard_state());
    fs::remove_file(path)?;
    state
}

#[test]
fn a_log_with_a_flipped_bit_fails_to_open() {
    let (path, bytes) = write_log("bit");
    for at in 0..bytes.len() {
        let mut damaged = bytes.clone();
        damaged[at] ^= 1;
        assert!(reopen_with(&path, &damaged).is_err(), "byte {at}");
    }
}

#[test]
fn a_torn_write_is_discarded() {
    let (path, bytes) = write_log("tail");
    let first = 16 + 8 + usize::from(bytes[0]);
    let terms = |bytes: &[u8]| reopen_with(&path, bytes).map(|state| state.term).unwrap();
    for end in first..bytes.len() {
        assert_eq!(terms(&bytes[..end]), 1, "cut at {end}");
    }
    let zeros = [0; 100];
    assert_eq!(terms(&[&bytes[..], &zeros].concat()), 2);
    for end in [first, first + 8, bytes.len() - 8] {
        assert_eq!(
            terms(&[&bytes[..end], &zeros].concat()),
            1,
            "zeros from {end}"
        );
    }
}
