//! Applies commands such as crash, isolate and restart to the cluster, and turns rejected inputs
//! into notices.
mod heal;
mod rehearsed;
mod rejection;
mod split_vote;
mod start;
mod stopped_clock;
use super::RunState;
use super::player::Player;
use super::selection::Selection;
use crate::i18n::{Key, args, keys};
use crate::store::base::notice::{Args, NoticeText, Offer};
pub(in crate::store) use rejection::CausedRejection;
use sorting::SortWithKey;
pub(in crate::store) use split_vote::CausedSplitVote;

use super::undo::Cursor;
use crate::action::{Command, Run, Shortcut};
use crate::store::base::notice;
use cluster::input::{Input, InputError, MessageId, MessageInput, NetworkInput, NodeInput};
use raft_core::raftpb::conf_changes_from_str;
use raft_core::{ConfChangeType, ConfChangeV2, StateType};
use timeline::ACTION_LIMIT;

/// Applies the user's commands, which often refer to the selected node or message.
pub(in crate::store) struct Commands<'a> {
    pub player: Player<'a>,
    pub selection: &'a mut Selection,
}

impl Commands<'_> {
    /// Shows a notice that explains why a command has no effect.
    pub(super) fn decline(&mut self, key: Key, args: Args) {
        self.player.notices.inform(key, args);
    }

    pub(in crate::store) fn reduce(&mut self, command: Command) {
        self.selection.has_acted |= is_on_node_or_link(&command);
        match command {
            Command::Input(input) => self.player.apply_input(*input),
            Command::Heal => self.player.heal(),
            Command::Partition => self.apply_partition(),
            Command::ChangeMembership(text) => self.change_membership(&text),
            Command::Set { scope, name, text } => self.player.set_from_text(scope, name, &text),
            Command::OnSelected(shortcut) => self.apply_shortcut(shortcut),
            Command::Load(_) | Command::ToggleRandomFaults
                if !self.player.offers.actions.offers_load => {}
            Command::Load(rate) => self.set_load(rate),
            Command::ToggleRandomFaults => self.player.toggle_random_faults(),
            Command::StopTimers(stops) => self.player.stop_timers(stops),
            Command::CauseRejection => self.cause_rejection(),
            Command::CauseSplitVote => self.cause_split_vote(),
            Command::Start(action) => self.play_start_action(action),
        }
    }

    /// A new rate keeps the client's node, so that only the rate changes.
    fn set_load(&mut self, rate: u64) {
        let cluster = self.player.run.lab().cluster();
        let node = cluster.and_then(|it| it.load()).map(|(_, node)| node);
        self.player.apply_input(Input::load(rate, node));
    }

    /// Parses membership changes such as `v4 r3` and proposes them together through
    /// [`Selection::default_via`]. Shows a notice instead if the text is invalid, adds a node that
    /// does not exist, or no node is running.
    pub(super) fn change_membership(&mut self, text: &str) {
        let Some(node) = self.selection.default_via(self.player.run) else {
            return self.decline(keys::NOTICE_NOBODY_UP, Vec::new());
        };
        let changes = conf_changes_from_str(text).unwrap_or_default();
        if changes.is_empty() {
            let text = notice::excerpt(text);
            return self.decline(keys::NOTICE_CHANGES, vec![("text", text)]);
        }
        for change in &changes {
            let (node, kind) = (change.node_id, change.change_type);
            if kind != ConfChangeType::ConfChangeRemoveNode && self.player.run.node(node).is_none()
            {
                return self
                    .decline(keys::NOTICE_START_NODE_FIRST, vec![("node", node.to_string())]);
            }
        }
        let change = ConfChangeV2 { changes, ..ConfChangeV2::default() };
        self.player.apply_input(Input::Node(node, NodeInput::ProposeConfChange { change }));
    }

    /// Applies a shortcut to the selected node or message. `Isolate` reconnects a node that is
    /// already isolated, and `Restart` prefers a node that is down. Shows a notice if nothing
    /// suitable is selected.
    fn apply_shortcut(&mut self, shortcut: Shortcut) {
        let (node, message) = (self.selection.node, self.selection.message.map(MessageId));
        let input = match shortcut {
            Shortcut::Crash => node.map(|node| Input::Node(node, NodeInput::Crash)),
            Shortcut::Restart => self
                .selection
                .node_to_restart(self.player.run)
                .map(|node| Input::Node(node, NodeInput::Restart)),
            Shortcut::Campaign => node.map(|node| Input::Node(node, NodeInput::Campaign)),
            Shortcut::Isolate => match node.filter(|node| self.player.run.is_isolated(*node)) {
                Some(node) => return self.player.reconnect(node),
                None => node.map(|node| Input::Network(NetworkInput::Isolate { node })),
            },
            Shortcut::Deliver => {
                message.map(|message| Input::Message(message, MessageInput::Deliver))
            }
            Shortcut::Drop => message.map(|message| Input::Message(message, MessageInput::Drop)),
        };
        match (input, shortcut) {
            (Some(input), _) => self.player.apply_input(input),
            (None, Shortcut::Deliver | Shortcut::Drop) => {
                self.decline(keys::NOTICE_SELECT_MESSAGE, Vec::new())
            }
            (None, _) => self.decline(keys::NOTICE_SELECT_NODE, Vec::new()),
        }
    }
}

fn is_on_node_or_link(command: &Command) -> bool {
    match command {
        Command::Input(input) => matches!(**input, Input::Node(..) | Input::Network(_)),
        Command::Partition => true,
        Command::OnSelected(shortcut) => !matches!(shortcut, Shortcut::Deliver | Shortcut::Drop),
        _ => false,
    }
}

impl Selection {
    /// Returns the node that the restart shortcut applies to: the selected node if it is down, else
    /// the first node that is down, else the selected node.
    pub(crate) fn node_to_restart(&self, run: &RunState) -> Option<u64> {
        let selected = self.node;
        let nodes = run.lab().nodes();
        let mut down = nodes.iter().filter(|node| !node.up).map(|node| node.id);
        let selected_down = down.clone().find(|node| Some(*node) == selected);
        selected_down.or(down.next()).or(selected)
    }
}

impl Player<'_> {
    /// Applies one input as an undoable command. Shows a notice if it is rejected.
    pub(super) fn apply_input(&mut self, input: Input) {
        self.try_apply_inputs([input]);
    }

    /// Restores the node's links as one undoable command. Links to other nodes that were explicitly
    /// isolated stay cut.
    fn reconnect(&mut self, node: u64) {
        let position = self.run.position();
        let inputs = self.run.timeline.inputs().actions();
        let isolated: Vec<u64> = inputs
            .filter_map(|(at, input)| match input {
                Input::Network(NetworkInput::Isolate { node }) if at < position => Some(*node),
                _ => None,
            })
            .filter(|other| *other != node && self.run.is_isolated(*other))
            .collect();
        let should_restore = |(from, to): &(u64, u64)| {
            let stays_cut = isolated.contains(from) || isolated.contains(to);
            (*from == node || *to == node) && !stays_cut
        };
        let cuts = self.run.lab().cuts();
        let mut restored: Vec<_> = cuts.into_iter().filter(should_restore).collect();
        restored.sort_with_key(|(from, _)| *from == node);
        let uncut = |(from, to)| Input::Network(NetworkInput::Uncut { from, to });
        self.try_apply_inputs(restored.into_iter().map(uncut));
    }

    /// Applies inputs as one undoable command and returns whether all were accepted. Stops with a
    /// notice at the first rejected input, without reverting the earlier ones. A read-only embed
    /// rejects every input.
    ///
    /// At an earlier position than the end, this starts a new branch and shows a notice that the
    /// old branch is kept.
    pub(super) fn try_apply_inputs(&mut self, inputs: impl IntoIterator<Item = Input>) -> bool {
        let start = self.push_inputs(inputs.into_iter().collect());
        start.map(|(before, branches)| self.after_input(before, branches)).is_some()
    }

    /// Like [`try_apply_inputs`](Self::try_apply_inputs), for inputs that the user has not asked
    /// for. Undo does not offer them.
    pub(super) fn try_apply_own_inputs(&mut self, inputs: Vec<Input>) -> bool {
        self.push_inputs(inputs).map(|(_, branches)| self.follow_inputs(branches)).is_some()
    }

    /// Returns the cursor and the number of branches before the inputs, if all were accepted.
    fn push_inputs(&mut self, inputs: Vec<Input>) -> Option<(Cursor, usize)> {
        if self.offers.actions.is_readonly {
            self.notices.inform(keys::REFUSAL_READONLY, Vec::new());
            return None;
        }
        // While a step is animated, the diagram lags behind. Finish the step first, because the
        // user does not intend to branch off in the middle of it.
        if let Some(position) = self.step_target() {
            self.seek(position);
        }
        // No action can come before the first starts of the members.
        let starts = self.run.lab().cluster().map_or(0, |it| it.last_bootstrap_index() as usize);
        if self.run.position() < starts {
            self.seek(starts);
        }
        let branches = self.run.timeline.branches().len();
        let before = self.run.cursor();
        let result = inputs.into_iter().try_for_each(|input| {
            self.run.check_has_effect(&input)?;
            self.run.timeline.push(input).map_err(|error| rejection_notice(&error))
        });
        result.map_err(|notice| self.notices.show(notice)).ok()?;
        Some((before, branches))
    }

    /// Finishes a command of the user whose inputs were applied, and records it for Undo. `before`
    /// and `branches` are the cursor and the number of branches before the inputs.
    pub fn after_input(&mut self, before: Cursor, branches: usize) {
        self.run.user.is_received = false;
        self.record_undo(self.run.last_input_name(), before);
        self.follow_inputs(branches);
    }

    /// Marks the run as changed, expires the notices and reports a branch beyond the earlier
    /// number of `branches`.
    pub(super) fn follow_inputs(&mut self, branches: usize) {
        (self.run.user.has_moved, self.run.user.has_input) = (true, true);
        self.run.user.demonstrations.end();
        self.playback.cancel_plan();
        self.run.update_notes_validity();
        self.notices.expire();
        if self.run.timeline.branches().len() > branches && self.offers.actions.has_routine_notices
        {
            let previous = Run::SwitchBranch(self.run.timeline.branches().len() - 1);
            let offer = Offer::new(keys::NOTICE_PREVIOUS_BRANCH, previous);
            self.notices.inform_and_offer(keys::NOTICE_FORKED, Vec::new(), offer);
        }
        let goal = self.open_goal();
        self.show_position();
        if self.playback.is_playing_freely(self.run) && self.run.stop(self.shown).is_some() {
            self.hold();
        }
        if let Some(goal) = goal {
            self.follow_input(&goal);
        }
    }
}

impl RunState {
    /// Returns whether all links to and from the node are cut.
    pub(crate) fn is_isolated(&self, node: u64) -> bool {
        self.node(node).is_some_and(|view| view.isolated)
    }

    /// Rejects a heal, campaign, partition or setting that would change nothing, because there
    /// would be nothing to narrate.
    fn check_has_effect(&self, input: &Input) -> Result<(), NoticeText> {
        let lab = self.lab();
        let may_change_nothing = matches!(
            *input,
            Input::Network(NetworkInput::Heal | NetworkInput::Partition { .. })
                | Input::Node(_, NodeInput::Campaign)
                | Input::Set(_)
                | Input::AsyncWrites { .. }
        );
        if !may_change_nothing || lab.check(input).is_err() {
            return Ok(());
        }
        let mut after = lab.clone();
        after.apply(input);
        match (after == *lab, input) {
            (false, _) => Ok(()),
            (true, Input::Network(NetworkInput::Heal)) => {
                Err(NoticeText::info(keys::NOTICE_NOTHING_CUT, Vec::new()))
            }
            (true, Input::Node(node, NodeInput::Campaign)) => Err(self.campaign_rejection(*node)),
            (true, _) => Err(NoticeText::info(keys::NOTICE_NO_EFFECT, Vec::new())),
        }
    }

    /// Returns the notice that explains why the node cannot start an election.
    fn campaign_rejection(&self, node: u64) -> NoticeText {
        let key = match self.node(node).map(|view| view.role) {
            Some(StateType::Leader) => keys::NOTICE_LEADS_ALREADY,
            _ => keys::NOTICE_MAY_NOT_STAND,
        };
        NoticeText::info(key, vec![("node", node.to_string())])
    }
}

/// Returns the notice that explains why the simulator rejected an input.
pub(crate) fn rejection_notice(error: &InputError) -> NoticeText {
    let node_arg = |node: &u64| vec![("node", node.to_string())];
    let (key, args) = match error {
        InputError::UnknownNode { node } => (keys::REFUSAL_UNKNOWN_NODE, node_arg(node)),
        InputError::NodeDown { node } => (keys::REFUSAL_NODE_DOWN, node_arg(node)),
        InputError::NodeUp { node } => (keys::REFUSAL_NODE_UP, node_arg(node)),
        InputError::UnknownMessage { .. } => (keys::REFUSAL_UNKNOWN_MESSAGE, Vec::new()),
        InputError::NothingToDo { node } => (keys::REFUSAL_NOTHING_TO_DO, node_arg(node)),
        InputError::EmptyProposal => (keys::REFUSAL_EMPTY_PROPOSAL, Vec::new()),
        InputError::ProposalTooLong { bytes, limit } => {
            (keys::REFUSAL_PROPOSAL_TOO_LONG, args![bytes, limit].to_vec())
        }
        InputError::NothingScheduled => (keys::REFUSAL_NOTHING_SCHEDULED, Vec::new()),
        InputError::RunIsFull { limit } if *limit == ACTION_LIMIT => {
            (keys::REFUSAL_TOO_MANY_ACTIONS, args![limit].to_vec())
        }
        InputError::RunIsFull { limit } => (keys::REFUSAL_RUN_IS_FULL, args![limit].to_vec()),
        InputError::NothingToSet => (keys::REFUSAL_NOTHING_TO_SET, Vec::new()),
        InputError::NotYet => (keys::REFUSAL_NOT_YET, Vec::new()),
        InputError::ScriptRuns => (keys::REFUSAL_SCRIPT_RUNS, Vec::new()),
        InputError::TraceIsOver => (keys::REFUSAL_TRACE_IS_OVER, Vec::new()),
        InputError::NoSuchLink { from, to } => {
            (keys::REFUSAL_NO_SUCH_LINK, args![from, to].to_vec())
        }
        InputError::NodePaused { node } => (keys::MACHINE_REFUSED_PAUSED, node_arg(node)),
        InputError::NotPaused { node } => (keys::MACHINE_REFUSED_NOT_PAUSED, node_arg(node)),
        InputError::DiskStalled { node } => (keys::MACHINE_REFUSED_STALLED, node_arg(node)),
        InputError::NothingToSnapshot { node, index } => {
            (keys::MACHINE_REFUSED_SNAPSHOT, args![node, index].to_vec())
        }
        InputError::TooManyNodes { limit } => (keys::MACHINE_REFUSED_NODES, args![limit].to_vec()),
        InputError::NoSuchMember { node, limit } => {
            (keys::MACHINE_REFUSED_MEMBER, args![node, limit].to_vec())
        }
        InputError::BadSetting(error) => (keys::MACHINE_REFUSED_SETTING, args![error].to_vec()),
        InputError::MessageHeld { .. } => (keys::REFUSAL_MESSAGE_HELD, Vec::new()),
        InputError::MessageNotHeld { .. } => (keys::REFUSAL_MESSAGE_NOT_HELD, Vec::new()),
        InputError::ClockOff => (keys::REFUSAL_CLOCK_OFF, Vec::new()),
        InputError::EmptyGroup => (keys::REFUSAL_EMPTY_GROUP, Vec::new()),
        InputError::NodeInTwoGroups { node } => (keys::REFUSAL_NODE_IN_TWO_GROUPS, node_arg(node)),
        InputError::OutOfRange { name, value, allowed: (low, high) } => {
            (keys::REFUSAL_OUT_OF_RANGE, args![name, value, low, high].to_vec())
        }
        InputError::NoRange { name, range: (from, to), allowed: (low, high) } => {
            (keys::REFUSAL_NO_RANGE, args![name, from, to, low, high].to_vec())
        }
        InputError::BadKey => (keys::REFUSAL_BAD_KEY, Vec::new()),
        InputError::NoLease => (keys::REFUSAL_NO_LEASE, Vec::new()),
    };
    NoticeText::info(key, args)
}
