//! Tests what chooses the diagram and its focus, and what leaves them alone.

use super::*;
use crate::action::{Addition, Lecture, Predict, Select, Shortcut, StartAction, View};
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::lines::Lines;
use crate::store::base::prefs::Depth;
use crate::subject::Diagram;

fn open(query: &str) -> Tab {
    Browser::default().open(&format!("keys=page&{query}"))
}

fn shown(tab: &Tab) -> (Diagram, Vec<u64>) {
    let DiagramChoice { diagram, focus, .. } = tab.store.screen().diagram();
    (diagram, focus)
}

fn full_lanes(tab: &Tab) -> Vec<u64> {
    let vm = vm::log_diagram::log_diagram(&tab.store, PaneSize::new(903.0, 596.0));
    vm.lanes.iter().filter(|lane| !lane.head.is_thin).map(|lane| lane.head.node).collect()
}

fn notices(tab: &Tab) -> String {
    format!("{:?}", vm::page::notices::notices(tab.store.scene(), &tab.store.view))
}

#[test]
fn the_options_take_the_focus_as_people_type_it() {
    for focus in ["1,3", "n1,n3", "1 3", "1,3,3,"] {
        let tab = open(&format!("nodes=5&diagram=Logs&focus-nodes={focus}"));
        assert_eq!(shown(&tab), (Diagram::Logs, vec![1, 3]), "{focus}");
        assert_eq!(full_lanes(&tab), [1, 3], "{focus}");
    }
}

#[test]
fn a_wrong_option_gets_a_warning_that_names_it() {
    for (query, warning, focus) in [
        ("diagram=wal", "diagram=wal: expected one of logs, storage, backoff, network", vec![]),
        ("focus-nodes=leader", "focus-nodes=leader: expected nodes", vec![]),
        ("focus-nodes=2,8", "no node n8", vec![2]),
    ] {
        let tab = open(&format!("nodes=3&{query}"));
        assert!(notices(&tab).contains(warning), "{}", notices(&tab));
        assert_eq!(shown(&tab), (Diagram::Logs, focus), "{query}");
    }
}

#[test]
fn storage_has_the_etcd_view_until_the_user_leaves_either() {
    let mut tab = open("nodes=3&depth=paper&diagram=storage");
    assert_eq!((shown(&tab).0, tab.store.screen().depth()), (Diagram::Storage, Depth::Etcd));
    tab.act(Select::Diagram(Diagram::Network));
    assert_eq!(tab.store.screen().depth(), Depth::Paper);
    tab.act(Select::Diagram(Diagram::Storage));
    tab.act(View::Depth(Depth::Paper));
    assert_eq!((shown(&tab).0, tab.store.screen().depth()), (Diagram::Logs, Depth::Paper));
}

#[test]
fn storage_pairs_a_clicked_node_with_the_leader() {
    let mut tab = open("scenario=figure-7&diagram=storage");
    for node in [4, 6] {
        tab.act(Select::ToggleFocus(node));
        assert_eq!(full_lanes(&tab), [1, node]);
    }
    tab.act(Select::ToggleFocus(1));
    assert_eq!(full_lanes(&tab), [6]);
}

#[test]
fn a_new_run_and_playback_keep_the_diagram() {
    let mut tab = open("nodes=3&diagram=network&focus-nodes=2");
    tab.act(Run::SetNodes(5));
    play(&mut tab, Command::CauseRejection, 30_000);
    assert_eq!(shown(&tab), (Diagram::Network, vec![]));
}

#[test]
fn only_the_first_demonstration_plays_in_storage() {
    let mut tab = open("locale=en");
    play(&mut tab, Command::Start(StartAction::FollowProposal), 1_000);
    assert_eq!(shown(&tab).0, Diagram::Storage);
    play(&mut tab, Command::Start(StartAction::Reconnect), 1_000);
    assert_eq!(shown(&tab).0, Diagram::Logs);
}

#[test]
fn network_gives_way_to_the_logs_only_while_predict_asks_about_them() {
    for (kind, diagram) in [("vote", Diagram::Network), ("append", Diagram::Logs)] {
        let mut tab = open(&format!("nodes=3&diagram=network&predict={kind}"));
        tab.act(Select::Node(Some(1)));
        tab.act(Command::OnSelected(Shortcut::Campaign));
        tab.act(Predict::SeekQuestion);
        finish_work(&mut tab);
        assert!(tab.store.shown_question().is_some(), "{kind}");
        assert_eq!(shown(&tab).0, diagram, "{kind}");
        tab.act(Predict::Toggle);
        assert_eq!(shown(&tab).0, Diagram::Network, "{kind}");
    }
}

#[test]
fn a_script_opens_in_the_diagram_of_its_look() {
    let mut tab = open("nodes=3");
    tab.act(Run::ScriptText("cluster nodes=3\nLook diagram=storage focus-nodes=(2,3)".into()));
    tab.act(Run::OpenScript);
    assert_eq!(shown(&tab), (Diagram::Storage, vec![2, 3]));
}

#[test]
fn each_slide_brings_back_its_own_diagram() {
    let mut tab = open("scenario=figure-7&depth=etcd&focus-nodes=1,7");
    for diagram in Diagram::ALL {
        tab.act(Select::Diagram(diagram));
        tab.act(Lecture::Add(Addition::Screen));
    }
    let show = tab.store.view.notices.list().last().and_then(|notice| notice.offer.clone());
    tab.act(show.expect("the notice offers to show the slide").action);
    for (index, diagram) in Diagram::ALL.into_iter().enumerate().rev() {
        tab.act(Lecture::Show(index));
        assert_eq!(shown(&tab), (diagram, vec![1, 7]));
    }
}

#[test]
fn a_slide_of_backoff_has_the_sentence_about_its_probes() {
    let mut tab = open("scenario=figure-7&diagram=backoff&focus-nodes=7");
    tab.act(Lecture::Add(Addition::Screen));
    let show = tab.store.view.notices.list().last().and_then(|notice| notice.offer.clone());
    tab.act(show.expect("the notice offers to show the slide").action);
    let title = vm::learn::lesson::card(&tab.store).expect("the slide has a card").title;
    assert!(title.contains("n7 rejects 1 probe") && title.contains("but 7"), "{title}");
}

#[test]
fn a_released_slide_with_three_rows_opens_in_storage() {
    let read = DiagramChoice::read(Lines("since 4\nopened 1 3")).unwrap();
    assert_eq!((read.diagram, read.focus), (Diagram::Storage, vec![1, 3]));
}
