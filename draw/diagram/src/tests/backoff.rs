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
        let lane = vm.lane(3);
        let signs = ["cross__disc", "backoff__arc", "check__disc"].into_iter();
        let signs =
            Vec::from_iter(signs.filter(|class| lane.groups.iter().any(|it| it.has_class(class))));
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
        ["cross__disc"] [] no entry 5 | RejectHint 4, LogTerm 2 | Next 6: checks entry 5
        ["cross__disc", "backoff__arc"] [] no entry 5 | RejectHint 4, LogTerm 2 | Next 6 → 3
        ["check__disc"] ["is-stale", "is-stale"] agreed up to 2 | stale in Storage
        [] ["is-struck", "is-struck"] old entries, deleted
        [] [] 
    "#]]
    .assert_eq(&moments);
}

#[test]
fn a_rejection_has_an_arrow_over_the_skipped_entries_a_red_label_and_no_count() {
    let mut run = figure_7();
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::RejectHandled { follower: 7, .. }));
    let vm = draw(&run);
    expect![[r#"
        Head: Leader | term 8
        Value: Storage 1–11 | unstable none | committed 9 | applied 9
        Cell: 1 | 1 | 1 | 4 | 4 | 5 | 5 | 6 | 6 | 6 | 8
        Caption: skips 4–10: term > 3
        Head: Follower | term 8
        Progress: Probe, paused | Match 0 | Next 4*
        Value: Storage 1–11 | unstable none | committed 3 | applied 3
        Cell: 1 | 1 | 1 | 2 | 2 | 2 | 3 | 3 | 3 | 3 | 3
        Caption: term 3, not 6 | RejectHint 10, LogTerm 3 | Next 11 → 4
    "#]]
    .assert_eq(&(describe(vm.lane(1)) + &describe(vm.lane(7))));
    let cells = Vec::from_iter(vm.lane(1).all(Role::Cell).map(first_box));
    let arrow = vm.lane(1).all(Role::Search).next().unwrap().marks[0].shape.boxes()[1];
    assert_eq!((arrow.x, arrow.right()), (cells[2].centre().x, cells[9].centre().x));
    let label = vm.all(Role::MessageLabel).next().unwrap();
    assert_eq!(label.words(), "MsgAppResp n7 → n1: rejected, RejectHint 10, LogTerm 3");
    assert_eq!((label.variant, vm.all(Role::Voter).count()), ("is-rejected", 0));
    assert_eq!(vm.lane(3).words(Role::Caption), "", "only the lanes of the step have captions");
}

#[test]
fn a_caption_names_the_deleted_entries_if_they_have_no_row() {
    let mut run = figure_7();
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::Truncated { node: 7, .. }));
    let request = in_view(&run, Depth::Paper);
    let vm = checked(&request, PaneSize::new(903.0, 540.0));
    assert!(!vm.arrangement.has_deleted_row && vm.all(Role::DeletedCell).count() == 0);
    let captions = vm.lane(7).words(Role::Caption);
    assert!(captions.contains("old 4–11 replaced"), "{captions}");
}

/// Returns the sentence and the caption of each part of the first backoff after `script`. Checks
/// that every letter is drawn in each pane, view and language.
fn lettered(script: &str) -> String {
    let mut run = run_to_end(script);
    step_until_log_event(&mut run, |it| matches!(it, LogEvent::RejectHandled { .. }));
    let mut request = of_run(&run);
    request.narrated.has_letters = true;
    let parts = request
        .evidence
        .rejection_handled_at(run.position())
        .unwrap()
        .explanation(&sentences::speaker::Speaker::new(run.lab(), Locale::EN, Depth::Etcd));
    let vm = checked(&request, APP);
    assert_eq!(crate::fixture::oracle::Oracle::default().faults(&run, &vm), [""; 0]);
    for (width, height) in [(903.0, 596.0), (846.0, 413.0), (640.0, 560.0), (1400.0, 900.0)] {
        for view in Depth::ALL.into_iter().flat_map(|it| [(it, Locale::EN), (it, Locale::ZH)]) {
            (request.look.depth, request.locale) = view;
            let mut letters = checked(&request, PaneSize::new(width, height)).words(Role::Letter);
            letters.sort();
            assert_eq!(
                letters.concat(),
                String::from_iter(parts.iter().map(|it| it.0)),
                "{width} {view:?} {script}"
            );
        }
    }
    let sentences = parts.iter().map(|(letter, text)| format!("{letter} {text}\n"));
    format!("{}{}\n", String::from_iter(sentences), vm.words(Role::Caption).join(" | "))
}

#[test]
fn only_the_parts_that_happened_have_letters() {
    let elected = |settings: &str, leader: &str, follower: &str| {
        format!(
            "cluster {settings}\ndisk 1 {leader} term=6\ndisk 2 {leader}\ndisk 3 {follower}\ncampaign 1"
        )
    };
    let led = "campaign 1\nrun 300ms\nisolate 3\nrepeat 3 propose 1 x={n}\nrun 200ms";
    let scripts = [
        elected("nodes=3", "1 1 3 3 3", "1 1 2 2"),
        elected("nodes=3", "1 1 3 3 3", "1 1 2 2 2 2"),
        elected("nodes=3", "1 2 2 4 4", "1 2 5 5 5"),
        elected("nodes=3 probe=last-index", "1 1 3 3 3", "1 1 commit=2"),
        elected("nodes=3 probe=decrement", "1 1 3", "1 2 2"),
        elected("nodes=3", &"3 ".repeat(40), &"2 ".repeat(20)),
        format!("cluster nodes=5\n{led}\nheal"),
        format!("cluster nodes=5\n{led}\nsnapshot 1\nheal"),
    ];
    expect![[r#"
        A n3 lacked entry 5, which the append checked.
        B Its hint is entry 4, of term 2. Earlier terms are no higher.
        C n1’s entries 3–4 cannot match: their terms are above 2.
        D The retry checks entry 2, and sends from 3.
        skips 3–4: term > 2 | no entry 5 | RejectHint 4, LogTerm 2 | Next 6 → 3

        A The check failed: n3’s entry 5 had term 2, not 3.
        B Its hint is entry 5, of term 2. Earlier terms are no higher.
        C n1’s entries 3–5 cannot match: their terms are above 2.
        D The retry checks entry 2, and sends from 3.
        skips 3–5: term > 2 | term 2, not 3 | RejectHint 5, LogTerm 2 | Next 6 → 3

        A The check failed: n3’s entry 5 had term 5, not 4.
        B It skipped entries 3–5, whose terms are too high. Its hint is entry 2, of term 2.
        C The retry checks entry 2, and sends from 3.
        term 5, not 4 | RejectHint 2, LogTerm 2 | Next 6 → 3

        A n3 lacked entry 5, which the append checked.
        B Its hint is 2: no later entry can match.
        C The retry checks entry 2, and sends from 3.
        no entry 5 | RejectHint 2 | Next 6 → 3

        A The check failed: n3’s entry 3 had term 2, not 3.
        B The leader uses no hint. The retry checks entry 2, and sends from 3.
        term 2, not 3 | Next 4 → 3

        A n3 lacked entry 40, which the append checked.
        B Its hint is entry 20, of term 2. Earlier terms are no higher.
        C n1’s entries 1–20 cannot match: their terms are above 2.
        D The retry sends the log from entry 1.
        skips 1–20: term > 2 | no entry 40 | RejectHint 20, LogTerm 2 | Next 41 → 1

        A n3 lacked entry 4, which the append checked.
        B n3 has acknowledged entry 1, so Next returns from 5 to 2. The hint is not used.
        no entry 4 | Next 5 → 2

        A n3 lacked entry 4, which the append checked.
        B n3 has acknowledged entry 1, so Next returns from 5 to 2. The hint is not used.
        C n1 has compacted entry 2, so a snapshot moves Next on to 5. The Progress is now in Snapshot.
        no entry 4 | Next 5 → 2
    "#]]
    .assert_eq(&scripts.map(|it| lettered(&it)).join("\n"));
}
