//! Declares every fact with its kind.
//!
//! A fact fills the placeholder of the same name, or the one after `=`. Only rendering depends on
//! that name.
#![allow(non_upper_case_globals, reason = "`typed_args!` names a fact like its variable")]

use super::{Fact, kind};

macro_rules! facts {
    (@placeholder $name:ident) => { stringify!($name) };
    (@placeholder $name:ident $placeholder:literal) => { $placeholder };
    ($kind:ident: $($name:ident $(= $placeholder:literal)?,)*) => {
        $(pub const $name: Fact<kind::$kind> =
            Fact::new(facts!(@placeholder $name $($placeholder)?));)*
    };
}

facts! { Nodes:
    a, absent, b, blocked, candidate, deniers, from, full, holders, implied, leader, learners,
    missing, new_half, new_leader = "new", node, nodes, old_half, old_leader = "old", old_voters,
    others, peer, probed, queued, restoring, sender, side, to, unsynced, voted_for = "other",
    voters, waiting, without_disk = "cause",
}

// The nodes that an answer to "why not yet?" groups by their obstacle.
facts! { Nodes:
    addressed, arrived, crashed, denying, down, held, lagging = "behind", limited, paused,
    receiving, rejecting, responding, sending, silent, stalled, syncing, unasked, unread,
    with_gap = "skipped", withheld, writing,
}

facts! { Index:
    after, applied, before, behind, change, commit, committed, done, earlier, end, entry, first,
    hint, index, known, last, machine, marker, matched, new_index = "new", next, old_commit,
    old_index = "old", own_index, pending, previous, search, snapshot, stale, stored, taken,
    their_index, write_index,
}

facts! { Term:
    current, earlier_term = "old", entry_term, hint_term, next_term, old_term, own, term, theirs,
}

facts! { Count:
    absent_count, all, all_new, all_old, attempts, bytes, count, denied, elapsed, entry_count, have,
    have_new, have_old, late, limit, lost, more, needed_old, other_count, position, queued_count,
    rate, rejections, remaining, run, skipped, timeout,
}

facts! { Any:
    applied_entries = "applied", awaited, ballot, carried, cause, channel, config, discarded,
    entries, first_value, forbids, groups, half, kept, key, matches, message, messages, name,
    needed, new_value = "new", newest, old_config, old_value = "old", open, other, other_values,
    reason, reply, report, revived, role, rule, setting, several, short, tail, text, unsent, value,
    values, when, write,
}

// The names that differ between etcd and the paper.
facts! { Any:
    append, commit_name, hint_name, index_name, match_name, next_name, term_name, timeout_now,
}
