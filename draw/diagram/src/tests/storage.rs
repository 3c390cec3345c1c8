//! Tests of the Storage diagram, and of the focus.
use super::*;
use crate::request::Audience;
use crate::request::disclosure::Disclosure;
use crate::request::look::Diagram;

/// The pane of a presentation at 1280×720.
const SLIDE: PaneSize = PaneSize::new(1280.0, 568.0);

fn storage(run: &Timeline) -> Request<'_> {
    let mut request = of_run(run);
    request.look.diagram = Diagram::Storage;
    request
}

fn full_lanes(vm: &DiagramVm) -> Vec<u64> {
    vm.lanes.iter().filter(|it| !it.head.is_thin).map(|it| it.head.node).collect()
}

/// Draws each step of the next half second, and checks it against the oracle.
fn play(run: &mut Timeline, size: PaneSize, audience: Audience) -> Vec<DiagramVm> {
    let (mut oracle, mut pictures) = (Oracle::default(), Vec::new());
    let end_ms = run.lab().now_ms() + 500;
    while run.lab().now_ms() < end_ms {
        let vm = checked(&Request { audience, ..storage(run) }, size);
        assert_eq!(oracle.faults(run, &vm), [""; 0], "at {}", run.position());
        pictures.push(vm);
        assert!(run.step_until(timeline::Stop::Event));
    }
    pictures
}

fn moves(vm: &DiagramVm) -> Vec<String> {
    let arrow = |lane: &std::rc::Rc<LaneVm>| {
        let [arrow, label] = Vec::from_iter(lane.drawing.all(Role::Move))[..] else {
            assert_eq!(lane.drawing.words(Role::Move), "");
            return None;
        };
        assert!(!label.words().is_empty());
        Some(format!("n{} {} ({})", lane.head.node, arrow.title, arrow.variant))
    };
    vm.lanes.iter().filter_map(arrow).collect()
}

#[test]
fn a_write_has_three_labelled_arrows_on_the_leader_and_on_the_follower() {
    let arrows = |size| {
        let pictures = play(&mut stale_tail(), size, Audience::Desk);
        Vec::from_iter(pictures.iter().flat_map(moves)).join("\n")
    };
    let [in_app, in_embed, on_phone] = [APP, EMBED, PHONE].map(arrows);
    expect![[r#"
        n1 write entry 7 (is-write)
        n1 fsync entry 7 (is-fsync)
        n1 append entry 7 (is-copy)
        n2 write entry 7 (is-write)
        n2 fsync entry 7 (is-fsync)
        n2 append entry 7 (is-copy)"#]]
    .assert_eq(&in_app);
    assert_eq!([&in_embed, &on_phone], [&in_app; 2]);
}

#[test]
fn a_restart_fills_storage_from_the_wal() {
    let run = run_to_end("cluster clock=off\ncampaign 1\nstabilize\ncrash 3\nrestart 3\n");
    let vm = checked(&storage(&run), APP);
    assert_eq!(moves(&vm), ["n3 replay entry 1 (is-copy)"]);
    assert_eq!(Oracle::default().faults(&run, &vm), [""; 0]);
    assert!(vm.text.nodes.rows[2].concat().contains("changed Storage: replay entry 1"));
}

#[test]
fn the_oracle_refutes_the_arrow_of_another_step() {
    let written = "cluster clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstage 1 2\n";
    let [before, after] = [written, &format!("{written}stage 1 1\n")].map(run_to_end);
    for (drawn, real) in [(&before, &after), (&after, &before)] {
        let faults = Oracle::default().faults(real, &checked(&storage(drawn), APP));
        assert!(faults.iter().any(|it| it.contains("Move 0")), "{faults:?}");
    }
}

#[test]
fn an_open_question_hides_the_move_and_what_a_crash_loses() {
    let run = run_to_end("cluster clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstage 1 2\n");
    let mut request = storage(&run);
    let tells = |request: &Request| {
        let vm = checked(request, APP);
        let spoken = vm.text.nodes.rows[0].concat().contains("write entry");
        [!moves(&vm).is_empty(), spoken, vm.words(Role::Disk).concat().contains("crash")]
    };
    assert_eq!(tells(&request), [true; 3]);
    request.disclosure = Disclosure::NO_VERDICTS;
    assert_eq!(tells(&request), [false; 3]);
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn a_write_changes_the_opened_follower_at_most_once_and_to_the_first_that_gets_it() {
    for nodes in [3, 5, 9] {
        let mut run = elected_cluster(nodes);
        play(&mut run, APP, Audience::Desk);
        let leader = leader(&run);
        for write in 0..4 {
            propose(&mut run, leader, &format!("x={write}"));
            let mut first = run.clone();
            step_until_event(&mut first, |it| matches!(it, Event::Log(LogEvent::Appended { .. })));
            let last = |node: &cluster::view::NodeView| node.log.last;
            let longest = first.lab().nodes().iter().map(last).max();
            let holders = first.lab().nodes().into_iter().filter(|it| Some(last(it)) == longest);

            let mut pairs =
                Vec::from_iter(play(&mut run, APP, Audience::Desk).iter().map(full_lanes));
            pairs.dedup();
            assert!(pairs.len() <= 2, "{pairs:?}");
            assert_eq!(pairs.last(), Some(&Vec::from_iter(holders.map(|it| it.id))));
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn five_presented_nodes_have_19_px_for_every_text_and_a_count() {
    let mut run = elected_cluster(5);
    let leader = leader(&run);
    for write in 0..10 {
        propose(&mut run, leader, &format!("x={write}"));
        let pictures = play(&mut run, SLIDE, Audience::Room);
        for vm in &pictures {
            let texts = vm.drawings().flat_map(|it| &it.groups).flat_map(Group::texts);
            let least = texts.map(|it| vm.scale.to_hundredths_of_pixel(it.font.size)).min();
            assert!(least >= Some(1900), "{least:?}");
            assert!(!vm.scrolls && vm.arrangement.cell.has_command(), "{:?}", vm.arrangement);
            let height = vm.scale.to_hundredths_of_pixel(vm.ruler.height + vm.overlay.height);
            assert!(f64::from(height) > 98.0 * SLIDE.height, "{height}");
        }
        let words = |role| Vec::from_iter(pictures.iter().flat_map(|vm| vm.words(role))).concat();
        assert!(words(Role::Result).contains("of 5") && words(Role::Disk).contains("HardState"));
        assert!(words(Role::Ready).contains("persist") && words(Role::Progress).contains("Next"));
    }
}

#[test]
fn one_to_nine_nodes_fill_every_pane_and_do_not_scroll_in_the_app_or_in_an_embed() {
    for nodes in 1..=9 {
        let (mut run, mut oracle) = (elected_cluster(nodes), Oracle::default());
        let leader = leader(&run);
        propose(&mut run, leader, "x=1");
        for size in super::random::PANES {
            let vm = checked(&storage(&run), size);
            assert_eq!(oracle.faults(&run, &vm), [""; 0]);
            assert_eq!(vm.all(Role::Box).count() as u64, nodes.min(2));
            let height = vm.scale.to_hundredths_of_pixel(vm.ruler.height + vm.overlay.height);
            assert!(f64::from(height) > 97.0 * size.height, "{nodes} in {size:?}: {height}");
            assert!(!vm.scrolls || ![APP, EMBED, LARGEST].contains(&size), "{nodes} in {size:?}");
        }
    }
}

#[test]
fn a_focus_makes_exactly_the_other_nodes_thin_even_the_selected_one() {
    let run = figure_7();
    for diagram in [Diagram::Logs, Diagram::Storage] {
        let mut request = of_run(&run);
        (request.look.diagram, request.look.focus) = (diagram, vec![2, 7]);
        request.selection.node = Some(4);
        for size in [APP, PHONE] {
            let vm = checked(&request, size);
            assert_eq!((full_lanes(&vm), vm.lanes.len()), (vec![2, 7], 7));
            assert_eq!(vm.all(Role::Box).count(), if diagram == Diagram::Logs { 0 } else { 2 });
        }
    }
}

#[test]
fn a_focus_on_two_followers_has_the_count_in_the_ruler() {
    let mut run = elected_cluster(5);
    let leader = leader(&run);
    propose(&mut run, leader, "x=1");
    step_until_event(&mut run, |it| matches!(it, Event::Log(LogEvent::Committed { to: 2, .. })));
    let mut request = Request { audience: Audience::Room, ..storage(&run) };
    request.look.focus = (1..=5).filter(|node| *node != leader).take(2).collect();
    assert!(checked(&request, SLIDE).ruler.words(Role::Result).starts_with("acks"));
}
