//! Adding a slide, and the view that the slide keeps.
use super::*;
use crate::store::base::prefs::Depth;
use crate::view_model::page::notices::notices;

fn saved_count(tab: &Tab) -> usize {
    let decks = tab.store.lectures.collection.all().iter();
    decks.map(|it| Deck::read(&it.link(), &tab.store.lectures.files).slides.len()).sum()
}

fn click_in_notice(tab: &mut Tab, label: &str) {
    let shown = notices(tab.store.scene(), &tab.store.view);
    let offer = shown.into_iter().flat_map(|it| it.offers).find(|it| it.0 == label);
    tab.act(offer.expect("a notice has the button").1);
}

#[test]
fn adding_the_same_screen_again_gives_one_slide_that_the_notice_can_undo() {
    for url in ["nodes=3", "scenario=figure-7", "scenario=split-vote&step=9", "lesson=02"] {
        let mut tab = open(&Browser::default(), url);
        tab.act(ADD);
        tab.act(ADD);
        tab.act(crate::action::Select::Hover(Some(crate::action::Hover::Node(1))));
        tab.act(ADD);
        assert_eq!(saved_count(&tab), 1, "{url}");
        assert_eq!(tab.store.notice_keys(), [keys::LECTURE_ADDED_BEFORE], "{url}");
        click_in_notice(&mut tab, "Undo");
        assert_eq!(saved_count(&tab), 0, "{url}");
    }
}

#[test]
fn an_earlier_slide_can_be_added_again_after_another() {
    let mut tab = open(&Browser::default(), "lesson=02");
    for direction in [Direction::Next, Direction::Previous, Direction::Next] {
        tab.act(Study::TurnCard(direction));
        tab.act(ADD);
    }
    assert_eq!(saved_count(&tab), 3);
    click_in_notice(&mut tab, "Undo");
    assert_eq!(saved_count(&tab), 2);
}

fn views(tab: &mut Tab) -> [Depth; 3] {
    [3, 4, 5].map(|index| {
        tab.act(Lecture::Show(index));
        tab.store.screen().depth()
    })
}

#[test]
fn a_slide_of_the_users_own_lecture_keeps_the_chosen_view() {
    let mut author = composed(&Browser::default());
    let (before, slides) = (views(&mut author), titles(&author));
    let other = if before[1] == Depth::Paper { Depth::Etcd } else { Depth::Paper };
    author.act(Lecture::Show(4));
    author.act(View::Depth(other));
    assert_eq!((current(&author), author.store.screen().depth()), (4, other));
    let expected = [before[0], other, before[2]];
    assert_eq!((views(&mut author), titles(&author)), (expected, slides));

    let mut student = open(&Browser::default(), &share::my_lecture_url(&author.store).unwrap());
    assert_eq!(views(&mut student), expected);
    student.act(View::Depth(other));
    assert_eq!((student.store.screen().depth(), saved_count(&student)), (other, 0));
}
