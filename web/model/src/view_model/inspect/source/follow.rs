//! The Follow buttons, and the sentence that explains the call at which Follow has stopped.

use super::sentence::SentenceVm;
use crate::i18n::{args, keys};
use crate::store::inspector::follow::{follow_target, followed_stop};
use crate::store::run::selection::calls::Following;
use crate::store::screen::Screen;
use crate::typed::shorten;
use crate::view_model::Scene;
use causes::follow::{Election, Ending, Target};
use narration::format::Depth;
use narration::rich_text::plain;
use narration::why::Step;

/// The number of characters of a command that fit on the button.
const LABEL_CHARS: usize = 12;

/// The two buttons of Follow.
#[derive(Clone, Debug, PartialEq)]
pub struct FollowVm {
    pub label: String,
    pub is_at_first: bool,
    pub is_at_last: bool,
}

/// Builds the buttons. Returns `None` if there is nothing to follow.
pub fn buttons(scene: Scene, screen: Screen) -> Option<FollowVm> {
    let (target, stop) = (follow_target(scene.run, screen.horizon())?, followed_stop(scene.run));
    Some(FollowVm {
        label: if target.is_elsewhere {
            distant_label(scene, &target)
        } else {
            label(scene, &target)
        },
        is_at_first: stop.is_some_and(|it| it.at == 0),
        is_at_last: stop.is_some_and(|it| it.at + 1 == it.journey.stops.len()),
    })
}

/// Describes the stop of Follow that the source pane shows. Returns `None` if it shows none.
pub(super) fn stop(scene: Scene) -> Option<SentenceVm> {
    let Following { journey, at, .. } = followed_stop(scene.run)?;
    let (number, count, calls) = (at + 1, journey.stops.len(), scene.run.step_calls());
    let (after, events) = (scene.lab(), scene.run.timeline.events());
    // The sentences are shown beside etcd's code, so they use etcd's names even in the Paper view.
    let step = Step { before: calls.before.as_ref()?, after, events, depth: Depth::Etcd };
    let report = journey.explain(&journey.stops[*at], step);
    let mut reason = report.map_or(String::new(), |it| plain(&it.render_report(scene.locale)));
    let last_word = match journey.ending {
        Ending::Open => Some(keys::FOLLOW_END_OPEN),
        Ending::NotElected => Some(keys::FOLLOW_END_NOT_ELECTED),
        Ending::Applied | Ending::Lost | Ending::Elected => None,
    };
    if number == count
        && let Some(key) = last_word
    {
        reason = super::sentence::join(scene, &reason, &scene.text(key));
    }
    Some(SentenceVm { subject: scene.fill(keys::FOLLOW_COUNT, args![number, count]), text: reason })
}

/// Says where Follow goes if the current step has nothing to do with its target.
fn distant_label(scene: Scene, target: &Target) -> String {
    match target.election {
        Some(Election::Of(_)) => scene.text(keys::FOLLOW_LAST_ELECTION),
        Some(Election::Next) => scene.text(keys::FOLLOW_NEXT_ELECTION),
        None if target.command.is_empty() => label(scene, target),
        None => scene
            .fill(keys::FOLLOW_LAST_WRITE, args![entry = shorten(&target.command, LABEL_CHARS)]),
    }
}

/// Returns the label of a button that follows `target`.
pub(crate) fn label(scene: Scene, target: &Target) -> String {
    if target.election.is_some() {
        return scene.text(keys::FOLLOW_ELECTION);
    }
    let entry = match target.entry.filter(|_| target.command.is_empty()) {
        Some(entry) => scene.fill(keys::FOLLOW_ENTRY, args![index = entry.index]),
        None => shorten(&target.command, LABEL_CHARS),
    };
    scene.fill(keys::FOLLOW_LABEL, args![entry])
}
