use std::assert_matches;

use super::*;
use crate::action::{Client, Run, Select, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::{Depth, Tab};
use crate::view_model::inspect::progress::progress;
use crate::view_model::narration::narration;

fn diagram(store: &Store) -> StateDiagramVm {
    progress(store.scene(), &store.selection).remove(0).diagram.expect("the etcd view has it")
}

fn text(diagram: &StateDiagramVm) -> String {
    let sentence = diagram.sentence.as_ref().expect("every follower has a last transition");
    format!("{}[{}]{}", sentence.before, sentence.step, sentence.after)
}

/// Writes the followers of each state, and then the bold arrows. `*` marks a follower that took a
/// transition in this step.
fn sketch(diagram: &StateDiagramVm) -> String {
    let star = |has_moved: bool| if has_moved { "*" } else { "" };
    let states = diagram.states.iter().map(|state| match &state.followers {
        FollowersVm::Tokens(tokens) => {
            String::from_iter(tokens.iter().map(|it| format!("{}{}", it.node, star(it.has_moved))))
        }
        FollowersVm::List { lines, has_moved } => lines.join("/") + star(*has_moved),
    });
    let bold = diagram.arrows.iter().filter(|it| it.is_bold);
    let bold = bold.map(|it| format!(" {:?}→{:?}", it.from, it.to));
    format!("({}){}", Vec::from_iter(states).join("|"), String::from_iter(bold))
}

fn in_etcd_view(scenario: &str) -> Store {
    Store::with_options(&[("scenario", scenario), ("depth", "etcd")])
}

#[test]
fn each_mark_of_the_scenario_shows_its_transition() {
    let mut store = in_etcd_view("progress-transitions");
    let marks = Vec::from_iter(store.run.marks().map(|it| it.position));
    let shown = marks.into_iter().map(|position| {
        store.reduce(Time::Seek(position));
        let diagram = diagram(&store);
        format!("{} {}\n", sketch(&diagram), text(&diagram))
    });
    expect_test::expect![[r#"
        (n2n3||) n2 entered Probe at [step 22]: n1 became the leader.
        (n3|n2*|) Probe→Replicate n2 entered Replicate at [step 37]: its response showed where the logs match.
        (n3*|n2|) Probe→Probe n3 stays in Probe. Its rejection moved Next from 5 to 2 at [step 54].
        (|n2|n3*) Probe→Snapshot n3 entered Snapshot at [step 73]: entry 2 is compacted.
        (n3*|n2|) Snapshot→Probe n3 entered Probe at [step 77]: the transport reported that the snapshot had arrived.
        (|n2n3*|) Probe→Replicate n3 entered Replicate at [step 86]: its response showed where the logs match.
        (n3*|n2|) Replicate→Probe n3 entered Probe at [step 127]: it rejected an append.
        (|n2n3|) Probe→Replicate n3 entered Replicate at [step 147]: its response showed where the logs match.
        (|n2|n3*) Replicate→Snapshot n3 entered Snapshot at [step 225]: entry 10 is compacted.
        (|n2n3*|) Probe→Replicate n3 entered Replicate at [step 239]: its response showed where the logs match.
    "#]].assert_eq(&String::from_iter(shown));
}

#[test]
fn a_seek_shows_what_stepping_has_shown() {
    let mut store = in_etcd_view("progress-transitions");
    store.reduce(Time::Seek(0));
    let mut played = Vec::new();
    while store.position() < store.run.timeline.len() {
        store.player().step_forward(timeline::Stop::Event);
        played.push((store.position(), progress(store.scene(), &store.selection)));
    }
    let mut other = in_etcd_view("progress-transitions");
    for (position, expected) in played.into_iter().rev() {
        other.reduce(Time::Seek(position));
        assert_eq!(progress(other.scene(), &other.selection), expected, "{position}");
    }
}

#[test]
fn the_link_leads_to_a_step_with_two_bold_arrows() {
    let mut store = in_etcd_view("follower-into-snapshot");
    let compacted = store.run.timeline.named("compacted").unwrap();
    let is_in_snapshot = |store: &Store| sketch(&diagram(store)).contains("|n3)");
    store.reduce(Time::Seek(compacted));
    while !is_in_snapshot(&store) {
        store.reduce(Time::Seek(store.position() + 1));
    }
    store.reduce(Select::Follower(Some(3)));
    store.reduce(diagram(&store).sentence.unwrap().seek.unwrap());
    assert_eq!(sketch(&diagram(&store)), "(|n2|n3*) Replicate→Probe Probe→Snapshot");
    let step = store.position();
    let expected = format!(
        "n3 went through Probe to Snapshot at [step {step}]: it rejected an append, and entry 2 is \
         compacted."
    );
    assert_eq!(text(&diagram(&store)), expected);
    store.reduce(View::Locale(Locale::from_tag("zh").unwrap()));
    assert!(text(&diagram(&store)).contains(&format!("[第 {step} 步]")));
}

#[test]
fn the_sentence_is_about_the_selected_follower() {
    let mut store = in_etcd_view("progress-transitions");
    store.reduce(Time::Seek(store.run.timeline.named("backoff").unwrap()));
    assert!(text(&diagram(&store)).starts_with("n3 stays in Probe"));
    let FollowersVm::Tokens(tokens) = diagram(&store).states[1].followers.clone() else {
        panic!("one follower is a token");
    };
    store.reduce(tokens[0].toggle.clone());
    assert_eq!(sketch(&diagram(&store)), "(n3*|n2|) Probe→Replicate");
    assert!(progress(store.scene(), &store.selection)[0].rows[0].detail.is_some());
}

#[test]
fn many_followers_are_listed() {
    assert_eq!(list_lines(&[2, 4, 5, 6, 7], ", "), ["n2, n4–n7"]);
    assert_eq!(list_lines(&[2, 3, 5, 7, 9], ", "), ["n2, n3, n5, n7", "n9"]);
    let store = Store::with_options(&[("nodes", "7"), ("depth", "etcd")]);
    assert_matches!(diagram(&store).states[1].followers, FollowersVm::List { .. });
}

#[test]
fn watching_plays_every_caption_in_about_a_minute_and_can_be_undone() {
    let mut store = Store::with_options(&[("nodes", "5"), ("depth", "paper")]);
    store.reduce(Client::ProposeDraft);
    store.reduce(Run::WatchTransitions);
    assert_eq!((store.scene().depth, store.screen().tab()), (Depth::Etcd, Tab::Progress));
    let (mut captions, mut seconds) = (Vec::new(), 0.0);
    loop {
        let shown = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        assert!(shown.is_authored, "step {}", store.position());
        captions.push(shown.announcement);
        if !store.playback.is_playing() {
            break;
        }
        store.reduce(Time::Elapsed(100.0));
        seconds += 0.1;
    }
    captions.dedup();
    assert_eq!(captions.len(), store.run.marks().count());
    assert!(captions[0].starts_with("1/10") && captions[9].starts_with("10/10"), "{captions:?}");
    assert!((45.0..75.0).contains(&seconds), "{seconds} s");
    store.reduce(Run::Undo);
    assert_eq!(store.lab().nodes().len(), 5);
}
