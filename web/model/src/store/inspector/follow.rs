//! Follow: moves the source view from one call that handles an entry or an election to the next.

use super::Inspector;
use crate::action::Direction;
use crate::store::run::RunState;
use crate::store::run::selection::calls::Following;
use causes::calls::{Cursor, SourceTarget};
use causes::follow::{Journey, Reach, Stop, Target};
use causes::why::Variable;

/// Returns what Follow would track: the entry that is selected in a log, or else the target that is
/// already being followed, or else the target of the current step. Returns `None` if that has no
/// stops. `horizon` is the last step that may be shown.
pub(crate) fn follow_target(run: &RunState, horizon: Option<usize>) -> Option<Target> {
    let followed = || run.panels.calls.following.as_ref().map(|it| it.target.clone());
    let has_stops = |target: &Target| Journey::exists(&run.timeline, target, reach(run, horizon));
    let find = || Target::of_step(&run.timeline).filter(has_stops);
    let of_step = || run.panels.calls.offered_at(run.position(), find);
    selected_entry(run).or_else(followed).or_else(of_step)
}

fn reach(run: &RunState, horizon: Option<usize>) -> Reach {
    horizon.map_or(Reach::Ahead { starts_clock: run.user.has_input }, Reach::Until)
}

/// Returns the log entry that the Why panel is explaining. An entry from the initial logs is left
/// out, because no call has appended it.
pub(crate) fn selected_entry(run: &RunState) -> Option<Target> {
    let answer = run.panels.why.as_ref()?;
    let Variable::Entry(index) = answer.watch.variable else {
        return None;
    };
    answer.change.as_ref()?;
    Target::on_node(&answer.lab, answer.watch.node, index)
}

/// Returns the state of Follow, if the source view still shows the call at which Follow last
/// stopped.
pub(crate) fn followed_stop(run: &RunState) -> Option<&Following> {
    run.panels.calls.following.as_ref().filter(|it| it.subject == run.panels.calls.chosen)
}

/// Returns the index of the Follow stop that comes before or after the call in the source view.
fn adjacent_stop(run: &RunState, stops: &[Stop], direction: Direction) -> Option<usize> {
    let call = match run.panels.calls.chosen {
        Some(SourceTarget::Call(call) | SourceTarget::Line(Cursor { call, .. })) => Some(call),
        _ => None,
    };
    let place = |stop: &Stop| (stop.position, Some(stop.order().1));
    let here = (run.position(), call);
    match direction {
        Direction::Next => stops.iter().position(|it| place(it) > here),
        Direction::Previous => stops.iter().rposition(|it| place(it) < here),
    }
}

impl Inspector<'_> {
    /// Moves to the next or previous call that handles the followed entry. Starts at the first such
    /// call if the entry was chosen outside the source view, or if the user has left Follow's last
    /// stop and there is no call in that direction. `horizon` is the last step that may be shown.
    pub(in crate::store) fn follow(&mut self, direction: Direction, horizon: Option<usize>) {
        let run = &mut *self.player.run;
        let Some(target) = follow_target(run, horizon) else {
            return;
        };
        if selected_entry(run).is_some() {
            run.panels.calls.following = None;
        }
        let shown = followed_stop(run).map(|it| it.at);
        let followed = run.panels.calls.following.take().map(|it| it.journey);
        let find = || Journey::of(&run.timeline, &target, reach(run, horizon));
        let Some(journey) = followed.or_else(find) else {
            return;
        };
        let at = match (shown, direction) {
            (Some(at), Direction::Next) => (at + 1).min(journey.stops.len() - 1),
            (Some(at), Direction::Previous) => at.saturating_sub(1),
            (None, _) if run.panels.why.take().is_some() || !self.selection.source.is_open => 0,
            (None, _) => adjacent_stop(run, &journey.stops, direction).unwrap_or(0),
        };
        let stop = &journey.stops[at];
        self.player.go_to(stop.position);
        self.open_source();
        let run = &mut *self.player.run;
        let subject = stop.subject(&run.step_calls().calls);
        (run.panels.calls.chosen, run.panels.calls.search) = (subject, None);
        run.panels.calls.following = Some(Following {
            target: Target { is_elsewhere: false, ..target },
            journey,
            at,
            subject,
        });
    }
}
