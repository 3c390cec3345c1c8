//! The narration column: a headline for the last step, an explanation, and a suggestion for what to
//! try next. The `narration` crate chooses the sentences.

mod incident;
mod probes;
mod telling;
#[cfg(test)]
mod tests;

use crate::action::StartAction;
use crate::i18n::{Key, Locale, args, keys};
use crate::store::base::prefs::Depth;
use crate::store::run::playback::Playback;
use crate::store::run::player;
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::view_model::Scene;
use cluster::event::{Event, MachineEvent, NetworkEvent};
use cluster::input::Input;
use cluster::input::MessageInput::Deliver;
use history::Conclusion;
use narration::rich_text::{RichText, Segment, plain};
use narration::{StepReports, Suggestion};
use raft_core::{NodeId, ProgressState};
use telling::Telling;

pub use incident::ReportVm;

/// The narration of the last step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NarrationVm {
    /// The sentences about the events that led to the headline in the same step.
    pub cause: Option<RichText>,
    pub headline: RichText,
    /// Whether the headline is the author's caption of a mark, or tells how a rejection was set up.
    pub is_authored: bool,
    /// Whether the headline is the result of an experiment or a demonstration.
    pub is_result: bool,
    /// The nodes that the headline is about, most important first.
    pub nodes: Vec<NodeId>,
    pub explanation: RichText,
    /// The lettered parts of a backoff. If there are any, they take the place of the explanation.
    pub parts: Vec<(char, String)>,
    /// The sentences about the events that followed the headline's event in the same step.
    pub after: Vec<RichText>,
    /// The sentences for which there is no room. They are in a collapsed section, with `rules`.
    pub more: Vec<RichText>,
    /// The general Raft rules that apply to the step, but that the explanation omits because an
    /// earlier step has stated them.
    pub rules: RichText,
    /// The headlines of all reports in order, for screen readers.
    pub announcement: String,
    /// Whether the headline says that the cluster has nothing left to do.
    pub is_quiet: bool,
    /// The author's caption for this part of a scenario, unless it is the explanation.
    pub caption: Option<String>,
    /// What the marker that has moved last means, during the first demonstration.
    pub definition: Option<String>,
    /// A suggestion for what to try next.
    pub next: RichText,
    /// Whether the suggestion is to step forward.
    pub suggests_step: bool,
    /// A note that names the next recorded input, which playback will replay.
    pub next_input_note: Option<String>,
    /// The one button below the narration.
    pub offer: Option<Offer>,
    /// The link to the report of a real incident.
    pub report: Option<ReportVm>,
    /// Whether an invariant is violated.
    pub is_violation: bool,
}

/// An action that the narration offers. If several apply, only one is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offer {
    /// Starts a branch, so that playback does not repeat the next recorded input.
    Fork,
    /// Compares the probe strategies on the backoff that the headline is about.
    Compare,
    /// Causes a rejection in which `RejectHint` helps. It is offered after a log repair in which
    /// the hint made no difference.
    CauseRejection,
    /// Runs ahead to the rejection that must follow the restart of a lagging follower.
    SkipToRejection,
    /// Opens the Backoff diagram after *Cause a rejection*.
    ShowBackoff,
    /// Opens the drawing of a node's inside after the first demonstration.
    Inside,
    /// Follows the write of the first demonstration through the source.
    Follow,
    /// Restores the links that are cut.
    Heal,
}

/// Builds the narration for the current position, or for the probe in the Backoff diagram.
pub fn narration(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    selection: &Selection,
) -> NarrationVm {
    match screen.narrated_backoff(playback) {
        Some(shown) => probes::narration(&screen.teller(&shown), playback),
        None => narration_of_step(scene, screen, playback, selection),
    }
}

fn narration_of_step(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    selection: &Selection,
) -> NarrationVm {
    let (mut description, locale) = (playback.narrated_step(scene.run, scene.shown), scene.locale);
    description = screen.description_of_calls(playback, &description).unwrap_or(description);
    let holds_back = screen.holds_back_answers();
    let narrated_position = playback.narrated_position(scene.run);
    let is_past = narrated_position != scene.position();
    let is_untold = description.notable_headline().is_none() && !is_past;
    if !holds_back && is_untold && delivers_chosen(scene, selection) {
        description = narration::explain_in_detail(&scene.run.timeline, scene.depth);
    }
    if holds_back && announces_commit(description.headline) {
        description = narration::describe_step(scene.lab(), &[], scene.depth);
    }
    // These reasons would reveal Predict's answers. Those for sending a message say what its
    // receiver will do, and the rule that a leader commits only entries of its own term says what
    // it will do with an acknowledgement.
    let is_send = |event: &Event| matches!(event, Event::Network(NetworkEvent::Sent { .. }));
    let states_own_term_rule = description.reasons.contains(&keys::TOLD_OLDER_WHY);
    let foretells = holds_back
        && (states_own_term_rule || is_past || scene.run.timeline.events().iter().any(is_send));
    let is_at_end = scene.run.timeline.position() == scene.run.timeline.len();
    let has_suggestion = suggest_for_the_run(scene, &mut description, is_at_end);
    // The other demonstrations are offered at the end of one.
    let next = if has_suggestion && scene.run.finished_start_action().is_none() {
        suggestion(scene, screen, playback, selection, &description)
    } else {
        RichText::new()
    };
    let caption = if description.is_violation || holds_back {
        None
    } else {
        crate::view_model::menu::script::caption(scene, narrated_position)
    };
    let has_missed_hint = screen.offers.actions.can_cause_rejection
        && !scene.run.is_under_load()
        && scene.run.has_missed_hint(&description);
    let tip = has_missed_hint.then(|| vec![Segment::Plain(scene.text(keys::REJECTION_TIP))]);
    let headline = description.render(locale, description.headline);
    let Telling { cause, explanation, after, more } =
        Telling::new(&description, locale, &next, tip, foretells);

    let headlines = description.reports_in_order().map(|it| it.headline_text(locale));
    let next_input = scene.run.next_recorded_input();
    let mut vm = NarrationVm {
        cause,
        nodes: description.subject.nodes.clone(),
        headline,
        is_authored: false,
        is_result: false,
        parts: screen.illustration().lettered_backoff(playback),
        after,
        more,
        rules: if holds_back { RichText::new() } else { description.render_omitted_rules(locale) },
        announcement: Vec::from_iter(headlines).join(" "),
        is_quiet: description.is_quiet(),
        caption,
        definition: scene.run.definition(&description, locale, scene.depth),
        explanation,
        next,
        suggests_step: description.suggests_step(),
        offer: offer(scene, screen, playback, &description, has_missed_hint),
        next_input_note: next_input
            .map(|it| locale.format(keys::STORY_REPEATS, args![input = it.text(locale)])),
        report: incident::report(scene),
        is_violation: description.is_violation,
    };
    if let Some(result) = screen.conclusion(playback, &description) {
        vm = vm.concluded(result, &description, locale);
    }
    let mut vm = with_captions(scene, screen, playback, &description, vm);
    if screen.offers.page.is_demonstrating {
        // The headline gets one line of support: the new word's meaning, or else its reason.
        let brief = playback.brief_explanation(scene.run, locale);
        let reason = brief.unwrap_or_else(|| std::mem::take(&mut vm.explanation));
        let reason = if vm.definition.is_some() { RichText::new() } else { reason };
        vm = vm.briefly(reason);
    }
    vm
}

/// Shortens the narration during playback, and gives the author's captions their place.
fn with_captions(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    description: &StepReports,
    mut vm: NarrationVm,
) -> NarrationVm {
    let (locale, holds_back) = (scene.locale, screen.holds_back_answers());
    let narrated_position = playback.narrated_position(scene.run);
    let is_touring = scene.run.can_start_tour() || scene.run.origin.telling.is_touring;
    // Under steady writes, a mark falls on an arbitrary step, and the narration has little room.
    let prefers_caption = is_touring || screen.has_steady_writes();
    if prefers_caption && let Some(caption) = vm.caption.take() {
        vm.explanation = vec![Segment::Plain(caption)];
        // Otherwise, a step with many events leaves no room for the caption.
        let others = vm.cause.take().into_iter().chain(std::mem::take(&mut vm.after));
        vm.more.splice(..0, others);
    }
    if let Some(brief) = playback.brief_explanation(scene.run, locale) {
        // The state under steady writes stays long enough to be read in full.
        let is_load_state = vm.is_result && scene.run.is_under_load() && brief.is_empty();
        let brief = if is_load_state { std::mem::take(&mut vm.explanation) } else { brief };
        vm = vm.briefly(if holds_back { RichText::new() } else { brief });
        if is_load_state && invites_fault(scene) {
            vm.next = vec![Segment::Plain(scene.text(keys::LOAD_TRY_FAULT))];
        }
    }
    // These commands change much at once, and the headline is the one text of every surface.
    let set_up = scene.run.rejection_set_up(narrated_position, locale);
    if let Some(set_up) = set_up.or_else(|| scene.run.split_vote_set_up(narrated_position, locale))
    {
        return vm.headed_by(set_up, description.render(locale, description.headline));
    }
    let is_headed = screen.heads_marks_with_captions() && !holds_back;
    match is_headed
        .then(|| crate::view_model::menu::script::caption_of_mark(scene, narrated_position))
        .flatten()
    {
        Some(caption) if scene.run.origin.telling.is_told_by_marks => {
            let cause = premise(scene, narrated_position);
            NarrationVm { cause, ..vm.only(numbered(scene, narrated_position, &caption)) }
        }
        Some(caption) if playback.is_playing_on() => {
            vm.headed_by(caption, description.render(locale, description.headline))
        }
        Some(caption) => vm.headed_by(caption, description.render_report(locale)),
        None if is_headed && narrated_position == 0 && scene.run.setup.is_told_by_marks() => {
            let next = vm.next.clone();
            let opening = crate::view_model::menu::script::caption(scene, 0).unwrap_or_default();
            NarrationVm { next, ..vm.only(opening) }
        }
        None => vm,
    }
}

/// Returns whether the user has started steady writes, and has done nothing else yet.
fn invites_fault(scene: Scene) -> bool {
    let mut actions = scene.run.timeline.inputs().interventions();
    scene.offers.actions.offers_load && actions.all(|(_, input)| input.is_load())
}

/// Returns the scenario's introduction at its first mark, because Learn opens it there.
fn premise(scene: Scene, position: usize) -> Option<RichText> {
    let first = scene.run.marks().next()?.position;
    let text = crate::view_model::menu::script::introduction(scene)?;
    (position == first && scene.run.origin.telling.is_touring).then(|| vec![Segment::Plain(text)])
}

/// Puts the number of the mark at `position` before its caption, such as `3/10`.
fn numbered(scene: Scene, position: usize, caption: &str) -> String {
    let number = scene.run.marks().filter(|mark| mark.position <= position).count();
    format!("{number}/{} · {caption}", scene.run.marks().count())
}

/// Returns the button to show below the narration of `description`.
fn offer(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    description: &StepReports,
    has_missed_hint: bool,
) -> Option<Offer> {
    let is_at_end = scene.position() == scene.run.timeline.len();
    let is_about_backoff = || {
        description.headline == keys::TOLD_PROBE_SENT
            || screen.illustration().tells_backoff(playback)
    };
    if scene.run.next_recorded_input().is_some() {
        Some(Offer::Fork)
    } else if scene.run.has_tour_ahead() && !is_about_backoff() {
        // Anything else would lead away from the story.
        None
    } else if screen.offers_backoff() {
        Some(Offer::ShowBackoff)
    } else if scene.run.finished_start_action() == Some(StartAction::FollowProposal) {
        // Another demonstration offers to heal the network.
        let next = if screen.shows_node_tab() { Offer::Follow } else { Offer::Inside };
        (scene.depth == Depth::Etcd).then_some(next)
    } else if has_missed_hint {
        Some(Offer::CauseRejection)
    } else if is_at_end && restarts_behind(scene) {
        Some(Offer::SkipToRejection)
    } else if screen.can_open_backoff() && !screen.hides_open_backoffs() && is_about_backoff() {
        Some(Offer::Compare)
    } else {
        let can_heal = scene.accepts_input && scene.run.has_cut_link();
        let is_demonstrating =
            scene.run.demonstration() == Some(crate::action::StartAction::FollowProposal);
        let is_wanted = can_heal && !is_demonstrating;
        (is_wanted && !scene.offers.actions.is_heal_in_footer).then_some(Offer::Heal)
    }
}

/// Adjusts the suggestion to the run. It suggests the next stop of a tour. Returns `false` for a
/// suggestion to step if the run has no step left.
fn suggest_for_the_run(scene: Scene, description: &mut StepReports, is_at_end: bool) -> bool {
    let to_step = |sentence| Some(Suggestion { sentence, steps_forward: true });
    if scene.run.can_start_tour() {
        description.suggestion = to_step(keys::TOLD_FROM_START_NEXT);
    } else if scene.run.has_tour_ahead() {
        description.suggestion = to_step(keys::TOLD_ON_NEXT);
    } else if description.suggests_step()
        && is_at_end
        && !scene.run.user.has_input
        && scene.run.timeline.lab().peek().is_none()
    {
        description.suggestion =
            description.suggestion.map(|it| Suggestion { steps_forward: false, ..it });
        return false;
    }
    true
}

impl NarrationVm {
    /// Makes `result` the headline. The step's own headline precedes it if it tells an event.
    fn concluded(mut self, result: Conclusion, step: &StepReports, locale: Locale) -> Self {
        self.more = step.reports_in_order().map(|it| it.render_report(locale)).collect();
        if step.is_quiet() {
            self.more.clear();
        }
        NarrationVm {
            cause: step.is_event.then_some(self.headline),
            announcement: plain(&result.headline),
            nodes: result.nodes.clone(),
            headline: result.headline,
            explanation: result.explanation,
            after: Vec::new(),
            is_result: true,
            ..self
        }
    }

    /// Keeps only what can be read while the run plays: the headline and this `explanation`.
    fn briefly(self, explanation: RichText) -> Self {
        NarrationVm {
            cause: None,
            explanation,
            after: Vec::new(),
            more: Vec::new(),
            rules: RichText::new(),
            caption: None,
            next: RichText::new(),
            next_input_note: None,
            ..self
        }
    }

    /// Keeps only the author's `caption`, so that a short window has room for the open tab.
    fn only(self, caption: String) -> Self {
        let brief = self.headed_by(caption, RichText::new()).briefly(RichText::new());
        NarrationVm { offer: None, ..brief }
    }

    /// Makes the author's `caption` the headline, and the generated `report` its explanation.
    fn headed_by(self, caption: String, report: RichText) -> Self {
        NarrationVm {
            cause: None,
            headline: vec![Segment::Plain(caption.clone())],
            is_authored: true,
            explanation: report,
            announcement: caption,
            caption: None,
            ..self
        }
    }
}

/// Returns whether the step delivers a message that the user has selected or has delivered by hand.
fn delivers_chosen(scene: Scene, selection: &Selection) -> bool {
    let run = scene.run;
    let is_by_hand = matches!(run.timeline.last_input(), Some(Input::Message(_, Deliver)));
    is_by_hand && run.position() > run.setup.notes_valid_until
        || selection.message.is_some_and(|id| player::delivers(&run.timeline, id))
}

/// Renders the suggestion of `description`, with the notes that the user needs to follow it.
fn suggestion(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    selection: &Selection,
    description: &StepReports,
) -> RichText {
    let locale = scene.locale;
    let starts_time =
        |sentence| matches!(sentence, keys::TOLD_PLAY_NEXT | keys::TOLD_CRASH_LED_NEXT);
    let next =
        description.suggestion_key().filter(|it| scene.run.can_pass_time() || !starts_time(*it));
    let mut next = next.map(|it| description.render(locale, it)).unwrap_or_default();
    let has_shortcuts = scene.accepts_input && !screen.ignores_characters();
    if !has_shortcuts && next.iter().any(is_character_key) {
        next.clear();
    }
    if let Some(note) = selection_note(scene, selection, description, &next) {
        next.extend([narration::rich_text::space(locale), Segment::Plain(note)]);
    }
    if description.suggests_step() && playback.is_paused_after_input(scene.run) {
        next.extend([
            narration::rich_text::space(locale),
            Segment::Plain(scene.text(keys::STORY_PAUSED)),
        ]);
    }
    next
}

/// Returns whether a headline says that a quorum has persisted an entry, before the leader has
/// decided whether the entry is committed.
fn announces_commit(headline: Key) -> bool {
    matches!(headline, keys::TOLD_COMMITTED | keys::TOLD_COMMITTED_JOINT | keys::TOLD_OLDER)
}

fn is_character_key(segment: &Segment) -> bool {
    matches!(segment, Segment::Key(key) if key.len() == 1)
}

/// Returns whether the step restarts a node that lacks the entry before a leader's Next, and that
/// leader is going to probe it. A leader that has compacted the entry sends a snapshot instead.
fn restarts_behind(scene: Scene) -> bool {
    if !scene.accepts_input || !scene.run.can_pass_time() {
        return false;
    }
    scene.run.timeline.events().iter().any(|event| {
        let Event::Machine(MachineEvent::Restarted { node, last, .. }) = *event else {
            return false;
        };
        let links = status::Links::of(&scene.lab().links());
        scene.lab().nodes().iter().any(|leader| {
            let Some(row) = leader.progress.iter().find(|row| row.follower == node) else {
                return false;
            };
            let needs_snapshot =
                row.state == ProgressState::Snapshot || row.next < leader.log.first;
            row.next > last + 1 && links.are_connected(leader.id, node) && !needs_snapshot
        })
    })
}

/// Returns an instruction to select a node, if `suggestion` names a shortcut that would otherwise
/// act on a different node than the one in the sentence.
fn selection_note(
    scene: Scene,
    selection: &Selection,
    description: &StepReports,
    suggestion: &RichText,
) -> Option<String> {
    let (key, target) = suggestion.iter().find_map(|segment| match segment {
        Segment::Key(key) if key == "C" => Some((key, selection.node)),
        Segment::Key(key) if key == "R" => Some((key, selection.node_to_restart(scene.run))),
        _ => None,
    })?;
    let named = description.suggested_node(scene.locale)?;
    let args = args![node = super::labels::node(named), key];
    (target != Some(named)).then(|| scene.locale.format(keys::STORY_SELECT_FIRST, args))
}

/// Returns the headline as plain text, for the speaker window and for exports.
pub fn headline(scene: Scene) -> String {
    let step = scene.run.explain_step(scene.shown);
    if scene.reveals_outcomes
        && let Some(result) = scene.run.conclusion(scene.locale, scene.depth, step.is_event)
    {
        return plain(&result.headline);
    }
    step.headline_text(scene.locale)
}
