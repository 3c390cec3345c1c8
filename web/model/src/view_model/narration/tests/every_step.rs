//! Properties of the narration that hold at every step of every scenario and lesson.
use super::*;
use crate::store::Store;
use ::script;
use cluster::view::NodeView;
use raft_core::StateType;
use test_support::sweep;

/// Fragments that reveal a missing translation, an unfilled placeholder, raw markup or debug
/// output.
const RAW: [&str; 8] = ["told.", "event.", "%{", "**", "Some(", "None", "b\"", "nil"];

fn every_step_of_every_scenario_has_a_sentence(locale: &str) {
    for id in sweep::sample(script::library::ALL) {
        let mut store = store(&[("scenario", id), ("locale", locale)]);
        store.reduce(Time::Seek(0));
        for _ in 0..400 {
            let narration =
                narration(store.scene(), store.screen(), &store.playback, &store.selection);
            let text = text(&narration);
            assert!(!text.is_empty(), "{id}");
            for sentence in details(store.scene()).events.iter().chain([&text]) {
                // Go's word for a channel that is not armed is no raw value.
                let prose = sentence.replace("propc is nil", "").replace("propc 为 nil", "");
                let is_raw = RAW.iter().any(|raw| prose.contains(raw));
                assert!(!is_raw && !sentence.is_empty(), "{id}: {sentence}");
            }
            let follows_itself = |node: u64| text.contains(&format!("n{node} follows n{node}"));
            assert!(!(1..=9).any(follows_itself), "{id}: {text}");
            store.reduce(Time::Step);
        }
    }
}

#[test]
fn every_step_of_every_scenario_has_a_sentence_in_english() {
    every_step_of_every_scenario_has_a_sentence("en");
}

#[test]
fn every_step_of_every_scenario_has_a_sentence_in_chinese() {
    every_step_of_every_scenario_has_a_sentence("zh");
}

/// Returns the name and the run of every scenario and lesson.
fn all_runs() -> Vec<(String, Store)> {
    let scenarios = script::library::ALL.iter().map(|id| {
        let store = store(&[("scenario", id), ("locale", "en")]);
        ((*id).to_owned(), store)
    });
    let directory = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let directories = std::fs::read_dir(directory).expect("the lessons are there");
    let lessons = directories.flatten().filter_map(|directory| {
        let script =
            std::fs::read_to_string(directory.path().join(course::lesson::Kind::Lesson.script()))
                .ok()?;
        let mut store = store(&[("locale", "en")]);
        store.reduce(Run::ScriptLoaded { text: script, open_now: true });
        Some((directory.file_name().to_string_lossy().into_owned(), store))
    });
    scenarios.chain(lessons).collect()
}

/// Returns a word that the headline must contain for the most important change between two states.
/// It is derived from the nodes alone, independently of the narration.
fn expected_headline_word(before: &[NodeView], after: &[NodeView]) -> Option<&'static str> {
    let leads = |nodes: &[NodeView], id| {
        let found = nodes.iter().find(|node| node.id == id);
        found.is_some_and(|node| node.up && node.role == StateType::Leader)
    };
    let any = |predicate: &dyn Fn(&NodeView) -> bool| after.iter().any(predicate);
    let committed = |nodes: &[NodeView]| nodes.iter().map(|node| node.log.committed).max();
    if any(&|node| !leads(before, node.id) && leads(after, node.id)) {
        Some("leader")
    } else if any(&|node| node.up && leads(before, node.id) && !leads(after, node.id)) {
        Some("steps down")
    } else if any(&|node| node.up && before.iter().any(|it| it.id == node.id && !it.up)) {
        Some("starts")
    } else if committed(after) > committed(before) {
        Some("committed")
    } else {
        None
    }
}

/// Leadership changes and commits outrank all other events that the user did not cause.
#[test]
fn the_headline_is_the_most_important_change() {
    let (mut checked, mut wrong) = (0, Vec::new());
    for (name, mut store) in sweep::sample(all_runs()) {
        store.reduce(Time::Seek(0));
        let mut before = store.run.timeline.lab().nodes();
        for position in 1..=store.run.timeline.len() {
            store.reduce(Time::Seek(position));
            let after = store.run.timeline.lab().nodes();
            let is_spontaneous = matches!(
                store.run.timeline.last_input(),
                Some(
                    Input::Next
                        | Input::Node(_, NodeInput::Tick)
                        | Input::Node(_, NodeInput::Stage)
                        | Input::Node(_, NodeInput::ThreadStage { .. })
                        | Input::Message(_, MessageInput::Deliver)
                )
            );
            let expected = expected_headline_word(&before, &after).filter(|_| is_spontaneous);
            before = after;
            let Some(word) = expected else { continue };
            let narration =
                narration(store.scene(), store.screen(), &store.playback, &store.selection);
            let headline = rich_text::plain(&narration.headline);
            checked += 1;
            // A violated invariant outranks everything.
            if !narration.is_violation && !headline.contains(word) {
                wrong.push(format!("{name}, event {position}: {headline:?} without {word:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {checked}:\n{}", wrong.len(), wrong.join("\n"));
    if sweep::is_full() {
        assert!(checked > 300, "only {checked} steps were checked");
    }
}
