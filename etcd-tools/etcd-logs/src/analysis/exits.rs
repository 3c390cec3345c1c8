//! Looks up and counts the exits of processes without a pass over all processes, because a member
//! can restart as often as the leader changes.
use super::history::History;
use super::process::{Exit, Process};
use crate::event::LineLocation;
use crate::time::Time;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Exits {
    /// The time, member and process index of each exit, sorted.
    by_time: Vec<(Time, usize, usize)>,
    pub members: Vec<MemberExits>,
}

/// The exits of one member's processes.
#[derive(Default)]
pub(super) struct MemberExits {
    /// The number of exits without a logged reason.
    pub sudden: usize,
    /// The exits that logged a reason, by that reason.
    pub by_reason: BTreeMap<String, SameExits>,
    /// The index of the last process that ends with each line.
    by_line: BTreeMap<LineLocation, usize>,
}

/// The exits of a member that logged the same reason.
#[derive(Default)]
pub(super) struct SameExits {
    pub count: u64,
    /// The first known etcd version among them.
    pub version: Option<String>,
}

impl History {
    /// Stores the processes of each member, and indexes their exits.
    pub(super) fn set_processes(&mut self, processes: Vec<Vec<Process>>) {
        let mut exits = Exits::default();
        for (member, processes) in processes.iter().enumerate() {
            let mut own = MemberExits::default();
            for (index, process) in processes.iter().enumerate() {
                if process.exit != Exit::None {
                    exits.by_time.push((process.until, member, index));
                }
                own.sudden += usize::from(process.exit == Exit::Sudden);
                own.by_line.insert(process.line, index);
                if let Some(quote) = self.quotes.get(&process.line) {
                    let same = own.by_reason.entry(quote.text.clone()).or_default();
                    same.count += 1;
                    if same.version.is_none() && !quote.version.is_empty() {
                        same.version = Some(quote.version.clone());
                    }
                }
            }
            exits.members.push(own);
        }
        exits.by_time.sort_unstable();
        (self.processes, self.exits) = (processes, exits);
    }

    /// Returns the members and processes that exited from `from` up to and including `until`,
    /// sorted by exit time.
    pub(super) fn exits_between(
        &self,
        from: Time,
        until: Time,
    ) -> impl Iterator<Item = (usize, &Process)> {
        let all = &self.exits.by_time;
        let later = all[all.partition_point(|(at, ..)| *at < from)..].iter();
        later
            .take_while(move |(at, ..)| *at <= until)
            .map(|&(_, member, index)| (member, &self.processes[member][index]))
    }

    /// Returns a member's last process that ends with one of these lines.
    pub(super) fn cited_process(&self, member: usize, lines: &[LineLocation]) -> Option<&Process> {
        let by_line = &self.exits.members[member].by_line;
        let index = lines.iter().filter_map(|line| by_line.get(line)).max()?;
        Some(&self.processes[member][*index])
    }

    /// Returns a member's first process whose first line is later than this time.
    pub(super) fn process_after(&self, member: usize, at: Time) -> Option<&Process> {
        let all = &self.processes[member];
        all.get(all.partition_point(|process| process.first_line <= at))
    }
}
