//! Tests of a rejection, from the failed check to the repaired log.
use super::*;

fn step_until_log_event(run: &mut Timeline, wanted: impl Fn(&LogEvent) -> bool) {
    step_until_event(run, |event| matches!(event, Event::Log(event) if wanted(event)));
}

#[test]
fn a_backoff_is_drawn_step_by_step_and_disappears_after_the_repair() {
    let mut run = stale_tail();
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    let moment = |run: &Timeline| {
        let vm = draw(run);
        let (lane, backoff) = (vm.lane(3), vm.lane(3).all(Role::Backoff).next());
        let signs = ["cross__disc", "backoff__arc", "check__disc"].into_iter();
        let signs =
            Vec::from_iter(signs.filter(|class| backoff.is_some_and(|it| it.has_class(class))));
        let deleted = Vec::from_iter(lane.all(Role::DeletedCell).map(|it| it.variant));
        format!("{signs:?} {deleted:?} {}\n", lane.words(Role::Caption))
    };
    let mut moments = String::new();
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::AppRejected { .. }));
    moments += &moment(&run);
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::RejectHandled { .. }));
    moments += &moment(&run);
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::Truncated { .. }));
    moments += &moment(&run);
    step_until_log_event(
        &mut run,
        |it| matches!(it, LogEvent::ProgressChanged { follower: 3, after, .. } if after.matched > 0),
    );
    moments += &moment(&run);
    (0..300).for_each(|_| assert!(run.step()));
    moments += &moment(&run);
    expect![[r#"
        ["cross__disc"] [] RejectHint 4, LogTerm 2 | no entry 5 | Next 6: checks entry 5
        ["cross__disc", "backoff__arc"] [] RejectHint 4, LogTerm 2 | no entry 5 | Next 3: checks entry 2
        ["cross__disc", "backoff__arc", "check__disc"] ["is-stale", "is-stale"] RejectHint 4, LogTerm 2 | had no entry 5 | stale in Storage
        ["cross__disc", "backoff__arc", "check__disc"] ["is-struck", "is-struck"] RejectHint 4, LogTerm 2 | had no entry 5 | logs agreed up to 2 | old entries, deleted
        [] [] 
    "#]].assert_eq(&moments);
}

#[test]
fn a_rejection_has_a_bracket_at_the_skipped_entries_a_red_label_and_no_count() {
    let mut run = figure_7();
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::RejectHandled { follower: 7, .. }));
    let vm = draw(&run);
    expect![[r#"
        Head: Leader | term 8
        Value: Storage 1–11 | unstable none | committed 9 | applied 9
        Cell: 1 | 1 | 1 | 4 | 4 | 5 | 5 | 6 | 6 | 6 | 8
        Caption: skips 4–10: term > 3 | stops at 3
        Head: Follower | term 8
        Progress: Probe, paused | Match 0 | Next 4*
        Value: Storage 1–11 | unstable none | committed 3 | applied 3
        Cell: 1 | 1 | 1 | 2 | 2 | 2 | 3 | 3 | 3 | 3 | 3
        Caption: RejectHint 10, LogTerm 3 | term 3, not 6 | Next 4: checks entry 3
    "#]]
    .assert_eq(&(describe(vm.lane(1)) + &describe(vm.lane(7))));
    let cells = Vec::from_iter(vm.lane(1).all(Role::Cell).map(first_box));
    let bracket = vm.lane(1).all(Role::Search).next().unwrap().marks[0].shape.boxes()[1];
    assert_eq!((bracket.x - 1, bracket.right() + 1), (cells[3].x, cells[9].right()));
    let label = vm.all(Role::MessageLabel).next().unwrap();
    assert_eq!(label.words(), "MsgAppResp n7 → n1: rejected, RejectHint 10, LogTerm 3");
    assert_eq!((label.variant, vm.all(Role::Voter).count()), ("is-rejected", 0));
    assert_eq!(vm.lane(3).words(Role::Caption), "", "only the lanes of the step have captions");
}

#[test]
fn the_arrow_lands_on_the_entry_before_next() {
    let mut run = figure_7();
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::RejectHandled { follower: 7, .. }));
    let vm = draw(&run);
    let backoff = vm.lane(7).all(Role::Backoff).next().unwrap();
    let x = |class| {
        backoff.marks.iter().find(|it| it.class == class).unwrap().shape.boxes()[0].centre().x
    };
    let columns = Vec::from_iter(vm.lane(7).all(Role::Cell).map(|it| first_box(it).centre().x));
    let next = first_box(vm.lane(7).all(Role::Caret).last().unwrap()).centre().x;
    assert_eq!([x("cross__disc"), x("backoff__tip"), next], [columns[9], columns[2], columns[3]]);
}

#[test]
fn a_caption_names_the_deleted_entries_if_they_have_no_row() {
    let mut run = figure_7();
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::Truncated { node: 7, .. }));
    let vm = checked(&DiagramContext { depth: Depth::Paper, ..DiagramContext::of_run(&run) }, APP);
    assert!(!vm.arrangement.has_deleted_row && vm.all(Role::DeletedCell).count() == 0);
    let captions = vm.lane(7).words(Role::Caption);
    assert!(captions.contains("old 4–11 deleted"), "{captions}");
}

#[test]
fn the_reason_for_a_rejection_points_at_its_entry_if_next_covers_the_cross() {
    let run = run_to_end(
        "cluster nodes=3 probe=decrement clock=off\ncampaign 3\nstabilize\nisolate 3\n\
         propose 3 x=1\nstabilize 3\ncampaign 2\nstabilize 1 2\ncampaign 1\nstabilize 1 2\nheal\n\
         tick 1\nstabilize 1 2\nstabilize 3\nstabilize 1\nstabilize 3\ndeliver from=3\n",
    );
    let vm = draw(&run);
    let reason = vm.lane(3).all(Role::Caption).find(|it| it.words() == "term 1, not 2").unwrap();
    let pointer = reason.marks[1].shape.boxes()[0].centre();
    let entry = first_box(vm.lane(3).all(Role::Cell).nth(1).unwrap());
    assert!(pointer.x.abs_diff(entry.centre().x) <= 1 && pointer.y > entry.bottom());
}
