//! The proposal field, and the buttons beside it.
use super::contents::Contents;
use super::node::ActionVm;
use super::steady_writes::{self, SwitchesVm};
use crate::action::{Action, Client};
use crate::i18n::{args, keys};
use crate::store::run::client::{ClientState, RequestEdit};
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::labels::Choice;

/// The proposal field and its button.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientVm {
    /// The text that the user has typed.
    pub draft: String,
    /// The value that is proposed if the draft is empty.
    pub suggestion: String,
    /// The label of the button, or `None` if the toolbar has no room for it.
    pub button: Option<String>,
    /// Whether the button is the primary one of its screen.
    pub is_primary: bool,
    /// Whether the text field is shown. A presentation and an embed have none, and propose the
    /// suggested value.
    pub has_field: bool,
    /// Whether the user can propose. False for an etcd test script, a trace or a read-only embed.
    pub accepts_input: bool,
    /// The button *Cause a rejection* or *Cause a split vote*.
    pub cause: Option<ActionVm>,
    pub switches: Option<SwitchesVm>,
    pub shows_random_faults: bool,
}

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
    let (actions, contents) = (scene.offers.actions, Contents::of(screen));
    let has_cause = actions.can_cause_rejection
        && !actions.has_faults_in_toolbar
        && !contents.is_cause_under_more;
    let has_load = actions.is_load_in_toolbar && contents.has_writes;
    ClientVm {
        draft: client.draft.clone(),
        suggestion: scene.run.suggested_proposal(),
        button: contents.has_writes.then(|| {
            if actions.names_proposal_target {
                propose_label(scene, selection)
            } else {
                scene.text(keys::CLIENT_PROPOSE)
            }
        }),
        is_primary: actions.is_proposal_primary,
        has_field: actions.has_proposal_field && contents.has_writes,
        accepts_input: scene.accepts_input,
        cause: has_cause.then(|| contents.cause(scene)),
        switches: if has_load { steady_writes::switches(scene) } else { None },
        shows_random_faults: actions.has_faults_in_toolbar,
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
