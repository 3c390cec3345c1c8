//! Shrinks a failing run to fewer inputs and a simpler cluster.
use cluster::input::Input;
use cluster::view::MessageView;
use cluster::{Cluster, ClusterConfig};
use raft_core::{Index, MessageType, NodeId, Term};

/// The maximum number of candidate runs to try, which bounds the running time.
const MAX_TRIALS: usize = 10_000;

/// Returns a shorter run of a simpler cluster that still fails.
///
/// This is delta debugging: it removes smaller and smaller chunks of inputs and simplifies the
/// configuration, until neither helps. A run that does not fail is returned unchanged.
pub fn shrink(
    config: &ClusterConfig,
    inputs: &[Input],
    still_fails: impl Fn(&ClusterConfig, &[Input]) -> bool,
) -> (ClusterConfig, Vec<Input>) {
    let mut shrinker = Shrinker {
        config: config.clone(),
        items: fingerprint_inputs(config, inputs),
        still_fails,
        trials: 0,
    };
    let all = shrinker.items.clone();
    if !shrinker.keep_if_fails(config, &all) {
        return (config.clone(), inputs.to_vec());
    }
    loop {
        let before = shrinker.items.len();
        let simpler = shrinker.simplify();
        shrinker.drop_chunks();
        if !simpler && shrinker.items.len() == before {
            break;
        }
    }
    let inputs = resolve_message_ids(&shrinker.config, &shrinker.items);
    let inputs = inputs.into_iter().map(|item| item.input).collect();
    (shrinker.config, inputs)
}

/// Works like [`shrink`], for a run that violates the named invariant.
pub fn shrink_violation(
    config: &ClusterConfig,
    inputs: &[Input],
    invariant: &str,
) -> (ClusterConfig, Vec<Input>) {
    shrink(config, inputs, |config, inputs| {
        let cluster = Cluster::new(config.clone());
        cluster.is_ok_and(|cluster| super::ends_violated(cluster, inputs, invariant))
    })
}

/// An input together with the fingerprint of the message that it targets. Message ids change when
/// earlier inputs are removed, but fingerprints do not.
#[derive(Clone)]
struct TrackedInput {
    input: Input,
    message: Option<Fingerprint>,
}

/// Identifies a message across runs.
#[derive(Clone, Copy, PartialEq)]
struct Fingerprint {
    from: NodeId,
    to: NodeId,
    kind: MessageType,
    term: Term,
    index: Index,
}

fn fingerprint(view: &MessageView) -> Fingerprint {
    Fingerprint {
        from: view.from,
        to: view.to,
        kind: view.kind,
        term: view.term,
        index: view.index,
    }
}

/// Replays the inputs, and returns the accepted ones with the fingerprints of their messages.
fn fingerprint_inputs(config: &ClusterConfig, inputs: &[Input]) -> Vec<TrackedInput> {
    let Ok(mut cluster) = Cluster::new(config.clone()) else {
        return Vec::new();
    };
    let mut items = Vec::new();
    for input in inputs {
        if cluster.check(input).is_ok() {
            let input = input.clone();
            let message = match input {
                Input::Message(id, _) => cluster.message(id).as_ref().map(fingerprint),
                _ => None,
            };
            cluster.apply(&input);
            items.push(TrackedInput { input, message });
        }
    }
    items
}

/// Replays the inputs, looking up each message id by its fingerprint. Returns the inputs that are
/// still accepted.
fn resolve_message_ids(config: &ClusterConfig, items: &[TrackedInput]) -> Vec<TrackedInput> {
    let Ok(mut cluster) = Cluster::new(config.clone()) else {
        return Vec::new();
    };
    let mut accepted = Vec::new();
    for item in items {
        let mut item = item.clone();
        if let (&Input::Message(id, action), Some(message)) = (&item.input, item.message) {
            // Forwarded proposals on one link all have the same fingerprint.
            let same = cluster.first_message_where(|it| it.id == id && fingerprint(it) == message);
            let Some(found) =
                same.or_else(|| cluster.first_message_where(|it| fingerprint(it) == message))
            else {
                continue;
            };
            item.input = Input::Message(found, action);
        }
        if cluster.check(&item.input).is_ok() {
            cluster.apply(&item.input);
            accepted.push(item);
        }
    }
    accepted
}

/// The smallest failing run found so far.
struct Shrinker<F> {
    config: ClusterConfig,
    items: Vec<TrackedInput>,
    still_fails: F,
    trials: usize,
}

impl<F: Fn(&ClusterConfig, &[Input]) -> bool> Shrinker<F> {
    /// Adopts a candidate run if it still fails, and returns whether it did. After [`MAX_TRIALS`]
    /// calls, rejects every candidate without running it.
    fn keep_if_fails(&mut self, config: &ClusterConfig, items: &[TrackedInput]) -> bool {
        self.trials += 1;
        if self.trials > MAX_TRIALS {
            return false;
        }
        let items = resolve_message_ids(config, items);
        let inputs: Vec<_> = items.iter().map(|item| item.input.clone()).collect();
        let fails = (self.still_fails)(config, &inputs);
        if fails {
            self.config = config.clone();
            self.items = items;
        }
        fails
    }

    /// Tries removing chunks of inputs from the end to the start, halving the chunk size down to
    /// one.
    fn drop_chunks(&mut self) {
        let mut size = (self.items.len() / 2).max(1);
        while size > 0 {
            let mut end = self.items.len();
            while end > 0 {
                let start = end.saturating_sub(size);
                let rest = [&self.items[..start], &self.items[end..]].concat();
                let config = self.config.clone();
                self.keep_if_fails(&config, &rest);
                end = start.min(self.items.len());
            }
            size /= 2;
        }
    }

    /// Tries removing the last node, using seed 1, and resetting each setting. Returns whether any
    /// of these was kept.
    fn simplify(&mut self) -> bool {
        let mut simpler = self.simplify_by(|config| {
            let last = (config.voters.len() + config.learners.len()) as u64;
            config.voters.retain(|node| *node != last);
            config.learners.retain(|node| *node != last);
            // The lines of the other disks take their members from `cluster`.
            config.disks.retain(|disk| disk.node != last);
            for disk in &mut config.disks {
                let members = &mut disk.snapshot.conf_state;
                members.voters.retain(|node| *node != last);
                members.learners.retain(|node| *node != last);
            }
        });
        simpler |= self.simplify_by(|config| config.seed = 1);
        for setting in script::settings() {
            simpler |= self.simplify_by(|config| script::reset(config, setting));
        }
        simpler
    }

    /// Adopts a changed configuration if it is valid and the run still fails. Returns whether it
    /// did.
    fn simplify_by(&mut self, change: impl Fn(&mut ClusterConfig)) -> bool {
        let (mut config, items) = (self.config.clone(), self.items.clone());
        change(&mut config);
        config != self.config && config.validate().is_ok() && self.keep_if_fails(&config, &items)
    }
}
