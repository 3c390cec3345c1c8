//! The commands that move messages and run the hosts' stages without the clock.
use super::Player;
use crate::pattern::{self, Pattern};
use cluster::Cluster;
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, MessageInput, NodeInput};
use cluster::view::{HostStage, HostThread};
use etcd_scripts::ScriptError;
use raft_core::NodeId;

impl Player {
    /// Applies a stage input repeatedly until the host has completed the stage `last`.
    pub(super) fn run_stages_until(
        &mut self,
        input: &Input,
        last: HostStage,
    ) -> Result<(), ScriptError> {
        let done = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { stage, .. }) if *stage == last);
        loop {
            self.push(input.clone())?;
            if self.run.timeline.events().iter().any(done) {
                return Ok(());
            }
        }
    }

    /// Alternates between running the stages of `nodes` and delivering the messages addressed to
    /// them, until nothing is left to do. Held messages stay in flight.
    pub(super) fn stabilize(&mut self, nodes: &[NodeId]) -> Result<(), ScriptError> {
        loop {
            let before = self.run.timeline.position();
            for &node in nodes {
                self.push_while_possible(node, NodeInput::Stage)?;
                for thread in [HostThread::Append, HostThread::Apply] {
                    self.push_while_possible(node, NodeInput::ThreadStage { thread })?;
                }
            }
            for &node in nodes {
                let messages = self.run.timeline.lab().messages();
                self.spend(messages.len())?;
                for message in messages {
                    if message.to == node && !message.held {
                        self.push(Input::Message(message.id, MessageInput::Deliver))?;
                    }
                }
            }
            if self.run.timeline.position() == before {
                return Ok(());
            }
        }
    }

    fn push_while_possible(&mut self, node: NodeId, input: NodeInput) -> Result<(), ScriptError> {
        let input = Input::Node(node, input);
        while self.run.timeline.lab().check(&input).is_ok() {
            self.push(input.clone())?;
        }
        Ok(())
    }

    /// Applies `action` to every message that `pattern` selects. An empty selection is accepted if
    /// the pattern has `if-any` or `all`. Otherwise it is an error if the pattern has an id or a
    /// position, and a warning if not.
    pub(super) fn apply_to_messages(
        &mut self,
        action: MessageInput,
        pattern: &Pattern,
    ) -> Result<(), ScriptError> {
        let lab = self.run.timeline.lab();
        self.spend(lab.cluster().map_or(0, Cluster::message_count))?;
        let chosen = pattern.select(&pattern::candidates(action, lab));
        if chosen.is_empty() && !pattern.if_any && !pattern.selects_all() {
            let verb = pattern::command_name(action);
            let location = match action {
                MessageInput::Hold => "is in flight and not yet held",
                MessageInput::Release => "is held",
                _ => "is in flight",
            };
            let reason = format!(
                "nothing to {verb}: no matching message {location}; add `if-any` if this is \
                 expected"
            );
            if pattern.identifies_one_message() {
                return Err(self.reject(reason));
            }
            self.warn(reason);
        }
        for message in chosen {
            self.push(Input::Message(message, action))?;
        }
        Ok(())
    }
}
