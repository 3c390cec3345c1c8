//! Tests the spellings that people type.
use super::*;

fn formatted(command: &str) -> String {
    let script = crate::format(&format!("cluster nodes=3\n{command}"));
    let script = script.unwrap_or_else(|errors| panic!("{command}: {}", errors[0]));
    script.lines().nth(1).unwrap().to_owned()
}

#[test]
fn an_unambiguous_spelling_is_accepted_and_formatted_as_the_usual_one() {
    for (usual, spellings) in [
        ("load 10/s", &["load 10", "load 10 /s", "load 10/sec", "load 600/min", "LOAD 10/S"][..]),
        ("load 10/s 2", &["load 10 2"]),
        ("load off", &["load 0/s", "Load OFF"]),
        ("crash 2", &["crash N2", "CRASH n2"]),
        ("crash leader", &["crash Leader"]),
        ("expect leader == 1", &["expect leader == N1", "EXPECT Leader == 1"]),
        ("cut 1->2", &["cut 1 -> 2", "cut N1->N2"]),
        ("run 1s", &["run 1 s", "run 1sec", "run 1 Second"]),
        ("run 60s", &["run 1min"]),
        ("set delay=10ms..50ms", &["set delay=10..50ms", "SET Delay=10 ms..50 ms"]),
        ("put leader x=\"a b\"", &["put leader x='a b'"]),
        ("partition (1,2) (3)", &["partition (1,2)(3)", "partition （1，2）（3）"]),
        ("drop type=MsgApp", &["DROP TYPE=msgapp"]),
    ] {
        for spelling in spellings {
            assert_eq!(formatted(spelling), formatted(usual), "{spelling}");
        }
    }
    assert_eq!(crate::format("CLUSTER Nodes=3").unwrap(), "cluster nodes=3\n");
}

#[test]
fn keys_values_and_names_keep_their_case_and_released_forms_their_meaning() {
    for (written, usual) in [
        ("PUT N1 Key=Value", "put 1 Key=Value"),
        ("Mark Start", "mark Start"),
        ("REPEAT 2 PUT 1 K{n}=V", "repeat 2 put 1 K{n}=V"),
        ("Expect KV(1,X) == \"A\"", "expect kv(1,X) == \"A\""),
        ("put 1 x='a'", "put 1 x=a"),
        ("PUT 1 x=it's", "put 1 x=it's"),
        ("cas 1 x='a if=b'", "cas 1 x='a if=b'"),
    ] {
        assert_eq!(formatted(written), usual);
    }
}

#[test]
fn a_wrong_command_gets_the_error_of_its_real_fault() {
    for (command, expected) in [
        ("crash 2,3", "one node per command"),
        ("crash 2 3", "one node per command"),
        ("CRASH 9", "a node from 1 to 3"),
        ("load 10/min", "from 1/s"),
        ("load 90/min", "a whole number"),
        ("load 101", "to 100/s"),
        ("set delay=10..50", "a range such as"),
    ] {
        let error = first_error(&format!("cluster nodes=3\n{command}"));
        assert!(error.contains(expected), "{command}: {error}");
    }
}

#[test]
fn in_version_4_a_write_that_is_taken_literally_gets_a_warning() {
    let warnings = |command: &str| {
        let source = format!("cluster simulator=4\n{command}");
        let run = crate::play(&source, &OpenOptions::default()).unwrap();
        String::from_iter(run.remarks.iter().map(ToString::to_string))
    };
    assert!(warnings("propose 1 x＝1").contains('＝'));
    for command in ["propose 1 x=\"ab\"", "propose 1 x='ab'", "put 1 x='ab'"] {
        assert!(warnings(command).contains("quotes"), "{command}");
    }
    for command in ["propose 1 x=\"a b\"", "put 1 x=\"ab\"", "put 1 x＝1", "propose 1 \"x＝1\""] {
        assert_eq!(warnings(command), "", "{command}");
    }
}
