//! Tests that this project's and etcd's interaction scripts reproduce their recorded output,
//! whether they run in one go or step by step.
use cluster::event::{Event, LabEvent, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::HostStage;
use etcd_scripts::Form;
use etcd_scripts::interaction::{Interaction, Script, outputs, verify};
use raft_core::ProbeStrategy;
use std::path::Path;
use test_support::corpus::{self, ScriptFile};

/// Returns a new interaction for a script that has no recorded output.
fn unrecorded_interaction(text: &str) -> Interaction {
    Interaction::new(Script::parse(text, Form::Loose).expect("the script can be read"))
}

fn parse_script(path: &Path, text: &str) -> Script {
    Script::parse(text, Form::Strict).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Asserts that every script reproduces its recorded output.
fn assert_passes(scripts: &[ScriptFile]) {
    let mut failed = Vec::new();
    for (path, text) in scripts {
        if let Err(difference) = verify(&mut Interaction::new(parse_script(path, text))) {
            let (line, command) = (difference.line, &difference.command);
            let (expected, actual) = (&difference.expected, &difference.actual);
            failed.push(format!(
                "{}:{line}: {command}\nexpected:\n{expected}\nactual:\n{actual}",
                path.display()
            ));
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

#[test]
fn our_scripts_reproduce_their_recorded_output() {
    let scripts = corpus::own_scripts("");
    assert!(scripts.len() >= 5, "{} scripts", scripts.len());
    assert_passes(&scripts);
}

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn etcd_scripts_reproduce_their_recorded_output() {
    assert_passes(&corpus::etcd_scripts("interaction"));
}

#[test]
fn our_scripts_resume_from_a_clone_with_the_same_output() {
    assert_clones_resume(corpus::own_scripts(""));
}

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn etcd_scripts_resume_from_a_clone_with_the_same_output() {
    assert_clones_resume(corpus::etcd_scripts("interaction"));
}

/// Asserts that a clone made before any step behaves as the original does.
fn assert_clones_resume(scripts: Vec<ScriptFile>) {
    for (path, text) in scripts {
        let mut copy = Interaction::new(parse_script(&path, &text));
        let mut as_recorded = 0;
        while let Some(line) = copy.current().map(|directive| directive.line) {
            let mut other = copy.clone();
            let events = copy.apply(&Input::Next);
            assert_eq!(events, other.apply(&Input::Next), "{path:?}:{line}");
            assert_eq!(copy, other, "{path:?}:{line}");
            assert_views_are_consistent(&copy);
            if let Some(Event::Lab(LabEvent::ScriptOutput { matches, .. })) = events.last() {
                assert!(matches, "{path:?}:{line}");
                as_recorded += 1;
            }
            copy = other;
        }
        assert_eq!(as_recorded, copy.script().len(), "{path:?}");
    }
}

/// Asserts that the views are consistent: node ids are consecutive, log indexes are in order, every
/// entry is present, and messages are sorted by id.
fn assert_views_are_consistent(interaction: &Interaction) {
    let nodes = interaction.nodes();
    for (at, node) in nodes.iter().enumerate() {
        assert_eq!(node.id, at as u64 + 1);
        assert!(node.log.applied <= node.log.committed);
        // If the storage ends before the unstable part starts, the log lacks some committed
        // entries.
        let storage_ends_early = node.log.unstable_offset > node.log.last + 1;
        assert!(storage_ends_early || node.log.committed <= node.log.last);
        let cells = interaction.cells(node.id, node.log.first..=node.log.last);
        let indexes = cells.iter().map(|cell| cell.index);
        assert!(indexes.eq(node.log.first..=node.log.last));
    }
    assert!(interaction.messages().is_sorted_by(|a, b| a.id < b.id));
}

#[test]
fn one_step_handles_one_ready_or_one_message() {
    let text = "log-level none\n\nadd-nodes 3 voters=(1,2,3) index=2\n\ncampaign 1\n\nstabilize\n";
    let mut interaction = unrecorded_interaction(text);
    let (mut readies, mut deliveries) = (0, 0);
    while interaction.check(&Input::Next).is_ok() {
        let events = interaction.apply(&Input::Next);
        let before = readies + deliveries;
        for event in &events {
            match event {
                Event::Node(NodeEvent::StageDone { stage, .. }) => {
                    readies += usize::from(*stage == HostStage::TakeReady)
                }
                Event::Network(NetworkEvent::Delivered { .. }) => deliveries += 1,
                _ => {}
            }
        }
        assert!(readies + deliveries <= before + 1, "{events:?}");
    }
    assert!(readies >= 9 && deliveries >= 12, "{readies} {deliveries}");
    assert!(interaction.messages().is_empty());
}

#[test]
fn a_crash_input_has_no_effect_on_a_script() {
    let text = "add-nodes 1 voters=(1) index=2\n\ncampaign 1\n";
    let mut interaction = unrecorded_interaction(text);
    interaction.apply(&Input::Next);
    let before = interaction.clone();
    assert_eq!(interaction.apply(&Input::Node(1, NodeInput::Crash)), []);
    assert_eq!(interaction, before);
}

/// Counts the rejections that n1 handles from each of n2 to n7, in etcd's version of Figure 7.
fn count_rejections(script: Script, probe: ProbeStrategy) -> [u64; 6] {
    let mut interaction = Interaction::new(script).with_probe(probe);
    let mut count = [0; 6];
    while interaction.check(&Input::Next).is_ok() {
        for event in interaction.apply(&Input::Next) {
            if let Event::Log(LogEvent::RejectHandled { leader: 1, follower, rejections, .. }) =
                event
            {
                count[follower as usize - 2] = rejections;
            }
        }
    }
    count
}

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn each_strategy_causes_the_expected_rejections_in_etcd_scripts() {
    let scripts = corpus::etcd_scripts("interaction");
    let (path, text) = scripts
        .iter()
        .find(|(path, _)| path.ends_with("probe_and_replicate.txt"))
        .expect("etcd has this script");
    let count = |probe| count_rejections(parse_script(path, text), probe);
    assert_eq!(count(ProbeStrategy::Decrement), [1, 6, 0, 2, 5, 7]);
    assert_eq!(count(ProbeStrategy::LastIndex), [1, 1, 0, 2, 3, 7]);
    assert_eq!(count(ProbeStrategy::TermHint), [1, 1, 0, 1, 1, 1]);
}

#[test]
fn an_endless_command_hits_the_step_limit() {
    // Manually sent snapshots make n1 and n2 consider each other the leader, so they forward a
    // proposal back and forth.
    let text = "log-level none\n\nadd-nodes 2 voters=(1,2) index=2\n\nsend-snapshot 1 2\nsend-snapshot 2 1\n\n\
                stabilize\n\npropose 1 x\n\nstabilize\n";
    let difference =
        verify(&mut unrecorded_interaction(text)).expect_err("the step limit is reached");
    assert_eq!(&*difference.command, "stabilize");
    assert_eq!(
        difference.error.expect("the error is fatal").to_string(),
        "line 12: the command did not finish within 100000 steps"
    );
}

/// etcd's raft panics if entries are compacted before they are applied. Here, the script fails with
/// a line number instead.
#[test]
fn compacting_unapplied_entries_only_fails_the_script() {
    let text = "add-nodes 1 voters=(1) index=2\n----\n\ncampaign 1\n----\n\nprocess-ready 1\n----\n\n\
                process-ready 1\n----\n\ncompact 1 3\n----\n\nprocess-ready 1\n----\n";
    let script = Script::parse(text, Form::Strict).expect("the script parses");
    let failure = outputs(&mut Interaction::new(script)).expect_err("the script fails");
    let expected = "line 16: etcd panics: unexpected error when getting unapplied entries";
    assert!(failure.to_string().starts_with(expected), "{failure}");
}
