//! Tests for opening and running scenarios, and helpers for the test submodules.
use super::*;
use cluster::view::NodeView;
use raft_core::StateType;
use test_support::recorded_errors;

mod aliases;
mod comments;
mod conditions;
mod errors;
mod hosts;
mod initial_logs;
mod language;
mod progress_events;
mod roundtrip;
mod simulator;
mod spelling;
mod strict;
mod warnings;

fn play_ok(source: &str) -> Run {
    play(source, &OpenOptions::default()).unwrap_or_else(|errors| panic!("{source}: {}", errors[0]))
}

fn open_ok(source: &str) -> Timeline {
    play_ok(source).timeline
}

/// Returns the first error of a script that must fail.
fn first_error(source: &str) -> String {
    match open(source, &OpenOptions::default()) {
        Ok(_) => panic!("the script was accepted: {source}"),
        Err(error) => error.to_string(),
    }
}

fn node(timeline: &Timeline, id: usize) -> NodeView {
    timeline.lab().nodes().remove(id - 1)
}

/// Runs `commands` on a three-node cluster with the clock off.
fn run_without_clock(commands: &str) -> Timeline {
    open_ok(&format!("cluster nodes=3 seed=1 clock=off\n{commands}"))
}

#[test]
fn a_scenario_runs_immediately_and_can_be_rewound() {
    let mut timeline = open_ok("cluster nodes=3 seed=7\nrun until quiet\nmark calm\n");
    assert_eq!(timeline.named("calm"), Some(timeline.position()));
    assert!((1..=3).all(|id| node(&timeline, id).log.applied == 1));
    timeline.seek(0);
    assert!(timeline.lab().nodes().iter().all(|node| node.log.last == 0));
}

#[test]
fn stabilizing_some_nodes_leaves_messages_to_the_others_in_flight() {
    let timeline = run_without_clock("campaign 1\nstabilize 1 2");
    assert_eq!(node(&timeline, 1).role, StateType::Leader);
    assert_eq!(node(&timeline, 2).log.last, 1);
    let messages = timeline.lab().messages();
    assert!(!messages.is_empty() && messages.iter().all(|message| message.to == 3));
}

#[test]
fn stabilizing_leaves_held_messages_in_flight() {
    let timeline = run_without_clock("campaign 1\nstabilize 1\nhold to=3\nstabilize");
    assert_eq!(node(&timeline, 1).role, StateType::Leader);
    assert_eq!(node(&timeline, 3).vote, 0);
    let messages = timeline.lab().messages();
    assert!(messages.len() == 1 && messages[0].held, "{messages:?}");
    let timeline = run_without_clock("campaign 1\nstabilize 1\nhold to=3\nrelease all\nstabilize");
    assert_eq!(node(&timeline, 3).log.last, 1);
}

#[test]
fn dropped_messages_do_not_arrive() {
    let timeline = run_without_clock("campaign 1\nstabilize 1\ndrop to=2 type=MsgVote\nstabilize");
    assert_eq!(node(&timeline, 1).role, StateType::Leader);
    let timeline = run_without_clock("campaign 1\nstabilize 1\ndrop all\nstabilize");
    assert_eq!(node(&timeline, 1).role, StateType::Candidate);
}

#[test]
fn delivered_messages_get_no_response_until_a_stage_runs() {
    let timeline = run_without_clock("campaign 1\nstabilize 1\ndeliver from=1 to=(2,3)");
    assert_eq!((node(&timeline, 2).vote, node(&timeline, 3).vote), (1, 1));
    assert!(timeline.lab().messages().is_empty());
}

#[test]
fn crashes_restarts_and_cut_links_show_in_the_state() {
    let timeline = run_without_clock("crash 1\ncut 2->3");
    assert!(!node(&timeline, 1).up);
    assert_eq!(timeline.lab().cuts(), [(2, 3)]);
    let timeline = run_without_clock("crash 1\nrestart 1\nisolate 2\nheal");
    assert!(node(&timeline, 1).up);
    assert!(timeline.lab().cuts().is_empty());
}

#[test]
fn time_passes_only_with_the_clock() {
    play_ok("cluster nodes=1 seed=3\nrun 2s\nexpect now >= 1800ms && now <= 2s");
    assert_eq!(
        first_error("cluster clock=off\nrun until leader"),
        "line 2: `leader` was not reached and no more events are scheduled (is the clock off?): `leader` does not hold (leader is 0)"
    );
    play_ok("cluster clock=off\nclock on\nrun until leader max=20s\nexpect count(leaders) == 1");
}

#[test]
fn options_override_seed_nodes_and_strategy() {
    let timeline = fresh_cluster(5, 99, ProbeStrategy::Decrement).unwrap();
    assert_eq!(timeline.lab().nodes().len(), 5);
    assert_eq!((timeline.lab().seed(), timeline.lab().probe()), (99, ProbeStrategy::Decrement));
    let error = fresh_cluster(300, 1, ProbeStrategy::default()).unwrap_err().to_string();
    assert!(error.contains("300"), "{error}");
    assert!(fresh_cluster(0, 1, ProbeStrategy::default()).is_err());
}

#[test]
fn fresh_clusters_of_every_size_elect_a_leader() {
    for nodes in 1..=9 {
        let timeline = fresh_cluster(nodes, nodes * 31, ProbeStrategy::default()).unwrap();
        for node in timeline.lab().nodes() {
            assert!(node.log.applied >= 1, "{nodes} nodes");
        }
        assert!(timeline.lab().violations().is_empty());
    }
}

#[test]
fn an_interaction_script_is_opened_at_its_beginning() {
    let timeline = open_ok("add-nodes 3 voters=(1,2,3) index=2\n\ncampaign 1\nstabilize\n");
    assert!(timeline.lab().is_script());
    assert_eq!((timeline.position(), timeline.len()), (0, 0));
}

#[test]
fn quorum_and_confchange_scripts_are_rejected() {
    let text = "committed cfg=(1,2,3) idx=(1,2,3)\n----\n1\n";
    assert!(first_error(text).starts_with("line 1: this is a quorum or confchange test"));
}

#[test]
fn play_commands_continues_an_existing_timeline() {
    let timeline = open_ok("cluster nodes=3 seed=1\nrun until leader\n");
    let before = timeline.len();
    let (timeline, result) = play_commands(timeline, "propose 1 x=1\ncrash 3\n");
    assert_eq!(result, Ok(()));
    assert_eq!(timeline.len(), before + 2);
    let (timeline, result) = play_commands(timeline, "crash 1\n\ncrash 9");
    let errors = result.expect_err("there is no n9");
    assert_eq!(errors[0].line, 3);
    assert_eq!(timeline.len(), before + 2, "nothing runs after a parse error");
    let (timeline, result) = play_commands(timeline, "crash 2\ncrash 3");
    assert_eq!(result.expect_err("n3 is down").remove(0).line, 2);
    assert_eq!(timeline.len(), before + 3);
    let script = open_ok("add-nodes 1 voters=(1)\n----\n");
    assert!(play_commands(script, "crash 1").1.is_err());
}
