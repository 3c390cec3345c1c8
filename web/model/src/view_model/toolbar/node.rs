//! The selected node: its state and the possible actions.
mod actions;
mod buttons;

use super::contents::Contents;
use crate::store::run::client::ClientState;
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::store::study::lesson::Tool;
use crate::view_model::Scene;
pub use actions::ActionVm;

use crate::action::{Panel, Scope, View};
use crate::i18n::{Locale, args, keys};
use crate::view_model::labels;
use crate::view_model::menu::settings::{self, SettingRowVm};
use cluster::view::NodeView;
use diagram::Point;

/// The bar that names the selected node and offers its most common actions.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeVm {
    /// The name of the selected node and, if it is not running, the reason. `None` if no node is
    /// selected.
    pub title: Option<(String, String)>,
    pub actions: Vec<ActionVm>,
    /// The common actions for which a toolbar has no room.
    pub overflow: Vec<ActionVm>,
    /// Whether the bar has the button *More*. A toolbar has it even without a selected node,
    /// because its panel also leads to the legend and the log editor.
    pub has_more: bool,
    pub is_more_open: bool,
    /// The hint that is shown if nothing is selected.
    pub help: String,
}

/// The node panel, which has the less common actions.
#[derive(Clone, Debug, PartialEq)]
pub struct NodePanelVm {
    pub name: String,
    /// Actions on the node's machine and on its Raft instance.
    pub machine: Vec<ActionVm>,
    /// The buttons that crash the node after each stage of a `Ready`, if a goal needs one. The Node
    /// tab has them too, but a goal card can hide the tabs.
    pub crashes: Vec<ActionVm>,
    /// The latency of the node's disk.
    pub settings: Vec<SettingRowVm>,
    /// A sentence about the node's role in the configuration.
    pub membership: String,
    /// The possible membership changes.
    pub members: Vec<ActionVm>,
    /// The text of the field for several changes at once.
    pub typed_changes: String,
}

/// The context menu of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeMenuVm {
    pub name: String,
    pub at: Point,
    pub actions: Vec<ActionVm>,
}

/// Returns whether a right click on a node opens its menu, and not that of the browser.
pub fn offers_menu(screen: Screen) -> bool {
    screen.offers.actions.has_panels && screen.offers_why()
}

/// Builds the context menu, if it is open: the common actions, and *More*.
pub fn node_menu(
    scene: Scene,
    screen: Screen,
    selection: &Selection,
    client: &ClientState,
) -> Option<NodeMenuVm> {
    let (at, view) = (selection.menu?, scene.run.node(selection.node?)?);
    let mut actions = actions::primary(scene, screen, &view);
    let common = [&buttons::PROPOSE_HERE, &buttons::PAUSE, &buttons::RESUME].map(|it| it.name);
    let secondary = actions::secondary(scene, client, &view).into_iter();
    actions.extend(secondary.filter(|it| common.contains(&it.name)));
    actions.extend(actions::explain(scene, screen, view.id));
    if screen.panel() != Some(Panel::Node) {
        actions.push(ActionVm {
            name: "more",
            label: scene.text(keys::NODE_MORE),
            title: None,
            shortcut: "›",
            action: View::Open(Panel::Node).into(),
        });
    }
    Some(NodeMenuVm { name: labels::node(view.id), at, actions })
}

/// Builds the action bar for the highlighted node.
pub fn node(scene: Scene, screen: Screen) -> NodeVm {
    let no_selection = NodeVm {
        title: None,
        actions: Vec::new(),
        overflow: Vec::new(),
        has_more: screen.offers.actions.has_toolbar,
        is_more_open: screen.panel() == Some(Panel::Node),
        help: scene.text(if scene.accepts_input {
            keys::NODE_NONE
        } else {
            keys::NODE_NONE_READ_ONLY
        }),
    };
    let Some(view) = screen.highlighted_node().and_then(|id| scene.run.node(id)) else {
        return no_selection;
    };
    let (actions, overflow) = split_common_actions(scene, screen, &view);
    NodeVm {
        title: Some((labels::node(view.id), inactivity_reason(scene.locale, &view))),
        actions,
        overflow,
        has_more: screen.offers.actions.has_toolbar || screen.offers.actions.has_panels,
        ..no_selection
    }
}

/// Returns the common actions that fit in the bar, and those that do not.
fn split_common_actions(
    scene: Scene,
    screen: Screen,
    view: &NodeView,
) -> (Vec<ActionVm>, Vec<ActionVm>) {
    let mut actions = actions::primary(scene, screen, view);
    let room = Contents::of(screen).node_action_count;
    let overflow = actions.split_off(room.min(actions.len()));
    (actions, overflow)
}

/// Explains that a node has panicked, is down or is paused. The text is empty if it is running.
fn inactivity_reason(locale: Locale, view: &NodeView) -> String {
    match &view.host.panic {
        Some(reason) => locale.format(keys::NODE_PANICKED, args![reason]),
        None if !view.up => locale.get(keys::NODE_IS_DOWN).into_owned(),
        None if view.paused => locale.get(keys::NODE_IS_PAUSED).into_owned(),
        None => String::new(),
    }
}

/// Builds the node panel. Returns `None` if no node is selected, or if the run accepts no input.
pub fn node_panel(
    scene: Scene,
    screen: Screen,
    selection: &Selection,
    client: &ClientState,
) -> Option<NodePanelVm> {
    if !scene.accepts_input {
        return None;
    }
    let view = selection.node.and_then(|id| scene.run.node(id))?;
    let (_, mut machine) = split_common_actions(scene, screen, &view);
    let contents = Contents::of(screen);
    if contents.is_cause_under_more && screen.offers.actions.can_cause_rejection {
        machine.push(contents.cause(scene));
    }
    machine.extend(actions::secondary(scene, client, &view));
    machine.extend(actions::explain(scene, screen, view.id));
    let needs_crashes = screen.goal_tools().is_some_and(|it| it.contains(&Tool::CrashStages));
    let crashes = (needs_crashes && view.up).then(|| actions::crashes(scene, &view));
    let settings = settings::rows_of(scene, Scope::Node(view.id)).into_iter();
    let settings =
        settings.map(|row| SettingRowVm { help: scene.text(keys::NODE_DISK_HELP), ..row });
    Some(NodePanelVm {
        crashes: crashes.unwrap_or_default(),
        name: labels::node(view.id),
        machine,
        settings: settings.collect(),
        membership: actions::describe_membership(scene, &view),
        members: actions::membership_changes(scene, selection, &view),
        typed_changes: client.membership_changes.clone(),
    })
}
