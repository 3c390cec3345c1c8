//! Bootstraps a new cluster by writing its initial configuration as log entries.

use super::RawNode;
use crate::errors::Error;
use crate::raftpb::{ConfChange, Entry, EntryType, HardState, Payload};
use crate::storage::Storage;
use crate::types::{NONE, NodeId};

/// An initial member of a cluster (etcd `Peer`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Peer {
    /// The member's id.
    pub id: NodeId,
    /// Application data about the member, such as its address. It becomes the
    /// [`ConfChange::context`] of the entry that adds the member.
    pub context: Payload,
}

impl<S: Storage> RawNode<S> {
    /// Initializes an empty node as a member of a new cluster of `peers` (etcd `Bootstrap`). This
    /// appends one committed entry per peer at term 1, which the application applies like any other
    /// entry. Call it once on each initial member, with the same peers in the same order. Do not
    /// call it on nodes that join later.
    /// [`MemoryStorage::for_founders`](crate::MemoryStorage::for_founders) is a simpler
    /// alternative.
    pub fn bootstrap(&mut self, peers: &[NodeId]) -> Result<(), Error> {
        let context = Payload::nil();
        let peer = |&id| Peer {
            id,
            context: context.clone(),
        };
        self.bootstrap_peers(peers.iter().map(peer).collect())
    }

    /// Bootstraps like [`bootstrap`](Self::bootstrap), with application data for each peer.
    #[cfg_attr(feature = "calls", traced(etcd = Bootstrap))]
    pub fn bootstrap_peers(&mut self, peers: Vec<Peer>) -> Result<(), Error> {
        if peers.is_empty() {
            return Err(Error::NoPeers);
        }
        if self.storage().last_index()? != 0 {
            return Err(Error::StorageNotEmpty);
        }
        let change = |peer: Peer| ConfChange {
            node_id: peer.id,
            context: peer.context,
            ..ConfChange::default()
        };
        let changes: Vec<_> = peers.into_iter().map(change).collect();
        self.prev_hard_state = HardState::default();
        self.raft_for_update().become_follower(1, NONE);
        let entries = (1..).zip(&changes).map(|(index, change)| Entry {
            term: 1,
            index,
            ..Entry::with_type(EntryType::EntryConfChange, change.encode())
        });
        let ents: Vec<_> = entries.collect();
        self.raft.log.append(&ents, &mut self.raft.events);
        self.raft.log.committed = changes.len() as u64;
        for change in changes {
            let added = self.raft.apply_conf_change(&change.to_v2());
            debug_assert!(added.is_ok(), "adding one voter is valid");
        }
        Ok(())
    }
}
