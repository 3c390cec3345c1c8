//! Everything that one picture shows.
use super::caption::Anchor;
use super::focus::Focus;
use super::history::History;
use super::lane::Lane;
use super::thin::{self, Bystanders};
use crate::content::entries::{self, Entry};
use crate::content::labels::Depth;
use crate::content::message_label::MessageLabel;
use crate::content::message_look::MessageLook;
use crate::content::palette::Palette;
use crate::content::rows;
use crate::content::side::{self, Panel};
use crate::content::transit::transits;
use crate::context::Context;
use crate::context::traffic::MessageState;
use crate::context::traffic::Transit;
use crate::context::variables::Slice;
use crate::demand::index_set::Span;
use crate::request::highlights::Highlight;
use crate::request::layers::Layer;
use crate::request::look::Look;
use crate::request::network::NetworkShare;
use crate::request::selection::Hover;
use crate::storage::content::{self as places, State};
use cluster::event::LossReason;
use cluster::view::NetworkFault;
use cluster::view::NodeView;
use i18n::{Locale, args, keys};
use raft_core::{Index, NodeId};

pub(crate) struct Picture<'a> {
    /// Private to `content`, so that the layout and the marks cannot show anything that the
    /// request hides.
    pub(super) context: &'a Context<'a>,
    pub locale: Locale,
    pub palette: Palette,
    /// From top to bottom.
    pub lanes: Vec<Lane>,
    pub(super) bystanders: Bystanders,
    /// The side panels, most important first.
    pub side: Vec<Panel>,
    /// The messages between two lanes, most important first.
    pub transits: Vec<Transit<'a>>,
    /// The label of the narrated message.
    pub label: Option<MessageLabel>,
    pub history: Option<History>,
    /// A text that says whose `Progress` the strips show.
    pub progress_key: Option<String>,
    pub has_legend_link: bool,
    /// Whether a click on an index answers a question.
    pub asks_index: bool,
    /// The indexes that are highlighted as the right and the wrong answer to a question.
    pub answers: &'a [(Index, Highlight)],
    pub hovered_index: Option<Index>,
    /// The nodes to keep in view if the pane scrolls, most important first.
    pub subjects: Vec<NodeId>,
}

impl<'a> Picture<'a> {
    pub(crate) fn new(context: &'a Context<'a>, form: Bystanders) -> Self {
        Picture::featuring(context, context.subject.featured.as_deref(), form)
    }

    /// Returns the picture in which all but these nodes are bystanders. `None` means all nodes.
    pub(crate) fn featuring(
        context: &'a Context<'a>,
        featured: Option<&[NodeId]>,
        form: Bystanders,
    ) -> Self {
        let rows = rows::rows(context);
        let has_lane = |node: NodeId| rows.iter().any(|row| row.node.id == node);
        let mut transits = transits(context);
        transits.retain(|it| it.message.from != it.message.to);
        transits.retain(|it| has_lane(it.message.from) && has_lane(it.message.to));
        let label = MessageLabel::new(context, &transits);

        let bystanders = match &context.room.reserved {
            _ if let Some(composition) = context.composition() => composition.thin.clone(),
            _ if context.rules.is_focused => thin::unchosen(context),
            Some(card) => card.thin_nodes(),
            None => thin::bystanders(context, featured, label.as_ref()),
        };
        // During a repair, a headline can also be about a thin line.
        let ignored = if context.repair_scope().is_some() { 0 } else { bystanders.len() };
        let focus = Focus::new(context, rows.len().saturating_sub(ignored));
        let (leader, mut side) = (context.shown_leader(), side::panels(context));
        if let Some(composition) = context.composition() {
            side.retain(|panel| composition.placed.has(panel.layer()));
            side.dedup_by_key(|panel| panel.layer());
        }
        let lane = |row: &rows::Row| Lane::new(context, row, leader, &focus, &side);
        let lanes = rows.iter().map(lane).collect();
        let lanes = match form {
            Bystanders::Thin => thin::with_thin_lines(context, lanes, &bystanders, &side),
            Bystanders::Full => thin::with_quiet_lanes(lanes, &bystanders),
        };
        transits.retain(|it| row_of(&lanes, it.message.from) != row_of(&lanes, it.message.to));
        if !context.has_every_message() {
            transits.retain(|it| {
                label.as_ref().is_some_and(|label| label.ids.contains(&it.message.id.0))
            });
        }
        let has_route = transits.iter().any(|it| it.is_narrated);
        let is_full = |node: &NodeId| has_lane(*node) && !bystanders.contains(node);
        Picture {
            context,
            locale: context.locale,
            palette: Palette::new(context),
            label: if has_route { label } else { None },
            history: History::new(context),
            progress_key: leader.and_then(|leader| progress_key(context, leader, &lanes)),
            has_legend_link: context.selection.has_legend_link,
            asks_index: context.highlights.asks_index,
            answers: &context.highlights.columns,
            hovered_index: match context.selection.hovered {
                Some(Hover::Cell { index, .. }) => Some(index),
                _ => None,
            },
            subjects: nodes_to_reveal(context, &focus).into_iter().filter(is_full).collect(),
            bystanders: form,
            transits,
            side,
            lanes,
        }
    }

    pub(crate) fn has_gutter(&self) -> bool {
        self.context.network.share != NetworkShare::MessagesAndCount
    }

    /// Returns the rows of the sender and the receiver of each cut link that the gutter shows. The
    /// border between two sides of a partition stands for the links across it.
    pub(crate) fn cuts_in_gutter(&self) -> Vec<(usize, usize)> {
        if self.context.network.share != NetworkShare::Nothing || self.context.hides(Layer::Traffic)
        {
            return Vec::new();
        }
        let rows = |&(from, to): &(NodeId, NodeId)| self.row_of(from).zip(self.row_of(to));
        let is_within_side = |&(from, to): &(usize, usize)| {
            from != to && self.lanes[from].side == self.lanes[to].side
        };
        self.context.run.cuts.iter().filter_map(rows).filter(is_within_side).collect()
    }

    /// Returns why a message was lost, and the fraction of its flight that it had completed. A
    /// message in flight on a cut link counts too, because it is going to be lost.
    pub(crate) fn loss_of(&self, transit: &Transit) -> Option<(LossReason, Option<f64>)> {
        let cut = NetworkFault::Cut { from: transit.message.from, to: transit.message.to };
        match transit.state {
            MessageState::Lost(LossReason::Cut) => Some((LossReason::Cut, None)),
            MessageState::Lost(reason) => Some((reason, transit.lost_after)),
            MessageState::Delivered => None,
            MessageState::InFlight | MessageState::Held => {
                self.context.run.network_faults.contains(&cut).then_some((LossReason::Cut, None))
            }
        }
    }

    /// Returns whether a caption in a steady picture quotes the command that the headline names.
    pub(crate) fn is_narrated_command(&self, anchor: Anchor) -> bool {
        let entry = self.context.narrated.entry;
        !self.is_tight() && matches!(anchor, Anchor::Command(index) if Some(index) == entry)
    }

    pub(crate) fn choices(&self) -> &Look {
        self.context.look
    }

    pub(crate) fn has_every_message(&self) -> bool {
        self.context.has_every_message()
    }

    pub(crate) fn is_composed(&self) -> bool {
        self.context.composition().is_some()
    }

    /// Returns whether an empty log or state machine says so. In free play it is blank, and a slide
    /// adds nothing to that.
    pub(crate) fn names_emptiness(&self) -> bool {
        self.is_tight() && !self.is_composed()
    }

    pub(crate) fn is_tight(&self) -> bool {
        self.context.rules.is_tight
    }

    pub(crate) fn moves_timers_into_lanes(&self) -> bool {
        self.context.rules.moves_timers_into_lanes
    }

    /// Returns the most important side panels that fit in this many columns.
    pub(crate) fn panels_in(&self, columns: usize) -> &[Panel] {
        let mut used = 0;
        let fitting = self.side.iter().take_while(|panel| {
            used += panel.column_count();
            used <= columns
        });
        &self.side[..fitting.count()]
    }

    pub(crate) fn look(&self, transit: &Transit) -> MessageLook {
        MessageLook::new(self.context, transit, &self.palette)
    }

    /// Returns the row of a node's lane, counted from the top.
    pub(crate) fn row_of(&self, node: NodeId) -> Option<usize> {
        row_of(&self.lanes, node)
    }

    /// Returns the row on whose upper border the message's label is drawn. A label hangs into that
    /// row, which must therefore be its sender's or a receiver's.
    pub(crate) fn label_border(&self) -> Option<usize> {
        let label = self.label.as_ref()?;
        let (from, to) = (self.row_of(label.from)?, self.row_of(label.to)?);
        let is_broadcast = label.ids.len() > 1;
        Some(if is_broadcast && to > from { from + 1 } else { from.max(to) })
    }

    /// Returns a lane's entries within `span`. They are read on demand, because a log can be long
    /// and only the layout knows which entries are visible.
    pub(crate) fn entries(&self, lane: &Lane, span: Span) -> Vec<Entry> {
        entries::in_log(self.context, lane.node, span)
    }

    /// Like [`Self::entries`], for one of the three rows of an opened lane.
    pub(crate) fn entries_in_row(
        &self,
        lane: &Lane,
        row: usize,
        span: Span,
    ) -> Vec<(Entry, State)> {
        let node = self.context.run.node(lane.node);
        node.map(|node| places::entries(self.context, node, row, span)).unwrap_or_default()
    }

    pub(crate) fn entry_of_slice(&self, lane: &Lane, slice: &Slice, index: Index) -> Option<Entry> {
        let view = slice.entries.iter().find(|entry| entry.index == index)?;
        Some(Entry::plain(self.context, lane.node, view))
    }

    /// Returns whether a question asks, or has asked, for an index.
    pub(crate) fn has_index_question(&self) -> bool {
        self.asks_index || self.context.highlights.has_asked_index
    }
}

fn row_of(lanes: &[Lane], node: NodeId) -> Option<usize> {
    lanes.iter().position(|lane| lane.members().any(|member| member.node == node))
}

/// Returns the nodes that the picture is about, starting with those that the card's text names.
fn nodes_to_reveal(context: &Context, focus: &Focus) -> Vec<NodeId> {
    let mentioned = &context.subject.mentioned;
    let both = focus.nodes.iter().filter(|node| mentioned.contains(node));
    context
        .chosen_nodes()
        .iter()
        .chain(both)
        .chain(mentioned)
        .chain(&context.subject.follower)
        .chain(&focus.nodes)
        .copied()
        .collect()
}

/// Returns a text that says which leader's `Progress` the strips show, or `None` without strips.
fn progress_key(context: &Context, leader: &NodeView, lanes: &[Lane]) -> Option<String> {
    // Such a picture has a title on each strip, or a text that says it.
    if context.details.is_about_subject {
        return None;
    }
    if lanes.iter().all(|lane| lane.progress.is_none()) {
        return None;
    }
    let key = match context.look.depth {
        Depth::Etcd => keys::PICTURE_PROGRESS_KEY,
        Depth::Paper => keys::PICTURE_PROGRESS_KEY_PAPER,
    };
    Some(context.fill(key, args![leader = leader.id]))
}
