//! Builds the input of the `diagram` crate from the store.
pub(super) mod highlights;
pub(super) mod inspected;
mod named;
mod probes;
#[cfg(test)]
mod tests;

use super::Scene;
use crate::mode::{PageLayout, SourceLayout};
use crate::store::Store;
use crate::store::base::prefs::Theme;
use crate::store::run::playback::Playback;
use crate::store::run::selection::calls::SelectedCall;
use crate::store::study::lesson::Lesson;
use crate::store::study::predict::QuestionCard;
use crate::view_model::inspect::source::picture::involved_nodes;
use crate::view_model::network::drawing::{network_context, network_diagram};
use causes::calls::{AtCall, SourceTarget};
use causes::evidence::deliveries;
use cluster::event::Event;
use cluster::view::MessageView;
use course::lesson::LEAVES_OUT;
use diagram::context::{
    Audience, DiagramContext, Impairments, LastSent, LessonContext, Mode, Narrated, OwnStep,
    RunContext, RunKind, SelectionContext, latest_requests, logs_before_advance,
};
use diagram::disclosure::{Disclosure, Quiz};
use diagram::focus::acting_nodes;
use diagram::inspected::Inspected;
use diagram::recent::Recent;
use diagram::subject::{Diagram, Subject};
use diagram::transit::Traffic;
use diagram::{AnimationTiming, Demand, DiagramVm, MAX_LARGE_LANES, PaneSize, from_context};
use named::{featured_on_slide, named_writes, quoted_entries, removal_on_slide};
use raft_core::NodeId;

/// Returns the timing for the current step. Nothing is animated after a seek or if the user
/// prefers reduced motion.
pub(crate) fn timing(scene: Scene, playback: &Playback) -> AnimationTiming {
    let position = scene.position();
    let is_seek = !playback.is_playing() && playback.seek_target == Some(position);
    AnimationTiming { position, is_animated: !is_seek && !playback.has_reduced_motion() }
}

/// Builds the log diagram for the current position, with the timing of its animations and the
/// drawing of the network.
pub fn log_diagram(store: &Store, size: PaneSize) -> DiagramVm {
    let context = context(store);
    let network = network_diagram(store, &context);
    let timing = timing(store.scene(), &store.playback);
    let lanes = match store.screen().diagram().diagram {
        Diagram::Backoff => probes::backoff_diagram(store.scene(), store.screen(), size),
        _ => logs(store, context, size),
    };
    DiagramVm { timing, network, ..lanes }
}

/// Draws the logs. Beside the source, they are those that the selected call finds, or those at the
/// line to which the user has stepped.
fn logs(store: &Store, context: DiagramContext, size: PaneSize) -> DiagramVm {
    let selected =
        store.screen().source_layout().and_then(|_| store.playback.call_at_rest(&store.run));
    let Some(SelectedCall { step, index, .. }) = &selected else {
        return from_context(&context, size);
    };
    let (calls, labs) = (&step.calls, step.before.as_ref().map(|before| [before, store.lab()]));
    let (reach, at_call) = match store.playback.subject(&store.run) {
        Some(SourceTarget::Line(cursor)) => {
            let reach = calls.reach_at(cursor);
            (reach, labs.and_then(|labs| AtCall::within(calls, reach, labs)))
        }
        _ => {
            let reach = calls.reach_through(calls.opening(*index));
            (reach, labs.and_then(|labs| AtCall::new(calls, *index, labs)))
        }
    };
    let Some(at_call) = &at_call else { return from_context(&context, size) };
    // This shortens its lifetime, so that it can borrow `at_call`.
    let mut context: DiagramContext = context;
    context.show_call(calls, reach, at_call, inspected::at_call(calls, *index, at_call));
    from_context(&context, size)
}

fn traffic(store: &Store) -> Traffic {
    let mut traffic = Traffic::new(&store.run.timeline);
    traffic.is_moving = store.playback.is_playing() && !store.playback.has_reduced_motion();
    if store.shown_question().is_some() || store.screen().is_first_visit() {
        traffic.losses.clear();
    }
    traffic
}

fn audience(store: &Store) -> Audience {
    let prefs = store.view.prefs;
    let offers = store.offers();
    let is_in_deck = offers.page.layout == PageLayout::Embed && prefs.theme == Theme::Projector;
    if offers.lecture.is_projected || is_in_deck {
        Audience::Room
    } else if prefs.large_text || prefs.theme == Theme::Projector {
        Audience::LargeType
    } else {
        Audience::Desk
    }
}

fn quiz(store: &Store) -> Quiz {
    match store.shown_question() {
        Some(card) if card.reply.is_none() => Quiz::PredictAsks,
        Some(_) => Quiz::PredictExplains,
        None if store.study.lesson.as_ref().is_some_and(Lesson::shows_premise) => Quiz::LessonAsks,
        None if store.screen().holds_back_answers() => Quiz::PredictWatches,
        None => Quiz::None,
    }
}

/// Returns only the message that a Predict question is about, because others would distract.
fn asked_messages(store: &Store, card: &QuestionCard) -> Vec<MessageView> {
    let asked = card.question.message.as_ref().map(|message| message.id);
    let mut messages = store.lab().messages();
    messages.retain(|message| Some(message.id) == asked);
    messages
}

fn longest_log(store: &Store) -> u64 {
    store.lab().node_summaries().iter().map(|node| node.log.last).max().unwrap_or(0)
}

/// Returns the messages to draw and the events to highlight. `outcome` has the events of an
/// answered Predict question.
fn messages_and_events<'a>(
    store: &'a Store,
    outcome: Option<&'a [Event]>,
) -> (Vec<MessageView>, &'a [Event]) {
    if let Some(card) = store.shown_question() {
        // The last step's changes would distract, or hint at the answer.
        (asked_messages(store, card), outcome.unwrap_or_default())
    } else if store.screen().is_first_visit() {
        // A first-time visitor sees a still diagram, without messages or highlights.
        Default::default()
    } else if store.playback.is_streaming(&store.run) {
        // The changes of single steps would only flicker.
        (store.lab().messages(), &[])
    } else {
        (store.lab().messages(), store.run.timeline.events())
    }
}

/// Returns the values to highlight on a card: those that its script or its answer names, and the
/// inspector field that it shows.
fn named_on_card(store: &Store, subject: &Subject) -> Inspected {
    let mut named = inspected::of_card(store.scene(), store.screen(), &store.selection);
    named.0.extend(&subject.values.0);
    named
}

/// Returns the context for the store's current position.
pub fn context(store: &Store) -> DiagramContext<'_> {
    let mut context = live_context(store);
    if let Some(picture) = store.screen().illustration().stored_view() {
        picture.restore(&mut context, store.selection.is_user_selected);
        if let Some(layers) = picture.lesson_layers() {
            context.lesson.disclosure = Disclosure::new(quiz(store), layers);
        }
    }
    if context.lesson.own_step == Some(OwnStep::Shown) && !is_beside_source(store) {
        if context.run.evidence.struck.is_empty() {
            context.run.evidence.struck = Vec::from_iter(removal_on_slide(store, &context));
        }
        context.subject.featured = featured_on_slide(store, &context);
    } else if is_crowded_summary(store, &context) {
        let leader = context.run.leaders().first().map(|leader| leader.id);
        context.subject.featured =
            leader.map(|it| [&[it], &context.subject.mentioned[..]].concat());
    }
    context
}

/// Returns whether a lesson's summary, which is about no node, has too many lanes for large text.
fn is_crowded_summary(store: &Store, context: &DiagramContext) -> bool {
    let is_summary = store.study.lesson.as_ref().is_some_and(|it| it.anchor().name == LEAVES_OUT);
    let is_crowded =
        context.audience == Audience::Room && context.run.nodes.len() > MAX_LARGE_LANES;
    is_summary && is_crowded && shows_card(store)
}

/// Returns whether the run is at the position of a lesson's card.
fn is_at_card(store: &Store) -> bool {
    store.study.lesson.as_ref().is_some_and(|it| it.query(&store.run.timeline).is_some())
}

/// Returns whether the diagram is laid out as a card. A goal, a challenge and a run that has moved
/// away from its card are laid out as free play.
fn shows_card(store: &Store) -> bool {
    is_at_card(store) && !store.study.lesson.as_ref().is_some_and(Lesson::is_on_goal_card)
}

fn is_beside_source(store: &Store) -> bool {
    store.screen().source_layout() == Some(SourceLayout::Columns)
}

fn live_context(store: &Store) -> DiagramContext<'_> {
    let mut subject = store.screen().illustration().subject();
    let lesson = lesson_context(store, &subject);
    let narrated = narrated(store, &subject, lesson.mode);
    if lesson.mode == Mode::FreePlay || is_beside_source(store) {
        subject.featured = None;
    }
    let choice = store.screen().diagram();
    (subject.diagram, subject.focus) = (choice.diagram, choice.focus);
    // A node of the focus can join the cluster at a later step.
    subject.focus.retain(|node| store.run.node(*node).is_some());
    crate::subject::add_commands(&mut subject, &super::lecture::own_words(store));
    DiagramContext {
        run: run_context(store, lesson.mode),
        selection: selection_context(store),
        network: network_context(store),
        lesson,
        subject,
        narrated,
        locale: store.locale(),
        depth: store.screen().depth(),
        audience: audience(store),
    }
}

fn narrated(store: &Store, subject: &Subject, mode: Mode) -> Narrated {
    if shows_card(store) || store.shown_question().is_some() {
        return Narrated { nodes: subject.nodes.clone(), ..Narrated::default() };
    }
    if is_at_card(store) || store.screen().is_first_visit() {
        return Narrated::default();
    }
    let (playback, depth) = (&store.playback, store.screen().depth());
    let description = playback.narrated_step(&store.run, depth);
    let is_current = playback.narrated_position(&store.run) == store.position();
    // On the way to a card, the card's text takes the place of the headline.
    let has_headline = mode == Mode::FreePlay || store.study.has_left_card(&store.run);
    let mut narrated = Narrated::of_headline(&description);
    if has_headline
        && !description.is_event
        && let Some(result) = store.screen().conclusion(playback, &description)
    {
        let (holder, entry) = quoted_entries(store.lab(), &result.headline).pop().unzip();
        let indexes = named_writes(store.lab(), &result);
        narrated = Narrated { nodes: result.nodes, entry, holder, indexes, ..Narrated::default() };
    }
    // The commands of steady writes mean nothing, so one is quoted only if the headline quotes it.
    let headline = || description.render(store.locale(), description.headline);
    if store.run.is_under_load() && quoted_entries(store.lab(), &headline()).is_empty() {
        narrated.entry = None;
    }
    narrated.has_letters = !store.screen().illustration().lettered_backoff(playback).is_empty();
    narrated.is_step &= has_headline && is_current;
    narrated.is_leading = has_headline && store.screen().illustration().follows_headline();
    if !narrated.is_leading && !description.is_quiet() {
        narrated.nodes = acting_nodes(&store.run.timeline);
    }
    if !has_headline {
        narrated.indexes.clear();
    }
    narrated
}

fn run_context(store: &Store, mode: Mode) -> RunContext<'_> {
    let card = store.shown_question();
    let outcome =
        card.and_then(|card| crate::view_model::learn::predict::outcome(store.lab(), card));
    let lab = outcome.as_ref().map_or(store.lab(), |it| it.lab);
    let (messages, events) = messages_and_events(store, outcome.as_ref().map(|it| it.events));
    let is_still = is_at_card(store) || card.is_some() || store.screen().is_first_visit();
    let evidence = store.screen().illustration().evidence(&store.playback);
    let mut recent = Recent::new(&store.run.timeline);
    recent.is_drawn = evidence.is_summary;
    let nodes = outcome.map_or_else(|| lab.nodes(), |it| it.nodes);
    RunContext {
        last_sent: LastSent::of(lab, &nodes),
        nodes,
        messages,
        traffic: traffic(store),
        requests: latest_requests(store.lab()),
        cuts: status::Links::of(&lab.links()).cuts,
        network_faults: lab.network_faults(),
        impairments: Impairments::of(lab),
        events,
        // Finding the earlier logs replays steps, which is too slow for every frame of playback.
        logs_before: if store.playback.is_between_stops() || events.is_empty() || card.is_some() {
            Vec::new()
        } else {
            logs_before_advance(&store.run.timeline)
        },
        evidence,
        // A Predict question can withhold the events from which a delivery's effect is derived.
        deliveries: if card.is_some() { Vec::new() } else { deliveries(lab, events) },
        probe: lab.probe(),
        election_tick: lab.config().map_or(0, |config| config.election_tick),
        entries: lab,
        display_ms: store.playback.display_ms,
        kind: RunKind::new(lab),
        violations: lab.violations(),
        recent: if mode == Mode::FreePlay && !is_still { recent } else { recent.without_marks() },
    }
}

fn selection_context(store: &Store) -> SelectionContext {
    let (scene, screen, selection) = (store.scene(), store.screen(), &store.selection);
    let node = screen.highlighted_node();
    SelectionContext {
        node,
        // After the user has acted on a node, it stays selected only so that the buttons still
        // apply to it. If it is a deposed leader, the diagram should not prefer its `Progress`.
        preferred_leader: if selection.has_acted && !shows_card(store) { None } else { node },
        message: selection.message,
        hovered: selection.hovered,
        expanded: selection.expanded.clone(),
        inspected: inspected::of_open_tab(scene, screen, &store.playback, selection),
        call: None,
        variables: None,
        shown_nodes: screen.source_layout().map(|_| involved_nodes(scene, &store.playback)),
        read_only: !screen.offers.actions.accepts_input,
        offers_why: screen.offers_why(),
        has_legend_link: screen.offers.actions.has_legend_link,
    }
}

/// Returns the nodes that a question is about, if its pane is small. Returns `None` if the question
/// is about all nodes, or if its card already chooses which nodes keep their lanes.
fn asked_nodes(store: &Store, subject: &Subject) -> Option<Vec<NodeId>> {
    if !store.screen().has_small_question_pane() || subject.featured.is_some() {
        return None;
    }
    let is_about_all = match store.shown_question() {
        Some(card) => card.question.kind == predict::Kind::Commit,
        None => subject.mentioned.is_empty() || store.study.lesson.as_ref()?.asks_for_node(),
    };
    (!is_about_all).then(|| [&subject.nodes[..], &subject.mentioned].concat())
}

/// Returns the layout demand of the card that a presenter has left by acting or stepping. Keeping
/// it avoids the layout of free play, which would change every lane and cell in front of the class.
fn live_slide(store: &Store) -> Option<Demand> {
    if !store.offers().lecture.is_projected || !store.study.has_left_card(&store.run) {
        return None;
    }
    Some(store.study.lesson.as_ref()?.demand()?.for_live_run())
}

fn lesson_context(store: &Store, subject: &Subject) -> LessonContext {
    let (card, lesson) = (store.shown_question(), store.study.lesson.as_ref());
    let planned = lesson.and_then(Lesson::destination).cloned().or_else(|| live_slide(store));
    // In a small pane, a Predict question is laid out as a card, because the rows that free play
    // reserves would not fit.
    let is_card = shows_card(store) || card.is_some() && store.screen().has_small_question_pane();
    let mode = if is_card || planned.is_some() { Mode::Card } else { Mode::FreePlay };
    let has_own_layout = is_at_card(store) || is_beside_source(store);
    let stretch = lesson.map(|it| it.stretch(!has_own_layout)).unwrap_or_default();
    LessonContext {
        mode,
        is_open: lesson.is_some(),
        stretch: if mode == Mode::Card { stretch.demands } else { Default::default() },
        own_step: if mode == Mode::FreePlay {
            store.screen().illustration().own_step()
        } else {
            None
        },
        goal: if mode == Mode::FreePlay && !is_beside_source(store) {
            lesson.and_then(Lesson::pictured_goal).cloned()
        } else {
            None
        },
        is_figure: false,
        shares_pane: stretch.shares_pane,
        is_for_field: lesson.is_some_and(Lesson::is_for_field),
        destination: if has_own_layout { None } else { planned },
        disclosure: Disclosure::new(quiz(store), store.screen().shown_layers()),
        asked_message: card.and_then(|it| it.question.message.as_ref()).map(|it| it.id.0),
        asked_nodes: if is_card { asked_nodes(store, subject) } else { None },
        min_last_index: if card.is_some() { longest_log(store) } else { 0 },
        highlights: card.map_or_else(
            || highlights::of_lesson(&store.study, &store.run.timeline),
            highlights::of_question,
        ),
        // Once the learner moves away from the card, the changes of each step are highlighted
        // instead.
        named: if shows_card(store) { named_on_card(store, subject) } else { Inspected::default() },
    }
}
