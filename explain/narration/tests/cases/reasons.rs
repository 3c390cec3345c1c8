//! Tests that a report gives the reason that a reader would otherwise have to guess.

use crate::requests::{assert_narrates, transcript};
use narration::format::Depth;
use narration::i18n::Locale;

#[test]
fn a_bootstrapped_node_restarts_with_its_members_in_the_log() {
    assert_narrates(
        "cluster bootstrap=true\nrun 200ms\ncrash 2\nrestart 2",
        &["now has no members.", "The members are in its log, as membership changes that it has"],
        &["the initial one"],
    );
}
