//! Other wordings with a fact that takes a replay to find, so that only a shown report has it.

use crate::fact::{self, Args, Fact};
use i18n::keys::{self, Key};

/// Each sentence with a fact, and the text that also shows that fact.
const WORDINGS: &[(Key, Fact, Key)] =
    &[(keys::TOLD_RETRY_CRASHED, fact::crashed.any(), keys::DETAILED_RETRY_CRASHED)];

/// Returns the key of the text for a sentence with these facts.
pub(crate) fn wording_with_details(sentence: Key, args: &Args) -> Key {
    let found = WORDINGS.iter().find(|(key, fact, _)| *key == sentence && fact.get(args).is_some());
    found.map_or(sentence, |(_, _, wording)| *wording)
}
