//! Tests of `disk` lines: entries that are only a term, and the puzzle that the logs form.
use super::{first_error, open_ok};
use crate::InitialLogs;

fn initial_logs(source: &str) -> InitialLogs {
    InitialLogs::new(open_ok(source).lab().config().unwrap())
}

fn puzzle(text: &str) -> InitialLogs {
    InitialLogs::Puzzle(text.to_owned())
}

#[test]
fn an_entry_that_is_only_a_term_gets_a_command() {
    let timeline = open_ok("cluster\ndisk 1 1 1 2 2:\ndisk 2 1 1 1");
    let commands = |node| {
        let entries = timeline.lab().entries(node, 1..=4);
        Vec::from_iter(entries.iter().map(|it| format!("{}:{}", it.term, it.text)))
    };
    assert_eq!(commands(1), ["1:a=1", "1:a=2", "2:b=3", "2:"]);
    assert_eq!(commands(2), ["1:a=1", "1:a=2", "1:a=3"]);
    let rewritten = open_ok(&crate::write(&timeline));
    assert_eq!(rewritten.lab().nodes(), timeline.lab().nodes());
}

#[test]
fn an_error_points_at_the_entry_whose_term_is_too_low() {
    for (entries, column, found) in [("1: 3: 2:", 14, "2:"), ("1 3 2 1", 12, "2"), ("0", 8, "0")] {
        assert_eq!(
            first_error(&format!("cluster\ndisk 1 {entries}")),
            format!(
                "line 2, column {column}: expected terms that are at least 1 and never decrease, \
                 found `{found}`"
            )
        );
    }
}

#[test]
fn the_puzzle_has_the_commit_indexes_and_only_the_stated_terms() {
    assert_eq!(initial_logs("cluster"), InitialLogs::Empty);
    assert_eq!(
        initial_logs(
            "cluster nodes=4\ndisk 1 1 2 term=2 commit=1\ndisk 2 1 \"3:x term=4\"\n\
             disk 4 1 \"4:x y\" term=5\nadd-node"
        ),
        puzzle("n1: 1 2 term=2 commit=1\nn2: 1 3\nn3: -\nn4: 1 4 term=5\n")
    );
}

#[test]
fn entries_with_the_same_index_and_term_must_have_the_same_command() {
    let conflict = InitialLogs::DifferentCommands { nodes: [1, 3], index: 2, term: 1 };
    for third in ["1: 1:y=1", "1:y=1 snapshot=1 snapshot-term=1"] {
        let source = format!("cluster\ndisk 1 1: 1:x=1\ndisk 3 {third}");
        assert_eq!(initial_logs(&source), conflict);
    }
}

#[test]
fn disks_beyond_the_model_form_no_puzzle() {
    for source in [
        "cluster\ndisk 1 2 snapshot=5 snapshot-term=1",
        "cluster\ndisk 1 1 1+v4",
        "cluster\ndisk 1 1 voters=(1,2)",
        "cluster\ndisk 1 1 learners=3",
        "cluster voters=(1,2) learners=3\ndisk 1 1",
    ] {
        assert_eq!(initial_logs(source), InitialLogs::Unsupported, "{source}");
    }
}
