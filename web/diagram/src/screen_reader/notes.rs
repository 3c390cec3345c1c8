//! The sentences about a node's faults, and about everything that is drawn around its log.
use super::describe_entry;
use crate::client::Exchange;
use crate::context::DiagramContext;
use crate::labels;
use crate::progress::ShownProgress;
use crate::side::Side;
use crate::{Geometry, Layout, dots, durability, head, hops, rejection, struck};
use cluster::view::NodeView;
use i18n::{args, keys};

/// The most removed entries of one log that are read out.
const MAX_STRUCK: usize = 12;

/// Returns a sentence for each fault of a node's links and its machine.
pub(super) fn faults(context: &DiagramContext, node: &NodeView) -> Vec<String> {
    let links = [
        ((true, true), keys::SPOKEN_CUT_OFF),
        ((true, false), keys::SPOKEN_CANNOT_SEND),
        ((false, true), keys::SPOKEN_CANNOT_RECEIVE),
    ];
    let is_cut = |from, to| context.cuts.contains(&(from, to));
    let links = links.into_iter().filter_map(|(cut, key)| {
        let others = context.nodes.iter().map(|other| other.id);
        let ids =
            Vec::from_iter(others.filter(|id| (is_cut(node.id, *id), is_cut(*id, node.id)) == cut));
        (!ids.is_empty())
            .then(|| context.fill(key, args![nodes = labels::nodes(context.locale, &ids)]))
    });
    let machine =
        [(node.paused, keys::SPOKEN_PAUSED), (node.host.disk_stalled, keys::SPOKEN_STALLED)];
    let machine = machine.into_iter().filter(|(applies, _)| node.up && *applies);
    links.chain(machine.map(|(_, key)| context.text(key))).collect()
}

/// Returns a node's faults, and a sentence for each dot, label and other symbol in its lane.
pub(super) fn notes(layout: &Layout, node: &NodeView) -> Vec<String> {
    let context = layout.context;
    let mut notes = faults(context, node);
    notes.extend(Exchange::with(context, node.id).map(|it| it.describe(context)));
    notes.extend(Side::describe_machine(context, node));
    let dots = dots::quorum_dots(context, node, layout.columns);
    notes.extend(dots.into_iter().map(|dots| dots.title));
    let joint = dots::joint_texts(context, node).and_then(|texts| texts.into_iter().next());
    let vote = durability::vote_texts(context, node).map(|[long, _]| long);
    let labels = joint.into_iter().chain(vote).chain(ready(context, node));
    notes.extend(labels.map(|label| format!("{label}.")));
    notes.extend(rejections(layout, node));
    notes.extend(struck_entries(layout, node));
    if context.is_etcd_view() {
        let stale = context.storage(node).stale;
        let describe = |entry| describe_entry(context, keys::SPOKEN_STALE, node.id, entry);
        notes.extend(stale.iter().map(describe));
    }
    let index = context.last_unknowingly_committed_index(node);
    if index > 0 {
        notes.push(context.fill(keys::SPOKEN_COMMITTED_ELSEWHERE, args![index]));
    }
    notes
}

/// Lists the work in a node's Ready, unless its host is idle or the diagram hides that work.
fn ready(context: &DiagramContext, node: &NodeView) -> Option<String> {
    let is_shown = node.up && context.shows_ready();
    let work = is_shown.then(|| head::ready_texts(context, node))?;
    let longest = Vec::from_iter(work.iter().map(|texts| texts[0].as_str()));
    (!longest.is_empty()).then(|| format!("Ready: {}", longest.join(", ")))
}

/// Describes the labels of a rejection and the hops of a repair.
fn rejections(layout: &Layout, node: &NodeView) -> Vec<String> {
    let (context, progress) = (layout.context, ShownProgress::new(layout, node));
    // Beside a table, the words would be fewer and split over two lines.
    let geometry = &Geometry { table_width: 0, ..*layout.geometry };
    let labels =
        rejection::annotations(&Layout { geometry, ..*layout }, node, progress.as_ref()).notes;
    let sentence =
        |text: &String| text.clone() + if text.ends_with(['?', '？']) { "" } else { "." };
    let mut notes = Vec::from_iter(labels.iter().map(|it| sentence(&it.draft.texts[0])));
    notes.extend(
        context.evidence.repair(node.id).into_iter().flat_map(|it| hops::describe(context, it)),
    );
    notes
}

fn struck_entries(layout: &Layout, node: &NodeView) -> Vec<String> {
    let context = layout.context;
    let Some(removal) = context.evidence.struck(node.id).map(|it| &it.removal) else {
        return Vec::new();
    };
    let shown = removal.entries.iter().take(MAX_STRUCK);
    let mut notes =
        Vec::from_iter(shown.map(|it| describe_entry(context, keys::SPOKEN_STRUCK, node.id, it)));
    let torn = removal.is_torn.then(|| struck::torn_texts(context));
    let causes = torn.into_iter().chain([struck::cause(context, removal)]);
    notes.extend(
        causes.filter(|_| context.shows_verdicts()).map(|texts| context.sentence(&texts[..1])),
    );
    notes
}
