//! Chooses what a user does next.
use super::*;
use crate::action::{Client, Hosts, Scope, Select, Shortcut, StartAction, View, Why};
use crate::store::base::prefs::{Depth, StopAt};
use causes::why::{Variable, Watch};
use cluster::prng::Prng;
use raft_core::ProbeStrategy;

pub(super) fn pick<T: Clone>(rng: &mut Prng, items: &[T]) -> T {
    items[rng.below(items.len() as u64) as usize].clone()
}

/// Returns the actions of one gesture.
pub(super) fn gesture(rng: &mut Prng, store: &Store) -> Vec<Action> {
    let node = 1 + rng.below(store.lab().node_summaries().len() as u64);
    match rng.below(20) {
        0..4 => {
            let shortcuts =
                [Shortcut::Crash, Shortcut::Restart, Shortcut::Campaign, Shortcut::Isolate];
            let command = Command::OnSelected(pick(rng, &shortcuts));
            vec![Select::Node(Some(node)).into(), command.into()]
        }
        4..9 => vec![command(rng, store)],
        9..13 => vec![movement(rng, store)],
        13..18 => choice(rng, store, node),
        _ => vec![other_run(rng).into()],
    }
}

fn command(rng: &mut Prng, store: &Store) -> Action {
    let demonstrations =
        [StartAction::FollowProposal, StartAction::Reconnect, StartAction::CrashLeader];
    let settings = [("delay", "5..40"), ("loss", "10"), ("retries", "2"), ("fsync", "20")];
    match rng.below(10) {
        _ if store.screen().has_start_actions() && rng.below(2) == 0 => {
            Command::Start(pick(rng, &demonstrations)).into()
        }
        0 | 1 => Client::Propose { via: None, text: String::new() }.into(),
        2 => Command::CauseRejection.into(),
        3 => Command::Heal.into(),
        4 => Command::Load(pick(rng, &[0, 5])).into(),
        5 | 6 => Command::ToggleRandomFaults.into(),
        7 => pick(rng, &[Run::Undo, Run::Undo, Run::Redo]).into(),
        _ => {
            let (name, text) = pick(rng, &settings);
            Command::Set { scope: Scope::Cluster, name, text: text.to_owned() }.into()
        }
    }
}

fn movement(rng: &mut Prng, store: &Store) -> Action {
    let position = rng.below(store.run.timeline.len() as u64 + 1) as usize;
    let moves = [Time::Step, Time::Back, Time::Seek(position), Time::End, Time::TogglePlay];
    match rng.below(8) {
        0 => Run::SwitchBranch(rng.below(2) as usize).into(),
        1 => Time::Skip.into(),
        _ => pick(rng, &moves).into(),
    }
}

fn choice(rng: &mut Prng, store: &Store, node: u64) -> Vec<Action> {
    let now_ms = store.lab().now_ms();
    let variable = pick(rng, &[Variable::Term, Variable::Committed, Variable::Role]);
    let action = match rng.below(13) {
        0 | 1 => Select::Node(Some(node)).into(),
        2 => Select::ToggleFocus(node).into(),
        3 => Select::Follower(Some(node)).into(),
        4 => Select::NextMessage.into(),
        5 => View::OpenTab(pick(rng, &PanelTab::ALL)).into(),
        6 => View::Depth(pick(rng, &Depth::ALL)).into(),
        7 => View::StepSize(pick(rng, &StopAt::ALL)).into(),
        8 => Why::Ask(Watch { node, variable }).into(),
        9 | 10 => Select::Diagram(pick(rng, &crate::subject::Diagram::ALL)).into(),
        11 => Select::Probe(Some(1 + rng.below(3) as usize)).into(),
        _ => {
            let period = View::ChartPeriod(Some((now_ms / 3, now_ms / 2)));
            return vec![View::OpenTab(PanelTab::Chart).into(), period.into()];
        }
    };
    vec![action]
}

pub(super) fn other_run(rng: &mut Prng) -> Run {
    let scenario = pick(rng, &["figure-8", "split-vote", "without-up-to-date-vote"]).to_owned();
    let hosts = Hosts { bootstrap: rng.below(2) == 0, is_server: rng.below(2) == 0 };
    match rng.below(6) {
        0 => Run::SetNodes(pick(rng, &[3, 5, 7])),
        1 => Run::SetSeed(2 + rng.below(50)),
        2 => Run::SetProbe(ProbeStrategy::Decrement),
        3 => Run::NewCluster(hosts),
        4 => Run::LoadScenario(scenario),
        _ => Run::OpenScenario(scenario),
    }
}
