//! The proposal field: what to propose, and the outcome of the last write.
use super::labels::{self, Choice};
use crate::action::{Action, Client};
use crate::i18n::{args, keys};
use crate::store::client::{ClientState, RequestEdit};
use crate::store::screen::Screen;
use crate::store::selection::Selection;
use crate::store::toolbar::ToolbarSize;
use crate::view_model::Scene;
use cluster::input::Request;
use cluster::view::{RequestOutcome, RequestView};
use diagram::style::Tone;

/// The proposal field and its button.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientVm {
    /// The text that the user has typed.
    pub draft: String,
    /// The value that is proposed if the draft is empty.
    pub suggestion: String,
    /// The label of the button.
    pub button: String,
    /// The outcome of the last write; `None` if there has been no write.
    pub last_write_outcome: Option<OutcomeVm>,
    /// Whether the user can propose. False for an etcd test script, a trace or a read-only embed.
    pub accepts_input: bool,
    /// Whether to show the button *Cause a rejection*.
    pub can_cause_rejection: bool,
}

/// The outcome of a write.
#[derive(Clone, Debug, PartialEq)]
pub struct OutcomeVm {
    /// The value and its outcome, such as `x=1: confirmed`.
    pub text: String,
    /// Neutral while the client is waiting.
    pub tone: Tone,
}

/// Returns the outcome of the most recent write among the pending requests and the last
/// [`MAX_FINISHED_REQUESTS`] finished ones.
fn last_write_outcome(scene: Scene) -> Option<OutcomeVm> {
    let lab = scene.lab();
    let is_write = |request: &&RequestView| !matches!(request.request, Request::Get { .. });
    let (open, finished) = (lab.open_requests(), lab.finished_requests(MAX_FINISHED_REQUESTS));
    let all = open.iter().chain(&finished).filter(is_write);
    let last = all.max_by_key(|request| request.id)?;
    let outcome = last.ending.as_ref().map(|ending| &ending.outcome);
    let waiting = open.iter().filter(is_write).count();
    let (key, tone) = match outcome {
        None if waiting > 1 => (keys::CLIENT_MANY_WAIT, Tone::Neutral),
        None => (keys::CLIENT_WAITS, Tone::Neutral),
        Some(RequestOutcome::Answered { .. }) => (keys::CLIENT_CONFIRMED, Tone::Good),
        Some(RequestOutcome::Failed) => (keys::CLIENT_REFUSED, Tone::Bad),
        Some(RequestOutcome::Unknown { .. }) => (keys::CLIENT_NO_ANSWER, Tone::Bad),
    };
    let value: String = last.request.to_string().chars().take(MAX_VALUE_CHARS).collect();
    let args = args![value, count = waiting];
    Some(OutcomeVm { text: scene.fill(key, args), tone })
}

/// Maximum number of characters shown of a request.
const MAX_VALUE_CHARS: usize = 20;
/// Number of finished requests to search for the last write.
const MAX_FINISHED_REQUESTS: usize = 8;

/// Returns the label of a Propose button, which names the node that gets the value.
pub fn propose_label(scene: Scene, selection: &Selection) -> String {
    match selection.default_via(scene.run) {
        Some(node) => scene.fill(keys::CLIENT_PROPOSE_TO, args![node = labels::node(node)]),
        None => scene.text(keys::CLIENT_PROPOSE),
    }
}

/// Builds the proposal field.
pub fn client(
    scene: Scene,
    screen: Screen,
    selection: &Selection,
    client: &ClientState,
) -> ClientVm {
    ClientVm {
        draft: client.draft.clone(),
        suggestion: scene.run.suggested_proposal(),
        button: propose_label(scene, selection),
        last_write_outcome: last_write_outcome(scene),
        accepts_input: scene.accepts_input,
        can_cause_rejection: screen.can_cause_rejection()
            && screen.toolbar_size() == Some(ToolbarSize::Large),
    }
}

/// Returns the choices for the node that receives a request: automatic, or a specific node.
pub(crate) fn target_node_choices(
    scene: Scene,
    selection: &Selection,
    client: &ClientState,
) -> Vec<Choice> {
    let default = selection.default_via(scene.run).map_or_else(|| "–".to_owned(), labels::node);
    let key =
        if scene.run.leader().is_some() { keys::CLIENT_VIA_LEADER } else { keys::CLIENT_VIA_ANY };
    let automatic = Choice {
        label: scene.fill(key, args![node = default]),
        selected: client.request.via.is_none(),
        action: Action::Client(Client::Edit(RequestEdit::Via(None))),
    };
    let nodes = scene.lab().nodes();
    let by_id = nodes.iter().map(|node| Choice {
        label: format!("{} · {}", labels::node(node.id), labels::role(scene.locale, node)),
        selected: client.request.via == Some(node.id),
        action: Action::Client(Client::Edit(RequestEdit::Via(Some(node.id)))),
    });
    std::iter::once(automatic).chain(by_id).collect()
}
