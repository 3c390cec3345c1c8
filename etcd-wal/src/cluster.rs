//! Members side by side: where their logs agree, and which one is the newest.
use crate::member::Member;
use raft_core::raftpb::ConfChangeType;
use raft_core::{Index, Term};
use std::collections::{BTreeMap, BTreeSet};

/// The members whose folders were read.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// In order of name.
    pub members: Vec<Member>,
    /// Up to which index all logs agree.
    pub agree: Index,
    pub(crate) names: BTreeMap<u64, String>,
    /// Files that were left out, wholly or in part, and why.
    pub(crate) unread: Vec<Words>,
}

/// A text in English and in Chinese.
pub type Words = [String; 2];

impl Cluster {
    pub(crate) fn new(
        mut members: Vec<Member>,
        names: BTreeMap<u64, String>,
        unread: Vec<Words>,
    ) -> Result<Self, Words> {
        for at in 1..members.len() {
            let (first, member) = (&members[0], &members[at]);
            let name = &member.name;
            if let Some(same) = members[..at].iter().find(|other| other.id == member.id) {
                let (other, id) = (&same.name, member.id);
                return Err([
                    format!("{other} and {name} are the same member, {id:x}; expected each once"),
                    format!("{other} 和 {name} 是同一个成员 {id:x}；每个成员只需一份"),
                ]);
            }
            if first.cluster != member.cluster {
                let (other, own, others) = (&first.name, member.cluster, first.cluster);
                return Err([
                    format!(
                        "{other} belongs to cluster {others:x}, {name} to {own:x}; expected one cluster"
                    ),
                    format!("{other} 属于集群 {others:x}，{name} 属于 {own:x}；应来自同一个集群"),
                ]);
            }
        }
        // `default` is the name of every member that was given none.
        let is_unique = |name: &String| names.values().filter(|other| *other == name).count() == 1;
        for member in &mut members {
            if let Some(name) = names.get(&member.id).filter(|name| is_unique(name)) {
                member.name.clone_from(name);
            }
        }
        members.sort_by(|a, b| a.name.cmp(&b.name));
        let common = members.iter().map(|member| member.common(&members[0], 0));
        let agree = common.min().unwrap_or(0);
        Ok(Self {
            members,
            agree,
            names,
            unread,
        })
    }

    /// Term and text of an entry of a member; the text is empty for a new leader's first entry.
    pub fn entry(&self, member: &Member, index: Index) -> Option<(Term, String)> {
        let (term, text) = member.entry(index)?;
        let Some(change) = member.change(index) else {
            return Some((term, text.to_owned()));
        };
        let what = match change.change_type {
            ConfChangeType::ConfChangeAddNode => "add voter",
            ConfChangeType::ConfChangeAddLearnerNode => "add learner",
            ConfChangeType::ConfChangeRemoveNode => "remove",
            ConfChangeType::ConfChangeUpdateNode => "update",
        };
        Some((term, format!("{what} {}", self.name(change.node_id))))
    }

    /// The indexes that are worth a look: where a log ends or begins, or begins to differ from the newest one. Between them
    /// logs stay as they are.
    pub fn shown(&self) -> BTreeSet<Index> {
        let newest = self.newest();
        let Some(newest) = newest.first() else {
            return BTreeSet::new();
        };
        let common = |member: &Member| member.common(newest, self.agree);
        let common: Vec<Index> = self.members.iter().map(common).collect();
        // For each member: no entry, the same one, another one.
        let state = |index: Index| {
            let members = self.members.iter().zip(&common);
            let codes = members.map(|(member, common)| match member.term(index) {
                None => 0,
                Some(_) => 1 + u32::from(index > *common),
            });
            codes.fold(0, |all, code| all * 3 + code)
        };
        let differs = |mut state: u32| {
            while state % 3 != 2 && state > 0 {
                state /= 3;
            }
            state > 0
        };
        let before = if self.members.len() == 1 { 20 } else { 3 };
        let first = self.members.iter().map(Member::first).min().unwrap_or(1);
        let last = self.members.iter().map(|member| member.last().index).max();
        let last = last.unwrap_or(0);
        let mut shown = BTreeSet::new();
        let mut known = state(first);
        for index in first + 1..=last + 1 {
            let now = state(index);
            if now != known {
                let behind = if differs(now) { 20 } else { 3 };
                shown.extend(
                    index.saturating_sub(before).max(first)..(index + behind).min(last + 1),
                );
            }
            known = now;
        }
        shown.retain(|index| state(*index) > 0);
        shown
    }
}
