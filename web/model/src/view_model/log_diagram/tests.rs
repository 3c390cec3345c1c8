//! Tests of the log diagram that need the store.
mod agreement;
mod answers;
mod cards;
mod direction;
mod layers;
mod legibility;
mod slide;
mod stability;
mod stretches;
mod text;

use super::*;
use diagram::fixture::overlaps;

const SIZE: PaneSize = PaneSize::new(903.0, 596.0);

/// Draws the diagram, and fails if one of its texts overlaps anything.
fn checked_diagram(store: &Store, size: PaneSize) -> DiagramVm {
    let vm = log_diagram(store, size);
    let faults = overlaps::faults(&vm);
    assert!(faults.is_empty(), "at step {} in {size:?}: {faults:#?}", store.position());
    vm
}

#[test]
fn a_marker_has_an_animation_schedule_only_during_playback_with_full_motion() {
    use crate::store::base::prefs::Motion;
    let mut store = Store::with_options(&[("tab", "history")]);
    store.open_script_text("cluster nodes=3\ncampaign 2\nrun 20ms\n");
    store.reduce(crate::action::Time::End);
    let mut places = Vec::new();
    for (playing, motion) in [(false, Motion::Full), (true, Motion::Reduced), (true, Motion::Full)]
    {
        if playing {
            store.playback.play()
        } else {
            store.playback.pause()
        }
        store.playback.motion = motion;
        let message = log_diagram(&store, SIZE).messages.messages[0].clone();
        assert_eq!(message.schedule.is_some(), playing && motion == Motion::Full);
        places.push(message.area());
    }
    assert!(places.iter().all(|place| *place == places[0]));
}

#[test]
fn messages_are_animated_after_a_step_but_not_after_a_seek() {
    use crate::action::Time;
    let mut store = Store::fresh();
    store.playback.motion = crate::store::base::prefs::Motion::Full;
    for (time, is_animated) in [(Time::Seek(20), false), (Time::Step, true)] {
        store.reduce(time);
        assert_eq!(timing(store.scene(), &store.playback).is_animated, is_animated);
    }
}
