//! What the lane of one node shows.
use super::backoff::{Probes, Rejections, Search};
use super::caption::Caption;
use super::deleted::Deleted;
use super::focus::Focus;
use super::notes;
use super::progress::Progress;
use super::ready;
use crate::content::client::Client;
use crate::content::entries::Snapshot;
use crate::content::head::Head;
use crate::content::meaning::Meaning;
use crate::content::partition;
use crate::content::rows::Row;
use crate::content::side::Panel;
use crate::content::values::{Value, Values};
use crate::context::Context;
use crate::context::call::CallChanges;
use crate::context::variables::Variables;
use crate::demand::index_set::Span;
use crate::request::layers::Layer;
use crate::storage::content::Places;
use cluster::view::NodeView;
use i18n::{args, keys};
use raft_core::{Index, NodeId};

pub(crate) struct Lane {
    pub node: NodeId,
    /// `None` for a full lane.
    pub thin: Option<Thin>,
    /// The three rows that replace the log of an opened lane.
    pub places: Option<Places>,
    pub head: Head,
    pub values: Values,
    /// The first and the last index of the log.
    pub log: Span,
    pub snapshot: Option<Snapshot>,
    pub progress: Option<Progress>,
    pub backoff: Option<Probes>,
    /// The indexes that the hints of the backoff have named.
    pub hints: Vec<Index>,
    pub search: Option<Search>,
    pub deleted: Option<Deleted>,
    pub client: Option<Client>,
    /// Alternative texts for the Ready line, longest first. An idle node has none.
    pub ready: Vec<String>,
    /// The highlight and the definition of that line, which has no text of its own.
    pub ready_value: Value,
    /// Alternative texts for what the selected call changes, if it runs on this node.
    pub call_changes: Option<Vec<String>>,
    /// The variables of the selected call, if they refer to this node's log.
    pub variables: Option<Variables>,
    /// The entries that have a thick border.
    pub named: Vec<Index>,
    pub named_deleted: Option<Index>,
    /// The entries that the selection in the inspector's open tab refers to.
    pub inspected: Vec<Span>,
    /// Most important first. Screen readers get them even if `speaks` is false.
    pub captions: Vec<Caption>,
    /// A caption with the command of the entry that the headline names. It is shown even if
    /// `speaks` is false.
    pub narrated_command: Option<Caption>,
    /// Whether the lane shows its captions, normally because the step is about its node.
    pub speaks: bool,
    pub is_tinted: bool,
    pub is_selected: bool,
    /// Whether the node is on a side of a partition that has no quorum.
    pub is_shaded: bool,
    pub side: usize,
    pub starts_side: bool,
}

impl Lane {
    /// Iterates over this lane and those that share its thin line.
    pub(crate) fn members(&self) -> impl Iterator<Item = &Lane> + Clone {
        std::iter::once(self).chain(self.thin.iter().flat_map(|thin| &thin.others))
    }

    pub(super) fn new(
        context: &Context,
        row: &Row,
        leader: Option<&NodeView>,
        focus: &Focus,
        side: &[Panel],
    ) -> Self {
        let node = row.node;
        // A lane with a note about its snapshot always shows its captions.
        // Otherwise the node would seem to have discarded entries without a snapshot.
        let notes_snapshots = context.is_anchored()
            || context.details.notes_snapshots && context.run.evidence.is_summary;
        // The caption of a mark can be about the vote or the voters of any node.
        let notes_votes = !context.details.notes_snapshots && context.run.evidence.is_summary;
        let speaks = focus.speaks(node.id)
            || notes_snapshots && notes::snapshot(context, node).is_some()
            || notes_votes && !notes::on_election(context, node).is_empty();
        let progress = leader.and_then(|leader| Progress::new(context, leader, node));
        let places = Places::new(context, node);
        let deleted = if places.is_some() { None } else { Deleted::new(context, node) };
        let rejections = Rejections::new(context, node, progress.as_ref(), deleted.as_ref());
        let mut captions = rejections.captions;
        captions.extend(deleted.iter().flat_map(|it| it.captions.clone()));
        if places.is_none() {
            captions.extend(notes::on_durability(context, node));
        }
        captions.extend(notes::on_contents(context, node));

        let mut named = Vec::new();
        if speaks {
            named.extend(rejections.named);
            named.extend(context.highlights.focus_in(node.id));
        }
        named.extend(
            context.highlights.named.entries(node.id).flat_map(|(first, last)| first..=last),
        );
        Lane {
            node: node.id,
            head: Head::new(context, row, side),
            values: match places {
                Some(_) if !node.up => Values::of_lost_memory(context, node.id),
                Some(_) => Values::with_offset(context, node),
                None => Values::new(context, node),
            },
            thin: None,
            places,
            log: (node.log.first, node.log.last),
            snapshot: Snapshot::new(context, node),
            progress,
            backoff: rejections.backoff,
            hints: rejections.hints,
            search: rejections.search,
            deleted,
            client: Client::new(context, node.id).filter(|_| context.may_place(Layer::Clients)),
            ready: ready::wordings(context, node),
            ready_value: Value {
                is_lit: speaks && ready::is_named(context),
                ..Value::without_causes(context, node.id, Meaning::Ready)
            },
            call_changes: context
                .call
                .as_ref()
                .filter(|it| it.node == node.id)
                .map(CallChanges::wordings),
            variables: context.variables.as_ref().filter(|it| it.node == node.id).cloned(),
            named,
            named_deleted: if speaks { rejections.named_deleted } else { None },
            inspected: context.inspected.entries(node.id).collect(),
            captions,
            narrated_command: notes::narrated_command(context, node)
                .or_else(|| notes::discarded_command(context, node)),
            speaks,
            is_tinted: focus.tints(node.id),
            is_selected: context.selection.node == Some(node.id),
            is_shaded: partition::is_shaded(context, node.id),
            side: row.side,
            starts_side: row.starts_side,
        }
    }
}

/// The line of one or more nodes that a picture is not about.
pub(crate) struct Thin {
    /// For example `n2` or `n2–n6`.
    pub name: String,
    /// The role, followed by the status and an outdated term, in ever shorter versions.
    pub wordings: Vec<String>,
    /// The leader's `Match` for these nodes, if another lane has a strip to compare it with or
    /// the headline can be about them. After a rejection it is their `Next` or their hint.
    pub matched: Option<String>,
    /// Whether this step has changed that `Match`.
    pub is_match_lit: bool,
    /// Whether a click gives the node a full lane.
    pub opens: bool,
    /// The neighbours that share the line.
    pub others: Vec<Lane>,
}

impl Thin {
    /// Returns the tooltip, which says that a click opens the line.
    pub(crate) fn title(&self, locale: i18n::Locale) -> String {
        locale.format(keys::PICTURE_THIN_OPEN, args![nodes = self.name])
    }
}
