//! The fields of etcd's `ProgressTracker`: the configuration, the votes and each `Progress`.
use super::Target;
use super::builder::{MAX_ELEMENTS, Tree, node_name, node_set};
use cluster::view::NodeView;
use raft_core::{ConfState, Inflights, NodeId, Progress, ProgressTracker, StateType};

/// Adds `trk`. Only a leader lists its `Progress`, because other nodes do not maintain it.
pub(super) fn tracker(tree: &mut Tree, node: &NodeView, tracker: &ProgressTracker) {
    let trk = tree.structure("trk", &voters(&node.config), &mut |tree| {
        config(tree, &node.config);
        let cast = tracker.votes().iter().map(|(id, granted)| (*id, *granted));
        votes(tree, &cast.collect::<Vec<_>>());
        if node.role == StateType::Leader {
            tree.field("Progress", &"").summary().expanded();
            tree.children("Progress", &mut |tree| {
                for (id, member) in tracker.progress().iter() {
                    progress(tree, node.id, id, member);
                }
            });
        }
    });
    trk.described("ProgressTracker");
}

/// Adds the fields of `trk` that a trace reveals, if there are any.
pub(super) fn recorded(tree: &mut Tree, node: &NodeView) {
    if !node.config.voters.is_empty() {
        tree.structure("trk", &voters(&node.config), &mut |tree| {
            config(tree, &node.config);
            if matches!(node.role, StateType::Candidate | StateType::PreCandidate) {
                votes(tree, &node.votes);
            }
        });
    }
}

/// Formats the voters as etcd does, with both halves of a joint configuration.
fn voters(config: &ConfState) -> String {
    let incoming = node_set(&config.voters);
    match &config.voters_outgoing[..] {
        [] => incoming,
        outgoing => format!("{incoming} && {}", node_set(outgoing)),
    }
}

fn config(tree: &mut Tree, config: &ConfState) {
    tree.structure("Config", &voters(config), &mut |tree| {
        tree.field("Voters", &voters(config));
        tree.field("AutoLeave", &config.auto_leave);
        tree.field("Learners", &node_set(&config.learners));
        tree.field("LearnersNext", &node_set(&config.learners_next));
    });
}

fn votes(tree: &mut Tree, votes: &[(NodeId, bool)]) {
    let votes = votes.iter().map(|(id, granted)| format!("n{id}:{granted}"));
    let votes = votes.collect::<Vec<_>>().join(" ");
    tree.field("Votes", &format_args!("{{{votes}}}"));
}

fn progress(tree: &mut Tree, leader: NodeId, id: NodeId, progress: &Progress) {
    let Progress { matched, next, state, .. } = *progress;
    let summary = format!("{state}, Match {matched}, Next {next}");
    tree.element(&id, &node_name(id), &summary).summary();
    // The diagram has carets only in the lanes of followers.
    let caret = |target| (id != leader).then_some(target);
    tree.children("Progress", &mut |tree| {
        tree.field("State", &state);
        tree.field("Match", &matched).target = caret(Target::Match(id));
        tree.field("Next", &next).target = caret(Target::Next(id));
        let sent_commit = progress.sent_commit;
        tree.field("sentCommit", &sent_commit).entry(sent_commit);
        tree.field("PendingSnapshot", &progress.pending_snapshot);
        tree.field("RecentActive", &progress.recent_active);
        tree.field("MsgAppFlowPaused", &progress.msg_app_flow_paused);
        inflights(tree, &progress.inflights, caret(Target::Inflights(id)));
        tree.field("IsLearner", &progress.is_learner);
    });
}

fn inflights(tree: &mut Tree, window: &Inflights, target: Option<Target>) {
    let (count, size) = (window.count(), window.size());
    tree.field("Inflights", &format_args!("{count}/{size}")).target = target;
    tree.children("Inflights", &mut |tree| {
        tree.field("count", &count);
        tree.field("size", &size);
        tree.field("bytes", &window.bytes());
        tree.field("maxBytes", &window.max_bytes());
        let slots = window.iter().take(MAX_ELEMENTS);
        let mut slots: Vec<String> = slots.map(|slot| slot.index.to_string()).collect();
        slots.extend((count > MAX_ELEMENTS).then(|| "…".to_owned()));
        tree.field("buffer", &format_args!("[{}]", slots.join(" ")));
    });
}
