//! Tests that typed text is saved even if it is too long for a link.
use super::*;
use crate::action::ShareFormat;
use crate::store::storage::arrival::Arrival;
use crate::view_model::lecture::list::slide_list;
use activity::lecture::Words;

fn words(tab: &Tab) -> &Words {
    tab.store.current_slide().unwrap().0.words(current(tab))
}

#[test]
fn a_lecture_too_long_for_a_link_opens_only_in_the_browser_that_saved_it() {
    let (browser, text) = (Browser::default(), overflowing_text());
    let mut tab = composed(&browser);
    write(&mut tab, 0, TextField::Note, &text);
    let form = slide_list(&tab.store).unwrap().rows.remove(0).form.unwrap();
    assert!(form.fields[2].warning.is_some() && form.fields[1].warning.is_none());
    assert_eq!(words(&browser.open(&tab.address())).note, text);
    assert_eq!(Browser::default().open(&tab.address()).store.notice_keys(), []);
    write(&mut tab, 0, TextField::Text, &text);
    assert_eq!(words(&browser.open(&tab.address())).text.as_ref(), Some(&text));
    assert_eq!(
        Browser::default().open(&tab.address()).store.notice_keys(),
        [keys::LECTURE_LINK_LOCAL]
    );

    let unlimited = tab.store.lectures.link();
    let received = Store::with_options(&[("path", &unlimited.path), ("link", &unlimited.fragment)]);
    assert!(received.lectures.link().contents().is_err());
}

#[test]
fn share_omits_the_links_that_would_be_too_long() {
    let mut tab = composed(&Browser::default());
    write(&mut tab, 0, TextField::Note, &overflowing_text());
    let (format, link) = share::snippets(&tab.store).unwrap().remove(0);
    assert_eq!(format, ShareFormat::Link);
    assert_eq!(titles(&open(&Browser::default(), &link)), titles(&tab));
    assert_eq!(share::share(&tab.store).note, tab.store.text(keys::LECTURE_NO_LINK_WITH_NOTES));

    write(&mut tab, 0, TextField::Text, &overflowing_text());
    let vm = share::share(&tab.store);
    assert_eq!(vm.note, tab.store.text(keys::LECTURE_NO_LINK));
    assert!(vm.rows.is_empty() && vm.print.is_some() && share::package(&tab.store).is_none());
}

#[test]
fn a_keystroke_is_not_saved_at_once_but_survives_an_immediate_reload() {
    let browser = Browser::default();
    let mut tab = composed(&browser);
    for text in ["short".to_owned(), overflowing_text(), "short again".to_owned()] {
        tab.act(Lecture::OpenForm(Some(EditedText::Slide(1))));
        tab.act(Lecture::Type(TextField::Heading, "Mine".into()));
        tab.act(Lecture::Type(TextField::Note, "s".into()));
        let state = |tab: &mut Tab| (tab.address(), tab.store.revision, browser.local.contents());
        let before = state(&mut tab);
        tab.act(Lecture::Type(TextField::Note, text.clone()));
        assert_eq!(state(&mut tab), before);
        tab.go(&before.0, Arrival::Return);
        assert_eq!((&*words(&tab).heading, &words(&tab).note), ("Mine", &text));
        assert_eq!(lectures::load_all(&browser.local).len(), 1);
    }
}

#[test]
fn a_divided_lecture_is_joined_and_one_with_the_same_id_is_kept() {
    let (browser, link_key) = (Browser::default(), "raftglass.lecture.1");
    let link = composed(&Browser::default()).store.lectures.link().to_url("");
    browser.local.set(link_key, &link).unwrap();
    browser.local.set(FIRST_KEY, "\nused 7").unwrap();
    let mut tab = open(&browser, &link);
    write(&mut tab, 0, TextField::Note, "Mine");
    assert_eq!((browser.local.get(link_key), lectures::load_all(&browser.local).len()), (None, 1));

    let theirs = link.replace("path=", "path=01:start,");
    browser.local.set(link_key, &theirs).unwrap();
    write(&mut tab, 0, TextField::Heading, "Mine too");
    assert_eq!(browser.local.get("raftglass.lecture-extra.2"), Some(theirs));
    assert_eq!(words(&browser.open(&tab.address())).note, "Mine");
}

#[test]
fn a_lecture_without_cards_can_be_packaged() {
    let mut tab = open(&Browser::default(), "nodes=5");
    tab.act(ADD);
    tab.act(Lecture::OpenSaved(1, 0));
    let package: serde_json::Value = share::package(&tab.store).unwrap().parse().unwrap();
    let option = |name| (name, package["options"][name].as_str().unwrap());
    let student = Store::with_options(&[option("path"), option("link"), ("state", "")]);
    assert!(student.screen().is_on_own_slide() && student.lab().nodes().len() == 5);
}
