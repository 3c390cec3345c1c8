//! The thin lines of bystanders.
use super::*;
use crate::request::moment::Moment;

/// Returns the request of a card that is about n1 and n7 and shows no evidence.
fn card(run: &Timeline) -> Request<'_> {
    let mut request = of_run(run);
    about_subject(&mut request);
    (request.moment, request.evidence) = (Moment::Streaming, Default::default());
    request.subject.featured = Some(vec![1, 7]);
    request
}

fn quiet_run(rest: &str) -> Timeline {
    run_to_end(&format!("cluster nodes=7 clock=off\ncampaign 1\nstabilize\n{rest}"))
}

/// Describes each lane by its node's name. A thin line is in brackets, and also has its role.
fn lanes(request: &Request) -> String {
    let vm = checked(request, APP);
    checked(request, PHONE);
    let describe = |lane: &std::rc::Rc<LaneVm>| {
        let [name, role] = [Role::Node, Role::Head].map(|role| lane.drawing.words(role));
        if lane.head.is_thin { format!("[{name} {role}]") } else { name }
    };
    Vec::from_iter(vm.lanes.iter().map(describe)).join(" ")
}

#[test]
fn equal_neighbours_share_a_line_but_not_a_row_for_screen_readers() {
    let run = quiet_run("");
    assert_eq!(lanes(&card(&run)), "n1 [n2–n6 Followers] n7");
    let vm = checked(&card(&run), APP);
    assert_eq!(vm.lane(2).words(Role::Progress), "Match 1");
    assert_eq!(vm.text.nodes.rows.len(), 7);
    assert!(vm.text.nodes.rows[1..6].iter().all(|row| row.contains(&"Match 1".to_owned())));
}

#[test]
fn a_node_that_differs_has_a_line_of_its_own() {
    let run = quiet_run("crash 4\npropose 1 x=1\nstabilize 1\ndrop to=6\nstabilize 2 3 5\n");
    assert_eq!(lanes(&card(&run)), "n1 [n2–n3 Followers] [n4 Down] [n5 Follower] [n6 Follower] n7");
}

#[test]
fn selecting_a_node_gives_full_lanes_to_all_nodes_of_its_thin_line() {
    let run = quiet_run("crash 4\n");
    let mut request = card(&run);
    request.selection.node = Some(3);
    assert_eq!(lanes(&request), "n1 n2 n3 [n4 Down] [n5–n6 Followers] n7");
}

#[test]
fn a_count_has_a_place_for_each_voter() {
    let mut run = quiet_run("propose 1 x=1\nstabilize\n");
    run.seek(0);
    step_until_event(&mut run, |it| matches!(it, Event::Log(LogEvent::Committed { to: 2, .. })));
    let mut request = card(&run);
    request.evidence = of_run(&run).evidence;
    let vm = checked(&request, APP);
    assert_eq!(vm.lanes.iter().filter(|lane| lane.head.is_thin).count(), 5);
    assert_eq!(vm.all(Role::Voter).count(), 7);
}
