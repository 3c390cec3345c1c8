//! Messages stand in front of what they will change.
use super::*;
use cluster::event::NetworkEvent;
use raft_core::NodeId;
use timeline::Stop;

fn message(event: &Event) -> Option<&cluster::view::MessageView> {
    match event {
        Event::Network(NetworkEvent::Sent { message }) => Some(message),
        _ => None,
    }
}

/// The lane in which a message stands, from 1.
fn lane_of(vm: &LogsVm, flight: &FlightVm) -> NodeId {
    (flight.at.1 / vm.frame.lane) as NodeId + 1
}

#[test]
fn the_copy_of_an_entry_stands_in_the_column_that_it_will_fill() {
    let (mut run, node) = proposed("x=1");
    step_to(&mut run, |event| {
        message(event).is_some_and(|it| it.entries.is_some())
    });
    let vm = of_moment(&moment(&run), SIZE);
    let entry = vm.lanes[node as usize - 1].cells.last().expect("x=1");
    let copies = vm.flights.list.iter().filter(|it| !it.tags.is_empty());
    assert_eq!(copies.clone().count(), 2);
    for copy in copies {
        assert_eq!(copy.tags[0].text, "x=1");
        assert_eq!(copy.at.0, vm.frame.head + entry.x + GAP / 2);
        assert_ne!(lane_of(&vm, copy), node, "nothing queues at the leader");
        assert_eq!(
            copy.from.0, copy.at.0,
            "it comes straight from the leader's entry"
        );
    }
}

#[test]
fn a_refusal_points_to_its_hint() {
    let mut run = figure_7();
    step_to(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::AppRejected { .. }))
    });
    step_to(&mut run, |event| message(event).is_some_and(|it| it.reject));
    let vm = of_moment(&moment(&run), SIZE);
    let refusal = vm.flights.list.iter().find(|it| it.look == Look::Refusal);
    let refusal = refusal.expect("it is on its way");
    let (x, index) = refusal.hint.as_ref().expect("etcd gives a hint");
    assert!(*x < 0 && index.parse::<u64>().is_ok());
}

#[test]
fn what_is_lost_at_a_cut_is_crossed_and_says_so() {
    let mut run = elected(3);
    let node = leader(&run);
    act(&mut run, Input::Network(NetworkInput::Isolate { node }));
    propose(&mut run, node, "x=1");
    step_to(&mut run, |event| {
        matches!(event, Event::Network(NetworkEvent::Lost { .. }))
    });
    let vm = of_moment(&moment(&run), SIZE);
    let lost: Vec<&FlightVm> = vm.flights.list.iter().filter(|it| it.lost).collect();
    assert!(!lost.is_empty());
    assert!(
        lost.iter().all(|it| it.title.contains("lost at the cut")),
        "{lost:?}"
    );
}

#[test]
fn every_message_is_within_the_picture_and_all_but_answers_to_heartbeats_are_drawn() {
    for mut run in [elected(5), figure_7()] {
        for step in 0..400 {
            if step % 40 == 0 {
                let node = leader(&run);
                propose(&mut run, node, "y=2");
            }
            run.step_until(Stop::Event);
            let vm = of_moment(&moment(&run), SIZE);
            let bottom = vm.frame.lane * vm.lanes.len() as i32 + 34;
            for flight in &vm.flights.list {
                let ((x, y), (width, height)) = (flight.at, flight.size);
                assert!(x >= 0 && y >= 0 && width > 0 && height > 0, "{flight:?}");
                assert!(y + height <= bottom, "{flight:?}");
            }
            let messages = run.lab().messages();
            let shown = messages
                .iter()
                .filter(|it| it.kind != raft_core::MessageType::MsgHeartbeatResp);
            assert_eq!(shown.count() == 0, vm.flights.list.iter().all(|it| it.lost));
        }
    }
}

#[test]
fn dots_count_the_disks_until_the_entry_is_committed() {
    let (mut run, node) = proposed("x=1");
    let mut seen = Vec::new();
    for _ in 0..200 {
        let vm = of_moment(&moment(&run), SIZE);
        let dots = vm.lanes[node as usize - 1].dots.first();
        let have = dots.map(|dots| dots.rows[0]);
        if seen.last() != Some(&have) {
            seen.push(have);
        }
        run.step();
    }
    assert_eq!(seen, [Some((0, 2)), Some((1, 2)), None]);
}

#[test]
fn messages_fly_after_a_step_but_not_after_a_seek() {
    use crate::action::Time;
    let mut store = Store::fresh();
    store.playback.reduced_motion = false;
    for (time, flies) in [(Time::Seek(20), false), (Time::Step, true)] {
        store.reduce(time);
        assert_eq!(Tempo::of(&store).flight_ms > 0, flies);
    }
}
