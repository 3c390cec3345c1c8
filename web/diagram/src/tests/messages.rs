//! Tests of where messages are drawn in the logs pane.
use super::*;
use crate::transit::MessageState;
use cluster::event::NetworkEvent;
use raft_core::MessageType;

fn sent_message(event: &Event) -> Option<&cluster::view::MessageView> {
    match event {
        Event::Network(NetworkEvent::Sent { message }) => Some(message),
        _ => None,
    }
}

/// Returns the route, the state and the text of each message that is not routine.
fn describe(context: &DiagramContext, size: PaneSize) -> String {
    let vm = from_context(context, size);
    let line = |message: &Rc<MessageVm>| {
        let (from, to) = route(&vm, message);
        format!("n{from}→n{to} {:?}: {}", message.state, message_text(&vm, message))
            .trim_end()
            .to_owned()
            + "\n"
    };
    vm.messages.messages.iter().filter(|it| !it.is_routine).map(line).collect()
}

#[test]
fn an_append_shows_its_entry_and_the_narrated_one_its_fields() {
    let (mut run, _) = cluster_with_proposal("x=1");
    step_until_event(&mut run, |event| sent_message(event).is_some_and(|it| it.entries.is_some()));
    let halfway = run.lab().now_ms() + 12;
    while run.lab().now_ms() < halfway {
        run.step();
    }
    let mut context = DiagramContext::of_run(&run);
    context.selected_message =
        context.messages.iter().find(|it| it.entries.is_some()).map(|it| it.id.0);
    expect![[r#"
        n2→n1 InFlight: MsgApp n2→n1 entry 2: x=1 Index 1 LogTerm 1
        n2→n3 Delivered:
    "#]]
    .assert_eq(&describe(&context, SIZE));
    context.depth = Depth::Paper;
    expect![[r#"
        n2→n1 InFlight: AppendEntries n2→n1 entry 2: x=1
        n2→n3 Delivered:
    "#]]
    .assert_eq(&describe(&context, SIZE));
}

#[test]
fn a_response_that_only_carries_a_higher_term_is_not_labelled_as_an_acknowledgement() {
    let (mut run, _) = cluster_with_proposal("x=1");
    step_until_event(&mut run, |event| {
        sent_message(event).is_some_and(|item| item.kind == MessageType::MsgAppResp)
    });
    let mut context = DiagramContext::of_run(&run);
    context.depth = Depth::Paper;
    context.messages.retain(|item| item.kind == MessageType::MsgAppResp);
    context.messages.truncate(1);
    // The receiver is the leader in term 1.
    let cases = [
        (Locale::EN, 1, 2, "✓ accepted"),
        (Locale::EN, 1, 0, "✓ accepted"),
        (Locale::EN, 2, 0, "term 2 only"),
        (Locale::ZH, 2, 0, "仅含任期 2"),
    ];
    for (locale, term, index, label) in cases {
        context.locale = locale;
        context.messages[0].term = term;
        context.messages[0].index = index;
        let vm = from_context(&context, SIZE);
        let text = message_text(&vm, &vm.messages.messages[0]);
        assert!(text.contains(label), "expected {label}, found {text}");
    }
}

#[test]
fn without_a_clock_the_messages_of_a_link_are_evenly_spaced_in_order() {
    let run = run_to_end(
        "cluster nodes=2 clock=off\ncampaign 1\nstabilize\npropose 1 a=1\npropose 1 b=1\npropose 1 c=1\nstabilize 1\n",
    );
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    assert_eq!(
        Vec::from_iter(vm.messages.messages.iter().map(|it| it.progress)),
        [0.75, 0.5, 0.25]
    );
}

#[test]
fn a_message_on_a_cut_link_stops_at_the_partition_and_stays_for_one_delay() {
    let mut run = elected_cluster(5);
    let node = leader(&run);
    push_input(&mut run, Input::Network(NetworkInput::Isolate { node }));
    propose(&mut run, node, "x=1");
    step_until_event(
        &mut run,
        |event| matches!(event, Event::Network(NetworkEvent::Lost { message, .. }) if message.entries.is_some()),
    );
    let lost = |run: &Timeline| {
        let vm = from_context(&DiagramContext::of_run(run), SIZE);
        let border = vm.dividers[0] as i32 * vm.geometry.lane_height;
        let appends = vm.messages.messages.iter().filter(|it| it.style == MessageStyle::Request);
        let check = |it: &&Rc<MessageVm>| {
            assert!(
                matches!(it.state, MessageState::Lost(_))
                    && it.title.contains("because the link is cut")
            );
            assert!(it.cross.is_some_and(|cross| cross.y.abs_diff(border) <= 2), "{:?}", it.cross);
        };
        appends.inspect(check).count()
    };
    assert_eq!(lost(&run), 4);
    let (shortest, longest) = run.lab().config().expect("it is a cluster").delay_ms;
    let lost_at = run.lab().now_ms();
    while run.lab().now_ms() < lost_at + longest {
        assert!(lost(&run) == 4 || run.lab().now_ms() >= lost_at + shortest);
        run.step();
    }
    assert_eq!(lost(&run), 0);
}

#[test]
fn a_link_with_its_own_delay_is_labelled() {
    let run = run_to_end(
        "cluster nodes=3\ncampaign 2\nrun until quiet\nlink 2->1 delay=250ms\npropose 2 x=1\nrun 20ms\n",
    );
    let mut context = DiagramContext::of_run(&run);
    context.depth = Depth::Paper;
    let labels = label_texts(&from_context(&context, SIZE).messages.labels);
    assert!(labels.ends_with("250 ms") && !labels.contains('|'), "{labels}");
}

#[test]
fn dots_count_the_disks_until_the_entry_is_committed() {
    let (mut run, node) = cluster_with_proposal("x=1");
    let mut seen = Vec::new();
    for _ in 0..200 {
        // The dots are drawn only if there is no count.
        let context =
            DiagramContext { evidence: Default::default(), ..DiagramContext::of_run(&run) };
        let vm = from_context(&context, SIZE);
        let dots = vm.lanes[node as usize - 1].dots.first();
        let have = dots.map(|dots| (dots.count.have, dots.count.needed));
        if seen.last() != Some(&have) {
            seen.push(have);
        }
        run.step();
    }
    assert_eq!(seen, [Some((0, 2)), Some((1, 2)), None]);
}
