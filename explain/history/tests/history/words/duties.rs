//! What the rows and the result must not leave out.

use super::copies::happened;
use super::pattern::Said;
use super::record::Record;
use cluster::event::Event::{Client, Lab, Log, Node};
use cluster::event::{ClientEvent, LabEvent, LogEvent, NodeEvent, TruncateReason};
use cluster::input::{Input, MessageInput, NodeInput};
use narration::format::Depth;
use raft_core::StateType::Leader;

/// Returns words that the rows of a step must have, in the singular. Any row has the empty text.
pub(super) fn of_step(run: &Record, at: usize) -> Vec<&'static str> {
    let step = &run.steps[at];
    let is_first =
        |name| run.steps[at - 1].cluster.violations().iter().all(|it| it.invariant != name);
    let mut words = Vec::from_iter(step.events.iter().filter_map(|event| match event {
        Node(NodeEvent::RoleChanged { to: Leader, .. }) => Some("becomes the leader"),
        Log(LogEvent::Truncated { reason: TruncateReason::Conflict { .. }, .. }) => {
            Some("discards")
        }
        Lab(LabEvent::Violated { violation }) if is_first(violation.invariant) => Some("Violation"),
        Client(ClientEvent::RequestRetried { .. }) => Some("retries"),
        Client(
            ClientEvent::RequestAnswered { text, .. }
            | ClientEvent::RequestFailed { text, .. }
            | ClientEvent::RequestUnknown { text, .. },
        ) if text.starts_with("get ") => Some(" read of "),
        _ => None,
    }));
    for (seen, name) in run.commits.iter().filter(|(it, _)| it.step == at) {
        let first = run.writes.get(name).and_then(|it| it.commits.first());
        let is_first = first.is_some_and(|it| it.index == seen.index);
        if run.writes.get(name).is_some_and(|it| !it.is_steady())
            && !name.starts_with("the membership")
            && run.depth == Depth::Etcd
        {
            words.push(" is committed");
        }
        if is_first && name.starts_with("cas ") && !run.is_unsafe(at) {
            words.push(" swap");
        }
    }
    let is_action = match step.input {
        Input::Next
        | Input::SetClock { .. }
        | Input::Node(_, NodeInput::Tick | NodeInput::Stage | NodeInput::ThreadStage { .. }) => {
            false
        }
        Input::Message(_, MessageInput::Deliver) => step.cluster.config().clock,
        _ => !matches!(step.input, Input::Wait { .. }),
    };
    if is_action && !step.events.is_empty() {
        words.push("");
    }
    words
}

/// Returns what is wrong with the order of a `result`, or missing from it.
pub(super) fn of_result(
    run: &Record,
    since: usize,
    at: usize,
    result: &str,
) -> Option<&'static str> {
    let said = Said::new(run, since, at, &[]);
    let headline = super::pattern::sentences(result).next().unwrap_or_default();
    let before = said.at(since.max(1) - 1);
    let is_lost = |name: &String| {
        said.is_acknowledged(name) && said.is_revoked(name) && !before.is_revoked(name)
    };
    let (words, fault) = if happened!(said, Lab(LabEvent::Violated { .. })) {
        ("An invariant was violated", "the headline hides a violation")
    } else if run.is_unsafe(at) && run.writes.keys().any(is_lost) {
        ("committed, but", "the headline hides a lost write")
    } else if happened!(said, Client(ClientEvent::RequestAnswered { stale: Some(_), .. })) {
        let is_worse = headline.contains("committed, but");
        (if is_worse { "" } else { "stale" }, "the headline hides a stale read")
    } else if !said.now().cluster.violations().is_empty() {
        let is_told = result.contains("earlier") || headline.contains("committed, but");
        return (!is_told).then_some("an earlier violation is forgotten");
    } else if result.is_empty() || run.is_unsafe(at) {
        return None;
    } else if said.now().able_leader().is_none() {
        ("No ", "the headline hides that there is no quorum")
    } else if said.now().nodes_where(|it| it.role == Leader).len() > 1 {
        (" leaders", "the headline hides a second leader")
    } else {
        return None;
    };
    (!headline.contains(words)).then_some(fault)
}
