//! The thin lines of the nodes that a picture is not about. Adjacent nodes in the same state share
//! one line.
use super::backoff::hint_in_step;
use super::lane::{Lane, Thin};
use crate::content::labels;
use crate::content::labels::caret_names;
use crate::content::message_label::MessageLabel;
use crate::content::side::Panel;
use crate::content::style::RoleStyle;
use crate::context::Context;
use crate::context::run::progress_of;
use causes::evidence::BackoffPart;
use cluster::event::LogEvent;
use cluster::view::NodeView;
use i18n::keys;
use raft_core::NodeId;

/// The form of the lanes that a picture is not about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Bystanders {
    Thin,
    Full,
}

/// Returns whether no lane may move, as during a goal or a repair. A thin line then opens
/// only if a focus has made it.
fn has_fixed_lanes(context: &Context) -> bool {
    let is_fixed = context.is_anchored()
        || context.repair_scope().is_some()
        || context.composition().is_some();
    is_fixed && !context.rules.is_focused
}

/// Returns the nodes that neither the focus nor the Storage diagram has chosen.
pub(super) fn unchosen(context: &Context) -> Vec<NodeId> {
    let chosen = context.chosen_nodes();
    context.run.nodes.iter().map(|node| node.id).filter(|node| !chosen.contains(node)).collect()
}

/// Returns the nodes that have no part in what the picture is about.
pub(super) fn bystanders(
    context: &Context,
    featured: Option<&[NodeId]>,
    label: Option<&MessageLabel>,
) -> Vec<NodeId> {
    let Some(mut kept) = featured.map(<[NodeId]>::to_vec) else {
        return Vec::new();
    };
    // Opened lanes need the height, so they keep only the featured nodes too. A message's route
    // can still end at a thin line.
    if context.look.focus.is_empty() && !has_fixed_lanes(context) {
        // A card is about its evidence, but a Predict question is only about its message.
        if context.deciding_message.is_none() {
            kept.extend(context.run.evidence.nodes());
        }
        kept.extend(label.iter().flat_map(|label| [label.from, label.to]));
    }
    let is_bystander = |node: &&NodeView| !kept.contains(&node.id) && !context.is_opened(node);
    context.run.nodes.iter().filter(is_bystander).map(|node| node.id).collect()
}

/// Keeps full lanes for the bystanders, but removes their strips, captions and tint.
pub(super) fn with_quiet_lanes(lanes: Vec<Lane>, bystanders: &[NodeId]) -> Vec<Lane> {
    let is_quiet = |lane: &Lane| bystanders.contains(&lane.node) && !lane.is_selected;
    lanes.into_iter().map(|lane| if is_quiet(&lane) { quiet(lane) } else { lane }).collect()
}

/// Turns the lanes of the bystanders into thin lines. The selected node keeps its lane, unless the
/// lanes are fixed or chosen.
pub(super) fn with_thin_lines(
    context: &Context,
    lanes: Vec<Lane>,
    bystanders: &[NodeId],
    side: &[Panel],
) -> Vec<Lane> {
    let is_bystander = |lane: &Lane| bystanders.contains(&lane.node);
    let has_strip = lanes.iter().any(|lane| !is_bystander(lane) && lane.progress.is_some());
    // Nodes do not share a line beside a count, in which each voter needs its own row. Nor do they
    // beside a focus or on the way to a card, because shared lines would keep splitting.
    let opens = !has_fixed_lanes(context) && !context.rules.is_focused;
    let may_share = opens
        && context.room.reserved.is_none()
        && side.iter().all(|it| matches!(it, Panel::Machines(_)));
    let mut groups: Vec<Vec<Lane>> = Vec::new();
    for lane in lanes {
        let joins = |above: &Lane| {
            may_share
                && is_bystander(above)
                && is_bystander(&lane)
                && is_like(context, above, &lane)
        };
        match groups.last_mut() {
            Some(group) if group.last().is_some_and(joins) => group.push(lane),
            _ => groups.push(vec![lane]),
        }
    }
    let mut lines = Vec::new();
    for mut group in groups {
        if group.iter().all(|lane| is_bystander(lane) && !(opens && lane.is_selected)) {
            let first = group.remove(0);
            lines.push(thin_line(context, first, group, has_strip));
        } else {
            lines.extend(group);
        }
    }
    lines
}

/// Returns whether a lane can share a thin line with the lane above: their IDs are consecutive, no
/// partition separates them, and their state is the same.
fn is_like(context: &Context, above: &Lane, lane: &Lane) -> bool {
    let look = |lane: &Lane| {
        let node = context.run.node(lane.node)?;
        let status = lane.head.status.as_ref().map(|status| status.wordings.clone());
        Some((
            lane.head.role.text.clone(),
            node.term,
            status,
            node.log,
            &node.kv,
            matched(context, lane),
        ))
    };
    lane.node == above.node + 1 && !lane.starts_side && look(above) == look(lane)
}

fn matched(context: &Context, lane: &Lane) -> Option<u64> {
    let leader = context.shown_leader().filter(|it| it.id != lane.node)?;
    Some(progress_of(leader, lane.node)?.matched)
}

fn thin_line(context: &Context, lane: Lane, others: Vec<Lane>, has_strip: bool) -> Lane {
    let head = &lane.head;
    let name = match others.last() {
        Some(last) => format!("{}–{}", head.name, labels::node(last.node)),
        None => head.name.clone(),
    };
    let role = context.run.node(lane.node).map(|node| context.run.role_key(node));
    let is_follower = role == Some(keys::ROLE_FOLLOWER);
    let mut parts = vec![match head.style {
        _ if others.is_empty() => head.role.text.clone(),
        RoleStyle::Follower if is_follower => context.text(keys::PICTURE_THIN_FOLLOWERS),
        RoleStyle::Learner => context.text(keys::PICTURE_THIN_LEARNERS),
        _ => head.role.text.clone(),
    }];
    parts.extend(head.status.iter().flat_map(|status| status.wordings.last().cloned()));
    if context.run.nodes.iter().any(|node| node.term > head.current_term) {
        parts.push(head.term.text.clone());
    }
    let comma = context.text(keys::SPOKEN_COMMA);
    let wordings = (1..=parts.len()).rev().map(|count| parts[..count].join(&comma)).collect();
    // During a repair or beside a focus, the headline can be about a thin line, and its
    // acknowledgement must show.
    let is_in_repair = context.repair_scope().is_some()
        || context.composition().is_some() && !context.rules.is_focused;
    let is_narrated = is_in_repair || context.rules.is_focused;
    let [match_name, _] = caret_names(context.look.depth);
    let shows_match = has_strip && context.is_etcd_view() || is_narrated && lane.progress.is_some();
    let mut matched = match matched(context, &lane) {
        Some(index) if shows_match => Some(format!("{match_name} {index}")),
        _ => None,
    };
    let lit_word =
        |slot: usize| lane.progress.as_ref()?.words[slot].as_ref().filter(|it| it.is_lit);
    let mut is_match_lit = is_narrated && lit_word(2).is_some();
    if let Some(next) = lit_word(3).filter(|_| !is_match_lit && has_backed_off(context, &lane)) {
        (matched, is_match_lit) = (Some(next.text.clone()), true);
    } else if is_in_repair && let Some(hint) = hint_of_step(context, &lane) {
        (matched, is_match_lit) = (Some(hint), true);
    }
    let thin =
        Thin { name, wordings, matched, is_match_lit, opens: !has_fixed_lanes(context), others };
    Lane { thin: Some(thin), is_tinted: lane.is_tinted && is_in_repair, ..quiet(lane) }
}

/// Returns whether this step has handled a rejection by a node that is outside the focus.
fn has_backed_off(context: &Context, lane: &Lane) -> bool {
    let is_own = |event: &LogEvent| matches!(event, LogEvent::RejectHandled { follower, .. } if *follower == lane.node);
    context.rules.is_focused && context.run.log_events().any(is_own)
}

/// Returns the shortest wording of the hint that this step has sent or handled.
fn hint_of_step(context: &Context, lane: &Lane) -> Option<String> {
    hint_in_step(context, lane.node)?;
    let caption = lane.captions.iter().find(|it| it.part == Some(BackoffPart::Hint))?;
    caption.beside.last().cloned()
}

/// Removes a lane's strip, backoff, deleted entries, captions and tint.
fn quiet(lane: Lane) -> Lane {
    Lane {
        progress: None,
        backoff: None,
        search: None,
        deleted: None,
        hints: Vec::new(),
        narrated_command: None,
        speaks: false,
        is_tinted: false,
        ..lane
    }
}
