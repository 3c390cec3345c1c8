use crate::action::{Time, View};
use crate::store::Store;
use crate::store::base::prefs::StopAt;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use expect_test::expect;

const NO_LEADER: &str = "cluster nodes=3\nrepeat 12 put 1 x={n}\n";

fn at_start(script: &str) -> Store {
    let mut store = Store::fresh();
    store.open_script_text(script);
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(Time::Seek(0));
    store
}

/// Takes some steps, and returns the position and the headline of each stop.
fn stops(store: &mut Store, count: usize, step: Time) -> Vec<String> {
    let stop = |_| {
        store.reduce(step.clone());
        let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        format!("{}: {}", store.position(), plain(&vm.headline))
    };
    (0..count).map(stop).collect()
}

#[test]
fn the_rest_of_a_series_is_one_stop_in_both_directions() {
    let mut store = at_start(&format!("{NO_LEADER}crash 2"));
    let mut forward = stops(&mut store, 4, Time::Step);
    expect![[r#"
        1: n1 drops x=1 because it knows of no leader.
        2: n1 drops x=2 because it knows of no leader.
        12: n1 drops 10 more proposals (x=3 to x=12) because it knows of no leader.
        13: n2 crashes. The data on its disk is intact."#]]
    .assert_eq(&forward.join("\n"));
    forward.pop();
    forward.reverse();
    assert_eq!(stops(&mut store, 3, Time::Back), forward);
}

#[test]
fn a_series_ends_at_a_mark_a_fault_and_another_node() {
    for (between, expected) in [
        ("", [1, 2, 10, 0]),
        ("mark here", [1, 2, 5, 6]),
        ("crash 3", [1, 2, 5, 6]),
        ("put 2 z=1", [1, 2, 5, 6]),
    ] {
        let script =
            format!("cluster nodes=3\nrepeat 5 put 1 x={{n}}\n{between}\nrepeat 5 put 1 y={{n}}");
        let mut store = at_start(&script);
        for position in expected.into_iter().filter(|it| *it > 0) {
            store.reduce(Time::Step);
            assert_eq!(store.position(), position, "{between}");
        }
    }
}

#[test]
fn the_earlier_headlines_keep_the_merged_headline_of_a_series() {
    let mut store = at_start(&format!("{NO_LEADER}crash 2"));
    let told = stops(&mut store, 4, Time::Step);
    let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    assert_eq!(plain(&vm.earlier[0]), format!("Step {}", told[2]));
}

#[test]
fn a_finer_step_size_does_not_merge_the_headlines_of_a_series() {
    let mut store = at_start(NO_LEADER);
    store.repeat(3, Time::Step);
    store.reduce(View::StepSize(StopAt::Event));
    store.reduce(Time::Back);
    expect!["12: n1 drops x=12 because it knows of no leader."]
        .assert_eq(&stops(&mut store, 1, Time::Step)[0]);
}

#[test]
fn play_narrates_the_rest_of_a_series_at_its_end() {
    let mut store = at_start(&format!("{NO_LEADER}clock off"));
    store.reduce(Time::TogglePlay);
    let told = store.watch_playback();
    let drops = Vec::from_iter(told.iter().filter(|it| it.contains("drops")).cloned());
    expect![[r#"
        n1 drops x=1 because it knows of no leader.
        n1 drops 10 more proposals (x=3 to x=12) because it knows of no leader."#]]
    .assert_eq(&drops.join("\n"));
}
