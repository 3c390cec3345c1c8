//! A member as its data folder has it.
use crate::entry::say;
use crate::log::{Log, Part};
use crate::protobuf::fields;
use crate::records::{self, End};
use raft_core::raftpb::{ConfChange, ConfChangeType};
use raft_core::{ConfState, EntryId, HardState, Index, Snapshot, Term};
use std::collections::BTreeMap;
use std::fmt;
use std::io::Read;

/// A place in a file, and what is wrong there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    pub file: String,
    /// Offset, bytes.
    pub at: u64,
    pub why: String,
}

impl fmt::Display for Trouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, byte {}: {}", self.file, self.at, self.why)
    }
}

/// What one `.wal` file says.
#[derive(Clone, Debug, Default)]
pub(crate) struct Segment {
    pub file: String,
    /// The number in its name.
    pub number: u64,
    /// Member and cluster.
    pub ids: [u64; 2],
    sums: [u32; 2],
    part: Part,
    state: Option<HardState>,
    snapshots: Vec<(EntryId, Option<ConfState>)>,
    changes: Vec<(Index, ConfChange)>,
    pub names: BTreeMap<u64, String>,
    end: Option<End>,
    /// What the last entry says.
    text: String,
}

impl Segment {
    pub fn read(file: &str, number: u64, from: impl Read, with_values: bool) -> Self {
        let mut segment = Self {
            file: file.to_owned(),
            number,
            ..Self::default()
        };
        let (end, sums) = records::read(from, |kind, data| segment.add(kind, data, with_values));
        segment.part.shrink();
        (segment.end, segment.sums) = (Some(end), sums);
        segment
    }

    fn add(&mut self, kind: u64, data: &[u8], with_values: bool) -> Result<(), String> {
        let fields = fields(data).ok_or("the record cannot be read")?;
        match kind {
            1 => self.ids = [fields.number(1), fields.number(2)],
            2 => {
                let (term, index) = (fields.number(2), fields.number(3));
                self.text.clear();
                let is_change = fields.number(1) != 0;
                let effect = say(is_change, fields.bytes(4), with_values, &mut self.text)?;
                let sum = crc32c::crc32c(data);
                self.part.put(index, term, sum, &self.text);
                self.changes.retain(|(other, _)| *other < index);
                self.changes
                    .extend(effect.change.map(|change| (index, change)));
                self.names.extend(effect.name);
            }
            3 => {
                let [term, vote, commit] = [1, 2, 3].map(|number| fields.number(number));
                self.state = Some(HardState { term, vote, commit });
            }
            4 => {}
            5 => {
                let (index, term) = (fields.number(1), fields.number(2));
                let config = fields
                    .get(3)
                    .and_then(|config| self::config(config.bytes()));
                self.snapshots.push((EntryId { term, index }, config));
            }
            _ => return Err(format!("a record of type {kind}, expected 1 to 5")),
        }
        Ok(())
    }
}

/// A `ConfState`; etcd uses no joint configurations.
fn config(data: &[u8]) -> Option<ConfState> {
    let fields = fields(data)?;
    let ids = |wanted: u64| {
        let ids = fields.filter(|(number, _)| *number == wanted);
        ids.map(|(_, id)| id.number()).collect()
    };
    Some(ConfState {
        voters: ids(1),
        learners: ids(2),
        ..ConfState::default()
    })
}

/// A member: its log, and what else it has to remember.
#[derive(Clone, Debug, Default)]
pub struct Member {
    /// From the logs, or that of its folder.
    pub name: String,
    pub id: u64,
    /// The cluster that it belongs to.
    pub cluster: u64,
    /// Its term, its vote, and up to where it knows the log to be committed.
    pub state: HardState,
    /// The snapshot that it starts from; index 0 if there is none.
    pub snapshot: EntryId,
    /// A record that a crash tore, and that etcd drops.
    pub torn: Option<Trouble>,
    /// Where its files are damaged: etcd refuses to start, and all behind is missing here.
    pub damage: Option<Trouble>,
    /// Whether the log begins with a snapshot of term 1. No leader has this term: a restored backup begins so.
    has_backup: bool,
    log: Log,
    configs: BTreeMap<Index, ConfState>,
    changes: Vec<(Index, ConfChange)>,
}

impl Member {
    /// Reads the files in order, as a start of etcd does (`wal.ReadAll`). `saved` are its snapshot files.
    pub(crate) fn new(name: String, mut segments: Vec<Segment>, saved: &[Snapshot]) -> Self {
        segments.sort_by_key(|segment| segment.number);
        // A file beside its packed copy.
        segments.dedup_by_key(|segment| (segment.number, segment.sums));
        let mut member = Self {
            name,
            ..Self::default()
        };
        let (mut sum, mut marks) = (None, vec![EntryId::default()]);
        let last = segments.last().map_or(0, |segment| segment.number);
        let mut next = segments.first().map_or(0, |segment| segment.number);
        for segment in segments {
            let trouble = |at, why: String| {
                Some(Trouble {
                    file: segment.file.clone(),
                    at,
                    why,
                })
            };
            if segment.number != next {
                member.damage = trouble(0, format!("file {next:016x} before it is missing"));
                break;
            }
            if sum.is_some_and(|sum| sum != segment.sums[0]) {
                member.damage = trouble(
                    0,
                    "its checksum does not continue that of the file before it".to_owned(),
                );
                break;
            }
            (next, sum) = (next + 1, Some(segment.sums[1]));
            if segment.ids != [0; 2] {
                [member.id, member.cluster] = segment.ids;
            }
            member.state = segment.state.unwrap_or(member.state);
            let first = segment.part.first();
            member
                .changes
                .retain(|(index, _)| first == 0 || *index < first);
            member.changes.extend(segment.changes);
            member.log.add(segment.part);
            marks.extend(segment.snapshots.iter().map(|(id, _)| *id));
            let configs = segment.snapshots.into_iter();
            member
                .configs
                .extend(configs.filter_map(|(id, config)| Some((id.index, config?))));
            match segment.end {
                Some(End::Torn(at)) if segment.number == last => {
                    member.torn = trouble(at, "the last record is incomplete".to_owned());
                }
                Some(End::Torn(at)) => {
                    member.damage = trouble(at, "the record is incomplete".to_owned());
                    break;
                }
                Some(End::Damaged(at, why)) => {
                    member.damage = trouble(at, why);
                    break;
                }
                _ => {}
            }
        }
        member.has_backup = marks.iter().any(|mark| mark.term == 1);
        member.start_from(&marks, saved);
        member
    }

    /// Finds the snapshot that etcd starts from: the newest that is committed and has a file. Without any of these files, the
    /// marks in the log are believed.
    fn start_from(&mut self, marks: &[EntryId], saved: &[Snapshot]) {
        let configs = saved.iter().map(|snapshot| &snapshot.metadata);
        self.configs
            .extend(configs.map(|metadata| (metadata.index, metadata.conf_state.clone())));
        let is_saved = |mark: &EntryId| saved.iter().any(|snapshot| snapshot.id() == *mark);
        let counts = |mark: &&EntryId| {
            mark.index <= self.state.commit
                && (saved.is_empty() || mark.index == 0 || is_saved(mark))
        };
        let newest = marks.iter().filter(counts).max_by_key(|mark| mark.index);
        self.snapshot = newest.copied().unwrap_or_default();
        let (first, behind) = (self.log.first(), self.snapshot.index + 1);
        if self.log.end() < behind {
            self.log = Log::default();
        } else if first > behind && self.damage.is_none() {
            let why = format!(
                "the entries {behind} to {} are missing: they are neither in a file nor in a snapshot",
                first - 1
            );
            self.damage = Some(Trouble {
                file: self.name.clone(),
                at: 0,
                why,
            });
        }
        if first <= 1 {
            self.configs.entry(0).or_default();
        }
    }

    /// Whether the data come from a backup; `None` if the beginning of the log is gone.
    pub(crate) fn is_restored(&self) -> Option<bool> {
        (self.log.first() == 1).then_some(self.has_backup)
    }

    /// Whether one of the two comes from a backup, and the other does not.
    pub(crate) fn is_restored_beside(&self, other: &Self) -> bool {
        let both = self.is_restored().zip(other.is_restored());
        both.is_some_and(|(own, other)| own != other)
    }

    /// The first index of the entries that are left.
    pub fn first(&self) -> Index {
        match self.log.first() {
            0 => self.snapshot.index + 1,
            first => first,
        }
    }

    /// The last entry, or the snapshot in place of it.
    pub fn last(&self) -> EntryId {
        let index = self.log.end().saturating_sub(1);
        self.log
            .get(index)
            .map_or(self.snapshot, |(term, ..)| EntryId { term, index })
    }

    /// Term and text of an entry.
    pub(crate) fn entry(&self, index: Index) -> Option<(Term, &str)> {
        self.log.get(index).map(|(term, text, _)| (term, text))
    }

    /// The voters and learners after an entry; `None` if the files do not tell.
    pub fn config(&self, index: Index) -> Option<ConfState> {
        let (known, config) = self.configs.range(..=index).next_back()?;
        let mut config = config.clone();
        for (_, change) in self
            .changes
            .iter()
            .filter(|(at, _)| (known + 1..=index).contains(at))
        {
            let all = [&mut config.voters, &mut config.learners];
            let joins = match change.change_type {
                ConfChangeType::ConfChangeUpdateNode => continue,
                ConfChangeType::ConfChangeAddNode => Some(0),
                ConfChangeType::ConfChangeAddLearnerNode => Some(1),
                ConfChangeType::ConfChangeRemoveNode => None,
            };
            for (list, ids) in all.into_iter().enumerate() {
                ids.retain(|id| *id != change.node_id);
                ids.extend((joins == Some(list)).then_some(change.node_id));
            }
        }
        Some(config)
    }

    /// The changes of the members behind an index.
    pub(crate) fn change(&self, index: Index) -> Option<&ConfChange> {
        self.changes
            .iter()
            .find(|(at, _)| *at == index)
            .map(|(_, change)| change)
    }

    /// Up to which index both logs are known to be equal; `from` is one. What a snapshot covers was committed; an entry there is
    /// the same if it was committed, too, or if its term still goes on where the other log begins: a term has one leader.
    pub(crate) fn common(&self, other: &Self, from: Index) -> Index {
        let is_covered = |holder: &Self, index: Index, term: Term, by: &Self| {
            let first = by.first();
            let begins = by.term(first - 1).or_else(|| by.term(first));
            index <= holder.state.commit || begins == Some(term)
        };
        let differs = |index: &Index| match (self.log.get(*index), other.log.get(*index)) {
            (Some((term, _, sum)), Some((other, _, also))) => (term, sum) != (other, also),
            (Some((term, ..)), None) => !is_covered(self, *index, term, other),
            (None, Some((term, ..))) => !is_covered(other, *index, term, self),
            (None, None) => false,
        };
        let from = from.max(self.first().min(other.first()) - 1);
        let end = self.last().index.min(other.last().index);
        let different = (from + 1..=end).find(differs);
        different.map_or(end, |index| index - 1)
    }

    pub(crate) fn term(&self, index: Index) -> Option<Term> {
        let snapshot = Some(self.snapshot.term).filter(|_| index == self.snapshot.index);
        self.log.get(index).map(|(term, ..)| term).or(snapshot)
    }
}
