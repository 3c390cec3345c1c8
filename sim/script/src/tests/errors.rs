//! Tests for the error messages of scripts.
use super::*;
use expect_test::expect_file;

#[test]
fn invalid_scripts_produce_the_recorded_errors() {
    recorded_errors::check(&expect_file!["errors.txt"], |script| {
        play(script, &OpenOptions::default()).err().unwrap_or_default()
    });
}

#[test]
fn forward_marks_quoted_braces_and_recorded_errors_are_accepted() {
    let later =
        "cluster clock=off\nexpect !reached(late)\nask a number answer=at(late,term(1))\nmark late";
    assert!(play(later, &OpenOptions::default()).is_ok());
    let braces =
        "cluster clock=off\nrepeat 2 propose 1 \"\\u{a} {n} {\\\"a\\\":1}\"\npropose 1 \"x={m}\"\n";
    assert_eq!(format(braces).as_deref(), Ok(braces));
    // Like etcd, accept unknown arguments and commands if they have a recorded output.
    open_ok("add-nodes 1 voters=(1) indx=2\n----\nok\n\nfly\n----\nunknown command\n");
}

#[test]
fn an_empty_script_is_an_error() {
    assert_eq!(first_error(""), "line 1: the script contains no commands");
}
