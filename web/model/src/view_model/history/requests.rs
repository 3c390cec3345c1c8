//! What each client knows, beside what has happened to its request.

use super::{HistoryVm, window};
use crate::i18n::{args, keys};
use crate::view_model::requests::{Status, status_and_outcome, unchecked_note};
use crate::view_model::{Scene, labels};
use cluster::event::UnknownReason;
use cluster::view::{RequestOutcome, RequestView};
use diagram::style::Tone;
use outline::history::{Fate, History, Operation, OperationId, Verdict};
use story::{format, narration};

/// A read, or consecutive writes that have fared alike.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestsRowVm {
    pub first: OperationId,
    pub names: String,
    /// The node that the client sent them to, such as `to n1`.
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
    knowledge: String,
    verdict: Option<&'a Verdict>,
}

pub(super) fn list(scene: Scene, history: &History) -> HistoryVm {
    let total = history.operations_until(scene.position());
    let (ids, vm) = window(scene, total, total);
    let item = |id| {
        let operation = history.operation(id);
        let request = operation.request.and_then(|it| scene.lab().cluster()?.request(it));
        let verdict =
            if scene.reveals_outcomes { operation.verdict_at(scene.position()) } else { None };
        Item { id, operation, request, knowledge: knowledge(scene, request), verdict }
    };
    let items = Vec::from_iter(ids.map(item));
    let groups = items.chunk_by(|a, b| share_row(scene, a, b));
    let note =
        if total == 0 { Some(scene.text(keys::REQUESTS_NONE)) } else { unchecked_note(scene) };
    HistoryVm { requests: groups.map(|it| row(scene, history, it)).collect(), note, ..vm }
}

fn share_row(scene: Scene, item: &Item, next: &Item) -> bool {
    let (Some(own), Some(other)) = (item.verdict, next.verdict) else {
        return false;
    };
    let is_adjacent = match (&own.fate, &other.fate) {
        (Fate::Committed { indexes, .. }, Fate::Committed { indexes: later, .. }) => {
            *later == [indexes[0] + 1]
        }
        _ => true,
    };
    (item.operation.node, &item.knowledge) == (next.operation.node, &next.knowledge)
        && is_adjacent
        && own.fate.is_like_in(&other.fate, scene.lab())
}

fn row(scene: Scene, history: &History, items: &[Item]) -> RequestsRowVm {
    let (first, count, locale) = (&items[0], items.len(), scene.locale);
    let is_read = first.operation.verdicts.is_empty();
    let (mut tone, fate, mut reason) = match first.verdict.map(|it| &it.fate) {
        Some(Fate::Committed { indexes, .. }) => {
            let fate = match indexes[..] {
                [index] => {
                    let entries = format::entries(locale, index, index + count as u64 - 1);
                    scene.fill(keys::FATE_COMMITTED, args![entries])
                }
                _ => {
                    let list = Vec::from_iter(indexes.iter().map(u64::to_string))
                        .join(&scene.text(keys::WORD_LIST));
                    scene.fill(keys::FATE_COMMITTED_OFTEN, args![count = indexes.len(), list])
                }
            };
            (Tone::Good, fate, String::new())
        }
        Some(Fate::Never(loss)) => {
            (Tone::Bad, scene.text(keys::FATE_NEVER), loss.text(locale, scene.depth, count))
        }
        Some(Fate::Undecided(place)) => (
            Tone::Neutral,
            scene.text(keys::FATE_UNDECIDED),
            place.text(locale, scene.lab(), count),
        ),
        None => (Tone::Neutral, String::new(), String::new()),
    };
    match first.request.map(|it| status_and_outcome(scene, it)) {
        Some((Status::Stale, outcome)) => (tone, reason) = (Tone::Bad, outcome),
        Some((Status::Answered, outcome)) if is_read => reason = outcome,
        _ => {}
    }
    let decided = items
        .iter()
        .filter_map(|it| it.verdict)
        .filter(|it| !matches!(it.fate, Fate::Undecided(_)));
    let step = decided.map(|it| it.position).max();
    RequestsRowVm {
        first: first.id,
        names: if is_read {
            narration::request_text(locale, &first.operation.text)
        } else {
            history.names(locale, &Vec::from_iter(items.iter().map(|it| it.id)))
        },
        target: scene.fill(keys::HISTORY_TO, args![node = labels::node(first.operation.node)]),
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
            return narration::reply_text(scene.locale, reply);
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
