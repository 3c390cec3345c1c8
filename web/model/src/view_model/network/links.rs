//! The list of the selected node's links, and the controls of the chosen one.
use super::{FaultVm, faults};
use crate::action::{Action, LinkChoice, Scope, Select};
use crate::i18n::{args, keys};
use crate::store::run::selection::Selection;
use crate::store::run::settings::SettingInfo;
use crate::view_model::menu::settings::{self, SettingRowVm};
use crate::view_model::{Scene, labels};
use cluster::input::{Input, NetworkInput};
use cluster::view::LinkView;
use sorting::SortWithKey;

const LINK_SETTINGS: [SettingInfo; 4] =
    [SettingInfo::DELAY, SettingInfo::LOSS, SettingInfo::DUPLICATION, SettingInfo::REORDER];

#[derive(Clone, Debug, PartialEq)]
pub struct LinksVm {
    /// The accessible name of the list.
    pub label: String,
    /// The links of one node, and then all links.
    pub items: Vec<LinkItemVm>,
    /// The two directions of the chosen link, starting at the listed node. Empty if all links are
    /// chosen.
    pub directions: Vec<DirectionVm>,
    /// The settings of all links, if those are chosen.
    pub settings: Vec<SettingRowVm>,
    pub faults: Vec<FaultVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LinkItemVm {
    /// A stable name, such as `1-3` or `all`.
    pub name: String,
    pub label: String,
    pub is_chosen: bool,
    pub action: Action,
}

/// The controls of one direction of a link.
#[derive(Clone, Debug, PartialEq)]
pub struct DirectionVm {
    /// A stable name, such as `1-3`.
    pub name: String,
    /// For example `n1 → n3`.
    pub label: String,
    pub is_cut: bool,
    /// Cuts or restores the direction.
    pub cut: Action,
    pub is_held: bool,
    /// Holds or releases its messages.
    pub hold: Action,
    /// Its delay and its loss.
    pub settings: Vec<SettingRowVm>,
}

pub fn links(scene: Scene, selection: &Selection) -> LinksVm {
    let (all, chosen) = (scene.lab().links(), selection.shown_link(scene.run));
    let ends = match chosen {
        LinkChoice::Between(a, b) => vec![a, b],
        LinkChoice::All => Vec::new(),
    };
    let is_chosen = |link: &LinkView| ends.contains(&link.from) && ends.contains(&link.to);
    let selected = selection.node.filter(|node| ends.is_empty() || ends.contains(node));
    let node = selected.or(ends.first().copied()).or(all.first().map(|it| it.from)).unwrap_or(1);
    let item = |link: &LinkView| LinkItemVm {
        name: name(link),
        label: format!("{}–{}", labels::node(link.from), labels::node(link.to)),
        is_chosen: is_chosen(link),
        action: Select::Link(LinkChoice::Between(link.from, link.to)).into(),
    };
    let mut items = Vec::from_iter(all.iter().filter(|link| link.from == node).map(item));
    items.push(LinkItemVm {
        name: "all".to_owned(),
        label: scene.text(keys::NETWORK_ALL_LINKS),
        is_chosen: chosen == LinkChoice::All,
        action: Select::Link(LinkChoice::All).into(),
    });
    let mut settings = Vec::new();
    if chosen == LinkChoice::All {
        settings = settings::rows_of(scene, Scope::Cluster);
        settings.retain(|row| LINK_SETTINGS.iter().any(|it| it.name == row.name));
    }
    let mut directions = Vec::from_iter(all.iter().filter(|it| is_chosen(it)));
    directions.sort_with_key(|link| link.from != node);
    LinksVm {
        label: scene.fill(keys::LINK_LIST, args![node = labels::node(node)]),
        items,
        directions: directions.into_iter().map(|it| direction(scene, it)).collect(),
        settings,
        faults: faults(scene),
    }
}

fn name(link: &LinkView) -> String {
    format!("{}-{}", link.from, link.to)
}

fn direction(scene: Scene, link: &LinkView) -> DirectionVm {
    let (from, to) = (link.from, link.to);
    let cut =
        if link.cut { NetworkInput::Uncut { from, to } } else { NetworkInput::Cut { from, to } };
    DirectionVm {
        name: name(link),
        label: format!("{} → {}", labels::node(from), labels::node(to)),
        is_cut: link.cut,
        cut: Input::Network(cut).into(),
        is_held: link.held,
        hold: Input::Network(NetworkInput::HoldLink { from, to, on: !link.held }).into(),
        settings: settings::rows_of(scene, Scope::Link { from, to }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Command;
    use crate::store::Store;

    fn shown(store: &Store) -> LinksVm {
        links(store.scene(), &store.selection)
    }

    #[test]
    fn each_direction_has_its_own_cut_hold_delay_and_loss() {
        let mut store = Store::fresh();
        store.reduce(Select::Node(Some(1)));
        store.reduce(Select::ClickLink(1, 3));
        let [there, back] = <[_; 2]>::try_from(shown(&store).directions).unwrap();
        assert_eq!([&there.label, &back.label], ["n1 → n3", "n3 → n1"]);
        store.reduce(there.cut);
        store.reduce(back.hold);
        for (row, text) in [(&there.settings[0], "300"), (&back.settings[1], "20%")] {
            store.reduce(Command::Set { scope: row.scope, name: row.name, text: text.into() });
        }
        let changed = store.lab().links().into_iter().filter_map(|it| {
            let state = (it.cut, it.held, it.delay_ms == (300, 300), it.loss);
            (state != (false, false, false, 0)).then_some((it.from, it.to, state))
        });
        let expected = [(1, 3, (true, false, true, 0)), (3, 1, (false, true, false, 200))];
        assert_eq!(Vec::from_iter(changed), expected);

        let [there, back] = <[_; 2]>::try_from(shown(&store).directions).unwrap();
        store.reduce(there.cut);
        store.reduce(back.hold);
        assert!(store.lab().links().iter().all(|it| !it.cut && !it.held));
    }

    #[test]
    fn the_list_has_the_links_of_the_selected_node_and_then_all_links() {
        let mut store = Store::fresh();
        store.reduce(Select::ClickLink(1, 3));
        store.reduce(Select::Node(Some(2)));
        let items = shown(&store).items;
        assert_eq!(
            Vec::from_iter(items.iter().map(|it| &*it.label)),
            ["n2–n1", "n2–n3", "All links"]
        );
        assert_eq!(shown(&store).directions[0].label, "n2 → n1");
        assert!(items[0].is_chosen && shown(&store).settings.is_empty());
        store.reduce(items[2].action.clone());
        assert!(shown(&store).directions.is_empty());
        assert!(
            shown(&store).settings.iter().any(|it| (it.name, it.scope) == ("loss", Scope::Cluster))
        );
    }
}
