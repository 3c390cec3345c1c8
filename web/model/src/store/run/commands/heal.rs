//! Heals the network, and keeps the delay and loss that the user has set for all links.

use crate::i18n::keys;
use crate::store::run::player::Player;
use crate::store::run::undo::action_name::ActionName;
use cluster::input::{Input, LinkSettings, MessageInput, NetworkInput, Setting};
use cluster::view::NetworkFault;
use timeline::lab::Lab;

/// The rate, per thousand, at which a link loses every message and so counts as cut.
const TOTAL_LOSS: u16 = 1_000;

impl Player<'_> {
    /// The simulator's `heal` also resets the settings of all links, so it is used only if the user
    /// has not changed them. A goal always gets it, because its author allows and counts commands.
    pub(super) fn heal(&mut self) {
        let settings = self.run.changed_settings().into_iter().find_map(|input| match input {
            Input::Set(Setting::Link { settings, .. }) => Some(settings),
            _ => None,
        });
        let is_kept = |it: &LinkSettings| it.loss != Some(TOTAL_LOSS) && self.task.is_none();
        let Some(settings) = settings.filter(is_kept) else {
            return self.apply_input(Input::Network(NetworkInput::Heal));
        };
        let repairs = repairs(self.run.lab(), settings);
        if repairs.is_empty() {
            self.notices.inform(keys::NOTICE_HEAL_KEEPS_SETTINGS, Vec::new());
        } else if self.try_apply_inputs(repairs) {
            self.run.undo_stack.name_last(ActionName::new(keys::ACTION_RECONNECTION));
        }
    }
}

/// Returns the inputs that give every link the `settings`, release all messages and restore all
/// links. Restoring comes last, because the narration is about the last input.
fn repairs(lab: &Lab, settings: LinkSettings) -> Vec<Input> {
    let (mut lab, mut inputs) = (lab.clone(), Vec::new());
    let everyone = vec![Vec::from_iter(lab.node_summaries().iter().map(|node| node.id))];
    let repair = |fault: NetworkFault| match fault {
        NetworkFault::Rules { link: None, .. } => None,
        NetworkFault::Rules { .. } => Some(Input::Set(Setting::Link { link: None, settings })),
        NetworkFault::LinkHeld { from, to } => {
            Some(Input::Network(NetworkInput::HoldLink { from, to, on: false }))
        }
        NetworkFault::MessageHeld { message } => {
            Some(Input::Message(message, MessageInput::Release))
        }
        NetworkFault::Cut { .. } => {
            Some(Input::Network(NetworkInput::Partition { groups: everyone.clone() }))
        }
    };
    // One input can repair several faults, and the cuts are listed first.
    while let Some(input) = lab.network_faults().into_iter().rev().find_map(repair) {
        lab.apply(&input);
        inputs.push(input);
    }
    inputs
}
