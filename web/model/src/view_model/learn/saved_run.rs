//! A saved run in the library's list.

use super::{RunVm, thumbnail};
use crate::action::Deletion;
use crate::i18n::{args, keys};
use crate::store::base::scenarios::is_built_in_scenario;
use crate::store::base::{catalogue, notice};
use crate::store::run::setup::Source;
use crate::store::storage::saved_run::{SavedRun, SavedText};
use crate::store::study::StudyState;
use crate::tenths::Tenths;
use crate::view_model::Scene;
use crate::view_model::page::header;

/// The number of a typed script's lines that the list of saved work shows.
const EXCERPT_LINES: usize = 3;
/// Minutes in an hour.
const MINUTES_PER_HOUR: u64 = 60;
/// Minutes in a day.
const MINUTES_PER_DAY: u64 = 24 * MINUTES_PER_HOUR;
/// Ages from this many minutes on are shown in days.
const DAYS_FROM_MINUTES: u64 = 2 * MINUTES_PER_DAY;
/// The size from which a saved run's size is shown.
const LARGE_RUN_MEGABYTES: f64 = 0.1;
/// The commands of a saved script that only set the cluster up or let it run.
const IDLE_COMMANDS: [&str; 4] = ["cluster", "run", "step", "mark"];
const SHOWN_ACTIONS: usize = 2;

/// Builds the list item for a saved run.
pub fn saved_run(scene: Scene, study: &StudyState, run: &SavedRun) -> RunVm {
    let (saved, script) = (SavedText::parse(&run.text), run.typed_script());
    let value = |name| saved.as_ref().and_then(|saved| saved.value(name));
    let source = match value("source") {
        Some(id) if is_built_in_scenario(id) => Source::BuiltIn(id.to_owned()),
        _ => Source::Custom(String::new()),
    };
    let nodes = value("nodes").and_then(|nodes| nodes.parse().ok());
    let lesson_title = value("lesson").and_then(|id| catalogue::title(id, scene.locale));
    let progress = saved.as_ref().filter(|_| script.is_none()).map(|it| progress(scene, it));
    let parts = progress.into_iter().flatten().chain([age_and_size(scene, run)]);
    let is_confirming = study.unconfirmed_deletion == Some(Deletion::Run(run.name.clone()));
    let delete_key =
        if is_confirming { keys::LIBRARY_DELETE_RUN_SURE } else { keys::LIBRARY_DELETE_RUN };
    RunVm {
        name: run.name.clone(),
        title: match saved.as_ref().and_then(SavedText::practice) {
            Some(link) => scene.fill(keys::PRACTICE_SAVED, args![seed = link.seed]),
            None if script.is_some() => scene.text(keys::LIBRARY_TYPED_SCRIPT),
            None if let Some(title) = lesson_title => title.to_owned(),
            None => header::run_name(scene.locale, &source, nodes.unwrap_or(0)),
        },
        note: Vec::from_iter(parts.filter(|it| !it.is_empty())).join(" · "),
        delete_label: scene.text(delete_key),
        // Runs saved by the first release have no thumbnail.
        thumbnail: thumbnail::parse(value("picture").unwrap_or("o o o")),
        excerpt: script.map(|script| {
            let lines = script.lines().filter(|line| !line.trim().is_empty());
            Vec::from_iter(lines.take(EXCERPT_LINES).map(notice::excerpt)).join("\n")
        }),
    }
}

/// Returns the age of a saved run, and its size if deleting it would make much room.
fn age_and_size(scene: Scene, run: &SavedRun) -> String {
    let age = run.age_minutes.map(|minutes| match minutes {
        0 => (keys::LIBRARY_JUST_NOW, 0),
        1..MINUTES_PER_HOUR => (keys::LIBRARY_MINUTES_AGO, minutes),
        MINUTES_PER_HOUR..DAYS_FROM_MINUTES => {
            (keys::LIBRARY_HOURS_AGO, minutes / MINUTES_PER_HOUR)
        }
        _ => (keys::LIBRARY_DAYS_AGO, minutes / MINUTES_PER_DAY),
    });
    let age = age.map_or_else(String::new, |(key, count)| scene.fill(key, args![count]));
    let megabytes = run.text.len() as f64 / f64::from(1 << 20);
    if megabytes < LARGE_RUN_MEGABYTES {
        return age;
    }
    scene.fill(keys::LIBRARY_RUN_SIZE, args![age, size = Tenths(megabytes)])
}

/// Returns the step of a saved run and its last commands, which tell it apart from similar runs.
fn progress(scene: Scene, saved: &SavedText) -> [String; 2] {
    let step = |position: &str| scene.fill(keys::TIME_STEP_NUMBER, args![position]);
    let script = saved.script();
    let is_action = |line: &&str| {
        let command = line.split_whitespace().next();
        command.is_some_and(|it| !it.starts_with('#') && !IDLE_COMMANDS.contains(&it))
    };
    let mut actions = Vec::from_iter(
        script.lines().rev().filter(is_action).take(SHOWN_ACTIONS).map(notice::excerpt),
    );
    actions.reverse();
    [saved.value("position").map(step).unwrap_or_default(), actions.join(", ")]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;

    #[test]
    fn the_note_of_a_run_has_its_step_and_its_last_actions() {
        let script = "cluster nodes=3\nrun 2s\npropose 1 x=1\nisolate 2\nrun 1s\ncrash 3\nrun 1s\n";
        let text = format!("raftglass-work 1\nnodes 3\nposition 40\n\n{script}");
        let run = SavedRun { name: "a".to_owned(), age_minutes: Some(0), text };
        let store = Store::fresh();
        let note = saved_run(store.scene(), &store.study, &run).note;
        assert_eq!(note, "step 40 · isolate 2, crash 3 · just now");
    }
}
