use super::*;
use crate::action::{
    Addition, Command, EditedText, Lecture, Run, Select, ShareFormat, SlideEdit, Study, TextField,
    Time,
};
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::fixture::url_options;
use crate::view_model::share;

const NOTE: &str = "Ask the class first.";

fn figure_8() -> Tab {
    let mut tab = Browser::default().open("keys=page&lesson=01&locale=en");
    tab.act(Run::OpenScenario("figure-8".to_owned()));
    tab
}

fn note_at(browser: &Browser, url: &str) -> String {
    let tab = browser.open(url);
    let (lecture, index) = tab.store.current_slide().expect("a slide is shown");
    lecture.words(index).note.clone()
}

#[test]
fn the_address_of_a_scenario_leads_to_its_step_and_selection() {
    let mut tab = figure_8();
    (0..3).for_each(|_| tab.act(Time::Step));
    tab.act(Select::Node(Some(4)));
    let url = tab.address();
    assert!(url.contains("locale=en&scenario=figure-8&") && !url.contains("lesson"), "{url}");

    let mut copy = Browser::default().open(&url);
    assert!(copy.store.position() == tab.store.position() && copy.store.lab() == tab.store.lab());
    assert_eq!((copy.store.selection.node, copy.address()), (Some(4), url));
}

#[test]
fn the_address_of_a_scenario_has_the_users_actions() {
    let mut tab = figure_8();
    tab.act(Command::Load(10));
    (0..3).for_each(|_| tab.act(Time::Step));
    assert!(Browser::default().open(&tab.address()).store.lab() == tab.store.lab());
}

#[test]
fn an_address_that_the_user_has_written_stays_as_it_is() {
    let mut tab = Browser::default().open("?keys=page&scenario=figure-8");
    tab.act(Time::Back);
    assert_eq!(tab.address(), "?keys=page&scenario=figure-8");
}

#[test]
fn a_held_key_stays_within_safaris_limit_and_its_last_step_reaches_the_address() {
    let mut tab = figure_8();
    let (mut url, mut changes) = (tab.address(), 0);
    for now_ms in (0..30_000).step_by(40) {
        tab.act(if now_ms / 2_000 % 2 == 0 { Time::Step } else { Time::Back });
        let saves = (now_ms % 1_000 == 0).then_some(Occasion::Save);
        for occasion in [Occasion::Redraw(now_ms)].into_iter().chain(saves) {
            let followed = tab.follow(occasion).to_owned();
            changes += usize::from(std::mem::replace(&mut url, followed) != url);
        }
    }
    assert!((30..100).contains(&changes), "{changes}");
    assert!(tab.address().contains(&format!("&step={}&", tab.store.position())));
}

#[test]
fn a_path_from_learn_is_in_the_address_and_first_in_share() {
    let mut tab = Browser::default().open("keys=page");
    tab.act(Study::OpenPath { path: "hour".to_owned(), step: None });
    let snippets = share::snippets(&tab.store).unwrap();
    for url in [&tab.address(), &snippets[0].1] {
        assert!(url_options(url).contains(&("path", "hour")), "{url}");
    }
    assert_eq!(snippets[1].0, ShareFormat::Card);

    tab.act(Run::SetNodes(5));
    assert_eq!(tab.address(), "?keys=page");
}

#[test]
fn only_the_backup_link_has_the_speaker_notes() {
    let browser = Browser::default();
    let mut tab = browser.open("keys=page&nodes=3");
    tab.act(Lecture::Add(Addition::Screen));
    tab.act(Lecture::OpenSaved(1, 0));
    tab.act(Lecture::OpenForm(Some(EditedText::Slide(0))));
    tab.act(Lecture::Edit(SlideEdit::Write(TextField::Note, NOTE.to_owned())));
    let (address, snippets) = (tab.address(), share::snippets(&tab.store).unwrap());
    let [(ShareFormat::Link, link), (ShareFormat::Backup, backup), ..] = &snippets[..] else {
        panic!("{snippets:?}");
    };
    let elsewhere = [&address, link, backup].map(|url| note_at(&Browser::default(), url));
    assert_eq!(elsewhere, ["", "", NOTE]);
    assert_eq!(note_at(&browser, &address), NOTE);

    let mut colleague = Browser::default().open(&backup.replacen('?', "?keys=page&", 1));
    assert_eq!(note_at(&Browser::default(), &colleague.address()), "");
    colleague.reload();
    assert_eq!(colleague.store.current_slide().unwrap().0.words(0).note, NOTE);
}
