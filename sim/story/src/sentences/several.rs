//! Other wordings for a report that stands for several requests or proposals.

use i18n::keys::*;

/// Each sentence with its text for several requests. Some sentences need no other text.
const WORDINGS: &[(Key, Key)] = &[
    (TOLD_TAKES, SEVERAL_TAKES),
    (TOLD_TAKES_ALONE, SEVERAL_TAKES_ALONE),
    (TOLD_TAKES_ALONE_WHY, TOLD_TAKES_ALONE_WHY),
    (TOLD_FORWARDS, SEVERAL_FORWARDS),
    (TOLD_FORWARDS_LOST, TOLD_FORWARDS_LOST),
    (TOLD_FORWARDS_DEPOSED, TOLD_FORWARDS_DEPOSED),
    (TOLD_REFUSED, SEVERAL_REFUSED),
    (TOLD_REFUSED_LEADERLESS, SEVERAL_REFUSED_LEADERLESS),
    (REPORT_REPLACE_LEADER, REPORT_REPLACE_LEADER),
    (TOLD_DONE, SEVERAL_DONE),
    (TOLD_DONE_WHY, SEVERAL_DONE_WHY),
    (REPORT_APPLIED_FOLLOWS, REPORT_APPLIED_FOLLOWS),
    (TOLD_RETRY, SEVERAL_RETRY),
    (TOLD_FAILED, SEVERAL_FAILED),
    (TOLD_GAVE_UP, SEVERAL_GAVE_UP),
    (TOLD_GAVE_UP_LATE, TOLD_GAVE_UP_LATE),
    (TOLD_GAVE_UP_UNKNOWN, SEVERAL_GAVE_UP_UNKNOWN),
    (TOLD_REQUEST_DOWN, TOLD_REQUEST_DOWN),
    (TOLD_REQUEST_PAUSED, TOLD_REQUEST_PAUSED),
];

/// Returns the key of the text for several requests, or `None` if the sentence has none.
pub(crate) fn plural_wording(sentence: Key) -> Option<Key> {
    WORDINGS.iter().find(|(key, _)| *key == sentence).map(|(_, wording)| *wording)
}
