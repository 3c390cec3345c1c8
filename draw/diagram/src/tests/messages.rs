//! Tests of the markers and the label of messages.
use super::*;

const LED: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\n";

fn label(run: &Timeline, size: PaneSize) -> String {
    checked(&of_run(run), size).words(Role::MessageLabel).concat()
}

#[test]
fn a_label_has_its_type_its_route_its_fields_and_its_outcome() {
    let moments = [
        "propose 1 x=1\nstabilize 1\ndeliver to=2\n",
        "propose 1 x=1\nstabilize 1\ncrash 2\ndeliver to=2\n",
        "campaign 2\nstabilize 2\ndeliver to=3\n",
    ];
    let labels = moments.map(|moment| label(&run_to_end(&format!("{LED}{moment}")), APP) + "\n");
    expect![[r#"
        MsgApp n1 → n2: entry 2 (x=1), Index 1, LogTerm 1 · appended 2
        MsgApp n1 → n2: entry 2 (x=1), Index 1, LogTerm 1, Commit 1 · lost: n2 is down
        MsgVote n2 → n3: Term 2, Index 1, LogTerm 1 · granted
    "#]]
    .assert_eq(&labels.concat());
}

#[test]
fn a_label_drops_its_fields_before_its_outcome() {
    let run = run_to_end(&format!("{LED}propose 1 key=123456\nstabilize 1\ndeliver to=2\n"));
    let labels = [378.0, 270.0].map(|width| label(&run, PaneSize::new(width, 664.0)) + "\n");
    expect![[r#"
        MsgApp n1 → n2: entry 2 (key=123456) · appended 2
        MsgApp n1 → n2 · appended 2
    "#]]
    .assert_eq(&labels.concat());
}

#[test]
fn a_broadcast_has_one_label() {
    let mut run = run_to_end("cluster nodes=5\ncampaign 1\n");
    step_until_event(&mut run, |event| matches!(event, Event::Network(NetworkEvent::Sent { .. })));
    assert_eq!(label(&run, APP), "MsgVote n1 → all: Term 1, Index 0, LogTerm 0");
}

#[test]
fn markers_that_would_touch_are_one_marker() {
    let run = run_to_end(
        "cluster nodes=3 clock=off inflight=99\ncampaign 1\nstabilize\nrepeat 30 propose 1 x={n}\nstabilize 1\n",
    );
    let areas = Vec::from_iter(draw(&run).messages.messages.iter().map(|it| it.area()));
    assert!((2..run.lab().messages().len()).contains(&areas.len()), "{}", areas.len());
    for (at, area) in areas.iter().enumerate() {
        assert!(areas[..at].iter().all(|other| !other.overlaps(*area)));
    }
}

#[test]
fn a_message_on_a_cut_link_stops_at_the_partition() {
    let mut run = run_to_end("cluster nodes=2\ncampaign 1\nrun 1s\nisolate 2\npropose 1 x=1\n");
    step_until_event(&mut run, |event| matches!(event, Event::Network(NetworkEvent::Lost { .. })));
    let vm = draw(&run);
    let lost = vm.messages.messages.iter().find(|it| it.look.style == MessageStyle::Lost).unwrap();
    assert!(lost.track.point(1.0).y.abs_diff(vm.lanes[1].top) <= 1);
}

#[test]
fn a_link_with_its_own_delay_is_named_in_the_label() {
    let mut run =
        run_to_end("cluster nodes=2\ncampaign 1\nrun 1s\nlink 1->2 delay=300ms\npropose 1 x=1\n");
    step_until_event(
        &mut run,
        |event| matches!(event, Event::Network(NetworkEvent::Sent { message }) if message.entries.is_some()),
    );
    assert!(label(&run, APP).contains("n1 → n2 (slow link, 300 ms):"), "{}", label(&run, APP));
}

#[test]
fn a_card_labels_the_messages_that_it_draws() {
    let on_card = |rest: &str| {
        let run = run_to_end(&format!("{LED}{rest}"));
        let mut request = of_run(&run);
        about_subject(&mut request);
        let vm = checked(&request, APP);
        let routes = vm.all(Role::Route).map(|it| it.marks.len()).sum::<usize>();
        (vm.words(Role::MessageLabel).concat(), routes > 0)
    };
    let (label, has_route) = on_card("propose 1 x=1\nstabilize 1\nhold to=3\ntick 2\n");
    assert!(label.starts_with("MsgApp n1 → n3") && label.ends_with("held") && has_route, "{label}");
    // A heartbeat gets no label, so its route is omitted too, as it would be an unexplained arc.
    assert_eq!(on_card("tick 1\nstabilize 1\ndeliver to=2\n"), (String::new(), false));
}

#[test]
fn screen_readers_get_the_fields_of_the_labelled_message_after_its_delivery() {
    let run = run_to_end(&format!("{LED}propose 1 x=1\nstabilize 1\ndeliver to=2\n"));
    let messages = &checked(&of_run(&run), APP).text.messages;
    let delivered = messages.iter().find(|it| it.contains("to n2")).unwrap();
    assert!(delivered.contains("Index 1, LogTerm 1"), "{delivered}");
}
