//! Tests the call, the field and the tab that a lesson card shows, and its *Step through* button.

use crate::action::{Code, Direction, Select, Study, Time, View};
use crate::keyboard::is_applicable;
use crate::mode::SourceLayout;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::fixture::lesson_files;
use crate::view_model::inspect::node_tree::field_row;
use crate::view_model::inspect::source::excerpt::{ExcerptVm, excerpt};
use crate::view_model::inspect::source::{Body, LineVm, source};
use causes::calls::Stride;

const LESSON: &str = "07-when-logs-disagree";
const LOOK: &str = r#"look call=findConflictByTerm line="our_term <= term""#;

/// Opens the card about `findConflictByTerm`, with its `look` command replaced by `look` and with
/// further URL options.
fn card_with(look: &str, options: &[(&str, &str)]) -> Store {
    let mut files = lesson_files(LESSON);
    assert!(files.script.contains(LOOK));
    files.script = files.script.replace(LOOK, look);
    let mut store =
        Store::with_options(&[&[("lesson", LESSON), ("mark", "hint")], options].concat());
    store.reduce(Study::Start(Box::new(files)));
    store
}

fn function(store: &Store) -> ExcerptVm {
    excerpt(store.scene(), store.screen()).expect("the card has a call")
}

fn cursor(lines: &[LineVm]) -> &LineVm {
    lines.iter().find(|line| line.is_cursor).expect("a line has the cursor")
}

/// Lists what the card shows besides its text and its diagram.
fn shown(store: &Store) -> String {
    let call = excerpt(store.scene(), store.screen()).map(|it| it.name.to_owned());
    let tab = store.screen().has_card_tabs().then(|| store.screen().tab().as_str().to_owned());
    let row = field_row(store.scene(), store.screen()).map(|it| it.name);
    Vec::from_iter([call, tab, row].into_iter().flatten()).join(", ")
}

#[test]
fn a_card_shows_its_call_with_the_callers_and_the_quoted_line() {
    let vm = function(&card_with(LOOK, &[]));
    let path = format!("{} {} › {}{}", vm.node, vm.callers.join(" › "), vm.name, vm.arguments);
    assert_eq!(
        path,
        "n1 node.run › Step(MsgAppResp from n7) › stepLeader › findConflictByTerm(10, 4)"
    );
    assert_eq!(cursor(&vm.lines).code(), "if our_term <= term {");
}

#[test]
fn any_line_can_be_quoted_and_a_missing_one_leaves_the_usual_cursor() {
    let at = |quote: &str| {
        let store = card_with(&format!("look call=findConflictByTerm line=\"{quote}\""), &[]);
        cursor(&function(&store).lines).code()
    };
    assert_eq!(at("higher term"), "// An entry with a higher term cannot match.");
    // An earlier line has this text too, but did not run.
    assert_eq!(at("return"), "return EntryId {");
    assert_eq!(at("no such text"), "if our_term <= term {");
}

#[test]
fn a_card_shows_what_its_look_names_in_every_layout() {
    for (look, expected) in [
        ("look call=Step", "Step"),
        ("look tab=calls call=Step", "Step"),
        ("look field=raftLog.applied", "n1 raftLog.applied"),
        ("look call=Step field=raftLog.applied", "Step, n1 raftLog.applied"),
        ("look tab=quorum", "quorum"),
        ("look tab=calls", "calls"),
        ("look tab=node call=Step field=raftLog", "Step, node, n1 raftLog"),
        ("look tab=none", ""),
    ] {
        for options in [&[][..], &[("present", "")], &[("embed", "")]] {
            assert_eq!(shown(&card_with(look, options)), expected, "{look} {options:?}");
        }
    }
}

#[test]
fn a_call_is_not_shown_on_a_card_of_a_later_step() {
    let mut files = lesson_files(LESSON);
    files.script = files.script.replace("look tab=none", "look");
    let mut store = Store::with_options(&[("lesson", LESSON), ("mark", "term-hint")]);
    store.reduce(Study::Start(Box::new(files)));
    assert_eq!(shown(&store), "");
    store.reduce(Study::TurnCard(Direction::Previous));
    assert_eq!(shown(&store), "findConflictByTerm");
}

#[test]
fn the_row_of_the_wal_field_lists_its_entries() {
    let store = card_with("look field=WAL", &[]);
    let row = field_row(store.scene(), store.screen()).expect("the card names a field");
    assert!(row.values.iter().any(|(name, _)| name.starts_with("Entry")), "{row:?}");
}

#[test]
fn the_call_in_a_url_replaces_the_call_of_the_card() {
    let store = card_with(LOOK, &[("call", "MaybeDecrTo")]);
    assert_eq!((shown(&store).as_str(), store.screen().source_layout()), ("MaybeDecrTo", None));
}

#[test]
fn the_function_stays_while_the_learner_steps() {
    let mut store = card_with(LOOK, &[]);
    let (before, position) = (function(&store), store.position());
    store.reduce(Time::Back);
    assert!(store.position() < position);
    assert_eq!(function(&store), before);
}

#[test]
fn step_through_opens_the_source_at_the_cursor_and_closing_it_returns_to_the_card() {
    for look in [LOOK.to_owned(), format!("{LOOK} tab=node")] {
        let mut store = card_with(&look, &[]);
        let (card, position) = (shown(&store), store.position());
        store.reduce(function(&store).step_through);
        assert_eq!(store.screen().source_layout(), Some(SourceLayout::Columns));
        assert_eq!(store.screen().tab(), Tab::Calls);
        let Body::Lines(lines) =
            source(store.scene(), &store.playback, &store.selection.source).body
        else {
            panic!("no function is shown");
        };
        assert_eq!(cursor(&lines).code(), "if our_term <= term {");
        while store.position() == position {
            store.reduce(Code::Move(Stride::Out, Direction::Previous));
        }
        store.reduce(View::Escape);
        assert_eq!((shown(&store), store.position()), (card, position));
    }
}

#[test]
fn keys_do_not_answer_a_question_that_the_source_covers() {
    let lesson = "28-one-write-through-the-source";
    let mut store = Store::with_options(&[("lesson", lesson), ("mark", "sent")]);
    store.reduce(Study::Start(Box::new(lesson_files(lesson))));
    store.reduce(function(&store).step_through);
    store.reduce(Select::Digit(1));
    assert!(store.study.lesson.as_ref().is_some_and(|it| it.has_open_question()));
    assert!(!is_applicable(&store, &Study::TurnCard(Direction::Next).into()));
}
