//! Tests that formatting preserves meaning, and that printed conditions and inputs parse back.
use super::*;
use crate::command::{self, Args, Command};
use crate::file::{ParsedLine, Parser};
use crate::lex::TokenStream;
use crate::scope::Scope;
use crate::statement::Statement;
use cluster::ClusterConfig;
use cluster::input::{Input, NodeInput, ReadMode, Request, Setting};
use cluster::prng::Prng;
use cluster::rule::{Rule, Rules};
use proptest::prelude::*;
use raft_core::NO_LIMIT;
use test_support::sweep;

/// Returns the commands and captions of a scenario, without line numbers.
fn commands_and_captions(source: &str) -> Option<(Vec<Statement>, Vec<Caption>)> {
    let new_parser = || Parser::new(source, &OpenOptions::default());
    let (mut parser, mut statements) = (new_parser(), Vec::new());
    while let Some(line) = parser.next_line() {
        if let ParsedLine::Command(_, command) = line {
            statements.push(command.statement);
        }
    }
    let captions = new_parser().map(|step| step.caption);
    let captions = captions.chain([parser.finish().ok()?.caption]);
    let without_line = |caption| Caption { line: 0, ..caption };
    Some((statements, captions.map(without_line).collect()))
}

/// Generates blank lines and comments.
fn trivia() -> impl Strategy<Value = String> {
    prop_oneof![
        6 => Just(String::new()),
        2 => Just("\n".to_string()),
        1 => Just("\n\n\n".to_string()),
        2 => "[#]{1,3}[ a-z\\\\]{0,12}\n".prop_map(|comment| comment),
        1 => Just("  # indented\n\n# second\n".to_string()),
    ]
}

fn condition() -> impl Strategy<Value = String> {
    let leaf = prop_oneof![
        prop::sample::select(
            crate::predicate::FUNCTIONS.iter().map(|f| f.example.to_string()).collect::<Vec<_>>()
        ),
        Just("true".to_string()),
        "[0-9]{1,3}".prop_map(|number| format!("{number}<=last( 1 )")),
    ];
    leaf.prop_recursive(5, 24, 3, |inner| {
        prop_oneof![
            (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("{a} && {b}")),
            (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("{a}||{b}")),
            inner.clone().prop_map(|a| format!("!({a})")),
            inner.clone().prop_map(|a| format!("( {a} )")),
            inner.clone().prop_map(|a| format!("{a} && 1+term(1) -(2 - last(2)) < 3")),
            (inner.clone(), inner).prop_map(|(a, b)| format!("({a} && true) == ({b} || false)")),
        ]
    })
}

fn line() -> impl Strategy<Value = String> {
    let examples: Vec<String> = commands::all()
        .skip(2)
        // The skipped `cluster` and `disk` must come first, and a mark cannot be set twice.
        .filter(|spec| spec.name != "mark")
        .map(|spec| spec.example.to_string())
        .collect();
    prop_oneof![
        4 => prop::sample::select(examples),
        1 => condition().prop_map(|text| format!("expect {text}")),
        1 => condition().prop_map(|text| format!("run until {text} max=5000ms")),
        1 => ".{1,12}".prop_map(|data| format!("propose 1 {}", crate::lex::quote(&data))),
        1 => "[a-z0-9=]{1,9}".prop_map(|data| format!("propose 1 {data}")),
    ]
}

fn scenario_text() -> impl Strategy<Value = String> {
    let gap = prop_oneof![5 => Just(" "), 1 => Just("   "), 1 => Just(" \\\n  ")];
    let part = (trivia(), line(), gap).prop_map(|(before, line, gap)| {
        // Widen only the first gap, because later gaps might be inside quotes.
        format!("{before}{}\n", line.replacen(' ', gap, 1))
    });
    (prop::collection::vec(part, 0..12), trivia()).prop_map(|(parts, end)| {
        format!("\n# About.\ncluster nodes=5\nmark elected\n{}{end}", parts.concat())
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(256)))]

    #[test]
    fn formatting_keeps_the_meaning_and_is_idempotent(text in scenario_text()) {
        let before = commands_and_captions(&text);
        prop_assert!(before.is_some(), "{:?}", format(&text));
        let new = format(&text).expect("the script should parse");
        prop_assert_eq!(commands_and_captions(&new), before);
        prop_assert_eq!(format(&new), Ok(new));
    }

    #[test]
    fn conditions_survive_printing_and_parsing(text in condition()) {
        let parsed = Predicate::parse(&text).map_err(|error| TestCaseError::fail(format!("{text}: {error}")))?;
        prop_assert_eq!(Predicate::parse(&parsed.to_string()), Ok(parsed));
    }
}

/// Returns a random, possibly invalid configuration in which about a third of the fields have their
/// default value.
fn any_config(seed: u64) -> ClusterConfig {
    let mut prng = Prng::new(seed);
    let default = ClusterConfig::default();
    let mut number = |default: u64, below: u64| match prng.below(3) {
        0 => default,
        _ => prng.below(below),
    };
    let voters = 1 + number(2, 9);
    let learners = number(0, 3);
    let first = if learners == 0 { 1 } else { 1 + number(0, 2) };
    let mut range = |default: (u64, u64)| {
        let from = number(default.0, 100);
        (from, from + number(default.1 - default.0, 5_000))
    };
    let (delay_ms, fsync_ms) = (range(default.delay_ms), range(default.fsync_ms));
    let version = cluster::SimulatorVersion::from_number(1 + number(4, 6)).unwrap();
    let mut rules = Rules::default();
    for rule in Rule::ALL.into_iter().filter(|rule| rule.exists_in(version)) {
        rules.set(rule, number(1, 2) == 1);
    }
    ClusterConfig {
        voters: (first..first + voters).collect(),
        learners: (first + voters..first + voters + learners).collect(),
        seed: number(1, u64::MAX),
        tick_ms: number(default.tick_ms, 5_000),
        election_tick: number(default.election_tick, 50),
        heartbeat_tick: number(default.heartbeat_tick, 9),
        delay_ms,
        loss: number(0, 1_001) as u16,
        duplication: number(0, 1_001) as u16,
        reorder: number(0, 2) == 1,
        client_timeout_ms: number(default.client_timeout_ms, 100_000),
        client_retries: number(0, 30) as u32,
        fsync_ms,
        max_inflight_msgs: number(8, 300) as usize,
        max_size_per_msg: number(NO_LIMIT, 5_000),
        pre_vote: number(0, 2) == 1,
        check_quorum: number(0, 2) == 1,
        lease_reads: number(0, 2) == 1,
        probe: ProbeStrategy::ALL[number(0, 3) as usize],
        async_writes: number(0, 2) == 1,
        snapshot_every: number(0, 50),
        snapshot_keep: number(0, 9),
        snapshot_ms_per_kib: number(default.snapshot_ms_per_kib, 5_000),
        torn_tail: number(0, 2) == 1,
        supervisor_ms: number(0, 5_000),
        report_unreachable: number(0, 2) == 1,
        max_inflight_bytes: number(0, 9_000),
        max_uncommitted_entries_size: number(0, 9_000),
        max_committed_size_per_ready: number(0, 9_000),
        disable_proposal_forwarding: number(0, 2) == 1,
        step_down_on_removal: number(0, 2) == 1,
        disable_conf_change_validation: number(0, 2) == 1,
        rules,
        clock: number(1, 2) == 1,
        disks: Vec::new(),
        version,
        pre_vote_nodes: (1..=number(0, 3)).collect(),
        disable_no_op: number(0, 2) == 1,
        group_commit: (number(0, 2) == 1).then_some(!version.has_default_group_commit()),
        // These two exclude other settings.
        bootstrap: false,
        host: default.host,
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(256)))]

    #[test]
    fn configurations_survive_printing_and_parsing(seed: u64) {
        let config = any_config(seed);
        let line = commands::format_cluster(&config);
        let scope = &Scope::default();
        let statement = &Statement::parse(&mut TokenStream::new(&line), scope).expect(&line);
        let parsed = commands::compile_setup(&Args { statement, scope }, &OpenOptions::default());
        let parsed = parsed.expect(&line);
        prop_assert_eq!(parsed.config, config, "{}", line);
    }
}

/// n1 has an entry that it appended while it was isolated, and the others continued without it.
#[test]
fn a_run_with_initial_disks_replaces_uncommitted_entries_and_can_be_saved() {
    let source = "cluster nodes=4\n\
        disk 1 2:a=1 \"2:lost x\" term=2 vote=1 commit=6 snapshot=5 snapshot-term=1 voters=(1,2,3)\n\
        disk 2 2:a=1 3: 3+v4 term=3 vote=3 commit=8 snapshot=5 snapshot-term=1 voters=(1,2,3)\n\
        disk 3 2:a=1 3: 3+v4 term=3 vote=3 commit=7 snapshot=5 snapshot-term=1 voters=(1,2,3)\n\
        expect entry(1,7) == \"lost x\" && committed(1) == 6 && vote(2) == 3 && snapshot(3) == 5\n\
        run until committed(4) >= 9\nrun 1s\n\
        expect log(1) == log(2) && count(voters(1)) == 4 && kv(1,a) == \"1\" && !violated\n\
        get 1 a\nrun 1s\nexpect value(1) == \"1\" && !violated\n";
    let mut run = open_ok(source);
    let saved = write(&run);
    let mut again = open_ok(&saved);
    run.seek(run.len());
    again.seek(again.len());
    assert_eq!(again.lab(), run.lab(), "{saved}");
}

/// Covers the inputs that random runs never generate. `swarm/tests/saved.rs` covers the rest.
#[test]
fn rare_inputs_survive_printing_and_parsing() {
    let put = |key: &str, value: &str| Request::Put { key: key.into(), value: value.into() };
    let cas = Request::Cas { key: "a=b".into(), expected: Some("".into()), value: "2 3".into() };
    let lease = Request::Get { key: "x=\n".into(), mode: ReadMode::Lease };
    let requests = [put("a b", ""), put("\"", "\\"), cas, lease];
    let client = Setting::Client { timeout_ms: 0, retries: 3 };
    let rule = Setting::Rule { rule: Rule::PersistVote, on: false };
    let settings = [
        client,
        rule,
        Setting::LeaseReads(true),
        Setting::MaxSizePerMsg(NO_LIMIT),
        Setting::Supervisor(1_500),
    ];
    let request_inputs = requests.map(|request| Input::Node(2, NodeInput::Ask { request }));
    let inputs = request_inputs.into_iter().chain(settings.map(Input::Set));
    for input in inputs.chain([Input::Node(1, NodeInput::LoseDisk)]) {
        let text = commands::command_text(&input);
        let scope = Scope::new(Some(3));
        let parsed = Statement::parse(&mut TokenStream::new(&text), &scope);
        let parsed = parsed.and_then(|statement| command::compile(&statement, &scope));
        let parsed = parsed.unwrap_or_else(|error| panic!("{text}: {error:?}"));
        assert_eq!(parsed, Command::Inputs { inputs: vec![input], times: 1 });
    }
}
