//! Judges the reasons that few random runs need.

use crate::audit::Audit;
use i18n::keys::*;
use narration::format::Depth;

/// Each reason with a script that has it.
const SCRIPTS: &[(Key, &str)] =
    &[(TOLD_MEMBERS_IN_LOG, "cluster bootstrap=true\nrun 200ms\ncrash 2\nrestart 2")];

#[test]
fn each_rare_reason_is_reached_and_true() {
    let mut audit = Audit::default();
    for (sentence, source) in SCRIPTS {
        audit.run_script(sentence.as_str(), source, Depth::Paper);
        audit.assert_reached(&[*sentence]);
    }
    audit.assert_clean();
}
