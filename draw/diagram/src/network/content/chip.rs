//! What a message carries, in a word or two.
use crate::content::labels::{self, range};
use crate::content::message_label::{only_carries_term, only_value};
use crate::content::message_look::MessageStyle;
use crate::content::palette::Palette;
use crate::content::style::Hue;
use crate::context::traffic::MessageState;
use cluster::view::{MessageView, NodeView};
use i18n::{Depth, Locale, args, keys};
use raft_core::{MessageType, ProbeStrategy};

/// A longer command would not fit between two nodes.
const MAX_COMMAND_CHARS: usize = 7;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Chip {
    /// The signs before the words.
    pub signs: Vec<Sign>,
    pub words: String,
    pub style: MessageStyle,
    pub hue: Option<Hue>,
    /// Whether the message is a dot unless it is narrated.
    pub is_routine: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    Held,
    Yes,
    No,
}

/// The parts of the run and of the view on which a chip depends.
pub(super) struct ChipWriter<'a> {
    pub locale: Locale,
    pub nodes: &'a [NodeView],
    pub palette: &'a Palette,
    pub probe: ProbeStrategy,
    pub shows_commands: bool,
}

impl ChipWriter<'_> {
    pub(super) fn chip(&self, message: &MessageView, state: MessageState) -> Chip {
        let (sign, words) = match state {
            MessageState::Lost(_) => {
                (Some(Sign::No), self.locale.get(keys::PICTURE_FLIGHT_LOST).into_owned())
            }
            _ => self.payload(message),
        };
        let held = (state == MessageState::Held).then_some(Sign::Held);
        let style = MessageStyle::of(message, state);
        let is_empty_append = message.kind == MessageType::MsgApp && message.entries.is_none();
        Chip {
            signs: held.into_iter().chain(sign).collect(),
            words,
            style,
            hue: style.hue(message, self.palette),
            is_routine: message.kind.is_heartbeat() || is_empty_append,
        }
    }

    fn payload(&self, message: &MessageView) -> (Option<Sign>, String) {
        use MessageType as T;
        let verdict = Some(if message.reject { Sign::No } else { Sign::Yes });
        let (sign, key) = match message.kind {
            T::MsgApp => return (None, self.entries(message)),
            T::MsgAppResp => return self.acknowledgement(message),
            T::MsgVote => (None, keys::CHIP_VOTE_REQUEST),
            T::MsgPreVote => (None, keys::CHIP_PRE_VOTE_REQUEST),
            T::MsgVoteResp if message.reject => (verdict, keys::PICTURE_FLIGHT_DENIED),
            T::MsgVoteResp => (verdict, keys::CHIP_VOTE),
            T::MsgPreVoteResp => (verdict, keys::CHIP_PRE_VOTE),
            T::MsgHeartbeat => (None, keys::CHIP_HEARTBEAT),
            T::MsgHeartbeatResp => (verdict, keys::CHIP_HEARTBEAT),
            T::MsgSnap => (None, keys::CHIP_SNAPSHOT),
            T::MsgProp => (None, keys::CHIP_PROPOSAL),
            T::MsgReadIndex => (None, keys::CHIP_READ),
            T::MsgReadIndexResp => (verdict, keys::CHIP_READ),
            T::MsgTransferLeader | T::MsgTimeoutNow => (None, keys::CHIP_TRANSFER),
            kind => return (None, labels::message_name(self.locale, Depth::Paper, kind)),
        };
        (sign, self.locale.get(key).into_owned())
    }

    fn entries(&self, message: &MessageView) -> String {
        let Some(indexes) = message.entries else {
            return self.locale.get(keys::CHIP_EMPTY).into_owned();
        };
        match only_value(self.locale, message) {
            Some(it) if self.shows_commands && it.chars().count() <= MAX_COMMAND_CHARS => it,
            _ => format!("#{}", range(indexes)),
        }
    }

    fn acknowledgement(&self, message: &MessageView) -> (Option<Sign>, String) {
        let fill = |key, args: &[(&str, String)]| self.locale.format(key, args);
        if only_carries_term(self.nodes, message) {
            (None, fill(keys::PICTURE_FLIGHT_TERM_ONLY, args![term = message.term]))
        } else if !message.reject {
            (Some(Sign::Yes), message.index.to_string())
        } else if self.probe == ProbeStrategy::Decrement {
            (Some(Sign::No), fill(keys::CHIP_NO, &[]))
        } else {
            (Some(Sign::No), fill(keys::CHIP_HINT, args![index = message.reject_hint]))
        }
    }
}
