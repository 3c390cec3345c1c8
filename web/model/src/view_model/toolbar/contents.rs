//! Which controls the toolbar has. The Network diagram is about elections, so it has other ones.
use super::node::ActionVm;
use crate::action::Command;
use crate::i18n::keys;
use crate::store::screen::Screen;
use crate::subject::Diagram;
use crate::view_model::Scene;

/// *Crash*, *Time out* and *Partition*.
const ELECTION_ACTIONS: usize = 3;

pub(super) struct Contents {
    pub is_about_elections: bool,
    /// How many node actions fit. The others are in the *More* panel.
    pub node_action_count: usize,
    /// Whether there is room for *Propose*, its field and the rate of steady writes. *More* can do
    /// the work of all three.
    pub has_writes: bool,
    /// Whether *Cause a rejection* or *Cause a split vote* moves to the *More* panel.
    pub is_cause_under_more: bool,
}

impl Contents {
    pub(super) fn of(screen: Screen) -> Self {
        let offers = screen.offers.actions;
        let is_about_elections = screen.diagram().diagram == Diagram::Network;
        let missing = if is_about_elections && offers.has_toolbar && offers.has_panels {
            ELECTION_ACTIONS.saturating_sub(offers.node_action_count)
        } else {
            0
        };
        Contents {
            is_about_elections,
            node_action_count: offers.node_action_count + missing,
            has_writes: missing == 0,
            // The controls for writes leave room for two buttons.
            is_cause_under_more: missing > 1 || missing == 0 && offers.is_rejection_under_more,
        }
    }

    /// Returns the button that causes what the diagram is best at showing.
    pub(super) fn cause(&self, scene: Scene) -> ActionVm {
        let (names, label, help, command) = if self.is_about_elections {
            let names = ["cause-split-vote", "cause-split-vote-in-panel"];
            (names, keys::SPLIT_VOTE_CAUSE, keys::SPLIT_VOTE_CAUSE_HELP, Command::CauseSplitVote)
        } else {
            let names = ["cause-rejection", "cause-rejection-in-panel"];
            (names, keys::REJECTION_CAUSE, keys::REJECTION_CAUSE_HELP, Command::CauseRejection)
        };
        ActionVm {
            name: names[usize::from(self.is_cause_under_more)],
            label: scene.text(label),
            title: Some(scene.text(help)),
            shortcut: "",
            action: command.into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::action::{Select, View};
    use crate::store::Store;
    use crate::store::screen::sizes::{MeasuredPane, Size};
    use crate::subject::Diagram;
    use crate::view_model::toolbar::node::{node, node_panel};
    use crate::view_model::toolbar::propose::client;

    /// Returns the names of the controls in the toolbar, and of the buttons under *More*.
    fn controls(store: &Store) -> [Vec<&'static str>; 2] {
        let (scene, screen) = (store.scene(), store.screen());
        let client = client(scene, screen, &store.selection, &store.client);
        let actions = node(scene, screen).actions.into_iter().chain(client.cause);
        let mut names = Vec::from_iter(actions.map(|it| it.name));
        names.extend(client.switches.map(|_| "load"));
        names.extend(client.has_field.then_some("value"));
        names.extend(client.button.map(|_| "propose"));
        let panel = node_panel(scene, screen, &store.selection, &store.client).expect("it opens");
        [names, panel.machine.iter().map(|it| it.name).collect()]
    }

    #[test]
    fn network_offers_an_election_in_one_click_without_more_controls_than_logs() {
        let app = [("nodes", "5")];
        let embed = [("home", "https://a.example/"), ("controls", "full")];
        for (options, width) in [&app[..], &embed].into_iter().flat_map(|options| {
            [360.0, 500.0, 660.0, 700.0, 780.0, 1280.0].map(|width| (options, width))
        }) {
            let mut store = Store::with_options(options);
            for pane in [MeasuredPane::Page, MeasuredPane::Logs] {
                store.reduce(View::Resized(pane, Size::new(width, 700.0)));
            }
            let [in_logs, _] = controls(&store);
            store.reduce(Select::Diagram(Diagram::Network));
            let [shown, more] = controls(&store);
            assert_eq!(shown[..3], ["crash", "time-out", "partition"], "{width}");
            assert!(shown.len() <= in_logs.len(), "{width}: {shown:?}, {in_logs:?}");
            // Only the toolbar of a phone, which has no room for *Isolate*, leaves it to *More*.
            assert_eq!(
                shown.contains(&"cause-split-vote"),
                in_logs.contains(&"isolate"),
                "{width}"
            );
            let all = [shown, more].concat();
            let causes = Vec::from_iter(all.iter().filter(|it| it.starts_with("cause")));
            assert!(matches!(causes[..], [it] if it.starts_with("cause-split-vote")), "{all:?}");
            assert!(all.contains(&"isolate") && all.contains(&"propose-here"), "{all:?}");
        }
    }
}
