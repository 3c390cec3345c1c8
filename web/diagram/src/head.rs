//! The head of a lane: the node's role and term, and its `Progress` or its Ready.

use super::bands::ProgressLayout;
use super::label::{Draft, LabelStyle, LabelVm};
use super::progress::{ShownProgress, block_lines, progress_text};
use super::{Geometry, HeadVm, Layout, Point};
use crate::context::DiagramContext;
use crate::labels;
use crate::style::{RoleStyle, hue, proportional_width};
use analysis::evidence::Decision;
use analysis::why::Variable;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::{Durability, HostStage, NodeView};
use i18n::{Key, args, keys};
use raft_core::{Index, StateType};
use std::rc::Rc;

/// The width of the role on a line that it shares with the term.
const ROLE_WIDTH: i32 = 70;
/// A lower lane has the role and the term on one line.
pub(super) const MIN_TWO_LINE_LANE: i32 = 34;
/// How far the role is above the centre of the disc, and the space between it and the term.
const ROLE_RISE: i32 = 7;
const LINE_GAP: i32 = 4;
/// The width of a term such as `term 10`.
const TERM_WIDTH: i32 = 50;

/// The width of the role and the term on one line.
pub(super) const ONE_LINE_WIDTH: i32 = ROLE_WIDTH + TERM_WIDTH;

/// Returns whether the node that `voter` voted for is still a candidate, or the leader, in that
/// term.
fn voted_for_active_node(context: &DiagramContext, voter: &NodeView) -> bool {
    let mut nodes = context.nodes.iter().filter(|node| node.id == voter.vote);
    nodes.any(|node| node.up && node.term == voter.term && node.role != StateType::Follower)
}

/// Returns whether `node` is missing from the leader's configuration. The node's own configuration
/// is not enough, because a node that is down might never learn of its removal.
fn is_removed(context: &DiagramContext, node: &NodeView) -> bool {
    context.leaders().first().is_some_and(|leader| {
        let config = &leader.config;
        let members = [&config.voters, &config.voters_outgoing, &config.learners];
        !config.voters.is_empty() && !members.iter().any(|ids| ids.contains(&node.id))
    })
}

/// Returns the long and the short name for the voters that `node` belongs to, if the leader is in a
/// joint configuration. Without a leader, the node's own configuration counts.
pub(super) fn joint_half(context: &DiagramContext, node: &NodeView) -> Option<[Key; 2]> {
    let config = &context.leaders().first().copied().unwrap_or(node).config;
    match [&config.voters, &config.voters_outgoing].map(|half| half.contains(&node.id)) {
        _ if config.voters_outgoing.is_empty() => None,
        [true, true] => Some([keys::PICTURE_HEAD_BOTH_VOTER, keys::PICTURE_HEAD_BOTH_VOTER_SHORT]),
        [true, false] => Some([keys::PICTURE_HEAD_NEW_VOTER, keys::PICTURE_HEAD_NEW_VOTER_SHORT]),
        [false, true] => Some([keys::PICTURE_HEAD_OLD_VOTER, keys::PICTURE_HEAD_OLD_VOTER_SHORT]),
        [false, false] => None,
    }
}

pub(super) fn role_label(context: &DiagramContext, node: &NodeView) -> String {
    context.text(role_key(context, node))
}

/// Returns the name of a node's role. A new member is not in its own configuration until it has
/// caught up, but the leader already counts it.
pub(super) fn role_key(context: &DiagramContext, node: &NodeView) -> Key {
    let leader = context.leaders().first().copied();
    let progress = leader.and_then(|leader| DiagramContext::progress_of(leader, node.id));
    match (analysis::role::role_key(node), progress) {
        (keys::ROLE_OUTSIDE, Some(progress)) if progress.is_learner => keys::ROLE_LEARNER,
        (keys::ROLE_OUTSIDE, Some(_)) => keys::ROLE_FOLLOWER,
        (key, _) => key,
    }
}

/// Returns the text after the role. It has the term, and as much of a vote, a fault or the node's
/// place in a joint configuration as fits.
fn detail(layout: &Layout, node: &NodeView, role: RoleStyle, width: i32) -> String {
    let (context, geometry) = (layout.context, layout.geometry);
    let term = context.fill(keys::PICTURE_HEAD_TERM, args![term = node.term]);
    let granted = node.votes.iter().filter(|(_, is_granted)| *is_granted).count();
    let is_counted = |id| {
        layout.side.counts(|it| match it {
            Decision::Election { candidate, term, is_pre_vote } => {
                candidate == id
                    && term == node.term + u64::from(is_pre_vote)
                    && is_pre_vote == (role == RoleStyle::PreCandidate)
            }
            _ => false,
        })
    };
    let [long, short] = match role {
        _ if !node.up && is_removed(context, node) => {
            [keys::PICTURE_HEAD_OUTSIDE, keys::PICTURE_HEAD_REMOVED].map(|key| context.text(key))
        }
        _ if node.up && node.host.disk_stalled => {
            [keys::PICTURE_HEAD_STALLED, keys::PICTURE_HEAD_STALLED_SHORT]
                .map(|key| context.text(key))
        }
        RoleStyle::Candidate | RoleStyle::PreCandidate
            if is_counted(node.id) || !context.shows_verdicts() =>
        {
            return term;
        }
        RoleStyle::Candidate | RoleStyle::PreCandidate => {
            [labels::votes(context.locale, node), format!("{granted}/{}", node.config.voters.len())]
        }
        RoleStyle::Follower
            if is_counted(node.vote) || node.lead == 0 && voted_for_active_node(context, node) =>
        {
            let keys = [keys::PICTURE_HEAD_VOTED, keys::PICTURE_HEAD_VOTED_SHORT];
            keys.map(|key| context.fill(key, args![vote = node.vote]))
        }
        _ => match joint_half(context, node).filter(|_| !layout.side.counts(|_| true)) {
            Some(keys) => keys.map(|key| context.text(key)),
            None if node.isolated && node.up && geometry.progress == ProgressLayout::Block => {
                return context.fill(keys::PICTURE_HEAD_ISOLATED, args![term]);
            }
            None => return term,
        },
    };
    let texts = [format!("{term} · {long}"), format!("{term} · {short}")];
    let fits = |text: &String| proportional_width(text, geometry.font) <= width;
    texts.into_iter().find(fits).unwrap_or_else(|| format!("t{} · {short}", node.term))
}

/// Returns the places of the role and the term.
pub(super) fn name_places(geometry: &Geometry, has_progress: bool) -> [Point; 2] {
    let (x, y) = (geometry.name_x, geometry.disc.y);
    let lines = match geometry.progress {
        _ if geometry.lane_height < MIN_TWO_LINE_LANE => {
            return [Point { x, y }, Point { x: x + ROLE_WIDTH, y }];
        }
        ProgressLayout::UnderRole if has_progress => {
            let [role, term, ..] = geometry.text_lines::<4>();
            [role, term]
        }
        ProgressLayout::UnderRole | ProgressLayout::Column => {
            // The role has a larger font than the pitch of the lines allows for.
            let [role, term] = geometry.text_lines();
            [role - 1, term + 1]
        }
        ProgressLayout::Block | ProgressLayout::Hidden => {
            [y - ROLE_RISE, y - ROLE_RISE + geometry.font + LINE_GAP]
        }
    };
    lines.map(|y| Point { x, y })
}

/// Builds the head of a lane, which shows the node's badge, role and term.
pub(super) fn head(layout: &Layout, node: &NodeView, progress: Option<&ShownProgress>) -> HeadVm {
    let context = layout.context;
    let role = RoleStyle::of_node(context, node);
    let changed = |changed_node: fn(&Event) -> Option<u64>| {
        let mut nodes = context.events.iter().filter_map(changed_node);
        nodes.any(|id| id == node.id)
    };
    let geometry = layout.geometry;
    let [role_at, detail_at] = name_places(geometry, progress.is_some());
    HeadVm {
        role_at,
        detail_at,
        name: format!("n{}", node.id),
        role,
        role_label: role_label(context, node),
        hue: hue(node.term),
        detail: detail(layout, node, role, geometry.name_x + geometry.name_width - detail_at.x),
        labels: Rc::new(match progress {
            Some(progress) => progress.labels(layout),
            None => ready_labels(layout, node),
        }),
        highlight: context.highlights.node(node.id),
        role_changed: changed(|event| match event {
            Event::Node(NodeEvent::RoleChanged { node, .. })
            | Event::Machine(MachineEvent::Crashed { node, .. })
            | Event::Machine(MachineEvent::Restarted { node, .. }) => Some(*node),
            _ => None,
        }),
        term_changed: changed(|event| match event {
            Event::Node(NodeEvent::TermChanged { node, .. }) => Some(*node),
            _ => None,
        }),
        role_watch: context.watch(node.id, Variable::Role),
        detail_watch: context.watch(node.id, Variable::Term),
        title: match progress.filter(|_| context.is_etcd_view()) {
            Some(progress) => progress_text(context, progress.leader, progress.now),
            None => context.fill(keys::PICTURE_HEAD_TITLE, args![node = node.id]),
        },
    }
}

/// Describes the messages that wait in a node's outbox or for its next Ready, longest text first.
/// Returns `None` if there are only heartbeats, which come and go too often to be read.
fn outbox_texts(context: &DiagramContext, node: &NodeView) -> Option<[String; 2]> {
    let taken = node.host.outbox.iter().map(|message| message.kind);
    let queued = context.entries.outgoing(node.id).iter();
    let waiting =
        taken.chain(queued.map(|message| message.msg_type)).filter(|kind| !kind.is_heartbeat());
    let (kind, count) = (waiting.clone().next()?, waiting.clone().count());
    let short = context.fill(keys::PICTURE_READY_SEND, args![count]);
    let long = if waiting.clone().all(|other| other == kind) {
        context.fill(
            keys::PICTURE_READY_SEND_TYPE,
            args![count, kind = labels::message_name(context.locale, context.depth, kind)],
        )
    } else {
        short.clone()
    };
    Some([long, short])
}

/// Describes some work on a range of entries, longest text first.
fn entry_texts(context: &DiagramContext, key: Key, (first, last): (Index, Index)) -> [String; 2] {
    let texts = [labels::entries(context.locale, first, last), labels::range((first, last))];
    texts.map(|entries| context.fill(key, args![entries]))
}

/// Returns the entries that a node has yet to persist, if there are any.
pub(super) fn unpersisted(context: &DiagramContext, node: &NodeView) -> Option<(Index, Index)> {
    let range = (node.log.unstable_offset, node.log.last);
    let last = context.entries.in_range(node.id, range.1..=range.1);
    let is_pending =
        range.0 <= range.1 && last.iter().any(|it| it.durability != Durability::Stored);
    is_pending.then_some(range)
}

fn persist_texts(context: &DiagramContext, node: &NodeView) -> Option<[String; 2]> {
    Some(entry_texts(context, keys::PICTURE_READY_PERSIST, unpersisted(context, node)?))
}

/// Describes a Ready that has messages in one line. A write that they wait for comes first.
pub(super) fn compact_work_texts(context: &DiagramContext, node: &NodeView) -> Option<[String; 2]> {
    let send = outbox_texts(context, node)?;
    // With asynchronous writes, messages do not wait for the Ready's entries.
    Some(match persist_texts(context, node).filter(|_| node.host.threads.is_empty()) {
        Some([long, short]) => {
            [context.fill(keys::PICTURE_READY_THEN, args![first = long, then = send[0]]), short]
        }
        None => send,
    })
}

/// Returns whether the head of a node that has no `Progress` lists its Ready.
pub(super) fn shows_ready(layout: &Layout, node: &NodeView) -> bool {
    layout.geometry.progress == ProgressLayout::Block && node.up
}

/// Lists the work that a node's host has left to do, each item with its longest text first. If
/// there is none, names the stage of a host that is still busy.
pub(super) fn ready_texts(context: &DiagramContext, node: &NodeView) -> Vec<Vec<String>> {
    let (log, threads) = (&node.log, &node.host.threads);
    // With asynchronous storage writes, raft does not hand out unstable entries to apply.
    let applicable = if threads.is_empty() {
        log.committed
    } else {
        log.committed.min(log.unstable_offset.saturating_sub(1))
    };
    let unapplied = (log.machine + 1, applicable);
    let work = [
        persist_texts(context, node),
        outbox_texts(context, node),
        (log.machine < applicable)
            .then(|| entry_texts(context, keys::PICTURE_READY_APPLY, unapplied)),
    ];
    let work = Vec::from_iter(work.into_iter().flatten().map(Vec::from));
    let stage = match node.host.stage {
        _ if !work.is_empty() => return work,
        None if threads.iter().all(|thread| thread.stage.is_none()) => return Vec::new(),
        Some(HostStage::TakeReady) => keys::PICTURE_READY_NOT_TAKEN,
        Some(HostStage::Advance) => keys::PICTURE_READY_ADVANCE,
        _ => keys::PICTURE_READY_BUSY,
    };
    vec![vec![context.text(stage)]]
}

fn ready_labels(layout: &Layout, node: &NodeView) -> Vec<LabelVm> {
    if !shows_ready(layout, node) || !layout.context.shows_ready() {
        return Vec::new();
    }
    let mut work = ready_texts(layout.context, node);
    if work.is_empty() {
        work.push(vec![layout.context.text(keys::PICTURE_READY_IDLE)]);
    }
    let mut drafts = vec![Draft::new(LabelStyle::Caption, ["Ready".to_owned()])];
    drafts.extend(work.into_iter().map(|texts| Draft::new(LabelStyle::Value, texts)));
    let lines = block_lines(layout).into_iter().zip(drafts);
    lines.flat_map(|(line, draft)| line.pack(&[draft])).collect()
}
