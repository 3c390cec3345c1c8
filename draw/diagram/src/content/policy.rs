//! Which rules a picture's layout follows.
use super::chosen;
use super::context::{DiagramContext, Mode, OwnStep};
use raft_core::Index;

/// A goal has room for this many new entries before it folds or narrows the others.
const SPARE_GOAL_ENTRIES: Index = 2;

/// All policies but `Card` and `Figure` reserve every row, so that nothing moves between steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Policy {
    FreePlay,
    /// The entries pass through fixed columns, of which a fold takes a whole number.
    SteadyWrites,
    /// The logs at the first append that fails decide the layout until the repair ends.
    Repair,
    /// The logs at the goal's start decide the scale and the thin lines, so that no lane moves
    /// while the student acts.
    Goal {
        /// The number of entries that the scale leaves room for.
        entries: Index,
    },
    /// The picture has only the rows and the columns that it uses.
    Card,
    /// Like a card, but never enlarged, and as high as its content instead of its pane.
    Figure,
}

impl Policy {
    pub(crate) fn of(context: &DiagramContext) -> Self {
        let lesson = &context.lesson;
        if lesson.is_figure {
            return Policy::Figure;
        }
        // A slide of the lecturer's own run has the content of free play, but the layout of a card.
        if lesson.mode == Mode::Card || lesson.own_step == Some(OwnStep::Shown) {
            Policy::Card
        } else if context.run.recent.is_under_load {
            Policy::SteadyWrites
        } else if let Some(goal) = &lesson.goal {
            Policy::Goal { entries: goal.entries + SPARE_GOAL_ENTRIES }
        } else if context.run.recent.scope.is_some() && may_fix_layout(context) {
            Policy::Repair
        } else {
            Policy::FreePlay
        }
    }

    pub(crate) fn is_card(self) -> bool {
        matches!(self, Policy::Card | Policy::Figure)
    }

    pub(crate) fn is_goal(self) -> bool {
        matches!(self, Policy::Goal { .. })
    }
}

/// In Predict, the layout of a repair would reveal a rejection. The user can also ask for other
/// lanes or columns.
fn may_fix_layout(context: &DiagramContext) -> bool {
    let is_chosen = chosen::are_exclusive(context)
        || context.selection.expanded.is_some()
        || context.selection.shown_nodes.is_some();
    context.lesson.disclosure.forecasts && !is_chosen
}
