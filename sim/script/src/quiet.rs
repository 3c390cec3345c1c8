//! Explains why the condition `quiet` does not hold.
use crate::predicate::leader;
use timeline::lab::Lab;

/// Lists what is still active: an election, uncommitted entries, nodes that lag behind the leader,
/// and the oldest message in flight other than a heartbeat. The text is empty if `quiet` holds.
pub(super) fn describe_activity(lab: &Lab) -> String {
    let nodes = lab.nodes();
    let Some(leader) = leader(&nodes) else {
        return "there is no leader".to_owned();
    };
    let (committed, last) = (leader.log.committed, leader.log.last);
    let mut active = Vec::new();
    if committed != last {
        active.push(format!("n{} has committed {committed} of {last} entries", leader.id));
    }
    for node in nodes.iter().filter(|node| node.up && node.fully_applied() != committed) {
        let (id, applied) = (node.id, node.fully_applied());
        let is_tracked = id == leader.id || leader.progress.iter().any(|it| it.follower == id);
        let circumstance = match node {
            _ if !is_tracked => " and is not a member",
            node if node.paused => " and is paused",
            node if node.host.disk_stalled => " and its disk is stalled",
            node if node.isolated => " and is isolated",
            _ => "",
        };
        active.push(format!("n{id} has applied {applied} of {committed} entries{circumstance}"));
    }
    if let Some(message) = lab.messages().iter().find(|it| !it.kind.is_heartbeat()) {
        let (kind, from, to) = (message.kind, message.from, message.to);
        let state = if message.held { "held" } else { "in flight" };
        active.push(format!("{kind} from n{from} to n{to} is {state}"));
    }
    active.join(", ")
}
