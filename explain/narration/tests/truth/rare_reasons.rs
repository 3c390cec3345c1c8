//! Judges the reasons that few random runs need.

use crate::audit::Audit;
use i18n::keys::*;
use narration::format::Depth;

/// Each reason with a script that has it.
const SCRIPTS: &[(Key, &str)] = &[
    (TOLD_MEMBERS_IN_LOG, "cluster bootstrap=true\nrun 200ms\ncrash 2\nrestart 2"),
    (TOLD_WAL_WITHOUT_MEMBERS, "cluster nodes=1 bootstrap=true\ncrash 1\nrestart 1"),
    (TOLD_NO_MEMBERS, "cluster nodes=1 bootstrap=true\ncrash 1\nrestart 1\nrun 1s"),
    (
        TOLD_GAVE_UP_FORWARDING_LOST,
        "cluster\ncampaign 1\nrun until quiet\ncrash 1\nput 2 x=1\nrun 3s",
    ),
    (TOLD_RECONNECTED, "cluster nodes=2\nisolate 2\nlink 1->2 whole\nlink 2->1 whole"),
    (
        TOLD_SPLIT_VOTE_ABSENT,
        "cluster nodes=5 clock=off\nisolate 1\nisolate 2\ncampaign 3\ncampaign 4\nstabilize",
    ),
    (
        TOLD_SPLIT_VOTE_FOLLOWERS,
        "cluster nodes=5 clock=off\ncampaign 1\ncampaign 2\ncampaign 5\nstabilize 1 2 5
            deliver from=1 to=3\ndeliver from=2 to=4\nstabilize",
    ),
    (
        TOLD_APPLY_AWAITS_FSYNC,
        "cluster host=etcdserver\ncampaign 1\nrun until quiet\nset node=1 fsync=400ms
            put 1 x=1\nrun 600ms",
    ),
    (
        TOLD_COMMIT_AWAITS_FSYNC,
        "cluster host=etcdserver\ncampaign 1\nrun until quiet\nset node=1 fsync=400ms
            crash 3\nput 1 x=1\nrun 600ms",
    ),
    (
        TOLD_IMPLIED_COMMIT_WHY,
        "cluster clock=off simulator=5\ndisk 1 1+l4 1+l5\ndisk 2 1+l4 1+l5\ncampaign 1\nstabilize",
    ),
    (
        TOLD_IMPLIED_VOTERS,
        "cluster voters=(1,2,3) learners=(4,5)\ndisk 1 1+v4 1+v5\npartition (1,2) (3,4,5)
            campaign 1\nrun 500ms\nheal\nrun 4s",
    ),
    (
        TOLD_COMMIT_LIMITED_WHY,
        "cluster voters=(1,2,3) learners=(4,5) prevote=true\ndisk 1 1:x=1 1+v4 1:x=2 1+v5\ncampaign 1
            run 2s",
    ),
    (
        TOLD_COMMIT_LIMITED,
        "cluster voters=(1,2,3) learners=(4,5)\ndisk 1 1+v4 1+v5\ndisk 2 1+v4 1+v5
            disk 4 1+v4 1+v5 1:x=1\ncrash 3\ncrash 5\nrun 6s",
    ),
    (TOLD_READ_KEPT, "cluster host=etcdserver\nget 2 x\nrun 3s"),
    (TOLD_READ_NEW_LEADER, "cluster host=etcdserver client-retries=1\nget 2 x\nget 1 y\nrun 3s"),
    (TOLD_READ_TIMED_OUT, "cluster host=etcdserver client-timeout=20s\nisolate 2\nget 2 x\nrun 8s"),
    (
        TOLD_ONE_PER_MESSAGE,
        "cluster inflight=1 max-size-per-msg=10\ncampaign 1\nrun until quiet
            repeat 4 propose 1 x={n}\nrun 100ms",
    ),
];

#[test]
fn each_rare_reason_is_reached_and_true() {
    let mut audit = Audit::default();
    for (sentence, source) in SCRIPTS {
        audit.run_script(sentence.as_str(), source, Depth::Paper);
        audit.assert_reached(&[*sentence]);
    }
    audit.assert_clean();
}
