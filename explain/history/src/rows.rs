//! The rows of the history. Neighbours of one kind share a row.

use super::View;
use super::happening::{Happening, Note, ReadEnd};
use super::operation::{Effect, Fate, Loss, OperationId, Revocation};
use super::periods::{PeriodText, waits_for};
use super::reasons::{why_rejected, why_stepped_down};
use super::repairs::Discard;
use super::transfers::TransferEnd;
use cluster::event::{Event, RetryReason};
use i18n::keys::{self, Key};
use i18n::rich_text::{self, RichText};
use narration::format;
use raft_core::{NodeId, Term};
use sentences::arg::Arg;
use sentences::fact::Args;
use sentences::typed_args;
use status::DropCause;
use status::slowness::SlowPart;
use std::collections::BTreeSet;
use std::ops::Range;
use timeline::journal::RoleEnd;

/// An action or an outcome, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The last of its steps, after which its text is true.
    pub position: usize,
    /// The step that shows it best: the backoff of a repair, or else `position`.
    pub target: usize,
    pub kind: RowKind,
    pub text: String,
    /// It is true at the step that is shown, so a later row has none.
    pub reason: Option<String>,
    /// The virtual times of a bad period, which goes on after `position`.
    pub times: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    Action,
    Leader(Term),
    Committed,
    Never,
    /// A write is undecided again.
    Undecided,
    /// What the state machine makes of a write.
    Effect,
    /// Steady writes fail or are slow.
    BadPeriod,
    /// A stale read or a violation.
    Alarm,
    Other,
}

impl RowKind {
    pub fn is_fate(self) -> bool {
        matches!(
            self,
            RowKind::Committed
                | RowKind::Never
                | RowKind::Undecided
                | RowKind::Effect
                | RowKind::BadPeriod
        )
    }

    pub fn symbol(self) -> char {
        match self {
            RowKind::Action => '›',
            RowKind::Committed => '✓',
            RowKind::Never | RowKind::BadPeriod => '✕',
            RowKind::Undecided => '?',
            RowKind::Alarm => '!',
            RowKind::Leader(_) | RowKind::Effect | RowKind::Other => '·',
        }
    }
}

/// The sentence of a row, with the facts that are not common to all rows.
struct Draft {
    kind: RowKind,
    sentence: Key,
    args: Vec<(&'static str, Arg)>,
}

fn draft(kind: RowKind, sentence: Key, args: &Args) -> Draft {
    Draft { kind, sentence, args: args.to_vec() }
}

impl View<'_> {
    /// Words some of the rows that start at or before the position `until`, without their later
    /// members. Each comes with its number.
    pub fn rows(&self, numbers: Range<usize>, until: usize) -> Vec<(usize, Row)> {
        let row = |number: usize| {
            let members = self.history.rows[number].iter().map(|at| &self.history.notes[*at]);
            let members = Vec::from_iter(members.take_while(|it| it.position <= until));
            Some((number, self.row(&members, until)?))
        };
        numbers.filter_map(row).collect()
    }

    fn row(&self, members: &[&Note], until: usize) -> Option<Row> {
        let (first, position) = (&members.first()?.happening, members.last()?.position);
        if let Happening::BadPeriod(number) = *first {
            let period = self.history.measurements.periods.get(number, until)?;
            let PeriodText { times, harm, cause } = period.text(&self.speaker);
            let (kind, target) = (RowKind::BadPeriod, period.start);
            return Some(Row {
                position,
                target,
                kind,
                text: harm,
                reason: cause,
                times: Some(times),
            });
        }
        let ids = Vec::from_iter(members.iter().filter_map(|it| it.happening.operation()));
        let Draft { kind, sentence, mut args } = self.draft(first, members);
        let (count, nodes, values) = (members.len(), nodes_of(members), self.names_or_count(&ids));
        args.extend_from_slice(typed_args![count, nodes, values]);
        let text = rich_text::plain(&self.speaker.recall(sentence, &args));
        let is_past = position <= self.position;
        let reason = if is_past { self.join(self.row_reasons(members, &ids)) } else { None };
        let target = match first {
            Happening::CaughtUp(repair) => repair.backoff.unwrap_or(position),
            _ => position,
        };
        Some(Row { position, target, kind, text, reason, times: None })
    }

    /// `happening` is the first of the `members`.
    fn draft(&self, happening: &Happening, members: &[&Note]) -> Draft {
        use RowKind::{Action, Alarm, Committed, Other};
        match *happening {
            Happening::Sent { id, node, .. } => {
                let is_read = self.history.operation(id).is_read();
                let sentence = if is_read { keys::ROW_READ } else { keys::ROW_PROPOSE };
                draft(Action, sentence, typed_args![node])
            }
            Happening::OnNode(sentence, _) => draft(Action, sentence, &[]),
            Happening::Crash(..) => draft(Action, keys::ROW_CRASH, &[]),
            Happening::Partition(ref groups) => draft(
                Action,
                keys::ROW_PARTITION,
                typed_args![groups = Arg::Groups(groups.clone())],
            ),
            Happening::Heal => draft(Action, keys::ROW_HEAL, &[]),
            Happening::Load(Some((rate, node))) => {
                draft(Action, keys::ROW_LOAD, typed_args![rate, node])
            }
            Happening::Load(None) => draft(Action, keys::ROW_LOAD_OFF, &[]),
            Happening::BadPeriod(_) => unreachable!("a period has its own words"),
            Happening::FallsBehind { .. } => draft(Other, keys::ROW_FALLS_BEHIND, &[]),
            Happening::SnapshotAgain { leader, node, .. } => {
                draft(Other, keys::ROW_SNAPSHOT_AGAIN, typed_args![leader, node])
            }
            Happening::KeepsUp(_) => keeps_up(members),
            Happening::Action(_) | Happening::Reconnect(..) if members.len() > 1 => links(members),
            Happening::MessageDrop => draft(Action, keys::ROW_DROP, &[]),
            Happening::Delivery { kind, from, to } => {
                let (locale, depth) = (self.speaker.locale, self.speaker.step.depth);
                let message = format::event_text(locale, depth, &format!("{kind:?}"));
                draft(Action, keys::ROW_DELIVER, typed_args![message, from, to])
            }
            Happening::Action(ref event) | Happening::Reconnect(_, ref event) => {
                self.described(Action, event)
            }
            Happening::Outcome(ref event) => self.described(Other, event),
            Happening::RoleEnded(_, end) => role_end(end),
            Happening::Retry { node, .. } => draft(Other, keys::ROW_RETRY, typed_args![node]),
            Happening::Verdict { ref fate, overturns, .. } => verdict(fate, overturns),
            Happening::Skipped(_) => draft(Committed, keys::ROW_SKIPPED, &[]),
            Happening::Repeated { after, ref entries, .. } => {
                let sentence =
                    if after.is_some() { keys::ROW_REPEATED_AFTER } else { keys::ROW_REPEATED };
                let (attempts, other_values) = (entries.len() - 1, self.names(after.as_slice()));
                draft(Committed, sentence, typed_args![attempts, other_values])
            }
            Happening::Effect(_, ref it) => effect(it),
            Happening::Unsynced(_, ref ids) => {
                draft(Other, keys::ROW_LOSES, typed_args![values = self.names_or_count(ids)])
            }
            Happening::Discard(_, ref discard) => {
                draft(Other, keys::ROW_DISCARDS, typed_args![values = self.discarded(discard)])
            }
            Happening::CaughtUp(ref repair) => caught_up(repair.rejections),
            Happening::ReadEnded { node, ref end, .. } => read(node, end),
            Happening::TransferEnded(node, end) => transfer(node, end),
            Happening::Violation(name) => {
                let sentence = self.first_violation(name).unwrap_or_else(|| name.to_owned());
                draft(Alarm, keys::ROW_VIOLATION, typed_args![text = without_full_stop(&sentence)])
            }
            Happening::Members(ref config) => {
                let is_joint = !config.voters_outgoing.is_empty();
                let config = Arg::Config(Box::new((**config).clone()));
                draft(
                    Other,
                    if is_joint { keys::ROW_JOINT } else { keys::ROW_MEMBERS },
                    typed_args![config],
                )
            }
        }
    }

    fn described(&self, kind: RowKind, event: &Event) -> Draft {
        let event = Arg::Event(Box::new(event.clone()));
        let text = event.text(self.speaker.locale, self.speaker.step.depth);
        draft(kind, keys::ROW_EVENT, typed_args![text = without_full_stop(&text)])
    }

    /// Names the writes that a follower has discarded, or its entries if there is no write.
    pub(super) fn discarded(&self, discard: &Discard) -> Arg {
        if discard.writes.is_empty() {
            let (first, last) = discard.indexes;
            return Arg::Indexes(first, last);
        }
        self.names_or_count(&discard.ids())
    }

    /// `ids` are the operations of the row's `members`.
    fn row_reasons(&self, members: &[&Note], ids: &[OperationId]) -> Vec<RichText> {
        let (speaker, first) = (&self.speaker, members[0]);
        let reason = match first.happening {
            Happening::Discard(_, ref discard) => return self.discarded_copy(discard),
            Happening::Verdict { .. } if !members.iter().all(|it| self.still_holds(it)) => None,
            Happening::Verdict { fate: Fate::Committed { .. }, overturns: true, .. } => {
                speaker.say(keys::FATE_UNSAFE, &[])
            }
            Happening::Verdict { id, fate: Fate::Committed { ref entries, .. }, .. }
                if ids.len() == 1 =>
            {
                self.committed_copy(self.history.operation(id), entries[0])
            }
            Happening::Verdict { .. } => return self.reasons(ids),
            Happening::FallsBehind { ref parts, .. } => match parts[..] {
                [] | [SlowPart::Repair(_)] => None,
                _ => Some(waits_for(speaker, parts, keys::CAUSE_REPLICATION_WAITS, 1)),
            },
            Happening::SnapshotAgain { leader, node, reason } => {
                reason.and_then(|sentence| speaker.say(sentence, typed_args![leader, node]))
            }
            Happening::TransferEnded(node, TransferEnd::TimedOut) => {
                speaker.say(keys::CAUSE_TARGET_LATE, typed_args![node])
            }
            Happening::Retry { previous, reason, .. } => {
                let sentence = match reason {
                    RetryReason::Dropped => keys::FATE_ATTEMPT_DROPPED,
                    RetryReason::TimedOut => keys::FATE_ATTEMPT_TIMED_OUT,
                    RetryReason::Crashed => keys::FATE_ATTEMPT_UNANSWERED,
                };
                speaker.say(sentence, typed_args![node = previous])
            }
            Happening::CaughtUp(ref repair) | Happening::KeepsUp(ref repair) => {
                why_rejected(speaker, repair)
            }
            Happening::RoleEnded(_, RoleEnd::SteppedDown(cause)) => {
                why_stepped_down(speaker, cause)
            }
            Happening::Crash(..) => members.iter().find_map(|note| match note.happening {
                Happening::Crash(node, Some((old_commit, commit))) => {
                    speaker.say(keys::CAUSE_COMMIT_FALLS, typed_args![node, old_commit, commit])
                }
                _ => None,
            }),
            Happening::Violation(name) => {
                speaker.say(keys::CAUSE_INVARIANT, typed_args![rule = Arg::invariant(name)])
            }
            Happening::Repeated { .. } => speaker.say(keys::FATE_REPEATED, &[]),
            Happening::Effect(id, Effect::OutsideWindow) => self.effect(self.history.operation(id)),
            Happening::ReadEnded {
                end: ReadEnd::Answered { stale: Some(ref stale), .. }, ..
            } => speaker
                .say(keys::FATE_STALE, typed_args![newest = Arg::Quoted(stale.newest.clone())]),
            _ => None,
        };
        Vec::from_iter(reason)
    }

    /// Returns whether no later verdict has replaced that of a note.
    fn still_holds(&self, note: &Note) -> bool {
        matches!(&note.happening, Happening::Verdict { id, fate, .. } if self.fate(*id) == Some(fate))
    }
}

fn without_full_stop(sentence: &str) -> &str {
    sentence.trim_end_matches(['.', '。'])
}

pub(super) fn nodes_of(notes: &[&Note]) -> Vec<NodeId> {
    BTreeSet::from_iter(notes.iter().filter_map(|it| it.happening.node())).into_iter().collect()
}

fn verdict(fate: &Fate, overturns: bool) -> Draft {
    use RowKind::{Committed, Never, Undecided};
    match *fate {
        Fate::Committed { .. } if overturns => draft(Committed, keys::ROW_COMMITTED_AFTER_ALL, &[]),
        Fate::Committed { later_term: Some(term), .. } => {
            draft(Committed, keys::ROW_INHERITED, typed_args![term])
        }
        Fate::Committed { .. } => draft(Committed, keys::ROW_COMMITTED, &[]),
        Fate::Never(Loss::Dropped(node, Some(DropCause::ChangeIgnored(_)))) => {
            draft(Never, keys::ROW_CHANGE_IGNORED, typed_args![node])
        }
        Fate::Never(_) => draft(Never, keys::ROW_NEVER, &[]),
        Fate::Revoked(Revocation::Replaced(_)) => draft(Never, keys::ROW_REPLACED, &[]),
        Fate::Revoked(Revocation::DiskLost(node)) => {
            draft(Never, keys::ROW_WIPED, typed_args![node])
        }
        Fate::Revoked(Revocation::Vanished) => draft(Never, keys::ROW_VANISHED, &[]),
        Fate::Undecided(_) => draft(Undecided, keys::ROW_UNDECIDED_AGAIN, &[]),
    }
}

/// Drafts the row of the actions that cut or restore several directions of links.
fn links(members: &[&Note]) -> Draft {
    let directions = Vec::from_iter(members.iter().filter_map(|it| Some(it.happening.link()?.0)));
    let last = &members[members.len() - 1].happening;
    if let Happening::Reconnect(node, _) = *last
        && directions.iter().all(|(from, to)| [*from, *to].contains(&node))
    {
        return draft(RowKind::Action, keys::ROW_RECONNECT, typed_args![node]);
    }
    let is_cut = last.cuts_link() == Some(true);
    let sentence = if is_cut { keys::ROW_CUT_LINKS } else { keys::ROW_RESTORE_LINKS };
    draft(RowKind::Action, sentence, typed_args![count = format::links(&directions).len()])
}

fn role_end(end: RoleEnd) -> Draft {
    use RowKind::{Leader, Other};
    match end {
        RoleEnd::Elected { term } => draft(Leader(term), keys::ROW_ELECTED, typed_args![term]),
        RoleEnd::ElectionFailed => draft(Other, keys::ROW_ELECTIONS_FAIL, &[]),
        RoleEnd::PreVoteFailed => draft(Other, keys::ROW_PRE_VOTES_FAIL, &[]),
        RoleEnd::PreVoteEnded { leader } => {
            draft(Other, keys::ROW_PRE_VOTE_ENDS, typed_args![leader])
        }
        RoleEnd::SteppedDown(_) => draft(Other, keys::ROW_STEPS_DOWN, &[]),
        RoleEnd::LeaderCrashed => unreachable!("the crash has its own row"),
    }
}

fn caught_up(rejections: usize) -> Draft {
    let sentence = if rejections == 0 { keys::ROW_CATCHES_UP } else { keys::ROW_CATCHES_UP_AFTER };
    draft(RowKind::Other, sentence, typed_args![rejections])
}

fn keeps_up(members: &[&Note]) -> Draft {
    let repairs = members.iter().filter_map(|it| it.happening.repair());
    let rejections: usize = repairs.map(|repair| repair.rejections).sum();
    let sentence = if rejections == 0 { keys::ROW_KEEPS_UP } else { keys::ROW_KEEPS_UP_AFTER };
    draft(RowKind::Other, sentence, typed_args![rejections])
}

fn transfer(node: NodeId, end: TransferEnd) -> Draft {
    let sentence = match end {
        TransferEnd::TimedOut => keys::ROW_TRANSFER_TIMED_OUT,
        TransferEnd::Needless => keys::ROW_TRANSFER_NEEDLESS,
        TransferEnd::Failed => keys::ROW_TRANSFER_FAILED,
    };
    draft(RowKind::Other, sentence, typed_args![node])
}

fn effect(effect: &Effect) -> Draft {
    match effect {
        Effect::Swapped => draft(RowKind::Effect, keys::ROW_SWAPS, &[]),
        Effect::NotSwapped(found) => {
            let reply = Arg::Quoted(found.clone());
            draft(RowKind::Effect, keys::ROW_DOES_NOT_SWAP, typed_args![reply])
        }
        Effect::OutsideWindow => draft(RowKind::Effect, keys::ROW_OUTSIDE_WINDOW, &[]),
    }
}

fn read(node: NodeId, end: &ReadEnd) -> Draft {
    match end {
        ReadEnd::Answered { value, stale } => {
            let args = typed_args![reply = Arg::Quoted(value.clone())];
            match stale {
                Some(_) => draft(RowKind::Alarm, keys::ROW_STALE_READ, args),
                None => draft(RowKind::Other, keys::ROW_READ_ANSWERED, args),
            }
        }
        ReadEnd::TimedOut => draft(RowKind::Other, keys::ROW_READ_TIMED_OUT, &[]),
        ReadEnd::Dropped => draft(RowKind::Other, keys::ROW_READ_DROPPED, typed_args![node]),
        ReadEnd::Crashed => draft(RowKind::Other, keys::ROW_READ_UNANSWERED, typed_args![node]),
    }
}
