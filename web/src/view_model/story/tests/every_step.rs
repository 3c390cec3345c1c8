//! What holds at every step of all scenarios and lessons.
use super::*;
use ::script;
use cluster::view::NodeView;
use raft_core::StateType;

/// Missing texts, placeholders and markup, and values as Rust prints them.
const RAW: [&str; 8] = ["told.", "event.", "%{", "**", "Some(", "None", "b\"", "nil"];

fn every_step_of_every_scenario_has_a_sentence(locale: &str) {
    for id in script::library::ALL {
        let mut store = store(&[("scenario", id), ("locale", locale)]);
        store.reduce(Time::Seek(0));
        for _ in 0..400 {
            let story = story(&store);
            let text = text(&story);
            assert!(!text.is_empty(), "{id}");
            for sentence in story.facts.others.iter().chain([&text]) {
                let is_bare = RAW.iter().any(|raw| sentence.contains(raw));
                assert!(!is_bare && !sentence.is_empty(), "{id}: {sentence}");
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

/// The runs of all scenarios and lessons, by name.
fn all_runs() -> Vec<(String, Store)> {
    let scenarios = script::library::ALL.iter().map(|id| {
        let store = store(&[("scenario", id), ("locale", "en")]);
        ((*id).to_owned(), store)
    });
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons");
    let folders = std::fs::read_dir(folder).expect("the lessons are there");
    let lessons = folders.flatten().filter_map(|folder| {
        let script =
            std::fs::read_to_string(folder.path().join(course::lesson::Kind::Lesson.script()))
                .ok()?;
        let mut store = store(&[("locale", "en")]);
        store.reduce(Run::ScriptLoaded(script, true));
        Some((folder.file_name().to_string_lossy().into_owned(), store))
    });
    scenarios.chain(lessons).collect()
}

/// The most important change between two moments, derived from the nodes alone, as a word that the headline must contain.
fn most_important(before: &[NodeView], after: &[NodeView]) -> Option<&'static str> {
    let leads = |nodes: &[NodeView], id| {
        let own = nodes.iter().find(|node| node.id == id);
        own.is_some_and(|node| node.up && node.role == StateType::Leader)
    };
    let any = |what: &dyn Fn(&NodeView) -> bool| after.iter().any(what);
    let committed = |nodes: &[NodeView]| nodes.iter().map(|node| node.log.committed).max();
    if any(&|node| node.up && leads(before, node.id) != leads(after, node.id)) {
        Some("lead")
    } else if committed(after) > committed(before) {
        Some("committed")
    } else {
        None
    }
}

/// Changes of leadership and commits outrank everything else that happens by itself.
#[test]
fn the_headline_is_the_most_important_change() {
    let (mut checked, mut wrong) = (0, Vec::new());
    for (name, mut store) in all_runs() {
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
            let expected = most_important(&before, &after).filter(|_| is_spontaneous);
            before = after;
            let Some(word) = expected else { continue };
            let story = story(&store);
            let headline = prose::plain(&story.headline);
            checked += 1;
            // A violated invariant outranks everything.
            if !story.bad && !headline.contains(word) {
                wrong.push(format!(
                    "{name}, event {position}: {headline:?} without {word:?}"
                ));
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "{} of {checked}:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
    assert!(checked > 300, "only {checked} moments");
}
