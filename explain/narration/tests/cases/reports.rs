//! Tests that the default narration explains the point of some public reports and questions.

use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;

/// Returns the reports of a script that the Paper view stops at, one per line.
fn told(source: &str, locale: Locale) -> String {
    let mut timeline = script::open(source, &Default::default()).expect("the script runs");
    let mut text = String::new();
    for position in 1..=timeline.len() {
        timeline.seek(position);
        let step = narration::describe_step(timeline.lab(), timeline.events(), Depth::Paper);
        for report in step.reports_in_order().filter(|it| it.notable_headline().is_some()) {
            text += &(plain(&report.render_report(locale)) + "\n");
        }
    }
    text
}

/// Asserts that the English narration has `expected` in this order, and that the Chinese one has
/// all its values and a space between each of them and a word.
#[track_caller]
fn check(source: &str, expected: &[&str]) {
    let text = told(source, Locale::EN);
    let mut rest = text.as_str();
    for part in expected {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("{part:?} is missing:\n{text}")).1;
    }
    let chinese = told(source, Locale::ZH);
    let is_han = |c: char| ('一'..='鿿').contains(&c);
    let mut pairs = chinese.chars().zip(chinese.chars().skip(1));
    let joined = pairs.find(|(a, b)| a.is_ascii_digit() && is_han(*b));
    assert!(joined.is_none() && !chinese.contains("%{"), "{joined:?}:\n{chinese}");
}

#[test]
fn a_duplicated_acknowledgement_counts_once() {
    check(
        include_str!("reports/acknowledgement-arrives-twice.raft"),
        &["is duplicated", "matchIndex for that follower from 1 to 2", "changes nothing"],
    );
}

#[test]
fn the_size_limit_holds_the_applied_index_back() {
    check(
        include_str!("reports/apply-size-limit.raft"),
        &["n1 has commit index 4, but applies only up to index 2", "is limited"],
    );
}

#[test]
fn writes_are_told_while_there_are_two_leaders() {
    check(
        include_str!("reports/batch-replaced-while-written.raft"),
        &[
            "Two leaders",
            "n3 has persisted entries 2–3",
            "n3 has persisted the no-op entry of term 2",
        ],
    );
}

#[test]
fn sends_and_drops_are_told_while_there_are_two_leaders() {
    check(
        include_str!("reports/two-leaders-hide-a-drop.raft"),
        &["Two leaders", "n3 sends a=new", "dropped manually", "only leaderCommit 3"],
    );
}

#[test]
fn a_second_membership_change_waits_for_the_first() {
    check(include_str!("reports/chinese-space-after-number.raft"), &["might hold another change"]);
}

#[test]
fn a_write_of_an_earlier_term_does_not_count() {
    check(
        include_str!("reports/overwritten-before-advance.raft"),
        &["n3 discards entries 2–3", "ignores the response to a write that it started in term 1"],
    );
}

#[test]
fn a_restart_applies_the_committed_entries_again() {
    check(
        include_str!("reports/restart-applies-again.raft"),
        &["starts empty", "n2 applies entries 1–3 again", "n2 applies entry 4 again"],
    );
}

#[test]
fn a_retry_names_the_heartbeat_response_that_prompted_it() {
    check(
        include_str!("reports/retry-has-no-cause.raft"),
        &["dropped manually", "response to a heartbeat makes n1 send", "no retry timer"],
    );
}

#[test]
fn a_report_of_an_unreachable_follower_has_an_outcome() {
    check(
        include_str!("reports/unreachable-is-silent.raft"),
        &[
            "n3 is unreachable",
            "goes back to probing n3’s log",
            "n3’s response to a heartbeat makes n1 send",
        ],
    );
}

#[test]
fn a_violation_names_a_membership_change() {
    let source = include_str!("waiting/rejected-forever.raft");
    check(source, &["lacks the membership change “make n2 a voter”"]);
    let run = script::open(source, &Default::default()).expect("the script runs");
    let mut violations = run.lab().violations().iter();
    assert!(violations.any(|it| it.evidence.contains(r#"the membership change "v2""#)));
}

#[test]
fn why_keeps_the_reason_for_a_no_op_that_replaces_a_change() {
    let source = "cluster nodes=4 clock=off\ncampaign 1\nstabilize\npropose-conf-change 1 r4
        propose-conf-change 1 r3";
    let run = script::open(source, &Default::default()).expect("the script runs");
    let before = run.previous_lab().expect("the run has a step");
    for depth in [Depth::Paper, Depth::Etcd] {
        let step =
            narration::why::Step { before: &before, after: run.lab(), events: run.events(), depth };
        let reason = step.explain_value(1, timeline::Variable::Entry(3)).render_reason(Locale::EN);
        assert!(plain(&reason).contains("might hold another change"), "{}", plain(&reason));
    }
}
