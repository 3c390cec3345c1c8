//! The network panel: a partition editor, every directed link, and all network faults.
use super::labels;
use super::partition::{PartitionVm, partition};
use super::settings::SettingRowVm;
use crate::action::Action;
use crate::i18n::{Locale, args, keys};
use crate::store::run::selection::Selection;
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;
use cluster::input::{Input, LinkSettings, MessageInput, NetworkInput};
use cluster::units::percent;
use cluster::view::{LinkView, NetworkFault};
use diagram::partition::connected_groups;

/// The content of the network panel.
#[derive(Clone, Debug, PartialEq)]
pub struct NetworkVm {
    /// Whether the user can change the network. False for an etcd test script, a trace or a
    /// read-only embed.
    pub accepts_input: bool,
    pub partition: PartitionVm,
    /// The directed links, with a row for each sender.
    pub rows: Vec<LinkRowVm>,
    pub faults: Vec<FaultVm>,
    /// The loss and the delay of all links, if they come first in the panel.
    pub main_settings: Vec<SettingRowVm>,
    /// The other settings of all links.
    pub settings: Vec<SettingRowVm>,
}

/// The links from one sender.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkRowVm {
    pub from: String,
    /// The links in order of receiver, with `None` for the sender itself.
    pub links: Vec<Option<LinkVm>>,
}

/// A directed link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkVm {
    /// A stable name, such as `1-3`.
    pub name: String,
    /// `→` if the link is up, `✕` if it is cut, `‖` if it is held, and `%` if it is lossy.
    pub symbol: &'static str,
    /// The tooltip, which gives the link's state and the effect of a click.
    pub title: String,
    /// Cuts or restores the link.
    pub cut: Action,
    /// Holds or releases the link's messages.
    pub hold: Action,
    pub held: bool,
    pub is_cut: bool,
}

/// A fault in the network.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultVm {
    pub text: String,
    /// Repairs this fault; `None` if only healing the whole network does.
    pub repair: Option<Action>,
}

/// Builds the network panel.
pub fn network(scene: Scene, selection: &Selection, view: &ViewState) -> NetworkVm {
    let locale = scene.locale;
    let lab = scene.lab();
    let ids: Vec<u64> = lab.nodes().iter().map(|node| node.id).collect();
    let groups = super::settings::settings(scene, view);
    let rows = groups.into_iter().flat_map(|group| group.rows);
    let (mut main_settings, mut settings) = (Vec::new(), Vec::new());
    for row in rows {
        match row.name {
            "delay" | "loss" if scene.offers.panels.has_loss_first => main_settings.push(row),
            "delay" | "loss" | "duplication" | "reorder" => settings.push(row),
            _ => {}
        }
    }
    NetworkVm {
        accepts_input: scene.accepts_input,
        partition: partition(scene, &selection.partition),
        rows: link_rows(locale, &ids, &lab.links()),
        faults: faults(scene),
        main_settings,
        settings,
    }
}

fn link_rows(locale: Locale, ids: &[u64], links: &[LinkView]) -> Vec<LinkRowVm> {
    let link = |from: u64, to: u64| {
        links
            .iter()
            .find(|link| link.from == from && link.to == to)
            .map(|link| link_vm(locale, link))
    };
    ids.iter()
        .map(|from| LinkRowVm {
            from: labels::node(*from),
            links: ids.iter().map(|to| link(*from, *to)).collect(),
        })
        .collect()
}

fn link_vm(locale: Locale, link: &LinkView) -> LinkVm {
    let (from, to) = (link.from, link.to);
    let (symbol, key) = match link {
        LinkView { cut: true, .. } => ("✕", keys::NETWORK_LINK_CUT),
        LinkView { held: true, .. } => ("‖", keys::NETWORK_LINK_HELD),
        LinkView { loss: 1.., .. } => ("%", keys::NETWORK_LINK_LOSSY),
        _ => ("→", keys::NETWORK_LINK_WHOLE),
    };
    let ((low, high), loss) = (link.delay_ms, percent(link.loss));
    let mut args = args![low, high, loss].to_vec();
    args.extend(link_args(from, to));
    LinkVm {
        name: format!("{from}-{to}"),
        symbol,
        title: locale.format(key, &args),
        cut: toggle_cut(from, to, link.cut),
        hold: Input::Network(NetworkInput::HoldLink { from, to, on: !link.held }).into(),
        held: link.held,
        is_cut: link.cut,
    }
}

/// Returns the action that restores a link if it `is_cut`, and otherwise cuts it.
pub(crate) fn toggle_cut(from: u64, to: u64, is_cut: bool) -> Action {
    if is_cut {
        Input::Network(NetworkInput::Uncut { from, to }).into()
    } else {
        Input::Network(NetworkInput::Cut { from, to }).into()
    }
}

fn fault_vm(locale: Locale, fault: &NetworkFault) -> FaultVm {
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
            FaultVm { text: describe_link_settings(locale, link, &settings), repair: None }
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
    let locale = scene.locale;
    let faults = scene.lab().network_faults();
    let (links, others): (Vec<_>, Vec<_>) =
        faults.iter().partition(|fault| matches!(fault, NetworkFault::Cut { .. }));
    let cuts = match links[..] {
        [link] => Some(fault_vm(locale, link)),
        _ => describe_cuts(scene).map(|text| FaultVm { text, repair: None }),
    };
    let others = others.into_iter().map(|fault| fault_vm(locale, fault));
    cuts.into_iter().chain(others).collect()
}

/// Returns all faults as one line of text, or `None` if the network is healthy.
pub fn fault_summary(scene: Scene) -> Option<String> {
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
    fn each_direction_can_be_cut_held_and_repaired_separately() {
        let mut store = Store::fresh();
        let link = |store: &Store| {
            network(store.scene(), &store.selection, &store.view).rows[0].links[2]
                .clone()
                .expect("n1 to n3")
        };
        assert_eq!(link(&store).symbol, "→");
        store.reduce(link(&store).cut);
        assert_eq!(link(&store).symbol, "✕");
        assert_eq!(
            network(store.scene(), &store.selection, &store.view).rows[2].links[0]
                .as_ref()
                .map(|l| l.symbol),
            Some("→")
        );
        store.reduce(link(&store).cut);
        store.reduce(link(&store).hold);
        assert_eq!(link(&store).symbol, "‖");
        let fault = network(store.scene(), &store.selection, &store.view).faults[0].clone();
        store.reduce(fault.repair.expect("a held link can be released"));
        assert!(network(store.scene(), &store.selection, &store.view).faults.is_empty());
        assert_eq!(link(&store).symbol, "→");
    }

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
        store.reduce(Input::Set(cluster::input::Setting::Link { link, settings }));
        store.reduce(Input::Network(NetworkInput::Cut { from: 2, to: 3 }));
        let shown = network(store.scene(), &store.selection, &store.view);
        assert_eq!(shown.faults.len(), 2, "{:?}", shown.faults);
        assert!(fault_summary(store.scene()).is_some_and(|text| text.contains("25%")));
        store.reduce(Input::Network(NetworkInput::Heal));
        assert!(network(store.scene(), &store.selection, &store.view).faults.is_empty());
        assert_eq!(fault_summary(store.scene()), None);
    }
}
