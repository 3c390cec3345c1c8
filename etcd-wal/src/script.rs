//! The members as a scenario: the laboratory starts from their logs.
use crate::cluster::Cluster;
use crate::member::Member;
use raft_core::raftpb::{ConfChangeSingle, conf_changes_to_string};
use raft_core::{Index, NodeId};
use std::fmt::Write;

/// A log with more entries is folded: it begins with a snapshot, this many entries before what is to be seen.
const SHOWN: u64 = 60;
const BEFORE: u64 = 8;

/// Further behind the beginning of every log, entries do not say what they are: the script has to fit into a link.
const WITH_TEXT: u64 = 300;

impl Cluster {
    /// The script. Its nodes are numbered in the order of the members; a comment says which is which.
    pub fn script(&self) -> String {
        let mut ids: Vec<NodeId> = self.members.iter().map(|member| member.id).collect();
        let mut disks = String::new();
        let starts = self.starts();
        for (member, start) in self.members.iter().zip(&starts) {
            disks += &Self::disk(member, *start, &starts, &mut ids);
        }
        let [en, zh] = self.headline();
        let names: Vec<_> = (1..)
            .zip(&ids)
            .map(|(node, id)| format!("n{node} = {}", self.name(*id)))
            .collect();
        let names = names.join(", ");
        let mut script = format!(
            "# {en}\n# {names}\n# zh: {zh}\n# zh: {names}\ncluster nodes={} prevote=true checkquorum=true\n{disks}",
            ids.len()
        );
        for node in self.members.len() + 1..=ids.len() {
            let _ = writeln!(script, "crash {node}\nlose-disk {node}");
        }
        script
    }

    /// Behind which index each log begins. It is the same one if possible, so that all know the same keys.
    fn starts(&self) -> Vec<Index> {
        let members = || self.members.iter();
        let known = members()
            .map(|member| member.state.commit)
            .chain([self.agree])
            .min()
            .unwrap_or(0);
        let length = |member: &Member, start: Index| member.last().index.saturating_sub(start);
        let snapshots = members()
            .map(|member| member.snapshot.index)
            .filter(|index| *index <= known);
        let fold = match members().any(|member| length(member, member.snapshot.index) > SHOWN) {
            true => known.saturating_sub(BEFORE),
            false => 0,
        };
        let common = snapshots.max().unwrap_or(0).max(fold);
        let start = |member: &Member| {
            let start = common.max(member.snapshot.index).max(member.first() - 1);
            match length(member, start) > SHOWN {
                true => start.max(
                    member
                        .state
                        .commit
                        .min(member.last().index)
                        .saturating_sub(BEFORE),
                ),
                false => start,
            }
        };
        members().map(start).collect()
    }

    fn disk(member: &Member, start: Index, starts: &[Index], ids: &mut Vec<NodeId>) -> String {
        let mut node = |id: NodeId| {
            let known = ids.iter().position(|other| *other == id);
            known.unwrap_or_else(|| {
                ids.push(id);
                ids.len() - 1
            }) as NodeId
                + 1
        };
        let last = member.last().index;
        let mut text = format!("disk {}", node(member.id));
        for index in start + 1..=last {
            let Some((term, says)) = member.entry(index) else {
                continue;
            };
            let says = match member.change(index) {
                Some(change) => {
                    let (change_type, node_id) = (change.change_type, node(change.node_id));
                    format!(
                        "+{}",
                        conf_changes_to_string(&[ConfChangeSingle {
                            change_type,
                            node_id
                        }])
                    )
                }
                None if !has_text(index, starts) => ":…".to_owned(),
                None => {
                    let put = says
                        .strip_prefix("txn ")
                        .filter(|says| !says.contains(", "))
                        .unwrap_or(says);
                    format!(":{}", put.strip_prefix("put ").unwrap_or(says))
                }
            };
            let _ = write!(text, " {}", quoted(&format!("{term}{says}")));
        }
        let state = member.state;
        let _ = write!(
            text,
            " term={} commit={}",
            state.term,
            state.commit.clamp(start, last)
        );
        if state.vote != 0 {
            let _ = write!(text, " vote={}", node(state.vote));
        }
        if start > 0 {
            let term = member
                .term(start)
                .or_else(|| Some(member.entry(start + 1)?.0));
            let _ = write!(
                text,
                " snapshot={start} snapshot-term={}",
                term.unwrap_or(0)
            );
        }
        // The first entries of a log add those who made the cluster.
        let founded =
            (start + 1..=last).take_while(|index| start == 0 && member.change(*index).is_some());
        let config = member.config(founded.last().unwrap_or(start));
        if let Some(config) = config.filter(|config| !config.voters.is_empty()) {
            for (name, members) in [("voters", config.voters), ("learners", config.learners)] {
                let members: Vec<_> = members.into_iter().map(|id| node(id).to_string()).collect();
                if !members.is_empty() {
                    let _ = write!(text, " {name}=({})", members.join(","));
                }
            }
        }
        text + "\n"
    }
}

/// The same for all members, or equal entries would differ.
fn has_text(index: Index, starts: &[Index]) -> bool {
    let is_near = |start: &Index| index > *start && index - start <= WITH_TEXT;
    starts.iter().any(is_near)
}

/// A word of a script, in quotes where it needs them.
fn quoted(text: &str) -> String {
    match text
        .chars()
        .all(|c| c.is_alphanumeric() || "/=:+-_.…".contains(c))
    {
        true => text.to_owned(),
        false => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_member_that_is_far_behind_does_not_hide_the_keys_of_the_others() {
        let said = [20, 4_000, 9_010].map(|index| super::has_text(index, &[10, 9_000, 9_000]));
        assert_eq!(said, [true, false, true]);
    }
}
