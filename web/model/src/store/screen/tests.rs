//! Tests that a link, a reload and a saved run bring back what was on the screen.
mod diagram_choice;
mod random_actions;
mod round_trip;
mod scripts;
mod settings;
mod stored_lines;
mod undo;

use crate::action::{Action, Command, Run, Time};
use crate::store::Store;
use crate::store::base::prefs::Tab as PanelTab;
use crate::store::fixture::browser::{Browser, Tab};
use crate::view_model::{self as vm, rich_text::plain};
use diagram::Marks;
use diagram::PaneSize;

/// Applies an action, and lets playback and the work between frames go on for at most `ms`.
fn play(tab: &mut Tab, action: impl Into<Action>, ms: u32) {
    tab.act(action);
    for _ in 0..ms / 100 {
        finish_work(tab);
        if tab.store.playback.is_playing() {
            tab.act(Time::Elapsed(100.0));
        }
    }
    finish_work(tab);
    if tab.store.playback.is_playing() {
        tab.act(Time::TogglePlay);
    }
}

fn finish_work(tab: &mut Tab) {
    while let Some(work) = tab.store.background_work() {
        tab.act(work);
    }
}

/// Opens the link from Share in another browser.
fn receive(sender: &Tab) -> Tab {
    let query = sender.store.screen().share_query(&sender.store.playback).unwrap();
    let mut tab = Browser::default().open(&query.replacen('?', "?keys=page&", 1));
    finish_work(&mut tab);
    tab
}

fn reload(tab: &mut Tab) -> Tab {
    tab.address();
    tab.autosave();
    let mut reloaded = tab.duplicate();
    finish_work(&mut reloaded);
    reloaded
}

fn undo_label(tab: &Tab) -> Option<String> {
    vm::toolbar::undo::undo(&tab.store).and_then(|it| it.title)
}

/// Returns the words and the picture, as the components get them.
fn seen(store: &Store) -> Vec<(&'static str, String)> {
    let (scene, screen) = (store.scene(), store.screen());
    let told = vm::narration::narration(scene, screen, &store.playback, &store.selection);
    let words = told.cause.iter().chain([&told.headline, &told.explanation]).chain(&told.after);
    let picture = match vm::page::main_pane::main_pane(store, PaneSize::new(903.0, 596.0)) {
        Marks::Lanes(lanes) => format!("{:#?}", Vec::from_iter(lanes.drawings())),
        Marks::Network(network) => format!("{:#?}", (&network.ground, &network.labels)),
    };
    let mut parts = vec![
        ("words", Vec::from_iter(words.map(|it| plain(it))).join("\n")),
        ("diagram", picture),
        ("choice", format!("{:?}", screen.diagram())),
        ("progress", format!("{:#?}", vm::inspect::progress::progress(scene, &store.selection))),
        ("tab", format!("{:?}", screen.tab())),
        ("history", format!("{:#?}", vm::history::history(scene, PanelTab::History, false))),
    ];
    if screen.tab() == PanelTab::Chart {
        parts.push(("chart", format!("{:#?}", vm::history::chart::chart(store))));
    }
    if screen.answer().is_some() {
        parts.push(("why", store.why_text()));
    }
    parts
}

fn assert_same_run(original: &Tab, copy: &Tab, context: &str) {
    assert_eq!(original.store.position(), copy.store.position(), "{context}");
    assert!(original.store.lab() == copy.store.lab(), "the cluster differs: {context}");
}

fn assert_same_screen(original: &Tab, copy: &Tab, context: &str) {
    assert_same_run(original, copy, context);
    let (original, copy) = (seen(&original.store), seen(&copy.store));
    for ((name, original), (_, copy)) in original.iter().zip(&copy) {
        let at = original.lines().zip(copy.lines()).take_while(|(a, b)| a == b).count();
        let [original, copy] = [original, copy]
            .map(|text| Vec::from_iter(text.lines().skip(at.saturating_sub(4)).take(10)));
        assert_eq!(original, copy, "{name}: {context}");
    }
    assert_eq!(original.len(), copy.len(), "{context}");
}
