//! Compares the diagram with the events of random runs.
use super::*;
use crate::transit::MessageState;
use analysis::evidence::{Count, Decision};
use cluster::event::NetworkEvent;
use cluster::input::{MessageId, MessageInput};
use cluster::prng::Prng;
use cluster::view::MessageView;
use std::collections::{BTreeMap, BTreeSet};
use test_support::sweep;

const PANES: [PaneSize; 3] =
    [PaneSize::new(956.0, 640.0), PaneSize::new(640.0, 520.0), PaneSize::new(370.0, 460.0)];

/// What the events have said so far.
#[derive(Default)]
struct Ledger {
    /// Each message, its state, and the position and time of the last event about it.
    messages: BTreeMap<u64, (MessageView, MessageState, usize, u64)>,
    machines: BTreeMap<u64, BTreeMap<String, String>>,
}

impl Ledger {
    fn record(&mut self, run: &Timeline) {
        if let Some(Input::Node(node, NodeInput::Crash)) = run.last_input() {
            self.machines.remove(&node);
        }
        // Switching the clock reschedules every message, and no event has the new times.
        if let Some(Input::SetClock { .. }) = run.last_input() {
            self.messages.values_mut().for_each(|(message, ..)| message.due_ms = 0);
        }
        for event in run.events() {
            match event {
                Event::Network(event) => self.record_message(run, event),
                Event::Log(LogEvent::Applied { node, text, .. }) => {
                    let text = text.to_string();
                    let pair = text.split_once('=').map(|(key, value)| (key.into(), value.into()));
                    self.machines.entry(*node).or_default().extend(pair);
                }
                _ => {}
            }
        }
    }

    fn record_message(&mut self, run: &Timeline, event: &NetworkEvent) {
        use NetworkEvent::{Delayed, Delivered, Duplicated, Held, Lost, Released, Sent};
        let (message, state) = match event {
            Sent { message } | Released { message } => (message, MessageState::InFlight),
            Held { message } => (message, MessageState::Held),
            Delayed { message, .. } | Duplicated { message, .. } if message.held => {
                (message, MessageState::Held)
            }
            Delayed { message, .. } | Duplicated { message, .. } => {
                (message, MessageState::InFlight)
            }
            Delivered { message } => (message, MessageState::Delivered),
            Lost { message, reason } => (message, MessageState::Lost(*reason)),
            _ => return,
        };
        let entry = (message.clone(), state, run.position(), run.lab().now_ms());
        self.messages.insert(message.id.0, entry);
    }

    fn check_messages(&self, run: &Timeline, vm: &DiagramVm) {
        let now = run.lab().now_ms();
        let config = run.lab().config().expect("the run has a cluster");
        for drawn in &vm.messages.messages {
            let (message, state, position, at_ms) = &self.messages[&drawn.id];
            assert_eq!((route(vm, drawn), drawn.state), ((message.from, message.to), *state));
            assert_eq!(drawn.cross.is_some(), matches!(state, MessageState::Lost(_)));
            match state {
                MessageState::Delivered => assert_eq!(*position, run.position()),
                MessageState::Lost(_) => assert!(now - at_ms <= config.delay_ms.1),
                MessageState::InFlight if config.clock && now < message.due_ms => {
                    let flight_ms = (message.due_ms - message.sent_ms) as f64;
                    let shown_ms = message.sent_ms as f64 + drawn.progress * flight_ms;
                    assert!((shown_ms - now as f64).abs() < 0.01, "{shown_ms} at {now}");
                }
                MessageState::InFlight | MessageState::Held => {}
            }
            let is_in_gutter = drawn.track.marker(drawn.progress).right() < vm.geometry.gutter;
            assert!(is_in_gutter, "a marker never touches a node");
        }
        let drawn = BTreeSet::from_iter(vm.messages.messages.iter().map(|it| it.id));
        assert_eq!(drawn.len(), vm.messages.messages.len());
        let due = self.messages.iter().filter(|(_, (_, state, position, _))| {
            *position == run.position()
                || matches!(state, MessageState::InFlight | MessageState::Held)
        });
        // Messages that leave and arrive together share a marker.
        let journey =
            |it: &MessageView| (it.from, it.to, it.kind, it.reject, it.sent_ms, it.due_ms);
        let journeys = Vec::from_iter(drawn.iter().map(|id| journey(&self.messages[id].0)));
        let is_shared = |it: &MessageView| config.clock && journeys.contains(&journey(it));
        let missing =
            due.clone().filter(|(id, it)| !drawn.contains(id) && !is_shared(&it.0)).count();
        assert!(missing == 0 || due.count() >= 80, "{missing} messages are not drawn");
    }

    /// Returns the number of values that it has compared.
    fn check_machines(&self, vm: &DiagramVm) -> usize {
        let mut compared = 0;
        for machine in vm.side.machines.iter() {
            let lane = &vm.lanes[(machine.area.y / vm.geometry.lane_height) as usize];
            let own = self.machines.get(&lane.id).cloned().unwrap_or_default();
            let own = Vec::from_iter(own.iter().map(|(key, value)| format!("{key}={value}")));
            let texts = machine.labels.iter().map(|label| &label.text);
            let (counters, values): (Vec<_>, Vec<_>) = texts.partition(|it| it.starts_with('+'));
            assert!(values.iter().all(|value| own.contains(value)), "{values:?} of {own:?}");
            assert_eq!(values.is_empty(), own.is_empty());
            assert!(counters.iter().all(|it| **it == format!("+{}", own.len() - values.len())));
            compared += values.len();
        }
        compared
    }
}

/// Asserts that a count of copies is green only if no later leader can lack its entry: a node knows
/// that it is committed, or it precedes an entry of the leader's term that a majority has on disk.
/// Returns the number of green counts.
fn check_verdicts(run: &Timeline, context: &DiagramContext, vm: &DiagramVm) -> usize {
    let is_stored = |node, index, term| {
        let copies = run.lab().entries(node, index..=index);
        copies.iter().any(|it| it.term == term && it.durability == Durability::Stored)
    };
    let columns = context.evidence.counts.iter().zip(&vm.side.counts.columns);
    let green = columns.filter(|(_, column)| column.ink == Ink::Committed);
    let check = |(count, column): &(&Count, &CountVm)| {
        let Decision::Commit { term, entry, .. } = count.decision else {
            panic!("{count:?} is green");
        };
        let is_known = run.lab().committed_entry(entry.index).is_some_and(|it| it.0 == entry.term);
        let is_on_majority = |index| {
            let copies = column.voters.iter().filter(|it| is_stored(it.node, index, term));
            2 * copies.count() > column.voters.len()
        };
        let mut later = entry.index..=run.chronicle().longest_log();
        assert!(is_known || later.any(is_on_majority), "{count:?}");
    };
    green.inspect(check).count()
}

/// Returns a random input, which the run might refuse.
fn random_input(rng: &mut Prng, run: &Timeline, nodes: u64) -> Input {
    let node = 1 + rng.below(nodes);
    let messages = run.lab().messages();
    let id = messages.get(rng.below(8) as usize).map_or(MessageId(u64::MAX), |it| it.id);
    match rng.below(150) {
        0..6 => {
            let data =
                format!("{}={}", ["a", "b", "c", "d", "e"][rng.below(5) as usize], rng.below(100));
            Input::Node(node, NodeInput::Propose { data: data.into() })
        }
        6 => Input::Node(node, NodeInput::Crash),
        7..13 => Input::Node(node, NodeInput::Restart),
        13 => Input::Network(NetworkInput::Isolate { node }),
        14..16 => Input::Network(NetworkInput::Heal),
        16 => Input::Message(id, MessageInput::Hold),
        17..19 => Input::Message(id, MessageInput::Release),
        19 => Input::Message(id, MessageInput::Drop),
        20 => Input::Message(id, MessageInput::Duplicate),
        21 => Input::Message(id, MessageInput::Delay { ms: 30 }),
        22..26 => Input::Message(id, MessageInput::Deliver),
        26 => Input::SetClock { on: false },
        27..37 => Input::SetClock { on: true },
        _ => Input::Next,
    }
}

#[test]
fn every_drawn_message_verdict_and_state_machine_agrees_with_the_events() {
    let (mut states, mut values, mut verdicts) = (BTreeSet::new(), 0, 0);
    for (seed, nodes) in (1..).zip([2, 3, 3, 5, 5, 7, 9]) {
        let (mut rng, mut ledger) = (Prng::stream(seed, 0), Ledger::default());
        let mut run = run_to_end(&format!("cluster nodes={nodes} seed={seed}\ncampaign 1\n"));
        ledger.record(&run);
        for _ in 0..sweep::size(700) {
            if run.push(random_input(&mut rng, &run, nodes)).is_err() {
                continue;
            }
            ledger.record(&run);
            let mut context = DiagramContext::of_run(&run);
            context.depth = Depth::ALL[rng.below(2) as usize];
            let vm = from_context(&context, PANES[rng.below(3) as usize]);
            ledger.check_messages(&run, &vm);
            values += ledger.check_machines(&vm);
            verdicts += check_verdicts(&run, &context, &vm);
            assert_no_overlap(&vm);
            states.extend(vm.messages.messages.iter().map(|it| format!("{:?}", it.state)));
        }
    }
    let expected = ["InFlight", "Held", "Delivered", "Lost(Cut)", "Lost(Down)", "Lost(Dropped)"];
    if sweep::is_full() {
        assert!(expected.iter().all(|state| states.contains(*state)), "{states:?}");
        assert!(values > 1_000, "only {values} values were drawn");
        assert!(verdicts > 50, "only {verdicts} counts were green");
    }
}
