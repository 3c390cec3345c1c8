//! The visible narration at the moments at which it merges or leaves out sentences.

use crate::action::{Time, View};
use crate::store::Store;
use crate::store::base::prefs::StopAt;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use expect_test::expect_file;
use test_support::merged::SCRIPTS;

fn visible(store: &Store) -> String {
    let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let paragraphs = vm.cause.iter().chain([&vm.headline, &vm.explanation]).chain(&vm.after);
    let texts = paragraphs.map(|it| plain(it)).filter(|it| !it.is_empty());
    format!("{}: {}\n", store.position(), Vec::from_iter(texts).join(" | "))
}

/// Takes up to five steps from the mark `from`, and then goes to the mark `answer`.
fn narrate(source: &str, locale: &str) -> String {
    let mut store = Store::with_options(&[("depth", "etcd"), ("locale", locale)]);
    store.open_script_text(source);
    store.reduce(View::StepSize(StopAt::Headline));
    let [from, answer] = ["from", "answer"]
        .map(|name| store.run.marks().find(|it| &*it.name == name).map(|it| it.position));
    let mut told = String::new();
    if let Some(from) = from {
        store.reduce(Time::Seek(from));
        for _ in 0..5 {
            store.reduce(Time::Step);
            told += &visible(&store);
            if Some(store.position()) == answer {
                return told;
            }
        }
    }
    if let Some(answer) = answer {
        store.reduce(Time::Seek(answer));
        told += &visible(&store);
    }
    told
}

#[test]
fn a_merged_or_shortened_step_keeps_its_facts() {
    let told =
        SCRIPTS.map(|(name, it)| format!("# {name}\n{}{}", narrate(it, "en"), narrate(it, "zh")));
    expect_file!["merged.txt"].assert_eq(&told.join("\n"));
}
