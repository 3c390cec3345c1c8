//! Tests that typed text survives a closed tab.
use super::*;
use crate::store::run::client::RequestEdit;

const SCRIPT: &str = "# 我的\n\ncluster nodes=5\r\nsaved 12\n";

impl Tab {
    fn type_script(&mut self, text: &str) {
        self.act(Run::ScriptText(text.to_owned()));
        self.autosave();
    }

    fn open_newest_entry(&mut self) {
        self.act(View::Open(Panel::Library));
        self.act(Run::Reopen(self.store.saved_runs[0].name.clone()));
    }
}

/// Returns the typed scripts that a new tab lists, newest first.
fn scripts(browser: &Browser) -> Vec<String> {
    let entries = browser.open("").store.saved_runs;
    entries.iter().filter_map(|it| it.typed_script().map(str::to_owned)).collect()
}

#[test]
fn a_typed_script_is_in_the_panel_and_the_library_of_the_next_tab_and_in_an_export() {
    let browser = Browser::default();
    let mut tab = browser.open("keys=page");
    tab.type_script("# 我");
    tab.reload();
    tab.type_script(SCRIPT);

    let next = browser.open("keys=page");
    assert_eq!(next.store.view.script.text, SCRIPT);
    let store = &next.store;
    let listed = library(store.scene(), &store.study, &store.saved_runs, "", false).runs;
    let listed = Vec::from_iter(listed.iter().map(|it| (&*it.title, it.excerpt.as_deref())));
    assert_eq!(listed, [("Your script", Some("# 我的\ncluster nodes=5\nsaved 12"))]);

    let other = Browser::default();
    other.open("").drop_file(store.export_work(&browser.local));
    assert_eq!(scripts(&other), [SCRIPT]);
}

#[test]
fn a_script_is_updated_only_by_the_tab_that_typed_or_reopened_it() {
    let browser = Browser::default();
    let mut first = browser.open("keys=page");
    first.type_script("one");
    browser.open("keys=page").type_script("two");
    first.type_script("one more");
    assert_eq!(scripts(&browser), ["one more", "two"]);

    let mut third = browser.open("keys=page");
    third.open_newest_entry();
    assert_eq!(third.store.view.panel, Some(Panel::Script));
    third.type_script("one more time");
    first.type_script("one less");
    assert_eq!(scripts(&browser), ["one less", "one more time", "two"]);
}

#[test]
fn a_script_stays_saved_when_something_else_fills_the_panel() {
    let file = Run::ScriptLoaded { text: "cluster nodes=5".to_owned(), open_now: false };
    for replacement in [file, Run::CopyRunToScript] {
        let browser = Browser::default();
        let mut tab = browser.open("keys=page");
        tab.act(Run::ScriptText("first".to_owned()));
        tab.act(replacement);
        tab.type_script("second");
        tab.type_script("");
        tab.type_script("https://example.org/#r1.link");
        assert_eq!(scripts(&browser), ["second", "first"]);
    }
}

#[test]
fn a_script_that_does_not_fit_is_reported_once_and_exported() {
    let full = Browser::default();
    full.local.block();
    let mut tab = full.open("keys=page");
    tab.type_script("one");
    tab.type_script("one more");
    assert_eq!(tab.problems, [SaveProblem::ScriptNotSaved]);
    let other = Browser::default();
    other.open("").drop_file(tab.store.export_work(&full.local));
    assert_eq!(scripts(&other), ["one more"]);
}

#[test]
fn the_text_in_the_fields_is_saved_with_its_run_and_with_no_other() {
    let browser = Browser::default();
    let mut tab = browser.open("keys=page&scenario=figure-8");
    tab.act(Client::Draft("color=red".to_owned()));
    tab.act(Client::Edit(RequestEdit::Value(" a b ".to_owned())));
    tab.act(Client::DraftChanges("v4 r3".to_owned()));
    tab.act(View::EmbedTitle("Week 3".to_owned()));
    tab.act(Run::OpenScenario("election".to_owned()));
    tab.autosave();
    assert_eq!(browser.local.runs().len(), 1);

    let mut next = browser.open("keys=page");
    assert_eq!(next.store.client.draft, "");
    next.open_newest_entry();
    assert_eq!(next.store.client, tab.store.client);
    assert_eq!(next.store.view.embed_draft.title, "Week 3");
}
