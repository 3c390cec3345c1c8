//! Other wordings for the etcd view, which uses etcd's names. *Committed* is the name of a marker
//! there, so a headline uses the word only when that marker moves.

use crate::format::Depth;
use i18n::keys::{self, Key};

/// Each sentence with its text in the etcd view.
const WORDINGS: &[(Key, Key)] = &[
    (keys::TOLD_COMMITTED, keys::ETCD_VIEW_ON_QUORUM),
    (keys::TOLD_COMMITTED_JOINT, keys::ETCD_VIEW_ON_QUORUM),
    (keys::TOLD_WAITS_COMMIT, keys::ETCD_VIEW_WAITS_COMMIT),
    (keys::TOLD_WINDOW_HOLDS_BACK, keys::ETCD_VIEW_WINDOW_HOLDS_BACK),
];

/// Returns the key of the text for a sentence in a view.
pub(crate) fn wording_in_view(sentence: Key, depth: Depth) -> Key {
    match WORDINGS.iter().find(|(key, _)| *key == sentence) {
        Some((_, wording)) if depth == Depth::Etcd => *wording,
        _ => sentence,
    }
}
