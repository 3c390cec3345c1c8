//! Tests that aliases mean the same as the standard names and never appear in written scripts.
use super::*;
use crate::alias::{self, AliasKind};
use crate::format::without_aliases;
use crate::predicate::FUNCTIONS;

#[test]
fn every_function_alias_parses_as_its_standard_name() {
    for alias in alias::of_kind(AliasKind::Function) {
        assert!(FUNCTIONS.iter().all(|it| it.name != alias.name));
        let function = FUNCTIONS.iter().find(|it| it.name == alias.standard);
        let standard = function.expect(alias.standard).example;
        let aliased = standard.replace(alias.standard, alias.name);
        let parsed = Predicate::parse(&aliased).expect(alias.name);
        assert_eq!(parsed.to_string(), standard);
    }
}

#[test]
fn whole_restores_a_link_and_is_written_as_up() {
    let timeline = run_without_clock("cut 1->2\ncut 2->3\nlink 1->2 whole");
    assert_eq!(timeline.lab().cuts(), [(2, 3)]);
    assert!(write(&timeline).ends_with("\nlink 1->2 up\n"));
    assert!(first_error("cluster\nclock whole").contains("expected on or off, found `whole`"));
}

#[test]
fn aliases_are_replaced_wherever_a_command_can_have_them() {
    for (aliased, standard) in [
        ("link  1->2 whole # whole again", "link  1->2 up # whole again"),
        ("link 1→2 whole", "link 1->2 up"),
        ("link 1->2 whole\r", "link 1->2 up\r"),
        ("goal !(refused(1))||answered(2)", "goal !(failed(1))||completed(2)"),
        ("goal stale-answers < at(a,unknown-answers)", "goal stale-reads < at(a,unknown-outcomes)"),
        ("ask q number answer=stale-answers", "ask q number answer=stale-reads"),
        ("repeat 12 link 1->2 whole", "repeat 12 link 1->2 up"),
        (
            "repeat 12 print refused({n}) || refused({n})",
            "repeat 12 print failed({n}) || failed({n})",
        ),
    ] {
        let script = |command| format!("cluster\nmark a\n{command}\ncrash 1\n");
        assert_eq!(without_aliases(&script(aliased)), script(standard));
        let formatted = format(&script(standard)).expect(standard);
        assert_eq!(format(&script(aliased)), Ok(formatted));
    }
}

#[test]
fn a_node_can_have_the_name_that_the_screen_gives_it() {
    for named in [
        "crash n2",
        "cut n1->n3",
        "link leader→n2 up",
        "partition (n1,n2) (n3)",
        "load 5/s n2",
        "look n1 follower=n2",
        "repeat 3 crash n{n}",
        "goal leader == n1 || n2 == leader || n3 == vote(n1)",
        "goal progress(n1,n2).match > 1 && voters(n1) == (n1, n3) && voters(n1) != n2",
        "ask q node answer=n2",
        "ask q nodes answer=(n1,n2)",
    ] {
        let plain = ["1", "2", "3", "{n}"]
            .iter()
            .fold(named.to_owned(), |text, id| text.replace(&format!("n{id}"), id));
        let script = |command: &str| format!("cluster nodes=3\n{command}\n");
        assert_eq!(without_aliases(&script(named)), without_aliases(&script(&plain)));
        assert_eq!(format(&script(named)), Ok(format(&script(&plain)).expect(&plain)));
    }
    assert_eq!(format("cluster voters=(n1,n2)\ndisk n1"), format("cluster voters=(1,2)\ndisk 1"));
    let error = first_error("cluster nodes=3\ncut n1->n4");
    assert!(error.contains("a node from 1 to 3, found `n4`"), "{error}");
}

#[test]
fn put_and_propose_accept_the_same_quotes() {
    for (command, formatted) in [("put", r#"x="a b""#), ("propose", r#""x=a b""#)] {
        for written in [r#"x="a b""#, r#""x=a b""#] {
            let script = |text| format!("cluster\n{command} 1 {text}\n");
            assert_eq!(format(&script(written)), Ok(script(formatted)));
        }
    }
    let released =
        format(concat!("cluster simulator=4\n", r#"propose 1 x="a""#)).expect("it is valid");
    assert!(released.contains(r#""x=\"a\"""#), "{released}");
}

#[test]
fn a_continued_command_keeps_its_caption_and_the_line_numbers() {
    let source = "cluster\n# Why.\nlink 1->2 \\\n  up # Because.\nmark end";
    let replaced = without_aliases(source);
    assert_eq!(play_ok(&replaced).commands, play_ok(source).commands);
    assert_eq!(play_ok(&replaced).captions, play_ok(source).captions);
    let formatted = "cluster\n# Why.\n# Because.\nlink 1->2 up\nmark end\n";
    assert_eq!(format(source).as_deref(), Ok(formatted));
}

#[test]
fn words_that_only_look_like_aliases_are_kept() {
    for source in [
        "cluster\n# refused(1)\nmark refused\nput 1 whole=refused(1)\n\
         goal up(1) && reached(refused) && kv(1,answered) == \"stale-answers\"",
        "cluster\nlink 1->9 whole\n",
        "cluster\nmark n1\nput 1 n2=n3\ngoal reached(n1) && kv(1,n2) == \"n3\"",
        "cluster\nask q choice options=(n1,n2) answer=n2",
        "add-nodes 1\n----\nlink 1->2 whole\n",
    ] {
        assert_eq!(without_aliases(source), source);
    }
}

#[test]
fn a_misspelled_alias_is_suggested() {
    assert!(first_error("cluster\nexpect faled(1)").contains("did you mean `failed`?"));
}
