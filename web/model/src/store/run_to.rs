//! *Run to a function*: moves to the nearest step in which a chosen function runs.
use super::notice::Offer;
use crate::action::{Direction, Time};
use crate::i18n::{Locale, args, keys};
use crate::store::inspection::Inspector;
use crate::store::{Playback, RunState};
use cluster::input::Input;
use inspector::catalogue::FUNCTIONS;
use raft_core::NodeId;
use timeline::lab::Lab;
use timeline::{SEARCH_LIMIT, Timeline};

/// The maximum number of recorded steps that one search replays, so that the page stays responsive.
const MAX_SEARCHED_STEPS: usize = 10_000;

/// The function to run to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breakpoint {
    /// The function's name in etcd.
    pub function: &'static str,
    /// The node on which it must run. `None` means any node.
    pub node: Option<NodeId>,
}

impl Default for Breakpoint {
    /// Returns the function that backs off after a rejection, on any node.
    fn default() -> Self {
        Breakpoint {
            function: "MaybeDecrTo",
            node: None,
        }
    }
}

impl Breakpoint {
    /// Seeks to the nearest step that calls the function, and returns the index of that call. A
    /// forward search that gets to the end of the recorded steps also runs new ones.
    pub(super) fn find(self, timeline: &mut Timeline, direction: Direction) -> Option<usize> {
        let limit = match next_search_start(timeline, direction) {
            Some(_) => MAX_SEARCHED_STEPS,
            None => usize::MAX,
        };
        let name = recorded_name(self.function, timeline.lab());
        timeline.find_call(name, self.node, direction, limit)
    }
}

/// Returns the name under which `lab` records a function. A simulated host calls the methods of
/// `MemoryStorage` through `raftStorage`, as raftexample does.
pub(super) fn recorded_name(function: &'static str, lab: &Lab) -> &'static str {
    let method = function.strip_prefix("MemoryStorage.");
    let method = method.filter(|_| lab.cluster().is_some());
    let mut names = FUNCTIONS.iter().map(|function| function.name);
    method
        .and_then(|method| names.find(|name| name.strip_prefix("raftStorage.") == Some(method)))
        .unwrap_or(function)
}

/// Returns where to continue if a search from the current position finds nothing, or `None` if that
/// search covers all recorded steps in its direction.
fn next_search_start(timeline: &Timeline, direction: Direction) -> Option<usize> {
    let start = match direction {
        Direction::Next => timeline.position() + MAX_SEARCHED_STEPS,
        Direction::Previous => timeline.position().saturating_sub(MAX_SEARCHED_STEPS),
    };
    (1..timeline.len()).contains(&start).then_some(start)
}

impl Playback {
    /// Returns the function to run to. A node that this run does not have counts as any node.
    pub fn breakpoint(&self, run: &RunState) -> Breakpoint {
        let chosen = self.breakpoint;
        let node = chosen.node.filter(|id| run.node(*id).is_some());
        Breakpoint { node, ..chosen }
    }
}

impl Breakpoint {
    /// Returns the name of the function, with its node if one is chosen.
    pub fn describe(self, locale: Locale) -> String {
        let Breakpoint { function, node } = self;
        match node {
            Some(node) => locale.format(keys::RUN_TO_ON_NODE, args![function, node]),
            None => function.to_owned(),
        }
    }
}

impl Inspector<'_> {
    /// Pauses, moves to the nearest step in which the function runs, and selects the call. The
    /// search starts at `from`, or else at the current position. If it finds nothing, the run is
    /// unchanged and a notice says so.
    pub(super) fn run_to_breakpoint(&mut self, direction: Direction, from: Option<usize>) {
        self.player.playback.pause();
        let breakpoint = self.player.playback.breakpoint(self.player.run);
        if direction == Direction::Next && self.player.run.is_reached_with_clock(breakpoint) {
            self.player.start_clock();
        }
        let here = self.player.run.position();
        let timeline = &mut self.player.run.timeline;
        timeline.seek(from.unwrap_or(here));
        if let Some(index) = breakpoint.find(timeline, direction) {
            self.player.run.has_user_moved = true;
            self.player.notices.remove_offers();
            self.player.show_position();
            return self.select_call(index);
        }
        let next_start = next_search_start(timeline, direction);
        timeline.seek(here);
        self.player.playback.display_ms = self.player.run.now_ms();
        self.notify_not_reached(direction, next_start);
    }

    /// Reports a failed search, and offers to continue at `next_start` if steps are left.
    fn notify_not_reached(&mut self, direction: Direction, next_start: Option<usize>) {
        let breakpoint = self.player.playback.breakpoint(self.player.run);
        let function = ("function", breakpoint.describe(self.player.locale));
        let Some(start) = next_start else {
            self.player.notices.remove_offers();
            let key = match direction {
                Direction::Next => keys::RUN_TO_NONE_AHEAD,
                Direction::Previous => keys::RUN_TO_NONE_BEFORE,
            };
            return self
                .player
                .notices
                .inform(key, vec![function, ("count", SEARCH_LIMIT.to_string())]);
        };
        let from = Some(start);
        let offer = Offer::new(keys::RUN_TO_FURTHER, Time::RunTo { direction, from });
        let count = (
            "count",
            start.abs_diff(self.player.run.position()).to_string(),
        );
        self.player
            .notices
            .show_offer(keys::RUN_TO_NOT_WITHIN, vec![function, count], offer);
    }
}

impl RunState {
    /// Returns whether the virtual clock has to be turned on for anything to happen, and the
    /// function runs once it is. Turning it on is an input, which a failed search must not leave.
    fn is_reached_with_clock(&self, breakpoint: Breakpoint) -> bool {
        self.waits_for_clock() && {
            let mut copy = self.timeline.clone();
            let is_on = copy.push(Input::SetClock { on: true }).is_ok();
            is_on && breakpoint.find(&mut copy, Direction::Next).is_some()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;
    use crate::store::calls::call_name;
    use cluster::input::NodeInput;

    const ELECTED: &str = "cluster nodes=3 seed=1 clock=off\ncampaign 1\nstabilize\n";

    fn opened(commands: &str) -> Store {
        let mut store = Store::fresh();
        store.open_script_text(&format!("{ELECTED}{commands}"));
        assert_eq!(store.view.script.error, None);
        store
    }

    /// Runs to a function, and returns the name and node of the call that is then chosen.
    fn run_to(
        store: &mut Store,
        direction: Direction,
        (function, node): (&'static str, Option<NodeId>),
    ) -> Option<(&'static str, NodeId)> {
        store.reduce(Time::SetBreakpoint(Breakpoint { function, node }));
        let from = None;
        store.reduce(Time::RunTo { direction, from });
        let selected = store
            .playback
            .selected_call(&store.run)
            .filter(|call| call.is_chosen)?;
        Some((call_name(selected.call()), selected.call().node))
    }

    #[test]
    fn it_runs_past_the_recorded_end_and_back_on_the_chosen_node() {
        let mut store = opened("clock on\npropose 1 x=1\n");
        let end = store.position();
        let found = run_to(&mut store, Direction::Next, ("maybeAppend", Some(3)));
        assert_eq!(found, Some(("maybeAppend", 3)));
        assert!(store.position() > end);
        assert_eq!(store.run.node(3).map(|node| node.log.last), Some(2));
        let found = run_to(&mut store, Direction::Previous, ("appendEntry", None));
        assert_eq!((found, store.position()), (Some(("appendEntry", 1)), end));
    }

    #[test]
    fn a_method_of_memory_storage_is_found_under_the_hosts_name() {
        let mut store = opened("clock on\npropose 1 x=1\n");
        let found = run_to(&mut store, Direction::Next, ("MemoryStorage.Append", None));
        assert_eq!(found, Some(("raftStorage.Append", 1)));
    }

    #[test]
    fn a_failed_search_changes_nothing_and_says_so() {
        let mut store = opened("clock on\n");
        store.reduce(Time::Seek(3));
        let length = store.run.timeline.len();
        for (direction, key) in [
            (Direction::Next, keys::RUN_TO_NONE_AHEAD),
            (Direction::Previous, keys::RUN_TO_NONE_BEFORE),
        ] {
            assert_eq!(
                run_to(&mut store, direction, ("becomeLeader", Some(2))),
                None
            );
            assert_eq!((store.position(), store.run.timeline.len()), (3, length));
            assert_eq!(store.notice_keys(), [key]);
        }
    }

    #[test]
    fn the_clock_is_turned_on_only_if_the_function_is_reached() {
        let mut store = opened("");
        store.reduce(Input::Node(1, NodeInput::Crash));
        let end = store.position();
        assert_eq!(
            run_to(&mut store, Direction::Next, ("handleSnapshot", None)),
            None
        );
        assert_eq!((store.position(), store.run.timeline.len()), (end, end));
        assert!(run_to(&mut store, Direction::Next, ("becomeLeader", None)).is_some());
    }

    #[test]
    fn a_long_run_is_searched_in_parts() {
        let mut store = opened(&format!("clock on\nstep {}\n", MAX_SEARCHED_STEPS + 50));
        let end = store.position();
        assert_eq!(
            run_to(&mut store, Direction::Previous, ("becomeLeader", None)),
            None
        );
        assert_eq!(store.position(), end);
        let offer = store.view.notices.list()[0].offer.clone();
        store.reduce(offer.expect("steps are left").action);
        let selected = store
            .playback
            .selected_call(&store.run)
            .expect("the step has calls");
        assert_eq!(call_name(selected.call()), "becomeLeader");
        assert!(store.notice_keys().is_empty());
    }
}
