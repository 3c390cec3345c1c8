//! Says what the diagram shows: in free play, on a card, in a question and on a slide.
use super::named::{named_writes, newest_leader, quoted_entries, removal_on_slide};
use super::{highlights, inspected};
use crate::mode::{PageLayout, SourceLayout};
use crate::store::Store;
use crate::store::base::prefs::Theme;
use crate::store::screen::illustration::OwnStep;
use crate::store::study::lesson::{Lesson, details_in_lesson};
use crate::view_model::inspect::source::picture::involved_nodes;
use crate::view_model::learn::predict::outcome;
use crate::view_model::lecture::own_words;
use crate::view_model::network::drawing::network_choices;
use course::lesson::LEAVES_OUT;
use diagram::focus::acting_nodes;
use diagram::request::Audience;
use diagram::request::details::Details;
use diagram::request::disclosure::Disclosure;
use diagram::request::highlights::Highlights;
use diagram::request::moment::{Clock, Earlier, Moment};
use diagram::request::narrated::Narrated;
use diagram::request::room::{Fit, Room};
use diagram::request::selection::Selection;
use diagram::request::subject::Subject;
use diagram::{Demand, MAX_LARGE_LANES, PaneSize, Request};
use raft_core::NodeId;

/// Returns the request for the diagram of the store's position, in a pane of this size.
pub fn request(store: &Store, size: PaneSize) -> Request<'_> {
    let mut request = live_request(store, size);
    if let Some(picture) = store.screen().illustration().stored_view() {
        picture.restore(&mut request, &store.selection);
    }
    // A slide without a composition was not made from a picture, so its text says what it needs.
    let is_of_text = own_step(store) == Some(OwnStep::Shown) && request.room.fit == Fit::Tight;
    if is_of_text && request.evidence.struck.is_empty() {
        request.evidence.struck = Vec::from_iter(removal_on_slide(store, &request.subject));
    }
    if is_crowded_summary(store) {
        let mentioned = &request.subject.mentioned[..];
        request.subject.featured = newest_leader(store).map(|it| [&[it], mentioned].concat());
    }
    request
}

/// Returns the request without what a slide has stored.
fn live_request(store: &Store, size: PaneSize) -> Request<'_> {
    let (screen, playback) = (store.screen(), &store.playback);
    let mut subject = screen.illustration().subject();
    let (room, highlights) = (room(store, &subject), highlights_of(store, &subject));
    let narrated = narrated(store, &subject);
    if !is_about_subject(store) || is_beside_source(store) {
        subject.featured = None;
    }
    crate::subject::add_commands(&mut subject, &own_words(store));
    let evidence = screen.illustration().evidence(playback);
    let is_running = playback.is_playing() && !playback.has_reduced_motion();
    Request {
        run: &store.run.timeline,
        moment: moment(store),
        clock: Clock { display_ms: playback.display_ms, is_running },
        look: screen.look(),
        size,
        room,
        locale: store.locale(),
        audience: audience(store),
        subject,
        narrated,
        earlier: earlier(store, evidence.is_summary),
        evidence,
        details: details(store),
        disclosure: disclosure(store),
        highlights,
        selection: selection(store),
        network: network_choices(store),
        backoff: None,
    }
}

fn moment(store: &Store) -> Moment<'_> {
    if let Some(card) = store.shown_question() {
        let message = card.question.message.as_ref().map(|message| message.id.0);
        Moment::Decision { message, outcome: outcome(store.lab(), card) }
    } else if store.screen().is_first_visit() {
        Moment::Still
    } else if store.playback.is_streaming(&store.run) {
        Moment::Streaming
    } else if store.playback.is_between_stops() {
        Moment::Passing
    } else {
        Moment::AfterStep
    }
}

/// A static picture needs no room for earlier steps. A summary of several steps draws them.
fn earlier(store: &Store, is_summary: bool) -> Earlier {
    let is_still =
        is_at_card(store) || store.shown_question().is_some() || store.screen().is_first_visit();
    match (is_still || is_about_subject(store), is_summary) {
        (true, _) => Earlier::Ignored,
        (false, true) => Earlier::Drawn,
        (false, false) => Earlier::Reserved,
    }
}

pub(crate) fn audience(store: &Store) -> Audience {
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

fn disclosure(store: &Store) -> Disclosure {
    match store.shown_question() {
        Some(card) if card.reply.is_none() => {
            Disclosure { leftovers: false, ..Disclosure::NO_VERDICTS }
        }
        Some(_) => Disclosure { forecasts: false, leftovers: false, ..Disclosure::ALL },
        None if store.study.lesson.as_ref().is_some_and(Lesson::shows_premise) => {
            Disclosure::NO_VERDICTS
        }
        // Predict might ask about the next decision.
        None if store.screen().holds_back_answers() => Disclosure::NO_FORECASTS,
        None => Disclosure::ALL,
    }
}

fn details(store: &Store) -> Details {
    let (lesson, is_about_subject) = (store.study.lesson.as_ref(), is_about_subject(store));
    let stored = store.screen().illustration().stored_view();
    let is_of_lesson = lesson.is_some() || stored.is_some_and(|it| it.lesson_layers().is_some());
    Details {
        is_about_subject,
        keeps_paper_values: lesson.is_some_and(Lesson::is_for_field),
        ..if is_of_lesson { details_in_lesson(is_about_subject) } else { Details::default() }
    }
}

fn highlights_of(store: &Store, subject: &Subject) -> Highlights {
    let mut highlights = match store.shown_question() {
        Some(card) => highlights::of_question(card),
        None => highlights::of_lesson(&store.study, &store.run.timeline),
    };
    // Once the learner moves away from the card, the changes of each step are highlighted instead.
    if shows_card(store) {
        highlights.named = inspected::of_card(store.scene(), store.screen(), &store.selection);
        highlights.named.0.extend(&subject.values.0);
    }
    highlights
}

fn room(store: &Store, subject: &Subject) -> Room {
    let (lesson, own_step) = (store.study.lesson.as_ref(), own_step(store));
    let has_own_layout = is_at_card(store) || is_beside_source(store);
    let stretch = lesson.map(|it| it.stretch(!has_own_layout)).unwrap_or_default();
    let goal = lesson.and_then(Lesson::pictured_goal).filter(|_| !is_beside_source(store));
    let is_about_subject = is_about_subject(store);
    // A slide of the lecturer's own run has the content of free play, but the layout of a card.
    let is_own_slide = own_step == Some(OwnStep::Shown);
    Room {
        fit: match goal {
            _ if is_about_subject || is_own_slide => Fit::Tight,
            Some(anchor) => Fit::Anchored(anchor.clone()),
            None => Fit::Steady,
        },
        reserved: if has_own_layout { None } else { planned_room(store) },
        same_scale: if is_about_subject { stretch.demands } else { Default::default() },
        is_pane_shared: stretch.shares_pane,
        essential_nodes: if is_like_card(store) { asked_nodes(store, subject) } else { None },
        // A question and its outcome then have the same columns.
        min_last_index: if store.shown_question().is_some() { longest_log(store) } else { 0 },
        keeps_side: own_step == Some(OwnStep::Left),
        // No author has said which commands such a slide is about.
        prefers_commands: is_own_slide,
    }
}

/// Returns the demand of the card that the run is playing towards, or that a presenter has left.
/// The layout of free play would change every lane and cell in front of the class.
fn planned_room(store: &Store) -> Option<Demand> {
    let lesson = store.study.lesson.as_ref()?;
    let is_live = store.offers().lecture.is_projected && store.study.has_left_card(&store.run);
    let of_left_card = || lesson.demand().filter(|_| is_live).map(Demand::for_live_run);
    lesson.destination().cloned().or_else(of_left_card)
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

fn longest_log(store: &Store) -> u64 {
    store.lab().node_summaries().iter().map(|node| node.log.last).max().unwrap_or(0)
}

fn narrated(store: &Store, subject: &Subject) -> Narrated {
    if shows_card(store) || store.shown_question().is_some() {
        return Narrated { nodes: subject.nodes.clone(), ..Narrated::default() };
    }
    if is_at_card(store) || store.screen().is_first_visit() {
        return Narrated::default();
    }
    let playback = &store.playback;
    let description = playback.narrated_step(&store.run, store.screen().shown());
    let is_current = playback.narrated_position(&store.run) == store.position();
    // On the way to a card, the card's text takes the place of the headline.
    let has_headline = !is_about_subject(store) || store.study.has_left_card(&store.run);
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

fn selection(store: &Store) -> Selection {
    let (scene, screen, selection) = (store.scene(), store.screen(), &store.selection);
    let node = screen.highlighted_node();
    Selection {
        node,
        // After the user has acted on a node, it stays selected only so that the buttons still
        // apply to it. If it is a deposed leader, the diagram should not prefer its `Progress`.
        preferred_leader: if selection.has_acted && !shows_card(store) { None } else { node },
        message: selection.message,
        hovered: selection.hovered,
        expanded: selection.expanded.clone(),
        inspected: inspected::of_open_tab(scene, screen, &store.playback, selection),
        shown_nodes: screen.source_layout().map(|_| involved_nodes(scene, &store.playback)),
        read_only: !screen.offers.actions.accepts_input,
        offers_why: screen.offers_why(),
        has_legend_link: screen.offers.actions.has_legend_link,
    }
}

/// Returns whether a lesson's summary, which is about no node, has too many lanes for large text.
fn is_crowded_summary(store: &Store) -> bool {
    let is_summary = store.study.lesson.as_ref().is_some_and(|it| it.anchor().name == LEAVES_OUT);
    let has_many_nodes = || store.lab().node_summaries().len() > MAX_LARGE_LANES;
    is_summary && audience(store) == Audience::Room && has_many_nodes() && shows_card(store)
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

/// Returns whether the diagram is that of a card, or of a question in a pane that is too small for
/// the rows that free play reserves.
fn is_like_card(store: &Store) -> bool {
    shows_card(store)
        || store.shown_question().is_some() && store.screen().has_small_question_pane()
}

/// Returns whether the diagram illustrates a card or a question, instead of the headline.
fn is_about_subject(store: &Store) -> bool {
    is_like_card(store) || planned_room(store).is_some()
}

fn own_step(store: &Store) -> Option<OwnStep> {
    store.screen().illustration().own_step().filter(|_| !is_about_subject(store))
}

fn is_beside_source(store: &Store) -> bool {
    store.screen().source_layout() == Some(SourceLayout::Columns)
}
