//! Tests of the counts, the timers and the state machines.
use super::*;
use crate::request::disclosure::Disclosure;

const STORED_TWICE: &str = "cluster nodes=5 clock=off\ncampaign 1\nstabilize\ncrash 5\npropose 1 x=1\n\
                            stabilize 1\ndeliver to=2\nstabilize 1 2\ndeliver to=3\nstabilize 3\n";

/// Describes the side panel from top to bottom.
fn side(vm: &DiagramVm) -> String {
    let voter =
        |it: &Group| if it.has_class("check__disc") { "✓".to_owned() } else { it.words() };
    let parts =
        [vm.words(Role::Heading), vm.all(Role::Voter).map(voter).collect(), vm.words(Role::Result)];
    parts.concat().join(" | ")
}

#[test]
fn a_count_has_a_check_mark_only_for_what_the_leader_has_counted() {
    let run = run_to_end(STORED_TWICE);
    expect!["acks for entry 2 of term 1 | ✓ | ✓ | on disk, not yet acknowledged | not on disk | down | 2 of 5 acks needs 3"].assert_eq(&side(&draw(&run)));
}

#[test]
fn in_the_paper_view_too_a_count_says_what_the_leader_knows() {
    let run = run_to_end(STORED_TWICE);
    let vm = checked(&in_view(&run, Depth::Paper), APP);
    assert_eq!(vm.words(Role::Result), ["2 of 5 acks needs 3"]);
}

#[test]
fn an_open_question_shows_who_has_the_entry_but_no_result() {
    let run = run_to_end(STORED_TWICE);
    let disclosure = Disclosure::NO_VERDICTS;
    let mut request = of_run(&run);
    request.disclosure = disclosure;
    let vm = checked(&request, APP);
    assert_eq!((vm.all(Role::Voter).count(), vm.all(Role::Result).count()), (5, 0));
    expect!["acks for entry 2 of term 1. Counted: n1, n2. Late or not reported yet: n3. Other voters: n4, n5."].assert_eq(&vm.text.evidence.concat());
}

#[test]
fn a_joint_count_has_a_column_for_each_voter_set_or_a_line_on_a_phone() {
    let run = run_to_end(
        "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nadd-node\n\
         propose-conf-change 1 v4 r3 transition=explicit\nstabilize 1 2\npropose 1 x=1\nstabilize 1\n",
    );
    let mut request = of_run(&run);
    about_subject(&mut request);
    expect!["acks for entry 3 old voters | acks for entry 3 new voters | ✓ | not on disk | not on disk | not a voter | ✓ | not on disk | not a voter | not on disk | 1 of 3 acks needs 2 | 1 of 3 acks needs 2"].assert_eq(&side(&checked(&request, APP)));
    expect!["acks for entry 3 old voters: n1 · 1 of 3 acks, needs 2 | acks for entry 3 new voters: n1 · 1 of 3 acks, needs 2"].assert_eq(&side(&checked(&request, PHONE)));
}

#[test]
fn the_length_of_a_timer_is_its_timeout() {
    let vm = draw(&run_to_end("cluster nodes=3 seed=3\nrun until now >= 900ms\n"));
    let timers = Vec::from_iter(vm.all(Role::Timer).map(|it| (it.words(), first_box(it).width)));
    expect![[r#"[("1700 ms", 68), ("1100 ms", 44), ("1700 ms", 68)]"#]]
        .assert_eq(&format!("{timers:?}"));
}

#[test]
fn a_state_machine_shows_its_latest_values_and_is_lost_in_a_crash() {
    let mut run =
        run_to_end("cluster nodes=3\ncampaign 1\nrun 1s\nrepeat 7 propose 1 k{n}=1\nrun 1s\n");
    assert_eq!(draw(&run).words(Role::Machine)[1], "k6=1  k7=1 and 5 more");
    push_input(&mut run, Input::Node(2, NodeInput::Crash));
    let vm = draw(&run);
    let machine = vm.all(Role::Machine).nth(1).unwrap();
    assert_eq!((machine.variant, &*machine.words()), ("is-lost", ""));
}
