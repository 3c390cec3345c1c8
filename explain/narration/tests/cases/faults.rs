//! Tests the narration of faults, of violations and their causes, and of a cluster that waits.

use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use narration::{StepReports, keys};
use timeline::Timeline;

/// Three nodes, of which n1 is the leader.
const LED_BY_N1: &str = "cluster nodes=3\ncampaign 1\nrun until quiet\n";

fn play(script: &str) -> Timeline {
    script::open(script, &Default::default()).expect("the script runs")
}

fn explain(timeline: &Timeline) -> StepReports {
    narration::explain_step(timeline, Depth::Etcd)
}

/// Explains the last step of `commands`, which run after [`LED_BY_N1`].
fn explain_after(commands: &str) -> StepReports {
    explain(&play(&format!("{LED_BY_N1}{commands}")))
}

fn text(report: &StepReports) -> String {
    let reasons = plain(&report.render_reasons(Locale::EN));
    format!("{} {reasons}", report.headline_text(Locale::EN))
}

/// Explains the first step of a script that violates an invariant.
fn first_violation(script: &str) -> StepReports {
    let mut timeline = play(script);
    timeline.seek(0);
    while timeline.lab().violations().is_empty() {
        assert!(timeline.position() < timeline.len(), "nothing is violated");
        timeline.step();
    }
    explain(&timeline)
}

/// Returns the first description of the cluster's state after a script.
fn state_after(script: &str) -> StepReports {
    let mut timeline = play(script);
    while explain(&timeline).is_event {
        assert!(timeline.step());
    }
    explain(&timeline)
}

#[test]
fn a_disabled_rule_that_played_no_part_is_not_blamed() {
    let violation = first_violation(
        "cluster nodes=3 seed=3 checkquorum=true lease-reads=true rules-off=joint-quorum
        campaign 1
        run until quiet
        put 1 x=old
        run until now >= 1250ms
        isolate 1
        run until leader == 2 || leader == 3 max=3s
        put leader x=new
        run until answered(2) max=500ms
        get 1 x read=lease
        run 5ms",
    );
    assert_eq!(violation.headline, keys::TOLD_READ_OLD);
    assert_eq!(violation.reasons, []);
    assert_eq!(violation.also().count(), 1, "the response is reported too");
}

/// A script in which n3 becomes the leader without an entry that n1 and n2 have committed.
const INCOMPLETE_LEADER: &str = "campaign 1\nstabilize\nisolate 3\npropose 1 x=1\nstabilize
    heal\ncampaign 3\nstabilize\n";

#[test]
fn a_replay_finds_the_cause_among_several_disabled_rules() {
    let violation = first_violation(&format!(
        "cluster nodes=3 clock=off\nrule own-term-commit off\nrule up-to-date-vote off
        {INCOMPLETE_LEADER}"
    ));
    let cause =
        "With the rule “up-to-date-vote” on, the same inputs do not violate this invariant.";
    assert!(text(&violation).ends_with(cause), "{}", text(&violation));
}

#[test]
fn a_replay_confirms_a_lost_disk_as_the_cause() {
    let violation = first_violation(
        "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nisolate 3\npropose 1 x=1\nstabilize
        crash 1\ncrash 2\nlose-disk 2\nrestart 2\nheal\ncampaign 3\nstabilize",
    );
    let cause = "If n2 had kept its disk, the same inputs would not have violated this invariant.";
    assert!(text(&violation).ends_with(cause), "{}", text(&violation));
}

#[test]
fn a_voter_with_a_stalled_disk_does_not_count_towards_a_quorum() {
    assert_eq!(
        text(&explain_after("stall-disk 2 on\nisolate 3")),
        "n3 is isolated. The leader, n1, has no quorum: only 1 of 3 voters is available \
         to it."
    );
    assert_eq!(explain_after("isolate 3").reasons, [keys::TOLD_ISOLATED_WHY]);
}

#[test]
fn an_election_is_predicted_only_if_a_forecast_shows_it() {
    let about_elections = |step: &narration::Report| {
        let about_disks = [keys::TOLD_COMMIT_NOT_SYNCED, keys::TOLD_COMMIT_NEEDS_NO_SYNC];
        Vec::from_iter(step.reasons.iter().copied().filter(|key| !about_disks.contains(key)))
    };
    let timeline = play(&format!("{LED_BY_N1}crash 1"));
    assert_eq!(
        about_elections(&explain(&timeline)),
        [keys::TOLD_CRASH_LED, keys::TOLD_CRASH_ELECTION]
    );
    let unverified = narration::describe_step(timeline.lab(), timeline.events(), Depth::Etcd);
    assert_eq!(about_elections(&unverified), [keys::TOLD_CRASH_LED]);

    let replaced = explain_after("isolate 1\nrun until count(leaders) == 2\nrun 500ms\ncrash 1");
    assert_eq!(about_elections(&replaced), [keys::TOLD_CRASH_LED, keys::TOLD_CRASH_OTHER_LEADER]);
    let alone = play("cluster nodes=1\ncampaign 1\nrun until quiet\ncrash 1");
    assert_eq!(
        about_elections(&explain(&alone)),
        [keys::TOLD_CRASH_LED_ALONE, keys::TOLD_CRASH_BLOCKS_ELECTION]
    );
    assert_eq!(explain(&alone).suggestion_key(), Some(keys::TOLD_RESTART_NEXT));
}

#[test]
fn a_step_down_after_healing_is_predicted_only_if_a_forecast_shows_it() {
    let two_leaders = "isolate 1\nrun until count(leaders) == 2\n";
    let reasons = |commands| explain_after(&format!("{two_leaders}{commands}")).reasons.clone();
    assert_eq!(reasons("heal"), [keys::TOLD_HEALED_TWO, keys::TOLD_HEALED_STEPS_DOWN]);
    assert_eq!(reasons("pause 1\nheal"), [keys::TOLD_HEALED_TWO]);
}

#[test]
fn a_crash_and_the_request_that_it_ends_are_both_reported() {
    let crash = explain(&play(
        "cluster nodes=3 client-retries=0\ncampaign 1\nrun until quiet\nput 1 x=1\ncrash 1",
    ));
    let headlines: Vec<_> = crash.reports().map(|report| report.headline).collect();
    assert_eq!(headlines, [keys::TOLD_CRASH_LOSES, keys::TOLD_GAVE_UP]);
}

#[test]
fn a_cluster_that_waits_says_for_what() {
    for (fault, expected) in [
        ("stall-disk 3 on", "n3 is waiting for its stalled disk."),
        ("stall-disk 1 on", "n1 is waiting for its stalled disk."),
        ("pause 3", "n3 is paused."),
        ("cut 1->3", "n3 is behind, and messages between it and n1 are"),
        ("cut 1->3", "n3 is waiting for its election timer"),
        ("crash 3", "every running member has every entry"),
    ] {
        let script = format!("{LED_BY_N1}{fault}\npropose 1 x=1\nrun 400ms");
        let state = text(&state_after(&script));
        assert!(state.contains(expected), "{fault}: {state}");
    }
    let leaderless = state_after(&format!("{LED_BY_N1}crash 1\nrun 400ms"));
    assert_eq!(leaderless.headline, keys::TOLD_NOBODY);
    assert_eq!(leaderless.reasons, [keys::TOLD_WAITS_TIMER]);
}

#[test]
fn a_candidate_in_a_trace_is_not_said_to_send_unrecorded_requests() {
    let run = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2},{"node":3}]}
{"node":1,"term":1,"what":"role","role":"StateCandidate"}
"#;
    let recording = trace::recording::Recording::open(run).expect("the trace is valid");
    let mut timeline = Timeline::new(timeline::lab::Lab::Recording(recording));
    timeline.push(cluster::input::Input::Next).expect("the trace has a step");
    let step = explain(&timeline);
    assert_eq!(step.headline, keys::TOLD_STANDS);
    assert!(step.reasons.is_empty(), "{}", text(&step));
}

#[test]
fn the_next_run_in_a_trace_file_is_not_a_crash() {
    let run = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2},{"node":3}]}
{"node":1,"term":1,"what":"role","role":"StateCandidate"}
{"node":1,"term":1,"what":"role","role":"StateLeader"}
{"node":2,"term":1,"what":"crash"}
"#;
    let recording = trace::recording::Recording::open(&run.repeat(3)).expect("the trace is valid");
    let mut timeline = Timeline::new(timeline::lab::Lab::Recording(recording));
    let mut steps = Vec::new();
    for _ in 0..9 {
        timeline.push(cluster::input::Input::Next).expect("the trace has another step");
        steps.push(explain(&timeline));
    }
    let headlines = |at: usize| Vec::from_iter(steps[at].reports().map(|it| it.headline));
    assert!(!headlines(0).contains(&keys::TOLD_TRACE_RUN));
    for at in 3..9 {
        // Each run is narrated like the first, with its recorded crash.
        let mut expected = Vec::from_iter((at % 3 == 0).then_some(keys::TOLD_TRACE_RUN));
        expected.extend(headlines(at % 3));
        assert_eq!(headlines(at), expected, "step {at}");
    }
    assert_eq!(text(&steps[8]).trim_end(), "n2 crashes.");
    let [english, chinese] = [Locale::EN, Locale::ZH].map(|it| steps[3].headline_text(it));
    assert!(english.starts_with("The next run in the file starts (run 2)."), "{english}");
    assert!(chinese.starts_with("文件中的下一次运行开始（第 2 次）。"), "{chinese}");
    timeline.seek(0);
    timeline.seek(7);
    assert!(text(&explain(&timeline)).contains("(run 3)"));
}
