//! Checks that an answer to "why not yet?" names one obstacle for each missing node, and that this
//! is the last thing that has happened to their messages.

use crate::audit::Report;
use crate::judge::Judge;
use crate::oracle::{Oracle, Sent};
use narration::why::Waiting;
use raft_core::NodeId;

/// The placeholders of the nodes whose response has been sent, and has not been handled.
const RESPONDED: [&str; 3] = ["arrived", "held", "responding"];
/// The same for a response that is queued, and for a request in progress.
const QUEUED: [&str; 2] = ["syncing", "sending"];
const REQUESTED: [&str; 4] = ["unread", "withheld", "receiving", "addressed"];
/// The placeholders of the nodes with no message in progress.
const IDLE: [&str; 4] = ["writing", "silent", "unasked", "crashed"];

fn ids(report: &Report, name: &str) -> Vec<NodeId> {
    let parts = report.arg(name).unwrap_or_default().split(|it: char| !it.is_ascii_digit());
    parts.filter_map(|it| it.parse().ok()).collect()
}

pub(crate) fn faults(oracle: &Oracle, waiting: &Waiting) -> Vec<String> {
    let report = Report::new(&waiting.report);
    let (judge, node) = (Judge::new(oracle, &report.args), ids(&report, "node")[0]);
    let mut faults = Vec::new();
    for peer in ids(&report, "missing") {
        let count =
            |names: &[&str]| names.iter().filter(|it| ids(&report, it).contains(&peer)).count();
        let endings = Vec::from_iter(waiting.endings.iter().filter(|it| it.peer == peer));
        let sent = || oracle.history.sent.values();
        let mut require =
            |holds: bool, what: &str| faults.extend((!holds).then(|| format!("Obstacle: {what}")));
        let named = count(&RESPONDED) + count(&QUEUED) + count(&REQUESTED) + count(&IDLE);
        require(named + endings.len() == 1, "a missing node needs exactly one");
        let is_coming =
            |it: &Sent| it.is_on(peer, node) && it.end.is_none() && judge.is_awaited(&it.message);
        require(!sent().any(is_coming) || count(&RESPONDED) == 1, "the response is on its way");
        let is_down = oracle.history.nodes.get(&peer).is_some_and(|it| it.is_down);
        require(!is_down || count(&REQUESTED) == count(&["down"]), "the recipient is down");
        let accepts = |it: &Sent| it.is_on(peer, node) && it.end.is_none() && !it.message.reject;
        let is_rejected = count(&RESPONDED) == 1 && !sent().any(accepts);
        require(!is_rejected || count(&["denying", "rejecting"]) == 1, "it is a rejection");
        let request = sent().rfind(|it| it.is_on(node, peer) && judge.is_request(&it.message));
        let Some(request) =
            request.filter(|_| count(&RESPONDED) + count(&QUEUED) + count(&REQUESTED) == 0)
        else {
            continue;
        };
        // Nothing is in progress, so the obstacle is the end of the latest request or its response.
        let is_reply = |it: &&Sent| {
            it.is_on(peer, node)
                && judge.is_response(it.message.kind)
                && Some(it.position) >= request.end
        };
        let last = sent().rfind(is_reply).filter(|_| !request.is_lost).unwrap_or(request);
        let is_named = endings.iter().any(|it| Some(it.position) == last.end);
        require(
            is_named || count(&["crashed"]) == 1 && std::ptr::eq(last, request),
            "it is secondary",
        );
    }
    faults
}
