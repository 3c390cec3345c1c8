//! Checks every text and sign of an English Backoff diagram in the Paper view against a case.
use super::case::{Case, LEADER_TERM, Log, Round, Truth};
use crate::tests::first_box;
use crate::{DiagramVm, Drawing, Group, Role, Shape};
use raft_core::Index;

const HEADINGS: [[&str; 2]; 4] = [
    ["Decrement", "the paper"],
    ["Last index", "etcd 3.4 and earlier"],
    ["Conflicting term", "the paper, section 5.3"],
    ["Term hint", "etcd 3.5 and later"],
];
const KEYS: [&str; 6] = [
    "index",
    "nextIndex: a probe checks the entry before it",
    "rejected",
    "accepted",
    "skipped",
    "hint",
];

/// A diagram of a run that uses the last strategy.
pub(super) struct Oracle<'a> {
    pub vm: &'a DiagramVm,
    pub case: &'a Case,
    pub probe: usize,
}

impl Oracle<'_> {
    pub(super) fn check(&self, truths: &[Truth; 4]) {
        let mut leader = self.case.leader.clone();
        leader.terms.push(LEADER_TERM);
        assert!(self.columns().is_sorted_by(|a, b| a.1.1 + 1 == b.1.0), "{:?}", self.columns());
        self.check_log(self.vm.lane(1), 0, &leader);
        for (row, truth) in truths.iter().enumerate() {
            self.check_log(self.vm.lane(3), row, &self.case.follower);
            self.check_signs(row, truth);
            self.check_words(row, truth);
        }
        for drawing in self.vm.drawings() {
            for group in drawing.groups.iter().filter(|it| it.texts().next().is_some()) {
                assert!(self.is_known(drawing, group), "{group:?}");
            }
        }
    }

    /// Returns whether a text is a fixed one, or has a role that the other methods check.
    fn is_known(&self, drawing: &Drawing, group: &Group) -> bool {
        let words = group.words();
        match group.role {
            Role::Node => words == "n1",
            Role::Head if drawing == self.vm.lane(3) => words == "n3",
            Role::Head => ["Follower", "Leader", "term 41"].contains(&&*words),
            Role::Choice => words.trim_start_matches('n') == group.id.to_string(),
            Role::Key => KEYS.contains(&&*words),
            Role::Snapshot => words == "snapshot" || words == "snap",
            Role::Index | Role::Cell | Role::Check => true,
            Role::Heading | Role::Result | Role::Caption => drawing == self.vm.lane(3),
            _ => false,
        }
    }

    /// Returns the centre of each column, with the indexes that the ruler gives it.
    fn columns(&self) -> Vec<(i32, (Index, Index))> {
        let column = |group: &Group| {
            let ends = Vec::from_iter(group.words().split('–').map(|it| it.parse().unwrap()));
            (first_box(group).centre().x, (ends[0], ends[ends.len() - 1]))
        };
        self.vm.ruler.all(Role::Index).map(column).collect()
    }

    fn groups(&self, role: Role, row: usize) -> impl Iterator<Item = &Group> {
        self.vm.lane(3).all(role).filter(move |it| it.row == row)
    }

    fn check_log(&self, lane: &Drawing, row: usize, log: &Log) {
        for (x, (first, last)) in self.columns() {
            let at = |role| lane.all(role).find(|it| it.row == row && is_over(it, x));
            let is_compacted = (1..=log.compacted as Index).contains(&last);
            assert_eq!(at(Role::Snapshot).is_some(), is_compacted, "snapshot at {first}");
            let is_uniform = first > log.compacted as Index && log.term(first) == log.term(last);
            let term = log.term(first).filter(|_| is_uniform).map(|it| it.to_string());
            assert_eq!(at(Role::Cell).map(Group::words), term, "row {row} at {first}");
            let is_mixed = !is_compacted && term.is_none() && log.term(first).is_some();
            assert_eq!(at(Role::Fold).is_some(), is_mixed, "fold at {first}");
        }
    }

    fn check_signs(&self, row: usize, truth: &Truth) {
        let rounds = &truth.rounds[..self.probe.min(truth.rounds.len())];
        let latest = rounds[rounds.len() - 1];
        let is_accepted = self.probe > rounds.len() && !truth.has_snapshot;
        let mut arcs = 0;
        for (x, (first, last)) in self.columns() {
            let has = |index| (first..=last).contains(&index);
            let at = |role| self.groups(role, row).find(|it| is_over(it, x));
            let crosses = rounds.iter().filter(|it| has(it.rejected)).count();
            let is_checked = crosses > 0 || is_accepted && has(latest.next - 1);
            let has_outline = is_checked && first > self.case.follower.compacted as Index;
            assert_eq!(at(Role::Outline).is_some(), has_outline, "row {row} at {first}");
            let sign = self.groups(Role::Check, row).find(|it| it.id == first);
            assert_eq!(
                sign.map(|it| it.has_class("cross__sign")),
                is_checked.then_some(crosses > 0)
            );
            if let Some(sign) = sign {
                assert!(crosses > 1 || is_over(sign, x));
                assert_eq!(sign.words(), if crosses > 1 { crosses.to_string() } else { "".into() });
            }
            let is_skipped = rounds.iter().any(|it| it.next <= first && last < it.rejected);
            assert_eq!(at(Role::Search).is_some(), is_skipped, "row {row} at {first}");
            assert_eq!(at(Role::Caret).is_some(), has(latest.next), "row {row} at {first}");
            let is_hinted = self.groups(Role::Hint, row).any(|it| it.id == first);
            assert_eq!(is_hinted, row > 0 && has(latest.hint.0), "row {row} at {first}");
            for round in rounds.iter().filter(|it| has(it.rejected + 1) && !has(it.next)) {
                self.check_arc(row, x, round);
                arcs += 1;
            }
        }
        assert_eq!(self.groups(Role::Backoff, row).count(), arcs);
    }

    fn check_arc(&self, row: usize, from: i32, round: &Round) {
        let (to, _) = *self.columns().iter().find(|(_, span)| round.next <= span.1).unwrap();
        let joins = |arc: &Group| {
            matches!(arc.marks[0].shape, Shape::Curve([start, .., end])
                if (start.x - from).abs() <= 2 && (0..=8).contains(&(end.x - to)))
        };
        assert!(self.groups(Role::Backoff, row).any(joins), "row {row} lacks {round:?}");
    }

    fn check_words(&self, row: usize, truth: &Truth) {
        let words = |role| Vec::from_iter(self.groups(role, row).map(Group::words));
        let count = self.probe.min(truth.rounds.len());
        let plural = if count == 1 { "" } else { "s" };
        assert_eq!(words(Role::Result), [format!("{count} rejection{plural}")]);

        let mut headings = words(Role::Heading);
        assert_eq!(headings.extract_if(.., |it| it == "this run").count(), usize::from(row == 3));
        assert_eq!(self.groups(Role::Strip, row).count(), usize::from(row == 3));
        assert_eq!(headings, HEADINGS[row][..headings.len().max(1)]);

        let Round { rejected, hint: (index, term), next } = truth.rounds[count - 1];
        let hint = match row {
            0 => "no hint".to_owned(),
            2 if term > 0 => format!("hint: term {term} from index {index}"),
            1 | 2 => format!("hint: last index {index}"),
            _ => format!("hint: index {index}, term {term}"),
        };
        let captions = words(Role::Caption);
        assert_eq!(captions[0], hint);
        let needs_snapshot = truth.has_snapshot && self.probe > count;
        for caption in &captions[1..] {
            match caption.strip_prefix("skips ") {
                Some(skipped) if !needs_snapshot => self.check_skip(skipped, next, rejected - 1),
                _ if caption == "needs a snapshot" => assert!(needs_snapshot),
                _ => assert_eq!(*caption, format!("nextIndex {} → {next}", rejected + 1)),
            }
        }
        if self.vm.ruler.width >= 686 {
            assert_eq!(captions.len(), 2 + usize::from(needs_snapshot || next < rejected));
        }
    }

    fn check_skip(&self, text: &str, first: Index, last: Index) {
        let (range, bound) = text.split_once(": n1’s terms > ").unwrap_or((text, "0"));
        assert_eq!(
            range,
            if first == last { first.to_string() } else { format!("{first}–{last}") }
        );
        assert!((first..=last).all(|it| self.case.leader.term(it) > bound.parse().ok()), "{text}");
    }
}

fn is_over(group: &Group, x: i32) -> bool {
    (first_box(group).x..=first_box(group).right()).contains(&x)
}
