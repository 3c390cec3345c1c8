//! What to do: which members to start, which one to keep, and what it costs.
use crate::cluster::{Cluster, Words};
use crate::member::Member;
use crate::verdict::{last_entries, list, names};
use raft_core::{ConfState, Index};

impl Cluster {
    /// Up to where the newest log is known to be committed.
    fn known(&self) -> Index {
        let newest = self.newest();
        let Some(first) = newest.first() else {
            return 0;
        };
        let known = |member: &Member| member.state.commit.min(self.common(member, first));
        self.members.iter().map(known).max().unwrap_or(0)
    }

    /// Who belongs to the cluster: a change counts when it is committed. `None` if the newest log does not tell.
    pub(crate) fn config(&self) -> Option<ConfState> {
        let newest = *self.newest().first()?;
        let config = newest.config(self.known());
        let config = config.filter(|config| !config.voters.is_empty());
        config.or_else(|| newest.config(newest.last().index))
    }

    /// Up to where the newest log may be committed: a majority may have it.
    fn committed(&self) -> Option<Index> {
        let newest = *self.newest().first()?;
        let voters = self.config()?.voters;
        let held = voters.iter().map(|id| {
            let is_whole = |member: &&Member| member.damage.is_none() && member.torn.is_none();
            let mut members = self.members.iter().filter(is_whole);
            let member = members.find(|member| member.id == *id);
            // Who is missing here, or lost its end, may have had all of it.
            member.map_or(newest.last().index, |member| self.common(member, newest))
        });
        let mut held: Vec<Index> = held.collect();
        held.sort_unstable();
        let safe = *held.get(held.len().checked_sub(1)? / 2)?;
        Some(safe.max(self.known()))
    }

    /// Whether some of these logs do not belong together.
    pub(crate) fn has_fork(&self) -> bool {
        let newest = self.newest();
        let mut members = self.members.iter();
        members.any(|member| newest.iter().any(|newest| self.is_forked(member, newest)))
    }

    /// Which members to start, and which one to keep.
    pub(crate) fn advice(&self) -> Option<Words> {
        if self.has_fork() {
            return Some([
                "Do not start them together. Decide which log to keep, start that member alone, and add the others as new ones, with empty folders.".to_owned(),
                "不要一起启动它们。先决定保留哪个日志，单独启动该成员，再把其他成员作为新成员加入，数据目录须为空。".to_owned(),
            ]);
        }
        let voters = self.config().map(|config| config.voters);
        if let Some([only]) = voters.as_deref() {
            let only = self.name(*only);
            return (self.members.len() > 1).then(|| [
                format!("{only} is the only member that is left: start it alone, and add others as new ones, with empty folders."),
                format!("{only} 是仅剩的成员：请单独启动它，再把其他成员作为新成员加入，数据目录须为空。"),
            ]);
        }
        // `--force-new-cluster` refuses learners, and drops what the member does not know to be committed.
        let keeps =
            |member: &&Member| (member.state.commit.min(member.last().index), member.last());
        let can_start = |member: &&Member| {
            let votes = voters.as_ref().is_none_or(|all| all.contains(&member.id));
            votes && member.damage.is_none()
        };
        let able = || self.members.iter().filter(can_start);
        let most = able().map(|member| keeps(&member)).max()?;
        let best = able().filter(|member| keeps(member) == most);
        let best: Vec<String> = best.map(|member| member.name.clone()).collect();
        let [en, zh] = list(&best, "or");
        let [all, every] = match self.members.iter().any(|member| self.is_removed(member)) {
            true => ["all that were not removed", "启动所有未被移除的成员"],
            false => ["them all", "全部启动"],
        };
        let mut text = [
            format!(
                "If most of the members still start, start {all}: they agree by themselves. To recover from a single one, keep {en}."
            ),
            format!(
                "如果多数成员还能启动，就{every}：它们会自行达成一致。若只能从一个成员恢复，请保留 {zh}。"
            ),
        ];
        if self.committed().is_some_and(|committed| committed > most.0) {
            let from = most.0 + 1;
            let newest = *self.newest().first()?;
            let texts = (from..).map_while(|index| self.entry(newest, index));
            let first = texts.map(|(_, text)| text).find(|text| !text.is_empty());
            let [en, zh] = first.map_or_else(Words::default, |text| {
                [format!(" (first: {text})"), format!("（首先是 {text}）")]
            });
            text[0] += &format!(
                " With --force-new-cluster it may lose the entries from {from} on{en}, although clients may have been told that they are done: copy its whole folder first, look afterwards, and write again what is missing."
            );
            text[1] += &format!(
                "使用 --force-new-cluster 时，它可能丢失从 {from} 起的条目{zh}，尽管客户端可能已得到成功的答复：请先复制整个目录，事后检查，并重新写入缺少的内容。"
            );
        }
        Some(text)
    }

    /// The end of the newest log, if fewer than a majority have it: it is lost unless one of these takes part.
    pub(crate) fn open_tail(&self) -> Option<Words> {
        let newest = self.newest();
        let last = newest.first()?.last().index;
        let count = last
            .checked_sub(self.committed()?)
            .filter(|count| *count > 0)?;
        let [en, zh] = names(&newest);
        let winners: Vec<_> = newest.iter().map(|member| member.name.clone()).collect();
        let [winner, elected] = list(&winners, "or");
        let (was, it, stays, is) = match count {
            1 => ("was", "it", "It stays", "it is"),
            _ => ("were", "them", "They stay", "they are"),
        };
        Some([
            format!(
                "The {} of {en} {was} not committed: no client was promised {it}. {stays} if {winner} wins the next election; otherwise {is} lost.",
                last_entries(count)
            ),
            format!(
                "{zh} 的最后 {count} 个条目尚未提交：没有向客户端承诺过。{elected} 赢得下次选举，它们就会保留，否则就会丢失。"
            ),
        ])
    }
}
