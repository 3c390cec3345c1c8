//! The sentences about a node's faults, and about everything that is drawn around its log.
use crate::content::entries::Entry;
use crate::content::labels;
use crate::content::side::Panel;
use crate::context::Context;
use crate::context::variables::Slice;
use crate::logs::content::backoff::Probes;
use crate::logs::content::caption::Anchor;
use crate::logs::content::deleted::Deleted;
use crate::logs::content::lane::Lane;
use crate::logs::content::picture::Picture;
use crate::storage::content::{self as places, Places, State};
use cluster::view::NodeView;
use i18n::{args, keys};

/// The most removed entries of one log that are read out.
const MAX_DELETED: usize = 12;

/// Returns a sentence for each fault of a node's links and its machine.
pub(super) fn faults(context: &Context, node: &NodeView) -> Vec<String> {
    let links = [
        ((true, true), keys::SPOKEN_CUT_OFF),
        ((true, false), keys::SPOKEN_CANNOT_SEND),
        ((false, true), keys::SPOKEN_CANNOT_RECEIVE),
    ];
    let is_cut = |from, to| context.run.cuts.contains(&(from, to));
    let links = links.into_iter().filter_map(|(cut, key)| {
        let others = context.run.nodes.iter().map(|other| other.id);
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

/// Returns a node's faults, and a sentence for each mark and caption in its lane.
pub(super) fn notes(picture: &Picture, lane: &Lane, node: &NodeView) -> Vec<String> {
    let context = picture.context;
    let sentence = |words: &String| context.sentence(std::slice::from_ref(words));
    let mut notes = faults(context, node);
    notes.extend(lane.client.iter().map(|client| client.description.clone()));
    for panel in &picture.side {
        if let Panel::Machines(machines) = panel {
            let own = machines.iter().filter(|machine| machine.node == node.id);
            notes.extend(own.map(|machine| machine.description.clone()));
        }
    }
    notes.extend(lane.ready.first().map(sentence));
    notes.extend(lane.call_changes.iter().filter_map(|it| it.first()).map(sentence));
    if let Some(variables) = &lane.variables {
        let slice = |it: &Slice| format!("{} {}", it.name, labels::range(it.span));
        notes.extend(variables.slices.iter().map(|it| sentence(&slice(it))));
        notes.extend(variables.carets.iter().map(|it| sentence(&it.label)));
    }
    notes.extend(lane.backoff.iter().map(|backoff| rejected_indexes(context, backoff)));
    notes.extend(lane.deleted.iter().flat_map(|deleted| deleted_entries(context, deleted)));
    notes.extend(lane.places.iter().flat_map(|places| three_rows(context, places)));
    for caption in &lane.captions {
        let wording = match caption.anchor {
            // The table of entries has every command.
            Anchor::Command(_) => None,
            Anchor::Deleted => caption.beside.first(),
            _ => caption.elsewhere.first().or(caption.beside.first()),
        };
        notes.extend(wording.map(sentence));
    }
    for (index, key) in lane.values.dashed_bars.into_iter().flatten() {
        notes.push(sentence(&context.fill(key, args![index])));
    }
    notes
}

fn rejected_indexes(context: &Context, backoff: &Probes) -> String {
    let indexes = Vec::from_iter(backoff.rejected.iter().map(u64::to_string));
    let list = indexes.join(&context.text(keys::WORD_LIST));
    context.fill(keys::SPOKEN_REJECTED_AT, args![list])
}

fn deleted_entries(context: &Context, deleted: &Deleted) -> Vec<String> {
    let key = match (deleted.is_stale, deleted.is_lost) {
        (true, _) => keys::SPOKEN_STALE,
        (_, true) => keys::SPOKEN_LOST,
        _ => keys::SPOKEN_STRUCK,
    };
    let describe =
        |it: &Entry| context.fill(key, args![index = it.index, term = it.term, value = it.command]);
    let mut sentences = Vec::from_iter(deleted.entries.iter().take(MAX_DELETED).map(describe));
    let (first, last) = deleted.span;
    if first + sentences.len() as u64 <= last {
        sentences.push(context.fill(keys::SPOKEN_MORE_STRUCK, args![index = last]));
    }
    sentences
}

/// Returns a sentence for each row of an opened lane, for its HardState and for its move.
fn three_rows(context: &Context, places: &Places) -> Vec<String> {
    let describe = |(entry, state): &(Entry, State)| {
        let key = match state {
            State::Current if entry.is_synced => keys::SPOKEN_PLACE_ENTRY,
            State::Current => keys::SPOKEN_PLACE_WRITTEN,
            State::Stale => keys::SPOKEN_PLACE_STALE,
            State::Lost => keys::SPOKEN_PLACE_LOST,
            State::Torn => keys::SPOKEN_PLACE_TORN,
        };
        context.fill(key, args![index = entry.index, term = entry.term, value = entry.command])
    };
    let mut sentences = Vec::new();
    for (number, row) in places.rows.iter().enumerate() {
        let mut parts = Vec::from_iter(row.snapshot.iter().map(|it| it.wordings[0].clone()));
        parts.extend(row.tail.iter().chain(&row.remains).map(describe));
        if parts.is_empty() {
            parts.push(context.text(keys::PICTURE_VALUE_NONE));
        }
        let (name, text) = (places::name(number), parts.join(&context.text(keys::SPOKEN_COMMA)));
        sentences.push(context.fill(keys::WORD_LABELLED, args![name, text]));
        sentences.extend(row.caption.first().cloned());
    }
    sentences.extend(places.hard_state.first().cloned());
    if let Some(moved) = &places.moved {
        let (place, text) = (places::name(moved.to), &moved.wordings[0]);
        sentences.push(context.fill(keys::SPOKEN_MOVE, args![place, text]));
    }
    sentences.into_iter().map(|words| context.sentence(&[words])).collect()
}
