//! Maps the former names of lessons and cards to their current names. URLs, embeds and stored
//! progress can contain the former names forever.

/// The former name of each renumbered lesson, with the current lessons that contain its cards. The
/// cards are listed by their former names, in their former order.
const RENUMBERED_LESSONS: [(&str, &[(&str, &str)]); 8] = [
    (
        "09-snapshots-and-compaction",
        &[(
            "11-snapshots-and-compaction",
            "start almost first-kept compacted snapshot-needed from-the-tail behind state snapshot-sent installed again goal \
             leaves-out",
        )],
    ),
    (
        "10-restart-from-the-wal",
        &[(
            "12-restart-from-the-wal",
            "start vote down applied back replayed from-snapshot unsynced torn sure cut healed lost goal leaves-out",
        )],
    ),
    (
        "11-partitions-prevote-checkquorum",
        &[
            ("14-a-leader-that-is-cut-off", "start who-commits one-commits stays stepped-down"),
            (
                "15-a-node-that-comes-back",
                "survives deposed ignored bare-answer which-term asks-first undisturbed",
            ),
            ("14-a-leader-that-is-cut-off", "goal"),
            ("15-a-node-that-comes-back", "leaves-out"),
        ],
    ),
    (
        "12-reading-without-lying",
        &[
            (
                "19-reading-the-newest-value",
                "start local stale through-log read-index round own-term",
            ),
            (
                "20-followers-and-leases",
                "wait-until follower lease lease-end stale-lease goal leaves-out",
            ),
        ],
    ),
    (
        "13-changing-the-members",
        &[(
            "22-changing-the-members",
            "start proposed learners-count not-counted how-many one-at-a-time joint both half left auto leader-out goal leaves-out",
        )],
    ),
    (
        "14-handing-over",
        &[(
            "23-handing-over",
            "start lagging next asked taken refused timeout-now asks-first campaigns handed-over given-up in-lease forgotten goal \
             leaves-out",
        )],
    ),
    (
        "15-a-key-value-store",
        &[(
            "17-a-key-value-store",
            "start asked answered-yet committed answered swapped second not-swapped cut-off unknown done-later done asks-again \
             found-it once goal leaves-out",
        )],
    ),
    (
        "16-async-storage-writes",
        &[(
            "24-async-storage-writes",
            "start order sent-first written own-match committed survives lost-here healed applying applied pipeline goal leaves-out",
        )],
    ),
];

/// Each renamed card as (current lesson, former card name, current card name).
const RENAMED_CARDS: [(&str, &str, &str); 15] = [
    ("04-the-life-of-an-entry", "unstable", "in-memory"),
    ("04-the-life-of-an-entry", "stored", "on-disk"),
    ("04-the-life-of-an-entry", "acknowledged", "confirmed"),
    ("05-the-ready-loop", "synced", "fsynced"),
    ("06-probe-replicate-inflights", "state", "probe"),
    ("06-probe-replicate-inflights", "optimistic", "ahead"),
    ("08-only-the-own-term", "answers", "d"),
    ("08-only-the-own-term", "elected", "d"),
    ("08-only-the-own-term", "e", "saved"),
    ("17-a-key-value-store", "asked", "answered-yet"),
    ("19-reading-the-newest-value", "stale", "old-value"),
    ("20-followers-and-leases", "stale-lease", "old-lease"),
    ("23-handing-over", "lagging", "next"),
    ("23-handing-over", "asked", "remembers"),
    ("23-handing-over", "campaigns", "stands"),
];

/// Each replaced exam question as (exam, former name, name of the question in its place). Stored
/// answers keep the former name, so they do not count for the new question.
const REPLACED_QUESTIONS: [(&str, &str, &str); 35] = [
    ("exam-heart", "disk", "free-votes"),
    ("exam-heart", "follower", "unannounced"),
    ("exam-heart", "down", "last-commit"),
    ("exam-heart", "win", "winners"),
    ("exam-heart", "longer", "can-arise"),
    ("exam-heart", "takes", "accepted-prev"),
    ("exam-heart", "own", "last-winners"),
    ("exam-heart", "needs", "votes-of-eight"),
    ("exam-heart", "commit", "uneven-commit"),
    ("exam-heart", "term", "inherited-term"),
    ("exam-heart", "stays", "repaired-term"),
    ("exam-heart", "old", "copies-needed"),
    ("exam-wrong", "quorum", "one-way-quorum"),
    ("exam-wrong", "deposed", "rejoin-term"),
    ("exam-wrong", "state", "catch-up"),
    ("exam-wrong", "split", "late-votes"),
    ("exam-wrong", "leaders", "stale-leaders"),
    ("exam-wrong", "local", "stale-nodes"),
    ("exam-wrong", "confirmed", "read-servers"),
    ("exam-wrong", "prevote", "prevote-won"),
    ("exam-wrong", "late", "reordered"),
    ("exam-wrong", "replay", "reapplied"),
    ("exam-wrong", "backwards", "matching-snapshot"),
    ("exam-wrong", "later", "write-losers"),
    ("exam-etcd", "both", "joint-ack"),
    ("exam-etcd", "outbox", "ready-messages"),
    ("exam-etcd", "unstable", "still-unstable"),
    ("exam-etcd", "full", "window-slides"),
    ("exam-etcd", "probe", "after-probe"),
    ("exam-etcd", "heartbeat", "heartbeat-limit"),
    ("exam-etcd", "hint", "hinted-next"),
    ("exam-etcd", "limit", "resent-commit"),
    ("exam-etcd", "voters", "final-voters"),
    ("exam-etcd", "read-at", "new-leader-read"),
    ("exam-etcd", "put", "own-write"),
];

/// A lesson as it was published before the lessons were renumbered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LegacyLesson {
    /// The former name, including the number.
    pub name: &'static str,
    /// Each current lesson with the former names of the cards that moved to it.
    parts: &'static [(&'static str, &'static str)],
}

/// Returns all renumbered lessons.
pub fn all() -> impl Iterator<Item = LegacyLesson> {
    RENUMBERED_LESSONS.iter().map(|(name, parts)| LegacyLesson { name, parts })
}

/// Returns the renumbered lesson with this former name or former number, such as `11`.
pub fn lesson(id: &str) -> Option<LegacyLesson> {
    all().find(|lesson| lesson.name == id || lesson.name[..2] == *id)
}

/// Returns the current name of the card that was called `name` and is now in `lesson`, or `None` if
/// the card was neither renamed nor replaced.
pub fn card(lesson: &str, name: &str) -> Option<&'static str> {
    let mut all = RENAMED_CARDS.iter().chain(&REPLACED_QUESTIONS);
    all.find(|(current_lesson, former, _)| *current_lesson == lesson && *former == name)
        .map(|(.., current)| *current)
}

impl LegacyLesson {
    /// Returns the current lessons that contain this lesson's cards, in card order. A lesson can
    /// occur more than once.
    pub fn lessons(self) -> impl Iterator<Item = &'static str> {
        self.parts.iter().map(|(lesson, _)| *lesson)
    }

    /// Returns each card in its former order, as (current lesson, former card name).
    pub fn cards(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let parts = self.parts.iter();
        parts.flat_map(|(lesson, cards)| cards.split_whitespace().map(|card| (*lesson, card)))
    }
}
