//! Tests of the four moments of a rejection, and of the arcs that it leaves.
use super::*;
use cluster::event::NetworkEvent;
use cluster::input::Setting;
use raft_core::{MessageType, ProbeStrategy};

const WIDE: PaneSize = PaneSize::new(956.0, 640.0);

/// Describes the outlines, pointers, notes and messages in a lane, with columns as indexes.
fn describe(run: &Timeline, row: usize) -> String {
    let vm = from_context(&DiagramContext::of_run(run), WIDE);
    let lane = &vm.lanes[row];
    let index = |x: i32| (x - lane.cells[0].x) / lane.column_width + lane.cells[0].index as i32;
    let outline = |it: &OutlineVm| {
        format!("{:?} {}-{}", it.kind, index(it.extent.x), index(it.extent.right() - 1))
    };
    let mut lines = Vec::from_iter(lane.outlines.iter().map(outline));
    lines.extend(lane.pointers.iter().map(|pointer| format!("points at {}", index(pointer.to))));
    let notes = lane.labels.iter().filter(|label| label.y == vm.geometry.bands.notes.centre());
    lines.extend(notes.map(|label| label.text.clone()));
    let is_shown = |message: &&Rc<MessageVm>| {
        let (from, to) = route(&vm, message);
        row > 0 && !message.is_routine && [from, to].contains(&lane.id)
    };
    let messages = vm.messages.messages.iter().filter(is_shown);
    lines.extend(messages.map(|it| format!("{:?}: {}", it.state, message_text(&vm, it))));
    let arcs = lane.hops.iter().flat_map(|hops| &hops.arcs);
    lines.extend(arcs.map(|arc| format!("arc {} to {}", index(arc.from), index(arc.to))));
    lines.join("\n")
}

fn step_until_sent(run: &mut Timeline, kind: MessageType, node: u64) {
    step_until_event(
        run,
        |event| matches!(event, Event::Network(NetworkEvent::Sent { message }) if message.kind == kind && [message.from, message.to].contains(&node)),
    );
}

fn step_until_backoff(run: &mut Timeline, node: u64) {
    step_until_event(
        run,
        |event| matches!(event, Event::Log(LogEvent::RejectHandled { follower, stale: false, .. }) if *follower == node),
    );
}

#[test]
fn a_rejection_is_shown_from_the_append_to_the_next_append() {
    let mut run = stale_tail();
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    step_until_sent(&mut run, MessageType::MsgApp, 3);
    expect![[r#"
        Compared 5-5
        points at 5
        is entry 5 of term 3?
        InFlight: MsgApp n1→n3 Index 5 LogTerm 3 entries 6–7 Commit 7"#]]
    .assert_eq(&describe(&run, 2));
    step_until_event(&mut run, |event| matches!(event, Event::Log(LogEvent::AppRejected { .. })));
    expect![[r#"
        Rejected 5-5
        Found 4-4
        points at 5
        no entry at 5
        findConflictByTerm → RejectHint 4
        Delivered: MsgApp n1→n3 Index 5 LogTerm 3 entries 6–7 Commit 7 rejected"#]]
    .assert_eq(&describe(&run, 2));
    step_until_sent(&mut run, MessageType::MsgAppResp, 3);
    expect![[r#"
        Rejected 5-5
        Found 4-4
        points at 5
        no entry at 5
        findConflictByTerm → RejectHint 4
        InFlight: MsgAppResp n3→n1 ✗ RejectHint 4 LogTerm 2"#]]
    .assert_eq(&describe(&run, 2));
    step_until_backoff(&mut run, 3);
    expect![[r#"
        Skipped 3-4
        Found 2-2
        points at 2
        findConflictByTerm skips 3–4 (term > 2) and stops at 2"#]]
    .assert_eq(&describe(&run, 0));
    expect![[r#"
        Rejected 5-5
        Found 4-4
        points at 5
        no entry at 5
        RejectHint 4
        Delivered: MsgAppResp n3→n1 ✗ RejectHint 4 LogTerm 2 Next → 3
        arc 5 to 2"#]]
    .assert_eq(&describe(&run, 2));
    step_until_sent(&mut run, MessageType::MsgApp, 3);
    expect![[r#"
        Found 4-4
        Compared 2-2
        points at 2
        RejectHint 4
        term 1?
        InFlight: MsgApp n1→n3 Index 2 LogTerm 1 entries 3–7 Commit 7
        arc 5 to 2"#]]
    .assert_eq(&describe(&run, 2));
}

#[test]
fn a_rejection_shows_the_compared_terms() {
    let mut run = figure_7();
    step_until_event(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::AppRejected { follower: 7, .. }))
    });
    assert!(describe(&run, 6).contains("term 3, not 6"));
}

#[test]
fn hops_stay_after_the_logs_match_also_after_a_seek() {
    let mut run = stale_tail();
    push_input(&mut run, Input::Set(Setting::Probe(ProbeStrategy::Decrement)));
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    (0..3).for_each(|_| step_until_backoff(&mut run, 3));
    run.step();
    let position = run.position();
    let lane = |run: &Timeline| from_context(&DiagramContext::of_run(run), WIDE).lanes[2].clone();
    assert!(!describe(&run, 2).contains("RejectHint"), "this strategy uses no hint");
    let shown = lane(&run);
    let centre = |index: usize| shown.cells[0].x + shown.column_width * (2 * index as i32 - 1) / 2;
    let hops = shown.hops.as_ref().expect("n3 has rejected appends");
    assert_eq!((&hops.crosses[..], hops.matched), (&[5, 4, 3].map(centre)[..], None));
    assert_eq!((hops.arcs.len(), hops.arcs[2].to), (3, centre(2)));
    step_until_event(&mut run, |event| matches!(event, Event::Log(LogEvent::Truncated { .. })));
    assert_eq!(lane(&run).hops.as_ref().and_then(|it| it.matched), Some(centre(2)));
    run.seek(position);
    assert_eq!(lane(&run), shown);
}

#[test]
fn one_picture_has_the_rejection_the_hint_the_jump_and_the_replaced_entries() {
    let mut run = stale_tail();
    let run_plan = Rc::new(plan::RunPlan::recorded(&run));
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    step_until_event(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::Committed { node: 3, .. }))
    });
    step_until_event(
        &mut run,
        |event| matches!(event, Event::Log(LogEvent::ProgressChanged { follower: 3, after, .. }) if after.matched == 7),
    );
    // These are the panes at 1440×900, 1366×768 and 1024×768.
    for size in [WIDE, PaneSize::new(903.0, 520.0), PaneSize::new(590.0, 500.0)] {
        let context = DiagramContext { run_plan: run_plan.clone(), ..DiagramContext::of_run(&run) };
        let lane = &from_context(&context, size).lanes[2];
        let struck = lane.struck.as_ref().expect("n3 has replaced entries");
        assert_eq!(
            Vec::from_iter(struck.cells.iter().map(|it| it.x)),
            [lane.cells[2].x, lane.cells[3].x]
        );
        let hops = lane.hops.as_ref().expect("n3 has rejected an append");
        let texts = label_texts(&[&lane.labels[..], &hops.labels].concat());
        assert!(texts.contains("RejectHint 4 · Next 6 → 3"), "{size:?}: {texts}");
    }
}

#[test]
fn no_pointer_crosses_the_label_of_a_bar() {
    let mut run = stale_tail();
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    step_until_backoff(&mut run, 3);
    for width in (600..1000).step_by(20) {
        let vm =
            from_context(&DiagramContext::of_run(&run), PaneSize::new(f64::from(width), 640.0));
        let lane = &vm.lanes[2];
        assert!(!lane.pointers.is_empty() || width < 800, "{width}");
        // The labels of the two bars come first.
        let is_of_bar = |it: &&LabelVm| it.y < vm.geometry.bands.bars.bottom();
        for label in lane.labels[..2].iter().filter(is_of_bar) {
            assert!(
                lane.pointers.iter().all(|pointer| !label.extent.contains(pointer.to)),
                "{width}: {label:?}"
            );
        }
    }
}
