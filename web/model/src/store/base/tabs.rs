//! The tabs of the side panel, and which of them is shown.

use super::find_by_name;

/// A tab of the side panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// The drawing of the network, above the selected message or link, or else the latest events.
    #[default]
    Network,
    /// The actions and their outcomes.
    History,
    /// The functions that ran in the step with their source, and the step's events.
    Calls,
    /// The Network tab with its list of messages, and the fields of one of them.
    Message,
    /// The leader's Progress for each follower.
    Progress,
    /// The state, host, disk and state machine of the selected node.
    Node,
    /// The quorums for elections and commits.
    Quorum,
    /// The History tab with its list of requests.
    Clients,
    /// The History tab with its chart.
    Chart,
    /// The safety checks.
    Safety,
}

impl Tab {
    /// The tabs that Inspect holds.
    pub(crate) const INSPECTORS: [Tab; 5] =
        [Tab::Calls, Tab::Progress, Tab::Node, Tab::Quorum, Tab::Safety];
    pub const ALL: [Tab; 10] = [
        Tab::Network,
        Tab::History,
        Tab::Calls,
        Tab::Message,
        Tab::Progress,
        Tab::Node,
        Tab::Quorum,
        Tab::Clients,
        Tab::Chart,
        Tab::Safety,
    ];

    /// Returns Network or History for one of their lists, and any other tab unchanged.
    pub fn listed(self) -> Tab {
        match self {
            Tab::Message => Tab::Network,
            Tab::Clients | Tab::Chart => Tab::History,
            tab => tab,
        }
    }

    /// Returns the tab with this name. `details` is the former name of the Calls tab.
    pub(crate) fn from_name(name: &str) -> Option<Tab> {
        match name {
            "details" => Some(Tab::Calls),
            _ => find_by_name(&Tab::ALL, Tab::as_str, name),
        }
    }

    /// Returns the name used in browser storage and in the `data-name` attribute.
    pub fn as_str(self) -> &'static str {
        match self {
            Tab::Network => "network",
            Tab::History => "history",
            Tab::Calls => "calls",
            Tab::Message => "message",
            Tab::Progress => "progress",
            Tab::Node => "node",
            Tab::Quorum => "quorum",
            Tab::Clients => "clients",
            Tab::Chart => "chart",
            Tab::Safety => "safety",
        }
    }
}

/// The tabs that the user, a link or a card has chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TabChoices {
    /// The latest choice. Only this one is stored.
    chosen: Tab,
    /// Whether that choice was made since the run opened or its steady writes started.
    is_current: bool,
    in_history: Option<Tab>,
    in_inspect: Option<Tab>,
}

impl TabChoices {
    pub(super) fn stored(tab: Tab) -> Self {
        let mut choices = TabChoices::default();
        choices.choose(tab);
        choices.follow_run();
        choices
    }

    pub(crate) fn chosen(self) -> Tab {
        self.chosen
    }

    pub fn choose(&mut self, tab: Tab) {
        (self.chosen, self.is_current) = (tab, true);
        if tab.listed() == Tab::History {
            self.in_history = Some(tab);
        } else if Tab::INSPECTORS.contains(&tab) {
            self.in_inspect = Some(tab);
        }
    }

    /// Lets the run decide between the network and the chart, until the next choice.
    pub(crate) fn follow_run(&mut self) {
        (self.is_current, self.in_history) = (false, None);
    }

    /// A run whose chart has no other place opens with it, unless Inspect is open. In any other
    /// run, a chart that was chosen earlier would hide the network.
    pub(crate) fn shown(self, needs_chart: bool) -> Tab {
        match self.chosen {
            tab if self.is_current || Tab::INSPECTORS.contains(&tab) => tab,
            _ if needs_chart => Tab::Chart,
            Tab::Chart => Tab::Network,
            tab => tab,
        }
    }

    /// Returns the list that a click on History opens.
    pub(crate) fn in_history(self, needs_chart: bool) -> Tab {
        self.in_history.unwrap_or(if needs_chart { Tab::Chart } else { Tab::History })
    }

    /// Returns the tab that a click on Inspect opens.
    pub(crate) fn in_inspect(self) -> Tab {
        self.in_inspect.unwrap_or(Tab::Progress)
    }
}
