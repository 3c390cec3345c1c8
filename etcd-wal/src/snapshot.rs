//! Decodes `.snap` files.
use crate::entry::{MemberName, member_name_from_v2_key};
use crate::protobuf::Fields;
use raft_core::{ConfState, EntryId, Snapshot};

/// The largest `.snap` file that is read, in bytes. It holds only the v2 store, which is usually a
/// few kilobytes.
pub(crate) const MAX_SNAPSHOT_SIZE: usize = 256 << 20;

/// The parts of a `.snap` file that are needed to compare members.
#[derive(Clone, Debug)]
pub(crate) struct SnapshotFile {
    /// The last entry that the snapshot covers.
    pub last_entry: EntryId,
    pub conf_state: ConfState,
    pub member_names: Vec<MemberName>,
}

impl SnapshotFile {
    /// Decodes a `snappb.Snapshot`. Returns `None` if it is invalid or its checksum is wrong.
    pub(crate) fn decode(file: &[u8]) -> Option<Self> {
        let file = Fields::parse(file)?;
        let (checksum, data) = (file.number(1), file.bytes(2));
        if u64::from(crc32c::crc32c(data)) != checksum {
            return None;
        }
        let snapshot = Snapshot::decode(data).ok()?;
        Some(Self {
            last_entry: snapshot.id(),
            conf_state: snapshot.metadata.conf_state.clone(),
            member_names: member_names(snapshot.data.as_slice()),
        })
    }
}

/// Finds the member names in a v2 store, which is JSON whose values are JSON strings themselves.
fn member_names(store: &[u8]) -> Vec<MemberName> {
    let text: String = store.utf8_chunks().map(|chunk| chunk.valid()).collect();
    let text = text.replace("\\\"", "\"");
    let names = text.split("\"/0/members/").filter_map(|member| {
        let (id, rest) = member.split_once("/attributes\"")?;
        member_name_from_v2_key(&format!("/0/members/{id}/attributes"), rest)
    });
    names.collect()
}
