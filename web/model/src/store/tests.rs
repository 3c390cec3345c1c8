//! Tests how actions change the store.
use super::*;
use crate::action::{Client, Command, Direction, Panel, Run, Select, Shortcut, Time, View};
use crate::i18n::{Locale, keys};
use crate::store::base::notice::Offer;
use crate::store::base::speed::Speed;
use crate::store::run::client::RequestEdit;
use cluster::input::{Input, MessageId, MessageInput, NetworkInput, NodeInput};

/// Repeats `action` until `done` holds. Panics after 400 attempts.
fn run_until(store: &mut Store, action: Time, done: impl Fn(&Store) -> bool) {
    for _ in 0..400 {
        if done(store) {
            return;
        }
        store.reduce(action.clone());
    }
    panic!("not reached in 400 steps: position {}", store.position());
}

fn applied_everywhere(store: &Store, key: &str, value: &str) -> bool {
    let pair = (key.into(), value.into());
    let nodes = store.lab().nodes();
    nodes.iter().all(|node| node.kv.contains(&pair))
}

#[test]
fn opens_paused_with_the_leader_selected_and_recorded_steps() {
    let store = Store::fresh();
    assert_eq!(store.lab().nodes().len(), 3);
    assert!(store.run.leader().is_some());
    assert_eq!(store.selection.node, store.run.leader());
    assert!(!store.playback.is_playing() && !store.run.user.has_moved);
    assert!(store.position() > 0);
    assert_eq!(store.run.setup.start_position, store.position());
}

#[test]
fn stepping_applies_a_proposal_on_every_node() {
    let mut store = Store::fresh();
    assert_eq!(store.run.suggested_proposal(), "x=1");
    store.reduce(Client::ProposeDraft);
    assert!(store.view.notices.list().is_empty());
    assert_eq!(store.run.suggested_proposal(), "x=2");
    run_until(&mut store, Time::Step, |store| applied_everywhere(store, "x", "1"));
}

#[test]
fn stepping_back_after_a_proposal_reaches_the_empty_log() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    store.repeat(10, Time::Step);
    run_until(&mut store, Time::Back, |store| store.position() == 0);
    assert_eq!(store.lab().nodes()[0].log.last, 0);
}

#[test]
fn rejected_inputs_show_a_notice_and_keep_the_draft() {
    let mut store = Store::fresh();
    let leader = store.run.leader().expect("the default scenario has a leader");
    let position = store.position();
    store.reduce(Input::Node(leader, NodeInput::Restart));
    store.reduce(Client::Propose { via: Some(leader), text: "   ".to_owned() });
    store.reduce(Client::Draft("y".repeat(10_240)));
    store.reduce(Client::ProposeDraft);
    assert_eq!(
        store.notice_keys(),
        [keys::REFUSAL_EMPTY_PROPOSAL, keys::REFUSAL_PROPOSAL_TOO_LONG],
        "the latest two notices are shown"
    );
    let notice = &store.view.notices.list()[1];
    assert_eq!(
        Locale::EN.format(notice.key, &notice.args),
        "The value is 10240 bytes long, but the limit is 1024 bytes."
    );
    assert_eq!(store.client.draft.len(), 10_240, "the draft is kept for a second try");
    assert_eq!(store.position(), position);
}

#[test]
fn a_repeated_notice_is_counted() {
    let mut store = Store::fresh();
    store.repeat(2, Input::Node(1, NodeInput::Restart));
    let list = store.view.notices.list();
    assert_eq!((list.len(), list[0].count), (1, 2));
}

#[test]
fn a_rejection_notice_disappears_when_the_next_input_succeeds() {
    let mut store = Store::fresh();
    store.reduce(Input::Node(1, NodeInput::Restart));
    store.reduce(Input::Node(2, NodeInput::Restart));
    assert_eq!(
        store.notice_keys(),
        [keys::REFUSAL_NODE_UP],
        "notices with the same key are merged"
    );
    store.reduce(Input::Node(1, NodeInput::Crash));
    assert!(store.view.notices.list().is_empty());
}

#[test]
fn the_notice_about_a_full_run_names_the_limit_that_was_reached() {
    use cluster::input::InputError::RunIsFull;
    let key = |limit| run::commands::rejection_notice(&RunIsFull { limit }).key;
    assert_eq!(key(timeline::ACTION_LIMIT), keys::REFUSAL_TOO_MANY_ACTIONS);
    assert_eq!(key(timeline::INPUT_LIMIT), keys::REFUSAL_RUN_IS_FULL);
}

#[test]
fn bad_options_share_one_notice() {
    let store = Store::with_options(&[("nodes", "?"), ("seed", "?"), ("scenaro", "?")]);
    let list = store.view.notices.list();
    assert_eq!((list.len(), list[0].extra_texts.len()), (1, 2));
}

#[test]
fn the_notice_about_a_new_branch_leads_back_to_the_old_one() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    store.reduce(Time::Step);
    let end = store.run.timeline.len();
    store.reduce(Time::Seek(store.run.setup.start_position));
    store.reduce(Input::Node(1, NodeInput::Crash));
    assert_eq!(store.run.timeline.branches().len(), 1);
    assert!(store.notice_keys().contains(&keys::NOTICE_FORKED));
    let notice = store.view.notices.list().last().expect("a notice is shown");
    store.reduce(notice.offer.clone().expect("it leads back").action);
    assert_eq!(store.run.timeline.len(), end);
}

#[test]
fn home_goes_to_the_opening_and_then_to_position_0() {
    let mut store = Store::fresh();
    let opening = store.run.setup.start_position;
    store.reduce(Client::ProposeDraft);
    store.reduce(Time::Home);
    assert_eq!(store.position(), opening);
    store.reduce(Time::Home);
    assert_eq!(store.position(), 0);
    store.reduce(Time::End);
    assert_eq!(store.position(), store.run.timeline.len());
}

#[test]
fn virtual_time_runs_at_the_chosen_speed() {
    let mut store = Store::fresh();
    store.reduce(Time::SetSpeed(Speed::new(0)));
    let before = store.playback.display_ms;
    store.reduce(Time::TogglePlay);
    assert!(store.playback.is_playing());
    store.repeat(20, Time::Elapsed(50.0));
    assert_eq!(store.playback.display_ms - before, 1000.0);
    assert!(store.run.now_ms() <= store.playback.display_ms);
    store.reduce(Time::TogglePlay);
    assert!(!store.playback.is_playing());
    assert_eq!(store.playback.display_ms, store.run.now_ms());
}

#[test]
fn a_paused_store_ignores_elapsed_time() {
    let mut store = Store::fresh();
    let revision = store.revision;
    store.reduce(Time::Elapsed(16.0));
    assert_eq!(store.revision, revision);
}

#[test]
fn a_hover_or_a_size_redraws_only_if_it_has_changed() {
    let mut store = Store::fresh();
    let size = screen::sizes::Size::new(500.0, 400.0);
    for action in [
        Action::from(Select::Hover(Some(Hover::Node(2)))),
        View::Resized(screen::sizes::MeasuredPane::Logs, size).into(),
    ] {
        let revision = store.revision;
        store.repeat(3, action.clone());
        assert_eq!(store.revision, revision + 1, "{action:?}");
    }
}

#[test]
fn speeds_are_clamped_and_have_labels() {
    let mut store = Store::fresh();
    store.repeat(20, Time::Slower);
    assert_eq!(store.playback.speed(&store.run).label(), "1/64×");
    store.repeat(20, Time::Faster);
    assert_eq!(store.playback.speed(&store.run).label(), "8×");
}

#[test]
fn selecting_walks_through_the_messages_in_flight() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    run_until(&mut store, Time::Step, |store| store.lab().messages().len() > 1);
    let mut flying = store.lab().messages();
    store.reduce(Select::NextMessage);
    let first = store.selection.message;
    store.reduce(Select::NextMessage);
    assert!(first < store.selection.message);
    let is_selected = |id: MessageId| Some(id.0) == store.selection.message;
    let selected = flying.iter().position(|message| is_selected(message.id));
    flying.remove(selected.expect("the selected message is in flight"));
    store.reduce(Command::OnSelected(Shortcut::Drop));
    assert_eq!(store.lab().messages(), flying);
}

#[test]
fn escape_closes_one_thing_at_a_time() {
    let mut store = Store::fresh();
    store.reduce(Select::Message(Some(1)));
    store.reduce(View::Open(Panel::Keys));
    store.reduce(View::Escape);
    assert_eq!(store.view.panel, None);
    assert_eq!(store.selection.message, Some(1));
    store.reduce(View::Escape);
    assert_eq!(store.selection.message, None);
    assert!(store.selection.node.is_some());
    store.reduce(View::Escape);
    assert_eq!(store.selection.node, None);
    for shortcut in [Shortcut::Crash, Shortcut::Drop] {
        store.reduce(Command::OnSelected(shortcut));
    }
    assert_eq!(store.notice_keys(), [keys::NOTICE_SELECT_NODE, keys::NOTICE_SELECT_MESSAGE]);
}

#[test]
fn a_search_that_finds_nothing_shows_a_notice() {
    let mut store = Store::fresh();
    run_until(&mut store, Time::NextMatch, |store| !store.view.notices.list().is_empty());
    assert_eq!(store.notice_keys(), [keys::NOTICE_NOTHING_FOUND]);
    store.open_script_text("cluster nodes=1 seed=3 clock=off\n");
    store.reduce(Time::Step);
    assert!(store.notice_keys().contains(&keys::REFUSAL_NOTHING_SCHEDULED));
}

#[test]
fn actions_on_known_and_unknown_ids_do_not_panic() {
    let mut store = Store::fresh();
    for id in [0, 1, 3, 4, 99, u64::MAX] {
        for action in [
            Action::from(Input::Node(id, NodeInput::Crash)),
            Action::from(Input::Node(id, NodeInput::Campaign)),
            Action::from(Input::Node(id, NodeInput::Restart)),
            Action::from(Input::Network(NetworkInput::Isolate { node: id })),
            Action::from(Input::Message(MessageId(id), MessageInput::Deliver)),
            Action::from(Input::Message(MessageId(id), MessageInput::Drop)),
            Action::from(Input::Network(NetworkInput::Cut { from: id, to: 1 })),
            Action::from(Input::Network(NetworkInput::Uncut { from: 1, to: id })),
            Action::Client(Client::Edit(RequestEdit::Via(Some(id)))),
            Action::Client(Client::ProposeDraft),
            Action::Select(Select::Node(Some(id))),
            Action::Select(Select::Message(Some(id))),
            Action::Time(Time::Seek(id as usize)),
            Action::Run(Run::SwitchBranch(id as usize)),
        ] {
            store.reduce(action);
            store.reduce(Time::Step);
        }
    }
    assert!(store.lab().violations().is_empty());
}

#[test]
fn stepping_by_headline_has_the_same_stops_both_ways() {
    let mut store = Store::new(Options::default(), Prefs::default(), Motion::Reduced);
    store.reduce(Client::ProposeDraft);
    let headline = |store: &Store| crate::view_model::narration::headline(store.scene());
    let mut stops = vec![(store.position(), headline(&store))];
    while !stops.iter().any(|(_, text)| text.contains("The client")) {
        store.reduce(Time::Step);
        stops.push((store.position(), headline(&store)));
        assert!(stops.len() < 12, "{stops:#?}");
    }
    assert!(stops.windows(2).all(|pair| pair[0].1 != pair[1].1), "{stops:#?}");
    for stop in stops.iter().rev().skip(1) {
        store.reduce(Time::Back);
        assert_eq!(&(store.position(), headline(&store)), stop);
    }
}

#[test]
fn a_command_during_an_animated_step_applies_after_the_step() {
    let mut store = Store::new(Options::default(), Prefs::default(), Motion::Full);
    store.reduce(Client::ProposeDraft);
    store.reduce(Time::Step);
    assert!(store.playback.is_playing());
    store.reduce(Input::Node(1, NodeInput::Crash));
    assert_eq!(store.run.timeline.branches().len(), 0, "nothing was forked");
    assert!(!store.run.node(1).expect("the node exists").up);
}

#[test]
fn only_existing_nodes_can_become_members() {
    let mut store = Store::fresh();
    let position = store.position();
    store.reduce(Command::ChangeMembership("r2 v5".to_owned()));
    assert_eq!(store.notice_keys(), [keys::NOTICE_START_NODE_FIRST]);
    assert_eq!(store.position(), position);
}

#[test]
fn a_search_stops_at_every_election_of_an_isolated_node() {
    let mut store = Store::fresh();
    store.reduce(Input::Network(NetworkInput::Isolate { node: 1 }));
    let mut terms = vec![1];
    for _ in 0..12 {
        store.reduce(Time::NextMatch);
        terms.extend(store.run.node(1).map(|node| node.term));
    }
    terms.dedup();
    assert!(terms.starts_with(&[1, 2, 3, 4]), "{terms:?}");
}

#[test]
fn a_search_back_returns_to_the_proposal() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    let here = store.position();
    store.reduce(Time::NextMatch);
    assert!(store.position() > here);
    store.reduce(Time::PrevMatch);
    assert_eq!(store.position(), here);
}

#[test]
fn a_proposal_goes_to_the_leader_even_if_the_client_panel_names_another_node() {
    let mut store = Store::fresh();
    let leader = store.run.leader().expect("the default scenario has a leader");
    store.reduce(Client::Edit(RequestEdit::Via(Some(leader % 3 + 1))));
    store.reduce(Client::ProposeDraft);
    let asked = store.lab().open_requests();
    assert_eq!(asked[0].node, leader);
}

#[test]
fn continuing_after_a_command_turns_the_virtual_clock_on() {
    for action in [Time::Step, Time::TogglePlay, Time::NextMatch] {
        let mut store = Store::with_scenario("two-leaders");
        let before = store.position();
        store.reduce(Client::ProposeDraft);
        let proposal = store.undo_name();
        store.reduce(action.clone());
        assert_eq!(store.undo_name(), proposal);
        for _ in 0..100 {
            store.reduce(Time::Elapsed(100.0));
            store.reduce(Time::Step);
        }
        assert!(applied_everywhere(&store, "x", "1"), "{action:?}");
        assert!(store.run.to_script().contains("clock on"));
        store.reduce(Run::Undo);
        assert_eq!(store.position(), before, "{action:?}");
        assert!(!store.run.to_script().contains("clock on"));
    }
}

#[test]
fn a_notice_expires_at_the_next_step_and_an_offer_one_step_later() {
    let mut store = Store::fresh();
    store.reduce(Time::Seek(store.run.setup.start_position - 1));
    store.reduce(Client::ProposeDraft);
    assert_eq!(store.notice_keys(), [keys::NOTICE_FORKED]);
    store.reduce(Time::Clicker(Direction::Next));
    assert!(store.notice_keys().is_empty());
    let offer = Offer::new(keys::NOTICE_UNDO, Run::UndoInRun);
    store.view.notices.show_offer(keys::NOTICE_RESTORED, Vec::new(), offer);
    for expected in [&[keys::NOTICE_RESTORED][..], &[keys::NOTICE_RESTORED], &[]] {
        assert_eq!(store.notice_keys(), expected);
        store.reduce(Time::Clicker(Direction::Next));
    }
}

#[test]
fn option_errors_survive_opening_a_run() {
    let mut store = Store::with_options(&[("nodes", "300")]);
    let shown = store.notice_keys();
    assert_eq!(shown.len(), 1);
    store.reduce(Run::LoadScenario("partition".to_owned()));
    assert_eq!(store.notice_keys(), shown);
}

#[test]
fn opening_the_speaker_window_closes_the_panel() {
    let mut store = Store::fresh();
    store.reduce(View::Open(Panel::Present));
    let drawn = store.revision;
    assert_eq!(store.reduce(View::OpenSpeakerWindow), [Effect::OpenSpeakerWindow]);
    assert_eq!(store.view.panel, None);
    assert_ne!(store.revision, drawn);
}

#[test]
fn an_embed_keeps_its_view_when_another_option_changes() {
    use crate::store::base::prefs::Depth;
    for is_new_run in [false, true] {
        let set = |store: &mut Store, name: &str, value: &str| {
            let options = Box::new(Options::parse([(name.to_owned(), value.to_owned())]));
            store.reduce(crate::action::Action::SetOptions { options, is_new_run });
            store.screen().depth()
        };
        let mut store = Store::fresh();
        for depth in [Depth::Etcd, Depth::Paper] {
            store.reduce(crate::action::View::Depth(depth));
            assert_eq!(set(&mut store, "theme", "dark"), depth);
        }
        assert_eq!(set(&mut store, "depth", "etcd"), Depth::Etcd);
        assert_eq!(set(&mut store, "theme", "dark"), Depth::Paper, "depth was removed");
    }
}

#[test]
fn the_paper_view_does_not_open_on_the_calls_but_still_offers_them() {
    use crate::store::base::prefs::{Depth, Tab};
    let tab = |store: &Store| store.screen().tab();
    assert_eq!(tab(&Store::with_options(&[("depth", "paper")])), Tab::Network);
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.reduce(Time::Back);
    assert_eq!(tab(&store), Tab::Network);
    store.reduce(View::OpenTab(Tab::Calls));
    store.reduce(View::Depth(Depth::Paper));
    assert_eq!(tab(&store), Tab::Network);
    assert_eq!(store.screen().inspection_query(&store.playback), "");
    store.reduce(View::OpenTab(Tab::Calls));
    assert_eq!(store.screen().inspection_query(&store.playback), "&tab=calls");
    store.reduce(View::Depth(Depth::Paper));
    assert_eq!(tab(&store), Tab::Calls);
}
