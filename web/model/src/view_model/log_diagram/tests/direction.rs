//! Tests that the run and the script decide what a card shows, and that its text does not.
use crate::action::{Direction, Study, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::catalogue::{self, CHALLENGES, LESSONS};
use crate::store::fixture::lesson_files;
use crate::store::lesson::LessonFiles;
use crate::store::options::Options;
use crate::store::prefs::{Motion, Prefs};
use crate::store::sizes::Size;
use crate::subject::Layer;
use crate::view_model::log_diagram::log_diagram;
use course::lesson::Kind;
use diagram::DiagramVm;
use diagram::fixture::checks::label_texts;
use test_support::sweep;

/// Every label has room in this pane, whatever its language.
const PANE: Size = Size::new(1800.0, 574.0);

fn start(files: LessonFiles, locale: Locale) -> Store {
    let mut store = Store::fresh();
    store.reduce(View::Locale(locale));
    store.reduce(Study::Start(Box::new(files)));
    store
}

/// Calls `look` on every card, and on a question both before and after its answer.
fn pictures<T>(mut store: Store, look: impl Fn(&Store, DiagramVm) -> T) -> Vec<T> {
    let mut found = Vec::new();
    for _ in 0..store.study.lesson.as_ref().expect("the lesson opens").card_count() {
        found.push(look(&store, log_diagram(&store, PANE)));
        if store.study.lesson.as_ref().unwrap().has_open_question() {
            store.reduce(Study::ShowSolution);
            found.push(look(&store, log_diagram(&store, PANE)));
        }
        store.reduce(Study::TurnCard(Direction::Next));
    }
    found
}

/// Describes everything that is drawn, without the words and the places.
fn marks(store: &Store, vm: DiagramVm) -> String {
    let mut text = store.study.lesson.as_ref().unwrap().anchor().name.clone();
    for lane in &vm.lanes {
        let styles = Vec::from_iter(lane.labels.iter().map(|label| label.style));
        let bars = Vec::from_iter(lane.prefix_bars.iter().map(|bar| bar.kind));
        // The cells are left out, because a longer label of one can fold others.
        let counts = [lane.dots.len(), lane.outlines.len(), lane.highlights.len()];
        let has = [lane.carets.is_some(), lane.hops.is_some(), lane.struck.is_some()];
        text += &format!("\n{:?} {styles:?} {bars:?} {counts:?} {has:?}", lane.emphasis);
    }
    let ticks =
        vm.side.counts.columns.iter().map(|it| Vec::from_iter(it.voters.iter().map(|it| it.tick)));
    let messages = Vec::from_iter(vm.messages.messages.iter().map(|it| it.id));
    let counts = [vm.side.machines.len(), vm.side.timers.bars.len(), vm.clients.len()];
    let rest = (vm.foot.history.is_some(), store.screen().shown_layers());
    text + &format!("\n{:?} {messages:?} {counts:?} {rest:?}", Vec::from_iter(ticks))
}

#[test]
fn an_answer_plays_to_its_outcome_and_hiding_it_goes_back() {
    let mut store = Store::new(Options::parse(Vec::new()), Prefs::default(), Motion::Full);
    store.reduce(Study::Start(Box::new(lesson_files("07-when-logs-disagree"))));
    let anchors = store.study.lesson.as_ref().unwrap().anchors.clone();
    let [asked, decided] = [2, 3].map(|card| anchors[card].position);
    while !store.study.lesson.as_ref().unwrap().has_open_question() {
        store.reduce(Study::TurnCard(Direction::Next));
    }
    let rejections = |store: &Store| store.screen().evidence().repairs.len();
    assert_eq!((store.position(), rejections(&store)), (asked, 0));

    store.reduce(Study::ShowSolution);
    for _ in 0..1_000 {
        store.reduce(Time::Elapsed(16.0));
        assert!(!store.study.has_left_card(&store.run));
    }
    assert_eq!((store.position(), rejections(&store)), (decided, 1));
    assert_eq!(store.study.lesson.as_ref().unwrap().anchor().name, "takes");

    store.reduce(Time::Clicker(Direction::Previous));
    assert_eq!((store.position(), rejections(&store)), (asked, 0));
    // Next does not wait for the outcome.
    store.reduce(Study::Answer("no".into()));
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(store.study.lesson.as_ref().unwrap().anchor().name, "rejected");
}

#[test]
fn every_card_draws_the_same_marks_in_both_languages() {
    for entry in sweep::sample(LESSONS.iter().chain(CHALLENGES)) {
        let [english, chinese] = [Locale::EN, Locale::ZH].map(|locale| {
            let directory = catalogue::locate(entry.id).unwrap().directory;
            let root = env!("CARGO_MANIFEST_DIR");
            let path = format!("{root}/../../{directory}/{}/{}.md", entry.id, locale.tag());
            let texts = vec![(locale.tag().to_owned(), std::fs::read_to_string(path).unwrap())];
            pictures(start(LessonFiles { texts, ..lesson_files(entry.id) }, locale), marks)
        });
        english.iter().zip(&chinese).for_each(|(en, zh)| assert_eq!(en, zh, "{}", entry.id));
    }
}

/// Opens an author's lesson whose cards are the marks `a`, `b` and `c`.
fn own_lesson(script: &str, text: &str) -> Store {
    let cards = ["a", "b", "c"].map(|name| format!("## {name}: A card\n\n{text}\n\n")).concat();
    let files = LessonFiles {
        id: "mine".to_owned(),
        kind: Kind::Lesson,
        script: format!("cluster nodes=3 clock=off\ncampaign 1\n{script}"),
        texts: vec![("en".to_owned(), format!("# Mine\n\n{cards}"))],
        is_built_in: false,
    };
    start(files, Locale::EN)
}

#[test]
fn a_layer_is_shown_unless_the_script_hides_it() {
    let shown = |script: &str| {
        let store =
            own_lesson(&format!("stabilize\n{script}"), "A majority commits and applies it.");
        pictures(store, |store, _| store.screen().shows(Layer::Committed))
    };
    assert_eq!(shown("mark a\nmark b\nmark c\n"), [true; 3]);
    assert_eq!(shown("mark a\nlook hide=(committed)\nmark b\nmark c\n"), [true, false, true]);
    let held_back = "look hide=(committed)\nmark a\nmark b\nlook show=(committed)\nmark c\n";
    assert_eq!(shown(held_back), [false, false, true]);
}

#[test]
fn the_entry_in_focus_says_where_it_is() {
    let script = "stabilize\npropose 1 x=1\nlook 1 index=2\nmark a\n\
                  stage 1 2\nmark b\nstage 1\nmark c\n";
    let labels = pictures(own_lesson(script, "Text."), |_, vm| label_texts(&vm.lanes[0].labels));
    for (labels, expected) in labels.iter().zip(["in memory only", "not fsynced", "on disk"]) {
        assert!(labels.contains(expected), "{labels}");
    }
}

#[test]
fn without_logs_the_count_says_that_a_vote_is_in_memory() {
    let mut store = start(lesson_files("02-an-election"), Locale::EN);
    store.reduce(Study::TurnCard(Direction::Next));
    store.reduce(Study::ShowSolution);
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(store.study.lesson.as_ref().unwrap().anchor().name, "candidate");
    let remarks = label_texts(&log_diagram(&store, PANE).side.counts.labels);
    assert!(remarks.contains("not on disk") || remarks.contains("in memory"), "{remarks}");
}

#[test]
fn a_vote_says_so_until_it_is_on_disk() {
    let script = "stabilize 1\nmark a\ndeliver to=2\nmark b\nstabilize 2\nmark c\n";
    let says_so =
        |_: &Store, vm: DiagramVm| label_texts(&vm.lanes[1].labels).contains("not on disk");
    assert_eq!(pictures(own_lesson(script, "Text."), says_so), [false, true, false]);
}
