//! What is said of the members: which log is the newest, what the others have to give up, what is damaged.
use crate::cluster::{Cluster, Words};
use crate::member::Member;
use raft_core::{Index, NodeId};

impl Cluster {
    /// The members with the newest log, by term and then by length: no other one wins against them.
    pub fn newest(&self) -> Vec<&Member> {
        let newest = self.members.iter().rev().max_by_key(|member| member.last());
        newest.map_or(Vec::new(), |newest| self.equal(newest))
    }

    /// The members with the same log.
    pub(crate) fn equal(&self, member: &Member) -> Vec<&Member> {
        let last = member.last();
        let is_equal =
            |other: &&Member| other.last() == last && self.common(other, member) == last.index;
        self.members.iter().filter(is_equal).collect()
    }

    pub(crate) fn common(&self, member: &Member, other: &Member) -> Index {
        member.common(other, self.agree)
    }

    /// Voters and learners; empty if the newest log does not tell.
    fn belong(&self) -> Vec<NodeId> {
        let config = self.config().unwrap_or_default();
        [config.voters, config.learners].concat()
    }

    pub(crate) fn is_removed(&self, member: &Member) -> bool {
        let belong = self.belong();
        !belong.is_empty() && !belong.contains(&member.id) && !self.has_fork()
    }

    /// Voters and learners whose folders are missing.
    pub fn absent(&self) -> Vec<NodeId> {
        let mut absent = self.belong();
        absent.retain(|id| self.members.iter().all(|member| member.id != *id));
        absent
    }

    /// The name of a member, or its id.
    pub fn name(&self, id: NodeId) -> String {
        let member = self.members.iter().find(|member| member.id == id);
        let name = member
            .map(|member| &member.name)
            .or_else(|| self.names.get(&id));
        name.cloned().unwrap_or_else(|| format!("{id:x}"))
    }

    /// Which log is the newest, and what the others have or lack.
    pub fn headline(&self) -> Words {
        let newest = self.newest();
        let Some(first) = newest.first() else {
            return Words::default();
        };
        let [en, zh] = names(&newest);
        if newest.len() == self.members.len() {
            let (last, commit) = (first.last().index, first.state.commit);
            return match newest.len() {
                1 => [
                    format!(
                        "{en}’s log ends at {last}; up to {commit} it knows it to be committed."
                    ),
                    format!("{zh} 的日志止于 {last}；它知道到 {commit} 为止已提交。"),
                ],
                _ => [
                    format!("{en} have the same log."),
                    format!("{zh} 的日志相同。"),
                ],
            };
        }
        let have = if newest.len() == 1 { "has" } else { "have" };
        let mut text = [
            format!("{en} {have} the newest log."),
            format!("{zh} 的日志最新。"),
        ];
        let mut told: Vec<NodeId> = newest.iter().map(|member| member.id).collect();
        for member in &self.members {
            if !told.contains(&member.id) {
                told.extend(self.equal(member).iter().map(|member| member.id));
                let [en, zh] = self.beside(member, first);
                text[0] += &format!(" {en}");
                text[1] += &zh;
            }
        }
        text
    }

    /// Whether a log goes on in another way than the newest, although it was committed.
    pub(crate) fn is_forked(&self, member: &Member, newest: &Member) -> bool {
        let common = self.common(member, newest);
        member.is_restored_beside(newest)
            || member.state.commit.min(member.last().index) > common
                && newest.term(common + 1).is_some()
    }

    /// From where on a member has to give up what it has; `None` if it keeps all.
    pub fn lost_from(&self, member: &Member) -> Option<Index> {
        let newest = *self.newest().first()?;
        let common = self.common(member, newest);
        let is_lost = common < member.last().index
            && !self.is_forked(member, newest)
            && newest.term(common + 1).is_some();
        is_lost.then_some(common + 1)
    }

    /// What a log, and all that are equal to it, has that the newest one has not; or what it lacks.
    fn beside(&self, member: &Member, newest: &Member) -> Words {
        let common = self.common(member, newest);
        let same = self.equal(member);
        let [en, zh] = names(&same);
        let have = if same.len() == 1 { "has" } else { "have" };
        let lost = member.last().index - common;
        if member.is_restored_beside(newest) {
            let mut sides = [[en, zh], names(&[newest])];
            if member.is_restored() == Some(false) {
                sides.reverse();
            }
            let [new, old] = sides;
            return [
                format!(
                    "The data of {} come from a backup, those of {} do not: they do not belong together.",
                    new[0], old[0]
                ),
                format!(
                    "{} 的数据是从备份恢复的，{} 的不是：它们不属于同一个集群。",
                    new[1], old[1]
                ),
            ];
        }
        if lost == 0 {
            let behind = newest.last().index - common;
            let lack = if same.len() == 1 { "lacks" } else { "lack" };
            return [
                format!("{en} {lack} its {}.", last_entries(behind)),
                format!("{zh} 缺少其中最后 {behind} 个条目。"),
            ];
        }
        if self.is_forked(member, newest) {
            let other = &newest.name;
            return [
                format!(
                    "{en} {have} other entries from {} on, although they were committed: {other} does not continue this log. Was a backup restored, or a new cluster forced?",
                    common + 1
                ),
                format!(
                    "{zh} 从 {} 起的条目不同，尽管它们已提交：{other} 并不是这个日志的延续。是否恢复过备份，或强制建立过新集群？",
                    common + 1
                ),
            ];
        }
        let were = if lost == 1 { "was" } else { "were" };
        if newest.term(common + 1).is_none() {
            return [
                format!(
                    "Whether the {} of {en} {were} committed cannot be seen: the newest log begins later.",
                    last_entries(lost)
                ),
                format!("{zh} 的最后 {lost} 个条目早于最新日志的开头：无法看出它们是否已提交。"),
            ];
        }
        let mut others = self
            .members
            .iter()
            .filter(|other| same.iter().all(|one| one.id != other.id));
        let alone = others.all(|other| self.common(other, member) <= common);
        let (nobody, none) = match alone {
            true => ("nobody else has", "其他成员都没有"),
            false => ("it lacks", "它没有"),
        };
        let they = if lost == 1 { "it" } else { "they" };
        [
            format!(
                "{en} {have} {} that {nobody}; {they} {were} never committed.",
                entries(lost)
            ),
            format!("{zh} 有 {lost} 个{none}的条目；它们从未提交。"),
        ]
    }

    /// Files that are damaged, torn or unreadable.
    pub fn troubles(&self) -> Vec<Words> {
        let mut notes = self.unread.clone();
        for Member {
            name, torn, damage, ..
        } in &self.members
        {
            if let Some(place) = damage {
                notes.push([
                    format!("{name} is damaged, and etcd does not start from it: {place}. What came before is shown."),
                    format!("{name} 已损坏，etcd 无法由此启动：{}，第 {} 字节。这里显示此前的内容。", place.file, place.at),
                ]);
            }
            if let Some(place) = torn {
                notes.push([
                    format!("{name} was writing when it died: {place}. etcd drops this record."),
                    format!(
                        "{name} 在写入时终止：{}，第 {} 字节。etcd 会丢弃这条记录。",
                        place.file, place.at
                    ),
                ]);
            }
        }
        notes
    }

    /// What else is to be known: what is missing or damaged, and which members to keep.
    pub fn notes(&self) -> Vec<Words> {
        let mut notes = self.troubles();
        notes.extend(self.open_tail());
        let mut absent: Vec<String> = self.absent().into_iter().map(|id| self.name(id)).collect();
        absent.sort_unstable();
        let removed = self.members.iter().filter(|member| self.is_removed(member));
        let removed: Vec<_> = removed.collect();
        if !removed.is_empty() {
            let [en, zh] = names(&removed);
            let (was, them) = match removed.len() {
                1 => ("was", "it"),
                _ => ("were", "them"),
            };
            notes.push([
                format!("{en} {was} removed from the cluster: do not start {them} again."),
                format!("{zh} 已被移出集群：不要再启动。"),
            ]);
        }
        if !absent.is_empty() {
            let [en, zh] = list(&absent, "and");
            notes.push([
                format!("The data of {en} is missing here: it may be newer."),
                format!("这里缺少 {zh} 的数据：其日志可能更新。"),
            ]);
        }
        notes.extend(self.advice());
        notes
    }
}

pub(crate) fn names(members: &[&Member]) -> Words {
    let names: Vec<_> = members.iter().map(|member| member.name.clone()).collect();
    list(&names, "and")
}

/// `a, b and c`.
pub(crate) fn list(names: &[String], and: &str) -> Words {
    let en = match names {
        [] => String::new(),
        [one] => one.clone(),
        [most @ .., last] => format!("{} {and} {last}", most.join(", ")),
    };
    [en, names.join(if and == "or" { " 或 " } else { "、" })]
}

fn entries(count: u64) -> String {
    const WORDS: [&str; 10] = [
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
    ];
    let number = WORDS
        .get(count as usize)
        .map_or_else(|| count.to_string(), |word| (*word).to_owned());
    format!("{number} {}", if count == 1 { "entry" } else { "entries" })
}

/// `last two entries`
pub(crate) fn last_entries(count: u64) -> String {
    format!("last {}", entries(count).trim_start_matches("one "))
}
