//! Gives the `diagram` crate its input from the store.
#[cfg(test)]
mod tests;

use super::source::involved_nodes;
use super::{Scene, highlights, inspected};
use crate::store::Store;
use crate::store::lesson::Lesson;
use crate::store::playback::Playback;
use crate::store::prefs::Theme;
use crate::store::screen::SourceLayout;
use analysis::evidence::deliveries;
use diagram::context::{DiagramContext, RunSize, latest_requests, logs_before_advance};
use diagram::transit::Traffic;
use diagram::{AnimationTiming, DiagramVm, PaneSize, from_context};

/// Returns the timing for the current step. Nothing is animated after a seek or if the user
/// prefers reduced motion.
pub(crate) fn timing(scene: Scene, playback: &Playback) -> AnimationTiming {
    let position = scene.position();
    let is_seek = !playback.playing && playback.seek_target == Some(position);
    AnimationTiming { position, is_animated: !is_seek && !playback.has_reduced_motion() }
}

/// Builds the log diagram for the current position, including the timing of its animations.
pub fn log_diagram(store: &Store, size: PaneSize) -> DiagramVm {
    DiagramVm {
        timing: timing(store.scene(), &store.playback),
        ..from_context(&context(store), size)
    }
}

fn traffic(store: &Store) -> Traffic {
    let mut traffic = Traffic::new(&store.run.timeline);
    traffic.is_moving = store.playback.playing && !store.playback.has_reduced_motion();
    traffic.is_one_step = store.playback.is_animating_step();
    if store.run.shown_question().is_some() || store.screen().is_first_visit() {
        traffic.losses.clear();
    }
    traffic
}

/// Returns the context for the store's current position.
pub fn context(store: &Store) -> DiagramContext<'_> {
    let (card, lesson) = (store.run.shown_question(), store.study.lesson.as_ref());
    let outcome = card.and_then(|card| super::predict::outcome(store.lab(), card));
    let lab = outcome.as_ref().map_or(store.lab(), |it| it.lab);
    let (messages, events) = if let Some(card) = card {
        // Other messages and the last step's changes would distract, or hint at the answer.
        let asked = card.question.message.as_ref().map(|message| message.id);
        let mut messages = store.lab().messages();
        messages.retain(|message| Some(message.id) == asked);
        (messages, outcome.as_ref().map_or(&[][..], |it| it.events))
    } else if store.screen().is_first_visit() {
        // A first-time visitor sees a still diagram, without messages or highlights.
        Default::default()
    } else {
        (lab.messages(), store.run.timeline.events())
    };
    let subject = store.screen().subject();
    let is_at_card = lesson.is_some_and(|it| it.query(&store.run.timeline).is_some());
    let narrated_nodes = if is_at_card || card.is_some() {
        subject.nodes.clone()
    } else {
        store.playback.narrated_nodes(&store.run)
    };
    DiagramContext {
        traffic: traffic(store),
        requests: latest_requests(store.lab()),
        nodes: outcome.map_or_else(|| lab.nodes(), |it| it.nodes),
        messages,
        cuts: lab.cuts(),
        events,
        // Playback cannot afford to replay steps in every frame.
        logs_before: if store.playback.playing || events.is_empty() || card.is_some() {
            Vec::new()
        } else {
            logs_before_advance(&store.run.timeline)
        },
        evidence: store.screen().evidence(),
        // A question of Predict can hold back the events that tell the effect.
        deliveries: if card.is_some() { Vec::new() } else { deliveries(lab, events) },
        probe: lab.probe(),
        election_tick: lab.config().map_or(0, |config| config.election_tick),
        entries: lab,
        display_ms: store.playback.display_ms,
        read_only: !store.screen().accepts_input(),
        selected: store.screen().highlighted_node(),
        selected_message: store.selection.message,
        hovered: store.selection.hovered,
        expanded: store.selection.expanded.clone(),
        locale: store.locale(),
        depth: store.screen().depth(),
        large_type: store.view.prefs.large_text || store.view.prefs.theme == Theme::Projector,
        run_size: RunSize::new(&store.run.timeline),
        run_plan: store.run.plan(),
        lesson_plan: lesson.map(|it| it.plan(store.locale())).unwrap_or_default(),
        is_presenting: store.view.presentation.presenting,
        is_trace: lab.recording().is_some(),
        has_open_question: card.is_some_and(|card| card.reply.is_none())
            || lesson.is_some_and(Lesson::has_open_question),
        in_lesson: store.screen().is_studying(),
        min_last_index: card.map_or(0, |_| {
            let logs = store.lab().node_summaries().into_iter();
            logs.map(|node| node.log.last).max().unwrap_or(0)
        }),
        is_predicting: card.is_some(),
        holds_back_answers: store.screen().holds_back_answers(),
        narrated_nodes,
        subject,
        shown_layers: store.screen().shown_layers(),
        offers_why: store.screen().offers_why(),
        shown_nodes: (store.screen().source_layout() == Some(SourceLayout::Columns))
            .then(|| involved_nodes(store.scene(), &store.playback)),
        highlights: card
            .map_or_else(|| highlights::of_lesson(&store.study), highlights::of_question),
        inspected: inspected::of_open_tab(
            store.scene(),
            store.screen(),
            &store.playback,
            &store.selection,
            store.view.prefs,
        ),
    }
}
