//! Builds the input of the Backoff diagram.

use crate::i18n::{args, keys};
use crate::store::run::RunState;
use crate::store::screen::Screen;
use crate::store::screen::backoff::direct_repair_text;
use crate::view_model::Scene;
use diagram::request::backoff::{BackoffChoices, Follower, NoBackoff};
use raft_core::NodeId;

/// The letters of the nodes from n2 on, in Figure 7 of the paper.
const LETTERS: [char; 6] = ['a', 'b', 'c', 'd', 'e', 'f'];

pub(super) fn choices(scene: Scene, screen: Screen) -> BackoffChoices {
    let (run, shown) = (scene.run, screen.shown_backoff());
    let focused = run.followers_among(&screen.diagram().focus).first().copied();
    let nodes = Vec::from_iter(scene.lab().node_summaries().iter().map(|node| node.id));
    let mut followers = run.followers_among(&nodes);
    let chosen = shown.as_ref().map(|it| it.comparison.follower).or(focused);
    // A card or a slide only names the follower that its author has chosen.
    followers.retain(|node| scene.offers.actions.chooses_diagram || Some(*node) == chosen);
    let follower = |node| Follower { node, letter: letter(run, node) };
    BackoffChoices {
        shown: shown.ok_or_else(|| no_backoff(scene, screen, focused)),
        followers: followers.into_iter().map(follower).collect(),
        chosen,
    }
}

fn letter(run: &RunState, node: NodeId) -> Option<char> {
    let letters = run.origin.telling.letters_followers.then_some(LETTERS)?;
    letters.get((node as usize).checked_sub(2)?).copied()
}

fn no_backoff(scene: Scene, screen: Screen, focused: Option<NodeId>) -> NoBackoff {
    let is_hidden = screen.hides_open_backoffs();
    let reason = match focused {
        _ if is_hidden => scene.text(keys::PROBES_HELD_BACK),
        _ if let Some(repair) = scene.run.direct_repair(&screen.diagram().focus) => {
            direct_repair_text(scene.locale, repair)
        }
        Some(node) => scene.fill(keys::PROBES_NONE_OF, args![node]),
        None => scene.text(keys::PROBES_NONE),
    };
    NoBackoff { reason, offers_rejection: scene.offers.actions.can_cause_rejection && !is_hidden }
}
