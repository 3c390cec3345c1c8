//! Plays the situations that exam questions only suppose, and compares each result with the answer
//! that the exam states.
//!
//! A block of `exam_replays.txt` starts with `== EXAM QUESTION`. Its commands replace the exam's
//! script from that question on, or from the line after `before`, unless they start with `cluster`.
//! Its last line computes the answer: `number EXPRESSION`, `set EXPRESSION`, `nodes CONDITION` with
//! one run for each node `N`, or `OPTION CONDITION`.
use course::lesson;
use std::fs;
use std::path::Path;

const REPLAYS: &str = include_str!("exam_replays.txt");

/// Returns the right answer of `question` in `script`.
fn right_answer(script: &str, question: &str) -> String {
    let run = lesson::run(script).unwrap_or_else(|errors| panic!("{}\n{script}", errors[0]));
    let asked = run.asks.iter().find(|it| &*it.id == question);
    let answer = asked.and_then(|it| it.right_answer());
    answer.unwrap_or_else(|| panic!("{question} has no answer"))
}

/// Returns the answer that the last line of `script` computes.
fn computed_answer(script: &str) -> String {
    let (commands, last) = script.trim_end().rsplit_once('\n').expect("commands");
    let (kind, expression) = last.split_once(' ').expect("an expression");
    let ask = |kind: &str| format!("{commands}\nask it {kind} answer={expression}");
    let holds = |script: &str| right_answer(script, "it") == "yes";
    let condition = format!("{commands}\nask it choice options=(yes,no) answer={expression}");
    match kind {
        "number" => right_answer(&ask("number"), "it"),
        "set" => right_answer(&ask("nodes"), "it"),
        "nodes" => {
            let holds_for = |node: &u64| holds(&condition.replace('N', &node.to_string()));
            script::format_node_set(&(1..=5).filter(holds_for).collect::<Vec<_>>())
        }
        option if holds(&condition) => option.to_owned(),
        option => format!("not {option}"),
    }
}

/// Returns the stated and the computed answer of a block, with `setup` before its commands.
fn answers(block: &str, setup: &str) -> (String, String) {
    let (header, commands) = block.split_once('\n').expect("a header");
    let (names, line) = header.split_once(" before ").unwrap_or((header, ""));
    let (exam, question) = names.split_once(' ').expect("an exam and a question");
    let path = format!("../../lessons/{exam}/lesson.raft");
    let script = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path));
    let script = script.expect("the exam exists");
    let ask = format!("ask {question} ");
    let branch = format!("\n{}", if line.is_empty() { &ask } else { line });
    let (before, _) = script.split_once(&branch).expect("the line exists");
    // Earlier questions can refer to marks that no longer follow, and a `look` to a question.
    let shared =
        before.lines().filter(|line| !line.starts_with("ask ") && !line.starts_with("look "));
    let shared: Vec<_> = shared.filter(|_| !commands.starts_with("cluster")).collect();
    let replay = format!("{}\n{setup}\n{commands}", shared.join("\n"));
    (right_answer(&script, question), computed_answer(&replay))
}

#[test]
fn every_supposed_situation_ends_as_its_exam_states() {
    for block in REPLAYS.strip_prefix("== ").expect("a block").split("\n== ") {
        let (stated, computed) = answers(block, "");
        assert_eq!(stated, computed, "{block}");
    }
}

#[test]
fn the_duplicate_append_of_the_exam_is_harmless_because_of_its_rule() {
    let mut blocks = REPLAYS.split("\n== ");
    let block = blocks.find(|it| it.starts_with("exam-wrong reordered"));
    let without = |rule| answers(block.expect("the block"), &format!("rule {rule} off")).1;
    assert_eq!(without("truncate-only-on-conflict"), "7");
    assert_eq!(without("persist-vote"), "8");
}
