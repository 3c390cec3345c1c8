//! The sentences that a shortened narration leaves out last.

use i18n::keys::*;

#[rustfmt::skip]
const ESSENTIAL: &[Key] = &[
    // A node changes its role.
    TOLD_STANDS, TOLD_STANDS_HANDED, TOLD_AGAIN, TOLD_PRE_STANDS, TOLD_ELECTED,
    TOLD_ELECTED_UNCOUNTED, TOLD_LOSES_ELECTION, TOLD_FOLLOWS_WHY, TOLD_STOPS_LEADING, TOLD_DEPOSED,
    TOLD_DEPOSED_VOTE, TOLD_DEPOSED_ANSWER, TOLD_NO_QUORUM,
    // A `Progress` changes its state.
    TOLD_REPLICATES, TOLD_ENTERS_PROBE, TOLD_FIRST_ENTERS_PROBE, TOLD_ENTERS_SNAPSHOT,
    TOLD_SNAPSHOT_ACKNOWLEDGED, TOLD_SNAPSHOT_ARRIVED_WHY, TOLD_SNAPSHOT_LOST_WHY,
    TOLD_UNREACHABLE_WHY,
    // A window is full.
    TOLD_WINDOW, TOLD_WINDOW_BYTES, TOLD_WINDOW_HOLDS_BACK, TOLD_PAUSED_FULL,
    TOLD_STILL_FULL, TOLD_REFILLS,
    // A write is discarded.
    TOLD_DROPS, TOLD_DROPS_UNCHECKED, TOLD_SNAPSHOT_DISCARDS, TOLD_CRASH_LOSES, TOLD_CRASH_COPY,
    // The quorum is lost.
    TOLD_CRASH_BLOCKS_ELECTION,
];

/// Returns whether a sentence tells a change of role or of a `Progress` state, a full window, a
/// discarded write or a lost quorum. Such a sentence stays visible before any other reason does.
pub fn is_essential(sentence: Key) -> bool {
    ESSENTIAL.contains(&sentence)
}
