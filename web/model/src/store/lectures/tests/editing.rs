//! Tests adding and editing slides, and that accidental edits lose no work.
use super::*;
use crate::action::{Client, ShareFormat};
use crate::view_model::lecture::speaker::speaker;
use crate::view_model::log_diagram::request;

#[test]
fn editing_a_prepared_damaged_or_outdated_lecture_makes_a_copy() {
    let browser = Browser::default();
    let mut author = composed(&browser);
    let outdated = stored(&browser);
    author.act(ADD);
    let link = stored(&browser);
    for (copies, url) in (1..).zip(["path=lecture-3", &link[..link.len() - 9], &outdated]) {
        let mut tab = open(&browser, url);
        assert_eq!(tab.store.notice_keys().contains(&keys::LECTURE_OUTDATED), url == outdated);
        edit(&mut tab, SlideEdit::Remove(2));
        assert_eq!(
            (&stored(&browser), lectures::load_all(&browser.local).len()),
            (&link, 1 + copies)
        );
    }
}

#[test]
fn undo_takes_back_this_tabs_edits_and_commands_in_their_order() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    let before = titles(&tab);
    tab.act(Lecture::Show(4));
    edit(&mut tab, SlideEdit::Remove(1));
    assert_eq!(tab.store.notice_keys(), [keys::LECTURE_REMOVED]);
    tab.act(View::Close);
    tab.act(Input::Node(3, NodeInput::Crash));
    open(&browser, "lesson=26").act(ADD);
    for (action, is_up, added) in [(Run::Undo, true, 0), (Run::Undo, true, 1), (Run::Redo, true, 0)]
    {
        tab.act(action);
        assert_eq!(
            (tab.store.lab().nodes()[2].up, titles(&tab).len()),
            (is_up, before.len() + added)
        );
        assert!(stored(&browser).contains("26-how-many"));
    }
}

#[test]
fn a_folded_section_is_removed_whole_and_a_deletion_can_be_undone() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    let link = stored(&browser);
    tab.act(Lecture::Fold(0));
    edit(&mut tab, SlideEdit::Remove(0));
    assert!(titles(&tab).is_empty());
    tab.act(Lecture::Delete);
    assert_eq!(lectures::load_all(&browser.local), []);
    (0..2).for_each(|_| tab.act(Run::Undo));
    assert_eq!((stored(&browser), titles(&tab).len()), (link, 9));
}

#[test]
fn a_form_follows_its_slide_and_its_keystrokes_are_one_change() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    write(&mut tab, 2, TextField::Heading, "a");
    edit(&mut open(&browser, &stored(&browser)), SlideEdit::Remove(1));
    for text in ["ab", "abc"] {
        edit(&mut tab, SlideEdit::Write(TextField::Heading, text.to_owned()));
    }
    assert_eq!(titles(&tab)[1], "abc");
    tab.act(Run::Undo);
    assert_eq!(titles(&tab)[1], "a");
}

#[test]
fn a_reworded_question_keeps_its_options_and_only_the_speaker_sees_its_note() {
    let mut tab = open(&Browser::default(), "path=07:takes");
    let original = lesson::card(&tab.store).unwrap();
    for (field, text) in
        [(TextField::Heading, "Mine"), (TextField::Text, "- Why?"), (TextField::Note, "Wait")]
    {
        write(&mut tab, 0, field, text);
    }
    let card = lesson::card(&tab.store).unwrap();
    assert_eq!(
        (&*card.title, &*card.own_text[0].text(), &card.question),
        ("Mine", "Why?", &original.question)
    );
    assert!(speaker(&tab.store).notes.ends_with("Wait"));
    let lecture = tab.store.current_slide().unwrap().0;
    assert_eq!(share::handout::slide_text(&tab.store, lecture, 0).body, card.own_text);
    let public = lecture.link.without_notes().fragment;
    assert!(share::package(&tab.store).unwrap().contains(&public));
    for (format, text) in share::snippets(&tab.store).unwrap() {
        assert_eq!(text.contains(&public), format != ShareFormat::Backup, "{format:?}");
    }
    edit(&mut tab, SlideEdit::Restore(0));
    assert_eq!(lesson::card(&tab.store).unwrap().body, original.body);
}

#[test]
fn the_list_of_a_lesson_adds_any_card_but_skips_no_question() {
    let mut tab = open(&Browser::default(), "lesson=02");
    tab.act(View::Open(Panel::SlideList));
    for action in [
        Lecture::ShowCard(1),
        Lecture::ShowCard(8),
        Lecture::Pick(8),
        Lecture::Pick(0),
        Lecture::Add(Addition::PickedCards),
    ] {
        tab.act(action);
    }
    let lesson = tab.store.study.lesson.clone().unwrap();
    assert_eq!((lesson.card_index, lesson.answers().count()), (1, 0));
    tab.act(Lecture::OpenSaved(1, 0));
    assert_eq!(
        tab.store.current_slide().unwrap().0.slides(),
        [0, 8].map(|at| lesson.slide(at).unwrap())
    );
}

#[test]
fn an_added_slide_restores_the_diagram_and_adding_leaves_the_diagram_unchanged() {
    let picture = |tab: &Tab| {
        let it = request(&tab.store, Default::default());
        (
            it.evidence,
            it.run.lab().nodes(),
            it.run.lab().messages(),
            it.subject.nodes,
            it.narrated.nodes,
            it.selection.preferred_leader,
            it.details.has_full_legend,
        )
    };
    for url in ["nodes=3", "lesson=01", "path=01:start"] {
        let mut tab = open(&Browser::default(), url);
        tab.act(ADD);
        if url.starts_with("path") {
            tab.act(Lecture::OpenSaved(1, 0));
        }
        tab.act(Input::Node(3, NodeInput::Crash));
        tab.act(Client::ProposeDraft);
        let mut pictures = Vec::new();
        for _ in 0..6 {
            tab.act(Time::Step);
            pictures.push(picture(&tab));
            tab.act(ADD);
            assert_eq!(pictures.last(), Some(&picture(&tab)), "{url}");
        }
        for (index, expected) in (1..).zip(pictures) {
            tab.act(Lecture::OpenSaved(1, index));
            assert_eq!(picture(&tab), expected, "{url}: {index}");
        }
    }
}

#[test]
fn a_slide_of_bullets_follows_its_title_and_moves_alone() {
    let mut tab = open(&Browser::default(), "path=lecture-3&slide=2");
    edit(&mut tab, SlideEdit::AddTitle);
    edit(&mut tab, SlideEdit::Write(TextField::Text, "- a\n- b".into()));
    let mut expected = titles(&tab);
    assert_eq!(current(&tab), 2);
    tab.act(Lecture::Fold(2));
    edit(&mut tab, SlideEdit::Move(2, Direction::Next));
    expected.swap(2, 3);
    assert_eq!(titles(&tab), expected);
}

#[test]
fn a_presentation_neither_undoes_nor_redoes_an_edit() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    tab.act(Run::Undo);
    let link = stored(&browser);
    tab.act(View::TogglePresentation);
    for action in [Run::Redo, Run::Undo] {
        tab.act(action);
        assert_eq!(stored(&browser), link);
    }
}

#[test]
fn opening_an_edit_form_shows_its_slide() {
    let mut tab = composed(&Browser::default());
    for index in [4, 1, 8, 0] {
        tab.act(Lecture::OpenForm(Some(EditedText::Slide(index))));
        assert_eq!((current(&tab), tab.store.view.panel), (index, Some(Panel::SlideList)));
    }
}

#[test]
fn the_package_of_a_copy_is_renamed_only_if_the_name_is_taken() {
    let browser = Browser::default();
    let week_5 = |browser: &Browser, text: &str| {
        let mut author = composed(browser);
        write(&mut author, 0, TextField::Text, text);
        author.act(Lecture::OpenForm(Some(EditedText::Name)));
        edit(&mut author, SlideEdit::Write(TextField::Heading, "Week 5".into()));
        author.store.lectures.link().to_url("")
    };
    week_5(&browser, "Mine");
    let url = week_5(&Browser::default(), "A colleague’s");
    for (browser, name) in [(browser, "Week 5 (copy)"), (Browser::default(), "Week 5")] {
        let mut tab = open(&browser, &url);
        write(&mut tab, 1, TextField::Heading, "Fixed");
        let package = share::package(&tab.store).unwrap();
        for field in ["title", "name"] {
            assert!(package.contains(&format!(r#""{field}":"{name}""#)), "{package}");
        }
    }
}

#[test]
fn undoing_the_first_addition_leaves_no_lecture() {
    let browser = Browser::default();
    let mut tab = open(&browser, "lesson=01");
    tab.act(ADD);
    for (action, count) in [(Run::Undo, 0), (Run::Redo, 1)] {
        tab.act(action);
        assert_eq!(lectures::load_all(&browser.local).len(), count);
    }
}
