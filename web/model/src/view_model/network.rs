//! The lists below the drawing of the network, and the faults of the network in words.
pub mod drawing;
mod links;
pub mod messages;
pub mod route;

pub use links::{DirectionVm, LinkItemVm, LinksVm, links};

use super::history::{self, RecentVm};
use super::labels::{self, Choice};
use crate::action::{Action, Select, View};
use crate::i18n::{Locale, args, keys};
use crate::store::base::prefs::Tab;
use crate::store::run::playback::Playback;
use crate::store::run::selection::Selection;
use crate::view_model::Scene;
use cluster::ClusterConfig;
use cluster::input::{Input, LinkSettings, MessageInput, NetworkInput, Setting};
use cluster::units::percent;
use cluster::view::NetworkFault;
use diagram::context::sides::connected_groups;
use messages::MessagesVm;
use std::rc::Rc;

/// The part of the Network tab that is below the drawing.
#[derive(Clone, Debug, PartialEq)]
pub struct NetworkTabVm {
    /// The switch between the lists.
    pub lists: Vec<Choice>,
    pub list: ListVm,
}

#[derive(Clone, Debug, PartialEq)]
pub enum ListVm {
    Recent(Rc<RecentVm>),
    Messages(Rc<MessagesVm>),
    Links(Rc<LinksVm>),
}

/// A fault in the network.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultVm {
    pub text: String,
    /// Repairs this fault; `None` if only healing the whole network does.
    pub repair: Option<Action>,
}

/// Builds the lists of the Network tab. `Tab::Message` stands for its messages.
pub fn tab(scene: Scene, playback: &Playback, selection: &Selection, open: Tab) -> NetworkTabVm {
    let list = if open == Tab::Message || messages::has_selected(scene, selection) {
        ListVm::Messages(messages::messages(scene, playback, selection).into())
    } else if selection.link.is_some() && scene.accepts_input {
        ListVm::Links(links(scene, selection).into())
    } else {
        ListVm::Recent(history::recent(scene).into())
    };
    let choice = |label, selected, action| Choice { label: scene.text(label), selected, action };
    let mut lists = vec![
        choice(
            keys::NETWORK_RECENT,
            matches!(list, ListVm::Recent(_)),
            View::OpenTab(Tab::Network).into(),
        ),
        choice(
            keys::NETWORK_MESSAGES,
            matches!(list, ListVm::Messages(_)),
            View::OpenTab(Tab::Message).into(),
        ),
    ];
    if scene.accepts_input {
        let open_links = Select::Link(selection.shown_link(scene.run)).into();
        lists.push(choice(keys::NETWORK_LINKS, matches!(list, ListVm::Links(_)), open_links));
    }
    NetworkTabVm { lists, list }
}

fn fault_vm(scene: Scene, fault: &NetworkFault) -> FaultVm {
    let locale = scene.locale;
    match *fault {
        NetworkFault::Cut { from, to } => FaultVm {
            text: locale.format(keys::NETWORK_FAULT_CUT, &link_args(from, to)),
            repair: Some(Input::Network(NetworkInput::Uncut { from, to }).into()),
        },
        NetworkFault::LinkHeld { from, to } => FaultVm {
            text: locale.format(keys::NETWORK_FAULT_HELD, &link_args(from, to)),
            repair: Some(Input::Network(NetworkInput::HoldLink { from, to, on: false }).into()),
        },
        NetworkFault::MessageHeld { message } => FaultVm {
            text: locale.format(keys::NETWORK_FAULT_MESSAGE, args![message = message.0]),
            repair: Some(Input::Message(message, MessageInput::Release).into()),
        },
        NetworkFault::Rules { link, settings } => {
            let config = scene.lab().config().filter(|_| link.is_none());
            let reset = |config: &ClusterConfig| LinkSettings {
                delay_ms: Some(config.delay_ms),
                loss: Some(config.loss),
                duplication: Some(config.duplication),
                reorder: Some(config.reorder),
            };
            FaultVm {
                text: describe_link_settings(locale, link, &settings),
                repair: config
                    .map(|it| Input::Set(Setting::Link { link, settings: reset(it) }).into()),
            }
        }
    }
}

fn link_args(from: u64, to: u64) -> [(&'static str, String); 2] {
    [("from", labels::node(from)), ("to", labels::node(to))]
}

/// Describes the delay, loss, duplication and reordering of one link, or of all if `link` is
/// `None`.
fn describe_link_settings(
    locale: Locale,
    link: Option<(u64, u64)>,
    settings: &LinkSettings,
) -> String {
    let name = match link {
        Some((from, to)) => locale.format(keys::NETWORK_ONE_LINK, &link_args(from, to)),
        None => locale.get(keys::NETWORK_ALL_LINKS).into_owned(),
    };
    let (low, high) = settings.delay_ms.unwrap_or_default();
    let delay = if low == high {
        locale.format(keys::NETWORK_RULE_FIXED_DELAY, args![ms = low])
    } else {
        locale.format(keys::NETWORK_RULE_DELAY, args![low, high])
    };
    let mut parts = vec![delay];
    let mut add = |key, count: Option<u16>| {
        if let Some(count) = count.filter(|count| *count > 0) {
            parts.push(locale.format(key, args![count = percent(count)]));
        }
    };
    add(keys::NETWORK_RULE_LOSS, settings.loss);
    add(keys::NETWORK_RULE_DUPLICATION, settings.duplication);
    if settings.reorder == Some(true) {
        parts.push(locale.get(keys::NETWORK_RULE_REORDER).into_owned());
    }
    format!("{name}: {}", parts.join(&locale.get(keys::WORD_LIST)))
}

/// Returns the faults in the network. All cut links are combined into one fault.
fn faults(scene: Scene) -> Vec<FaultVm> {
    let faults = scene.lab().network_faults();
    let (links, others): (Vec<_>, Vec<_>) =
        faults.iter().partition(|fault| matches!(fault, NetworkFault::Cut { .. }));
    let cuts = match links[..] {
        [link] => Some(fault_vm(scene, link)),
        _ => describe_cuts(scene).map(|text| FaultVm { text, repair: None }),
    };
    let others = others.into_iter().map(|fault| fault_vm(scene, fault));
    cuts.into_iter().chain(others).collect()
}

/// Returns all faults as one line of text, or `None` if the network is healthy.
pub(super) fn fault_summary(scene: Scene) -> Option<String> {
    let texts: Vec<String> = faults(scene).into_iter().map(|fault| fault.text).collect();
    (!texts.is_empty()).then(|| texts.join(" · "))
}

/// Names the sides of a partition, such as `Partitioned: n1, n3 | n2`, followed by the cut links
/// within a side. Returns `None` if no link is cut.
fn describe_cuts(scene: Scene) -> Option<String> {
    let cuts = scene.lab().cuts();
    if cuts.is_empty() {
        return None;
    }
    let ids: Vec<u64> = scene.lab().nodes().iter().map(|node| node.id).collect();
    let members = |group: Vec<usize>| group.into_iter().map(|at| ids[at]).collect();
    let groups: Vec<Vec<u64>> = connected_groups(&ids, &cuts).into_iter().map(members).collect();
    let side = |id| groups.iter().position(|group| group.contains(&id));
    let mut parts = Vec::new();
    if groups.len() > 1 {
        let names = |group: &Vec<u64>| labels::nodes(scene.locale, group);
        let sides: Vec<String> = groups.iter().map(names).collect();
        parts.push(scene.fill(keys::CUTS_SPLIT, args![sides = sides.join(" | ")]));
    }
    // No-break spaces keep each pair on one line.
    let links: Vec<String> = cuts
        .iter()
        .filter(|(from, to)| side(*from) == side(*to))
        .map(|(from, to)| format!("{}\u{a0}↛\u{a0}{}", labels::node(*from), labels::node(*to)))
        .collect();
    if !links.is_empty() {
        let links = links.join(&scene.text(keys::WORD_LIST));
        parts.push(scene.fill(keys::CUTS_LINKS, args![links]));
    }
    Some(parts.join(" · "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;

    #[test]
    fn a_partition_is_named_by_its_sides_and_only_other_cuts_are_listed() {
        let mut store = Store::fresh();
        store.reduce(crate::action::Run::SetNodes(5));
        for node in [2, 5] {
            store.reduce(Input::Network(NetworkInput::Isolate { node }));
        }
        let sides = "Partitioned: n1, n3, n4 | n2 | n5";
        assert_eq!(fault_summary(store.scene()).as_deref(), Some(sides));
        store.reduce(Input::Network(NetworkInput::Cut { from: 1, to: 3 }));
        assert_eq!(fault_summary(store.scene()), Some(format!("{sides} · Cut: n1\u{a0}↛\u{a0}n3")));
    }

    #[test]
    fn all_faults_are_listed_and_one_heal_repairs_them() {
        let mut store = Store::fresh();
        let settings = LinkSettings { loss: Some(250), ..LinkSettings::default() };
        let link = Some((1, 2));
        store.reduce(Input::Set(Setting::Link { link, settings }));
        store.reduce(Input::Network(NetworkInput::Cut { from: 2, to: 3 }));
        assert_eq!(faults(store.scene()).len(), 2);
        assert!(fault_summary(store.scene()).is_some_and(|text| text.contains("25%")));
        store.reduce(Input::Network(NetworkInput::Heal));
        assert!(faults(store.scene()).is_empty());
        assert_eq!(fault_summary(store.scene()), None);
    }
}
