//! Moves between the cards of a lesson, and from the last card to the next lesson.
use crate::action::{Direction, Panel, Study};
use crate::i18n::keys;
use crate::store::path::PathPosition;
use crate::store::playback::MAX_CARD_ANIMATION_MS;
use crate::store::{PendingStart, RunState, Store, StudyState};
use course::lesson::LEAVES_OUT;

/// How much longer the animation between two cards may take in presentation mode, where the
/// audience sees the steps for the first time.
const PRESENTATION_SLOWDOWN: f64 = 2.0;

impl Store {
    /// Handles the clicker's forward button in a lesson. Reveals the answer or plays the solution
    /// if the card is unsolved, and otherwise turns the card.
    pub(in crate::store) fn advance_lesson(&mut self) -> bool {
        let Some(lesson) = &self.study.lesson else {
            return false;
        };
        let is_unsolved_goal =
            lesson.is_on_goal_card() && lesson.goal_result.is_none() && !lesson.solution_shown;
        if lesson.has_open_question() || is_unsolved_goal {
            self.show_solution()
        } else {
            self.turn_card(Direction::Next)
        }
    }

    /// Shows the next or previous card. Going forward first animates the steps between the cards,
    /// and a second call skips the animation. An unanswered question blocks going forward: it
    /// submits the selected nodes or the typed answer, if any, or shows a notice. Past the first or
    /// last card, moves to the adjacent path step or lesson.
    pub(in crate::store) fn turn_card(&mut self, direction: Direction) -> bool {
        // If the worked solution or a step is playing, jump to its end instead.
        if let Some(end) = self
            .player()
            .step_target()
            .filter(|_| direction == Direction::Next)
        {
            self.player().seek(end);
            return true;
        }
        let Some(lesson) = &self.study.lesson else {
            return false;
        };
        match (
            direction,
            lesson.pending_card,
            lesson.card_index.checked_sub(1),
        ) {
            (Direction::Next, Some(pending_card), _) => self.show_card(pending_card),
            (Direction::Next, None, _) if lesson.has_open_question() => {
                match &lesson.picked_nodes[..] {
                    [] if !lesson.typed_answer.trim().is_empty() => self
                        .study
                        .submit_answer(&mut self.view.notices, lesson.typed_answer.clone()),
                    [] => self.notify(keys::NOTICE_ANSWER_FIRST, Vec::new()),
                    nodes => self
                        .study
                        .submit_answer(&mut self.view.notices, script::format_node_set(nodes)),
                }
            }
            (Direction::Next, None, _) if lesson.is_on_last_card() => self.open_next_lesson(),
            (Direction::Next, None, _) => self.play_to_card(lesson.card_index + 1),
            (Direction::Previous, Some(_), _) => self.show_card(lesson.card_index),
            (Direction::Previous, None, Some(before)) => self.show_card(before),
            (Direction::Previous, None, None) if lesson.path_position.is_some() => {
                self.open_previous_step()
            }
            // From the first card, go back to the previous lesson if this one followed it.
            (Direction::Previous, None, None) => {
                self.history.previous_run_is_lesson() && self.undo()
            }
        }
    }

    /// Opens the next path step or the next lesson. After the last one, opens the library unless
    /// the app is in presentation mode.
    fn open_next_lesson(&mut self) -> bool {
        // The next lesson is already being fetched.
        if self.pending.is_some() {
            return false;
        }
        let next = match (
            self.study.next_path_step(self.pending.is_some()),
            &self.study.lesson,
        ) {
            (Some((next, _)), _) => Some(Study::OpenPath {
                path: next.path,
                step: Some(next.step_index),
            }),
            // A host page records the score of one activity.
            _ if self.view.embed.has_host_state => return false,
            (None, Some(lesson)) => lesson.next_lesson_id().map(|id| Study::Open(id.to_owned())),
            (None, None) => None,
        };
        match next {
            Some(next) => {
                // A pending start makes the lesson open at its first card, even if the learner has
                // read it before.
                self.pending = Some(PendingStart::default());
                self.reduce_study(next)
            }
            None if self.view.presentation.presenting => false,
            None => self.view.show_panel(Panel::Library),
        }
    }

    /// Restores the current card's position if the user has left it. Returns whether it did.
    pub(in crate::store) fn return_to_card(&mut self) -> bool {
        let lesson = self
            .study
            .lesson
            .as_ref()
            .filter(|_| self.study.has_left_card(&self.run));
        let index = lesson.map(|lesson| lesson.card_index);
        index.is_some_and(|index| self.show_card(index))
    }

    /// Plays up to the position of the card with this index and then shows the card. Shows it at
    /// once if motion is reduced, if it is the closing card, or if its position is not ahead on
    /// this branch.
    fn play_to_card(&mut self, index: usize) -> bool {
        let Some(lesson) = &mut self.study.lesson else {
            return false;
        };
        let anchor = &lesson.anchors[index];
        let timeline = &self.run.timeline;
        let is_ahead =
            *timeline.branch_name() == lesson.branch && timeline.position() < anchor.position;
        if self.playback.has_reduced_motion() || !is_ahead || anchor.name == LEAVES_OUT {
            return self.show_card(index);
        }
        let position = anchor.position;
        lesson.pending_card = Some(index);
        self.playback.pause();
        let slowdown = if self.view.presentation.presenting {
            PRESENTATION_SLOWDOWN
        } else {
            1.0
        };
        self.player()
            .play_until(position, slowdown * MAX_CARD_ANIMATION_MS);
        true
    }

    /// Shows the card that was waiting for playback to reach its position, if any.
    pub(in crate::store) fn show_pending_card(&mut self) {
        let pending_card = self
            .study
            .lesson
            .as_ref()
            .and_then(|lesson| lesson.pending_card);
        if let Some(pending_card) = pending_card {
            self.show_card(pending_card);
        }
    }

    /// Shows the card with this index and records it in the path position and, unless the lesson is
    /// an excerpt, in the progress. Then pauses, seeks to the card's position on the lesson's
    /// branch, and applies the card's selection.
    pub(in crate::store) fn show_card(&mut self, index: usize) -> bool {
        let Some(lesson) = &mut self.study.lesson else {
            return false;
        };
        lesson.card_index = index;
        lesson.pending_card = None;
        lesson.picked_nodes.clear();
        lesson.typed_answer.clear();
        if !lesson.is_excerpt {
            self.study
                .lesson_progress
                .record_card(&lesson.id, index + 1, lesson.anchors.len());
        }
        let single_step_path = || PathPosition {
            path: lesson.id.clone(),
            step_index: 0,
            card: None,
        };
        self.study.path_position = Some(PathPosition {
            card: Some(lesson.anchor().name.clone()),
            ..lesson
                .path_position
                .clone()
                .unwrap_or_else(single_step_path)
        });
        let (name, branch) = (lesson.anchor().name.clone(), lesson.branch.clone());
        let position = lesson.anchor().position;
        let cue = lesson.anchor().look;
        let inspector_cue = lesson.inspector_cue(lesson.anchor()).cloned();
        // In a lesson without cues, tabs that a link has opened stay open.
        if !lesson.inspector_cues.is_empty() {
            lesson.shows_tabs = inspector_cue.as_ref().is_some_and(|cue| cue.tab.is_some());
        }
        // Hide the node's commands, which only appear right after the user clicks a node.
        self.selection.is_user_selected = false;
        self.selection.message = None;
        self.selection.source.is_open = false;
        // The closing card is about the whole lesson, so it leaves the run as it is. A link to that
        // card still seeks to the end.
        if name == LEAVES_OUT && self.run.timeline.position() >= position {
            return true;
        }
        if *self.run.timeline.branch_name() != branch {
            let branches = self.run.timeline.branches();
            let branch_index = branches.iter().position(|other| other.name == branch);
            if let Some(branch_index) = branch_index {
                self.run.timeline.switch(branch_index);
            }
        }
        self.playback.pause();
        if let Some(cue) = cue {
            self.selection.node = Some(cue.node);
            self.selection.follower = cue.follower;
        }
        self.run.timeline.seek(position);
        self.player().show_position();
        if index == 0 && cue.is_none() {
            self.selection.select_leader(&self.run);
        }
        if let Some(inspector_cue) = inspector_cue {
            self.inspector().follow_cue(&inspector_cue);
        }
        if let Some(lesson) = &mut self.study.lesson {
            // A question that expects a click on a node starts with no node selected.
            if lesson.asks_for_node() {
                self.selection.node = None;
            }
        }
        true
    }
}

impl StudyState {
    /// Returns whether the user has stepped or applied a command since the current card appeared,
    /// so that its text may no longer describe the diagram.
    pub fn has_left_card(&self, run: &RunState) -> bool {
        let timeline = &run.timeline;
        self.lesson.as_ref().is_some_and(|lesson| {
            let may_deviate = lesson.is_on_goal_card() || lesson.anchor().name == LEAVES_OUT;
            let has_moved =
                lesson.pending_card.is_none() && timeline.position() != lesson.anchor().position;
            !may_deviate && (*timeline.branch_name() != lesson.branch || has_moved)
        })
    }
}
