//! The network panel: a partition to pick, every directed link, and all faults.
use super::moment::Moment;
use super::ring::groups;
use super::settings::RowVm;
use super::words;
use crate::action::{Action, Select};
use crate::i18n::{Locale, args};
use crate::store::Store;
use cluster::input::{Input, LinkSettings, MessageInput, NetworkInput};
use cluster::view::{LinkView, NetworkFault};

#[derive(Clone, Debug, PartialEq)]
pub struct NetworkVm {
    /// Whether input is possible: not while a script of etcd's is played.
    pub open: bool,
    pub sides: Vec<SideVm>,
    /// The picked partition: `n1, n2 | n3`.
    pub divided: String,
    /// Directed links, a row for each sender.
    pub rows: Vec<LinkRowVm>,
    pub faults: Vec<FaultVm>,
    /// Delay, loss and duplication of all links.
    pub settings: Vec<RowVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SideVm {
    pub node: String,
    /// `A`, `B`, `C`.
    pub side: char,
    /// Moves it to the next side.
    pub action: Action,
    pub title: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LinkRowVm {
    pub from: String,
    /// In order of receiver; `None` for the sender itself.
    pub links: Vec<Option<LinkVm>>,
}

/// A directed link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkVm {
    /// Stable name: `1-3`.
    pub name: String,
    /// `→` whole, `✕` cut, `‖` held, `%` lossy.
    pub sign: &'static str,
    /// The tooltip: its state, and what a click does.
    pub title: String,
    /// Cuts or restores it.
    pub cut: Action,
    /// Holds or releases its messages.
    pub hold: Action,
    pub held: bool,
    pub is_cut: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FaultVm {
    pub text: String,
    /// Repairs it; `None` if only a general heal does.
    pub repair: Option<Action>,
}

pub fn network(store: &Store) -> NetworkVm {
    let locale = store.locale();
    let lab = store.lab();
    let ids: Vec<u64> = lab.nodes().iter().map(|node| node.id).collect();
    let side = |id: &u64| {
        let (node, side) = (words::node(*id), letter(store.selection.sides.of(*id)));
        SideVm {
            title: store.fill("network.side", args![node, side]),
            node,
            side,
            action: Action::Select(Select::Side(*id)),
        }
    };
    let groups = store.selection.sides.groups(ids.iter().copied());
    let names: Vec<String> = groups
        .iter()
        .map(|group| words::nodes(locale, group))
        .collect();
    let settings = super::settings::settings(store).into_iter();
    let wanted = ["delay", "loss", "duplication", "reorder"];
    NetworkVm {
        open: store.may_act(),
        sides: ids.iter().map(side).collect(),
        divided: names.join(" | "),
        rows: rows(locale, &ids, &lab.links()),
        faults: faults(store),
        settings: settings
            .flat_map(|group| group.rows)
            .filter(|row| wanted.contains(&row.name))
            .collect(),
    }
}

fn letter(side: u8) -> char {
    char::from(b'A' + side)
}

fn rows(locale: Locale, ids: &[u64], links: &[LinkView]) -> Vec<LinkRowVm> {
    let link = |from: u64, to: u64| {
        links
            .iter()
            .find(|link| link.from == from && link.to == to)
            .map(|link| link_vm(locale, link))
    };
    ids.iter()
        .map(|from| LinkRowVm {
            from: words::node(*from),
            links: ids.iter().map(|to| link(*from, *to)).collect(),
        })
        .collect()
}

fn link_vm(locale: Locale, link: &LinkView) -> LinkVm {
    let (from, to) = (link.from, link.to);
    let (sign, key) = match link {
        LinkView { cut: true, .. } => ("✕", "network.link_cut"),
        LinkView { held: true, .. } => ("‖", "network.link_held"),
        LinkView { loss: 1.., .. } => ("%", "network.link_lossy"),
        _ => ("→", "network.link_whole"),
    };
    let ((low, high), loss) = (link.delay_ms, link.loss);
    let mut args = args![low, high, loss].to_vec();
    args.extend(args_of(from, to));
    LinkVm {
        name: format!("{from}-{to}"),
        sign,
        title: locale.fill(key, &args),
        cut: cut(from, to, !link.cut),
        hold: hold(from, to, !link.held),
        held: link.held,
        is_cut: link.cut,
    }
}

/// Cuts a link, or restores it.
pub fn cut(from: u64, to: u64, on: bool) -> Action {
    match on {
        true => Input::Network(NetworkInput::Cut { from, to }).into(),
        false => Input::Network(NetworkInput::Uncut { from, to }).into(),
    }
}

fn hold(from: u64, to: u64, on: bool) -> Action {
    Input::Network(NetworkInput::HoldLink { from, to, on }).into()
}

fn fault_vm(locale: Locale, fault: &NetworkFault) -> FaultVm {
    match *fault {
        NetworkFault::Cut { from, to } => FaultVm {
            text: locale.fill("network.fault_cut", &args_of(from, to)),
            repair: Some(cut(from, to, false)),
        },
        NetworkFault::LinkHeld { from, to } => FaultVm {
            text: locale.fill("network.fault_held", &args_of(from, to)),
            repair: Some(hold(from, to, false)),
        },
        NetworkFault::MessageHeld { message } => FaultVm {
            text: locale.fill("network.fault_message", args![message = message.0]),
            repair: Some(Input::Message(message, MessageInput::Release).into()),
        },
        NetworkFault::Rules { link, settings } => FaultVm {
            text: rules_text(locale, link, &settings),
            repair: None,
        },
    }
}

fn args_of(from: u64, to: u64) -> [(&'static str, String); 2] {
    [("from", words::node(from)), ("to", words::node(to))]
}

fn rules_text(locale: Locale, link: Option<(u64, u64)>, settings: &LinkSettings) -> String {
    let name = match link {
        Some((from, to)) => locale.fill("network.one_link", &args_of(from, to)),
        None => locale.text("network.all_links").into_owned(),
    };
    let (low, high) = settings.delay_ms.unwrap_or_default();
    let delay = match low == high {
        true => locale.fill("network.rule_fixed_delay", args![ms = low]),
        false => locale.fill("network.rule_delay", args![low, high]),
    };
    let mut parts = vec![delay];
    let mut add = |key, count: Option<u16>| {
        if let Some(count) = count.filter(|count| *count > 0) {
            parts.push(locale.fill(key, args![count]));
        }
    };
    add("network.rule_loss", settings.loss);
    add("network.rule_duplication", settings.duplication);
    if settings.reorder == Some(true) {
        parts.push(locale.text("network.rule_reorder").into_owned());
    }
    format!("{name}: {}", parts.join(&locale.text("word.list")))
}

/// What is wrong with the network. Cut links are one row, however many they are.
fn faults(store: &Store) -> Vec<FaultVm> {
    let locale = store.locale();
    let faults = store.lab().network_faults();
    let (links, others): (Vec<_>, Vec<_>) = faults
        .iter()
        .partition(|fault| matches!(fault, NetworkFault::Cut { .. }));
    let cuts = match links[..] {
        [one] => Some(fault_vm(locale, one)),
        _ => cuts(store).map(|links| FaultVm {
            text: sides(store).unwrap_or_else(|| store.fill("cuts.links", args![links])),
            repair: None,
        }),
    };
    let others = others.into_iter().map(|fault| fault_vm(locale, fault));
    cuts.into_iter().chain(others).collect()
}

/// All faults in one line for the bar under the ring.
pub fn fault_line(store: &Store) -> Option<String> {
    let texts: Vec<String> = faults(store).into_iter().map(|fault| fault.text).collect();
    (!texts.is_empty()).then(|| texts.join(" · "))
}

/// The cut links; `None` if there are none.
fn cuts(store: &Store) -> Option<String> {
    let (lab, locale) = (store.lab(), store.locale());
    let (nodes, cuts) = (lab.nodes(), lab.cuts());
    let isolated = nodes.iter().filter(|node| node.isolated);
    let isolated: Vec<u64> = isolated.map(|node| node.id).collect();
    let mut parts = Vec::new();
    if !isolated.is_empty() && nodes.len() > 1 && !cuts.is_empty() {
        let nodes = words::nodes(locale, &isolated);
        parts.push(locale.fill("cuts.isolated", args![nodes]));
    }
    for (from, to) in cuts {
        if !isolated.contains(&from) && !isolated.contains(&to) {
            parts.push(format!("{} ↛ {}", words::node(from), words::node(to)));
        }
    }
    (!parts.is_empty()).then(|| parts.join(" · "))
}

/// Two separate sides of several nodes each, if no other link is cut: `Split: n1, n2, n3 | n4, n5`.
fn sides(store: &Store) -> Option<String> {
    let moment = Moment::of(store);
    let groups = groups(&moment);
    let [first, second] = &groups[..] else {
        return None;
    };
    let is_exact = moment.cuts.len() == 2 * first.len() * second.len();
    (is_exact && first.len().min(second.len()) > 1).then(|| {
        let sides = format!("{} | {}", moment.names(first), moment.names(second));
        store.fill("cuts.split", args![sides])
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_direction_can_be_cut_held_and_repaired_separately() {
        let mut store = Store::fresh();
        let link = |store: &Store| network(store).rows[0].links[2].clone().expect("n1 to n3");
        assert_eq!(link(&store).sign, "→");
        store.reduce(link(&store).cut);
        assert_eq!(link(&store).sign, "✕");
        assert_eq!(
            network(&store).rows[2].links[0].as_ref().map(|l| l.sign),
            Some("→")
        );
        store.reduce(link(&store).cut);
        store.reduce(link(&store).hold);
        assert_eq!(link(&store).sign, "‖");
        let fault = network(&store).faults[0].clone();
        store.reduce(fault.repair.expect("a held link can be released"));
        assert!(network(&store).faults.is_empty());
        assert_eq!(link(&store).sign, "→");
    }

    #[test]
    fn all_faults_are_listed_and_one_heal_repairs_them() {
        let mut store = Store::fresh();
        let settings = LinkSettings {
            loss: Some(250),
            ..LinkSettings::default()
        };
        let link = Some((1, 2));
        store.reduce(Input::Set(cluster::input::Setting::Link { link, settings }));
        store.reduce(Input::Network(NetworkInput::Cut { from: 2, to: 3 }));
        let shown = network(&store);
        assert_eq!(shown.faults.len(), 2, "{:?}", shown.faults);
        assert!(fault_line(&store).is_some_and(|text| text.contains("250")));
        store.reduce(Input::Network(NetworkInput::Heal));
        assert!(network(&store).faults.is_empty());
        assert_eq!(fault_line(&store), None);
    }
}
