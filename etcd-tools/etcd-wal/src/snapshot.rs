//! Decodes `.snap` files.
use crate::conf_change::{PeerUrls, json_peer_urls};
use crate::entry::{MemberName, V2_VERSION_KEY, member_name_from_v2_key};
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
    pub peer_urls: PeerUrls,
    /// The cluster version, such as `3.5.0`.
    pub version: Option<String>,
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
        let store = snapshot.data.as_slice().utf8_chunks();
        let store: String = store.map(|chunk| chunk.valid()).collect();
        // The v2 store is JSON whose values are JSON strings themselves.
        let store = store.replace("\\\"", "\"");
        Some(Self {
            last_entry: snapshot.id(),
            conf_state: snapshot.metadata.conf_state.clone(),
            member_names: member_names(&store),
            peer_urls: peer_urls(&store),
            version: version(&store),
        })
    }
}

/// Finds the cluster version in a v2 store.
fn version(store: &str) -> Option<String> {
    let (_, node) = store.split_once(&format!("\"{V2_VERSION_KEY}\""))?;
    let (_, value) = node.split_once("\"Value\":\"")?;
    value.split('"').next().map(str::to_owned)
}

/// Finds the members' peer URLs in a v2 store.
fn peer_urls(store: &str) -> PeerUrls {
    let mut urls = PeerUrls::new();
    for member in store.split("\"/0/members/") {
        let (id, rest) = member.split_once("/raftAttributes\"").unwrap_or_default();
        if let Ok(id) = u64::from_str_radix(id, 16) {
            urls.extend(json_peer_urls(rest).into_iter().map(|url| (id, url)));
        }
    }
    urls
}

/// Finds the member names in a v2 store.
fn member_names(store: &str) -> Vec<MemberName> {
    let names = store.split("\"/0/members/").filter_map(|member| {
        let (id, rest) = member.split_once("/attributes\"")?;
        member_name_from_v2_key(&format!("/0/members/{id}/attributes"), rest)
    });
    names.collect()
}
