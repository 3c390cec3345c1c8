//! The label of the Follow button, and the sentence that says why a stop is next.

use crate::i18n::{Key, args, keys};
use crate::store::follow::Following;
use crate::typed::shorten;
use crate::view_model::{Scene, labels};
use analysis::follow::{Ending, Happening, Stop, Target};
use cluster::event::{Event, LogEvent};
use raft_core::{EntryId, NONE, NodeId};

/// The number of characters of a command that fit on the button.
const LABEL_CHARS: usize = 12;
/// The same for a command, a key or a value in a sentence.
const SENTENCE_CHARS: usize = 24;

/// The two buttons of Follow.
#[derive(Clone, Debug, PartialEq)]
pub struct FollowVm {
    pub label: String,
    pub is_at_first: bool,
    pub is_at_last: bool,
}

/// What the source pane says at a stop.
#[derive(Clone, Debug, PartialEq)]
pub struct StopVm {
    /// The number of the stop, such as `7 of 18`.
    pub count: String,
    pub reason: String,
}

/// Builds the buttons. Returns `None` if there is no entry to follow.
pub fn buttons(scene: Scene) -> Option<FollowVm> {
    let (target, stop) = (scene.run.follow_target()?, scene.run.followed_stop());
    Some(FollowVm {
        label: scene.fill(keys::FOLLOW_LABEL, args![entry = name(scene, &target, LABEL_CHARS)]),
        is_at_first: stop.is_some_and(|it| it.at == 0),
        is_at_last: stop.is_some_and(|it| it.at + 1 == it.journey.stops.len()),
    })
}

/// Describes the stop that the source shows, if it shows one.
pub(super) fn stop(scene: Scene) -> Option<StopVm> {
    let Following { target, journey, at, .. } = scene.run.followed_stop()?;
    let (stop, number, count) = (&journey.stops[*at], at + 1, journey.stops.len());
    let (entry, node) = (name(scene, target, SENTENCE_CHARS), labels::node(stop.node));
    let mut reason = match journey.entry.and_then(|entry| store_change(scene, stop, entry)) {
        Some([key, old, new]) => {
            let text = if old == new { keys::FOLLOW_STORED_SAME } else { keys::FOLLOW_STORED };
            scene.fill(text, args![entry, node, key, old, new])
        }
        None => {
            let (text, peer) = sentence(stop.happening);
            scene.fill(text, args![entry, node, peer = labels::node(peer)])
        }
    };
    let ending = match journey.ending {
        Ending::Lost if journey.entry.is_some() => Some(keys::FOLLOW_END_LOST),
        Ending::Open => Some(keys::FOLLOW_END_OPEN),
        Ending::Lost | Ending::Applied => None,
    };
    if let Some(ending) = ending.filter(|_| number == count) {
        reason = super::join(scene, &reason, &scene.text(ending));
    }
    Some(StopVm { count: scene.fill(keys::FOLLOW_COUNT, args![number, count]), reason })
}

fn name(scene: Scene, target: &Target, max_chars: usize) -> String {
    match target.entry.filter(|_| target.command.is_empty()) {
        Some(entry) => scene.fill(keys::FOLLOW_ENTRY, args![index = entry.index]),
        None => shorten(&target.command, max_chars),
    }
}

/// Returns the key of a command that is applied at a stop, and its values before and after the
/// step.
fn store_change(scene: Scene, stop: &Stop, entry: EntryId) -> Option<[String; 3]> {
    let key = scene.run.timeline.events().iter().find_map(|event| match event {
        Event::Log(LogEvent::Applied { index, text, .. }) if *index == entry.index => {
            (stop.happening == Happening::Applied && !text.is_empty()).then(|| text.key())
        }
        _ => None,
    })?;
    let step = scene.run.step_calls();
    let [old, new] = [step.before.as_ref()?, scene.lab()].map(|lab| {
        match lab.cluster().and_then(|cluster| cluster.value(stop.node, &key)) {
            Some(value) => format!("\"{}\"", shorten(&value, SENTENCE_CHARS)),
            None => scene.text(keys::FOLLOW_UNSET),
        }
    });
    Some([shorten(&key, SENTENCE_CHARS), old, new])
}

/// Returns the sentence for a stop, and the other node that it names.
fn sentence(happening: Happening) -> (Key, NodeId) {
    match happening {
        Happening::Served => (keys::FOLLOW_SERVED, NONE),
        Happening::Proposed => (keys::FOLLOW_PROPOSED, NONE),
        Happening::TakenFromPropc => (keys::FOLLOW_TAKEN, NONE),
        Happening::Forwarded(peer) => (keys::FOLLOW_FORWARDED, peer),
        Happening::ProposalDropped => (keys::FOLLOW_DROPPED, NONE),
        Happening::Appended => (keys::FOLLOW_APPENDED, NONE),
        Happening::Queued(peer) => (keys::FOLLOW_QUEUED, peer),
        Happening::InReady => (keys::FOLLOW_IN_READY, NONE),
        Happening::Saved => (keys::FOLLOW_SAVED, NONE),
        Happening::Sent(peer) => (keys::FOLLOW_SENT, peer),
        Happening::MessageLost(peer) => (keys::FOLLOW_MESSAGE_LOST, peer),
        Happening::Received(peer) => (keys::FOLLOW_RECEIVED, peer),
        Happening::Accepted => (keys::FOLLOW_ACCEPTED, NONE),
        Happening::Rejected => (keys::FOLLOW_REJECTED, NONE),
        Happening::Acknowledged(peer) => (keys::FOLLOW_ACKNOWLEDGED, peer),
        Happening::Matched(peer) => (keys::FOLLOW_MATCHED, peer),
        Happening::Committed => (keys::FOLLOW_COMMITTED, NONE),
        Happening::LearnedOfCommit => (keys::FOLLOW_LEARNED, NONE),
        Happening::Published => (keys::FOLLOW_PUBLISHED, NONE),
        Happening::Applied => (keys::FOLLOW_APPLIED, NONE),
        Happening::Overwritten => (keys::FOLLOW_OVERWRITTEN, NONE),
        Happening::LostInCrash => (keys::FOLLOW_LOST_IN_CRASH, NONE),
        Happening::ReplacedBySnapshot => (keys::FOLLOW_REPLACED, NONE),
    }
}
