//! Finds the stops of a figure, and the write, election or repair that a step belongs to.

use crate::store::run::RunState;
use raft_core::NodeId;
use std::mem::discriminant;
use std::ops::RangeInclusive;
use stops::{Episode, Shown, Stop, Stops};

/// The most steps between two stops of one episode.
const MAX_GAP: usize = 500;
/// A suggested range has at most this many stops on each side of the current step.
const MAX_STOPS_PER_SIDE: usize = 24;

/// Returns whether a figure with this focus stops at the current step. The picture must have the
/// sentence's main node. Of several nodes it needs two, because most sentences name the leader.
pub(super) fn is_stop(run: &RunState, shown: Shown, focus: &[NodeId]) -> bool {
    if run.lab().is_script() {
        return true;
    }
    run.stop(shown).is_some() && {
        let named = &run.explain_step(shown).subject.nodes;
        let shown = named.iter().filter(|node| focus.contains(node)).count();
        let is_about_focus = focus.is_empty() || named.first().is_none_or(|it| focus.contains(it));
        is_about_focus && shown >= named.len().min(focus.len()).min(2)
    }
}

/// Returns the position of the nearest stop before or after `position`.
pub(super) fn adjacent_stop(
    run: &mut RunState,
    position: usize,
    is_later: bool,
    shown: Shown,
    focus: &[NodeId],
) -> Option<usize> {
    (1..=MAX_GAP).find_map(|distance| {
        let next = if is_later { position + distance } else { position.checked_sub(distance)? };
        go_to(run, next);
        (run.position() == next && is_stop(run, shown, focus)).then_some(next)
    })
}

/// Returns the steps of the write, the election or the repair that the current step belongs to.
/// After a fault, that is what follows from it, and at rest it is what has happened last.
pub(super) fn of_current_step(run: &mut RunState, shown: Shown) -> RangeInclusive<usize> {
    let here = run.position();
    let is_action = |position| run.timeline.inputs().actions().any(|(at, _)| at + 1 == position);
    let is_repair = |stop: &Stop| run.timeline.journal().repair_scope(stop.position).is_some();
    let belong_together = |earlier: &Stop, later: &Stop| {
        let is_same_kind = discriminant(&earlier.episode) == discriminant(&later.episode);
        // The episodes of a repair alternate with those of its appends and of other followers.
        is_same_kind || is_repair(earlier) && is_process(later) && !is_action(later.position)
    };
    let steps = run.with_outline(shown, |outline| {
        let anchor = anchor(outline, here)?;
        let (mut first, mut last) = (anchor.clone(), anchor);
        for _ in 0..MAX_STOPS_PER_SIDE {
            match before(outline, first.position).filter(|it| belong_together(it, &first)) {
                Some(earlier) => first = earlier,
                None => break,
            }
        }
        for _ in 0..MAX_STOPS_PER_SIDE {
            match outline.after(last.position).filter(|it| belong_together(&last, it)) {
                Some(later) => last = later,
                None => break,
            }
        }
        Some(first.position..=last.position)
    });
    steps.unwrap_or(here..=here)
}

/// Returns the write, the read, the election or the repair that the current step belongs to.
pub(in crate::store::screen) fn episode_of_step(run: &RunState, shown: Shown) -> Option<Episode> {
    run.with_outline(shown, |outline| anchor(outline, run.position())).map(|stop| stop.episode)
}

/// Returns the nodes that the stops within `steps` are about, in the order of their appearance. Of
/// a repair, these are the leader and the follower that is repaired next.
pub(super) fn nodes_taking_part(
    run: &mut RunState,
    steps: &RangeInclusive<usize>,
    shown: Shown,
) -> Vec<NodeId> {
    let here = run.position();
    let (mut nodes, mut repaired) = (Vec::new(), None);
    for position in steps.clone().take(MAX_GAP * MAX_STOPS_PER_SIDE) {
        go_to(run, position);
        let Some(stop) = run.stop(shown) else { continue };
        let named = &run.explain_step(shown).subject.nodes;
        if let Episode::Repair(follower) = stop.episode
            && (repaired.is_none() || position <= here)
        {
            repaired = Some(Vec::from_iter(run.leader().into_iter().chain([follower])));
        }
        for node in named {
            nodes.extend((!nodes.contains(node)).then_some(*node));
        }
    }
    repaired.unwrap_or(nodes)
}

/// A seek starts again at a checkpoint, so a step forward is much quicker.
fn go_to(run: &mut RunState, position: usize) {
    if run.position() + 1 == position {
        run.timeline.step();
    } else {
        run.timeline.play_to(position);
    }
}

fn is_process(stop: &Stop) -> bool {
    !matches!(stop.episode, Episode::Fault | Episode::Rest | Episode::Settled)
}

fn before(outline: &mut Stops, position: usize) -> Option<Stop> {
    (position.saturating_sub(MAX_GAP)..position).rev().find_map(|earlier| outline.at(earlier))
}

fn anchor(outline: &mut Stops, position: usize) -> Option<Stop> {
    let mut latest = before(outline, position + 1);
    if latest.as_ref().is_none_or(|stop| stop.episode == Episode::Fault)
        && let Some(next) = outline.find_after(position, &is_process)
    {
        return Some(next);
    }
    while let Some(stop) = latest.take_if(|stop| !is_process(stop)) {
        latest = before(outline, stop.position);
    }
    latest.or_else(|| outline.find_after(position, &is_process))
}
