mod adding;
mod editing;
mod own_text;
mod pictures;
mod presenting;
mod random;
mod storing;

use std::assert_matches;

use super::saved::LectureWrite;
use super::*;
use crate::action::{
    Action, Addition, Direction, EditedText, Panel, Run, SlideEdit, Study, TextField, Time, View,
};
use crate::store::Store;
use crate::store::base::saving::SaveProblem;
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::fixture::{CAPTIONED_SCRIPT, lesson_files};
use crate::store::storage::{Storage, lectures};
use crate::view_model::learn::lesson;
use crate::view_model::lecture::entry;
use crate::view_model::share;
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;

const ADD: Lecture = Lecture::Add(Addition::Screen);
const FIRST_KEY: &str = "raftglass.lecture-extra.1";

fn open(browser: &Browser, url: &str) -> Tab {
    browser.open(&format!("keys=page&{}", url.trim_start_matches('?')))
}

fn titles(tab: &Tab) -> Vec<String> {
    let lecture = tab.store.lectures.open.as_ref().expect("a lecture is open");
    (0..lecture.slides().len()).map(|at| entry(&tab.store, lecture, at).title).collect()
}

fn current(tab: &Tab) -> usize {
    tab.store.current_slide().expect("a slide is shown").1
}

fn stored(browser: &Browser) -> String {
    browser.local.get(FIRST_KEY).unwrap_or_default().lines().take(1).collect()
}

fn edit(tab: &mut Tab, edit: SlideEdit) {
    tab.act(Lecture::Edit(edit));
}

fn write(tab: &mut Tab, index: usize, field: TextField, text: &str) {
    tab.act(Lecture::OpenForm(Some(EditedText::Slide(index))));
    edit(tab, SlideEdit::Write(field, text.to_owned()));
}

/// Returns a text that is too long for a link, because it cannot be compressed enough.
fn overflowing_text() -> String {
    let mut rng = Prng::new(1);
    (0..course::link::LINK_LIMIT).map(|_| char::from(b'!' + rng.below(94) as u8)).collect()
}

/// Returns a tab with an open lecture: a title, two cards, five captioned steps and a third card.
fn composed(browser: &Browser) -> Tab {
    let mut tab = open(browser, "nodes=3");
    let add_card = |tab: &mut Tab, card: &str| {
        tab.act(Study::OpenCard { lesson: "02-an-election".to_owned(), card: card.to_owned() });
        tab.act(ADD);
    };
    add_card(&mut tab, "candidate");
    add_card(&mut tab, "start");
    tab.act(Run::ScriptText(CAPTIONED_SCRIPT.to_owned()));
    tab.act(Run::OpenScript);
    tab.act(Lecture::Add(Addition::Marks));
    add_card(&mut tab, "first");
    tab.act(Lecture::OpenSaved(1, 0));
    edit(&mut tab, SlideEdit::AddTitle);
    write(&mut tab, 0, TextField::Heading, "<i>选举</i>");
    tab
}

/// Presses a clicker button until the slide changes.
fn turn(tab: &mut Tab, direction: Direction) -> usize {
    let before = current(tab);
    for _ in 0..3 {
        if current(tab) == before {
            tab.act(Time::Clicker(direction));
        }
    }
    current(tab)
}

#[test]
fn the_clicker_visits_every_slide_in_both_directions() {
    let author = composed(&Browser::default());
    let own = share::my_lecture_url(&author.store).unwrap();
    assert_eq!(titles(&open(&Browser::default(), &own)), titles(&author));
    for url in [&own, "present&path=lecture-1", "present&path=01:start,02:first,01:start"] {
        let mut tab = open(&Browser::default(), url);
        assert_eq!((current(&tab), tab.store.notice_keys()), (0, Vec::new()));
        let count = titles(&tab).len();
        (1..count).for_each(|index| assert_eq!(turn(&mut tab, Direction::Next), index));
        assert_eq!(turn(&mut tab, Direction::Next), count - 1);
        for index in (0..count - 1).rev() {
            assert_eq!(turn(&mut tab, Direction::Previous), index);
        }
    }
}

#[test]
fn every_slide_offers_the_same_package() {
    let url = share::my_lecture_url(&composed(&Browser::default()).store).unwrap();
    let mut tab = open(&Browser::default(), &url);
    let mut packages = Vec::new();
    for _ in titles(&tab) {
        let json = share::package(&tab.store).expect("a package");
        let package: serde_json::Value = serde_json::from_str(&json).unwrap();
        packages.push(["options", "parts"].map(|name| package[name].clone()));
        turn(&mut tab, Direction::Next);
    }
    packages.dedup();
    assert_eq!(packages.len(), 1, "{packages:?}");
}

#[test]
fn the_prepared_lectures_have_all_their_slides_in_every_language() {
    for (lecture, locale) in path::lectures().flat_map(|it| Locale::all().map(move |l| (it, l))) {
        let link = LectureLink { path: lecture.name.to_owned(), fragment: String::new() };
        let outline = OpenLecture::new(link, &FetchedSteps::default(), locale).outline;
        assert_eq!(outline.mistakes, []);
        assert_matches!(outline.slides[..], [Slide::Title(_), .., Slide::Title(_)]);
    }
}

#[test]
fn the_url_and_a_reload_return_to_each_slide() {
    let browser = Browser::default();
    let mut author = composed(&browser);
    for index in 0..titles(&author).len() {
        author.act(Lecture::Show(index));
        let mut tab = browser.open(&author.address());
        assert_eq!(current(&tab), index);
        tab.act(View::TogglePresentation);
        tab.reload();
        assert_eq!((current(&tab), tab.store.view.presentation.presenting), (index, true));
    }
}

#[test]
fn the_clicker_returns_to_a_captioned_step_after_the_lecturer_crashes_a_node() {
    let mut tab = composed(&Browser::default());
    tab.act(View::TogglePresentation);
    tab.act(Lecture::Show(4));
    let (lab, link) = (tab.store.lab().clone(), tab.address());
    tab.act(Input::Node(3, NodeInput::Crash));
    assert!(tab.store.study.has_left_card(&tab.store.run));
    tab.act(Time::Clicker(Direction::Next));
    assert!(*tab.store.lab() == lab && tab.address() == link);
    assert_eq!(lesson::card(&tab.store).expect("it has a card").title, titles(&tab)[4]);
    assert!(tab.store.run.to_script().contains(&titles(&tab)[5]));
}

#[test]
fn steps_that_are_added_while_playing_share_one_script() {
    let mut tab = open(&Browser::default(), "nodes=3");
    for node in [2, 3] {
        tab.act(Input::Node(node, NodeInput::Crash));
        tab.act(ADD);
    }
    assert_eq!(tab.store.lectures.collection.all()[0].link().path, "@1:1..2");
    tab.act(Lecture::OpenSaved(1, 0));
    assert_eq!(tab.store.lab().nodes().iter().filter(|node| node.up).count(), 2);
}

#[test]
fn a_folded_section_moves_whole_and_each_edit_can_be_undone() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    tab.act(Lecture::Show(3));
    edit(&mut tab, SlideEdit::AddTitle);
    tab.act(Lecture::Fold(3));
    let (before, link) = (titles(&tab), stored(&browser));
    edit(&mut tab, SlideEdit::Move(3, Direction::Previous));
    assert_eq!((titles(&tab), current(&tab)), ([&before[3..], &before[..3]].concat(), 0));
    edit(&mut tab, SlideEdit::Move(1, Direction::Next));
    edit(&mut tab, SlideEdit::Remove(0));
    assert_eq!(titles(&tab)[..2], [before[5].clone(), before[4].clone()]);
    (0..3).for_each(|_| tab.act(Run::Undo));
    assert_eq!((titles(&tab), stored(&browser)), (before, link));
}

#[test]
fn two_tabs_add_to_the_same_lecture() {
    let browser = Browser::default();
    let mut first = composed(&browser);
    let count = titles(&first).len();
    open(&browser, "lesson=26").act(ADD);
    edit(&mut first, SlideEdit::Remove(0));
    assert_eq!(titles(&first).len(), count);
    assert!(stored(&browser).contains("26-how-many-may-fail:start"));
}

#[test]
fn full_storage_an_embed_and_a_newer_format_leave_the_stored_lecture_alone() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    let link = stored(&browser);
    browser.local.block();
    edit(&mut tab, SlideEdit::Remove(0));
    assert_eq!(
        (stored(&browser), &tab.problems[..]),
        (link.clone(), &[SaveProblem::LectureNotSaved][..])
    );
    assert_eq!(
        titles(&open(&Browser::default(), &share::my_lecture_url(&tab.store).unwrap())),
        titles(&tab)
    );
    assert!(tab.store.lectures.has_unsaved_changes());
    browser.local.limit(None);

    let mut embed = open(&browser, "home=https://example.org/&path=lecture-3");
    for action in [ADD, Lecture::Edit(SlideEdit::AddTitle), Lecture::New] {
        embed.act(Action::Lecture(action));
    }
    assert_eq!(stored(&browser), link);

    let newer = link.replace("#l1.", "#l2.");
    browser.local.set(FIRST_KEY, &newer).unwrap();
    let mut tab = open(&browser, "nodes=3");
    tab.act(ADD);
    tab.act(Lecture::OpenSaved(1, 0));
    edit(&mut tab, SlideEdit::MoveTo(1, 2));
    let expected = tab.store.lectures.collection.get(1).map(|it| it.text.clone());
    let overwrite = LectureWrite { id: 1, expected, text: Some(link) };
    assert!(lectures::save(&browser.local, &[overwrite]).is_some());
    assert_eq!((stored(&browser), lectures::load_all(&browser.local).len()), (newer, 3));
}

#[test]
fn a_mistyped_step_is_reported_when_the_path_opens() {
    let tab = open(&Browser::default(), "path=01:start,26:survive,nope");
    assert_eq!(tab.store.notice_keys(), [keys::LECTURE_WHOLE_LESSON]);
    assert_eq!(titles(&tab).len(), 11);
}

#[test]
fn the_cards_of_a_custom_lesson_get_their_numbers_once_it_arrives() {
    let mut store = Store::with_options(&[("path", "mine/:start..first,01:start"), ("slide", "3")]);
    let mut files = lesson_files("02-an-election");
    (files.id, files.is_built_in) = ("mine".to_owned(), false);
    store.reduce(Study::Start(Box::new(files.clone())));
    let request = store.next_step_request().expect("the lesson is requested");
    store.reduce(Lecture::Fetched(request, Box::new(StepFiles::Lesson(files))));
    store.reduce(Study::Start(Box::new(lesson_files("01-one-leader-one-log"))));
    let (lecture, index) = store.current_slide().expect("a slide is shown");
    assert_eq!((index, lecture.slides().len()), (2, 3));
}
