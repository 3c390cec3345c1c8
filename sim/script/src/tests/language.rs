//! Tests for the command tables, message patterns and the results of a run.
use super::*;
use crate::predicate::FUNCTIONS;
use crate::spec::ArgType;
use cluster::input::{Input, LinkSettings, NodeInput, Setting};
use cluster::rule::Rule;
use std::collections::BTreeSet;

#[test]
fn examples_in_the_tables_are_valid_and_canonical() {
    for spec in commands::all() {
        let text = match spec.name {
            "cluster" => format!("{}\n", spec.example),
            "disk" => format!("cluster nodes=5\n{}\n", spec.example),
            _ => format!("cluster nodes=5\nmark begun\n{}\n", spec.example),
        };
        assert_eq!(format(&text), Ok(text.clone()), "{}", spec.name);
    }
    for function in FUNCTIONS {
        let parsed = Predicate::parse(function.example);
        let parsed = parsed.unwrap_or_else(|error| panic!("{}: {error}", function.example));
        assert!(function.example.contains(function.name));
        assert_eq!(Predicate::parse(&parsed.to_string()), Ok(parsed));
    }
}

#[test]
fn names_in_the_tables_are_unique() {
    let (mut commands, mut functions) = (BTreeSet::new(), BTreeSet::new());
    assert!(FUNCTIONS.iter().all(|spec| functions.insert(spec.name)));
    for spec in commands::all() {
        assert!(commands.insert(spec.name), "{}", spec.name);
        let args: BTreeSet<_> = spec.args.iter().map(|arg| arg.name).collect();
        assert_eq!(args.len(), spec.args.len(), "{}", spec.name);
        let groups = spec.args.iter().filter(|arg| arg.kind == ArgType::Group);
        assert!(groups.count() <= 1);
    }
}

#[test]
fn messages_are_selected_by_position_and_count() {
    let base = "campaign 1\nstabilize 1\n";
    let remaining_receivers = |command: &str| {
        let messages = run_without_clock(&format!("{base}{command}")).lab().messages();
        Vec::from_iter(messages.iter().map(|message| message.to))
    };
    assert_eq!(remaining_receivers(""), [2, 3]);
    assert_eq!(remaining_receivers("drop first"), [3]);
    assert_eq!(remaining_receivers("drop last"), [2]);
    assert_eq!(remaining_receivers("drop nth=2 type=MsgVote"), [2]);
    assert_eq!(remaining_receivers("drop count=1"), [3]);
    assert_eq!(remaining_receivers("drop nth=1 count=5"), Vec::<u64>::new());
    assert_eq!(remaining_receivers("drop id=2"), [2]);
    assert_eq!(remaining_receivers("drop type=MsgApp if-any"), [2, 3]);
    assert_eq!(remaining_receivers("drop all\ndrop all"), Vec::<u64>::new());
    let missing = first_error(&format!("cluster nodes=3 clock=off\n{base}drop nth=3"));
    assert!(missing.contains("no matching message"), "{missing}");
}

#[test]
fn a_run_has_captions_expectations_questions_and_goals() {
    let run = play_ok(
        "# The cluster.\n\n# Three nodes.\ncluster nodes=3 clock=off\n# n1 asks.\ncampaign 1\nask who node answer=leader at=end\nask role choice options=(follower,candidate) answer=role(1)\nstabilize\nexpect leader == 1\nask led choice options=(yes,no) answer=leader == 1\ngoal leader == 2\nmark end\n",
    );
    let captions: Vec<_> =
        run.captions.iter().map(|caption| (caption.line, &*caption.text)).collect();
    assert_eq!(captions, [(4, "Three nodes."), (6, "n1 asks.")]);
    assert_eq!(run.expectations.len(), 1);
    let [who, role, led] = &run.asks[..] else { panic!("{:?}", run.asks) };
    assert_eq!((who.position, &who.right), (1, &Some(Datum::Node(1))));
    assert!(who.is_right("1") && who.is_right("n1") && !who.is_right("2") && !who.is_right(""));
    assert!(role.is_right("candidate") && !role.is_right("follower"), "{:?}", role.right);
    assert!(led.is_right("yes") && led.is_right("true") && !led.is_right("no"));
    assert!(!run.goals[0].is_reached(&run.timeline));
    assert_eq!(run.timeline.position(), run.timeline.len());
}

#[test]
fn step_and_tick_take_a_count_and_step_needs_a_scheduled_event() {
    let timeline = open_ok("cluster nodes=1 seed=1\nstep 3\ntick 1 2\n");
    assert_eq!(timeline.len(), 5);
    assert_eq!(
        first_error("cluster clock=off\nstep"),
        "line 2: `step` is not possible: nothing is scheduled"
    );
}

#[test]
fn a_run_that_is_too_long_names_its_command_and_the_limit() {
    let error = first_error("cluster nodes=1\nrun 1000000s");
    assert!(error.starts_with("line 2: `run` is not possible:"), "{error}");
    assert!(error.contains("the limit of 1000000 steps"), "{error}");
}

#[test]
fn a_backslash_continues_a_command_on_the_next_line() {
    let timeline = open_ok("cluster \\\n   nodes=5 \\\n  seed=9\n\n  crash \\\n  4\n");
    assert_eq!((timeline.lab().nodes().len(), timeline.lab().seed()), (5, 9));
    assert!(!node(&timeline, 4).up);
    assert_eq!(
        first_error("cluster nodes=3\ncrash \\\n  one"),
        "line 3, column 3: expected a node id or `leader`, found `one`"
    );
}

#[test]
fn quoted_texts_may_contain_any_character() {
    let timeline = run_without_clock(
        "campaign 1\nstabilize\npropose 1 \"a=b \\\"c\\\" \\u{3c0}\\n\"\nstabilize\nmark \"the end\"",
    );
    assert_eq!(&*timeline.lab().nodes()[0].kv[0].1, "b \"c\" π\n");
    assert!(timeline.named("the end").is_some());
}

#[test]
fn an_added_node_can_be_used_from_then_on() {
    assert!(format("cluster nodes=3\nadd-node\ncrash 4\n").is_ok());
    assert!(format("cluster nodes=3\ncrash 4\nadd-node\n").is_err());
}

#[test]
fn selection_cues_and_goals_are_recorded_without_changing_the_run() {
    let plain = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\n";
    let annotated = "cluster nodes=3 clock=off\ncampaign 1\nlook 1 follower=3 index=1\nstabilize\nlook 2\ngoal violated allow=(rules,settings)\n";
    let run = play_ok(annotated);
    let before = play_ok(plain);
    assert!(run.timeline.lab() == before.timeline.lab());
    let line_and_position = |look: &SelectionCue| (look.line, look.position);
    let positions: Vec<_> = run.looks.iter().map(line_and_position).collect();
    assert_eq!(positions, [(3, 1), (5, run.timeline.len())]);
    let target = |look: &SelectionCue| (look.node, look.follower, look.index);
    let targets: Vec<_> = run.looks.iter().map(target).collect();
    assert_eq!(targets, [(1, Some(3), Some(1)), (2, None, None)]);
    let off =
        Input::Set(Setting::Rule { rule: Rule::Raft(raft_core::Rule::OwnTermCommit), on: false });
    let slow = Input::Set(Setting::Link { link: None, settings: LinkSettings::default() });
    let set = Input::Set(Setting::PreVote(true));
    for (allow, permitted) in [
        ("", [false, false]),
        (" allow=(rules)", [true, false]),
        (" allow=(settings)", [false, true]),
        (" allow=(rules,settings)", [true, true]),
    ] {
        let allowed = play_ok(&format!("{plain}goal leader == 2{allow}\n")).goals[0].allowed;
        assert_eq!([allowed.permits(&off), allowed.permits(&set)], permitted, "{allow}");
        assert!(allowed.permits(&slow) && allowed.permits(&Input::Node(1, NodeInput::Crash)));
    }
    for invalid in ["goal leader == 2 allow=(all)", "look 4", "look 1 index=x", "look"] {
        first_error(&format!("{plain}{invalid}\n"));
    }
}

#[test]
fn captions_have_translations() {
    let run = play_ok(
        "# First.\n# zh: 第一。\ncluster nodes=3\n# One line,\n# and another: this.\n# zh: 一行，\n# zh: 又一行。\n# de: Zwei.\nstep\n# zh: 只有中文。\nstep\n",
    );
    let [first, second] = &run.captions[..] else { panic!("{:?}", run.captions) };
    assert_eq!((first.text_in("en"), first.text_in("zh")), ("First.", "第一。"));
    assert_eq!(second.text_in("en"), "One line,\nand another: this.");
    assert_eq!(second.text_in("zh"), "一行，\n又一行。");
    assert_eq!(second.text_in("de"), "Zwei.");
    for id in crate::library::ALL {
        for caption in play_ok(crate::library::source(id).expect(id)).captions {
            assert_ne!(caption.text_in("zh"), &*caption.text, "{id}");
        }
    }
}

#[test]
fn nodes_can_start_without_being_members() {
    let run = play_ok(
        "cluster nodes=4 voters=(1,2,3)\nrun until quiet || leader\nexpect voters(1) == (1,2,3)",
    );
    assert_eq!(run.timeline.lab().nodes().len(), 4);
}

#[test]
fn a_disk_may_name_only_its_learners() {
    play_ok("cluster\ndisk 1 learners=3\nexpect learners(1) == 3 && voters(1) == (1,2)");
}

#[test]
fn settings_can_be_reset() {
    let timeline = open_ok("cluster probe=decrement prevote=true");
    let mut config =
        timeline.lab().config().expect("the scenario should have a configuration").clone();
    settings().for_each(|setting| reset(&mut config, setting));
    assert_eq!(config, Default::default());
}

#[test]
fn a_stale_lease_read_violates_linearizability() {
    play_ok(
        "cluster checkquorum=true lease-reads=true clock=off\ncampaign 1\nstabilize\n\
         transfer-leadership from=1 to=2\nstabilize 1\ncut 2->1\nstabilize 2 3\nput 2 x=new\nstabilize 2 3\n\
         repeat 2 get 1 x read=lease\nstabilize 1\n\
         expect violated(linearizable-history) && stale(2) && stale(3) && stale-answers == 2 && reads(x) == 2 && reads(y) == 0",
    );
}

#[test]
fn compacted_logs_are_compared_by_their_remaining_entries() {
    play_ok(
        "cluster clock=off\ncampaign 1\nstabilize\nsnapshot 1\nexpect log(1) == log(2) && log(2) == log(1)\n\
         propose 1 x=1\nstabilize 1\nexpect log(1) != log(2)\nstabilize\nexpect log(1) == log(2)",
    );
}

#[test]
fn scripts_print_repeat_and_compare_with_a_mark() {
    let run = play_ok(
        "cluster clock=off # three nodes\ncampaign 1\nstabilize\nmark elected\n\
         repeat 3 propose leader x{n}={n}\nstabilize\nexpect last(2) == 4 && at(elected,last(2)) == 1\n\
         expect term(2) == at(elected,term(2))\nraft-log leader\nstatus leader\nraft-state\nprint kv(3,x2)\n\
         messages\ncrash leader\nexpect !up(1)",
    );
    assert_eq!(&*run.captions[0].text, "three nodes");
    let prints: Vec<_> = run.prints.iter().map(|print| &*print.text).collect();
    assert_eq!(
        prints,
        [
            "1/1 EntryNormal \"\"\n1/2 EntryNormal \"x1=1\"\n1/3 EntryNormal \"x2=2\"\n1/4 EntryNormal \"x3=3\"",
            "1: StateReplicate match=4 next=5\n2: StateReplicate match=4 next=5\n3: StateReplicate match=4 next=5",
            "1: StateLeader (Voter) Term:1 Lead:1\n2: StateFollower (Voter) Term:1 Lead:1\n3: StateFollower (Voter) Term:1 Lead:1",
            "kv(3,x2) is \"2\"",
            "nothing",
        ]
    );
}

#[test]
fn values_at_a_mark_can_be_printed_and_asked_for() {
    let run = play_ok(
        "cluster clock=off\ncampaign 1\nstabilize\nmark m\nprint at(m,term(1))\n\
         ask before number answer=at(m,term(1))\nask after number answer=at(end,term(2))\n\
         ask when choice options=(yes,no) answer=reached(end)\ngoal term(2) > at(m,term(2))\n\
         expect role(at(m,leader)) == leader && !reached(end)\n\
         campaign 2\nstabilize\nmark end\n\
         expect at(end,at(m,term(1))) == 1 && term(at(m,leader)) == at(m,term(1)) + 1 && reached(end)",
    );
    assert_eq!(run.prints[0].text, "at(m,term(1)) is 1");
    let answers: Vec<_> = run.asks.iter().map(|ask| ask.right.clone()).collect();
    let (before, after) = (Datum::Number(1), Datum::Number(2));
    assert_eq!(answers, [Some(before), Some(after), Some(Datum::Truth(false))]);
    assert_eq!(run.goals[0].condition.to_string(), "term(2) > 1");
    assert!(run.goals[0].is_reached(&run.timeline));
}

#[test]
fn play_commands_can_refer_to_existing_marks() {
    let timeline = run_without_clock("campaign 1\nstabilize\nmark elected");
    let (timeline, result) = play_commands(timeline, "expect term(1) == at(elected,term(1))");
    assert_eq!(result, Ok(()));
    assert!(play_commands(timeline, "expect reached(electd)").1.is_err());
}

#[test]
fn an_expectation_with_a_duration_must_hold_throughout() {
    let run = play_ok("cluster\nrun until leader\nexpect leader for=60s\nexpect now >= 59s");
    assert_eq!(run.expectations.len(), 2);
    let text = "cluster seed=1\nrun until leader\nexpect now < 5s for=1m";
    let error = first_error(text);
    assert!(error.starts_with("line 3: `now < 5s` stopped holding after "), "{error}");
    assert!(first_error("cluster clock=off\nexpect up(1) for=1s").contains("the clock is off"));
}

#[test]
fn durations_may_have_decimals_and_minutes() {
    let text = "cluster delay=0.5s..1.25s\nrun 0.1m\nrun 1.5s\nrun 5m\nrun 2.0ms\n";
    let new = "cluster delay=500ms..1250ms\nrun 6s\nrun 1500ms\nrun 300s\nrun 2ms\n";
    assert_eq!(format(text).as_deref(), Ok(new));
    for invalid in ["0.5ms", "0.0001s", "1.s", ".5s", "5", "1h", "99999999999999999999.5s"] {
        let error = first_error(&format!("cluster\nrun {invalid}"));
        assert!(error.contains("expected a duration"), "{invalid}: {error}");
    }
}

#[test]
fn every_optional_argument_is_documented() {
    for spec in commands::all() {
        for arg in spec.args.iter().filter(|arg| arg.optional) {
            assert!(!arg.description.is_empty(), "{} {}", spec.name, arg.name);
            assert!(!arg.default.is_empty(), "{} {}", spec.name, arg.name);
        }
    }
}

#[test]
fn manual_steps_are_written_by_stage_and_message_type() {
    let run = play_ok(
        "cluster nodes=3 seed=1 clock=off\ncampaign 1\nstage 1 4\ndeliver id=2\nstage 3\nclock on\nrun 1s",
    );
    let text = write(&run.timeline);
    assert_eq!(
        text,
        "cluster nodes=3 seed=1 clock=off\ncampaign 1\nstage 1 to=sent\ndeliver from=1 to=3 type=MsgVote\n\
         stage 3 to=ready-taken\nclock on\nrun 1s\n"
    );
    assert_eq!(play_ok(&text).timeline.len(), run.timeline.len());
}

#[test]
fn a_goal_with_a_duration_must_hold_that_long() {
    let source = "cluster seed=1\ngoal leader == 1 for=2s\ncampaign 1\nrun until leader == 1\n";
    let reached = |more: &str| {
        let mut run = play_ok(&format!("{source}{more}"));
        let now = run.goals[0].is_reached(&run.timeline);
        let goal = run.goals[0].clone();
        (now, goal.first_reached(&mut run.timeline).is_some())
    };
    assert_eq!(reached(""), (false, false));
    assert_eq!(reached("run 2200ms"), (true, true));
    assert_eq!(reached("run 1s\npause 1\ncrash 1\nrestart 1\nrun 500ms"), (false, false));
}
