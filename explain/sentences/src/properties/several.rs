//! Other wordings for a report that stands for several requests or proposals.

use crate::fact::*;
use i18n::keys::*;

/// How a sentence is said of several requests.
pub struct Plural {
    sentence: Key,
    pub wording: Key,
    /// The facts that must be the same for all of the requests.
    pub common: &'static [Fact],
}

const fn plural(sentence: Key, wording: Key, common: &'static [Fact]) -> Plural {
    Plural { sentence, wording, common }
}

const fn unchanged(sentence: Key, common: &'static [Fact]) -> Plural {
    plural(sentence, sentence, common)
}

const PLURALS: &[Plural] = &[
    plural(TOLD_TAKES, SEVERAL_TAKES, &[node.any()]),
    plural(TOLD_TAKES_WHY, SEVERAL_TAKES_WHY, &[]),
    plural(TOLD_TAKES_ALONE, SEVERAL_TAKES_ALONE, &[node.any()]),
    unchanged(TOLD_TAKES_ALONE_WHY, &[have.any(), all.any(), needed]),
    plural(
        TOLD_TAKES_STALLED,
        SEVERAL_TAKES_STALLED,
        &[nodes.any(), have.any(), all.any(), needed],
    ),
    unchanged(
        TOLD_JOINT_SHORT,
        &[short, have_new.any(), have_old.any(), new_half.any(), old_half.any()],
    ),
    unchanged(TOLD_RESPONSES_BLOCKED, &[leader.any()]),
    unchanged(TOLD_ALSO_ABSENT, &[absent.any(), absent_count.any()]),
    unchanged(TOLD_PAUSED_PROBING, &[probed.any()]),
    unchanged(TOLD_PAUSED_FULL, &[full.any()]),
    unchanged(TOLD_PAUSED_SNAPSHOT, &[restoring.any()]),
    plural(TOLD_FORWARDS, SEVERAL_FORWARDS, &[node.any(), leader.any()]),
    unchanged(TOLD_FORWARDS_WHY, &[]),
    unchanged(TOLD_FORWARDS_LOST, &[node.any(), leader.any()]),
    unchanged(TOLD_FORWARDS_DEPOSED, &[node.any(), leader.any()]),
    plural(TOLD_REFUSED, SEVERAL_REFUSED, &[node.any()]),
    plural(TOLD_REFUSED_LEADERLESS, SEVERAL_REFUSED_LEADERLESS, &[node.any()]),
    plural(TOLD_BLOCKED, SEVERAL_BLOCKED, &[node.any()]),
    unchanged(TOLD_BLOCKED_LEADERLESS, &[node.any()]),
    unchanged(TOLD_BLOCKED_REMOVED, &[node.any()]),
    unchanged(TOLD_BLOCKED_BEHIND, &[]),
    plural(TOLD_UNBLOCKED, SEVERAL_UNBLOCKED, &[node.any()]),
    plural(TOLD_CANCELLED, SEVERAL_CANCELLED, &[node.any()]),
    unchanged(TOLD_CANCELLED_WHY, &[]),
    plural(TOLD_STILL_BLOCKED, SEVERAL_STILL_BLOCKED, &[waiting.any()]),
    unchanged(TOLD_REFUSED_TOLD, &[]),
    plural(TOLD_REFUSED_UNTOLD, SEVERAL_REFUSED_UNTOLD, &[]),
    unchanged(TOLD_REPLACE_LEADER, &[node.any()]),
    plural(TOLD_SURVIVED, SEVERAL_SURVIVED, &[leader.any(), last.any()]),
    plural(TOLD_SURVIVED_WHY, SEVERAL_SURVIVED_WHY, &[leader.any(), last.any(), term.any()]),
    plural(TOLD_DONE, SEVERAL_DONE, &[node.any()]),
    plural(TOLD_DONE_WHY, SEVERAL_DONE_WHY, &[node.any()]),
    plural(TOLD_DONE_IN_SNAPSHOT, SEVERAL_DONE_IN_SNAPSHOT, &[node.any()]),
    unchanged(TOLD_COMMIT_SURVIVES, &[]),
    unchanged(TOLD_APPLIED_FOLLOWS, &[marker.any(), report]),
    plural(TOLD_RETRY, SEVERAL_RETRY, &[node.any()]),
    plural(TOLD_RETRY_REFUSED, SEVERAL_RETRY_REFUSED, &[]),
    plural(TOLD_RETRY_LATE, SEVERAL_RETRY_LATE, &[]),
    plural(TOLD_RETRY_CRASHED, SEVERAL_RETRY_CRASHED, &[]),
    plural(TOLD_FAILED, SEVERAL_FAILED, &[node.any()]),
    plural(TOLD_FAILED_WHY, SEVERAL_FAILED_WHY, &[]),
    plural(TOLD_GAVE_UP, SEVERAL_GAVE_UP, &[node.any()]),
    unchanged(TOLD_GAVE_UP_LATE, &[]),
    plural(TOLD_GAVE_UP_FORWARDING_LOST, SEVERAL_GAVE_UP_FORWARDING_LOST, &[from.any(), to.any()]),
    plural(TOLD_GAVE_UP_ABSENT, SEVERAL_GAVE_UP_ABSENT, &[]),
    plural(TOLD_GAVE_UP_UNKNOWN, SEVERAL_GAVE_UP_UNKNOWN, &[]),
    unchanged(TOLD_REQUEST_DOWN, &[node.any()]),
    unchanged(TOLD_REQUEST_PAUSED, &[node.any()]),
    unchanged(TOLD_WAITS_DISK, &[node.any()]),
];

impl Plural {
    /// Returns `None` if the sentence can only be said of one request.
    pub fn of(sentence: Key) -> Option<&'static Plural> {
        PLURALS.iter().find(|it| it.sentence == sentence)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use i18n::Locale;

    #[test]
    fn a_plural_shows_only_the_set_and_the_facts_that_its_members_have_in_common() {
        for Plural { wording, common, .. } in PLURALS {
            let mut allowed = [&[several, values], *common].concat();
            // This text says that the index is that of the last request.
            allowed.extend((*wording == SEVERAL_DONE_WHY).then_some(index.any()));
            for rest in Locale::EN.get(*wording).split("%{").skip(1) {
                let shown = rest.split(['|', '}']).next();
                assert!(
                    allowed.iter().any(|it| Some(it.placeholder) == shown),
                    "{wording:?}: {rest}"
                );
            }
        }
    }
}
