//! The sentences of a result about reads, transfers and the configuration.

use super::{Rank, Writer};
use crate::happening::{Happening, ReadEnd};
use crate::transfers::TransferEnd;
use i18n::keys;
use sentences::arg::Arg;
use sentences::typed_args;

impl Writer<'_> {
    pub(super) fn tell_stale_read(&mut self) {
        let read = self.notes.iter().find_map(|note| match &note.happening {
            Happening::ReadEnded {
                id,
                node,
                end: ReadEnd::Answered { value, stale: Some(stale) },
            } => Some((*id, *node, value, stale)),
            _ => None,
        });
        if let Some((id, node, value, stale)) = read {
            let (reply, newest) = (Arg::Quoted(value.clone()), Arg::Quoted(stale.newest.clone()));
            let args = typed_args![values = self.view.names(&[id]), node, reply, newest];
            let reason = self.view.speaker.say(keys::FATE_STALE, args);
            self.say(Rank::Alarm, keys::CONCLUSION_STALE_READ, args, Vec::from_iter(reason));
        }
    }

    /// Tells the latest read and the latest transfer that have failed.
    pub(super) fn tell_failed_requests(&mut self) {
        let read = self.notes.iter().rev().find_map(|note| {
            let Happening::ReadEnded { id, node, ref end } = note.happening else {
                return None;
            };
            let sentence = match end {
                ReadEnd::Answered { .. } => return None,
                ReadEnd::TimedOut => keys::CONCLUSION_READ_TIMED_OUT,
                ReadEnd::Dropped => keys::CONCLUSION_READ_DROPPED,
                ReadEnd::Crashed => keys::CONCLUSION_READ_UNANSWERED,
            };
            Some((note, sentence, id, node))
        });
        if let Some((note, sentence, id, node)) = read {
            self.tell(note, sentence, typed_args![values = self.view.names(&[id]), node]);
        }
        let transfer = self.notes.iter().rev().find_map(|note| match note.happening {
            Happening::TransferEnded(node, end) => Some((note, node, end)),
            _ => None,
        });
        if let Some((note, node, end)) = transfer {
            let leader = self.view.speaker.step.latest_leader();
            let sentence = match end {
                TransferEnd::TimedOut => keys::CONCLUSION_TRANSFER_TIMED_OUT,
                // Beside a later leader, this would read as a contradiction.
                TransferEnd::Needless if leader.is_none_or(|it| it.id != node) => return,
                TransferEnd::Needless => keys::CONCLUSION_TRANSFER_NEEDLESS,
                TransferEnd::Failed => keys::CONCLUSION_TRANSFER_FAILED,
            };
            self.tell(note, sentence, typed_args![node]);
        }
    }

    /// Tells the latest configuration, and the latest read that was not stale.
    pub(super) fn tell_answers(&mut self) {
        let config = self.notes.iter().rev().find_map(|note| match &note.happening {
            Happening::Members(config) => Some((note, config)),
            _ => None,
        });
        if let Some((note, config)) = config {
            let is_joint = !config.voters_outgoing.is_empty();
            let sentence = if is_joint { keys::CONCLUSION_JOINT } else { keys::CONCLUSION_MEMBERS };
            let config = Arg::Config(Box::new((**config).clone()));
            self.tell(note, sentence, typed_args![config]);
        }
        let read = self.notes.iter().rev().find_map(|note| match &note.happening {
            Happening::ReadEnded { id, end: ReadEnd::Answered { value, stale: None }, .. } => {
                Some((note, self.view.names(&[*id]), Arg::Quoted(value.clone())))
            }
            _ => None,
        });
        if let Some((note, values, reply)) = read {
            self.tell(note, keys::CONCLUSION_READ_ANSWERED, typed_args![values, reply]);
        }
    }
}
