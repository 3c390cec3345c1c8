//! Other wordings for sentences with a value of 0. A log starts at index 1, so index 0 is not an
//! entry, and "only 0 of 3" is not English.

use crate::arg::Arg;
use crate::fact::{self, Args, Fact};
use i18n::keys::*;

/// Each sentence with a fact, and the text that says the same if its value is 0.
const WORDINGS: &[(Key, Fact, Key)] = &[
    (TOLD_VOTES_WHY, fact::own_index.any(), ZERO_VOTES_WHY_OWN_INDEX),
    (TOLD_TOO_SHORT, fact::last.any(), ZERO_TOO_SHORT),
    (TOLD_APPLIED_AHEAD_WHY, fact::machine.any(), ZERO_APPLIED_AHEAD_WHY),
    (TOLD_RESTARTED, fact::last.any(), ZERO_RESTARTED),
    (TOLD_BACK_STALE_WHY, fact::matched.any(), ZERO_BACK_STALE_WHY),
    (TOLD_BACK_SURE_WHY, fact::matched.any(), ZERO_BACK_SURE_WHY),
    (TOLD_STUCK, fact::other_count.any(), ZERO_STUCK),
    (TOLD_TOO_FEW, fact::have.any(), ZERO_TOO_FEW),
    (TOLD_PENDING_APPLY, fact::applied.any(), ZERO_PENDING_APPLY),
    (TOLD_READ_WHY, fact::index.any(), ZERO_READ_WHY),
    (TOLD_STALE_WHY, fact::index.any(), ZERO_STALE_WHY),
    (TOLD_REPLICATES_WHY, fact::matched.any(), ZERO_REPLICATES_WHY),
    (TOLD_ACKNOWLEDGED_ONLY, fact::matched.any(), ZERO_ACKNOWLEDGED_ONLY),
    (TOLD_NOTHING_TO_SEND, fact::matched.any(), ZERO_NOTHING_TO_SEND),
    (TOLD_NOT_COUNTED_AGAIN, fact::index.any(), ZERO_NOT_COUNTED_AGAIN),
    (TOLD_APPEND_EMPTY, fact::index.any(), ZERO_APPEND_EMPTY),
    (TOLD_PROBE_CONFIRMED, fact::index.any(), ZERO_PROBE_CONFIRMED),
    (TOLD_SENDS_EMPTY, fact::index.any(), ZERO_SENDS_EMPTY),
    (TOLD_APPLY_DUE, fact::old_index.any(), ZERO_APPLY_DUE),
    (TOLD_SNAPSHOT_APPLIES, fact::old_index.any(), ZERO_SNAPSHOT_APPLIES),
    (TOLD_HEARTBEAT_CAP, fact::commit.any(), ZERO_HEARTBEAT_CAP),
    (TOLD_HEARTBEAT_CANNOT_TELL, fact::matched.any(), ZERO_HEARTBEAT_CANNOT_TELL),
    (TOLD_HOLDS_BACK, fact::taken.any(), ZERO_HOLDS_BACK),
    (TOLD_APPLIES_FIRST_WHY, fact::behind.any(), ZERO_APPLIES_FIRST_WHY),
    (TOLD_FOLLOW_COUNTS, fact::index.any(), ZERO_FOLLOW_COUNTS),
    (TOLD_FOLLOW_MATCHES, fact::index.any(), ZERO_FOLLOW_MATCHES),
];

/// Returns the key of the text for a sentence with these values.
pub fn wording(sentence: Key, args: &Args) -> Key {
    let is_zero = |fact: &Fact| fact.get(args).and_then(Arg::number) == Some(0);
    let found = WORDINGS.iter().find(|(key, fact, _)| *key == sentence && is_zero(fact));
    found.map_or(sentence, |(_, _, wording)| *wording)
}
