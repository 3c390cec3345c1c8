//! The table of invariants.
use super::checks::{self, Check};

/// A property that must hold after every input.
#[derive(Clone, Copy, Debug)]
pub struct Invariant {
    /// The name of the invariant, taken from the Raft paper where it has one.
    pub name: &'static str,
    /// The section or figure of the paper that states the invariant.
    pub section: &'static str,
    /// The property, in one sentence.
    pub claim: &'static str,
    /// Calls its second argument with the evidence of each violation that the last input caused.
    pub check: fn(&Check<'_>, &mut dyn FnMut(String)),
}

/// All invariants, in the order in which they are checked.
pub const TABLE: [Invariant; 11] = [
    Invariant {
        name: "election-safety",
        section: "5.2",
        claim: "At most one leader is elected in a term.",
        check: checks::election_safety,
    },
    Invariant {
        name: "leader-append-only",
        section: "5.3",
        claim: "A leader only appends to its log. It never overwrites or deletes entries.",
        check: checks::leader_append_only,
    },
    Invariant {
        name: "log-matching",
        section: "5.3",
        claim: "If two logs have an entry with the same index and term, they are identical up to \
             that index.",
        check: checks::log_matching,
    },
    Invariant {
        name: "leader-completeness",
        section: "5.4",
        claim: "An entry committed in a term is in the log of every leader of a later term.",
        check: checks::leader_completeness,
    },
    Invariant {
        name: "state-machine-safety",
        section: "5.4.3",
        claim: "No two nodes commit or apply different entries at the same index.",
        check: checks::state_machine_safety,
    },
    Invariant {
        name: "applied-committed-last",
        section: "Figure 2",
        claim: "On each node, applied index <= commit index <= last index.",
        check: checks::applied_committed_last,
    },
    Invariant {
        name: "commit-never-falls",
        section: "Figure 2",
        claim: "A node's commit index never decreases while the node is running.",
        check: checks::commit_never_falls,
    },
    Invariant {
        name: "match-is-held",
        section: "Figure 2",
        claim: "A follower's log matches the leader's up to Match (matchIndex), unless the \
             follower is in a later term.",
        check: checks::match_is_held,
    },
    Invariant {
        name: "match-below-next",
        section: "Figure 2",
        claim: "A leader's Match for a follower is less than its Next.",
        check: checks::match_below_next,
    },
    Invariant {
        name: "committed-is-durable",
        section: "5.3",
        claim: "A committed entry is fsynced on a majority of the voters at commit time. A \
             joint configuration needs a majority of the old voters and a majority of the new \
             voters.",
        check: checks::committed_is_durable,
    },
    Invariant {
        name: "linearizable-history",
        section: "8",
        claim: "Each client request appears to take effect at one instant between its invocation \
             and its response.",
        check: checks::linearizable_history,
    },
];
