//! Finds the step that a reason is about, and compares the reason with the narration of that step.
//!
//! A reason that describes a state, such as the logs that have a write, is about no single step.

use super::pattern::{self, Said};
use crate::load::oracle::numbers;
use cluster::event::Event::{self, Client, Log, Machine, Network, Node};
use cluster::event::{ClientEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use narration::i18n::Locale;
use narration::rich_text::plain;
use raft_core::MessageType::MsgProp;
use raft_core::StateType::Leader;
use timeline::lab::Lab;

/// Words of a reason, each with the words that the narration has for the same account.
type Accounts = &'static [(&'static str, &'static str)];
type EventTest = fn(&Event) -> bool;

const REJECTIONS: Accounts = &[
    ("had term", ": its entry"),
    ("lacked entry", ": its log ends"),
    ("lacked entry", ": its log is empty"),
];

const STEP_DOWNS: Accounts = &[
    ("not heard from a quorum", "not heard from a quorum"),
    ("later term", "has the later term"),
    ("later term", "requests votes for term"),
    ("later term", "it has heard from"),
    ("no longer a voter", "not a voter"),
];

/// The accounts of other reasons, after a test for their event.
#[rustfmt::skip]
const OTHERS: [(EventTest, Accounts); 6] = [
    (|it| matches!(it, Client(ClientEvent::RequestRetried { .. })), &[
        ("had dropped the previous attempt", "attempt was dropped"),
        ("The previous attempt, on", "attempt timed out"),
        ("The previous attempt got no response", "attempt got no response"),
    ]),
    (|it| it.to_string().contains("drop") || it.to_string().contains("ignoring conf change"), &[
        ("it knew of no leader", "it knows of no leader"),
        ("during a leadership transfer", "it is transferring leadership"),
        ("too many bytes", "exceed their size limit"),
        ("it does not forward", "forwarding is disabled"),
        ("was still joint", "leave its joint configuration first"),
        ("no joint configuration", "no joint configuration"),
        ("An earlier change might not", "applied index is"),
    ]),
    (|it| matches!(it, Machine(MachineEvent::Crashed { .. })), &[
        ("when it crashed", " crashes"), ("when it crashed", " panics"),
        ("committed falls", " crashes"),
    ]),
    (|it| matches!(it, Network(NetworkEvent::Lost { message, .. }) if message.kind == MsgProp), &[
        (" forwarded ", "does not reach"),
    ]),
    (|it| matches!(it, Node(NodeEvent::ProposalCancelled { .. })), &[
        ("when the client gave up", "cancels the waiting proposal"),
    ]),
    (|it| matches!(it, Node(NodeEvent::Ticked { .. })), &[
        ("had not taken over within", "did not finish within"),
    ]),
];

impl Said<'_> {
    /// Returns the narration that does not agree with the `reason` of a `row`, if there is one. The
    /// row has appeared in the last step.
    pub(super) fn contradiction(&self, row: &str, reason: &str) -> Option<String> {
        if row.contains(" rejection") {
            let step = self.first_rejection(numbers(row)[0], numbers(reason).get(1).copied());
            return self.disagreement(step, reason, REJECTIONS, &numbers(reason));
        }
        if row.ends_with("steps down") {
            return self.disagreement(Some(self.at), reason, STEP_DOWNS, &numbers(reason));
        }
        let (is_event, accounts) =
            OTHERS.iter().find(|(_, accounts)| accounts.iter().any(|it| reason.contains(it.0)))?;
        // A client's retries can put off the verdict on a write until after its event.
        let mut steps = (1..=self.at).rev().filter(|at| self.run.events(*at).iter().any(is_event));
        let mut faults =
            steps.by_ref().map(|at| self.disagreement(Some(at), reason, accounts, &[]));
        let latest = faults.next().unwrap_or_else(|| Some("no step".into()))?;
        faults.all(|it| it.is_some()).then_some(latest)
    }

    /// Like [`contradiction`](Self::contradiction), for the whole `cause` of a bad period.
    pub(super) fn contradiction_of_period(&self, cause: &str) -> Option<String> {
        let (before, after) = cause.split_once(" stepped down at step ")?;
        let (leader, step) = (*numbers(before).last()?, numbers(after)[0] as usize);
        let steps_down = |it: &Event| matches!(it, Node(NodeEvent::RoleChanged { node, from: Leader, .. }) if *node == leader);
        let step = Some(step).filter(|at| self.run.events(*at).iter().any(steps_down));
        let reason = pattern::sentences(after).nth(1).unwrap_or_default();
        self.disagreement(step, reason, STEP_DOWNS, &numbers(reason))
    }

    /// Finds the first rejection in the repair of a node, at some `index` if the reason names one.
    fn first_rejection(&self, node: u64, named: Option<u64>) -> Option<usize> {
        let rejects = |event: &Event| {
            matches!(*event, Log(LogEvent::AppRejected { follower, index, .. })
                if follower == node && named.is_none_or(|it| it == index))
        };
        (self.repair_start(node)..=self.at).find(|at| self.run.events(*at).iter().any(rejects))
    }

    /// Returns the narration of a step, unless it has one of the `accounts` in common with
    /// `reason`, and has all the `named` numbers.
    fn disagreement(
        &self,
        step: Option<usize>,
        reason: &str,
        accounts: Accounts,
        named: &[u64],
    ) -> Option<String> {
        let Some(at) = step else { return Some("no step".into()) };
        let lab = Lab::Cluster(self.run.steps[at].cluster.clone());
        let reports = narration::describe_step(&lab, self.run.events(at), self.run.depth);
        let texts =
            Vec::from_iter(reports.reports().map(|it| plain(&it.render_report(Locale::EN))));
        let agrees = |text: &String| {
            accounts.iter().any(|(own, told)| reason.contains(own) && text.contains(told))
                && named.iter().all(|it| numbers(text).contains(it))
        };
        (!texts.iter().any(agrees)).then(|| format!("step {at}: {}", texts.join(" ")))
    }
}
