//! What the legend explains.
use crate::content::meaning::Meaning;
use crate::content::message_look::{MarkerKind, MessageStyle};
use crate::content::style::RoleStyle;
use crate::context::Context;
use crate::request::look::Layer;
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

/// Returns the topics that the diagram can show in this run and view, with their explanations.
pub(crate) fn topics(context: &Context) -> Vec<(Topic, String)> {
    let explained = |&(topic, key): &(Topic, Key)| {
        let key = match (topic, context.is_etcd_view()) {
            (Topic::Unstable, false) => keys::PICTURE_LEGEND_IN_MEMORY,
            (Topic::Applied, true) if context.run.nodes.iter().any(|it| it.host.is_server()) => {
                keys::MEANING_ADVANCED
            }
            (Topic::Unknown, true) => keys::PICTURE_LEGEND_ON_QUORUM,
            _ => key,
        };
        let meaning = match topic {
            Topic::Unstable if context.is_etcd_view() => Some(Meaning::Unstable),
            Topic::Storage => Some(Meaning::Storage),
            Topic::Committed => Some(Meaning::Committed),
            Topic::Applied => Some(Meaning::Applied),
            Topic::Match => Some(Meaning::Match),
            Topic::Next => Some(Meaning::Next),
            _ => None,
        };
        let name = meaning.map_or("", |it| it.name(context.look.depth));
        (topic, context.fill(key, args![name]))
    };
    TOPICS.iter().filter(|(topic, _)| is_used(context, *topic)).map(explained).collect()
}

fn is_used(context: &Context, topic: Topic) -> bool {
    let (run, shows) = (context.run.kind, |layer| context.shows(layer));
    match topic {
        Topic::Storage | Topic::Stale | Topic::Shadow | Topic::Inflight => context.is_etcd_view(),
        Topic::Committed => shows(Layer::Committed),
        Topic::Unknown => shows(Layer::Committed) && context.details.has_unknown_commits,
        Topic::Applied => shows(Layer::Applied),
        Topic::Unreported => shows(Layer::Applied) && context.is_etcd_view(),
        Topic::Match | Topic::Next => shows(Layer::Progress),
        Topic::Counted => shows(Layer::Voters),
        Topic::Thin => context.details.has_full_legend || context.rules.is_focused,
        Topic::Example => context.details.has_full_legend,
        Topic::Machine => shows(Layer::StateMachine) && run.has_state_machines,
        Topic::Client | Topic::Request | Topic::StaleRead => {
            run.has_state_machines && !run.is_trace
        }
        _ => true,
    }
}
