//! Solves every built-in goal as a learner in a 688×640 embed would: each input of the solution
//! must come from a control that the view models offer at that moment.
use super::*;
use crate::action::{Action, Command, LinkChoice, Panel, Shortcut};
use crate::store::fixture::lesson_files;
use crate::store::run::client::{Operation, RequestEdit};
use crate::store::run::faults::partition::Side;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::view_model::learn::lesson::ToolsVm;
use crate::view_model::menu::settings::Control;
use cluster::input::Request;
use test_support::sweep;

const EMBED: (&str, &str) = ("home", "https://a.example/");

struct Learner(Store);

impl Learner {
    fn at_the_goal(id: &str, option: (&str, &str)) -> Self {
        let mut store = Store::with_options(&[EMBED, option]);
        let size = Size { width: 688.0, height: 640.0 };
        store.reduce(View::Resized(MeasuredPane::Page, size));
        let (lesson, card) = (id.to_owned(), "goal".to_owned());
        store.reduce(Study::OpenCard { lesson, card });
        store.reduce(Study::Start(Box::new(lesson_files(id))));
        assert!(store.screen().goal_tools().is_some(), "{id} has no goal");
        Learner(store)
    }

    fn tools(&self) -> ToolsVm {
        let store = &self.0;
        let card = view_model::learn::lesson::card(store);
        card.and_then(|card| card.goal).expect("a goal card").tools
    }

    /// Returns the actions of the card, the node's action bar, the selected message and the open
    /// panel.
    fn offered(&self) -> Vec<Action> {
        let store = &self.0;
        let (scene, screen, selection) = (store.scene(), store.screen(), &store.selection);
        let mut offered: Vec<_> = self.tools().buttons.into_iter().map(|it| it.action).collect();
        let mut buttons = Vec::new();
        if screen.shows_node_actions() {
            let bar = view_model::toolbar::node::node(scene, screen);
            offered.extend(bar.has_more.then(|| View::Open(Panel::Node).into()));
            buttons.extend(bar.actions);
        }
        let message = view_model::network::messages::selected(scene, &store.playback, selection);
        buttons.extend(message.into_iter().flat_map(|it| it.actions));
        match store.view.panel.filter(|it| screen.offers.panels.offered.has(*it)) {
            Some(Panel::Node) => {
                let vm =
                    view_model::toolbar::node::node_panel(scene, screen, selection, &store.client);
                let vm = vm.expect("a node is selected");
                buttons.extend([vm.machine, vm.crashes, vm.members].concat());
            }
            Some(panel @ (Panel::Network | Panel::Links)) => {
                let links = view_model::network::links(scene, selection);
                offered.extend(links.items.into_iter().map(|item| item.action));
                offered.extend(links.directions.into_iter().flat_map(|it| [it.cut, it.hold]));
                let editor = view_model::toolbar::partition::partition(scene, &selection.partition);
                let sides = editor.sides.into_iter().flat_map(|side| side.nodes);
                if panel == Panel::Network {
                    offered.extend(sides.map(|toggle| toggle.action));
                }
            }
            Some(Panel::Settings) => {
                let groups = view_model::menu::settings::settings(scene, &store.view);
                for row in groups.into_iter().flat_map(|group| group.rows) {
                    if let Control::Switch { action, .. } = row.control {
                        offered.push(action);
                    }
                }
            }
            _ => {}
        }
        offered.extend(buttons.into_iter().map(|button| button.action));
        offered
    }

    fn click(&mut self, action: impl Into<Action>) {
        let action = action.into();
        assert!(self.offered().contains(&action), "no control: {action:?}");
        self.0.reduce(action);
    }

    /// Opens a panel from the goal card.
    fn open(&mut self, panel: Panel) {
        let open = Action::from(View::Open(panel));
        let is_on_card = self.tools().buttons.iter().any(|it| it.action == open);
        assert!(is_on_card, "the card does not offer {panel:?}");
        self.0.reduce(open);
    }

    fn perform(&mut self, input: Input) {
        self.0.reduce(View::Close);
        match input.clone() {
            // Letting time pass needs no control, because playback does it.
            _ if input.is_passing_time() => _ = self.0.reduce(input),
            Input::Node(node, node_input) => self.perform_on(node, node_input),
            Input::Message(message, _) => {
                self.click(Select::NextMessage);
                self.0.reduce(Select::Message(Some(message.0)));
                self.click(input);
            }
            Input::Network(NetworkInput::Isolate { node }) => {
                self.0.reduce(Select::Node(Some(node)));
                self.click(Command::OnSelected(Shortcut::Isolate));
            }
            Input::Network(NetworkInput::Heal) => self.click(Command::Heal),
            Input::Network(NetworkInput::Partition { groups }) => {
                self.open(Panel::Network);
                for (group, side) in groups.into_iter().zip([Side::A, Side::B]) {
                    for node in group {
                        if self.0.selection.partition.side_of(node) != Some(side) {
                            self.click(Select::ToggleSide(node, side));
                        }
                    }
                }
                self.0.reduce(Command::Partition);
            }
            Input::Network(NetworkInput::Cut { from, to }) => {
                self.open(Panel::Network);
                self.click_on_link(from, to, input);
            }
            Input::Network(
                NetworkInput::Uncut { from, to } | NetworkInput::HoldLink { from, to, .. },
            ) => {
                self.open(Panel::Links);
                self.click_on_link(from, to, input);
            }
            _ => {
                self.open(Panel::Settings);
                self.click(input);
            }
        }
    }

    fn click_on_link(&mut self, from: u64, to: u64, input: Input) {
        self.0.reduce(Select::Node(Some(from)));
        self.click(Select::Link(LinkChoice::Between(from, to)));
        self.click(input);
    }

    fn perform_on(&mut self, node: u64, input: NodeInput) {
        let selected = match input {
            NodeInput::TransferLeader { to } => to,
            _ => node,
        };
        self.0.reduce(Select::Node(Some(selected)));
        match input {
            NodeInput::Propose { .. } => {
                let via = self.0.selection.default_via(&self.0.run);
                assert_eq!(via, Some(node), "Propose reaches another node");
                self.click(Client::ProposeDraft);
            }
            NodeInput::Ask { request } => self.send(node, request),
            NodeInput::ProposeConfChange { change } => {
                self.open(Panel::Node);
                let text = raft_core::raftpb::conf_changes_to_string(&change.changes);
                self.0.reduce(Command::ChangeMembership(text));
            }
            input => {
                let action = Action::from(Input::Node(node, input));
                if !self.offered().contains(&action) {
                    self.open(Panel::Node);
                }
                self.click(action);
            }
        }
    }

    /// Fills in the form of the requests panel, and sends it.
    fn send(&mut self, node: u64, request: Request) {
        use RequestEdit::{Key, Mode, Value, Via};
        self.open(Panel::Requests);
        assert!(self.0.offers().panels.offered.has(Panel::Requests));
        let (operation, edits) = match request {
            Request::Put { key, value } => {
                (Operation::Put, [Key(key.to_string()), Value(value.to_string())])
            }
            Request::Get { key, mode } => (Operation::Get, [Key(key.to_string()), Mode(mode)]),
            other => panic!("no solution has sent {other} yet"),
        };
        let target = [RequestEdit::Operation(operation), Via(Some(node))];
        for edit in target.into_iter().chain(edits) {
            self.0.reduce(Client::Edit(edit));
        }
        self.0.reduce(Client::SendRequest);
    }

    fn lesson(&self) -> &Lesson {
        self.0.study.lesson.as_ref().expect("a lesson is open")
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn every_goal_and_challenge_can_be_solved_with_the_controls_of_an_embed() {
    use crate::store::base::catalogue::{CHALLENGES, LESSONS};
    let ids = LESSONS.iter().chain(CHALLENGES).map(|entry| entry.id);
    sweep::for_each(sweep::sample(ids), |id| {
        let mut learner = Learner::at_the_goal(id, ("controls", "mini"));
        let solved = course::lesson::run(&learner.lesson().solved_script).expect("it runs");
        let inputs = solved.timeline.inputs();
        for at in learner.0.run.position()..solved.timeline.len() {
            if learner.lesson().task.result.is_none() {
                learner.perform(inputs.get(at).expect("it is recorded"));
            }
        }
        assert!(learner.lesson().task.result.is_some(), "{id}");
    });
}

#[test]
fn an_embed_that_hides_the_actions_links_to_the_full_app() {
    for option in [("controls", "none"), ("panes", "logs time")] {
        let mut learner = Learner::at_the_goal("14-a-leader-that-is-cut-off", option);
        learner.0.reduce(Select::ClickNode(3));
        let names: Vec<_> = learner.tools().buttons.iter().map(|it| it.name).collect();
        assert_eq!(names, ["goal-full-app"], "{option:?}");
        let open = Action::from(View::Open(Panel::Network));
        assert!(!learner.offered().contains(&open));
        assert!(!crate::keyboard::is_applicable(&learner.0, &open));
    }
}

#[test]
fn the_button_in_the_hint_of_figure_8_leaves_the_new_entry_only_on_n5() {
    let mut learner = Learner::at_the_goal("09-build-figure-8", ("controls", "mini"));
    learner.0.view.prefs.stop = Prefs::default().stop;
    let step_until = |store: &mut Store, is_done: fn(&Store) -> bool| {
        let is_reached = (0..20).any(|_| {
            store.reduce(Time::Step);
            is_done(store)
        });
        assert!(is_reached, "at step {}", store.position());
    };
    let groups = vec![vec![1, 2], vec![3, 4, 5]];
    learner.perform(Input::Network(NetworkInput::Partition { groups }));
    learner.click(Client::ProposeDraft);
    learner.perform(Input::Node(5, NodeInput::Campaign));
    step_until(&mut learner.0, |store| store.run.leader() == Some(5));
    learner.open(Panel::Node);
    let store = &mut learner.0;
    let (scene, screen) = (store.scene(), store.screen());
    let more =
        view_model::toolbar::node::node_panel(scene, screen, &store.selection, &store.client);
    let hints = &store.study.lesson.as_ref().unwrap().card(store.locale()).unwrap().hints;
    let mut buttons = more.unwrap().crashes.into_iter();
    let named = buttons.find(|it| hints[1][0].text().contains(&it.label));
    store.reduce(named.expect("the hint names a button").action);
    step_until(store, |store| !store.run.node(5).unwrap().up);
    store.repeat(5, Time::Step);
    let script = store.run.to_bare_script();
    let expected = "expect stored(5) == 2 && stored(3) == 1 && stored(4) == 1";
    course::lesson::run(&format!("{script}\n{expected}\n")).expect("only n5 has its entry");
}
