//! Tests of comments that end with a backslash.
use super::*;
use crate::format::without_aliases;

const START: &str = "cluster nodes=3 clock=off\n";

#[test]
fn a_backslash_in_a_comment_does_not_hide_the_next_command() {
    for (command, line) in [
        ("campaign 1 # note \\", 3),
        ("campaign 1 # a \"quote \\\\ ", 3),
        ("campaign 1 #\\", 3),
        ("campaign \\\n  1 # note \\", 4),
        ("campaign 1 \\\n# note \\", 4),
        ("link 1->2 whole # an alias \\", 3),
        ("campaign 1 # note \\\n# more \\", 4),
    ] {
        let source = format!("{START}{command}\nexpect leader == 3\n");
        let error = first_error(&source);
        let expected = format!("line {line}: `leader == 3` does not hold");
        assert!(error.starts_with(&expected), "{command}: {error}");
        for rewritten in [format(&source).expect(command), without_aliases(&source)] {
            let error = first_error(&rewritten);
            assert!(error.contains("`leader == 3` does not"), "{rewritten}");
        }
    }
}

#[test]
fn a_quoted_hash_does_not_end_a_continued_command() {
    let source = format!("{START}put 1 k=\"a # b\\\nc\" # note\n");
    let formatted = format!("{START}# note\nput 1 k=\"a # b c\"\n");
    assert_eq!(format(&source), Ok(formatted));
}

#[test]
fn prose_after_a_backslash_stays_a_comment_with_a_warning() {
    let source = format!("{START}campaign 1 # one\\\ntwo\\\nthree\nmark end\n");
    let run = play_ok(&source);
    assert_eq!(&*run.captions[0].text, "one two three");
    let warned: Vec<_> = run.remarks.iter().map(|it| it.line).collect();
    assert_eq!(warned, [3]);
    let formatted = format!("{START}# one two three\ncampaign 1\nmark end\n");
    assert_eq!(format(&source), Ok(formatted));
}

#[test]
fn formatting_does_not_join_a_command_that_ends_with_a_backslash_to_the_next() {
    let source = format!("{START}repeat 1 put 1 k=a\\ # note\nmark end\n");
    let formatted = format(&source).expect("the script parses");
    assert_eq!(play_ok(&formatted).marks.len(), 1, "{formatted}");
    assert_eq!(format(&formatted).as_ref(), Ok(&formatted));
}
