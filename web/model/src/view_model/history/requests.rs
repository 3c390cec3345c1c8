//! What each client knows, beside what has happened to its request.

use super::{HistoryVm, way_before, window};
use crate::i18n::{args, keys};
use crate::view_model::inspect::clients::{Status, status_and_outcome, unchecked_note};
use crate::view_model::{Scene, labels};
use cluster::event::UnknownReason;
use cluster::view::{RequestOutcome, RequestView};
use diagram::style::Tone;
use history::{Fate, History, Operation, OperationId, Verdict, View};
use narration::{events, format};
use raft_core::NodeId;
use sentences::arg::isolate;

/// Steady writes share rows, so the list reaches back until it has this many, or this many
/// requests.
const MIN_ROWS: usize = 12;
const MAX_REQUESTS: usize = 480;

/// A read, or consecutive writes that have fared alike.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestsRowVm {
    pub first: OperationId,
    pub names: String,
    /// The node of each attempt, such as `via n1, n3`.
    pub target: String,
    pub knowledge: String,
    pub fate: String,
    pub tone: Tone,
    pub reason: String,
    /// The step that has decided the fate, and its name.
    pub step: Option<(usize, String)>,
}

/// An operation at the current step.
struct Item<'a> {
    id: OperationId,
    operation: &'a Operation,
    request: Option<&'a RequestView>,
    attempts: Vec<NodeId>,
    knowledge: String,
    verdict: Option<&'a Verdict>,
}

pub(super) fn list(scene: Scene, history: &History) -> HistoryVm {
    let total = history.operations_until(scene.position());
    let (mut ids, mut vm) = window(scene, total, total);
    let item = |id| {
        let operation = history.operation(id);
        let request = operation.request.and_then(|it| scene.lab().cluster()?.request(it));
        let verdict =
            if scene.reveals_outcomes { operation.verdict_at(scene.position()) } else { None };
        let attempts = operation.attempts(scene.position());
        Item { id, operation, request, attempts, knowledge: knowledge(scene, request), verdict }
    };
    let view = history.view(&scene.run.timeline, scene.locale, scene.depth);
    let mut items = Vec::from_iter(ids.clone().map(item));
    while ids.start > 0
        && ids.len() < MAX_REQUESTS
        && items.chunk_by(|a, b| share_row(&view, a, b)).count() < MIN_ROWS
    {
        let start = ids.start.saturating_sub(ids.len());
        items.splice(..0, (start..ids.start).map(item));
        (ids.start, vm.earlier) = (start, way_before(start));
    }
    let groups = items.chunk_by(|a, b| share_row(&view, a, b));
    let note =
        if total == 0 { Some(scene.text(keys::REQUESTS_NONE)) } else { unchecked_note(scene) };
    HistoryVm { requests: groups.map(|it| row(scene, &view, it)).collect(), note, ..vm }
}

fn share_row(view: &View, item: &Item, next: &Item) -> bool {
    item.verdict.is_some()
        && (&item.attempts, &item.knowledge) == (&next.attempts, &next.knowledge)
        && view.have_fared_alike(item.id, next.id)
}

fn row(scene: Scene, view: &View, items: &[Item]) -> RequestsRowVm {
    let (first, ids) = (&items[0], Vec::from_iter(items.iter().map(|it| it.id)));
    let mut tone = match first.verdict.map(|it| &it.fate) {
        Some(Fate::Committed { .. }) => Tone::Good,
        Some(Fate::Never(_) | Fate::Revoked(_)) => Tone::Bad,
        Some(Fate::Undecided(_)) | None => Tone::Neutral,
    };
    let fate = first.verdict.and_then(|_| view.fate_text(&ids)).unwrap_or_default();
    let mut reason = first.verdict.and_then(|_| view.reason_text(&ids)).unwrap_or_default();
    match first.request.map(|it| status_and_outcome(scene, it)) {
        Some((Status::Stale, outcome)) => (tone, reason) = (Tone::Bad, outcome),
        Some((Status::Answered, outcome)) if first.operation.is_read() => reason = outcome,
        _ => {}
    }
    let decided = items
        .iter()
        .filter_map(|it| it.verdict)
        .filter(|it| !matches!(it.fate, Fate::Undecided(_)));
    let step = decided.map(|it| it.position).max();
    RequestsRowVm {
        first: first.id,
        names: view.names_text(&ids),
        target: scene
            .fill(keys::HISTORY_TO, args![nodes = format::nodes(scene.locale, &first.attempts)]),
        knowledge: first.knowledge.clone(),
        fate,
        tone,
        reason,
        step: step.map(|position| (position, scene.fill(keys::TIME_STEP_NUMBER, args![position]))),
    }
}

/// Says what the client of a request knows. A plain proposal has none.
fn knowledge(scene: Scene, request: Option<&RequestView>) -> String {
    let Some(request) = request else {
        return scene.text(keys::HISTORY_NO_CLIENT);
    };
    let key = match request.ending.as_ref().map(|it| &it.outcome) {
        None => keys::HISTORY_WAITING,
        Some(RequestOutcome::Answered { reply, .. }) => {
            return isolate(events::reply_text(scene.locale, reply));
        }
        Some(RequestOutcome::Failed) => keys::HISTORY_FAILED,
        Some(RequestOutcome::Unknown { reason: UnknownReason::TimedOut }) => {
            keys::HISTORY_TIMED_OUT
        }
        Some(RequestOutcome::Unknown { reason: UnknownReason::Crashed }) => {
            keys::HISTORY_NODE_CRASHED
        }
    };
    scene.fill(key, args![node = labels::node(request.node)])
}
