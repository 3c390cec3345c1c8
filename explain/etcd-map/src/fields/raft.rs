//! The fields of etcd's `raft` and `readOnly` structs.
use super::builder::{MAX_ELEMENTS, Tree, node_name};
use cluster::view::{Internals, NodeView, ReadOnlyView};
use raft_core::{NONE, ReadOnlyOption};

/// Adds `raft`. Its log, tracker and `readOnly` are separate roots, which keeps the tree shallow.
pub(super) fn raft(tree: &mut Tree, node: &NodeView, internals: &Internals) {
    tree.structure("raft", &summary(node), &mut |tree| {
        role(tree, node);
        tree.field("isLearner", &node.is_learner);
        tree.messages("msgs", &internals.msgs);
        tree.messages("msgsAfterAppend", &internals.msgs_after_append);
        tree.field("leadTransferee", &node_name(node.lead_transferee));
        let index = node.pending_conf_index;
        tree.field("pendingConfIndex", &index).entry(index);
        tree.field("uncommittedSize", &node.uncommitted_size);
        tree.read_states("readStates", &internals.read_states);
        let reads = &internals.pending_read_index_messages;
        tree.messages("pendingReadIndexMessages", reads);
        let timers = &node.timers;
        tree.field("electionElapsed", &timers.election_elapsed);
        tree.field("electionTimeout", &internals.election_timeout);
        let randomized = timers.randomized_election_timeout;
        tree.field("randomizedElectionTimeout", &randomized);
        tree.field("heartbeatElapsed", &timers.heartbeat_elapsed);
        tree.field("heartbeatTimeout", &timers.heartbeat_timeout);
        tree.field("checkQuorum", &internals.check_quorum);
        tree.field("preVote", &internals.pre_vote);
    });
}

/// Adds the fields of `raft` that a trace reveals.
pub(super) fn recorded(tree: &mut Tree, node: &NodeView) {
    tree.structure("raft", &summary(node), &mut |tree| role(tree, node)).expanded();
}

fn summary(node: &NodeView) -> String {
    let lead = node_name(node.lead);
    format!("{}, Term {}, lead {lead}", node.role, node.term)
}

fn role(tree: &mut Tree, node: &NodeView) {
    tree.field("state", &node.role);
    tree.field("Term", &node.term);
    tree.field("Vote", &node_name(node.vote));
    tree.field("lead", &node_name(node.lead));
}

/// Adds `readOnly`.
pub(super) fn read_only(tree: &mut Tree, node: &NodeView, reads: &ReadOnlyView) {
    let option = match reads.option {
        ReadOnlyOption::Safe => "ReadOnlySafe",
        ReadOnlyOption::LeaseBased => "ReadOnlyLeaseBased",
    };
    let count = reads.unconfirmed.len();
    let summary = match count {
        0 => option.to_owned(),
        _ => format!("len(unconfirmedReads) {count}"),
    };
    tree.structure("readOnly", &summary, &mut |tree| {
        tree.field("option", &option);
        let acks = reads.acks.iter().map(|(id, read)| format!("n{id}:{read}"));
        let acks = acks.collect::<Vec<_>>().join(" ");
        tree.field("acks", &format_args!("{{{acks}}}"));
        tree.field("unconfirmedReads", &format_args!("len {count}")).expanded();
        tree.children("readIndexRequest", &mut |tree| {
            for (at, &(from, index)) in reads.unconfirmed.iter().take(MAX_ELEMENTS).enumerate() {
                let from = if from == NONE { node.id } else { from };
                let number = reads.confirmed + 1 + at as u64;
                let row = tree.element(&number, &format!("[{at}]"), &format!("index {index}"));
                row.described(&node_name(from)).summary().entry(index);
            }
            tree.omitted(count.saturating_sub(MAX_ELEMENTS));
        });
        tree.field("confirmedReads", &reads.confirmed);
    });
}
