//! The controls that a goal needs, derived from the inputs of its worked solution.
use crate::action::Panel;
use cluster::input::{Input, NetworkInput, NodeInput, Setting};
use timeline::Timeline;

/// A control that a goal card offers. The common actions on a node are not among them, because the
/// node's action bar is always beside a goal card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Partition,
    /// The controls of single links.
    Links,
    Heal,
    Requests,
    Settings,
    /// The less common actions on a node.
    More,
    /// The buttons that crash a node after a stage of a `Ready`. This tool adds them to the node
    /// panel.
    CrashStages,
    /// The actions on a selected message.
    Message,
}

impl Tool {
    /// Returns the tools for the inputs from position `from` on, in the order of their first use.
    pub(super) fn used_from(timeline: &Timeline, from: usize) -> Vec<Tool> {
        let inputs = timeline.inputs().interventions();
        let mut tools = Vec::new();
        for (_, input) in inputs.filter(|(at, _)| *at >= from) {
            tools.extend(Tool::for_input(input).filter(|tool| !tools.contains(tool)));
        }
        tools
    }

    fn for_input(input: &Input) -> Option<Tool> {
        Some(match *input {
            Input::Next | Input::Wait { .. } | Input::SetClock { .. } | Input::Load { .. } => {
                return None;
            }
            Input::AddNode => Tool::More,
            Input::Message(..) => Tool::Message,
            Input::Set(Setting::Link { .. }) => Tool::Links,
            Input::Set(_) | Input::AsyncWrites { .. } => Tool::Settings,
            Input::Network(ref input) => match input {
                NetworkInput::Isolate { .. } => return None,
                NetworkInput::Cut { .. } | NetworkInput::Partition { .. } => Tool::Partition,
                NetworkInput::Uncut { .. } | NetworkInput::HoldLink { .. } => Tool::Links,
                NetworkInput::Heal => Tool::Heal,
            },
            Input::Node(_, ref input) => match input {
                NodeInput::Ask { .. } => Tool::Requests,
                NodeInput::CrashAfter { .. } => Tool::CrashStages,
                NodeInput::Tick
                | NodeInput::ProposeConfChange { .. }
                | NodeInput::Pause
                | NodeInput::LoseDisk
                | NodeInput::StallDisk { .. }
                | NodeInput::TransferLeader { .. }
                | NodeInput::ForgetLeader
                | NodeInput::TakeSnapshot => Tool::More,
                NodeInput::Stage
                | NodeInput::ThreadStage { .. }
                | NodeInput::Campaign
                | NodeInput::Propose { .. }
                | NodeInput::Crash
                | NodeInput::Restart
                | NodeInput::Resume
                | NodeInput::ReportUnreachable { .. } => return None,
            },
        })
    }

    /// Returns the panel that the tool's button opens.
    pub(crate) fn panel(self) -> Option<Panel> {
        match self {
            Tool::Partition => Some(Panel::Network),
            Tool::Links => Some(Panel::Links),
            Tool::Requests => Some(Panel::Requests),
            Tool::Settings => Some(Panel::Settings),
            Tool::More | Tool::CrashStages => Some(Panel::Node),
            Tool::Heal | Tool::Message => None,
        }
    }
}

/// Returns the names of the buttons in a node's action bar that are needed for the inputs from
/// position `from` on. The bar's first button is left out, because it is always visible.
pub(super) fn node_buttons(timeline: &Timeline, from: usize) -> Vec<&'static str> {
    let inputs = timeline.inputs().interventions().filter(|(at, _)| *at >= from);
    let buttons = |(_, input): (usize, &Input)| match input {
        Input::Network(NetworkInput::Isolate { .. }) => &["isolate", "reconnect"][..],
        Input::Node(_, NodeInput::Campaign) => &["time-out"],
        _ => &[],
    };
    inputs.flat_map(buttons).copied().collect()
}
