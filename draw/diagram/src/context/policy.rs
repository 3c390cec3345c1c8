//! Resolves a request into the candidates and the rules of its layout.
use super::run::RunContext;
use crate::demand::rules::Rules;
use crate::request::Request;
use crate::request::look::Diagram;
use crate::request::room::Fit;
use raft_core::Index;

/// An anchored picture has room for this many new entries before it folds or narrows the others.
const SPARE_ENTRIES: Index = 2;

/// Which pictures and layouts are tried. Everything else asks the [`Rules`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Policy {
    GrowingLogs,
    SteadyWrites,
    Repair,
    Anchored,
    Tight,
    Composed,
    Natural,
    Storage,
}

impl Policy {
    pub(super) fn resolve(request: &Request, run: &RunContext) -> (Policy, Rules) {
        let look = &request.look;
        let is_focused = is_focused(request, run);
        let policy = Policy::of_fit(request, run, is_focused);
        let is_storage = look.diagram == Diagram::Storage
            && is_focused
            && run.nodes.first().is_some_and(|node| run.has_rows(node, look.depth));
        let is_natural = policy == Policy::Natural;
        let rules = Rules {
            is_tight: matches!(policy, Policy::Natural | Policy::Tight | Policy::Composed),
            keeps_own_size: is_natural,
            shares_columns: is_natural,
            labels_moves: is_natural,
            moves_timers_into_lanes: policy == Policy::Tight,
            grows_folds: matches!(policy, Policy::GrowingLogs | Policy::Repair),
            keeps_emptied_columns: policy == Policy::GrowingLogs,
            passes_entries: policy == Policy::SteadyWrites,
            holds_repair: policy == Policy::Repair,
            anchored_entries: match (&request.room.fit, policy) {
                (Fit::Anchored(anchor), Policy::Anchored) => Some(anchor.entries + SPARE_ENTRIES),
                _ => None,
            },
            is_focused,
            is_storage,
        };
        let is_given = is_natural || policy == Policy::Composed;
        (if is_storage && !is_given { Policy::Storage } else { policy }, rules)
    }

    fn of_fit(request: &Request, run: &RunContext, is_focused: bool) -> Policy {
        // The layout of a repair would reveal a rejection that a question might be about. The user
        // can also ask for other lanes or columns.
        let selection = &request.selection;
        let is_chosen =
            is_focused || selection.expanded.is_some() || selection.shown_nodes.is_some();
        let may_hold_repair = request.disclosure.forecasts && !is_chosen;
        match request.room.fit {
            Fit::Natural => Policy::Natural,
            Fit::Tight => Policy::Tight,
            Fit::Composed(_) => Policy::Composed,
            _ if run.recent.is_under_load => Policy::SteadyWrites,
            Fit::Anchored(_) => Policy::Anchored,
            Fit::Steady if run.recent.scope.is_some() && may_hold_repair => Policy::Repair,
            Fit::Steady => Policy::GrowingLogs,
        }
    }
}

/// Returns whether all nodes but the chosen ones have thin lines. A picture that shows only some
/// nodes has few lanes anyway.
fn is_focused(request: &Request, run: &RunContext) -> bool {
    let has_focus = request.look.focus.iter().any(|node| run.node(*node).is_some());
    let is_exclusive = match request.look.diagram {
        Diagram::Storage => !(has_focus && request.details.focus_only_opens),
        Diagram::Logs | Diagram::Backoff | Diagram::Network => has_focus,
    };
    is_exclusive && request.selection.shown_nodes.is_none()
}
