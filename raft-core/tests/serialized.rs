//! Round-trip tests for the `serde` feature.
#![cfg(feature = "serde")]

use raft_core::{
    ConfChangeV2, ConfState, Config, Entry, HardState, MemoryStorage, Message, MessageType,
    Payload, RawNode, Snapshot, conf_changes_from_str,
};
use serde::{Serialize, de::DeserializeOwned};

fn assert_round_trip<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(value: &T) {
    let text = serde_json::to_string(value).expect("the value serializes");
    let back: T = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
    assert_eq!(&back, value, "{text}");
}

#[test]
fn nil_and_empty_payloads_stay_distinct() {
    for payload in [
        Payload::nil(),
        "".into(),
        "x=1".into(),
        vec![0xff; 100].into(),
    ] {
        assert_round_trip(&payload);
    }
}

#[test]
fn a_message_round_trips_with_entries_snapshot_context_and_responses() {
    let mut snapshot = Snapshot::default();
    snapshot.metadata.index = 7;
    snapshot.metadata.conf_state = ConfState::from_voters([1, 2, 3]);
    let response = Message {
        msg_type: MessageType::MsgAppResp,
        index: 9,
        ..Message::default()
    };
    for count in 0..3 {
        assert_round_trip(&Message {
            msg_type: MessageType::MsgStorageAppend,
            entries: vec![Entry::normal("x"); count].into(),
            snapshot: Some(Box::new(snapshot.clone())),
            context: "c".into(),
            responses: vec![response.clone(); count].into(),
            ..Message::default()
        });
    }
}

#[test]
fn changes_configs_readys_and_statuses_round_trip() {
    assert_round_trip(&ConfChangeV2 {
        changes: conf_changes_from_str("v1 l2 r3").expect("the operations are valid"),
        ..ConfChangeV2::default()
    });
    let config = Config {
        id: 1,
        ..Config::default()
    };
    assert_round_trip(&config);
    let storage = MemoryStorage::for_founders([1]);
    let mut node = RawNode::new(config, storage).expect("the configuration is valid");
    node.campaign().expect("a voter may campaign");
    for _ in 0..2 {
        let ready = node.ready();
        assert_round_trip(&*ready);
        node.storage_mut().append(&ready.entries).expect("no gap");
        node.advance(ready);
    }
    assert_round_trip(&node.status());
    assert_round_trip(&HardState {
        term: 1,
        vote: 2,
        commit: 3,
    });
}
