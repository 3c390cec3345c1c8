//! Tests that the run and the script decide what a card shows, and that its text does not.
use crate::action::{Direction, Study, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::base::catalogue::{CHALLENGES, LESSONS};
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::fixture::lesson_files;
use crate::store::screen::sizes::Size;
use crate::store::study::lesson::LessonFiles;
use crate::subject::Layer;
use crate::view_model::log_diagram::log_diagram;
use course::lesson::Kind;
use diagram::{DiagramVm, Role};
use test_support::sweep;

/// Every label has room in this pane, whatever its language.
const PANE: Size = Size::new(1800.0, 574.0);

pub(super) fn start(files: LessonFiles, locale: Locale) -> Store {
    let mut store = Store::fresh();
    store.reduce(View::Locale(locale));
    store.reduce(Study::Start(Box::new(files)));
    store
}

/// Calls `look` on every card, and on a question both before and after its answer.
pub(super) fn pictures<T>(mut store: Store, look: impl Fn(&Store, DiagramVm) -> T) -> Vec<T> {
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

/// Describes everything that is drawn except the texts and their positions, which depend on the
/// language.
fn marks(store: &Store, vm: DiagramVm) -> String {
    let mut text = store.study.lesson.as_ref().unwrap().anchor().name.clone();
    text += &format!(" {:?} {:?}", vm.arrangement, vm.scale);
    for drawing in vm.drawings() {
        let groups = Vec::from_iter(drawing.groups.iter().map(|it| (it.role, it.id, it.variant)));
        text += &format!("\n{} {groups:?}", drawing.height);
    }
    let messages = Vec::from_iter(vm.messages.messages.iter().map(|it| it.id));
    text + &format!("\n{messages:?} {:?}", store.screen().introduced_layers())
}

#[test]
fn an_answer_plays_to_its_outcome_and_hiding_it_goes_back() {
    let mut store = Store::new(Options::parse(Vec::new()), Prefs::default(), Motion::Full);
    store.reduce(Study::Start(Box::new(lesson_files("07-when-logs-disagree"))));
    let anchors = store.study.lesson.as_ref().unwrap().anchors.clone();
    let [asked, next] = [2, 3].map(|card| anchors[card].position);
    while !store.study.lesson.as_ref().unwrap().has_open_question() {
        store.reduce(Study::TurnCard(Direction::Next));
    }
    let rejections =
        |store: &Store| store.screen().illustration().evidence(&store.playback).repairs.len();
    assert_eq!((store.position(), rejections(&store)), (asked, 0));

    store.reduce(Study::ShowSolution);
    for _ in 0..1_000 {
        store.reduce(Time::Elapsed(16.0));
        assert!(!store.study.has_left_card(&store.run));
    }
    assert!((asked + 1..=next).contains(&store.position()));
    assert_eq!(rejections(&store), 1);
    assert_eq!(store.study.lesson.as_ref().unwrap().anchor().name, "takes");

    store.reduce(Time::Clicker(Direction::Previous));
    assert_eq!((store.position(), rejections(&store)), (asked, 0));
    // Next does not wait for the outcome.
    store.reduce(Study::Answer("no".into()));
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(store.study.lesson.as_ref().unwrap().pending_card, Some(3));
}

#[test]
fn every_card_draws_the_same_marks_in_both_languages() {
    let ids = LESSONS.iter().chain(CHALLENGES).map(|entry| entry.id);
    sweep::for_each(sweep::sample(ids), |id| {
        let [english, chinese] = [Locale::EN, Locale::ZH].map(|locale| {
            let directory = catalogue::locate(id).unwrap().directory;
            let root = env!("CARGO_MANIFEST_DIR");
            let path = format!("{root}/../../{directory}/{id}/{}.md", locale.tag());
            let texts = vec![(locale.tag().to_owned(), std::fs::read_to_string(path).unwrap())];
            pictures(start(LessonFiles { texts, ..lesson_files(id) }, locale), marks)
        });
        english.iter().zip(&chinese).for_each(|(en, zh)| assert_eq!(en, zh, "{id}"));
    });
}

/// Opens an author's lesson whose cards are `a`, `b` and `c`.
pub(super) fn own_lesson(script: &str, text: &str) -> Store {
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
fn the_caption_of_the_focused_entry_gives_its_durability() {
    let script = "stabilize\npropose 1 x=1\nlook 1 index=2\nmark a\n\
                  stage 1 2\nmark b\nstage 1\nmark c\n";
    let labels = pictures(own_lesson(script, "Text."), |_, vm| vm.lane(1).words(Role::Caption));
    for (labels, expected) in labels.iter().zip(["in memory only", "not fsynced", "on disk"]) {
        assert!(labels.contains(expected), "{labels}");
    }
}

#[test]
fn a_candidate_says_that_a_vote_is_in_memory() {
    let mut store = start(lesson_files("02-an-election"), Locale::EN);
    store.reduce(Study::TurnCard(Direction::Next));
    store.reduce(Study::ShowSolution);
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(store.study.lesson.as_ref().unwrap().anchor().name, "candidate");
    let captions = log_diagram(&store, PANE).words(Role::Caption).concat();
    assert!(captions.contains("not on disk"), "{captions}");
}

#[test]
fn a_vote_is_captioned_not_on_disk_until_it_is_persisted() {
    let script = "stabilize 1\nmark a\ndeliver to=2\nmark b\nstabilize 2\nmark c\n";
    let says_so =
        |_: &Store, vm: DiagramVm| vm.lane(2).words(Role::Caption).contains("not on disk");
    assert_eq!(pictures(own_lesson(script, "Text."), says_so), [false, true, false]);
}

#[test]
fn a_card_draws_unrelated_messages_only_if_its_script_shows_the_traffic() {
    let script = "stabilize\npropose 1 x=1\nstabilize 1\ndeliver to=2\nstabilize 2\ntick 3\n\
                  look show=(traffic)\nmark a\nmark b\nlook hide=(traffic)\nmark c\n";
    let markers = pictures(own_lesson(script, "Text."), |_, vm| vm.messages.messages.len());
    assert_eq!(markers, [2, 0, 0]);
}

#[test]
fn hiding_voters_removes_the_count_from_the_picture_and_the_screen_reader_text() {
    let script = "stabilize\npropose 1 x=1\nstabilize 1\n\
                  look hide=(voters)\nmark a\nlook show=(stored)\nmark b\nlook show=(voters)\nmark c\n";
    let counts = pictures(own_lesson(script, "Text."), |_, vm| {
        (vm.all(Role::Voter).count(), vm.text.evidence.len())
    });
    assert_eq!(counts, [(0, 0), (3, 1), (3, 1)]);
}

#[test]
fn a_screen_reader_gets_neither_a_hidden_value_nor_the_total_of_an_open_question() {
    let mut store = start(lesson_files("01-one-leader-one-log"), Locale::EN);
    let vm = log_diagram(&store, PANE);
    assert!(!store.screen().shows(Layer::Committed));
    assert!(
        !format!("{:?} {}", vm.text, vm.lanes[0].head.summary).to_lowercase().contains("commit")
    );

    store = start(lesson_files("08-only-the-own-term"), Locale::EN);
    let totals = pictures(store, |store, vm| {
        let is_open = store.study.lesson.as_ref().unwrap().has_open_question();
        let has_count = vm.all(Role::Voter).count() > 0;
        (is_open && has_count, format!("{:?}", vm.text).contains("needs"))
    });
    assert!(totals.contains(&(true, false)) && !totals.contains(&(true, true)));
}

#[test]
fn a_commit_unknown_to_a_running_node_has_a_bar_only_if_the_card_shows_committed() {
    let script = "stabilize\npropose 1 x=1\nstabilize 1\ndeliver to=2\nstabilize 2\nmark a\n\
                  look show=(committed)\nmark b\ncrash 2\nlook show=(committed)\nmark c\n";
    let unknown = pictures(own_lesson(script, "Text."), |_, vm| {
        let is_drawn = vm.lane(2).all(Role::Bar).any(|bar| bar.has_class("bar--unknown"));
        (is_drawn, vm.text.nodes.rows[1][5].contains("does not know"))
    });
    assert_eq!(unknown, [(false, false), (true, true), (false, false)]);
}

#[test]
fn the_lanes_keep_their_places_while_the_run_plays_to_the_next_card() {
    let mut store = Store::new(Options::parse(Vec::new()), Prefs::default(), Motion::Full);
    store.reduce(Study::Start(Box::new(lesson_files("01-one-leader-one-log"))));
    let places = |store: &Store| {
        let vm = log_diagram(store, Size::new(903.0, 644.0));
        (vm.arrangement, vm.scale, Vec::from_iter(vm.lanes.iter().map(|it| (it.top, it.head.disc))))
    };
    let mut frames = 0;
    for _ in 0..6 {
        if store.study.lesson.as_ref().unwrap().has_open_question() {
            store.reduce(Study::ShowSolution);
        } else {
            store.reduce(Study::TurnCard(Direction::Next));
        }
        let (start, mut on_the_way) = (store.position(), Vec::new());
        while store.study.lesson.as_ref().unwrap().pending_card.is_some() {
            if store.position() > start {
                on_the_way.push(places(&store));
            }
            store.reduce(Time::Elapsed(100.0));
        }
        frames += on_the_way.len();
        for frame in on_the_way {
            assert_eq!(
                frame,
                places(&store),
                "{}",
                store.study.lesson.as_ref().unwrap().anchor().name
            );
        }
    }
    assert!(frames > 20, "{frames}");
}
