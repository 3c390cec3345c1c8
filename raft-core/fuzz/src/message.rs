//! Generates arbitrary messages. Most numbers are small, so that they refer to existing nodes,
//! terms and indexes.

use arbitrary::{Arbitrary, Result, Unstructured};
use raft_core::{
    ConfState, Entry, EntryType, Message, MessageType, Payload, Snapshot, SnapshotMetadata,
};

/// Generates a number that is usually below 10, but sometimes arbitrary or `u64::MAX`.
pub(crate) fn arbitrary_number(u: &mut Unstructured<'_>) -> Result<u64> {
    Ok(match u.int_in_range(0..=19)? {
        0 => u64::arbitrary(u)?,
        1 => u64::MAX,
        _ => u.int_in_range(0..=9)?,
    })
}

fn arbitrary_payload(u: &mut Unstructured<'_>) -> Result<Payload> {
    Ok(match u.int_in_range(0..=3)? {
        0 => Payload::nil(),
        1 => "CampaignTransfer".into(),
        2 => u64::to_le_bytes(arbitrary_number(u)?).as_slice().into(),
        _ => <&[u8]>::arbitrary(u)?.into(),
    })
}

fn arbitrary_entry(u: &mut Unstructured<'_>) -> Result<Entry> {
    let kinds = [
        EntryType::EntryNormal,
        EntryType::EntryNormal,
        EntryType::EntryConfChange,
        EntryType::EntryConfChangeV2,
    ];
    Ok(Entry {
        entry_type: *u.choose(&kinds)?,
        type_set: bool::arbitrary(u)?,
        term: arbitrary_number(u)?,
        index: arbitrary_number(u)?,
        data: arbitrary_payload(u)?,
    })
}

/// Generates up to four entries, which are usually consecutive from index `after + 1`.
fn arbitrary_entries(u: &mut Unstructured<'_>, after: u64) -> Result<Vec<Entry>> {
    let count = u.int_in_range(0..=4)?;
    let mut entries = (0..count)
        .map(|_| arbitrary_entry(u))
        .collect::<Result<Vec<_>>>()?;
    if u.ratio(3, 4)? {
        let term = u.int_in_range(0..=4)?;
        for (entry, offset) in entries.iter_mut().zip(1..) {
            (entry.index, entry.term) = (after.wrapping_add(offset), term);
        }
    }
    Ok(entries)
}

pub(crate) fn arbitrary_conf_state(u: &mut Unstructured<'_>) -> Result<ConfState> {
    let mut ids = || -> Result<Vec<u64>> {
        let count = u.int_in_range(0..=3)?;
        (0..count).map(|_| u.int_in_range(0..=5)).collect()
    };
    Ok(ConfState {
        voters: ids()?,
        learners: ids()?,
        voters_outgoing: ids()?,
        learners_next: ids()?,
        auto_leave: bool::arbitrary(u)?,
    })
}

fn arbitrary_snapshot(u: &mut Unstructured<'_>) -> Result<Snapshot> {
    let conf_state = if u.ratio(2, 3)? {
        ConfState::from_voters([1, 2, 3])
    } else {
        arbitrary_conf_state(u)?
    };
    Ok(Snapshot {
        data: arbitrary_payload(u)?,
        metadata: SnapshotMetadata {
            conf_state,
            index: arbitrary_number(u)?,
            term: arbitrary_number(u)?,
        },
    })
}

/// Generates a message of any type, addressed to node 1.
pub(crate) fn arbitrary_message(u: &mut Unstructured<'_>) -> Result<Message> {
    let index = arbitrary_number(u)?;
    Ok(Message {
        msg_type: *u.choose(&MessageType::ALL)?,
        to: 1,
        from: match u.int_in_range(0..=9)? {
            0 => arbitrary_number(u)?,
            1 => raft_core::LOCAL_APPEND_THREAD,
            2 => raft_core::LOCAL_APPLY_THREAD,
            _ => u.int_in_range(1..=4)?,
        },
        term: arbitrary_number(u)?,
        log_term: arbitrary_number(u)?,
        index,
        entries: arbitrary_entries(u, index)?.into(),
        commit: arbitrary_number(u)?,
        vote: arbitrary_number(u)?.into(),
        snapshot: if u.ratio(1, 4)? {
            Some(Box::new(arbitrary_snapshot(u)?))
        } else {
            None
        },
        reject: bool::arbitrary(u)?,
        reject_hint: arbitrary_number(u)?,
        context: arbitrary_payload(u)?,
        responses: Default::default(),
    })
}
