//! Other wordings for sentences with a value of 0. A log starts at index 1, so index 0 is not an
//! entry, and "only 0 of 3" is not English.

use i18n::keys::*;

/// Each sentence with a placeholder, and the text that says the same if its value is 0.
const WORDINGS: &[(Key, &str, Key)] = &[
    (TOLD_VOTES_WHY, "their_index", ZERO_VOTES_WHY_THEIR_INDEX),
    (TOLD_VOTES_WHY, "own_index", ZERO_VOTES_WHY_OWN_INDEX),
    (TOLD_TOO_SHORT, "last", ZERO_TOO_SHORT),
    (TOLD_RESTARTED, "last", ZERO_RESTARTED),
    (TOLD_BACK_STALE_WHY, "matched", ZERO_BACK_STALE_WHY),
    (TOLD_BACK_SURE_WHY, "matched", ZERO_BACK_SURE_WHY),
    (TOLD_TOO_FEW, "have", ZERO_TOO_FEW),
    (TOLD_PENDING_APPLY, "applied", ZERO_PENDING_APPLY),
    (TOLD_READ_WHY, "index", ZERO_READ_WHY),
    (TOLD_STALE_WHY, "index", ZERO_STALE_WHY),
    (TOLD_REPLICATES_WHY, "matched", ZERO_REPLICATES_WHY),
    (REPORT_ACKNOWLEDGED_ONLY, "matched", ZERO_ACKNOWLEDGED_ONLY),
    (REPORT_NOTHING_TO_SEND, "matched", ZERO_NOTHING_TO_SEND),
    (REPORT_NOT_COUNTED_AGAIN, "index", ZERO_NOT_COUNTED_AGAIN),
    (REPORT_APPEND_EMPTY, "index", ZERO_APPEND_EMPTY),
    (REPORT_PROBE_CONFIRMED, "index", ZERO_PROBE_CONFIRMED),
    (REPORT_SENDS_EMPTY, "index", ZERO_SENDS_EMPTY),
    (REPORT_APPLY_DUE, "old", ZERO_APPLY_DUE),
    (REPORT_SNAPSHOT_APPLIES, "old", ZERO_SNAPSHOT_APPLIES),
    (REPORT_HEARTBEAT_CAP, "commit", ZERO_HEARTBEAT_CAP),
    (REPORT_HEARTBEAT_CANNOT_TELL, "matched", ZERO_HEARTBEAT_CANNOT_TELL),
    (REPORT_HOLDS_BACK, "taken", ZERO_HOLDS_BACK),
    (REPORT_APPLIES_FIRST_WHY, "behind", ZERO_APPLIES_FIRST_WHY),
    (REPORT_FOLLOW_COUNTS, "index", ZERO_FOLLOW_COUNTS),
    (REPORT_FOLLOW_MATCHES, "index", ZERO_FOLLOW_MATCHES),
];

/// Returns the key of the text for a sentence. `is_zero` tests the value of a placeholder.
pub(crate) fn wording(sentence: Key, is_zero: impl Fn(&str) -> bool) -> Key {
    let found = WORDINGS.iter().find(|(key, name, _)| *key == sentence && is_zero(name));
    found.map_or(sentence, |(_, _, wording)| *wording)
}
