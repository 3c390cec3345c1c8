//! The rows of the history. Neighbours of one kind share a row.

use super::happening::{Happening, Note};
use super::operation::Fate;
use super::repairs::Repair;
use super::{History, count_while};
use cluster::event::Event;
use i18n::keys::{self, Key};
use raft_core::{NodeId, Term};
use std::collections::BTreeSet;
use std::ops::Range;
use story::format::{self, Depth};
use story::i18n::Locale;
use story::{args, narration};

/// The most happenings in one row, which bounds the cost of wording it.
const MAX_MEMBERS: usize = 100;

/// An action or an outcome, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The step that shows it best: the backoff of a repair, or else the last of its steps.
    pub position: usize,
    pub kind: RowKind,
    pub text: String,
    pub reason: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    Action,
    Leader(Term),
    Committed,
    Never,
    /// A write is undecided again.
    Undecided,
    /// A stale read or a violation.
    Alarm,
    Other,
}

impl RowKind {
    pub fn is_fate(self) -> bool {
        matches!(self, RowKind::Committed | RowKind::Never | RowKind::Undecided)
    }

    pub fn symbol(self) -> char {
        match self {
            RowKind::Action => '›',
            RowKind::Committed => '✓',
            RowKind::Never => '✕',
            RowKind::Undecided => '?',
            RowKind::Alarm => '!',
            RowKind::Leader(_) | RowKind::Other => '·',
        }
    }
}

impl History {
    /// Returns the number of rows that start at or before `position`.
    pub fn rows_until(&self, position: usize) -> usize {
        count_while(&self.row_starts, |start| self.notes[*start].position <= position)
    }

    /// Words some of the rows that start at or before the position `until`, without their later
    /// members. They are in the order of their positions, so a repair is at its backoff.
    pub fn rows(
        &self,
        numbers: Range<usize>,
        until: usize,
        locale: Locale,
        depth: Depth,
    ) -> Vec<(usize, Row)> {
        let known = self.notes_until(until);
        let row = |number: usize| {
            let end = self.row_starts.get(number + 1).map_or(known, |next| known.min(*next));
            let members = Vec::from_iter((self.row_starts[number]..end).map(|at| &self.notes[at]));
            (number, self.word(&members, locale, depth))
        };
        let mut rows = Vec::from_iter(numbers.map(row));
        rows.sort_by_cached_key(|(_, row)| row.position);
        rows
    }

    pub(super) fn continues_last_row(&self, happening: &Happening) -> bool {
        self.row_starts.last().is_some_and(|start| {
            self.notes.len() - start < MAX_MEMBERS
                && self.notes[*start].happening.is_like(happening)
        })
    }

    /// Words some happenings that are like the first of them.
    pub(super) fn word(&self, members: &[&Note], locale: Locale, depth: Depth) -> Row {
        let count = members.len();
        let writes = Vec::from_iter(members.iter().filter_map(|it| it.happening.write()));
        let shared = args![
            count,
            nodes = format::nodes(locale, &nodes_of(members)),
            writes = self.names(locale, &writes)
        ];
        let position = members[count - 1].position;
        let row = |kind, key, own: &[(&'static str, String)]| Row {
            position,
            kind,
            text: locale.format(key, &[own, shared].concat()),
            reason: None,
        };
        let described = |kind, event| Row {
            position,
            kind,
            text: event_text(locale, depth, event),
            reason: None,
        };
        match &members[0].happening {
            Happening::Proposal { .. } => row(RowKind::Action, keys::HISTORY_PROPOSE, &[]),
            Happening::Read(id) => {
                let operation = &self.operations[*id];
                let read = narration::request_text(locale, &operation.text);
                row(
                    RowKind::Action,
                    keys::HISTORY_READ,
                    args![read, node = format::node(operation.node)],
                )
            }
            Happening::OnNode(key, _) => row(RowKind::Action, *key, &[]),
            Happening::Partition(groups) => {
                let groups =
                    Vec::from_iter(groups.iter().map(|it| format::nodes(locale, it))).join(" | ");
                row(RowKind::Action, keys::HISTORY_PARTITION, args![groups])
            }
            Happening::Heal => row(RowKind::Action, keys::HISTORY_HEAL, &[]),
            Happening::MessageDrop => row(RowKind::Action, keys::HISTORY_DROP, &[]),
            Happening::Action(event) => described(RowKind::Action, event),
            Happening::Elected { term, .. } => {
                row(RowKind::Leader(*term), keys::HISTORY_ELECTED, args![term])
            }
            Happening::SteppedDown(_) => row(RowKind::Other, keys::HISTORY_STEPS_DOWN, &[]),
            Happening::ElectionFailed(_) => row(RowKind::Other, keys::HISTORY_ELECTIONS_FAIL, &[]),
            Happening::Verdict { fate, overturns, .. } => {
                let (kind, key) = verdict_text(fate, *overturns);
                let reason = verdict_reason(fate, *overturns, locale, depth, count);
                Row { reason, ..row(kind, key, &[]) }
            }
            Happening::Repair(repair) => {
                let (key, args) = self.repair_text(repair, locale);
                Row {
                    position: repair.backoff.unwrap_or(position),
                    ..row(RowKind::Other, key, &args)
                }
            }
            Happening::ReadAnswered { text, reply, is_stale } => {
                let args = args![
                    read = narration::request_text(locale, text),
                    value = narration::reply_text(locale, reply)
                ];
                if *is_stale {
                    row(RowKind::Alarm, keys::HISTORY_STALE_READ, args)
                } else {
                    row(RowKind::Other, keys::HISTORY_READ_ANSWERED, args)
                }
            }
            Happening::Violation(name) => {
                let rule = story::invariant_key(name).map_or((*name).into(), |it| locale.get(it));
                row(RowKind::Alarm, keys::HISTORY_VIOLATION, args![rule])
            }
            Happening::Members(config) => row(
                RowKind::Other,
                keys::HISTORY_MEMBERS,
                args![config = story::config_text(locale, config)],
            ),
            Happening::Outcome(event) => described(RowKind::Other, event),
        }
    }

    pub(super) fn discarded_text(&self, repair: &Repair, locale: Locale) -> Option<String> {
        let (first, last) = repair.discarded?;
        Some(if repair.writes.is_empty() {
            format::entries(locale, first, last)
        } else {
            self.names(locale, &repair.writes)
        })
    }

    fn repair_text(&self, repair: &Repair, locale: Locale) -> (Key, Vec<(&'static str, String)>) {
        let (entries, rejections) = (self.discarded_text(repair, locale), repair.rejections);
        let key = match (&entries, rejections) {
            (None, 0) => keys::HISTORY_CATCHES_UP,
            (None, _) => keys::HISTORY_CATCHES_UP_AFTER,
            (Some(_), 0) => keys::HISTORY_DISCARDS,
            (Some(_), _) => keys::HISTORY_DISCARDS_AFTER,
        };
        (key, args![entries = entries.unwrap_or_default(), rejections].to_vec())
    }
}

pub(super) fn nodes_of(notes: &[&Note]) -> Vec<NodeId> {
    BTreeSet::from_iter(notes.iter().filter_map(|it| it.happening.node())).into_iter().collect()
}

fn verdict_text(fate: &Fate, overturns: bool) -> (RowKind, Key) {
    match fate {
        Fate::Committed { .. } if overturns => {
            (RowKind::Committed, keys::HISTORY_COMMITTED_AFTER_ALL)
        }
        Fate::Committed { indexes, .. } if indexes.len() > 1 => {
            (RowKind::Committed, keys::HISTORY_COMMITTED_AGAIN)
        }
        Fate::Committed { is_inherited: true, .. } => (RowKind::Committed, keys::HISTORY_INHERITED),
        Fate::Committed { .. } => (RowKind::Committed, keys::HISTORY_COMMITTED),
        Fate::Never(_) if overturns => (RowKind::Never, keys::HISTORY_REVOKED),
        Fate::Never(_) => (RowKind::Never, keys::HISTORY_NEVER),
        Fate::Undecided(_) => (RowKind::Undecided, keys::HISTORY_UNDECIDED_AGAIN),
    }
}

fn verdict_reason(
    fate: &Fate,
    overturns: bool,
    locale: Locale,
    depth: Depth,
    count: usize,
) -> Option<String> {
    match fate {
        Fate::Never(loss) => Some(loss.text(locale, depth, count)),
        Fate::Committed { .. } => overturns.then(|| locale.get(keys::FATE_UNSAFE).into_owned()),
        Fate::Undecided(_) => Some(locale.get(keys::FATE_RETRY).into_owned()),
    }
}

/// Like every row, it has no full stop.
fn event_text(locale: Locale, depth: Depth, event: &Event) -> String {
    let text = narration::describe_event(locale, event).text;
    format::event_text(locale, depth, text.trim_end_matches(['.', '。']))
}
