//! Generates random node, message, network and client inputs, many of them deliberately invalid.
use cluster::event::{Event, NetworkEvent};
use cluster::input::{
    Input, LinkSettings, MAX_LOAD_RATE, MessageId, MessageInput, NetworkInput, NodeInput, ReadMode,
    Request, Setting,
};
use cluster::prng::Prng;
use raft_core::{NodeId, ProbeStrategy};
use std::sync::Arc;

/// Returns a random input, which may be invalid.
///
/// `last_id` is the id of the newest message, as tracked by [`last_message_id`]. `next_percent` is
/// the percentage of inputs that are [`Input::Next`].
pub fn random_input(rng: &mut Prng, nodes: u64, last_id: u64, next_percent: u64) -> Input {
    if rng.below(100) < next_percent {
        return Input::Next;
    }
    let node = rng.below(nodes + 2);
    let (from, to) = (node, rng.below(nodes + 2));
    let message = MessageId(last_id.saturating_sub(rng.below(12)));
    match rng.below(50) {
        0 | 1 => Input::Node(node, NodeInput::Tick),
        2..=4 => Input::Node(node, NodeInput::Stage),
        5 | 6 => Input::Message(message, MessageInput::Deliver),
        7 => Input::Message(message, MessageInput::Drop),
        8..=10 => Input::Node(node, NodeInput::Campaign),
        11..=14 => {
            let data = random_text(rng);
            Input::Node(node, NodeInput::Propose { data })
        }
        15..=17 => Input::Node(node, NodeInput::Crash),
        18..=24 => Input::Node(node, NodeInput::Restart),
        25 => Input::Network(NetworkInput::Cut { from, to }),
        26 => Input::Network(NetworkInput::Uncut { from, to }),
        27 => Input::Network(NetworkInput::Isolate { node }),
        28 | 29 | 45..=48 => Input::Network(NetworkInput::Heal),
        30 => Input::Set(Setting::Probe(ProbeStrategy::ALL[rng.below(3) as usize])),
        31 => Input::SetClock { on: rng.below(4) > 0 },
        32..=38 => {
            let request = random_request(rng);
            Input::Node(node, NodeInput::Ask { request })
        }
        39 => Input::Network(NetworkInput::Partition { groups: random_groups(rng, nodes) }),
        40 => Input::Message(message, MessageInput::Hold),
        41 => Input::Message(message, MessageInput::Release),
        42 => {
            let ms = rng.below(3_000);
            Input::Message(message, MessageInput::Delay { ms })
        }
        43 => Input::Message(message, MessageInput::Duplicate),
        44 => {
            let on = rng.below(3) == 0;
            Input::Network(NetworkInput::HoldLink { from, to, on })
        }
        _ => Input::Set(Setting::Link {
            link: (rng.below(3) > 0).then_some((from, to)),
            settings: random_link_settings(rng),
        }),
    }
}

/// Returns an input that starts, moves or stops steady writes. Its node or its rate may be invalid.
pub(crate) fn random_load(rng: &mut Prng, nodes: u64) -> Input {
    let rates = [0, 0, 0, 2, 10, MAX_LOAD_RATE / 2, MAX_LOAD_RATE + 1];
    let rate = rates[rng.below(rates.len() as u64) as usize];
    let node = rng.below(nodes + 2);
    Input::load(rate, (node > 0).then_some(node))
}

fn random_request(rng: &mut Prng) -> Request {
    let key: Arc<str> = match rng.below(20) {
        0 => Arc::from(""),
        1 => Arc::from("a=b"),
        n => Arc::from(format!("k{}", n % 3)),
    };
    let value = |rng: &mut Prng| Arc::<str>::from(rng.below(5).to_string());
    match rng.below(10) {
        0..=2 => Request::Put { key, value: value(rng) },
        3 => Request::Delete { key },
        4 | 5 => Request::Cas {
            key,
            expected: (rng.below(3) > 0).then(|| value(rng)),
            value: value(rng),
        },
        6 | 7 => Request::Get { key, mode: ReadMode::Index },
        _ => Request::Get {
            key,
            mode: if rng.below(4) == 0 { ReadMode::Lease } else { ReadMode::Local },
        },
    }
}

/// Returns random groups for a partition, which may be invalid.
fn random_groups(rng: &mut Prng, nodes: u64) -> Vec<Vec<NodeId>> {
    let mut groups = vec![Vec::new(); 1 + rng.below(3) as usize];
    for node in 1..=nodes {
        let at = rng.below(groups.len() as u64) as usize;
        groups[at].push(node);
    }
    if rng.below(8) == 0 {
        groups[0].push(rng.below(nodes + 2));
    }
    groups
}

fn random_link_settings(rng: &mut Prng) -> LinkSettings {
    let rate = |rng: &mut Prng| (rng.below(3) == 0).then(|| rng.below(1_050) as u16 / 3);
    let from = rng.below(100);
    LinkSettings {
        delay_ms: (rng.below(3) == 0).then(|| (from, rng.below(400))),
        loss: rate(rng),
        duplication: rate(rng),
        reorder: (rng.below(2) == 0).then(|| rng.below(2) == 0),
    }
}

/// Returns random text for a proposal, which is occasionally empty, too long or full of special
/// characters.
fn random_text(rng: &mut Prng) -> Arc<str> {
    match rng.below(12) {
        0 => Arc::from(""),
        1 => Arc::from("x".repeat(10_000)),
        2 => Arc::from("<b>π\0</b>"),
        n => Arc::from(format!("k{}={}", n % 4, rng.below(1_000))),
    }
}

/// Returns the highest id of a message that was sent in `events`, or `last` if that is higher.
pub fn last_message_id(events: &[Event], last: u64) -> u64 {
    let ids = events.iter().filter_map(|event| match event {
        Event::Network(NetworkEvent::Sent { message })
        | Event::Network(NetworkEvent::Duplicated { message, .. }) => Some(message.id.0),
        _ => None,
    });
    ids.fold(last, u64::max)
}
