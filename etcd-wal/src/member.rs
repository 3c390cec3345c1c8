//! One member's persisted state, reconstructed from its WAL and snapshot files.
use crate::defect::Defect;
use crate::log::{Entry, Log};
use crate::records::FileEnd;
use crate::segment::Segment;
use crate::snapshot::SnapshotFile;
use raft_core::raftpb::{ConfChange, ConfChangeType};
use raft_core::{ConfState, EntryId, HardState, Index, Term};
use std::collections::BTreeMap;

/// The term of the snapshot that `etcdutl snapshot restore` writes. No leader ever has this term.
const RESTORED_SNAPSHOT_TERM: Term = 1;

/// A position in a WAL from which it cannot be read, and the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Corruption {
    /// The path of the WAL file, or the member's name if no single file is affected.
    pub file: String,
    /// The offset in the file, in bytes.
    pub at: u64,
    /// The reason, in English.
    pub why: String,
}

impl Corruption {
    fn new(file: &str, offset: u64, defect: &Defect) -> Self {
        Self {
            file: file.to_owned(),
            at: offset,
            why: defect.to_string(),
        }
    }
}

/// The log and the other persisted state of one etcd member.
#[derive(Clone, Debug, Default)]
pub struct Member {
    /// The name that the logs give the member, or else a name derived from its path.
    pub name: String,
    /// The member ID.
    pub id: u64,
    /// The ID of the cluster that the member belongs to.
    pub cluster: u64,
    /// The member's last persisted term, vote and commit index.
    pub state: HardState,
    /// The last entry covered by the snapshot that etcd starts from. Index 0 means no snapshot.
    pub snapshot: EntryId,
    /// The last record, if a crash tore it. etcd drops such a record when it starts.
    pub torn: Option<Corruption>,
    /// The first corruption, after which no records are read. It prevents etcd from starting,
    /// unless it is only the end of a truncated archive.
    pub damage: Option<Corruption>,
    /// Whether `damage` is only the point where a truncated or corrupt archive ends.
    pub(crate) is_incomplete_copy: bool,
    /// Whether the WAL has a snapshot record with [`RESTORED_SNAPSHOT_TERM`].
    has_restored_snapshot: bool,
    log: Log,
    /// The membership at each index for which a snapshot records it.
    conf_states: BTreeMap<Index, ConfState>,
    /// The membership changes in the log, by index.
    conf_changes: Vec<(Index, ConfChange)>,
}

impl Member {
    /// Replays the WAL files in order, like etcd's `wal.ReadAll`, and stops at the first
    /// corruption.
    pub(crate) fn new(
        name: String,
        mut segments: Vec<Segment>,
        snapshot_files: &[SnapshotFile],
    ) -> Self {
        segments.sort_by_key(|segment| segment.sequence);
        // A directory can hold both a file and its compressed copy.
        segments.dedup_by_key(|segment| (segment.sequence, segment.checksums));
        let mut member = Self {
            name,
            ..Self::default()
        };
        let mut recorded_snapshots = vec![EntryId::default()];
        let last_sequence = segments.last().map_or(0, |segment| segment.sequence);
        let first_sequence = segments.first().map_or(0, |segment| segment.sequence);
        let mut expected_checksum = None;
        for (position, segment) in (0..).zip(segments) {
            let expected_sequence = first_sequence.wrapping_add(position);
            let corruption = |offset, defect| Some(Corruption::new(&segment.path, offset, defect));
            let missing_file = Defect::MissingFile(expected_sequence);
            if segment.sequence != expected_sequence {
                member.damage = corruption(0, &missing_file);
                break;
            }
            if expected_checksum.is_some_and(|checksum| checksum != segment.checksums.first) {
                member.damage = corruption(0, &Defect::BrokenChecksumChain);
                break;
            }
            expected_checksum = Some(segment.checksums.last);
            match &segment.end {
                FileEnd::Clean => {}
                FileEnd::Torn { offset } if segment.sequence == last_sequence => {
                    member.torn = corruption(*offset, &Defect::TornLastRecord);
                }
                FileEnd::Torn { offset } => {
                    member.damage = corruption(*offset, &Defect::TornRecord)
                }
                FileEnd::Corrupt { offset, defect } => member.damage = corruption(*offset, defect),
            }
            member.is_incomplete_copy = segment.end.is_incomplete_copy();
            recorded_snapshots.extend(segment.snapshots.iter().map(|record| record.last_entry));
            member.replay(segment);
            if member.damage.is_some() {
                break;
            }
        }
        let mut recorded_terms = recorded_snapshots.iter().map(|snapshot| snapshot.term);
        member.has_restored_snapshot = recorded_terms.any(|term| term == RESTORED_SNAPSHOT_TERM);
        member.load_snapshot(&recorded_snapshots, snapshot_files);
        member
    }

    /// Applies the readable records of the next WAL file.
    fn replay(&mut self, segment: Segment) {
        if segment.member_id != 0 || segment.cluster_id != 0 {
            (self.id, self.cluster) = (segment.member_id, segment.cluster_id);
        }
        self.state = segment.hard_state.unwrap_or(self.state);
        let first_index = segment.entries.first_index();
        self.conf_changes
            .retain(|(index, _)| first_index == 0 || *index < first_index);
        self.conf_changes.extend(segment.conf_changes);
        self.log.append(segment.entries);
        for record in segment.snapshots {
            let index = record.last_entry.index;
            self.conf_states
                .extend(record.conf_state.map(|conf_state| (index, conf_state)));
        }
    }

    /// Selects the snapshot that etcd would start from. Discards a log that ends before it, and
    /// sets `damage` if entries are missing after it. Also records the membership in each snapshot
    /// file.
    ///
    /// etcd uses the newest snapshot that is recorded in the WAL, is committed, and has a file. If
    /// no snapshot files were given at all, the WAL's records are trusted.
    fn load_snapshot(&mut self, recorded: &[EntryId], files: &[SnapshotFile]) {
        for file in files {
            self.conf_states
                .insert(file.last_entry.index, file.conf_state.clone());
        }
        let is_usable = |snapshot: &&EntryId| {
            let has_file = files.iter().any(|file| file.last_entry == **snapshot);
            snapshot.index <= self.state.commit
                && (files.is_empty() || snapshot.index == 0 || has_file)
        };
        let newest = recorded
            .iter()
            .filter(is_usable)
            .max_by_key(|snapshot| snapshot.index);
        self.snapshot = newest.copied().unwrap_or_default();
        let (first_index, after_snapshot) = (self.log.first_index(), self.snapshot.index + 1);
        if self.log.end_index() < after_snapshot {
            self.log = Log::default();
        } else if first_index > after_snapshot && self.damage.is_none() {
            let defect = Defect::MissingEntries {
                first: after_snapshot,
                last: first_index - 1,
            };
            self.damage = Some(Corruption::new(&self.name, 0, &defect));
        }
        if first_index <= 1 {
            self.conf_states.entry(0).or_default();
        }
    }

    /// Returns whether the data was restored from a backup, or `None` if the start of the log is
    /// no longer available.
    pub(crate) fn is_restored(&self) -> Option<bool> {
        (self.log.first_index() == 1).then_some(self.has_restored_snapshot)
    }

    /// Returns whether one of the two members is known to be restored from a backup and the other
    /// is known not to be.
    pub(crate) fn has_different_origin(&self, other: &Self) -> bool {
        let both = self.is_restored().zip(other.is_restored());
        both.is_some_and(|(own, other)| own != other)
    }

    /// Returns the index of the first available entry, or the index after the snapshot if the log
    /// is empty.
    pub fn first(&self) -> Index {
        match self.log.first_index() {
            0 => self.snapshot.index + 1,
            first => first,
        }
    }

    /// Returns the term and index of the last entry, or of the snapshot if the log is empty.
    pub fn last(&self) -> EntryId {
        let index = self.log.end_index().saturating_sub(1);
        let last = self.log.get(index);
        last.map_or(self.snapshot, |Entry { term, .. }| EntryId { term, index })
    }

    /// Returns the highest index that the member both has and knows to be committed.
    pub(crate) fn last_committed_index(&self) -> Index {
        self.state.commit.min(self.last().index)
    }

    pub(crate) fn entry(&self, index: Index) -> Option<Entry<'_>> {
        self.log.get(index)
    }

    /// Returns the voters and learners after the entry at `index` is applied, or `None` if the
    /// files do not determine them.
    pub fn config(&self, index: Index) -> Option<ConfState> {
        let (base_index, base) = self.conf_states.range(..=index).next_back()?;
        let mut config = base.clone();
        let changes = self.conf_changes.iter();
        for (_, change) in changes.filter(|(at, _)| (base_index + 1..=index).contains(at)) {
            if change.change_type != ConfChangeType::ConfChangeUpdateNode {
                config.voters.retain(|id| *id != change.node_id);
                config.learners.retain(|id| *id != change.node_id);
            }
            match change.change_type {
                ConfChangeType::ConfChangeAddNode => config.voters.push(change.node_id),
                ConfChangeType::ConfChangeAddLearnerNode => config.learners.push(change.node_id),
                ConfChangeType::ConfChangeRemoveNode | ConfChangeType::ConfChangeUpdateNode => {}
            }
        }
        Some(config)
    }

    /// Returns the membership change at `index`, if that entry is one.
    pub(crate) fn conf_change(&self, index: Index) -> Option<&ConfChange> {
        let found = self.conf_changes.iter().find(|(at, _)| *at == index);
        found.map(|(_, change)| change)
    }

    /// Returns the last index up to which the two logs are known to match. The comparison starts
    /// after `known_match`.
    ///
    /// A snapshot covers only committed entries. So an entry that the other member has compacted
    /// matches if it is committed too. It also matches if the other log starts in the same term,
    /// because a term has only one leader.
    pub(crate) fn common_prefix_end(&self, other: &Self, known_match: Index) -> Index {
        let matches_snapshot = |owner: &Self, index: Index, term: Term, compacted: &Self| {
            let first = compacted.first();
            let start_term = compacted.term(first - 1).or_else(|| compacted.term(first));
            index <= owner.state.commit || start_term == Some(term)
        };
        let differs = |index: &Index| match (self.log.get(*index), other.log.get(*index)) {
            (Some(ours), Some(theirs)) => {
                (ours.term, ours.checksum) != (theirs.term, theirs.checksum)
            }
            (Some(ours), None) => !matches_snapshot(self, *index, ours.term, other),
            (None, Some(theirs)) => !matches_snapshot(other, *index, theirs.term, self),
            (None, None) => false,
        };
        let start = known_match.max(self.first().min(other.first()) - 1) + 1;
        let end = self.last().index.min(other.last().index);
        (start..=end).find(differs).map_or(end, |index| index - 1)
    }

    /// Returns the term at `index`, if the log has that entry or the snapshot ends there.
    pub(crate) fn term(&self, index: Index) -> Option<Term> {
        let snapshot_term = (index == self.snapshot.index).then_some(self.snapshot.term);
        self.log
            .get(index)
            .map(|entry| entry.term)
            .or(snapshot_term)
    }
}
