//! Tests for the wire format: records from a real etcd round-trip byte for byte, and no input makes
//! a decoder panic.

use crate::swarm::arbitrary_message;
use proptest::prelude::*;
use raft_core::raftpb::DecodeError;
use raft_core::{
    ConfChange, ConfChangeType, ConfChangeV2, Entry, EntryType, HardState, Message, MessageType,
    Payload, Snapshot,
};

/// The WAL, the first snapshot and the messages to a peer of a real etcd 3.4.23, recorded with
/// `etcd/record.py`.
const RECORDING: &str = include_str!("etcd/3.4.23.txt");

/// Returns the bytes of all recorded items of one kind.
fn recorded(kind: &str) -> Vec<Vec<u8>> {
    let lines = RECORDING.lines().filter_map(|line| line.split_once(' '));
    let lines = lines.filter(|(found, _)| *found == kind);
    let byte = |digits: &[u8]| {
        let digits = std::str::from_utf8(digits).expect("they are ASCII");
        u8::from_str_radix(digits, 16).expect("they are hexadecimal")
    };
    lines
        .map(|(_, text)| text.as_bytes().chunks(2).map(byte).collect())
        .collect()
}

/// Decodes all recorded items of one kind, and asserts that each encodes back to etcd's bytes.
fn read<T>(
    kind: &str,
    decode: impl Fn(&[u8]) -> Result<T, DecodeError>,
    encode: impl Fn(&T) -> Vec<u8>,
) -> Vec<T> {
    let read = |bytes: Vec<u8>| {
        let value = decode(&bytes).unwrap_or_else(|error| panic!("{kind}: {error}"));
        assert_eq!(encode(&value), bytes, "{kind}");
        value
    };
    recorded(kind).into_iter().map(read).collect()
}

#[test]
fn the_wal_of_an_etcd_is_read_and_written_byte_for_byte() {
    let entries = read("entry", Entry::decode, Entry::encode);
    let indexes: Vec<_> = entries.iter().map(|entry| entry.index).collect();
    assert_eq!(indexes, Vec::from_iter(1..=15));
    let states = read("state", HardState::decode, HardState::encode);
    let last = states.last().expect("there are some");
    assert_eq!((last.term, last.commit), (2, 15));
}

#[test]
fn the_configuration_changes_of_an_etcd_are_read_and_written_byte_for_byte() {
    let entries = read("entry", Entry::decode, Entry::encode);
    let mut kinds = Vec::new();
    for entry in entries {
        if entry.entry_type == EntryType::EntryConfChange {
            let data = entry.data.as_slice();
            let change = ConfChange::decode(data).expect("etcd wrote it");
            assert_eq!(change.encode(), data);
            kinds.push(change.change_type);
        }
    }
    use ConfChangeType::{ConfChangeAddLearnerNode, ConfChangeAddNode};
    let expected = [
        ConfChangeAddNode,
        ConfChangeAddNode,
        ConfChangeAddLearnerNode,
    ];
    assert_eq!(kinds, expected);
}

#[test]
fn the_snapshot_of_an_etcd_is_read_and_written_byte_for_byte() {
    let snapshots = read("snapshot", Snapshot::decode, Snapshot::encode);
    let [snapshot] = &snapshots[..] else {
        panic!("one is recorded")
    };
    assert_eq!(snapshot.metadata.conf_state.voters.len(), 2);
    assert!(snapshot.data.as_slice().starts_with(b"{\"Root\""));
}

#[test]
fn the_messages_of_an_etcd_are_read_and_written_byte_for_byte() {
    let messages = read("message", Message::decode, Message::encode);
    for kind in [
        MessageType::MsgVote,
        MessageType::MsgApp,
        MessageType::MsgHeartbeat,
        MessageType::MsgTimeoutNow,
    ] {
        assert!(messages.iter().any(|m| m.msg_type == kind), "{kind}");
    }
    assert!(messages.iter().all(|m| m.snapshot.is_none()));
    assert!(messages.iter().any(|m| m.entries.len() == 1));
    assert!(messages.iter().any(|m| !m.context.is_empty()));
}

#[test]
fn every_number_is_written_and_nil_bytes_are_not() {
    let entry = Entry {
        term: 1,
        index: 300,
        ..Entry::normal("x")
    };
    assert_eq!(
        entry.encode(),
        [8, 0, 16, 1, 24, 0xac, 2, 34, 1, b'x'],
        "type, term, index, data"
    );
    let empty = |data| Entry {
        data,
        ..Entry::default()
    };
    assert_eq!(empty(Payload::nil()).encode(), [8, 0, 16, 0, 24, 0]);
    assert_eq!(empty("".into()).encode(), [8, 0, 16, 0, 24, 0, 34, 0]);
    assert_eq!(HardState::default().encode(), [8, 0, 16, 0, 24, 0]);
}

#[test]
fn packed_ids_are_read_too() {
    let conf_state = [10, 3, 1, 2, 3];
    let metadata = [&[10, 5][..], &conf_state].concat();
    let snapshot = Snapshot::decode(&[&[18, 7][..], &metadata].concat()).expect("it is valid");
    assert_eq!(snapshot.metadata.conf_state.voters, [1, 2, 3]);
}

#[test]
fn responses_are_not_nested() {
    let nest = |inner: &Message| Message {
        responses: vec![inner.clone()].into(),
        ..Message::default()
    };
    let once = nest(&Message::default());
    assert_eq!(Message::decode(&once.encode()), Ok(once.clone()));
    let twice = Message::decode(&nest(&once).encode());
    assert_eq!(twice, Err(DecodeError::NestedTooDeep));
}

/// Normalizes a message as encoding and decoding do: `type_set` is derived from the entry type, and
/// an empty snapshot becomes `None`.
fn as_received(mut message: Message) -> Message {
    let explicit = |entry: &Entry| Entry {
        type_set: entry.entry_type != EntryType::EntryNormal,
        ..entry.clone()
    };
    message.entries = message.entries.iter().map(explicit).collect();
    let empty = message.snapshot.as_deref() == Some(&Snapshot::default());
    message.snapshot = message.snapshot.filter(|_| !empty);
    message
}

/// Runs every decoder on `data`. They may fail but must not panic.
fn read_all(data: &[u8]) {
    let _ = Message::decode(data);
    let _ = Entry::decode(data);
    let _ = HardState::decode(data);
    let _ = Snapshot::decode(data);
    let _ = ConfChange::decode(data);
    let _ = ConfChangeV2::decode(data);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 2_000,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_message_arrives_as_it_was_sent(message in arbitrary_message()) {
        prop_assert_eq!(Message::decode(&message.encode()), Ok(as_received(message)));
    }

    #[test]
    fn no_bytes_break_the_reader(data in prop::collection::vec(any::<u8>(), 0..60)) {
        read_all(&data);
    }

    #[test]
    fn no_damage_breaks_the_reader(
        message in arbitrary_message(),
        damage in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..4),
        cut in any::<prop::sample::Index>(),
    ) {
        let mut data = message.encode();
        for (place, byte) in damage {
            let place = place.index(data.len());
            data[place] = byte;
        }
        read_all(&data);
        read_all(&data[..cut.index(data.len())]);
    }
}

#[test]
fn a_snapshot_in_two_parts_is_one() {
    let mut snapshot = Snapshot {
        data: "state".into(),
        ..Snapshot::default()
    };
    (snapshot.metadata.index, snapshot.metadata.term) = (7, 2);
    let bytes = snapshot.encode();
    // The first field is the data, 2 + 5 bytes.
    let parts = [&bytes[..7], &bytes[7..]];
    let part = |part: &[u8]| [&[9 << 3 | 2, part.len() as u8][..], part].concat();
    let message = Message::decode(&parts.map(part).concat()).unwrap();
    assert_eq!(message.snapshot.as_deref(), Some(&snapshot));
}
