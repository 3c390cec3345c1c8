//! Tests that changing a setting changes no other.
use super::*;
use crate::action::{Hosts, Scope};
use crate::view_model::menu::settings::Control;
use cluster::input::{Input, NetworkInput};
use raft_core::ProbeStrategy;

/// Returns the name and the value of each row in Settings.
fn shown(tab: &Tab) -> Vec<(&'static str, String)> {
    let groups = vm::menu::settings::settings(tab.store.scene(), &tab.store.view);
    let value = |control| match control {
        Control::Switch { on, .. } => on.to_string(),
        Control::Choice(choices) => format!("{choices:?}"),
        Control::Text { value, .. } => value,
    };
    let rows = groups.into_iter().flat_map(|group| group.rows);
    let cluster = tab.store.lab().cluster().unwrap();
    let others = [("seed", cluster.seed()), ("nodes", cluster.node_count())];
    let rows = rows.map(|row| (row.name, value(row.control)));
    rows.chain(others.map(|(name, value)| (name, value.to_string()))).collect()
}

#[test]
fn a_setting_that_starts_a_new_run_keeps_the_others() {
    let mut tab = Browser::default().open("keys=page&nodes=3");
    for (name, text) in [("delay", "30"), ("loss", "5"), ("retries", "2"), ("fsync", "9")] {
        play(&mut tab, Command::Set { scope: Scope::Cluster, name, text: text.to_owned() }, 0);
    }
    for (action, changed) in [
        (Run::SetSeed(8), "seed"),
        (Run::SetProbe(ProbeStrategy::Decrement), "probe"),
        (Run::NewCluster(Hosts { bootstrap: false, is_server: true }), "etcd_server"),
        (Run::SetNodes(5), "nodes"),
    ] {
        let before = shown(&tab);
        play(&mut tab, action, 0);
        let after = shown(&tab);
        let is_changed = |row: &(_, _)| after.iter().any(|it| it.0 == row.0 && it.1 != row.1);
        let differing = before.iter().filter(|row| is_changed(row)).map(|(name, _)| name);
        assert_eq!(Vec::from_iter(differing), [&changed]);
    }
}

fn set(tab: &mut Tab, scope: Scope, name: &'static str, text: &str) {
    play(tab, Command::Set { scope, name, text: text.to_owned() }, 0);
}

#[test]
fn healing_repairs_every_fault_and_keeps_the_settings() {
    let mut tab = Browser::default().open("keys=page&nodes=3");
    set(&mut tab, Scope::Cluster, "delay", "30");
    set(&mut tab, Scope::Cluster, "loss", "5");
    let (settings, links) = (shown(&tab), tab.store.lab().links());
    set(&mut tab, Scope::Link { from: 1, to: 2 }, "delay", "500");
    play(&mut tab, Input::Network(NetworkInput::HoldLink { from: 1, to: 2, on: true }), 0);
    play(&mut tab, Input::Network(NetworkInput::Isolate { node: 3 }), 3_000);
    let faulty = tab.store.lab().links();

    play(&mut tab, Command::Heal, 0);
    assert_eq!((shown(&tab), tab.store.lab().links()), (settings.clone(), links));
    assert!(seen(&tab.store)[0].1.starts_with("All links are restored."));
    assert_same_screen(&tab, &receive(&tab), "a link");
    play(&mut tab, Command::Heal, 0);
    assert_eq!(tab.store.notice_keys(), [crate::i18n::keys::NOTICE_HEAL_KEEPS_SETTINGS]);
    assert_eq!(shown(&tab), settings);
    tab.act(Run::Undo);
    assert_eq!(tab.store.lab().links(), faulty);
}

#[test]
fn healing_restores_links_that_lose_every_message() {
    let mut tab = Browser::default().open("keys=page&nodes=3");
    set(&mut tab, Scope::Cluster, "loss", "100");
    play(&mut tab, Command::Heal, 0);
    assert!(tab.store.lab().links().iter().all(|link| link.loss == 0));
}

#[test]
fn a_new_cluster_has_the_users_settings_and_none_of_the_scenario() {
    let server = Run::NewCluster(Hosts { bootstrap: false, is_server: true });
    for query in ["", "&scenario=flaky-network&step=9", "&scenario=failover", "&scenario=figure-8"]
    {
        for action in [server.clone(), Run::SetNodes(5)] {
            let [from_scenario, from_defaults] = [query, "&nodes=5"].map(|query| {
                let mut tab = Browser::default().open(&format!("keys=page{query}"));
                set(&mut tab, Scope::Cluster, "delay", "30");
                set(&mut tab, Scope::Cluster, "retries", "2");
                play(&mut tab, action.clone(), 0);
                let mut rows = shown(&tab);
                rows.retain(|(name, _)| !["seed", "nodes"].contains(name));
                rows
            });
            assert_eq!(from_scenario, from_defaults, "{query} {action:?}");
            assert!(from_scenario.contains(&("delay", "30".to_owned())), "{from_scenario:?}");
        }
    }
}

#[test]
fn a_write_to_a_new_etcd_cluster_from_the_start_page_is_applied() {
    let mut tab = Browser::default().open("keys=page");
    play(&mut tab, Run::NewCluster(Hosts { bootstrap: false, is_server: true }), 0);
    play(&mut tab, Run::NewCluster(Hosts { bootstrap: true, is_server: true }), 0);
    play(&mut tab, crate::action::Client::ProposeDraft, 0);
    play(&mut tab, Time::Skip, 0);
    assert!(tab.store.lab().nodes().iter().all(|node| node.kv.len() == 1));
}
