//! Moves between the cards of a lesson.
use super::{CardCall, Lesson, Lessons};
use crate::action::Direction;
use crate::i18n::keys;
use crate::store::base::prefs::Tab;
use crate::store::run::playback::MAX_CARD_ANIMATION_MS;
use crate::store::study::path::PathPosition;
use course::lesson::{CardAnchor, LEAVES_OUT};

/// How much longer the animation between two cards may take in presentation mode, where the
/// audience sees the steps for the first time.
const PRESENTATION_SLOWDOWN: f64 = 2.0;

impl Lessons<'_> {
    /// Shows the next or previous card. Going forward first animates the steps between the cards,
    /// and a second call skips the animation. An unanswered question blocks going forward: it
    /// submits the selected nodes or the typed answer, if any, or shows a notice. Returns whether
    /// the lesson has no further card in that direction.
    #[must_use]
    pub(in crate::store) fn turn_card(&mut self, direction: Direction) -> bool {
        if self.study.lesson.as_ref().is_some_and(Lesson::is_playing_outcome) {
            self.show_current_card();
        }
        match direction {
            Direction::Next => self.turn_forward(),
            Direction::Previous => self.turn_back(),
        }
    }

    fn turn_forward(&mut self) -> bool {
        let Some(lesson) = &self.study.lesson else {
            return false;
        };
        match lesson.pending_card {
            Some(pending_card) => self.show_card(pending_card),
            None if lesson.has_open_question() => {
                let notices = &mut *self.player.notices;
                match lesson.prepared_answer() {
                    Some(given) => self.study.submit_answer(notices, given),
                    None => notices.inform(keys::NOTICE_ANSWER_FIRST, Vec::new()),
                }
            }
            None if lesson.is_on_last_card() => return true,
            None => {
                let next = lesson.card_index + 1;
                self.play_to_card(next, lesson.anchors[next].position);
            }
        }
        false
    }

    fn turn_back(&mut self) -> bool {
        let Some(lesson) = &self.study.lesson else {
            return false;
        };
        match (lesson.pending_card, lesson.card_index.checked_sub(1)) {
            (Some(_), _) => self.show_current_card(),
            (None, Some(before)) => self.show_card(before),
            (None, None) => return true,
        }
        false
    }

    /// Restores the current card's position if the user has left it.
    pub(in crate::store) fn return_to_card(&mut self) {
        if self.study.has_left_card(self.player.run) {
            self.show_current_card();
        }
    }

    /// Reopens the current question, whose answer was revealed, so that the clicker can step back
    /// to it.
    pub(in crate::store) fn hide_revealed_answer(&mut self) {
        if let Some(lesson) = &mut self.study.lesson {
            let name = lesson.anchor().name.clone();
            lesson.revealed_answers.remove(&name);
            lesson.given_answers.remove(&name);
        }
        self.show_current_card();
    }

    pub(super) fn show_current_card(&mut self) {
        if let Some(lesson) = &self.study.lesson {
            self.show_card(lesson.card_index);
        }
    }

    /// Plays the outcome of a question that has just been answered.
    pub(in crate::store) fn follow_answer(&mut self) {
        let is_due = |it: &&Lesson| !it.shows_outcome && it.pending_card.is_none();
        if let Some(lesson) = self.study.lesson.as_ref().filter(is_due)
            && let Some(outcome) = lesson.outcome()
            && !self.study.has_left_card(self.player.run)
        {
            self.play_to_card(lesson.card_index, outcome.anchor.position);
        }
    }

    /// Plays up to `position` and then shows the card with this index. Shows it at once if motion
    /// is reduced, if it is the summary card, if an excerpt omits a card in between, or if the
    /// position is not ahead on this branch.
    fn play_to_card(&mut self, index: usize, position: usize) {
        let Some(lesson) = &mut self.study.lesson else {
            return;
        };
        let anchor = &lesson.anchors[index];
        let timeline = &self.player.run.timeline;
        let is_ahead = *timeline.branch_name() == lesson.branch && timeline.position() < position;
        let is_cut = anchor.name == LEAVES_OUT || lesson.skips_cards_on_the_way_to(anchor);
        if self.player.playback.has_reduced_motion() || !is_ahead || is_cut {
            return self.show_card(index);
        }
        lesson.pending_card = Some(index);
        self.player.playback.pause();
        let slowdown =
            if self.player.offers.lecture.is_projected { PRESENTATION_SLOWDOWN } else { 1.0 };
        self.player.play_until(position, slowdown * MAX_CARD_ANIMATION_MS);
    }

    /// Shows the card that was waiting for playback to reach its position, if any.
    pub(in crate::store) fn show_pending_card(&mut self) {
        let pending_card = self.study.lesson.as_ref().and_then(|lesson| lesson.pending_card);
        if let Some(pending_card) = pending_card {
            self.show_card(pending_card);
        }
    }

    /// Shows the card with this index and records it in the path position. Then pauses, seeks to
    /// the card's position on the lesson's branch, and applies the card's selection.
    pub(in crate::store) fn show_card(&mut self, index: usize) {
        let Some(lesson) = &mut self.study.lesson else {
            return;
        };
        self.study.own_slide = None;
        lesson.card_index = index;
        lesson.pending_card = None;
        lesson.shows_outcome = lesson.outcome().is_some();
        lesson.picked_nodes.clear();
        lesson.typed_answer.clear();
        let single_step_path =
            || PathPosition { path: lesson.id.clone(), step_index: 0, card: None };
        self.study.path_position = Some(PathPosition {
            card: Some(lesson.anchor().name.clone()),
            ..lesson.path_position.clone().unwrap_or_else(single_step_path)
        });
        let (name, branch) = (lesson.anchor().name.clone(), lesson.branch.clone());
        let position = lesson.pictured().position;
        let cue = lesson.pictured().look;
        // Hide the node's commands, which only appear right after the user clicks a node.
        self.selection.is_user_selected = false;
        self.selection.message = None;
        self.selection.diagram = None;
        self.selection.source.is_open = false;
        // The summary card is about the whole lesson, so it leaves the run as it is. It still seeks
        // in a presentation, or if the run is before the card, as after opening a link.
        if name == LEAVES_OUT
            && !self.player.offers.lecture.is_projected
            && self.player.run.timeline.position() >= position
        {
            return self.follow_inspector_cue();
        }
        if *self.player.run.timeline.branch_name() != branch {
            let branches = self.player.run.timeline.branches();
            let branch_index = branches.iter().position(|other| other.name == branch);
            if let Some(branch_index) = branch_index {
                self.player.run.timeline.switch(branch_index);
            }
        }
        self.player.playback.pause();
        if let Some(cue) = cue {
            self.selection.node = Some(cue.node);
            self.selection.follower = cue.follower;
        }
        self.player.run.timeline.seek(position);
        self.player.show_position();
        if index == 0 && cue.is_none() {
            self.selection.select_leader(self.player.run);
        }
        self.follow_inspector_cue();
        if let Some(lesson) = &mut self.study.lesson {
            // A question that expects a click on a node starts with no node selected.
            if lesson.asks_for_node() {
                self.selection.node = None;
            }
        }
    }

    /// Selects the call, the field and the tab of the current card. `raftglass check` has validated
    /// them, so a missing one is ignored.
    fn follow_inspector_cue(&mut self) {
        let Some(lesson) = &mut self.study.lesson else {
            return;
        };
        let run = &*self.player.run;
        let cue = lesson.inspector_cue(lesson.pictured()).cloned();
        lesson.call = cue.as_ref().and_then(|cue| CardCall::of_cue(cue, run));
        // If the script never selects a tab, call or field, tabs that a link has opened stay open.
        if lesson.inspector_cues.is_empty() {
            return;
        }
        self.selection.fields.reveal(cue.and_then(|cue| cue.field));
        let tab = lesson.named_tab();
        if let Some(tab) = tab {
            self.prefs.tabs.choose(tab);
        }
        lesson.shows_tabs = tab.is_some_and(|tab| lesson.needs_panel_for(tab));
    }

    /// Restores the current card's tab and position after the learner has stepped through the
    /// source. Does nothing unless the card shows a call.
    pub(in crate::store) fn return_from_source(&mut self) {
        let Some(lesson) = self.study.lesson.as_ref().filter(|it| it.call.is_some()) else {
            return;
        };
        if let Some(tab) = lesson.named_tab() {
            self.prefs.tabs.choose(tab);
        }
        self.return_to_card();
    }
}

impl Lesson {
    /// Returns whether the card with this index can be reached without passing an unanswered
    /// question.
    pub(crate) fn may_open(&self, index: usize) -> bool {
        let is_open = |name: &String| {
            self.question_on(name).is_some() && !self.given_answers.contains_key(name)
        };
        index < self.card_count()
            && !(self.card_index..index).any(|at| is_open(&self.anchors[at].name))
    }

    /// Returns whether the full lesson has another card between the current picture and `next`. In
    /// an excerpt, such a card is omitted.
    fn skips_cards_on_the_way_to(&self, next: &CardAnchor) -> bool {
        let (pictured, mut cards) = (self.pictured(), self.cues.iter().map(|cues| &cues.anchor));
        cards.any(|card| {
            card.name != pictured.name && (pictured.line..next.line).contains(&card.line)
        })
    }

    /// Returns whether the tabs must be shown to display `tab`. The Calls tab is unnecessary if the
    /// card already shows a call under its diagram.
    pub(in crate::store) fn needs_panel_for(&self, tab: Tab) -> bool {
        tab != Tab::Calls || self.call.is_none()
    }

    /// Returns whether the card is an answered question that names no call itself, and whose
    /// outcome is the picture of a later card. Any call that is shown then belongs to that later
    /// card.
    pub(in crate::store) fn leaves_call_to_outcome(&self) -> bool {
        let own = self.inspector_cue(self.anchor());
        self.pictured().name != self.anchor().name && own.is_none_or(|cue| cue.call.is_none())
    }

    /// Returns whether the run is playing from an answered question to its outcome.
    pub(crate) fn is_playing_outcome(&self) -> bool {
        self.pending_card == Some(self.card_index)
    }
}
