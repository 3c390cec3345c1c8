//! Tests of the network as the diagram of the main pane.
use super::*;
use crate::request::highlights::Highlight;
use causes::why::{Variable, Watch};

const PRESENTED: PaneSize = PaneSize::new(1280.0, 570.0);
const LAPTOP: PaneSize = PaneSize::new(930.0, 500.0);
const PHONE: PaneSize = PaneSize::new(374.0, 290.0);
/// Each pane with its audience, and the number of nodes up to which every node must have a head.
const PANES: [(PaneSize, Audience, usize); 6] = [
    (PRESENTED, Audience::Room, 9),
    (PaneSize::new(1920.0, 900.0), Audience::Room, 9),
    (LAPTOP, Audience::Desk, 9),
    (PaneSize::new(850.0, 330.0), Audience::Desk, 7),
    (PaneSize::new(686.0, 380.0), Audience::LargeType, 7),
    (PHONE, Audience::Desk, 5),
];

fn alone(run: &Timeline, audience: Audience) -> Request<'_> {
    let mut request = in_view(run, Depth::Paper);
    (request.audience, request.network.share) = (audience, NetworkShare::Everything);
    request
}

/// Draws `request` in one of the panes, and returns what is false, missing or overlaps.
pub(super) fn faults(run: &Timeline, request: &mut Request) -> Vec<String> {
    let (size, audience, most_nodes) = PANES[run.position() % PANES.len()];
    (request.audience, request.network.share) = (audience, NetworkShare::Everything);
    let vm = draw_network(request, size);
    let mut faults = overlaps::faults_of_network(&vm);
    if request.locale == Locale::EN {
        faults.extend(oracle::network::faults(run, request.look.depth, &vm));
    }
    let nodes = &request.run.lab().nodes();
    let has_head =
        |id| vm.labels.all(Role::Head).chain(vm.labels.all(Role::Slot)).any(|it| it.id == id);
    if nodes.len() <= most_nodes && !nodes.iter().all(|node| !node.up || has_head(node.id)) {
        faults.push("a node has no head".to_owned());
    }
    let has_timer = still(&vm).all(Role::Timer).next().is_some();
    if nodes.len() <= most_nodes && has_timer && vm.labels.all(Role::Key).count() != 1 {
        faults.push("no timer has a label".to_owned());
    }
    if vm.options.len() != nodes.len() {
        faults.push("a node has no option".to_owned());
    }
    let located =
        |fault| format!("{} nodes at {} in {size:?}: {fault}", nodes.len(), run.position());
    faults.into_iter().map(located).collect()
}

/// Returns the words of a node's head. An empty slot is `_`.
fn head(vm: &NetworkVm, node: u64) -> String {
    let is_own = |it: &&Group| matches!(it.role, Role::Head | Role::Slot) && it.id == node;
    let words = |it: &Group| if it.has_class("is-empty") { "_".to_owned() } else { it.words() };
    Vec::from_iter(vm.labels.groups.iter().filter(is_own).map(words)).join(" | ")
}

#[test]
fn a_split_vote_has_the_roles_the_slots_the_votes_and_the_denials() {
    let run = run_to_end(SPLIT_VOTE);
    let vm = draw_network(&alone(&run, Audience::Room), PRESENTED);
    let heads = [
        "Candidate | n1 | n5 | _ | 2 votes, needs 3 | denied by n2, n4",
        "Follower | voted for n4",
        "",
        "Candidate | n4 | n2 | _ | 2 votes, needs 3 | denied by n1, n5",
        "Follower | voted for n1",
    ];
    assert_eq!([1, 2, 3, 4, 5].map(|node| head(&vm, node)), heads);
    assert_eq!(vm.labels.words(Role::Key), "election timer");
    assert_eq!(
        vm.options[0].summary,
        "n1: Candidate, term 2. Counted: n1, n5. 2 votes, needs 3. denied by n2, n4."
    );
    assert_eq!(oracle::network::faults(&run, Depth::Paper, &vm), [""; 0]);
}

#[test]
fn the_oracle_rejects_the_heads_of_another_step() {
    let mut run = run_to_end(SPLIT_VOTE);
    let vm = draw_network(&alone(&run, Audience::Room), PRESENTED);
    for node in [1, 2] {
        push_input(&mut run, Input::Node(node, NodeInput::Campaign));
    }
    let found = oracle::network::faults(&run, Depth::Paper, &vm).join("\n");
    let faults = [
        "n1 has wrong slots",
        "n1 is not “2 votes, needs 3”",
        "n1 is not “denied by n2, n4”",
        "n2 is not “Follower”",
        "n2 is not “voted for n4”",
        "n2 has no slots",
        "n2 has the option",
    ];
    for fault in faults {
        assert!(found.contains(fault), "{fault}: {found}");
    }
}

#[test]
fn the_slots_follow_pre_vote_a_joint_configuration_and_a_smaller_quorum() {
    let joint = "cluster nodes=5 voters=(1,2,3) clock=off\ncampaign 1\nstabilize\n\
                 propose-conf-change 1 v4 v5 transition=explicit\nstabilize\ncampaign 4";
    let cases = [
        (
            "cluster nodes=5 prevote=true clock=off\ncampaign 4",
            "Pre-candidate | n4 | _ | _ | 1 pre-vote, needs 3",
        ),
        (joint, "Candidate | old | _ | _ | new | n4 | _ | _"),
        (
            "cluster nodes=4 clock=off\nrule quorum-size off\ncampaign 4",
            "Candidate | n4 | _ | 1 vote, needs 2",
        ),
    ];
    for (script, expected) in cases {
        let run = run_to_end(script);
        let vm = draw_network(&alone(&run, Audience::Desk), LAPTOP);
        assert_eq!(head(&vm, 4), expected);
        assert_eq!(oracle::network::faults(&run, Depth::Paper, &vm), [""; 0]);
    }
}

#[test]
fn presented_with_five_nodes_every_text_has_19_px_and_nothing_moves() {
    let mut run = run_to_end("cluster nodes=5 seed=1\nrun 1416ms\ncrash 3\ncampaign 1\ncampaign 4");
    let first = draw_network(&alone(&run, Audience::Room), PRESENTED);
    while run.lab().now_ms() < 4_000 {
        push_input(&mut run, Input::Next);
        let mut request = alone(&run, Audience::Room);
        request.locale = [Locale::EN, Locale::ZH][run.position() % 2];
        let vm = draw_network(&request, PRESENTED);
        assert_eq!((&vm.centres, vm.ground.scale), (&first.centres, first.ground.scale));
        let groups = [&*vm.ground, still(&vm), &*vm.labels].into_iter().flat_map(|it| &it.groups);
        for text in groups.flat_map(Group::texts) {
            assert!(text.font.size * vm.ground.scale.0 >= 1_900, "“{}”", text.words);
        }
        // The roles stay on their lines, beside their nodes.
        let role_tops = |vm: &NetworkVm| {
            let roles = vm.labels.all(Role::Head).filter(|it| it.row == 0);
            Vec::from_iter(roles.flat_map(Group::texts).map(|it| it.area.y))
        };
        assert_eq!(role_tops(&vm), role_tops(&first), "at {}", run.position());
        assert_eq!(vm.labels.all(Role::Key).count(), 1, "at {}", run.position());
    }
    assert!(status::leader(&run.lab().nodes()).is_some(), "the run has a second election");
}

#[test]
fn each_head_is_beside_its_node_at_any_width_of_a_presentation() {
    let run = run_to_end("cluster nodes=5 seed=3\ncampaign 1\nrun 500ms");
    for width in 1270..1290 {
        let size = PaneSize { width: width.into(), ..PRESENTED };
        let vm = draw_network(&alone(&run, Audience::Room), size);
        for (node, centre) in &vm.centres {
            let mut texts =
                vm.labels.all(Role::Head).filter(|it| it.id == *node).flat_map(Group::texts);
            assert!(texts.all(|it| !(it.area.x..it.area.right()).contains(&centre.x)), "{width}");
        }
    }
}

#[test]
fn a_lost_message_says_so_even_if_it_is_not_narrated() {
    let mut run = run_to_end("cluster nodes=5 seed=3\npartition (1,2) (3,4,5)\ncampaign 1");
    step_until_event(&mut run, |it| matches!(it, Event::Network(NetworkEvent::Lost { .. })));
    let mut request = alone(&run, Audience::Room);
    request.narrated.message = None;
    let chips = chips(&draw_network(&request, PRESENTED));
    assert_eq!(chips.iter().filter(|it| *it == "lost").count(), 3, "{chips:?}");
}

#[test]
fn a_question_hides_the_slots_and_the_counts_also_from_screen_readers() {
    let run = run_to_end(SPLIT_VOTE);
    for disclosure in
        [Disclosure::NO_VERDICTS, Disclosure { leftovers: false, ..Disclosure::NO_VERDICTS }]
    {
        let mut request = alone(&run, Audience::Desk);
        request.disclosure = disclosure;
        request.highlights.nodes = vec![(4, Highlight::Picked)];
        let vm = draw_network(&request, LAPTOP);
        assert_eq!(head(&vm, 4), "Candidate | selected | denied by n1, n5");
        assert_eq!(vm.options[0].summary, "n1: Candidate, term 2. denied by n2, n4.");
    }
}

#[test]
fn a_click_on_a_role_or_on_the_term_of_the_selected_node_asks_why() {
    let run = run_to_end(SPLIT_VOTE);
    let mut request = alone(&run, Audience::Desk);
    (request.selection.offers_why, request.selection.node) = (true, Some(2));
    let vm = draw_network(&request, LAPTOP);
    let targets = vm.ground.groups.iter().chain(&vm.labels.groups).filter_map(|it| it.target);
    let asked = Vec::from_iter(targets.filter(|it| matches!(it, Target::Why(_))));
    let role = |node| Watch { node, variable: Variable::Role };
    let term = Watch { node: 2, variable: Variable::Term };
    assert_eq!(asked, [term, role(1), role(2), role(4), role(5)].map(Target::Why));
}
