//! What the legend explains.
use crate::content::meaning::Meaning;
use crate::content::message_look::{MarkerKind, MessageStyle};
use crate::content::style::RoleStyle;
use crate::context::Context;
use crate::request::layers::Layer;
use i18n::{Key, args, keys};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    Entry,
    Unstable,
    /// An entry that is written but not fsynced.
    Written,
    Named,
    Deleted,
    Stale,
    Storage,
    Committed,
    /// Committed, although the node does not know that.
    Unknown,
    Applied,
    /// Applied by the state machine, although raft does not know that.
    Unreported,
    Snapshot,
    Fold,
    Thin,
    Shadow,
    Tint,
    Lit,
    Inspected,
    Match,
    Next,
    Inflight,
    Backoff,
    Checks,
    Search,
    Node(RoleStyle),
    Timer,
    Counted,
    Example,
    Machine,
    Client,
    /// The bar of a request in a history.
    Request,
    StaleRead,
    Partition,
    Marker(MarkerKind, MessageStyle),
    // These stand only for their layers.
    Command,
    HardState,
    Carets,
    Ready,
    Earlier,
    Traffic,
    Code,
}

const fn request(kind: MarkerKind) -> Topic {
    Topic::Marker(kind, MessageStyle::Request)
}

const fn pointer(style: MessageStyle) -> Topic {
    Topic::Marker(MarkerKind::Pointer, style)
}

const TOPICS: &[(Topic, Key)] = &[
    (Topic::Entry, keys::PICTURE_LEGEND_ENTRY),
    (Topic::Unstable, keys::MEANING_UNSTABLE),
    (Topic::Written, keys::PICTURE_LEGEND_WRITTEN),
    (Topic::Storage, keys::MEANING_STORAGE),
    (Topic::Committed, keys::MEANING_COMMITTED),
    (Topic::Unknown, keys::PICTURE_LEGEND_UNKNOWN),
    (Topic::Applied, keys::MEANING_APPLIED),
    (Topic::Unreported, keys::PICTURE_LEGEND_UNREPORTED),
    (Topic::Named, keys::PICTURE_LEGEND_NAMED),
    (Topic::Deleted, keys::PICTURE_LEGEND_STRUCK),
    (Topic::Stale, keys::PICTURE_LEGEND_STALE),
    (Topic::Snapshot, keys::PICTURE_LEGEND_SNAPSHOT),
    (Topic::Fold, keys::PICTURE_LEGEND_FOLD),
    (Topic::Thin, keys::PICTURE_LEGEND_THIN),
    (Topic::Shadow, keys::PICTURE_LEGEND_SHADOW),
    (Topic::Tint, keys::PICTURE_LEGEND_TINT),
    (Topic::Lit, keys::PICTURE_LEGEND_LIT),
    (Topic::Inspected, keys::PICTURE_LEGEND_INSPECTED),
    (Topic::Match, keys::MEANING_MATCH),
    (Topic::Next, keys::MEANING_NEXT),
    (Topic::Inflight, keys::PICTURE_LEGEND_INFLIGHT),
    (Topic::Backoff, keys::PICTURE_LEGEND_HOPS),
    (Topic::Checks, keys::PICTURE_LEGEND_CHECKS),
    (Topic::Search, keys::PICTURE_LEGEND_SKIPPED),
    (Topic::Node(RoleStyle::Leader), keys::PICTURE_LEGEND_LEADER),
    (Topic::Node(RoleStyle::Candidate), keys::PICTURE_LEGEND_CANDIDATE),
    (Topic::Node(RoleStyle::PreCandidate), keys::PICTURE_LEGEND_PRE_CANDIDATE),
    (Topic::Node(RoleStyle::Follower), keys::PICTURE_LEGEND_FOLLOWER),
    (Topic::Node(RoleStyle::Learner), keys::PICTURE_LEGEND_LEARNER),
    (Topic::Node(RoleStyle::Down), keys::PICTURE_LEGEND_DOWN),
    (Topic::Timer, keys::PICTURE_LEGEND_TIMER),
    (Topic::Counted, keys::PICTURE_LEGEND_COUNTED),
    (Topic::Example, keys::PICTURE_LEGEND_EXAMPLE),
    (Topic::Machine, keys::PICTURE_LEGEND_MACHINE),
    (Topic::Client, keys::PICTURE_LEGEND_CLIENT),
    (Topic::Request, keys::PICTURE_LEGEND_REQUEST_BAR),
    (Topic::StaleRead, keys::PICTURE_LEGEND_STALE_READ),
    (Topic::Partition, keys::PICTURE_LEGEND_PARTITION),
    (request(MarkerKind::Pointer), keys::PICTURE_LEGEND_APPEND),
    (request(MarkerKind::Heartbeat), keys::PICTURE_LEGEND_HEARTBEAT),
    (request(MarkerKind::Vote), keys::PICTURE_LEGEND_VOTE),
    (request(MarkerKind::Snapshot), keys::PICTURE_LEGEND_SNAPSHOT_MESSAGE),
    (request(MarkerKind::Held), keys::PICTURE_LEGEND_HELD),
    (pointer(MessageStyle::Response), keys::MARKS_REPLY),
    (pointer(MessageStyle::Rejected), keys::PICTURE_LEGEND_REJECTED),
    (pointer(MessageStyle::Lost), keys::PICTURE_LEGEND_LOST_MESSAGE),
];

/// Each layer that can be switched, with its sample, its name and its meaning. A value that has a
/// name in etcd or in the paper gets that name instead.
#[rustfmt::skip]
const LAYERS: &[(Layer, Topic, Option<Key>, Key)] = &[
    (Layer::Commands, Topic::Command, Some(keys::LAYER_COMMANDS), keys::LAYER_COMMANDS_MEANING),
    (Layer::Unstable, Topic::Unstable, Some(keys::LAYER_IN_MEMORY), keys::MEANING_UNSTABLE),
    (Layer::Storage, Topic::Storage, None, keys::MEANING_STORAGE),
    (Layer::HardState, Topic::HardState, Some(keys::LAYER_HARD_STATE), keys::LAYER_HARD_STATE_MEANING),
    (Layer::Committed, Topic::Committed, None, keys::MEANING_COMMITTED),
    (Layer::Applied, Topic::Applied, None, keys::MEANING_APPLIED),
    (Layer::Progress, Topic::Carets, Some(keys::LAYER_PROGRESS), keys::LAYER_PROGRESS_MEANING),
    (Layer::Ready, Topic::Ready, None, keys::MEANING_READY),
    (Layer::Evidence, Topic::Earlier, Some(keys::LAYER_EVIDENCE), keys::LAYER_EVIDENCE_MEANING),
    (Layer::Traffic, Topic::Traffic, Some(keys::LAYER_TRAFFIC), keys::LAYER_TRAFFIC_MEANING),
    (Layer::Voters, Topic::Counted, Some(keys::LAYER_VOTERS), keys::PICTURE_LEGEND_COUNTED),
    (Layer::Election, Topic::Timer, Some(keys::LAYER_ELECTION), keys::PICTURE_LEGEND_TIMER),
    (Layer::StateMachine, Topic::Machine, Some(keys::LAYER_MACHINES), keys::PICTURE_LEGEND_MACHINE),
    (Layer::Clients, Topic::Client, Some(keys::LAYER_CLIENTS), keys::PICTURE_LEGEND_CLIENT),
    (Layer::Code, Topic::Code, Some(keys::LAYER_CODE), keys::LAYER_CODE_MEANING),
];

/// Returns the topics that the diagram can show in this run and view, with their explanations.
pub(crate) fn topics(context: &Context) -> Vec<(Topic, String)> {
    let used = TOPICS.iter().filter(|(topic, _)| is_used(context, *topic));
    used.map(|&(topic, key)| (topic, explanation(context, topic, key))).collect()
}

/// Returns the topic whose sample stands for a layer, and the layer's name and meaning.
pub(crate) fn of_layer(context: &Context, layer: Layer) -> Option<(Topic, String, String)> {
    let &(_, topic, name, key) = LAYERS.iter().find(|(own, ..)| *own == layer)?;
    let run = context.run.kind;
    if matches!(layer, Layer::StateMachine | Layer::Clients) && !run.has_state_machines {
        return None;
    }
    let name = match meaning(context, topic) {
        Some(meaning) => meaning.name(context.look.depth).to_owned(),
        None if layer == Layer::Progress && context.is_etcd_view() => "Progress".to_owned(),
        None => context.text(name?),
    };
    Some((topic, name, explanation(context, topic, key)))
}

fn explanation(context: &Context, topic: Topic, key: Key) -> String {
    let key = match (topic, context.is_etcd_view()) {
        (Topic::Unstable, false) => keys::PICTURE_LEGEND_IN_MEMORY,
        (Topic::Applied, true) if context.run.nodes.iter().any(|it| it.host.is_server()) => {
            keys::MEANING_ADVANCED
        }
        (Topic::Unknown, true) => keys::PICTURE_LEGEND_ON_QUORUM,
        _ => key,
    };
    let name = meaning(context, topic).map_or("", |it| it.name(context.look.depth));
    context.fill(key, args![name])
}

fn meaning(context: &Context, topic: Topic) -> Option<Meaning> {
    Some(match topic {
        Topic::Unstable if context.is_etcd_view() => Meaning::Unstable,
        Topic::Storage => Meaning::Storage,
        Topic::Committed => Meaning::Committed,
        Topic::Applied => Meaning::Applied,
        Topic::Ready => Meaning::Ready,
        Topic::Match => Meaning::Match,
        Topic::Next => Meaning::Next,
        _ => return None,
    })
}

fn is_used(context: &Context, topic: Topic) -> bool {
    let (run, is_etcd) = (context.run.kind, context.is_etcd_view());
    let (shows, keeps) = (|layer| context.shows(layer), |layer| !context.hides(layer));
    match topic {
        Topic::Unstable | Topic::Written => keeps(Layer::Unstable),
        Topic::Storage | Topic::Stale | Topic::Shadow => is_etcd && keeps(Layer::Storage),
        Topic::Inflight => is_etcd && keeps(Layer::Progress),
        Topic::Committed => shows(Layer::Committed),
        Topic::Unknown => shows(Layer::Committed) && context.details.has_unknown_commits,
        Topic::Applied => shows(Layer::Applied),
        Topic::Unreported => shows(Layer::Applied) && is_etcd,
        Topic::Match | Topic::Next => shows(Layer::Progress),
        Topic::Deleted | Topic::Backoff | Topic::Checks | Topic::Search => keeps(Layer::Evidence),
        Topic::Timer => keeps(Layer::Election),
        Topic::Counted => shows(Layer::Voters),
        Topic::Thin => context.details.has_full_legend || context.rules.is_focused,
        Topic::Example => context.details.has_full_legend,
        Topic::Machine => shows(Layer::StateMachine) && run.has_state_machines,
        Topic::Client | Topic::Request | Topic::StaleRead => {
            keeps(Layer::Clients) && run.has_state_machines && !run.is_trace
        }
        Topic::Marker(..) => keeps(Layer::Traffic),
        _ => true,
    }
}
