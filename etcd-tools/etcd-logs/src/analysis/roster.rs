//! Identifies the members: their ids, their names, and which of them form the cluster.
use super::hosts::find_hosts;
use super::model::Member;
use crate::collector::{Author, Block, Collector, Record};
use crate::event::EventKind;
use crate::message::Timers;
use bilingual::escape_controls;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The members, with the lookups that resolve a record's author.
pub(super) struct Roster {
    pub members: Vec<Member>,
    /// The host of each member, as the index of the first member that ran on it.
    pub hosts: Vec<usize>,
    /// The timer settings of each member, as far as its log contains them.
    pub timers: Vec<Timers>,
    /// The ids of each group of connected members, starting with the main cluster.
    pub groups: Vec<BTreeSet<u64>>,
    /// The cluster id that most members of the main cluster logged.
    pub cluster: Option<u64>,
    /// The members before and after a restore, which may have changed the cluster id.
    linked: Vec<u64>,
    /// The author of each block of each source.
    block_authors: Vec<Vec<Option<usize>>>,
    by_id: BTreeMap<u64, usize>,
    names: Names,
}

/// Pairs of a member id and a name, sorted from the most to the least reliable source.
type Names = Vec<(u64, Box<[u8]>)>;

impl Roster {
    /// Builds the roster. If the logs cover several clusters, the one with the most logs is the
    /// main cluster, and the other authors are flagged as foreign.
    /// The members in `linked` count as one cluster.
    pub(super) fn new(collector: &Collector, linked: Vec<u64>) -> Self {
        let authors = count_lines_by_id(collector);
        let mut names = collect_names(collector);
        let mut groups = group_members(collector, &authors, &linked);
        let leaders = leader_ids(collector);
        let rank = |group: &BTreeSet<u64>| {
            let with_log = group.iter().filter(|id| authors.contains_key(id));
            let lines: u64 = group.iter().filter_map(|id| authors.get(id)).sum();
            let has_leader = group.iter().any(|id| leaders.contains(id));
            (with_log.count(), has_leader, group.len(), lines)
        };
        groups.sort_by_cached_key(|group| Reverse(rank(group)));
        let mut members = Vec::new();
        for (index, group) in groups.iter().enumerate() {
            let foreign = index > 0;
            for id in group {
                let has_log = authors.contains_key(id);
                if has_log || !foreign {
                    let name = names.iter().find(|(other, _)| other == id);
                    let name = name.map(|(_, name)| display_name(name));
                    members.push(Member { id: *id, name, has_log, foreign, clock: 0 });
                }
            }
        }
        add_members_without_id(collector, &mut members, &mut names);
        members.sort_by_key(|member| (member.name.is_none(), member.name.clone(), member.id));
        let by_id = members.iter().map(|member| member.id).zip(0..).collect();
        let mut roster = Self {
            timers: vec![Timers::default(); members.len()],
            cluster: groups.first().and_then(|main| cluster_id(collector, main)),
            hosts: find_hosts(collector, &members, &groups),
            groups,
            members,
            linked,
            block_authors: Vec::new(),
            by_id,
            names,
        };
        for block in collector.unmixed_blocks() {
            if let Some(member) = roster.block_author(block) {
                roster.members[member].has_log = true;
                roster.timers[member].update(block.timers);
            }
        }
        let sources = collector.sources.iter();
        roster.block_authors = sources.map(|it| roster.find_block_authors(&it.blocks)).collect();
        roster
    }

    /// Returns the author of each block of one source. A process that fails before it logs an id
    /// still has its predecessor's, even if the name is later used with a new id.
    fn find_block_authors(&self, blocks: &[Block]) -> Vec<Option<usize>> {
        let mut previous: Option<usize> = None;
        let mut authors = Vec::new();
        for block in blocks {
            // Another cluster can have the same names, so an id from this source comes first.
            let mut namesakes = blocks.iter().filter(|it| it.name == block.name && it.id.is_some());
            let is_only_named = block.id.is_none() && block.name.is_some();
            let identified = if is_only_named { namesakes.next() } else { None };
            let author = self.block_author(identified.unwrap_or(block));
            let name = |member: usize| &self.members[member].name;
            let is_successor =
                |it: &usize| block.id.is_none() && Some(name(*it)) == author.map(name);
            previous = previous.filter(is_successor).or(author);
            authors.push(previous);
        }
        authors
    }

    pub(super) fn member_index(&self, id: u64) -> Option<usize> {
        self.by_id.get(&id).copied()
    }

    /// Returns the index of the member that wrote a record, if it can be determined.
    pub(super) fn author(&self, collector: &Collector, author: Author) -> Option<usize> {
        let source_at = |index: u32| &collector.sources[index as usize];
        match author {
            Author::Id(id) => self.member_index(id),
            Author::Block { source, block } | Author::Named { source, block, .. }
                if !source_at(source).mixed =>
            {
                *self.block_authors[source as usize].get(block as usize)?
            }
            Author::Named { name, .. } => self.member_by_name(&collector.names[name as usize]),
            Author::Block { .. } => None,
        }
    }

    /// Returns whether a record is an election or configuration event that a member of the main
    /// cluster wrote while it belonged to a different cluster. A member that lost its data can
    /// bootstrap a new cluster and keep its id.
    pub(super) fn is_from_other_cluster(&self, collector: &Collector, record: &Record) -> bool {
        let is_election_event = matches!(
            record.kind,
            EventKind::Voters(_)
                | EventKind::ElectionStarted { .. }
                | EventKind::RoleChanged { .. }
                | EventKind::LeaderChanged { .. }
        );
        let Some(member) = self.author(collector, record.author).filter(|_| is_election_event)
        else {
            return false;
        };
        let Member { id, foreign, .. } = self.members[member];
        if foreign || self.linked.contains(&id) {
            return false;
        }
        let before = collector.cluster_joins.iter();
        let latest = before
            .filter(|join| join.member_id == id && join.at <= record.at)
            .max_by_key(|join| join.at);
        latest.is_some_and(|join| Some(join.cluster) != self.cluster)
    }

    /// Returns the member that wrote a block, identified by id or else by name.
    fn block_author(&self, block: &Block) -> Option<usize> {
        let by_id = block.id.and_then(|id| self.member_index(id));
        by_id.or_else(|| self.member_by_name(block.name.as_ref()?))
    }

    /// Returns the last member that was recorded with this name.
    fn member_by_name(&self, name: &[u8]) -> Option<usize> {
        let mut ids = self.names.iter().rev();
        ids.find_map(|(id, other)| (**other == *name).then(|| self.member_index(*id))?)
    }
}

/// Adds the members whose process fails before it logs an id to `members` and `names`. They get
/// synthetic ids from 0 up.
fn add_members_without_id(collector: &Collector, members: &mut Vec<Member>, names: &mut Names) {
    for record in &collector.records {
        let (EventKind::ProcessFailed(_), Author::Block { source, block }) =
            (&record.kind, record.author)
        else {
            continue;
        };
        let source = &collector.sources[source as usize];
        let block = &source.blocks[block as usize];
        let Some(name) = block.name.as_ref().filter(|_| block.id.is_none()) else {
            continue;
        };
        let has_id = |id: u64| members.iter().any(|member| member.id == id);
        let is_known = names.iter().any(|(id, known)| known == name && has_id(*id));
        if let Some(id) = (0..).find(|id| !has_id(*id)).filter(|_| !is_known) {
            names.push((id, name.clone()));
            members.push(Member {
                id,
                name: Some(display_name(name)),
                has_log: true,
                foreign: false,
                clock: 0,
            });
        }
    }
}

/// Returns the id of the cluster that most of a `group` joined. A tie goes to the first one logged.
fn cluster_id(collector: &Collector, group: &BTreeSet<u64>) -> Option<u64> {
    let joins = || collector.cluster_joins.iter().filter(|join| group.contains(&join.member_id));
    let size = |cluster: u64| {
        let members = joins().filter(|join| join.cluster == cluster);
        members.map(|join| join.member_id).collect::<BTreeSet<_>>().len()
    };
    joins().map(|join| join.cluster).rev().max_by_key(|cluster| size(*cluster))
}

/// Counts the records of each member id, using 1 for an id that only identifies a block. Skips id
/// 0, and ids that lost their first digits in a truncated line.
fn count_lines_by_id(collector: &Collector) -> BTreeMap<u64, u64> {
    let mut lines = BTreeMap::new();
    for record in &collector.records {
        if let Author::Id(id) = record.author {
            *lines.entry(id).or_insert(0_u64) += 1;
        }
    }
    for block in collector.sources.iter().flat_map(|source| &source.blocks) {
        block.id.map(|id| lines.entry(id).or_insert(1));
    }
    let texts: Vec<_> = lines.keys().map(|id| format!("{id:x}")).collect();
    let is_truncated = |id: u64| {
        let text = format!("{id:x}");
        let is_suffix_of = |other: &String| other.len() > text.len() && other.ends_with(&text);
        !is_listed(collector, id) && texts.iter().any(is_suffix_of)
    };
    lines.retain(|id, _| *id != 0 && !is_truncated(*id));
    lines
}

/// Returns the ids of all members that were ever the leader.
pub(super) fn leader_ids(collector: &Collector) -> BTreeSet<u64> {
    let records = collector.records.iter();
    let elected = records.filter_map(|record| match (&record.kind, record.author) {
        (kind, Author::Id(id)) if kind.elected_term().is_some() => Some(id),
        (EventKind::LeaderChanged { leader, .. }, _) => *leader,
        _ => None,
    });
    elected.collect()
}

/// Returns whether any line lists the id as a cluster member.
fn is_listed(collector: &Collector, id: u64) -> bool {
    collector.clusters.contains_key(&id)
        || collector.addresses.contains_key(&id)
        || collector
            .records
            .iter()
            .any(|record| matches!(&record.kind, EventKind::Voters(ids) if ids.contains(&id)))
}

/// Groups the member ids that are connected by a configuration, leader, vote, stream or cluster id.
fn group_members(
    collector: &Collector,
    authors: &BTreeMap<u64, u64>,
    linked: &[u64],
) -> Vec<BTreeSet<u64>> {
    let mut groups: Vec<BTreeSet<u64>> = Vec::new();
    let mut seen: BTreeSet<Vec<u64>> = BTreeSet::new();
    // Merges `ids` and every group that overlaps them into one group.
    let mut join = |ids: &[u64]| {
        if ids.is_empty() || seen.contains(ids) {
            return;
        }
        seen.insert(ids.to_vec());
        let ids = BTreeSet::from_iter(ids.iter().copied());
        let (mut overlapping, disjoint): (Vec<_>, Vec<_>) =
            std::mem::take(&mut groups).into_iter().partition(|group| !group.is_disjoint(&ids));
        overlapping.push(ids);
        groups = disjoint;
        groups.push(overlapping.into_iter().flatten().collect());
    };
    for record in &collector.records {
        let id = match record.author {
            Author::Id(id) => Some(id),
            Author::Block { source, block } | Author::Named { source, block, .. } => {
                let source = &collector.sources[source as usize];
                let block = source.blocks.get(block as usize).filter(|_| !source.mixed);
                block.and_then(|block| block.id)
            }
        };
        let Some(id) = id.filter(|id| authors.contains_key(id)) else {
            continue;
        };
        match &record.kind {
            EventKind::Voters(ids) => join(&[ids, &[id][..]].concat()),
            EventKind::LeaderChanged { leader, previous, .. } => {
                let known = |other: &Option<u64>| other.filter(|it| *it != 0).unwrap_or(id);
                join(&[id, known(leader), known(previous)]);
            }
            EventKind::VoteRequested { to: peer, .. }
            | EventKind::AnswerReceived { from: peer, .. }
            | EventKind::HigherTerm { from: peer, .. }
            | EventKind::StreamLost { peer, .. }
            | EventKind::PeerUnreachable { peer: peer @ 1.., .. }
            | EventKind::PeerReachable { peer } => join(&[id, *peer]),
            EventKind::VoteAnswered { to, .. } if authors.contains_key(to) => join(&[id, *to]),
            _ => {}
        }
    }
    join(linked);
    authors.keys().for_each(|id| join(&[*id]));
    for (id, cluster) in &collector.clusters {
        let same = collector.clusters.iter().filter(|(_, other)| *other == cluster);
        if authors.contains_key(id) {
            join(&Vec::from_iter(same.map(|(id, _)| *id)));
        }
    }
    groups
}

/// Collects member names from three sources, in order: names that members published, names that
/// match their peer URL, and names in the same block as their id.
fn collect_names(collector: &Collector) -> Names {
    let mut names = collector.published_names.clone();
    for (id, address) in &collector.addresses {
        if let Some(name) = collector.names_by_address.get(address) {
            names.push((*id, name.clone()));
        }
    }
    for block in collector.unmixed_blocks() {
        if let (Some(id), Some(name)) = (block.id, &block.name) {
            // Every restart repeats the pair, but a search finds only the first and the last copy.
            let pair = (id, name.clone());
            let mut copies = (0..names.len()).filter(|at| names[*at] == pair);
            if let Some(previous) = copies.nth(1) {
                names.remove(previous);
            }
            names.push(pair);
        }
    }
    names
}

/// Converts a name from a log to text that is safe to display.
fn display_name(name: &[u8]) -> String {
    escape_controls(&String::from_utf8_lossy(name))
}
