//! Scripts in which the narration merges or leaves out sentences.

/// Each script with its name.
pub const SCRIPTS: [(&str, &str); 12] = [
    ("burst-with-stalled-disks", include_str!("merged/burst-with-stalled-disks.raft")),
    ("figure-8-without-a-leader", include_str!("merged/figure-8-without-a-leader.raft")),
    ("losses-are-merged", include_str!("merged/losses-are-merged.raft")),
    ("lost-entry-is-not-named", include_str!("merged/lost-entry-is-not-named.raft")),
    ("lower-commit-is-not-shown", include_str!("merged/lower-commit-is-not-shown.raft")),
    ("only-the-last-survivor", include_str!("merged/only-the-last-survivor.raft")),
    ("probe-to-replicate-is-hidden", include_str!("merged/probe-to-replicate-is-hidden.raft")),
    ("quorum-without-a-leader", include_str!("merged/quorum-without-a-leader.raft")),
    ("range-includes-a-lost-write", include_str!("merged/range-includes-a-lost-write.raft")),
    ("resumes-and-pauses", include_str!("merged/resumes-and-pauses.raft")),
    ("retries", include_str!("merged/retries.raft")),
    ("summary-hides-the-pause", include_str!("merged/summary-hides-the-pause.raft")),
];
