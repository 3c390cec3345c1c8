//! The buttons on a goal card, which offer the actions that its solution uses.
use crate::action::{Action, Client, Command, Export, Panel, Select, View};
use crate::i18n::{args, keys};
use crate::mode::GoalActions;
use crate::store::Store;
use crate::store::study::lesson::{Lesson, Tool};
use crate::view_model::Scene;
use crate::view_model::toolbar::{node, propose};

/// The actions on a goal card.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ToolsVm {
    /// Explains that the options of an embed hide the actions.
    pub note: Option<String>,
    pub buttons: Vec<ToolVm>,
}

/// A button on a goal card.
#[derive(Clone, Debug, PartialEq)]
pub struct ToolVm {
    /// The `data-name` attribute.
    pub name: &'static str,
    pub label: String,
    /// The keyboard shortcut, or empty.
    pub shortcut: &'static str,
    pub action: Action,
    /// Whether the button's panel is open, if it has one.
    pub is_open: Option<bool>,
}

impl ToolVm {
    fn new(name: &'static str, label: String, shortcut: &'static str, action: Action) -> Self {
        ToolVm { name, label, shortcut, action, is_open: None }
    }
}

/// Builds the actions of the goal card.
pub(super) fn tools(store: &Store, lesson: &Lesson) -> ToolsVm {
    let (scene, view) = (store.scene(), &store.view);
    let has_proposal = match scene.offers.study.goal_actions {
        GoalActions::None => return ToolsVm::default(),
        GoalActions::Note { has_link } => return full_app_note(scene, has_link),
        GoalActions::Buttons { has_proposal } => has_proposal,
    };
    // A learner who has cut a link must be able to restore it, even if the solution never does.
    let heal = scene.run.has_cut_link().then_some(Tool::Heal);
    let propose = has_proposal.then(|| {
        let label = propose::propose_label(scene, &store.selection);
        ToolVm::new("propose", label, "P", Client::ProposeDraft.into())
    });
    let mut buttons = Vec::from_iter(propose);
    buttons.extend(needed_node_actions(store, lesson));
    for tool in lesson.tools.iter().copied().chain(heal) {
        let button = button(scene, view.panel, tool);
        if buttons.iter().all(|it| it.action != button.action) {
            buttons.push(button);
        }
    }
    ToolsVm { note: None, buttons }
}

fn full_app_note(scene: Scene, has_link: bool) -> ToolsVm {
    let (label, action) = (scene.text(keys::TIME_WHOLE), Export::OpenFullApp.into());
    let link = ToolVm::new("goal-full-app", label, "↗", action);
    ToolsVm {
        note: Some(scene.text(keys::LESSON_ACTIONS_IN_FULL_APP)),
        buttons: Vec::from_iter(has_link.then_some(link)),
    }
}

/// Returns the actions on the selected node that the solution uses, if the toolbar has no room for
/// them.
fn needed_node_actions(store: &Store, lesson: &Lesson) -> Vec<ToolVm> {
    let (scene, screen) = (store.scene(), store.screen());
    let bar = node::node(scene, screen);
    let Some((node, _)) = bar.title else {
        return Vec::new();
    };
    let needed = bar.overflow.into_iter().filter(|it| lesson.node_buttons.contains(&it.name));
    let tool = |action: node::ActionVm| {
        let label = scene.fill(keys::LESSON_TOOL_ON_NODE, args![action = action.label, node]);
        ToolVm::new("goal-node-action", label, action.shortcut, action.action)
    };
    needed.map(tool).collect()
}

fn button(scene: Scene, open: Option<Panel>, tool: Tool) -> ToolVm {
    let (name, label, shortcut) = match tool {
        Tool::Partition => ("goal-partition", keys::NETWORK_PARTITION, "N"),
        Tool::Links => ("goal-links", keys::NETWORK_LINKS, ""),
        Tool::Heal => ("goal-heal", keys::NETWORK_HEAL, "H"),
        Tool::Requests => ("goal-requests", keys::REQUESTS_TITLE, "Q"),
        Tool::Settings => ("goal-settings", keys::SETTINGS_TITLE, "S"),
        Tool::More | Tool::CrashStages => ("goal-more", keys::NODE_MORE, "›"),
        Tool::Message => ("goal-message", keys::LESSON_SELECT_MESSAGE, "M"),
    };
    let action = match tool.panel() {
        Some(panel) => View::Open(panel).into(),
        None if tool == Tool::Heal => Command::Heal.into(),
        None => Select::NextMessage.into(),
    };
    ToolVm {
        is_open: tool.panel().map(|panel| open == Some(panel)),
        ..ToolVm::new(name, scene.text(label), shortcut, action)
    }
}
