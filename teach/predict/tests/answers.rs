//! The text forms of answers and kinds.
use crate::support::answer;
use predict::{Answer, Choice, Kind, Kinds, Misconception, parse_answers};

#[test]
fn an_answer_is_a_choice_an_index_or_both() {
    for (text, choice, index) in [
        ("grant", Some(Choice::Grant), None),
        ("deny", Some(Choice::Deny), None),
        ("reject", Some(Choice::Reject), None),
        ("accept7", Some(Choice::Accept), Some(7)),
        ("probe1", Some(Choice::Probe), Some(1)),
        ("replicate10", Some(Choice::Replicate), Some(10)),
        ("snapshot", Some(Choice::Snapshot), None),
        ("nothing", Some(Choice::Nothing), None),
        ("append0", Some(Choice::Append), Some(0)),
        ("4", None, Some(4)),
    ] {
        assert_eq!(text.parse(), Ok(Answer { choice, index }));
        assert_eq!(answer(text).to_string(), text);
    }
}

#[test]
fn other_text_is_not_an_answer() {
    let too_large = "18446744073709551616";
    for text in
        ["", "-", "yes", "Deny", "accept 7", "7accept", "accept-1", "+4", "4.0", "拒绝", too_large]
    {
        assert_eq!(text.parse::<Answer>(), Err(text.to_owned()));
    }
}

#[test]
fn a_dash_in_a_list_is_a_revealed_answer() {
    let expected = vec![Some(answer("deny")), None, Some(answer("4"))];
    assert_eq!(parse_answers("deny,-,4"), Ok(expected));
    assert_eq!(parse_answers(""), Ok(Vec::new()));
    assert_eq!(parse_answers("deny,maybe,no"), Err("maybe".to_owned()));
    assert_eq!(parse_answers("deny,,4"), Err(String::new()));
}

#[test]
fn kinds_are_printed_once_and_in_order() {
    let kinds: Kinds = "next,hint,next".parse().expect("these are kinds");
    assert_eq!(kinds.to_string(), "hint,next");
    assert!(kinds.contains(Kind::Hint) && !kinds.contains(Kind::Vote));
    let all = "vote,append,hint,next,commit,crash,send";
    assert_eq!(Kinds::ALL.to_string(), all);
    assert_eq!(all.parse(), Ok(Kinds::ALL));
    assert_eq!(Kinds::ALL.misconceptions(), Misconception::ALL);
}

#[test]
fn the_first_unknown_kind_is_reported() {
    assert_eq!("vote,read,x".parse::<Kinds>(), Err("read".to_owned()));
    assert_eq!("".parse::<Kinds>(), Err(String::new()));
}
