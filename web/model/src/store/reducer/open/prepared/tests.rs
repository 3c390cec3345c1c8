use crate::action::{Run, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt};
use crate::store::base::{catalogue, stories};
use crate::subject::Diagram;
use crate::view_model::learn::library as library_vm;
use crate::view_model::narration::{Offer, narration};
use crate::view_model::page::header;
use crate::view_model::page::start::next_buttons;
use crate::view_model::rich_text::plain;
use cluster::rule::Rule;
use script::{OpenOptions, library};

fn opened(id: &str) -> Store {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(Run::OpenScenario(id.to_owned()));
    store
}

fn text(store: &Store) -> String {
    let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let premise = plain(&vm.cause.unwrap_or_default());
    format!("{premise} {} {}", plain(&vm.headline), plain(&vm.explanation))
}

/// Returns the start of each English caption.
fn captions(script: &str) -> Vec<&str> {
    let (script, _) = script.split_once("mark harm").unwrap();
    script.split("\n\n").filter_map(|block| block.lines().next()?.strip_prefix("# ")).collect()
}

#[test]
fn a_scenario_opens_at_its_first_mark_in_its_own_diagram() {
    let mut store = opened("split-vote");
    for (id, mark, diagram) in [
        ("lost-tail", "written", Diagram::Storage),
        ("split-vote", "two-candidates", Diagram::Network),
        ("partition", "split", Diagram::Logs),
    ] {
        store.reduce(Run::OpenScenario(id.to_owned()));
        assert_eq!(Some(store.position()), store.run.timeline.named(mark), "{id}");
        assert_eq!(store.screen().diagram().diagram, diagram, "{id}");
    }
}

#[test]
fn each_story_has_its_harm_only_while_its_rule_is_off() {
    let mut differences = String::new();
    for rule in Rule::ALL {
        let mut store = opened(&stories::id(rule));
        store.reduce(Time::End);
        assert!(store.lab().rules().off().eq([rule]) && !store.lab().violations().is_empty());
        let story = store.run.setup.notes.text.clone();
        let harm = story.lines().rev().find_map(|it| it.strip_prefix("expect ")).unwrap();
        assert!(!harm.contains("violated"), "{rule}: the harm is one that a client sees");

        let buttons = next_buttons(store.scene()).expect("the story has ended").groups.remove(0).1;
        assert!(
            catalogue::title(stories::lesson(rule).unwrap(), store.locale()).is_some(),
            "{rule}"
        );
        let title = header::title(store.scene(), &store.study);
        store.reduce(buttons[0].action.clone());
        assert_eq!(header::title(store.scene(), &store.study), title);
        let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        differences += &format!("{rule}: {}\n", plain(&vm.headline));
        store.reduce(Time::End);
        assert_eq!((store.lab().rules().off().count(), store.lab().violations()), (0, &[][..]));
        assert!(text(&store).contains("With the rule on, "), "{}", text(&store));
        let without_harm = format!("{}\nexpect !({harm})", store.run.setup.notes.text);
        let run = script::play(&without_harm, &OpenOptions::default());
        assert!(run.is_ok_and(|it| it.departures.is_empty() && it.remarks.is_empty()), "{rule}");
    }
    expect_test::expect![[r#"
        own-term-commit: n1 cannot mark x=1 as committed, although 2 of 3 voters have acknowledged it.
        log-matching-check: n1 rejects the MsgApp: its entry 3 has term 1, not 2.
        up-to-date-vote: n2 denies n3 its vote: n3’s request reports last index 1, but n2’s log ends at 2.
        one-vote-per-term: n2 denies n3 its vote: it already voted for n1 in term 1.
        quorum-size: n1 has 1 of 2 votes and needs 2.
        joint-quorum: x=1 leaves n1’s unstable.
        read-quorum-round: Two leaders: n2 has a quorum, and n1 has not stepped down but cannot commit new entries.
        read-after-own-commit: MsgApp from n2 to n3 is released.
        heartbeat-commit-limit: Two leaders: n2 is in term 2, and n1 is still in term 1 and cannot commit new entries.
        truncate-only-on-conflict: n1’s MsgApp adds nothing, because n2 already has entry 2.
        persist-before-send: n1 has written the no-op entry to its WAL, but the write is not durable yet.
        persist-vote: n2 denies n3 its vote: it already voted for n1 in term 1.
        persist-before-campaign: n3 crashes and loses its copy of x=1.
        one-unapplied-change: n2’s MsgVote does not reach n1, n4.
    "#]].assert_eq(&differences);
}

#[test]
fn stepping_and_playing_a_story_show_each_of_its_captions_and_nothing_else() {
    for id in library::STORIES {
        let expected = captions(library::source(id).unwrap());
        let (mut stepped, mut played) = (opened(id), opened(id));
        assert!((3..=7).contains(&expected.len()), "{id}");
        assert!(stepped.run.setup.notes.captions.iter().all(|it| it.text_in("zh") != &*it.text));
        assert!(text(&stepped).starts_with(expected[0]), "{id}: {}", text(&stepped));
        let expected = &expected[1..];
        for caption in expected {
            assert!(text(&stepped).contains(caption), "{id}: {}", text(&stepped));
            stepped.reduce(Time::Step);
        }
        played.playback.motion = Motion::Full;
        played.reduce(Time::TogglePlay);
        let mut shown = vec![text(&played)];
        while played.playback.is_playing() {
            played.reduce(Time::Elapsed(100.0));
            shown.push(text(&played));
        }
        let number = |text: &String| expected.iter().position(|it| text.contains(it));
        let mut numbers = Vec::from_iter(shown.iter().map(number));
        numbers.dedup();
        assert_eq!(numbers, Vec::from_iter((0..expected.len()).map(Some)), "{id}: {shown:?}");
    }
}

#[test]
fn every_listed_incident_opens_with_a_link_to_its_report() {
    let store = Store::fresh();
    let topics = library_vm(store.scene(), &store.study, &[], "", false).topics;
    let incidents = topics.into_iter().find(|it| it.key == keys::LIBRARY_INCIDENTS).unwrap();
    for item in incidents.scenarios {
        let store = opened(&item.id);
        let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        let stays_in_story = matches!(vm.offer, None | Some(Offer::Compare));
        assert!(vm.report.is_some() && stays_in_story, "{}", item.id);
    }
}
