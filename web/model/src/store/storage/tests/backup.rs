//! Tests that one exported file holds all of a user's work, and that importing it loses nothing.
use super::*;
use crate::action::{Addition, EditedText, Lecture, SlideEdit, TextField};
use crate::i18n::Key;
use crate::store::storage::{backup, lectures};
use crate::view_model::learn::library;
use cluster::prng::Prng;

/// Returns a browser with lesson progress, two runs, and a lecture whose slide has this note.
fn browser_with_work(note: &str) -> (Browser, Tab) {
    let (browser, _) = browser_with_runs(2);
    let mut tab = browser.open(&format!("keys=page&lesson={LESSON}"));
    tab.act(Study::TurnCard(Direction::Next));
    tab.act(Lecture::Add(Addition::Screen));
    tab.act(Lecture::OpenSaved(1, 0));
    tab.act(Lecture::OpenForm(Some(EditedText::Slide(0))));
    tab.act(Lecture::Edit(SlideEdit::Write(TextField::Note, note.to_owned())));
    (browser, tab)
}

fn lecture_texts(browser: &Browser) -> Vec<String> {
    lectures::load_all(&browser.local).into_iter().map(|it| it.text).collect()
}

#[test]
fn an_export_restores_the_progress_the_runs_and_a_lecture_that_is_too_long_for_a_link() {
    let mut rng = Prng::new(1);
    let letters = (0..course::link::LINK_LIMIT).map(|_| char::from(b'!' + rng.below(94) as u8));
    let (old, tab) = browser_with_work(&String::from_iter(letters));
    assert!(!lectures::load_all(&old.local)[0].link().fits_url());
    let file = tab.store.export_work(&old.local);

    let new = Browser::default();
    let mut tab = new.open("keys=page");
    let decoded = script::decode(file.replace('\n', "\r\n").into_bytes());
    tab.drop_file(decoded.expect("the file is text"));
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_IMPORTED]);
    assert_eq!(progress::load(&new.local), progress::load(&old.local));
    assert_eq!((new.local.runs(), lecture_texts(&new)), (old.local.runs(), lecture_texts(&old)));
    assert_eq!((tab.store.saved_runs.len(), tab.store.lectures.collection.all().len()), (2, 1));
}

#[test]
fn an_import_adds_only_what_is_missing() {
    let (there, tab) = browser_with_work("theirs");
    let file = tab.store.export_work(&there.local);
    let (here, mut tab) = browser_with_work("mine");
    let expected = [lecture_texts(&here), lecture_texts(&there)].concat();
    (0..2).for_each(|_| tab.drop_file(file.clone()));
    assert_eq!((lecture_texts(&here), here.local.runs().len()), (expected, 2));
}

#[test]
fn an_export_has_the_work_that_did_not_fit_into_the_storage() {
    let full = Browser::default();
    full.local.block();
    let mut tab = full.open("keys=page&seed=2");
    tab.propose("unsaved=x");
    tab.act(Lecture::Add(Addition::Screen));
    let new = Browser::default();
    new.open("").drop_file(tab.store.export_work(&full.local));
    assert!(is_saved(&new, "unsaved=x"));
    assert_eq!(lecture_texts(&new).len(), 1);
}

/// Imports a file, and checks that this shows one error and changes nothing.
fn assert_refused(tab: &mut Tab, browser: &Browser, file: &[u8], error: Key) {
    let before = (browser.local.contents(), tab.store.study.lesson_progress.clone());
    tab.store.view.notices = Default::default();
    let text = backup::decode(file.to_vec()).expect("the file is text");
    tab.act(Run::ImportWork(text.clone()));
    assert_eq!(tab.store.notice_keys(), [error], "{text}");
    assert_eq!((browser.local.contents(), tab.store.study.lesson_progress.clone()), before);
    assert_eq!(tab.store.view.panel, None);
}

#[test]
fn a_file_that_is_cut_off_or_no_export_is_refused() {
    let (old, tab) = browser_with_work("备注");
    let file = tab.store.export_work(&old.local);
    let browser = Browser::default();
    let mut tab = browser.open("");
    for cut in "raftglass-learned ".len()..file.trim_end().len() {
        assert_refused(&mut tab, &browser, &file.as_bytes()[..cut], keys::NOTICE_EXPORT_CUT_OFF);
    }
    for text in ["Dear diary,\n", "cluster nodes=3\n"] {
        assert_refused(&mut tab, &browser, text.as_bytes(), keys::NOTICE_NOT_AN_EXPORT);
    }
}

#[test]
fn an_export_of_version_1_is_imported_unless_it_is_cut_within_a_line() {
    let (old, tab) = browser_with_work("note");
    let file = tab.store.export_work(&old.local).replacen(" 2\n", " 1\n", 1);
    let file = file.strip_suffix("end\n").expect("the file has a last line");
    let browser = Browser::default();
    let mut tab = browser.open("");
    for cut in
        ("raftglass-learned ".len()..file.len()).filter(|at| file.as_bytes()[at - 1] != b'\n')
    {
        assert_refused(&mut tab, &browser, &file.as_bytes()[..cut], keys::NOTICE_EXPORT_CUT_OFF);
    }
    tab.act(Run::ImportWork(file.to_owned()));
    assert_eq!(
        (browser.local.runs(), lecture_texts(&browser)),
        (old.local.runs(), lecture_texts(&old))
    );
}

#[test]
fn the_answers_to_an_exercise_are_exported_merged_and_reset() {
    let key = format!("{}#exercise=2", puzzle::exercise::STORAGE_PREFIX);
    let (here, there) = (Browser::default(), Browser::default());
    there.local.set(&key, "first\nboth").unwrap();
    let mut tab = there.open("");
    tab.act(View::Open(Panel::Library));
    assert!(library(tab.store.scene(), &tab.store.study, &[], "", false).can_export());
    here.local.set(&key, "own\nboth").unwrap();
    let file = tab.store.export_work(&there.local);
    let foreign = file.replace("end\n", "item \"other-site\\nx\"\nend\n");

    let mut tab = here.open("");
    [file, foreign].into_iter().for_each(|file| tab.drop_file(file));
    assert_eq!(here.local.get(&key).as_deref(), Some("own\nboth\nfirst"));
    assert_eq!(here.local.get("other-site"), None);
    (0..2).for_each(|_| tab.act(Study::Delete(Deletion::Progress)));
    assert_eq!(here.local.get(&key), None);
}

#[test]
fn an_import_that_does_not_fit_says_so() {
    let (old, tab) = browser_with_work("note");
    let file = tab.store.export_work(&old.local);
    let small = Browser::default();
    small.local.limit(Some(RESERVED_CHARS));
    let mut tab = small.open("");
    tab.drop_file(file);
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_NO_ROOM_FOR_IMPORT]);
    assert_eq!((lecture_texts(&small).len(), small.local.runs().len()), (1, 0));
}
